#pragma once
/// A seller's tax data for the yearly report (docs/market/seller-report.md). When the balance rates
/// a year as near a threshold, the record asks for the data and reminds twice. If the data is still
/// missing then and a year is reportable, it holds the payouts. The data is not part of the
/// account, so that support cannot read it, and so that it outlasts a deletion while the law
/// requires it.

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/accounting/tax_identity.hpp"
#include "actors/entity/entity.hpp"
#include "actors/market/restriction_commands.hpp"
#include "actors/money/yearly_sales.hpp"

namespace resalehub::tax_record {

/// The time between the request, each reminder and the hold. Annex V, Section IV A demands two
/// reminders and 60 days.
inline constexpr milliseconds step_interval = std::chrono::days{20};
inline constexpr std::int64_t reminders_needed = 2;

/// Returns the name of the index of the sellers who have come near a threshold in a year. A key is
/// the id of a record, and a value a packed `row_summary`.
std::string sellers_index(std::int64_t year);
struct row_summary {
  bool is_reported = false;  ///< over a threshold, and not known to live outside the EU
  bool has_data = false;
};
RESALEHUB_DESCRIBE(row_summary, is_reported, has_data)

// -- state ----------------------------------------------------------------------------------------

/// `closed`: the account is deleted.
BOOST_DEFINE_ENUM_CLASS(phase, idle, requested, held, provided, closed)

struct state {
  user_id seller;
  tax_record::phase phase = phase::idle;
  note_rating latest;
  personal<tax_identity> tax_data;  ///< the name is empty while there is no data
  bool is_outside_eu = false;
  std::int64_t reminders = 0;
  instant next_step_at = {};                   ///< of the phase `requested`
  restriction::restriction_id statement = {};  ///< of the phase `held`
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, seller, phase, latest, tax_data, is_outside_eu, reminders, next_step_at,
                   statement, version)

/// Returns the time until which the data outlasts a deletion, or 1970 if no report needs it.
instant kept_until(const state& s);

// -- commands -------------------------------------------------------------------------------------

struct provide {  ///< Sent by the seller. It replaces earlier data.
  tax_identity tax_data;
};
struct proceed {};  ///< Sent by the timer.
RESALEHUB_DESCRIBE(provide, tax_data)

// -- events ---------------------------------------------------------------------------------------

struct rating_noted {
  user_id seller;
  note_rating latest;
};
struct requested {
  instant next_step_at;
};
struct reminded {
  instant next_step_at;
};
struct payouts_held {
  restriction::restriction_id statement;
};
struct payouts_released {};
struct request_withdrawn {};
struct provided {
  user_id seller;
  personal<tax_identity> tax_data;
  bool is_outside_eu = false;
};
struct closed {};
using event = std::variant<rating_noted, requested, reminded, payouts_held, payouts_released,
                           request_withdrawn, provided, closed>;
RESALEHUB_DESCRIBE(rating_noted, seller, latest)
RESALEHUB_DESCRIBE(requested, next_step_at)
RESALEHUB_DESCRIBE(reminded, next_step_at)
RESALEHUB_DESCRIBE(payouts_held, statement)
RESALEHUB_DESCRIBE(provided, seller, tax_data, is_outside_eu)

struct event_data {
  user_id seller_id;
  std::optional<instant> deadline_at;  ///< from which payouts may be held
};
RESALEHUB_DESCRIBE(event_data, seller_id, deadline_at)

// -- queries --------------------------------------------------------------------------------------

struct read {};             ///< Sent by the seller, or by staff, whose view has no `tax_data`.
struct read_for_report {};  ///< Sent by staff for the file of the report, with `tax_data`.

struct view {
  phase status;
  std::optional<tax_identity> tax_data;
  bool has_data;
  bool is_outside_eu;
  std::vector<std::int64_t> reported_years;
  std::int64_t reminders;
  std::optional<instant> deadline_at;
  std::optional<instant> kept_until;
};
RESALEHUB_DESCRIBE(view, status, tax_data, has_data, is_outside_eu, reported_years, reminders,
                   deadline_at, kept_until)

RESALEHUB_PROTOCOL(
    tax_record_id, view,
    command_list<no_reply<provide, note_rating, proceed, erase_person, restriction::lift>>,
    query_list<internal_reply<view, read, read_for_report>>)

}  // namespace resalehub::tax_record
