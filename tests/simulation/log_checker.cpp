#include "tests/simulation/log_checker.hpp"

#include <algorithm>
#include <utility>

#include "actors/runtime/stored_rows.hpp"
#include "base/encoding/message_pack.hpp"
#include "cluster/raft/raft_group.hpp"
#include "storage/big_endian.hpp"
#include "tests/simulation/stable_hash.hpp"

namespace resalehub::simulation {
namespace {

constexpr std::size_t version_bytes = 8;

std::string replica_of(machine_number machine, group_number group) {
  return "machine " + std::to_string(machine) + ", partition " + std::to_string(group);
}
std::string at_entry(machine_number machine, group_number group, std::uint64_t index) {
  return replica_of(machine, group) + ", entry " + std::to_string(index);
}

std::size_t majority_of(const membership& of) {
  const auto fewest =
      of.is_joint_consensus() ? std::min(of.voters.size(), of.outgoing.size()) : of.voters.size();
  return fewest / 2 + 1;
}

class watched_writer final : public inline_log_writer {
 public:
  watched_writer(log_checker& checker, machine_number machine,
                 std::unique_ptr<inline_log_writer> inner)
      : checker_(checker), machine_(machine), inner_(std::move(inner)) {}
  void submit(log_append append) override {
    checker_.appending(machine_, append);
    submitted_.push_back(append);
    inner_->submit(std::move(append));
  }
  bool run_once() override {
    const auto taken = std::exchange(submitted_, {});
    const bool did = inner_->run_once();  // throws when the disk fails
    for (const auto& append : taken) checker_.synced(machine_, append);
    return did;
  }
  bool idle() const override { return inner_->idle(); }
  const log_writer_metrics& metrics() const override { return inner_->metrics(); }

 private:
  log_checker& checker_;
  const machine_number machine_;
  std::unique_ptr<inline_log_writer> inner_;
  std::vector<log_append> submitted_;
};

class watched_applier final : public inline_applier {
 public:
  watched_applier(log_checker& checker, machine_number machine,
                  std::unique_ptr<inline_applier> inner)
      : checker_(checker), machine_(machine), inner_(std::move(inner)) {}
  void submit(committed_entries entries) override {
    checker_.applying(machine_, entries);
    inner_->submit(std::move(entries));
  }
  void submit(snapshot_chunk chunk) override {
    checker_.installing(machine_, chunk);
    inner_->submit(std::move(chunk));
  }
  void drop_partition(keys::partition_number partition) override {
    checker_.dropping(machine_, partition);
    inner_->drop_partition(partition);
  }
  void hurry(std::function<void()> then) override { inner_->hurry(std::move(then)); }
  void sync_now() override { inner_->sync_now(); }
  bool run_once() override { return inner_->run_once(); }
  bool idle() const override { return inner_->idle(); }
  bool has_urgent_work() const override { return inner_->has_urgent_work(); }

 private:
  log_checker& checker_;
  const machine_number machine_;
  std::unique_ptr<inline_applier> inner_;
};

}  // namespace

class log_checker::event_counter final : public write_visitor {
 public:
  explicit event_counter(version_table& versions) : versions_(versions) {}
  void put(family where, std::string_view key, std::string_view row) override {
    if (where != family::events) return;
    auto version = big_endian_at<std::uint64_t>(key, key.size() - version_bytes);
    if (version == first_row_version) version = decode_commits(key, row).back().version;
    key.remove_suffix(version_bytes);
    key.remove_prefix(sizeof(keys::partition_number));
    auto found = versions_.find(key);
    if (found == versions_.end()) found = versions_.emplace(key, 0).first;
    found->second = std::max(found->second, version);
  }
  void erase(family, std::string_view) override {}
  void erase_range(family, std::string_view, std::string_view) override {}

 private:
  version_table& versions_;
};

void log_checker::store(group_number group, replica& of, const log_entry& one) {
  stable_hash hash;
  hash.add(one.type);
  if (one.data) hash.add(*one.data);
  const entry made{one.term, hash.value(), carries_writes(one)};
  of.entries[one.index] = made;
  const auto [at, fresh] = hashes_.try_emplace({group, one.index, one.term}, made.hash);
  if (!fresh && at->second != made.hash)
    report_("R3", "different entries of term " + std::to_string(one.term) + " in partition " +
                      std::to_string(group) + ", index " + std::to_string(one.index));
}

void log_checker::opened(machine_number machine, group_number group, const stored_log& stored,
                         std::uint64_t applied) {
  auto& of = replicas_[{machine, group}];
  const auto where = replica_of(machine, group);
  check_nothing_lost(where, of, stored);
  if (stored.compacted_index > std::max<std::uint64_t>(applied, 1))
    report_("R8", where + ": the log starts after entry " + std::to_string(stored.compacted_index) +
                      ", but the state ends at " + std::to_string(applied));
  replica now;
  now.retired_up_to = std::max(of.retired_up_to, stored.retired_up_to);
  now.applied = applied;
  now.member = now.synced_member = stored.member;
  now.hard = now.synced_hard = stored.hard;
  for (const auto& one : stored.entries) {
    store(group, now, one);
    add_holder(machine, group, one);
    now.synced_terms[one.index] = one.term;
  }
  of = std::move(now);
}

void log_checker::replaced(machine_number machine) {
  std::erase_if(replicas_, [&](const auto& one) { return one.first.first == machine; });
}

/// The log may also contain entries that were written but never reported as synced. They may
/// replace synced ones of an older term.
void log_checker::check_nothing_lost(const std::string& where, const replica& before,
                                     const stored_log& stored) {
  if (before.synced_member != stored.member || stored.member == 0) return;
  const auto& hard = before.synced_hard;
  if (stored.hard.term < hard.term)
    report_("R1", where + ": term " + std::to_string(hard.term) + " was synced and is lost");
  if (stored.hard.term == hard.term && hard.vote != 0 && stored.hard.vote != hard.vote)
    report_("R1", where + ": a vote in term " + std::to_string(hard.term) + " is lost");
  for (const auto& [index, term] : before.synced_terms) {
    if (index <= stored.compacted_index) continue;
    const auto last = stored.compacted_index + stored.entries.size();
    const auto there = std::min(index, last) - stored.compacted_index;
    const auto found = there == 0 ? 0 : stored.entries[there - 1].term;
    if (found > term || (found == term && index <= last)) continue;
    return report_("R1", where + ": entry " + std::to_string(index) + " of term " +
                             std::to_string(term) + " was synced and is lost");
  }
}

void log_checker::check_vote(const std::string& where, replica& of, const hard_state& hard) {
  if (hard.term < of.hard.term)
    report_("R2", where + " changes from term " + std::to_string(of.hard.term) + " back to " +
                      std::to_string(hard.term));
  if (hard.term == of.hard.term && of.hard.vote != 0 && hard.vote != of.hard.vote)
    report_("R2", where + " votes twice in term " + std::to_string(hard.term));
  of.hard = hard;
}

void log_checker::add_holder(machine_number machine, group_number group, const log_entry& one) {
  const position where{group, one.index};
  if (!applied_entries_.contains(where)) holders_[where][one.term].add(machine);
}

void log_checker::synced(machine_number machine, const log_append& append) {
  auto& of = replicas_[{machine, append.group}];
  auto& terms = of.synced_terms;
  if (append.reset) {
    terms.clear();
    of.synced_member = append.reset->member;
    of.synced_hard = append.reset->hard;
  }
  if (append.hard) of.synced_hard = *append.hard;
  if (append.entries.empty()) return;
  terms.erase(terms.lower_bound(append.entries.front().index), terms.end());
  for (const auto& one : append.entries) {
    terms[one.index] = one.term;
    add_holder(machine, append.group, one);
  }
}

void log_checker::appending(machine_number machine, const log_append& append) {
  auto& of = replicas_[{machine, append.group}];
  const auto where = replica_of(machine, append.group);
  if (append.reset) {
    const auto& reset = *append.reset;
    of.entries.clear();
    if (reset.member != 0 && reset.member <= of.retired_up_to)
      report_("R9", where + ": retired member " + std::to_string(reset.member) + " returns");
    of.retired_up_to = std::max(of.retired_up_to, reset.retired_up_to);
    if (std::exchange(of.member, reset.member) != reset.member) of.hard = {};
    check_vote(where, of, reset.hard);
  }
  if (append.hard) check_vote(where, of, *append.hard);
  if (append.entries.empty()) return;
  of.entries.erase(of.entries.lower_bound(append.entries.front().index), of.entries.end());
  for (const auto& one : append.entries) store(append.group, of, one);
}

void log_checker::applying(machine_number machine, const committed_entries& entries) {
  auto& of = replicas_[{machine, entries.partition}];
  if (entries.index <= of.applied && of.applied > 1)
    report_("R6", at_entry(machine, entries.partition, entries.index) + " is applied after entry " +
                      std::to_string(of.applied));
  if (entries.members) {
    stored_membership changed;
    check(unpack(*entries.members, changed), "stored members can be read");
    members_[entries.partition][changed.index] = changed.members;
  }
  count_events(entries.lists);
  auto expected = of.applied;
  std::size_t lists = 0;
  std::size_t fresh_lists = 0;
  for (auto at = of.entries.upper_bound(of.applied);
       at != of.entries.end() && at->first <= entries.index; ++at) {
    ++entries_applied_;
    expected += at->first == expected + 1;
    lists += at->second.writes;
    const auto [found, fresh] =
        applied_entries_.try_emplace({entries.partition, at->first}, at->second);
    fresh_lists += fresh && at->second.writes;
    if (fresh && !is_on_majority(entries.partition, at->first, at->second.term))
      report_("R7", at_entry(machine, entries.partition, at->first) +
                        " is applied, but not synced on a majority");
    if (!fresh && found->second != at->second)
      report_("R4", at_entry(machine, entries.partition, at->first) + " has term " +
                        std::to_string(at->second.term) + ", but on another node term " +
                        std::to_string(found->second.term));
  }
  const bool skips = expected != entries.index || lists != entries.lists.size();
  if (skips && entries.index > 1)
    report_("R5", at_entry(machine, entries.partition, of.applied + 1) +
                      ": not all entries up to " + std::to_string(entries.index) + " are applied");
  of.applied = entries.index;
  if (!skips) add_to_history(std::span{entries.lists}.last(fresh_lists));
}

void log_checker::add_to_history(std::span<const write_lists::value_type> lists) {
  for (const auto& list : lists)
    check(visit(*list, deliveries_), "a committed write list can be read");
  history_.insert(history_.end(), lists.begin(), lists.end());
  if (!deliveries_.violation().empty()) report_("D1", deliveries_.violation());
}

void log_checker::start_again(const write_lists& restored) {
  applied_entries_.clear();
  holders_.clear();
  members_.clear();
  hashes_.clear();
  versions_.clear();
  deliveries_.clear();
  history_.clear();
  count_events(restored);
  add_to_history(restored);
}

void log_checker::count_events(const write_lists& lists) {
  event_counter counter(versions_);
  for (const auto& list : lists) check(visit(*list, counter), "a committed write list can be read");
}

std::uint64_t log_checker::committed_version(const entity_id& of) const {
  auto key = keys::event_key(0, of, 0).substr(sizeof(keys::partition_number));
  key.erase(key.size() - version_bytes);
  const auto found = versions_.find(key);
  return found == versions_.end() ? 0 : found->second;
}

/// Accepts a majority of the members at this entry or of the members before: the entry may have
/// been committed under either.
bool log_checker::is_on_majority(group_number group, std::uint64_t index, std::uint64_t term) {
  const auto held = holders_.extract(position{group, index});
  const auto& configurations = members_[group];
  auto newest = configurations.upper_bound(index);
  if (newest == configurations.begin()) return true;
  const auto& members = (--newest)->second;
  while (newest != configurations.begin() && newest->second == members) --newest;
  const auto needed = std::min(majority_of(members), majority_of(newest->second));
  if (held.empty()) return false;
  const auto at = held.mapped().find(term);
  return at != held.mapped().end() && at->second.count() >= needed;
}

void log_checker::installing(machine_number machine, const snapshot_chunk& chunk) {
  auto& of = replicas_[{machine, chunk.partition}];
  if (chunk.as_of.index <= of.applied)
    report_("R6", at_entry(machine, chunk.partition, chunk.as_of.index) +
                      " comes with a snapshot, but is not newer than applied entry " +
                      std::to_string(of.applied));
  if (chunk.last != 0) of.applied = chunk.as_of.index;
}

void log_checker::dropping(machine_number machine, group_number group) {
  auto& of = replicas_[{machine, group}];
  if (of.synced_member != 0)
    report_("R8", replica_of(machine, group) + ": the state is deleted before the log");
  of.applied = 0;
}

std::unique_ptr<inline_log_writer> log_checker::watched(machine_number machine,
                                                        std::unique_ptr<inline_log_writer> inner) {
  return std::make_unique<watched_writer>(*this, machine, std::move(inner));
}

std::unique_ptr<inline_applier> log_checker::watched(machine_number machine,
                                                     std::unique_ptr<inline_applier> inner) {
  return std::make_unique<watched_applier>(*this, machine, std::move(inner));
}

}  // namespace resalehub::simulation
