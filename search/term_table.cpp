#include "search/term_table.hpp"

#include <algorithm>
#include <utility>

namespace resalehub::search {
namespace {

constexpr std::size_t remembered_bytes_max = std::size_t{4} << 20;
constexpr std::size_t bytes_of_empty_scan = 100;

}  // namespace

void term_table::add(indexed_word& word, const term_list& terms) {
  for (const auto& term : terms) {
    const auto [found, is_new] = terms_.try_emplace(term);
    found->second.sources.push_back({.word = &word, .is_folded_word = term == terms.front()});
    if (is_new) append(*found);
  }
}

void term_table::append(term_map::value_type& term) {
  auto& [text, known] = term;
  known.position = static_cast<std::uint32_t>(in_order_.size());
  in_order_.push_back(&term);
  pairs_.push_back(byte_pairs_of(text));
  by_first_byte_[text.front()].push_back(
      {.signature = signature_of(text), .position = known.position});
}

void term_table::remove(const indexed_word& word, const term_list& terms) {
  for (const auto& term : terms) {
    const auto found = terms_.find(term);
    auto& sources = found->second.sources;
    sources.erase(std::ranges::find(sources, &word, &source::word));
    if (!sources.empty()) continue;
    in_order_[found->second.position] = nullptr;
    terms_.erase(found);
  }
  if (in_order_.size() > 2 * terms_.size()) close_gaps();
}

void term_table::close_gaps() {
  pairs_.clear();
  by_first_byte_.clear();
  for (auto* term : std::exchange(in_order_, {}))
    if (term != nullptr) append(*term);
  forget_scans();
}

void term_table::forget_scans() {
  scans_.clear();
  remembered_bytes_ = 0;
}

std::span<const term_table::source> term_table::find(const std::string& term) const {
  const auto found = terms_.find(term);
  if (found == terms_.end()) return {};
  return {found->second.sources.data(), found->second.sources.size()};
}

std::span<const term_table::signed_position> term_table::with_first_byte(char first) const {
  const auto found = by_first_byte_.find(first);
  if (found == by_first_byte_.end()) return {};
  return found->second;
}

void term_table::scan(const term_list& typed, std::uint32_t begin,
                      std::vector<std::uint32_t>& found) const {
  const resemblance wanted{typed};
  std::vector<std::uint32_t> possible;
  const auto alike = with_first_byte(typed.front().front());
  for (const auto& one : std::span{
           std::ranges::lower_bound(alike, begin, {}, &signed_position::position), alike.end()})
    if (wanted.may_match_from_start(one.signature)) possible.push_back(one.position);
  if (const auto needed = wanted.pairs_of_compounds()) {
    const auto has_needed = [needed = *needed](byte_pairs pairs) {
      return (pairs & needed) == needed;
    };
    for (auto at = pairs_.begin() + begin;
         (at = std::find_if(at, pairs_.end(), has_needed)) != pairs_.end(); ++at)
      possible.push_back(static_cast<std::uint32_t>(at - pairs_.begin()));
  }
  for (const auto at : possible) __builtin_prefetch(in_order_[at]);
  for (const auto at : possible)
    if (in_order_[at] != nullptr && wanted.matches(in_order_[at]->first)) found.push_back(at);
}

void term_table::visit_resembling(const term_list& typed, const visitor& visit) {
  if (terms_.empty()) return;
  if (remembered_bytes_ > remembered_bytes_max) forget_scans();
  std::string key;
  for (const auto& term : typed) (key += term) += '\0';
  const auto [remembered, is_new] = scans_.try_emplace(key);
  if (is_new) remembered_bytes_ += bytes_of_empty_scan + key.size();
  auto& [end, found] = remembered->second;
  if (const auto count = static_cast<std::uint32_t>(in_order_.size()); end < count) {
    const auto known = found.size();
    scan(typed, std::exchange(end, count), found);
    remembered_bytes_ += (found.size() - known) * sizeof(std::uint32_t);
  }
  for (const auto at : found)
    if (in_order_[at] != nullptr)
      std::ranges::for_each(in_order_[at]->second.sources, std::ref(visit));
}

void term_table::visit_with_prefix(const std::string& prefix, const visitor& visit) const {
  const auto letters = signature_of(prefix).letters;
  for (const auto& [signature, at] : with_first_byte(prefix.front()))
    if ((signature.letters & letters) == letters && in_order_[at] != nullptr &&
        in_order_[at]->first.starts_with(prefix))
      std::ranges::for_each(in_order_[at]->second.sources, std::ref(visit));
}

}  // namespace resalehub::search
