"""What was sold stays as it was sold, and photos of evidence are private."""

import pytest
from harness import pictures
from harness.client import fresh_key
from harness.erasure import PROMPT_DELETION, wait_until_erased
from harness.shims import ShiftedClock
from harness.story import Market
from harness.waiting import wait_until
from operations.test_retention import OPTIONS, history_of, skip_days

ADDRESS = {"name": "Sam", "line1": "Hauptstraße 1", "postal_code": "10115", "city": "Berlin",
           "country": "DE"}


def upload_photo(person, seed):
    """Returns the picture with the bytes that its readers get."""
    picture = pictures.upload(person, pictures.encode(pictures.photograph(seed, (160, 160))))
    return picture | {"file": pictures.download(person.api, picture)}


def read_file(client, path):
    response = client.get(path)
    assert (response.status, response.field("Cache-Control")) == (200, "no-store"), response
    return response.body


def test_a_sale_and_its_evidence_outlast_the_listing_and_retention_but_not_an_erasure(start_node):
    with ShiftedClock() as clock:
        node = start_node(OPTIONS | PROMPT_DELETION, clock=clock)
        market = Market(node.http, node.admin)
        seller, buyer, stranger = market.seller(), market.person(), market.person("Eve")
        support, operator, visitor = market.staff("support"), market.operator(), market.visitor()
        unused, abandoned = upload_photo(seller, 7), buyer.check_out(seller.sell())
        cover, other = upload_photo(seller, 1), upload_photo(seller, 2)
        listing = seller.sell(description="First edition", category="books", quantity=2,
                              fields={"author": "Woolf"}, images=[cover["id"]])
        order = f"/v1/orders/{buyer.receive(seller.ship(buyer.buy(listing)))['id']}"
        room = buyer.open_room(listing)
        sent, returned, claimed, added = (upload_photo(buyer, seed) for seed in range(3, 7))
        message = buyer.api.post(f"/v1/rooms/{room['id']}/messages",
                                 {"client_msg_id": fresh_key(), "image": sent["id"]}).expect(201)
        seller.edit(listing, description="Reprint", condition="poor", fields={"author": "Wolf"},
                    images=[other["id"]])
        later = f"/v1/orders/{stranger.buy(listing)['order_ids'][0]}"
        seller.api.delete(f"/v1/listings/{listing['id']}").expect(200, 204)
        assert stranger.api.get(f"{later}/items").expect(200)["data"][0]["description"] == "Reprint"

        buyer.api.post(f"{order}/request-return",
                       {"reason": "Torn", "photos": [cover["id"]]}).expect(404)
        asked = buyer.api.post(f"{order}/request-return",
                               {"reason": "Torn", "photos": [returned["id"]]}).expect(200)
        seller.api.post(f"{order}/reject-return", {"reason": "It was whole"}).expect(200)
        opened = buyer.api.post_with_key(f"{order}/disputes", {
            "reason": "counterfeit", "photos": [claimed["id"]]}).expect(201)
        dispute = f"/v1/disputes/{opened['id']}"
        wait_until(lambda: buyer.api.get(dispute).status == 200, "the dispute exists")
        buyer.api.post(f"{dispute}/evidence", {"photos": [added["id"]]}).expect(200)
        buyer.api.post(f"{dispute}/evidence", {}).expect(422)
        buyer.api.delete(f"/v1/rooms/{room['id']}/messages/{message['id']}").expect(200, 204)

        [item] = buyer.api.get(f"{order}/items").expect(200)["data"]
        assert (item["description"], item["condition"], item["fields"]) == (
            "First edition", "good", {"author": "Woolf"})
        evidence = [one["photos"][0] for one in seller.api.get_all(f"{dispute}/evidence")]
        photos = {item["pictures"][0]: cover, asked["return"]["photos"][0]: returned,
                  opened["photos"][0]: claimed,
                  **dict(zip(evidence, (sent, returned, added), strict=True))}

        def check_readers():
            for client, prefix in ((buyer.api, "/v1/"), (seller.api, "/v1/"),
                                   (support.api, "/v1/admin/"), (operator, "/admin/")):
                items = client.get(f"{order}/items".replace("/v1/", prefix)).expect(200)
                assert items["data"] == [item]
                for path, photo in photos.items():
                    assert read_file(client, path.replace("/v1/", prefix)) == photo["file"]
            for path in [f"{order}/items", *photos]:
                assert stranger.api.get(path).status == 404
                assert stranger.api.get(path.replace("/v1/", "/v1/admin/")).status in (403, 404)
                assert visitor.get(path).status == 401
            for photo in photos.values():
                wait_until(lambda url=photo["url"]: visitor.get(url).status == 404, "it is private")
                assert stranger.api.get(f"{photo['url']}/review").status == 404

        check_readers()
        for number in "0", "9", "x":
            assert buyer.api.get(f"{dispute}/photos/{number}").status == 404
            assert buyer.api.get(f"{order}/items/1/pictures/{number}").status == 404
        buyer.api.post(f"{dispute}/withdraw").expect(200)
        skip_days(clock, 100, buyer, seller, stranger, support)
        wait_until(lambda: visitor.get(unused["url"]).status == 404, "unused pictures are deleted")
        wait_until(lambda: history_of(operator, abandoned["id"]) is None, "retention has run")
        check_readers()

        wait_until(lambda: buyer.api.delete("/v1/me").status == 202, "the order is completed")
        wait_until_erased(market, buyer.id)
        assert [path for path in photos if seller.api.get(path).status == 200] == item["pictures"]
        assert seller.api.get(dispute).expect(200)["photos"] == []
        assert seller.api.get(order).expect(200)["return"]["photos"] == []


@pytest.fixture
def delivered(seller, buyer):
    return f"/v1/orders/{buyer.receive(seller.ship(buyer.buy(seller.sell(quantity=3), 3)))['id']}"


def test_a_return_that_a_dispute_orders_has_the_sellers_saved_address(market, seller, buyer):
    seller.api.put("/v1/me/addresses/home", ADDRESS).expect(201)
    order = seller.ship(buyer.buy(seller.sell()))
    dispute = buyer.open_dispute(order)["id"]
    wait_until(lambda: buyer.api.post(f"/v1/disputes/{dispute}/escalate").status == 200,
               "the dispute exists")
    market.operator().post_with_key(f"/admin/disputes/{dispute}/resolve",
                                    {"outcome": "return_then_refund", "final": True}).expect(200)
    back = wait_until(lambda: buyer.api.get(f"/v1/orders/{order['id']}").expect(200)["return"],
                      "the return is approved")
    assert (back["address"]["line1"], back["postage_paid_by"]) == ("Hauptstraße 1", "seller")


def test_a_part_of_a_return_is_approved_and_gets_its_address_later(seller, buyer, delivered):
    buyer.api.post(f"{delivered}/request-return", {"reason": "Too small"}).expect(200)
    part = {"lines": [{"line_id": "1", "quantity": 2}]}
    [line] = seller.api.post(f"{delivered}/approve-return", part).expect(200)["lines"]
    assert (line["return_quantity"], line["declined_quantity"]) == (2, 1)
    wrong = ADDRESS | {"postal_code": ""}
    seller.api.post(f"{delivered}/set-return-address", wrong).expect(422)
    seller.api.post(f"{delivered}/set-return-address", ADDRESS).expect(200)
    back = buyer.api.post(f"{delivered}/ship-return",
                          {"carrier": "UPS", "tracking_number": "1Z9"}).expect(200)["return"]
    assert back["address"]["city"] == "Berlin"
    assert back["tracking_url"] == "https://www.ups.com/track?tracknum=1Z9"


def test_orders_are_filtered_across_pages_and_counted(seller, buyer):
    listing = seller.sell(quantity=7)
    bought = [buyer.buy(listing) for _ in range(7)]
    shipped = [seller.ship(one)["id"] for one in bought[::2]]
    wait_until(lambda: len(seller.orders("seller")) == 7, "all sales are listed")

    def listed(query):
        return {one["id"] for one in seller.api.get_all(f"/v1/orders?role=seller&{query}", 2)}

    assert listed("status=shipped&status=closed") == set(shipped)
    assert listed("needs_action=true") == {one["order_ids"][0] for one in bought[1::2]}
    assert seller.api.get("/v1/orders?status=absent").status in (400, 422)
    assert seller.api.get("/v1/me/order-summary").expect(200) == {
        "buyer": {"orders": 0, "need_action": 0}, "seller": {"orders": 7, "need_action": 3}}
