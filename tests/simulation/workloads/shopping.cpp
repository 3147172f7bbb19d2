#include "tests/simulation/workloads/shopping.hpp"

#include <algorithm>
#include <array>

#include "actors/accounts/user/user.hpp"
#include "actors/money/payment.hpp"
#include "actors/trade/cart.hpp"
#include "base/encoding/json.hpp"
#include "tests/support/buyer_quota.hpp"

namespace resalehub::simulation {
namespace {

constexpr std::int64_t price_minor_max = 10'000;
/// For requests that wait for other entities.
constexpr retry_policy checkout_retries{.timeout_ms = 20'000};

/// Every third buyer is a newcomer, who can reach the limit of unpaid pieces.
trust_level trust_of_client(std::uint32_t client) {
  return client % 3 == 2 ? trust_level::newcomer : trust_level::regular;
}

}  // namespace

/// The progress of a buyer's purchase.
struct shopping::purchase_attempt {
  std::uint32_t client = 0;
  user_id buyer;
  std::vector<std::pair<listing_id, std::int64_t>> wanted;
  std::optional<cart_id> cart;
  std::vector<std::uint32_t> cart_lines;
  std::vector<checkout::wanted_line> lines;
  std::size_t number = 0;  ///< index in `purchases_`
  milliseconds hold{0};
  std::uint32_t tries = 0;
  bool pays_by_bank = false;
  bool is_at_once = false;
};

shopping::shopping(simulated_cluster& cluster, shop_plan plan)
    : client_workload(cluster, plan.how),
      plan_(std::move(plan)),
      at_once_(cluster.options().seed, "workload/" + plan_.how.name + "/at once") {
  const auto person = [&](const std::string& what, std::uint32_t number) {
    return user::id_for_signup(plan_.how.name, what + std::to_string(number));
  };
  for (std::uint32_t n = 0; n < plan_.sellers; ++n) sellers_.push_back(person("seller", n));
  for (std::uint32_t n = 0; n < cluster.options().clients; ++n)
    buyers_.push_back(person("buyer", n));
  for (std::size_t n = 0; n < plan_.stocks.size(); ++n) {
    item one;
    one.seller = sellers_[n % plan_.sellers];
    one.id = {one.seller.slot, derive_ulid("thing", plan_.how.name, std::to_string(n))};
    one.stock = plan_.stocks[n];
    one.prices.insert(random_.between(1, price_minor_max));
    items_.push_back(std::move(one));
  }
}

shopping::item* shopping::item_of(const listing_id& id) {
  for (auto& one : items_)
    if (one.id == id) return &one;
  return nullptr;
}

bool shopping::is_payment_of_buyer(const entity_id& id) const {
  return payment_id::has_same_kind(id) &&
         std::ranges::any_of(buyers_, [&](const user_id& who) { return who.slot == id.slot; });
}

milliseconds shopping::draw_hold_time() {
  return milliseconds{random_.between(2'000, plan_.reservation_ms_max)};
}

// -- setup ----------------------------------------------------------------------------------------

void shopping::send_in_turn(std::vector<resalehub::request_envelope> requests,
                            std::function<void()> then) {
  if (requests.empty()) return then();
  auto first = std::move(requests.front());
  requests.erase(requests.begin());
  send(
      std::move(first),
      [this, requests = std::move(requests),
       then = std::move(then)](const client_response& response) mutable {
        if (response && *response) return send_in_turn(std::move(requests), std::move(then));
        if (response)
          report_violation("A1", "a request of the setup was " + describe_outcome(response));
      },
      setup_retries);
}

namespace {

user::sign_up sign_up_of(const std::string& email) {
  return {.profile = {.email = email, .display_name = "Anna"}, .password_hash = "hash"};
}

}  // namespace

void shopping::start() {
  setups_left_ = static_cast<std::uint32_t>(sellers_.size() + buyers_.size());
  for (std::uint32_t n = 0; n < sellers_.size(); ++n) set_up_seller(n);
  for (std::size_t n = 0; n < buyers_.size(); ++n) {
    const auto mail = "buyer" + std::to_string(n) + "@" + plan_.how.name + ".org";
    send_in_turn({command_of<user::command>(buyers_[n], gateway_caller, sign_up_of(mail), "up")},
                 [this] { setup_done(); });
  }
}

void shopping::set_up_seller(std::uint32_t number) {
  const auto& who = sellers_[number];
  const auto mail = "seller" + std::to_string(number) + "@" + plan_.how.name + ".org";
  std::vector<resalehub::request_envelope> requests{
      command_of<user::command>(who, gateway_caller, sign_up_of(mail), "up"),
      command_of<user::command>(who, who, user::open_seller{}, "sell")};
  for (const auto& one : items_) {
    if (one.seller != who) continue;
    const money price{*one.prices.begin(), euro};
    listing::create what{.body = {.details = {.title = "A thing",
                                              .description = "",
                                              .category = "shop",
                                              .condition = listing::condition::good,
                                              .price = price},
                                  .quantity = one.stock},
                         .seller = {.user_id = who, .is_seller = true}};
    requests.push_back(command_of<listing::command>(one.id, who, std::move(what), "create"));
    requests.push_back(command_of<listing::command>(one.id, who, listing::publish{}, "publish"));
  }
  send_in_turn(std::move(requests), [this] { setup_done(); });
}

void shopping::setup_done() {
  if (--setups_left_ == 0) client_workload::start();
}

// -- actions --------------------------------------------------------------------------------------

void shopping::act(std::uint32_t client) {
  if (random_.below(100) < plan_.price_change_percent) return change_price(client);
  const auto who = std::make_shared<purchase_attempt>();
  who->client = client;
  who->buyer = buyers_[client];
  std::set<std::size_t> chosen;
  const auto lines = random_.between(1, plan_.lines_max);
  for (std::int64_t n = 0; n < lines; ++n) chosen.insert(random_.below(items_.size()));
  for (const auto n : chosen)
    who->wanted.emplace_back(items_[n].id,
                             items_[n].stock > 3 ? random_.between(1, 3) : std::int64_t{1});
  if (random_.below(100) < plan_.cart_percent) return fill_cart(who);
  quote(who, 0);
}

void shopping::change_price(std::uint32_t client) {
  auto& one = items_[random_.below(items_.size())];
  const auto price = random_.between(1, price_minor_max);
  one.prices.insert(price);
  listing::edit_body body;
  body.set(&listing::details::price, money{price, euro});
  send(command_of<listing::command>(one.id, one.seller, listing::edit{body}, fresh_key()),
       [this, client](const client_response& response) {
         // Allowed, because the item may be sold by now.
         if (response && !*response && !refused_with(response, code::invalid_transition))
           report_violation("A1", "a new price was " + describe_outcome(response));
         schedule_next(client);
       });
}

void shopping::fill_cart(const shopper& who) {
  send(command_of<user::command>(who->buyer, who->buyer, user::open_cart{}, fresh_key()),
       [this, who](const client_response& response) {
         user::open_cart_response pointer;
         if (!response || !*response || !unpack((*response)->bytes, pointer))
           return schedule_next(who->client);
         who->cart = pointer.cart_id;
         send_in_turn(
             {command_of<cart::command>(*who->cart, who->buyer, cart::open{}, fresh_key())},
             [this, who] { add_to_cart(who, 0); });
       });
}

void shopping::add_to_cart(const shopper& who, std::size_t next_item) {
  if (next_item == who->wanted.size()) return read_cart(who);
  const auto& [id, quantity] = who->wanted[next_item];
  send(query_of<listing::query>(id, who->buyer, listing::read_quote{}),
       [this, who, next_item, quantity = quantity](const client_response& response) {
         listing::quote now;
         if (!response || !*response || !unpack((*response)->bytes, now))
           return schedule_next(who->client);
         send(command_of<cart::command>(*who->cart, who->buyer, cart::add_item{now, quantity},
                                        fresh_key()),
              [this, who, next_item](const client_response&) { add_to_cart(who, next_item + 1); });
       });
}

/// Buys everything in the cart, including items of earlier attempts.
void shopping::read_cart(const shopper& who) {
  send(query_of<cart::query>(*who->cart, who->buyer, cart::read_contents{}),
       [this, who](const client_response& response) {
         cart::contents contents;
         if (!response || !*response || !unpack((*response)->bytes, contents))
           return schedule_next(who->client);
         who->wanted.clear();
         for (const auto& line : contents.lines) {
           who->wanted.emplace_back(line.item.listing_id, line.item.quantity);
           who->cart_lines.push_back(line.number);
         }
         if (who->wanted.empty()) return schedule_next(who->client);
         quote(who, 0);
       });
}

void shopping::quote(const shopper& who, std::size_t next_line) {
  if (next_line == who->wanted.size()) return start(who);
  const auto& [id, quantity] = who->wanted[next_line];
  send(query_of<listing::query>(id, who->buyer, listing::read_quote{}),
       [this, who, next_line, quantity = quantity](const client_response& response) {
         checkout::wanted_line line{.listing = {}, .quantity = quantity};
         if (!response || !*response || !unpack((*response)->bytes, line.listing))
           return schedule_next(who->client);
         const auto* one = item_of(line.listing.listing_id);
         if (one && (line.listing.available < 0 || line.listing.available > one->stock))
           report_violation("O2", std::to_string(line.listing.available) + " of " +
                                      std::to_string(one->stock) + " are shown as available");
         who->lines.push_back(std::move(line));
         quote(who, next_line + 1);
       });
}

void shopping::start(const shopper& who) {
  if (stopped()) return;
  const auto key = fresh_key();
  who->number = purchases_.size();
  const checkout_id id{who->buyer.slot, derive_ulid("checkout", key)};
  purchases_.push_back({.buyer = who->buyer, .id = id, .seen = {}, .complete = {}, .last = {}});
  if (at_once_.below(100) < plan_.at_once_percent) return buy_at_once(who, key);
  const checkout::start wanted{.cart = who->cart,
                               .lines = who->lines,
                               .terms = patient_terms(),
                               .quota = quota_facts_of(who->buyer, trust_of_client(who->client))};
  send(command_of<checkout::command>(id, who->buyer, wanted, key),
       [this, who](const client_response& response) {
         record_response(who->number, response);
         if (!response) return schedule_next(who->client);
         if (!*response) return clear_cart(who);  // for example because an item is sold out
         purchases_[who->number].started = true;
         who->hold = draw_hold_time();
         wait_before_payment(who);
       });
}

void shopping::buy_at_once(const shopper& who, const std::string& key) {
  who->is_at_once = true;
  who->hold = draw_hold_time();
  const bool has_seen_other_total = at_once_.chance(100'000);
  money total{has_seen_other_total ? 1 : 0, euro};
  for (const auto& line : who->lines)
    total.amount += line.quantity * line.listing.unit_price.amount;
  checkout::start wanted{.cart = who->cart,
                         .lines = who->lines,
                         .complete = checkout::completion{.payment_method = draw_method(who),
                                                          .reservation_ms = who->hold,
                                                          .expected_total = total}};
  wanted.terms = patient_terms();
  wanted.quota = quota_facts_of(who->buyer, trust_of_client(who->client));
  send(
      command_of<checkout::command>(purchases_[who->number].id, who->buyer, wanted, key),
      [this, who, has_seen_other_total](const client_response& response) {
        record_purchase_at_once(who, response);
        if (has_seen_other_total && purchases_[who->number].started)
          report_violation("O4", "a purchase was started at a total that its buyer did not expect");
        paid(who, response);
      },
      checkout_retries);
  maybe_cancel_later(who);
}

/// The response is a completed checkout, or a refusal that names the checkout if there is one.
void shopping::record_purchase_at_once(const shopper& who, const client_response& response) {
  if (!response) return;
  auto& one = purchases_[who->number];
  if (!*response) {
    const meta_entry named{"checkout_id", to_text(one.id)};
    // This refusal names the checkout that is being paid instead.
    const meta_entry yields{"reason", std::string{"other_checkout"}};
    const auto& meta = response->problem().meta;
    one.started = std::ranges::count(meta, named) == 1 || std::ranges::count(meta, yields) == 1;
    one.refused = !one.started;
    return;
  }
  one.started = true;
  ++cluster_.counts()["purchases complete at once"];
  const auto view = decode_any_format<checkout::view>((*response)->bytes);
  if (view && view->status != checkout::phase::completed)
    report_violation("O10", "a purchase in one request was accepted, but is not completed");
}

/// Waits a while, in which other buyers may take the items.
void shopping::wait_before_payment(const shopper& who) {
  cluster_.time().after(random_.exponential(plan_.pause_ms) * millisecond_ns, [this, who] {
    if (stopped()) return;
    if (random_.chance(500'000)) reserve(who);
    else pay(who);
  });
}

void shopping::reserve(const shopper& who) {
  send(
      command_of<checkout::command>(purchases_[who->number].id, who->buyer,
                                    checkout::reserve{who->hold}, fresh_key()),
      [this, who](const client_response& response) {
        record_response(who->number, response);
        if (!response) return schedule_next(who->client);
        if (!*response) return clear_cart(who);
        if (random_.below(100) < plan_.abandoned_percent) return schedule_next(who->client);
        pay(who);
      },
      checkout_retries);
}

const char* shopping::draw_method(const shopper& who) {
  const auto dice = random_.below(100);
  auto limit = plan_.declined_percent;
  static constexpr std::array unusual{"pm_sandbox_delayed",
                                      "pm_sandbox_lost_webhook",
                                      "pm_sandbox_answers_twice",
                                      "pm_sandbox_webhook_first",
                                      "pm_sandbox_webhooks_reversed",
                                      "pm_sandbox_webhooks_thrice",
                                      "pm_sandbox_failure_after_success"};
  const char* method =
      random_.chance(250'000) ? unusual[random_.below(unusual.size())] : "pm_card_visa";
  if (dice < limit)
    method =
        random_.chance(500'000) ? "pm_card_visa_chargeDeclined" : "pm_card_authenticationRequired";
  else if (dice < (limit += plan_.unanswered_percent)) method = "pm_sandbox_timeout";
  who->pays_by_bank = plan_.bank_percent > 0 && random_.below(100) < plan_.bank_percent;
  if (who->pays_by_bank) {
    static constexpr std::array with_fees{"pm_sandbox_fees", "pm_sandbox_bank",
                                          "pm_sandbox_bank_late", "pm_sandbox_debit",
                                          "pm_sandbox_debit_fails"};
    // A debit cannot be cancelled, and one that began while a clock was far ahead would not end.
    const bool clocks_fail = cluster_.options().has(fault_class::clocks);
    method = with_fees[random_.below(with_fees.size() - (clocks_fail ? 2 : 0))];
  }
  return method;
}

void shopping::pay(const shopper& who) {
  const auto* method = draw_method(who);
  send(
      command_of<checkout::command>(purchases_[who->number].id, who->buyer,
                                    checkout::complete{method, who->hold}, fresh_key()),
      [this, who](const client_response& response) { paid(who, response); }, checkout_retries);
  maybe_cancel_later(who);
}

void shopping::maybe_cancel_later(const shopper& who) {
  if (random_.below(100) >= plan_.cancelled_percent) return;
  cluster_.time().after(random_.between(0, 3'000) * millisecond_ns, [this, who] {
    if (!stopped()) cancel(who, [] {});
  });
}

void shopping::paid(const shopper& who, const client_response& response) {
  record_response(who->number, response);
  if (!response) return schedule_next(who->client);
  if (*response) return schedule_next(who->client);
  const auto why = response->problem().code;
  if (why == code::payment_pending) return schedule_next(who->client);
  if (why == code::payment_action_required && who->pays_by_bank && random_.chance(600'000))
    return return_from_bank(who, response->problem());
  if (why != code::payment_declined && why != code::payment_action_required) return clear_cart(who);
  const auto dice = random_.below(100);
  if (dice < 60 && ++who->tries < 3 && !stopped()) return pay(who);
  if (dice < 80) return cancel(who, [this, who] { clear_cart(who); });
  schedule_next(who->client);
}

/// The reservation may have ended by then, and another buyer may have the items.
void shopping::return_from_bank(const shopper& who, const problem& second_step) {
  const auto named = std::ranges::find(second_step.meta, "payment_id", &meta_entry::name);
  const auto id = *id_from_text<payment_id>(std::get<std::string>(named->value));
  cluster_.time().after(random_.between(0, who->hold.count()) * millisecond_ns, [this, who, id] {
    if (stopped()) return;
    send(
        command_of<payment::command>(id, who->buyer, payment::confirm{}, fresh_key()),
        [this, who](const client_response&) { schedule_next(who->client); }, checkout_retries);
  });
}

void shopping::cancel(const shopper& who, std::function<void()> then) {
  send(
      command_of<checkout::command>(purchases_[who->number].id, who->buyer, checkout::cancel{},
                                    fresh_key()),
      [this, who, then = std::move(then)](const client_response& response) {
        // The request that creates the checkout may be refused, or still on its way.
        if (!who->is_at_once || !refused_with(response, code::not_found))
          record_response(who->number, response);
        then();
      },
      checkout_retries);
}

void shopping::clear_cart(const shopper& who) {
  if (!who->cart || who->cart_lines.empty()) return schedule_next(who->client);
  const auto line = who->cart_lines.back();
  who->cart_lines.pop_back();
  send(command_of<cart::command>(*who->cart, who->buyer, cart::remove_item{line}, fresh_key()),
       [this, who](const client_response&) { clear_cart(who); });
}

// -- responses ------------------------------------------------------------------------------------

namespace {

/// The errors with which a purchase may end.
constexpr std::array purchase_refusals{
    code::payment_declined,   code::payment_action_required, code::insufficient_stock,
    code::price_changed,      code::reservation_expired,     code::invalid_transition,
    code::checkout_completed, code::payment_pending,         code::too_much_reserved};

bool is_expected_refusal(code why) {
  return std::find(purchase_refusals.begin(), purchase_refusals.end(), why) !=
         purchase_refusals.end();
}

}  // namespace

void shopping::record_response(std::size_t number, const client_response& response) {
  if (!response) return;
  if (!*response) {
    // An open checkout is deleted after some weeks.
    const bool is_deleted =
        refused_with(response, code::not_found) && cluster_.skipped_time() > milliseconds{0};
    if (!is_deleted && !is_expected_refusal(response->problem().code))
      report_violation("A1", "a purchase was " + describe_outcome(response));
    return;
  }
  const auto view = decode_any_format<checkout::view>((*response)->bytes);
  if (!view) return report_violation("A1", "a purchase was answered with " + (*response)->bytes);
  auto& one = purchases_[number];
  const auto [at, fresh] = one.seen.emplace(view->version, view->status);
  if (!fresh && at->second != view->status)
    report_violation(
        "O3", "a checkout had two different phases at version " + std::to_string(view->version));
  if (view->status != checkout::phase::completed || one.complete) return;
  one.complete = *view;
  record_completed(*view);
}

void shopping::record_completed(const checkout::view& view) {
  ++cluster_.counts()["purchases complete"];
  for (const auto& line : view.lines) {
    auto* one = item_of(line.item.listing_id);
    if (!one) return report_violation("O2", "an unknown item was bought");
    one->bought += line.item.quantity;
    if (one->bought > one->stock)
      report_violation(one->stock == 1 ? "O1" : "O2",
                       std::to_string(one->bought) + " were sold of " + std::to_string(one->stock));
  }
}

}  // namespace resalehub::simulation
