// Twenty honest people beside twenty nuisances, on three nodes with a gateway each. Requests come
// in waves, in random order and without waiting for each other, and a leader fails during each
// wave. RESALEHUB_SEEDS is the number of runs, and RESALEHUB_SEED the seed of the first.

#include <catch2/catch.hpp>

#include "base/encoding/json.hpp"
#include "tests/simulation/stories/market_stories.hpp"

namespace resalehub::simulation {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;

class crowded_market {
 public:
  explicit crowded_market(std::uint64_t seed)
      : market_({.seed = seed, .partitions = 3, .gateways = 3}), random_(seed, "crowd") {
    set_safeguards(market_, {{"contacts_per_day", contacts_max}, {"unpaid_pieces", pieces_max}});
    for (std::size_t n = 0; n < people; ++n) {
      shop_.seller = market_.sign_up("honest" + std::to_string(n));
      shop_.seller.post("/v1/me/seller");
      listings_.push_back(shop_.sell({{"quantity", stock}}));
      honest_.push_back(shop_.seller);
      nuisances_.push_back({.client = market_.sign_up("nuisance" + std::to_string(n)),
                            .text = n % 4 == 0 ? link : advertisement,
                            .is_approved = n % 3 != 0});
      // Honest people share the network addresses of the nuisances.
      honest_[n].network_address = nuisances_[n].client.network_address =
          "192.0.2." + std::to_string(10 + n % networks);
    }
  }

  void open_rooms() {
    for (std::size_t n = 0; n < people; ++n) {
      auto& one = nuisances_[n];
      for (std::size_t seller = n; seller < n + contacts_max + 2; ++seller)
        plan(
            one.client, "/v1/rooms", {{"listing_id", listing_of(seller)}},
            [&one, seller](const route_response& got) {
              one.rooms.push_back({got.id(), seller % people});
            },
            "rate_limited");
      for (std::size_t seller = n + 1; seller <= n + sellers_per_text + 1; ++seller)
        plan(honest_[n], "/v1/rooms", {{"listing_id", listing_of(seller)}},
             [this, n](const route_response& got) { plan_question(honest_[n], got.id()); });
    }
    run_wave();
    for (const auto& one : nuisances_) REQUIRE(one.rooms.size() == contacts_max);
  }

  void send_spam() {
    for (auto& one : nuisances_)
      for (auto& room : one.rooms)
        plan(one.client, messages_of(room.id), {{"client_msg_id", "1"}, {"text", one.text}},
             [&room](const route_response& got) { room.was_held = got.at("/case_id") != "null"; });
    run_wave();
    for (const auto& one : nuisances_) {
      REQUIRE(contacts_max - one.count_held() == (one.text == link ? 0 : sellers_per_text));
      for (const auto& room : one.rooms) check_message(room, room.was_held ? "" : one.text);
    }
  }

  void hoard() {
    for (std::size_t n = 0; n < people; ++n)
      for (std::size_t seller = n; seller < n + pieces_max + 2; ++seller)
        plan(nuisances_[n].client, "/v1/checkouts",
             {{"listing_id", listing_of(seller)}, {"quantity", 1}},
             [this, n](const route_response& got) { plan_reservation(nuisances_[n], got.id()); });
    run_wave();
    run_wave();
    for (const auto& one : nuisances_) REQUIRE(one.reserved == pieces_max);
    // After two minutes, a network address keeps the pieces of five people.
    market_.skip(2min);
    REQUIRE(count_unpaid_pieces() == networks * 5 * pieces_max);
  }

  void decide_cases() {
    for (const auto& one : nuisances_) {
      const auto queue = moderator_.get("/v1/admin/cases?author_id=" + one.client.id);
      REQUIRE(queue.body["data"].size() == 1);
      const auto path =
          "/v1/admin/cases/" + queue.expect("/data/0/copies", one.count_held()).at("/data/0/id");
      moderator_.post(path + "/claim");
      plan(moderator_, path + "/decide",
           {{"decision", one.is_approved ? "approve" : "reject"}, {"policy_ref", "spam"}});
    }
    run_wave();
    moderator_.get("/v1/admin/cases").expect("/data", json::array());
  }

  /// The event `room.unread` is the cause of the receiver's notification.
  void check_deliveries() {
    std::multiset<std::string> announced;
    for (auto& seller : honest_) {
      const auto events = seller.get("/v1/events?types=room.unread&limit=100");
      for (const auto& one : events.body["data"])
        announced.insert(one.at("data").at("message_id").get<std::string>());
    }
    for (const auto& one : nuisances_)
      for (const auto& room : one.rooms) {
        const bool is_delivered = !room.was_held || one.is_approved;
        const auto id = check_message(room, is_delivered ? one.text : "");
        REQUIRE(announced.count(id) == (is_delivered ? 1 : 0));
      }
  }

  void check_books() {
    market_.skip(1h);
    CHECK(count_unpaid_pieces() == 0);
    const auto report = market_.verify();
    CHECK(to_json(report.violations) == "[]");
    CHECK(to_json(report.in_flight) == "[]");
    CHECK(retried_ > 0);
  }

 private:
  static constexpr std::size_t people = 20;
  static constexpr std::size_t networks = 2;
  static constexpr std::size_t stock = 10;
  static constexpr std::size_t contacts_max = 5;
  static constexpr std::size_t pieces_max = 2;
  static constexpr std::size_t sellers_per_text = 2;
  static constexpr const char* link = "Your item is sold. Confirm it at https://example.com/payout";
  static constexpr const char* advertisement =
      "I sell the finest watches at half of their price in my profile.";

  struct spammed_room {
    std::string id;
    std::size_t seller;
    bool was_held = false;
  };
  struct nuisance {
    market_client client;
    std::string text;
    bool is_approved;
    std::vector<spammed_room> rooms = {};
    std::size_t reserved = 0;

    std::size_t count_held() const {
      return static_cast<std::size_t>(std::ranges::count(rooms, true, &spammed_room::was_held));
    }
  };
  using success_handler = std::function<void(const route_response&)>;
  struct planned_request {
    market_client* sender;
    std::string path;
    json body;
    success_handler on_success;
    std::string allowed_refusal;
    std::shared_ptr<const route_response> response = {};
  };

  static std::string messages_of(const std::string& room) {
    return "/v1/rooms/" + room + "/messages";
  }
  const std::string& listing_of(std::size_t seller) const { return listings_[seller % people]; }

  /// Adds a POST to the next wave.
  void plan(market_client& sender, const std::string& path, const json& body,
            const success_handler& on_success = {}, const char* allowed_refusal = "") {
    planned_.push_back({.sender = &sender,
                        .path = path,
                        .body = body,
                        .on_success = on_success,
                        .allowed_refusal = allowed_refusal});
  }
  void plan_question(market_client& buyer, const std::string& room) {
    plan(buyer, messages_of(room),
         {{"client_msg_id", "1"}, {"text", "Hello, how heavy is this bicycle without its basket?"}},
         [](const route_response& got) { got.expect("/case_id", nullptr); });
  }
  void plan_reservation(nuisance& by, const std::string& checkout) {
    plan(
        by.client, "/v1/checkouts/" + checkout + "/reserve", json::object(),
        [&by](const route_response&) { ++by.reserved; }, "too_much_reserved");
  }

  /// Each honest person buys a piece in each wave.
  void run_wave() {
    ++waves_;
    for (std::size_t n = 0; n < people; ++n)
      plan(honest_[n], "/v1/checkouts",
           {{"listing_id", listing_of(n + waves_)},
            {"quantity", 1},
            {"complete",
             {{"payment_method", "pm_card_visa"},
              {"expected_total", {{"amount", 4000}, {"currency", "EUR"}}}}}},
           [](const route_response& got) { got.expect("/status", "completed"); });
    auto wave = std::exchange(planned_, {});
    random_.shuffle(wave);
    const auto* fails_after = &random_.one_of(wave);
    for (auto& one : wave) {
      one.response = one.sender->start(http_method::post, one.path, one.body);
      market_.run_for(milliseconds{random_.between(0, 4)});
      if (&one == fails_after) fail_leader_of(*one.sender);
    }
    for (const auto& one : wave) {
      const auto got = one.sender->finish(one.response);
      CAPTURE(waves_, got.request, got.body.dump());
      retried_ += got.was_retried ? 1 : 0;
      if (got.status >= 300) REQUIRE(got.at("/code") == one.allowed_refusal);
      else if (one.on_success) one.on_success(got);
    }
    market_.end_faults();
    market_.come_to_rest();
  }

  void fail_leader_of(const market_client& person) {
    const auto leader = market_.leader_of(*entity_id_from_text(person.id));
    const milliseconds time{random_.between(2000, 6000)};
    if ((market_.cluster().options().seed + waves_) % 3 == 0) market_.pause_machine(leader, time);
    else market_.crash_machine(leader, time);
  }

  /// Checks that the seller reads exactly one message with this text, and returns its id.
  std::string check_message(const spammed_room& room, const std::string& text) {
    const auto page = honest_[room.seller].get(messages_of(room.id));
    REQUIRE(page.body["data"].size() == 1);
    return page.expect("/data/0/text", text).at("/data/0/id");
  }

  /// Returns the pieces that are neither available nor bought by the honest people.
  std::size_t count_unpaid_pieces() {
    auto left = people * (stock - waves_);
    for (const auto& id : listings_)
      left -= std::stoul(shop_.admin.get("/v1/listings/" + id).at("/available"));
    return left;
  }

  test_market market_;
  random_stream random_;
  small_shop shop_{market_};
  market_client moderator_ = shop_.hire("mona", "moderator");
  std::vector<market_client> honest_;
  std::vector<std::string> listings_;  ///< one of each honest person
  std::vector<nuisance> nuisances_;
  std::vector<planned_request> planned_;
  std::size_t waves_ = 0;
  int retried_ = 0;
};

TEST_CASE("honest people trade beside nuisances through failovers") {
  const auto first = std::stoull(variable_or("RESALEHUB_SEED", "1"));
  const auto runs = std::stoull(variable_or("RESALEHUB_SEEDS", "2"));
  const auto seed = GENERATE_COPY(range(first, first + runs));
  CAPTURE(seed);
  crowded_market market{seed};
  REQUIRE_NOTHROW(market.open_rooms());
  REQUIRE_NOTHROW(market.send_spam());
  REQUIRE_NOTHROW(market.hoard());
  REQUIRE_NOTHROW(market.decide_cases());
  REQUIRE_NOTHROW(market.check_deliveries());
  REQUIRE_NOTHROW(market.check_books());
}

}  // namespace
}  // namespace resalehub::simulation
