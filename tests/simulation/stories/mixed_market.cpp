// The mixed workload's market, its choice of steps, and the steps with which people begin a deal.

#include "tests/simulation/stories/mixed_market.hpp"

namespace resalehub::simulation {

using namespace std::chrono_literals;
using nlohmann::json;
using std::chrono::days;

mixed_market::mixed_market(std::uint64_t seed, action_counts& taken)
    : market_({.seed = seed, .machines = 1}),
      random_(seed, "mixed"),
      taken_(taken),
      credit_(one_in(2) ? 500 : 5000) {
  for (auto* staff : {&owner_, &deputy_}) {
    staff->add_second_factor();
    operator_.put("/admin/users/" + staff->id + "/roles", {{"roles", {"administrator"}}});
  }
  for (const std::string name : {"ada", "ben", "cleo", "dan", "eva"}) {
    const bool is_abroad = name == "eva";
    auto& one = people_.emplace_back(participant{.client = market_.sign_up(name),
                                                 .name = name,
                                                 .address = {{"name", name},
                                                             {"line1", "Torstr. 1"},
                                                             {"postal_code", "10119"},
                                                             {"city", "Berlin"},
                                                             {"country", "DE"}}});
    if (is_abroad) one.address.update({{"postal_code", "8001"}, {"country", "CH"}});
    one.client.network_address = "192.0.2." + std::to_string(10 + people_.size());
    one.client.post("/v1/me/seller");
    one.client.put("/v1/me/addresses/home", one.address);
    one.client.put("/v1/me/seller/declaration", {{"kind", "private"}});
  }
  auto business = people_.front().address;
  business.update({{"email", "ada@example.org"}, {"phone", "+49 30 123456"}});
  people_.front().client.put("/v1/me/seller/declaration",
                             {{"kind", "business"}, {"business", business}});

  auto settings = operator_.get("/admin/market").body;
  const auto prices = [](const json& category) {
    json list{{"category", category}, {"free_listings", 1}};
    for (const auto* kind : {"listing_fee", "bump", "featured", "pass"})
      list[kind] = euro_cents(500);
    return list;
  };
  settings["extras"] = {{"on", true}, {"prices", {prices(nullptr), prices("bikes")}}};
  settings["auctions"] = {{"shortest_s", 3600}};
  settings["membership"] = {{"on", true}, {"members_before", to_rfc3339(now() + 1h)}};
  settings["duties"] = {{"seller_kinds", {{"on", true}}}};
  settings["fees"] = {{{"percent_bp", 1000}}, {{"payer", "buyer"}, {"percent_bp", 500}}};
  for (auto& one : settings["categories"])
    if (one["id"] == "books") one["way_to_sell"] = "contact";
  operator_.put("/admin/market", settings);
  set_safeguards(market_, {{"credit", credit_}});
  for (int number = 0; number < 4; ++number) list_item();
}

void mixed_market::take_step() {
  using step = void (mixed_market::*)();
  static const std::vector<std::pair<std::uint64_t, step>> weighted{
      {8, &mixed_market::list_item},    {7, &mixed_market::buy_item},
      {3, &mixed_market::make_offer},   {3, &mixed_market::buy_extra},
      {1, &mixed_market::repeat_trick}, {7, &mixed_market::hinder_person},
      {1, &mixed_market::hide_listing}, {1, &mixed_market::remove_bidder},
      {1, &mixed_market::charge_back},  {2, &mixed_market::change_settings},
      {4, &mixed_market::scan_parcel},  {2, &mixed_market::do_staff_work}};
  auto drawn = random_.below(110);
  for (const auto& [weight, one] : weighted) {
    if (drawn < weight) {
      (this->*one)();
      return check_open_entities();
    }
    drawn -= weight;
  }
  if (drawn < 8) return pass_time(random_.one_of<milliseconds>({20min, 7h, 25h, 25h, days{4}}));
  auto* on = draw_open(draw({"listing", "auction", "auction", "offer", "offer", "order", "order",
                             "order", "dispute", "dispute", "checkout", "extra"}));
  if (on == nullptr) on = draw_open();
  if (on == nullptr) return;
  for (auto turns = random_.between(1, 4); turns > 0 && !on->has_ended; --turns) {
    auto* who = on->kind == "auction" ? draw_person() : on->buyer;
    if (who == nullptr || one_in(on->kind == "auction" ? 5 : 2)) who = on->seller;
    if (!who->is_gone) take_offered_action(*on, *who);
    check_open_entities();
  }
}

void mixed_market::pass_time(milliseconds time) {
  steps_ += std::to_string(time / 1min) + " minutes pass\n";
  market_.skip(time);
  check_open_entities();
}

// -- steps that begin something -------------------------------------------------------------------

void mixed_market::list_item() {
  auto* seller = draw_person();
  if (seller == nullptr) return;
  const bool is_auction = one_in(2);
  json body{{"title", "Item " + std::to_string(known_.size())},
            {"condition", "good"},
            {"quantity", is_auction ? 1 : 8},
            {"allow_offers", true}};
  body["category"] = !is_auction && one_in(6) ? "books" : draw({"bikes.city", "furniture"});
  body["description"] = one_in(8) ? "More photos on https://example.com/mine" : "Works well.";
  body["price"] = euro_cents(random_.one_of<std::int64_t>({100, 2000, 8000}));
  if (one_in(5)) body["shipping_options"] = {{{"method", "pickup"}, {"price", euro_cents(0)}}};
  else body["delivery"] = {{"size", draw({"small", "large"})}, {"from", "DE"}};
  const auto draft = send(seller->client, {"/v1/listings", body});
  if (is_refusal(draft)) return;
  auto& item = remember({.kind = "listing",
                         .path = "/v1/listings/" + draft["id"].get<std::string>(),
                         .seller = seller,
                         .listing = draft["id"]});
  if (is_auction) {
    const auto terms = call_on_listing(item, "plan_auction", draft);
    send(seller->client, terms);
    remember({.kind = "auction", .path = terms.path, .seller = seller, .listing = item.listing});
  }
  publish(item);
}

/// Pays for the publication if that is due. Returns the last response.
json mixed_market::publish(known_entity& item) {
  auto& client = item.seller->client;
  const auto status = read(item)["status"];
  const route_call call{item.path + (status == "paused" ? "/resume" : "/publish")};
  auto response = send(client, call);
  if (json_at(response, "/status") != 402) return response;
  const auto offers = read(client, "/v1/extras/offers?listing_id=" + item.listing)["items"];
  const auto fee = std::ranges::find(offers, "listing_fee",
                                     [](const json& one) { return one.value("kind", ""); });
  require(fee != offers.end() && json_at(read(item), "/extras/is_fee_due") == true,
          "a seller who must pay is shown a fee", read(item));
  const auto paid = pay_extra(*item.seller, item.listing, *fee, "pm_card_visa");
  if (is_any_of(json_at(paid, "/decline_code"), {"credit_exhausted", "payment_open"}))
    return json::object();
  require(paid["status"] == "granted", "a fee that is due can be paid", paid);
  return one_in(4) ? json::object() : send(client, call);
}

void mixed_market::buy_item() {
  const auto* item = draw_open("listing");
  auto* buyer = draw_person();
  if (item == nullptr || buyer == nullptr) return;
  check_out(*buyer, *item, {{"listing_id", item->listing}, {"quantity", 1}});
}

/// Starts a checkout, which pays at once unless `body` has a null `complete`.
json mixed_market::check_out(participant& buyer, const known_entity& from, json body) {
  body["address"] = buyer.address;
  if (!body.contains("complete") && !one_in(6))
    body["complete"] = {{"payment_method", one_in(6) ? "pm_sandbox_debit" : "pm_card_visa"}};
  // The buyer learns the total from a refusal, and then confirms it.
  const bool pays = json_at(body, "/complete").is_object();
  if (pays) body["complete"]["expected_total"] = euro_cents(0);
  auto response = send(buyer.client, {"/v1/checkouts", body});
  if (pays && json_at(response, "/code") == "price_changed") {
    body["complete"]["expected_total"] = json_at(response, "/meta/new");
    response = send(buyer.client, {"/v1/checkouts", body});
  }
  if (json_at(response, "/meta/reason") == "other_checkout") {
    const auto named = "/v1/checkouts/" + response["meta"]["checkout_id"].get<std::string>();
    require(!read(buyer.client, named).is_null(), "a refusal names the buyer's checkout", response);
    return response;
  }
  const auto id = json_at(response, is_refusal(response) ? "/meta/checkout_id" : "/id");
  if (id.is_null()) return response;
  const bool is_started = !is_refusal(response) || response["code"] == "payment_pending";
  if (is_started) {
    const bool sells = from.kind == "offer" ? from.seller->keeps_deals() : from.seller->may_trade();
    require(sells && buyer.may_trade() && !hidden_listings_.contains(from.listing),
            "a hindrance stops new purchases", response);
    require(from.kind == "offer" || !from.seller->blocked.contains(buyer.client.id),
            "a block stops new purchases", response);
  }
  auto& checkout = remember({.kind = "checkout",
                             .path = "/v1/checkouts/" + id.get<std::string>(),
                             .seller = from.seller,
                             .buyer = &buyer,
                             .listing = from.listing});
  const auto shown = read(checkout);
  if (shown["is_payment_clearing"] == true)
    check_sum(buyer.debits, shown["totals"]["total"]["amount"], 55, 30'000,
              "a member's debits of eight weeks are limited");
  follow(checkout, shown);
  return response;
}

void mixed_market::follow(known_entity& checkout, const json& shown) {
  for (const auto& id : shown["order_ids"]) {
    auto order = checkout;
    order.kind = "order";
    order.path = "/v1/orders/" + id.get<std::string>();
    remember(order);
  }
  checkout.has_ended = is_any_of(shown["status"], {"completed", "expired", "cancelled"});
}

void mixed_market::make_offer() {
  const auto* item = draw_open("listing");
  auto* buyer = draw_person();
  if (item == nullptr || buyer == nullptr || buyer->address["country"] != "DE") return;
  const auto made = send(buyer->client, {item->path + "/offers", {{"amount", euro_cents(90)}}});
  if (is_refusal(made)) return;
  remember({.kind = "offer",
            .path = "/v1/offers/" + made["id"].get<std::string>(),
            .seller = item->seller,
            .buyer = buyer,
            .listing = item->listing});
}

void mixed_market::buy_extra() {
  const auto* item = draw_open("listing");
  if (item == nullptr || !item->seller->may_trade()) return;
  const auto offers = read(item->seller->client, "/v1/extras/offers?listing_id=" + item->listing);
  if (offers.is_null() || offers["items"].empty()) return;
  const auto& wanted = offers["items"][random_.below(offers["items"].size())];
  pay_extra(*item->seller, item->listing, wanted,
            draw({"pm_card_visa", "pm_card_visa", "pm_sandbox_bank", "pm_sandbox_debit"}));
}

/// Returns the extra at rest, or the refusal.
json mixed_market::pay_extra(participant& seller, const std::string& listing, const json& offered,
                             const std::string& method) {
  json body{{"kind", offered["kind"]},
            {"expected_price", offered["price"]},
            {"payment_method", method},
            {"starts_at_once", true}};
  if (offered["kind"] == "pass") body["category"] = offered["category"];
  else body["listing_id"] = listing;
  const auto bought = send(seller.client, {"/v1/extras", body});
  if (is_refusal(bought)) return bought;
  return read(remember({.kind = "extra",
                        .path = "/v1/extras/" + bought["id"].get<std::string>(),
                        .seller = &seller,
                        .listing = listing}));
}

/// A person repeats a purchase that costs the market money, until a limit stops them.
void mixed_market::repeat_trick() {
  const auto* item = draw_open("listing");
  auto* buyer = draw_person();
  if (item == nullptr || buyer == nullptr) return;
  const json payment{{"payment_method", draw({"pm_sandbox_debit", "pm_card_visa"})}};
  for (int round = 0; round < 6; ++round) {
    const auto known_before = known_.size();
    check_out(*buyer, *item,
              {{"listing_id", item->listing}, {"quantity", 1}, {"complete", payment}});
    if (auto& last = known_.back(); known_.size() > known_before && last.kind == "order")
      take_action(last, *buyer, "cancel", read(last));
  }
}

// -- helpers --------------------------------------------------------------------------------------

json mixed_market::send(market_client& client, const route_call& call) {
  const auto body = call.method == http_method::del ? json{} : call.body;
  if (call.seen_version) client.having_seen(*call.seen_version);
  const auto response = client.finish(client.start(call.method, call.path, body));
  const auto sender =
      std::ranges::find(people_, client.id, [](const participant& one) { return one.client.id; });
  steps_ += (sender == people_.end() ? "staff" : sender->name) + ": " + response.request + ' ' +
            body.dump() + ": " + std::to_string(response.status) + ' ' +
            json_at(response.body, is_refusal(response.body) ? "/code" : "/id").dump() + '\n';
  market_.come_to_rest();
  return response.body.is_discarded() ? json::object() : response.body;
}

json mixed_market::read(market_client& client, const std::string& path) {
  auto response = client.finish(client.start(http_method::get, path));
  return response.status == 200 ? std::move(response.body) : json{};
}

json mixed_market::read(const known_entity& one) {
  for (auto* party : {one.buyer, one.seller})
    if (party != nullptr && !party->is_gone)
      if (auto shown = read(party->client, one.path); !shown.is_null()) return shown;
  return read(owner_, one.path);
}

mixed_market::known_entity& mixed_market::remember(known_entity one) {
  const auto found = std::ranges::find(known_, one.path, &known_entity::path);
  return found != known_.end() ? *found : known_.emplace_back(std::move(one));
}

mixed_market::known_entity* mixed_market::draw_open(const std::string& kind) {
  std::vector<known_entity*> open;
  for (auto& one : known_)
    if (!one.has_ended && (kind.empty() || one.kind == kind)) open.push_back(&one);
  return open.empty() ? nullptr : random_.one_of(open);
}

mixed_market::participant* mixed_market::draw_person() {
  auto& one = people_[random_.below(people_.size())];
  return one.is_gone ? nullptr : &one;
}

mixed_market::participant& mixed_market::person_of(const json& id) {
  return *std::ranges::find_if(people_, [&](const auto& one) { return id == one.client.id; });
}

void mixed_market::require(bool holds, const std::string& invariant, const json& evidence) const {
  if (!holds)
    throw cluster_failure(steps_ + "broken invariant: " + invariant + "\n" + evidence.dump());
}

}  // namespace resalehub::simulation
