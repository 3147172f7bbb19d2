#pragma once
/// Notifies people of fees or a legal page that apply from a later day (docs/rules/duties.md). The
/// announcing entity reads the list of people page by page. Its position is in a timer or in the
/// tag of a read, so it stores only the number of its latest announcement, and drops the steps of
/// earlier ones. Values and pure functions, any thread.

#include "actors/entity/entity.hpp"

namespace resalehub::announcement {

/// This pace leaves room for codes and order mails at the mail server.
inline constexpr std::uint32_t people_per_page = 50;
inline constexpr milliseconds pause_between_pages{5000};
inline constexpr std::chrono::days lead_time_max{366};

/// Only sellers are notified of this subject.
inline constexpr std::string_view fees_subject = "fees";
inline constexpr std::string_view made_notice = "announcement.made";
inline constexpr std::string_view withdrawn_notice = "announcement.withdrawn";

/// Sent by a timer.
struct notify_page {
  std::string subject;  ///< `fees_subject`, or the name of a legal page
  std::uint64_t revision;
  std::optional<instant> starts_at;  ///< empty: the change will not come
  std::string after = {};            ///< the last key of the previous page
  static constexpr std::uint32_t since_format = 8;
};
RESALEHUB_DESCRIBE(notify_page, subject, revision, starts_at, after)

/// Refuses a start that has passed or is too far away.
std::optional<problem> check_start(instant starts_at, const std::string& pointer, instant now);

/// Returns the timer of a page. It replaces that of an earlier announcement on the subject.
set_timer schedule(const notify_page& page, instant at);
call_port read_people(const notify_page& page);
notify_page page_of(const receive_answer& people);
/// Returns the notices for the answer to `read_people`, and the timer of the next page.
std::vector<effect> notify_people(const receive_answer& people, instant now);

}  // namespace resalehub::announcement
