#pragma once
/// A public question about a listing. It is pending until the entity question_check has checked its
/// text: until then, and for good if it is rejected, only its author can see it. The seller can
/// answer an approved question once.

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/accounts/person.hpp"
#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"
#include "base/bounded.hpp"

namespace resalehub::question {

/// A question's id has the slot of its listing, so both are stored in the same partition.
using question_id = id<kind_prefix{"qst"}.packed>;

/// Returns the name of the index that lists the questions about a listing, newest first, in all
/// phases. The rows have no value.
std::string listing_questions_index(const listing_id& listing);

/// The fields that the command `submit`, its event, the state and the view have in common.
struct details {
  question_id id;
  resalehub::listing_id listing_id;
  user_id seller_id;
  person author;
  personal<resalehub::text<1, 1000, text_form::paragraph>> text;
  instant created_at;
};
RESALEHUB_DESCRIBE_GROUP(details, id, listing_id, seller_id, author, text, created_at)

struct text_body {
  resalehub::text<1, 1000, text_form::paragraph> text;
};
RESALEHUB_DESCRIBE(text_body, text)

// -- state ----------------------------------------------------------------------------------------

enum class phase { absent, pending, approved, answered, rejected };
BOOST_DESCRIBE_ENUM(phase, absent, pending, approved, answered, rejected)

struct state {
  question::details details;
  question::phase phase = phase::absent;
  std::optional<personal<std::string>> answer;
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, details, phase, answer, version)

// -- commands: the reply is the view --------------------------------------------------------------

/// Sent by the author of the question. Refused with not_found if `seller_id` is empty: the gateway
/// could not read the listing.
struct submit {
  question::details details;
  /// The entity question_check searches the text for these words.
  std::vector<std::string> blocked_words;
};
struct answer_ {
  text_body body;
};
using command = std::variant<submit, answer_, receive_answer>;
RESALEHUB_DESCRIBE(submit, details, blocked_words)
RESALEHUB_DESCRIBE(answer_, body)

// -- events ---------------------------------------------------------------------------------------

struct submitted {
  question::details details;
};
struct approved {};
struct rejected {};
struct answered {
  personal<std::string> text;
};
using event = std::variant<submitted, approved, rejected, answered>;
RESALEHUB_DESCRIBE(submitted, details)
RESALEHUB_DESCRIBE(approved)
RESALEHUB_DESCRIBE(rejected)
RESALEHUB_DESCRIBE(answered, text)

// -- public events --------------------------------------------------------------------------------

struct event_data {
  resalehub::listing_id listing_id;
  user_id seller_id;
  user_id author_id;
};
RESALEHUB_DESCRIBE(event_data, listing_id, seller_id, author_id)

// -- queries --------------------------------------------------------------------------------------

struct read {};  ///< The reply is the `view` of the question.
using query = std::variant<read>;

struct view {
  question::details details;
  phase status;
  std::optional<std::string> answer;
  std::uint64_t version;
  std::vector<std::string> allowed_actions;
};
RESALEHUB_DESCRIBE(view, details, status, answer, version, allowed_actions)

}  // namespace resalehub::question
