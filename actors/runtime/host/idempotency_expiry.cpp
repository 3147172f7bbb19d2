#include "actors/runtime/host/idempotency_expiry.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "actors/runtime/ports/port_response_sink.hpp"
#include "base/backoff.hpp"
#include "base/bug.hpp"

namespace resalehub {
namespace {

constexpr milliseconds client_retry_time = std::chrono::days{1};
constexpr backoff inquiry_pauses{milliseconds{100}, std::chrono::minutes{1}};

struct marks_report {
  delivery_marks marks;
  slot_ownership ownership;
};
RESALEHUB_DESCRIBE(marks_report, marks, ownership)

std::string delivery_marks_key(keys::partition_number partition) {
  return keys::index_row_key(partition, delivery_marks_index, "");
}

/// Returns the time of the oldest request that a client may still retry. An outage does not count:
/// no retry could arrive, and a start with a clock that is ahead looks like one.
instant oldest_retry_time(const host_ports& ports) {
  auto time = earliest_time(ports) - client_retry_time;
  const auto operations = operations_of(ports);
  if (!operations) return time;
  if (operations->is_in_outage || operations->is_copy) return {};
  for (auto one = operations->outages.rbegin();
       one != operations->outages.rend() && one->until > time; ++one)
    time = time - (one->until - one->from);
  return std::max(time, instant{});
}

/// Returns the key before which the first `rows_max` rows of a range lie; nothing if it has no
/// rows.
std::optional<std::string> read_end_of_first_rows(const state_store& store,
                                                  const state_store::range& range,
                                                  std::size_t rows_max) {
  std::string end(range.to);
  std::size_t rows = 0;
  store.scan(range, [&](std::string_view key, std::string_view) {
    if (rows++ < rows_max) return true;
    end = key;
    return false;
  });
  if (rows == 0) return std::nullopt;
  return end;
}

}  // namespace

delivery_marks read_delivery_marks(const state_store& store, keys::partition_number partition) {
  const auto row = store.get(family::rows, delivery_marks_key(partition));
  return row ? unpack_trusted<delivery_marks>(*row) : delivery_marks{};
}

void idempotency_expiry::start_at(const delivery_marks& stored) {
  written_ = earlier_ = stored;
  host_.deliveries.set_first_day(stored.sent_before);
  is_asked_ = is_reading_ = false;
  inquiry_.reset();
  fruitless_inquiries_ = 0;
  next_inquiry_ = host_.ports.clock->steady_now();
}

void idempotency_expiry::tick() {
  const auto wanted = idempotency_day_of(oldest_retry_time(host_.ports));
  if (has_bug(bug::records_expire_by_calendar))
    return erase_before(idempotency_day_of(host_.ports.clock->now()) - 1);
  const bool is_asked = std::exchange(is_asked_, false);
  if (!has_settled_slots()) return;
  if (is_asked ||
      (host_.days.has_day_before(wanted) && host_.ports.clock->steady_now() >= next_inquiry_))
    advance_marks(wanted);
  erase_before(std::min(committed().ended_before, wanted));
}

std::optional<instant> idempotency_expiry::idle_until() const {
  if (is_asked_ || inquiry_ || is_reading_) return std::nullopt;
  if (host_.days.all().empty()) return instant{INT64_MAX};
  const auto oldest = *host_.days.all().begin();
  const auto now = host_.ports.clock->now();
  const auto left = start_of_idempotency_day(oldest + 1) - oldest_retry_time(host_.ports);
  if (left <= milliseconds{0} && oldest < written_.ended_before) return std::nullopt;
  // The time is rounded, because each change of it is a message to two actors.
  if (left >= client_retry_time) return start_of_idempotency_day(idempotency_day_of(now) + 1);
  const milliseconds step =
      left > milliseconds{0} ? milliseconds{std::chrono::hours{1}} : std::chrono::seconds{10};
  return instant{(now.unix_ms / step.count() + 1) * step.count()};
}

// -- the marks ------------------------------------------------------------------------------------

const delivery_marks& idempotency_expiry::committed() const {
  return marks_batch_ <= host_.batches.committed ? written_ : earlier_;
}

void idempotency_expiry::write_marks(const delivery_marks& next) {
  if (next == written_) return;
  earlier_ = committed();
  earlier_.sent_before = std::min(earlier_.sent_before, next.sent_before);
  written_ = next;
  marks_batch_ = host_.batches.open.number;
  host_.batches.open.rows.put(family::rows, delivery_marks_key(partition_), packed(next));
  host_.deliveries.set_first_day(next.sent_before);
}

bool idempotency_expiry::has_ended(const request_envelope& request) const {
  return request.delivery_day && *request.delivery_day < committed().ended_before;
}

void idempotency_expiry::on_deferred(const request_envelope& request) {
  auto next = written_;
  next.deferred = std::max(next.deferred, request.delivery_day.value_or(0));
  write_marks(next);
}

void idempotency_expiry::adopt(const delivery_marks& of_source) {
  const auto own = host_.slots.ownership().slots.empty() ? of_source : written_;
  write_marks({.sent_before = std::min(own.sent_before, of_source.sent_before),
               .ended_before = std::max(written_.ended_before, of_source.ended_before),
               .deferred = std::max(own.deferred, of_source.deferred)});
}

/// During a split or merge, a delivery may be in no outbox. The source's marks stand for it until
/// the target has adopted them, which only the map shows.
bool idempotency_expiry::has_settled_slots() const {
  const auto map = host_.ports.map->current();
  return !map->move && host_.slots.ownership().version <= map->version &&
         !host_.slots.is_moving_slots() && host_.slots.serves_all_owned_slots();
}

std::uint32_t idempotency_expiry::first_day_with_deliveries() const {
  auto first = host_.deliveries.first_day_in_use();
  const auto add_uncommitted = [&](const decision_batch& batch) {
    if (batch.number <= host_.batches.committed) return;
    for (const auto& one : batch.effects.deliveries)
      first = std::min(first, host_.deliveries.day_of(one.effect).value_or(first));
  };
  std::ranges::for_each(host_.batches.in_flight, add_uncommitted);
  add_uncommitted(host_.batches.open);
  return first;
}

// -- asking the other partitions ------------------------------------------------------------------

listed_row idempotency_expiry::answer_scan() {
  is_asked_ = true;
  return {
      .partition = partition_,
      .key = {},
      .value = packed(marks_report{.marks = committed(), .ownership = host_.slots.ownership()})};
}

void idempotency_expiry::advance_marks(std::uint32_t wanted) {
  auto next = written_;
  if (next.sent_before < wanted) next.sent_before = std::min(wanted, first_day_with_deliveries());
  write_marks(next);
  const auto now = host_.ports.clock->steady_now();
  if (inquiry_ || now < next_inquiry_ || written_.ended_before >= wanted) return;
  next_inquiry_ = now + inquiry_pauses.after(fruitless_inquiries_++);
  const auto map = host_.ports.map->current();
  inquiry_ = inquiry{.map = map, .ended_before = written_.sent_before};
  if (partition_ != 0) return ask(0);
  for (std::size_t other = 1; other < map->ranges.size(); ++other)
    if (!map->ranges[other].empty()) ask(static_cast<keys::partition_number>(other));
  end_inquiry_if_complete();
}

void idempotency_expiry::ask(keys::partition_number other) {
  ++inquiry_->unanswered;
  host_.ports.entities->list(
      {.index = std::string{delivery_marks_index},
       .deadline = host_.ports.clock->steady_now() + host_.limits.delivery_deadline,
       .sink = std::make_shared<callback_scan_sink>(host_.reads.on_actor(
           [this, other](const scan_response& response) { take_answer(other, response); })),
       .partition = other});
}

/// Partition 0 needs the marks of all slots from one version of the map. It may get them from a
/// deposed leader, because committed marks stay true.
void idempotency_expiry::take_answer(keys::partition_number other, const scan_response& response) {
  std::uint32_t answered = 0;
  const auto& rows = response.outcome;
  if (marks_report report; rows && !rows->empty() && unpack(rows->front().value, report)) {
    const auto& map = *inquiry_->map;
    if (other == 0) answered = report.marks.ended_before;
    else if (report.ownership.version <= map.version && report.ownership.slots == map.ranges[other])
      answered = report.marks.sent_before;
  }
  inquiry_->ended_before = std::min(inquiry_->ended_before, answered);
  --inquiry_->unanswered;
  end_inquiry_if_complete();
}

void idempotency_expiry::end_inquiry_if_complete() {
  if (inquiry_->unanswered > 0) return;
  auto next = written_;
  next.ended_before = std::exchange(inquiry_, std::nullopt)->ended_before;
  if (next.ended_before <= written_.ended_before || host_.is_draining) return;
  fruitless_inquiries_ = 0;
  next_inquiry_ = host_.ports.clock->steady_now();
  write_marks(next);
}

// -- erasing --------------------------------------------------------------------------------------

void idempotency_expiry::erase_before(std::uint32_t day) {
  if (!host_.days.has_day_before(day) || is_reading_ || !host_.batches.is_applied(erasing_batch_))
    return;
  const auto from = keys::idempotency_day_prefix(partition_, 0);
  const auto end = keys::idempotency_day_prefix(partition_, day);
  is_reading_ = true;
  host_.reads.start(
      [from, end,
       rows_max = host_.limits.idempotency_records_erased_max](const state_store& store) {
        return read_end_of_first_rows(store, {family::requests, from, end}, rows_max);
      },
      [this, from, day](const std::optional<std::string>& until) {
        is_reading_ = false;
        if (!until) {
          host_.days.drop_before(day);
        } else if (!host_.is_draining && has_settled_slots()) {
          host_.batches.open.rows.erase_range(family::requests, from, *until);
          erasing_batch_ = host_.batches.open.number;
        }
      });
}

}  // namespace resalehub
