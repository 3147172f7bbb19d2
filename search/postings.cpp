#include "search/postings.hpp"

#include <algorithm>
#include <bit>
#include <cstring>

namespace resalehub::search {
namespace {

constexpr int run_bytes = sizeof(std::uint64_t);

/// Returns true if each of the next `run_bytes` is from 1 to 127, as is usual in a long list.
bool are_whole_differences(const std::uint8_t* at) {
  std::uint64_t bytes = 0;
  std::memcpy(&bytes, at, run_bytes);
  return ((bytes | (bytes - 0x0101010101010101U)) & 0x8080808080808080U) == 0;
}

}  // namespace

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

std::uint32_t postings::first_of(std::size_t block) const {
  const auto* at = &bytes_[block * block_bytes];
  std::uint32_t difference = *at & 0x7fU;
  for (int shift = 7; *at++ >= 0x80; shift += 7) difference |= (*at & 0x7fU) << shift;
  return before_block + difference;
}

std::span<const std::uint32_t> postings::decode(std::size_t block, block_numbers& into) const {
  const auto rest = std::span{bytes_}.subspan(block * block_bytes);
  __builtin_prefetch(rest.data() + std::min(rest.size(), 4 * block_bytes));
  auto* end = into.data();
  auto number = before_block;
  std::uint32_t weight = 1;
  // The lengths of the differences are unpredictable, so no branch depends on a single one.
  const auto take_any = [&](std::uint32_t byte) {
    *end = number += (byte & 0x7fU) * weight;
    end += static_cast<std::size_t>(byte - 1 < 0x7fU);
    const std::uint32_t if_continued = 0U - (byte >> 7);
    weight = 1 + (((weight << 7) - 1) & if_continued);
  };
  const auto* at = rest.data();
  const auto* last = at + std::min(rest.size(), block_bytes);
  for (; last - at >= run_bytes; at += run_bytes) {
    if (weight == 1 && are_whole_differences(at)) {
#pragma GCC unroll 8
      for (int n = 0; n < run_bytes; ++n) *end++ = number += at[n];
    } else {
#pragma GCC unroll 8
      for (int n = 0; n < run_bytes; ++n) take_any(at[n]);
    }
  }
  std::for_each(at, last, take_any);
  return {into.data(), end};
}

std::size_t postings::block_of(std::uint32_t number) const {
  std::size_t block = 0;
  for (auto left = block_count(); left > 1; left -= left / 2)
    block += first_of(block + left / 2) <= number ? left / 2 : 0;
  return block;
}

bool postings::contains(std::uint32_t number) const {
  block_numbers numbers;  // NOLINT(*-member-init): `decode` fills it
  return !empty() && std::ranges::count(decode(block_of(number), numbers), number) > 0;
}

}  // namespace resalehub::search
