#include "tests/simulation/kit/sequence_diagram.hpp"

#include <algorithm>
#include <iomanip>
#include <map>
#include <sstream>

namespace resalehub::simulation {
namespace {

/// The vertical lines of a diagram, in the order of their first messages.
struct lifelines {
  explicit lifelines(const std::vector<message_record>& messages) {
    for (const auto& one : messages) {
      find_or_add(one.from, one.sender);
      find_or_add(one.to, one.receiver);
    }
  }
  std::size_t find_or_add(const entity_id& id, const std::string& kind) {
    const auto [at, is_new] = numbers.try_emplace({id, kind}, titles.size());
    if (is_new)
      titles.push_back(++counts[kind] == 1 ? kind : kind + "#" + std::to_string(counts[kind]));
    return at->second;
  }

  std::vector<std::string> titles;
  std::map<std::pair<entity_id, std::string>, std::size_t> numbers;
  std::map<std::string, int> counts;
};

std::string label_of(const message_record& one) {
  using enum message_record::fate;
  if (one.what == waiting) return one.type + ": STILL WAITS";
  if (one.what == hit) return one.type + ": FAULT, " + one.outcome;
  return one.type + ": " + one.outcome;
}

}  // namespace

std::string draw_text(const std::vector<message_record>& messages) {
  lifelines lines{messages};
  int width = 0;
  for (const auto& title : lines.titles) width = std::max(width, static_cast<int>(title.size()));
  std::ostringstream out;
  for (const auto& one : messages)
    out << std::right << std::setw(8) << one.at_ms << " ms  " << std::setw(width)
        << lines.titles[lines.find_or_add(one.from, one.sender)] << " -> " << std::left
        << std::setw(width + 2) << lines.titles[lines.find_or_add(one.to, one.receiver)]
        << label_of(one) << '\n';
  return out.str();
}

/// All texts consist of names from the source code, so none needs escaping.
std::string draw_svg(const std::vector<message_record>& messages) {
  constexpr std::size_t line_gap = 150, row_gap = 34, letter_width = 8;
  constexpr std::array colours{"#222", "#c00", "#c00", "#06c"};  // by `fate`
  lifelines lines{messages};
  const auto x_of = [](std::size_t line) { return 110 + line * line_gap; };
  const auto height = (messages.size() + 2) * row_gap;
  auto width = x_of(lines.titles.size());
  std::ostringstream body;
  for (std::size_t n = 0; n < lines.titles.size(); ++n)
    body << "<text x='" << x_of(n) << "' y='22' text-anchor='middle' font-weight='bold'>"
         << lines.titles[n] << "</text><path d='M" << x_of(n) << " 30V" << height
         << "' stroke='#ddd'/>\n";
  auto y = row_gap;
  for (const auto& one : messages) {
    y += row_gap;
    const auto from = x_of(lines.find_or_add(one.from, one.sender));
    const auto to = x_of(lines.find_or_add(one.to, one.receiver));
    const auto left = std::min(from, to) + 6;
    const auto* colour = colours.at(static_cast<std::size_t>(one.what));
    width = std::max(width, left + label_of(one).size() * letter_width);
    body << "<text x='80' y='" << y << "' text-anchor='end' fill='#666'>" << one.at_ms
         << " ms</text>"
         << "<text x='" << left << "' y='" << y - 7 << "' fill='" << colour << "'>" << label_of(one)
         << "</text>"
         << "<path fill='none' stroke='" << colour << "' d='M" << from << ' ' << y
         << (from == to ? "h24v8H" : "H") << to << (to > from ? "m-7-4l7 4-7 4" : "m7-4l-7 4 7 4")
         << "'/>\n";
  }
  return "<svg xmlns='http://www.w3.org/2000/svg' width='" + std::to_string(width) + "' height='" +
         std::to_string(height) +
         "' font-family='monospace' font-size='12'>\n<rect width='100%' height='100%' "
         "fill='white'/>\n" +
         body.str() + "</svg>\n";
}

}  // namespace resalehub::simulation
