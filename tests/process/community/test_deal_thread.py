"""One conversation for a deal, and notifications that say what happened in it."""

from harness.erasure import PROMPT_DELETION, wait_until_erased
from harness.parcels import Parcel
from harness.pictures import encode, photograph, upload
from harness.story import euros
from harness.visitors import mail_of_type
from harness.waiting import wait_until

OPTIONS = PROMPT_DELETION | {"cluster.partitions": 4}
HAS_SHIFTED_CLOCK = True


def make_offer(buyer, listing, amount=4000):
    path = f"/v1/listings/{listing['id']}/offers"
    return buyer.api.post_with_key(path, {"amount": euros(amount)}).expect(201)


def conversation_of(person, order):
    return person.api.post(f"/v1/orders/{order}/conversation").expect(200)


def deal_of(person, room):
    return person.api.get(f"/v1/rooms/{room['id']}/deal").expect(200)


def notices(person, kind):
    return [one for one in person.api.get_all("/v1/notifications") if one["type"] == kind]


def notice(person, kind):
    [one] = wait_until(lambda: notices(person, kind), f"{kind} is notified")
    return one


def test_question_offer_order_and_evidence_share_one_conversation(market):
    sam, bea, eve = market.seller("Sam"), market.person("Bea"), market.person("Eve")
    listing = sam.sell(quantity=2)
    for asker in eve, bea:
        path = f"/v1/listings/{listing['id']}/questions"
        question = asker.api.post_with_key(path, {"text": "Gears?"}).expect(201)
    offer = make_offer(bea, listing)
    [room] = wait_until(lambda: sam.api.get_all("/v1/rooms"), "the offer opens the room")
    assert (room["latest_offer_id"], room["last_seq"], room["unread"]) == (offer["id"], 0, 0)
    for status in 201, 200:
        opened = bea.api.post_with_key("/v1/rooms", {"listing_id": listing["id"]}).expect(status)
        assert opened["id"] == room["id"]
    made = notice(sam, "offer.made")
    assert made["link"] == f"/messages/{room['id']}"
    assert made["text"].startswith("Bea has made you an offer.")

    sam.send_message(room, "It has no scratch.")
    written = notice(bea, "room.unread")
    assert written["subject"] == "New message from Sam" and listing["title"] in written["text"]
    eve.buy(listing)
    bea.buy(sam.sell())
    checkout = bea.buy(listing)
    [order] = checkout["order_ids"]
    for person in sam, bea:
        deal = deal_of(person, room)
        assert (deal["offer_ids"], deal["order_ids"]) == ([offer["id"]], [order])
        assert [one["id"] for one in deal["questions"]] == [question["id"]]
        assert conversation_of(person, order)["id"] == room["id"]
        assert len(person.api.get_all("/v1/rooms")) == 1
        assert len(person.messages(room)) == 1
    eve.api.get(f"/v1/rooms/{room['id']}/deal").expect(404)
    eve.api.post(f"/v1/orders/{order}/conversation").expect(404)

    dispute = bea.open_dispute(sam.ship(checkout))
    path = f"/v1/disputes/{dispute['id']}/evidence"
    evidence = wait_until(lambda: bea.api.get(path).json.get("data"), "the dispute is open")
    assert [one["text"] for one in evidence] == ["It has no scratch."]


def test_a_purchase_opens_no_room_until_somebody_writes(market):
    sam, bea = market.seller(), market.person()
    listing = sam.sell()
    [order] = bea.buy(listing)["order_ids"]
    notice(sam, "order.placed")
    assert sam.api.get_all("/v1/rooms") == []
    room = conversation_of(sam, order)
    assert bea.open_room(listing)["id"] == room["id"]
    assert deal_of(bea, room)["order_ids"] == [order]

    # A client of an earlier release opens the order's own room, and the other side follows.
    own = bea.api.post_with_key("/v1/rooms", {"order_id": order}).expect(201)
    bea.send_message(own, "Hello")
    assert conversation_of(sam, order)["id"] == own["id"]
    assert deal_of(sam, own)["order_ids"] == [order]


def test_a_conversation_keeps_its_order_after_many_other_purchases(market):
    sam, bea = market.seller(), market.person()
    listing, other = sam.sell(), sam.sell(quantity=21)
    room = bea.open_room(listing)
    orders = bea.buy(listing)["order_ids"]
    for _ in range(21):
        bea.buy(other)
    assert deal_of(sam, room)["order_ids"] == orders


def test_sold_has_picture_pieces_earning_and_the_present_name_of_the_buyer(market):
    sam, bea = market.seller("Sam"), market.person("Bea")
    picture = upload(sam, encode(photograph()))["id"]
    bea.buy(sam.sell(title="Tent", quantity=2, images=[picture]), quantity=2)
    sold = notice(sam, "order.placed")
    assert (sold["subject"], sold["image"]) == ("Sold: Tent", picture)
    assert sold["text"].startswith("Bea paid €90.00. Items: 2 × Tent. You get €")
    assert "Bea" not in str(sold["data"])
    mail = mail_of_type(market, sam.email, "order.placed")
    assert sold["text"] in mail["text"] and f"/v1/media/{picture}" in mail["html"]
    bea.api.patch("/v1/me", {"display_name": "Beatrix"}).expect(200)
    assert notice(sam, "order.placed")["text"].startswith("Beatrix paid")


def test_a_notice_loses_the_name_of_an_erased_person(market):
    sam, bea = market.seller(), market.person("Beatrix")
    bea.send_message(bea.open_room(sam.sell()), "Hello")
    assert notice(sam, "room.unread")["subject"] == "New message from Beatrix"
    bea.api.delete("/v1/me").expect(202)
    wait_until_erased(market, bea.id)
    left = notice(sam, "room.unread")
    assert left["subject"] == "You have a new message" and "Beatrix" not in str(left)


def test_a_label_and_each_scan_notify_the_right_side_once(market):
    sam, bea = market.seller("Sam"), market.person("Bea")
    parcel = Parcel(sam, bea)
    assert "The parcel goes to Berlin, Germany." in notice(sam, "order.placed")["text"]
    parcel.request_label().wait_for("ready")
    assert "parcel for Bea" in notice(sam, "shipment.label_created")["text"]
    scans = f"/sandbox/shipments/{parcel.id}/scans"
    for kind, cause in ("ready_for_pickup", "shipment.at_pickup_point"), (
            "delivered", "order.delivered"):
        for _ in range(3):
            market.operator().post(scans, {"kind": kind}).expect(200)
        assert "from Sam" in notice(bea, cause)["text"]
    assert sorted(parcel.notices(bea)) == [
        "order.accepted", "order.delivered", "order.shipped", "shipment.at_pickup_point"]
    assert sorted(parcel.notices(sam)) == ["order.placed", "shipment.label_created"]


def test_an_offer_for_a_bundle_says_how_many_things_it_is_for(market):
    sam, bea = market.seller(), market.person()
    ids = [sam.sell(title=title)["id"] for title in ("Tent", "Lamp", "Stove")]
    bea.api.post_with_key("/v1/offers", {"listing_ids": ids, "amount": euros(9000)}).expect(201)
    made = notice(sam, "offer.made")
    assert made["subject"] == "€90.00 offered for “Tent + 2 more”"
    assert "whole bundle of 3 items" in made["text"]


def test_the_notices_of_a_return_name_only_the_returned_item(market):
    sam, bea = market.seller(), market.person()
    cart = bea.cart()
    for title in "Tent", "Lamp":
        bea.add_to_cart(cart, sam.sell(title=title))
    order = bea.receive(sam.ship(bea.pay(bea.check_out_cart(cart))))
    path = f"/v1/orders/{order['id']}"
    lamp = {"line_id": order["lines"][1]["id"], "quantity": 1}
    bea.api.post(f"{path}/request-return", {"reason": "Dark.", "lines": [lamp]}).expect(200)
    sam.api.post(f"{path}/approve-return").expect(200)
    sam.api.post(f"{path}/receive-return", {"restock": True}).expect(200)
    assert notice(sam, "order.placed")["subject"] == "Sold: Tent + 1 more"
    assert notice(sam, "order.return_requested")["subject"] == "Return requested: Lamp"
    assert notice(sam, "order.refund_requested")["subject"] == "Refund for “Lamp”"
    assert "for “Lamp”" in notice(bea, "refund.succeeded")["text"]


def test_a_decided_dispute_is_one_notice_with_its_outcome(market):
    sam, bea = market.seller(), market.person()
    order = sam.ship(bea.buy(sam.sell(title="Tent")))
    path = f"/v1/disputes/{bea.open_dispute(order)['id']}"
    notice(sam, "dispute.opened")
    sam.api.post(f"{path}/propose", {"outcome": "refund_partial", "amount": euros(500)}).expect(200)
    bea.api.post(f"{path}/accept-proposal", {"number": 1}).expect(200)
    # The refund follows the closing of the dispute, so a notice about that would be there.
    for person, refund in (sam, "order.refund_requested"), (bea, "refund.succeeded"):
        notice(person, refund)
        decided = notice(person, "dispute.resolved")
        assert decided["subject"] == "Partial refund: the dispute about “Tent” is resolved"
        assert decided["text"].endswith("The refund is €5.00.")
        assert notices(person, "dispute.closed") == []
