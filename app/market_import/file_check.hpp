#pragma once
/// The check of a whole market file, which changes nothing: it resolves the references between the
/// records, has the market check each record, and finds doubles. Its product is the plan: the
/// batches of the import, in a temporary file. Runs on the main thread.

#include "app/market_import/batch_pipeline.hpp"
#include "app/market_import/sorted_file.hpp"
#include "storage/scratch_table.hpp"

namespace resalehub::market_import {

struct file_check_parts {
  sorted_file& file;
  batch_pipeline& pipeline;
  line_messages& errors;
  line_messages& warnings;
  import_progress& progress;
  scratch_table& known_records;
  scratch_file_factory create_file;
  /// Gets a packed `planned_batch` in each block. It is complete only if there are no errors.
  /// Null: no plan is needed.
  scratch_file* plan;
};

/// Adds the mistakes of the file to `errors`. Fails only if the check cannot be completed.
result<done> check_file(const file_check_parts& parts);

/// Returns "people" for `person`, and so on.
std::string plural_of(record_type type);

}  // namespace resalehub::market_import
