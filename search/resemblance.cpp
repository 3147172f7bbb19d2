#include "search/resemblance.hpp"

#include <algorithm>

#include "search/words.hpp"

namespace resalehub::search {
namespace {

/// A typo is a wrong, missing or additional letter, or two swapped letters.
bool is_within_typos(std::u32string_view a, std::u32string_view b, std::size_t typos) {
  if (a.size() > b.size() + typos || b.size() > a.size() + typos) return false;
  const auto same = std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first - a.begin();
  a.remove_prefix(same);
  b.remove_prefix(same);
  if (a.empty() || b.empty()) return true;
  if (typos == 0) return false;
  const auto skip = [&](std::size_t of_a, std::size_t of_b) {
    return is_within_typos(a.substr(of_a), b.substr(of_b), typos - 1);
  };
  const bool is_swapped = a.size() > 1 && b.size() > 1 && a[0] == b[1] && a[1] == b[0];
  return skip(1, 1) || skip(1, 0) || skip(0, 1) || (is_swapped && skip(2, 2));
}

}  // namespace

term_signature signature_of(std::string_view term) {
  const auto points = code_points_of(term);
  term_signature made{.length = static_cast<std::uint32_t>(points.size())};
  for (const auto point : points) made.letters |= std::uint32_t{1} << (point % 32);
  return made;
}

byte_pairs byte_pairs_of(std::string_view term) {
  constexpr std::uint32_t golden_ratio = 0x9E3779B1;  // Fibonacci hashing
  byte_pairs pairs = 0;
  for (std::size_t at = 1; at < term.size(); ++at) {
    const std::uint32_t pair =
        static_cast<unsigned char>(term[at - 1]) << 8 | static_cast<unsigned char>(term[at]);
    pairs |= byte_pairs{1} << (pair * golden_ratio >> 26);
  }
  return pairs;
}

resemblance::resemblance(const term_list& typed)
    : folded_(typed.front()), letters_(code_points_of(folded_)), signature_(signature_of(folded_)) {
  const bool is_dense = is_written_without_spaces(letters_.front());
  may_be_beginning_ = is_dense || letters_.size() >= 3;
  // Another digit is another size or model, not a typo.
  if (std::ranges::any_of(letters_, is_digit)) return;
  typos_max_ = std::min<std::size_t>(letters_.size() / 4, 2);
  for (const auto& term : typed) {
    const auto part = signature_of(term);
    // A short stem is the end of too many unrelated words.
    if (!is_dense && part.length < (term == folded_ ? 3 : 4)) continue;
    parts_.push_back({.text = term,
                      .rest_bytes_min = is_dense || part.length > 3 ? 3U : 4U,
                      .may_be_inside = part.length >= 5});
    pairs_of_compounds_ = pairs_of_compounds_.value_or(~byte_pairs{}) & byte_pairs_of(term);
  }
}

bool resemblance::matches(std::string_view term) const {
  if (may_be_beginning_ && term.starts_with(folded_)) return true;
  for (const auto& part : parts_)
    if (term.size() >= part.text.size() + part.rest_bytes_min &&
        (part.may_be_inside ? term.find(part.text) != term.npos : term.ends_with(part.text)))
      return true;
  if (typos_max_ == 0 || term.front() != folded_.front()) return false;
  const auto points = code_points_of(term);
  return points.front() == letters_.front() && is_within_typos(letters_, points, typos_max_);
}

}  // namespace resalehub::search
