#pragma once
/// The rows with the totals of a partition (partition_totals.hpp). They belong to no slot, so a
/// split or merge leaves them where they are. The functions that take the store wait for the disk;
/// any other thread than an actor's may call them.
///
///   "figures_open"              -> packed `open_totals`
///   "figures" + `totals_key`    -> packed `figure_sums` of a day or a month

#include <vector>

#include "actors/runtime/request.hpp"
#include "storage/state_store.hpp"

namespace resalehub {

/// The changes that are not in the rows of their days and months yet.
struct open_totals {
  daily_figures days = {};
  std::uint64_t folds = 0;  ///< grows whenever those rows change
};
RESALEHUB_DESCRIBE(open_totals, days, folds)

open_totals read_open_totals(const state_store& store, keys::partition_number partition);
void write_open_totals(keys::partition_number partition, const open_totals& open, write_list& rows);

struct totals_fold {
  write_list rows;
  daily_figures days;  ///< the changes that `rows` contain
};
/// Adds the changes to the stored days and months. It leaves out the later days if the rows would
/// be too many for one log entry.
totals_fold fold_totals(const state_store& store, keys::partition_number partition,
                        const daily_figures& changes);

/// Computes a page of `totals_index`, in ascending order.
result<std::vector<listed_row>> read_totals_page(const state_store& store,
                                                 keys::partition_number partition,
                                                 const scan& request);

}  // namespace resalehub
