#pragma once
/// Decides whether a question may be published: it must not contain a blocked word. There is one
/// such entity in each slot, and every question sends its text to the one in its own slot. The
/// runtime repeats the delivery until it is answered, so no question is lost while this entity
/// cannot run.

#include <string>
#include <variant>
#include <vector>

#include "actors/entity/entity.hpp"

namespace resalehub::question_check {

entity_id derive_id(slot_number slot);

struct check {  ///< Sent by a question. The reply is an encoded `verdict`.
  std::string text;
  /// Words that a question must not contain (option questions.blocked_words).
  std::vector<std::string> blocked_words;
};
using command = std::variant<check>;
RESALEHUB_DESCRIBE(check, text, blocked_words)

struct verdict {
  bool accepted;
};
RESALEHUB_DESCRIBE(verdict, accepted)

enum class phase { absent, active };
BOOST_DESCRIBE_ENUM(phase, absent, active)

struct state {
  std::uint64_t accepted = 0;  ///< number of accepted questions, for operators
  std::uint64_t rejected = 0;
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, accepted, rejected, version)

struct checked {
  bool accepted;
};
using event = std::variant<checked>;
RESALEHUB_DESCRIBE(checked, accepted)

/// This query is always refused with not_found. Operators inspect the state instead.
struct read {};
using query = std::variant<read>;
RESALEHUB_DESCRIBE(read)

}  // namespace resalehub::question_check
