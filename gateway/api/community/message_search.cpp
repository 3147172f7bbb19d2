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

/// Starts the position of a room that the list has dropped. It sorts after every key of the list.
const std::string dropped_room_mark(8, '\xff');
constexpr std::uint32_t checked_rooms_max = 1'000;

struct searched_room {
  room_id id;
  std::string position;
};
struct searched_rooms {
  std::vector<searched_room> rooms = {};
  std::string next = {};  ///< the position at which the next page starts; empty: there is none
};

task<result<searched_rooms>> find_listed_rooms(request_context& context, std::string first) {
  // A prefix of the key sorts before it, so the page starts with that room.
  const room_list::read_page query{.after = first.substr(0, first.size() - 1),
                                   .limit = searched_rooms_max};
  CO_TRY(listed, co_await context.call(room_list::derive_id(context.user()), query));
  searched_rooms found;
  for (const auto& one : listed.entries)
    found.rooms.push_back({.id = one.room_id, .position = room_list::sort_key_of(one)});
  if (listed.has_more) {
    found.next = found.rooms.back().position;
    found.rooms.pop_back();
  } else if (listed.is_full) {
    found.next = dropped_room_mark;
  }
  co_return found;
}

task<result<searched_rooms>> find_unlisted_rooms(request_context& context, std::string first) {
  const scan all{.index = room_list::all_rooms_index(context.user()),
                 .from = first.substr(dropped_room_mark.size()),
                 .limit = checked_rooms_max};
  CO_TRY(rows, co_await context.read_rows(all));
  room_list::find_dropped query;
  for (const auto& row : rows) query.rooms.push_back(row_key::id_at_end<room_id>(row.key).value());
  CO_TRY(dropped, co_await context.call(room_list::derive_id(context.user()), query));
  searched_rooms found;
  for (std::size_t n = 0; n < rows.size() && found.next.empty(); ++n) {
    const auto count = found.rooms.size();
    if (count == searched_rooms_max || n + 1 == checked_rooms_max)
      found.next = dropped_room_mark + rows[n].key;
    else if (count < dropped.size() && dropped[count] == query.rooms[n])
      found.rooms.push_back({.id = dropped[count], .position = dropped_room_mark + rows[n].key});
  }
  co_return found;
}

task<result<searched_rooms>> find_rooms(request_context& context, const std::string& first) {
  return first.starts_with(dropped_room_mark) ? find_unlisted_rooms(context, first)
                                              : find_listed_rooms(context, first);
}

}  // namespace

/// The cursor is the key of the last message read, followed by the position of its room. The rooms
/// of the list come first, and then those that it has dropped.
handler_result search_messages(request_context& context) {
  CO_TRY(wanted, page_request_of(context));
  const auto phrase =
      without_case_and_accents(context.query_parameters.text_value("q").value_or(""));
  const auto newest = row_key::ascending(UINT64_MAX);
  const auto cursor = wanted.after.value_or(newest);
  const auto first_room = cursor.substr(newest.size());
  CO_TRY(searched, co_await find_rooms(context, first_room));
  std::vector<document_ptr> items;
  std::size_t messages_read = 0;
  std::size_t bytes_read = 0;
  for (const auto& one : searched.rooms) {
    const auto& room_key = one.position;
    scan messages{.index = room::messages_index(one.id),
                  .to = room_key == first_room ? cursor.substr(0, newest.size()) : newest,
                  .descending = true,
                  .limit = search_scan_rows,
                  .slot = one.id.slot};
    std::optional<room::membership_response> member;  // read at the first match
    for (bool has_more = true; has_more;) {
      CO_TRY(rows, co_await context.read_rows(messages));
      has_more = rows.size() == search_scan_rows;
      for (const auto& row : rows) {
        CO_TRY(message, decode_any_format<room::message>(row.value));
        if (without_case_and_accents(message.text).find(phrase) != std::string::npos) {
          if (!member) {
            CO_TRY(read, co_await context.call(one.id, room::read_membership{}));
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
  co_return list_response(context, items, searched.next.empty() ? "" : newest + searched.next);
}

}  // namespace resalehub
