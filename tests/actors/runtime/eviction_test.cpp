#include <catch2/catch.hpp>
#include <map>
#include <utility>

#include "actors/accounting/billing.hpp"
#include "actors/accounting/invoice_series.hpp"
#include "actors/accounting/seller_report.hpp"
#include "actors/accounting/tax_record.hpp"
#include "actors/accounts/consents.hpp"
#include "actors/accounts/deletion.hpp"
#include "actors/accounts/one_time_code.hpp"
#include "actors/accounts/quota.hpp"
#include "actors/auctions/bidder.hpp"
#include "actors/catalog/import_job.hpp"
#include "actors/catalog/picture.hpp"
#include "actors/catalog/question.hpp"
#include "actors/catalog/saved_searches.hpp"
#include "actors/catalog/wishlist.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity_kinds.hpp"
#include "actors/extras/extra.hpp"
#include "actors/integration/consumer.hpp"
#include "actors/integration/webhook_endpoint.hpp"
#include "actors/market/connections.hpp"
#include "actors/market/gazetteer.hpp"
#include "actors/market/market.hpp"
#include "actors/market/missed_searches.hpp"
#include "actors/market/presets.hpp"
#include "actors/market/redirect.hpp"
#include "actors/membership/member_invitation.hpp"
#include "actors/money/books.hpp"
#include "actors/money/payout_account.hpp"
#include "actors/money/reconciliation.hpp"
#include "actors/promotion/campaign.hpp"
#include "actors/sandbox/sandbox_carrier.hpp"
#include "actors/shipping/shipment.hpp"
#include "actors/staff/approval.hpp"
#include "actors/staff/content_notice.hpp"
#include "actors/staff/moderation_case.hpp"
#include "actors/staff/restriction.hpp"
#include "actors/staff/rule_book.hpp"
#include "actors/staff/support_ticket.hpp"
#include "actors/staff/to_do.hpp"
#include "actors/staff/troubles.hpp"
#include "actors/trade/bundle_discount.hpp"
#include "actors/trade/departure.hpp"
#include "actors/trade/offer/offer.hpp"
#include "actors/trade/order/order.hpp"
#include "tests/support/buyer_quota.hpp"
#include "tests/support/marketplace_fixture.hpp"
#include "tests/support/sample_review.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

std::map<std::string, int> decisions_checked;  ///< by kind

/// Wraps an entity and checks at each decision that a reloaded copy of it is identical, byte by
/// byte. The copy is loaded like an evicted entity: from an older snapshot and the events since
/// then.
class reload_checking_entity final : public loaded_entity {
 public:
  explicit reload_checking_entity(const entity_kind& kind)
      : kind_(kind), entity_(kind.make_entity()), snapshot_(entity_->snapshot()) {}

  result<packed_decision> decide(std::string_view command, const context& ctx) override {
    auto decided = entity_->decide(command, ctx);
    if (!decided) {
      CHECK(reloaded()->snapshot() == entity_->snapshot());  // a refusal changes nothing
      return decided;
    }
    events_.insert(events_.end(), decided->events.begin(), decided->events.end());
    CHECK(reloaded()->snapshot() == entity_->snapshot());
    ++decisions_checked[std::string(kind_.name)];
    if (ctx.random_bits % 3 == 0) take_snapshot();
    return decided;
  }
  result<answer> ask(std::string_view query, const context& ctx) const override {
    const auto copy = reloaded()->ask(query, ctx);
    auto outcome = entity_->ask(query, ctx);
    CHECK(copy.ok() == outcome.ok());
    if (copy && outcome) CHECK(copy->bytes == outcome->bytes);
    return outcome;
  }
  void apply_event(std::string_view event) override {
    entity_->apply_event(event);
    events_.emplace_back(event);
  }
  void restore(std::string_view snapshot) override {
    entity_->restore(snapshot);
    take_snapshot();
  }
  std::string snapshot() const override { return entity_->snapshot(); }

 private:
  void take_snapshot() {
    snapshot_ = entity_->snapshot();
    events_.clear();
  }
  std::unique_ptr<loaded_entity> reloaded() const {
    auto copy = kind_.make_entity();
    copy->restore(snapshot_);
    for (const auto& event : events_) copy->apply_event(event);
    return copy;
  }

  const entity_kind& kind_;
  std::unique_ptr<loaded_entity> entity_;
  std::string snapshot_;
  std::vector<std::string> events_;
};

constexpr std::size_t kinds_max = 96;

template <std::size_t... Numbers>
const entity_kind* checked_kind(kind_prefix prefix, std::index_sequence<Numbers...>) {
  static const std::array<std::unique_ptr<loaded_entity> (*)(), kinds_max> factories{
      []() -> std::unique_ptr<loaded_entity> {
        return std::make_unique<reload_checking_entity>(entity_kinds()[Numbers]);
      }...};
  static const auto kinds = [] {
    std::vector<entity_kind> all(entity_kinds().begin(), entity_kinds().end());
    for (std::size_t i = 0; i < all.size(); ++i) all[i].make_entity = factories.at(i);
    return all;
  }();
  for (const auto& kind : kinds)
    if (kind.prefix == prefix) return &kind;
  return nullptr;
}

const entity_kind* reload_checking_kind(kind_prefix prefix) {
  return checked_kind(prefix, std::make_index_sequence<kinds_max>{});
}

/// Extras need settings. The second pass of each seller is refunded.
void buy_passes() {
  const money cost{500, *currency::from_text("EUR")};
  auto document = market::default_settings();
  document.extras = market::extras_settings{true, {{.pass = cost}}};
  const market::settings_copy settings{document};
  marketplace_fixture priced{{.settings = &settings}, reload_checking_kind};
  for (int n = 0; n < 12; ++n) {
    const auto who = priced.sign_up("p" + std::to_string(n));
    const extra::buy pass{{{extras::extra_kind::pass, who, {}, "", 30}, cost}, "pm_card_visa"};
    for (const auto* key : {"first", "second"})
      priced.send<extra::command>(extra_id{who.slot, derive_ulid(to_text(who), key)}, who, pass,
                                  key);
  }
  priced.node.advance(std::chrono::seconds{1});
}

void use_a_member_invitation() {
  namespace invitation = member_invitation;
  marketplace_fixture club{{}, reload_checking_kind};
  const auto author = club.sign_up("author");
  const member_invitation_id id{author.slot, author.unique};
  club.send<invitation::command>(id, staff_caller, invitation::issue{author, {"Choir", 20, 7}},
                                 "issue");
  for (int n = 0; n < 12; ++n) {
    const auto key = std::to_string(n);
    club.send<invitation::command>(id, gateway_caller,
                                   invitation::redeem{{author.slot, derive_ulid(key)}}, key);
  }
}

void reconcile_restores() {
  marketplace_fixture restored{{}, reload_checking_kind};
  const reconciliation::controller_address controller{0, derive_ulid("controller")};
  for (int n = 0; n < 12; ++n) {
    const instant at{1'700'000'000'000 + n};
    restored.send<reconciliation::command>(reconciliation::derive_id(at), controller,
                                           reconciliation::start{at, at, {true, true}}, "start");
  }
}

/// Three users who send random commands, valid or not.
class random_marketplace {
 public:
  explicit random_marketplace(std::uint64_t seed)
      : market_(little_memory(seed), reload_checking_kind), entropy_(seed) {
    for (int n = 0; n < 3; ++n) users_.push_back(market_.sign_up_seller("p" + std::to_string(n)));
    const webhook_endpoint::endpoint_id endpoint{users_[0].slot, derive_ulid("endpoint")};
    send<webhook_endpoint::command>(endpoint, users_[0],
                                    webhook_endpoint::create{{"https://a.example", {"*"}}});
    market_.onboard(users_[1]);
    market_.receive(users_[2], users_[1],
                    market_.buy(users_[2], market_.publish(users_[1], "thing", 1)));
    for (const auto& who : users_) {
      listings_.push_back(market_.publish(who, "thing", 1 + draw(3)));
      carts_.push_back(market_.open_cart(who));
      import_and_advertise(who);
      accept_new_terms(who);
      store_search_aids();
      wish_and_review(who);
      guess_code(who);
      bargain(who);
      give_discount_and_send_parcel(who);
      upload_and_moderate(who);
      ask_support(who);
      send_notice_and_appeal(who);
      issue_invoice(who);
      report_ban_to_bank_account(who);
      ask_for_tax_data(who);
      send<bidder::command>(bidder::derive_id(who), who, bidder::admit{{who.slot, who.unique}});
      send<redirect::command>(redirect::derive_id(to_text(who), {}), operator_caller,
                              redirect::adopt{{who, {}}});
      send<deletion::command>(deletion::derive_id(who), who,
                              deletion::request{std::chrono::days{14}, {}});
      send<deletion::command>(deletion::derive_id(who), who, deletion::cancel{});
      run_consumer(to_text(who));
    }
    send<books::command>(books::derive_id({}), gateway_caller, books::start{});
    const auto gone = market_.sign_up("gone");
    send<departure::command>(departure::departure_id{gone.slot, gone.unique}, gone,
                             departure::account_closed);
  }

  void send_random_command() {
    const auto who = any(users_);
    switch (draw(17)) {
      case 0: return send<listing::command>(any(listings_), who, listing::pause{});
      case 1: return send<listing::command>(any(listings_), who, listing::resume{});
      case 2: return send<listing::command>(any(listings_), who, listing::publish{});
      case 3: {
        const auto quantity = draw(5);
        return send<listing::command>(any(listings_), who,
                                      listing::adjust_stock{{quantity, {}, {}}});
      }
      case 4: listings_.push_back(market_.publish(who, "thing", 1 + draw(3))); return;
      case 5: return send<listing::command>(any(listings_), who, listing::close{});
      case 6: return buy(who);
      case 7: return buy(who);
      case 8: return open_room(who);
      case 9:
      case 10: return chat(who);
      case 11: return fill_cart(who);
      case 12: return send<cart::command>(any(carts_), who, cart::remove_item{1});
      case 13: return send<user::command>(who, gateway_caller, user::open_session{});
      case 14: return send<user::command>(who, gateway_caller, user::end_session{1});
      case 15: return ask_question(who);
      default: market_.node.advance(milliseconds{draw(90'000)});
    }
  }

 private:
  static simulated_node_options little_memory(std::uint64_t seed) {
    simulated_node_options options;
    options.seed = seed;
    options.limits.memory_bytes = 4000;
    return options;
  }
  std::int64_t draw(std::uint64_t below) {
    return static_cast<std::int64_t>(entropy_.next() % below);
  }
  template <class T>
  T any(const std::vector<T>& from) {
    return from[static_cast<std::size_t>(draw(from.size()))];
  }
  template <class Command, class What>
  void send(const entity_id& to, const entity_id& by, What what) {
    market_.send<Command>(to, by, std::move(what), "key" + std::to_string(++keys_));
  }
  void buy(const user_id& who) {
    const auto listing = any(listings_);
    const auto facts = market_.quote(listing);
    if (!facts) return;
    const checkout_id id{who.slot, derive_ulid("c", std::to_string(++keys_))};
    send<checkout::command>(id, who,
                            checkout::start{.lines = {{*facts, 1}}, .quota = quota_facts_of(who)});
    static const std::vector<std::string> methods{"pm_card_visa", "pm_card_visa_chargeDeclined",
                                                  "pm_sandbox_timeout",
                                                  "pm_sandbox_webhooks_thrice"};
    if (draw(3) == 0) send<checkout::command>(id, who, checkout::reserve{hold_for});
    send<checkout::command>(id, who, checkout::complete{any(methods), hold_for});
    if (draw(3) == 0) send<checkout::command>(id, who, checkout::cancel{});
    dispute_latest_order(who, facts->seller_id);
  }
  void dispute_latest_order(const user_id& buyer, const user_id& seller) {
    const auto orders = market_.node.rows_of(order::buyer_orders_index(buyer), buyer.slot);
    if (orders.empty()) return;
    const auto id = *row_key::id_at_end<order_id>(orders.front().key);
    send<order::command>(id, seller, order::ship{{"DHL"}});
    const approval_id request{buyer.slot, id.unique};
    send<approval::command>(
        request, staff_caller,
        approval::submit{{approval::operation::mark_delivered, to_text(id)}, buyer});
    send<approval::command>(request, staff_caller, approval::approve{seller});
    send<order::command>(
        id, buyer,
        order::open_dispute{{dispute::reason::damaged}, {hold_for, hold_for, hold_for, hold_for}});
  }
  void run_consumer(const std::string& name) {
    const auto id = consumer::derive_id(name);
    send<consumer::command>(id, operator_caller,
                            consumer::define{{name, {}, hold_for, hold_for, 1}, 2});
    send<consumer::command>(id, operator_caller, consumer::take_lease{{{0, 0, 5}, {1, 0, 5}}});
    send<consumer::command>(
        id, operator_caller,
        consumer::acknowledge{1, std::vector{consumer::failure{0, 2, "failed"}}});
  }
  void import_and_advertise(const user_id& who) {
    const campaign_id ad{who.slot, who.unique};
    send<import_job::command>(
        job_id{who.slot, who.unique}, who,
        import_job::start{{{2, listings_.back(), {who, listing::import_mode::update, {}, 4}}}});
    send<campaign::command>(
        ad, who, campaign::create{{{listings_.back()}, ten_euro, ten_euro}, {ten_euro, 100}});
    send<campaign::command>(ad, who, campaign::start{});
    send<campaign::command>(ad, {}, campaign::record{campaign::interaction::click, 5});
  }
  void accept_new_terms(const user_id& who) {
    const auto terms = legal_pages::page::terms;
    send<legal_pages::command>(legal_pages::market_pages_id({}), staff_caller,
                               legal_pages::publish{terms, {"Be fair"}, true});
    send<market::command>(market::derive_id({}), staff_caller,
                          market::save{market::default_settings()});
    send<troubles::command>(troubles::derive_id({}), runtime_caller,
                            troubles::report_probes{.results = {{.is_proof = true}}});
    send<to_do::command>(
        to_do::derive_id({}), gateway_caller,
        to_do::report_rows{{{.kind = to_do::work_kind::dispute, .subject_id = who}}});
    send<connections::command>(connections::derive_id({}), staff_caller,
                               connections::record_check{});
    send<consents::command>(consents::derive_id(who), who, consents::accept{{terms, 1}, 1});
  }
  void store_search_aids() {
    const auto places = gazetteer::derive_id({});
    send<gazetteer::command>(places, staff_caller, gazetteer::start_load{{.country = "DE"}});
    send<gazetteer::command>(places, staff_caller, gazetteer::finish_load{1});
    send<missed_searches::command>(missed_searches::derive_id({}), gateway_caller,
                                   missed_searches::store_tally{entropy_.next(), {{"pram", 1}}});
  }
  void wish_and_review(const user_id& seller) {
    const auto buyer = users_[seller == users_[0] ? 1 : 0];
    send<wishlist::command>(wishlist::derive_id(buyer), buyer,
                            wishlist::add{*market_.quote(listings_.back())});
    const auto searches = saved_searches::derive_id(buyer);
    send<saved_searches::command>(searches, buyer, saved_searches::save{{.seller_id = seller}});
    send<saved_searches::command>(searches, searches,
                                  erase_person{buyer});  // this node cannot search
    const auto one = sample_review({buyer.slot, seller.unique}, buyer, seller, trade_side::seller);
    send<review::command>(one.details.id, buyer, one);
  }

  void give_discount_and_send_parcel(const user_id& who) {
    send<bundle_discount::command>(bundle_discount::derive_id(who), who,
                                   bundle_discount::replace{{{{2, 10}}}});
    const order_id order{who.slot, who.unique};
    const auto id = shipment::derive_id(order, 0);
    const user::address home{{"Ada"}, {"Quay 5"}, {}, {"24103"}, {"Kiel"}, "DE"};
    send<shipment::command>(id, order,
                            shipment::buy{{.order = order,
                                           .buyer = who,
                                           .seller = who,
                                           .buyer_address = home,
                                           .seller_address = {home},
                                           .terms = {"small", 1000, 30, 20, 10},
                                           .currency = ten_euro.currency,
                                           .silence_ms = std::chrono::days{14}}});
    send<sandbox_carrier::command>(sandbox_carrier::derive_id(id), gateway_caller,
                                   sandbox_carrier::play{carrier_port::scan_kind::delivered});
  }
  void guess_code(const user_id& who) {
    const one_time_code::recipient_id recipient{who.slot, who.unique};
    const one_time_code::code_id id{who.slot, who.unique};
    send<quota::command>(quota::derive_id("codes", {}), gateway_caller, quota::take{9, hold_for});
    send<one_time_code::command>(recipient, gateway_caller, one_time_code::issue{id, 1});
    send<one_time_code::command>(recipient, gateway_caller, one_time_code::verify{id, 2});
  }
  void upload_and_moderate(const user_id& who) {
    const auto hold = moderation::rule_action::hold;
    send<rule_book::command>(
        rule_book::derive_id(), staff_caller,
        rule_book::add{
            {"all", rule_book::rule_type::everything, {moderation::content_kind::picture}, hold}});
    const picture_id id{who.slot, who.unique};
    send<picture::command>(id, who,
                           picture::announce{{id, who, "image/png", 1, {}},
                                             {.upload_ms = hold_for, .unused_ms = hold_for}});
    send<picture::command>(id, gateway_caller,
                           picture::begin_storing{1, {"image/jpeg", {{1, 1, 2, {}}}, {}}});
    send<picture::command>(id, gateway_caller, picture::store_chunk{1, 0, "ab"});
    send<picture::command>(id, gateway_caller, picture::finish{1, {hold, {"all"}}});
    const auto held = moderation::case_of(id);
    const auto moderator = users_[who == users_[0] ? 1 : 0];
    send<moderation_case::command>(held, staff_caller,
                                   moderation_case::claim{{moderator}, hold_for});
    send<moderation_case::command>(held, staff_caller,
                                   moderation_case::decide_{moderator,
                                                            {moderation_case::outcome::reject,
                                                             moderation_case::policy::spam}});
    send<moderation_case::command>(held, who, moderation_case::appeal{{.text = "Why?"}});
  }
  void issue_invoice(const user_id& who) {
    const accounting::fee_charge charge{"2026-01", *currency::from_text("EUR"), {}, 119, 1};
    send<billing::command>(billing::derive_id({}), market::derive_id({}),
                           billing::follow_settings{static_cast<std::uint64_t>(keys_), {}});
    send<invoice_series::command>(invoice_series::derive_id(who), billing::derive_id({}),
                                  invoice_series::issue{"2026-01", 1, {}, 1900, {charge}});
  }
  void ask_support(const user_id& who) {
    const support_ticket::support_ticket_id id{who.slot, who.unique};
    send<support_ticket::command>(id, who, support_ticket::open{{"Parcel", "Where is it?"}});
    send<support_ticket::command>(id, staff_caller, support_ticket::post{{.text = "On its way"}});
    send<support_ticket::command>(id, who, support_ticket::close{});
  }
  void send_notice_and_appeal(const user_id& who) {
    const moderation::content profile{moderation::content_kind::profile, who, 0, who, "A name"};
    send<content_notice::command>(
        content_notice::notice_id{who.slot, who.unique}, gateway_caller,
        content_notice::submit{{profile, {}}, {moderation_case::policy::spam, "It is spam."}});
    const restriction::restriction_id id{who.slot, who.unique};
    send<restriction::command>(
        id, who,
        restriction::issue{who,
                           {restriction::measure::account_suspended, restriction::category::spam}});
    send<restriction::command>(id, who, restriction::appeal{{.text = "Why?"}});
  }
  void report_ban_to_bank_account(const user_id& who) {
    send<bank_account::command>(bank_account::derive_id("shared", {}),
                                payout_account::derive_id(who),
                                standing_notice{.user = who, .number = 1, .is_restricted = true});
  }
  void ask_for_tax_data(const user_id& who) {
    send<seller_report::command>(
        seller_report::derive_id({}), market::derive_id({}),
        seller_report::set_duty{static_cast<std::uint64_t>(++keys_), {.on = true}});
    send<tax_record::command>(tax_record::derive_id(who), balance::derive_id(who),
                              tax_record::note_rating{1, {true, 5, {{2026, true, {}}}}});
  }
  void fill_cart(const user_id& who) {
    const auto facts = market_.quote(any(listings_));
    if (!facts) return;
    const auto quantity = 1 + draw(2);
    send<cart::command>(any(carts_), who, cart::add_item{*facts, quantity});
  }
  void bargain(const user_id& seller) {
    const auto buyer = users_[seller == users_[0] ? 1 : 0];
    const auto facts = *market_.quote(market_.publish(seller, "bargain", 1));
    const auto name = "CODE" + std::to_string(++keys_);
    const coupon::terms terms{{.code = name, .percent_off = 5, .uses_per_person_max = 1}, seller};
    const offer_id agreed{seller.slot, derive_ulid(name)};
    const checkout_id id{buyer.slot, derive_ulid(name)};
    send<coupon::command>(coupon::derive_id(name, {}), seller, coupon::create{terms.rules});
    send<offer::command>(agreed, buyer,
                         offer::make{{facts.unit_price}, facts, {hold_for, hold_for}});
    send<offer::command>(agreed, seller, offer::accept{});
    send<checkout::command>(id, buyer,
                            checkout::start{.lines = {{facts, 1}},
                                            .offer = agreed,
                                            .coupons = {terms},
                                            .quota = quota_facts_of(buyer)});
    send<checkout::command>(id, buyer, checkout::complete{"pm_card_visa", hold_for});
  }
  void open_room(const user_id& who) {
    const auto about = any(listings_);
    const auto facts = market_.quote(about);
    if (!facts) return;
    rooms_.push_back(room::derive_id(who, about, {}));
    send<room::command>(rooms_.back(), who,
                        room::open{{.listing = about, .buyer = who, .seller = facts->seller_id}});
  }
  void ask_question(const user_id& who) {
    const auto about = any(listings_);
    const auto facts = market_.quote(about);
    if (!facts) return;
    const question::question_id id{about.slot, derive_ulid("q", std::to_string(++keys_))};
    question::submit what{.details = {.id = id,
                                      .listing_id = about,
                                      .seller_id = facts->seller_id,
                                      .author = {.id = who, .display_name = "p"},
                                      .text = "Is it red?",
                                      .created_at = {}}};
    send<question::command>(id, who, std::move(what));
    send<question::command>(id, facts->seller_id, question::answer_{{.text = "Yes"}});
  }
  void chat(const user_id& who) {
    if (rooms_.empty()) return;
    const auto id = std::to_string(++keys_);
    send<room::command>(any(rooms_), who, room::post{id, "hello"});
    send<room::command>(any(rooms_), who, room::mark_read{1});
  }

  marketplace_fixture market_;
  test_entropy entropy_;
  std::vector<user_id> users_;
  std::vector<listing_id> listings_;
  std::vector<cart_id> carts_;
  std::vector<room_id> rooms_;
  int keys_ = 0;
};

}  // namespace

TEST_CASE("an evicted entity of any kind reloads identically") {
  decisions_checked.clear();
  buy_passes();
  use_a_member_invitation();
  reconcile_restores();
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    random_marketplace market{seed};
    for (int n = 0; n < 150; ++n) market.send_random_command();
  }
  for (const auto& kind : entity_kinds()) {
    CAPTURE(kind.name);
    CHECK(decisions_checked[std::string(kind.name)] > 10);
  }
}
