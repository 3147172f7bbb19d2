#pragma once
/// The sandbox's statement (psp.hpp). No entity keeps it, because that one would take part in every
/// purchase: it consists of the rows of the captured charges and of the rows that `store_line`
/// makes. Each reading begins with the first row. Pure functions, any thread.

#include "actors/entity/entity.hpp"
#include "actors/ports/psp.hpp"

namespace resalehub::sandbox_statement {

inline constexpr std::string_view lines_index = "sandbox_statement";

/// `owner` is the deciding entity, whose kind must list `lines_index`.
inline store_row store_line(const entity_id& owner, const psp::statement_line& line) {
  return {.index = std::string{lines_index},
          .key = to_text(owner) + line.reference,
          .value = packed(line)};
}

}  // namespace resalehub::sandbox_statement
