#pragma once
/// The types of an auction. It is a part of its listing, so one writer orders the bids, the
/// seller's edits and the verdicts of moderation. The rules are in auction_rules.hpp. Plain amounts
/// are minor units of the starting price's currency. Values, any thread.

#include <optional>
#include <string>
#include <vector>

#include "actors/accounts/person.hpp"
#include "actors/entity/ids.hpp"
#include "actors/market/auctions/auction_settings.hpp"
#include "actors/market/fee_formula.hpp"
#include "base/data_format.hpp"
#include "base/time.hpp"

namespace resalehub::auctions {

enum class stage {
  planned,  ///< starts when the listing goes on sale
  running,
  won,  ///< a bidder has an accepted offer
  sold,
  unsold,     ///< there was no bid, or none has reached the reserve
  unpaid,     ///< the offer has ended without a purchase
  cancelled,  ///< the item could not be sold any more, or its order was cancelled
};
BOOST_DESCRIBE_ENUM(stage, planned, running, won, sold, unsold, unpaid, cancelled)
BOOST_DEFINE_ENUM_CLASS(reserve_state, none, not_met, met)
BOOST_DEFINE_ENUM_CLASS(end_reason, item_damaged, item_gone, listing_wrong, suspicious_bids)

// -- request bodies -------------------------------------------------------------------------------

//! The terms of an auction. Its starting price is the listing's `price`.
struct terms_body {
  //! Seconds from the start to the planned end; at least the market's minimum.
  bounded_integer<1, 2'592'000> duration_s = 1;
  //! The hidden lowest price that wins, above the starting price. Null: no reserve.
  std::optional<price> reserve = {};
  //! Wins the auction at once, until the first bid. It must be above the starting price and at
  //! least `reserve`; null: not offered.
  std::optional<price> buy_now_price = {};
};
struct bid_body {
  price maximum;  //!< The most that you will pay, without fee and delivery; at least `minimum_bid`.
  //! The listing's `version` that you saw. If the listing was edited since, the bid is refused with
  //! `version_conflict`.
  bounded_integer<0, 1'000'000'000'000> listing_version = 0;
};
struct buy_now_body {
  //! The `buy_now_price` that you saw. Another amount is refused with `price_changed`.
  price expected_price;
};
struct maximum_body {
  price maximum;  //!< Your new, lower maximum; at least the auction's `price`.
};
struct end_body {
  end_reason reason;  //!< Why you end the auction early. The bidders get this reason.
};
struct next_offer_body {
  //! From the auction's `price` up to the bidder's maximum, which is the default.
  since_format<9, resalehub::price> price = {};
};
RESALEHUB_DESCRIBE(maximum_body, maximum)
RESALEHUB_DESCRIBE(end_body, reason)
RESALEHUB_DESCRIBE(next_offer_body, price)
RESALEHUB_DESCRIBE(terms_body, duration_s, reserve, buy_now_price)
RESALEHUB_DESCRIBE(bid_body, maximum, listing_version)
RESALEHUB_DESCRIBE(buy_now_body, expected_price)

// -- state ----------------------------------------------------------------------------------------

//! The part of an auction that its listing, the live channel and search hits show. It can lag
//! briefly behind the bids.
struct summary {
  stage status = stage::planned;  //!< The stage, as in `GET /v1/listings/{id}/auction`.
  //! When bidding ends or has ended; late bids move it. Null while `planned`.
  std::optional<instant> ends_at = {};
  std::int64_t bids = 0;  //!< Counts all bids, including raises, but not removed ones.
  //! Whether the price has reached the hidden reserve; `none` if there is no reserve.
  reserve_state reserve_status = reserve_state::none;
  //! The highest bidder's number in this auction. Null without bids.
  std::optional<std::int64_t> leader = {};
  //! The lowest `maximum` that a new bidder can send. Null unless `running`.
  std::optional<money> minimum_bid = {};
  //! The price with the buyer's fee that the auction has fixed at its start. Null unless the
  //! auction is `running` or `won`.
  std::optional<money> buyer_price = {};
};
RESALEHUB_DESCRIBE(summary, status, ends_at, bids, reserve_status, leader, minimum_bid, buyer_price)

/// The highest bid of one person.
struct standing_bid {
  user_id bidder;
  std::int64_t maximum = 0;
  std::int64_t alias = 0;   ///< others see "bidder 3"
  std::int64_t number = 0;  ///< among all bids of the auction, from 1
  std::int64_t count = 0;   ///< of this person's bids
  instant told_at = {};     ///< of the last notice that the person is outbid
};
//! One bid in the public history. It does not show the bidder's maximum.
struct past_bid {
  std::int64_t number;  //!< The position among all bids of the auction, from 1.
  std::int64_t bidder;  //!< The bidder's number, which holds only in this auction.
  money price;          //!< The auction's price after this bid.
  instant at;           //!< When the bid was placed.
};
struct winning_offer {
  user_id buyer;
  offer_id offer = {};
  bool is_second_chance = false;
  /// Set if the item was bought at once, and the auction goes on to this end unless it is paid.
  since_format<9, instant> resumes_until = {};
  since_format<9, bool> has_chosen_price = {};  ///< by the seller, for a second chance
};
RESALEHUB_DESCRIBE(standing_bid, bidder, maximum, alias, number, count, told_at)
RESALEHUB_DESCRIBE(past_bid, number, bidder, price, at)
RESALEHUB_DESCRIBE(winning_offer, buyer, offer, is_second_chance, resumes_until, has_chosen_price)

struct state {
  terms_body terms = {};
  stage status = stage::planned;
  market::auction_settings rules = {};
  std::optional<money> starting_price = {};  ///< empty while it is planned
  std::uint64_t terms_version = 0;           ///< of the listing, at the start or the last edit
  instant ends_at = {};
  instant outages_until = {};  ///< `ends_at` includes the outages before this time
  bool is_reminded = false;
  std::optional<market::listing_fees> fees = {};  ///< fixed at the start, or else by a bid
  std::int64_t price = 0;
  std::vector<standing_bid> bids = {};  ///< highest first; of equal ones, the earlier first
  std::vector<past_bid> history = {};   ///< the latest bids, oldest first
  std::int64_t last_number = 0;
  std::int64_t last_alias = 0;
  std::int64_t removed_bids = 0;
  std::optional<winning_offer> winner = {};
  summary shown = {};
  instant shown_at = {};
  bool has_unshown_bids = false;  ///< a timer will send `show_auction`
  since_format<9, auctions::end_reason> end_reason = {};
};
RESALEHUB_DESCRIBE(state, terms, status, rules, starting_price, terms_version, ends_at,
                   outages_until, is_reminded, fees, price, bids, history, last_number, last_alias,
                   removed_bids, winner, shown, shown_at, has_unshown_bids, end_reason)

// -- commands and queries of the listing ----------------------------------------------------------

struct plan_auction {  ///< Sent by the seller, like the next three.
  terms_body body;
  static constexpr std::uint32_t since_format = 8;
};
struct drop_auction {
  static constexpr std::uint32_t since_format = 8;
};
struct offer_to_next {
  resalehub::since_format<9, resalehub::price> price = {};
  static constexpr std::uint32_t since_format = 8;
};
struct end_auction {
  end_body body;
  static constexpr std::uint32_t since_format = 9;
};
struct wanted_bid {
  price maximum;
  /// If set, the bid is refused unless this version of the listing had the auction's terms.
  std::optional<std::int64_t> listing_version = {};
};
/// A person's first bid is refused with `needs_admission` unless `is_admitted`. So the gateway
/// checks blocks and limits once, and further bids cost one command. So is
/// the next bid of a person who is outbid, because that auction has stopped counting for them.
struct place_bid {
  wanted_bid body;
  bool is_admitted = false;
  static constexpr std::uint32_t since_format = 8;
};
struct buy_now {
  buy_now_body body;
  bool is_admitted = false;
  /// Replaces the winner's time to pay.
  resalehub::since_format<9, milliseconds> reservation_ms = {};
  static constexpr std::uint32_t since_format = 8;
};
inline constexpr code needs_admission = code::not_verified;
struct lower_maximum {  ///< Sent by the leader.
  maximum_body body;
  static constexpr std::uint32_t since_format = 9;
};
struct remove_bids {  ///< Sent by the `bidder` entity of a person who cannot trade.
  resalehub::since_format<9, user_id> blocked_by = {};  ///< only this person's listings remove them
  static constexpr std::uint32_t since_format = 8;
};
struct strike_bidder {  ///< Sent by staff. It removes the person's bids, or ends their unpaid win.
  user_id person;
  static constexpr std::uint32_t since_format = 9;
};
struct advance_auction {  ///< Sent by the timer for the reminder and the end.
  static constexpr std::uint32_t since_format = 8;
};
struct show_auction {
  static constexpr std::uint32_t since_format = 8;
};
struct read_auction {
  static constexpr std::uint32_t since_format = 8;
};
struct read_bids {
  static constexpr std::uint32_t since_format = 8;
};
struct read_next_bid {  ///< Sent by the seller.
  static constexpr std::uint32_t since_format = 9;
};
struct read_bidders {  ///< Sent by staff.
  static constexpr std::uint32_t since_format = 9;
};
RESALEHUB_DESCRIBE(plan_auction, body)
RESALEHUB_DESCRIBE(wanted_bid, maximum, listing_version)
RESALEHUB_DESCRIBE(place_bid, body, is_admitted)
RESALEHUB_DESCRIBE(buy_now, body, is_admitted, reservation_ms)
RESALEHUB_DESCRIBE(offer_to_next, price)
RESALEHUB_DESCRIBE(end_auction, body)
RESALEHUB_DESCRIBE(lower_maximum, body)
RESALEHUB_DESCRIBE(remove_bids, blocked_by)
RESALEHUB_DESCRIBE(strike_bidder, person)

// -- events of the listing ------------------------------------------------------------------------

struct auction_planned {
  std::optional<terms_body> terms;  ///< empty: the listing has a fixed price again
};
struct auction_started {  ///< It also follows an edit before the first bid.
  money starting_price;
  market::auction_settings rules;
  instant at;
  instant ends_at;
  std::uint64_t terms_version;
  /// Fixed here, so that the `listing_version` of a bid also stands for the fee.
  since_format<10, market::listing_fees> fees = {};
};
struct bid_placed {
  user_id bidder;
  std::int64_t maximum;
  std::int64_t price;
  instant at;
  instant ends_at;
  std::optional<user_id> outbid = {};  ///< the former leader, if that person gets a notice
  std::optional<market::listing_fees> fees = {};
  static constexpr std::string_view packed_only_if_set[] = {"outbid", "fees"};
  static constexpr bool changes_index_rows = false;
};
struct bids_removed {
  user_id bidder;
  std::int64_t price;
  bool changes_leader = false;
  since_format<9, bool> is_announced = {};  ///< the person could not know otherwise
};
struct maximum_lowered {  ///< Of the leader.
  std::int64_t maximum;
  static constexpr bool changes_index_rows = false;
};
struct auction_extended {
  instant ends_at;
  instant outages_until;
};
struct bidders_reminded {
  since_format<9, bool> with_wishers = {};
};
struct auction_won {
  winning_offer winner;
  std::int64_t price;
  instant at;
  instant pay_until;
  market::listing_fees fees;
};
struct auction_ended {
  stage status;
  stage before;
  since_format<9, end_reason> reason = {};  ///< set if the seller has ended it
};
/// Sets the listing's price and `state::shown`. One such event covers all bids of a short time.
struct auction_shown {
  money price;
  summary shown;
  instant at;
};
RESALEHUB_DESCRIBE(auction_planned, terms)
RESALEHUB_DESCRIBE(auction_started, starting_price, rules, at, ends_at, terms_version, fees)
RESALEHUB_DESCRIBE(bid_placed, bidder, maximum, price, at, ends_at, outbid, fees)
RESALEHUB_DESCRIBE(bids_removed, bidder, price, changes_leader, is_announced)
RESALEHUB_DESCRIBE(maximum_lowered, maximum)
RESALEHUB_DESCRIBE(bidders_reminded, with_wishers)
RESALEHUB_DESCRIBE(auction_extended, ends_at, outages_until)
RESALEHUB_DESCRIBE(auction_won, winner, price, at, pay_until, fees)
RESALEHUB_DESCRIBE(auction_ended, status, before, reason)
RESALEHUB_DESCRIBE(auction_shown, price, shown, at)

// -- answers --------------------------------------------------------------------------------------

//! Your highest bid in an auction.
struct own_bid {
  money maximum;        //!< The most that you will pay, without fee and delivery.
  std::int64_t bidder;  //!< Your number in this auction, as in `leader` and the history.
  std::int64_t number;  //!< The position of your latest bid among all bids, from 1.
  bool is_leading;      //!< True if yours is the highest bid, even below the reserve.
};
//! The auction of a listing, as the caller sees it.
struct view {
  resalehub::listing_id listing_id;  //!< Names the auction in `/v1/listings/{id}/auction`.
  std::string title;                 //!< The listing's current title.
  //! The id of the listing's first picture. Null without pictures.
  std::optional<picture_id> cover = {};
  //! `planned` starts when the listing goes on sale, `won` awaits the payment, and `sold` is paid.
  //! `unsold` had no bid that reached the reserve, `unpaid` was won but not bought, and `cancelled`
  //! was ended early or lost its order.
  stage status;
  money starting_price;  //!< The lowest possible first bid.
  money price;           //!< The current or winning price, without the buyer's fee.
  money buyer_price;     //!< `price` with the buyer's fee, without delivery.
  //! The formula of the buyer's fee, which is fixed at the start. Null if there is no such fee.
  std::optional<market::fee_formula> buyer_fee;
  //! The lowest `maximum` that you can bid; for the leader, just above their own. Null unless
  //! `running`.
  std::optional<money> minimum_bid;
  //! Wins the auction at once. Null if not offered, while there are bids, and after the end.
  std::optional<money> buy_now_price = {};
  //! Whether `price` has reached the hidden reserve; `none` if there is no reserve.
  reserve_state reserve_status;
  std::int64_t bids;  //!< Counts all bids, including raises, but not removed ones.
  //! The highest bidder's number in this auction. Null without bids.
  std::optional<std::int64_t> leader;
  //! When bidding ends or has ended; late bids move it. Null while `planned`.
  std::optional<instant> ends_at;
  //! A bid leaves at least this many seconds until the end, unless the leader raises their own.
  std::int64_t extension_s;
  std::int64_t payment_s;              //!< Seconds that the winning bidder has to pay.
  instant now;                         //!< The market's clock, for a countdown to `ends_at`.
  std::optional<own_bid> my_bid = {};  //!< Null unless you have a bid in this auction.
  //! The accepted offer with which the winner starts a checkout. Null before a win, and for
  //! everybody but the winner and the seller.
  std::optional<resalehub::offer_id> offer_id = {};
  //! Includes the hidden reserve. Null for everybody but the seller.
  std::optional<terms_body> terms = {};
  //! The default price of `offer_to_next`: the bidder's maximum. Null unless you have that action.
  std::optional<money> next_price = {};
  //! For bidders, any of `place_bid`, `buy_now` and `lower_maximum`. For the seller, any of
  //! `plan_auction`, `drop_auction`, `end_auction` and `offer_to_next`.
  std::vector<std::string> allowed_actions = {};
  //! Null unless the seller has ended the auction early.
  since_format<9, auctions::end_reason> end_reason = {};
  //! True if `offer_id` comes from `offer_to_next`; otherwise null.
  since_format<9, bool> is_second_chance = {};
};
//! The highest remaining bid, to which the seller can offer the item.
struct next_bid {
  money maximum;  //!< The default and highest `price` of `offer_to_next`.
};
struct named_bidder {
  std::int64_t bidder;  ///< the alias
  resalehub::person person;
  std::int64_t bids;
  std::optional<money> maximum;  ///< null for the leader of a running auction
};
struct bidder_list {
  std::vector<named_bidder> data;  ///< highest first
};
RESALEHUB_DESCRIBE(next_bid, maximum)
RESALEHUB_DESCRIBE(named_bidder, bidder, person, bids, maximum)
RESALEHUB_DESCRIBE(bidder_list, data)
struct bid_history {
  std::vector<past_bid> data;  //!< The latest 50 bids, newest first.
};
RESALEHUB_DESCRIBE(own_bid, maximum, bidder, number, is_leading)
RESALEHUB_DESCRIBE(view, listing_id, title, cover, status, starting_price, price, buyer_price,
                   buyer_fee, minimum_bid, buy_now_price, reserve_status, bids, leader, ends_at,
                   extension_s, payment_s, now, my_bid, offer_id, terms, next_price,
                   allowed_actions, end_reason, is_second_chance)
RESALEHUB_DESCRIBE(bid_history, data)

}  // namespace resalehub::auctions
