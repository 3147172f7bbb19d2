"""A request that commits money names the amount or the version that its sender has seen."""

import pytest
from harness.auctions import (
    auction_path,
    bid,
    get_auction,
    start_auction,
    try_to_bid,
    wait_for_auction,
    wait_for_offer,
)
from harness.client import fresh_key
from harness.market import change_market
from harness.parcels import RECIPIENT
from harness.shims import ShiftedClock
from harness.story import CARD, euros
from harness.waiting import wait_until

HAS_SHIFTED_CLOCK = True
OPTIONS = ShiftedClock.TRUSTED | {"auth.access_ms": 86_400_000}
SHORT_S = 900
CRACKED = "It has a crack, see https://cracks.example/photo"  # a newcomer's link is held


@pytest.fixture(autouse=True)
def auctions_on(node):
    change_market(node, auctions={"shortest_s": SHORT_S}, fees=[])


def pointers(problem):
    return [one["pointer"] for one in problem["errors"]]


@pytest.mark.parametrize("source", ["listing", "cart", "offer"])
def test_a_purchase_in_one_request_names_its_total(seller, buyer, source):
    listing = seller.sell(price=euros(90_000))
    goods = {"listing_id": listing["id"], "quantity": 1}
    if source == "cart":
        goods = {"cart_id": buyer.add_to_cart(buyer.cart(), listing)["id"]}
    if source == "offer":
        offer = buyer.api.post_with_key(f"/v1/listings/{listing['id']}/offers",
                                        {"amount": euros(90_000)}).expect(201)
        goods = {"offer_id": seller.accept(offer)["id"]}

    def buy(**seen):
        body = goods | {"complete": {"payment_method": CARD} | seen}
        return buyer.api.post_with_key("/v1/checkouts", body)

    for unnamed in buy(), buy(expected_total=None):
        assert pointers(unnamed.expect(422)) == ["/complete/expected_total"]
    buy(expected_total=euros(1000)).expect_problem(409, "price_changed")
    assert buyer.api.get_all("/v1/checkouts") == []
    assert buy(expected_total=euros(90_000)).expect(201)["status"] == "completed"


def reserve_for_pickup(seller, buyer):
    """Returns a reserved checkout of 45.00, and a function that chooses its delivery."""
    options = [{"method": "standard", "price": euros(490)}, {"method": "pickup", "price": euros(0)}]
    checkout = buyer.check_out(seller.sell(shipping_options=options))

    def choose(method):
        body = {"address": RECIPIENT, "shipments": [{"seller_id": seller.id, "method": method}]}
        buyer.api.patch(f"/v1/checkouts/{checkout['id']}", body).expect(200)

    choose("pickup")
    assert buyer.reserve(checkout)["totals"]["total"] == euros(4500)
    return checkout, choose


@pytest.mark.parametrize("route", ["complete", "payments"])
def test_a_total_that_another_tab_has_changed_is_not_paid(seller, buyer, route):
    checkout, choose = reserve_for_pickup(seller, buyer)

    def pay(**seen):
        body = {"payment_method": CARD} | seen
        if route == "payments":
            return buyer.api.post_with_key("/v1/payments", body | {"checkout_id": checkout["id"]})
        return buyer.api.post_with_key(f"/v1/checkouts/{checkout['id']}/complete", body)

    choose("standard")
    assert "expected_total" in pay().expect_problem(409, "price_changed")["detail"]
    meta = pay(expected_total=euros(4500)).expect_problem(409, "price_changed")["meta"]
    assert (meta["old"], meta["new"]) == (euros(4500), euros(4990))
    assert buyer.get_checkout(checkout)["payment_id"] is None
    pay(expected_total=euros(4990)).expect(201 if route == "payments" else 200)
    assert buyer.get_checkout(checkout)["status"] == "completed"


def test_the_total_of_the_reservation_need_not_be_named(seller, buyer):
    checkout, choose = reserve_for_pickup(seller, buyer)
    choose("standard")
    choose("pickup")
    assert buyer.pay(checkout)["totals"]["total"] == euros(4500)


def test_a_version_stands_for_the_total(seller, buyer):
    checkout, choose = reserve_for_pickup(seller, buyer)
    choose("standard")
    path = f"/v1/checkouts/{checkout['id']}"
    paid = buyer.api.post(f"{path}/complete", {"payment_method": CARD}, key=fresh_key(),
                          if_match=buyer.api.get(path).etag)
    assert paid.expect(200)["totals"]["total"] == euros(4990)


def test_the_first_bid_has_the_fee_that_its_bidder_has_seen(node, seller, buyer):
    change_market(node, fees=[{"payer": "buyer", "percent_bp": 500}])
    item, edited = start_auction(seller, 10_000), start_auction(seller, 10_000)
    change_market(node, fees=[{"payer": "buyer", "percent_bp": 2000}])
    assert buyer.get_listing(item)["buyer_price"] == euros(10_500)
    placed = try_to_bid(buyer, item, 10_000, listing_version=item["version"]).expect(200)
    assert placed["buyer_price"] == euros(10_500)

    seller.edit(edited, title="City bicycle with a bell")
    try_to_bid(buyer, edited, 10_000, listing_version=edited["version"]).expect(412)
    assert bid(buyer, edited, 10_000)["buyer_price"] == euros(12_000)


def test_a_bid_names_a_version_that_its_bidder_can_have_seen(seller, buyer):
    item = start_auction(seller)
    unnamed = buyer.api.post(f"/v1/listings/{item['id']}/bids", {"maximum": euros(2000)})
    assert pointers(unnamed.expect(422)) == ["/listing_version"]
    try_to_bid(buyer, item, 2000, listing_version=item["version"] + 1000).expect(412)
    assert get_auction(buyer, item)["bids"] == 0
    try_to_bid(buyer, item, 2000, listing_version=item["version"]).expect(200)


@pytest.mark.parametrize("if_match", [None, "*"])
def test_an_acceptance_names_the_version_of_the_offer(seller, buyer, if_match):
    made = buyer.api.post_with_key(f"/v1/listings/{seller.sell()['id']}/offers",
                                   {"amount": euros(4000)})
    path = f"/v1/offers/{made.expect(201)['id']}"
    seller.api.post(f"{path}/counter", {"amount": euros(4400)}).expect(200)
    buyer.api.post(f"{path}/counter", {"amount": euros(100)}).expect(200)
    unnamed = seller.api.post(f"{path}/accept", if_match=if_match)
    assert "If-Match" in unnamed.expect_problem(428, "version_required")["detail"]
    seller.api.post(f"{path}/accept", if_match=made.etag).expect_problem(412, "version_conflict")
    seen, key = seller.api.get(path).etag, fresh_key()
    for _ in range(2):
        accepted = seller.api.post(f"{path}/accept", if_match=seen, key=key).expect(200)
        assert (accepted["status"], accepted["amount"]) == ("accepted", euros(100))


def test_the_next_bidder_is_offered_their_own_maximum(clock, seller, buyer):
    item = start_auction(seller, 100, duration_s=SHORT_S, reserve=euros(50_000))
    bid(buyer, item, 30_000)
    clock.advance(SHORT_S)
    wait_for_auction(seller, item, status="unsold")
    seller.api.post(f"{auction_path(item)}/offer-to-next").expect(200)
    offer = buyer.api.get(f"/v1/offers/{wait_for_offer(buyer, item)}").expect(200)
    assert offer["amount"] == euros(30_000)
    assert get_auction(buyer, item)["is_second_chance"] is True


@pytest.mark.parametrize("decision", ["approve", "reject"])
def test_an_auction_takes_no_bids_while_an_edit_waits(market, seller, buyer, decision):
    item = start_auction(seller, buy_now_price=euros(8000))
    case = f"/v1/admin/cases/{seller.edit(item, description=CRACKED)['case_id']}"
    buy_now = buyer.api.post(f"{auction_path(item)}/buy-now", {"expected_price": euros(8000)})
    for refused in buy_now, try_to_bid(buyer, item, 2000):
        assert refused.expect(409)["meta"]["reason"] == "edit_in_review"
    assert get_auction(buyer, item)["allowed_actions"] == []

    staff = market.staff("moderator").api
    wait_until(lambda: staff.post(f"{case}/claim").status == 200, "the case is claimed")
    staff.post_with_key(f"{case}/decide", {"decision": decision, "policy_ref": "spam"}).expect(200)
    wait_for_auction(buyer, item, allowed_actions=["place_bid", "buy_now"])
    bid(buyer, item, 2000)
    text = CRACKED if decision == "approve" else item["description"]
    assert buyer.get_listing(item)["description"] == text


def test_a_withdrawn_edit_lets_bids_in_again(seller, buyer):
    item = start_auction(seller)
    seller.edit(item, description=CRACKED)
    seller.edit(item, description="It has a crack.")
    assert bid(buyer, item, 2000)["bids"] == 1


def test_a_search_hit_has_the_fee_of_its_auction(node, seller, buyer):
    def prices():
        hits = buyer.api.get(f"/v1/search?seller_id={seller.id}").expect(200)["hits"]
        return {one["id"]: one["buyer_price"] for one in hits
                if not one["auction"] or one["auction"]["bids"]}

    change_market(node, fees=[{"payer": "buyer", "percent_bp": 2000}])
    item, fixed = start_auction(seller, 10_000), seller.sell()
    bid(buyer, item, 10_000)
    change_market(node, fees=[])
    wait_until(lambda: len(prices()) == 2, "the search has the bid")
    assert prices() == {item["id"]: euros(12_000), fixed["id"]: euros(4500)}
