#pragma once
/// A line of a file on its way to a listing: first its cells, then what they stand for. Values, any
/// thread.

#include <algorithm>

#include "actors/catalog/import_job.hpp"
#include "gateway/api/catalog/imports/vocabulary.hpp"

namespace resalehub::listing_files {

using import_job::note_kind;

struct file_line {
  std::uint32_t number = 0;
  /// The cells that are not empty. The columns that only shop_exports.cpp reads start with '@'.
  listing_files::cells cells = {};
  std::optional<problem> refusal = {};
  std::vector<import_job::line_note> notes = {};

  std::optional<listing_id> id = {};  ///< of the listing to change; without it, all fields are set
  listing::edit_body fields = {};
  std::optional<std::int64_t> quantity = {};
  std::vector<std::string> picture_urls = {};
  /// A hash that is the same whenever a file describes this new item.
  std::string identity = {};
  std::optional<listing_id> new_id = {};  ///< follows from the identity

  std::string_view cell(std::string_view column) const {
    const auto found = cells.find(column);
    return found != cells.end() ? std::string_view{found->second} : std::string_view{};
  }

  void add_note(note_kind kind, std::string detail) {
    notes.push_back({.line = number, .kind = kind, .detail = std::move(detail)});
  }
  bool has_note(note_kind kind) const {
    return std::ranges::count(notes, kind, &import_job::line_note::kind) > 0;
  }
  bool is_skipped() const {
    return std::ranges::any_of(notes, import_job::skips_line, &import_job::line_note::kind);
  }
  bool is_carried_out() const { return !refusal && !is_skipped(); }
};

}  // namespace resalehub::listing_files
