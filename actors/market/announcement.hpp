#pragma once
/// Notifies people of fees or a legal page that apply from a later day (docs/rules/duties.md). The
/// announcing entity reads the list of people page by page. Its position is in a timer or in the
/// tag of a read. It drops the steps of earlier announcements, and of pages that it has notified.
/// Values and pure functions, any thread.

#include <map>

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
  std::uint64_t number = 0;
  static constexpr std::uint32_t since_format = 8;
};
RESALEHUB_DESCRIBE(notify_page, subject, revision, starts_at, after, number)

/// An event of the announcing entity, which keeps the latest one of each subject.
struct page_notified {
  std::string subject;
  std::uint64_t revision;
  std::uint64_t number;
};
RESALEHUB_DESCRIBE(page_notified, subject, revision, number)
using notified_pages = std::map<std::string, page_notified>;

/// Refuses a start that has passed or is too far away.
std::optional<problem> check_start(instant starts_at, const std::string& pointer, instant now);

/// Returns the timer of a page. It replaces that of an earlier announcement on the subject.
set_timer schedule(const notify_page& page, instant at);
call_port read_people(const notify_page& page);
notify_page page_of(const receive_answer& people);
/// Returns the notices for the answer to `read_people`, and the timer of the next page.
decision<page_notified> notify_people(const notified_pages& notified, const receive_answer& people,
                                      instant now);

}  // namespace resalehub::announcement
