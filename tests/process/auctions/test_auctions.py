"""Auctions through the API, from the first bid to the paid order."""

import datetime
import json
from concurrent.futures import ThreadPoolExecutor
from urllib.request import urlopen

import pytest
from harness import books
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
from harness.erasure import export, wait_until_erased
from harness.market import change_market
from harness.shims import ShiftedClock
from harness.story import Market, euros
from harness.waiting import wait_until

HAS_SHIFTED_CLOCK = True
OPTIONS = ShiftedClock.TRUSTED | {"auth.access_ms": 1000 * DAY_S}
SHORT_S = 900  # a longer auction would take a jump of the clock for an outage
RULES = {"shortest_s": SHORT_S, "extension_s": 400, "reminder_s": 500, "payment_s": SHORT_S}
FEES = [{"payer": "buyer", "percent_bp": 1000}]


@pytest.fixture(autouse=True)
def auctions_on(node):
    change_market(node, auctions=RULES, fees=FEES)


@pytest.fixture
def rival(market):
    return market.person("Rupert")


@pytest.fixture
def item(seller):
    return start_auction(seller, duration_s=SHORT_S)


def seconds_of(moment: str) -> float:
    return datetime.datetime.fromisoformat(moment).timestamp()


def test_the_winner_pays_the_live_price_and_no_maximum_is_shown(node, clock, seller, buyer, rival,
                                                                item):
    with seller.live() as live:
        frames = [live.request("subscribe", {}, f"listing:{item['id']}")]
        bid(rival, item, 71_234_560)
        bid(buyer, item, 98_765_430)
        while frames[-1]["data"].get("price") != euros(71_244_560):
            frames.append(live.receive())
    change_market(node, fees=[])
    clock.advance(SHORT_S)
    assert pay_for(buyer, item) == frames[-1]["data"]["auction"]["buyer_price"] == euros(78_369_016)

    path = f"/v1/listings/{item['id']}"
    for person, mail, own in [(seller, "auction.sold", []), (rival, "auction.outbid", ["71234560"]),
                              (buyer, "auction.won", ["98765430"])]:
        person.use_session(person.log_in()[0])  # an export needs a recent sign-in
        texts = [json.dumps([frames, wait_for_mail(person, mail)]), str(export(person))]
        texts += [json.dumps(person.api.get(one).expect(200)) for one in (
            path, f"{path}/auction", f"{path}/bids", "/v1/me/bids", "/v1/notifications",
            "/v1/events")]
        with urlopen(f"http://{node.http}/listings/{item['id']}", timeout=30) as page:
            texts.append(page.read().decode())
        seen = " ".join(texts).replace(",", "").replace(".", "")
        assert [one for one in ("71234560", "98765430") if one in seen] == own
        assert (rival.id in seen or rival.name in seen) == (person is rival)


def test_concurrent_equal_bids_leave_the_first_in_the_lead(market, item):
    people = [market.person() for _ in range(8)]
    with ThreadPoolExecutor(len(people)) as pool:
        responses = list(pool.map(lambda one: try_to_bid(one, item, 5000), people))
    assert sorted(one.status for one in responses) == [200] * 2 + [409] * 6
    placed = [get_auction(one, item)["my_bid"] for one in people]
    assert {one["number"]: one["is_leading"] for one in placed if one} == {1: True, 2: False}


def test_refused_and_repeated_bids_change_nothing(seller, buyer, rival, item):
    try_to_bid(seller, item, 2000).expect_problem(403, "forbidden")
    assert try_to_bid(buyer, item, 999).expect(409)["meta"]["minimum_bid"] == euros(1000)
    edited = seller.edit(item, title="Only its bell")
    try_to_bid(buyer, item, 2000, listing_version=item["version"]).expect(412)
    for _ in range(2):
        try_to_bid(buyer, item, 2000, listing_version=edited["version"]).expect(200)
    seller.api.post("/v1/me/blocks", {"user_id": rival.id}).expect(200, 201, 204)
    try_to_bid(rival, item, 3000).expect_problem(403, "user_blocked")
    assert get_auction(seller, item)["bids"] == 1


def test_neither_seller_nor_buyers_get_around_a_bid(seller, buyer, rival, item):
    bid(buyer, item, 2000)
    path = f"/v1/listings/{item['id']}"
    at_once = {"listing_id": item["id"], "quantity": 1,
               "complete": {"payment_method": "pm_card_visa", "expected_total": euros(1100)}}
    for response in (seller.api.patch(path, {"title": "Only its bell"}),
                     seller.api.post(f"{path}/pause"), seller.api.post(f"{path}/close"),
                     seller.api.delete(path), seller.api.delete(auction_path(item)),
                     seller.api.put(auction_path(item), {"duration_s": DAY_S})):
        response.expect_problem(409, "invalid_transition")
    rival.api.post_with_key(f"{path}/offers", {"amount": euros(900)}).expect(404)
    rival.api.post_with_key("/v1/checkouts", at_once).expect(404)
    assert get_auction(buyer, item)["status"] == "running"


def test_bidders_are_reminded_and_a_late_bid_extends_the_end(clock, buyer, rival, item):
    bid(buyer, item, 2000)
    clock.advance(SHORT_S - 300)
    wait_for_mail(buyer, "auction.ending")
    late = bid(rival, item, 3000)
    assert seconds_of(late["ends_at"]) - seconds_of(late["now"]) == pytest.approx(400)
    clock.advance(400)
    wait_for_auction(rival, item, status="won")
    try_to_bid(buyer, item, 9000).expect_problem(409, "invalid_transition")


def test_the_next_bidder_buys_an_unpaid_item(clock, seller, buyer, rival, item):
    bid(buyer, item, 2000)
    bid(rival, item, 3000)
    clock.advance(SHORT_S)
    offer = wait_for_offer(rival, item)
    buyer.api.post_with_key("/v1/checkouts", {"offer_id": offer}).expect(404)
    clock.advance(SHORT_S)
    wait_for_auction(seller, item, status="unpaid", next_price=euros(2000))
    seller.api.post(f"{auction_path(item)}/offer-to-next").expect(200)
    assert pay_for(buyer, item) == euros(2200)


def test_an_item_below_its_reserve_runs_again_and_is_bought_at_once(clock, seller, buyer, rival):
    item = start_auction(seller, duration_s=SHORT_S, reserve=euros(5000), buy_now_price=euros(8000))
    buy_now = f"{auction_path(item)}/buy-now", {"expected_price": euros(8000)}
    assert bid(rival, item, 4999)["terms"] is None
    buyer.api.post(*buy_now).expect_problem(409, "invalid_transition")
    clock.advance(SHORT_S)
    wait_for_auction(seller, item, status="unsold", offer_id=None)
    seller.change_status(item, "resume")
    buyer.api.post(*buy_now).expect(200)
    assert pay_for(buyer, item) == euros(8800)


def test_a_bid_is_exported_and_leaves_with_its_account(node, market, buyer, rival, item):
    bid(buyer, item, 2000)
    bid(rival, item, 98_765_430)
    wait_until(lambda: rival.api.get_all("/v1/me/bids"), "the bid is listed")
    assert "98765430" in str(export(rival))
    rival.api.delete("/v1/me").expect_problem(409, "money_open")
    market.operator().post("/admin/erasures", {"user_id": rival.id}).expect(202)
    wait_until_erased(market, rival.id)
    assert wait_for_auction(buyer, item, bids=1, price=euros(1000))["my_bid"]["is_leading"]
    books.verify(node.admin)


def test_turning_auctions_off_lets_only_the_running_ones_finish(node, clock, seller, buyer, item):
    change_market(node, auctions=None)
    plain = seller.sell()
    for response in (seller.api.put(auction_path(plain), {"duration_s": DAY_S}),
                     buyer.api.get(auction_path(plain)), try_to_bid(buyer, plain, 9000),
                     buyer.api.get("/v1/me/bids")):
        response.expect_problem(404, "not_found")
    bid(buyer, item, 2000)
    clock.advance(SHORT_S)
    assert pay_for(buyer, item) == euros(1100)


@pytest.mark.parametrize(("outage_s", "left_s"), [(3000, 900), (18_000, 1800)])
def test_a_bid_survives_a_kill_and_the_outage_extends_the_end(start_node, outage_s, left_s):
    with ShiftedClock() as clock:
        node = start_node({"clock.jump_hold_ms": 0}, clock=clock)
        change_market(node, auctions=RULES)
        market = Market(node.http, node.admin)
        item = start_auction(market.seller(), duration_s=1800)
        bid(market.person(), item, 2000)
        node.kill()
        clock.advance(outage_s)
        node.start()
        rival = market.person()
        wait_until(lambda: seconds_of(get_auction(rival, item)["ends_at"]) - clock.now()
                   == pytest.approx(left_s, abs=120), "the end has moved")
        assert bid(rival, item, 3000)["price"] == euros(2050)
