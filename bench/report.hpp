#pragma once
/// The results of a benchmark, printed as a table and written as JSON. A figure passes if its ratio
/// to the ceiling is at least `floor`, or if its value is at most `most`. A figure with a floor and
/// without a ceiling, or without a value, is "not measured".

#include <filesystem>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace resalehub::bench {

enum class verdict { no_target, not_measured, missed, passed, goal_reached };

struct figure {
  std::string name;  ///< "commits.256"
  double value = 0;  ///< `unmeasured` if the program lacks the feature or the metric
  std::string unit;
  std::optional<double> ceiling;  ///< what a library or another program reached in the same run
  std::optional<double> floor;    ///< lowest allowed ratio of value to ceiling
  std::optional<double> most;     ///< highest allowed value
  std::optional<double> goal;     ///< a higher floor or a lower `most`, which need not be reached
  std::vector<double> rounds;     ///< the value of each round, if `value` is their median
  std::vector<std::pair<std::string, double>> details;

  std::optional<double> ratio() const;
  verdict judge() const;
};

constexpr double unmeasured = std::numeric_limits<double>::quiet_NaN();

/// Returns a figure whose value is the median of its rounds, or `unmeasured` if there are none.
figure median_figure(std::string name, std::vector<double> rounds, std::string unit);

class report {
 public:
  /// With `prints` false, the report only collects the figures.
  explicit report(std::string name, bool prints = true) : name_(std::move(name)), prints_(prints) {}

  /// Prints the figure at once.
  void add(figure one);
  /// Adds a sentence, for example why a figure has no ceiling.
  void note(std::string sentence);
  /// Sets the share of the processor that other processes used during the benchmark. Above 10 % no
  /// figure passes.
  void end(double others_share);
  void write(const std::filesystem::path& directory) const;
  /// Returns false if a target is missed, or if other processes disturbed the benchmark.
  bool all_hold() const;
  const std::vector<figure>& figures() const { return figures_; }

  static void print_head();

 private:
  bool disturbed() const;

  std::string name_;
  bool prints_;
  std::vector<figure> figures_;
  std::vector<std::string> notes_;
  double others_share_ = 0;
};

/// Returns `unmeasured` if there are no values.
double median(std::vector<double> values);

}  // namespace resalehub::bench
