#pragma once
/// Brings all sellers up to date when the owner changes the duty `seller_report`; no purchase
/// involves it. It pages through the ledger's transactions of orders, and has the balance of each
/// seller rate its years. The first time it also has each earning counted, because those of earlier
/// versions are not. Its position is the tag of its pending delivery, so it continues after any
/// failure.

#include <string>
#include <variant>

#include "actors/market/seller_report_commands.hpp"

namespace resalehub::seller_report {

inline constexpr std::uint32_t page_rows_max = 100;

/// A second pass after this time finds the sales of nodes that had not seen the change yet.
inline constexpr milliseconds second_pass_after = std::chrono::minutes{2};

/// `counting` is the first pass, and `checking` the second one with the pause before it.
BOOST_DEFINE_ENUM_CLASS(phase, idle, counting, checking)

struct state {
  seller_report::phase phase = phase::idle;
  set_duty latest;
  instant changed_at = {};
  bool are_earnings_counted = false;
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, phase, latest, changed_at, are_earnings_counted, version)

/// Reads one page. It is the command of the timer, and the tag of the deliveries.
struct read_page {
  std::uint64_t version = 0;  ///< of the entity; any event ends the pass
  std::string after = {};     ///< the last key of the previous page
  bool is_reading = false;    ///< false in the tag of the last command of the previous page
};
RESALEHUB_DESCRIBE(read_page, version, after, is_reading)

struct duty_set {
  set_duty latest;
  instant at;
};
struct counted {};
struct checked {};
using event = std::variant<duty_set, counted, checked>;
RESALEHUB_DESCRIBE(duty_set, latest, at)

struct read {};  ///< Sent by staff.

struct view {
  phase status;
};
RESALEHUB_DESCRIBE(view, status)

RESALEHUB_PROTOCOL(seller_report_id, view,
                   command_list<no_reply<set_duty, read_page, receive_answer>>,
                   query_list<internal_reply<view, read>>)

}  // namespace resalehub::seller_report
