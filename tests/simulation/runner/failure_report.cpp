#include "tests/simulation/runner/failure_report.hpp"

#include <deque>
#include <memory>

#include "base/check.hpp"
#include "tests/simulation/regressions.hpp"
#include "tests/simulation/runner/shrink.hpp"

namespace resalehub::simulation {

namespace {

struct file_closer {
  void operator()(std::FILE* file) const { std::fclose(file); }
};
using open_file = std::unique_ptr<std::FILE, file_closer>;

/// Reads the lines of a file, from its beginning.
class line_reader {
 public:
  explicit line_reader(std::FILE* file) : file_(file) { std::rewind(file); }
  ~line_reader() { std::free(line_); }
  line_reader(const line_reader&) = delete;
  line_reader& operator=(const line_reader&) = delete;

  std::optional<std::string> next() {
    const auto length = ::getline(&line_, &capacity_, file_);
    if (length <= 0) return std::nullopt;
    std::string line(line_, static_cast<std::size_t>(length));
    if (line.back() == '\n') line.pop_back();
    return line;
  }

 private:
  std::FILE* file_;
  char* line_ = nullptr;
  std::size_t capacity_ = 0;
};

/// Repeats a run with its whole trace in a file, because the process may crash.
open_file run_with_trace(const scenario& what, const job& one, int seconds_max) {
  open_file file(std::tmpfile());
  check(file != nullptr, "a temporary file can be created");
  run_in_child(what, one, seconds_max, file.get());
  return file;
}

std::vector<std::string> last_events(const scenario& what, const job& one, int seconds_max) {
  const auto file = run_with_trace(what, one, seconds_max);
  std::deque<std::string> kept;
  line_reader lines(file.get());
  while (auto line = lines.next()) {
    kept.push_back(*std::move(line));
    if (kept.size() > trace::kept_max) kept.pop_front();
  }
  return {kept.begin(), kept.end()};
}

std::vector<std::string> first_difference(const scenario& what, const job& one, int seconds_max) {
  const auto first = run_with_trace(what, one, seconds_max);
  const auto second = run_with_trace(what, one, seconds_max);
  constexpr std::size_t before_max = 20;
  std::deque<std::string> kept;
  line_reader left(first.get());
  line_reader right(second.get());
  while (true) {
    const auto a = left.next();
    const auto b = right.next();
    if (!a && !b) return {"two more runs had equal traces"};
    if (a != b) {
      kept.push_back("first:  " + a.value_or("(ended)"));
      kept.push_back("second: " + b.value_or("(ended)"));
      return {kept.begin(), kept.end()};
    }
    kept.push_back(*a);
    if (kept.size() > before_max) kept.pop_front();
  }
}

}  // namespace

failure explain_failure(const scenario& what, const job& one, const violation& broken,
                        const report_limits& limits) {
  failure found{.drawn = one, .broken = broken, .smallest = one};
  if (broken.invariant == "determinism") {
    found.last_events = first_difference(what, one, limits.run_seconds_max);
    return found;
  }
  const auto fails = [&](const schedule& fewer) {
    const auto result = run_in_child(what, {one.options, fewer}, limits.run_seconds_max);
    return result.broken && result.broken->invariant == broken.invariant;
  };
  auto small = shrink(one.faults, fails, limits.shrink_runs_max);
  found.smallest.faults = std::move(small.faults);
  found.shrink_runs = small.runs;
  found.proven_smallest = small.minimal;
  found.last_events = last_events(what, found.smallest, limits.run_seconds_max);
  return found;
}

std::string report_of(const failure& one) {
  const auto seed = std::to_string(one.drawn.options.seed);
  std::string out = "FAILED seed " + seed + ": " + one.broken.invariant + "\n";
  out += one.broken.sentence + "\n\n";
  out += "to repeat it: ./test sim --seed " + seed + " --trace\n";
  out += "(add this run's --workloads, --splits or --resizing)\n";
  out += std::to_string(one.smallest.faults.size()) + " of " +
         std::to_string(one.drawn.faults.size()) + " faults are enough to make it fail";
  if (one.shrink_runs == 0) out += " (not shrunk)";
  else if (!one.proven_smallest) out += " (perhaps fewer: the limit of runs was reached)";
  out += "; copy this to tests/simulation/regressions.txt:\n\n" + to_text(one.smallest) + "\n";
  out += "the last " + std::to_string(one.last_events.size()) + " events:\n";
  for (const auto& line : one.last_events) out += "  " + line + "\n";
  return out;
}

}  // namespace resalehub::simulation
