#include "actors/market/market.hpp"

#include <algorithm>

#include "actors/accounting/billing.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/market/invoice_settings.hpp"
#include "actors/market/seller_report_commands.hpp"
#include "actors/market/settings_check.hpp"

namespace resalehub::market {
namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::active, action<save>, role::staff, phase::active},
    {phase::active, action<add_picture>, role::staff, phase::active},
    {phase::active, action<claim_ownership>, role::system, phase::active},
    {phase::active, action<note_import>, role::staff, phase::active},
    {phase::active, action<set_throwaway_domains>, role::staff, phase::active},
    {phase::active, action<note_trial_end>, role::staff, phase::active},
    {phase::active, action<start_fees>, role::system, phase::active},
    {phase::active, action<announce_safeguards>, role::system, phase::active},
});

std::string revision_key(std::uint64_t revision, const context& ctx) {
  return row_key::ascending(revision) + row_key::of_id(ctx.self);
}

/// Invoices and the report on sellers have timers, which a change of their duty sets or ends.
void report_duties(const state& s, const legal_duties& after, const context& ctx,
                   decision<event>& d) {
  const auto before = s.duties.value_or(legal_duties{});
  if (after == before) return;
  const auto revision = s.version_for_clients + 1;
  d.events.emplace_back(duties_changed{after});
  if (after.seller_report != before.seller_report)
    d.effects.emplace_back(seller_report::announce(after.seller_report, revision, ctx.parts));
  if (after.invoices != before.invoices && (after.invoices.on || before.invoices.on))
    d.effects.emplace_back(
        send_to(billing::derive_id(ctx.parts), billing::follow_settings{revision, after.invoices}));
}

decision<event> store_revision(const state& s, const save& c, const context& ctx) {
  const revision_summary summary{.revision = s.version_for_clients + 1,
                                 .at = ctx.now,
                                 .author = c.author,
                                 .changed = c.changed,
                                 .restored = c.restored};
  const auto key = revision_key(summary.revision, ctx);
  decision<event> d{
      .events = {saved{summary}},
      .reply = {.content = reply_value{summary}},
      .effects = {
          store_row{.index = std::string{documents_index}, .key = key, .value = packed(c.document)},
          store_row{.index = std::string{history_index}, .key = key, .value = packed(summary)},
          push{.channel = std::string{settings_channel}, .type = "market.saved", .body = "{}"}}};
  if (summary.revision > revisions_kept)
    for (const auto index : {documents_index, history_index})
      d.effects.emplace_back(
          erase_row{.index = std::string{index},
                    .key = revision_key(summary.revision - revisions_kept, ctx)});
  report_duties(s, c.document.duties.value_or(legal_duties{}), ctx, d);
  return d;
}

/// Each revision has its own timer. One that is firing would erase a new one of its name and time.
std::string fees_timer(std::uint64_t revision) { return "fees " + std::to_string(revision); }

std::optional<problem> announce_fees(const state& s, const save& c, const context& ctx,
                                     decision<event>& d) {
  const auto before = s.announced ? s.announced->next : std::nullopt;
  const std::optional<announced_fees>& next = c.document.next_fees;
  const auto revision = s.version_for_clients + 1;
  if (before) d.effects.emplace_back(cancel_timer{fees_timer(revision - 1)});
  if (next)
    d.effects.emplace_back(
        set_timer_at<command>(fees_timer(revision), next->starts_at,
                              start_fees{.revision = revision, .document = c.document}));
  if (next == before) return std::nullopt;
  announcement::notify_page first{.subject = std::string{announcement::fees_subject},
                                  .revision = revision,
                                  .starts_at = {}};
  if (next) {
    TRY_VOID(announcement::check_start(next->starts_at, "/next_fees/starts_at", ctx.now));
    first.starts_at = next->starts_at;
  }
  d.events.emplace_back(fees_announced{{.revision = revision, .author = c.author, .next = next}});
  d.effects.emplace_back(announcement::schedule(first, ctx.now));
  return std::nullopt;
}

result<decision<event>> handle(const state& s, const save& c, const context& ctx) {
  auto errors = check_settings(c.document);
  for (auto& one : find_missing_pictures(c.document, s.pictures)) errors.push_back(std::move(one));
  TRY_VOID(refuse_settings(std::move(errors)));
  auto d = store_revision(s, c, ctx);
  TRY_VOID(announce_fees(s, c, ctx, d));
  user::report_through(c.reported_by, {user::alert_topic::settings_changed, describe_changes(c)},
                       d.effects);
  return d;
}

result<decision<event>> handle(const state& s, const start_fees& c, const context& ctx) {
  if (c.revision != s.version_for_clients || !s.announced || !s.announced->next)
    return decision<event>{};
  save due{.document = c.document, .author = s.announced->author};
  due.document.fees = s.announced->next->fees;
  due.document.next_fees.reset();
  due.changed = changed_members(c.document, due.document);
  auto d = store_revision(s, due, ctx);
  d.reply = {};
  // The revision stays, so that the sellers who have no notice yet still get it.
  d.events.emplace_back(fees_announced{{.revision = s.announced->revision}});
  return d;
}

bool is_latest(const state& s, const announcement::notify_page& page) {
  return s.announced && s.announced->revision == page.revision;
}

result<decision<event>> handle(const state& s, const announcement::notify_page& c, const context&) {
  if (!is_latest(s, c)) return decision<event>{};
  return decision<event>{.effects = {announcement::read_people(c)}};
}

result<decision<event>> handle(const state& s, const announce_safeguards&, const context&) {
  if (s.has_announced_safeguards) return decision<event>{};
  return decision<event>{.events = {safeguards_announced{}},
                         .reply = {.created = true},
                         .effects = {user::find_staff(user::alert_topic::safeguards_began)}};
}

result<decision<event>> handle(const state& s, const receive_answer& c, const context& ctx) {
  if (const auto topic = user::alert_topic::safeguards_began; user::alert_topic_of(c) == topic) {
    decision<event> d;
    user::alert_staff(c, {.topic = topic, .subject = ctx.self, .deadline = {}}, d.effects);
    return d;
  }
  if (const auto outcome = user::reply_after_grant(c))
    return decision<event>{.deferred_replies = {*outcome}};
  if (!is_latest(s, announcement::page_of(c))) return decision<event>{};
  auto step = announcement::notify_people(s.notified, c, ctx.now);
  return decision<event>{.events = {step.events.begin(), step.events.end()},
                         .effects = std::move(step.effects)};
}

result<decision<event>> handle(const state& s, const add_picture& c, const context& ctx) {
  if (s.pictures.contains(c.hash)) return decision<event>{};
  if (s.pictures.size() >= pictures_max)
    return problem{code::limit_exceeded, "this market has too many pictures"}.with(
        "max", std::int64_t{pictures_max});
  return decision<event>{.events = {picture_added{c.hash}},
                         .effects = {store_row{.index = std::string{pictures_index},
                                               .key = c.hash + row_key::of_id(ctx.self),
                                               .value = packed(c.picture)}}};
}

result<decision<event>> handle(const state& s, const claim_ownership& c, const context& ctx) {
  if (s.first_owner && *s.first_owner != c.owner)
    return problem{code::gone, "This market has an owner already."};
  decision<event> d;
  if (!s.first_owner) d.events.emplace_back(ownership_claimed{c.owner});
  if (!c.session) return d;
  const user::take_role grant{.role = staff_role::administrator, .session = *c.session};
  d.effects.emplace_back(user::grant_role(c.owner, grant, ctx.request));
  d.reply.content = reply_deferred{};
  return d;
}

result<decision<event>> handle(const state&, const note_import&, const context&) {
  return decision<event>{};
}

result<decision<event>> handle(const state&, const note_trial_end&, const context&) {
  return decision<event>{};
}

result<decision<event>> handle(const state&, const set_throwaway_domains& c, const context& ctx) {
  decision<event> d;
  const std::string index{throwaway_index};
  for (std::size_t i = 0; i < throwaway_buckets; ++i) {
    const auto key = row_key::ascending(i) + row_key::of_id(ctx.self);
    if (i < c.buckets.size() && !c.buckets[i].empty())
      d.effects.emplace_back(store_row{.index = index, .key = key, .value = c.buckets[i]});
    else d.effects.emplace_back(erase_row{.index = index, .key = key});
  }
  return d;
}

void apply_event(state& s, const saved& e) { s.version_for_clients = e.summary.revision; }
void apply_event(state& s, const duties_changed& e) { s.duties = e.duties; }
void apply_event(state& s, const fees_announced& e) { s.announced = e.announced; }
void apply_event(state& s, const announcement::page_notified& e) { s.notified[e.subject] = e; }
void apply_event(state& s, const safeguards_announced&) { s.has_announced_safeguards = true; }
void apply_event(state& s, const picture_added& e) { s.pictures.insert(e.hash); }
void apply_event(state& s, const ownership_claimed& e) { s.first_owner = e.owner; }

}  // namespace

bool is_cosmetic(const save& c) {
  constexpr std::string_view members[] = {
      "/name",         "/slogan",        "/colour",   "/accent_colour", "/logo",
      "/dark_logo",    "/logo_has_name", "/icon",     "/front_page",    "/pages",
      "/footer_links", "/categories",    "/time_zone"};
  return std::ranges::all_of(
      c.changed, [&](const std::string& one) { return std::ranges::count(members, one) > 0; });
}

std::string describe_changes(const save& c) {
  std::string names;
  for (const auto& pointer : c.changed) names += (names.empty() ? "" : ", ") + pointer.substr(1);
  return names;
}

RESALEHUB_SENDERS(sent<save, add_picture>{sent_by::staff_or_operator},
                  sent<claim_ownership>{sent_by::gateway}, sent<note_import>{sent_by::operator_},
                  sent<set_throwaway_domains, note_trial_end>{sent_by::staff},
                  sent<announce_safeguards>{sent_by::runtime},
                  sent<start_fees, announcement::notify_page, receive_answer>{sent_by::self})
RESALEHUB_DECIDE_BY_HANDLE()
RESALEHUB_APPLY_BY_EVENT()

RESALEHUB_ENTITY_KIND("market", .transitions = table.describe(),
                      .personal_data = personal_data_use::none, .at_trial_end = trial_fate::kept,
                      .indexes = {{"market", row_slot::id_ends_key}})

}  // namespace resalehub::market
