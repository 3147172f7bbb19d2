#pragma once
/// Answers requests for lists of entities. The rows of an index give the order and a first filter.
/// They may be slightly out of date, so each entity is then queried for its current state. A page
/// is full if there are enough items. Only if very few rows match the filter, reading stops before
/// that, and the page is short although it has a next one. Used by the request's coroutine only.

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// The query parameters that every route with a list has.
inline constexpr parameter_spec limit_parameter{.name = "limit",
                                                .kind = parameter_kind::integer,
                                                .description = "How many items a page may have.",
                                                .low = 1,
                                                .high = 100,
                                                .default_value = "20"};
inline constexpr parameter_spec cursor_parameter{
    .name = "cursor",
    .kind = parameter_kind::opaque,
    .description = "`page.next_cursor` of the previous page. Leave it out for the first page."};

struct list_query {
  std::string index;
  std::string from{};  ///< first index key to read; empty: from the start of the index
  std::string to{};    ///< index key before which reading stops; empty: to the end of the index
  bool descending = false;
  std::optional<slot_number> slot{};  ///< slot that stores the index; empty: merge all partitions
  kind_prefix kind{};                 ///< each key ends with the id of an entity of this kind
  /// Return whether an index row, or an entity's reply, belongs to the list. Empty: all do.
  std::function<bool(std::string_view value)> matches_row{};
  std::function<bool(const json_document& reply)> matches_entity{};
  /// If set, removes or changes replies by what other entities say. It may get a reply twice.
  std::function<task<result<done>>(std::vector<document_ptr>& replies)> revise_replies{};
  /// If set, takes the place of the index: returns at most `limit` rows after a key.
  std::function<task<result<std::vector<listed_row>>>(const std::string& after, std::size_t limit)>
      read_rows{};
  bool accepts_stale = false;  ///< the nearest replicas may answer the query (nearest_reads.hpp)
};

/// Returns a scan of the `rows` rows after `last_key` in the index, or of its first rows if there
/// is no `last_key`.
scan make_scan_after_key(const request_context& context, const list_query& list,
                         const std::optional<std::string>& last_key, std::size_t rows);

handler_result respond_with_replies(const request_context& context, list_query list,
                                    request_envelope query, document_of_answer read);

/// Responds with one page of the list: the replies of the entities whose ids are in the index rows.
template <class Query>
handler_result respond_with_entity_list(const request_context& context, list_query list,
                                        const Query& query) {
  list.kind = protocol_of<Query>::id_type::kind;
  return respond_with_replies(context, std::move(list), context.request_to({}, query),
                              take_document<typename protocol_of<Query>::template reply_to<Query>>);
}

struct index_page {
  std::vector<listed_row> rows;
  std::string last_key;  ///< for list_response()
};
/// Reads the matching rows of the page that the request asks for.
task<result<index_page>> read_index_page(const request_context& context, const list_query& list);

using document_of_row = result<document_ptr> (*)(listed_row& row);

/// For rows that clients see as they are stored (base/encoding/format_codec.hpp).
template <class Row>
result<document_ptr> stored_row(listed_row& row) {
  TRY(item, decode_any_format<Row>(row.value));  // stored JSON may lack newer members
  return to_document(raw_json{to_json(item)});
}

/// Responds with one page of the index rows themselves, for lists whose items are not entities. If
/// there is a `permission`, a query, its entity must answer it first.
handler_result respond_with_index_rows(const request_context& context, list_query list,
                                       document_of_row to_item,
                                       std::optional<request_envelope> permission = {});

/// Responds with one page of the stored rows of the entity that the path names, if that entity
/// answers the caller's query.
template <class Row, class Query>
handler_result respond_with_rows_of_entity(const request_context& context, const Query& query,
                                           auto index_of) {
  using id_type = typename protocol_of<Query>::id_type;
  const id_type id{context.addressed_entity(id_type::kind)};
  return respond_with_index_rows(context, {.index = index_of(id), .slot = id.slot}, stored_row<Row>,
                                 context.request_to(id, query));
}

}  // namespace resalehub
