#include "bench/report.hpp"

#include <sys/utsname.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <ctime>
#include <fstream>

namespace resalehub::bench {
namespace {

std::string number(double value) {
  if (std::isnan(value)) return "-";
  std::array<char, 40> text;
  const double size = std::fabs(value);
  const int places = size >= 100 || value == std::floor(value) ? 0 : size >= 10 ? 1 : 3;
  std::snprintf(text.data(), text.size(), "%.*f", places, value);
  return text.data();
}

std::string json_number(double value) {
  if (!std::isfinite(value)) return "null";
  std::array<char, 40> text;
  std::snprintf(text.data(), text.size(), "%.6g", value);
  return text.data();
}

std::string shown(const std::optional<double>& value) { return value ? number(*value) : "-"; }

const char* text_of(verdict found) {
  constexpr const char* texts[] = {"-", "not measured", "MISSED", "pass", "goal reached"};
  return texts[static_cast<int>(found)];
}

std::string json_of(const figure& one) {
  std::string out = R"({"name":")" + one.name + R"(","value":)" + json_number(one.value) +
                    R"(,"unit":")" + one.unit + '"';
  const auto add = [&](const char* name, const std::optional<double>& value) {
    if (value) out += std::string(",\"") + name + "\":" + json_number(*value);
  };
  add("ceiling", one.ceiling);
  add("ratio", one.ratio());
  add("floor", one.floor);
  add("most", one.most);
  add("goal", one.goal);
  const auto found = one.judge();
  if (found >= verdict::missed)
    out += found == verdict::missed ? R"(,"holds":false)" : R"(,"holds":true)";
  out += R"(,"verdict":")" + std::string(text_of(found)) + R"(","rounds":[)";
  for (const auto value : one.rounds) out += (out.back() == '[' ? "" : ",") + json_number(value);
  out += R"(],"details":{)";
  for (const auto& [name, value] : one.details) {
    if (out.back() != '{') out += ',';
    out += '"' + name + "\":" + json_number(value);
  }
  return out + "}}";
}

void print(const figure& one) {
  std::printf("%-30s %8s %-11s %8s %6s %6s %6s %6s  %s\n", one.name.c_str(),
              number(one.value).c_str(), one.unit.c_str(), shown(one.ceiling).c_str(),
              shown(one.ratio()).c_str(), shown(one.floor).c_str(), shown(one.most).c_str(),
              shown(one.goal).c_str(), text_of(one.judge()));
  auto details = one.details;
  if (one.rounds.size() > 1) {
    const auto [lowest, highest] = std::ranges::minmax(one.rounds);
    details.insert(details.begin(), {{"lowest", lowest}, {"highest", highest}});
  }
  std::string line;
  for (const auto& [name, value] : details) {
    line += (line.empty() ? "    " : "  ") + name + ' ' + number(value);
    if (line.size() < 80) continue;
    std::printf("%s\n", line.c_str());
    line.clear();
  }
  if (!line.empty()) std::printf("%s\n", line.c_str());
  std::fflush(stdout);
}

}  // namespace

bool report::disturbed() const { return others_share_ > 0.1; }

double median(std::vector<double> values) {
  if (values.empty()) return unmeasured;
  std::sort(values.begin(), values.end());
  const auto half = values.size() / 2;
  return values.size() % 2 == 1 ? values[half] : (values[half - 1] + values[half]) / 2;
}

std::optional<double> figure::ratio() const {
  if (!ceiling) return std::nullopt;
  return value / *ceiling;
}

verdict figure::judge() const {
  if (std::isnan(value) || (floor && !ceiling)) return verdict::not_measured;
  if (!floor && !most) return verdict::no_target;
  const auto reaches = [&](double target) { return floor ? *ratio() >= target : value <= target; };
  if (!reaches(floor ? *floor : *most)) return verdict::missed;
  return goal && reaches(*goal) ? verdict::goal_reached : verdict::passed;
}

figure median_figure(std::string name, std::vector<double> rounds, std::string unit) {
  return {.name = std::move(name),
          .value = median(rounds),
          .unit = std::move(unit),
          .rounds = rounds};
}

void report::print_head() {
  std::printf("%-30s %8s %-11s %8s %6s %6s %6s %6s  %s\n", "figure", "measured", "", "ceiling",
              "ratio", "floor", "most", "goal", "verdict");
}

void report::add(figure one) {
  if (prints_) print(one);
  figures_.push_back(std::move(one));
}

void report::note(std::string sentence) {
  if (prints_) std::printf("    %s\n", sentence.c_str());
  std::fflush(stdout);
  notes_.push_back(std::move(sentence));
}

void report::end(double others_share) {
  others_share_ = others_share;
  if (disturbed())
    std::printf("NOT VALID: other processes used %.0f %% of the processor\n", 100 * others_share);
}

bool report::all_hold() const {
  const auto is_missed = [](const figure& one) { return one.judge() == verdict::missed; };
  return !disturbed() && std::ranges::none_of(figures_, is_missed);
}

void report::write(const std::filesystem::path& directory) const {
  std::filesystem::create_directories(directory);
  utsname machine{};
  ::uname(&machine);
  std::array<char, 32> when{};
  const std::time_t now = std::time(nullptr);
  std::strftime(when.data(), when.size(), "%Y-%m-%dT%H:%M:%SZ", std::gmtime(&now));
  std::ofstream file(directory / (name_ + ".json"));
  file << R"({"name":")" << name_ << R"(","at":")" << when.data() << R"(","kernel":")"
       << machine.release << R"(","cores":)" << ::sysconf(_SC_NPROCESSORS_ONLN)
       << R"(,"others_share":)" << json_number(others_share_)
       << (disturbed() ? R"(,"counts":false)" : R"(,"counts":true)") << R"(,"figures":[)";
  for (std::size_t i = 0; i < figures_.size(); ++i)
    file << (i == 0 ? "\n" : ",\n") << json_of(figures_[i]);
  file << "\n],\"notes\":[";
  for (std::size_t i = 0; i < notes_.size(); ++i)
    file << (i == 0 ? "\n\"" : ",\n\"") << notes_[i] << '"';
  file << "\n]}\n";
}

}  // namespace resalehub::bench
