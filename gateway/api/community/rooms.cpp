#include "gateway/api/community/rooms.hpp"

#include <algorithm>

#include "actors/community/room_list.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/trade/order/order.hpp"
#include "gateway/api/catalog/listing_quotes.hpp"
#include "gateway/api/community/chat_messages.hpp"
#include "gateway/api/community/deal_thread.hpp"
#include "gateway/api/shared/screening.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

/// Returns the members of the room that the body asks for. `seller` is empty if the room exists: it
/// is not needed then, and the listing may have been removed since.
task<result<room::subject>> room_subject_for_listing(request_context& context,
                                                     const id_text& written) {
  CO_TRY(listing, parse_id<listing_id>(written));
  room::subject subject{.listing = listing, .buyer = context.user(), .seller = {}};
  const auto id = room::derive_id(context.user(), listing, context.parts());
  auto existing = co_await context.call(id, room::read{});
  if (existing) co_return subject;
  if (existing.problem().code != code::not_found) co_return std::move(existing).problem();
  CO_TRY(quote, co_await fetch_quote_to_contact_seller(context, listing));
  subject.seller = quote.seller_id;
  co_return subject;
}

/// The buyer and the seller of an order may write to each other whatever has become of the
/// listing. The number of orders limits the number of these rooms.
task<result<room::subject>> room_subject_for_order(request_context& context,
                                                   const id_text& written) {
  CO_TRY(id, parse_id<order_id>(written));
  CO_TRY(sold, co_await context.call(id, order::read{}));
  const auto partner = context.user() == sold.buyer_id ? sold.seller_id : sold.buyer_id;
  CO_TRY_VOID(co_await check_not_blocked(context, partner));
  const room::subject subject{.order = id, .buyer = sold.buyer_id, .seller = sold.seller_id};
  co_return subject;
}

handler_result open_room(request_context& context, const room::open_body& body) {
  CO_TRY_VOID(room::check_field_combination(body));
  result<room::subject> subject = room::subject{};
  if (body.order_id) subject = co_await room_subject_for_order(context, *body.order_id);
  else subject = co_await room_subject_for_listing(context, *body.listing_id);
  if (!subject) co_return std::move(subject).problem();
  const auto id = subject->order
                      ? room::derive_id(subject->buyer, *subject->order, context.parts())
                      : room::derive_id(subject->buyer, *subject->listing, context.parts());
  auto request = context.request_to(id, room::open{*subject});
  co_return co_await context.relay(std::move(request));
}

// -- the list of rooms ----------------------------------------------------------------------------

struct room_page {
  std::vector<room::view> data;  //!< Your conversations.
  page_position page;            //!< Leads to the next page.
  //! The number of unread messages in all your conversations.
  std::uint64_t unread_total;
};
RESALEHUB_DESCRIBE(room_page, data, page, unread_total)

/// Reads the rooms of a page of the list. The list may be up to `room::report_interval` old, so its
/// total of unread messages is corrected with the rooms' current counts.
task<result<room_page>> refresh_room_page(const request_context& context,
                                          const room_list::page& listed) {
  std::vector<room_id> ids;
  for (const auto& one : listed.entries) ids.push_back(one.room_id);
  auto rooms = co_await context.call_each(ids, room::read{});
  room_page out{.data = {}, .page = {}, .unread_total = listed.unread_total};
  for (std::size_t i = 0; i < rooms.size(); ++i) {
    CO_TRY(now, std::move(rooms[i]));
    out.unread_total += now.unread - listed.entries[i].summary.unread;
    out.data.push_back(std::move(now));
  }
  std::ranges::stable_sort(out.data, std::greater{}, &room::view::updated_at);
  co_return out;
}

handler_result list_rooms(request_context& context) {
  CO_TRY(wanted, page_request_of(context));
  room_list::read_page query{.after = wanted.after.value_or(""), .limit = wanted.limit};
  const auto& given = context.query_parameters;
  query.archived = given.text_value("archived") == "true";
  if (given.text_value("unread")) query.is_unread = true;
  if (const auto listing = given.text_value("listing_id"))
    query.listing = id_from_text<listing_id>(*listing).value_or(listing_id{});
  CO_TRY(listed, co_await context.call(room_list::derive_id(context.user()), query));
  CO_TRY(rooms, co_await refresh_room_page(context, listed));
  if (query.is_unread)
    std::erase_if(rooms.data, [](const room::view& one) { return one.unread == 0; });
  const auto last_key = listed.has_more ? room_list::sort_key_of(listed.entries.back()) : "";
  co_return page_response(context, std::move(rooms), last_key);
}

// -- messages -------------------------------------------------------------------------------------

handler_result post_message(request_context& context, const room::post_body& body) {
  CO_TRY(id, context.path_id<room_id>());
  request_envelope request = context.request_to(id, room::post{});
  // `client_msg_id` gives the message its own identity, so the Idempotency-Key is the second one.
  if (request.second_identity)
    request.second_identity =
        request_identity{.id = request.id, .fingerprint = request.fingerprint};
  CO_TRY(response,
         co_await post_to_room(context.loop, author_of(context), std::move(request), body));
  auto out = json_response(response.replayed ? 200 : 201, std::move(response.reply));
  if (response.replayed) out.fields.emplace_back("Idempotent-Replayed", "true");
  co_return out;
}

/// Edits a message, or without a text deletes it. If-Match and the ETag are the message's version.
handler_result change_chat_message(request_context& context, std::optional<std::string> text) {
  CO_TRY(id, context.path_id<message_id>(1));
  room::change_message change{id, text, std::exchange(context.expected_version, {})};
  CO_TRY(in_room, context.path_id<room_id>());
  request_envelope request = context.request_to(in_room, change);
  auto changed = co_await change_in_room(context.loop, author_of(context), std::move(request),
                                         std::move(change));
  if (changed) changed->version = changed->reply.version;
  co_return to_http_response(std::move(changed));
}

struct text_check {
  //! The signs of danger that a recipient would be warned about.
  danger_signs warnings;
  //! The words for which the text would wait for a moderator. Null if there are none.
  std::optional<std::vector<std::string>> held_words = {};
};
RESALEHUB_DESCRIBE(text_check, warnings, held_words)

handler_result check_draft(request_context& context, const room::edit_body& body) {
  text_check found{danger_signs_in(context.loop, body.text.value)};
  const auto place = context.query_parameters.text_value("held_in");
  if (place) found.held_words.emplace();
  if (place && holds_spam(context.loop) && author_of(context).is_newcomer())
    found.held_words = links_in(
        context.loop, body.text.value,
        place == "order" ? moderation::link_kind::other_host : moderation::link_kind::plain_host);
  co_return json_response(200, std::move(found));
}

handler_result edit_chat_message(request_context& context, const room::edit_body& body) {
  return change_chat_message(context, body.text.value);
}

template <class Command, bool On>
handler_result set_room_preference(request_context& context) {
  return context.relay_to_path(Command{On});
}

handler_result mark_room_read(request_context& context, const room::mark_read_body& body) {
  const auto seq = static_cast<std::uint64_t>(body.seq.value);
  return context.relay_to_path(room::mark_read{seq});
}

handler_result list_messages(request_context& context) {
  CO_TRY(id, context.path_id<room_id>());
  const auto after = context.query_parameters.integer_value("after_seq");
  const auto before = context.query_parameters.integer_value("before_seq");
  if (after && before)
    co_return problem{code::invalid_parameter, "Send either after_seq or before_seq, not both."};
  list_query messages{.index = room::messages_index(id), .slot = id.slot};
  if (before) {
    messages.to = row_key::ascending(static_cast<std::uint64_t>(*before));
    messages.descending = true;
  } else {
    messages.from = row_key::ascending(static_cast<std::uint64_t>(after.value_or(0)) + 1);
  }
  CO_TRY_VOID(page_request_of(context));
  CO_TRY(member, co_await context.call(id, room::read_membership{}));
  CO_TRY(page, co_await read_index_page(context, messages));
  std::vector<document_ptr> items;
  for (const auto& row : page.rows) {
    CO_TRY(stored, decode_any_format<room::message>(row.value));
    items.push_back(to_document(room::without_fraud(std::move(stored), member.hidden_sender)));
  }
  co_return list_response(context, std::move(items), page.last_key);
}

}  // namespace

api_resource room_routes() {
  using enum http_method;
  using api = entity_routes<room::protocol>;
  const auto sequence = [](std::string_view name, std::string_view description) {
    return parameter_spec{.name = name,
                          .kind = parameter_kind::integer,
                          .description = description,
                          .high = 9'007'199'254'740'991};
  };
  return {
      .name = "Chat",
      .description =
          "In a chat room, a buyer and a seller talk about a listing or an order. Only they can "
          "see it. "
          "Its messages are numbered 1, 2, 3 and so on; the live channel delivers new ones "
          "at once.",
      .scope = "messages",
      .path_parameters = {{"id", "The id of the chat room, or of the order."},
                          {"message_id", "The id of the message."}},
      .example_values = R"({
        "participants": ["usr_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "usr_VF413HFM8DKN4HV8VW6KXXS31Z5N4"],
        "display_name": "Mara",
        "last_seq": 2,
        "read_seq": 1,
        "unread": 1,
        "order_id": null,
        "client_msg_id": "c1f0",
        "text": "Is the bicycle still available?",
        "listing_id": "lst_VF413HFM8DKN4HV8VW6KXXS31Z5N3"
      })",
      .open_to = circle::everybody,
      .routes = {
          {.at = {post, "/v1/rooms"},
           .open_to = circle::traders,
           .summary = "Opens a chat room about a listing or an order.",
           .description =
               "Send `listing_id` to write to the seller of a listing. Send `order_id` as the "
               "buyer or the seller of an order to write to the other one, whatever has become of "
               "the listing. There is one room for each buyer and listing, and one for each order. "
               "An offer opens the room of its listing. To continue the conversation that led to "
               "an order, use `POST /v1/orders/{id}/conversation`.",
           .key = idempotency_key_rule::required,
           .handler = with_body<open_room>,
           .responses = {json_response_spec<room::view>(200, "The room that exists already."),
                         json_response_spec<room::view>(201, "A new room.")},
           .problems = {code::not_found, code::forbidden, code::user_blocked}},
          {.at = {post, "/v1/orders/{id}/conversation"},
           .summary =
               "Returns the chat room in which the buyer and the seller talk about an order.",
           .description = "This is the room that they have about the order or one of its listings. "
                          "If there is none, the room of the first listing is opened.",
           .handler = open_order_conversation,
           .responses = {json_response_spec<room::view>()},
           .problems = {code::user_blocked}},
          {.at = {get, "/v1/rooms"},
           .summary = "Lists your chat rooms, latest message first.",
           .description =
               "A new room appears within a second. `unread_total` counts the unread messages of "
               "all your rooms.",
           .parameters = {{.name = "archived",
                           .kind = parameter_kind::choice,
                           .description = "`true` lists the rooms that you have archived.",
                           .choices = "false|true",
                           .default_value = "false"},
                          {.name = "listing_id",
                           .description = "Only the rooms about this listing."},
                          {.name = "unread",
                           .kind = parameter_kind::choice,
                           .description = "Only the rooms with messages that you have not read.",
                           .choices = "true"},
                          limit_parameter,
                          cursor_parameter},
           .handler = list_rooms,
           .responses = {json_response_spec<room_page>(200, "One page of the list.")}},
          api::query<room::read>(
              {.at = {get, "/v1/rooms/{id}"},
               .summary = "Returns a chat room.",
               .description = "With `partner_restricted`, the other member is suspended or banned. "
                              "Your messages are kept, but they cannot reply."}),
          {.at = {get, "/v1/rooms/{id}/deal"},
           .summary = "Returns the offers, orders and public questions that belong to a chat room.",
           .description = "Each list is oldest first. Their steps are no messages: to show one "
                          "thread, merge them with the messages by their times.",
           .handler = read_room_deal,
           .responses = {json_response_spec<room_deal>()},
           .example_values = R"({"status": "approved", "answer": null, "allowed_actions": []})"},
          {.at = {post, "/v1/rooms/{id}/messages"},
           .summary = "Posts a chat message.",
           .description = "Choose a new `client_msg_id` for each message and send it again with a "
                          "retry: the message is posted once.",
           .rate = rate_class::chat,
           .handler = with_body<post_message>,
           .responses = {json_response_spec<room::message>(200,
                                                           "The message that was posted before."),
                         json_response_spec<room::message>(201, "The new message.")},
           .problems = {code::gone, code::idempotency_key_reused, code::user_blocked}},
          list_route<room::message>(
              {.at = {get, "/v1/rooms/{id}/messages"},
               .summary = "Lists the messages of a chat room.",
               .description = "Oldest first, unless you send `before_seq`.",
               .parameters =
                   {sequence("after_seq", "Only messages after this number, oldest first."),
                    sequence("before_seq", "Only messages before this number, newest first.")},
               .handler = list_messages}),
          {.at = {patch, "/v1/rooms/{id}/messages/{message_id}"},
           .summary = "Edits one of your chat messages.",
           .description = "This is possible for 15 minutes, for the last 50 messages of a room.",
           .rate = rate_class::chat,
           .handler = with_body<edit_chat_message>,
           .responses = {json_response_spec<room::message>()},
           .problems = {code::invalid_transition, code::user_blocked, code::content_blocked}},
          {.at = {del, "/v1/rooms/{id}/messages/{message_id}"},
           .summary = "Deletes the text and the picture of one of your chat messages.",
           .description = "This is possible for 15 minutes, for the last 50 messages of a room.",
           .rate = rate_class::chat,
           .handler = [](request_context& context) { return change_chat_message(context, {}); },
           .responses = {json_response_spec<room::message>()},
           .problems = {code::invalid_transition}},
          list_route<room::message>(
              {.at = {get, "/v1/messages"},
               .urgency = urgency::background,
               .summary = "Searches your conversations, the latest one first.",
               .description = "A page can be short or empty although there is a next one.",
               .parameters = {{.name = "q",
                               .description = "A part of the text. Case and accents are ignored.",
                               .takes_line_breaks = true}},
               .handler = search_messages}),
          {.at = {post, "/v1/text-checks"},
           .summary = "Returns the warnings that a text would get as a chat message.",
           .description = "Use it to ask a person before they send contact or payment data to a "
                          "newcomer. Nothing is stored.",
           .parameters = {{.name = "held_in",
                           .kind = parameter_kind::choice,
                           .description =
                               "Adds `held_words`: the links for which your text would wait for "
                               "staff in a listing or message, or in the chat of an order.",
                           .choices = "any|order"}},
           .handler = with_body<check_draft>,
           .responses = {json_response_spec<text_check>()},
           .example_values = R"({"held_words": null})"},
          {.at = {post, "/v1/rooms/{id}/mute"},
           .summary = "Turns off your notifications about a chat room.",
           .handler = set_room_preference<room::mute, true>,
           .responses = {json_response_spec<room::view>()}},
          {.at = {del, "/v1/rooms/{id}/mute"},
           .summary = "Turns on your notifications about a chat room.",
           .handler = set_room_preference<room::mute, false>,
           .responses = {json_response_spec<room::view>()}},
          {.at = {post, "/v1/rooms/{id}/archive"},
           .summary = "Archives a chat room. A new message brings it back, unless it is muted.",
           .handler = set_room_preference<room::archive, true>,
           .responses = {json_response_spec<room::view>()}},
          {.at = {del, "/v1/rooms/{id}/archive"},
           .summary = "Takes a chat room out of your archive.",
           .handler = set_room_preference<room::archive, false>,
           .responses = {json_response_spec<room::view>()}},
          {.at = {put, "/v1/rooms/{id}/read"},
           .summary = "Marks the messages of a chat room as read.",
           .description =
               "`seq` is the last message that you have read. The mark never moves back.",
           .handler = with_body<mark_room_read>,
           .responses = {json_response_spec<room::view>()},
           .problems = {code::invalid_sequence},
           .allows_suspended = true},
      }};
}

}  // namespace resalehub
