#include "actors/entity/feed.hpp"

#include <algorithm>

namespace resalehub {

event_id event_id_of(const feed_event& event) {
  return {event.entity.slot,
          derive_ulid("event", to_text(event.entity), std::to_string(event.position))};
}

bool matches_event_type(std::span<const std::string> patterns, std::string_view type) {
  return patterns.empty() ||
         std::any_of(patterns.begin(), patterns.end(), [&](std::string_view pattern) {
           return pattern.ends_with('*') ? type.starts_with(pattern.substr(0, pattern.size() - 1))
                                         : type == pattern;
         });
}

void feed_writer::add_encoded(std::string_view type, std::string data,
                              std::vector<user_id> accounts) {
  std::erase(accounts, user_id{});
  std::sort(accounts.begin(), accounts.end());
  accounts.erase(std::unique(accounts.begin(), accounts.end()), accounts.end());
  events_.push_back({.type = std::string{type},
                     .entity = entity_,
                     .version = version_,
                     .at = at_,
                     .data = std::move(data),
                     .accounts = std::move(accounts)});
}

}  // namespace resalehub
