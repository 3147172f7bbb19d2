"""An extra that a seller has paid for follows the listing, or is refunded."""

import copy
import datetime

import pytest
from harness.auctions import start_auction, wait_for_auction, wait_for_mail
from harness.market import change_market
from harness.payouts import wait_for
from harness.sellers import BUSINESS, KINDS_ON, declare
from harness.shims import ShiftedClock
from harness.story import CARD, Market, euros

DAY_S = 86_400
HAS_SHIFTED_CLOCK = True
OPTIONS = ShiftedClock.TRUSTED | {"auth.access_ms": 1000 * DAY_S}
PRICE = euros(700)
LIST = {"free_listings": 0, "listing_fee": PRICE, "featured": PRICE, "pass": PRICE}
EXTRAS = {"on": True, "prices": [LIST | {"category": "bikes"}, LIST | {"category": "books"},
                                 {"featured": PRICE}]}


@pytest.fixture(autouse=True)
def settings(node):
    return change_market(node, extras=EXTRAS, duties=KINDS_ON, auctions={"shortest_s": 60})


def order(seller, kind, card=CARD, **subject):
    body = {"kind": kind, "expected_price": PRICE, "payment_method": card, "starts_at_once": True}
    return seller.api.post_with_key("/v1/extras", body | subject)


def reaches(seller, extra, **expected):
    def read():
        return seller.api.get(f"/v1/extras/{extra['id']}").expect(200)

    wait_for(lambda: {name: read()[name] for name in expected}, expected)
    return read()


def buy(seller, kind, **subject):
    return reaches(seller, order(seller, kind, **subject).expect(201), status="granted")


def pay_fee(seller, **fields):
    """Returns a draft, and its unused fee."""
    draft = seller.draft(**fields)
    seller.api.post(f"/v1/listings/{draft['id']}/publish").expect(402)
    return draft, buy(seller, "listing_fee", listing_id=draft["id"])


def charge_back(seller, extra, status):
    charge = seller.api.get(f"/v1/payments/{extra['payment_id']}").expect(200)["provider_ref"]
    seller.market.operator().post(f"/sandbox/payments/{charge}/chargeback",
                                  {"status": status}).expect(200)


def test_a_fee_that_its_draft_cannot_use_is_refunded(seller):
    (moved, first), (deleted, second) = pay_fee(seller), pay_fee(seller)
    seller.edit(moved, category="books")
    seller.api.delete(f"/v1/listings/{deleted['id']}").expect(200, 204)
    for fee in first, second:
        reaches(seller, fee, returned=PRICE)
    seller.api.post(f"/v1/listings/{moved['id']}/publish").expect(402)
    assert seller.get_listing(moved)["extras"]["is_fee_due"]


def test_a_paid_renewal_adds_its_days(node, clock, seller, settings):
    categories = copy.deepcopy(settings["categories"])
    next(one for one in categories if one["id"] == "books")["way_to_sell"] = "contact"
    change_market(node, categories=categories)
    ad = seller.publish(pay_fee(seller, category="books")[0])
    clock.advance(3600)
    path = f"/v1/listings/{ad['id']}/renew"
    seller.api.post_with_key(path, {}).expect(402)
    buy(seller, "listing_fee", listing_id=ad["id"])
    before, after = (datetime.datetime.fromisoformat(one["classified"]["expires_at"])
                     for one in (ad, seller.api.post_with_key(path, {}).expect(200)))
    assert after - before == datetime.timedelta(days=60)
    change_market(node, categories=settings["categories"])


def test_a_pass_outlasts_a_new_price_list_below_it(node, seller):
    buy(seller, "pass", category="bikes")
    change_market(node, extras=EXTRAS | {
        "prices": [*EXTRAS["prices"], LIST | {"category": "bikes.city"}]})
    assert seller.sell(category="bikes.city")["status"] == "published"


def test_an_auction_without_a_future_gets_no_featured_place(clock, seller, buyer):
    buy(seller, "pass", category="bikes")
    item = start_auction(seller, duration_s=60, buy_now_price=euros(5000))
    buyer.api.post(f"/v1/listings/{item['id']}/auction/buy-now",
                   {"expected_price": euros(5000)}).expect(200)
    wait_for_auction(seller, item, status="won")
    order(seller, "featured", listing_id=item["id"]).expect_problem(409, "invalid_transition")


def test_a_won_chargeback_restores_the_extra(seller):
    bought = buy(seller, "pass", category="bikes")
    charge_back(seller, bought, "needs_response")
    reaches(seller, bought, status="revoked")
    charge_back(seller, bought, "won")
    reaches(seller, bought, status="granted")
    assert seller.sell()["status"] == "published"


def test_only_one_payment_for_a_benefit_is_open(seller):
    listing = seller.sell(category="furniture")
    first, second = (order(seller, "featured", "pm_sandbox_bank", listing_id=listing["id"])
                     for _ in range(2))
    wait_for(lambda: sorted(str(reaches(seller, one.json)["decline_code"])
                            for one in (first, second)), ["None", "payment_open"])


def test_chargebacks_of_extras_use_up_the_credit(seller):
    for _ in range(3):
        bought = buy(seller, "pass", category="bikes")
        charge_back(seller, bought, "needs_response")
        charge_back(seller, bought, "lost")
        reaches(seller, bought, returned=PRICE)
        wait_for(lambda: len(seller.api.get("/v1/extras/offers").json["items"]), 2)
    reaches(seller, order(seller, "pass", category="bikes").expect(201),
            decline_code="credit_exhausted")


def test_settings_that_make_a_fee_unpayable_are_refused(market, settings):
    refused = market.operator().put("/admin/market", settings | {"currency": "USD",
                                                                 "currencies": ["USD"]})
    assert "/extras/prices/0/listing_fee" in str(refused.expect(422)["errors"])


def test_a_private_seller_withdraws_for_the_time_that_is_left(clock, seller, market):
    declare(seller)
    week = buy(seller, "featured", listing_id=seller.sell(category="furniture")["id"])
    mails = str(wait_for_mail(seller, "extra.granted"))
    assert "right to withdraw from this contract within 14 days" in mails
    clock.advance(2 * DAY_S)
    seller.use_session(seller.log_in()[0])
    path = f"/v1/extras/{week['id']}/withdrawal"
    market.person().api.post(path, {}).expect(404)
    assert seller.api.get(path).expect(200)["refund"] == euros(500)
    for _ in range(2):
        seller.api.post(path, {}).expect(200)
    reaches(seller, week, end_reason="withdrawn", returned=euros(500))
    assert "We received your withdrawal" in str(wait_for_mail(seller, "extra.revoked"))

    declare(seller, BUSINESS)
    bought = buy(seller, "pass", category="bikes")
    seller.api.get(f"/v1/extras/{bought['id']}/withdrawal").expect(404)


def test_a_withdrawal_from_a_pass_pauses_its_listings(seller):
    declare(seller)
    paid = seller.publish(pay_fee(seller)[0])
    bought = buy(seller, "pass", category="bikes")
    listings = [paid, seller.sell(), seller.sell()]
    seller.api.post(f"/v1/extras/{bought['id']}/withdrawal", {}).expect(200)
    wait_for(lambda: [seller.get_listing(one)["status"] for one in listings],
             ["published", "paused", "paused"])
    seller.api.post(f"/v1/listings/{listings[1]['id']}/resume").expect(402)


def test_a_refund_of_an_extra_obeys_the_option_that_stops_money(start_node):
    node = start_node({"admin.moves_money": False})
    change_market(node, extras=EXTRAS)
    market = Market(node.http, node.admin)
    bought = buy(market.seller(), "pass", category="bikes")
    market.staff("administrator").api.post_with_key(
        f"/v1/admin/extras/{bought['id']}/refund").expect(403)
