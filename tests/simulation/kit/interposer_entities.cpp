// The part of the interposer that hits and records the messages to entities.

#include <caf/actor_cast.hpp>
#include <caf/scheduled_actor.hpp>

#include "tests/simulation/kit/interposed_node.hpp"

namespace resalehub::simulation {
namespace {

/// Receives the response to a duplicated request.
class discarding_sink final : public response_sink {
 public:
  void deliver(std::vector<response_envelope>) override {}
};

}  // namespace

// -- requests of clients and entities -------------------------------------------------------------

bool interposer::selects(const message_selector& message, const entity_id& receiver) const {
  const auto& filter = message.filter;
  if (message.kind != message_kind::to_entity) return false;
  if (!filter.to_entity.is_none() && filter.to_entity != receiver) return false;
  if (filter.to_kind != kind_prefix{} && filter.to_kind != receiver.kind) return false;
  const auto* watched = kind(receiver.kind);
  if (watched == nullptr) return !filter.to_entity.is_none();  // the cluster's controller
  return message.exact_type == nullptr || watched->make_entity()->takes(*message.exact_type);
}

bool interposer::suits_request(const actor_fault& fault, machine_number at,
                               const resalehub::request_envelope& request) const {
  const auto& filter = fault.message.filter;
  if (!selects(fault.message, request.to)) return false;
  if (filter.from_machine != 0 && filter.from_machine != at) return false;
  switch (fault.action) {
    case fault_action::throw_in_handler: return false;  // see on_decision
    case fault_action::kill_receiver: {
      const auto found = loaded_.find(request.to);
      return fault.when == moment::before &&
             (fault.kills_new_actor || (found != loaded_.end() && is_loaded(found->second)));
    }
    // Deliveries, calls and timers start in the turn of an actor; the requests of clients do not.
    case fault_action::duplicate:
      return (request.mode != request_mode::command && !fault.waits_for_days) || acting_ != nullptr;
    case fault_action::drop:
    case fault_action::delay:
    case fault_action::reorder:
    case fault_action::refuse:
    case fault_action::crash_sender: return true;
  }
  fail("every action is handled above");
}

const actor_fault* interposer::find_fault_of(const resalehub::request_envelope& request,
                                             machine_number at) {
  release(to_text(request.to));
  const auto type = type_in(request.body);
  const auto* fault =
      find_fault(type, [&](const actor_fault& one) { return suits_request(one, at, request); });
  if (fault != nullptr) record_hit(*fault, request.by, request.to, type);
  return fault;
}

bool interposer::on_request(interposed_node& at, resalehub::request_envelope& request) {
  if (!at.running_process().failure().empty()) return false;
  throw_planned_exception(at.running_process());
  const auto machine = at.running_process().machine();
  const auto* fault = find_fault_of(request, machine);
  if (fault == nullptr) return false;
  auto& time = cluster_->time();
  switch (fault->action) {
    case fault_action::drop: return drop_request(at, request), true;
    case fault_action::delay:
      send_later(*fault, fault->delay == until_released ? at.renewed_request(request)
                                                        : at.deferred_request(request));
      return true;
    case fault_action::reorder:
      return hold(to_text(request.to), at.deferred_request(request)), true;
    case fault_action::refuse:
      time.after(0, at.deferred_refusal(request, {fault->error, "refused by an injected fault"}));
      return true;
    case fault_action::duplicate: {
      auto copy = request;
      copy.sink = std::make_shared<discarding_sink>();
      send_later(*fault, at.renewed_request(std::move(copy)));
      return false;
    }
    case fault_action::crash_sender: return end_node(machine, "it has sent a message"), false;
    case fault_action::kill_receiver: return kill_before_decision(request.to), false;
    case fault_action::throw_in_handler: return false;
  }
  fail("every action is handled above");
}

/// The sender gets an error when the deadline has passed.
void interposer::drop_request(interposed_node& at, const resalehub::request_envelope& request) {
  const auto left = request.deadline - at.ports().clock->steady_now();
  const auto wait = std::max<virtual_ns>(0, left.count() * millisecond_ns);
  busy_until_ = std::max(busy_until_, cluster_->time().now() + wait);
  cluster_->time().after(
      wait, at.deferred_refusal(request, {code::deadline_exceeded, "no answer in time"}));
}

// -- messages inside a partition ------------------------------------------------------------------

/// A step that a fault would hit leaves its chain, and `on_request` counts and hits it.
bool interposer::may_chain(const resalehub::request_envelope& request) {
  if (acting_ == nullptr) return true;
  const bool is_due = std::ranges::any_of(faults_, [&](const injected_fault& one) {
    return one.wants(type_in(request.body)) && one.seen + 1 >= one.fault.message.filter.nth &&
           suits_request(one.fault, acting_->machine(), request);
  });
  return !is_due && find_fault_of(request, acting_->machine()) == nullptr;
}

/// Hits timers and answers. All other requests have passed `on_request`.
gate_verdict interposer::judge(const resalehub::request_envelope& request) {
  if (acting_ == nullptr || request.trigger_key.empty()) return {};
  const auto* fault = find_fault_of(request, acting_->machine());
  if (fault == nullptr) return {};
  const auto is_released = std::make_shared<bool>(false);
  const auto let_pass = [is_released] { *is_released = true; };
  switch (fault->action) {
    case fault_action::drop:
    case fault_action::refuse: return {.is_lost = true};
    case fault_action::delay:
    case fault_action::duplicate: send_later(*fault, let_pass); break;
    case fault_action::reorder: hold(to_text(request.to), let_pass); break;
    case fault_action::crash_sender:
      end_node(acting_->machine(), "it has sent a message");
      return {};
    case fault_action::kill_receiver: kill_before_decision(request.to); return {};
    case fault_action::throw_in_handler: return {};
  }
  return {.is_doubled = fault->action == fault_action::duplicate,
          .is_released = [is_released] { return *is_released; }};
}

// -- entities -------------------------------------------------------------------------------------

void interposer::kill_before_decision(const entity_id& who) {
  if (!kill_entity(who)) kill_when_loaded_.insert(who);
}

/// CAF's own handler would print the exception.
void interposer::throw_in_entity(const std::string& why) {
  dynamic_cast<caf::scheduled_actor&>(*caf::actor_cast<caf::abstract_actor*>(acting_actor_))
      .set_exception_handler(
          [](std::exception_ptr&) -> caf::error { return caf::sec::runtime_error; });
  throw injected_failure(why);
}

void interposer::on_decision(const entity_id& who, std::string_view type, stage at) {
  if (acting_ == nullptr || !acting_->failure().empty()) return;
  const auto machine = acting_->machine();
  const entity_actor_place here{.machine = machine, .actor = acting_actor_};
  loaded_[who] = here;
  leaders_[cluster_->partition_of(who.slot)] = machine;
  if (kill_when_loaded_.erase(who) > 0) throw_in_entity("the new actor is killed");
  const auto* fault = find_fault(type, [&](const actor_fault& one) {
    if (!hits_receiver(one.action) || !selects(one.message, who)) return false;
    if (at == stage::after) return one.when != moment::before;
    return one.when == moment::before && one.action == fault_action::throw_in_handler;
  });
  if (fault == nullptr) return;
  record_hit(*fault, who, who, type);
  if (fault->when == moment::after_commit) kill_after_commit_.insert(who);
  else if (fault->action == fault_action::throw_in_handler) throw_in_entity(to_text(*fault));
  else kill(here);
}

void interposer::on_decided(const context& ctx, std::string_view type,
                            const result<packed_decision>& made) {
  if (acting_ == nullptr) return;
  auto record = make_record(ctx.caller, ctx.self, type);
  if (made && !made->events.empty()) {
    for (const auto& event : made->events)
      record.outcome.append(record.outcome.empty() ? "" : ", ").append(type_in(event));
  } else {
    record.outcome =
        made ? "no event" : "refused with " + std::string{code_row_of(made.problem().code).name};
    if (kill_after_commit_.erase(ctx.self) > 0) kill_entity(ctx.self);
  }
  add_record(std::move(record));
}

// -- the list of messages -------------------------------------------------------------------------

message_record interposer::make_record(const entity_id& from, const entity_id& to,
                                       std::string_view type) const {
  const auto name = [this](const entity_id& id) {
    const auto* known = kind(id.kind);
    return std::string{known != nullptr ? known->name : resalehub::name_of(kind_of_caller(id))};
  };
  return {.at_ms = cluster_->time().now() / millisecond_ns,
          .from = from,
          .to = to,
          .sender = name(from),
          .receiver = name(to),
          .type = std::string{type}};
}

void interposer::record_hit(const actor_fault& fault, const entity_id& from, const entity_id& to,
                            std::string_view type) {
  auto record = make_record(from, to, type);
  record.what = message_record::fate::hit;
  record.outcome = describe_effect(fault);
  add_record(std::move(record));
}

void interposer::add_record(message_record record) {
  if (messages_.size() == recorded_messages_max) messages_.pop_front();
  messages_.push_back(std::move(record));
  busy_until_ = std::max(busy_until_, cluster_->time().now());
}

}  // namespace resalehub::simulation
