"""The safeguards against hoarded stock, blocked buyers, stolen cards and flooded pages."""

import itertools
import re
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest
from harness.client import Client, fresh_key
from harness.codes import Mailbox
from harness.node import Node
from harness.safeguards import lift, set_safeguards
from harness.story import CARD, CARD_WITH_SECOND_STEP, DECLINED_CARD, SILENT_CARD, Market
from harness.waiting import wait_until

OPTIONS = {"http.trusted_proxies": "127.0.0.1", "payments.declines_per_day": 3}
addresses = (f"192.0.2.{number}" for number in itertools.count(1))


def at_new_address(node: Node) -> Market:
    forwarded = {"X-Forwarded-For": next(addresses)}

    class ProxiedClient(Client):
        def exchange(self, method, path, body, fields):
            return super().exchange(method, path, body, fields | forwarded)

    market = Market(node.http, node.admin)
    market.client_class = ProxiedClient
    return market


@pytest.fixture(scope="module")
def guarded():
    with Node(OPTIONS) as node:
        set_safeguards(node, unpaid_pieces=4)
        yield node


@pytest.fixture
def shop(guarded):
    return at_new_address(guarded)


def try_to_reserve(buyer, checkout, key=None):
    return buyer.api.post(f"/v1/checkouts/{checkout['id']}/reserve", {}, key=key or fresh_key())


def buy_at_once(buyer, listing, method=CARD, quantity=1):
    """Has its own connection, so that several can run in parallel."""
    api = buyer.market.client_class(buyer.market.http, buyer.api.token)
    total = listing["price"] | {"amount": quantity * listing["price"]["amount"]}
    response = api.post_with_key("/v1/checkouts", {
        "listing_id": listing["id"], "quantity": quantity,
        "complete": {"payment_method": method, "expected_total": total}})
    api.close()
    return response


def test_a_newcomer_cannot_take_all_gifts(start_node):
    node = start_node()
    set_safeguards(node, contacts_per_day=2)
    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person()
    *gifts, third = [seller.sell(price={"amount": 0, "currency": "EUR"}) for _ in range(3)]
    for gift in gifts:
        buy_at_once(buyer, gift).expect(201)
    assert buy_at_once(buyer, third).expect(429)["meta"] == {"reason": "contacts", "limit": 2}
    buy_at_once(buyer, seller.sell()).expect(201)
    buy_at_once(market.person(), third).expect(201)


def test_a_cart_over_the_limit_reserves_nothing(shop):
    seller, buyer = shop.seller(), shop.person()
    cart, listings = buyer.cart(), [seller.sell() for _ in range(5)]
    for listing in listings:
        buyer.add_to_cart(cart, listing)
    checkout = buyer.check_out_cart(cart)
    assert try_to_reserve(buyer, checkout).expect(409)["meta"] == {"limit": 4, "scope": "buyer"}
    assert [seller.get_listing(one)["available"] for one in listings] == [1] * 5
    # It can be paid at once, but nothing else can be reserved meanwhile.
    buyer.try_to_pay(checkout, CARD_WITH_SECOND_STEP).expect_problem(402, "payment_action_required")
    buy_at_once(buyer, seller.sell(), SILENT_CARD).expect_problem(409, "too_much_reserved")


@pytest.mark.parametrize("method", [DECLINED_CARD, CARD_WITH_SECOND_STEP])
def test_an_unfinished_payment_counts_until_it_is_paid(shop, method):
    seller, buyer = shop.seller(), shop.person()
    unpaid = buy_at_once(buyer, seller.sell(quantity=4), method, 4).expect(402)
    other = seller.sell()
    buy_at_once(buyer, other).expect_problem(409, "too_much_reserved")
    buyer.pay({"id": unpaid["meta"]["checkout_id"]})
    buy_at_once(buyer, other).expect(201)


def test_a_buyer_starts_again_retries_and_buys_much_of_a_large_stock(shop):
    seller, buyer = shop.seller(), shop.person()
    cart = buyer.cart()
    buyer.add_to_cart(cart, seller.sell(quantity=4), 4)
    for _ in range(5):
        checkout, key = buyer.check_out_cart(cart), fresh_key()
        reserved = try_to_reserve(buyer, checkout, key).expect(200)
        assert try_to_reserve(buyer, checkout, key).expect(200) == reserved
    buyer.pay(checkout)
    version = buyer.me()["version"]
    buyer.buy(seller.sell(quantity=1000), 300)
    assert buyer.me()["version"] == version


def test_cancellations_cause_a_pause_that_a_purchase_ends(shop):
    listing, buyer = shop.seller().sell(quantity=2), shop.person()
    for _ in range(6):
        buyer.cancel_checkout(buyer.reserve(buyer.check_out(listing)))
    checkout, key = buyer.check_out(listing), fresh_key()
    refused = try_to_reserve(buyer, checkout, key)
    assert refused.expect(429)["meta"]["reason"] == "abandoned_checkouts"
    assert 800 < int(refused.field("Retry-After")) <= 900
    buyer.buy(listing)
    try_to_reserve(buyer, checkout, key).expect(200)


def test_abandoned_payments_cause_a_pause_too(shop):
    listing, buyer = shop.seller().sell(), shop.person()
    for _ in range(12):
        meta = buy_at_once(buyer, listing, CARD_WITH_SECOND_STEP).expect(402)["meta"]
        buyer.cancel_checkout({"id": meta["checkout_id"]})
    buy_at_once(buyer, listing, CARD_WITH_SECOND_STEP).expect_problem(429, "rate_limited")


def test_a_full_address_refuses_reservations_but_no_payment(guarded, shop):
    seller, neighbour = shop.seller(), shop.person()
    for hoarder in [shop.person() for _ in range(5)] + [at_new_address(guarded).person()]:
        hoarder.reserve(hoarder.check_out(seller.sell(quantity=4), 4))
    checkout = neighbour.check_out(seller.sell(quantity=4), 4)
    refused = try_to_reserve(neighbour, checkout).expect(409)
    assert refused["meta"] == {"limit": 20, "scope": "network"}
    neighbour.try_to_pay(checkout, DECLINED_CARD).expect(402)
    wait_until(lambda: neighbour.get_checkout(checkout)["status"] == "open", "the stock is free")
    neighbour.pay(checkout)


def test_a_blocked_person_cannot_buy(shop):
    seller, buyer = shop.seller(), shop.person()
    listing, cart = seller.sell(), buyer.cart()
    buyer.add_to_cart(cart, shop.seller().sell())
    buyer.add_to_cart(cart, listing)
    seller.api.post("/v1/me/blocks", {"user_id": buyer.id}).expect(200, 201, 204)
    by_cart = buyer.api.post_with_key("/v1/checkouts", {"cart_id": cart["id"]})
    for refused in by_cart, buy_at_once(buyer, listing):
        refused.expect_problem(403, "user_blocked")
        assert refused.json["meta"]["listing_id"] == listing["id"]
    seller.api.delete(f"/v1/me/blocks/{buyer.id}").expect(204)
    buyer.pay(buyer.check_out_cart(cart))


def test_parallel_payments_keep_to_the_declines_of_a_day(shop):
    seller, buyer = shop.seller(), shop.person()
    listings = [seller.sell() for _ in range(8)]
    with ThreadPoolExecutor(8) as pool:
        responses = pool.map(lambda one: buy_at_once(buyer, one, DECLINED_CARD), listings)
        statuses = Counter(one.status for one in responses)
    assert (statuses[402], statuses[422] + statuses[429]) == (3, 5)
    assert buy_at_once(buyer, seller.sell()).expect(422)["meta"]["reason"] == "too_many_declines"


def test_many_declines_stop_only_those_who_have_some_and_alert_administrators(start_node):
    node = start_node(OPTIONS | {"payments.declines_per_day": 20})
    set_safeguards(node, declines_per_hour=11)
    shop = at_new_address(node)
    news = Mailbox(shop, shop.staff("administrator").email)
    listing = shop.seller().sell(quantity=100)

    def declined_twice(market):
        buyer = market.person()
        checkout = buyer.check_out(listing)
        for _ in range(2):
            buyer.try_to_pay(checkout, DECLINED_CARD).expect(402)
        return buyer

    def expect_wait(buyer):
        wait_until(lambda: buy_at_once(buyer, listing).status == 429, "the buyer has to wait")
        assert buy_at_once(buyer, listing).json["meta"]["reason"] == "too_many_declines"

    elsewhere = declined_twice(at_new_address(node))
    declined_twice(shop)
    expect_wait(declined_twice(shop))
    buy_at_once(elsewhere, listing).expect(201)
    for _ in range(3):
        declined_twice(at_new_address(node))
    news.take("staff.many_declines")
    expect_wait(elsewhere)
    honest = shop.person()
    buy_at_once(honest, listing, DECLINED_CARD).expect(402)
    buy_at_once(honest, listing).expect(201)


def read_pages(api: Client, path: str) -> list[list[str]]:
    pages, cursor = [], ""
    while True:
        body = api.get(path + cursor).expect(200)
        pages.append([one["id"] for one in body.get("hits", body.get("data"))])
        if not body["page"]["has_more"]:
            return pages
        cursor = "&cursor=" + body["page"]["next_cursor"]


def test_no_seller_fills_a_page_and_the_cursor_reaches_every_listing_once(start_node):
    node = start_node()
    market = Market(node.http, node.admin)
    api, seller_of = market.visitor(), {}

    def publish(count):
        seller = market.seller()
        seller_of.update({seller.sell()["id"]: seller.id for _ in range(count)})
        wait_until(lambda: api.get("/v1/search").json["total"] == len(seller_of), "all are found")
        return seller.id

    publish(9)
    assert [len(one) for one in read_pages(api, "/v1/search?limit=6")] == [6, 3]
    for count in 1, 5, 2, 7, 4, 3, 2, 2, 2, 3:
        publish(count)
    flooder = publish(30)
    paths = ["/v1/search?category=bikes", "/v1/search?q=bicycle&sort=-published_at",
             "/v1/listings?sort=-created_at"]
    for path, limit in itertools.product(paths, [1, 2, 10, 24, 100]):
        pages = read_pages(api, f"{path}&limit={limit}")
        assert sorted(itertools.chain(*pages)) == sorted(seller_of)
        assert all(len(one) == limit for one in pages[:-1])
        if limit <= 24:
            assert max(Counter(map(seller_of.get, pages[0])).values()) == max(1, limit // 6)

    front = api.exchange("GET", "/", None, {"Accept": "text/html"}).body.decode()
    shown = set(re.findall("|".join(seller_of), front))
    assert Counter(map(seller_of.get, shown))[flooder] == 4
    own = read_pages(api, f"/v1/listings?seller_id={flooder}&limit=24")
    assert [len(one) for one in own] == [24, 6]
    lift(node, "mixed_pages")
    assert set(map(seller_of.get, read_pages(api, "/v1/search?limit=24")[0])) == {flooder}
