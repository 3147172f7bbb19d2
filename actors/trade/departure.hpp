#pragma once
/// Ends the trades of a person who can no longer act (docs/rules/orders.md). It pages through the
/// person's offers and, after a ban, a deletion or fraud, their orders, and after a ban their open
/// cases. Each gets `end_trade`, and decides what that means in its phase. The position of a sweep
/// is the tag of its pending delivery, so it continues after any failure.

#include <string>
#include <variant>

#include "actors/accounts/departure_commands.hpp"

namespace resalehub::departure {

inline constexpr std::uint32_t page_rows_max = 100;

/// The time before each sweep after the first. A later sweep finds the trades that were just being
/// made, and the orders of checkouts that had reserved their items.
inline constexpr milliseconds sweep_pauses[] = {std::chrono::minutes{2}, std::chrono::hours{1}};

BOOST_DEFINE_ENUM_CLASS(phase, active)

struct state {
  report_standing latest;
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, latest, version)

BOOST_DEFINE_ENUM_CLASS(trade_list, offers, sales, purchases, queued_cases, waiting_copies)

/// Reads one page. It is the command of the timer, and the tag of the deliveries.
struct sweep {
  std::uint64_t number = 0;  ///< of the report; a newer one ends the sweep
  std::uint32_t round = 0;
  trade_list list = trade_list::offers;
  std::string after = {};   ///< the last key of the previous page
  bool is_reading = false;  ///< false in the tag of the last `end_trade` of the previous page
};
RESALEHUB_DESCRIBE(sweep, number, round, list, after, is_reading)

using event = std::variant<report_standing>;

RESALEHUB_PROTOCOL(departure_id, void,
                   command_list<no_reply<report_standing, sweep, receive_answer>>)

}  // namespace resalehub::departure
