// Searches the conversations of one user by reading them. There is no index to keep up to date
// with each message; instead, a page reads a limited number of rooms and messages.

#include "actors/community/room_list.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/staff/rule_matcher.hpp"
#include "gateway/api/community/rooms.hpp"

namespace resalehub {
namespace {

constexpr std::size_t searched_rooms_max = 50;
constexpr std::uint32_t searched_messages_max = 1'000;
constexpr std::size_t searched_bytes_max = 1 << 20;
/// A message can have 16 kB, and the rows of a scan delay Raft's heartbeats between two nodes.
constexpr std::uint32_t search_scan_rows = 100;

using moderation::without_case_and_accents;

}  // namespace

/// The cursor is the key of the last message read, followed by the sort key of its room.
handler_result search_messages(request_context& context) {
  CO_TRY(wanted, page_request_of(context));
  const auto phrase =
      without_case_and_accents(context.query_parameters.text_value("q").value_or(""));
  const auto newest = row_key::ascending(UINT64_MAX);
  const auto cursor = wanted.after.value_or(newest);
  const auto first_room = cursor.substr(newest.size());
  // A prefix of the key sorts before it, so the page starts with that room.
  const room_list::read_page query{.after = first_room.substr(0, first_room.size() - 1),
                                   .limit = searched_rooms_max};
  CO_TRY(rooms, co_await context.call(room_list::derive_id(context.user()), query));
  std::vector<document_ptr> items;
  std::size_t messages_read = 0;
  std::size_t bytes_read = 0;
  for (const auto& one : rooms.entries) {
    const auto room_key = room_list::sort_key_of(one);
    if (rooms.has_more && &one == &rooms.entries.back())
      co_return list_response(context, items, newest + room_key);
    scan messages{.index = room::messages_index(one.room_id),
                  .to = room_key == first_room ? cursor.substr(0, newest.size()) : newest,
                  .descending = true,
                  .limit = search_scan_rows,
                  .slot = one.room_id.slot};
    std::optional<room::membership_response> member;  // read at the first match
    for (bool has_more = true; has_more;) {
      CO_TRY(rows, co_await context.read_rows(messages));
      has_more = rows.size() == search_scan_rows;
      for (const auto& row : rows) {
        CO_TRY(message, decode_any_format<room::message>(row.value));
        if (without_case_and_accents(message.text).find(phrase) != std::string::npos) {
          if (!member) {
            CO_TRY(read, co_await context.call(one.room_id, room::read_membership{}));
            member = read;
          }
          if (message.sender_id != member->hidden_sender.value_or(user_id{}))
            items.push_back(to_document(std::move(message)));
        }
        bytes_read += row.value.size();
        if (++messages_read == searched_messages_max || bytes_read >= searched_bytes_max ||
            items.size() == wanted.limit)
          co_return list_response(context, items, row.key + room_key);
        messages.to = row.key;
      }
    }
  }
  co_return list_response(context, items, {});
}

}  // namespace resalehub
