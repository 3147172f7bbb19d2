#include "actors/trade/dispute/dispute.hpp"

#include <algorithm>

#include "actors/accounts/picture_use.hpp"
#include "actors/accounts/staff_alert.hpp"
#include "actors/entity/channels.hpp"
#include "actors/entity/decision_draft.hpp"
#include "actors/entity/outage_rules.hpp"
#include "actors/entity/push_types.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/trade/order/order.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::dispute {

std::string messages_index(const dispute_id& id) { return "messages/" + to_text(id); }
std::string evidence_index(const dispute_id& id) { return "evidence/" + to_text(id); }

std::optional<problem> check_photos(const std::vector<picture_id>& photos) {
  if (photos.size() > photos_per_request_max)
    return invalid_field("/photos", code::out_of_range, "must have at most 10 pictures");
  if (std::set(photos.begin(), photos.end()).size() != photos.size())
    return invalid_field("/photos", code::validation_failed, "must have each picture only once");
  return std::nullopt;
}

namespace {

std::string photo_path(const state& s, std::size_t number) {
  return "/v1/disputes/" + to_text(s.details.id) + "/photos/" + std::to_string(number);
}

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<open>, role::saga, phase::awaiting_seller},

    {phase::awaiting_seller, action<referred>, role::system, phase::under_review},
    {phase::awaiting_seller, action<post_message>, role::buyer, phase::awaiting_seller},
    {phase::awaiting_seller, action<post_message>, role::seller, phase::negotiating},
    {phase::awaiting_seller, action<add_evidence>, role::buyer, phase::awaiting_seller},
    {phase::awaiting_seller, action<add_evidence>, role::seller, phase::negotiating},
    {phase::awaiting_seller, action<propose>, role::buyer, phase::awaiting_seller},
    {phase::awaiting_seller, action<propose>, role::seller, phase::negotiating},
    {phase::awaiting_seller, action<accept_proposal>, role::seller, phase::resolved},
    {phase::awaiting_seller, action<escalate>, role::buyer, phase::under_review},
    {phase::awaiting_seller, action<escalate>, role::seller, phase::under_review},
    {phase::awaiting_seller, action<withdraw>, role::buyer, phase::withdrawn},
    {phase::awaiting_seller, action<expire>, role::system, phase::under_review},
    {phase::awaiting_seller, action<became_final>, role::system, phase::closed},

    {phase::negotiating, action<post_message>, role::buyer, phase::negotiating},
    {phase::negotiating, action<post_message>, role::seller, phase::negotiating},
    {phase::negotiating, action<add_evidence>, role::buyer, phase::negotiating},
    {phase::negotiating, action<add_evidence>, role::seller, phase::negotiating},
    {phase::negotiating, action<propose>, role::buyer, phase::negotiating},
    {phase::negotiating, action<propose>, role::seller, phase::negotiating},
    {phase::negotiating, action<accept_proposal>, role::buyer, phase::resolved},
    {phase::negotiating, action<accept_proposal>, role::seller, phase::resolved},
    {phase::negotiating, action<escalate>, role::buyer, phase::under_review},
    {phase::negotiating, action<escalate>, role::seller, phase::under_review},
    {phase::negotiating, action<withdraw>, role::buyer, phase::withdrawn},
    {phase::negotiating, action<expire>, role::system, phase::under_review},
    {phase::negotiating, action<became_final>, role::system, phase::closed},

    {phase::under_review, action<post_message>, role::buyer, phase::under_review},
    {phase::under_review, action<post_message>, role::seller, phase::under_review},
    {phase::under_review, action<post_message>, role::staff, phase::under_review},
    {phase::under_review, action<ask_question>, role::staff, phase::under_review},
    {phase::under_review, action<add_evidence>, role::buyer, phase::under_review},
    {phase::under_review, action<add_evidence>, role::seller, phase::under_review},
    {phase::under_review, action<resolve>, role::staff, phase::resolved},
    {phase::under_review, action<expire>, role::system, phase::resolved},
    {phase::under_review, action<became_final>, role::system, phase::closed},

    {phase::resolved, action<appeal>, role::buyer, phase::under_review},
    {phase::resolved, action<appeal>, role::seller, phase::under_review},
    {phase::resolved, action<accept_decision>, role::buyer, phase::resolved},
    {phase::resolved, action<accept_decision>, role::seller, phase::resolved},
    {phase::resolved, action<expire>, role::system, phase::closed},
    {phase::resolved, action<became_final>, role::system, phase::closed},
});

bool has_ended(const state& s) { return s.phase == phase::closed || s.phase == phase::withdrawn; }

std::optional<role> role_of(const state& s, const entity_id& caller) {
  if (s.phase == phase::absent) return std::nullopt;
  if (caller == s.details.buyer.id) return role::buyer;
  if (caller == s.details.seller.id) return role::seller;
  if ((sent_by::staff_or_operator | sent_by::entity<approval_id>).includes(caller))
    return role::staff;
  return std::nullopt;
}

/// Returns the actions of the table whose further conditions hold.
std::vector<std::string> allowed_actions(const state& s, role who) {
  auto names = table.allowed_actions(s.phase, who);
  if (s.proposals.empty() || s.proposals.back().by == who)
    std::erase(names, action<accept_proposal>);
  if (s.phase == phase::resolved && !s.may_appeal.contains(who)) names.clear();
  return names;
}

std::set<role> sides_of(addressee to) {
  if (to == addressee::both) return {role::buyer, role::seller};
  return {to == addressee::buyer ? role::buyer : role::seller};
}

std::optional<instant> deadline_of(const state& s) {
  if (s.phase == phase::absent || has_ended(s)) return std::nullopt;
  return s.deadline;
}

/// Returns when the phase ends by itself. A review that is overdue goes on until the time limit.
std::optional<instant> expiry_of(const state& s) {
  if (s.phase != phase::under_review) return deadline_of(s);
  return std::max(s.deadline, s.details.opened_at + s.terms.limit_ms);
}

// -- apply ----------------------------------------------------------------------------------------

void enter_phase(state& s, phase to, instant at) {
  s.phase = to;
  if (to == phase::under_review) s.deadline = at + s.terms.review_ms;
  else if (to == phase::resolved) s.deadline = at + s.terms.appeal_ms;
  else s.deadline = at + s.terms.response_ms;
}

void apply_event(state& s, const opened& e) {
  s.details = e.details;
  s.terms = e.terms;
  enter_phase(s, phase::awaiting_seller, e.details.opened_at);
}
void apply_event(state& s, const referred&) {
  enter_phase(s, phase::under_review, s.details.opened_at);
}
void apply_event(state& s, const advanced& e) {
  s.last_action = e.action;
  enter_phase(s, e.to, e.at);
}
void apply_event(state& s, const statement_added& e) {
  ++s.authors[e.by].statements;
  s.authors[e.by].last_digest = e.digest;
  s.asked.erase(e.by);
}
void apply_event(state& s, const question_asked& e) {
  apply_event(s, statement_added{.by = role::staff, .digest = {}});
  for (const auto side : sides_of(e.to)) {
    s.asked.insert(side);
    s.authors[side].last_digest = {};  // the answer may repeat the side's last message
  }
}
void apply_event(state& s, const proposed& e) {
  // Only a proposal that answers the other side extends the deadline.
  if (s.proposals.empty() || s.proposals.back().by != e.proposal.by)
    s.deadline = e.proposal.created_at + s.terms.response_ms;
  s.proposals.push_back(e.proposal);
}
void apply_event(state& s, const decided& e) {
  s.last_action.clear();
  s.resolution = e.resolution;
  s.may_appeal = e.may_appeal;
  s.asked.clear();
}
void apply_event(state& s, const appeal_waived& e) {
  s.last_action = action<accept_decision>;
  s.may_appeal.erase(e.by);
}
void apply_event(state& s, const outages_counted& e) {
  s.outages_until = e.until;
  s.deadline = s.deadline + e.lost;
  s.terms.limit_ms += e.lost;
}
void apply_event(state& s, const became_final&) { s.phase = phase::closed; }
void apply_event(state& s, const order_reported& e) { s.reported = e.report; }
void apply_event(state& s, const photos_added& e) {
  s.photos.insert(s.photos.end(), e.photos.begin(), e.photos.end());
}

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- decide ---------------------------------------------------------------------------------------

namespace {

using refusal = std::optional<problem>;

struct draft : decision_draft<state, event, apply> {
  role who;
  std::string_view action;

  void advance() {
    const auto to = table.next_phase(s.phase, action, who).value();
    if (to != s.phase)
      add(advanced{.action = std::string{action}, .to = to, .by = who, .at = ctx.now});
  }
  void decide_finally(const remedy& what, basis why) {
    add(decided{.resolution = {.remedy = what, .basis = why, .resolved_at = ctx.now}});
  }
  /// Keeps the pictures for the dispute, and returns their paths.
  std::vector<std::string> attach(const picture::id_list& pictures, role by, bool is_of_claim) {
    std::vector<std::string> paths;
    photos_added e;
    for (const auto& one : pictures) {
      e.photos.push_back({.picture = one, .by = by, .is_of_claim = is_of_claim});
      paths.push_back(photo_path(s, s.photos.size() + e.photos.size()));
    }
    if (!pictures.empty()) add(std::move(e));
    picture::report_uses<picture::count_private_use>({}, pictures, made.effects);
    return paths;
  }
  void store(std::string index, const statement& one) {
    made.effects.push_back(
        store_row{.index = std::move(index),
                  .key = row_key::ascending(s.version) + row_key::ascending(made.effects.size()),
                  .value = packed(one)});
  }
};

refusal check_remedy(const state& s, const remedy& wanted) {
  if (wanted.amount.has_value() != (wanted.outcome == outcome::refund_partial))
    return invalid_field("/amount", code::validation_failed,
                         "refund_partial needs an amount, and other outcomes have none");
  if (!wanted.amount) return std::nullopt;
  const auto& part = wanted.amount->value;
  const auto& whole = s.details.amount;
  if (part.currency != whole.currency || part.amount == 0 || part.amount >= whole.amount)
    return invalid_field(
        "/amount", code::out_of_range,
        "must be more than zero and less than the amount in dispute, in its currency");
  return std::nullopt;
}

refusal handle(draft& d, const report_order& c) {
  if (c.version > d.s.reported.version) d.add(order_reported{c});
  return {};
}

refusal handle(draft& d, const open& c) {
  if (d.s.phase != phase::absent) return {};
  d.add(opened{.details = c.details, .terms = c.terms});
  const auto pictures_of = [&](std::optional<std::uint64_t> position) {
    picture::id_list found;
    for (const auto& one : c.photos)
      if (one.statement == position) found.push_back(one.picture);
    return found;
  };
  d.attach(pictures_of(std::nullopt), c.details.opened_by, true);
  for (std::size_t i = 0; i < c.conversation.size(); ++i) {
    auto one = c.conversation[i];
    one.photos = d.attach(pictures_of(i), one.by, false);
    d.store(evidence_index(c.details.id), one);
  }
  if (c.details.opened_by != role::buyer) d.add(referred{});
  return handle(d, c.report);
}

refusal check_statement_limit(draft& d) {
  if (d.s.authors[d.who].statements < statements_max) return {};
  return problem{code::limit_exceeded, "you cannot add more to this dispute"}.with("max",
                                                                                   statements_max);
}

refusal add_statement(draft& d, std::string index, const std::string& text,
                      const picture::id_list& pictures = {}) {
  const auto digest = derive_request_id(index, pictures.empty() ? text : text + packed(pictures));
  if (d.s.authors[d.who].last_digest == digest) return {};
  TRY_VOID(check_statement_limit(d));
  const auto photos = std::ranges::count(d.s.photos, d.who, &photo::by) + std::ssize(pictures);
  if (!pictures.empty() && photos > photos_max)
    return problem{code::limit_exceeded, "you cannot add more photos to this dispute"}.with(
        "max", photos_max);
  d.advance();
  d.add(statement_added{.by = d.who, .digest = digest});
  auto paths = d.attach(pictures, d.who, false);
  d.store(std::move(index),
          {.by = d.who, .text = text, .created_at = d.ctx.now, .photos = std::move(paths)});
  return {};
}
refusal handle(draft& d, const post_message& c) {
  return add_statement(d, messages_index(d.s.details.id), c.body.text.value);
}
refusal handle(draft& d, const ask_question& c) {
  TRY_VOID(check_statement_limit(d));
  d.add(question_asked{c.body.to});
  d.store(
      messages_index(d.s.details.id),
      {.by = d.who, .text = c.body.text.value, .created_at = d.ctx.now, .question_to = c.body.to});
  return {};
}
refusal handle(draft& d, const add_evidence& c) {
  const auto pictures = c.body.photos.value_or(picture::id_list{});
  if (pictures.empty() && !c.body.text)
    return invalid_field("/text", code::validation_failed, "is required without photos");
  TRY_VOID(check_photos(pictures));
  return add_statement(d, evidence_index(d.s.details.id), c.body.text ? c.body.text->value : "",
                       pictures);
}

refusal handle(draft& d, const propose& c) {
  if (auto why = check_remedy(d.s, c.body)) return why;
  const auto& all = d.s.proposals;
  const auto is_own = [&](const proposal& one) { return one.by == d.who; };
  if (!all.empty() && is_own(all.back()) && all.back().remedy == c.body) return {};
  if (std::count_if(all.begin(), all.end(), is_own) == proposals_max)
    return problem{code::limit_exceeded, "you cannot make more proposals; ask for a review"}.with(
        "max", proposals_max);
  d.advance();
  d.add(proposed{
      {.number = std::ssize(all) + 1, .by = d.who, .remedy = c.body, .created_at = d.ctx.now}});
  return {};
}

refusal handle(draft& d, const accept_proposal& c) {
  const auto& last = d.s.proposals.back();
  if (c.body.number.value != last.number)
    return problem{code::version_conflict, "this is not the latest proposal"}.with("number",
                                                                                   last.number);
  d.decide_finally(last.remedy, basis::agreement);
  d.advance();
  return {};
}

std::set<role> losers_of(outcome result) {
  if (result == outcome::refund_full) return {role::seller};
  if (result == outcome::release) return {role::buyer};
  return {role::buyer, role::seller};
}

refusal handle(draft& d, const resolve& c) {
  const auto& wanted = c.body.remedy;
  if (auto why = check_remedy(d.s, wanted)) return why;
  decided e{.resolution = {.remedy = wanted, .basis = basis::decision, .resolved_at = d.ctx.now}};
  if (c.body.note) e.resolution.note = c.body.note->value;
  const bool is_appeal = d.s.resolution.has_value();
  if (!is_appeal && !c.body.final.value_or(false)) e.may_appeal = losers_of(wanted.outcome);
  d.add(std::move(e));
  d.advance();
  return {};
}

refusal handle(draft& d, const accept_decision&) {
  d.add(appeal_waived{d.who});
  return {};
}

refusal handle(draft& d, const expire& c) {
  if (c.due != expiry_of(d.s)) return {};
  // If no operator decides an appeal, the first decision stands.
  if (d.s.phase == phase::under_review && d.s.resolution)
    d.add(decided{.resolution = *d.s.resolution});
  else if (d.s.phase == phase::under_review)
    d.decide_finally({.outcome = outcome::refund_full}, basis::time_limit);
  d.advance();
  return {};
}

refusal handle(draft& d, const receive_answer& c) {
  const auto topic = user::alert_topic_of(c);
  if (!topic || d.s.phase != phase::under_review) return {};
  const user::alert news{.topic = *topic,
                         .subject = d.s.details.id,
                         .deadline = d.s.deadline,
                         .amount = d.s.details.amount};
  user::alert_staff(c, news, d.made.effects);
  return {};
}

/// Handles the commands that only change the phase: escalate, withdraw and appeal.
template <class Command>
refusal handle(draft& d, const Command&) {
  static_assert(std::is_empty_v<Command>);
  d.advance();
  return {};
}

void close_if_final(draft& d) {
  if (has_ended(d.s)) return;
  if (d.s.reported.is_repaid) d.decide_finally({.outcome = outcome::refund_full}, basis::repaid);
  if (d.s.resolution && d.s.may_appeal.empty()) d.add(became_final{});
}

order::command outcome_for_order(const state& s) {
  if (!s.resolution) return order::end_dispute{};
  const auto& what = s.resolution->remedy;
  // Only a decision passes the seller's credit: two accomplices could agree, or miss a deadline.
  since_format<9, bool> is_awarded;
  if (s.resolution->basis == basis::decision) is_awarded = true;
  switch (what.outcome) {
    case outcome::refund_full: return order::demand_refund{is_awarded};
    case outcome::refund_partial:
      return order::end_dispute{
          .reduced_price = s.details.amount.amount - what.amount->value.amount,
          .is_awarded = is_awarded};
    case outcome::return_then_refund: return order::demand_return{is_awarded};
    case outcome::replacement: return order::demand_replacement{};
    case outcome::release: break;
  }
  return order::end_dispute{};
}

void add_effects_of_change(const state& before, const state& s, std::vector<effect>& effects) {
  if (expiry_of(s) != expiry_of(before)) effects.push_back(deadline_timer(s));
  // A late report sends the outcome again. The order ignores that, because it is not disputed then.
  if (has_ended(s) && !s.reported.is_chargeback_open)
    effects.push_back(send_to(s.details.order_id, outcome_for_order(s)));
  for (const auto& side : {s.details.buyer.id, s.details.seller.id})
    effects.push_back(push_types::dispute_updated.of_new_state(user_channel(side)));
}

void alert_staff_of_change(const state& before, draft& d) {
  if (d.s.phase != phase::under_review) return;
  if (before.phase != phase::under_review)
    d.add_effect(user::find_staff(user::alert_topic::dispute_escalated));
  else if (!before.asked.empty() && d.s.asked.empty())
    d.add_effect(user::find_staff(user::alert_topic::dispute_answered));
}

}  // namespace

RESALEHUB_SENDERS(
    sent<add_evidence, propose, accept_proposal, escalate, withdraw, appeal, accept_decision>{
        sent_by::person},
    sent<post_message>{sent_by::person | sent_by::operator_}, sent<ask_question>{sent_by::staff},
    sent<resolve>{sent_by::operator_ | sent_by::entity<approval_id>},
    sent<open, report_order>{sent_by::entity<order_id>},
    sent<expire, receive_answer>{sent_by::self})

static result<decision<event>> decide_command(const state& s, const command& c,
                                              const context& ctx) {
  draft d{{.s = s, .ctx = ctx}, role::system, action_of(c)};
  if (is_one_of<open, report_order, expire, receive_answer>(c)) {
    d.made.reply = empty_reply();
  } else {
    const auto who = role_of(s, ctx.caller);
    if (!who) return entity_not_found();
    d.who = *who;
    if (auto why = table.check_allowed(s.phase, d.action, d.who, allowed_actions(s, d.who))) {
      // `resolve` has an idempotency key, so a second one is another decision and not a retry.
      const bool is_retry = why->code == code::invalid_transition && s.last_action == d.action &&
                            !std::holds_alternative<resolve>(c);
      if (is_retry) return decision<event>{};
      return *std::move(why);
    }
  }
  if (auto why = visit_one([&](const auto& one) { return handle(d, one); }, c))
    return *std::move(why);
  if (!d.made.events.empty() && d.s.phase != phase::absent) {
    close_if_final(d);
    add_effects_of_change(s, d.s, d.made.effects);
    alert_staff_of_change(s, d);
  }
  return std::move(d.made);
}

std::optional<instant> open_since(const state& s) {
  return deadline_of(s) ? std::optional{s.details.opened_at} : std::nullopt;
}

effect deadline_timer(const state& s) {
  if (const auto due = expiry_of(s)) return set_timer_at<command>("deadline", *due, expire{*due});
  return cancel_timer{"deadline"};
}

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  return outage_rules<state, event, apply>::decide(
      s, ctx, [&](const state& extended, const context& later) {
        return decide_command(extended, c, later);
      });
}

// -- ask, show, index -----------------------------------------------------------------------------

view view_of(const state& s, const entity_id& viewer) {
  std::vector<std::string> photos;
  for (std::size_t i = 0; i < s.photos.size(); ++i)
    if (s.photos[i].is_of_claim && !s.photos[i].picture.is_none())
      photos.push_back(photo_path(s, i + 1));
  return {.details = s.details,
          .status = s.phase,
          .deadline_at = deadline_of(s),
          .proposals = s.proposals,
          .resolution = s.resolution,
          .chargeback_open = s.reported.is_chargeback_open,
          .version = s.version,
          .allowed_actions = allowed_actions(s, role_of(s, viewer).value_or(role::anyone)),
          .photos = std::move(photos),
          .awaits_answer_from = std::vector<role>(s.asked.begin(), s.asked.end())};
}

view first_view(const open& c, const entity_id& viewer) {
  const context unused{};
  draft d{{.s = {}, .ctx = unused}, role::saga, action<open>};
  handle(d, c);
  return view_of(d.s, viewer);
}

std::string push_body_json(const state& s) {
  return push_types::dispute_updated.body(
      {.dispute_id = s.details.id, .order_id = s.details.order_id, .status = s.phase});
}

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  if (!role_of(s, ctx.caller)) return entity_not_found();
  const auto* wanted = std::get_if<read_photo>(&q);
  if (wanted == nullptr)
    return outage_rules<state, event, apply>::ask(
        s, ctx, [&](const state& extended) { return reply_value{view_of(extended, ctx.caller)}; });
  if (wanted->number == 0 || wanted->number > s.photos.size()) return entity_not_found();
  return reply_value{s.photos[wanted->number - 1]};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.phase != phase::under_review) return;
  rows.push_back({.index = std::string{review_index},
                  .key = row_key::lowest_amount_first(s.deadline.unix_ms, s.details.id),
                  .value = {}});
}

// -- public events --------------------------------------------------------------------------------

constexpr auto types = make_event_types<event_data>(
    {
        {"dispute.opened", "A dispute about an order was opened."},
        {"dispute.responded", "A message or evidence was added to a dispute."},
        {"dispute.question_asked", "Staff asked a question. Only the sides that it asks get this."},
        {"dispute.proposed", "One side of a dispute proposed an outcome."},
        {"dispute.escalated", "A dispute waits for the decision of staff or an operator."},
        {"dispute.resolved",
         "A dispute has an outcome. It can be appealed if there is a deadline."},
        {"dispute.appealed", "One side appealed the decision of a dispute."},
        {"dispute.closed", "The outcome of a dispute is final."},
        {"dispute.withdrawn", "The buyer withdrew a dispute."},
    },
    R"({"title":"City bicycle, 28 inches","by":"buyer"})");

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  const auto add = [&](event_name<event_data> type, role by, addressee to = addressee::both) {
    const bool is_final = s.resolution && s.may_appeal.empty();
    event_data data{.order_id = s.details.order_id,
                    .buyer_id = s.details.buyer.id,
                    .seller_id = s.details.seller.id,
                    .title = s.details.title,
                    .amount = s.details.amount,
                    .by = by,
                    .deadline_at = is_final ? std::nullopt : deadline_of(s),
                    .outcome = {}};
    if (s.resolution) {
      const auto& [outcome, amount] = s.resolution->remedy;
      data.outcome = outcome;
      if (amount) data.refund = amount->value;
      if (s.phase == phase::closed && s.resolution->basis != basis::repaid)
        data.follows_decision = true;
    }
    feed.add(type, data,
             {to != addressee::seller ? s.details.buyer.id : user_id{},
              to != addressee::buyer ? s.details.seller.id : user_id{}});
  };
  if (std::holds_alternative<opened>(e)) add(types["dispute.opened"], s.details.opened_by);
  if (std::holds_alternative<referred>(e)) add(types["dispute.escalated"], s.details.opened_by);
  if (std::holds_alternative<became_final>(e)) add(types["dispute.closed"], role::system);
  if (const auto* one = std::get_if<statement_added>(&e)) add(types["dispute.responded"], one->by);
  if (const auto* one = std::get_if<question_asked>(&e))
    add(types["dispute.question_asked"], role::staff, one->to);
  if (const auto* one = std::get_if<proposed>(&e)) add(types["dispute.proposed"], one->proposal.by);
  const auto* step = std::get_if<advanced>(&e);
  if (step == nullptr) return;
  if (step->action == action<appeal>) add(types["dispute.appealed"], step->by);
  else if (step->to == phase::under_review) add(types["dispute.escalated"], step->by);
  else if (step->to == phase::resolved) add(types["dispute.resolved"], step->by);
  else if (step->to == phase::closed) add(types["dispute.closed"], step->by);
  else if (step->to == phase::withdrawn) add(types["dispute.withdrawn"], step->by);
}

// -- kind -----------------------------------------------------------------------------------------

std::vector<user_id> data_owners(const state& s) {
  return {s.details.buyer.id, s.details.seller.id};
}
/// The texts of staff and operators are about the buyer's purchase, and are erased with the
/// buyer's.
user_id data_owner(const state& s, role author) {
  return author == role::seller ? s.details.seller.id : s.details.buyer.id;
}
user_id data_owner(const state& s, const claim&) { return data_owner(s, s.details.opened_by); }
user_id data_owner(const state& s, const statement& one) { return data_owner(s, one.by); }
user_id data_owner(const state& s, const photo& one) { return data_owner(s, one.by); }
std::vector<personal_rows> personal_rows_of(const state& s) {
  return {emptied_rows<statement>(s, messages_index(s.details.id)),
          emptied_rows<statement>(s, evidence_index(s.details.id))};
}

RESALEHUB_ENTITY_KIND("dispute", .transitions = table.describe(),
                      .event_types = describe_events(types),
                      .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::removed, .timers_move_money = true,
                      .indexes = {{"disputes", row_slot::id_ends_key},
                                  {"evidence", row_slot::id_in_index_name},
                                  {"messages", row_slot::id_in_index_name}})

}  // namespace resalehub::dispute
