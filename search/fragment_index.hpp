#pragma once
/// Part of term_table: finds the terms that may contain a fragment (resemblance.hpp), by the runs
/// of three bytes that they have. One thread.

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <string_view>
#include <vector>

#include "search/postings.hpp"

namespace resalehub::search {

class fragment_index {
 public:
  /// `position` must be higher than the previous one.
  void add(std::string_view term, std::uint32_t position);
  /// Returns the positions of all terms with the fragment, and of a few others, in ascending order.
  /// A fragment needs three bytes.
  std::vector<std::uint32_t> find(std::string_view fragment) const;

 private:
  boost::unordered_flat_map<std::uint32_t, postings> by_trigram_;
};

}  // namespace resalehub::search
