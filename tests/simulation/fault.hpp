#pragma once
/// The faults of a simulated run as plain values: what fails, on which machines, when, for how long
/// and how badly. fault_schedule.hpp draws them from a seed; a failure's report and regressions.txt
/// hold them as text. Any thread.

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tests/simulation/machine.hpp"

namespace resalehub::simulation {

/// The comments say in brackets what `fault::strength` means; without brackets it is not used. "One
/// of them" means that the strength picks one.
enum class fault_kind : std::uint8_t {
  // Connections between `machines` and `others`, in both directions if nothing else is said.
  slow_link,      ///< limited bandwidth [bytes per second]
  delay_spike,    ///< added latency [microseconds per message]
  one_way_block,  ///< no bytes arrive from `machines` at `others`
  partition,      ///< no bytes arrive in either direction
  reset,          ///< connections close at once; messages in flight are lost
  message_loss,   ///< a lost message closes its connection [messages per million]
  silent_loss,    ///< after a lost message nothing arrives until a timeout [per million]
  duplication,    ///< messages arrive again after a reconnect [messages per million]
  late_delivery,  ///< messages in flight at a disconnect arrive after a reconnect [per million]
  corruption,     ///< a byte of a message changes [messages per million]
  // The disks of `machines`.
  write_failure,  ///< one write fails [number of writes that succeed before]
  sync_failure,   ///< one sync fails [number of syncs that succeed before]
  stalled_disk,   ///< writes and syncs take until the end of the fault
  full_disk,      ///< [0: writes fail for lack of space; 1 to 3: a disk_space_level is set]
  flipped_bit,    ///< a bit of a stored block changes [one of them]
  // The wall clocks of `machines`.
  clock_jump,    ///< jumps back at the end if there is a duration [milliseconds, may be negative]
  clock_drift,   ///< the monotonic clock drifts, too [parts per million, may be negative]
  clock_freeze,  ///< the wall clock stops
  // The processes on `machines`.
  pause,       ///< the process is suspended, then continues
  crash,       ///< the process dies, unsynced data is lost, and it starts again at the end
  crash_loop,  ///< it crashes and restarts repeatedly until the end [number of crashes]
  crash_all,   ///< all of `machines` crash within [milliseconds] and start again at the end
  replace,     ///< the process dies and its disk is lost; a new, empty node starts at the end
  // The actors on `machines`.
  actor_kill,   ///< an actor is killed [one of them]
  actor_throw,  ///< an actor's handler throws [one of them]
  actor_stall,  ///< an actor handles no messages until the end [one of them]
  /// All clocks advance by days. Meanwhile `machines` are cut off from `others`, or stopped if
  /// `others` is empty [days]
  days_pass,
  // No seed draws these faults of disks; the workload "bad_disk" schedules them.
  rolled_back_disk,  ///< at the end the process dies, and gets the disk of the fault's start back
  damaged_table,     ///< 16 bytes of a table file change [one of them]
  // Only the mode with lasting faults draws these (majority_progress.hpp).
  slow_disk,      ///< each write to the log takes longer [milliseconds]
  flapping_link,  ///< a partition in two fifths of the time [milliseconds of each silence]
  stutter,        ///< a pause in nine tenths of the time [milliseconds of each pause]
};
/// The number of kinds that seeds draw.
inline constexpr std::size_t fault_kinds = 27;

/// Groups of fault kinds. Each seed switches each group on or off.
enum class fault_class : std::uint8_t {
  links_slow,
  links_cut,
  links_broken,
  links_garbled,
  disks_failing,
  disks_stalled,
  disks_full,
  disks_rotten,
  clocks,
  pauses,
  crashes,
  replacements,
  actors,
  days,
};
inline constexpr std::size_t fault_classes = 14;

std::string_view name_of(fault_kind kind);
std::string_view name_of(fault_class which);
std::optional<fault_kind> kind_named(std::string_view name);
std::optional<fault_class> class_named(std::string_view name);
fault_class class_of(fault_kind kind);

struct fault {
  std::int64_t at_ms = 0;
  fault_kind kind = fault_kind::crash;
  machine_set machines;
  machine_set others = {};
  std::int64_t duration_ms = 0;  ///< 0 for faults that happen in an instant
  std::int64_t strength = 0;

  std::int64_t end_ms() const { return at_ms + duration_ms; }
  friend bool operator==(const fault&, const fault&) = default;
};

using schedule = std::vector<fault>;

/// For example "12345 ms: partition of 1,2 toward 3 for 4000 ms, strength 0".
std::string to_text(const fault& one);
/// Returns nothing if the line is not a fault in exactly this form.
std::optional<fault> fault_from_text(std::string_view line);

}  // namespace resalehub::simulation
