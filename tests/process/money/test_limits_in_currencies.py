"""The amounts of the safeguards are worth about the same in every currency."""

import pytest

from harness.client import Client
from harness.market import change_market
from harness.payouts import onboard, wait_for
from harness.story import Market
from money.deals import Deal

SMALL = {"cluster.partitions": 1}


def sell(seller, currency, price, postage):
    options = [{"method": "standard", "price": {"amount": postage, "currency": currency}}]
    return seller.sell(price={"amount": price, "currency": currency}, shipping_options=options)


def amounts_in_force(node):
    shown = Client(node.http).get("/v1/market/storefront").expect(200)["safeguards"]
    return shown["credit"], shown["postage_without_fee"], shown["coupon_budget"]


@pytest.mark.parametrize("main", ["HUF", "EUR"])
def test_an_ordinary_postage_in_forints_bears_no_fee(start_node, main):
    node = start_node(SMALL | {"catalog.currency": main})
    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person()

    def commission(postage):
        deal = Deal(seller, buyer, (sell(seller, "HUF", 1_000_000, postage), 1))
        return deal.read()["commission"]["amount"]

    assert commission(150_000) == 100_000
    assert commission(900_000) == 110_000


def test_defaults_follow_the_currency_and_chosen_amounts_keep_theirs(start_node):
    node = start_node(SMALL | {"catalog.currency": "JPY"})
    assert amounts_in_force(node) == (9000, 3600, 90_000)
    change_market(node, safeguards={"credit": 7000})
    assert amounts_in_force(node) == (7000, 3600, 90_000)
    change_market(node, safeguards={"credit": 5000, "currency": "JPY"})
    assert amounts_in_force(node) == (5000, 2000, 50_000)
    change_market(node, safeguards={"credit": 18_000, "currency": "JPY"}, currency="EUR")
    assert amounts_in_force(node)[0] == 10_000


def test_the_credit_names_its_currencies(start_node):
    node = start_node(SMALL | {"catalog.currency": "JPY"})
    shown = Market(node.http, node.admin).person().api.get("/v1/me/credit").expect(200)
    assert (shown["limit"], shown["currency"], shown["debit_currency"]) == (9000, "JPY", "EUR")


def test_a_cost_in_forints_uses_its_worth_of_a_credit_in_euros(start_node):
    node = start_node(SMALL)
    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person()
    for count in 1, 2:
        deal = Deal(seller, buyer, (sell(seller, "HUF", 4_000_000, 0), 1))
        deal.act(buyer, "cancel").expect(200)
        wait_for(lambda: buyer.api.get("/v1/me/credit").expect(200)["costs"], 325 * count)


def test_the_smallest_payout_has_one_worth_in_all_currencies(start_node):
    node = start_node(SMALL | {"catalog.currency": "HUF"})
    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person()
    onboard(seller)
    for currency, price in ("HUF", 1_000_000), ("EUR", 2500):
        Deal(seller, buyer, (sell(seller, currency, price, 0), 1))

    def minimums():
        shown = seller.api.get("/v1/me/seller/balance").expect(200)["balances"]
        return {one["pending"]["currency"]: one["minimum_payout"]["amount"] for one in shown}

    wait_for(minimums, {"HUF": 40_000, "EUR": 100})
    change_market(node, terms={"payout_minimum": 1_000_000})
    wait_for(minimums, {"HUF": 1_000_000, "EUR": 2500})
