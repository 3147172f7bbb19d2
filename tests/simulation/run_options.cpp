#include "tests/simulation/run_options.hpp"

#include <algorithm>
#include <charconv>
#include <map>

#include "tests/simulation/random_stream.hpp"
#include "tests/simulation/workload_mix.hpp"

namespace resalehub::simulation {

namespace {

constexpr std::uint32_t half_per_million = 500'000;
constexpr std::array<std::string_view, 3> limit_names{"ordinary", "small", "mixed"};
/// Low, because many runs with few workloads find more bugs than few runs with many.
constexpr std::uint32_t workload_per_million = 120'000;

template <class Row, class Name>
std::string joined(const std::vector<Row>& rows, Name name) {
  std::string out;
  for (const auto& row : rows) out += (out.empty() ? "" : ",") + std::string(name(row));
  return out.empty() ? "none" : out;
}

std::vector<std::string_view> split(std::string_view text, char between) {
  std::vector<std::string_view> parts;
  while (true) {
    const auto at = text.find(between);
    parts.push_back(text.substr(0, at));
    if (at == std::string_view::npos) return parts;
    text.remove_prefix(at + 1);
  }
}

/// Parses "name value name value ...". `complete` is false if a value was missing or invalid, or if
/// some were not read.
class named_values {
 public:
  explicit named_values(std::string_view line) {
    const auto words = split(line, ' ');
    complete_ = words.size() % 2 == 0;
    for (std::size_t at = 0; at + 1 < words.size(); at += 2)
      complete_ = values_.emplace(words[at], words[at + 1]).second && complete_;
  }
  std::string_view text(std::string_view name) {
    const auto found = values_.find(name);
    if (found == values_.end()) return complete_ = false, std::string_view{};
    const auto value = found->second;
    values_.erase(found);
    return value;
  }
  template <class Number>
  void number(std::string_view name, Number& out) {
    const auto value = text(name);
    const auto [end, wrong] = std::from_chars(value.data(), value.data() + value.size(), out);
    complete_ = complete_ && wrong == std::errc{} && end == value.data() + value.size();
  }
  std::vector<std::string_view> list(std::string_view name) {
    const auto value = text(name);
    return value == "none" ? std::vector<std::string_view>{} : split(value, ',');
  }
  bool complete() const { return complete_ && values_.empty(); }

 private:
  std::map<std::string_view, std::string_view> values_;
  bool complete_ = true;
};

}  // namespace

bool run_options::has_regions() const { return std::ranges::count(workloads, "regions") > 0; }

bool run_options::has_resizing() const { return std::ranges::count(workloads, "resizing") > 0; }

bool run_options::has_lasting_faults() const {
  return std::ranges::count(workloads, "lasting") > 0;
}

bool run_options::has(fault_class which) const {
  return std::find(faults.begin(), faults.end(), which) != faults.end();
}

run_options draw_options(std::uint64_t seed, std::span<const std::string_view> offered) {
  random_stream shape(seed, "options/shape");
  run_options drawn{.seed = seed};
  drawn.machines = shape.one_of(std::vector<std::uint32_t>{1, 3, 3, 3, 5, 5});
  drawn.partitions = static_cast<std::uint32_t>(shape.between(1, 4));
  drawn.clients = static_cast<std::uint32_t>(shape.between(1, 8));
  drawn.limits = shape.chance(half_per_million) ? size_limits::small : size_limits::ordinary;
  if (shape.next() % 3 == 0) drawn.limits = size_limits::mixed;
  drawn.warmup_ms = shape.between(1'000, 5'000);
  drawn.fault_phase_ms = shape.between(10'000, 60'000);
  random_stream switches(seed, "options/faults");
  for (std::size_t at = 0; at < fault_classes; ++at)
    if (switches.chance(half_per_million)) drawn.faults.push_back(static_cast<fault_class>(at));
  random_stream choices(seed, "options/workloads");
  const auto required = offered.empty() ? 0 : choices.below(offered.size());
  for (std::size_t at = 0; at < offered.size(); ++at)
    if (choices.chance(workload_per_million) || at == required)
      drawn.workloads.emplace_back(offered[at]);
  return drawn;
}

run_options with_splits(run_options drawn) {
  random_stream choices(drawn.seed, "options/splits");
  std::erase_if(drawn.workloads, [](const std::string& name) {
    return name == "splits" || name == "resizing" || !can_share_run(name, "splits");
  });
  while (drawn.workloads.size() > 2)
    std::erase(drawn.workloads, std::string{choices.one_of(drawn.workloads)});
  drawn.workloads.emplace_back("splits");
  drawn.warmup_ms = 1'000;
  drawn.fault_phase_ms = 8'000 + drawn.fault_phase_ms / 10;
  for (const auto always : {fault_class::links_cut, fault_class::pauses, fault_class::crashes})
    if (!drawn.has(always)) drawn.faults.push_back(always);
  return drawn;
}

run_options with_resizing(run_options drawn) {
  drawn = with_splits(std::move(drawn));
  drawn.workloads.emplace_back("resizing");
  return drawn;
}

run_options with_lasting_faults(run_options drawn) {
  random_stream choices(drawn.seed, "options/lasting");
  drawn.machines = drawn.machines == 5 ? 5 : 3;
  drawn.partitions = static_cast<std::uint32_t>(choices.between(2, 6));
  drawn.clients = std::min(drawn.clients, 3u);
  drawn.fault_phase_ms /= 6;
  std::erase_if(drawn.faults, [](fault_class which) {
    return which == fault_class::replacements || which == fault_class::disks_rotten ||
           which == fault_class::days;
  });
  const std::vector<std::string> simple{"outbox", "feed", "carts", "purchases"};
  drawn.workloads = {choices.one_of(simple), "lasting"};
  return drawn;
}

std::string to_text(const run_options& of) {
  std::string out = "seed " + std::to_string(of.seed);
  const auto number = [&](std::string_view name, auto value) {
    out += " " + std::string(name) + " " + std::to_string(value);
  };
  number("machines", of.machines);
  number("partitions", of.partitions);
  number("clients", of.clients);
  out += " limits " + std::string{limit_names.at(static_cast<std::size_t>(of.limits))};
  number("warmup_ms", of.warmup_ms);
  number("fault_phase_ms", of.fault_phase_ms);
  out += " faults " + joined(of.faults, [](fault_class which) { return name_of(which); });
  out += " workloads " + joined(of.workloads, [](const std::string& name) { return name; });
  return out;
}

std::optional<run_options> options_from_text(std::string_view line) {
  named_values values(line);
  run_options read;
  values.number("seed", read.seed);
  values.number("machines", read.machines);
  values.number("partitions", read.partitions);
  values.number("clients", read.clients);
  const auto* limits = std::ranges::find(limit_names, values.text("limits"));
  if (limits == limit_names.end()) return std::nullopt;
  read.limits = static_cast<size_limits>(limits - limit_names.begin());
  values.number("warmup_ms", read.warmup_ms);
  values.number("fault_phase_ms", read.fault_phase_ms);
  for (const auto name : values.list("faults")) {
    const auto which = class_named(name);
    if (!which) return std::nullopt;
    read.faults.push_back(*which);
  }
  for (const auto name : values.list("workloads")) read.workloads.emplace_back(name);
  const bool sensible = read.machines >= 1 && read.machines <= machines_max;
  if (!values.complete() || !sensible) return std::nullopt;
  return read;
}

}  // namespace resalehub::simulation
