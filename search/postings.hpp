#pragma once
/// A compressed list of ascending entry numbers. These lists take most of the memory of the search
/// index. Each number is stored as the difference to the previous one, with seven bits in a byte.
/// Every block of 64 bytes starts again with a whole number, so `contains` decodes only one block.

#include <array>
#include <cstdint>
#include <span>
#include <vector>

namespace resalehub::search {

inline constexpr std::uint32_t no_entry = UINT32_MAX;

/// The entry numbers from `first` up to, but not including, `end`.
struct entry_range {
  std::uint32_t first;
  std::uint32_t end;

  std::size_t size() const { return end - first; }
};

class postings {
 public:
  /// `number` must be at least the last one. An equal number is ignored.
  void append(std::uint32_t number);
  /// Replaces each number n by `new_numbers[n]`, and drops it if that is `no_entry`.
  void renumber(const std::vector<std::uint32_t>& new_numbers);

  bool contains(std::uint32_t number) const;
  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  /// Calls `visit` with each number, in ascending order.
  void for_each(auto visit) const {
    block_numbers numbers;  // NOLINT(*-member-init): `decode` fills it
    for (std::size_t block = 0; block < block_count(); ++block)
      for (const auto number : decode(block, numbers)) visit(number);
  }
  /// Calls `visit` with each number in the range, in ascending order. Returns how many numbers it
  /// has decoded for that.
  std::size_t for_each_in(entry_range range, auto visit) const {
    block_numbers numbers;  // NOLINT(*-member-init): `decode` fills it
    std::size_t decoded = 0;
    for (auto block = range.first == 0 ? 0 : block_of(range.first); block < block_count();
         ++block) {
      auto part = decode(block, numbers);
      decoded += part.size();
      const bool is_last = part.back() >= range.end;
      while (!part.empty() && part.front() < range.first) part = part.subspan(1);
      while (!part.empty() && part.back() >= range.end) part = part.first(part.size() - 1);
      for (const auto number : part) visit(number);
      if (is_last) break;
    }
    return decoded;
  }
  /// Starts to load the first numbers into the processor's cache.
  void prefetch() const { __builtin_prefetch(bytes_.data()); }

 private:
  static constexpr std::size_t block_bytes = 64;
  /// Unsigned numbers wrap around, so this counts as -1. No difference is 0, which pads a block.
  static constexpr std::uint32_t before_block = UINT32_MAX;
  using block_numbers = std::array<std::uint32_t, block_bytes>;

  std::size_t block_count() const { return (bytes_.size() + block_bytes - 1) / block_bytes; }
  std::uint32_t first_of(std::size_t block) const;
  /// Returns the only block that can have this number.
  std::size_t block_of(std::uint32_t number) const;
  /// Returns the part of `into` that it has filled.
  std::span<const std::uint32_t> decode(std::size_t block, block_numbers& into) const;

  std::vector<std::uint8_t> bytes_;
  std::uint32_t size_ = 0;
  std::uint32_t last_ = no_entry;
};

}  // namespace resalehub::search
