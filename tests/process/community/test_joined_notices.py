"""One action that concerns many listings causes one notification."""

from harness.imports import listings, run_import
from harness.market import change_market
from harness.payouts import wait_for
from harness.shims import ShiftedClock
from harness.story import Market, euros
from harness.waiting import wait_until


def import_ads(seller, count):
    rows = "".join(f"Lamp {n},bikes,good,20,1\n" for n in range(count))
    run_import(seller, "title,category,condition,price,quantity\n" + rows, "?status=published")
    return listings(seller)


def notifications(person, kind):
    return [one for one in person.api.get_all("/v1/notifications") if one["type"] == kind]


def mails(person, kind):
    sent = person.market.operator().get_all(f"/sandbox/outbox/mail?to={person.email}")
    return [one for one in sent if one["type"] == kind]


def only_one(read, person, kind):
    found = wait_until(lambda: read(person, kind), f"{kind} has arrived", 30)
    assert len(found) == 1
    return found[0]


def test_ads_that_expire_in_an_outage_send_one_mail(start_node):
    with ShiftedClock() as clock:
        node = start_node({"cluster.partitions": 2}, environment=clock.environment)
        change_market(
            node,
            classified_days=1,
            categories=[{"id": "bikes", "names": {"en": "Bikes"}, "way_to_sell": "contact"}],
        )
        seller = Market(node.http, node.admin).seller()
        assert {one["status"] for one in import_ads(seller, 200)} == {"published"}
        node.kill()
        clock.advance(7 * 86_400)
        node.start()
        mail = only_one(mails, seller, "listing.expired")
        assert mail["subject"] == "200 of your ads have expired"
        assert "/sell?status=expired&select=all\n" in mail["text"]
        seller.use_session(seller.log_in()[0])
        assert only_one(notifications, seller, "listing.expired")["data"]["joined_count"] == 200


def test_the_end_of_a_vacation_sends_one_mail_for_all_wishes(seller, buyer):
    wished = import_ads(seller, 40)
    for one in wished:
        buyer.api.put(f"/v1/me/wishlist/{one['id']}", {}).expect(201)
    seller.api.post("/v1/me/seller/vacation", {}).expect(200)
    wait_for(lambda: buyer.api.get(f"/v1/listings?seller_id={seller.id}").json["data"], [])
    seller.api.delete("/v1/me/seller/vacation").expect(200)
    mail = only_one(mails, buyer, "wishlist.back_on_sale")
    assert mail["subject"] == "40 items on your wishlist are back on sale"
    assert mail["text"].count("Lamp ") == 10 and "/wishlist\n" in mail["text"]

    seller.edit(wished[0], price=euros(1000))
    alone = only_one(notifications, buyer, "wishlist.cheaper")
    assert alone["link"] == f"/listings/{wished[0]['id']}"
    assert alone["data"]["joined_count"] is None


def test_moved_listings_are_one_notification(start_node):
    node = start_node({"cluster.partitions": 2})
    change_market(node, categories=[{"id": one, "names": {"en": one}} for one in ("bikes", "toys")])
    market = Market(node.http, node.admin)
    seller, owner = market.seller(), market.staff("administrator")
    import_ads(seller, 90)
    wait_for(lambda: owner.api.get("/v1/admin/category-counts").json["counts"].get("bikes"), 90)
    owner.api.post("/v1/admin/listing-moves", {"from": "bikes", "to": "toys"}).expect(200)
    assert only_one(notifications, seller, "listing.moved")["subject"] == (
        "90 of your listings are in another category now"
    )
