"""Fee rules on a real node: quotes, purchases while the rules change, refunds and the preview."""

import pytest

from harness.books import verify
from harness.market import change_market
from harness.payouts import wait_for
from harness.story import Market, euros

PREVIEW = "/v1/admin/market/fee-preview"
RULES = [{"payer": "seller", "percent_bp": 800},
         {"payer": "buyer", "category": "bikes", "currency": "EUR", "percent_bp": 500, "fixed": 70}]
HIGHER_RULES = [{"payer": "seller", "percent_bp": 2000}, {"payer": "buyer", "percent_bp": 2000}]


@pytest.fixture
def node(start_node):
    """Each test has a market of its own, because it changes the settings."""
    return start_node({"cluster.partitions": 4})


@pytest.fixture
def market(node):
    return Market(node.http, node.admin)


def quote(market, query):
    found = market.visitor().get(f"/v1/market/fee-quote?{query}").expect(200)
    return {name: value["amount"] for name, value in found.items()}


def read_order(person, checkout):
    return person.api.get(f"/v1/orders/{checkout['order_ids'][0]}").expect(200)


def refund(seller, checkout, **what):
    seller.api.post_with_key("/v1/refunds",
                             {"order_id": checkout["order_ids"][0]} | what).expect(201)
    wait_for(lambda: read_order(seller, checkout)["payment_status"], "partially_refunded")


def test_a_quote_follows_the_rules_in_force(node, market):
    assert quote(market, "amount=4500")["seller_gets"] == 4050
    change_market(node, fees=RULES, currencies=["EUR"])
    assert quote(market, "amount=4500&category=bikes.city&currency=EUR") == {
        "price": 4500, "buyer_fee": 295, "buyer_price": 4795, "seller_fee": 360,
        "seller_gets": 4140}
    assert quote(market, "amount=4500&category=books")["buyer_fee"] == 0
    for query in ("category=bikes", "amount=-1", "amount=1&currency=USD", "amount=1&currency=x"):
        market.visitor().get(f"/v1/market/fee-quote?{query}").expect_problem(
            400, "invalid_parameter")


def test_a_purchase_costs_what_was_shown_although_the_rules_change(node, market, seller, buyer):
    change_market(node, fees=RULES)
    listing = seller.sell(quantity=5)
    shown = buyer.get_listing(listing)["buyer_price"]
    wanted = {"listing_id": listing["id"], "quantity": 2, "buyer_price": shown}
    checkout = buyer.api.post_with_key("/v1/checkouts", wanted).expect(201)
    cart = buyer.add_to_cart(buyer.cart(), listing)
    offer = buyer.api.post_with_key(f"/v1/listings/{listing['id']}/offers",
                                    {"amount": euros(4000)}).expect(201)
    assert (shown, offer["buyer_price"]) == (euros(4795), euros(4270))

    change_market(node, fees=HIGHER_RULES)
    order = read_order(seller, buyer.pay(checkout))
    assert (order["totals"]["total"], order["earning"]) == (euros(9590), euros(8280))
    buyer.api.post_with_key("/v1/checkouts", wanted).expect_problem(409, "price_changed")
    [problem] = buyer.get_cart(cart)["problems"]
    assert (problem["code"], problem["meta"]["new_buyer_price"]) == ("price_changed", euros(5400))

    accepted = seller.accept(offer)
    agreed = buyer.api.post_with_key("/v1/checkouts", {"offer_id": offer["id"]}).expect(201)
    order = read_order(seller, buyer.pay(agreed))
    assert order["totals"]["total"] == offer["buyer_price"]
    assert order["earning"] == accepted["seller_gets"] == euros(3680)
    wait_for(lambda: sorted(one["data"]["seller_gets"]["amount"] for one in
                            seller.api.get_all("/v1/events?types=order.placed,offer.made")),
             [3680, 3680, 8280])


def test_the_preview_with_the_rules_in_force_reproduces_the_ledger(node, market, seller, buyer):
    owner = market.staff("administrator")
    assert owner.api.post(PREVIEW, {"fees": RULES}).expect(200)["data"] == []
    change_market(node, fees=RULES)
    bicycles = buyer.buy(seller.sell(quantity=2), 2)
    refund(seller, bicycles, lines=[{"line_id": "1", "quantity": 1}])
    refund(seller, bicycles, amount=euros(959))
    buyer.buy(seller.sell(category="books", price=euros(1000)))
    [books] = verify(node.admin)["ledger"]

    same = owner.api.post(PREVIEW, {"fees": RULES}).expect(200)
    earned = {"seller_fees": 288 + 80, "buyer_fees": 236}
    assert (same["orders"], same["is_complete"]) == (2, True)
    assert same["data"] == [
        {"currency": "EUR", "orders": 2, "sales": 4600, "earned": earned, "would_earn": earned}]
    assert books["commission"] == sum(earned.values())

    only_books = [{"payer": "buyer", "category": "books", "percent_bp": 1000},
                  {"category": "not-saved-yet", "percent_bp": 100}]
    [other] = owner.api.post(PREVIEW, {"fees": only_books}).expect(200)["data"]
    assert other["would_earn"] == {"seller_fees": 0, "buyer_fees": 100}


def test_the_preview_reads_more_than_one_page_of_the_ledger(node, market):
    listing = market.seller().sell(quantity=205, price=euros(1000))
    for _ in range(5):
        buyer = market.person()
        for _ in range(41):
            buyer.buy(listing)
    verify(node.admin)
    preview = market.staff("administrator").api.post(PREVIEW, {"fees": RULES}).expect(200)
    assert (preview["orders"], preview["is_complete"]) == (205, True)
    assert preview["data"][0]["earned"] == {"seller_fees": 205 * 100, "buyer_fees": 0}
    assert preview["data"][0]["would_earn"] == {"seller_fees": 205 * 80, "buyer_fees": 205 * 120}


def test_the_preview_is_for_administrators_and_names_wrong_rules(market, seller):
    seller.api.post(PREVIEW, {"fees": RULES}).expect_problem(403, "forbidden")
    wrong = [{"fixed": 70}, {"currency": "EUR", "floor": 2, "cap": 1}]
    refusal = market.staff("administrator").api.post(PREVIEW, {"fees": wrong})
    refusal.expect_problem(422, "validation_failed")
    assert [one["pointer"] for one in refusal.json["errors"]] == ["/fees/0/currency", "/fees/1/cap"]
