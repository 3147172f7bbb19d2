#pragma once
/// The account's rules for the types of staff_alert.hpp. Only user.cpp calls them.

#include "actors/accounts/user.hpp"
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
RESALEHUB_DESCRIBE(dispute_alert_data, dispute_id, amount, deadline_at)
RESALEHUB_DESCRIBE(approval_alert_data, approval_id, deadline_at)

inline constexpr auto dispute_alert_events = make_event_types<dispute_alert_data>({
    {"staff.dispute_escalated", "For support: a dispute or its appeal waits for a decision."},
    {"staff.dispute_answered", "For support: all questions in a dispute are answered."},
});
inline constexpr auto approval_alert_events = make_event_types<approval_alert_data>({
    {"staff.approval_requested", "For support: the request of a colleague waits for approval."},
});

result<decision<event>> handle(const state& s, const alert& c, const context& ctx);
inline void apply_event(state&, const alerted&) {}
void add_alert_events(const state& s, const event& e, feed_writer& feed);

}  // namespace resalehub::user
