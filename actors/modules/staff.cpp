#include "actors/modules/module.hpp"

namespace resalehub {

constexpr notification_rule staff_notifications[] = {
    {"staff.dispute_escalated", audience::everybody, "disputes", "/staff/disputes/{dispute_id}"},
    {"staff.dispute_answered", audience::everybody, "disputes", "/staff/disputes/{dispute_id}"},
    {"staff.approval_requested", audience::everybody, "support", "/staff/approvals"},
    {"staff.settings_changed", audience::everybody, "support", "/owner/history"},
    {"staff.legal_page_published", audience::everybody, "support", "/staff/legal"},
    {"staff.coupon_changed", audience::everybody, "support", "/staff/coupons"},
    {"staff.roles_changed", audience::everybody, "support", "/staff"},
    {"staff.trial_ending", audience::everybody, "support", "/owner/go-live"},
    {"staff.connection_changed", audience::everybody, "support", "/owner/services"},
    {"staff.connection_change_waits", audience::everybody, "support", "/owner/services"},
    {"staff.data_exported", audience::everybody, "support", "/staff/audit-log"},
    {"staff.second_factor_reset", audience::everybody, "support", "/staff/audit-log"},
    {"staff.safeguards_began", audience::everybody, "support", "/owner/safeguards"},
    {"staff.second_factor_due", audience::everybody, "support", "/account/second-factor"},
    {"staff.many_declines", audience::everybody, "support", "/staff/money"},
    {"staff.chargeback_lost", audience::everybody, "support", "/staff/people/{buyer_id}"},
    {"staff.work_arrived", audience::everybody, "support", "/staff/to-do/{work_id}"},
    {"staff.work_waits", audience::everybody, "support", "/staff/to-do"},
    {"staff.trouble_began", audience::everybody, "support", "/owner"},
    {"staff.trouble_ended", audience::everybody, "support", "/owner"},
    {"case.decided", audience::everybody, "support", "/cases/{id}"},
    {"report.decided", audience::everybody, "support", "/support"},
    {"support_ticket.answered", audience::everybody, "support", "/support/{id}"},
};

RESALEHUB_KINDS(staff_kinds, approval, moderation_case, content_notice, restriction, rule_book,
                support_ticket, troubles, to_do)

area_module staff_module() {
  return {.kinds = staff_kinds(), .notifications = staff_notifications};
}

}  // namespace resalehub
