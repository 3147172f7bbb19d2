#include "actors/runtime/host/commit_rows.hpp"

#include <algorithm>

#include "actors/entity/retention_rule.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "base/bug.hpp"
#include "base/encoding/compact_names.hpp"
#include "storage/keys.hpp"

namespace resalehub {
namespace {

/// This bit is set in the number of a delivery whose decision has no events. So that number never
/// collides with the delivery numbers that are derived from an entity's version.
constexpr std::uint64_t no_events_bit = 1ull << 63;
constexpr int delivery_version_shift = 16;
constexpr int delivery_day_shift = 48;

/// Returns the lowest 32 bits of the version, or 0 if no decision with events sent the delivery.
std::uint32_t sender_version_of(std::string_view outbox_key) {
  const auto [sender, number] = keys::parse_outbox(outbox_key);
  if (sender.is_none() || (number & no_events_bit) != 0) return 0;
  return static_cast<std::uint32_t>(number >> delivery_version_shift);
}

/// Visits the effects of one decision and writes their rows.
class decision_writer {
 public:
  decision_writer(keys::partition_number partition, const entity_id& entity, cached_entity& slot,
                  write_list& rows, post_commit_effects& effects)
      : partition_(partition), entity_(entity), slot_(slot), rows_(rows), effects_(effects) {}

  void operator()(send& effect) {
    add_delivery(queued_send{.to = effect.to,
                             .command = std::move(effect.command),
                             .tag = std::move(effect.tag),
                             .is_idempotent = effect.is_idempotent});
  }
  void operator()(call_port& effect) {
    add_delivery(queued_call{.port = std::move(effect.port),
                             .key = std::move(effect.key),
                             .request = std::move(effect.request),
                             .tag = std::move(effect.tag),
                             .ignored_answer = std::move(effect.ignored_answer)});
  }
  void operator()(push& effect) { effects_.pushes.push_back(std::move(effect)); }
  void operator()(store_row& effect) {
    rows_.put(family::rows, keys::index_row_key(partition_, effect.index, effect.key),
              effect.value);
  }
  void operator()(erase_row& effect) {
    rows_.erase(family::rows, keys::index_row_key(partition_, effect.index, effect.key));
  }
  void operator()(set_timer& effect) {
    erase_timer(effect.timer);
    rows_.put(family::queue, timer_key(effect.timer, effect.at), effect.command);
    slot_.timers.push_back({effect.timer, effect.at});
    commit.armed.push_back({effect.timer, effect.at});
    effects_.earliest_timer = std::min(effects_.earliest_timer, effect.at);
  }
  void operator()(cancel_timer& effect) {
    erase_timer(effect.timer);
    commit.disarmed.push_back(std::move(effect.timer));
  }

  std::uint64_t next_number = 0;
  stored_commit commit;
  std::vector<outgoing_delivery> deliveries;

 private:
  std::string timer_key(const std::string& name, instant due) const {
    return keys::timer_key(partition_, due, entity_, name);
  }
  void erase_timer(const std::string& name) {
    std::erase_if(commit.armed, [&](const stored_timer& timer) { return timer.name == name; });
    std::erase_if(slot_.timers, [&](const stored_timer& timer) {
      if (timer.name != name) return false;
      rows_.erase(family::queue, timer_key(timer.name, timer.due));
      return true;
    });
  }
  void add_delivery(queued_effect effect) {
    deliveries.push_back(
        {.key = keys::outbox_key(partition_, entity_, next_number++), .effect = std::move(effect)});
  }

  const keys::partition_number partition_;
  const entity_id entity_;
  cached_entity& slot_;
  write_list& rows_;
  post_commit_effects& effects_;
};

void write_record(const commit_context& context, const entity_id& entity,
                  const stored_entity_record& record, cached_entity& slot, write_list& rows) {
  slot.has_record = true;
  rows.put(family::records, keys::entity_record_key(context.partition, entity),
           to_compact_form(encoded(record), context.format));
}

void write_commit(const commit_context& context, const entity_id& entity,
                  const stored_commit& commit, cached_entity& slot, write_list& rows,
                  open_histories& histories) {
  const bool is_new = !slot.has_record && commit.version == commit.events.size();
  // The retention sweep finds entities by their records, and deletes decisions row by row.
  const bool needs_record = context.retention != nullptr;
  const bool shares_row = context.retention == nullptr || context.retention->events.empty();
  if (is_new && needs_record) write_record(context, entity, {}, slot, rows);
  if (shares_row)
    histories.add(context.partition, context.format, entity, commit, is_new && !needs_record, rows);
  else
    rows.put(family::events, keys::event_key(context.partition, entity, commit.version),
             to_compact_form(encoded(commit), context.format));
}

struct row_counter final : write_visitor {
  void put(family column_family, std::string_view key, std::string_view value) override {
    ++rows;
    bytes += key.size() + value.size();
    if (column_family != family::rows || indexes.has_range) return;
    key.remove_prefix(sizeof(keys::partition_number));
    indexes.hashes.push_back(std::hash<std::string_view>{}(key.substr(0, key.find('\0'))));
  }
  void erase(family column_family, std::string_view key) override { put(column_family, key, {}); }
  void erase_range(family column_family, std::string_view from, std::string_view to) override {
    if (column_family == family::rows) indexes.has_range = true;
    put(column_family, from, to);
  }

  std::uint64_t rows = 0;
  std::uint64_t bytes = 0;
  written_indexes indexes;
};

}  // namespace

request_id delivery_request_id(std::string_view key, const queued_send& delivery) {
  auto id = delivery.at ? derive_request_id(key, row_key::of_id(delivery.to), delivery.command)
                        : derive_request_id("outbox", key);
  const auto version = sender_version_of(key);
  for (std::size_t i = 0; i < sizeof version; ++i)
    id.bytes[i] = static_cast<std::uint8_t>(version >> (8 * i));
  return id;
}

std::uint32_t cause_of(const request_envelope& request) {
  if (const auto& key = request.trigger_key; !key.empty())
    return keys::is_timer(key) ? 0 : sender_version_of(key);
  if (!request.record_refusal) return 0;  // only deliveries set it
  std::uint32_t version = 0;
  for (std::size_t i = 0; i < sizeof version; ++i)
    version |= std::uint32_t{request.id.bytes[i]} << (8 * i);
  return version;
}

std::uint32_t day_in_outbox_numbers(const entity_response& response, const host_ports& ports) {
  const auto* rule = ports.kinds(response.entity.kind)->retention;
  const bool can_be_deleted = rule != nullptr && rule->as_disposable != nullptr;
  return can_be_deleted ? idempotency_day_of(response.at) : 0;
}

std::vector<outgoing_delivery> write_decision(const commit_context& context,
                                              entity_response& response, cached_entity& slot,
                                              write_list& rows, open_histories& histories,
                                              post_commit_effects& effects) {
  const auto partition = context.partition;
  const auto& entity = response.entity;
  auto& decision = std::get<packed_decision>(response.content);
  decision_writer writer{partition, entity, slot, rows, effects};
  // The keys of deliveries must never repeat. Their numbers start from the entity's version, which
  // only grows. A decision without events does not change the version, so its numbers start from a
  // random one.
  const auto day_bits = (std::uint64_t{context.day} << delivery_day_shift) & ~no_events_bit;
  writer.next_number = decision.events.empty()
                           ? (context.random_bits | no_events_bit)
                           : (day_bits | response.version << delivery_version_shift);
  if (has_bug(bug::outbox_numbers_reused)) writer.next_number = 0;
  if (!context.fired_timer.empty()) writer.commit.disarmed.push_back(context.fired_timer);
  for (auto& effect : decision.effects) std::visit(writer, effect);
  if (has_bug(bug::index_row_not_deleted)) decision.rows_erased.clear();
  for (const auto& row : decision.rows_erased)
    rows.erase(family::rows, keys::index_row_key(partition, row.index, row.key));
  for (const auto& row : decision.rows_put)
    rows.put(family::rows, keys::index_row_key(partition, row.index, row.key), row.value);
  if (!decision.events.empty()) {
    writer.commit.at = response.at;
    writer.commit.by = context.by;
    writer.commit.cause = context.cause;
    writer.commit.events = std::move(decision.events);
    writer.commit.version = response.version;
    write_commit(context, entity, writer.commit, slot, rows, histories);
  }
  if (!response.snapshot.empty()) {
    histories.write_row(entity, rows);
    write_record(
        context, entity,
        {.version = response.version, .state = std::move(response.snapshot), .timers = slot.timers},
        slot, rows);
  }
  return std::move(writer.deliveries);
}

void write_idempotency_record(keys::partition_number partition, std::uint32_t day,
                              const request_id& request, idempotency_record record,
                              std::uint32_t format, write_list& rows) {
  if (record.row) record.given.bytes.clear();
  rows.put(family::requests, keys::idempotency_record_key(partition, day, request),
           to_compact_form(encoded(record), format));
}

std::optional<idempotency_record> read_idempotency_record(
    const state_store& store, keys::partition_number partition,
    const std::vector<std::string>& possible_keys) {
  for (const auto& key : possible_keys) {
    const auto bytes = store.get(family::requests, key);
    if (!bytes) continue;
    auto record = decode_idempotency_record(*bytes);
    if (!record.row) return record;
    const auto row_key = keys::index_row_key(partition, record.row->index, record.row->key);
    if (auto row = store.get(family::rows, row_key)) {
      record.given.bytes = *std::move(row);
      record.row.reset();
    }
    return record;
  }
  return std::nullopt;
}

bool written_indexes::may_contain(std::string_view index) const {
  return has_range || std::ranges::count(hashes, std::hash<std::string_view>{}(index)) > 0;
}

written_indexes count_rows(const write_list& rows, runtime_metrics* metrics) {
  row_counter counter;
  check(visit(rows.bytes(), counter), "the rows of a batch can be read");
  count(metrics, &runtime_metrics::batch_rows, counter.rows);
  count(metrics, &runtime_metrics::batch_row_bytes, counter.bytes);
  return std::move(counter.indexes);
}

}  // namespace resalehub
