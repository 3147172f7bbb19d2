#pragma once
/// The public events of the market (docs/api/events.md). An entity declares their types in a table,
/// and derives them from its stored events. The runtime appends them to the feed of the partition,
/// in the log entry of the decision. Values and pure functions, any thread.
///
///   constexpr auto question_events = make_event_types<event_data>({
///       {"question.answered", "The seller answered a question."},
///   });
///   void add_feed_events(const state& s, const event& e, feed_writer& feed) {
///     if (std::holds_alternative<answered>(e))
///       feed.add(question_events["question.answered"], {.listing_id = s.listing}, {s.author});
///   }
///   // in the entity_kind:  .event_types = describe_events(question_events)
///
/// The feed is sent to other systems, and an erasure empties only `title` and `url` in it. So the
/// other data of an event consists of ids, amounts and states, never of personal data or secrets.

#include <array>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "actors/entity/ids.hpp"
#include "base/encoding/format_codec.hpp"
#include "base/encoding/schema.hpp"

namespace resalehub {

// -- events ---------------------------------------------------------------------------------------

struct feed_event {
  std::string type;
  entity_id entity;
  /// Number of stored events of the entity, including the one from which this event is derived.
  std::uint64_t version = 0;
  instant at;
  std::string data;  ///< the type's `Data` (base/encoding/format_codec.hpp)
  /// The accounts whose event logs receive the event. It is empty in these logs.
  std::vector<user_id> accounts = {};
  /// Grows along the feed of a partition, and differs for all events of an entity.
  std::uint64_t position = 0;
  /// Position in the sequence from which the event was read: that feed, or an account's event log.
  std::uint64_t seq = 0;
};
RESALEHUB_DESCRIBE(feed_event, type, entity, version, at, data, accounts, position, seq)

using event_id = id<kind_prefix{"evt"}.packed>;
/// Returns the id of an event, which is the same for all of its readers.
event_id event_id_of(const feed_event& event);

/// Returns true if there are no patterns, or if one matches: "order.paid", "order.*" or "*".
bool matches_event_type(std::span<const std::string> patterns, std::string_view type);

// -- types of events ------------------------------------------------------------------------------

struct event_type {
  std::string_view name;
  std::string_view summary;
  json_schema (*data_schema)(schema_registry&) = nullptr;
  /// A JSON object with example values for those fields of the data whose type suggests none.
  std::string_view example_values = {};
  raw_json (*data_as_json)(std::string_view data) = nullptr;
  /// Returns the data in the same encoding, without the texts that a person has written.
  std::string (*without_texts)(std::string_view data) = nullptr;
};

/// The name of a declared type whose events carry `Data`.
template <class Data>
struct event_name {
  std::string_view text;
};

template <class Data, std::size_t Size>
struct event_type_table {
  std::array<event_type, Size> rows;

  /// A name that is not in the table does not compile.
  consteval event_name<Data> operator[](std::string_view name) const {
    std::size_t row = 0;
    while (rows.at(row).name != name) ++row;
    return {name};
  }
};

template <class Data>
json_schema event_data_schema(schema_registry& schemas) {
  return schemas.of<Data>(schema_use::response);
}

template <class Data>
std::string event_data_without_texts(std::string_view bytes) {
  auto data = decode_any_format<Data>(bytes).value();
  bool has_text = false;
  members_of<Data>.for_each([&](auto member) {
    if (member.name != "title" && member.name != "url") return;
    has_text = true;
    if constexpr (is_optional<typename decltype(member)::type>) member.of(&data).emplace();
    else member.of(&data) = {};
  });
  if (!has_text) return std::string{bytes};
  return is_json_object(bytes) ? to_json(data) : packed(data);
}

/// Declares the types of events that carry `Data`, a described struct. A row is {name, summary}.
template <class Data, std::size_t Size>
constexpr event_type_table<Data, Size> make_event_types(const event_type (&rows)[Size],
                                                        std::string_view example_values = {}) {
  event_type_table<Data, Size> table{std::to_array(rows)};
  for (auto& row : table.rows) {
    row.data_schema = event_data_schema<Data>;
    row.example_values = example_values;
    row.data_as_json = json_of_any_format<Data>;
    row.without_texts = event_data_without_texts<Data>;
  }
  return table;
}

template <class... Table>
std::vector<event_type> describe_events(const Table&... tables) {
  std::vector<event_type> types;
  (types.insert(types.end(), tables.rows.begin(), tables.rows.end()), ...);
  return types;
}

/// Collects the public events that an entity derives from one stored event.
class feed_writer {
 public:
  feed_writer(const entity_id& entity, std::uint64_t version, instant at,
              std::vector<feed_event>& events)
      : entity_(entity), version_(version), at_(at), events_(events) {}

  /// Adds an event that all `accounts` may read. Empty and repeated accounts are left out.
  template <class Data>
  void add(event_name<Data> type, const std::type_identity_t<Data>& data,
           std::vector<user_id> accounts) {
    add_encoded(type.text, packed(data), std::move(accounts));
  }

 private:
  void add_encoded(std::string_view type, std::string data, std::vector<user_id> accounts);

  entity_id entity_;
  std::uint64_t version_;
  instant at_;
  std::vector<feed_event>& events_;
};

}  // namespace resalehub
