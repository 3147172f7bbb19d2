// The mixed workload's people take the actions that they are offered, with valid input. Only a rule
// that the workload knows to apply may refuse such an action.

#include "tests/simulation/stories/mixed_market.hpp"

namespace resalehub::simulation {
namespace {

using nlohmann::json;

std::string route_of_action(std::string action) {
  std::ranges::replace(action, '_', '-');
  return '/' + action;
}

json euro_cents_above(const json& price, std::int64_t step) {
  return euro_cents(price["amount"].get<std::int64_t>() + step);
}

}  // namespace

void mixed_market::take_offered_action(known_entity& on, participant& who) {
  const auto shown = read(who.client, on.path);
  if (shown.is_null()) return;
  auto actions = shown.value("allowed_actions", std::vector<std::string>{});
  if (on.kind == "extra" &&
      json_at(read(who.client, on.path + "/withdrawal"), "/is_possible") == true)
    actions.emplace_back("withdrawal");
  if (on.kind == "extra" && shown["status"] == "action_required") actions.emplace_back("confirm");
  for (const auto& one : actions) taken_.try_emplace(on.kind + '.' + one);
  if (on.kind == "offer" && &who == on.buyer && shown["status"] == "accepted" && !one_in(4))
    return pay_agreed_price(on);
  // The seller gets the code of a pick-up from the buyer.
  if (on.kind == "order" && on.buyer->is_gone) std::erase(actions, "hand_over");
  // Most deals must live long enough to reach their later states.
  if (!one_in(4))
    std::erase_if(actions, [](const std::string& one) {
      return is_any_of(one, {"close", "remove", "pause", "cancel", "withdraw", "reject", "refund",
                             "plan_auction", "drop_auction", "end_auction", "withdrawal",
                             "post_message", "add_evidence", "change_address"});
    });
  if (!actions.empty()) take_action(on, who, draw(actions), shown);
}

void mixed_market::take_action(known_entity& on, participant& who, const std::string& action,
                               const json& shown) {
  const bool is_of_listing = on.kind == "listing" || on.kind == "auction";
  const bool publishes = on.kind == "listing" && is_any_of(action, {"publish", "resume"});
  const auto response =
      publishes ? publish(on)
                : send(who.client, is_of_listing ? call_on_listing(on, action, shown)
                                                 : call_on_deal(on, who, action, shown));
  if (is_refusal(response))
    return require(is_explained(response, who, on),
                   "an offered action is not refused: " + on.kind + '.' + action + ", " +
                       response.value("code", ""),
                   {response, shown});
  ++taken_[on.kind + '.' + action];
  if (action == "renew" && json_at(shown, "/extras/has_unused_fee") == true &&
      json_at(response, "/extras/has_unused_fee") == false)
    require(*from_rfc3339(response["classified"]["expires_at"].get<std::string>()) >
                *from_rfc3339(shown["classified"]["expires_at"].get<std::string>()) +
                    std::chrono::days{59},
            "a paid renewal adds its days", response);
  if (on.kind == "order" && action == "cancel" && &who == on.buyer) {
    const auto fee = shown["totals"]["refundable"]["amount"].get<std::int64_t>() * 3 / 100 + 25;
    check_sum(who.costs, fee, 89, credit_ + fee, "the credit limits cancellations");
  }
}

void mixed_market::pay_agreed_price(known_entity& offer) {
  const auto id_of = [](const known_entity& one) {
    return one.path.substr(one.path.rfind('/') + 1);
  };
  json body{{"offer_id", id_of(offer)}, {"complete", {{"payment_method", "pm_card_visa"}}}};
  for (const auto& other : known_)
    if (other.kind == "offer" && &other != &offer && other.buyer == offer.buyer &&
        other.seller == offer.seller && other.listing != offer.listing && !other.has_ended &&
        read(other)["status"] == "accepted")
      body["other_offer_ids"].push_back(id_of(other));
  const bool is_together = body.contains("other_offer_ids");
  auto response = check_out(*offer.buyer, offer, body);
  if (is_together && !is_refusal(response)) ++taken_["offer.pay_together"];
  body.erase("other_offer_ids");  // the items may have no way of delivery in common
  if (is_together && is_refusal(response)) response = check_out(*offer.buyer, offer, body);
  if (!is_refusal(response)) {
    ++taken_["offer.pay"];
    return;
  }
  // The buyer can go on as soon as they have ended their other checkouts.
  const bool may_wait = is_any_of(response["code"], {"too_much_reserved", "rate_limited"}) ||
                        json_at(response, "/meta/reason") == "other_checkout";
  const bool is_unpayable = json_at(response, "/meta/reason") == "currency_not_allowed";
  require(may_wait || is_unpayable, "an agreed price can be paid: " + response.value("code", ""),
          response);
}

mixed_market::route_call mixed_market::call_on_listing(const known_entity& on,
                                                       const std::string& action,
                                                       const json& shown) {
  const auto item = "/v1/listings/" + on.listing;
  if (action == "edit") {
    json change{{"description", "Works well, as new."}};
    const bool is_featured = !json_at(shown, "/extras/featured_until").is_null();
    if (!is_featured && one_in(2)) change["category"] = draw({"bikes.city", "furniture"});
    return {item, change, http_method::patch};
  }
  if (action == "remove") return {item, {}, http_method::del};
  if (action == "adjust_stock") return {item + "/stock-adjustments", {{"delta", 1}}};
  if (action == "mark")
    return {item + "/mark", {{"mark", draw({"available", "reserved", "sold"})}}};
  if (action == "plan_auction") {
    json terms{{"duration_s", one_in(2) ? 6 * 3600 : 86'400}};
    if (one_in(3)) terms["reserve"] = euro_cents(9000);
    if (one_in(3)) terms["buy_now_price"] = euro_cents(12'000);
    return {item + "/auction", terms, http_method::put};
  }
  if (action == "drop_auction") return {item + "/auction", {}, http_method::del};
  if (action == "place_bid")
    return {item + "/bids",
            {{"maximum", euro_cents_above(shown["minimum_bid"], random_.between(0, 3000))},
             {"listing_version", read(on.seller->client, item).value("version", 0)}}};
  if (action == "lower_maximum") return {item + "/bids/lower", {{"maximum", shown["price"]}}};
  if (action == "buy_now")
    return {item + "/auction/buy-now", {{"expected_price", shown["buy_now_price"]}}};
  if (action == "end_auction") return {item + "/auction/end", {{"reason", "item_damaged"}}};
  if (action != "offer_to_next") return {item + route_of_action(action)};
  route_call call{item + "/auction/offer-to-next"};
  if (const auto next = read(on.seller->client, item + "/auction/next-bid"); !next.is_null())
    call.body["price"] = next["maximum"];
  return call;
}

mixed_market::route_call mixed_market::call_on_deal(const known_entity& on, const participant& who,
                                                    const std::string& action, const json& shown) {
  route_call call{on.path + route_of_action(action)};
  if (on.kind == "checkout") {
    if (action == "cancel") return {on.path, {}, http_method::del};
    if (action == "update") return {on.path, {{"address", who.address}}, http_method::patch};
    if (action == "complete") call.body["payment_method"] = "pm_card_visa";
    return call;
  }
  if (on.kind == "offer" && action == "accept")
    call.seen_version = shown["version"].get<std::uint64_t>();
  if (action == "confirm")
    return {"/v1/payments/" + shown["payment_id"].get<std::string>() + "/confirm"};
  if (action == "refund") return {"/v1/refunds", {{"order_id", shown["id"]}}};
  if (action == "open_dispute") return {on.path + "/disputes", {{"reason", "damaged"}}};
  if (action == "review") return {on.path + "/reviews", {{"rating", 4}}};
  if (action == "post_message") return {on.path + "/messages", {{"text", "Please look again."}}};
  if (action == "add_evidence") return {on.path + "/evidence", {{"text", "It was packed well."}}};
  if (action == "request_label") return {on.path + "/label", people_.front().address};
  if (action == "request_return_label") return {on.path + "/return-label"};
  if (action == "counter") call.body["amount"] = euro_cents_above(shown["amount"], 1);
  if (action == "propose")
    call.body["outcome"] = draw({"refund_full", "return_then_refund", "replacement"});
  if (action == "accept_proposal") call.body["number"] = shown["proposals"].back()["number"];
  if (action == "ship" || action == "ship_return") call.body["carrier"] = "DHL";
  if (action == "correct_tracking") call.body["carrier"] = "UPS";
  if (action == "request_return" || action == "reject_return") call.body["reason"] = "Too small.";
  if (action == "request_cancellation") call.body["reason"] = "mistake";
  if (action == "receive_return") call.body["restock"] = true;
  if (action == "approve_return") call.body["address"] = people_.front().address;
  if (action == "set_return_address") call.body = people_.front().address;
  if (action == "change_address") (call.body = who.address)["line1"] = "Torstr. 2";
  if (action == "replace_label")
    call.body["shipment_id"] = json_at(shown, "/labels/outbound/shipment_id");
  if (action == "hand_over") call.body["code"] = json_at(read(on), "/fulfilment/pickup_code");
  return call;
}

/// The views do not know the viewer's standing or limits, but the refusal names them.
bool mixed_market::is_explained(const json& refusal, const participant& who,
                                const known_entity& on) const {
  const auto& code = refusal["code"];
  if (code == "account_suspended") return who.is_suspended;
  if (code == "members_only") return who.is_removed;
  // An offer or a checkout that has reserved nothing depends on its listing.
  if (is_any_of(on.kind, {"offer", "checkout"}) &&
      json_at(refusal, "/meta/listing_id") == on.listing)
    return true;
  if (code == "user_blocked") return on.seller->blocked.contains(who.client.id);
  if (code == "delivery_unavailable") return who.address["country"] != "DE";
  if (json_at(refusal, "/meta/reason") == "other_checkout") return on.kind == "checkout";
  if (json_at(refusal, "/meta/reason") == "unpaid_win") return who.unpaid_wins.contains(on.listing);
  return refusal["status"] == 402 ||
         is_any_of(code, {"credit_exhausted", "too_much_reserved", "rate_limited"});
}

}  // namespace resalehub::simulation
