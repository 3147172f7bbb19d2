"""Totals with delivery before the checkout, the parcel of a bundle, and the seller's sums."""

from urllib.parse import urlencode

import pytest
from harness.market import change_market
from harness.node import Node
from harness.parcels import RECIPIENT, SENDER
from harness.story import Market, euros
from harness.waiting import wait_until

PARIS = RECIPIENT | {"postal_code": "75001", "city": "Paris", "country": "FR"}
MEDIUM = {"size": "medium", "from": "DE"}


@pytest.fixture(scope="module")
def market():
    with Node() as node:
        change_market(node, fees=[{"payer": "buyer", "percent_bp": 500},
                                  {"payer": "seller", "percent_bp": 1000}])
        yield Market(node.http, node.admin)


@pytest.fixture
def clothes(seller):
    tiers = {"tiers": [{"items_min": 2, "percent_off": 10}]}
    seller.api.put("/v1/me/seller/bundle-discounts", tiers).expect(200)
    return [seller.sell(category="clothing.women", price=euros(cents), delivery=MEDIUM)
            for cents in (4000, 1000, 2000)]


def quote(person, listings, **query):
    query["listing_id"] = [one["id"] for one in listings]
    return person.api.get(f"/v1/quote?{urlencode(query, doseq=True)}")


def fill_cart(buyer, listings):
    cart = buyer.cart()
    for listing in listings:
        buyer.add_to_cart(cart, listing)
    return cart["id"]


def pay(buyer, address=RECIPIENT, **source):
    body = source | {"address": address}
    return buyer.pay(buyer.api.post_with_key("/v1/checkouts", body).expect(201))


def test_three_clothes_share_a_medium_parcel(buyer, clothes):
    assert pay(buyer, cart_id=fill_cart(buyer, clothes))["totals"]["shipping"] == euros(690)


def test_a_bundle_and_a_cart_are_quoted_as_they_are_charged(seller, buyer, clothes):
    totals = quote(buyer, clothes, country="FR").expect(200)["totals"]
    assert totals["total"] == euros(7000 + 350 - 700 + 1590)
    paused = seller.sell(delivery={"size": "large", "from": "DE"})
    cart = fill_cart(buyer, [*clothes, paused])
    seller.change_status(paused, "pause")
    delivery = buyer.api.get(f"/v1/carts/{cart}/delivery?country=FR").expect(200)
    assert delivery["quote"]["totals"] == totals
    buyer.api.delete(f"/v1/carts/{cart}/items/4").expect(200)
    assert pay(buyer, PARIS, cart_id=cart)["totals"] == totals


def test_a_quote_says_which_delivery_it_includes(seller, buyer):
    def included(listing, country):
        found = quote(buyer, [listing], country=country).expect(200)
        return found["delivery"], found["totals"]["shipping"]["amount"]

    both = seller.sell(delivery=MEDIUM, shipping_options=[{"method": "pickup", "price": euros(0)}])
    assert included(both, "DE") == ("shipping", 690)
    assert included(both, "IS") == ("pickup", 0)
    assert included(seller.sell(delivery=MEDIUM), "IS") == ("unavailable", 0)
    assert included(seller.sell(), "DE") == ("arranged", 0)


def test_only_public_listings_of_one_seller_and_currency_are_quoted(market, seller, buyer):
    listing = seller.sell()
    quote(buyer, []).expect(400)
    quote(buyer, [listing] * 21).expect(400)
    quote(buyer, [listing, market.seller().sell()]).expect(400)
    quote(buyer, [seller.draft()]).expect_problem(404, "not_found")
    dollars = seller.sell(price={"amount": 100, "currency": "USD"})
    assert quote(buyer, [listing, dollars]).json["code"] == "currency_mismatch"


def test_the_seller_changes_the_parcel_by_a_counter_offer(market, seller, buyer, clothes):
    body = {"listing_ids": [one["id"] for one in clothes], "amount": euros(5600)}
    offer = buyer.api.post_with_key("/v1/offers", body).expect(201)["id"]
    path = f"/v1/offers/{offer}"

    def counter(person, **size):
        return person.api.post(f"{path}/counter", {"amount": euros(5600)} | size)

    planned = quote(buyer, clothes, amount=5600).expect(200)
    assert buyer.api.get(f"{path}/quote").expect(200) == planned
    assert seller.api.get(f"{path}/quote?amount=6000").expect(200)["seller_gets"] == euros(5400)
    market.person().api.get(f"{path}/quote").expect_problem(404, "not_found")
    counter(seller, parcel_size="huge").expect_problem(422, "validation_failed")
    counter(seller, parcel_size="large").expect(200)
    counter(buyer, parcel_size="small").expect_problem(422, "validation_failed")
    counter(buyer).expect(200)
    seller.try_to_accept(path).expect(200)
    totals = buyer.api.get(f"{path}/quote?country=FR").expect(200)["totals"]
    assert totals["total"] == euros(5600 + 280 + 3290)
    paid = pay(buyer, PARIS, offer_id=offer)
    assert (paid["totals"], paid["shipments"][0]["parcel"]["size"]) == (totals, "large")


def test_the_sellers_sums_add_up_after_a_partial_return(seller, buyer, clothes):
    order = seller.ship(pay(buyer, cart_id=fill_cart(buyer, clothes)))
    path = f"/v1/orders/{order['id']}"
    buyer.receive(order)
    shirt = {"line_id": order["lines"][1]["id"], "quantity": 1}
    buyer.api.post(f"{path}/request-return", {"reason": "Small.", "lines": [shirt]}).expect(200)
    seller.api.post(f"{path}/approve-return", {"address": SENDER}).expect(200)
    seller.api.post(f"{path}/receive-return", {"restock": True}).expect(200)
    wait_until(lambda: seller.api.get(path).expect(200)["seller_refunds"], "the refund is paid")
    order = seller.api.get(path).expect(200)
    deductions = [order[name]["amount"]
                  for name in ("seller_discount", "seller_refunds", "commission")]
    assert deductions == [700, 900, 540]
    assert order["earning"] == euros(7000 + 690 - sum(deductions))
    assert buyer.api.get(path).expect(200)["seller_refunds"] is None
