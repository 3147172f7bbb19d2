"""Auctions that meet blocks, moderation, mistakes and limits."""

import pytest
from harness.auctions import (
    DAY_S,
    auction_path,
    bid,
    get_auction,
    pay_for,
    start_auction,
    try_to_bid,
    wait_for_auction,
    wait_for_mail,
    wait_for_offer,
)
from harness.market import change_market
from harness.parcels import RECIPIENT
from harness.payouts import wait_for
from harness.safeguards import set_safeguards
from harness.shims import ShiftedClock
from harness.story import buy_at_any_total, euros
from harness.waiting import wait_until

HAS_SHIFTED_CLOCK = True
OPTIONS = ShiftedClock.TRUSTED | {"auth.access_ms": 1000 * DAY_S}
SHORT_S = 900
RULES = {"shortest_s": SHORT_S, "extension_s": 60, "reminder_s": 500, "payment_s": 2 * SHORT_S}
PARCEL = {"size": "small", "from": "DE"}


@pytest.fixture(autouse=True)
def auctions_on(node):
    change_market(node, auctions=RULES, membership={"on": False})
    set_safeguards(node, unpaid_pieces=2)


@pytest.fixture
def rival(market):
    return market.person("Rupert")


@pytest.fixture
def staff(market):
    return market.staff("moderator").api


@pytest.fixture
def item(seller):
    return start_auction(seller, 100, duration_s=SHORT_S)


def block(seller, person):
    seller.api.post("/v1/me/blocks", {"user_id": person.id}).expect(200, 201, 204)


def win(clock, winner, item):
    """Returns the path of the offer."""
    bid(winner, item, 10_000)
    clock.advance(SHORT_S)
    return f"/v1/offers/{wait_for_offer(winner, item)}"


def parcel_auction(seller):
    draft = seller.draft(price=euros(1000), delivery=PARCEL)
    seller.api.put(auction_path(draft), {"duration_s": SHORT_S}).expect(200)
    return seller.publish(draft)


def test_a_win_survives_the_sellers_block(clock, seller, buyer, item):
    win(clock, buyer, item)
    block(seller, buyer)
    assert pay_for(buyer, item) == euros(100)


def test_a_block_removes_running_bids(seller, buyer, rival, item):
    bid(rival, item, 500)
    bid(buyer, item, 900)
    block(seller, buyer)
    restored = wait_for_auction(rival, item, price=euros(100))["my_bid"]
    assert (restored["is_leading"], restored["maximum"]) == (True, euros(100))
    wait_for_mail(buyer, "auction.bid_removed")
    try_to_bid(buyer, item, 2000).expect_problem(403, "user_blocked")


def test_a_suspended_bidder_does_not_win(staff, buyer, rival, item):
    bid(rival, item, 500)
    bid(buyer, item, 900)
    staff.post_with_key(f"/v1/admin/users/{buyer.id}/suspend", {"reason": "abuse"}).expect(200)
    assert wait_for_auction(rival, item, price=euros(100))["my_bid"]["is_leading"]


def test_a_bidder_who_is_suspended_after_the_sale_gets_no_second_chance(
        clock, staff, seller, buyer, rival, item):
    bid(rival, item, 500)
    win(clock, buyer, item)
    pay_for(buyer, item)
    price = get_auction(seller, item)["price"]
    staff.post_with_key(f"/v1/admin/users/{rival.id}/suspend", {"reason": "abuse"}).expect(200)
    wait_for_auction(seller, item, bids=1, price=price)
    [order] = buyer.orders()
    buyer.api.post_with_key(f"/v1/orders/{order['id']}/cancel", {}).expect(200)
    shown = wait_for_auction(seller, item, status="cancelled")
    assert "offer_to_next" not in shown["allowed_actions"]


def test_removing_a_listing_ends_its_win(clock, staff, buyer, item):
    offer = win(clock, buyer, item)
    case = staff.post_with_key("/v1/admin/cases", {"target_id": item["id"]}).expect(200, 201)
    staff.post(f"/v1/admin/cases/{case['id']}/claim").expect(200)
    staff.post_with_key(f"/v1/admin/cases/{case['id']}/decide",
                        {"decision": "remove", "policy_ref": "fraud"}).expect(200)
    wait_for(lambda: buyer.api.get(offer).json["status"], "superseded")
    wait_for_mail(buyer, "offer.voided")
    buyer.api.post_with_key("/v1/checkouts", {"offer_id": offer.split("/")[-1]}).expect(409)


def test_a_removed_member_sells_nothing(node, staff, seller, buyer, item):
    fixed = seller.sell()
    bid(buyer, item, 500)
    seller.api.post("/v1/me/seller/vacation", {}).expect(200)
    wait_for(lambda: seller.get_listing(fixed)["status"], "paused")
    seller.change_status(fixed, "resume")
    change_market(node, membership={"on": True})
    staff.post(f"/v1/admin/members/{seller.id}/remove").expect(200)
    wait_for(lambda: buyer.api.post_with_key(
        "/v1/checkouts", {"listing_id": fixed["id"], "quantity": 1}).status, 404)
    wait_for_mail(buyer, "auction.cancelled")


def test_a_removed_winner_frees_the_item_without_a_mark(node, clock, staff, seller, buyer, item):
    win(clock, buyer, item)
    change_market(node, membership={"on": True})
    staff.post(f"/v1/admin/members/{buyer.id}/remove").expect(200)
    wait_for_auction(seller, item, status="unpaid")
    staff.post(f"/v1/admin/members/{buyer.id}/approve").expect(200)
    seller.change_status(item, "resume")
    wait_for(lambda: try_to_bid(buyer, item, 500).status, 200)


def test_a_bid_checks_the_delivery_and_has_a_total(seller, buyer):
    item = parcel_auction(seller)
    buyer.api.put("/v1/me/addresses/home",
                  RECIPIENT | {"postal_code": "8001", "country": "CH"}).expect(201)
    try_to_bid(buyer, item, 2000).expect_problem(409, "delivery_unavailable")
    quote = buyer.api.get(f"/v1/quote?listing_id={item['id']}&amount=2000&country=DE").expect(200)
    assert quote["totals"]["total"] == euros(2490)
    buyer.api.post(f"/v1/listings/{item['id']}/bids?country=DE",
                   {"maximum": euros(2000), "listing_version": item["version"]}).expect(200)


@pytest.mark.parametrize("ending", ["unpaid", "cancelled"])
def test_the_next_bidder_is_offered_their_own_maximum(clock, seller, buyer, rival, item, ending):
    bid(buyer, item, 8000)
    offer = win(clock, rival, item)
    if ending == "unpaid":
        rival.api.post(f"{offer}/withdraw", {}).expect(200)
    else:
        pay_for(rival, item)
        [order] = wait_until(rival.orders, "the order is listed")
        rival.api.post_with_key(f"/v1/orders/{order['id']}/cancel", {}).expect(200)
    wait_for_auction(seller, item, status=ending)
    path = auction_path(item)
    buyer.api.get(f"{path}/next-bid").expect(404)
    assert seller.api.get(f"{path}/next-bid").expect(200) == {"maximum": euros(8000)}
    seller.api.post(f"{path}/offer-to-next", {"price": euros(8001)}).expect(422)
    seller.api.post(f"{path}/offer-to-next", {"price": euros(8000)}).expect(200)
    assert pay_for(buyer, item) == euros(8000)


def test_a_leader_lowers_a_mistyped_maximum(buyer, rival, item):
    bid(rival, item, 1000)
    bid(buyer, item, 450_000)
    path = f"/v1/listings/{item['id']}/bids/lower"
    buyer.api.post(path, {"maximum": euros(1049)}).expect_problem(409, "price_changed")
    rival.api.post(path, {"maximum": euros(900)}).expect_problem(409, "invalid_transition")
    assert buyer.api.post(path, {"maximum": euros(4500)}).expect(200)["price"] == euros(1050)
    assert bid(rival, item, 9000)["price"] == euros(4600)


def test_a_seller_ends_an_auction_but_not_at_its_close(clock, seller, buyer, item):
    late = start_auction(seller, duration_s=SHORT_S)
    for one in item, late:
        bid(buyer, one, 5000)
    reason = {"reason": "item_damaged"}
    buyer.api.post(f"{auction_path(item)}/end", reason).expect(404)
    ended = seller.api.post(f"{auction_path(item)}/end", reason).expect(200)
    assert (ended["status"], ended["next_price"]) == ("cancelled", None)
    assert "the item is damaged" in str(wait_for_mail(buyer, "auction.cancelled"))
    clock.advance(SHORT_S - 80)
    assert seller.api.post(f"{auction_path(late)}/end", reason).expect(409)["meta"] == {
        "reason": "closing"}


def test_staff_see_the_bidders_and_remove_one(staff, seller, buyer, rival, item):
    bid(rival, item, 99_000_000)
    bid(buyer, item, 100_000_000)
    path = f"/v1/admin/listings/{item['id']}/bidders"
    seller.api.get(path).expect(403)
    bidders = staff.get(path).expect(200)["data"]
    assert [(one["person"]["id"], one["maximum"]) for one in bidders] == [
        (buyer.id, None), (rival.id, euros(99_000_000))]
    staff.delete(f"{path}/{rival.id}").expect(204)
    assert get_auction(seller, item)["price"] == euros(100)


def test_buying_at_once_reserves_only_as_long_as_a_checkout(clock, seller, buyer, rival):
    item = start_auction(seller, duration_s=3 * SHORT_S, buy_now_price=euros(8000))
    buyer.api.post(f"{auction_path(item)}/buy-now", {"expected_price": euros(8000)}).expect(200)
    wait_for_offer(buyer, item)
    clock.advance(SHORT_S + 1)
    wait_for_auction(rival, item, status="running", price=euros(1000))
    bid(rival, item, 2000)


def test_only_leading_bids_count_against_the_limit(market, seller, buyer):
    *lost, first, second, third = [start_auction(seller) for _ in range(6)]
    for item in lost:
        wait_for(lambda item=item: try_to_bid(buyer, item, 2000).status, 200)
        bid(market.person(), item, 3000)
    for item in first, second:
        wait_for(lambda item=item: try_to_bid(buyer, item, 2000).status, 200)
    for item in third, lost[0]:
        try_to_bid(buyer, item, 9000).expect_problem(409, "too_much_reserved")


def test_wishers_bidders_and_the_winner_are_reminded(clock, seller, buyer, rival):
    item = seller.sell(price=euros(6000))
    rival.api.put(f"/v1/me/wishlist/{item['id']}", {"alert": {}}).expect(200, 201)
    cart = rival.add_to_cart(rival.cart(), item)
    seller.api.put(auction_path(item), {"duration_s": SHORT_S}).expect(200)
    seller.edit(item, price=euros(100))
    assert "price_changed" not in str(rival.get_cart(cart))
    bid(buyer, item, 500)
    clock.advance(SHORT_S - 400)
    assert "wishlist.cheaper" not in str(wait_for_mail(rival, "wishlist.auction_ending"))
    assert "Your bid leads." in str(wait_for_mail(buyer, "auction.ending"))
    clock.advance(400)
    wait_for_offer(buyer, item)
    clock.advance(SHORT_S)
    wait_for_mail(buyer, "offer.payment_due")


def test_two_wins_share_a_parcel_and_take_a_coupon(clock, seller, buyer):
    items = [parcel_auction(seller) for _ in range(2)]
    coupon = {"code": "WINS", "percent_off": 10}
    seller.api.post_with_key("/v1/me/seller/coupons", coupon).expect(201)
    for item in items:
        bid(buyer, item, 2000)
    clock.advance(SHORT_S)
    first, second = [wait_for_offer(buyer, item) for item in items]
    body = {"offer_id": first, "other_offer_ids": [second], "coupon_codes": ["WINS"],
            "address": RECIPIENT}
    buy_at_any_total(buyer.api.post_with_key, body | {"other_offer_ids": [first]}).expect(409, 422)
    paid = buy_at_any_total(buyer.api.post_with_key, body).expect(201)
    assert (len(paid["order_ids"]), paid["totals"]["discount"]) == (1, euros(200))
    assert paid["totals"]["shipping"]["amount"] < 2 * 490
    for item in items:
        wait_for_auction(buyer, item, status="sold")
