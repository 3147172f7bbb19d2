"""One short story for each resource of the API, to check that its routes work together.

The rules themselves are tested faster in tests/actors and tests/gateway, a complete purchase in
test_story.py.
"""

from harness.story import bicycle, euros


def test_a_listing_from_draft_to_restocked(market, seller, buyer):
    created = seller.api.post_with_key("/v1/listings", bicycle(quantity=1))
    listing = created.expect(201)
    path = f"/v1/listings/{listing['id']}"
    assert created.etag == f'"v{listing["version"]}"'
    market.visitor().get(path).expect_problem(404, "not_found")

    edited = seller.api.patch(path, {"price": euros(4000)}, if_match=created.etag)
    assert edited.expect(200)["price"] == euros(4000) and edited.etag != created.etag
    conflict = seller.api.patch(path, {"title": "Too late"}, if_match=created.etag)
    assert (
        conflict.expect_problem(412, "version_conflict")["meta"]["version"]
        == edited.json["version"]
    )

    published = seller.publish(listing)
    seen = market.visitor().get(path)
    assert seen.expect(200)["status"] == "published"
    again = market.visitor().get(path, headers={"If-None-Match": seen.etag})
    assert again.expect(200) == seen.json  # the fees may have changed, which its version hides

    seller.change_status(published, "pause")
    buyer.api.post_with_key(
        "/v1/checkouts", {"listing_id": listing["id"], "quantity": 1}
    ).expect_problem(404, "not_found")
    seller.change_status(published, "resume")
    buyer.buy(listing)
    assert seller.get_listing(listing)["status"] == "sold_out"
    assert seller.adjust_stock(listing, 1)["status"] == "published"

    seller.api.delete(path).expect(200)
    market.visitor().get(path).expect_problem(404, "not_found")


def test_a_cart_follows_its_listings(seller, buyer):
    bike, lamp = seller.sell(quantity=9, price=euros(1000)), seller.sell(title="Lamp", quantity=9)
    cart = buyer.add_to_cart(buyer.add_to_cart(buyer.cart(), bike, 2), lamp)
    path = f"/v1/carts/{cart['id']}"
    first, second = (line["id"] for line in cart["lines"])

    seller.edit(bike, price=euros(1200))
    [problem] = buyer.get_cart(cart)["problems"]
    assert (problem["code"], problem["line_id"]) == ("price_changed", first)

    changed = buyer.api.patch(f"{path}/items/{first}", {"quantity": 3})
    assert changed.expect(200)["lines"][0]["unit_price"] == euros(1200)
    removed = buyer.api.delete(f"{path}/items/{second}")
    assert removed.expect(200)["totals"]["items"] == euros(3600)
    seen = buyer.api.get(path)
    assert (seen.json, seen.etag) == (removed.json, removed.etag)


def test_a_chat_room_outlives_its_listing(market, seller, buyer):
    listing = seller.sell()
    room = buyer.open_room(listing)
    assert buyer.send_message(room, "Still there?")["seq"] == 1
    assert seller.get_room(room)["unread"] == 1

    seller.api.delete(f"/v1/listings/{listing['id']}").expect(200)
    assert seller.send_message(room, "No, sold.")["seq"] == 2
    assert buyer.open_room(listing)["id"] == room["id"]
    assert [one["text"] for one in buyer.messages(room)] == ["Still there?", "No, sold."]
    market.person("Eve").api.get(f"/v1/rooms/{room['id']}").expect_problem(404, "not_found")
