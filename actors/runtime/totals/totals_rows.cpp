#include "actors/runtime/totals/totals_rows.hpp"

#include <map>

namespace resalehub {
namespace {

constexpr std::string_view stored_totals_index = "figures";
/// A page must fit into a message between nodes, and a fold into a log entry.
constexpr std::size_t totals_bytes_max = 256u << 10;
constexpr int totals_read_attempts_max = 8;

/// Packed `figure_sums` by their `totals_key`. An empty value has no sums.
using totals_by_key = std::map<std::string, std::string>;

std::string open_totals_key(keys::partition_number partition) {
  return keys::index_row_key(partition, "figures_open", {});
}

std::array<std::string, 2> totals_keys_of(day_number day) {
  return {totals_key(totals_span::day, day),
          totals_key(totals_span::month, first_day_of_month(day))};
}

figure_sums unpack_sums(std::string_view row) {
  return row.empty() ? figure_sums{} : unpack_trusted<figure_sums>(row, "totals can be read");
}

void add_all_sums(figure_sums& sums, const figure_sums& changes) {
  for (const auto& [key, amount] : changes) add_to_sums(sums, key, amount);
}

/// Returns the stored rows of a page. If there may be more, it lowers `end` to the page's end.
totals_by_key read_stored_totals(const state_store& store, keys::partition_number partition,
                                 const scan& request, std::string& end) {
  totals_by_key page;
  std::size_t bytes = 0;
  store.scan({family::rows, keys::index_row_key(partition, stored_totals_index, request.from),
              keys::index_row_key(partition, stored_totals_index, end)},
             [&](std::string_view key, std::string_view value) {
               const bool is_full = page.size() >= request.limit || bytes >= totals_bytes_max;
               if (is_full) end = keys::key_after_index_name(key);
               else page.emplace(keys::key_after_index_name(key), value);
               bytes += value.size();
               return !is_full;
             });
  return page;
}

}  // namespace

open_totals read_open_totals(const state_store& store, keys::partition_number partition) {
  const auto row = store.get(family::rows, open_totals_key(partition));
  return row ? unpack_trusted<open_totals>(*row, "the open totals can be read") : open_totals{};
}

void write_open_totals(keys::partition_number partition, const open_totals& open,
                       write_list& rows) {
  rows.put(family::rows, open_totals_key(partition), packed(open));
}

totals_fold fold_totals(const state_store& store, keys::partition_number partition,
                        const daily_figures& changes) {
  totals_fold made;
  std::map<std::string, figure_sums> sums_by_row;
  std::size_t bytes = 0;
  for (const auto& [day, sums] : changes) {
    if (bytes >= totals_bytes_max) break;
    for (const auto& key : totals_keys_of(day)) {
      const auto [row, is_new] =
          sums_by_row.try_emplace(keys::index_row_key(partition, stored_totals_index, key));
      if (is_new) {
        const auto stored = store.get(family::rows, row->first).value_or("");
        bytes += row->first.size() + stored.size();
        row->second = unpack_sums(stored);
      }
      add_all_sums(row->second, sums);
    }
    made.days.emplace(day, sums);
  }
  for (const auto& [key, sums] : sums_by_row) {
    if (sums.empty()) made.rows.erase(family::rows, key);
    else made.rows.put(family::rows, key, packed(sums));
  }
  return made;
}

/// The open row and the others are read at different moments, so a fold in between voids the read.
result<std::vector<listed_row>> read_totals_page(const state_store& store,
                                                 keys::partition_number partition,
                                                 const scan& request) {
  for (int attempt = 0; attempt < totals_read_attempts_max; ++attempt) {
    const auto folds = read_open_totals(store, partition).folds;
    auto end = request.to.empty() ? std::string(1, '\xFF') : request.to;
    if (request.from >= end) return std::vector<listed_row>{};
    auto page = read_stored_totals(store, partition, request, end);
    const auto open = read_open_totals(store, partition);
    if (open.folds != folds) continue;
    for (const auto& [day, changes] : open.days)
      for (const auto& key : totals_keys_of(day)) {
        if (key < request.from || key >= end) continue;
        auto sums = unpack_sums(page[key]);
        add_all_sums(sums, changes);
        page[key] = packed(sums);
      }
    std::vector<listed_row> rows;
    for (auto& [key, value] : page)
      if (rows.size() < request.limit) rows.push_back({partition, key, std::move(value)});
    return rows;
  }
  return problem{code::overloaded, "the totals have changed during every attempt to read them"};
}

}  // namespace resalehub
