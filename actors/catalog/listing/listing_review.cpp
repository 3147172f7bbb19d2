#include "actors/catalog/listing/listing_review.hpp"

#include "actors/accounts/picture_use.hpp"
#include "actors/catalog/listing/listing_events.hpp"
#include "actors/market/fields.hpp"
#include "base/variant.hpp"

namespace resalehub::listing {
namespace {

constexpr std::uint64_t edit_item = 1;

std::string texts_in_fields(const details& of) {
  return of.fields ? market::field_texts(*of.fields) : "";
}

/// Moves the members that `moderated_text` reads out of `changes`. The values of the category's
/// fields count only if a text among them differs from `current`.
partial<details> take_texts(partial<details>& changes, const details& current) {
  const bool has_field_texts = texts_in_fields(changes.values) != texts_in_fields(current);
  partial<details> texts;
  changes.for_each_present([&](auto member, std::uint64_t bit) {
    const bool is_text = member.name == "title" || member.name == "description" ||
                         member.name == "location" || member.name == "product_safety" ||
                         (member.name == "fields" && has_field_texts);
    if (!is_text) return;
    std::swap(member.of(&texts.values), member.of(&changes.values));
    texts.present |= bit;
    changes.present &= ~bit;
  });
  return texts;
}

/// An approval pauses the listing. The following events return it to its earlier phase.
std::vector<event> approval_events(const state& s, instant now) {
  if (s.review.phase_if_approved == phase::closed) return {approved{now}, closed{now}};
  if (s.review.phase_if_approved == phase::paused) return {approved{now}};
  if (s.is_seller_away) return {approved{now}, paused{.at = now, .for_vacation = true}};
  if (s.stock() == 0) return {approved{now}, resumed{now}, stock_ran_out{}};
  return {approved{now}, resumed{now}};
}

}  // namespace

std::string moderated_text(const details& of) {
  auto all = of.title.value + '\n' + of.description.value;
  if (of.location) all += '\n' + of.location->place.value;
  if (of.product_safety) all += safety_texts(*of.product_safety);
  return all + texts_in_fields(of);
}

bool is_hidden_by_moderation(phase of) {
  return of == phase::pending_review || of == phase::changes_requested || of == phase::rejected;
}

moderation::content content_of(const state& s) {
  moderation::content out{.kind = moderation::content_kind::listing,
                          .entity = s.id,
                          .author = s.seller,
                          .text = moderated_text(s.details),
                          .link = "/listings/" + to_text(s.id)};
  if (s.details.images && !s.details.images->empty())
    out.picture_url = "/v1/media/" + to_text(s.details.images->front()) + "/review";
  return out;
}

std::optional<moderation::case_id> hiding_case(const state& s) {
  if (is_hidden_by_moderation(s.phase)) return moderation::case_of(s.id);
  if (s.review.held_edit.is_empty()) return std::nullopt;
  return moderation::case_of(s.id, edit_item);
}

void review_publication(const state& s, const moderation::screening& screened, const context& ctx,
                        decision<event>& d) {
  const auto after = moderation::submit(content_of(s), screened, s.review.standing, d.effects);
  if (after.is_public()) return;
  submitted e{.revision = after.revision, .at = ctx.now};
  if (s.phase == phase::draft && std::ranges::all_of(screened.rules, moderation::is_spam_rule))
    e.is_held_by_safeguards = true;
  d.events = {e};
  if (after.status == moderation::content_status::rejected) d.events.push_back(rejected{ctx.now});
}

result<decision<event>> review_correction(const state& s, const edit& c, edited e) {
  if (e.changes.is_empty()) return decision<event>{};
  if (c.screening.action == moderation::rule_action::block)
    return moderation::content_blocked_problem();
  const auto now = e.at;
  auto after = s;
  e.changes.apply_to(after.details);
  // The new revision makes a verdict on the earlier text void.
  const submitted again{.revision = s.review.standing.revision + 1,
                        .at = now,
                        .is_held_by_safeguards = s.review.is_held_by_safeguards};
  decision<event> d{.events = {std::move(e), again}};
  if (!again.is_held_by_safeguards || c.screening.hides() ||
      c.screened_version.value_or(0) != s.version_for_clients) {
    moderation::submit(content_of(after), c.screening, s.review.standing, d.effects);
    return d;
  }
  d.effects.push_back(moderation::release(content_of(after), c.screening, again.revision));
  std::ranges::move(approval_events(s, now), std::back_inserter(d.events));
  return d;
}

result<decision<event>> review_edit(const state& s, const edit& c, edited e, const context& ctx) {
  decision<event> d;
  if (!e.changes.is_empty()) d.events.push_back(e);
  const auto texts = take_texts(e.changes, s.details);
  if (texts.is_empty()) {
    if ((c.body.present & s.review.held_edit.present) != 0) d.events.push_back(held_edit_ended{});
    return d;
  }
  const auto& screened = c.screening;
  if (screened.action == moderation::rule_action::block)
    return moderation::content_blocked_problem();
  auto after = s.details;
  texts.apply_to(after);
  auto content = content_of(s);
  content.text = moderated_text(after);
  if (!screened.hides()) {
    moderation::submit(content, screened, s.review.standing, d.effects);
    if (!s.review.held_edit.is_empty()) d.events.push_back(held_edit_ended{});
    return d;
  }
  content.item = edit_item;
  const auto held =
      moderation::submit(content, screened, {.revision = s.review.edit_revision}, d.effects);
  edit_held waiting{.changes = texts, .revision = held.revision};
  if (has_format<10>(ctx.format)) waiting.is_waiting = true;
  d.events = {std::move(waiting)};
  if (!e.changes.is_empty()) d.events.push_back(std::move(e));
  return d;
}

decision<event> carry_out_verdict(const state& s, const moderation::verdict& c,
                                  const context& ctx) {
  using moderation::content_status;
  decision<event> d{.reply = empty_reply()};
  if (s.phase == phase::draft || s.phase == phase::removed) return d;
  if (c.content.item == edit_item) {
    const moderation::standing held{.status = content_status::pending,
                                    .revision = s.review.edit_revision};
    if (!moderation::is_current(c, held, ctx) || s.review.held_edit.is_empty()) return d;
    // A rejected edit is kept, because an appeal can still approve it.
    if (c.standing.is_public())
      d.events = {edited{.changes = s.review.held_edit, .at = ctx.now}, held_edit_ended{}};
    else if (s.review.is_edit_waiting)
      d.events = {edit_held{.changes = s.review.held_edit, .revision = held.revision}};
    return d;
  }
  // After a request for changes the seller edits freely, so the case no longer knows the texts.
  if (s.phase == phase::changes_requested || !moderation::is_current(c, s.review.standing, ctx))
    return d;
  if (c.standing.is_public()) d.events = approval_events(s, ctx.now);
  else if (c.standing.status == content_status::rejected) d.events = {rejected{ctx.now}};
  else d.events = {changes_requested{ctx.now}};
  return d;
}

void report_hidden_pictures(const state& s, decision<event>& d) {
  const auto hides = [](const event& e) {
    return is_one_of<submitted, changes_requested, rejected>(e);
  };
  if (!is_hidden_by_moderation(s.phase) && std::ranges::none_of(d.events, hides)) return;
  auto after = s;
  for (const auto& e : d.events) listing::apply(after, e);
  picture::id_list hidden;
  if (is_hidden_by_moderation(after.phase) && after.details.images) hidden = *after.details.images;
  if (hidden == s.review.hidden_pictures) return;
  picture::report_uses<picture::count_hidden_use>(s.review.hidden_pictures, hidden, d.effects);
  d.events.push_back(hidden_pictures_set{std::move(hidden)});
}

}  // namespace resalehub::listing
