"""Listings in categories whose way to sell is `contact`."""

from harness.market import change_market
from harness.shims import ShiftedClock
from harness.story import Market, euros
from harness.waiting import wait_until


def sell_bikes_by(node, way, **more):
    change_market(node, categories=[{"id": "bikes", "names": {"en": "Bikes"}, "way_to_sell": way}],
                  **more)


def mark(seller, ad, wanted):
    return seller.api.post(f"/v1/listings/{ad['id']}/mark", {"mark": wanted})


def is_found(person, ad):
    return ad["id"] in [one["id"] for one in person.api.get_all("/v1/listings")]


def test_an_ad_is_reserved_and_sold_by_its_seller_alone(node, seller, buyer):
    sell_bikes_by(node, "contact")
    ad = seller.sell()
    assert (ad["way_to_sell"], ad["allowed_actions"][-2:]) == ("contact", ["mark", "renew"])
    buyer.open_room(ad)
    buyer.api.post_with_key("/v1/checkouts", {"listing_id": ad["id"], "quantity": 1}).expect(403)
    mark(buyer, ad, "sold").expect_problem(404, "not_found")
    mark(seller, ad, "reserved").expect(200)
    assert buyer.get_listing(ad)["classified"] == ad["classified"] | {"mark": "reserved"}
    wait_until(lambda: is_found(buyer, ad), "the reserved ad is listed")
    assert mark(seller, ad, "sold").expect(200)["status"] == "paused"
    assert not is_found(buyer, ad)
    assert mark(seller, ad, "available").expect(200)["status"] == "published"


def test_a_campaign_that_no_sale_can_pay_is_refused(node, seller):
    sell_bikes_by(node, "contact")
    body = {"listing_ids": [seller.sell()["id"]], "bid": euros(20), "budget": euros(1000)}
    seller.api.post_with_key("/v1/campaigns", body).expect(409)


def test_a_reserved_checkout_is_paid_after_its_category_has_changed_to_ads(node, seller, buyer):
    sell_bikes_by(node, "buy")
    listing = seller.sell(quantity=3)
    mark(seller, listing, "sold").expect_problem(409, "invalid_transition")
    checkout = buyer.reserve(buyer.check_out(listing))
    sell_bikes_by(node, "contact")
    assert buyer.get_listing(listing)["classified"] == {"mark": "available", "expires_at": None}
    assert buyer.pay(checkout)["order_ids"]
    sell_bikes_by(node, "buy")
    assert buyer.get_listing(listing)["classified"] is None
    assert buyer.buy(listing)["order_ids"]


def test_a_reserved_ad_is_not_sold_after_its_category_has_got_a_checkout(node, seller, buyer):
    sell_bikes_by(node, "contact")
    promised, free = seller.sell(), seller.sell()
    mark(seller, promised, "reserved").expect(200)
    sell_bikes_by(node, "buy")
    assert buyer.buy(free)["order_ids"]
    wanted = {"listing_id": promised["id"], "quantity": 1}
    buyer.api.post_with_key("/v1/checkouts", wanted).expect_problem(404, "not_found")
    seller.change_status(promised, "pause")
    seller.change_status(promised, "resume")
    assert buyer.buy(promised)["order_ids"]


def test_an_ad_expires_after_a_restart_and_its_seller_is_told(start_node):
    with ShiftedClock() as clock:
        node = start_node({"cluster.partitions": 2}, environment=clock.environment)
        sell_bikes_by(node, "contact", classified_days=1)
        market = Market(node.http, node.admin)
        seller = market.seller()
        ad = seller.sell()
        path = f"/v1/listings/{ad['id']}"
        node.kill()
        clock.advance(86_400 + 60)
        node.start()
        visitor = market.visitor()
        wait_until(lambda: visitor.get(path).json.get("status") == "paused", "it has expired", 30)
        seller.use_session(seller.log_in()[0])
        wait_until(lambda: [one for one in seller.api.get_all("/v1/notifications")
                            if one["type"] == "listing.expired"], "the seller is notified")
        renewed = seller.api.post(f"{path}/renew").expect(200)
        assert (renewed["status"], renewed["published_at"]) == ("published", ad["published_at"])
        assert renewed["classified"]["expires_at"] > ad["classified"]["expires_at"]
