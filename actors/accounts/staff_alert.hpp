#pragma once
/// Notifies support that work is waiting, and administrators of a change. The entity that has the
/// news reads the index of the staff and sends an `alert` to each account. The account knows its
/// roles, and turns the alert into a public event of its own. Values and pure functions, any
/// thread.

#include "actors/accounts/to_do_work.hpp"
#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"
#include "base/money.hpp"

namespace resalehub::user {

BOOST_DEFINE_ENUM_CLASS(alert_topic, dispute_escalated, dispute_answered, approval_requested,
                        settings_changed, legal_page_published, coupon_changed, data_exported,
                        second_factor_reset, many_declines, connection_changed,
                        connection_change_waits, trouble_began, trouble_ended, roles_changed,
                        trial_ending, membership_requested, chargeback_lost, work_waits,
                        safeguards_began, second_factor_due)

/// A command with an empty reply. An account ignores it unless it has the role `support`, or for a
/// change and for `many_declines` the role `administrator`. `membership_requested` is for
/// moderators, and `work_waits` for the roles that do the work. `safeguards_began` is for
/// administrators, and becomes `second_factor_due` for all staff who have no factor.
struct alert {
  alert_topic topic;
  entity_id subject;  ///< the entity that has the news, or the person whom it concerns
  instant deadline;
  std::optional<money> amount = {};          ///< in dispute
  since_format<8, std::string> detail = {};  ///< set exactly for a change or a trouble
  since_format<9, to_do::work_news> work = {};
};
/// Sent to the account of the member of staff who has made a change: by the changed entity if its
/// command has `reported_by`, and otherwise by the gateway.
struct report_change {
  alert_topic topic;
  std::string detail;  ///< names the parts of the settings, the page, the coupon or the file
  static constexpr std::uint32_t since_format = 8;
};
struct alerted {
  user::alert alert;
};
RESALEHUB_DESCRIBE(alert, topic, subject, deadline, amount, detail, work)
RESALEHUB_DESCRIBE(report_change, topic, detail)
RESALEHUB_DESCRIBE(alerted, alert)

/// Has the account `by` report a change. Does nothing without an account.
void report_through(const std::optional<user_id>& by, const report_change& change,
                    std::vector<effect>& effects);
/// Reads a page of the staff, from data format 7 on. Pass the answer to `alert_staff`.
call_port find_staff(alert_topic topic, std::string after = {});
/// Returns nothing if this is no answer to `find_staff`.
std::optional<alert_topic> alert_topic_of(const receive_answer& answer);
/// Sends the alert to the accounts of the page, and reads the next page if there may be one.
void alert_staff(const receive_answer& page, const alert& news, std::vector<effect>& effects,
                 const user_id& except = {});

}  // namespace resalehub::user
