// The workload "takeovers": each client wants the last piece of a listing that nobody else wants.
// It reserves it, perhaps tries to pay, and begins again with another checkout. Checks that its own
// earlier reservation never stands in its way, and that the piece is available in the end.

#include "actors/catalog/listing/listing.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/buyer_quota.hpp"

namespace resalehub::simulation {
namespace {

constexpr milliseconds hold_time{40'000};
/// The longest retry delay of an outbox comes on top of the reservation.
constexpr virtual_ns release_limit_ns = 90 * second_ns;
constexpr retry_policy takeover_retries{.timeout_ms = 30'000};

class takeover_workload final : public client_workload {
 public:
  explicit takeover_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "takeovers", .pause_ms = 800, .actions_max = 12}) {
    for (std::uint32_t client = 0; client < cluster.options().clients; ++client) {
      const auto name = std::to_string(client);
      const user_id seller{static_cast<slot_number>(random_.below(slots_max)),
                           derive_ulid("takeover seller", name)};
      shoppers_.push_back({.buyer = {static_cast<slot_number>(random_.below(slots_max)),
                                     derive_ulid("takeover buyer", name)},
                           .seller = seller,
                           .wanted = {seller.slot, derive_ulid("takeover listing", name)}});
    }
  }

  void start() override {
    for (auto& one : shoppers_) {
      listing::create what{.body = {.details = {.title = "The last one",
                                                .description = "",
                                                .category = "shop",
                                                .condition = listing::condition::good,
                                                .price = money{1000, euro}},
                                    .quantity = 1},
                           .seller = {.user_id = one.seller, .is_seller = true}};
      send(
          command_of<listing::command>(one.wanted, one.seller, std::move(what), "create"),
          [this, &one](const client_response&) {
            send(
                command_of<listing::command>(one.wanted, one.seller, listing::publish{}, "publish"),
                [this](const client_response& response) {
                  if (response && *response) ++published_;
                  if (published_ == shoppers_.size()) client_workload::start();
                },
                setup_retries);
          },
          setup_retries);
    }
  }

  void check() override {
    if (published_ < shoppers_.size()) return report_violation("L2", "a listing is not published");
    // A reservation that was made while a clock was far ahead would end too late.
    if (cluster_.options().has(fault_class::clocks))
      for (const auto& [buyer, id] : checkouts_)
        send(command_of<checkout::command>(id, buyer, checkout::cancel{}, fresh_key()),
             [](const client_response&) {});
    check_eventually("L4", release_limit_ns, [this] {
      for (const auto& one : shoppers_) {
        const auto response =
            response_of(1, query_of<listing::query>(one.wanted, {}, listing::read_quote{}));
        listing::quote now{};
        if (cluster_.first_violation()) break;
        if (!response || !*response || !unpack((*response)->bytes, now) || now.available != 1)
          return to_text(one.wanted) + " is still reserved";
      }
      return std::string();
    });
  }

 private:
  struct shopper {
    user_id buyer;
    user_id seller;
    listing_id wanted;
  };

  void act(std::uint32_t client) override {
    const auto& one = shoppers_[client];
    send(query_of<listing::query>(one.wanted, one.buyer, listing::read_quote{}),
         [this, client](const client_response& response) {
           listing::quote quote{};
           if (!response || !*response || !unpack((*response)->bytes, quote))
             return schedule_next(client);
           begin_checkout(client, quote);
         });
  }

  void begin_checkout(std::uint32_t client, const listing::quote& quote) {
    const auto& buyer = shoppers_[client].buyer;
    const auto key = fresh_key();
    const checkout_id id{buyer.slot, derive_ulid("takeover checkout", key)};
    checkouts_.emplace_back(buyer, id);
    const checkout::start wanted{.lines = {{quote, 1}}, .quota = quota_facts_of(buyer)};
    send(command_of<checkout::command>(id, buyer, wanted, key),
         [this, client, id](const client_response& response) {
           if (can_go_on(response)) reserve(client, id);
         });
  }

  void reserve(std::uint32_t client, const checkout_id& id) {
    const auto& buyer = shoppers_[client].buyer;
    send(
        command_of<checkout::command>(id, buyer, checkout::reserve{hold_time}, fresh_key()),
        [this, client, id](const client_response& response) {
          if (!can_go_on(response)) return;
          if (random_.chance(500'000)) pay_without_waiting(client, id);
          schedule_next(client);
        },
        takeover_retries);
  }

  /// The payment never succeeds. The client begins its next checkout while it may still run.
  void pay_without_waiting(std::uint32_t client, const checkout_id& id) {
    const char* method =
        random_.chance(500'000) ? "pm_card_visa_chargeDeclined" : "pm_sandbox_timeout";
    send(command_of<checkout::command>(id, shoppers_[client].buyer,
                                       checkout::complete{method, hold_time}, fresh_key()),
         [](const client_response&) {}, {.timeout_ms = 5'000});
  }

  /// Returns whether the client continues. After a request without a response it stops: that
  /// request may take effect later and take over a newer reservation.
  bool can_go_on(const client_response& response) {
    if (!response) return false;
    if (*response) return true;
    if (cluster_.options().has(fault_class::days) &&
        response->problem().code == code::reservation_expired)
      return false;
    // Wrong clocks decide wrongly which reservation is the latest, or end it too early.
    if (!cluster_.options().has(fault_class::clocks))
      report_violation("O5", "the last piece was " + describe_outcome(response));
    return false;
  }

  std::vector<shopper> shoppers_;
  std::vector<std::pair<user_id, checkout_id>> checkouts_;
  std::size_t published_ = 0;
};

}  // namespace

std::unique_ptr<workload> make_takeover_workload(simulated_cluster& cluster) {
  return std::make_unique<takeover_workload>(cluster);
}

}  // namespace resalehub::simulation
