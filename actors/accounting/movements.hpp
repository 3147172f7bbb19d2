#pragma once
/// Reads the changes of one seller's balance from the ledger, for the monthly statements.
/// The ledger is sorted by the entities that post, so the reader visits the seller's orders,
/// campaigns, extras and balance. It says which scans it needs next, and its caller makes them. The
/// work grows with all sales of the seller; the memory does not. One thread at a time.

#include <map>
#include <vector>

#include "actors/money/ledger.hpp"
#include "actors/runtime/request.hpp"

namespace resalehub::accounting {

enum class movement_kind {
  sale,
  refund,           ///< also a cancellation or a chargeback
  refund_reversed,  ///< a refund has failed, or a chargeback was won
  postage,          ///< a label was used, or the parcel went without one
  advertising,
  payout,
  payout_returned,
  write_off,
  extra,      ///< also its refund
  lost_sale,  ///< the earning of an order that a restore has lost
};
BOOST_DESCRIBE_ENUM(movement_kind, sale, refund, refund_reversed, postage, advertising, payout,
                    payout_returned, write_off, extra, lost_sale)

/// One transaction; for advertising, the clicks of one campaign on one day. Amounts are minor
/// units.
struct movement {
  instant at;
  movement_kind kind;
  entity_id subject;  ///< the order, campaign, extra or payout; the balance for a write-off
  resalehub::currency currency;
  std::int64_t amount = 0;      ///< the change of the seller's balance, after the commission
  std::int64_t commission = 0;  ///< negative if the marketplace gives it back
  /// The order's sale names a buyer's fee. Early sales of data format 7 have one without naming it,
  /// and `commission` then includes it.
  bool names_buyer_fee = false;
  std::int64_t paid_directly = 0;  ///< for an extra that a payment has paid, not the balance
};

class movement_reader {
 public:
  /// The period is from `from` up to, but not including, `to`.
  movement_reader(const user_id& seller, instant from, instant to);

  /// Returns no scans when everything is read. The scans have no deadline yet.
  std::vector<scan> next_scans() const;
  /// Takes the results of `next_scans` in their order. Returns the movements of the period that
  /// they complete, in no order of time.
  std::vector<movement> add_pages(const std::vector<std::vector<listed_row>>& pages);
  /// Returns the balances before `from`. They are complete when everything is read.
  const std::map<currency, std::int64_t>& opening() const { return opening_; }

 private:
  struct source_list {
    scan next;
    kind_prefix kind;
  };
  struct open_source {
    scan next;
    bool names_buyer_fee = false;
    std::int64_t earned = 0;              ///< the sum of an order's movements so far
    std::optional<movement> clicks = {};  ///< of the latest day
  };

  void open(const entity_id& source);
  void add_list_page(const std::vector<listed_row>& rows);
  void add_transaction(open_source& source, const ledger::transaction& posted,
                       std::vector<movement>& found);
  void add_movement(open_source& source, const movement& one, std::vector<movement>& found);

  instant from_;
  instant to_;
  std::vector<source_list> lists_;  ///< the last one is read first
  std::vector<open_source> sources_;
  std::map<currency, std::int64_t> opening_;
};

}  // namespace resalehub::accounting
