"""Old and dead entries neither fill a person's lists nor escape a block."""

from harness.erasure import PROMPT_DELETION
from harness.imports import listings, run_import
from harness.payouts import wait_for
from harness.safeguards import lift
from harness.story import Market

OPTIONS = PROMPT_DELETION | {"cluster.partitions": 2}


def test_a_full_wishlist_drops_its_oldest_dead_wish(seller, buyer):
    def wish(listing):
        return buyer.api.put(
            f"/v1/me/wishlist/{listing['id']}", {}, headers={"Idempotency-Key": listing["id"]}
        )

    rows = "".join(f"Lamp {n},bikes,good,20,1\n" for n in range(503))
    run_import(seller, "title,category,condition,price,quantity\n" + rows, "?status=published")
    *wished, first, second, third = listings(seller)
    for one in wished:
        wish(one).expect(201)
    wish(first).expect_problem(422, "limit_exceeded")
    seller.change_status(wished[0], "pause")
    seller.api.delete(f"/v1/listings/{wished[120]['id']}").expect(200)
    seller.change_status(wished[499], "close")
    for new, dropped in (first, wished[120]), (second, wished[499]):
        wish(new).expect(201)
        ids = buyer.api.get("/v1/me/wishlist-ids").expect(200)["listing_ids"]
        assert len(ids) == 500 and new["id"] in ids and dropped["id"] not in ids
    wish(third).expect_problem(422, "limit_exceeded")


def delete_account(person, witness):
    person.api.delete("/v1/me").expect(202)
    wait_for(lambda: witness.api.get(f"/v1/users/{person.id}").status, 404)


def test_full_saved_searches_drop_a_deleted_seller(seller, buyer):
    path = "/v1/me/saved-searches"
    followed = buyer.api.post(path, {"seller_id": seller.id}).expect(201)
    for n in range(99):
        buyer.api.post(path, {"q": f"lamp {n}"}).expect(201)
    buyer.api.post(path, {"q": "vase"}).expect_problem(422, "limit_exceeded")
    delete_account(seller, buyer)
    buyer.api.post(path, {"q": "vase"}).expect(201)
    assert followed["id"] not in [one["id"] for one in buyer.api.get(path).expect(200)["data"]]


def test_full_blocks_drop_a_deleted_account(market, buyer):
    def block(person):
        return buyer.api.post("/v1/me/blocks", {"user_id": person.id})

    people = []
    for _ in range(501):
        people.append(market.person())
        people[-1].close()
    for one in people[:500]:
        block(one).expect(204)
    block(people[500]).expect_problem(422, "limit_exceeded")
    delete_account(people[70], buyer)
    block(people[500]).expect(204)
    blocked = {one["id"] for one in buyer.api.get("/v1/me/blocks").expect(200)["data"]}
    assert {one.id for one in people} - blocked == {people[70].id}


def test_a_conversation_behind_5000_newer_ones_is_blocked_and_searched(start_node):
    node = start_node({"cluster.partitions": 2})
    market = Market(node.http, node.admin)
    lift(node, "contacts_per_day")
    seller, early = market.seller(), market.person("Eve")
    rows = "".join(f"Lamp {n},bikes,good,20,1\n" for n in range(100))
    run_import(seller, "title,category,condition,price,quantity\n" + rows, "?status=published")
    lamps = listings(seller)
    room = early.open_room(lamps[0])
    early.send_message(room, "Is the zeppelin lamp still there?")
    for _ in range(50):
        later = market.person()
        for one in lamps:
            later.open_room(one)
    wait_for(lambda: len(seller.api.get_all(f"/v1/rooms?listing_id={lamps[0]['id']}")), 50)

    assert [one["room_id"] for one in seller.api.get_all("/v1/messages?q=zeppelin")] == [room["id"]]
    seller.api.post("/v1/me/blocks", {"user_id": early.id}).expect(204)
    early.api.post(
        f"/v1/rooms/{room['id']}/messages", {"client_msg_id": "2", "text": "Hello?"}
    ).expect_problem(403, "user_blocked")
    seller.api.delete(f"/v1/me/blocks/{early.id}").expect(204)
    early.send_message(room, "Thank you.")
