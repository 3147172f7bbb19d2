#pragma once
/// When a message to a person is sent again after a failed attempt. The sender keeps the message
/// in a timer meanwhile. Pure functions, any thread.

#include <algorithm>

#include "actors/ports/messaging.hpp"

namespace resalehub::messaging {

/// The pauses between the attempts are 2 s, 8 s, 32 s and so on: two days in total.
inline constexpr std::uint32_t attempts_max = 10;
/// The longest pause before the next attempt that a provider can ask for.
inline constexpr milliseconds requested_pause_max = std::chrono::days{1};

/// Returns the effect of one attempt. Only a failure comes back, as a `receipt`.
inline call_port attempt(outgoing_message message) {
  auto call = send_message(std::move(message), "receipt");
  call.ignored_answer = packed(receipt{.outcome = outcome::accepted});
  return call;
}

struct planned_attempt {
  outgoing_message message;
  milliseconds pause;
};

/// Returns nothing if the message has arrived, never will, or has had all its attempts.
inline std::optional<planned_attempt> plan_next_attempt(const receipt& answer) {
  if (answer.outcome != outcome::failed || !answer.returned) return std::nullopt;
  auto message = *answer.returned;
  const milliseconds backoff = std::chrono::seconds{2} * (1 << (2 * message.failed_attempts));
  if (++message.failed_attempts >= attempts_max) return std::nullopt;
  return planned_attempt{
      .message = std::move(message),
      .pause = std::max(backoff, std::min(answer.retry_after_ms, requested_pause_max))};
}

}  // namespace resalehub::messaging
