#pragma once
/// Erases the idempotency records that nobody can need any more, in batches of a limited size. Part
/// of the entity host. docs/internals/decisions/0038-senders-release-records.md has the argument.
///
/// Each delivery belongs to a day, and its record is stored under that day or a later one. A day is
/// erased when every partition has committed that its deliveries of that day have ended, and when
/// clients have had a day for their retries. A partition with old records asks partition 0 for
/// that, and partition 0 asks all the others.

#include "actors/runtime/host/delivery_marks.hpp"
#include "actors/runtime/host/served_slots.hpp"

namespace resalehub {

/// Reads the state store, which may block.
delivery_marks read_delivery_marks(const state_store& store, keys::partition_number partition);

class idempotency_expiry {
 public:
  struct host_parts {
    const host_ports& ports;
    const host_limits& limits;
    background_reads& reads;
    decision_batches& batches;
    idempotency_days& days;
    outbox& deliveries;
    const served_slots& slots;
    const bool& is_draining;
  };
  idempotency_expiry(keys::partition_number partition, host_parts host)
      : partition_(partition), host_(host) {}

  /// Call this when this node starts to lead.
  void start_at(const delivery_marks& stored);
  /// No chain may be running.
  void tick();
  /// Returns nothing while there is work.
  std::optional<instant> idle_until() const;
  /// Returns the row for a scan of `delivery_marks_index`.
  listed_row answer_scan();

  /// Returns true for a late attempt of a delivery whose record may be erased.
  bool has_ended(const request_envelope& request) const;
  void on_deferred(const request_envelope& request);

  /// Returns the marks as they were last written, which may not be committed yet.
  const delivery_marks& marks() const { return written_; }
  /// Call this before the ownership of adopted slots is written, with the marks of their source.
  void adopt(const delivery_marks& of_source);

 private:
  /// The questions to other partitions that are under way.
  struct inquiry {
    std::shared_ptr<const partition_map> map;
    std::size_t unanswered = 0;
    std::uint32_t ended_before = 0;  ///< the lowest answer so far
  };

  const delivery_marks& committed() const;
  void write_marks(const delivery_marks& next);
  bool has_settled_slots() const;
  std::uint32_t first_day_with_deliveries() const;
  void advance_marks(std::uint32_t wanted);
  void ask(keys::partition_number other);
  void take_answer(keys::partition_number other, const scan_response& response);
  void end_inquiry_if_complete();
  void erase_before(std::uint32_t day);

  keys::partition_number partition_;
  host_parts host_;
  delivery_marks written_;
  delivery_marks earlier_;  ///< committed before `marks_batch_`
  std::uint64_t marks_batch_ = 0;
  bool is_asked_ = false;
  std::optional<inquiry> inquiry_;
  std::uint32_t fruitless_inquiries_ = 0;
  steady_instant next_inquiry_;
  bool is_reading_ = false;
  std::uint64_t erasing_batch_ = 0;  ///< the latest batch that erases records
};

}  // namespace resalehub
