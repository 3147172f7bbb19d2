"""The safeguards against a buyer and a seller who work together. The credit is 50.00, and the
labels cost 4.90, 6.90 and 14.90."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.advertising import advertise
from harness.books import verify
from harness.market import change_market
from harness.node import Node
from harness.parcels import SENDER, keep_label_usable
from harness.payouts import balance, earn, wait_for
from harness.safeguards import set_safeguards
from harness.sellers import BUSINESS, KINDS_ON, declare
from harness.story import euros
from money.deals import Deal, sell_parcel

# The tests sign up many people, who list the same parcel many times.
CREDIT = 5000


@pytest.fixture(scope="module")
def node(clock):
    options = clock.TRUSTED | {"cluster.partitions": 4}
    with Node(options, clock=clock) as running:
        change_market(running, duties=KINDS_ON)
        yield running


@pytest.fixture
def seller(market):
    person = market.seller()
    declare(person)
    return person


@pytest.fixture
def business(market):
    person = market.seller()
    declare(person, BUSINESS)
    return person


def pass_a_day(clock, seller):
    clock.advance(86_400)
    wait_for(lambda: seller.api.get("/v1/me").status, 401)
    seller.use_session(seller.log_in()[0])


def test_a_seller_in_debt_gets_no_further_label(seller, buyer):
    listing = sell_parcel(seller, 0)
    for rounds in range(1, 4):
        Deal(seller, buyer, (listing, 1)).post("accepted").refund().expect(201)
        wait_for(lambda: balance(seller), (0, 0, -1490 * rounds))
    deal = Deal(seller, buyer, (listing, 1))
    refused = deal.act(seller, "label", SENDER).expect_problem(409, "credit_exhausted")
    assert refused["meta"] == {"reason": "label"} and deal.read()["status"] == "paid"
    deal.act(seller, "ship", {"carrier": "DHL"}).expect(200)


def test_refunds_of_many_parcels_at_once_stay_within_the_credit(market, clock, seller, buyer):
    listing = sell_parcel(seller, 1000)
    deals = [Deal(seller, buyer, (listing, 1)).post("accepted") for _ in range(6)]
    for deal in deals:
        deal.refund().expect(201)

    def refunds():
        return sorted((one["totals"]["refunded"]["amount"],
                       (one["labels"]["waiting_refund"] or euros(0))["amount"])
                      for one in map(Deal.read, deals))

    def delays_told():
        told = [one["type"] for one in seller.api.get_all("/v1/notifications")]
        return told.count("order.refund_delayed")

    wait_for(refunds, 3 * [(1000, 1490)] + 3 * [(2490, 0)])
    wait_for(delays_told, 3)
    wait_for(lambda: balance(seller), (0, 0, -3 * 1490))
    market.operator().post_with_key("/admin/debts/write-off", {
        "seller_id": seller.id, "amount": euros(3 * 1490)}).expect(200)
    pass_a_day(clock, seller)
    wait_for(refunds, 6 * [(2490, 0)])
    assert delays_told() == 3


def owe_two_labels(seller, buyer):
    for _ in range(2):
        Deal(seller, buyer, (sell_parcel(seller, 0), 1)).post("accepted").refund().expect(201)
    wait_for(lambda: balance(seller)[2], -2 * 1490)


def start_free_return(seller, buyer, price):
    deal = Deal(seller, buyer, (sell_parcel(seller, price), 1)).post("accepted", "delivered")
    deal.act(buyer, "request-return", {"reason": "Too small"}).expect(200)
    deal.act(seller, "approve-return", {"address": SENDER, "postage_paid_by": "seller"}).expect(200)
    return deal


def test_a_free_return_label_needs_credit_for_both_ways(seller, buyer):
    owe_two_labels(seller, buyer)
    deal = start_free_return(seller, buyer, 10_000)
    deal.act(buyer, "return-label").expect_problem(409, "credit_exhausted")
    deal.act(seller, "receive-return", {"restock": True}).expect(200)
    deal.wait_for_refunds(11_490)


def test_postage_above_the_whole_credit_is_refunded_label_by_label(
        request, node, market, clock, seller, buyer):
    deal = start_free_return(seller, buyer, 10_000)
    deal.act(buyer, "return-label").expect(200)
    deal.scan("return", "accepted", "delivered")
    deal.wait_for("return_shipped")
    owe_two_labels(seller, buyer)
    request.addfinalizer(lambda: set_safeguards(node, credit=CREDIT))
    set_safeguards(node, credit=2000)
    deal.act(seller, "receive-return", {"restock": True}).expect(200)
    # The first write-off includes the commission of 1.49 on the part that waits.
    for waiting in 2 * 1490, 1490 - 149:
        deal.wait_for_refunds(11_490 - waiting)
        verify(market.admin)
        market.operator().post_with_key("/admin/debts/write-off", {
            "seller_id": seller.id, "amount": euros(-sum(balance(seller)))}).expect(200)
        pass_a_day(clock, seller)
    deal.wait_for_refunds(11_490)
    told = [one["type"] for one in seller.api.get_all("/v1/notifications")]
    assert told.count("order.refund_requested") == 3  # one for each order


def test_the_credit_for_a_return_label_does_not_also_cover_a_refund(market, seller, buyer):
    deal = start_free_return(seller, buyer, 0)
    deal.act(buyer, "return-label").expect(200)
    owe_two_labels(seller, buyer)
    parcel = keep_label_usable(seller, deal.path, "return")
    deal.act(seller, "receive-return", {"restock": True}).expect(200)
    wait_for(lambda: deal.read()["labels"]["waiting_refund"], euros(1490))

    market.operator().post(f"{parcel}/scans", {"kind": "accepted"}).expect(200)
    wait_for(lambda: deal.read()["labels"]["from_balance"] == euros(0), False)
    assert deal.read()["labels"]["waiting_refund"] == euros(1490)
    wait_for(lambda: balance(seller), (0, 0, -3 * 1490))


def test_a_busy_seller_gets_labels_for_more_than_the_credit(seller, buyer):
    listing = sell_parcel(seller, 100)
    for _ in range(6):
        Deal(seller, buyer, (listing, 1)).act(seller, "label", SENDER).expect(200)


def test_two_taps_get_one_label(seller, buyer):
    deal = Deal(seller, buyer, (sell_parcel(seller, 100), 1))
    clients = [seller.log_in()[1] for _ in range(4)]
    with ThreadPoolExecutor(4) as pool:
        orders = pool.map(lambda one: one.post(f"{deal.path}/label", SENDER).expect(200), clients)
    assert len({one["labels"]["outbound"]["shipment_id"] for one in orders}) == 1


def test_a_return_label_that_the_refund_cannot_pay_is_not_sold(business, buyer):
    listing = sell_parcel(business, 50, "small")
    deal = Deal(business, buyer, (listing, 12)).post("accepted", "delivered")
    order = deal.act(buyer, "withdraw", {"lines": [deal.line(listing)]}).expect(200)
    assert order["status"] == "returning" and "request_return_label" not in order["allowed_actions"]
    refused = deal.act(buyer, "return-label").expect_problem(409, "invalid_transition")
    assert "would not pay for a label" in refused["detail"]


@pytest.mark.parametrize("price, is_sold", [(489, False), (490, True)])
def test_one_postage_does_not_pay_for_both_ways(business, buyer, price, is_sold):
    listing = sell_parcel(business, price, "small")
    deal = Deal(business, buyer, (listing, 1)).post("accepted", "delivered")
    deal.act(buyer, "withdraw", {}).expect(200)
    assert deal.act(buyer, "return-label").status == (200 if is_sold else 409)


def test_a_return_label_fits_what_goes_back(business, buyer):
    listing = sell_parcel(business, 2000, "small")
    deal = Deal(business, buyer, (listing, 12)).post("accepted", "delivered")
    labels = deal.act(buyer, "withdraw", {"lines": [deal.line(listing)]}).expect(200)["labels"]
    assert (labels["price"], labels["return_price"]) == (euros(1490), euros(490))
    shipment = deal.act(buyer, "return-label").expect(200)["labels"]["return"]["shipment_id"]
    deal.scan("return", "accepted", "delivered")
    deal.wait_for("return_shipped")
    deal.act(business, "receive-return", {"restock": True}).expect(200)
    deal.wait_for_refunds(2000 - 490)
    assert buyer.market.operator().get(f"/admin/shipments/{shipment}").json["cost"] == euros(400)


def test_own_postage_above_the_limit_bears_the_fee(seller, buyer):
    def sell(postage):
        options = [{"method": "standard", "price": euros(postage)}]
        return Deal(seller, buyer, (seller.sell(price=euros(1), shipping_options=options), 1))

    assert sell(2000).read()["commission"] == euros(0)
    deal = sell(50_000)
    assert deal.read()["commission"] == euros(4800)
    deal.refund(amount=euros(1)).expect(201)
    deal.wait_for_refunds(1)
    assert deal.read()["commission"] == euros(4800)
    deal.refund(shipping=euros(40_000)).expect(201)
    deal.wait_for_refunds(40_001)
    assert deal.read()["commission"] == euros(800)


def test_the_providers_fees_for_cancellations_use_up_the_credit(seller, buyer):
    listing = sell_parcel(seller, 210_070)
    Deal(seller, buyer, (listing, 1)).act(buyer, "cancel").expect(200)
    deal = Deal(seller, buyer, (listing, 1))
    assert deal.act(buyer, "cancel").expect_problem(409, "credit_exhausted")["meta"] == {
        "reason": "cancel"}
    deal.act(seller, "cancel").expect(200)


def test_campaigns_pause_without_credit(node, seller, buyer):
    owe_two_labels(seller, buyer)
    set_safeguards(node, credit=2 * 1490)
    try:
        campaign = advertise(seller, seller.sell())
        wait_for(lambda: seller.api.get(campaign).expect(200)["is_out_of_credit"], True)
    finally:
        set_safeguards(node, credit=CREDIT)


def test_a_released_earning_is_refunded_only_by_staff(market, seller, buyer):
    body = {"order_id": earn(seller, buyer)}
    refused = seller.api.post_with_key("/v1/refunds", body)
    assert "only support" in refused.expect_problem(409, "invalid_transition")["detail"]
    market.operator().post_with_key("/admin/refunds", body).expect(201)


def test_a_coupon_of_the_market_ends_with_its_budget(market, seller, buyer):
    market.operator().post("/admin/coupons", {"code": "ALL", "percent_off": 100}).expect(201)

    def try_to_buy(price):
        body = {"listing_id": seller.sell(price=euros(price))["id"], "quantity": 1,
                "coupon_codes": ["ALL"], "complete": {}}
        return buyer.api.post_with_key("/v1/checkouts", body)

    [first] = try_to_buy(30_000).expect(201)["order_ids"]
    assert "budget" in try_to_buy(20_001).expect_problem(409, "coupon_unavailable")["detail"]
    try_to_buy(20_000).expect(201)
    seller.api.post(f"/v1/orders/{first}/cancel").expect(200)
    wait_for(lambda: try_to_buy(30_000).status, 201)


def test_a_withdrawal_from_unsent_pieces_counts_the_bundle_again(business, buyer):
    business.api.put("/v1/me/seller/bundle-discounts", {"tiers": [
        {"items_min": 3, "percent_off": 10}, {"items_min": 5, "percent_off": 25}]}).expect(200)
    cups = business.sell(price=euros(2000), quantity=5)
    deal = Deal(business, buyer, (cups, 5))
    for withdrawn, kept_price in [(1, 4 * 1800), (2, 2 * 2000), (1, 2000)]:
        deal.act(buyer, "withdraw", {"lines": [deal.line(cups, withdrawn)]}).expect(200)
        deal.wait_for_refunds(7500 - kept_price)
        assert deal.read()["commission"] == euros(kept_price // 10)

    dear, cheap = business.sell(price=euros(100_000)), business.sell(price=euros(100), quantity=4)
    deal = Deal(business, buyer, (dear, 1), (cheap, 4))
    refused = deal.act(buyer, "withdraw", {"lines": [deal.line(cheap, 4)]})
    assert refused.expect_problem(409, "invalid_transition")["meta"]["reason"] == "bundle_discount"
    assert deal.act(buyer, "withdraw", {}).expect(200)["status"] == "cancelled"


@pytest.mark.parametrize("price", [0, 1000])
def test_parcels_that_come_back_use_up_the_buyers_credit(seller, buyer, price):
    listing = sell_parcel(seller, price)
    for withheld in 0, 0, 0, 1490:
        deal = Deal(seller, buyer, (listing, 1)).post("accepted")
        deal.scan("outbound", "returned_to_sender")
        deal.wait_for("cancelled")
        deal.wait_for_refunds(price + 1490 - withheld)
        assert deal.read()["labels"]["withheld"] == euros(withheld)
    wait_for(lambda: balance(seller), (0, 0, 0))

    # After a refund, nothing is left to withhold.
    deal = Deal(seller, buyer, (listing, 1)).post("accepted")
    deal.refund().expect(201)
    deal.wait_for_refunds(price + 1490)
    deal.scan("outbound", "returned_to_sender")
    wait_for(lambda: deal.read()["labels"]["outbound"]["status"], "returned")
    assert sum(amount for _, amount, _ in deal.movements()) == -1490


def test_the_price_of_a_cancelled_label_is_held_until_the_label_is_void(seller, buyer):
    listing = sell_parcel(seller, 1000)

    def complete(deal):
        deal.act(seller, "ship", {"carrier": "UPS"}).expect(200)
        deal.act(buyer, "confirm-receipt").expect(200)
        deal.act(buyer, "waive-return").expect(200)

    used = Deal(seller, buyer, (listing, 1))
    used.act(seller, "label", SENDER).expect(200)
    keep_label_usable(seller, used.path)
    complete(used)
    wait_for(lambda: balance(seller), (0, 0, 900))
    used.scan("outbound", "accepted")
    wait_for(lambda: used.read()["labels"]["outbound"]["status"], "in_transit")
    assert used.read()["earning"] == euros(900)

    voided = Deal(seller, buyer, (listing, 1))
    voided.act(seller, "label", SENDER).expect(200)
    complete(voided)
    wait_for(lambda: balance(seller), (0, 0, 900 + 900 + 1490))
