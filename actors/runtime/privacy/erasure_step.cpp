#include "actors/runtime/privacy/erasure_step.hpp"

#include <map>

#include "actors/entity/typed_entity.hpp"
#include "actors/ports/erasure.hpp"
#include "actors/ports/event_rows.hpp"
#include "actors/runtime/feed/partition_feed.hpp"
#include "actors/runtime/host/slot_ownership.hpp"
#include "actors/runtime/ports/port_response_sink.hpp"
#include "actors/runtime/privacy/holder_reader.hpp"
#include "actors/runtime/stored_entity.hpp"

namespace resalehub {
namespace {

/// Returns true if the event's data had a text that a person has written.
bool empty_texts(const entity_kind* kind, feed_event& event) {
  const auto* type = kind != nullptr ? kind->find_event_type(event.type) : nullptr;
  if (type == nullptr) return false;
  const auto before = std::exchange(event.data, type->without_texts(event.data));
  return event.data != before;
}

/// Computes the rows of one step, and turns the step into the next one.
class step_runner {
 public:
  step_runner(const state_store& store, keys::partition_number partition, const host_ports& ports,
              erasure::step step)
      : store_(store),
        ports_(ports),
        partition_(partition),
        owned_(read_slot_ownership(store, partition, ports.map->initial_count())),
        step_(std::move(step)),
        reader_(store, partition, owned_.slots, ports.kinds, step_.person) {}

  erasure_outcome run() && {
    if (std::exchange(step_.slots_version, owned_.version) == owned_.version) run_stage();
    else restart_partition();
    return {.rows = std::move(rows_), .next_step = answer{.bytes = packed(step_)}};
  }

 private:
  using stage = erasure::stage;

  void run_stage() {
    switch (step_.stage) {
      case stage::find_open_money: find_open_money(); break;
      case stage::find_holder: find_holder(); break;
      case stage::rewrite_holder: rewrite_holder(); break;
      case stage::redact_responses: redact_responses(); break;
      case stage::drop_holder_rows: drop_holder_rows(); break;
      case stage::redact_earlier_feed: redact_earlier_feed(); break;
      case stage::notify_holder:
      case stage::ended: break;
    }
  }

  /// The slots below `step_.slot` are finished, whichever partitions have them now.
  void restart_partition() {
    step_.holder = {};
    step_.from.clear();
    if (step_.stage == stage::rewrite_holder) step_.stage = stage::find_holder;
    if (step_.stage == stage::drop_holder_rows) step_.stage = stage::redact_responses;
  }

  void find_open_money() {
    while (const auto holder = reader_.find_next(step_.holder))
      step_.has_found_work |= holder->has_open_money_of_person();
    if (step_.holder.is_none()) step_.stage = stage::ended;
  }

  void find_holder() {
    step_.stage = stage::find_holder;
    if (const auto holder = reader_.find_next(step_.holder))
      step_.stage =
          holder->data->accepts_erase_person() ? stage::notify_holder : stage::rewrite_holder;
    else if (step_.holder.is_none()) go_to_next_partition(stage::find_holder);
  }

  void go_to_next_partition(stage first) {
    step_.slot = owned_.slots.end;
    if (step_.slot < slots_max) step_.stage = first;
    else go_to_earlier_feed();
  }

  void go_to_earlier_feed() {
    step_.slot = 0;
    step_.from.clear();
    step_.stage = step_.redacted_feeds < step_.earlier_feeds.size() ? stage::redact_earlier_feed
                                                                    : stage::ended;
  }

  // -- one holder ---------------------------------------------------------------------------------

  void rewrite_holder() {
    const auto holder = reader_.load(step_.holder);
    if (!holder) return leave_holder();
    const bool is_first_step = step_.from.empty();
    const bool must_wait = is_first_step && holder->has_open_money_of_person();
    // A delivery may carry personal data to another entity, where the next round finds it.
    step_.has_found_work |= must_wait || has_outbox_rows(store_, partition_, holder->id);
    if (must_wait) return leave_holder();
    if (const auto until = holder->data->end_of_retention();
        is_first_step && until > step_.started_at) {
      step_.kept_until = std::min(until, step_.kept_until.value_or(until));
      return leave_holder();
    }
    if (is_first_step) {
      rewrite_timers(*holder);
      rewrite_state(*holder);
    }
    rewrite_history_base(*holder);
    step_.from = reader_.visit_history(
        *holder, step_.from,
        [&](const personal_rows* index, std::string_view key, std::string_view value) {
          if (index == nullptr) rewrite_commits(*holder, key, decode_commits(key, value));
          else rewrite_row(*index, key, value);
        });
    step_.has_found_work |= erased_values_ > 0;
    if (step_.from.empty()) leave_holder();
    else if (erased_values_ > 0) rows_.put(family::rows, unfinished_key(), {});
  }

  void leave_holder() {
    if (store_.get(family::rows, unfinished_key())) rows_.erase(family::rows, unfinished_key());
    step_.from.clear();
    find_holder();
  }

  std::string unfinished_key() const {
    return keys::index_row_key(partition_, erasure::unfinished_index(step_.holder),
                               to_text(step_.person));
  }

  personal_field_visitor field_eraser(const stored_holder& holder) {
    return [this, &holder](const user_id& owner, std::string_view, std::string_view) {
      if (holder.is_person(owner)) ++erased_values_;
      return holder.is_person(owner);
    };
  }

  void rewrite_timers(const stored_holder& holder) {
    for (const auto& timer : holder.timers) {
      const auto key = keys::timer_key(partition_, timer.due, holder.id, timer.name);
      const auto command = store_.get(family::queue, key);
      if (!command) continue;
      const auto before = erased_values_;
      const auto emptied = holder.data->visit_command(*command, field_eraser(holder));
      if (erased_values_ > before) rows_.put(family::queue, key, emptied);
    }
  }

  /// An outdated snapshot is replaced in any case, because it may contain earlier values.
  void rewrite_state(const stored_holder& holder) {
    const auto before = erased_values_;
    auto old_rows = holder.entity->index_rows();
    holder.data->visit_state(field_eraser(holder));
    if (erased_values_ == before && !holder.has_outdated_snapshot) return;
    rows_.put(family::records, keys::entity_record_key(partition_, holder.id),
              encoded(stored_entity_record{.version = holder.version,
                                           .state = holder.entity->snapshot(),
                                           .timers = holder.timers}));
    packed_decision changes;
    typed_entity_detail::find_changed_rows(std::move(old_rows), holder.entity->index_rows(),
                                           changes);
    for (const auto& row : changes.rows_erased)
      rows_.erase(family::rows, keys::index_row_key(partition_, row.index, row.key));
    for (const auto& row : changes.rows_put)
      rows_.put(family::rows, keys::index_row_key(partition_, row.index, row.key), row.value);
  }

  /// The base of a shortened history may have values that are derived from personal fields, so it
  /// moves to the present. Each step does that, because a retention sweep may run between two.
  void rewrite_history_base(const stored_holder& holder) {
    auto base = read_history_base(store_, partition_, holder.id);
    if (base.version == 0) return;
    auto state = holder.entity->snapshot();
    if (base.state == state) return;
    base.version = holder.version;
    base.state = std::move(state);
    rows_.put(family::events, keys::event_key(partition_, holder.id, history_base_version),
              encoded(base));
  }

  void rewrite_commits(const stored_holder& holder, std::string_view key,
                       std::vector<stored_commit> commits) {
    const auto before = erased_values_;
    for (auto& commit : commits) {
      for (auto& event : commit.events)
        event = holder.data->visit_event(event, field_eraser(holder));
      // The id of a released claim is the hash of an address, which must not lead to the pseudonym.
      if (commit.by == step_.person && !holder.is_owned_by_person()) {
        commit.by = {};
        ++erased_values_;
      }
    }
    if (erased_values_ > before) rows_.put(family::events, key, encoded(commits));
  }

  void rewrite_row(const personal_rows& index, std::string_view key, std::string_view value) {
    if (!index.emptied) rows_.erase(family::rows, key);
    else if (const auto emptied = index.emptied(value); emptied != value)
      rows_.put(family::rows, key, emptied);
    else return;
    ++erased_values_;
  }

  // -- after the last round -----------------------------------------------------------------------

  /// Empties the texts of the public events that concern only this person, which are in the feed of
  /// each partition that has had the person's slot. Returns false if another step has to continue.
  bool redact_feed() {
    for (const auto& barrier : read_feed_barriers(store_, partition_))
      if (std::ranges::count(step_.earlier_feeds, barrier.awaited.partition) == 0)
        step_.earlier_feeds.push_back(barrier.awaited.partition);
    const auto next = reader_.visit_rows(
        family::rows, keys::index_row_key(partition_, feed_index, {}), step_.from,
        [this](std::string_view key, std::string_view value) {
          std::vector<feed_event> events;
          read_event_row(value, 0, events);
          bool has_changed = false;
          for (auto& event : events)
            if (event.accounts == std::vector{step_.person})
              has_changed |= empty_texts(ports_.kinds(event.entity.kind), event);
          if (has_changed) rows_.put(family::rows, key, packed(events));
        },
        packed(step_.person));
    if (!next.empty()) step_.from = next;
    return next.empty();
  }

  /// A response has no type, so it is replaced as a whole. The record stays, so that a retry is
  /// still not executed again. A delivery keeps its outcome, because its sender may not have it
  /// yet.
  void redact_responses() {
    if (owned_.slots.contains(step_.person.slot) && !redact_feed()) return;
    entity_id position;
    if (!reader_.find_next(position) && position.is_none()) return drop_holder_rows();
    step_.from =
        reader_.visit_rows(family::requests, keys::partition_prefix(partition_), step_.from,
                           [this](std::string_view key, std::string_view value) {
                             auto record = decode_idempotency_record(value);
                             if (record.given.bytes.empty() || !record.is_view.value_or(true) ||
                                 !may_respond_with_personal_data(record.to))
                               return;
                             if (record.is_view.has_value()) record.given.bytes.clear();
                             else
                               record = {.to = record.to,
                                         .given = {},
                                         .refused = erased_response_problem(),
                                         .row = {}};
                             rows_.put(family::requests, key, encoded(record));
                           });
    if (step_.from.empty()) step_.stage = stage::drop_holder_rows;
  }

  /// An entity that everybody shares has no owners, and keeps its responses.
  bool may_respond_with_personal_data(const entity_id& id) {
    const auto [known, is_new] = responders_.try_emplace(id, false);
    if (!is_new) return known->second;
    if (id.slot != step_.person.slot && !store_.get(family::rows, holders_prefix() + to_text(id)))
      return false;
    const auto holder = reader_.load(id);
    known->second = holder && (holder->has_account_id() || !holder->data->owners().empty());
    return known->second;
  }

  void drop_holder_rows() {
    step_.from = reader_.visit_rows(
        family::rows, holders_prefix(), {},
        [this](std::string_view key, std::string_view) { rows_.erase(family::rows, key); });
    if (!step_.from.empty()) return;
    // Partitions without a holder get the marker, too: their nodes may have had another replica.
    change_marker();
    go_to_next_partition(stage::redact_responses);
  }

  void redact_earlier_feed() {
    if (!redact_feed()) return;
    change_marker();
    ++step_.redacted_feeds;
    go_to_earlier_feed();
  }

  void change_marker() {
    const auto key = keys::index_row_key(partition_, erasure::marker_index, {});
    rows_.put(family::rows, key,
              packed(derive_request_id(store_.get(family::rows, key).value_or(""),
                                       to_text(step_.person))));
  }

  std::string holders_prefix() const {
    return keys::index_row_key(partition_, holders_index(step_.person), {});
  }

  const state_store& store_;
  const host_ports& ports_;
  keys::partition_number partition_;
  slot_ownership owned_;
  erasure::step step_;
  holder_reader reader_;
  write_list rows_;
  std::size_t erased_values_ = 0;
  std::map<entity_id, bool> responders_;
};

}  // namespace

void send_erasure_step(entity_router& entities, const std::string& request, steady_instant deadline,
                       external_port::callback done) {
  auto step = unpack_trusted<erasure::step>(request, "a step of an erasure can be read");
  request_envelope envelope;
  envelope.deadline = deadline;
  if (step.stage == erasure::stage::notify_holder) {
    envelope.to = envelope.by = step.holder;
    envelope.body = packed_as<std::variant<erase_person>>(erase_person{step.person});
    step.stage = erasure::stage::rewrite_holder;
    done = [report = std::move(done), next = packed(step)](const result<std::string>& outcome) {
      // An entity that its owner has removed may refuse every command.
      if (outcome || outcome.problem().code == code::not_found) report(next);
      else report(outcome);
    };
  } else {
    // A step that rewrites no holder names an entity that does not exist.
    envelope.to = deletion_id{step.slot, ulid{1}};
    if (step.stage == erasure::stage::rewrite_holder) envelope.to = step.holder;
    if (step.stage == erasure::stage::redact_earlier_feed)
      envelope.partition = step.earlier_feeds.at(step.redacted_feeds);
    envelope.mode = request_mode::erase;
    envelope.body = request;
  }
  envelope.sink = std::make_shared<port_response_sink>(std::move(done));
  entities.send(std::move(envelope));
}

erasure_outcome run_erasure_step(const state_store& store, keys::partition_number partition,
                                 const host_ports& ports, std::string_view packed_step) {
  erasure::step step{};
  if (!unpack(packed_step, step))
    return {.rows = {}, .next_step = problem{code::malformed_request, "the step cannot be read"}};
  auto outcome = step_runner{store, partition, ports, std::move(step)}.run();
  // A move that began after the step was accepted may have added rows of other slots.
  if (read_slot_ownership(store, partition, ports.map->initial_count()).phase != move_phase::none)
    return {.rows = {}, .next_step = slots_moved_problem()};
  return outcome;
}

problem erased_response_problem() {
  return {code::gone, "the request took effect, but its response was erased with an account"};
}

}  // namespace resalehub
