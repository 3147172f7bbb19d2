#include "actors/runtime/host/outbox.hpp"

#include <algorithm>
#include <array>
#include <caf/actor.hpp>
#include <caf/actor_cast.hpp>
#include <caf/send.hpp>
#include <utility>

#include "actors/runtime/host/commit_rows.hpp"
#include "actors/runtime/row_slots.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "base/backoff.hpp"
#include "base/bug.hpp"
#include "base/check.hpp"
#include "storage/keys.hpp"

namespace resalehub {
namespace {

constexpr std::size_t bulk_sends_in_flight = 32;
constexpr milliseconds command_place_time{2000};

/// Sends the responses of other entities to the partition's actor.
class partition_response_sink final : public response_sink {
 public:
  explicit partition_response_sink(caf::actor_addr partition) : partition_(std::move(partition)) {}
  void deliver(std::vector<response_envelope> batch) override {
    if (auto partition = caf::actor_cast<caf::actor>(partition_))
      caf::anon_send(partition, std::move(batch));
  }

 private:
  caf::actor_addr partition_;
};

}  // namespace

request_envelope make_delivery_request(const std::string& key, const queued_send& delivery,
                                       const shared_partition_map& map) {
  request_envelope request;
  request.to = delivery.to;
  request.by = keys::parse_outbox(key).entity;
  request.mode = delivery.is_idempotent ? request_mode::command : request_mode::keyed;
  request.record_refusal = true;
  const auto initial = initial_partition_of(request.by.slot, map.initial_count());
  const bool has_moved = !request.by.is_none() && keys::partition_of_key(key) != initial;
  request.id = has_moved ? delivery_request_id(key_in_partition(key, initial), delivery)
                         : delivery_request_id(key, delivery);
  request.body = delivery.command;
  if (request.by.is_none()) request.by = operator_caller;  // `resalehub restore` has added it
  return request;
}

std::string tag_of_answer(const queued_effect& delivery, const result<std::string>& outcome) {
  const auto* call = std::get_if<queued_call>(&delivery);
  if (call == nullptr) return std::get<queued_send>(delivery).tag;
  return outcome && *outcome == call->ignored_answer ? std::string{} : call->tag;
}

bool is_sent_from(slot_range slots, std::string_view key) {
  const auto slot = slot_of_queue_row(key);
  return slot && slots.contains(*slot);
}

std::vector<outgoing_delivery> read_outbox(const state_store& store,
                                           keys::partition_number partition) {
  const auto prefix = keys::outbox_prefix(partition);
  std::vector<outgoing_delivery> found;
  store.scan({family::queue, prefix, keys::prefix_end_key(prefix)},
             [&](std::string_view key, std::string_view row) {
               found.push_back({.key = std::string(key), .effect = decode_queued_effect(row)});
               return true;
             });
  return found;
}

outbox::outbox(caf::actor_addr partition, const host_ports& ports, const host_limits& limits,
               delivery_callback on_delivered)
    : partition_(partition),
      ports_(ports),
      limits_(limits),
      on_delivered_(std::move(on_delivered)),
      sink_(std::make_shared<partition_response_sink>(std::move(partition))) {}

void outbox::enqueue(std::string key, queued_effect effect, bool is_inherited) {
  auto [at, is_new] = items_.try_emplace(
      std::move(key), pending_delivery{.effect = std::move(effect), .is_inherited = is_inherited});
  if (is_new) queue_for(at->first, at->second.effect).ready.push_back(at->first);
}

outbox::delivery_queue& outbox::queue_for(const std::string& key, const queued_effect& effect) {
  const auto sender = keys::parse_outbox(key).entity.kind;
  if (const auto* call = std::get_if<queued_call>(&effect)) return calls_[{call->port, sender}];
  const auto& to = std::get<queued_send>(effect).to;
  if (silent_partitions_.contains(ports_.map->partition_of(to.slot))) return sends_to_silent_;
  const auto* kind = ports_.kinds(sender);
  return kind != nullptr && kind->sends_in_bulk ? bulk_sends_ : sends_[to.kind];
}

void outbox::note_response_of(const entity_id& receiver, const result<std::string>& outcome) {
  const auto partition = ports_.map->partition_of(receiver.slot);
  if (!outcome && (outcome.problem().code == code::deadline_exceeded ||
                   outcome.problem().code == code::shard_unavailable))
    silent_partitions_.insert(partition);
  else if (silent_partitions_.erase(partition) > 0)
    for (const auto& key : std::exchange(sends_to_silent_.ready, {})) mark_ready_to_send(key);
}

void outbox::start_deliveries(steady_instant now) {
  while (!retries_.empty() && retries_.begin()->first <= now) {
    mark_ready_to_send(retries_.begin()->second);
    retries_.erase(retries_.begin());
  }
  for (auto& [kind, sends] : sends_) start_ready_deliveries(sends, now);
  start_ready_deliveries(sends_to_silent_, now);
  start_ready_deliveries(bulk_sends_, now);
  for (auto& [port, calls] : calls_) start_ready_deliveries(calls, now);
}

void outbox::free_places_of_slow_commands(steady_instant now) {
  for (auto& [ticket, attempt] : in_flight_)
    if (attempt.queue != nullptr && attempt.has_place_until && *attempt.has_place_until <= now)
      --std::exchange(attempt.queue, nullptr)->in_flight;
}

void outbox::mark_ready_to_send(const std::string& key) {
  if (const auto found = items_.find(key); found != items_.end())
    queue_for(key, found->second.effect).ready.push_back(key);
}

void outbox::start_ready_deliveries(delivery_queue& queue, steady_instant now) {
  const auto places = &queue == &bulk_sends_
                          ? std::min(bulk_sends_in_flight, limits_.outbox_in_flight)
                          : limits_.outbox_in_flight;
  while (!queue.ready.empty() && queue.in_flight < places) {
    const auto key = std::move(queue.ready.front());
    queue.ready.pop_front();
    const auto found = items_.find(key);
    if (found == items_.end()) continue;
    if (auto& current = queue_for(key, found->second.effect); &current != &queue)
      current.ready.push_back(key);
    else start_attempt(key, found->second, now);
  }
  if (queue.ready.empty()) queue.full_since.reset();
  else if (!queue.full_since) queue.full_since = now;
}

/// Starts one attempt of a delivery. If it has a tag, entity_host::report_outcome_to_sender passes
/// the answer to the sender as its command `receive_answer`.
void outbox::start_attempt(const std::string& key, pending_delivery& entry, steady_instant now) {
  const auto ticket = next_ticket_++;
  auto& queue = queue_for(key, entry.effect);
  ++queue.in_flight;
  auto& attempt = in_flight_[ticket] = {.key = key, .queue = &queue, .has_place_until = {}};
  const auto deadline = now + limits_.delivery_deadline;
  if (std::holds_alternative<queued_send>(entry.effect)) {
    if (&queue != &sends_to_silent_) attempt.has_place_until = now + command_place_time;
    auto request = make_request(key, entry.effect);
    if (has_bug(bug::delivered_with_fresh_ids)) request.id = ports_.entropy->random_request_id();
    request.deadline = deadline;
    request.ticket = ticket;
    request.sink = sink_;
    ports_.entities->send(std::move(request));
    return;
  }
  const auto& call = std::get<queued_call>(entry.effect);
  auto port = ports_.external_ports.find(call.port);
  check(port != ports_.external_ports.end(), "a rule calls a port that this node has");
  const bool is_repeated =
      (entry.is_inherited || entry.attempts > 0) && !has_bug(bug::repeated_call_unmarked);
  std::invoke(is_repeated ? &external_port::repeat : &external_port::perform, port->second,
              call.key, call.request, deadline,
              [address = partition_, ticket](result<std::string> outcome) {
                if (auto partition = caf::actor_cast<caf::actor>(address))
                  caf::anon_send(partition, external_call_result{ticket, std::move(outcome)});
              });
}

void outbox::on_delivery_result(std::uint64_t ticket, result<std::string> outcome,
                                steady_instant now) {
  auto found = in_flight_.find(ticket);
  // This delivery started before the last change of leadership.
  if (found == in_flight_.end()) return;
  const auto key = std::move(found->second.key);
  if (auto* queue = found->second.queue) --queue->in_flight;
  in_flight_.erase(found);
  auto entry = items_.find(key);
  if (entry == items_.end()) return;
  if (const auto* sent = std::get_if<queued_send>(&entry->second.effect))
    note_response_of(sent->to, outcome);
  if (!outcome && is_retryable(outcome.problem())) {
    retry_later(key, now);
    return;
  }
  count(ports_.metrics, &runtime_metrics::deliveries);
  const auto tag = tag_of_answer(entry->second.effect, outcome);
  on_delivered_(key, tag, std::move(outcome));
}

bool outbox::is_retryable(const problem& why) {
  return why.retryable() || why.code == code::internal;
}

void outbox::retry_later(const std::string& key, steady_instant now) {
  auto entry = items_.find(key);
  if (entry == items_.end()) return;
  const backoff pauses{limits_.retry_min, limits_.retry_max};
  retries_.emplace(now + pauses.after(entry->second.attempts++), key);
  count(ports_.metrics, &runtime_metrics::retries);
}

void outbox::remove(const std::string& key) { items_.erase(key); }

void outbox::remove_slots(slot_range slots) {
  const auto is_removed = [slots](const std::string& key) { return is_sent_from(slots, key); };
  std::erase_if(items_, [&](const auto& item) { return is_removed(item.first); });
  std::erase_if(retries_, [&](const auto& retry) { return is_removed(retry.second); });
  for (auto& [kind, sends] : sends_) std::erase_if(sends.ready, is_removed);
  std::erase_if(sends_to_silent_.ready, is_removed);
  std::erase_if(bulk_sends_.ready, is_removed);
  for (auto& [port, calls] : calls_) std::erase_if(calls.ready, is_removed);
  // A running attempt still counts against the limit, but its result finds no delivery.
  for (auto& [ticket, attempt] : in_flight_)
    if (!attempt.key.empty() && is_removed(attempt.key)) attempt.key.clear();
}

void outbox::clear() {
  items_.clear();
  sends_.clear();
  silent_partitions_.clear();
  sends_to_silent_ = {};
  bulk_sends_ = {};
  calls_.clear();
  retries_.clear();
  in_flight_.clear();
}

// -- ages -----------------------------------------------------------------------------------------

milliseconds outbox::backlog(steady_instant now) const {
  auto since = now;
  for (const auto& [kind, sends] : sends_) since = std::min(since, sends.full_since.value_or(now));
  return now - since;
}

std::vector<waiting_delivery> outbox::find_oldest(instant now) {
  std::array<const decltype(items_)::value_type*, std::variant_size_v<queued_effect>> oldest{};
  for (auto& item : items_) {
    auto& entry = item.second;
    if (!entry.since)
      entry.since =
          std::visit([now](const auto& one) { return one.at.value_or(now); }, entry.effect);
    auto*& known = oldest.at(entry.effect.index());
    if (known == nullptr || entry.since < known->second.since) known = &item;
  }
  std::vector<waiting_delivery> found;
  for (const auto* item : oldest) {
    if (item == nullptr) continue;
    const auto& [key, entry] = *item;
    const auto sender = keys::parse_outbox(key).entity;
    const auto* call = std::get_if<queued_call>(&entry.effect);
    found.push_back(
        {.since = *entry.since,
         .sender = sender.is_none() ? "restore" : to_text(sender),
         .receiver = call != nullptr ? call->port : to_text(std::get<queued_send>(entry.effect).to),
         .is_call = call != nullptr});
  }
  return found;
}

std::optional<std::uint32_t> outbox::day_of(const queued_effect& delivery) const {
  const auto* sent = std::get_if<queued_send>(&delivery);
  if (sent == nullptr || sent->is_idempotent) return std::nullopt;
  return std::max(first_day_, idempotency_day_of(sent->at.value_or(instant{})));
}

std::uint32_t outbox::first_day_in_use() const {
  std::uint32_t first = UINT32_MAX;
  for (const auto& [key, entry] : items_)
    first = std::min(first, day_of(entry.effect).value_or(first));
  return first;
}

request_envelope outbox::make_request(const std::string& key, const queued_effect& delivery) const {
  auto request = make_delivery_request(key, std::get<queued_send>(delivery), *ports_.map);
  if (const auto day = day_of(delivery)) request.delivery_day = *day;
  return request;
}

}  // namespace resalehub
