#pragma once
/// Reads the exports of users and of listings from Sharetribe's Console, also after a spreadsheet
/// has saved them. Sharetribe does not document their columns: docs/rules/moving-in.md says which
/// are confirmed. Main thread only.

#include "app/sharetribe/resources.hpp"

namespace resalehub::sharetribe {

/// `text` is from `decode_text`.
void read_csv_export(const std::string& path, std::string_view text, resource_store& store,
                     conversion_report& report);
void read_workbook_export(const std::string& path, std::string_view bytes, resource_store& store,
                          conversion_report& report);

}  // namespace resalehub::sharetribe
