#include "actors/runtime/host/entity_host.hpp"

#include <algorithm>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <utility>

#include "actors/entity/refusals.hpp"
#include "actors/runtime/host/request_waits.hpp"
#include "actors/runtime/inspection/inspection.hpp"
#include "actors/runtime/row_slots.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "base/bug.hpp"
#include "base/data_format.hpp"
#include "base/log.hpp"
#include "base/trace_context.hpp"
#include "storage/applier.hpp"
#include "storage/keys.hpp"

namespace resalehub {
namespace {

/// Stands for the log index of a batch that is closed but not proposed yet.
constexpr std::uint64_t unproposed = UINT64_MAX;

/// The number of deferred requests for which no client waits any more may exceed
/// `pending_requests_max` by this factor.
constexpr std::size_t abandoned_factor = 4;

bool is_command(const request_envelope& request) {
  return request.mode == request_mode::command || request.mode == request_mode::keyed;
}

bool is_proved_on_arrival(const request_envelope& request) {
  return request.mode == request_mode::query && request.needs_proof;
}

/// Returns true if the disk is nearly full and the request is a client's command. Timers and
/// deliveries do not count, because they complete work that has begun.
bool lacks_disk_space(const request_envelope& request, const host_ports& ports) {
  if (has_disk_space(ports, disk_space_level::low)) return false;
  return is_command(request) && request.trigger_key.empty() && !request.record_refusal;
}

/// Some entity kinds get their commands nevertheless, because these free space, announce the full
/// disk, or let staff sign in.
bool is_refused_on_full_disk(const request_envelope& request, const host_ports& ports) {
  return lacks_disk_space(request, ports) && !ports.kinds(request.to.kind)->writes_on_full_disk;
}

problem key_reused_problem() {
  return {code::idempotency_key_reused, "this key was used for another request"};
}

/// Only a deposed leader sends such an attempt, or a sender that `cluster recover` has turned back.
problem refuse_ended_delivery(const request_envelope& request) {
  log_event(log_level::warning, "delivery_outdated",
            {{"sender", to_text(person_or_entity(request.by))}, {"receiver", to_text(request.to)}});
  return {code::gone, "the sender has confirmed that this delivery has ended"};
}

/// Returns true if the request repeats a first attempt that had this fingerprint.
bool is_retry_of(std::uint64_t first, const request_envelope& request) {
  const auto& second = request.second_identity;
  return first == 0 || first == request.fingerprint || (second && first == second->fingerprint);
}

/// Returns an empty id if the request has only one.
request_id second_id_of(const request_envelope& request) {
  return request.second_identity ? request.second_identity->id : request_id{};
}

/// Returns the response to a request whose id has this record.
result<answer> replay_record(idempotency_record record, const request_envelope& request) {
  if (record.row) return mark_as_replay(erased_response_problem());
  if (!is_retry_of(record.fingerprint, request)) return key_reused_problem();
  if (record.refused) return mark_as_replay(*std::move(record.refused));
  return mark_as_replay(std::move(record.given));
}

bool is_from_timer(const request_envelope& request) {
  return !request.trigger_key.empty() && keys::is_timer(request.trigger_key);
}

/// Returns false if the entity has cancelled or moved the timer since its row was written.
bool is_timer_armed(const cached_entity& slot, const std::string& key) {
  const auto timer = keys::parse_timer(key);
  return std::any_of(slot.timers.begin(), slot.timers.end(), [&](const stored_timer& armed) {
    return armed.name == timer.name && armed.due == timer.due;
  });
}

std::string_view outcome_name(const entity_response& response) {
  if (std::holds_alternative<problem>(response.content)) return "refused";
  if (std::holds_alternative<already_answered>(response.content)) return "already_answered";
  return std::holds_alternative<answer>(response.content) ? "read" : "decided";
}

/// Logs the trace id of a request, so that operators can follow it to the node that leads the
/// partition.
void log_entity_response(keys::partition_number partition, const pending_request& entry,
                         const entity_response& response) {
  log_event(log_level::debug, "entity_responded",
            {{"trace_id", trace_id_of(entry.envelope.trace)},
             {"parent_id", span_id_of(entry.envelope.trace)},
             {"from_node", entry.envelope.from_node},
             {"partition", partition},
             {"entity", to_text(response.entity)},
             {"outcome", outcome_name(response)},
             {"version", response.version}});
}

}  // namespace

entity_host::entity_host(caf::event_based_actor& partition, keys::partition_number number,
                         const host_ports& ports, const host_limits& limits, read_ports reader)
    : number_(number),
      ports_(ports),
      limits_(limits),
      reads_(std::move(reader)),
      entities_(partition, number, ports, limits.memory_bytes, reads_,
                [this](const entity_id& id) { resume_or_evict(id); }),
      requests_(ports.metrics),
      scans_(number, ports, reads_),
      outbox_(partition.address(), ports, limits,
              [this](const std::string& key, const std::string& tag, result<std::string> outcome) {
                report_outcome_to_sender(key, tag, std::move(outcome));
              }),
      timers_(number, ports, reads_, [this](std::string key, std::string command) {
        fire_timer(std::move(key), std::move(command));
      }) {}

// -- steps 1 and 2: from the request to the entity ------------------------------------------------

void entity_host::accept_request(request_envelope request) {
  auto refuse = [&](problem why) {
    if (request.sink) requests_.respond(make_waiter(request), std::move(why));
  };
  if (!leading_) return refuse({code::shard_unavailable, "this node does not lead the partition"});
  const auto now = ports_.clock->steady_now();
  if (request.deadline <= now)
    return refuse(
        {code::deadline_exceeded, "the deadline passed before the request was processed"});
  if (request.mode == request_mode::fault) return accept_fault(request);
  if (request.expected_leadership != 0 && request.expected_leadership != leadership_)
    return refuse(
        {code::version_conflict, "the data in this command was read from another leader"});
  if (is_too_busy_for(request))
    return refuse({code::overloaded, "too many requests wait for this partition"});
  const auto* kind = ports_.kinds(request.to.kind);
  if (kind == nullptr) return refuse({code::not_found, "there is no entity of this kind"});
  if (waits_for_settings(*kind, ports_) && is_command(request) && request.sink)
    return refuse({code::shard_unavailable, "this node has not read the market's settings yet"});
  if (request.mode == request_mode::erase && slots_.is_moving_slots())
    return refuse({code::overloaded, "erasures wait for the split or merge of this partition"});
  const bool is_keyed = request.mode == request_mode::keyed;
  if (is_keyed && try_join_first_attempt(request)) return;
  if (expiry_.has_ended(request)) return refuse(refuse_ended_delivery(request));
  const bool runs_rules = is_command(request) || request.mode == request_mode::query;
  if (runs_rules && request.trigger_key.empty() && breaker_.is_paused(request.to, now)) {
    count(ports_.metrics, &runtime_metrics::requests_paused);
    return refuse({code::overloaded, "this entity is paused after repeated failures"});
  }
  if (request.id.is_none()) request.id = ports_.entropy->random_request_id();
  const auto number = requests_.add(std::move(request));
  auto& entry = *requests_.find(number);
  if (entry.envelope.mode == request_mode::erase) {
    erasures_.add(number);
    return start_erasure_step();
  }
  if (is_keyed) {
    requests_.index_by_request_id(number, entry.envelope.id);
    if (const auto second = second_id_of(entry.envelope); !second.is_none())
      requests_.index_by_request_id(number, second);
    look_up_record(number, entry);
  }
  if (!entry.awaiting_record && is_refused_on_full_disk(entry.envelope, ports_))
    return respond_and_erase(number, full_disk_problem());
  // A proof may begin as soon as the query is here, so queries that arrive together share one.
  if (is_proved_on_arrival(entry.envelope)) unconfirmed_.push_back(number);
  if (runs_rules && gate() != nullptr) pass_gate(number, entry.envelope);
  else send_to_entity(number);
}

/// Returns true if the request must be refused because too many are pending. A deferred request may
/// wait for an external service long after its client has gone, so it does not count. But if there
/// are too many of those, commands are refused, because they could add more.
bool entity_host::is_too_busy_for(const request_envelope& request) const {
  // Timers and the answers to deliveries, which an entity sends to itself, finish pending requests.
  const bool is_own =
      !request.trigger_key.empty() || (request.record_refusal && request.by == request.to);
  if (is_own || requests_.size() < limits_.pending_requests_max) return false;
  if (requests_.shares().is_below_share(request.to.kind, limits_.pending_requests_max))
    return false;
  if (requests_.size() - requests_.abandoned_request_count() >= limits_.pending_requests_max)
    return true;
  return is_command(request) && requests_.size() >= abandoned_factor * limits_.pending_requests_max;
}

/// Returns true if a request with the same id is in memory. The retry gets its response: at once,
/// or when the first attempt finishes.
bool entity_host::try_join_first_attempt(const request_envelope& request) {
  auto* first = requests_.find(request.id).second;
  if (const auto second = second_id_of(request); first == nullptr && !second.is_none())
    first = requests_.find(second).second;
  if (first == nullptr) return false;
  if (!request.sink) return true;
  auto sender = make_waiter(request);
  const bool is_same_id = first->envelope.id == request.id || !first->envelope.second_identity;
  const auto expected =
      is_same_id ? first->envelope.fingerprint : first->envelope.second_identity->fingerprint;
  if (!is_retry_of(expected, request)) {
    // Until the record is read, it is unknown which of the two bodies the key belongs to.
    const problem undecided{code::idempotency_in_progress, "another request is using this key"};
    requests_.respond(sender, first->awaiting_record ? undecided : key_reused_problem());
  } else if (first->phase == request_phase::answered) {
    count(ports_.metrics, &runtime_metrics::replays);
    requests_.respond(sender, mark_as_replay(*first->outcome));
  } else {
    sender.is_retry = true;
    const auto join_deadline = ports_.clock->steady_now() + limits_.retry_join_wait;
    if (join_deadline < sender.deadline) {
      sender.deadline = join_deadline;
      sender.timeout_code = code::idempotency_in_progress;
    }
    first->waiters.push_back(std::move(sender));
  }
  return true;
}

/// Starts to read the request's idempotency record, unless it certainly has none. The request is in
/// the table meanwhile, so retries join it and a deferred reply finds it.
void entity_host::look_up_record(std::uint64_t number, pending_request& entry) {
  std::vector<std::string> possible_keys;
  for (const auto& id : {entry.envelope.id, second_id_of(entry.envelope)}) {
    if (id.is_none()) continue;
    for (const auto day : idempotency_days_.all()) {
      auto key = keys::idempotency_record_key(number_, day, id);
      if (reads_.may_contain(family::requests, key)) possible_keys.push_back(std::move(key));
    }
  }
  if (possible_keys.empty() || has_bug(bug::idempotency_records_ignored)) return;
  entry.awaiting_record = true;
  reads_.start(
      [partition = number_, possible_keys](const state_store& store) {
        return read_idempotency_record(store, partition, possible_keys);
      },
      [this, number](std::optional<idempotency_record> record) {
        on_record_read(number, std::move(record));
      });
}

void entity_host::on_record_read(std::uint64_t number, std::optional<idempotency_record> record) {
  auto* entry = requests_.find(number);
  // A deferred reply may have answered the request meanwhile.
  if (entry == nullptr || entry->phase != request_phase::processing) return;
  entry->awaiting_record = false;
  const auto entity = entry->envelope.to;
  if (record) {
    count(ports_.metrics, &runtime_metrics::replays);
    auto outcome = replay_record(*std::move(record), entry->envelope);
    if (outcome) outcome->commit = {.partition = number_, .index = committed_index_};
    respond_and_erase(number, outcome);
  } else if (expiry_.has_ended(entry->envelope)) {
    respond_and_erase(number, refuse_ended_delivery(entry->envelope));
  } else if (is_refused_on_full_disk(entry->envelope, ports_)) {
    respond_and_erase(number, full_disk_problem());
  }
  resume_or_evict(entity);
}

/// Commands reach an entity in the order of their arrival. A query of a loaded entity need not wait
/// for queued commands, because none of them has been acknowledged.
void entity_host::send_to_entity(std::uint64_t number) {
  auto& entry = *requests_.find(number);
  const auto id = entry.envelope.to;
  auto& slot = entities_.find_or_add(id);
  if (slot.actor && !slot.is_locked && !is_command(entry.envelope))
    return send_to_actor(number, entry, slot);
  slot.queued_requests.push_back(number);
  send_queued_requests(id, slot);
}

/// Sends an entity its queued requests, up to the first one that must wait.
void entity_host::send_queued_requests(const entity_id& id, cached_entity& slot) {
  auto& queue = slot.queued_requests;
  if (queue.empty() || !entities_.load(id, slot, batches_.applied)) return;
  auto next = queue.begin();
  for (; next != queue.end(); ++next) {
    auto* entry = requests_.find(*next);
    // Skip a request that a stored response or a deferred reply has answered.
    if (entry == nullptr || entry->phase != request_phase::processing) continue;
    const auto& request = entry->envelope;
    const bool is_timer = is_from_timer(request);
    // A timer waits for the decisions before it, because they may cancel it.
    if (entry->awaiting_record || (is_timer && slot.outstanding_commands > 0)) break;
    if (is_timer && !is_timer_armed(slot, request.trigger_key) && !has_bug(bug::timer_twice)) {
      timers_.on_erased(request.trigger_key);
      requests_.erase(*next);
    } else if (is_given_up(*next, *entry)) {
      requests_.erase(*next);
    } else {
      send_to_actor(*next, *entry, slot);
    }
  }
  queue.erase(queue.begin(), next);
}

/// Returns true for a client's request whose deadline has passed while its entity was being loaded.
bool entity_host::is_given_up(std::uint64_t number, const pending_request& entry) const {
  const auto& request = entry.envelope;
  return entry.waiters.empty() && !request.record_refusal &&
         !running_chain_steps_.contains(number) && request.deadline != steady_instant{} &&
         request.deadline <= ports_.clock->steady_now();
}

void entity_host::send_to_actor(std::uint64_t number, pending_request& entry, cached_entity& slot) {
  auto& envelope = entry.envelope;
  ++slot.outstanding;
  if (is_command(envelope)) {
    ++slot.outstanding_commands;
    ++recent_commands_;
  }
  entry.awaiting_entity = true;
  entity_request request;
  request.request_number = number;
  request.responses_received = slot.responses_received;
  request.mode = envelope.mode;
  // An inspection keeps its body, because `finish_inspection` reads it.
  if (envelope.mode == request_mode::inspect || entry.is_repeatable) request.body = envelope.body;
  else request.body = std::move(envelope.body);
  request.ctx.self = envelope.to;
  request.ctx.caller = envelope.by;
  request.ctx.now = ports_.clock->now();
  request.ctx.parts = ports_.parts;
  if (ports_.settings) request.ctx.settings = ports_.settings->current();
  request.ctx.operations = operations_of(ports_);
  request.ctx.is_disk_full = lacks_disk_space(envelope, ports_);
  request.ctx.request = envelope.id;
  request.ctx.format = ports_.entities->cluster_format();
  request.ctx.keeps_reply_value = envelope.takes_reply_value;
  request.ctx.random_bits = ports_.entropy->next();
  if (!has_bug(bug::version_unchecked)) request.ctx.expected_version = envelope.expected_version;
  caf::anon_send(slot.actor, std::move(request));
}

/// Call this when a read or a decision has ended for which the entity's requests may have waited.
void entity_host::resume_or_evict(const entity_id& id) {
  if (auto* slot = entities_.find(id)) send_queued_requests(id, *slot);
  sweep_.resume();
  start_erasure_step();
  entities_.evict_if_never_created(id, batches_.applied);
  entities_.evict_over_budget(batches_.applied);
}

void entity_host::respond_and_erase(std::uint64_t number, const result<answer>& outcome) {
  requests_.respond_to_waiters(*requests_.find(number), outcome);
  requests_.erase(number);
}

// -- step 3: from the entity's response to the batch ----------------------------------------------

void entity_host::on_entity_response(entity_response response) {
  const auto number = response.request_number;
  auto* entry = requests_.find(number);
  if (entry == nullptr) return;  // the leadership has changed, and all requests were refused
  auto& slot = *entities_.find(response.entity);
  --slot.outstanding;
  if (is_command(entry->envelope)) {
    --slot.outstanding_commands;
    if (recent_commands_ > 0) --recent_commands_;
  }
  ++slot.responses_received;
  if (std::holds_alternative<packed_decision>(response.content))
    breaker_.on_success(response.entity.kind);
  entry->awaiting_entity = false;
  if (is_log_level_enabled(log_level::debug)) log_entity_response(number_, *entry, response);
  if (auto outcome = take_chain_outcome(response, *entry)) {
    finish_chain_step(response, *entry, *std::move(outcome));
  } else if (std::holds_alternative<already_answered>(response.content)) {
    erase_if_finished(number, *entry);
  } else if (const auto* why = std::get_if<problem>(&response.content)) {
    on_refusal(response, *entry, *why);
  } else if (auto* found = std::get_if<answer>(&response.content)) {
    if (entry->envelope.mode == request_mode::inspect)
      found->bytes = add_timers_to_inspection(found->bytes, slot.timers);
    else count(ports_.metrics, &runtime_metrics::reads);
    found->leadership = leadership_;
    if (!entry->envelope.needs_proof) slot.feeds_commands = true;
    respond_after_leadership_proof(number, *entry, std::move(*found));
  } else {
    on_decision(response, *entry);
  }
  resume_or_evict(response.entity);
}

void entity_host::on_refusal(const entity_response& response, pending_request& entry,
                             const problem& why) {
  if (entry.envelope.mode == request_mode::keyed && entry.envelope.record_refusal &&
      !outbox::is_retryable(why))
    return answer_deferred_request(
        response, {.request = entry.envelope.id, .by = entry.envelope.by, .content = why});
  erase_triggering_row(entry);
  respond_after_leadership_proof(response.request_number, entry, why);
}

void entity_host::on_decision(entity_response& response, pending_request& entry) {
  const auto number = response.request_number;
  auto& decision = std::get<packed_decision>(response.content);
  std::optional<answer> reply;
  if (std::holds_alternative<reply_deferred>(decision.reply.content)) {
    entry.phase = request_phase::deferred;
    entry.envelope.body = std::move(response.deferred_command);
    expiry_.on_deferred(entry.envelope);
    requests_.index_by_request_id(number, entry.envelope.id);
  } else {
    reply = answer{.bytes = std::move(std::get<reply_bytes>(decision.reply.content).bytes),
                   .created = decision.reply.created,
                   .version = response.shown_version};
  }
  const bool stores_response = reply && entry.envelope.mode == request_mode::keyed;
  const bool writes = stores_response || !decision.events.empty() || !decision.effects.empty() ||
                      !decision.deferred_replies.empty() || !entry.envelope.trigger_key.empty();
  if (writes) add_to_batch(response, entry, std::move(reply));
  else if (reply) respond_after_leadership_proof(number, entry, std::move(*reply));
}

void entity_host::add_to_batch(entity_response& response, pending_request& entry,
                               std::optional<answer> reply) {
  auto& decision = std::get<packed_decision>(response.content);
  auto& slot = *entities_.find(response.entity);
  slot.version = response.version;
  slot.last_batch = batches_.open.number;
  std::size_t event_bytes = 0;
  for (const auto& event : decision.events) event_bytes += event.size();
  entities_.set_entity_bytes(slot, response.snapshot.empty()
                                       ? slot.bytes + 2 * event_bytes
                                       : entity_cache::estimate_bytes(response.snapshot.size()));

  erase_triggering_row(entry);
  if (reply) {
    if (entry.envelope.mode == request_mode::keyed)
      store_response(entry,
                     {.to = response.entity,
                      .fingerprint = entry.envelope.fingerprint,
                      .given = *reply,
                      .refused = {},
                      .row = decision.reply_row,
                      .is_view = decision.is_reply_for_clients},
                     response.at);
    respond_after_commit(response.request_number, entry, std::move(*reply));
  }
  for (const auto& deferred : decision.deferred_replies)
    answer_deferred_request(response, deferred);
  const bool do_sign_ins_expire = limits_.retention.sign_ins > milliseconds{0};
  audit_log_.append(entry.envelope, decision, response.at,
                    do_sign_ins_expire ? audit_log::topic::sign_ins : audit_log::topic::access,
                    batches_.open.rows);
  fill_.on_decision(response.entity, response.version, decision);
  const auto& trigger = entry.envelope.trigger_key;
  auto deliveries = write_decision(
      {.partition = number_,
       .by = person_or_entity(entry.envelope.by),
       .cause = cause_of(entry.envelope),
       .random_bits = ports_.entropy->next(),
       .day = day_in_outbox_numbers(response, ports_),
       .fired_timer =
           keys::is_timer(trigger) ? std::string(keys::parse_timer(trigger).name) : std::string{},
       .retention = ports_.kinds(response.entity.kind)->retention,
       .format = ports_.entities->cluster_format()},
      response, slot, batches_.open.rows, batches_.open.histories, batches_.open.effects);
  feed_.append(std::move(decision.feed_events), batches_.open.rows);
  count(ports_.metrics, &runtime_metrics::commits);
  for (auto& delivery : deliveries) start_delivery(std::move(delivery), response.at);
}

/// Erases the timer or outbox row that caused this request, in the same log entry as its decision.
void entity_host::erase_triggering_row(pending_request& entry) {
  const auto& key = entry.envelope.trigger_key;
  if (key.empty()) return;
  batches_.open.rows.erase(family::queue, key);
  auto* slot = entities_.find(entry.envelope.to);
  slot->last_batch = batches_.open.number;
  if (!keys::is_timer(key)) return;
  const auto timer = keys::parse_timer(key);
  std::erase_if(slot->timers, [&](const stored_timer& armed) {
    return armed.name == timer.name && armed.due == timer.due;
  });
  batches_.open.fired_timers.push_back(key);
}

/// Answers an earlier, deferred request with the reply that this decision contains. Reply and
/// decision are stored in the same log entry.
void entity_host::answer_deferred_request(const entity_response& response,
                                          const deferred_reply& reply) {
  auto [number, entry] = requests_.find(reply.request);
  if (entry == nullptr) {
    // A previous leader received this request, so it is not in the table. Add it: a retry may
    // arrive before the idempotency record is applied, and must find the outcome here.
    request_envelope envelope{.to = response.entity, .id = reply.request};
    if (const auto day = expiry_.marks().deferred; day > 0) envelope.delivery_day = day;
    number = requests_.add(std::move(envelope));
    requests_.index_by_request_id(number, reply.request);
    entry = requests_.find(number);
  }
  idempotency_record record{.to = response.entity,
                            .fingerprint = entry->envelope.fingerprint,
                            .given = {},
                            .refused = {},
                            .row = {}};
  if (const auto* why = std::get_if<problem>(&reply.content)) {
    record.refused = *why;
    respond_after_commit(number, *entry, *why);
    if (why->code == code::rate_limited) return;  // a retry after the pause is decided anew
  } else {
    record.given = {.bytes = std::get<reply_bytes>(reply.content).bytes,
                    .created = reply.created,
                    .version = response.shown_version};
    respond_after_commit(number, *entry, record.given);
  }
  store_response(*entry, std::move(record), response.at);
}

void entity_host::store_response(pending_request& entry, idempotency_record record, instant now) {
  const auto& request = entry.envelope;
  if (!request.delivery_day || record.given.bytes.empty()) record.is_view.reset();
  const auto day = std::max(idempotency_day_of(now), request.delivery_day.value_or(0));
  const auto format = ports_.entities->cluster_format();
  if (const auto second = second_id_of(request); !second.is_none()) {
    auto copy = record;
    copy.fingerprint = request.second_identity->fingerprint;
    write_idempotency_record(number_, day, second, std::move(copy), format, batches_.open.rows);
  }
  write_idempotency_record(number_, day, request.id, std::move(record), format, batches_.open.rows);
  idempotency_days_.add_day(day);
  entry.recorded = true;
}

/// Sets the outcome of a request. It is sent when the open batch is committed.
void entity_host::respond_after_commit(std::uint64_t number, pending_request& entry,
                                       result<answer> outcome) {
  entry.outcome = std::move(outcome);
  entry.phase = request_phase::confirming;
  entry.leadership_confirmed = true;  // the commit of the batch will prove the leadership
  entry.after_batch = batches_.open.number;
  batches_.open.requests.push_back(number);
}

/// Sets the outcome of a request that stores nothing. It is sent when all earlier decisions of the
/// entity are committed and it is proved that this node still leads the partition.
void entity_host::respond_after_leadership_proof(std::uint64_t number, pending_request& entry,
                                                 result<answer> outcome) {
  entry.outcome = std::move(outcome);
  entry.phase = request_phase::confirming;
  entry.after_batch = entities_.find(entry.envelope.to)->last_batch;
  if (entry.envelope.mode == request_mode::inspect) batches_.await(entry.after_batch);
  if (has_bug(bug::reads_uncommitted) && !is_command(entry.envelope)) entry.after_batch = 0;
  if (!entry.envelope.needs_proof && entry.outcome->ok()) entry.leadership_confirmed = true;
  else if (!is_proved_on_arrival(entry.envelope)) unconfirmed_.push_back(number);
  if (entry.after_batch == batches_.open.number) {
    batches_.open.requests.push_back(number);
  } else if (entry.after_batch > last_completed_batch_for(entry)) {
    for (auto& batch : batches_.in_flight)
      if (batch.number == entry.after_batch) batch.requests.push_back(number);
  } else if (entry.leadership_confirmed) {
    respond_if_ready(number);
  }
}

// -- step 4: from the batch to the log ------------------------------------------------------------

std::string entity_host::take_batch() {
  move_chains_to_outbox();
  erase_finished_deliveries();
  batches_.open.histories.write_rows(batches_.open.rows);
  feed_.write_rows(batches_.open.rows);
  batches_.open.effects.last_feed_seq = feed_.last_seq();
  audit_log_.write_rows(batches_.open.rows);
  totals_.write_open_row();
  batches_.open.indexes = count_rows(batches_.open.rows, ports_.metrics);
  batches_.open.closed_at = ports_.clock->steady_now();
  const auto next = batches_.open.number + 1;
  auto bytes = compress_log_entry(batches_.open.rows.take());
  count(ports_.metrics, &runtime_metrics::batches);
  count(ports_.metrics, &runtime_metrics::batch_bytes, bytes.size());
  batches_.in_flight.push_back(std::exchange(batches_.open, decision_batch{}));
  batches_.in_flight.back().index = unproposed;
  batches_.open.number = next;
  return bytes;
}

void entity_host::on_proposed(std::uint64_t index) {
  batches_.in_flight.back().index = index;
  if (has_bug(bug::answered_before_commit)) on_committed(index);
}

// -- steps 5 and 6: from the commit to the response -----------------------------------------------

void entity_host::on_committed(std::uint64_t index) {
  committed_index_ = index;
  for (auto& batch : batches_.in_flight) {
    if (batch.index > index) break;
    if (batch.number <= batches_.committed) continue;
    batches_.committed = batch.number;
    if (batch.effects.earliest_timer < ports_.clock->now() + applier::round_interval)
      batches_.await(batch.number);
    for (auto& delivery : batch.effects.deliveries) enqueue_if_served(std::move(delivery));
    if (ports_.pushes != nullptr && !batch.effects.pushes.empty())
      ports_.pushes->publish(std::move(batch.effects.pushes));
    for (auto number : batch.requests) respond_if_ready(number);
    feed_.on_committed(batch.effects.last_feed_seq);
  }
  start_deliveries();
}

std::vector<std::uint64_t> entity_host::take_requests_awaiting_proof() {
  return std::exchange(unconfirmed_, {});
}

void entity_host::retry_leadership_proof(std::vector<std::uint64_t> numbers) {
  unconfirmed_.insert(unconfirmed_.end(), numbers.begin(), numbers.end());
}

void entity_host::on_leadership_proved(const std::vector<std::uint64_t>& numbers) {
  for (auto number : numbers) {
    scans_.mark_leadership_proved(number);
    auto* entry = requests_.find(number);
    if (entry == nullptr) continue;
    entry->leadership_confirmed = true;
    respond_if_ready(number);
  }
  scans_.serve_ready_scans(applied_index_);
}

void entity_host::respond_if_ready(std::uint64_t number) {
  auto* entry = requests_.find(number);
  if (entry == nullptr || entry->phase != request_phase::confirming) return;
  if (!entry->leadership_confirmed || entry->after_batch > last_completed_batch_for(*entry)) return;
  const auto& envelope = entry->envelope;
  if (envelope.mode == request_mode::inspect && entry->outcome->ok())
    return finish_inspection(number, *entry);
  if (is_command(envelope) && entry->outcome->ok())
    (*entry->outcome)->commit = {.partition = number_, .index = committed_index_};
  if (envelope.mode == request_mode::query && entry->waiters.size() == 1)  // no retry needs a copy
    requests_.respond(std::exchange(entry->waiters, {}).front(), std::move(*entry->outcome));
  else requests_.respond_to_waiters(*entry, *entry->outcome);
  if (!envelope.trigger_key.empty() && !keys::is_timer(envelope.trigger_key))
    outbox_.remove(envelope.trigger_key);
  const auto entity = envelope.to;
  entry->phase = request_phase::answered;
  erase_if_finished(number, *entry);
  entities_.evict_if_never_created(entity, batches_.applied);
}

/// Adds the stored events to the entity's part of an inspection, and responds.
void entity_host::finish_inspection(std::uint64_t number, pending_request& entry) {
  entry.phase = request_phase::processing;
  const auto& found = **entry.outcome;
  const inspection_target target{.partition = number_,
                                 .entity = entry.envelope.to,
                                 .kind = ports_.kinds(entry.envelope.to.kind),
                                 .version = found.version};
  reads_.start(
      [target, parts = found.bytes, body = entry.envelope.body](const state_store& store) {
        return inspect(target, parts, body, store);
      },
      [this, number](const result<answer>& outcome) { respond_and_erase(number, outcome); });
}

/// Erases a request that is answered. If the request has an idempotency record, it stays until the
/// record can be read from the state store, so that retries always find the response.
void entity_host::erase_if_finished(std::uint64_t number, const pending_request& entry) {
  const bool is_stored = !entry.recorded || entry.after_batch <= batches_.applied;
  if (entry.phase == request_phase::answered && is_stored && !entry.awaiting_entity)
    requests_.erase(number);
}

// -- step 7: after the entry is applied -----------------------------------------------------------

/// Answered requests stay in the table until they are applied, and must not fill it.
bool entity_host::waits_for_applier() const {
  return batches_.awaited > batches_.applied || scans_.awaited_index() > applied_index_ ||
         entities_.waits_for_applier() || requests_.size() > limits_.pending_requests_max / 2;
}

void entity_host::on_applied(std::uint64_t index) {
  applied_index_ = index;
  while (!batches_.in_flight.empty() && batches_.in_flight.front().index <= index) {
    const auto batch = std::move(batches_.in_flight.front());
    batches_.in_flight.pop_front();
    batches_.applied = batch.number;
    timers_.on_armed(batch.effects.earliest_timer);
    for (const auto& key : batch.fired_timers) timers_.on_erased(key);
    for (auto number : batch.requests) {
      const auto* entry = requests_.find(number);
      if (entry == nullptr) continue;
      if (entry->phase == request_phase::answered) erase_if_finished(number, *entry);
      else respond_if_ready(number);
    }
  }
  scans_.serve_ready_scans(applied_index_);
  reload_failed_entities();
  sweep_.resume();
  start_erasure_step();
  entities_.evict_over_budget(batches_.applied);
}

// -- scans ----------------------------------------------------------------------------------------

/// Returns nothing for an index that is read from the state store.
std::optional<std::vector<listed_row>> entity_host::read_from_memory(std::string_view index) {
  if (index == fanned_out_index) return std::vector{feed_.fanned_out_row()};
  if (index == delivery_marks_index) return std::vector{expiry_.answer_scan()};
  std::vector<listed_row> rows;
  if (index == unfilled_slots_index)
    rows.push_back({number_, {}, packed(fill_.count_unfilled(slots_.ownership().slots))});
  else if (index == waiting_deliveries_index)
    for (const auto& one : find_oldest_deliveries())
      rows.push_back({number_, one.receiver, packed(one)});
  else return std::nullopt;
  return rows;
}

void entity_host::accept_scan(scan request) {
  auto refuse = [&](problem why) { request.sink->deliver_scan({request.ticket, std::move(why)}); };
  if (!leading_) return refuse({code::shard_unavailable, "this node does not lead the partition"});
  if (auto rows = read_from_memory(request.index))
    return request.sink->deliver_scan({request.ticket, *std::move(rows)});
  if (scans_.size() >= limits_.pending_requests_max)
    return refuse({code::overloaded, "too many scans wait for this partition"});
  const auto needed = scan_queue::reads_only_its_index(request)
                          ? batches_.last_unapplied_change_of(request.index)
                          : committed_index_;
  const bool needs_proof = request.needs_proof;
  const auto number = scans_.add(std::move(request), needed, slots_.served());
  if (needs_proof) unconfirmed_.push_back(number);
  else on_leadership_proved({number});
}

}  // namespace resalehub
