#include "actors/modules/module.hpp"
#include "actors/verify/seller_report_checks.hpp"

namespace resalehub {

constexpr notification_rule accounting_notifications[] = {
    {"tax_record.requested", audience::seller, "payouts", "/sell/tax"},
    {"tax_record.reminded", audience::seller, "payouts", "/sell/tax"},
    {"tax_record.payouts_released", audience::seller, "payouts", "/sell/tax"},
};

RESALEHUB_KINDS(accounting_kinds, billing, invoice_series, tax_record, seller_report)

area_module accounting_module() {
  return {.kinds = accounting_kinds(),
          .notifications = accounting_notifications,
          .checks = {verify::add_seller_report_entity}};
}

}  // namespace resalehub
