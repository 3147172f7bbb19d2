#pragma once
/// The moderation rules of the marketplace: one entity, which staff edit. It is not on the path of
/// a request, because each event loop of a gateway screens content with its own copy of the rules.

#include <variant>

#include "actors/market/moderation.hpp"
#include "base/partial.hpp"

namespace resalehub::rule_book {

using rule_id = id<kind_prefix{"rule"}.packed>;
using rule_book_id = id<kind_prefix{"rbk"}.packed>;
rule_book_id derive_id();

inline constexpr std::size_t rules_max = 50;
inline constexpr std::size_t values_max = 5'000;  ///< of all rules together

enum class rule_type {
  words,            ///< the text has one of the words or phrases in `values`
  contact_details,  ///< the text has an e-mail or web address, or a phone or account number
  speed,            ///< the author has sent more than `per_hour` pieces
  known_pictures,   ///< the picture resembles one whose hash is in `values`
  everything,
};
BOOST_DESCRIBE_ENUM(rule_type, words, contact_details, speed, known_pictures, everything)

struct rule_details {
  text<1, 60> name;
  rule_type type;
  std::vector<moderation::content_kind> applies_to;
  moderation::rule_action action;  ///< `allow` turns the rule off
  std::optional<std::vector<text<1, 60>>> values = {};
  std::optional<bounded_integer<1, 100'000>> per_hour = {};
  since_format<8, bool> newcomers_only = {};
};
RESALEHUB_DESCRIBE_GROUP(rule_details, name, type, applies_to, action, values, per_hour,
                         newcomers_only)

struct rule {
  rule_id id;
  rule_details details;
};
RESALEHUB_DESCRIBE(rule, id, details)

struct edit_body : partial<rule_details> {};

// -- state ----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(phase, active)

struct state {
  std::vector<rule> rules;
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, rules, version)

// -- commands of staff: the reply is the `rule` as JSON -------------------------------------------

struct add {
  rule_details details;
};
struct edit {
  rule_id id;
  edit_body body;
};
struct remove {
  rule_id id;
};
RESALEHUB_DESCRIBE(add, details)
RESALEHUB_DESCRIBE(edit, id, body)
RESALEHUB_DESCRIBE(remove, id)

// -- events ---------------------------------------------------------------------------------------

struct rule_saved {
  rule_book::rule rule;
};
struct rule_removed {
  rule_id id;
};
using event = std::variant<rule_saved, rule_removed>;
RESALEHUB_DESCRIBE(rule_saved, rule)
RESALEHUB_DESCRIBE(rule_removed, id)

// -- queries --------------------------------------------------------------------------------------

/// Sent by the gateway. The reply is the `view`, without rules if the version is the known one.
struct read {
  std::optional<std::uint64_t> known_version = {};
};
RESALEHUB_DESCRIBE(read, known_version)

struct view {
  std::vector<rule> data;
};
RESALEHUB_DESCRIBE(view, data)

RESALEHUB_PROTOCOL(rule_book_id, void, command_list<client_reply<rule, add, edit, remove>>,
                   query_list<client_reply<view, read>>)

}  // namespace resalehub::rule_book
