#include <algorithm>
#include <catch2/catch.hpp>
#include <map>
#include <random>

#include "storage/applier.hpp"
#include "storage/log_writer.hpp"
#include "tests/storage/store_samples.hpp"

// The log writer and the applier of a node with four groups run in random order on a disk that
// crashes. After each crash the stores are compared with a model in plain maps.

using namespace resalehub;
using namespace resalehub::samples;

namespace {

constexpr group_number groups = 4;

/// A partition's contents as plain maps.
class plain_state : public write_visitor {
 public:
  void put(family column_family, std::string_view key, std::string_view value) override {
    of(column_family)[std::string(key)] = value;
  }
  void erase(family column_family, std::string_view key) override {
    of(column_family).erase(std::string(key));
  }
  void erase_range(family column_family, std::string_view from, std::string_view to) override {
    auto& rows = of(column_family);
    rows.erase(rows.lower_bound(std::string(from)), rows.lower_bound(std::string(to)));
  }
  row_list rows(family column_family) const {
    const auto& found = contents_[static_cast<int>(column_family)];
    return {found.begin(), found.end()};
  }

 private:
  std::map<std::string, std::string>& of(family column_family) {
    return contents_[static_cast<int>(column_family)];
  }
  std::map<std::string, std::string> contents_[family_count];
};

struct model_entry {
  std::uint64_t term = 0;
  std::shared_ptr<const std::string> list;
};

struct model_group {
  std::vector<model_entry> entries;  ///< the whole log from index 1 on, without compaction
  std::uint64_t term = 1;
  std::uint64_t acknowledged = 0;
  std::uint64_t submitted = 0;  ///< committed and submitted to the applier: these never change
  std::uint64_t applied = 0;
  std::uint64_t state_synced = 0;
  std::uint64_t compacted = 0;  ///< requested from the log writer
};

class driven_node {
 public:
  driven_node(std::uint64_t seed, unsigned steps_per_crash)
      : draw_(seed),
        steps_per_crash_(steps_per_crash),
        disk_(crash_test_env::make()),
        is_encrypted_(seed % 3 == 0) {
    boot();
  }

  void step() {
    if (draw_() % steps_per_crash_ == 0)
      return restart(draw_() % 4 == 0 ? disk_->after_kill() : disk_->after_crash(draw_()));
    const auto choice = draw_() % 95;
    const auto group = static_cast<group_number>(draw_() % groups);
    if (choice < 40) append(group);
    else if (choice < 60) writer_->run_once();
    else if (choice < 75) submit(group);
    else if (choice < 88) applier_->run_once();
    else if (choice < 91) applier_->sync_now();
    else compact(group);
  }
  std::uint64_t files_reused() const { return files_reused_; }
  int crashes() const { return crashes_; }

 private:
  void append(group_number number) {
    auto& group = model_[number];
    // Sometimes a new leader replaces the entries that are not committed.
    if (draw_() % 8 == 0 && group.entries.size() > group.submitted) {
      group.entries.resize(group.submitted + draw_() % (group.entries.size() - group.submitted));
      ++group.term;
    }
    std::vector<log_entry> list;
    for (auto count = 1 + draw_() % 4; count > 0; --count) {
      group.entries.push_back({group.term, shared(random_writes(draw_, number).take())});
      list.push_back(
          {.index = group.entries.size(), .term = group.term, .data = group.entries.back().list});
    }
    // Replaced entries are no longer acknowledged.
    group.acknowledged = std::min(group.acknowledged, list.front().index - 1);
    const auto ready = list.back().index;
    auto append = entries(number, ready, std::move(list));
    append.hard = hard_state{group.term, 1, group.submitted};
    writer_->submit(std::move(append));
  }

  void submit(group_number number) {
    auto& group = model_[number];
    if (group.acknowledged <= group.submitted) return;
    const auto to = group.submitted + 1 + draw_() % (group.acknowledged - group.submitted);
    submit_until(number, to);
  }

  void submit_until(group_number number, std::uint64_t to) {
    auto& group = model_[number];
    committed_entries entries{number, to, group.entries[to - 1].term, {}};
    for (auto index = group.submitted + 1; index <= to; ++index)
      entries.lists.push_back(group.entries[index - 1].list);
    group.submitted = to;
    applier_->submit(std::move(entries));
  }

  void compact(group_number number) {
    auto& group = model_[number];
    if (group.state_synced <= group.compacted) return;
    group.compacted += 1 + draw_() % (group.state_synced - group.compacted);
    writer_->submit(
        samples::compaction(number, group.compacted, group.entries[group.compacted - 1].term));
  }

  // -- crashes ------------------------------------------------------------------------------------

  void boot() {
    auto log = log_store::open(on(*disk_, "/log"));
    if (!log) FAIL(log.problem().detail);
    auto state = state_store::open(on(*disk_, "/state"));
    if (!state) FAIL(state.problem().detail);
    log_ = std::move(log).value();
    state_ = std::move(state).value();
    writer_ = make_inline_log_writer(*log_, [this](std::vector<durable_append_notice> appends) {
      for (const auto& append : appends) durable(model_[append.group], append.ready);
    });
    applier_ = make_inline_applier(*state_, 4000, [this](std::vector<applied_notice> notices) {
      for (const auto& notice : notices) {
        auto& group = model_[notice.partition];
        (notice.state_synced ? group.state_synced : group.applied) = notice.index;
      }
      if (!notices.empty() && !notices[0].state_synced)
        states_after_rounds_.push_back(applied_now());
    });
    states_after_rounds_ = {applied_now()};
  }

  /// The number of an append is the index of its last entry, which may have been replaced since.
  static void durable(model_group& group, std::uint64_t last) {
    group.acknowledged = std::min<std::uint64_t>(last, group.entries.size());
  }

  std::vector<std::uint64_t> applied_now() const {
    std::vector<std::uint64_t> now;
    for (group_number number = 0; number < groups; ++number)
      now.push_back(state_->applied(number).index);
    return now;
  }

  void restart(std::unique_ptr<crash_test_env> next) {
    ++crashes_;
    files_reused_ += disk_->files_reused();
    const auto expected_states = states_after_rounds_;
    // Drops the appends that were queued but not written.
    writer_.reset();
    applier_.reset();
    const auto last_written = written_lists();
    log_.reset();
    state_.reset();
    disk_ = std::move(next);
    if (is_encrypted_)
      disk_->encrypt_with(std::to_string(crashes_ % 2), std::to_string(1 - crashes_ % 2));
    boot();
    CHECK(std::find(expected_states.begin(), expected_states.end(), applied_now()) !=
          expected_states.end());
    for (group_number number = 0; number < groups; ++number) {
      compare_log(number, last_written[number]);
      compare_state(number);
      replay(number);
    }
    applier_->run_once();
    for (group_number number = 0; number < groups; ++number) compare_state(number);
  }

  std::vector<stored_log> written_lists() const {
    std::vector<stored_log> logs;
    for (group_number number = 0; number < groups; ++number) logs.push_back(log_->load(number));
    return logs;
  }

  /// Every written append was synced and acknowledged, so only compactions may be missing.
  void compare_log(group_number number, const stored_log& before) {
    auto& group = model_[number];
    const auto found = log_->load(number);
    CHECK(found.compacted_index <= group.state_synced);
    CHECK(found.compacted_index <= state_->applied(number).index);
    CHECK(found.compacted_index <= before.compacted_index);
    CHECK(found.hard.term == before.hard.term);
    const auto last = found.compacted_index + found.entries.size();
    CHECK(last == before.compacted_index + before.entries.size());
    CHECK(last >= group.submitted);
    for (const auto& entry : before.entries) {
      const auto& kept = found.entries[entry.index - found.compacted_index - 1];
      CHECK((kept.index == entry.index && kept.term == entry.term && *kept.data == *entry.data));
    }
    for (const auto& entry : found.entries)
      if (entry.index <= group.submitted)
        CHECK(*entry.data == *group.entries[entry.index - 1].list);
    adopt(group, found);
  }

  /// Removes entries from the model that were queued but never written.
  static void adopt(model_group& group, const stored_log& found) {
    group.entries.resize(found.compacted_index);
    for (const auto& entry : found.entries) group.entries.push_back({entry.term, entry.data});
    group.acknowledged = group.entries.size();
    group.term = std::max(group.term, found.hard.term) + 1;
    group.compacted = found.compacted_index;
  }

  void compare_state(group_number number) {
    auto& group = model_[number];
    const auto position = state_->applied(number);
    CHECK(position.index >= group.state_synced);
    REQUIRE(position.index <= group.entries.size());
    plain_state expected;
    for (std::uint64_t index = 1; index <= position.index; ++index)
      REQUIRE(visit(*group.entries[index - 1].list, expected));
    if (position.index > 0) CHECK(position.term == group.entries[position.index - 1].term);
    const auto prefix = keys::partition_prefix(number);
    for (int i = 0; i < family_count; ++i) {
      const auto column_family = static_cast<family>(i);
      auto rows_expected = expected.rows(column_family);
      CHECK(rows(*state_, {column_family, prefix, keys::prefix_end_key(prefix)}) == rows_expected);
      for (const auto& [key, value] : rows_expected)
        CHECK(state_->get(column_family, key) == value);
      std::reverse(rows_expected.begin(), rows_expected.end());
      CHECK(rows(*state_, {column_family, prefix, keys::prefix_end_key(prefix),
                           state_store::scan_order::descending}) == rows_expected);
    }
  }

  /// Applies the entries that the log has and the state lost.
  void replay(group_number number) {
    auto& group = model_[number];
    const auto committed = group.submitted;
    group.submitted = group.applied = group.state_synced = state_->applied(number).index;
    if (committed > group.submitted) submit_until(number, committed);
  }

  std::mt19937_64 draw_;
  const unsigned steps_per_crash_;
  std::unique_ptr<crash_test_env> disk_;
  const bool is_encrypted_;  ///< from the first crash on, and with the other of two keys after each
  std::unique_ptr<log_store> log_;
  std::unique_ptr<state_store> state_;
  std::unique_ptr<inline_log_writer> writer_;
  std::unique_ptr<inline_applier> applier_;
  model_group model_[groups];
  std::vector<std::vector<std::uint64_t>>
      states_after_rounds_;  ///< applied indexes after each round, by group
  std::uint64_t files_reused_ = 0;
  int crashes_ = 0;
};

}  // namespace

TEST_CASE("after any crash the log has every acknowledged entry and the state is a prefix",
          "[crash]") {
  std::uint64_t files_reused = 0;
  int crashes = 0;
  const auto drive = [&](std::uint64_t seed, unsigned steps_per_crash, int steps) {
    INFO("seed " << seed);
    driven_node node(seed, steps_per_crash);
    for (int i = 0; i < steps; ++i) node.step();
    files_reused += node.files_reused();
    crashes += node.crashes();
  };
  for (std::uint64_t seed = 1; seed <= 6; ++seed) drive(seed, 20, 400);
  // Fewer crashes, so that buffers are flushed and write-ahead files recycled in between.
  for (std::uint64_t seed = 7; seed <= 12; ++seed) drive(seed, 500, 2500);
  CHECK(crashes > 100);
  CHECK(files_reused > 0);
}
