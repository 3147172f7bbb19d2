"""Scams and spam (docs/market/strangers.md)."""

import uuid

import pytest

from harness.books import verify
from harness.codes import confirm
from harness.node import Node
from harness.payouts import wait_for
from harness.pictures import encode, photograph, upload
from harness.safeguards import lift, set_safeguards
from harness.story import euros

LINK = "Your item is sold. Confirm at resalehub-payout.top/confirm"
ADVERT = "Hello {}, I sell the finest watches at half of their price in my profile. Offer {}"


@pytest.fixture(scope="module")
def node(clock):
    with Node(clock.TRUSTED | {"cluster.partitions": 4}, clock=clock) as running:
        yield running
        verify(running.admin)


@pytest.fixture(autouse=True)
def default_safeguards(node):
    set_safeguards(node, spam_holds=True, contacts_per_day=30)


@pytest.fixture
def moderator(market):
    return market.staff("moderator")


def coat(seller, **fields):
    return seller.sell(title=f"Coat {uuid.uuid4().hex[:8]}", **fields)


def approach(market, buyer, text, **fields):
    """Writes to a new seller. Returns the seller, the room and the message."""
    seller = market.seller()
    room = buyer.open_room(coat(seller, **fields))
    return seller, room, buyer.send_message(room, text)


def queue(moderator, author):
    return moderator.api.get_all(f"/v1/admin/cases?author_id={author.id}")


def claim(moderator, author, copies):
    wait_for(lambda: [one["copies"] for one in queue(moderator, author)], [copies])
    path = f"/v1/admin/cases/{queue(moderator, author)[0]['id']}"
    moderator.api.post(f"{path}/claim").expect(200)
    return path


def decide(moderator, path, decision):
    return moderator.api.post_with_key(f"{path}/decide",
                                       {"decision": decision, "policy_ref": "fraud"})


def texts(person, room):
    return [one["text"] for one in person.messages(room)]


def test_held_links_are_released_by_one_decision_that_has_seen_them_all(market, buyer, moderator):
    first = approach(market, buyer, LINK)
    assert texts(*first[:2]) == [""]
    path = claim(moderator, buyer, 1)
    second = approach(market, buyer, LINK)
    wait_for(lambda: moderator.api.get(path).json["copies"], 2)
    decide(moderator, path, "approve").expect_problem(409, "lease_lost")
    wait_for(lambda: [one["evidence"]["text"] for one in moderator.api.get_all(f"{path}/copies")],
             [LINK] * 2)
    decide(moderator, claim(moderator, buyer, 2), "approve").expect(200)
    for seller, room, _ in first, second:
        wait_for(lambda seller=seller, room=room: texts(seller, room), [LINK])
        assert "link" in seller.messages(room)[0]["warnings"]
    wait_for(lambda: queue(moderator, buyer), [])
    buyer.api.get(path.replace("/admin", "")).expect(404)
    total = market.staff("administrator").api.get("/v1/admin/overview").json["current"]["total"]
    assert total["held"] >= total["held_released"] >= 2


def test_a_copy_that_is_decided_alone_leaves_the_common_case(market, buyer, moderator):
    path = f"/v1/admin/cases/{approach(market, buyer, LINK)[2]['case_id']}"
    claim(moderator, buyer, 1)
    moderator.api.post(f"{path}/claim").expect(200)
    decide(moderator, path, "reject").expect(200)
    wait_for(lambda: queue(moderator, buyer), [])


def test_fraud_hides_the_delivered_messages_until_the_account_is_reinstated(
        market, buyer, moderator):
    sent = [approach(market, buyer, ADVERT.format(name, n))
            for n, name in enumerate(["Ann", "Bob", "Cy", "Di"])]
    buyer.open_room(coat(sent[0][0]))
    assert [bool(message["case_id"]) for *_, message in sent] == [False, False, True, True]
    decide(moderator, claim(moderator, buyer, 2), "suspend").expect(200)
    seller, room, message = sent[0]
    wait_for(lambda: seller.get_room(room)["partner_is_fraud"], True)
    assert texts(seller, room) == [seller.get_room(room)["last_message"]["text"]] == [""]
    assert seller.api.get_all("/v1/messages?q=watches") == []
    with seller.live() as live:
        live.subscribe(room, after_seq=0)
        assert "watches" not in str(live.receive_chat())
    wait_for(lambda: [one["type"] for one in seller.api.get_all("/v1/notifications")].count(
        "room.fraud_warning"), 1)
    wait_for(lambda: [one["target"]["content_status"] for one in buyer.api.get_all("/v1/cases")],
             ["rejected"] * 2)
    market.staff("administrator").api.post(f"/v1/admin/users/{buyer.id}/reinstate").expect(200)
    wait_for(lambda: texts(seller, room), [message["text"]])


def restrict(moderator, person, reason, measure="suspend"):
    moderator.api.post(f"/v1/admin/users/{person.id}/{measure}", {"reason": reason}).expect(200)


def test_fraud_hides_public_questions_until_the_account_is_reinstated(market, seller, moderator):
    listing = coat(seller)
    path = f"/v1/listings/{listing['id']}/questions"
    rude, scammer = market.person(), market.person()
    room = scammer.open_room(listing)
    for person, text in (rude, "Is it warm?"), (scammer, "Is it new?"):
        person.api.post_with_key(path, {"text": text}).expect(201)
    restrict(moderator, rude, "abuse")
    restrict(moderator, scammer, "fraud")

    def asked(api, limit):
        return [one["text"] for one in api.get(f"{path}?limit={limit}").expect(200)["data"]]

    assert asked(market.visitor(), 1) == asked(seller.api, 2) == ["Is it warm?"]
    assert seller.api.get(f"/v1/rooms/{room['id']}/deal").expect(200)["questions"] == []
    assert asked(scammer.api, 2) == ["Is it new?", "Is it warm?"]
    market.staff("administrator").api.post(f"/v1/admin/users/{scammer.id}/reinstate").expect(200)
    assert asked(market.visitor(), 2) == ["Is it new?", "Is it warm?"]


@pytest.mark.parametrize(("measure", "status"), [("suspend", "paid"), ("ban", "cancelled")])
def test_fraud_warns_the_partners_of_open_orders(market, moderator, measure, status):
    scammer, seller, buyer = market.seller(), market.seller(), market.person()
    scammer.buy(coat(seller))
    buyer.buy(coat(scammer))
    wait_for(lambda: len(seller.orders("seller")) + len(scammer.orders("seller")), 2)
    restrict(moderator, scammer, "fraud", measure)
    for partner in seller, buyer:
        wait_for(lambda api=partner.api: [
            one["type"] for one in api.get_all("/v1/notifications")].count("room.fraud_warning"), 1)
    wait_for(lambda: [one["status"] for one in buyer.orders()], [status])


def test_other_words_an_edit_a_reply_or_a_question_do_not_get_past_the_count(market, buyer):
    approach(market, buyer, "What is your e-mail address?")
    approach(market, buyer, "Please send me your phone number")
    seller, room, greeting = approach(market, buyer, "Hello")
    script = {"text": "Give me your email so that I can pay"}
    buyer.api.patch(f"/v1/rooms/{room['id']}/messages/{greeting['id']}", script).expect_problem(
        422, "content_blocked")
    seller.send_message(room, "Hello!")
    with buyer.live() as live:
        ack = live.request("chat.send", script | {"client_msg_id": "1"}, f"room:{room['id']}")
        assert ack["data"]["status"] == "held"
    path = f"/v1/listings/{room['context']['listing_id']}/questions"
    assert buyer.api.post_with_key(path, script).expect(201)["warnings"] == ["contact_request"]
    assert seller.api.get_all(path) == []


def test_honest_repeats_are_delivered(market, buyer, seller):
    pickup = [{"method": "pickup", "price": euros(0)}]
    for _ in range(4):
        question = approach(market, buyer, "Hi! Is it warm? I could pick it up tomorrow evening.")
        number = approach(market, buyer, "I can come today, call me: 0171 2345678",
                          shipping_options=pickup)
        room = market.person().open_room(coat(seller))
        reply = seller.send_message(room, "Thank you for asking, I send all parcels on Friday.")
        assert [one["case_id"] for one in (question[2], number[2], reply)] == [None] * 3
        assert "contact_data" in number[2]["warnings"]


def test_rooms_offers_and_questions_share_one_limit(node, buyer, seller):
    set_safeguards(node, contacts_per_day=3)
    ways = [lambda id: ("/v1/rooms", {"listing_id": id}),
            lambda id: (f"/v1/listings/{id}/offers", {"amount": euros(4000)}),
            lambda id: (f"/v1/listings/{id}/questions", {"text": "Is it warm?"})]
    *known, further = [coat(seller)["id"] for _ in range(4)]
    for way, listing in zip(ways, known, strict=True):
        buyer.api.post_with_key(*way(listing)).expect(201)
    for way in ways:
        refused = buyer.api.post_with_key(*way(further))
        refused.expect_problem(429, "rate_limited")
        assert 86_000 < int(refused.field("Retry-After")) <= 86_400
        buyer.api.post_with_key(*way(known[0])).expect(200, 201)


def test_a_repeated_text_photo_or_title_waits(seller, moderator):
    photo = upload(seller, encode(photograph()))["id"]
    for public, sell in [(2, lambda n: seller.sell(title="Lamp" + "!" * n, description="Bright")),
                         (2, lambda n: coat(seller, images=[photo])),
                         (20, lambda n: seller.sell(title="Shirt", description=f"Size {n}"))]:
        assert [sell(n)["status"] for n in range(public + 1)] == (
            ["published"] * public + ["pending_review"])
    assert seller.edit(coat(seller, description="Bright"), title="Lamp")["title"] != "Lamp"
    claim(moderator, seller, 4)


def test_a_newcomers_link_cannot_reach_a_mail_through_an_order(buyer, seller):
    listing = coat(seller)
    address = {"name": "Ada", "line1": "Hauptstr.5", "postal_code": "10115", "country": "DE"}
    buyer.api.put("/v1/me/addresses/home", address | {"city": "St.Ingbert"}).expect(201)
    body = {"listing_id": listing["id"], "quantity": 1, "address": address | {"city": LINK}}
    buyer.api.post_with_key("/v1/checkouts", body).expect_problem(422, "content_blocked")
    path = f"/v1/orders/{buyer.buy(listing)['order_ids'][0]}/ship"
    seller.api.post(path, {"carrier": "Pay at toll.top"}).expect_problem(422, "content_blocked")


def test_only_staff_may_be_named_like_the_market(buyer, moderator):
    name = {"display_name": "Resale Hub Support"}
    buyer.api.patch("/v1/me", name).expect_problem(422, "name_reserved")
    moderator.api.patch("/v1/me", name).expect(200)
    assert buyer.api.get(f"/v1/users/{moderator.id}").json["is_staff"]


def test_without_spam_holds_a_link_arrives_with_a_warning_and_a_case(
        node, market, buyer, moderator):
    lift(node, "spam_holds")
    seller, room, message = approach(market, buyer, LINK)
    assert texts(seller, room) == [LINK] and "link" in message["warnings"]
    decide(moderator, claim(moderator, buyer, 1), "reject").expect(200)
    wait_for(lambda: texts(seller, room), [""])


def test_two_marks_and_a_day_end_the_time_as_a_newcomer(clock, market, buyer, seller, moderator):
    rule = {"name": "Wool", "type": "words", "values": ["wool"], "applies_to": ["message"],
            "action": "hold", "newcomers_only": True}
    moderator.api.post_with_key("/v1/admin/rules", rule).expect(201)
    assert approach(market, buyer, "Wool?")[2]["case_id"]
    confirm(buyer, "verify_email")
    buyer.complete(buyer.receive(seller.ship(buyer.buy(coat(seller)))))
    people = buyer, seller, market.person()

    def newcomers():
        return [market.visitor().get(f"/v1/users/{one.id}").json["is_newcomer"] for one in people]

    assert newcomers() == [True, True, True]
    clock.advance(86_400)
    wait_for(newcomers, [False, True, True])
    clock.advance(6 * 86_400)
    wait_for(newcomers, [False, False, True])
    buyer.use_session(buyer.log_in()[0])
    assert not approach(market, buyer, "Wool, as at example.com/coat?")[2]["case_id"]
