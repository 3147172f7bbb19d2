#pragma once
/// Sends a file of any size in flat memory: a source writes one bounded part at a time, and is
/// called again when the client has taken it. If a part cannot be read, the connection ends without
/// the last chunk, so no client takes a part of the file for the whole. Used on the request's loop.

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "gateway/api/shared/csv_writer.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

inline constexpr parameter_spec separator_parameter{
    .name = "separator",
    .kind = parameter_kind::choice,
    .description = "With `semicolon`, numbers have a decimal comma.",
    .choices = "comma|semicolon",
    .default_value = "comma"};

/// It outlives the request, so it must not refer to the `request_context`. Take the deadline of
/// each read from `loop.shared.deadline()`.
class download_source {
 public:
  virtual ~download_source() = default;
  /// Writes the next part, which may be empty, and returns true if another one follows. After a
  /// retryable problem, the output of that call is dropped and the call is repeated twice, so
  /// change the position only after the last step that can fail.
  virtual task<result<bool>> write_part(loop_state& loop, csv::writer& out) = 0;
};

struct download {
  std::string file_name;  ///< ASCII without spaces, such as "orders.csv"
  /// The header of a CSV file. Without columns, the file is plain text.
  std::vector<std::string_view> columns = {};
  std::shared_ptr<download_source> source = {};
};

/// Reads the first part, so that its failure becomes the response. On a route for staff it first
/// enters the request into the audit log, and notifies the administrators. A CSV file follows the
/// route's `separator_parameter`, if it has one. Pass a named variable with std::move.
handler_result respond_with_download(const request_context& context, download file);

}  // namespace resalehub
