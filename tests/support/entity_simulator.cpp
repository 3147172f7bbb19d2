#include "tests/support/entity_simulator.hpp"

#include <algorithm>

#include "actors/entity_kinds.hpp"
#include "actors/sandbox/sandbox_carrier.hpp"
#include "actors/sandbox/sandbox_payment.hpp"
#include "actors/sandbox/sandbox_payout.hpp"
#include "base/check.hpp"
#include "base/encoding/message_pack.hpp"

namespace resalehub {

// -- requests of clients --------------------------------------------------------------------------

std::size_t entity_simulator::ask(const entity_id& to, const entity_id& by, std::string command) {
  requests_of_clients_.push_back({to, by, std::move(command), random_request_id(), {}});
  ask_again(requests_of_clients_.size() - 1);
  return requests_of_clients_.size() - 1;
}

void entity_simulator::ask_again(std::size_t number) {
  const auto& one = requests_of_clients_.at(number);
  deliveries_.push_back({one.to, one.by, one.command, one.request, {}, {}});
}

std::vector<entity_id> entity_simulator::all_of(kind_prefix kind) const {
  std::vector<entity_id> found;
  for (const auto& [id, host] : hosts_)
    if (id.kind == kind) found.push_back(id);
  return found;
}

void entity_simulator::run() {
  for (int steps = 0; step(); ++steps) check(steps < 200'000, "the entities become idle");
}

// -- messages and timers --------------------------------------------------------------------------

bool entity_simulator::step() {
  if (!deliveries_.empty() && (timers_.empty() || !happens(options_.early_timer))) {
    deliver(draw(deliveries_.size()));
    return true;
  }
  if (timers_.empty()) return false;
  fire_next_timer();
  return true;
}

void entity_simulator::deliver(std::size_t at) {
  now_ = now_ + milliseconds{draw(20)};
  const auto one = deliveries_[at];
  const auto outcome = decide(one);
  if (!outcome && !one.answer_to.is_none() && !timers_.empty()) {
    // The outbox repeats the message until there is a reply. Meanwhile time passes.
    if (draw(4) == 0) fire_next_timer();
    return;
  }
  if (deliveries_[at].repeats < 3 && happens(options_.repeat)) ++deliveries_[at].repeats;
  else deliveries_.erase(deliveries_.begin() + static_cast<std::ptrdiff_t>(at));
  if (outcome) send_back(one, *outcome);
}

void entity_simulator::fire_next_timer() {
  const auto next =
      std::min_element(timers_.begin(), timers_.end(),
                       [](const auto& a, const auto& b) { return a.second.at < b.second.at; });
  now_ = std::max(now_, next->second.at) + milliseconds{draw(50)};
  const auto self = next->first.first;
  deliveries_.push_back({self, self, next->second.command, random_request_id(), {}, {}});
  timers_.erase(next);
}

// -- one entity -----------------------------------------------------------------------------------

entity_simulator::host& entity_simulator::host_of(const entity_id& id) {
  auto& found = hosts_[id];
  if (!found.loaded) found.loaded = find_entity_kind(id.kind)->make_entity();
  return found;
}

std::optional<result<std::string>> entity_simulator::decide(const delivery& d) {
  auto& host = host_of(d.to);
  // Replies and timers have no idempotency record, so they may take effect twice.
  const bool recorded = d.by != d.to;
  if (const auto known = host.records.find(d.request); recorded && known != host.records.end())
    return known->second;
  if (happens(options_.reload)) {
    auto loaded = find_entity_kind(d.to.kind)->make_entity();
    loaded->restore(host.loaded->snapshot());
    host.loaded = std::move(loaded);
  }
  const context ctx{d.to, d.by, now_, d.request, host.version, random_()};
  auto made = host.loaded->decide(d.command, ctx);
  if (!made) {
    answer_waiting_requests(d.request, made.problem());
    if (options_.record_refusals) host.records.emplace(d.request, made.problem());
    return made.problem();
  }
  host.version += made->events.size();
  commit(d.to, *made);
  if (std::holds_alternative<reply_deferred>(made->reply.content)) {
    const auto known = host.records.find(d.request);  // completed by this decision
    return known != host.records.end() ? std::optional{known->second} : std::nullopt;
  }
  result<std::string> outcome{std::get<reply_bytes>(made->reply.content).bytes};
  answer_waiting_requests(d.request, outcome);
  host.records.emplace(d.request, outcome);
  return outcome;
}

void entity_simulator::commit(const entity_id& self, packed_decision& made) {
  for (auto& e : made.effects) carry_out(self, e);
  for (auto& one : made.deferred_replies) {
    const auto* why = std::get_if<problem>(&one.content);
    auto outcome = why ? result<std::string>{*why}
                       : result<std::string>{std::get<reply_bytes>(one.content).bytes};
    answer_waiting_requests(one.request, outcome);
    host_of(self).records.emplace(one.request, std::move(outcome));
  }
  if (watch) watch(*this, self);
}

void entity_simulator::carry_out(const entity_id& self, effect& e) {
  if (auto* s = std::get_if<send>(&e)) {
    const auto answer_to = s->tag.empty() ? entity_id{} : self;
    deliveries_.push_back({s->to, self, s->command, random_request_id(), answer_to, s->tag});
  } else if (auto* p = std::get_if<call_port>(&e); p && p->port == payout_port::name) {
    const auto call = sandbox_bank::command_for_call(p->key, p->request);
    deliveries_.push_back(
        {call.to, runtime_caller, call.command, random_request_id(), self, p->tag});
  } else if (auto* l = std::get_if<call_port>(&e); l && l->port == carrier_port::name) {
    const auto call = sandbox_carrier::command_for_call(l->key, l->request);
    deliveries_.push_back(
        {call.to, runtime_caller, call.command, random_request_id(), self, l->tag});
  } else if (auto* c = std::get_if<call_port>(&e)) {
    deliveries_.push_back({sandbox_charge::derive_id(c->key), runtime_caller, c->request,
                           random_request_id(), self, c->tag});
  } else if (auto* a = std::get_if<set_timer>(&e)) {
    timers_[{self, a->timer}] = {a->at, a->command};
    if (a->at.unix_ms - now_.unix_ms > timer_horizon.count()) timers_.erase({self, a->timer});
  } else if (auto* d = std::get_if<cancel_timer>(&e)) {
    timers_.erase({self, d->timer});
  }
}

// -- replies --------------------------------------------------------------------------------------

void entity_simulator::send_back(const delivery& d, const result<std::string>& outcome) {
  if (d.answer_to.is_none()) return;
  receive_answer back{d.tag, outcome.ok() ? outcome.value() : std::string{}, {}};
  if (!outcome.ok()) back.refused = outcome.problem();
  deliveries_.push_back({d.answer_to,
                         d.answer_to,
                         packed(std::variant<receive_answer>{std::move(back)}),
                         random_request_id(),
                         {},
                         {}});
}

void entity_simulator::answer_waiting_requests(const request_id& request,
                                               const result<std::string>& outcome) {
  for (auto& one : requests_of_clients_)
    if (one.request == request && !one.outcome) one.outcome = outcome;
}

request_id entity_simulator::random_request_id() {
  request_id request;
  const auto number = ++requests_;
  for (int i = 0; i < 8; ++i) request.bytes[i] = static_cast<std::uint8_t>(number >> (8 * i));
  return request;
}

}  // namespace resalehub
