#include "actors/runtime/host/entity_actor.hpp"

#include <algorithm>
#include <caf/send.hpp>
#include <utility>

#include "actors/entity/refusals.hpp"
#include "actors/runtime/inspection/inspection.hpp"
#include "base/check.hpp"
#include "base/log.hpp"

namespace resalehub {
namespace {

/// A new snapshot is stored only after at least this many bytes of new events.
constexpr std::size_t snapshot_interval_bytes_min = 2048;

/// Clients choose no commands, so such a refusal means that `senders_of` has missed a sender.
void log_if_caller_not_named(const problem& refusal, const context& ctx) {
  if (refusal.code != code::not_found || refusal.detail != caller_not_named_problem().detail)
    return;
  log_event(log_level::error, "caller_refused",
            {{"entity", to_text(ctx.self)},
             {"caller_kind", name_of(kind_of_caller(ctx.caller))},
             {"caller", to_text(person_or_entity(ctx.caller))}});
}

bool changes_timers(const std::vector<effect>& effects) {
  return std::any_of(effects.begin(), effects.end(), [](const effect& one) {
    return std::holds_alternative<set_timer>(one) || std::holds_alternative<cancel_timer>(one);
  });
}

}  // namespace

entity_actor::entity_actor(caf::actor_config& config, entity_setup setup)
    : event_based_actor(config), setup_(std::move(setup)) {}

caf::behavior entity_actor::make_behavior() {
  return {[this](entity_request& request) {
    request.ctx.version = setup_.version;
    std::erase_if(answered_requests_, [&](const answered_request& one) {
      return one.response <= request.responses_received;
    });
    auto response = process(request);
    ++responses_sent_;
    if (const auto* decision = std::get_if<packed_decision>(&response.content)) {
      for (const auto& reply : decision->deferred_replies)
        answered_requests_.push_back({responses_sent_, reply.request});
      if (std::holds_alternative<reply_deferred>(decision->reply.content))
        response.deferred_command = std::move(request.body);
    }
    caf::anon_send(setup_.partition, std::move(response));
  }};
}

entity_response entity_actor::process(const entity_request& request) {
  entity_response response{.entity = setup_.self,
                           .request_number = request.request_number,
                           .at = request.ctx.now,
                           .snapshot = {}};
  switch (request.mode) {
    case request_mode::command:
    case request_mode::keyed: decide(request, response); break;
    case request_mode::query: answer_query(request, response); break;
    case request_mode::inspect: inspect(request, response); break;
    case request_mode::fault:
    case request_mode::erase: fail("the entity host carries out faults and erasures itself");
    case request_mode::progress:
    case request_mode::backup:
    case request_mode::move: fail("the partition actor carries out backups and moves itself");
  }
  response.version = setup_.version;
  response.shown_version = setup_.entity->shown_version(setup_.version);
  return response;
}

bool entity_actor::has_sent_deferred_reply_to(const request_id& request) const {
  return std::any_of(answered_requests_.begin(), answered_requests_.end(),
                     [&](const answered_request& one) { return one.request == request; });
}

void entity_actor::decide(const entity_request& request, entity_response& response) {
  if (has_sent_deferred_reply_to(request.ctx.request)) {
    response.content = already_answered{};
    return;
  }
  // typed_entity::decide calls the rules of the entity, such as checkout::decide.
  auto decision = setup_.entity->decide(request.body, request.ctx);
  if (!decision) {
    log_if_caller_not_named(decision.problem(), request.ctx);
    response.content = std::move(decision).problem();
    return;
  }
  setup_.version += decision->events.size();
  for (const auto& event : decision->events) setup_.stored_size.event_bytes += event.size();
  // Changed timers are stored with the events or with a snapshot. Without events, store a snapshot.
  if (snapshot_is_due() || (decision->events.empty() && changes_timers(decision->effects))) {
    response.snapshot = setup_.entity->snapshot();
    setup_.stored_size = {response.snapshot.size(), 0};
  }
  response.content = std::move(*decision);
}

void entity_actor::answer_query(const entity_request& request, entity_response& response) const {
  auto found = setup_.entity->ask(request.body, request.ctx);
  if (!found) {
    response.content = std::move(found).problem();
    return;
  }
  found->version = setup_.entity->shown_version(setup_.version);
  response.content = std::move(*found);
}

/// Sets the response to the view and the state of the entity. The entity host adds timers and
/// events.
void entity_actor::inspect(const entity_request& request, entity_response& response) const {
  if (setup_.version == 0)
    response.content = problem{code::not_found, "there is no entity with this id"};
  else
    response.content =
        answer{.bytes = inspect_loaded(*setup_.entity, request.body), .version = setup_.version};
}

/// Returns true if the events since the last snapshot have at least as many bytes as the snapshot.
/// So the cost per event stays constant, however large the state grows.
bool entity_actor::snapshot_is_due() const {
  return setup_.stored_size.event_bytes >=
         std::max(snapshot_interval_bytes_min, setup_.stored_size.record_bytes);
}

}  // namespace resalehub
