#pragma once
/// Runs a story once, then again for each of its commands and each fault, and then with pairs of
/// these (docs/internals/fault-injection.md). One thread.

#include <iosfwd>

#include "tests/simulation/kit/test_market.hpp"

namespace resalehub::simulation {

/// It must do the same in each run, so it keeps nothing between them.
using story = std::function<void(test_market&)>;

/// One fault for one command of a story.
struct explored_cell {
  std::string message;  ///< such as "balance.book"
  int nth = 1;
  std::string fault;  ///< one of `explored_faults`
  friend auto operator<=>(const explored_cell&, const explored_cell&) = default;
};
std::vector<std::string> explored_faults();

struct explore_options {
  std::string name = "story";  ///< the diagram of a failure is written to build/stories/NAME.svg
  market_options market = {};
  int pairs = 20;
  /// Each run must end with the ledger of the first. Turn it off if a fault may decide a race.
  bool compares_ledger = true;
  std::function<bool(const explored_cell&)> selects = {};  ///< empty: all cells
  std::vector<explored_cell> replay = {};  ///< if set, there is only one run, with all of these
  bool prints = true;
};

struct exploration {
  std::vector<explored_cell> hit;
  std::vector<explored_cell> not_hit;  ///< they would double a client's command without a key
  int pairs_hit = 0;                   ///< the runs in which both faults of a pair hit
  std::vector<explored_cell> failing_faults;  ///< none of them can be left out
  std::string failure;                        ///< the seed, the faults and the cause
  std::string diagram;                        ///< as text, with the path of its picture

  explicit operator bool() const { return failure.empty(); }
  friend std::ostream& operator<<(std::ostream& out, const exploration& found);
};

/// Stops at the first failure. A fault that should hit and does not is one, too.
exploration explore(const story& tell, const explore_options& how = {});

}  // namespace resalehub::simulation
