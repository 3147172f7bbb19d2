// The faults of `simulated_cluster` in which a disk returns other data than it has synced. Each is
// left out if the machine has the last copy of something.

#include "tests/simulation/simulated_cluster.hpp"

namespace resalehub::simulation {

void simulated_cluster::schedule_rollback(simulated_machine& of, virtual_ns delay) {
  if (!is_up(of.number) || !can_lose(of)) return;
  time_.after(delay, [this, &of, disk = std::shared_ptr{of.disk->after_kill()},
                      earlier = of.persisted, disks = of.disks] {
    if (!is_up(of.number) || !can_lose(of) || of.disks != disks || of.persisted.is_damaged) return;
    const auto lost = std::make_shared<std::vector<stored_log>>();
    const bool is_read = of.running->use_stores([&] {
      for (group_number p = 0; p < partition_count(); ++p)
        lost->push_back(of.running->log().load(p));
    });
    if (!is_read) return restart_if_failed(of);
    crash(of);
    note(of.number, "rolled back");
    ++counts_["disks rolled back"];
    of.disk = disk->after_kill();
    of.disk->set_capacity(0);
    of.persisted.known = earlier.known;
    log_checker_.replaced(of.number);
    of.absent = true;
    start_when_overtaken(of, lost);
  });
}

/// Raft cannot keep an entry whose other holder is away while this node forms a majority with a
/// third. So the node returns when the other voters have passed what it has forgotten.
void simulated_cluster::start_when_overtaken(simulated_machine& of,
                                             std::shared_ptr<const std::vector<stored_log>> lost) {
  const auto has_passed = [&](simulated_machine& other, group_number p) {
    const auto& log = lost->at(p);
    const auto known = members_of(p);
    if (&other == &of || log.member == 0) return true;
    if (known && std::ranges::count(known->members.voters, other.persisted.node, node_of) == 0)
      return true;
    if (!is_up(other.number)) return false;
    const auto at = other.running->state().applied(p);
    const auto last_term = log.entries.empty() ? log.compacted_term : log.entries.back().term;
    const bool has_voted = log.hard.vote != 0 && log.hard.vote != log.member;
    return std::pair{at.term, at.index} >=
               std::pair{last_term, log.compacted_index + log.entries.size()} &&
           (!has_voted || at.term >= log.hard.term);
  };
  for (std::size_t p = 0; p < lost->size(); ++p)
    for (const auto& other : machines_)
      if (!has_passed(*other, static_cast<group_number>(p)))
        return time_.after(50 * millisecond_ns,
                           [this, &of, lost] { start_when_overtaken(of, lost); });
  of.absent = false;
  start(of);
}

void simulated_cluster::damage_table(simulated_machine& of, std::uint64_t choice) {
  if (!is_up(of.number) || !can_lose(of)) return;
  const bool is_flushed = of.running->use_stores([&] {
    (void)of.running->state().try_start_purge();
    of.disk->run_background();
  });
  if (!is_flushed) return restart_if_failed(of);
  auto files = of.running->state().table_files();
  std::ranges::copy(of.running->log().table_files(), std::back_inserter(files));
  if (files.empty()) return;
  const auto& file = files[choice % files.size()];
  // The start of an encrypted file names its key, and the end of a table has unused bytes.
  constexpr std::uint64_t margin = 64;
  of.disk->flip_bytes(file.path, margin + choice / files.size() % (file.bytes - 3 * margin), 16);
  of.has_damaged_table = true;
  ++counts_["tables damaged"];
}

}  // namespace resalehub::simulation
