#include "actors/community/notification_preferences.hpp"

#include <algorithm>
#include <set>

namespace resalehub::inbox {
namespace {

constexpr milliseconds one_day = std::chrono::days{1};

/// Returns this time on the first day of the epoch, or nothing if it is no time of day.
std::optional<instant> parse_time_of_day(const time_of_day& time) {
  return from_rfc3339("1970-01-01T" + time.value + ":00Z");
}

/// Returns the first instant after `now` that has this local time.
instant next_occurrence(const preferences& chosen, const time_of_day& time, instant now) {
  const std::chrono::minutes offset{chosen.utc_offset_minutes.value_or(0).value};
  return now + one_day - (now + offset - *parse_time_of_day(time)) % one_day;
}

}  // namespace

std::optional<problem> check_preferences(const preferences& chosen) {
  const auto invalid = [](const char* pointer, const char* sentence) {
    return invalid_field(pointer, code::validation_failed, sentence);
  };
  for (const auto& [topic, channels] : chosen.channels.value_or(channel_table{})) {
    if (!default_channels().contains(topic)) return invalid("/channels", "has an unknown topic");
    if (std::set(channels.begin(), channels.end()).size() != channels.size())
      return invalid("/channels", "names a channel twice");
  }
  if (chosen.phone && !messaging::is_phone_number(chosen.phone->value))
    return invalid("/phone", "must be an international number such as +4915112345678");
  if (const auto& quiet = chosen.quiet_hours)
    if (!parse_time_of_day(quiet->from) || !parse_time_of_day(quiet->until) ||
        quiet->from == quiet->until)
      return invalid("/quiet_hours", "must have two different times such as 22:00");
  if (chosen.digest_at && !parse_time_of_day(*chosen.digest_at))
    return invalid("/digest_at", "must be a time such as 08:00");
  return std::nullopt;
}

preferences with_all_topics(preferences chosen) {
  if (!chosen.channels) chosen.channels.emplace();
  chosen.channels->insert(default_channels().begin(), default_channels().end());
  return chosen;
}

bool wants(const preferences& chosen, std::string_view topic, messaging::channel channel) {
  const std::string name{topic};
  const bool is_chosen = chosen.channels && chosen.channels->contains(name);
  const auto& table = is_chosen ? *chosen.channels : default_channels();
  const auto row = table.find(name);
  return row != table.end() && std::ranges::count(row->second, channel) > 0;
}

instant after_quiet_hours(const preferences& chosen, instant at) {
  if (!chosen.quiet_hours) return at;
  const auto end = next_occurrence(chosen, chosen.quiet_hours->until, at);
  return end < next_occurrence(chosen, chosen.quiet_hours->from, at) ? end : at;
}

instant next_sending_time(const preferences& chosen, messaging::channel channel, instant now) {
  if (channel == messaging::channel::email && chosen.digest_at)
    return next_occurrence(chosen, *chosen.digest_at, now);
  return after_quiet_hours(chosen, now);
}

}  // namespace resalehub::inbox
