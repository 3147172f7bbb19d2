#include "tests/simulation/kit/explore.hpp"

#include <filesystem>
#include <fstream>
#include <iostream>

#include "base/encoding/json.hpp"
#include "tests/support/folders.hpp"

namespace resalehub::simulation {
namespace {

const std::map<std::string, actor_fault>& faults_by_name() {
  static const std::map<std::string, actor_fault> all{
      {"dropped", drop({})},
      {"delayed", delay({}, std::chrono::seconds{3})},
      {"doubled", duplicate({})},
      {"doubled_late", duplicate_late({}, until_released)},
      {"doubled_days_later", duplicate_days_later({})},
      {"reordered", reorder({})},
      {"refused", refuse({})},
      {"killed_before",
       {.action = fault_action::kill_receiver, .message = {}, .kills_new_actor = true}},
      {"throws_after_decision", throw_in_handler({}, moment::after_decision)},
      {"killed_after_commit", kill_receiver({}, moment::after_commit)},
      {"sender_crashes", crash_sender({})}};
  return all;
}

std::string describe_cells(const std::vector<explored_cell>& cells) {
  std::string out;
  for (const auto& one : cells)
    out += (out.empty() ? "{\"" : ", {\"") + one.message + "\", " + std::to_string(one.nth) +
           ", \"" + one.fault + "\"}";
  return "{" + out + "}";
}

struct story_run {
  std::string failure;
  std::vector<explored_cell> missed;
  std::vector<message_record> messages;
  std::set<entity_id> suspects;  ///< the entities that `verify` names
};

/// Keeps the messages to the suspects, and to both ends of a message that was hit or waits.
std::vector<message_record> relevant_messages(story_run run) {
  for (const auto& one : run.messages)
    if (one.what == message_record::fate::hit || one.what == message_record::fate::waiting)
      run.suspects.insert({one.from, one.to});
  if (!run.suspects.empty())
    std::erase_if(run.messages, [&](const auto& one) {
      return !one.to.is_none() && !run.suspects.contains(one.to);
    });
  return std::move(run.messages);
}

class explorer {
 public:
  explorer(const story& tell, const explore_options& how) : tell_(tell), how_(how) {}

  exploration explore() {
    const auto first = run({});
    if (!first.failure.empty()) return fail_with({}, first);
    const auto cells = list_cells(first.messages);
    if (!how_.replay.empty()) {
      try_faults(how_.replay);
    } else {
      for (const auto& cell : cells)
        if (!try_faults({cell})) return found_;
      try_pairs();
    }
    if (found_ && found_.hit.empty()) found_.failure = "no fault has hit a message of " + how_.name;
    return found_;
  }

 private:
  std::vector<explored_cell> list_cells(const std::vector<message_record>& messages) {
    if (messages.size() >= interposer::recorded_messages_max)
      throw cluster_failure("the story has too many messages to explore");
    std::vector<explored_cell> cells;
    std::map<std::string, int> counts;
    for (const auto& one : messages) {
      if (one.what != message_record::fate::decided) continue;
      examples_.emplace(one.name(), one);
      const auto nth = ++counts[one.name()];
      const auto caller = kind_of_caller(one.from);
      if (caller != caller_kind::entity && caller != caller_kind::runtime)
        of_clients_.insert(one.name());
      for (const auto& fault : explored_faults())
        if (explored_cell cell{one.name(), nth, fault}; !how_.selects || how_.selects(cell))
          cells.push_back(std::move(cell));
    }
    return cells;
  }

  bool try_faults(const std::vector<explored_cell>& cells) {
    auto outcome = run(cells);
    for (const auto& cell : cells) {
      if (std::ranges::count(outcome.missed, cell) == 0) found_.hit.push_back(cell);
      else if (cell.fault == "doubled_days_later" && of_clients_.contains(cell.message))
        continue;  // no promise covers such a retry
      else if (cell.fault.starts_with("doubled") && of_clients_.contains(cell.message))
        found_.not_hit.push_back(cell);
      else outcome.failure += describe_cells({cell}) + " has hit nothing\n";
    }
    return outcome.failure.empty() || fail_with(cells, outcome);
  }

  /// Each fault of a pair has passed alone, so a failure needs both. They are near each other,
  /// because the market has recovered from a fault by the story's next step.
  void try_pairs() {
    const auto& cells = found_.hit;
    random_stream random{how_.market.seed, "pairs"};
    std::set<std::vector<explored_cell>> tried;
    for (int n = 0; n < how_.pairs && cells.size() > 1 && found_; ++n) {
      const auto first = random.below(cells.size() - 1);
      const auto reach = std::min(cells.size() - 1 - first, 5 * faults_by_name().size());
      const std::vector pair{cells[first], cells[first + 1 + random.below(reach)]};
      if (!tried.insert(pair).second) continue;
      const auto outcome = run(pair);
      if (!outcome.failure.empty()) fail_with(pair, outcome);
      if (outcome.missed.empty()) ++found_.pairs_hit;
    }
  }

  actor_fault fault_of(const explored_cell& cell) const {
    if (!faults_by_name().contains(cell.fault))
      throw cluster_failure(cell.fault + " is none of the faults " + to_json(explored_faults()));
    if (!examples_.contains(cell.message) || cell.nth < 1)
      throw cluster_failure("the story has no message " + describe_cells({cell}));
    const auto& example = examples_.at(cell.message);
    auto fault = faults_by_name().at(cell.fault);
    fault.message = {.type = example.type, .filter = {.nth = cell.nth, .to_kind = example.to.kind}};
    return fault;
  }

  story_run run(const std::vector<explored_cell>& cells) {
    test_market market{how_.market};
    for (const auto& cell : cells) market.faults().inject(fault_of(cell));
    story_run outcome;
    try {
      tell_(market);
    } catch (const std::exception& why) {
      outcome.failure = std::string{why.what()} + "\n";
    }
    try {
      const auto before = market.cluster().skipped_time();
      const auto report = market.verify();
      judge(report, market.cluster().skipped_time() > before ? ledger_days_later() : ledger_,
            outcome);
    } catch (const cluster_failure& why) {
      if (outcome.failure.empty()) outcome.failure = std::string{why.what()} + "\n";
    }
    for (std::size_t n = 0; n < cells.size(); ++n)
      if (!market.faults().has_hit(n)) outcome.missed.push_back(cells[n]);
    if (cells.empty() && outcome.failure.empty() && !market.all_faults_happened())
      outcome.failure =
          "a fault of the story itself has not happened; " + market.fault_report() + "\n";
    outcome.messages = market.messages();
    return outcome;
  }

  /// Deadlines move money while the days pass, so those runs need a ledger of their own.
  std::string& ledger_days_later() {
    if (!later_ledger_.empty() || !how_.compares_ledger) return later_ledger_;
    test_market market{how_.market};
    tell_(market);
    market.skip({});
    market.skip(late_copy_days);
    return later_ledger_ = to_json(market.verify().ledger);
  }

  /// The market is at rest, so a mismatch counts also if `verify` takes it for work in progress.
  void judge(const verify::verification& report, std::string& expected, story_run& outcome) const {
    for (const auto* mismatches : {&report.violations, &report.in_flight})
      for (const auto& one : *mismatches) {
        outcome.failure +=
            std::string{resalehub::name_of(one.invariant)} + ": " + one.detail + "\n";
        outcome.suspects.insert(one.entities.begin(), one.entities.end());
      }
    const auto ledger = to_json(report.ledger);
    if (expected.empty()) expected = ledger;
    if (outcome.failure.empty() && how_.compares_ledger && ledger != expected)
      outcome.failure =
          "the ledger is\n  " + ledger + "\nbut without faults it is\n  " + expected + "\n";
  }

  const exploration& fail_with(const std::vector<explored_cell>& cells, const story_run& outcome) {
    const auto messages = relevant_messages(outcome);
    const auto file = std::filesystem::path{build_folder()} / "stories" / (how_.name + ".svg");
    std::error_code ignored;  // the write fails then
    std::filesystem::create_directories(file.parent_path(), ignored);
    std::ofstream picture{file};
    picture << draw_svg(messages) << std::flush;
    found_.failing_faults = cells;
    found_.failure =
        how_.name + " fails with seed " + std::to_string(how_.market.seed) +
        (cells.empty() ? " and without any fault" : " and .replay = " + describe_cells(cells)) +
        "\n" + outcome.failure;
    found_.diagram =
        draw_text(messages) + (picture ? "diagram: " : "cannot write ") + file.string();
    return found_;
  }

  const story& tell_;
  const explore_options& how_;
  std::map<std::string, message_record> examples_;  ///< by their names
  std::string ledger_;                              ///< of the first run
  std::string later_ledger_;
  std::set<std::string> of_clients_;  ///< the messages that handlers may have sent
  exploration found_;
};

}  // namespace

std::vector<std::string> explored_faults() {
  std::vector<std::string> names;
  for (const auto& [name, fault] : faults_by_name()) names.push_back(name);
  return names;
}

std::ostream& operator<<(std::ostream& out, const exploration& found) {
  if (!found) return out << found.failure;
  std::map<std::string, std::pair<int, std::set<std::string>>> rows;
  for (const auto& cell : found.hit) ++rows[cell.message].first;
  for (const auto& cell : found.not_hit) rows[cell.message].second.insert(cell.fault);
  for (const auto& [message, row] : rows) {
    out << message << ": " << row.first << " hit"
        << (row.second.empty() ? "" : "; without a key it cannot be");
    for (const auto& fault : row.second) out << ' ' << fault;
    out << '\n';
  }
  return out << "passed faults: " << found.hit.size() << ", passed pairs: " << found.pairs_hit
             << ", faults that cannot hit: " << found.not_hit.size();
}

exploration explore(const story& tell, const explore_options& how) {
  auto found = explorer{tell, how}.explore();
  if (how.prints) std::cout << found << found.diagram << std::endl;
  return found;
}

}  // namespace resalehub::simulation
