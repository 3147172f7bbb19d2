// Defines `refusing_links` of strangers.hpp.

#include "base/encoding/json.hpp"
#include "base/encoding/json_write.hpp"
#include "gateway/api/shared/strangers.hpp"

namespace resalehub {
namespace {

using moderation::link_kind;

/// An address has many abbreviations that look like hosts, such as "2.OG.li". Elsewhere, people
/// name a shop or a carrier.
void find_refused_links(const loop_state& loop, const std::string& json, const std::string& pointer,
                        link_kind from, problem& refusal) {
  if (json.starts_with('"')) {
    const auto text = from_json<std::string>(json);
    for (const auto& words : links_in(loop, text ? *text : json, from)) {
      refusal.errors.push_back(
          {pointer, code::content_blocked, "must not have the web address " + words});
      if (refusal.errors.size() == 1) refusal.meta.push_back({"words", words});
    }
  } else if (const auto members = from_json<std::map<std::string, raw_json>>(json)) {
    if (members->contains("postal_code")) from = link_kind::full;
    for (const auto& [name, value] : *members)
      find_refused_links(loop, value.text, pointer + '/' + name, from, refusal);
  } else if (const auto items = from_json<std::vector<raw_json>>(json)) {
    for (std::size_t i = 0; i < items->size(); ++i)
      find_refused_links(loop, (*items)[i].text, pointer + '/' + std::to_string(i), from, refusal);
  }
}

std::optional<problem> check_body_has_no_link(const request_context& context) {
  if (!holds_spam(context.loop) || !author_of(context).is_newcomer()) return {};
  std::string body;
  json_text::write_value(body, context.parsed_body.get(), *context.row.handler.body->layout);
  if (links_in(context.loop, body, link_kind::well_known).empty()) return {};
  problem refusal{code::content_blocked,
                  "A new account cannot send a web address here. Leave it out."};
  find_refused_links(context.loop, body, "", link_kind::other_host, refusal);
  if (refusal.errors.empty()) return {};
  return std::move(refusal).with("reason", "link");
}

}  // namespace

route refusing_links(route row) {
  row.check_body = check_body_has_no_link;
  row.problems.push_back(code::content_blocked);
  return row;
}

}  // namespace resalehub
