#include "tests/support/marketplace_fixture.hpp"

#include "actors/money/payout_account.hpp"
#include "actors/ports/webhook.hpp"
#include "actors/sandbox/sandbox_payment.hpp"
#include "actors/sandbox/sandbox_payout.hpp"
#include "actors/sandbox/sandbox_ports.hpp"
#include "actors/trade/order/order.hpp"
#include "tests/support/buyer_quota.hpp"

namespace resalehub::testing {

marketplace_fixture::marketplace_fixture(simulated_node_options options,
                                         simulated_node::kinds_lookup kinds)
    : node(std::move(kinds), options), payment_(make_sandbox_payment_port(node)) {
  node.external_ports = {{"payment", payment_.get()}};
  webhook_receiver_.respond = [](const auto&, const auto&) {
    return packed(webhook::outcome{.attempt = {.response_status = 500}, .first_retry_ms = 5000});
  };
  node.external_ports["webhook"] = &webhook_receiver_;
  messaging_ = make_sandbox_messaging_port(node);
  for (const auto* name : {"email", "sms", "push"}) node.external_ports[name] = messaging_.get();
  payout_ = make_sandbox_payout_port(node);
  node.external_ports["payout"] = payout_.get();
  carrier_ = make_sandbox_carrier_port(node);
  node.external_ports["carrier"] = carrier_.get();
  node.start();
}

/// The actors may call a port while they stop, so they must end before the ports.
marketplace_fixture::~marketplace_fixture() { node.crash(); }

user_id marketplace_fixture::sign_up(const std::string& name) {
  const auto id = user::id_for_signup(name, name + "@example.org");
  const auto outcome = send<user::command>(
      id, gateway_caller,
      user::sign_up{.profile = {.email = name + "@example.org", .display_name = name},
                    .password_hash = "hash"},
      "sign-up");
  check(outcome && outcome->ok(), "a person signs up");
  return id;
}

user_id marketplace_fixture::sign_up_seller(const std::string& name) {
  const auto id = sign_up(name);
  check(send<user::command>(id, id, user::open_seller{})->ok(), "a seller opens");
  return id;
}

listing_id marketplace_fixture::publish(const user_id& seller, const std::string& title,
                                        std::int64_t quantity) {
  const listing_id id{seller.slot, derive_ulid(title, std::to_string(++made_))};
  const listing::create what{.body = {.details = {.title = title,
                                                  .description = "",
                                                  .category = "things",
                                                  .condition = listing::condition::good,
                                                  .price = ten_euro},
                                      .quantity = quantity},
                             .seller = {.user_id = seller, .is_seller = true}};
  check(send<listing::command>(id, seller, what, "create")->ok(), "a listing is made");
  check(send<listing::command>(id, seller, listing::publish{})->ok(), "and published");
  return id;
}

std::optional<listing::quote> marketplace_fixture::quote(const listing_id& id) {
  const auto came = read<listing::query>(id, {}, listing::read_quote{});
  listing::quote q{};
  if (!came || !came->ok() || !unpack((**came).bytes, q)) return std::nullopt;
  return q;
}

cart_id marketplace_fixture::open_cart(const user_id& buyer) {
  user::open_cart_response pointer{};
  const auto came = send<user::command>(buyer, buyer, user::open_cart{});
  check(came && came->ok() && unpack((**came).bytes, pointer), "a cart is pointed at");
  check(send<cart::command>(pointer.cart_id, buyer, cart::open{})->ok(), "and opens");
  return pointer.cart_id;
}

checkout_id marketplace_fixture::start(const user_id& buyer, const std::vector<listing_id>& wanted,
                                       std::optional<cart_id> cart) {
  const checkout_id id{buyer.slot, derive_ulid("checkout", std::to_string(++made_))};
  checkout::start what{.cart = cart, .quota = quota_facts_of(buyer)};
  for (const auto& listing : wanted) what.lines.push_back({*quote(listing), 1});
  check(send<checkout::command>(id, buyer, what, "start")->ok(), "a checkout starts");
  return id;
}

order_id marketplace_fixture::buy(const user_id& buyer, const listing_id& listing) {
  const auto paid = send<checkout::command>(start(buyer, {listing}), buyer,
                                            checkout::complete{"pm_card_visa", hold_for}, "pay");
  check(paid && paid->ok(), "a checkout is paid");
  return decode_any_format<checkout::view>((*paid)->bytes)->order_ids.at(0);
}

void marketplace_fixture::receive(const user_id& buyer, const user_id& seller,
                                  const order_id& order) {
  check(send<order::command>(order, seller, order::ship{{"DHL"}})->ok(), "an order is shipped");
  check(send<order::command>(order, buyer, order::confirm_receipt{})->ok(), "and received");
  check(send<order::command>(order, buyer, order::waive_return{})->ok(), "and kept");
}

void marketplace_fixture::onboard(const user_id& seller, milliseconds payout_interval) {
  send<payout_account::command>(payout_account::derive_id(seller), seller,
                                payout_account::onboard{"", {payout_interval, 1}});
  const sandbox_bank::choose bank{sandbox_bank::behaviour::pays};
  check(send<sandbox_bank::command>(sandbox_bank::derive_id(seller), seller, bank)->ok(),
        "a seller chooses a bank");
}

verify::market_facts marketplace_fixture::collect_facts(const std::function<void()>& before_scan) {
  verify::recording_verifier reader{node.partitions(), node.clock.now()};
  while (const auto* range = reader.next_scan()) {
    before_scan();
    const auto slot = initial_slots_of(range->partition, node.partitions()).first;
    reader.add_page(node.rows_of(range->index, slot, range->from, range->limit));
  }
  return reader.facts();
}

std::size_t marketplace_fixture::captures() {
  std::size_t count = 0;
  for (std::uint32_t slot = 0; slot < slots_max; slot += slots_max / node.partitions())
    count +=
        node.rows_of(std::string(sandbox_charge::captures_index), static_cast<slot_number>(slot))
            .size();
  return count;
}

std::size_t marketplace_fixture::orders(const user_id& buyer) {
  return node.rows_of(order::buyer_orders_index(buyer), buyer.slot).size();
}

}  // namespace resalehub::testing
