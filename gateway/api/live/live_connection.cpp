#include "gateway/api/live/live_connection.hpp"

#include <algorithm>
#include <array>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/mp11/tuple.hpp>
#include <cstdio>
#include <utility>

#include "actors/catalog/listing/listing.hpp"
#include "actors/community/room.hpp"
#include "actors/entity/channels.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/integration/event_log.hpp"
#include "actors/trade/cart.hpp"
#include "actors/trade/order/order.hpp"
#include "base/trace_context.hpp"
#include "gateway/api/community/chat_messages.hpp"
#include "gateway/api/integration/event_reading.hpp"
#include "gateway/routing/authentication.hpp"
#include "gateway/routing/market_gate.hpp"

namespace resalehub {
namespace {

// The codes with which the server closes a live connection; docs/api/live-messages.md explains
// them.
constexpr std::uint16_t service_restart = 1012;
constexpr std::uint16_t bad_message = 4400;
constexpr std::uint16_t unauthenticated = 4401;
constexpr std::uint16_t forbidden = 4403;
constexpr std::uint16_t rate_limited = 4429;
constexpr std::uint16_t slow_consumer = 4430;

constexpr std::string_view name_prefix = "live_";
constexpr std::size_t waiting_max = 1'000;
constexpr std::int64_t rate_errors_reset_us = 60'000'000;
/// Number of stored chat messages that a replay reads with one request.
constexpr std::uint32_t replay_rows = 200;
constexpr std::size_t replay_messages_max = 1'000;
/// Maximum size of the messages in one replay: half of a connection's default send queue limit.
constexpr std::size_t replay_bytes_max = 512 * 1024;
constexpr std::uint64_t replay_events_max = 500;

/// Returns a random connection name: "live_" and 32 hexadecimal digits. The digits are also the
/// trace id of the connection's requests.
std::string make_connection_name(entropy_port& entropy) {
  const unsigned long long low = entropy.next();
  const unsigned long long high = entropy.next();
  std::array<char, 33> digits{};
  std::snprintf(digits.data(), digits.size(), "%016llx%016llx", high, low);
  return std::string{name_prefix} + digits.data();
}

problem too_many_channels_problem() {
  return {code::limit_exceeded,
          "This connection has as many subscriptions as it may have. Unsubscribe from a channel "
          "first."};
}
/// The error for a channel that does not exist or that the user may not see. It is the same for
/// both, so that it does not reveal which rooms exist.
problem unknown_channel_problem() {
  return {code::not_found, "There is no such channel, or you may not see it."};
}

/// A closed market leaves a person only the channels of their own account, chats and orders.
circle circle_of_channel(std::string_view channel) {
  const bool is_own = channel == own_channel || channel == own_events_channel ||
                      channel.starts_with("room:") || channel.starts_with("order:");
  return is_own ? circle::everybody : circle::viewers;
}

template <class Id>
std::optional<Id> parse_id_after_prefix(std::string_view prefix, std::string_view channel) {
  if (!channel.starts_with(prefix)) return std::nullopt;
  return id_from_text<Id>(channel.substr(prefix.size()));
}

/// The channel of one entity: its name is the prefix and the id, and `Query` reads its snapshot.
template <class Query>
struct entity_channel {
  using query = Query;
  using id = typename protocol_of<Query>::id_type;
  using reply = typename protocol_of<Query>::template reply_to<Query>;
  std::string_view prefix;
};
constexpr std::tuple entity_channels{entity_channel<listing::read_live_view>{"listing:"},
                                     entity_channel<order::read>{"order:"},
                                     entity_channel<cart::read>{"cart:"}};

}  // namespace

std::optional<room_id> room_of_channel(std::string_view channel) {
  return parse_id_after_prefix<room_id>("room:", channel);
}

live_connection::live_connection(loop_state& loop, session_claims claims)
    : loop_(loop),
      claims_(claims),
      name_(make_connection_name(loop.shared.ports.entropy)),
      trace_(make_traceparent({}, std::string_view{name_}.substr(name_prefix.size()))) {}

// -- called by the WebSocket ----------------------------------------------------------------------

void live_connection::opened(std::shared_ptr<websocket_sender> sender) {
  sender_ = std::move(sender);
  loop_.channels.add_connection(shared_from_this());
}

task<void> live_connection::receive(std::string_view text) {
  const auto self = shared_from_this();
  if (!enforce_rate_limit(text)) co_return;
  const auto message = read_envelope(text);
  if (!message) {
    send_error(id_of_invalid_message(text), {}, message.problem());
    count_invalid_message();
    co_return;
  }
  const auto types = message_types();
  const auto type = std::ranges::find(types, message->type.value, &message_type::name);
  refusal why;
  if (type == types.end())
    why = invalid_field("/type", code::validation_failed, "There is no message of this type.");
  else if (!hello_received_ && type->name != "hello")
    why = problem{code::malformed_request, "Send a message of type hello first."};
  else why = co_await (this->*type->handle)(*message);
  if (!why) co_return;
  send_error(message->message_id(), message->channel(), *why);
  // Too many errors close the connection. Count only those that a correct client never causes.
  const int status = why->status();
  if (status == 400 ||
      (status == 422 && why->code != code::limit_exceeded && why->code != code::invalid_sequence))
    count_invalid_message();
}

void live_connection::draining() {
  for (const auto& [channel, unused] : subscriptions_)
    set_presence(channel, presence_state::offline);
  // The clients come back at about 500 a second, half of what a node accepts by default.
  const auto clients = loop_.channels.connection_count() * loop_.shared.loops.size();
  const auto wait_ms =
      1000 + (clients < 100 ? 0 : loop_.shared.ports.entropy.next() % (2 * clients));
  send(connection_types::draining, {}, {.reconnect_in_ms = wait_ms});
}

void live_connection::closed() {
  const auto self = shared_from_this();
  for (const auto& [channel, unused] : subscriptions_) {
    set_presence(channel, presence_state::offline);
    loop_.channels.unsubscribe(channel, self);
  }
  subscriptions_.clear();
  loop_.channels.remove_connection(self);
  sender_.reset();
}

// -- called by the channels -----------------------------------------------------------------------

void live_connection::deliver(const encoded_push& push) {
  const auto found = subscriptions_.find(push.channel);
  if (found == subscriptions_.end() || !sender_) return;
  // The market has closed, or has removed the person. The client connects again, and gets the
  // channels that are left to it.
  if (!is_admitted_to(channel_name_for_clients(push.channel)))
    return close(service_restart, "service_restart");
  auto& entry = found->second;
  if (entry.replaying) {
    if (entry.waiting.size() < waiting_max) entry.waiting.push_back(push);
    else close(slow_consumer, "slow_consumer");
    return;
  }
  if (push.sequence > 0 && push.sequence <= entry.delivered) return;
  // The event log only announces its new end. The versions of an entity may skip numbers.
  if (channel_name_for_clients(push.channel) == own_events_channel)
    return start_catching_up(push.channel, entry);
  if (push.sequence > entry.delivered + 1 && push.channel.starts_with("room:")) {
    entry.waiting.push_back(push);
    return start_catching_up(push.channel, entry);
  }
  if (push.sequence > 0) entry.delivered = push.sequence;
  sender_->send(push.text);
}

void live_connection::close_unauthenticated(std::string_view reason) {
  close(unauthenticated, reason);
}

std::vector<std::string> live_connection::subscribed_channels() const {
  std::vector<std::string> out;
  for (const auto& [channel, entry] : subscriptions_) out.push_back(channel);
  return out;
}

void live_connection::catch_up(const std::string& channel, std::uint64_t last_sequence) {
  const auto found = subscriptions_.find(channel);
  if (found == subscriptions_.end()) return;
  auto& entry = found->second;
  if (entry.replaying) entry.catch_up_to = std::max(entry.catch_up_to, last_sequence);
  else if (last_sequence > entry.delivered) start_catching_up(channel, entry);
}

void live_connection::report_lost_messages(const std::string& channel) {
  const auto name = channel_name_for_clients(channel);
  if (name == own_events_channel) return catch_up(channel, UINT64_MAX);
  // As a push, the notice waits for a snapshot that is being read and may be older than the loss.
  const auto& gap = connection_types::gap;
  const auto notice = encode_message(gap.name, {.channel = name}, gap.body({}));
  deliver({.channel = channel, .text = std::make_shared<const std::string>(notice)});
}

// -- the types of messages ------------------------------------------------------------------------

template <class Data, auto Handle>
task<live_connection::refusal> live_connection::parse_and_handle(const live_envelope& message) {
  CO_TRY(data, parse_payload<Data>(message));
  co_return co_await (this->*Handle)(message, std::move(data));
}

template <class Data,
          task<live_connection::refusal> (live_connection::*Handle)(const live_envelope&, Data)>
live_connection::message_type live_connection::handled_by(client_message_type type) {
  type.data_schema = [](schema_registry& schemas) { return schemas.of<Data>(schema_use::request); };
  return {type, &live_connection::parse_and_handle<Data, Handle>};
}

std::span<const live_connection::message_type> live_connection::message_types() {
  using self = live_connection;
  static const message_type types[] = {
      handled_by<hello_data, &self::handle_hello>(
          {.name = "hello",
           .summary = "Must be the first message of each connection. The answer is `welcome`."}),
      handled_by<subscribe_data, &self::handle_subscribe>(
          {.name = "subscribe",
           .summary = "Starts the messages of a channel. The answer is `subscribed`.",
           .needs_channel = true}),
      handled_by<no_data, &self::handle_unsubscribe>(
          {.name = "unsubscribe",
           .summary = "Ends the messages of a channel. The answer is `unsubscribed`.",
           .needs_channel = true}),
      handled_by<resume_data, &self::handle_resume>(
          {.name = "resume",
           .summary =
               "Subscribes to several channels after an interruption. For each, the answer is "
               "`subscribed`, the missed messages or a `gap`, and `resumed`; or else an `error`."}),
      handled_by<room::post_body, &self::handle_chat_send>(
          {.name = "chat.send",
           .summary = "Posts a message to a room. The answer is `ack`. A retry with the same "
                      "`client_msg_id` within a day is posted once.",
           .needs_channel = true}),
      handled_by<room::mark_read_body, &self::handle_chat_read>(
          {.name = "chat.read",
           .summary = "Marks a room's messages up to a number as read. The answer is `ack`.",
           .needs_channel = true}),
      handled_by<message_change_data, &self::handle_chat_change>(
          {.name = "chat.edit",
           .summary = "Replaces the text of your message, within 15 minutes and among the room's "
                      "last 50. The answer is `ack`.",
           .needs_channel = true}),
      handled_by<message_change_data, &self::handle_chat_change>(
          {.name = "chat.delete",
           .summary =
               "Deletes your message, within the same limits as an edit. The answer is `ack`.",
           .needs_channel = true}),
      handled_by<typing_data, &self::handle_chat_typing>(
          {.name = "chat.typing",
           .summary = "Shows that you type in a room to which you have subscribed. It is neither "
                      "stored nor acknowledged.",
           .needs_channel = true}),
      handled_by<presence_data, &self::handle_presence>(
          {.name = "presence.set",
           .summary = "Shows your presence in a room to which you have subscribed. It is neither "
                      "stored nor acknowledged, so repeat it now and then.",
           .needs_channel = true}),
      handled_by<no_data, &self::handle_ping>(
          {.name = "ping", .summary = "Tests the connection. The answer is `pong`."}),
  };
  return types;
}

std::vector<client_message_type> live_connection::client_message_types() {
  const auto types = message_types();
  return {types.begin(), types.end()};
}

task<live_connection::refusal> live_connection::handle_hello(const live_envelope& message,
                                                             hello_data hello) {
  hello_received_ = true;
  const auto& options = loop_.shared.options;
  const auto& rate = options.rates[rate_class_index(rate_class::live)];
  send(connection_types::welcome, {.ref = message.message_id()},
       {.session = name_,
        .heartbeat_ms = options.set->limits_websocket_heartbeat_ms->count(),
        .limits = {.subscriptions = options.subscriptions_max, .messages_per_min = rate.permits}});
  if (hello.last) co_return co_await resume_subscriptions(*hello.last, message.message_id());
  co_return std::nullopt;
}

task<live_connection::refusal> live_connection::handle_subscribe(const live_envelope& message,
                                                                 subscribe_data data) {
  const auto channel = message.channel();
  co_return co_await subscribe(channel, data.after_seq, message.message_id());
}

task<live_connection::refusal> live_connection::handle_unsubscribe(const live_envelope& message,
                                                                   no_data) {
  const auto channel = message.channel();
  if (!subscriptions_.contains(internal_channel_name(channel))) co_return unknown_channel_problem();
  unsubscribe(channel);
  send(connection_types::unsubscribed, {.ref = message.message_id(), .channel = channel});
  co_return std::nullopt;
}

task<live_connection::refusal> live_connection::handle_resume(const live_envelope& message,
                                                              resume_data data) {
  if (data.channels.empty()) send(connection_types::resumed, {.ref = message.message_id()});
  co_return co_await resume_subscriptions(data.channels, message.message_id());
}

task<live_connection::refusal> live_connection::check_right_to_write() {
  if (!checked_session_ || !is_fresh(loop_, *checked_session_, freshness::for_writing)) {
    CO_TRY(checked, co_await check_session(loop_, claims_, loop_.shared.deadline()));
    checked_session_ = std::move(checked);
  }
  if (checked_session_->rights.is_suspended) co_return account_suspended_problem();
  co_return std::nullopt;
}

task<live_connection::refusal> live_connection::handle_chat_send(const live_envelope& message,
                                                                 room::post_body post) {
  if (auto refused = co_await check_right_to_write()) co_return refused;
  const auto channel = message.channel();
  const auto room = room_of_channel(channel);
  if (!room) co_return unknown_channel_problem();
  const auto limit = take_rate_limit_permit(loop_, rate_class::chat, to_text(claims_.user));
  if (!limit.allowed) co_return rate_limited_problem(limit);
  request_envelope request = make_entity_request(*room, room::post{});
  CO_TRY(response, co_await post_to_room(loop_, author_of(claims_.user, checked_session_->rights),
                                         std::move(request), post));
  const auto& posted = response.reply;
  send(connection_types::send_ack, {.ref = message.message_id(), .channel = channel},
       {.message_id = posted.id,
        .seq = posted.seq,
        .status = posted.case_id ? chat_send_status::held : chat_send_status::sent});
  co_return std::nullopt;
}

task<live_connection::refusal> live_connection::handle_chat_read(const live_envelope& message,
                                                                 room::mark_read_body mark) {
  const auto channel = message.channel();
  const auto room = room_of_channel(channel);
  if (!room) co_return unknown_channel_problem();
  const auto seq = static_cast<std::uint64_t>(mark.seq.value);
  CO_TRY_VOID(co_await loop_.entities->send(make_entity_request(*room, room::mark_read{seq})));
  send(connection_types::read_ack, {.ref = message.message_id(), .channel = channel},
       {.seq = seq, .status = chat_read_status::read});
  co_return std::nullopt;
}

task<live_connection::refusal> live_connection::handle_chat_change(const live_envelope& message,
                                                                   message_change_data data) {
  if (auto refused = co_await check_right_to_write()) co_return refused;
  if (data.text.has_value() != (message.type.value == "chat.edit"))
    co_return invalid_field("/data/text", code::validation_failed,
                            "An edit has a text, and a deletion has none.");
  const auto channel = message.channel();
  const auto room = room_of_channel(channel);
  if (!room) co_return unknown_channel_problem();
  const auto limit = take_rate_limit_permit(loop_, rate_class::chat, to_text(claims_.user));
  if (!limit.allowed) co_return rate_limited_problem(limit);
  room::change_message change{.id = data.message_id, .text = {}, .version = data.version};
  if (data.text) change.text = data.text->value;
  request_envelope request = make_entity_request(*room, change);
  CO_TRY(response, co_await change_in_room(loop_, author_of(claims_.user, checked_session_->rights),
                                           std::move(request), std::move(change)));
  send(connection_types::change_ack, {.ref = message.message_id(), .channel = channel},
       response.reply);
  co_return std::nullopt;
}

/// The subscription proves that the user is a member, so the room is not asked.
task<live_connection::refusal> live_connection::handle_chat_typing(const live_envelope& message,
                                                                   typing_data data) {
  const auto channel = message.channel();
  if (!room_of_channel(channel) || !subscriptions_.contains(channel))
    co_return unknown_channel_problem();
  announce(connection_types::typing.to(channel, {claims_.user, data.on}));
  co_return std::nullopt;
}

task<live_connection::refusal> live_connection::handle_presence(const live_envelope& message,
                                                                presence_data data) {
  const auto channel = message.channel();
  if (!room_of_channel(channel) || !subscriptions_.contains(channel))
    co_return unknown_channel_problem();
  set_presence(channel, data.state);
  co_return std::nullopt;
}

task<live_connection::refusal> live_connection::handle_ping(const live_envelope& message, no_data) {
  send(connection_types::pong, {.ref = message.message_id()});
  co_return std::nullopt;
}

// -- typing and presence --------------------------------------------------------------------------

/// Pushes a message to the subscribers of a room on all nodes.
void live_connection::announce(push notice) const {
  loop_.shared.ports.broadcast->publish({std::move(notice)});
}

void live_connection::set_presence(const std::string& channel, presence_state state) {
  const auto found = subscriptions_.find(channel);
  if (found == subscriptions_.end()) return;
  const bool is_present = state != presence_state::offline;
  if (std::exchange(found->second.is_present, is_present) || is_present)
    announce(connection_types::presence_changed.to(channel, {claims_.user, state}));
}

// -- subscriptions --------------------------------------------------------------------------------

/// Subscribes to several channels and answers for each separately: an error in one does not affect
/// the others.
task<live_connection::refusal> live_connection::resume_subscriptions(
    std::map<std::string, std::int64_t> channels, std::string_view ref) {
  if (channels.size() > loop_.shared.options.subscriptions_max)
    co_return too_many_channels_problem();
  for (const auto& [channel, last] : channels) {
    const auto why = co_await subscribe(channel, last, ref);
    if (closing_) break;
    if (!why) send(connection_types::resumed, {.ref = ref, .channel = channel});
    else send_error(ref, channel, *why);
  }
  co_return std::nullopt;
}

std::string live_connection::internal_channel_name(const std::string& channel) const {
  if (channel == own_events_channel) return event_log::channel_of(claims_.user);
  return channel == own_channel ? user_channel(claims_.user) : channel;
}

bool live_connection::is_admitted_to(std::string_view channel) const {
  const auto wanted = circle_of_channel(channel);
  return admits_anybody(loop_.shared, wanted) ||
         (rights_ && is_admitted(*loop_.shared.settings(), wanted, &*rights_));
}

/// Subscribes to the channel before it reads older messages or the present state, so that no
/// message is missed in between. New messages wait until the older ones are sent.
task<live_connection::refusal> live_connection::subscribe(const std::string& channel,
                                                          std::optional<std::int64_t> after,
                                                          std::string_view ref) {
  if (const auto wanted = circle_of_channel(channel); !admits_anybody(loop_.shared, wanted)) {
    const auto deadline = loop_.shared.deadline();
    if (auto refused = co_await wait_for_settings(loop_, deadline)) co_return refused;
    CO_TRY(checked, co_await check_session(loop_, claims_, deadline));
    if (!sender_) co_return std::nullopt;  // the connection has ended meanwhile
    update_rights(checked.rights);
    if (!is_admitted_to(channel)) co_return members_only_problem(wanted);
  }
  const auto key = internal_channel_name(channel);
  const bool was_subscribed = subscriptions_.contains(key);
  if (!was_subscribed && subscriptions_.size() >= loop_.shared.options.subscriptions_max)
    co_return too_many_channels_problem();
  refusal why = unknown_channel_problem();
  const bool is_stored = room_of_channel(channel) || channel == own_events_channel;
  if (is_stored || channel == own_channel || snapshot_query(channel).second) {
    auto& entry = subscriptions_[key];
    entry.replaying = true;
    ++entry.replays;
    co_await loop_.channels.subscribe(key, shared_from_this());
    if (is_stored) why = co_await replay_stored_messages(channel, after, ref);
    else why = co_await confirm_with_snapshot(channel, ref);
    // The client asks for what it has missed, but the changes of this channel are not stored.
    if (after && !is_stored && !why) send(connection_types::gap, {.channel = channel});
  }
  const bool is_forbidden = why && why->code == code::not_found;
  // A client that was already subscribed keeps its subscription if it asks for an invalid position.
  if (why && (!was_subscribed || is_forbidden)) unsubscribe(channel);
  finish_replay(key);
  if (is_forbidden) count_forbidden_channel(channel);
  co_return why;
}

/// Returns the query for the state of the entity whose changes a channel reports.
std::pair<request_envelope, document_of_answer> live_connection::snapshot_query(
    std::string_view channel) const {
  std::pair<request_envelope, document_of_answer> found{};
  boost::mp11::tuple_for_each(entity_channels, [&]<class Channel>(Channel one) {
    if (const auto id = parse_id_after_prefix<typename Channel::id>(one.prefix, channel))
      found = {make_entity_request(*id, typename Channel::query{}),
               take_document<typename Channel::reply>};
  });
  return found;
}

std::vector<json_schema> live_connection::snapshot_schemas(schema_registry& schemas) {
  std::vector<json_schema> all;
  boost::mp11::tuple_for_each(entity_channels, [&]<class Channel>(Channel) {
    all.push_back(schemas.of<typename Channel::reply::value_type>(schema_use::response));
  });
  return all;
}

/// Confirms the subscription to a channel that reports changes. The confirmation of an entity's
/// channel has its state, and only later changes follow.
task<live_connection::refusal> live_connection::confirm_with_snapshot(const std::string& channel,
                                                                      std::string_view ref) {
  subscribed_data data{.head_seq = 0};
  if (auto query = snapshot_query(channel); query.second) {
    auto response = co_await loop_.entities->send(std::move(query.first));
    // The snapshot may be newer than the settings that admitted the subscription.
    if (const auto wanted = circle_of_channel(channel); wanted != circle::everybody) {
      if (auto refused = co_await wait_for_settings(loop_, loop_.shared.deadline()))
        co_return refused;
      if (!is_admitted_to(channel)) co_return members_only_problem(wanted);
    }
    if (!response && response.problem().code == code::not_found)
      co_return unknown_channel_problem();
    if (!response) co_return std::move(response).problem();
    CO_TRY(snapshot, query.second(*response));
    std::string snapshot_json;
    snapshot->write_to(snapshot_json);
    data = {.head_seq = response->version, .snapshot = raw_json{std::move(snapshot_json)}};
    if (const auto entry = subscriptions_.find(channel); entry != subscriptions_.end())
      entry->second.delivered = response->version;
  }
  send(connection_types::subscribed, {.ref = ref, .channel = channel}, data);
  co_return std::nullopt;
}

task<live_connection::refusal> live_connection::replay_stored_messages(
    const std::string& channel, std::optional<std::int64_t> after, std::string_view ref) {
  const auto head = co_await read_head(channel);
  if (!head) {
    if (head.problem().code == code::not_found) co_return unknown_channel_problem();
    co_return head.problem();
  }
  auto range = *head;
  const auto start = after.value_or(static_cast<std::int64_t>(range.head));
  if (start < 0 || static_cast<std::uint64_t>(start) > range.head)
    co_return problem{
        code::invalid_sequence,
        "This channel has no message with that number yet. Subscribe without after_seq."};
  range.after = static_cast<std::uint64_t>(start);
  if (!after) range.last_changed = 0;
  CO_TRY(found, co_await read_history(range));
  send(connection_types::subscribed, {.ref = ref, .channel = channel}, {.head_seq = range.head});
  send_history(internal_channel_name(channel), range, found);
  co_return std::nullopt;
}

void live_connection::unsubscribe(const std::string& channel) {
  const auto key = internal_channel_name(channel);
  set_presence(key, presence_state::offline);
  loop_.channels.unsubscribe(key, shared_from_this());
  subscriptions_.erase(key);
}

/// Closes the connection if its client keeps subscribing to channels that it may not see: the
/// client is probably searching for valid ids.
void live_connection::count_forbidden_channel(const std::string& channel) {
  const bool repeated = !forbidden_channels_.insert(channel).second;
  const auto most = static_cast<std::size_t>(*loop_.shared.options.set->limits_websocket_errors);
  if (repeated || forbidden_channels_.size() >= most) close(forbidden, "forbidden");
}

// -- replaying older messages ---------------------------------------------------------------------

void live_connection::start_catching_up(const std::string& channel, subscription& entry) {
  entry.replaying = true;
  ++entry.replays;
  boost::asio::co_spawn(loop_.executor, read_missed_messages(shared_from_this(), channel),
                        boost::asio::detached);
}

/// Sends the messages that the client misses. If they cannot be read, closes the connection: the
/// client connects again and resumes where it was.
task<void> live_connection::read_missed_messages(std::shared_ptr<live_connection> self,
                                                 std::string channel) {
  const auto before = self->subscriptions_.find(channel);
  if (before == self->subscriptions_.end()) co_return;
  const auto replay = before->second.replays;
  const auto delivered = before->second.delivered;
  auto range = co_await self->read_head(channel);
  result<replay_batch> found = problem{code::shard_unavailable, "The channel cannot be read now."};
  if (range) {
    range->after = delivered;
    found = co_await self->read_history(*range);
  }
  const auto now = self->subscriptions_.find(channel);
  const bool is_current = now != self->subscriptions_.end() && now->second.replays == replay;
  if (!is_current) co_return;  // the client has unsubscribed, or subscribed again
  if (found && range->head >= range->after) self->send_history(channel, *range, *found);
  else self->close(service_restart, "service_restart");
  self->finish_replay(channel);
}

/// Returns the range of all messages of a channel, or an error if the user may not read them.
task<result<live_connection::replay_range>> live_connection::read_head(const std::string& channel) {
  if (const auto room = room_of_channel(channel)) {
    CO_TRY(last,
           co_await loop_.entities->call(make_entity_request(*room, room::read_membership{})));
    co_return replay_range{.room = room,
                           .head = last.last_seq,
                           .last_changed = last.last_changed_seq,
                           .hidden_sender = last.hidden_sender};
  }
  auto query = make_entity_request(event_log_of(claims_.user), event_log::read_last_seq{});
  CO_TRY(last_seq, co_await loop_.entities->call(std::move(query)));
  co_return replay_range{.room = {}, .head = last_seq};
}

task<result<live_connection::replay_batch>> live_connection::read_event_history(
    replay_range range) {
  const auto count = std::min(range.head - range.after, replay_events_max);
  const auto wanted = account_event_range(claims_.user, range.head - count, count);
  CO_TRY(events, co_await read_events(loop_, wanted));
  replay_batch out;
  out.lowest = wanted.after + 1;
  for (auto one = events.rbegin(); one != events.rend(); ++one)
    out.newest_first.push_back(event_json(*one));
  co_return out;
}

/// Returns the edits and deletions that a client with the messages up to `range.after` may have
/// missed. Only the last messages can change. Twice as many are read, because further messages may
/// reach the client before a lost push is noticed.
task<result<std::vector<room::message>>> live_connection::read_changed_messages(
    replay_range range) {
  std::vector<room::message> changed;
  const auto count = std::min(range.after, 2 * room::changeable_messages_max);
  if (count == 0 || range.last_changed <= range.after - count) co_return changed;
  scan page{.index = room::messages_index(*range.room),
            .from = row_key::ascending(range.after - count + 1),
            .to = row_key::ascending(range.after + 1),
            .limit = static_cast<std::uint32_t>(count),
            .slot = range.room->slot,
            .deadline = loop_.shared.deadline()};
  CO_TRY(rows, co_await loop_.entities->scan_index(std::move(page)));
  for (const auto& row : rows)
    if (auto one = decode_any_format<room::message>(row.value); one && one->version > 1)
      changed.push_back(room::without_fraud(*std::move(one), range.hidden_sender));
  co_return changed;
}

/// Reads messages from the newest backwards, up to a limit. So after a long absence the client gets
/// the newest messages and a link to the others.
task<result<live_connection::replay_batch>> live_connection::read_history(replay_range range) {
  if (!range.room) co_return co_await read_event_history(range);
  CO_TRY(changed, co_await read_changed_messages(range));
  replay_batch out;
  out.lowest = range.head + 1;
  out.changed = std::move(changed);
  std::size_t bytes = 0;
  while (out.lowest > range.after + 1) {
    scan page{.index = room::messages_index(*range.room),
              .from = row_key::ascending(range.after + 1),
              .to = row_key::ascending(out.lowest),
              .descending = true,
              .limit = replay_rows,
              .slot = range.room->slot,
              .deadline = loop_.shared.deadline()};
    CO_TRY(rows, co_await loop_.entities->scan_index(std::move(page)));
    if (rows.empty()) break;
    for (auto& row : rows) {
      CO_TRY(stored, decode_any_format<room::message>(row.value));
      auto json = to_json(room::without_fraud(std::move(stored), range.hidden_sender));
      bytes += json.size();
      if (bytes > replay_bytes_max || out.newest_first.size() >= replay_messages_max) co_return out;
      out.lowest = row_key::leading_number(row.key).value_or(out.lowest);
      out.newest_first.push_back(std::move(json));
    }
  }
  co_return out;
}

void live_connection::send_history(const std::string& channel, const replay_range& range,
                                   const replay_batch& found) {
  const auto name = channel_name_for_clients(channel);
  std::size_t bytes = 0;
  for (const auto& one : found.changed) bytes += one.text.size();
  if (bytes > replay_bytes_max / 2) {
    send(connection_types::gap, {.channel = name});
  } else {
    for (const auto& one : found.changed)
      send(one.deleted ? push_types::chat_deleted : push_types::chat_edited,
           {.channel = name, .at = loop_.shared.now()}, one);
  }
  if (found.lowest > range.after + 1) {
    const auto list = range.room ? "/v1/rooms/" + to_text(*range.room) + "/messages?after_seq="
                                 : "/v1/events?after=";
    send(connection_types::gap, {.channel = name},
         {.from = range.after + 1,
          .to = found.lowest - 1,
          .fetch_url = list + std::to_string(range.after)});
  }
  auto sequence = found.lowest;
  for (auto one = found.newest_first.rbegin(); one != found.newest_first.rend(); ++one)
    send_json(range.room ? push_types::chat_message.name : connection_types::event.name,
              {.channel = name, .sequence = sequence++, .at = loop_.shared.now()}, *one);
  if (const auto entry = subscriptions_.find(channel); entry != subscriptions_.end())
    entry->second.delivered = range.head;
}

/// Ends the replay of older messages. Sends the new messages that arrived during it, except those
/// that the replay has already sent.
void live_connection::finish_replay(const std::string& channel) {
  const auto found = subscriptions_.find(channel);
  if (found == subscriptions_.end()) return;
  found->second.replaying = false;
  const auto catch_up_to = std::exchange(found->second.catch_up_to, 0);
  for (const auto& push : std::exchange(found->second.waiting, {})) deliver(push);
  catch_up(channel, catch_up_to);
}

// -- sending and closing --------------------------------------------------------------------------

void live_connection::send_json(std::string_view type, const message_head& head, std::string data) {
  if (sender_)
    sender_->send(std::make_shared<const std::string>(encode_message(type, head, std::move(data))));
}

void live_connection::send_error(std::string_view ref, std::string_view channel,
                                 const problem& why) {
  http_request request;  // to_response() needs a request for the request id and the method
  request.method = http_method::post;
  request.request_id = name_;
  const auto response = to_response(why, request);
  send_json(connection_types::error.name, {.ref = ref, .channel = channel}, response.body);
}

bool live_connection::enforce_rate_limit(std::string_view text) {
  const auto now_us = loop_.shared.ports.clock.monotonic_us();
  const auto limit = loop_.shared.limits.take_from_bucket(rate_class::live, name_, now_us);
  if (limit.allowed) return true;
  send_error(id_of_invalid_message(text), {}, rate_limited_problem(limit));
  if (now_us - rate_error_us_ > rate_errors_reset_us) rate_errors_ = 0;
  rate_error_us_ = now_us;
  if (++rate_errors_ >= *loop_.shared.options.set->limits_websocket_errors)
    close(rate_limited, "rate_limited");
  return false;
}

void live_connection::count_invalid_message() {
  if (++errors_ >= *loop_.shared.options.set->limits_websocket_errors)
    close(bad_message, "bad_message");
}

void live_connection::close(std::uint16_t status, std::string_view reason) {
  closing_ = true;
  if (sender_) sender_->close(status, reason);
}

}  // namespace resalehub
