#pragma once
/// Brings a restored market into agreement with its providers; each confirmed restore has one such
/// entity. It marks unsent orders and open returns as restored. Then it lists what has changed
/// at the providers since the backup, page by page, and lets each payment, payout and shipment book
/// its part. The next page follows when all have answered. After the last one it tells the
/// controller to release the money. Each booking, and each matter for a person, is stored as a row.

#include <optional>
#include <string>
#include <variant>

#include "actors/entity/entity.hpp"
#include "actors/entity/restore_commands.hpp"
#include "actors/ports/psp.hpp"
#include "base/money.hpp"

namespace resalehub::reconciliation {

/// The providers are asked from this long before the backup on, because their clocks may differ.
inline constexpr milliseconds clock_margin = std::chrono::hours{1};

// -- findings -------------------------------------------------------------------------------------

/// Its rows are sorted by their kind.
inline std::string findings_index(const reconciliation_id& id) { return "findings/" + to_text(id); }

/// docs/operate/backup.md explains the kinds. Those before `payment_booked` need a person.
BOOST_DEFINE_ENUM_CLASS(finding_kind, not_compared, charge_without_order, label_without_shipment,
                        seller_overpaid, refund_merged, payment_booked, refund_booked,
                        chargeback_booked, payout_booked, payout_reversed)
inline bool needs_person(finding_kind kind) { return kind < finding_kind::payment_booked; }

struct finding {
  finding_kind kind;
  std::optional<entity_id> subject_id = {};  ///< a payment, payout, balance, order or shipment
  std::optional<user_id> person_id = {};     ///< the buyer or the seller
  std::optional<money> amount = {};
  std::string provider_ref = {};
  std::string detail = {};
  std::vector<psp::paid_sale> sales = {};  ///< of a charge without an order
};
RESALEHUB_DESCRIBE_GROUP(finding, kind, subject_id, person_id, amount, provider_ref, detail, sales)

// -- state and events -----------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(phase, absent, marking_orders, reading_money, reading_labels, finished)

struct state {
  reconciliation::phase phase = phase::absent;
  start request;
  entity_id controller;
  std::string cursor;      ///< of the next page; empty after the last one of this phase
  std::uint64_t open = 0;  ///< the items of the current page that are not booked yet
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, phase, request, controller, cursor, open, version)

struct started {
  start request;
  entity_id controller;
};
struct page_read {
  std::string cursor;
  std::uint64_t items;
};
struct item_ended {};
struct phase_ended {};
using event = std::variant<started, page_read, item_ended, phase_ended>;
RESALEHUB_DESCRIBE(started, request, controller)
RESALEHUB_DESCRIBE(page_read, cursor, items)

RESALEHUB_PROTOCOL(reconciliation_id, void, command_list<no_reply<start, receive_answer>>)

}  // namespace resalehub::reconciliation
