#include "actors/accounts/user/user_name.hpp"

namespace resalehub::user {
namespace {

moderation::content name_content(const state& s, const std::string& name) {
  return {.kind = moderation::content_kind::profile,
          .entity = s.id,
          .author = s.id,
          .text = name,
          .link = "/people/" + to_text(s.id)};
}

}  // namespace

std::string public_name(const state& s) {
  if (s.name_standing.is_public()) return s.profile.display_name.value;
  const auto id = to_text(s.id);
  return '#' + id.substr(id.size() - 6);
}

void submit_name(const state& s, const std::string& name, const moderation::screening& screened,
                 decision<event>& d) {
  const auto after =
      moderation::submit(name_content(s, name), screened, s.name_standing, d.effects);
  if (after != s.name_standing) d.events.push_back(name_moderated{after});
}

result<decision<event>> handle(const state& s, const moderation::verdict& c, const context& ctx) {
  decision<event> d;
  if (moderation::is_current(c, s.name_standing, ctx))
    d.events.push_back(name_moderated{c.standing});
  return d;
}

result<reply_value> answer_query(const state& s, const moderation::read_reported&, const context&) {
  return moderation::answer_reporter(name_content(s, s.profile.display_name.value),
                                     s.name_standing);
}

}  // namespace resalehub::user
