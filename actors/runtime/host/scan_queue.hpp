#pragma once
/// The linearizable scans of one partition. Each scan waits until everything committed before it is
/// applied to the state store, and until it is proved that this node still leads the partition.
/// Part of the entity host, on the partition's actor.

#include <cstdint>
#include <map>

#include "actors/runtime/host_ports.hpp"
#include "storage/background_reads.hpp"

namespace resalehub {

class scan_queue {
 public:
  scan_queue(keys::partition_number partition, const host_ports& ports, background_reads& reads)
      : partition_(partition), ports_(ports), reads_(reads) {}

  /// Adds a scan that waits until the log is applied up to `committed_index`. Returns the number to
  /// pass to `mark_leadership_proved`.
  std::uint64_t add(scan request, std::uint64_t committed_index, slot_range slots);
  /// Records that Raft has confirmed this node's leadership for the scan with this number. Ignores
  /// numbers that belong to no scan.
  void mark_leadership_proved(std::uint64_t number);
  /// Starts to read the rows of all scans that need not wait any longer, and then responds to them.
  void serve_ready_scans(std::uint64_t applied_index);
  /// Call this when the reads are cancelled.
  void refuse_all(const problem& why);
  /// Until then, an audit calls no timer overdue, because the host is holding timers back.
  void excuse_timers_until(steady_instant end) { timers_excused_until_ = end; }
  bool has_scans_of(slot_range slots) const;
  static bool reads_only_its_index(const scan& request);
  /// Returns the highest log index that a scan has needed.
  std::uint64_t awaited_index() const { return awaited_index_; }
  std::size_t size() const { return scans_.size(); }

 private:
  struct waiting_scan {
    scan request;
    std::uint64_t index;
    slot_range slots;  ///< the scan skips the rows of other slots
    bool leadership_confirmed = false;
    bool is_reading = false;
  };
  void read_rows_and_respond(std::uint64_t number, const scan& request, slot_range slots);

  keys::partition_number partition_;
  const host_ports& ports_;
  background_reads& reads_;
  std::map<std::uint64_t, waiting_scan> scans_;
  std::uint64_t awaited_index_ = 0;
  steady_instant timers_excused_until_ = {};
  /// Scans are numbered from 2^63 and requests from 1, because the leadership is proved for both in
  /// one list of numbers.
  std::uint64_t next_number_ = std::uint64_t{1} << 63;
};

}  // namespace resalehub
