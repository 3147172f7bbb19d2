"""A seller changes many listings with one request."""

import pytest

from harness.advertising import wait_for_job
from harness.imports import by_title, listings, run_import
from harness.market import change_market
from harness.story import Market, euros
from harness.waiting import wait_until

PATH = "/v1/me/listings/bulk-changes"


def change(seller, action, **body):
    started = seller.api.post_with_key(PATH, {"action": action} | body).expect(201)
    return wait_for_job(seller, started)


def count(seller, query):
    return seller.api.get(f"/v1/me/listings/count?{query}").expect(200)["count"]


def test_all_that_match_are_published_repriced_paused_and_removed(seller):
    rows = "".join(f"{name} {n},home,good,9.99\n" for name in ("Lamp", "Rug") for n in range(30))
    run_import(seller, "title,category,condition,price\n" + rows)
    job = change(seller, "publish", matching={"status": "draft", "q": "lamp"})
    assert (job["action"], job["progress"]["updated"]) == ("publish", 30)
    assert (count(seller, "status=draft"), count(seller, "status=published&q=lamp")) == (30, 30)
    change(seller, "reprice", matching={"q": "rug"}, percent=-15)
    change(seller, "reprice", matching={"q": "lamp"}, price=euros(500))
    assert {(title[:3], price) for title, (price,) in by_title(seller, "price").items()} == {
        ("Rug", 849), ("Lam", 500)}
    job = change(seller, "pause", matching={})
    assert (job["progress"]["updated"], job["unchanged"]) == (30, 30)
    assert change(seller, "publish", matching={})["progress"]["updated"] == 60
    change(seller, "remove", ids=[one["id"] for one in listings(seller)[1:]])
    assert count(seller, "") == 1


def test_a_pause_outlasts_a_vacation(seller):
    paused, _ = (seller.sell(title=title) for title in ("Paused", "Other"))
    seller.api.post("/v1/me/seller/vacation", {}).expect(200)
    wait_until(lambda: count(seller, "status=paused") == 2, "the vacation has begun")
    assert change(seller, "pause", ids=[paused["id"]])["progress"]["updated"] == 1
    seller.api.delete("/v1/me/seller/vacation").expect(200)
    wait_until(lambda: count(seller, "status=published"), "the vacation has ended")
    assert by_title(seller, "status") == {"Paused": ("paused",), "Other": ("published",)}


def test_a_retry_lowers_a_price_once(seller):
    seller.sell(price=euros(1000))
    body = {"action": "reprice", "matching": {}, "percent": -10}
    for _ in range(2):
        wait_for_job(seller, seller.api.post_with_key(PATH, body, key="once").expect(201))
    assert listings(seller)[0]["price"] == euros(900)


def test_a_listing_that_refuses_is_named_and_stops_no_other(market, seller):
    foreign = market.seller().draft()
    closed = seller.sell()
    seller.api.post(f"/v1/listings/{closed['id']}/close").expect(200)
    job = change(seller, "publish", ids=[foreign["id"], closed["id"], seller.draft()["id"]])
    assert job["progress"] == {"total": 3, "created": 0, "updated": 1, "failed": 2}
    assert {one["listing_id"]: one["code"] for one in seller.api.get_all(job["errors_url"])} == {
        foreign["id"]: "not_found", closed["id"]: "invalid_transition"}


@pytest.mark.parametrize("body", [
    {"action": "remove"}, {"action": "remove", "ids": [], "matching": {}},
    {"action": "reprice", "matching": {}}, {"action": "pause", "matching": {}, "percent": 5},
    {"action": "reprice", "matching": {}, "percent": -100},
    {"action": "remove", "matching": {"status": "removed"}}])
def test_an_unclear_request_changes_nothing(seller, body):
    before = [seller.sell()]
    seller.api.post_with_key(PATH, body).expect(422)
    assert listings(seller) == before


def test_expired_ads_are_renewed_and_sold_ones_stay_sold(start_node, clock):
    node = start_node(environment=clock.environment)
    change_market(node, classified_days=1,
                  categories=[{"id": "bikes", "names": {"en": "Bikes"}, "way_to_sell": "contact"}])
    seller = Market(node.http).seller()
    sold = [seller.sell(title=title) for title in ("Sold", "One", "Two")][0]
    seller.api.post(f"/v1/listings/{sold['id']}/mark", {"mark": "sold"}).expect(200)
    clock.advance(86_400 + 60)
    seller.use_session(seller.log_in()[0])
    wait_until(lambda: count(seller, "status=expired") == 2, "the ads have expired")
    assert len(seller.api.get_all("/v1/me/listings?status=expired")) == 2
    for action in "renew", "publish":
        change(seller, action, matching={})
        assert by_title(seller, "status") == {
            "Sold": ("paused",), "One": ("published",), "Two": ("published",)}


def test_the_safeguards_count_repeated_listings_across_changes(start_node):
    node = start_node()
    seller = Market(node.http).seller()
    for _ in range(4):
        change(seller, "publish", ids=[seller.draft(description="Rides well.")["id"]])
    assert count(seller, "status=pending_review") == 2
