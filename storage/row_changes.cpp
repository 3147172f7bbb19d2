#include "storage/row_changes.hpp"

#include <algorithm>

namespace resalehub {

void row_changes::put(family column_family, std::string_view key, std::string_view value) {
  add(column_family, key, value, true);
}

void row_changes::erase(family column_family, std::string_view key) {
  add(column_family, key, {}, false);
}

void row_changes::add(family column_family, std::string_view key, std::string_view value,
                      bool is_put) {
  bytes_.push_back('\0');  // so that the offsets also order operations with empty keys
  operations_.push_back({.offset = bytes_.size(),
                         .key_bytes = static_cast<std::uint32_t>(key.size()),
                         .value_bytes = static_cast<std::uint32_t>(value.size()),
                         .column_family = column_family,
                         .is_put = is_put});
  bytes_.append(key).append(value);
}

std::vector<std::string> row_changes::keys_put_in(family column_family, std::string_view from,
                                                  std::string_view to) const {
  std::vector<std::string> found;
  for (const auto& one : operations_)
    if (one.is_put && one.column_family == column_family && key_of(one) >= from && key_of(one) < to)
      found.emplace_back(key_of(one));
  return found;
}

void row_changes::for_each_row(const std::function<void(const change&)>& visit) {
  std::ranges::sort(operations_, [this](const operation& left, const operation& right) {
    if (left.column_family != right.column_family) return left.column_family < right.column_family;
    const auto order = key_of(left).compare(key_of(right));
    return order != 0 ? order < 0 : left.offset < right.offset;
  });
  bool was_put = false;
  for (auto one = operations_.begin(); one != operations_.end(); ++one) {
    const auto key = key_of(*one);
    was_put = was_put || one->is_put;
    if (const auto next = one + 1; next != operations_.end() &&
                                   next->column_family == one->column_family &&
                                   key_of(*next) == key)
      continue;
    const auto erasure = was_put ? outcome::put_and_erased : outcome::erased;
    visit({.column_family = one->column_family,
           .key = key,
           .value = {key.data() + key.size(), one->value_bytes},
           .what = one->is_put ? outcome::put : erasure});
    was_put = false;
  }
}

void row_changes::clear() {
  bytes_.clear();
  operations_.clear();
}

}  // namespace resalehub
