#include "search/fragment_index.hpp"

#include <algorithm>
#include <string>

#include "search/resemblance.hpp"

namespace resalehub::search {
namespace {

void for_each_trigram(std::string_view text, const auto& visit) {
  std::uint32_t trigram = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    trigram = (trigram << 8 | static_cast<unsigned char>(text[at])) & 0xffffffU;
    if (at >= 2) visit(trigram);
  }
}

}  // namespace

void fragment_index::add(std::string_view term, std::uint32_t position) {
  for_each_trigram(term_begin + std::string{term} + term_end,
                   [&](std::uint32_t trigram) { by_trigram_[trigram].append(position); });
}

std::vector<std::uint32_t> fragment_index::find(std::string_view fragment) const {
  static const postings no_terms;
  std::vector<const postings*> lists;
  for_each_trigram(fragment, [&](std::uint32_t trigram) {
    const auto found = by_trigram_.find(trigram);
    lists.push_back(found == by_trigram_.end() ? &no_terms : &found->second);
  });
  std::vector<std::uint32_t> found;
  if (lists.empty()) return found;
  std::ranges::sort(lists, {}, &postings::size);
  found.reserve(lists.front()->size() + 1);
  lists.front()->for_each([&](std::uint32_t position) { found.push_back(position); });
  if (found.empty() || lists.size() == 1) return found;
  // The two rarest trigrams leave so few terms that reading them is quicker than a third list.
  found.push_back(no_entry);
  auto next = found.begin();
  auto kept = found.begin();
  lists[1]->for_each([&](std::uint32_t position) {
    while (*next < position) ++next;
    if (*next == position) *kept++ = *next++;
  });
  found.erase(kept, found.end());
  return found;
}

}  // namespace resalehub::search
