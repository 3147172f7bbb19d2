#include "actors/catalog/question.hpp"

#include "actors/catalog/question_check.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "base/json.hpp"

namespace resalehub::question {

std::string listing_questions_index(const listing_id& listing) {
  return "questions/" + to_text(listing);
}

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<submit>, role::anyone, phase::pending},
    {phase::pending, action<approved>, role::system, phase::approved},
    {phase::pending, action<rejected>, role::system, phase::rejected},
    {phase::approved, action<answer_>, role::seller, phase::answered},
});

bool may_see(const state& s, const entity_id& viewer) {
  if (s.phase == phase::approved || s.phase == phase::answered) return true;
  return s.phase != phase::absent && viewer == s.details.author.id;
}

// -- decide ---------------------------------------------------------------------------------------

result<decision<event>> handle(const state& s, const submit& c, const context& ctx) {
  if (may_see(s, ctx.caller)) return decision<event>{};  // a retry: the question exists already
  if (c.details.seller_id == user_id{}) return entity_not_found();
  if (c.details.seller_id == ctx.caller)
    return problem{code::forbidden, "you cannot ask a question about your own listing"};
  if (auto to = table.next(s.phase, c, role::anyone); !to) return to.problem();
  submitted e{c.details};
  e.details.created_at = ctx.now;
  return decision<event>{
      .events = {std::move(e)},
      .reply = {.created = true},
      .effects = {send_to<question_check::command>(
          question_check::derive_id(ctx.self.slot),
          question_check::check{.text = c.details.text.value, .blocked_words = c.blocked_words},
          "check")}};
}

/// Handles the verdict of question_check. Repeated verdicts are ignored, because the question is no
/// longer pending after the first one.
result<decision<event>> handle(const state& s, const receive_answer& c, const context& ctx) {
  if (ctx.caller != ctx.self) return entity_not_found();
  question_check::verdict verdict{};
  if (s.phase != phase::pending || c.refused || !unpack(c.value, verdict))
    return decision<event>{.reply = empty_reply()};
  return decision<event>{.events = {verdict.accepted ? event{approved{}} : event{rejected{}}},
                         .reply = empty_reply()};
}

result<decision<event>> handle(const state& s, const answer_& c, const context& ctx) {
  if (!may_see(s, ctx.caller)) return entity_not_found();
  if (ctx.caller != s.details.seller_id)
    return problem{code::forbidden, "only the seller can answer"};
  if (auto to = table.next(s.phase, c, role::seller); !to) return to.problem();
  return decision<event>{.events = {answered{c.body.text.value}}};
}

}  // namespace

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  return std::visit([&](const auto& one) { return handle(s, one, ctx); }, c);
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

void apply_event(state& s, const submitted& e) {
  s.details = e.details;
  s.phase = phase::pending;
}
void apply_event(state& s, const approved&) { s.phase = phase::approved; }
void apply_event(state& s, const rejected&) { s.phase = phase::rejected; }
void apply_event(state& s, const answered& e) {
  s.answer = e.text;
  s.phase = phase::answered;
}

}  // namespace

void apply(state& s, const event& e) {
  std::visit([&](const auto& one) { apply_event(s, one); }, e);
  ++s.version;
}

// -- ask, show, index -----------------------------------------------------------------------------

std::string view_json(const state& s, const entity_id& viewer) {
  const bool sells = viewer == s.details.seller_id;
  return to_json(
      view{.details = s.details,
           .status = s.phase,
           .answer = s.answer,
           .version = s.version,
           .allowed_actions = table.allowed_actions(s.phase, sells ? role::seller : role::anyone)});
}

result<answer> ask(const state& s, const query&, const context& ctx) {
  if (!may_see(s, ctx.caller)) return entity_not_found();
  return answer{.bytes = view_json(s, ctx.caller), .version = s.version};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.phase == phase::absent) return;
  rows.push_back({.index = listing_questions_index(s.details.listing_id),
                  .key = row_key::newest_first(s.details.created_at, s.details.id),
                  .value = {}});
}

// -- public events --------------------------------------------------------------------------------

constexpr auto question_events = make_event_types<event_data>({
    {"question.approved", "A question about a listing passed its check and is public."},
    {"question.rejected", "A question failed its check."},
    {"question.answered", "The seller answered a question."},
});

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  const event_data data{.listing_id = s.details.listing_id,
                        .seller_id = s.details.seller_id,
                        .author_id = s.details.author.id};
  if (std::holds_alternative<approved>(e))
    feed.add(question_events["question.approved"], data, {data.author_id, data.seller_id});
  if (std::holds_alternative<rejected>(e))
    feed.add(question_events["question.rejected"], data, {data.author_id});
  if (std::holds_alternative<answered>(e))
    feed.add(question_events["question.answered"], data, {data.author_id, data.seller_id});
}

std::vector<user_id> data_owners(const state& s) {
  return {s.details.seller_id, s.details.author.id};
}
user_id data_owner(const state&, const details& asked) { return asked.author.id; }

const entity_kind& kind() {
  static const entity_kind made{.prefix = question_id::kind,
                                .name = "question",
                                .make_entity = make_entity<state, command, event, query>,
                                .transitions = table.describe(),
                                .event_types = describe_events(question_events),
                                .personal_data = personal_data_use::exported_fields};
  return made;
}

}  // namespace resalehub::question
