#pragma once
/// Unpacks the archives in which GeoNames publishes its files. Pure functions, any thread.

#include <string>
#include <string_view>

#include "base/result.hpp"

namespace resalehub::geonames {

inline bool is_zip(std::string_view bytes) { return bytes.starts_with("PK\x03\x04"); }

/// Returns the text of all .txt and .csv files in the archive, except its readme.txt.
result<std::string> unzip_text(std::string_view bytes);

}  // namespace resalehub::geonames
