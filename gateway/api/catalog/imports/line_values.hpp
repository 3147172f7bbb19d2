#pragma once
/// Reads what a line says about its listing. The cells of a table are first turned into JSON, so
/// that they pass the same checks as NDJSON and the API's request bodies. Pure functions, any
/// thread.

#include "gateway/api/catalog/imports/file_line.hpp"

namespace resalehub::listing_files {

/// For new listings. Each is empty or a word of the API.
struct line_defaults {
  std::string category = {};   ///< replaces a missing one, and one that the market does not have
  std::string condition = {};  ///< replaces only a missing one
};

/// Sets the members of `line` from `id` to `identity`, or else its refusal or a note that skips it.
void read_cells(file_line& line, const vocabulary& words, const line_defaults& defaults);
/// Like `read_cells`, for a line of NDJSON.
void read_json_line(file_line& line, std::string_view json);

}  // namespace resalehub::listing_files
