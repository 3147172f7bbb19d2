#include "base/problem.hpp"

#include <iterator>

#include "base/check.hpp"

namespace resalehub {
namespace {

constexpr code_row rows[] = {
#define RESALEHUB_CODE(name, status, retryable, title, advice) \
  {code::name, #name, status, retryable, title, advice},
#include "base/problem_codes.inc"
#undef RESALEHUB_CODE
};

}  // namespace

std::span<const code_row> all_codes() { return rows; }

const code_row& code_row_of(code which) {
  const auto at = static_cast<std::size_t>(which);
  check(at < std::size(rows), "every problem code is in the table");
  return rows[at];
}

std::optional<code> code_from_name(std::string_view name) {
  for (const auto& row : rows)
    if (row.name == name) return row.code;
  return std::nullopt;
}

problem version_conflict(std::uint64_t version) {
  return problem{code::version_conflict, "it has changed since you read it"}.with(
      "version", static_cast<std::int64_t>(version));
}

problem invalid_field(std::string pointer, code which, std::string sentence) {
  return problem{code::validation_failed, "some fields are wrong"}.at(std::move(pointer), which,
                                                                      std::move(sentence));
}

problem::problem() = default;
problem::problem(resalehub::code which, const char* sentence) : code(which), detail(sentence) {}
problem::problem(resalehub::code which, std::string sentence)
    : code(which), detail(std::move(sentence)) {}
problem::problem(const problem&) = default;
problem::problem(problem&&) noexcept = default;
problem& problem::operator=(const problem&) = default;
problem& problem::operator=(problem&&) noexcept = default;
problem::~problem() = default;

problem&& problem::with(std::string name, meta_value value) && {
  meta.push_back({std::move(name), std::move(value)});
  return std::move(*this);
}

problem&& problem::at(std::string pointer, resalehub::code which, std::string sentence) && {
  errors.push_back({std::move(pointer), which, std::move(sentence)});
  return std::move(*this);
}

}  // namespace resalehub
