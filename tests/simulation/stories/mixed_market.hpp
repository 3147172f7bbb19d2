#pragma once
/// A workload that mixes all features (docs/internals/simulation.md). People, staff and the owner
/// act through the routes, one step at a time, and days pass. The workload
/// knows only what it has done and what the routes show. A broken invariant throws
/// `cluster_failure` with the steps so far. One thread.

#include <map>
#include <set>

#include "tests/simulation/stories/market_stories.hpp"

namespace resalehub::simulation {

/// Counts how often each action has succeeded, by names such as "order.ship".
using action_counts = std::map<std::string, int>;

class mixed_market {
 public:
  using json = nlohmann::json;

  mixed_market(std::uint64_t seed, action_counts& taken);
  void take_step();
  /// Lets all deadlines pass, while only staff act, and checks that nothing is left open.
  void wind_up();

 private:
  struct dated_amount {
    instant at;
    std::int64_t amount;
  };
  struct participant {
    market_client client;
    std::string name;
    json address;
    bool is_suspended = false;
    bool is_removed = false;
    bool is_gone = false;  ///< banned, or has asked for the deletion of their account
    bool is_banned = false;
    std::set<std::string> blocked = {};
    std::set<std::string> unpaid_wins = {};  ///< ids of listings that they were free to pay for
    std::vector<dated_amount> debits = {};
    std::vector<dated_amount> costs = {};  ///< that the credit must limit
    std::int64_t staff_debts_max = 0;      ///< the sums that staff or a bank have given back

    bool keeps_deals() const { return !is_suspended && !is_removed && !is_banned; }
    bool may_trade() const { return keeps_deals() && !is_gone; }
  };
  /// A listing, auction, offer, checkout, order, dispute or extra.
  struct known_entity {
    std::string kind;
    std::string path;
    participant* seller;
    participant* buyer = nullptr;
    std::string listing = {};  ///< its id
    bool is_win = false;
    bool has_ended = false;
  };
  struct route_call {
    std::string path;
    json body = json::object();
    http_method method = http_method::post;
    std::optional<std::uint64_t> seen_version = {};  ///< sent as If-Match
  };

  // -- mixed_market.cpp: steps that begin something, and helpers ----------------------------------
  void list_item();
  void buy_item();
  void make_offer();
  void buy_extra();
  void repeat_trick();
  void pass_time(milliseconds time);
  json publish(known_entity& item);
  json check_out(participant& buyer, const known_entity& from, json body);
  json pay_extra(participant& seller, const std::string& listing, const json& offered,
                 const std::string& method);
  void follow(known_entity& checkout, const json& shown);

  json send(market_client& client, const route_call& call);
  /// Returns null if the client may not read it.
  json read(market_client& client, const std::string& path);
  json read(const known_entity& one);
  known_entity& remember(known_entity one);
  /// These return null if there is none.
  known_entity* draw_open(const std::string& kind = {});
  participant* draw_person();
  participant& person_of(const json& id);
  std::string draw(const std::vector<std::string>& choices) { return random_.one_of(choices); }
  bool one_in(std::uint64_t cases) { return random_.below(cases) == 0; }
  instant now() { return market_.cluster().now_at(1); }
  void require(bool holds, const std::string& invariant, const json& evidence) const;

  // -- mixed_actions.cpp: the `allowed_actions` ---------------------------------------------------
  void take_offered_action(known_entity& on, participant& who);
  void take_action(known_entity& on, participant& who, const std::string& action,
                   const json& shown);
  void pay_agreed_price(known_entity& offer);
  route_call call_on_listing(const known_entity& on, const std::string& action, const json& shown);
  route_call call_on_deal(const known_entity& on, const participant& who, const std::string& action,
                          const json& shown);
  bool is_explained(const json& refusal, const participant& who, const known_entity& on) const;

  // -- mixed_troubles.cpp: hindrances, staff, the owner and the providers -------------------------
  void hinder_person();
  void hide_listing();
  void remove_bidder();
  void charge_back();
  void change_settings();
  void scan_parcel();
  void decide_case(const std::string& id, const std::string& decision);
  void do_staff_work();

  // -- mixed_checks.cpp: the invariants at rest ---------------------------------------------------
  void check_open_entities();
  bool check_listing(const known_entity& one, const json& shown);
  bool check_auction(const known_entity& one, const json& shown);
  bool check_offer(const known_entity& one, const json& shown);
  bool check_order(const known_entity& one, const json& shown);
  bool check_extra(const known_entity& one, const json& shown);
  bool has_notified_staff(const std::string& type);
  bool has_row_about(const json& person_id);
  void check_deadline(const json& deadline, const json& shown);
  void check_sum(std::vector<dated_amount>& earlier, std::int64_t amount, int days,
                 std::int64_t limit, const std::string& invariant);
  void check_losses();

  test_market market_;
  random_stream random_;
  action_counts& taken_;
  market_client operator_ = market_.visitor();
  market_client owner_ = market_.sign_up("owner");
  market_client deputy_ = market_.sign_up("deputy");
  std::int64_t credit_;
  std::deque<participant> people_;
  std::deque<known_entity> known_;
  std::set<std::string> hidden_listings_;
  std::string steps_;
};

/// Returns true for the body of a refusal.
inline bool is_refusal(const nlohmann::json& body) {
  return body.is_object() && body.contains("retryable");
}
inline bool is_any_of(const nlohmann::json& value, std::initializer_list<const char*> choices) {
  return std::ranges::any_of(choices, [&](const char* one) { return value == one; });
}
/// Returns null if there is nothing at this JSON pointer.
inline nlohmann::json json_at(const nlohmann::json& body, const char* pointer) {
  const nlohmann::json::json_pointer place{pointer};
  return body.contains(place) ? body.at(place) : nlohmann::json{};
}

}  // namespace resalehub::simulation
