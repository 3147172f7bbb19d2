#include "tests/simulation/runner/broken_variant_runner.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cinttypes>
#include <sstream>

#include "base/bug.hpp"

namespace resalehub::simulation {
namespace {

struct variant_row {
  std::string_view name;
  bug which;
  std::string_view sentence;
};
constexpr std::array variant_rows{
#define RESALEHUB_BUG(name, sentence) variant_row{#name, bug::name, sentence},
#include "base/bugs.inc"
#undef RESALEHUB_BUG
};

#ifdef RESALEHUB_BROKEN_VARIANTS
constexpr bool has_variants = true;
void switch_on(bug which) { enabled_bug = which; }
#else
constexpr bool has_variants = false;
void switch_on(bug) {}
#endif

std::vector<variant_row> variants_named(const std::string& names) {
  if (names == "all") return {variant_rows.begin(), variant_rows.end()};
  std::vector<variant_row> rows;
  std::istringstream in(names);
  for (std::string name; std::getline(in, name, ',');) {
    const auto found = std::find_if(variant_rows.begin(), variant_rows.end(),
                                    [&](const variant_row& row) { return row.name == name; });
    if (found == variant_rows.end()) return {};
    rows.push_back(*found);
  }
  return rows;
}

/// Makes the text fit into one cell of a Markdown table.
std::string table_cell(std::string text) {
  constexpr std::size_t longest = 120;
  std::replace_if(
      text.begin(), text.end(), [](char c) { return c == '\n' || c == '|'; }, ' ');
  return text.size() > longest ? text.substr(0, longest) + " ..." : text;
}

bool needs_splits(bug which) {
  return which == bug::move_misses_writes || which == bug::feed_barrier_ignored ||
         which == bug::moved_slots_unchecked || which == bug::moved_slots_counted_again;
}

bool needs_lasting_faults(bug which) {
  return which == bug::hanging_disk_ignored || which == bug::slow_disk_ignored ||
         which == bug::cut_link_ignored || which == bug::absent_nodes_counted ||
         which == bug::full_disk_kept;
}

/// Returns the workloads that expose a variant, or none if those of the seeds do so soon enough.
std::vector<std::string> workloads_for(bug which) {
  using enum bug;
  switch (which) {
    case synced_before_round:
    case reads_unconfirmed:
    case retired_member_returns: return {"registers"};
    case move_misses_writes:
    case feed_barrier_ignored: return {"registers", "splits"};
    case moved_slots_counted_again: return {"totals", "splits"};
    case stale_append_counted:
    case tickets_reused: return {"stragglers"};
    case lost_entries_ignored:
    case table_damage_ignored:
    case checksums_ignored: return {"bad_disk", "registers"};
    case channels_not_repeated:
    case leaderships_alike: return {"watchers"};
    case clock_unguarded: return {"deadlines"};
    case backup_misses_erasures: return {"backups", "timers"};
    case list_misses_waiting_rows:
    case listed_before_applied: return {"lists"};
    case index_row_not_deleted:
    case copy_ignores_gaps:
    case running_read_shared:
    case search_ignores_erasures: return {"searches"};
    case timer_early:
    case timer_twice: return {"timers"};
    case fan_out_not_retried:
    case feed_duplicates_appended: return {"feed"};
    case bundle_partly_reserved: return {"bundles"};
    case invoice_issued_twice: return {"invoices"};
    case label_bought_twice: return {"labels"};
    case labels_on_credit:
    case return_labels_on_credit: return {"tricks"};
    case version_unchecked: return {"carts"};
    case erased_entity_stays_loaded: return {"erasures"};
    case fee_posted_twice:
    case immediate_capture_kept: return {"purchases"};
    case transfer_repeated:
    case refund_counted_twice:
    case earning_claimed_twice:
    case late_success_ignored:
    case reservation_released_twice:
    case claims_ignored:
    case webhook_lost: return {"histories"};
    default: return {};
  }
}

class variant_runner {
 public:
  variant_runner(const scenario& what, const seed_plan& plan) : what_(what), plan_(plan) {}

  bool catches(const variant_row& row) {
    const auto began = std::chrono::steady_clock::now();
    const auto seconds = [&] {
      return std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
    };
    auto what = what_;
    if (needs_splits(row.which))
      what.options = [](std::uint64_t seed) {
        return with_splits(linked_scenario().options(seed));
      };
    if (needs_lasting_faults(row.which))
      what.options = [](std::uint64_t seed) {
        return with_lasting_faults(linked_scenario().options(seed));
      };
    const auto workloads = plan_.workloads.empty() ? workloads_for(row.which) : plan_.workloads;
    for (std::uint64_t tried = 1; tried <= plan_.seeds; ++tried) {
      auto one = draw_job(what, plan_.from + tried - 1);
      if (!workloads.empty()) one.options.workloads = workloads;
      const auto broken = run(one, row.which);
      if (!broken || run(one, bug::none)) continue;  // this seed also fails without the variant
      std::fprintf(plan_.out, "| %s | %s | %s | %" PRIu64 " | %.0f |\n", row.name.data(),
                   broken->invariant.c_str(), table_cell(broken->sentence).c_str(), tried,
                   seconds());
      std::fflush(plan_.out);
      return true;
    }
    std::fprintf(plan_.out, "| %s | not caught | %s | %" PRIu64 " | %.0f |\n", row.name.data(),
                 row.sentence.data(), plan_.seeds, seconds());
    std::fflush(plan_.out);
    return false;
  }

 private:
  std::optional<violation> run(const job& one, bug with) {
    switch_on(with);
    auto result = run_in_child(what_, one, plan_.limits.run_seconds_max);
    switch_on(bug::none);
    return std::move(result.broken);
  }

  const scenario& what_;
  const seed_plan& plan_;
};

}  // namespace

bool select_variant(const std::string& variant) {
  const auto rows = variants_named(variant);
  if (!has_variants || rows.size() != 1) return false;
  switch_on(rows.front().which);
  return true;
}

int run_broken_variants(const scenario& what, const std::string& variants, const seed_plan& plan) {
  const auto rows = variants_named(variants);
  if (!has_variants || rows.empty()) {
    std::fprintf(stderr, has_variants
                             ? "unknown variant: base/bugs.inc lists them\n"
                             : "this program has no broken variants: use simulation_breakable\n");
    return 2;
  }
  std::fprintf(plan.out, "| variant | violated invariant | message | seeds | seconds |\n");
  std::fprintf(plan.out, "| --- | --- | --- | --- | --- |\n");
  variant_runner runner(what, plan);
  std::uint64_t passed = 0;
  for (const auto& row : rows) passed += runner.catches(row) ? 1 : 0;
  std::fprintf(plan.out, "%" PRIu64 " passed, %" PRIu64 " failed\n", passed, rows.size() - passed);
  return passed == rows.size() ? 0 : 1;
}

}  // namespace resalehub::simulation
