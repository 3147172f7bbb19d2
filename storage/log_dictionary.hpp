#pragma once
/// The dictionary with which log entries are compressed (write_list.hpp). Most entries are too
/// short to repeat a field name, so the dictionary has the names that a purchase stores. They only
/// save space: entries with other names are compressed as without it.
///
/// Stored entries refer to positions in the dictionary, so it must never change. Another dictionary
/// needs a new marker in write_list.cpp and a new data format.

#include <string_view>

namespace resalehub {

std::string_view log_dictionary();

}  // namespace resalehub
