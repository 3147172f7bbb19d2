#pragma once
/// All facts that `verify` reads from a small market, kept in memory so that a test can look at
/// them or damage them before they are checked. One thread.

#include <deque>
#include <map>

#include "actors/verify/invariants.hpp"
#include "actors/verify/verifier.hpp"

namespace resalehub::verify {

struct entity_facts {
  audited_entity audit;                        ///< from the latest pass that has seen the entity
  std::optional<audited_entity> earlier = {};  ///< from the first pass, if that differs
  bool is_in_first_pass = false;
  bool is_in_second_pass = false;
};

struct market_facts final : fact_sink {
  std::map<entity_id, entity_facts> entities;
  std::vector<ledger::transaction> transactions;
  std::vector<balance::payout_item> payout_items;
  std::map<entity_id, message_facts> messages;
  std::vector<feed_facts> feeds;
  std::vector<std::uint32_t> unfilled_slots;
  std::vector<totals_facts> totals;

  void add_entity(const audited_entity& entity, pass when) override {
    auto& known = entities[entity.id];
    if (known.is_in_first_pass && packed(known.audit) != packed(entity))
      known.earlier = known.audit;
    known.audit = entity;
    (when == pass::first ? known.is_in_first_pass : known.is_in_second_pass) = true;
  }
  void add_transaction(const ledger::transaction& one) override { transactions.push_back(one); }
  void add_payout_item(const balance::payout_item& one) override { payout_items.push_back(one); }
  void add_messages(const entity_id& room, const message_facts& one) override {
    messages[room] = one;
  }
  void add_feed(const feed_facts& one) override { feeds.push_back(one); }
  void add_unfilled_slots(std::uint32_t slots) override { unfilled_slots.push_back(slots); }
  void add_totals(const totals_facts& row) override { totals.push_back(row); }

  void replay_to(fact_sink& sink) const {
    for (const auto& [id, one] : entities)
      if (one.is_in_first_pass) sink.add_entity(one.earlier.value_or(one.audit), pass::first);
    for (const auto& one : transactions) sink.add_transaction(one);
    for (const auto& one : payout_items) sink.add_payout_item(one);
    for (const auto& [room, one] : messages) sink.add_messages(room, one);
    for (const auto& one : feeds) sink.add_feed(one);
    for (const auto slots : unfilled_slots) sink.add_unfilled_slots(slots);
    for (const auto& row : totals) sink.add_totals(row);
    for (const auto& [id, one] : entities)
      if (one.is_in_second_pass) sink.add_entity(one.audit, pass::second);
  }
};

/// A verifier that keeps its facts.
class recording_verifier : public verifier {
 public:
  using verifier::verifier;
  template <class Row>
  void add_page(const std::vector<Row>& rows) {
    verifier::add_page(rows, facts_);
  }
  const market_facts& facts() const { return facts_; }

 private:
  market_facts facts_;
};

/// Scratch files in memory, which are counted and can fail.
struct memory_scratch {
  std::size_t created = 0;
  std::size_t open = 0;
  std::size_t open_max = 0;
  std::size_t calls = 0;
  std::size_t failing_call = 0;  ///< the creation, write or read with this number fails; 0: none

  scratch_file_factory factory() {
    return [this]() -> result<std::unique_ptr<scratch_file>> {
      if (++calls == failing_call) return problem{code::insufficient_storage, "planned"};
      ++created;
      open_max = std::max(open_max, ++open);
      return std::unique_ptr<scratch_file>{std::make_unique<file>(*this)};
    };
  }

 private:
  struct file final : scratch_file {
    explicit file(memory_scratch& all) : owner(all) {}
    ~file() override { --owner.open; }
    result<done> append(std::string_view block) override {
      if (++owner.calls == owner.failing_call)
        return problem{code::insufficient_storage, "planned"};
      blocks.emplace_back(block);
      return done{};
    }
    result<std::string> read_next() override {
      if (++owner.calls == owner.failing_call) return problem{code::internal, "planned"};
      if (blocks.empty()) return std::string{};
      auto block = std::move(blocks.front());
      blocks.pop_front();
      return block;
    }
    memory_scratch& owner;
    std::deque<std::string> blocks;
  };
};

inline result<verification> check_invariants(const market_facts& facts, std::size_t memory_bytes,
                                             memory_scratch& files) {
  const auto checks = make_checker(memory_bytes, files.factory());
  facts.replay_to(*checks);
  while (checks->compare_some()) {
  }
  if (const auto failure = checks->failure()) return *failure;
  return checks->report();
}

/// Checks with so little memory that even the smallest market needs scratch files.
inline verification check_invariants(const market_facts& facts) {
  memory_scratch files;
  return *check_invariants(facts, 1024, files);
}

}  // namespace resalehub::verify
