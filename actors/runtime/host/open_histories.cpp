#include "actors/runtime/host/open_histories.hpp"

#include "base/encoding/compact_names.hpp"

namespace resalehub {
namespace {

/// A reader decodes a whole row, even if it needs only one of its decisions.
constexpr std::size_t full_history_row_bytes = 8192;

}  // namespace

void open_histories::add(keys::partition_number partition, std::uint32_t format,
                         const entity_id& entity, const stored_commit& commit, bool is_first_row,
                         write_list& rows) {
  auto& row = open_.try_emplace(entity, open_row{.partition = partition, .is_first = is_first_row})
                  .first->second;
  auto bytes = encoded(commit);
  bytes_ += bytes.size();
  if (row.decisions++ == 0) row.packed_decisions = std::move(bytes);
  else row.packed_decisions += bytes;
  row.format = format;
  row.version = commit.version;
  if (row.packed_decisions.size() >= full_history_row_bytes) write_row(entity, rows);
}

void open_histories::write_row(const entity_id& entity, write_list& rows) {
  auto found = open_.extract(entity);
  if (!found) return;
  auto& row = found.mapped();
  bytes_ -= row.packed_decisions.size();
  if (row.decisions > 1) {
    std::string header;
    packing::put_array_size(header, row.decisions);
    row.packed_decisions.insert(0, header);
  }
  rows.put(family::events,
           keys::event_key(row.partition, entity, row.is_first ? first_row_version : row.version),
           to_compact_form(std::move(row.packed_decisions), row.format));
}

void open_histories::write_rows(write_list& rows) {
  while (!open_.empty()) write_row(entity_id{open_.begin()->first}, rows);
}

}  // namespace resalehub
