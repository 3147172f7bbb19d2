#pragma once
/// One webhook of the payment provider. The entity's id is derived from the event's, so all
/// deliveries of an event reach the same entity from any node, and only the first has an effect.
/// The provider gets its response when the event is stored. The entity then passes the event on; if
/// its object is unknown, it retries for about three days.

#include <string_view>
#include <variant>

#include "actors/entity/entity.hpp"
#include "actors/ports/psp.hpp"

namespace resalehub::provider_event {

/// The index of the events that have failed at least once and are not delivered, newest first.
inline constexpr std::string_view undelivered_index = "provider_events";
inline constexpr std::uint32_t attempts_max = 82;  ///< three days with `psp::backoff`

BOOST_DEFINE_ENUM_CLASS(phase, absent, pending, delivered, abandoned)

struct state {
  provider_event_id id;
  psp::webhook webhook;
  instant received_at;
  provider_event::phase phase = phase::absent;
  std::uint32_t failures = 0;
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, id, webhook, received_at, phase, failures, version)

// -- commands: the reply is empty -----------------------------------------------------------------

struct retry {};

// -- events ---------------------------------------------------------------------------------------

struct received {
  provider_event_id id;
  psp::webhook webhook;
  instant at;
};
struct postponed {};
struct delivered {};
struct abandoned {};
using event = std::variant<received, postponed, delivered, abandoned>;
RESALEHUB_DESCRIBE(received, id, webhook, at)

// -- queries --------------------------------------------------------------------------------------

struct read {};  ///< Sent by an operator.

struct view {
  provider_event_id id;
  phase status;
  psp::webhook event;
  std::uint32_t failures;
  instant received_at;
};
RESALEHUB_DESCRIBE(view, id, status, event, failures, received_at)

RESALEHUB_PROTOCOL(provider_event_id, view,
                   command_list<no_reply<psp::webhook, retry, receive_answer>>,
                   query_list<client_reply<view, read>>)

}  // namespace resalehub::provider_event
