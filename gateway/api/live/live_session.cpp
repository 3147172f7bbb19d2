// The routes of the live channel, and functions for all its connections on an event loop. The class
// for one connection is in live_connection.cpp.

#include "gateway/api/live/live_session.hpp"

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <iterator>
#include <utility>

#include "actors/accounts/user/user.hpp"
#include "gateway/api/live/live_connection.hpp"
#include "gateway/auth/ticket.hpp"
#include "gateway/routing/authentication.hpp"
#include "gateway/routing/route_templates.hpp"
#include "gateway/server/websocket_handshake.hpp"

namespace resalehub {
namespace {

/// Sends at most 256 requests at once, so that a node with many connections does not fill the
/// queues of their partitions. Returns the responses in the order of the requests.
task<std::vector<result<answer>>> send_in_batches(loop_state& loop,
                                                  std::vector<request_envelope> requests) {
  constexpr std::size_t batch_size = 256;
  std::vector<result<answer>> responses;
  for (std::size_t first = 0; first < requests.size(); first += batch_size) {
    std::vector<request_envelope> batch;
    for (std::size_t i = first; i < std::min(first + batch_size, requests.size()); ++i) {
      requests[i].deadline = loop.shared.deadline();
      batch.push_back(std::move(requests[i]));
    }
    auto received = co_await loop.entities->send_all(std::move(batch));
    std::move(received.begin(), received.end(), std::back_inserter(responses));
  }
  co_return responses;
}

}  // namespace

// -- sessions that have ended ---------------------------------------------------------------------

task<void> recheck_live_sessions(loop_state& loop,
                                 std::vector<live_channels::subscriber> connections) {
  std::vector<request_envelope> requests;
  for (const auto& connection : connections) {
    const auto& claims = connection->claims();
    const user::read_session query{claims.session, claims.generation};
    requests.push_back(request_to(claims.user, query, gateway_caller, {}));
  }
  auto responses = co_await send_in_batches(loop, std::move(requests));
  // A connection may outlive the access token with which its ticket was issued, but not the refresh
  // token of that time: a session that nobody continues has ended then.
  const auto longest = *loop.shared.options.set->auth_refresh_ms;
  const auto now = loop.shared.now();
  for (std::size_t i = 0; i < connections.size(); ++i) {
    const auto state = take_reply<user::protocol::reply_to<user::read_session>>(responses[i]);
    const bool ended = state ? !state->alive : state.problem().code == code::not_found;
    if (state) connections[i]->update_rights(state->rights);
    if (ended) connections[i]->close_unauthenticated("session_revoked");
    else if (connections[i]->claims().expires_at + longest <= now)
      connections[i]->close_unauthenticated("token_expired");
  }
}

void recheck_account(loop_state& loop, const user_id& user) {
  if (auto own = loop.channels.connections_of(user); !own.empty())
    boost::asio::co_spawn(loop.executor, recheck_live_sessions(loop, std::move(own)),
                          boost::asio::detached);
}

// -- lost pushes ----------------------------------------------------------------------------------

namespace {

/// A subscription to a chat room, whose messages are numbered.
struct room_subscription {
  live_channels::subscriber connection;
  std::string channel;
};

task<void> catch_up_subscriptions_once(loop_state& loop) {
  std::vector<room_subscription> subscriptions;
  std::vector<request_envelope> requests;
  for (const auto& connection : loop.channels.connections())
    for (auto& channel : connection->subscribed_channels()) {
      const auto room = room_of_channel(channel);
      if (!room) {
        connection->report_lost_messages(channel);
        continue;
      }
      requests.push_back(request_to(*room, room::read_membership{}, connection->claims().user, {}));
      subscriptions.push_back({connection, std::move(channel)});
    }
  auto responses = co_await send_in_batches(loop, std::move(requests));
  for (std::size_t i = 0; i < subscriptions.size(); ++i) {
    const auto& [connection, channel] = subscriptions[i];
    const auto room = take_reply<room::protocol::reply_to<room::read_membership>>(responses[i]);
    if (room)
      // A lost edit leaves no gap in the numbers, so read every room that has edits.
      connection->catch_up(channel, room->last_changed_seq > 0 ? UINT64_MAX : room->last_seq);
    else if (room.problem().retryable())
      // The room cannot be reached. Assume a new message: if it cannot be read either, the
      // connection is closed, and the client resumes later.
      connection->catch_up(channel, UINT64_MAX);
  }
}

task<void> catch_up_subscriptions_until_done(loop_state& loop) {
  do {
    loop.catch_up_again = false;
    co_await catch_up_subscriptions_once(loop);
  } while (loop.catch_up_again);
  loop.catching_up = false;
}

}  // namespace

void catch_up_channels(loop_state& loop) {
  loop.catch_up_again = true;
  if (std::exchange(loop.catching_up, true)) return;
  boost::asio::co_spawn(loop.executor, catch_up_subscriptions_until_done(loop),
                        boost::asio::detached);
}

// -- connecting -----------------------------------------------------------------------------------

namespace {

/// Passes the events of a WebSocket to its live_connection. Shares ownership of the connection with
/// the subscribed channels.
class live_session final : public websocket_handler {
 public:
  explicit live_session(std::shared_ptr<live_connection> connection)
      : connection_(std::move(connection)) {}
  void opened(std::shared_ptr<websocket_sender> sender) override {
    connection_->opened(std::move(sender));
  }
  task<void> receive(std::string_view text) override { return connection_->receive(text); }
  void draining() override { connection_->draining(); }
  void closed() override { connection_->closed(); }

 private:
  std::shared_ptr<live_connection> connection_;
};

struct ticket_view {
  std::string ticket;       //!< Opens a WebSocket at `/v1/ws?ticket=…`.
  std::int64_t expires_in;  //!< Connect within this many seconds.
};
RESALEHUB_DESCRIBE(ticket_view, ticket, expires_in)

handler_result create_ticket(request_context& context) {
  const auto& shared = context.services();
  const auto lifetime_s = shared.options.set->limits_websocket_ticket_ms->count() / 1000;
  const ticket_view out{
      .ticket = issue_ticket(shared.keys.ticket, *context.caller, shared.ports.entropy.next(),
                             shared.now() + milliseconds{lifetime_s * 1000}),
      .expires_in = lifetime_s};
  co_return json_response(201, out);
}

/// Redeems the ticket last, so that a refused handshake does not use it up.
task<result<websocket_accepted>> accept_live_connection(request_context& context) {
  const auto& request = context.request;
  const auto given = read_parameters(request.query, context.row.parameters);
  const auto ticket = given ? given->text_value("ticket") : std::nullopt;
  const bool has_ticket = ("&" + request.query).find("&ticket=") != std::string::npos;
  if (!given && has_ticket) co_return given.problem();
  if (!ticket)
    co_return problem{code::unauthenticated,
                      "Get a ticket from POST /v1/ws/tickets and send it as ?ticket=<ticket>."};
  const bool names_protocol = request.header_count("sec-websocket-protocol") > 0;
  if (names_protocol && !offers_subprotocol(request, live_subprotocol))
    co_return problem{code::malformed_request, "Offer the subprotocol resalehub.v1.json, or none."};
  CO_TRY(claims, co_await redeem_ticket(context.loop, *ticket));
  auto connection = std::make_shared<live_connection>(context.loop, claims);
  websocket_accepted out;
  out.session = std::make_unique<live_session>(std::move(connection));
  out.user = to_text(claims.user);
  if (names_protocol) out.subprotocol = live_subprotocol;
  co_return out;
}

/// Answers HEAD requests for the address of the WebSocket, where every GET is a handshake.
handler_result respond_upgrade_required(request_context& context) {
  co_return upgrade_required_response("Connect with the WebSocket protocol, version 13.",
                                      context.request);
}

}  // namespace

api_resource live_channel_routes() {
  using enum http_method;
  return {
      .name = "Live channel",
      .description = "A WebSocket that delivers chat messages and changes at once.",
      .example_values = R"({"ticket": "AAEC9wMEBQYHCAkKCwwNDg8Q", "expires_in": 30})",
      .open_to = circle::everybody,
      .routes = {
          {.at = {post, "/v1/ws/tickets"},
           .summary = "Creates a ticket for one WebSocket connection.",
           .description =
               "Browsers cannot send an access token with a WebSocket. The ticket is valid "
               "for one connection within `expires_in` seconds.",
           .handler = create_ticket,
           .responses = {json_response_spec<ticket_view>(201)},
           .allows_suspended = true},
          {.at = {get, "/v1/ws"},
           .summary = "Opens the live channel.",
           .description =
               "Connect with the WebSocket protocol and the subprotocol "
               "`resalehub.v1.json`. Send `hello`, then `subscribe` to `room:<id>`: you get "
               "the messages after `after_seq`, then new ones as they are posted. To continue "
               "after an interruption, connect with a new ticket and send `resume` with the "
               "last `seq` that you have of each channel. The channel `user` reports changes of "
               "your chat rooms, orders and cart; `listing:<id>`, `order:<id>` and `cart:<id>` "
               "those of one entity. `events` has the events of your account, numbered like chat "
               "messages.",
           .caller = access::anonymous,
           .parameters = {{.name = "ticket",
                           .kind = parameter_kind::opaque,
                           .description = "From `POST /v1/ws/tickets`."}},
           .handler = respond_upgrade_required,
           .accept_websocket = accept_live_connection,
           .responses = {{.status = 101}},
           .problems = {code::unauthenticated, code::origin_not_allowed, code::upgrade_required}},
      }};
}

}  // namespace resalehub
