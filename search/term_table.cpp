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
    if (!is_new) continue;
    found->second.position = static_cast<std::uint32_t>(in_order_.size());
    in_order_.push_back(&*found);
    signatures_.push_back(signature_of(term));
  }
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
  std::erase(in_order_, nullptr);
  for (std::uint32_t position = 0; position < in_order_.size(); ++position)
    signatures_[position] =
        signatures_[std::exchange(in_order_[position]->second.position, position)];
  signatures_.resize(in_order_.size());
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

void term_table::visit_resembling(const term_list& typed, const visitor& visit) {
  if (terms_.empty()) return;
  if (remembered_bytes_ > remembered_bytes_max) forget_scans();
  std::string key;
  for (const auto& term : typed) (key += term) += '\0';
  const auto [remembered, is_new] = scans_.try_emplace(key);
  if (is_new) remembered_bytes_ += bytes_of_empty_scan + key.size();
  auto& [end, found] = remembered->second;
  if (const auto count = static_cast<std::uint32_t>(signatures_.size()); end < count) {
    const resemblance wanted{typed};
    for (auto at = std::exchange(end, count); at < count; ++at) {
      if (!wanted.may_match(signatures_[at]) || in_order_[at] == nullptr ||
          !wanted.matches(in_order_[at]->first))
        continue;
      found.push_back(at);
      remembered_bytes_ += sizeof at;
    }
  }
  for (const auto at : found)
    if (in_order_[at] != nullptr)
      std::ranges::for_each(in_order_[at]->second.sources, std::ref(visit));
}

void term_table::visit_with_prefix(const std::string& prefix, const visitor& visit) const {
  const auto wanted = signature_of(prefix);
  for (std::size_t at = 0; at < signatures_.size(); ++at)
    if (signatures_[at].first_byte == wanted.first_byte &&
        signatures_[at].has_letters(wanted.letters) && in_order_[at] != nullptr &&
        in_order_[at]->first.starts_with(prefix))
      std::ranges::for_each(in_order_[at]->second.sources, std::ref(visit));
}

}  // namespace resalehub::search
