// The workload "bargains": buyers compete for a limited coupon and negotiate for a small stock;
// their payments succeed, fail or never happen. Some cancel their orders, and some are banned.
// Checks that no limit is exceeded, that an offer is bought at most once, that a ban cancels the
// earlier orders, and that in the end exactly the uses and items of the other orders are gone.

#include <deque>

#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/offer/offer.hpp"
#include "actors/trade/order/order.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/buyer_quota.hpp"

namespace resalehub::simulation {
namespace {

class bargain_workload final : public client_workload {
 public:
  explicit bargain_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "bargains", .pause_ms = 500, .actions_max = 10}) {}

  void start() override {
    const listing::create what{
        {{"A thing", "", "shop", listing::condition::good, quote_.unit_price}, stock},
        {seller_, true}};
    send_in_turn(
        {command_of<listing::command>(quote_.listing_id, seller_, what, "create"),
         command_of<listing::command>(quote_.listing_id, seller_, listing::publish{}, "publish"),
         command_of<coupon::command>(coupon::derive_id(name, {}), seller_,
                                     coupon::create{terms_.rules}, "create")},
        [this] { client_workload::start(); }, setup_retries);
  }

  void check() override {
    if (!checkouts_.empty())
      check_eventually("bargains", 3 * delivery_limit_ns, [this] {
        advance_clocks(std::chrono::minutes{1});
        return find_problem();
      });
  }

 private:
  static constexpr const char* name = "BARGAIN";
  static constexpr std::int64_t stock = 12, uses_max = 5, uses_per_person_max = 2, buyers = 3;

  static user_id buyer(std::int64_t number) {
    const auto key = std::to_string(number);
    return {derive_slot("bargains", key), derive_ulid("bargains", key)};
  }
  milliseconds some_seconds() { return milliseconds{random_.between(300, 6'000)}; }

  /// Sends each request when the one before has ended, whatever its outcome was.
  void send_in_turn(std::deque<resalehub::request_envelope> requests, std::function<void()> then,
                    retry_policy how = {}) {
    if (requests.empty()) return then();
    auto first = std::move(requests.front());
    requests.pop_front();
    send(
        first,
        [=, this](const client_response& response) {
          if (checkout_id::has_same_kind(first.to)) note_orders(user_id{first.by}, response);
          send_in_turn(requests, then, how);
        },
        how);
  }

  void note_orders(const user_id& who, const client_response& response) {
    if (!response || !*response) return;
    const auto view = decode_any_format<checkout::view>((*response)->bytes);
    if (!view || view->status != checkout::phase::completed) return;
    for (const auto& id : view->order_ids) {
      orders_[who].insert(id);
      if (random_.chance(300'000))
        send(command_of<order::command>(id, who, order::cancel{}, fresh_key()),
             [](const client_response&) {});
    }
  }

  void ban(const user_id& who, std::uint32_t client) {
    const departure::report_standing banned{1, account_standing::banned};
    send(command_of<std::variant<departure::report_standing>>(
             departure::departure_id{who.slot, who.unique}, who, banned, fresh_key()),
         [this, client, earlier = orders_[who]](const client_response& response) {
           if (response && *response) ended_by_ban_ = earlier;
           schedule_next(client);
         });
  }

  void act(std::uint32_t client) override {
    const auto who = buyer(random_.between(1, buyers));
    if (!orders_[who].empty() && random_.chance(100'000) && !std::exchange(has_banned_, true))
      return ban(who, client);
    std::deque<resalehub::request_envelope> requests;
    checkout::start wanted{.lines = {{quote_, 1}},
                           .email_key = to_text(who),
                           .quota = quota_facts_of(who)};
    if (random_.chance(700'000)) wanted.coupons = {terms_};
    if (random_.chance(500'000)) {
      auto& id = latest_offers_[who];
      if (id.is_none() || random_.chance(700'000)) id = {seller_.slot, derive_ulid(fresh_key())};
      const money agreed{800, euro};
      const offer::make what{{agreed}, quote_, {some_seconds(), some_seconds()}};
      requests = {command_of<offer::command>(id, who, what, fresh_key()),
                  command_of<offer::command>(id, seller_, offer::accept{}, fresh_key())};
      wanted.offer = id;
      wanted.lines[0].listing.unit_price = agreed;
    }
    const checkout_id id{who.slot, derive_ulid(fresh_key())};
    checkouts_[id] = who;
    const auto add = [&](checkout::command c) {
      requests.push_back(command_of<checkout::command>(id, who, std::move(c), fresh_key()));
    };
    add(wanted);
    const std::array methods{"pm_card_visa", "pm_card_visa", "pm_card_visa_chargeDeclined",
                             "pm_sandbox_timeout"};
    add(checkout::complete{methods.at(random_.below(methods.size())), some_seconds()});
    if (random_.chance(300'000)) add(checkout::cancel{});
    if (wanted.offer && random_.chance(300'000))
      requests.push_back(
          command_of<offer::command>(*wanted.offer, who, offer::withdraw{}, fresh_key()));
    send_in_turn(std::move(requests), [this, client] { schedule_next(client); });
  }

  /// Returns the bytes of the answer, or none if the entity does not exist.
  std::string read(const resalehub::request_envelope& query) {
    const auto response =
        response_of(static_cast<machine_number>(1 + random_.below(cluster_.machines())), query);
    return response && *response ? (*response)->bytes : std::string{};
  }

  std::string find_problem() {
    std::int64_t sold = 0;
    std::int64_t used = 0;
    std::map<user_id, std::int64_t> used_by;
    std::set<offer_id> bought_offers;
    for (const auto& [id, who] : checkouts_) {
      const auto view = decode_any_format<checkout::view>(
          read(query_of<checkout::query>(id, who, checkout::read{})));
      if (!view || view->status != checkout::phase::completed) continue;
      if (view->offer_id && !bought_offers.insert(*view->offer_id).second)
        return "an offer was bought twice";
      const auto placed = decode_any_format<order::view>(
          read(query_of<order::query>(view->order_ids.at(0), who, order::read{})));
      if (!placed) return "an order cannot be read";
      if (placed->status == order::phase::cancelled) continue;
      if (ended_by_ban_.contains(placed->id)) return "an order has outlived its buyer's ban";
      ++sold;
      used += std::ssize(view->coupons);
      used_by[who] += std::ssize(view->coupons);
      if (used > uses_max || used_by[who] > uses_per_person_max) return "a limit is exceeded";
    }
    for (std::int64_t number = 1; number <= buyers; ++number) {
      const auto who = buyer(number);
      const auto counter = coupon_counter::derive_id(name, who);
      if (read(query_of<coupon_counter::query>(counter, who, coupon_counter::read_used{})) !=
          packed(used_by[who]))
        return to_text(counter) + " has not counted the paid uses";
    }
    const auto counted = decode_any_format<coupon::view>(
        read(query_of<coupon::query>(coupon::derive_id(name, {}), seller_, coupon::read{})));
    if (!counted || counted->used != used || counted->reserved != 0)
      return "the coupon has other uses than the " + std::to_string(used) + " paid ones";
    const auto left = decode_any_format<listing::view>(
        read(query_of<listing::query>(quote_.listing_id, seller_, listing::read{})));
    if (!left || sold > stock || left->available != stock - sold)
      return "the listing lacks other items than the " + std::to_string(sold) + " paid ones";
    cluster_.counts()["coupon uses"] += static_cast<std::uint64_t>(used);
    cluster_.counts()["orders before a ban"] += ended_by_ban_.size();
    cluster_.counts()["offers bought"] += bought_offers.size();
    return {};
  }

  const user_id seller_{derive_slot("bargains"), derive_ulid("seller of bargains")};
  const listing::quote quote_{
      {seller_.slot, derive_ulid("bargain")}, seller_, "A thing", {1000, euro}, stock,
      listing::sale_status::on_sale,          2};
  const coupon::terms terms_{{.code = name,
                              .percent_off = 10,
                              .uses_max = uses_max,
                              .uses_per_person_max = uses_per_person_max},
                             seller_};
  std::map<user_id, offer_id> latest_offers_;
  std::map<checkout_id, user_id> checkouts_;
  std::map<user_id, std::set<order_id>> orders_;
  bool has_banned_ = false;
  std::set<order_id> ended_by_ban_;
};

}  // namespace

std::unique_ptr<workload> make_bargain_workload(simulated_cluster& cluster) {
  return std::make_unique<bargain_workload>(cluster);
}

}  // namespace resalehub::simulation
