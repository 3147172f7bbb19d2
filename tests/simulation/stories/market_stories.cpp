#include "tests/simulation/stories/market_stories.hpp"

#include "actors/money/payout_account.hpp"

namespace resalehub::simulation {
namespace stories {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;
using std::chrono::days;

json address() {
  return {{"name", "Recipient"},
          {"line1", "Torstr. 1"},
          {"postal_code", "10119"},
          {"city", "Berlin"},
          {"country", "DE"}};
}

void expect_status(market_client& reader, const std::string& path, const char* status) {
  reader.get(path).expect("/status", status);
}

std::string fill_cart(small_shop& s) {
  auto cart = s.buyer.post("/v1/carts").id();
  s.buyer.post("/v1/carts/" + cart + "/items", {{"listing_id", s.listing}, {"quantity", 1}});
  return cart;
}

void purchase(small_shop& s) {
  const auto order = s.deliver(s.pay(s.check_out({{"cart_id", fill_cart(s)}})));
  s.seller.post("/v1/refunds",
                {{"order_id", s.buyer.get(order).id()}, {"amount", euro_cents(500)}});
  s.buyer.post(order + "/reviews", {{"rating", 5}});
  s.seller.post(order + "/reviews", {{"rating", 4}});
  s.buyer.post(order + "/waive-return");
  s.seller.get("/v1/me/seller/balance").expect("/balances/0/available", euro_cents(3150));
}

void fail_to_pay(small_shop& s, const std::string& checkout, const char* card) {
  const auto request =
      s.buyer.start(http_method::post, checkout + "/complete", {{"payment_method", card}});
  s.buyer.finish(request).expect("/status", 402);
  s.market.come_to_rest();
}

void declined_card(small_shop& s) {
  const auto checkout = s.check_out({{"cart_id", fill_cart(s)}});
  fail_to_pay(s, checkout, "pm_card_visa_chargeDeclined");
  fail_to_pay(s, checkout, "pm_card_authenticationRequired");
  s.market.skip(1h);
  expect_status(s.buyer, checkout, "expired");
}

void hoarding(small_shop& s) {
  auto owner = s.hire("owner", "administrator");
  const json all{{"listing_id", s.sell({{"quantity", 4}})}, {"quantity", 4}};
  set_safeguards(s.market, {{"unpaid_pieces", 4}, {"declines_per_hour", 1}});
  const auto first = s.check_out(all);
  s.buyer.post(first + "/reserve");
  const auto second = s.check_out(all);
  fail_to_pay(s, second, "pm_card_visa_chargeDeclined");
  expect_status(s.buyer, first, "cancelled");
  const auto more = s.check_out({{"listing_id", s.listing}, {"quantity", 1}});
  s.buyer.finish(s.buyer.start(http_method::post, more + "/reserve", json::object()))
      .expect("/code", "too_much_reserved");
  s.pay(second);
  s.buyer.post(more + "/reserve");
  owner.post("/v1/admin/users/" + s.buyer.id + "/ban", {{"reason", "fraud"}});
  s.seller.get("/v1/listings/" + s.listing).expect("/available", 2);
}

void second_step(small_shop& s) {
  const auto checkout = s.check_out({{"cart_id", fill_cart(s)}});
  fail_to_pay(s, checkout, "pm_card_authenticationRequired");
  s.buyer.post("/v1/payments/" + s.buyer.get(checkout).at("/payment_id") + "/confirm");
  expect_status(s.buyer, checkout, "completed");
}

/// The second checkout takes the payment from the first, and keeps it during its second step.
void second_payment(small_shop& s) {
  const json piece{{"listing_id", s.listing}, {"quantity", 1}};
  const auto first = s.check_out(piece);
  s.buyer.post(first + "/reserve");
  const auto second = s.check_out(piece);
  fail_to_pay(s, second, "pm_card_authenticationRequired");
  const auto again =
      s.buyer.start(http_method::post, first + "/complete", {{"payment_method", "pm_card_visa"}});
  s.buyer.finish(again).expect("/meta/checkout_id", s.buyer.get(second).id());
  s.pay(second);
  s.pay(first);
}

void fraud_warning(small_shop& s) {
  const json piece{{"listing_id", s.listing}, {"quantity", 1}};
  const auto paid = s.check_out(piece);
  s.pay(paid);
  const auto payment = "/payments/" + s.buyer.get(paid).at("/payment_id");
  const auto charge = s.buyer.get("/v1" + payment).at("/provider_ref");
  s.admin.post("/sandbox/payments/" + charge + "/fraud-warning");
  const auto next = s.check_out(piece);
  s.buyer.finish(s.buyer.start(http_method::post, next + "/reserve", json::object()))
      .expect("/meta/reason", "payment_review");
  s.admin.post("/admin" + payment + "/dismiss-warning");
  s.pay(next);
}

/// The earning of a debit is held, in whatever order the payment's reports arrive.
void debit(small_shop& s) {
  const auto checkout = s.check_out({{"listing_id", s.listing}, {"quantity", 1}});
  s.buyer.finish(s.buyer.start(http_method::post, checkout + "/complete",
                               {{"payment_method", "pm_sandbox_debit"}}));
  s.market.skip(1h);
  const auto order = s.deliver("/v1/orders/" + s.buyer.get(checkout).at("/order_ids/0"));
  s.buyer.post(order + "/waive-return");
  s.market.skip(days{20});
  s.seller.get("/v1/me/seller/balance").expect("/balances/0/pending", euro_cents(3600));
}

void guest_cart(small_shop& s) {
  const auto cart = "/v1/carts/" + fill_cart(s);
  const auto guest = s.admin.post("/v1/auth/guest").at("/access_token");
  s.admin.post(
      "/v1/auth/login",
      {{"email", "buyer@example.org"}, {"password", story_password}, {"guest_token", guest}});
  s.buyer.get(cart).expect("/lines/0/quantity", 1);
}

void second_tab(small_shop& s) {
  s.seller.post(
      "/v1/me/seller/coupons",
      {{"code", "TEN"}, {"percent_off", 10}, {"uses_max", 5}, {"uses_per_person_max", 2}});
  const json all{{"listing_id", s.listing}, {"quantity", 2}, {"coupon_codes", {"TEN"}}};
  s.buyer.post(s.check_out(all) + "/reserve");
  const auto order = s.pay(s.check_out(all));
  s.seller.post(order + "/accept");
  s.buyer.post(order + "/request-cancellation", {{"reason", "mistake"}});
  s.seller.post(order + "/cancel", {{"reason", "agreed"}});
  s.buyer.get(order).expect("/cancellation/cause", "agreed");
  expect_status(s.buyer, order, "cancelled");
}

void accept_offer(market_client& party, const std::string& id) {
  const auto seen = party.get("/v1/offers/" + id).body["version"].get<std::uint64_t>();
  party.having_seen(seen).post("/v1/offers/" + id + "/accept");
}

void offer(small_shop& s) {
  const auto offers = "/v1/listings/" + s.listing + "/offers";
  s.buyer.post(offers, {{"amount", euro_cents(2800)}});
  const auto id = s.buyer.post(offers, {{"amount", euro_cents(3000)}}).id();
  accept_offer(s.seller, id);
  const auto abandoned = s.check_out({{"offer_id", id}});
  s.buyer.post(abandoned + "/reserve");
  s.buyer.remove(abandoned);
  expect_status(s.buyer, s.pay(s.check_out({{"offer_id", id}})), "paid");
}

void bundle(small_shop& s) {
  const auto id = s.buyer
                      .post("/v1/offers", {{"listing_ids", json::array({s.listing, s.sell()})},
                                           {"amount", euro_cents(6000)}})
                      .id();
  s.seller.post("/v1/offers/" + id + "/counter", {{"amount", euro_cents(7000)}});
  accept_offer(s.buyer, id);
  s.pay(s.check_out({{"offer_id", id}}));
  s.seller.get("/v1/me/seller/balance").expect("/balances/0/pending", euro_cents(6300));
}

/// Returns the path of a listing with a running auction. The buyer bids 50 euros, and
/// `rival` 60.
std::string outbid_buyer(small_shop& s, market_client& rival) {
  auto settings = s.admin.get("/admin/market").body;
  settings["auctions"] = {{"shortest_s", 60}};
  s.admin.put("/admin/market", settings);
  auto path = "/v1/listings/" + s.sell({{"quantity", 1}});
  s.seller.put(path + "/auction", {{"duration_s", 900}});
  const auto seen = s.buyer.get(path).body["version"].get<std::uint64_t>();
  s.buyer.post(path + "/bids", {{"maximum", euro_cents(5000)}, {"listing_version", seen}});
  rival.post(path + "/bids", {{"maximum", euro_cents(6000)}, {"listing_version", seen}});
  s.seller.get(path).expect("/price", euro_cents(5100)).expect("/auction/bids", 2);
  return path;
}

void unpaid_auction(small_shop& s) {
  auto rival = s.market.sign_up("rival");
  const auto path = outbid_buyer(s, rival) + "/auction";
  s.market.skip(days{1});
  expect_status(rival, "/v1/offers/" + rival.get(path).at("/offer_id"), "accepted");
  s.market.skip(days{3});
  s.seller.post(path + "/offer-to-next");
  s.pay(s.check_out({{"offer_id", s.buyer.get(path).at("/offer_id")}}));
  s.buyer.get("/v1/me/bids").expect("/data/0/status", "sold");
  s.seller.get("/v1/me/seller/balance").expect("/balances/0/pending", euro_cents(4500));
}

void banned_bidder(small_shop& s) {
  auto rival = s.market.sign_up("rival");
  const auto path = outbid_buyer(s, rival);
  s.hire("mona", "moderator").post("/v1/admin/users/" + rival.id + "/ban", {{"reason", "fraud"}});
  s.buyer.get(path + "/auction")
      .expect("/price", euro_cents(4000))
      .expect("/my_bid/is_leading", true);
}

void hindered_auction(small_shop& s) {
  auto rival = s.market.sign_up("rival");
  auto moderator = s.hire("mona", "moderator");
  const auto path = outbid_buyer(s, rival);
  s.seller.post("/v1/me/blocks", {{"user_id", rival.id}});
  s.buyer.get(path + "/auction").expect("/price", euro_cents(4000));
  s.market.skip(days{1});
  const auto offer = "/v1/offers/" + s.buyer.get(path + "/auction").at("/offer_id");
  moderator.remove("/v1/admin" + path.substr(3) + "/bidders/" + s.buyer.id);
  expect_status(s.buyer, offer, "superseded");
  expect_status(s.seller, path, "paused");
}

void cancellation(small_shop& s) {
  s.buyer.post(s.buy() + "/cancel");
  const auto forgotten = s.buy();
  s.market.skip(days{15});
  expect_status(s.buyer, forgotten, "cancelled");
}

void return_parcel(small_shop& s) {
  const auto order = s.deliver(s.buy());
  s.buyer.post(order + "/request-return", {{"reason", "Too small."}});
  s.seller.post(order + "/approve-return", {{"address", address()}});
  s.buyer.post(order + "/ship-return", {{"carrier", "DHL"}});
  s.seller.post(order + "/receive-return", {{"restock", true}});
  s.seller.get("/v1/me/seller/balance").expect("/balances/0/pending", euro_cents(0));
}

std::string open_dispute(small_shop& s, const std::string& order) {
  s.seller.post(order + "/ship", {{"carrier", "DHL"}});
  return "/v1/disputes/" + s.buyer.post(order + "/disputes", {{"reason", "damaged"}}).id();
}

void dispute(small_shop& s) {
  for (const auto* outcome : {"refund_full", "return_then_refund", "replacement"}) {
    s.listing = s.sell();
    const auto path = open_dispute(s, s.buy());
    s.seller.post(path + "/propose", {{"outcome", outcome}});
    s.buyer.post(path + "/accept-proposal", {{"number", 1}});
    s.buyer.get(path).expect("/resolution/outcome", outcome);
  }
}

/// Two administrators, who carry out operations together.
struct four_eyes {
  void approve(const char* operation, const std::string& subject, json more = json::object()) {
    more.update({{"operation", operation},
                 {"subject_id", subject.substr(subject.rfind('/') + 1)},
                 {"reason", "Checked."}});
    second.post("/v1/admin/approvals/" + first.post("/v1/admin/approvals", more).id() + "/approve");
  }

  small_shop& shop;
  market_client first = shop.hire("first", "administrator");
  market_client second = shop.hire("second", "administrator");
};

void approval(small_shop& s) {
  four_eyes staff{s};
  staff.approve("cancel_order", s.buy());
  const auto parcel = s.buy();
  s.seller.post(parcel + "/ship", {{"carrier", "DHL"}});
  staff.approve("mark_delivered", parcel);
  staff.approve("refund_order", parcel);
  const auto quarrel = open_dispute(s, s.buy());
  s.buyer.post(quarrel + "/escalate");
  staff.approve("resolve_dispute", quarrel, {{"outcome", "release"}, {"final", true}});
  s.buyer.get(quarrel).expect("/resolution/outcome", "release");
}

void failed_refund(small_shop& s) {
  four_eyes staff{s};
  for (const auto* operation : {"retry_refund", "mark_refund_paid"}) {
    const auto checkout = s.check_out({{"listing_id", s.listing}, {"quantity", 1}});
    s.buyer.post(checkout + "/complete", {{"payment_method", "pm_sandbox_refund_fails"}});
    s.buyer.post("/v1/orders/" + s.buyer.get(checkout).at("/order_ids/0") + "/cancel");
    s.market.skip(1h);
    const auto payment = "/v1/payments/" + s.buyer.get(checkout).at("/payment_id");
    staff.approve(operation, payment, {{"refund_id", s.buyer.get(payment).at("/refunds/0/id")}});
    s.market.skip(1h);
    staff.first.get("/v1/admin/to-do").expect("/data", json::array());
  }
}

void chargeback(small_shop& s) {
  const auto order = s.buy();
  open_dispute(s, order);
  const auto charge = "/sandbox/payments/" + s.admin.get("/sandbox/payments").at("/data/0/id");
  s.admin.post(charge + "/refunds", {{"amount", 500}});
  s.admin.post(charge + "/chargeback", {{"status", "needs_response"}});
  s.admin.post(charge + "/chargeback", {{"status", "lost"}});
  s.seller.get("/v1/me/seller/balance").expect("/balances/0/frozen", euro_cents(0));
}

std::string buy_with_label(small_shop& s, const std::string& listing) {
  auto order =
      s.pay(s.check_out({{"listing_id", listing},
                         {"quantity", 1},
                         {"address", address()},
                         {"shipments", {{{"seller_id", s.seller.id}, {"method", "standard"}}}}}));
  s.seller.post(order + "/label", address());
  return order;
}

void scan_parcel(small_shop& s, const std::string& order, const char* kind) {
  s.admin.post(
      "/sandbox/shipments/" + s.seller.get(order).at("/labels/outbound/shipment_id") + "/scans",
      {{"kind", kind}});
}

void failed_delivery(small_shop& s) {
  const auto order = buy_with_label(s, s.sell({{"delivery", {{"size", "small"}, {"from", "DE"}}}}));
  scan_parcel(s, order, "accepted");
  for (const auto* kind : {"in_transit", "delivery_failed"}) {
    s.market.skip(days{12});  // after 14 days without a scan, the parcel would count as lost
    scan_parcel(s, order, kind);
  }
  s.market.skip(days{6});
  expect_status(s.buyer, order, "shipped");
  scan_parcel(s, order, "returned_to_sender");
  expect_status(s.buyer, order, "cancelled");
}

void label(small_shop& s) {
  const auto parcel = s.sell({{"delivery", {{"size", "small"}, {"from", "DE"}}}});
  s.seller.post(buy_with_label(s, parcel) + "/cancel");
  const auto order = buy_with_label(s, parcel);
  scan_parcel(s, order, "accepted");
  s.buyer.post(order + "/confirm-receipt");
  expect_status(s.buyer, order, "received");
  s.seller.post("/v1/refunds", {{"order_id", s.buyer.get(order).id()}});
}

std::string earn_and_pay_out(small_shop& s, const char* bank) {
  s.seller.post("/v1/me/seller/payout-account");
  s.seller.put("/v1/sandbox/bank", {{"behaviour", bank}});
  auto order = s.deliver(s.buy());
  s.buyer.post(order + "/waive-return");
  s.market.skip(days{20});
  s.admin.post("/admin/payouts/run");
  return order;
}

void payout(small_shop& s) {
  earn_and_pay_out(s, "pays");
  s.seller.get("/v1/me/seller/payouts")
      .expect("/data/0/status", "paid")
      .expect("/data/0/amount", euro_cents(3600));
}

/// Details from before a password reset get no money until the seller confirms or replaces them.
template <class Decision>
void doubted_bank(small_shop& s) {
  const auto seller = *entity_id_from_text(s.seller.id);
  const auto send = [&](const payout_account::command& command) {
    if (!s.market.execute(payout_account::derive_id({seller.slot, seller.unique}), command,
                          {.caller = seller, .machine = 0, .expected_version = {}}))
      throw cluster_failure("the payout account refuses its seller");
    s.market.come_to_rest();
  };
  s.seller.post("/v1/me/seller/payout-account");
  send(payout_account::request_confirmation{});
  earn_and_pay_out(s, "pays");
  s.seller.get("/v1/me/seller/payouts").expect("/data", json::array());
  send(Decision{});
  s.seller.post("/v1/me/seller/payout-account");
  s.seller.put("/v1/sandbox/bank", {{"behaviour", "pays"}});
  s.market.skip(days{20});
  s.seller.get("/v1/me/seller/payouts").expect("/data/0/amount", euro_cents(3600));
}

void failed_payout(small_shop& s) {
  earn_and_pay_out(s, "fails");
  four_eyes staff{s};
  const auto id = s.seller.get("/v1/me/seller/payouts").at("/data/0/id");
  staff.approve("retry_payout", id);
  staff.approve("cancel_payout", id);
  s.seller.get("/v1/me/seller/balance").expect("/balances/0/available", euro_cents(3600));
}

void debt(small_shop& s) {
  const auto order = earn_and_pay_out(s, "fails");
  four_eyes staff{s};
  staff.approve("mark_payout_paid", s.seller.get("/v1/me/seller/payouts").at("/data/0/id"));
  staff.approve("refund_order", order);
  staff.approve("write_off_debt", s.seller.id, {{"amount", euro_cents(3600)}});
  s.seller.get("/v1/me/seller/balance").expect("/balances/0/available", euro_cents(0));
}

void set_duties(small_shop& s, const json& duties) {
  auto settings = s.admin.get("/admin/market").body;
  settings["duties"] = duties;
  s.admin.put("/admin/market", settings);
}

void invoice(small_shop& s) {
  s.buyer.post(s.deliver(s.buy()) + "/waive-return");
  set_duties(s,
             {{"invoices", {{"on", true}, {"issuer_name", "Market"}, {"issuer_address", "Berlin"}}},
              {"seller_report", {{"on", true}}}});
  s.market.skip(days{35});
  s.seller.get("/v1/me/invoices").expect("/data/0/kind", "invoice");
}

void tax_data(small_shop& s) {
  const json on{{"on", true}};
  set_duties(s, {{"seller_report", on}, {"notices", on}, {"vat_records", on}});
  s.listing = s.sell({{"price", euro_cents(300'000)}});
  s.buyer.post(s.deliver(s.buy()) + "/waive-return");
  s.seller.get("/v1/me/seller/tax").expect("/record/has_vat_records", true);
  for (int reminder = 0; reminder < 3; ++reminder) s.market.skip(days{21});
  const auto path = "/restrictions/" + s.seller.get("/v1/restrictions").at("/data/0/id");
  s.seller.post("/v1" + path + "/appeal", {{"text", "The letter is on its way."}});
  s.hire("owner", "administrator")
      .post("/v1/admin" + path + "/decide", {{"decision", "reverse"}, {"note", "Agreed."}});
  expect_status(s.seller, "/v1" + path, "reversed");
}

void advertising(small_shop& s) {
  for (int n = 0; n < 4; ++n) s.sell();  // five results have one sponsored place
  const auto campaign =
      "/v1/campaigns/" + s.seller
                             .post("/v1/campaigns", {{"listing_ids", {s.listing}},
                                                     {"bid", euro_cents(20)},
                                                     {"budget", euro_cents(1000)}})
                             .id();
  s.seller.post(campaign + "/start");
  const auto found = s.buyer.get("/v1/search?sponsored=true&q=bicycle");
  for (const auto& hit : found.body["hits"])
    if (hit["sponsored"] == true)
      s.buyer.post("/v1/ads/events", {{"token", hit["ad_token"]}, {"type", "click"}});
  s.seller.get(campaign).expect("/clicks", 1);
}

void price_extras(small_shop& s) {
  auto settings = s.admin.get("/admin/market").body;
  json prices{{"free_listings", 1}};
  for (const auto* kind : {"listing_fee", "featured", "pass"}) prices[kind] = euro_cents(500);
  settings["extras"] = {{"on", true}, {"prices", json::array({prices})}};
  s.admin.put("/admin/market", settings);
}

std::string buy_extra(small_shop& s, json wanted) {
  wanted.update({{"expected_price", euro_cents(500)}, {"starts_at_once", true}});
  return "/extras/" + s.seller.post("/v1/extras", wanted).id();
}

void paid_extras(small_shop& s) {
  auto owner = s.hire("owner", "administrator");
  s.buyer.post(s.deliver(s.buy()) + "/waive-return");
  price_extras(s);
  const auto week = buy_extra(s, {{"kind", "featured"},
                                  {"listing_id", s.listing},
                                  {"payment_method", "pm_card_authenticationRequired"}});
  s.seller.post("/v1/payments/" + s.seller.get("/v1" + week).at("/payment_id") + "/confirm");
  const auto pass = buy_extra(s, {{"kind", "pass"}, {"from_earnings", true}});
  s.seller.get("/v1/me/seller/balance").expect("/balances/0/available", euro_cents(3100));
  for (const auto& bought : {week, pass}) {
    expect_status(s.seller, "/v1" + bought, "granted");
    owner.post("/v1/admin" + bought + "/refund");
    s.seller.get("/v1" + bought).expect("/returned", euro_cents(500));
  }
  s.seller.get("/v1/me/seller/balance").expect("/balances/0/available", euro_cents(3600));
}

void listing_fee(small_shop& s) {
  auto moderator = s.hire("mona", "moderator");
  price_extras(s);
  s.sell();
  moderator.post(
      "/v1/admin/rules",
      {{"name", "All"}, {"type", "everything"}, {"applies_to", {"listing"}}, {"action", "hold"}});
  s.market.skip(10s);
  const json lamp{{"title", "Lamp"},     {"description", "Bright."}, {"category", "bikes"},
                  {"condition", "good"}, {"price", euro_cents(900)}, {"quantity", 1}};
  const auto id = s.seller.post("/v1/listings", lamp).id();
  const auto publish = "/v1/listings/" + id + "/publish";
  s.seller.finish(s.seller.start(http_method::post, publish, json::object()))
      .expect("/status", 402);
  const auto fee = buy_extra(
      s, {{"kind", "listing_fee"}, {"listing_id", id}, {"payment_method", "pm_card_visa"}});
  s.seller.post(publish);
  const auto path = "/v1/admin/cases/" + moderator.get("/v1/admin/cases").at("/data/0/id");
  moderator.post(path + "/claim");
  moderator.post(path + "/decide",
                 {{"decision", "reject"}, {"policy_ref", "spam"}, {"note", "Advertising."}});
  s.seller.get("/v1" + fee).expect("/end_reason", "rejected").expect("/returned", euro_cents(500));
}

void webhook(small_shop& s) {
  const auto endpoint = "/v1/webhook-endpoints/" +
                        s.seller
                            .post("/v1/webhook-endpoints", {{"url", "https://example.org/hook"},
                                                            {"types", {"listing.published"}}})
                            .id();
  s.sell();
  s.market.skip(1s);
  s.seller.get(endpoint + "/deliveries").expect("/data/0/status", "succeeded");
  s.seller.remove(endpoint);
}

void notice(small_shop& s) {
  set_duties(s, {{"notices", {{"on", true}}}});
  auto moderator = s.hire("mona", "moderator");
  s.admin.post("/v1/notices", {{"target_id", s.listing},
                               {"reason", "fraud"},
                               {"explanation", "This bicycle was stolen from my yard."},
                               {"name", "Owner"},
                               {"email", "owner@example.org"},
                               {"good_faith", true}});
  const auto path = "/v1/admin/cases/" + moderator.get("/v1/admin/cases").at("/data/0/id");
  moderator.post(path + "/claim");
  moderator.post(path + "/decide", {{"decision", "remove"},
                                    {"policy_ref", "fraud"},
                                    {"note", "It is stolen."},
                                    {"ground", "terms"},
                                    {"reference", "Section 4"}});
  const auto restriction = "/v1/restrictions/" + s.seller.get("/v1/restrictions").at("/data/0/id");
  s.seller.post(restriction + "/appeal", {{"text", "I have the receipt."}});
  expect_status(s.seller, restriction, "appealed");
  auto second = s.hire("second", "moderator");
  second.post(path + "/claim");
  second.post(path + "/decide", {{"decision", "approve"}, {"note", "The receipt is valid."}});
  expect_status(s.seller, restriction, "reversed");
}

void announced_changes(small_shop& s) {
  auto owner = s.hire("owner", "administrator");
  json terms{{"page", "terms"}, {"text", {{"en", "Be fair."}}}, {"requires_consent", true}};
  const auto now = *from_rfc3339(owner.post("/v1/admin/legal", terms).at("/published_at"));
  terms["starts_at"] = to_rfc3339(now + days{15});
  owner.post("/v1/admin/legal", terms);
  s.market.skip(60s);
  auto settings = s.admin.get("/admin/market").body;
  settings["next_fees"] = {{"starts_at", terms["starts_at"]}, {"fees", {{{"percent_bp", 500}}}}};
  s.admin.put("/admin/market", settings);
  s.market.skip(days{16});
  s.admin.get("/admin/market").expect("/fees/0/percent_bp", 500);
  s.buyer.get("/v1/legal/terms").expect("/revision", 2);
  s.seller.get("/v1/notifications")
      .expect("/data/0/link", "/fees")
      .expect("/data/1/link", "/legal/terms?revision=2");
}

void chat(small_shop& s) {
  const auto room = "/v1/rooms/" + s.buyer.post("/v1/rooms", {{"listing_id", s.listing}}).id();
  s.buyer.post(room + "/messages", {{"client_msg_id", "one"}, {"text", "Is it light?"}});
  s.seller.post(room + "/messages", {{"client_msg_id", "two"}, {"text", "Yes."}});
  s.seller.post("/v1/me/blocks", {{"user_id", s.buyer.id}});
  s.buyer.get(room).expect("/last_seq", 2);
}

void wish(small_shop& s) {
  s.buyer.put("/v1/me/wishlist/" + s.listing, {{"alert", json::object()}});
  s.seller.patch("/v1/listings/" + s.listing, {{"price", euro_cents(3000)}});
  s.buyer.remove("/v1/me/wishlist/" + s.listing);
  s.buyer.get("/v1/me/wishlist").expect("/data", json::array());
}

void members(small_shop& s) {
  auto moderator = s.hire("mona", "moderator");
  auto settings = s.admin.get("/admin/market").body;
  settings["membership"] = {{"on", true}, {"look", "invited"}, {"list", "approved"}};
  s.admin.put("/admin/market", settings);
  const json terms{{"label", "Choir"}, {"uses_max", 1}, {"days", 7}};
  const auto url = moderator.post("/v1/admin/member-invitations", terms).at("/url");
  s.buyer.post("/v1/member-invitations/accept", {{"invitation", url.substr(url.find('#') + 1)}})
      .expect("/may_buy", true);
  s.buyer.post("/v1/membership/request").expect("/may_list", false);
  moderator.post("/v1/admin/members/" + s.buyer.id + "/approve").expect("/may_list", true);
  moderator.post("/v1/admin/members/" + s.seller.id + "/remove");
  for (auto* person : {&s.seller, &s.buyer}) {
    person->remove("/v1/me");
    person->post("/v1/me/deletion/cancel");
  }
  expect_status(s.buyer, "/v1/me/seller/vacation", "selling");
  expect_status(s.seller, "/v1/me/seller/vacation", "away");
  moderator.get("/v1/admin/member-invitations").expect("/data/0/uses", 1);
}

void staff_invitation(small_shop& s) {
  auto owner = s.hire("owner", "administrator");
  auto invited = s.market.sign_up("carla");
  const json terms{{"email", "carla@example.org"}, {"role", "support"}};
  const auto url = owner.post("/v1/admin/staff-invitations", terms).at("/url");
  // A retry that overtakes the role's delivery finds the invitation used.
  invited.finish(invited.start(http_method::post, "/v1/staff-invitations/accept",
                               {{"token", url.substr(url.find('#') + 1)}}));
  s.market.skip({});
  owner.get("/v1/admin/users/" + invited.id).expect("/roles", json::array({"support"}));
}

void change_notice(small_shop& s) {
  auto author = s.hire("author", "administrator");
  auto colleague = s.hire("colleague", "administrator");
  author.post("/v1/admin/coupons", {{"code", "TEN"}, {"percent_off", 10}});
  s.market.skip({});
  colleague.get("/v1/notifications").expect("/data/0/type", "staff.coupon_changed");
}

void member_alerts(small_shop& s) {
  s.buyer.put("/v1/me/wishlist/" + s.listing, {{"alert", json::object()}});
  s.buyer.post("/v1/me/saved-searches", {{"q", "lamp"}});
  auto settings = s.admin.get("/admin/market").body;
  settings["membership"] = {{"on", true},
                            {"look", "approved"},
                            {"members_before", "2100-01-01T00:00:00Z"}};
  s.admin.put("/admin/market", settings);
  s.market.skip(10s);
  s.seller.patch("/v1/listings/" + s.listing, {{"price", euro_cents(3000)}});
  s.sell({{"title", "Lamp"}});
  s.market.skip(2h);
  s.buyer.get("/v1/notifications")
      .expect("/data/0/type", "saved_search.matched")
      .expect("/data/1/type", "wishlist.cheaper");
}

void moderation(small_shop& s) {
  auto moderator = s.hire("mona", "moderator");
  moderator.post("/v1/admin/rules",
                 {{"name", "All"},
                  {"type", "everything"},
                  {"applies_to", {"listing", "question", "message", "profile", "review"}},
                  {"action", "hold"}});
  s.market.skip(10s);
  s.sell();
  s.buyer.post("/v1/listings/" + s.listing + "/questions", {{"text", "Is it real?"}});
  const auto room = s.buyer.post("/v1/rooms", {{"listing_id", s.listing}}).id();
  s.buyer.post("/v1/rooms/" + room + "/messages", {{"client_msg_id", "one"}, {"text", "Hello."}});
  s.buyer.patch("/v1/me", {{"display_name", "Other"}});
  s.buyer.post(s.deliver(s.buy()) + "/reviews", {{"rating", 1}, {"text", "Buy mine."}});
  const auto cases = moderator.get("/v1/admin/cases");
  for (const auto* n : {"/data/0/id", "/data/1/id", "/data/2/id", "/data/3/id", "/data/4/id"}) {
    moderator.post("/v1/admin/cases/" + cases.at(n) + "/claim");
    moderator.post("/v1/admin/cases/" + cases.at(n) + "/decide",
                   {{"decision", "reject"}, {"policy_ref", "spam"}, {"note", "Advertising."}});
  }
  moderator.get("/v1/admin/cases").expect("/data", json::array());
}

void spam(small_shop& s) {
  auto moderator = s.hire("mona", "moderator");
  const auto messages =
      "/v1/rooms/" + s.buyer.post("/v1/rooms", {{"listing_id", s.listing}}).id() + "/messages";
  const auto* link = "Is it the one at https://example.com/bicycle?";
  for (const auto* key : {"one", "two"})
    s.buyer.post(messages, {{"client_msg_id", key}, {"text", link}});
  s.seller.get(messages).expect("/data/0/text", "").expect("/data/1/text", "");
  const auto path = "/v1/admin/cases/" +
                    moderator.get("/v1/admin/cases").expect("/data/0/copies", 2).at("/data/0/id");
  moderator.post(path + "/claim");
  moderator.post(path + "/decide", {{"decision", "approve"}});
  s.market.skip({});
  s.seller.get(messages).expect("/data/0/text", link).expect("/data/1/text", link);
  moderator.get("/v1/admin/cases").expect("/data", json::array());
}

void ban(small_shop& s) {
  auto moderator = s.hire("mona", "moderator");
  s.seller.post("/v1/carts");
  s.seller.post("/v1/me/seller/payout-account");
  s.buyer.post("/v1/listings/" + s.listing + "/offers", {{"amount", euro_cents(3000)}});
  const auto order = s.buy();
  s.buyer.post("/v1/reports", {{"target_id", s.listing}, {"reason", "fraud"}});
  moderator.get("/v1/admin/to-do").expect("/data/0/kind", "report");
  moderator.post("/v1/admin/users/" + s.seller.id + "/ban", {{"reason", "fraud"}});
  expect_status(s.buyer, order, "cancelled");
  moderator.get("/v1/admin/to-do").expect("/data", json::array());
}

void deletion(small_shop& s) {
  s.seller.remove("/v1/me");
  s.seller.post("/v1/me/deletion/cancel");
  s.seller.remove("/v1/me");
  s.market.skip(days{31});
  s.market.skip(1h);
  s.buyer.finish(s.buyer.start(http_method::get, "/v1/listings/" + s.listing))
      .expect("/status", 404);
}

}  // namespace
}  // namespace stories

const std::vector<market_story>& market_stories() {
  static const std::vector<market_story> all{
      {"chat", stories::chat},
      {"wish", stories::wish},
      {"member_alerts", stories::member_alerts},
      {"purchase", stories::purchase},
      {"declined_card", stories::declined_card},
      {"second_payment", stories::second_payment},
      {"second_tab", stories::second_tab},
      {"offer", stories::offer},
      {"bundle", stories::bundle},
      {"cancellation", stories::cancellation},
      {"return", stories::return_parcel},
      {"chargeback", stories::chargeback},
      {"dispute", stories::dispute},
      {"change_notice", stories::change_notice},
      {"approval", stories::approval},
      {"label", stories::label},
      {"payout", stories::payout, {.options = {{"payouts.first_sales_hold_ms", "86400000"}}}},
      {"failed_payout", stories::failed_payout},
      {"confirmed_bank", stories::doubted_bank<payout_account::confirm_details>},
      {"discarded_bank", stories::doubted_bank<payout_account::discard_details>},
      {"failed_delivery", stories::failed_delivery},
      {"moderation", stories::moderation},
      {"ban", stories::ban},
      {"deletion", stories::deletion},
      {"hoarding", stories::hoarding},
      {"failed refund", stories::failed_refund},
      {"second_step", stories::second_step},
      {"debit", stories::debit},
      {"guest_cart", stories::guest_cart},
      {"debt", stories::debt},
      {"invoice", stories::invoice},
      {"webhook", stories::webhook},
      {"notice", stories::notice},
      {"announcement", stories::announced_changes},
      {"advertising", stories::advertising},
      {"tax_data", stories::tax_data},
      {"spam", stories::spam},
      {"fraud_warning", stories::fraud_warning},
      {"unpaid_auction", stories::unpaid_auction},
      {"banned_bidder", stories::banned_bidder},
      {"extras", stories::paid_extras},
      {"listing_fee", stories::listing_fee},
      {"members", stories::members},
      {"staff_invitation", stories::staff_invitation},
      {"hindered_auction", stories::hindered_auction},
  };
  return all;
}

std::string variable_or(const char* name, const char* otherwise) {
  const auto* value = std::getenv(name);
  return value != nullptr ? value : otherwise;
}

small_shop::small_shop(test_market& of) : market(of) {
  seller.post("/v1/me/seller");
  listing = sell();
}

std::string small_shop::sell(const nlohmann::json& other) {
  nlohmann::json body{{"title", "Bicycle"},
                      {"description", "Rides well, " + std::to_string(++listings_made) + "."},
                      {"category", "bikes"},
                      {"condition", "good"},
                      {"price", euro_cents(4000)},
                      {"quantity", 2},
                      {"allow_offers", true}};
  body.update(other);
  auto id = seller.post("/v1/listings", body).id();
  seller.post("/v1/listings/" + id + "/publish");
  return id;
}

std::string small_shop::check_out(const nlohmann::json& body) {
  return "/v1/checkouts/" + buyer.post("/v1/checkouts", body).id();
}

std::string small_shop::pay(const std::string& checkout) {
  buyer.post(checkout + "/complete", {{"payment_method", "pm_card_visa"}});
  return "/v1/orders/" + buyer.get(checkout).at("/order_ids/0");
}

std::string small_shop::deliver(const std::string& order) {
  seller.post(order + "/ship", {{"carrier", "DHL"}});
  buyer.post(order + "/confirm-receipt");
  return order;
}

market_client small_shop::hire(const std::string& name, const std::string& role) {
  auto person = market.sign_up(name);
  person.add_second_factor();
  admin.put("/admin/users/" + person.id + "/roles", {{"roles", {role}}});
  return person;
}

void small_shop::separate_buyer() {
  const auto partition = [&](const market_client& of) {
    return market.partition_of(*entity_id_from_text(of.id));
  };
  for (int number = 0; partition(buyer) == partition(seller); ++number)
    buyer = market.sign_up("buyer" + std::to_string(number));
}

}  // namespace resalehub::simulation
