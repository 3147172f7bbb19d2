#include "actors/integration/webhook_endpoint.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "actors/accounts/user/user.hpp"
#include "actors/entity/decision_draft.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/retention_rule.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/integration/event_log.hpp"
#include "actors/integration/event_view.hpp"

namespace resalehub::webhook_endpoint {

std::string owner_index(const user_id& owner) { return "webhooks/" + to_text(owner); }
std::string deliveries_index(const endpoint_id& endpoint) {
  return "deliveries/" + to_text(endpoint);
}

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<create>, role::owner, phase::subscribing},
    {phase::subscribing, action<enabled>, role::system, phase::active},
    {phase::subscribing, action<deleted>, role::system, phase::deleted},

    {phase::active, action<update>, role::owner, phase::active},
    {phase::active, action<rotate_secret>, role::owner, phase::active},
    {phase::active, action<ping>, role::owner, phase::active},
    {phase::active, action<redeliver>, role::owner, phase::active},
    {phase::active, action<replay>, role::owner, phase::active},
    {phase::active, action<enable>, role::owner, phase::active},
    {phase::active, action<disable>, role::owner, phase::disabled},
    {phase::active, action<delete_>, role::owner, phase::deleted},
    {phase::active, action<started_failing>, role::system, phase::failing},
    {phase::active, action<disabled>, role::system, phase::disabled},

    {phase::failing, action<update>, role::owner, phase::failing},
    {phase::failing, action<rotate_secret>, role::owner, phase::failing},
    {phase::failing, action<ping>, role::owner, phase::failing},
    {phase::failing, action<redeliver>, role::owner, phase::failing},
    {phase::failing, action<replay>, role::owner, phase::failing},
    {phase::failing, action<enable>, role::owner, phase::active},
    {phase::failing, action<disable>, role::owner, phase::disabled},
    {phase::failing, action<delete_>, role::owner, phase::deleted},
    {phase::failing, action<recovered>, role::system, phase::active},
    {phase::failing, action<disabled>, role::system, phase::disabled},

    {phase::disabled, action<update>, role::owner, phase::disabled},
    {phase::disabled, action<rotate_secret>, role::owner, phase::disabled},
    {phase::disabled, action<enable>, role::owner, phase::active},
    {phase::disabled, action<disable>, role::owner, phase::disabled},
    {phase::disabled, action<delete_>, role::owner, phase::deleted},
});

constexpr auto endpoint_events = make_event_types<event_data>(
    {{"webhook_endpoint.pinged", "The owner asked for a test event. Only this endpoint gets it."},
     {"webhook_endpoint.delivery_exhausted",
      "The last retry of a delivery failed, while other deliveries succeed."},
     {"webhook_endpoint.disabled",
      "An endpoint was disabled, because it failed for three days or responded with 410."},
     {"webhook_endpoint.events_missed",
      "Events were deleted because of their age before they were sent. Only this endpoint gets "
      "it."}},
    R"({"url": "https://shop.example.com"})");
constexpr auto ping_event = endpoint_events["webhook_endpoint.pinged"];
constexpr auto missed_event = endpoint_events["webhook_endpoint.events_missed"];
constexpr auto exhausted_event = endpoint_events["webhook_endpoint.delivery_exhausted"];

/// The pauses between attempts, as multiples of the first one. With 5 s they are the schedule of
/// Standard Webhooks: 5 s, 5 min, 30 min, 2 h, 5 h, 10 h, 14 h, 20 h and 24 h.
constexpr std::array<std::int64_t, 9> retry_factors{1,    60,     360,    1440,  3600,
                                                    7200, 10'080, 14'400, 17'280};
constexpr std::size_t attempts_max = retry_factors.size() + 1;
constexpr std::size_t types_max = 100;
constexpr std::chrono::seconds one_day{86'400};

constexpr auto subscribe_tag = "subscribe";
constexpr auto attempt_tag = "attempt";
constexpr auto backlog_tag = "backlog";
constexpr auto replay_tag = "replay";
constexpr std::string_view epoch_tag_prefix = "epoch/";

std::string tag_of(const epoch_check& check) {
  return std::string{epoch_tag_prefix} + std::to_string(check.number);
}

bool exists(const state& s) { return s.phase != phase::absent && s.phase != phase::deleted; }
bool is_visible_to(const state& s, const entity_id& viewer) {
  return exists(s) && s.phase != phase::subscribing && viewer == s.owner;
}

/// Returns the scheme, host and port of an HTTP URL, or an empty text if it has none.
std::string origin_of_url(const std::string& url) {
  if (!url.starts_with("https://") && !url.starts_with("http://")) return {};
  const auto host = url.find("//") + 2;
  const auto end = std::min(url.find_first_of("/?#", host), url.size());
  return end > host ? url.substr(0, end) : std::string{};
}

std::optional<problem> check_settings(const settings& wanted) {
  const auto origin = origin_of_url(wanted.url.value);
  if (origin.empty() || origin.find('@') != std::string::npos)
    return invalid_field("/url", code::validation_failed,
                         "a URL starts with https:// or http:// and a host, without a user name");
  if (wanted.types.empty() || wanted.types.size() > types_max)
    return invalid_field("/types", code::out_of_range, "name 1 to 100 types of events");
  for (const auto& type : wanted.types)
    if (!is_known_event_pattern(type.value))
      return invalid_field("/types", code::validation_failed,
                           "no type of event matches " + type.value);
  return std::nullopt;
}

bool is_wanted(const state& s, const feed_event& e) {
  const bool is_own = e.entity == s.details.id;
  if (e.type == ping_event.text || e.type == missed_event.text) return is_own;
  // A failed delivery must not cause another delivery, which could fail in turn.
  if (is_own || e.type == exhausted_event.text) return false;
  const auto& types = s.details.settings.types;
  return std::any_of(types.begin(), types.end(), [&](const auto& type) {
    return matches_event_type({&type.value, 1}, e.type);
  });
}

const delivery* find_in_flight(const state& s) {
  for (const auto& [seq, one] : s.open)
    if (one.status == delivery_status::in_flight) return &one;
  return nullptr;
}

// -- apply ----------------------------------------------------------------------------------------

void apply_event(state& s, const created& e) {
  s.details.id = e.id;
  s.details.settings = e.settings;
  s.details.created_at = e.at;
  s.owner = e.owner;
  s.creating_request = e.request;
  s.phase = phase::subscribing;
}
void apply_event(state& s, const updated& e) {
  e.changes.apply_to(s.details.settings);
  ++s.version_for_clients;
}
void apply_event(state& s, const secret_rotated& e) {
  ++s.details.secret_version;
  s.details.previous_secret_expires_at = e.previous_expires_at;
  ++s.version_for_clients;
}
void apply_event(state&, const pinged&) {}
void apply_event(state&, const events_missed&) {}
void apply_event(state& s, const epoch_check_began& e) { s.unconfirmed = e.check; }
void apply_event(state& s, const epoch_check_ended&) { s.unconfirmed.reset(); }
void apply_event(state& s, const enabled&) {
  s.phase = phase::active;
  s.details.disabled_reason.reset();
  ++s.version_for_clients;
}
void apply_event(state& s, const started_failing&) { s.phase = phase::failing; }
void apply_event(state& s, const recovered&) { s.phase = phase::active; }
void apply_event(state& s, const disabled& e) {
  s.phase = phase::disabled;
  s.details.disabled_reason = e.reason;
  ++s.version_for_clients;
}
void apply_event(state& s, const deleted&) {
  s.phase = phase::deleted;
  s.open.clear();
  ++s.version_for_clients;
}
void apply_event(state& s, const throttled& e) { s.throttled_until = e.until; }
void apply_event(state& s, const cursor_moved& e) { s.cursor = e.cursor; }
void apply_event(state& s, const delivery_changed& e) {
  using enum delivery_status;
  const auto& changed = e.delivery;
  if (changed.status == succeeded) s.details.last_success_at = changed.attempts.back().started_at;
  if (changed.status == succeeded || changed.status == exhausted) s.open.erase(changed.event.seq);
  else s.open[changed.event.seq] = changed;
}

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- deliveries -----------------------------------------------------------------------------------

namespace {

struct draft : decision_draft<state, event, apply> {
  void store(delivery changed) {
    add_effect(store_row{.index = deliveries_index(s.details.id),
                         .key = row_key::ascending(changed.event.seq),
                         .value = packed(changed)});
    add(delivery_changed{std::move(changed)});
  }
};

/// Opens deliveries for the wanted ones of `events` as far as there is room, and removes these from
/// `range`. No event of the range may be missing before or between them.
void open_deliveries(draft& d, const std::vector<feed_event>& events, seq_range& range) {
  for (const auto& e : events) {
    if (e.seq < range.next || e.seq >= range.end) continue;
    if (is_wanted(d.s, e) && !d.s.open.contains(e.seq)) {
      if (d.s.open.size() >= open_deliveries_max) return;
      d.store({.event = e});
    }
    range.next = e.seq + 1;
  }
}

/// Starts the schedule of a delivery from its beginning.
void restart_delivery(draft& d, const delivery& one) {
  d.store({.event = one.event, .attempts = one.attempts});
}

void restart_waiting_deliveries(draft& d) {
  if (d.s.throttled_until > d.ctx.now) d.add(throttled{d.ctx.now});
  for (const auto& [seq, one] : d.s.open)  // restarting replaces a value, but no key
    if (one.status == delivery_status::waiting) restart_delivery(d, one);
}

void start_attempt(draft& d, delivery next) {
  const auto& endpoint = d.s.details;
  webhook::request request{.endpoint = endpoint.id,
                           .url = endpoint.settings.url.value,
                           .body = event_json(next.event),
                           .secret_versions = {endpoint.secret_version}};
  if (endpoint.previous_secret_expires_at > d.ctx.now)
    request.secret_versions.push_back(endpoint.secret_version - 1);
  d.add_effect(call_port{.port = std::string{webhook::port},
                         .key = to_text(event_id_of(next.event)),
                         .request = packed(request),
                         .tag = attempt_tag});
  next.status = delivery_status::in_flight;
  next.next_attempt_at.reset();
  d.store(std::move(next));
}

/// Reads the event log if it has events for this endpoint. New events come before a replay.
void start_reading(draft& d) {
  auto cursor = d.s.cursor;
  const bool has_backlog = !cursor.backlog.is_empty();
  const auto range = has_backlog ? cursor.backlog : cursor.replay;
  if (range.is_empty() || cursor.is_reading || d.s.open.size() >= open_deliveries_max) return;
  d.add_effect(read_account_events(
      {.account = d.s.owner, .after = range.next - 1, .limit = open_deliveries_max},
      has_backlog ? backlog_tag : replay_tag));
  cursor.is_reading = true;
  d.add(cursor_moved{cursor});
}

/// Ends every decision: starts the oldest delivery that is due and the first of its entity. If
/// there is none, sets the timer for the next one and looks for more events.
void continue_delivering(draft& d) {
  if (d.s.phase != phase::active && d.s.phase != phase::failing) return;
  if (d.s.unconfirmed || find_in_flight(d.s) != nullptr) return;
  std::set<entity_id> entities;
  std::optional<instant> earliest;
  for (const auto& [seq, one] : d.s.open) {
    if (!entities.insert(one.event.entity).second) continue;
    const auto due = std::max(one.next_attempt_at.value_or(instant{}), d.s.throttled_until);
    if (due <= d.ctx.now) return start_attempt(d, one);
    earliest = std::min(earliest.value_or(due), due);
  }
  if (earliest) d.add_effect(set_timer_at<command>("retry", *earliest, retry{*earliest}));
  start_reading(d);
}

/// Returns the pause after this number of failures, with up to a tenth more so that retries spread.
milliseconds retry_pause(std::uint64_t failures, std::int64_t first_ms, std::uint64_t random_bits) {
  const auto pause_ms = first_ms * retry_factors.at(failures - 1);
  return milliseconds{pause_ms + pause_ms * static_cast<std::int64_t>(random_bits % 101) / 1000};
}

void on_attempt_failed(draft& d, delivery failed, const webhook::outcome& outcome) {
  const auto status = outcome.attempt.response_status;
  const bool is_last = ++failed.failures >= attempts_max;
  if ((status == 429 || status == 503) && outcome.retry_after_ms > 0)
    d.add(throttled{d.ctx.now +
                    std::min<milliseconds>(milliseconds{outcome.retry_after_ms}, one_day)});

  if (d.s.phase == phase::active) d.add(started_failing{});
  if (d.s.phase == phase::failing) {
    const bool have_all_failed = d.s.details.last_success_at < failed.attempts.front().started_at;
    if (status == 410) d.add(disabled{disabled_reason::gone});
    else if (is_last && have_all_failed) d.add(disabled{disabled_reason::retries_exhausted});
  }

  if (is_last || failed.event.type == ping_event.text) {
    failed.status = delivery_status::exhausted;
  } else {
    const auto pause = retry_pause(failed.failures, outcome.first_retry_ms, d.ctx.random_bits);
    failed.status = delivery_status::waiting;
    failed.next_attempt_at = std::max(d.ctx.now + pause, d.s.throttled_until);
  }
  d.store(std::move(failed));
}

void on_attempt_answer(draft& d, const receive_answer& c) {
  const auto* in_flight = find_in_flight(d.s);
  if (in_flight == nullptr) return;
  webhook::outcome outcome{};
  if (!unpack(c.value, outcome))
    outcome.attempt = {.started_at = d.ctx.now, .error = "the request could not be sent"};
  auto ended = *in_flight;
  if (ended.attempts.size() >= attempts_max) ended.attempts.erase(ended.attempts.begin());
  ended.attempts.push_back(outcome.attempt);
  if (outcome.attempt.response_status.value_or(0) / 100 != 2)
    return on_attempt_failed(d, std::move(ended), outcome);
  if (d.s.phase == phase::failing) d.add(recovered{});
  ended.status = delivery_status::succeeded;
  d.store(std::move(ended));
}

/// The log answers with its oldest events if those at the start of the range were deleted.
void skip_deleted_events(draft& d, const std::vector<feed_event>& events, seq_range& range) {
  if (events.empty()) return;
  const seq_range deleted{.next = range.next, .end = std::min(range.end, events.front().seq)};
  if (deleted.is_empty()) return;
  d.add(events_missed{deleted});
  range.next = deleted.end;
}

void on_read_answer(draft& d, const receive_answer& c) {
  auto cursor = d.s.cursor;
  cursor.is_reading = false;
  if (c.refused) return d.add(cursor_moved{cursor});
  std::vector<feed_event> events;
  read_event_row(c.value, 0, events);
  if (c.tag == backlog_tag) {
    skip_deleted_events(d, events, cursor.backlog);
    open_deliveries(d, events, cursor.backlog);
  } else if (events.empty()) {
    cursor.replay = {};  // it has reached the end of the log
  } else {
    // A replay stops before the backlog, whose events it would otherwise deliver out of order.
    if (cursor.backlog.end != 0)
      cursor.replay.end = std::min(cursor.replay.end, cursor.backlog.next);
    skip_deleted_events(d, events, cursor.replay);
    open_deliveries(d, events, cursor.replay);
  }
  d.add(cursor_moved{cursor});
}

void begin_epoch_check(draft& d, const std::optional<std::uint64_t>& epoch) {
  if (epoch) d.add(epoch_check_began{{.epoch = *epoch, .number = d.ctx.version}});
}

/// Call it once the endpoint is active. The account refuses if the password has changed before, and
/// the event log reports any later change.
void request_epoch_confirmation(draft& d) {
  if (!d.s.unconfirmed) return;
  auto request =
      send_to(d.s.owner, user::confirm_epoch{d.s.unconfirmed->epoch}, tag_of(*d.s.unconfirmed));
  request.is_idempotent = true;
  d.add_effect(std::move(request));
}

void on_epoch_answer(draft& d, const receive_answer& c) {
  if (!d.s.unconfirmed || c.tag != tag_of(*d.s.unconfirmed)) return;
  d.add(epoch_check_ended{});
  if (c.refused && d.s.phase != phase::disabled) d.add(disabled{disabled_reason::password_changed});
}

void on_subscribe_answer(draft& d, const receive_answer& c) {
  if (d.s.phase != phase::subscribing) return;
  deferred_reply to_owner{.request = d.s.creating_request, .by = d.s.owner, .created = true};
  if (c.refused) to_owner.content = *c.refused;
  d.made.deferred_replies.push_back(std::move(to_owner));
  d.add(c.refused ? event{deleted{}} : event{enabled{}});
  if (!c.refused) request_epoch_confirmation(d);
}

// -- commands of the owner, after the table has allowed them --------------------------------------

result<done> carry_out(draft& d, update c) {
  auto wanted = d.s.details.settings;
  c.changes.remove_unchanged(wanted);
  if (c.changes.is_empty()) return done{};
  c.changes.apply_to(wanted);
  TRY_VOID(check_settings(wanted));
  if (wanted.url != d.s.details.settings.url) restart_waiting_deliveries(d);
  d.add(updated{std::move(c.changes)});
  return done{};
}

result<done> carry_out(draft& d, const rotate_secret& c) {
  const auto overlap = c.overlap_s ? std::chrono::seconds{c.overlap_s->value} : one_day;
  d.add(secret_rotated{d.ctx.now + overlap});
  return done{};
}

result<done> carry_out(draft& d, const ping&) {
  d.add(pinged{});
  return done{};
}

result<done> carry_out(draft& d, const redeliver& c) {
  if (const auto open = d.s.open.find(c.stored.event.seq); open != d.s.open.end()) {
    if (open->second.status == delivery_status::waiting) restart_delivery(d, open->second);
    return done{};
  }
  if (d.s.open.size() >= 2 * open_deliveries_max)
    return problem{code::limit_exceeded, "too many deliveries of this endpoint are open"};
  restart_delivery(d, c.stored);
  return done{};
}

result<done> carry_out(draft& d, const replay& c) {
  if (c.to < c.from) return invalid_field("/to", code::out_of_range, "`to` is less than `from`");
  auto cursor = d.s.cursor;
  if (!cursor.replay.is_empty())
    return problem{code::limit_exceeded, "the previous replay of this endpoint is still running"};
  cursor.replay = {.next = static_cast<std::uint64_t>(c.from.value),
                   .end = static_cast<std::uint64_t>(c.to.value) + 1};
  d.add(cursor_moved{cursor});
  return done{};
}

result<done> carry_out(draft& d, const enable& c) {
  if (d.s.phase == phase::disabled) {
    begin_epoch_check(d, c.epoch);
    request_epoch_confirmation(d);
  }
  if (d.s.phase != phase::active) d.add(enabled{});
  restart_waiting_deliveries(d);
  return done{};
}

result<done> carry_out(draft& d, const disable&) {
  if (d.s.phase != phase::disabled) d.add(disabled{disabled_reason::by_owner});
  return done{};
}

result<done> carry_out(draft& d, const delete_&) {
  d.add(deleted{});
  d.add_effect(send_to(event_log_of(d.s.owner), event_log::unsubscribe{}));
  return done{};
}

// -- decide ---------------------------------------------------------------------------------------

template <class OwnerCommand>
result<done> handle(draft& d, const OwnerCommand& c) {
  if (!is_visible_to(d.s, d.ctx.caller)) return entity_not_found();
  TRY_VOID(table.next(d.s.phase, c, role::owner));
  return carry_out(d, c);
}

result<done> handle(draft& d, const create& c) {
  d.made.reply.content = reply_deferred{};
  if (d.s.phase == phase::subscribing && d.ctx.request == d.s.creating_request) return done{};
  if (d.s.phase != phase::absent)
    return problem{code::already_exists, "this Idempotency-Key has already created an endpoint"};
  TRY_VOID(check_settings(c.settings));
  d.add(created{.id = endpoint_id{d.ctx.self},
                .owner = user_id{d.ctx.caller},
                .settings = c.settings,
                .request = d.ctx.request,
                .at = d.ctx.now});
  begin_epoch_check(d, c.epoch);
  // The endpoint filters the events itself, so that it sees every `seq`.
  d.add_effect(send_to(event_log_of(d.s.owner), event_log::subscribe{}, subscribe_tag));
  return done{};
}

/// Returns the reason to disable the endpoint if the events report a new password.
std::optional<disabled_reason> find_new_password(const receive_events& c) {
  for (const auto& e : c.events) {
    if (e.type == "user.password_reset") return disabled_reason::password_reset;
    if (e.type == "user.password_changed") return disabled_reason::password_changed;
  }
  return std::nullopt;
}

result<done> handle(draft& d, const receive_events& c) {
  if (!exists(d.s) || d.ctx.caller != event_log_of(d.s.owner)) return entity_not_found();
  if (c.events.empty()) return done{};
  // An intruder may have added the endpoint, or changed its URL.
  if (const auto reason = find_new_password(c)) {
    on_subscribe_answer(d, {});  // the events may overtake that answer
    if (d.s.phase != phase::disabled) d.add(disabled{*reason});
  }
  auto cursor = d.s.cursor;
  if (cursor.backlog.end == 0) cursor.backlog.next = c.events.front().seq;
  cursor.backlog.end = std::max(cursor.backlog.end, c.events.back().seq + 1);
  if (cursor.backlog.next == c.events.front().seq) open_deliveries(d, c.events, cursor.backlog);
  d.add(cursor_moved{cursor});
  return done{};
}

result<done> handle(draft& d, const receive_answer& c) {
  if (!exists(d.s)) return done{};
  if (c.tag == subscribe_tag) on_subscribe_answer(d, c);
  else if (c.tag == attempt_tag) on_attempt_answer(d, c);
  else if (c.tag.starts_with(epoch_tag_prefix)) on_epoch_answer(d, c);
  else on_read_answer(d, c);
  return done{};
}

result<done> handle(draft& d, const erase_person&) {
  if (!exists(d.s)) return entity_not_found();
  return carry_out(d, delete_{});
}

result<done> handle(draft& d, const retry& c) {
  // `continue_delivering` must find the delivery due, even if the clock has just been set back.
  d.ctx.now = std::max(d.ctx.now, c.due);
  return done{};
}

}  // namespace

RESALEHUB_SENDERS(
    sent<create, update, rotate_secret, ping, redeliver, replay, enable, disable, delete_>{
        sent_by::person},
    sent<receive_events>{sent_by::entity<event_log_id>},
    sent<retry, receive_answer, erase_person>{sent_by::self})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  draft d{{.s = s, .ctx = ctx}};
  if (!user_id::has_same_kind(ctx.caller)) d.made.reply = empty_reply();
  TRY_VOID(visit_one([&](const auto& one) { return handle(d, one); }, c));
  continue_delivering(d);
  return std::move(d.made);
}

// -- ask, show, index, feed -----------------------------------------------------------------------

view view_of(const state& s, const entity_id&) {
  return {.details = s.details,
          .status = s.phase,
          .open_deliveries = s.open.size(),
          .is_replaying = !s.cursor.replay.is_empty(),
          .secret = {},
          .version = s.version_for_clients,
          .allowed_actions = table.allowed_actions(s.phase, role::owner)};
}

result<reply_value> ask(const state& s, const query&, const context& ctx) {
  if (!is_visible_to(s, ctx.caller)) return entity_not_found();
  return reply_value{view_of(s, ctx.caller)};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (!exists(s)) return;
  rows.push_back({.index = owner_index(s.owner),
                  .key = row_key::newest_first(s.details.created_at, s.details.id),
                  .value = {}});
}

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  const auto add = [&](event_name<event_data> type) {
    feed.add(type, {.url = origin_of_url(s.details.settings.url.value)}, {s.owner});
  };
  if (std::holds_alternative<pinged>(e)) add(ping_event);
  if (std::holds_alternative<events_missed>(e)) add(missed_event);
  if (std::holds_alternative<disabled>(e) &&
      (s.details.disabled_reason == disabled_reason::gone ||
       s.details.disabled_reason == disabled_reason::retries_exhausted))
    add(endpoint_events["webhook_endpoint.disabled"]);
  const auto* changed = std::get_if<delivery_changed>(&e);
  if (changed != nullptr && changed->delivery.failures >= attempts_max &&
      s.phase != phase::disabled)
    add(exhausted_event);
}

std::vector<user_id> data_owners(const state& s) { return {s.owner}; }
std::vector<personal_rows> personal_rows_of(const state& s) {
  return {owned_rows(s.owner, deliveries_index(s.details.id))};
}

namespace {

expiring_rows ended_delivery_rows(const entity_id& id, std::string_view) {
  return {.index = deliveries_index(endpoint_id{id}), .time_of = [](std::string_view value) {
            const auto row = unpack_trusted<delivery>(value);
            const bool has_ended = row.status == delivery_status::succeeded ||
                                   row.status == delivery_status::exhausted;
            return has_ended ? std::optional{row.attempts.back().started_at} : std::nullopt;
          }};
}

}  // namespace

static const retention_rule retention{
    .time = &retention_times::events,
    .events = event_names<delivery_changed, cursor_moved, throttled, started_failing, recovered>(),
    .rows = ended_delivery_rows};
RESALEHUB_ENTITY_KIND("webhook_endpoint", .transitions = table.describe(),
                      .event_types = describe_events(endpoint_events), .hidden = {"url"},
                      .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::kept, .retention = &retention,
                      .indexes = {{"webhooks", row_slot::id_ends_key},
                                  {"deliveries", row_slot::id_in_index_name}})

}  // namespace resalehub::webhook_endpoint
