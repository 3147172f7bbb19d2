#include "cluster/raft/raft_group.hpp"

#include <algorithm>
#include <bit>
#include <cstring>
#include <deque>
#include <utility>

#include "base/check.hpp"
#include "rust/raft.h"

namespace resalehub {
namespace {

/// Limit on the bytes of log entries in one message to a member.
constexpr std::uint64_t message_bytes_max = 1u << 20;
/// A leader sends at most this many messages with entries to a member before the first is
/// acknowledged.
constexpr std::uint64_t inflight_messages_max = 256;

// -- encoding ------------------------------------------------------------------------------------

// The byte layouts are documented in rust/raft.h.

static_assert(std::endian::native == std::endian::little,
              "integers are copied as they are in memory");

class raft_ffi_writer {
 public:
  template <class T>
  raft_ffi_writer& put(T value) {
    bytes_.append(reinterpret_cast<const char*>(&value), sizeof value);
    return *this;
  }
  raft_ffi_writer& put_count(std::size_t count) {
    check(count <= UINT32_MAX, "a count of the raft interface fits 32 bits");
    return put(static_cast<std::uint32_t>(count));
  }
  raft_ffi_writer& put_length_prefixed(std::string_view value) {
    put_count(value.size());
    bytes_.append(value);
    return *this;
  }
  const std::string& bytes() const { return bytes_; }

 private:
  std::string bytes_;
};

class raft_ffi_reader {
 public:
  raft_ffi_reader(const std::uint8_t* bytes, std::size_t size)
      : rest_(reinterpret_cast<const char*>(bytes), size) {}

  template <class T>
  T take() {
    T value;
    std::memcpy(&value, take_bytes(sizeof value).data(), sizeof value);
    return value;
  }
  std::string_view take_length_prefixed() { return take_bytes(take<std::uint32_t>()); }

 private:
  std::string_view take_bytes(std::size_t size) {
    check(size <= rest_.size(), "the raft interface returned fewer bytes than its layout needs");
    const auto taken = rest_.substr(0, size);
    rest_.remove_prefix(size);
    return taken;
  }

  std::string_view rest_;
};

const std::uint8_t* as_bytes(std::string_view text) {
  return reinterpret_cast<const std::uint8_t*>(text.data());
}

void encode_ffi_membership(raft_ffi_writer& into, const membership& members) {
  for (const auto* list : {&members.voters, &members.learners, &members.outgoing}) {
    into.put_count(list->size());
    for (const auto member : *list) into.put(member);
  }
}

membership decode_ffi_membership(raft_ffi_reader& from) {
  membership members;
  for (auto* list : {&members.voters, &members.learners, &members.outgoing}) {
    list->resize(from.take<std::uint32_t>());
    for (auto& member : *list) member = from.take<member_number>();
  }
  return members;
}

std::string encode_start_arguments(const raft_group_options& options, const stored_log& stored,
                                   std::uint64_t applied) {
  raft_ffi_writer into;
  into.put(options.member)
      .put(static_cast<std::uint64_t>(options.timing.election_ticks))
      .put(static_cast<std::uint64_t>(options.timing.heartbeat_ticks))
      .put(message_bytes_max)
      .put(inflight_messages_max)
      .put(applied)
      .put(stored.hard.term)
      .put(stored.hard.vote)
      .put(stored.hard.commit)
      .put(stored.compacted_index)
      .put(stored.compacted_term);
  encode_ffi_membership(into, options.members);
  into.put_count(stored.entries.size());
  for (const auto& entry : stored.entries)
    into.put(entry.term)
        .put(entry.type)
        .put_length_prefixed(entry.data ? *entry.data : std::string_view());
  return into.bytes();
}

// -- the group -----------------------------------------------------------------------------------

struct raft_rs_handle_deleter {
  void operator()(resalehub_raft_group* core) const { resalehub_raft_free(core); }
};
using raft_rs_handle = std::unique_ptr<resalehub_raft_group, raft_rs_handle_deleter>;

std::string raft_failure_text(const resalehub_raft_group* core) {
  std::size_t size = 0;
  const auto* text = resalehub_raft_failure(core, &size);
  return {reinterpret_cast<const char*>(text), size};
}

class raft_rs_group final : public raft_group {
 public:
  raft_rs_group(raft_rs_handle core, const raft_group_options& options)
      : core_(std::move(core)),
        election_ticks_(options.timing.election_ticks),
        uncommitted_bytes_max_(options.uncommitted_bytes_max) {
    // Set a default election timeout, which holds until the caller sets a value. It differs between
    // the members of a group and between the groups of a node, so that their elections do not start
    // at the same time.
    set_election_ticks(election_ticks_ +
                       static_cast<int>((options.member + options.group) % election_ticks_));
  }

  /// Keeps the stored entries that are not applied yet in memory, because raft-rs reports committed
  /// entries only by their indexes.
  void restore_unapplied_entries(const stored_log& stored, std::uint64_t applied) {
    for (auto entry : stored.entries) {
      if (entry.index <= applied) continue;
      if (!entry.data) entry.data = std::make_shared<const std::string>();
      track_uncommitted(entry);
    }
  }

  void tick() override { resalehub_raft_tick(core_.get()); }
  void tick_heartbeats() override { resalehub_raft_tick_heartbeats(core_.get()); }
  void step_down() override { resalehub_raft_step_down(core_.get()); }
  void campaign() override { resalehub_raft_campaign(core_.get()); }
  void announce_commit() override { resalehub_raft_announce_commit(core_.get()); }
  raft_finding step(std::string_view message) override {
    return raft_finding{resalehub_raft_step(core_.get(), as_bytes(message), message.size())};
  }
  void forget_progress(member_number member) override {
    resalehub_raft_forget_progress(core_.get(), member);
  }

  std::optional<std::uint64_t> propose(std::string_view data) override {
    const auto waiting = uncommitted_bytes_ + proposed_bytes_;
    if (waiting > 0 && waiting + data.size() > uncommitted_bytes_max_) return std::nullopt;
    const auto index = resalehub_raft_propose(core_.get(), as_bytes(data), data.size());
    if (index == 0) return std::nullopt;
    proposed_bytes_ += data.size();
    return index;
  }

  bool change_members(const membership& wanted) override {
    raft_ffi_writer into;
    encode_ffi_membership(into, wanted);
    const auto& bytes = into.bytes();
    return resalehub_raft_change_members(core_.get(), as_bytes(bytes), bytes.size()) != 0;
  }
  void transfer_leadership(member_number to) override {
    resalehub_raft_transfer_leadership(core_.get(), to);
  }
  void report_snapshot(member_number to, snapshot_outcome outcome) override {
    resalehub_raft_report_snapshot(core_.get(), to, outcome == snapshot_outcome::arrived ? 1 : 0);
  }
  void report_unreachable(member_number member) override {
    resalehub_raft_report_unreachable(core_.get(), member);
  }

  bool read_index(std::uint64_t context) override {
    return resalehub_raft_read_index(core_.get(), context) != 0;
  }
  void set_election_ticks(int ticks) override {
    const auto within = std::clamp(ticks, election_ticks_, 2 * election_ticks_ - 1);
    resalehub_raft_set_election_ticks(core_.get(), static_cast<std::uint64_t>(within));
  }

  void set_silent_ticks(int ticks) override {
    resalehub_raft_set_silent_ticks(core_.get(), static_cast<std::uint64_t>(ticks));
  }

  bool has_ready() override { return resalehub_raft_has_ready(core_.get()) != 0; }

  raft_ready take_ready() override {
    raft_ready ready;
    std::size_t size = 0;
    const auto* bytes = resalehub_raft_take_ready(core_.get(), &size);
    if (size == 0) return ready;
    proposed_bytes_ = 0;
    raft_ffi_reader from(bytes, size);
    decode_ready_state(from, ready);
    const auto committed_first = from.take<std::uint64_t>();
    const auto committed_count = from.take<std::uint64_t>();
    decode_ready_entries(from, ready);
    take_committed(committed_first, committed_count, ready.committed);
    decode_ready_messages(from, ready);
    decode_read_confirmations(from, ready);
    if (from.take<std::uint8_t>() != 0) ready.members = decode_ffi_membership(from);
    ready.need_snapshot.resize(from.take<std::uint32_t>());
    for (auto& member : ready.need_snapshot) member = from.take<member_number>();
    return ready;
  }

  raft_ready confirm_persisted(std::uint64_t number) override {
    resalehub_raft_persisted(core_.get(), number);
    return take_ready();
  }
  void confirm_applied(std::uint64_t index) override { resalehub_raft_applied(core_.get(), index); }
  bool compact(std::uint64_t index) override {
    return resalehub_raft_compact(core_.get(), index) != 0;
  }

  bool is_leader() const override { return resalehub_raft_is_leader(core_.get()) != 0; }
  std::uint64_t term() const override { return resalehub_raft_term(core_.get()); }
  std::uint64_t term_of(std::uint64_t index) const override {
    return resalehub_raft_term_of(core_.get(), index);
  }
  bool is_transferring_leadership() const override {
    return resalehub_raft_is_transferring_leadership(core_.get()) != 0;
  }
  std::uint64_t last_index() const override { return resalehub_raft_last_index(core_.get()); }
  membership members() const override {
    std::size_t size = 0;
    const auto* bytes = resalehub_raft_members(core_.get(), &size);
    if (size == 0) return {};
    raft_ffi_reader from(bytes, size);
    return decode_ffi_membership(from);
  }
  std::vector<member_progress> progress() const override {
    std::size_t size = 0;
    const auto* bytes = resalehub_raft_progress(core_.get(), &size);
    std::vector<member_progress> others;
    if (size == 0) return others;
    raft_ffi_reader from(bytes, size);
    others.resize(from.take<std::uint32_t>());
    for (auto& other : others) {
      other.member = from.take<member_number>();
      other.matched = from.take<std::uint64_t>();
      other.active = from.take<std::uint8_t>() != 0;
      other.awaits_snapshot = from.take<std::uint8_t>() != 0;
    }
    return others;
  }
  std::uint64_t log_bytes() const override { return resalehub_raft_log_bytes(core_.get()); }
  const std::string& failure() const override {
    if (failure_.empty()) failure_ = raft_failure_text(core_.get());
    return failure_;
  }

 private:
  static void decode_ready_state(raft_ffi_reader& from, raft_ready& ready) {
    ready.number = from.take<std::uint64_t>();
    ready.must_persist = ready.number != 0;
    ready.term = from.take<std::uint64_t>();
    ready.commit = from.take<std::uint64_t>();
    ready.leader = from.take<std::uint64_t>();
    ready.role = static_cast<raft_role>(from.take<std::uint8_t>());
    if (from.take<std::uint8_t>() == 0) return;
    auto& hard = ready.hard.emplace();
    hard.term = from.take<std::uint64_t>();
    hard.vote = from.take<std::uint64_t>();
    hard.commit = from.take<std::uint64_t>();
  }

  void decode_ready_entries(raft_ffi_reader& from, raft_ready& ready) {
    const auto count = from.take<std::uint32_t>();
    ready.entries.reserve(count);
    for (std::uint32_t i = 0; i < count; ++i) {
      log_entry entry;
      entry.index = from.take<std::uint64_t>();
      entry.term = from.take<std::uint64_t>();
      entry.type = from.take<std::uint8_t>();
      entry.data = std::make_shared<const std::string>(from.take_length_prefixed());
      track_uncommitted(entry);
      ready.entries.push_back(std::move(entry));
    }
  }

  static void decode_ready_messages(raft_ffi_reader& from, raft_ready& ready) {
    const auto count = from.take<std::uint32_t>();
    ready.messages.reserve(count);
    for (std::uint32_t i = 0; i < count; ++i) {
      const auto to = from.take<std::uint64_t>();
      ready.messages.push_back({to, std::string(from.take_length_prefixed())});
    }
  }

  static void decode_read_confirmations(raft_ffi_reader& from, raft_ready& ready) {
    const auto count = from.take<std::uint32_t>();
    for (std::uint32_t i = 0; i < count; ++i) {
      const auto index = from.take<std::uint64_t>();
      ready.reads.push_back({index, from.take<std::uint64_t>()});
    }
  }

  /// Keeps an entry in memory until it is committed. An entry of a new leader replaces the stored
  /// one at its index and all later ones.
  void track_uncommitted(const log_entry& entry) {
    while (!uncommitted_.empty() && uncommitted_.back().index >= entry.index) {
      uncommitted_bytes_ -= uncommitted_.back().data->size();
      uncommitted_.pop_back();
    }
    uncommitted_.push_back(entry);
    uncommitted_bytes_ += entry.data->size();
  }

  void take_committed(std::uint64_t first, std::uint64_t count, std::vector<log_entry>& into) {
    if (count == 0) return;
    check(count <= uncommitted_.size() && uncommitted_.front().index == first,
          "committed entries follow the ones committed before");
    into.reserve(count);
    for (std::uint64_t i = 0; i < count; ++i) {
      uncommitted_bytes_ -= uncommitted_.front().data->size();
      into.push_back(std::move(uncommitted_.front()));
      uncommitted_.pop_front();
    }
  }

  raft_rs_handle core_;
  int election_ticks_;
  std::uint64_t uncommitted_bytes_max_;
  /// Entries that were returned for storing, but not yet as committed.
  std::deque<log_entry> uncommitted_;
  std::uint64_t uncommitted_bytes_ = 0;
  std::uint64_t proposed_bytes_ = 0;  ///< bytes proposed since the last take_ready()
  mutable std::string failure_;
};

problem group_start_problem(const raft_group_options& options, const std::string& why) {
  return {code::internal, "group " + std::to_string(options.group) + " cannot start: " + why};
}

std::uint64_t last_index_of(const stored_log& stored) {
  return stored.compacted_index + stored.entries.size();
}

/// Returns the term of the entry at `index`; 0 if the log does not contain that entry.
std::uint64_t term_at(const stored_log& stored, std::uint64_t index) {
  if (index == stored.compacted_index) return stored.compacted_term;
  if (index < stored.compacted_index || index > last_index_of(stored)) return 0;
  return stored.entries[index - stored.compacted_index - 1].term;
}

/// Returns how the applied state and the stored log contradict each other; empty if they do not.
std::string describe_log_state_mismatch(const raft_group_options& options, const stored_log& stored,
                                        std::uint64_t applied) {
  const auto state_at = "the state is at entry " + std::to_string(applied);
  if (applied < stored.compacted_index)
    return state_at + ", the log begins after " + std::to_string(stored.compacted_index);
  if (applied > last_index_of(stored) && options.applied_term == 0)
    return state_at + ", the log ends at " + std::to_string(last_index_of(stored));
  if (applied > 0 && options.members.voters.empty()) return state_at + " and names no members";
  // An entry that the log knows as committed must be the one that the state has applied.
  const bool committed = applied == stored.compacted_index || applied <= stored.hard.commit;
  if (committed && log_needs_reset(options, stored, applied) && applied <= last_index_of(stored))
    return state_at + " of term " + std::to_string(options.applied_term) + ", the log has term " +
           std::to_string(term_at(stored, applied)) + " there";
  return {};
}

stored_log log_after_snapshot(const hard_state& hard, const applied_position& at) {
  stored_log log{};
  log.hard = hard_state_after_snapshot(hard, at);
  log.compacted_index = at.index;
  log.compacted_term = at.term;
  return log;
}

}  // namespace

bool log_needs_reset(const raft_group_options& options, const stored_log& stored,
                     std::uint64_t applied) {
  return options.applied_term != 0 && term_at(stored, applied) != options.applied_term;
}

hard_state hard_state_after_snapshot(const hard_state& before, const applied_position& at) {
  const bool new_term = before.term < at.term;
  return {.term = std::max(before.term, at.term),
          .vote = new_term ? 0 : before.vote,
          .commit = at.index};
}

result<std::unique_ptr<raft_group>> raft_group::start(const raft_group_options& options,
                                                      const stored_log& stored,
                                                      std::uint64_t applied) {
  if (const auto why = describe_log_state_mismatch(options, stored, applied); !why.empty())
    return group_start_problem(options, why);
  const auto log =
      log_needs_reset(options, stored, applied)
          ? log_after_snapshot(stored.hard, {.index = applied, .term = options.applied_term})
          : stored;
  const auto start = encode_start_arguments(options, log, applied);
  raft_rs_handle core(resalehub_raft_start(as_bytes(start), start.size()));
  if (const auto why = raft_failure_text(core.get()); !why.empty())
    return group_start_problem(options, why);
  auto group = std::make_unique<raft_rs_group>(std::move(core), options);
  group->restore_unapplied_entries(log, applied);
  return std::unique_ptr<raft_group>(std::move(group));
}

}  // namespace resalehub
