#pragma once
/// Searches a state store for a text, to show that personal data is there or is erased.

#include "storage/state_store.hpp"

namespace resalehub::testing {

inline std::size_t count_rows_with(const state_store& store, std::string_view text) {
  std::size_t rows = 0;
  for (int number = 0; number < family_count; ++number)
    store.scan({static_cast<family>(number), "", ""}, [&](std::string_view key,
                                                          std::string_view value) {
      if (key.find(text) != std::string_view::npos || value.find(text) != std::string_view::npos)
        ++rows;
      return true;
    });
  return rows;
}

}  // namespace resalehub::testing
