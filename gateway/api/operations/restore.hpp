#pragma once
/// The bodies that `resalehub ctl restore` exchanges with the admin listener.

#include "actors/money/reconciliation.hpp"

namespace resalehub {

struct restore_status {
  std::optional<instant> moment;  ///< null if the market was never restored
  std::optional<instant> restored_at;
  bool money_paused;
  bool is_copy = false;
};
RESALEHUB_DESCRIBE(restore_status, moment, restored_at, money_paused, is_copy)

struct restore_details {
  bool is_reconciling = false;
  /// Before the confirmation: the newest backup that another market has written since the restore.
  std::optional<instant> original_seen_at = {};
  /// The original may have issued the invoices of these months, whose numbers are then used again.
  std::vector<std::string> invoice_months = {};
};
RESALEHUB_DESCRIBE(restore_details, is_reconciling, original_seen_at, invoice_months)

struct restore_finding {
  reconciliation::finding found;
  bool needs_person;  ///< false again once a charge without an order is refunded or kept
  std::optional<std::string> email = {};  ///< of the person, if the finding needs somebody
  /// While `needs_person`, one for each of `found.sales`; empty if that seller's account is lost.
  std::vector<std::string> seller_emails = {};
};
RESALEHUB_DESCRIBE(restore_finding, found, needs_person, email, seller_emails)

struct api_resource;
void add_restore_routes(api_resource& backups);

}  // namespace resalehub
