#pragma once
/// The account's rules for the types of staff_alert.hpp. Only the user entity calls them.

#include "actors/accounts/user/user.hpp"
#include "actors/entity/feed.hpp"

namespace resalehub::user {

struct dispute_alert_data {
  resalehub::dispute_id dispute_id;
  money amount;
  instant deadline_at;
};
struct approval_alert_data {
  resalehub::approval_id approval_id;
  instant deadline_at;
};
struct change_alert_data {
  user_id person_id;
  std::string title;
};
struct decline_alert_data {
  instant ends_at;  ///< of the hour in which the declines are counted
};
struct chargeback_alert_data {
  user_id buyer_id;
};
struct work_alert_data {
  entity_id work_id;
  std::string variant;  ///< the name of a `to_do::work_kind`
  std::optional<std::string> order_number;
  std::optional<money> amount;
  std::optional<instant> deadline_at;
};
struct summary_alert_data {
  std::map<std::string, std::int64_t> waiting = {};  ///< by the name of a `to_do::work_kind`
  std::optional<instant> deadline_at = {};
};
struct safeguard_alert_data {
  user_id person_id;
};
struct trouble_alert_data {
  std::string cause;  ///< the name of a `troubles::trouble_subject`
};
RESALEHUB_DESCRIBE(chargeback_alert_data, buyer_id)
RESALEHUB_DESCRIBE(work_alert_data, work_id, variant, order_number, amount, deadline_at)
RESALEHUB_DESCRIBE(summary_alert_data, waiting, deadline_at)
RESALEHUB_DESCRIBE(safeguard_alert_data, person_id)
RESALEHUB_DESCRIBE(trouble_alert_data, cause)
RESALEHUB_DESCRIBE(decline_alert_data, ends_at)
RESALEHUB_DESCRIBE(change_alert_data, person_id, title)
RESALEHUB_DESCRIBE(dispute_alert_data, dispute_id, amount, deadline_at)
RESALEHUB_DESCRIBE(approval_alert_data, approval_id, deadline_at)

inline constexpr auto dispute_alert_events = make_event_types<dispute_alert_data>({
    {"staff.dispute_escalated", "For support: a dispute or its appeal waits for a decision."},
    {"staff.dispute_answered", "For support: all questions in a dispute are answered."},
});
inline constexpr auto approval_alert_events = make_event_types<approval_alert_data>({
    {"staff.approval_requested", "For support: the request of a colleague waits for approval."},
});
inline constexpr auto decline_alert_events = make_event_types<decline_alert_data>({
    {"staff.many_declines", "For administrators: unusually many payments were declined."},
});
inline constexpr auto chargeback_alert_events = make_event_types<chargeback_alert_data>({
    {"staff.chargeback_lost", "For support: a buyer's bank has taken a payment back for good."},
});
inline constexpr auto work_alert_events = make_event_types<work_alert_data>(
    {{"staff.work_arrived",
      "For staff: their to-do list has an urgent row of the kind `variant`."}},
    R"({"work_id": "pay_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "variant": "chargeback",
        "order_number": "XS31-Z5N3"})");
inline constexpr auto summary_alert_events = make_event_types<summary_alert_data>(
    {{"staff.work_waits", "For staff, hourly or daily: the rows of their to-do list, by kind."}},
    R"({"waiting": {"ticket": 2}})");
inline constexpr auto safeguard_alert_events = make_event_types<safeguard_alert_data>({
    {"staff.safeguards_began", "For administrators: the safeguards were off, and now apply."},
    {"staff.second_factor_due", "For staff: their role now needs a second factor."},
});
inline constexpr auto trouble_alert_events = make_event_types<trouble_alert_data>(
    {
        {"staff.trouble_began", "For administrators: the part of the market in `cause` fails."},
        {"staff.trouble_ended", "For administrators: the part in `cause` no longer fails."},
    },
    R"({"cause": "backups"})");
inline constexpr auto change_alert_events = make_event_types<change_alert_data>(
    {
        {"staff.settings_changed", "For administrators: a person changed the settings in `title`."},
        {"staff.legal_page_published", "For administrators: a person published a legal page."},
        {"staff.coupon_changed",
         "For administrators: a person made or disabled a market's coupon."},
        {"staff.roles_changed", "An administrator gives this person other roles."},
        {"staff.trial_ending", "An administrator ends the market's trial."},
        {"staff.connection_changed",
         "For administrators: a person changed the service in `title`."},
        {"staff.connection_change_waits",
         "For administrators: a person's change of the service in `title` counts in 48 hours."},
        {"staff.data_exported", "For administrators: a person downloaded the file in `title`."},
        {"staff.second_factor_reset",
         "For administrators: the second factor of a person was reset."},
    },
    R"({"title": "/fees"})");

result<decision<event>> handle(const state& s, const alert& c, const context& ctx);
result<decision<event>> handle(const state& s, const report_change& c, const context& ctx);
/// Sends a change of this account to one page of the staff.
decision<event> alert_administrators(const state& s, alert_topic topic, const receive_answer& page);
inline void apply_event(state&, const alerted&) {}
void add_alert_events(const state& s, const event& e, feed_writer& feed);

}  // namespace resalehub::user
