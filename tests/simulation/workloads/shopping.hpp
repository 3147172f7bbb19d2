#pragma once
/// The common part of the workloads "bicycle", "purchases" and "money": sellers publish listings,
/// and buyers fill carts, reserve, pay, cancel or abandon their purchases. The clients are in
/// shopping.cpp, the final checks of stock, money and orders in shopping_checks.cpp.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "actors/catalog/listing/listing.hpp"
#include "actors/sandbox/sandbox_payment.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/order/order.hpp"
#include "tests/simulation/workloads/client_workload.hpp"

namespace resalehub::simulation {

/// No order is cancelled and restocked, however many days pass in a run.
inline order::terms patient_terms() { return {.ship_ms = std::chrono::days{3650}}; }

/// Decides how sellers and buyers act. The percentages apply to each step of a purchase.
struct shop_plan {
  client_workload::settings how;
  std::uint32_t sellers = 1;
  /// One listing for each number, assigned to the sellers in turn.
  std::vector<std::int64_t> stocks;
  std::uint32_t lines_max = 1;  ///< listings in one purchase
  std::int64_t reservation_ms_max = 9'000;
  std::int64_t pause_ms = 300;  ///< mean time before a buyer reserves or pays
  std::uint32_t cart_percent = 50;
  std::uint32_t at_once_percent = 25;  ///< started and completed by one request
  std::uint32_t declined_percent = 15;
  /// The payment provider responds only after a cancellation.
  std::uint32_t unanswered_percent = 8;
  std::uint32_t cancelled_percent = 10;    ///< cancelled by another device during the payment
  std::uint32_t abandoned_percent = 10;    ///< reserved, but never paid
  std::uint32_t price_change_percent = 0;  ///< of all actions: a seller changes a price instead
  std::uint32_t bank_percent = 0;          ///< with fees, delayed funds and captures at once
};

class shopping : public client_workload {
 public:
  shopping(simulated_cluster& cluster, shop_plan plan);
  void start() override;
  void check() override;

 protected:
  bool is_payment_of_buyer(const entity_id& id) const;
  machine_number any_machine();

 private:
  struct item {
    listing_id id;
    user_id seller;
    std::int64_t stock = 0;
    std::set<std::int64_t> prices;  ///< all prices that its seller has set
    std::int64_t bought = 0;        ///< in completed purchases
  };
  struct purchase {
    user_id buyer;
    checkout_id id;
    bool started = false;    ///< the start was acknowledged
    bool refused = false;    ///< the start was refused without naming the checkout
    bool cancelled = false;  ///< by the final check, so that it ends
    std::map<std::uint64_t, checkout::phase> seen;  ///< the phases seen so far, by version
    std::optional<checkout::view> complete;         ///< the response that said so
    std::optional<checkout::view> last;             ///< read by the final check
  };

  struct purchase_attempt;
  using shopper = std::shared_ptr<purchase_attempt>;

  // -- clients ------------------------------------------------------------------------------------
  void act(std::uint32_t client) override;
  /// Sends the requests one after another and calls `then` when all are accepted.
  void send_in_turn(std::vector<resalehub::request_envelope> requests, std::function<void()> then);
  void set_up_seller(std::uint32_t seller);
  void setup_done();
  void change_price(std::uint32_t client);
  void fill_cart(const shopper& who);
  void add_to_cart(const shopper& who, std::size_t next_item);
  void read_cart(const shopper& who);
  void quote(const shopper& who, std::size_t next_line);
  void start(const shopper& who);
  void buy_at_once(const shopper& who, const std::string& key);
  void record_purchase_at_once(const shopper& who, const client_response& response);
  void wait_before_payment(const shopper& who);
  void reserve(const shopper& who);
  const char* draw_method(const shopper& who);
  void pay(const shopper& who);
  void maybe_cancel_later(const shopper& who);
  void paid(const shopper& who, const client_response& response);
  void return_from_bank(const shopper& who, const problem& second_step);
  void cancel(const shopper& who, std::function<void()> then);
  void clear_cart(const shopper& who);
  void record_response(std::size_t number, const client_response& response);
  void record_completed(const checkout::view& view);
  item* item_of(const listing_id& id);
  milliseconds draw_hold_time();

  // -- final checks -------------------------------------------------------------------------------
  std::string describe_unfinished();
  bool read_purchase(purchase& one);
  void check_phases(const purchase& one);
  void check_complete(const purchase& one);
  void check_order(const purchase& one, const order_id& id, std::int64_t& total);
  void check_stock(const item& one);
  std::string describe_missing_sales();
  void read_captures();
  std::string describe_kept_money();

  const shop_plan plan_;
  random_stream at_once_;  ///< its own, so that a seed draws the same sellers and prices without it
  std::vector<item> items_;
  std::vector<purchase> purchases_;
  std::vector<user_id> sellers_;
  std::vector<user_id> buyers_;    ///< by client
  std::uint32_t setups_left_ = 0;  ///< sellers and buyers that are not ready yet
  std::map<checkout_id, std::vector<money>> captures_;
  std::uint64_t refunded_captures_ = 0;
  std::map<listing_id, std::int64_t> sold_;
  std::map<user_id, std::set<order_id>> sales_;
};

}  // namespace resalehub::simulation
