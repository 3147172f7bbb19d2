// The part of the entity host that delivers effects: in a chain, or through the outbox.

#include <utility>

#include "actors/runtime/host/entity_host.hpp"
#include "actors/runtime/host/request_waits.hpp"
#include "actors/runtime/row_slots.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "base/bug.hpp"
#include "base/encoding/compact_names.hpp"
#include "storage/keys.hpp"

namespace resalehub {
namespace {

constexpr milliseconds delivery_board_interval{1000};

/// Returns the command that passes the outcome of a delivery to its sender.
std::string encode_answer_command(const std::string& tag, result<std::string> outcome) {
  receive_answer command{.tag = tag, .value = {}, .refused = {}};
  if (outcome) command.value = std::move(*outcome);
  else command.refused = std::move(outcome).problem();
  return encoded(command);
}

/// Returns the reply or refusal in a response; nothing if it is deferred or may change in a retry.
std::optional<result<std::string>> final_outcome_of(const entity_response& response) {
  if (const auto* why = std::get_if<problem>(&response.content); why && !outbox::is_retryable(*why))
    return *why;
  if (const auto* decision = std::get_if<packed_decision>(&response.content))
    if (const auto* reply = std::get_if<reply_bytes>(&decision->reply.content)) return reply->bytes;
  return std::nullopt;
}

}  // namespace

/// The answer to a delivery is decided at once, so it needs the time, too.
void entity_host::start_deliveries() {
  if (!draining_ && knows_the_time(state_of_clock(ports_)))
    outbox_.start_deliveries(ports_.clock->steady_now());
}

/// Starts a delivery as a step of a chain if possible. Otherwise the outbox sends it after the
/// commit.
void entity_host::start_delivery(outgoing_delivery delivery, instant at) {
  std::visit([at](auto& one) { one.at = at; }, delivery.effect);
  auto request = make_chain_request(delivery);
  if (!request) return store_in_outbox(std::move(delivery));
  const auto id = request->id;
  const auto number = requests_.add(*std::move(request));
  // If the batch is closed before the step ends, the outbox sends the same request as a retry.
  requests_.index_by_request_id(number, id);
  running_chain_steps_.emplace(number, std::move(delivery));
  ++batches_.open.chain_steps_started;
  send_to_entity(number);
}

/// Returns the request for a delivery if its receiver can decide it in the open batch.
std::optional<request_envelope> entity_host::make_chain_request(const outgoing_delivery& delivery) {
  // A batch without rows is never proposed, so the sender would wait for its commit in vain.
  if (batches_.open.chain_steps_started >= limits_.chain_steps_max || !has_rows_to_propose())
    return std::nullopt;
  std::optional<request_envelope> request;
  if (const auto* call = std::get_if<queued_call>(&delivery.effect)) {
    const auto port = ports_.external_ports.find(call->port);
    if (port != ports_.external_ports.end())
      request = port->second->as_entity_request(call->key, call->request);
  } else if (slots_.serves(std::get<queued_send>(delivery.effect).to.slot)) {
    request = outbox_.make_request(delivery.key, delivery.effect);
  }
  if (!request || !slots_.serves(request->to.slot)) return std::nullopt;
  const bool is_retry = requests_.find(request->id).second != nullptr;
  const auto* receiver = entities_.find(request->to);
  const bool must_wait =
      receiver != nullptr && (receiver->is_locked || (!receiver->actor && !receiver->is_loading));
  const auto* kind = ports_.kinds(request->to.kind);
  if (is_retry || must_wait || kind == nullptr || waits_for_settings(*kind, ports_))
    return std::nullopt;
  if (breaker_.has_failures() && breaker_.is_paused(request->to, ports_.clock->steady_now()))
    return std::nullopt;
  if (auto* faults = gate(); faults != nullptr && !faults->may_chain(*request)) return std::nullopt;
  return request;
}

/// Returns the outcome if the response ends a step of a chain. A step without a final outcome goes
/// on as an ordinary delivery.
std::optional<result<std::string>> entity_host::take_chain_outcome(const entity_response& response,
                                                                   const pending_request& entry) {
  const auto step = running_chain_steps_.find(response.request_number);
  if (step == running_chain_steps_.end()) return std::nullopt;
  if (auto outcome = final_outcome_of(response); outcome && entry.waiters.empty()) return outcome;
  store_in_outbox(std::move(running_chain_steps_.extract(step).mapped()));
  return std::nullopt;
}

/// Adds the receiver's decision to the batch, and sends its answer to the sender as the next step.
/// The answer can use the same key, because the step leaves no outbox row and no idempotency
/// record.
void entity_host::finish_chain_step(entity_response& response, pending_request& entry,
                                    result<std::string> outcome) {
  auto step = running_chain_steps_.extract(response.request_number);
  if (outcome.ok()) add_to_batch(response, entry, std::nullopt);
  requests_.erase(response.request_number);
  auto& [key, effect] = step.mapped();
  const auto tag = tag_of_answer(effect, outcome);
  if (tag.empty()) {
    count(ports_.metrics, &runtime_metrics::deliveries);
  } else {
    queued_send to_sender{.to = keys::parse_outbox(key).entity,
                          .command = encode_answer_command(tag, std::move(outcome)),
                          .tag = {}};
    start_delivery({.key = std::move(key), .effect = std::move(to_sender)}, response.at);
  }
}

void entity_host::move_chains_to_outbox() {
  if (has_bug(bug::cut_chain_forgotten)) running_chain_steps_.clear();
  for (auto& [number, delivery] : std::exchange(running_chain_steps_, {}))
    store_in_outbox(std::move(delivery));
}

void entity_host::store_in_outbox(outgoing_delivery delivery) {
  batches_.open.rows.put(
      family::queue, delivery.key,
      to_compact_form(encoded(delivery.effect), ports_.entities->cluster_format()));
  batches_.open.effects.deliveries.push_back(std::move(delivery));
}

void entity_host::enqueue_if_served(outgoing_delivery delivery, bool is_inherited) {
  if (const auto slot = slot_of_queue_row(delivery.key); !slot || slots_.serves(*slot))
    outbox_.enqueue(std::move(delivery.key), std::move(delivery.effect), is_inherited);
}

std::vector<waiting_delivery> entity_host::find_oldest_deliveries() {
  auto found = outbox_.find_oldest(ports_.clock->now());
  if (auto event = feed_.find_oldest_delayed(); event && leading_)
    found.push_back(*std::move(event));
  return found;
}

void entity_host::post_oldest_deliveries() {
  const auto now = ports_.clock->steady_now();
  const bool has_any = leading_ && (!outbox_.empty() || !feed_.is_fanned_out());
  const bool is_current = posted_deliveries_at_
                              ? has_any && now < *posted_deliveries_at_ + delivery_board_interval
                              : !has_any;
  if (is_current || ports_.metrics == nullptr) return;
  ports_.metrics->waiting_deliveries.post(number_, find_oldest_deliveries(), ports_.clock->now());
  posted_deliveries_at_ = has_any ? std::optional{now} : std::nullopt;
}

/// Finished deliveries are not worth a log entry of their own, so their rows wait for the next
/// batch or tick.
void entity_host::erase_finished_deliveries() {
  for (const auto& key : finished_deliveries_) batches_.open.rows.erase(family::queue, key);
  finished_deliveries_.clear();
}

void entity_host::on_delivery_results(std::vector<response_envelope> responses) {
  const auto now = ports_.clock->steady_now();
  for (auto& [ticket, outcome] : responses) {
    if (outcome) outbox_.on_delivery_result(ticket, std::move(outcome->bytes), now);
    else outbox_.on_delivery_result(ticket, std::move(outcome).problem(), now);
  }
  start_deliveries();
}

void entity_host::on_delivery_results(external_call_result response) {
  const auto now = ports_.clock->steady_now();
  outbox_.on_delivery_result(response.ticket, std::move(response.outcome), now);
  // The next leader would repeat the call, and a mail server does not recognise a repetition.
  erase_finished_deliveries();
  start_deliveries();
}

/// Sends the outcome of a delivery to the entity that started it, as a command. The decision on
/// that command erases the row of the delivery. A delivery without a tag has no such command, so
/// the next batch erases its row.
void entity_host::report_outcome_to_sender(const std::string& key, const std::string& tag,
                                           result<std::string> outcome) {
  if (tag.empty()) {
    finished_deliveries_.push_back(key);
    outbox_.remove(key);
    return;
  }
  request_envelope request;
  request.to = request.by = keys::parse_outbox(key).entity;
  request.id = derive_request_id("answered", key);
  request.body = encode_answer_command(tag, std::move(outcome));
  request.deadline = no_request_deadline;
  request.trigger_key = key;
  accept_request(std::move(request));
}

}  // namespace resalehub
