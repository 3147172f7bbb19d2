#include "search/postings.hpp"

#include <bit>

namespace resalehub::search {

void postings::append(std::uint32_t number) {
  if (number == last_) return;
  constexpr std::size_t appended_bytes_max = 9;  // padding and one number
  // Growing by a quarter leaves less memory unused than doubling.
  if (bytes_.size() + appended_bytes_max > bytes_.capacity())
    bytes_.reserve(bytes_.size() + bytes_.size() / 4 + appended_bytes_max);
  auto difference = number - last_;
  const auto block_end = block_count() * block_bytes;
  if (bytes_.size() + (std::bit_width(difference) + 6) / 7 > block_end) {
    bytes_.resize(block_end);
    difference = number - before_block;
  }
  for (; difference >= 0x80; difference >>= 7)
    bytes_.push_back(static_cast<std::uint8_t>(difference | 0x80));
  bytes_.push_back(static_cast<std::uint8_t>(difference));
  last_ = number;
  ++size_;
}

void postings::renumber(const std::vector<std::uint32_t>& new_numbers) {
  postings kept;
  kept.bytes_.reserve(bytes_.size());
  for_each([&](std::uint32_t number) {
    if (new_numbers[number] != no_entry) kept.append(new_numbers[number]);
  });
  *this = std::move(kept);
}

bool postings::contains(std::uint32_t number) const {
  std::size_t block = 0;
  for (auto end = block_count(); end - block > 1;) {
    const auto middle = (block + end) / 2;
    const auto* first = &bytes_[middle * block_bytes];
    if (before_block + take_difference(first) <= number) block = middle;
    else end = middle;
  }
  bool is_found = false;
  visit_block(block, [&](std::uint32_t one) { is_found = is_found || one == number; });
  return is_found;
}

}  // namespace resalehub::search
