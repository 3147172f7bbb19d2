#include <algorithm>

#include "actors/integration/consumer.hpp"
#include "gateway/api/integration/event_reading.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace consumer {

struct define_body {
  std::optional<std::vector<std::string>> types;
  std::optional<bounded_integer<100, 3'600'000>> lease_ms;
  std::optional<bounded_integer<0, backoff_max.count()>> backoff_ms;
  std::optional<bounded_integer<1, 1'000>> attempts_max;
};
struct pull_body {
  std::optional<bounded_integer<1, 1'000>> limit;
};
struct replay_body {
  std::optional<instant> from;
};
struct name_body {
  text<1, 64, text_form::printable_ascii> consumer;
};
RESALEHUB_DESCRIBE(define_body, types, lease_ms, backoff_ms, attempts_max)
RESALEHUB_DESCRIBE(pull_body, limit)
RESALEHUB_DESCRIBE(replay_body, from)
RESALEHUB_DESCRIBE(name_body, consumer)

struct partition_view {
  std::uint64_t position;
  std::uint64_t lag;
  std::uint32_t failures;
};
struct view {
  consumer::definition definition;
  std::uint64_t lag;
  std::uint64_t dead_letters;
  std::vector<partition_view> partitions;
};
struct pulled {
  std::optional<std::uint64_t> lease;
  std::optional<instant> expires_at;
  std::vector<partition_event> events;
};
RESALEHUB_DESCRIBE(partition_view, position, lag, failures)
RESALEHUB_DESCRIBE(view, definition, lag, dead_letters, partitions)
RESALEHUB_DESCRIBE(pulled, lease, expires_at, events)

namespace {

constexpr std::size_t name_bytes_max = 64;
constexpr std::size_t patterns_max = 100;

const std::string& name_in_path(const request_context& context) {
  return context.path_parameters.at(0);
}

template <class Message>
auto request_to_consumer(const request_context& context, const std::string& name,
                         const Message& message) {
  auto request = context.request_to(derive_id(name), message);
  // Waiting for an unreachable partition may have used up the deadline of the HTTP request.
  request.deadline = context.services().deadline();
  return request;
}

template <class Command>
handler_result send_command(request_context& context, const Command& what) {
  return context.relay(request_to_consumer(context, name_in_path(context), what));
}

template <class Command>
handler_result send_to_named(request_context& context, const name_body& body) {
  return context.relay(request_to_consumer(context, body.consumer.value, Command{}));
}

task<result<state>> fetch_state(const request_context& context) {
  return context.call(request_to_consumer(context, name_in_path(context), read_state{}));
}

handler_result define_consumer(request_context& context, const define_body& body) {
  const auto& name = name_in_path(context);
  if (name.size() > name_bytes_max ||
      name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_") != std::string::npos)
    co_return problem{code::validation_failed,
                      "A name has at most 64 of the characters a-z, 0-9, - and _."};
  const auto types = body.types.value_or(std::vector<std::string>{});
  if (types.size() > patterns_max ||
      !std::all_of(types.begin(), types.end(), is_known_event_pattern))
    co_return problem{code::validation_failed,
                      "Name at most 100 types that /v1/event-types lists."};
  // If an unreachable partition has deleted events, the first pull reports that.
  const auto known_starts = co_await read_feed_starts(context.loop);
  std::vector<std::uint64_t> starts;
  for (const auto& start : known_starts) starts.push_back(start ? *start : 0);
  const define what{
      .definition = {.name = name,
                     .types = types,
                     .lease_ms = milliseconds{body.lease_ms.value_or(30'000).value},
                     .backoff_ms = milliseconds{body.backoff_ms.value_or(1'000).value},
                     .attempts_max =
                         static_cast<std::uint32_t>(body.attempts_max.value_or(10).value)},
      .partitions = static_cast<std::uint32_t>(starts.size()),
      .starts = starts};
  co_return co_await send_command(context, what);
}

handler_result read_consumer(request_context& context) {
  CO_TRY(s, co_await fetch_state(context));
  const auto ends = co_await read_feed_ends(context.loop);
  view out{.definition = s.definition,
           .lag = 0,
           .dead_letters = s.dead_letters.size(),
           .partitions = {}};
  for (std::size_t i = 0; i < ends.size(); ++i) {
    if (!ends[i]) co_return ends[i].problem();
    const auto at = progress_in(s, i);
    out.partitions.push_back(
        {.position = at.position, .lag = *ends[i] - at.position, .failures = at.failures});
    out.lag += out.partitions.back().lag;
  }
  co_return json_response(200, out);
}

/// Lowers the end of each feed to the first barrier at which the consumer must wait.
task<void> apply_barriers(loop_state& loop, const state& s, std::vector<std::uint64_t>& ends) {
  std::vector<scan> requests;
  std::vector<std::uint16_t> unread;
  for (std::uint16_t partition = 0; partition < ends.size(); ++partition) {
    const auto position = progress_in(s, partition).position;
    if (position >= ends[partition]) continue;
    unread.push_back(partition);
    requests.emplace_back(make_barrier_scan(partition, position)).deadline = loop.shared.deadline();
  }
  if (requests.empty()) co_return;
  const auto found = co_await loop.entities->scan_all(std::move(requests));
  for (std::size_t i = 0; i < found.size(); ++i) {
    auto& end = ends[unread[i]];
    end = found[i] ? limit_by_barriers(s, end, barriers_in_rows(*found[i])) : 0;
  }
}

/// Takes the lease before it reads the events, so that competing members rarely choose the same
/// partitions. If the reading fails, the lease expires like that of a member that has crashed.
handler_result pull_events(request_context& context, const pull_body& body) {
  const auto ends = co_await read_feed_ends(context.loop);
  std::vector<std::uint64_t> reachable_ends;
  for (const auto& end : ends) reachable_ends.push_back(end ? *end : 0);
  CO_TRY(s, co_await fetch_state(context));
  if (context.services().ports.partitions.version() > 0)
    co_await apply_barriers(context.loop, s, reachable_ends);
  const auto limit = static_cast<std::uint64_t>(body.limit.value_or(100).value);
  const take_lease wanted_lease{plan_lease(s, reachable_ends, limit, context.services().now())};
  CO_TRY(granted,
         co_await context.call(request_to_consumer(context, name_in_path(context), wanted_lease)));
  if (granted.ranges.empty()) co_return json_response(200, pulled{});
  pulled out{.lease = granted.lease, .expires_at = granted.expires_at, .events = {}};
  for (const auto& one : granted.ranges) {
    const auto wanted = feed_range(one.partition, one.after, one.until - one.after);
    CO_TRY(events, co_await read_events(context.loop, wanted));
    for (const auto& found : events)
      if (matches_event_type(s.definition.types, found.type))
        out.events.push_back({.event = view_of_event(found), .partition = one.partition});
  }
  co_return json_response(200, out);
}

/// Finds the last event before the time in each partition, by bisection.
handler_result replay_events(request_context& context, const replay_body& body) {
  const auto from = body.from;
  const auto ends = co_await read_feed_ends(context.loop);
  const auto starts = co_await read_feed_starts(context.loop);
  replay what;
  for (std::uint16_t partition = 0; partition < ends.size(); ++partition) {
    if (!ends[partition]) co_return ends[partition].problem();
    if (!starts[partition]) co_return starts[partition].problem();
    const auto start = *starts[partition];
    auto low = start;
    for (auto high = *ends[partition]; from && low < high;) {
      const auto middle = feed_range(partition, (low + high) / 2, 1);
      CO_TRY(events, co_await read_events(context.loop, middle));
      if (events.at(0).at < *from) low = middle.after + 1;
      else high = middle.after;
    }
    if (from && start > 0 && low == start)
      co_return events_deleted_problem(feed_range(partition, 0, 0), start + 1);
    what.positions.push_back(low);
  }
  co_return co_await send_command(context, what);
}

handler_result list_consumers(request_context& context) {
  list_query all{.index = std::string{consumers_index}, .slot = shared_slot};
  return respond_with_index_rows(context, std::move(all), stored_row<definition>);
}

handler_result list_dead_letters(request_context& context) {
  list_query letters{.index = std::string{dead_letters_index}, .slot = shared_slot};
  if (const auto name = context.query_parameters.text_value("consumer")) {
    letters.from = std::string{*name} + '\0';
    letters.to = std::string{*name} + '\1';
  }
  return respond_with_index_rows(context, std::move(letters), stored_row<dead_letter_view>);
}

std::vector<route> make_routes() {
  using enum http_method;
  return {
      list_route<definition>({.at = {get, "/admin/consumers"},
                              .summary = "Lists the consumers by name.",
                              .handler = list_consumers}),
      {.at = {put, "/admin/consumers/{name}"},
       .summary = "Creates a consumer at the start of the feed, or changes its settings.",
       .description = "By default it gets all types; the example shows the other defaults.",
       .handler = with_body<define_consumer>,
       .responses = {json_response_spec<definition>(), json_response_spec<definition>(201)}},
      {.at = {get, "/admin/consumers/{name}"},
       .summary = "Returns a consumer with its position and lag in each partition.",
       .handler = read_consumer,
       .responses = {json_response_spec<view>()}},
      {.at = {del, "/admin/consumers/{name}"},
       .summary = "Deletes a consumer with its positions and dead letters.",
       .handler = [](request_context& context) { return send_command(context, remove{}); }},
      {.at = {post, "/admin/consumers/{name}/pull"},
       .summary = "Leases the next events to the caller.",
       .description = "If `lease` is null, nothing is available now. Acknowledge every other "
                      "lease, also if `types` has left none of its events.",
       .handler = with_body<pull_events>,
       .responses = {json_response_spec<pulled>()},
       .problems = {code::events_deleted},
       .example_values = event_example_values,
       .is_routine = true},
      {.at = {post, "/admin/consumers/{name}/ack"},
       .summary = "Acknowledges the events of a lease.",
       .description = "An event in `failures` and the later ones of its partition are delivered "
                      "again after a backoff. After `attempts_max` failures it is a dead letter.",
       .handler = with_body<send_command<acknowledge>>,
       .problems = {code::lease_lost},
       .is_routine = true},
      {.at = {post, "/admin/consumers/{name}/replay"},
       .summary = "Moves a consumer to a time, or without one to the start of the feed.",
       .handler = with_body<replay_events>,
       .problems = {code::events_deleted}},
      list_route<dead_letter_view>(
          {.at = {get, "/admin/dead-letters"},
           .summary = "Lists the events that consumers could not process.",
           .parameters = {{.name = "consumer", .description = "Only those of this consumer."}},
           .handler = list_dead_letters}),
      {.at = {post, "/admin/dead-letters/redrive"},
       .summary = "Delivers the dead letters of a consumer once more.",
       .handler = with_body<send_to_named<redrive>>,
       .problems = {code::not_found}},
      {.at = {post, "/admin/dead-letters/discard"},
       .summary = "Empties the list of dead letters of a consumer.",
       .handler = with_body<send_to_named<discard_dead_letters>>,
       .problems = {code::not_found}},
  };
}

}  // namespace
}  // namespace consumer

api_resource consumer_routes() {
  auto routes = consumer::make_routes();
  for (auto& row : routes) row = admin_route(row);
  return {.name = "Consumers",
          .description = "Services that process every event at least once, in order per entity.",
          .path_parameters = {{"name", "The name that you chose for the consumer."}},
          .example_values = R"({
        "name": "categories", "consumer": "categories", "types": ["listing.*"],
        "lease_ms": 30000, "backoff_ms": 1000, "attempts_max": 10, "limit": 100,
        "lease": 17, "expires_at": "2027-03-01T12:00:30.000Z", "error": "unknown category"
      })",
          .routes = std::move(routes)};
}

}  // namespace resalehub
