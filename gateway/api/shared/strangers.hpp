#pragma once
/// The built-in rules against scams and spam (docs/rules/strangers.md). With `spam_holds` they
/// hold content, and otherwise they only open a case. Counts are quotas, so they hold across nodes,
/// and a retry counts once. Call all functions on the given loop; arguments must exist until the
/// result has been awaited.

#include "actors/catalog/listing/listing.hpp"
#include "gateway/api/shared/danger_signs.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

struct content_author {
  entity_id id;  ///< empty during a sign-up
  trust_level trust = trust_level::newcomer;
  bool is_staff = false;

  bool is_newcomer() const { return trust == trust_level::newcomer; }
};
content_author author_of(const entity_id& id, const access_rights& rights);
inline content_author author_of(const request_context& context) {
  return author_of(context.caller_id(), context.rights);
}

using danger_signs = std::vector<moderation::danger_sign>;

bool holds_spam(const loop_state& loop);
/// A link to the market itself is no sign.
danger_signs danger_signs_in(const loop_state& loop, std::string_view text);
void add_built_in_match(moderation::screening& screened, std::string_view rule, bool holds);
/// Returns the links of this kind or a more dangerous one.
std::vector<std::string> links_in(const loop_state& loop, std::string_view text,
                                  moderation::link_kind from);

/// Applies the rule for a newcomer's links. `signs` are those of the text and its picture.
void screen_links(const loop_state& loop, const content_author& author, std::string_view text,
                  const danger_signs& signs, moderation::screening& screened);
/// For a route whose texts reach another person and cannot wait for staff. It then refuses a
/// newcomer's link, and names the field. A postal address is refused only for a full link.
route refusing_links(route row);
/// Refuses with name_reserved, or flags the name.
std::optional<problem> screen_name(const loop_state& loop, const content_author& author,
                                   std::string_view name, moderation::screening& screened);

/// Counts `subject` once in the author's quota `name`. Refuses with rate_limited beyond `per_day`.
task<std::optional<problem>> take_daily_permit(loop_state& loop, entity_id author, std::string name,
                                               entity_id subject, std::int64_t per_day);
/// Like `take_daily_permit`, but returns true instead of that refusal.
task<result<bool>> exceeds_daily_limit(loop_state& loop, entity_id author, std::string name,
                                       entity_id subject, std::int64_t per_day);

/// Counts a listing about which the caller writes to its seller. Refuses with rate_limited.
task<std::optional<problem>> count_contact(const request_context& context, listing_id about);

/// Returns true for a greeting or a short question, which honest buyers send to many sellers.
bool is_everyday_text(std::string_view text, const danger_signs& signs);
/// Applies the rule for one text to several sellers.
task<std::optional<problem>> screen_copies(loop_state& loop, content_author author,
                                           std::string_view text, const listing::quote& about,
                                           moderation::screening& screened);

}  // namespace resalehub
