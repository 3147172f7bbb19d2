#include "actors/runtime/host/request_table.hpp"

#include "actors/runtime/runtime_metrics.hpp"

namespace resalehub {
namespace {

constexpr std::size_t repeatable_body_bytes_max = 4096;

bool is_repeatable(const request_envelope& request) {
  return (request.mode == request_mode::keyed || request.mode == request_mode::query) &&
         request.from_node == 0 && request.sink && !request.record_refusal &&
         request.trigger_key.empty() && request.body.size() <= repeatable_body_bytes_max;
}

}  // namespace

waiter make_waiter(const request_envelope& request) {
  return {.ticket = request.ticket, .sink = request.sink, .deadline = request.deadline};
}

result<answer> mark_as_replay(result<answer> outcome) {
  if (outcome) {
    outcome->replayed = true;
    return outcome;
  }
  auto why = std::move(outcome).problem();
  why.replayed = true;
  return why;
}

std::uint64_t request_table::add(request_envelope request) {
  const auto number = next_number_++;
  auto& entry = requests_[number];
  if (request.sink) entry.waiters.push_back(make_waiter(request));
  entry.is_repeatable = is_repeatable(request);
  entry.share = shares_.add(request.to.kind);
  entry.envelope = std::move(request);
  entry.envelope.sink = nullptr;
  return number;
}

void request_table::index_by_request_id(std::uint64_t number, const request_id& request) {
  by_request_id_[request] = number;
}

pending_request* request_table::find(std::uint64_t number) {
  auto found = requests_.find(number);
  return found == requests_.end() ? nullptr : &found->second;
}

std::pair<std::uint64_t, pending_request*> request_table::find(const request_id& request) {
  auto found = by_request_id_.find(request);
  if (found == by_request_id_.end()) return {0, nullptr};
  return {found->second, find(found->second)};
}

std::vector<std::uint64_t> request_table::request_numbers_awaiting(const entity_id& entity) const {
  std::vector<std::uint64_t> numbers;
  for (const auto& [number, entry] : requests_)
    if (entry.awaiting_entity && entry.envelope.to == entity) numbers.push_back(number);
  std::sort(numbers.begin(), numbers.end());
  return numbers;
}

std::vector<std::uint64_t> request_table::request_numbers_in(slot_range slots) const {
  std::vector<std::uint64_t> numbers;
  for (const auto& [number, entry] : requests_)
    if (slots.contains(entry.envelope.to.slot)) numbers.push_back(number);
  std::sort(numbers.begin(), numbers.end());
  return numbers;
}

void request_table::respond(const waiter& to, result<answer> outcome) {
  responses_.add(to.sink, to.ticket, std::move(outcome));
}

void request_table::respond_to_waiters(pending_request& request, const result<answer>& outcome) {
  for (const auto& one : request.waiters)
    respond(one, one.is_retry ? mark_as_replay(outcome) : outcome);
  request.waiters.clear();
}

void request_table::erase(std::uint64_t number) {
  auto found = requests_.find(number);
  if (found == requests_.end()) return;
  const auto unindex = [&](const request_id& id) {
    const auto indexed = by_request_id_.find(id);
    if (indexed != by_request_id_.end() && indexed->second == number) by_request_id_.erase(indexed);
  };
  const auto& envelope = found->second.envelope;
  unindex(envelope.id);
  if (envelope.second_identity) unindex(envelope.second_identity->id);
  requests_.erase(found);
}

std::vector<request_envelope> request_table::take_repeatable() {
  std::vector<request_envelope> taken;
  for (const auto number : request_numbers_in({0, slots_max})) {
    auto& entry = requests_.at(number);
    // A retry that has joined the request may have another body, and gets the usual refusal.
    if (!entry.is_repeatable || entry.waiters.empty() || entry.waiters.front().is_retry) continue;
    auto& request = taken.emplace_back(entry.envelope);
    request.sink = std::move(entry.waiters.front().sink);
    entry.waiters.erase(entry.waiters.begin());
  }
  return taken;
}

void request_table::refuse_all(const problem& why) {
  for (const auto& [number, entry] : requests_)
    for (const auto& one : entry.waiters) respond(one, why);
  requests_.clear();
  by_request_id_.clear();
}

void request_table::time_out_waiters(steady_instant now) {
  abandoned_ = 0;
  for (auto& [number, entry] : requests_) {
    std::erase_if(entry.waiters, [&](const waiter& one) {
      if (one.deadline > now) return false;
      respond(one, problem{one.timeout_code, "the request was not answered in time"});
      count(metrics_, &runtime_metrics::expired);
      return true;
    });
    abandoned_ += entry.phase == request_phase::deferred && entry.waiters.empty();
  }
}

bool request_table::has_active_requests() const {
  return std::any_of(requests_.begin(), requests_.end(), [](const auto& one) {
    return one.second.phase == request_phase::processing ||
           one.second.phase == request_phase::confirming;
  });
}

}  // namespace resalehub
