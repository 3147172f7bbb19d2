#pragma once
/// The interface of a type of record in a market file (docs/reference/market-file.md). A record is
/// a described struct whose first member is `std::string type`, with three functions:
///
///   record_outline outline_of(const R&);
///   task<result<record_identity>> check_record(const record_context&, const R&);
///   task<result<adoption>> adopt_record(const record_context&, const R&);
///
/// `outline_of` is pure and runs in the command. The other two run on a loop of a node, for many
/// records at once. `check_record` writes nothing, and finds all that `adopt_record` would refuse.
/// `adopt_record` is repeated after any failure and by every later run, so it must complete its own
/// earlier work and change nothing else. A retryable problem repeats the batch. Any other problem
/// is reported with the record's line, and with the pointers of its `errors`.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/bounded.hpp"
#include "base/id.hpp"
#include "base/result.hpp"
#include "gateway/server/loop.hpp"

namespace resalehub {
struct request_context;
}

namespace resalehub::market_import {

/// In the order of the import. A record may refer only to records of earlier types.
enum class record_type : std::uint8_t {
  person,
  listing,
  cart,
  order,
  checkout,
  review,
  conversation,
  message,
  redirect,
};
BOOST_DESCRIBE_ENUM(record_type, person, listing, cart, order, checkout, review, conversation,
                    message, redirect)

/// The id of a record in the old market. It is unique among the records of one type.
using old_id = text<1, 200>;

/// The first line of a file.
struct market_record {
  std::string type = "market";
  bounded_integer<1, 1> format{};
  text<1, 100> source{};          ///< names the old market; new ids are derived from it
  std::optional<bool> own_ids{};  ///< the ids are those of Resale Hub, and are kept
};
RESALEHUB_DESCRIBE(market_record, type, format, source, own_ids)

/// The last line of a file. A file without it is cut off.
struct end_record {
  std::string type = "end";
  std::optional<std::uint64_t> records{};  ///< between the first line and this one
};
RESALEHUB_DESCRIBE(end_record, type, records)

struct record_reference {
  std::string pointer;  ///< of the member, such as "/seller"
  record_type type{};
  std::string id;
  bool may_be_missing = false;
};
RESALEHUB_DESCRIBE(record_reference, pointer, type, id, may_be_missing)

/// A file that a record names, by a path relative to the market file or by a URL.
struct record_attachment {
  std::string pointer;
  std::string location;
};
RESALEHUB_DESCRIBE(record_attachment, pointer, location)

struct record_outline {
  std::string id{};  ///< empty if the record has none
  std::vector<record_reference> references{};
  /// Records of one type with the same group are adopted one after the other, in the order of
  /// `position` and then of their lines. Empty: the record belongs to no group.
  std::string group{};
  std::int64_t position = 0;
  std::vector<record_attachment> attachments{};
};
RESALEHUB_DESCRIBE(record_outline, id, references, group, position, attachments)

/// A value that only one record may have under this noun, such as a normalised e-mail address.
struct unique_value {
  std::string pointer;
  std::string value;
  std::string noun;  ///< for the message "line 7 has the same e-mail address"
};
RESALEHUB_DESCRIBE(unique_value, pointer, value, noun)

/// The result of a record's check. Records that refer to it get `id` and `facts`.
struct record_identity {
  /// The entity that the record becomes. Two records of a type must not become the same one.
  /// None if the record is only a part of an entity.
  entity_id id{};
  std::string facts{};  ///< any few bytes, such as a packed struct; without personal data
  std::vector<unique_value> unique_values{};
  bool needs_attachments = true;          ///< false if an earlier run has stored them
  std::vector<field_problem> warnings{};  ///< the report names them, and the import goes on
};
RESALEHUB_DESCRIBE(record_identity, id, facts, unique_values, needs_attachments, warnings)

struct resolved_record {
  record_type type{};
  std::string old_id{};
  entity_id id{};
  std::string facts{};
};
RESALEHUB_DESCRIBE(resolved_record, type, old_id, id, facts)

/// The additions of the command to one line.
struct record_links {
  std::vector<resolved_record> references{};
  std::uint64_t number_in_group = 0;  ///< from 1; 0 without a group
  bool has_next_in_group = false;
  /// The rest is set only for `adopt_record`. These two are from the record's `record_identity`.
  entity_id id{};
  std::string facts{};
  /// The result of `send_attachment` for each attachment; none without `needs_attachments`.
  std::vector<std::string> attachments{};
};
RESALEHUB_DESCRIBE(record_links, references, number_in_group, has_next_in_group, id, facts,
                   attachments)

enum class adoption : std::uint8_t { created, unchanged };
BOOST_DESCRIBE_ENUM(adoption, created, unchanged)

struct record_context {
  const request_context& request;  ///< its commands are sent by the operator
  const market_record& market;
  record_type type;
  const record_links& links;

  bool has_own_ids() const { return market.own_ids.value_or(false); }

  /// Returns a record that the outline refers to. Null only if it `may_be_missing`.
  const resolved_record* find(record_type wanted, const old_id& id) const;
  /// Returns the new id of a record that the outline refers to; none if it is missing.
  template <class Id>
  Id id_of(record_type wanted, const old_id& id) const {
    const auto* found = find(wanted, id);
    return found != nullptr ? Id{found->id} : Id{};
  }

  /// Returns the id for this record's entity, which is the same in every run: `id` itself if the
  /// file has own ids, else a hash of source, type and `id`. With `at`, its ULID starts with that
  /// time. Fails for "/id" if an own id is malformed.
  template <class Id>
  result<Id> new_id(const old_id& id, slot_number slot, std::optional<instant> at = {}) const {
    TRY(any, new_entity_id(Id::kind, id, slot, at));
    return Id{any};
  }
  result<entity_id> new_entity_id(kind_prefix kind, const old_id& id, slot_number slot,
                                  std::optional<instant> at) const;
  /// Returns the slot for a record without an owner. It is the same at every node.
  slot_number new_slot(const old_id& id) const;
};

}  // namespace resalehub::market_import
