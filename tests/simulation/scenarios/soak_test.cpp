// The simulated soak (docs/internals/testing.md). Each hour has a few seconds of trade, and then
// all wall clocks jump to the next hour. Machine 1 never crashes, so that its leaks add up.
// `./test soak --days N` sets the length and judges the samples.

#include <rocksdb/env.h>

#include <catch2/catch.hpp>
#include <cstdlib>
#include <fstream>

#include "actors/accounts/user/user.hpp"
#include "actors/community/room.hpp"
#include "actors/money/payout_account.hpp"
#include "actors/sandbox/sandbox_payout.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/order/order.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/kit/test_cluster.hpp"
#include "tests/support/buyer_quota.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::simulation {
namespace {

using namespace std::chrono_literals;

class soaked_market {
 public:
  using sample = std::map<std::string, std::uint64_t>;

  explicit soaked_market(std::uint32_t people) {
    for (std::uint32_t n = 0; n < people; ++n) {
      const auto email = std::to_string(n) + "@example.org";
      const auto who = people_.emplace_back(user::id_for_signup("soak", email));
      execute(who, gateway_caller,
              user::sign_up{.profile = {.email = email, .display_name = "Anna"},
                            .password_hash = "hash"});
      execute(who, who, user::open_seller{});
      execute(payout_account::derive_id(who), who, payout_account::onboard{"", {24h, 1}});
      execute(sandbox_bank::derive_id(who), who,
              sandbox_bank::choose{sandbox_bank::behaviour::pays});
    }
  }

  /// Each person offers one item to the next one.
  void trade() {
    for (std::size_t n = 0; n < people_.size(); ++n) {
      const auto& buyer = people_[(n + 1) % people_.size()];
      const auto item = publish(people_[n]);
      const auto chat = room::derive_id(buyer, item.listing_id, {});
      execute(chat, buyer,
              room::open{{.listing = item.listing_id, .buyer = buyer, .seller = item.seller_id}});
      execute(chat, buyer, room::post{"first", "Is it still there?"});
      buy(buyer, item);
    }
  }

  void start_fault() {
    const auto other = static_cast<machine_number>(random_.between(2, 3));
    const milliseconds time{random_.between(200, 3000)};
    switch (faults_++ % 4) {
      case 0: return cluster_.crash_machine(other, time);
      case 1: return cluster_.pause_machine(1, time);
      case 2: return cluster_.fail_disk(other, storage_step::sync, 5);
      default:
        return cluster_.disconnect({other}, machine_set::first(3) - machine_set{other}, time);
    }
  }

  void skip_to_hour(int hour) {
    cluster_.run_for(1s);
    auto& all = cluster_.cluster();
    const auto by = instant{run_began_unix_ms} + hour * 1h - all.now_at(1);
    for (machine_number n = 1; n <= all.machines(); ++n) all.at(n).clock->jump(by);
    cluster_.run_for(2s);
  }

  sample measure() {
    sample out{{"purchases", purchases_}, {"faults", faults_}, {"deliveries", 0}, {"timers", 0}};
    auto& all = cluster_.cluster();
    for (machine_number n = 1; n <= all.machines(); ++n)
      if (all.is_up(n))
        out["entities_bytes"] += all.at(n).running->actors().metrics().entities_loaded_bytes;
    all.logs().drop_history();
    auto& first = all.at(1);
    REQUIRE(first.generation == 1);
    for (const std::string store : {"log", "state"}) {
      std::vector<rocksdb::Env::FileAttributes> files;
      REQUIRE(first.disk->env()->GetChildrenFileAttributes("/node/" + store, &files).ok());
      out["files"] += files.size();
      for (const auto& file : files) out[store + "_bytes"] += file.size_bytes;
    }
    for (const auto rows : {family::requests, family::queue})
      first.running->state().scan({rows, "", ""}, [&](std::string_view key, std::string_view) {
        if (rows == family::requests) ++out["idempotency_records"];
        else ++out[keys::is_timer(key) ? "timers" : "deliveries"];
        return true;
      });
    return out;
  }

  verify::verification verify_at_rest() {
    cluster_.run_for(40s);
    verify::recording_verifier reader{cluster_options{}.partitions, cluster_.cluster().now_at(1)};
    while (const auto* range = reader.next_scan()) {
      scan wanted;
      wanted.index = range->index;
      wanted.from = range->from;
      wanted.limit = range->limit;
      wanted.partition = range->partition;
      reader.add_page(cluster_.list(wanted));
    }
    return verify::check_invariants(reader.facts());
  }

 private:
  template <class Command>
  std::string execute(const entity_id& to, const entity_id& by, const Command& command) {
    const auto response = cluster_.execute(to, std::variant<Command>{command}, {.caller = by});
    if (!response) FAIL(to_text(to) << ": " << response.problem().detail);
    return response->bytes;
  }

  listing::quote publish(const user_id& seller) {
    const listing_id id{seller.slot, derive_ulid("soak", std::to_string(++listings_))};
    const money price{4500, euro};
    execute(id, seller,
            listing::create{{{"A thing", "", "shop", listing::condition::good, price}, 1},
                            {seller, true}});
    execute(id, seller, listing::publish{});
    return {id, seller, "A thing", price, 1, listing::sale_status::on_sale, 2};
  }

  /// Some purchases are left to their deadlines. With a week for returns, every order ends within
  /// 14 days, which is in the first half of the soak.
  void buy(const user_id& buyer, const listing::quote& item) {
    const checkout_id id{buyer.slot, item.listing_id.unique};
    execute(id, buyer,
            checkout::start{.lines = {{item, 1}},
                            .terms = {.commission_bp = 1000, .return_ms = 7 * 24h},
                            .quota = quota_facts_of(buyer, trust_level::regular)});
    execute(id, buyer, checkout::reserve{15min});
    if (listings_ % 7 == 0) return;
    const auto paid = execute(id, buyer, checkout::complete{"pm_card_visa", 15min});
    const auto ordered = decode_any_format<checkout::view>(paid)->order_ids.at(0);
    if (++purchases_ % 7 == 0) return;
    execute(ordered, item.seller_id, order::ship{{"DHL"}});
    execute(ordered, buyer, order::confirm_receipt{});
  }

  test_cluster cluster_{{.request_timeout = 2min, .limits = size_limits::small}};
  random_stream random_{1, "soak"};
  std::vector<user_id> people_;
  std::uint64_t listings_ = 0;
  std::uint64_t purchases_ = 0;
  std::uint64_t faults_ = 0;
};

}  // namespace

TEST_CASE("days of trade under faults leave sound books and no old idempotency records", "[soak]") {
  const char* days = std::getenv("RESALEHUB_SOAK_DAYS");
  const int hours = 24 * (days != nullptr ? std::stoi(days) : 4);
  const int hours_per_step = days != nullptr ? 1 : 6;
  std::ofstream file;
  if (const char* path = std::getenv("RESALEHUB_SOAK_SAMPLES")) file.open(path);

  soaked_market market{days != nullptr ? 4u : 2u};
  std::uint64_t records_of_two_days = 0;
  for (int hour = hours_per_step; hour <= hours; hour += hours_per_step) {
    if (hour % 4 == 0) market.start_fault();
    market.trade();
    market.skip_to_hour(hour);
    const auto sample = market.measure();
    file << "{\"time\":" << hour / 24.0;
    for (const auto& [name, value] : sample) file << ",\"" << name << "\":" << value;
    file << "}" << std::endl;
    if (hour <= 48) records_of_two_days = sample.at("idempotency_records");
    REQUIRE(sample.at("idempotency_records") <= records_of_two_days * 3 / 2);
  }
  const auto found = market.verify_at_rest();
  CHECK(found.transactions_checked > 0);
  CHECK(to_json(found.violations) == "[]");
  CHECK(to_json(found.in_flight) == "[]");
}

}  // namespace resalehub::simulation
