#pragma once
/// A person's choices of channels and times for notifications. Pure functions, any thread.

#include "actors/community/notification_rules.hpp"

namespace resalehub::inbox {

using time_of_day = text<5, 5, text_form::printable_ascii>;  ///< local time, such as "22:00"

struct quiet_hours {
  time_of_day from;
  time_of_day until;
};
RESALEHUB_DESCRIBE(quiet_hours, from, until)

struct preferences {
  std::optional<channel_table> channels = {};  ///< a missing topic has its default channels
  std::optional<personal<text<8, 16, text_form::printable_ascii>>> phone =
      {};  ///< gets SMS if verified
  std::optional<inbox::quiet_hours> quiet_hours = {};
  std::optional<time_of_day> digest_at = {};  ///< send all e-mails of a day as one, at this time
  std::optional<bounded_integer<-720, 840>> utc_offset_minutes = {};  ///< of the local time
};
RESALEHUB_DESCRIBE(preferences, channels, phone, quiet_hours, digest_at, utc_offset_minutes)

/// Returns the refusal for the first invalid field.
std::optional<problem> check_preferences(const preferences& chosen);

/// Returns the preferences with a row for each topic.
preferences with_all_topics(preferences chosen);
bool wants(const preferences& chosen, std::string_view topic, messaging::channel channel);

/// Returns the end of the quiet hours if `at` is within them, otherwise `at`.
instant after_quiet_hours(const preferences& chosen, instant at);
/// Returns the first time from `now` on at which a new notification may be sent on a channel.
instant next_sending_time(const preferences& chosen, messaging::channel channel, instant now);

}  // namespace resalehub::inbox
