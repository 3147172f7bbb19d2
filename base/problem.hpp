#pragma once
/// The reason why a request is refused, as a value. Entities and the gateway return it instead of
/// throwing; the HTTP server turns it into an application/problem+json response (RFC 9457). The
/// table problem_codes.inc defines all codes with their HTTP status and texts.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "base/described.hpp"
#include "base/money.hpp"

namespace resalehub {

enum class code : std::uint16_t {
#define RESALEHUB_CODE(name, status, retryable, title, advice) name,
#include "base/problem_codes.inc"
#undef RESALEHUB_CODE
};

/// A row of problem_codes.inc.
struct code_row {
  resalehub::code code;
  std::string_view name;    ///< the code's name as it is sent and stored, e.g. "not_found"
  int status;               ///< HTTP status
  bool retryable;           ///< the same request may succeed later
  std::string_view title;   ///< what happened, without the details of one occurrence
  std::string_view advice;  ///< what the client should do
};
/// Returns all problem codes in the order of problem_codes.inc.
std::span<const code_row> all_codes();
const code_row& code_row_of(code which);
std::optional<code> code_from_name(std::string_view name);

using meta_value = std::variant<std::int64_t, std::string, std::vector<std::string>, money>;

struct meta_entry {
  std::string name;
  meta_value value;
  friend bool operator==(const meta_entry&, const meta_entry&) = default;
};

/// An invalid field of the request. `pointer` is a JSON pointer into the body (RFC 6901), or
/// "?name" for a query parameter.
struct field_problem {
  std::string pointer;
  resalehub::code code = {};
  std::string detail;
  friend bool operator==(const field_problem&, const field_problem&) = default;
};

struct problem {
  resalehub::code code = {};
  std::string detail;  ///< shown to the user: must not contain ids or data of other users
  std::vector<field_problem> errors;
  std::vector<meta_entry> meta;
  std::optional<std::int64_t> retry_after_ms;
  /// True if this problem is the stored response to an earlier attempt of the same request. This
  /// flag is not serialised.
  bool replayed = false;

  // The members below are not inline, so that code that returns a problem compiles faster.
  problem();
  problem(resalehub::code which, const char* sentence);
  problem(resalehub::code which, std::string sentence);
  problem(const problem&);
  problem(problem&&) noexcept;
  problem& operator=(const problem&);
  problem& operator=(problem&&) noexcept;
  ~problem();

  problem&& with(std::string name, meta_value value) &&;
  problem&& at(std::string pointer, resalehub::code which, std::string sentence) &&;
  int status() const { return code_row_of(code).status; }
  bool retryable() const { return code_row_of(code).retryable; }
  friend bool operator==(const problem&, const problem&) = default;
};

RESALEHUB_DESCRIBE(meta_entry, name, value)
RESALEHUB_DESCRIBE(field_problem, pointer, code, detail)
RESALEHUB_DESCRIBE(problem, code, detail, errors, meta, retry_after_ms)

/// Returns a 412 problem that contains the current version of the entity.
problem version_conflict(std::uint64_t version);
/// Returns a 422 validation_failed problem for one field.
problem invalid_field(std::string pointer, code which, std::string sentence);

}  // namespace resalehub
