"""The picture of a chat message is public only while the message shows it."""

import itertools

import pytest

from harness.client import fresh_key
from harness.payouts import wait_for
from harness.pictures import encode, photograph, upload
from harness.waiting import wait_until

seeds = itertools.count(1)


@pytest.fixture
def moderator(market):
    return market.staff("moderator")


class Message:
    """A buyer's chat message with a new picture."""

    def __init__(self, seller, buyer, text="Is this yours?"):
        self.seller, self.buyer, self.room = seller, buyer, buyer.open_room(seller.sell())
        self.picture = upload(buyer, encode(photograph(next(seeds), size=(160, 160))))
        body = {"client_msg_id": fresh_key(), "text": text, "image": self.picture["id"]}
        self.sent = buyer.api.post(f"/v1/rooms/{self.room['id']}/messages", body).expect(201)

    def open_case(self, moderator):
        target = {"target_id": self.room["id"], "item": self.sent["seq"]}
        self.seller.api.post("/v1/reports", target | {"reason": "fraud"}).expect(204)
        path = f"/v1/admin/cases?author_id={self.buyer.id}"
        return wait_until(lambda: moderator.api.get_all(path), "the case is listed")[0]["id"]

    def wait_for_picture(self, status):
        wait_for(lambda: self.buyer.market.visitor().get(self.picture["url"]).status, status)

    def wait_until_hidden(self):
        wait_for(lambda: self.seller.messages(self.room)[0]["case_id"] is not None, True)

    def wait_for_counts(self, uses, hidden_uses):
        def counts():
            path = f"/admin/entities/{self.picture['id']}"
            state = self.buyer.market.operator().get(path).json["state"]
            return state["uses"], state["hidden_uses"]

        wait_for(counts, (uses, hidden_uses))


def decide(moderator, case, decision):
    moderator.api.post(f"/v1/admin/cases/{case}/claim").expect(200)
    body = {"decision": decision, "policy_ref": "fraud"}
    moderator.api.post_with_key(f"/v1/admin/cases/{case}/decide", body).expect(200)


def test_a_removal_takes_the_picture_until_an_appeal_succeeds(market, seller, buyer, moderator):
    message = Message(seller, buyer)
    message.wait_for_picture(200)
    decide(moderator, case := message.open_case(moderator), "remove")
    message.wait_for_picture(404)
    seller.api.get(message.picture["url"]).expect(404)
    assert moderator.api.get(message.picture["url"] + "/review").status == 200
    buyer.api.post_with_key(f"/v1/cases/{case}/appeal", {"text": "It is my own."}).expect(200)
    decide(market.staff("moderator"), case, "approve")
    message.wait_for_picture(200)


@pytest.mark.parametrize(("decision", "status"), [("approve", 200), ("reject", 404)])
def test_the_picture_of_a_held_message_waits_with_it(market, seller, buyer, decision, status):
    administrator, word = market.staff("administrator"), f"ivory{decision}"
    rule = {
        "name": word,
        "type": "words",
        "applies_to": ["message"],
        "action": "hold",
        "values": [word],
    }
    administrator.api.post_with_key("/v1/admin/rules", rule).expect(201)
    message = Message(seller, buyer, f"It is {word}.")
    message.wait_for_picture(404)
    case = message.sent["case_id"]
    wait_for(lambda: administrator.api.get(f"/v1/admin/cases/{case}").status, 200)
    decide(administrator, case, decision)
    wait_for(lambda: seller.messages(message.room)[0]["version"] > message.sent["version"], True)
    message.wait_for_counts(1, 0 if status == 200 else 1)
    message.wait_for_picture(status)


@pytest.mark.parametrize("is_deleted", [False, True])
def test_a_listing_keeps_the_picture_of_a_removed_message(market, seller, moderator, is_deleted):
    buyer = market.seller("Bea")
    message = Message(seller, buyer)
    buyer.sell(images=[message.picture["id"]])
    case = message.open_case(moderator)
    if is_deleted:
        path = f"/v1/rooms/{message.room['id']}/messages/{message.sent['id']}"
        buyer.api.delete(path).expect(200)
    decide(moderator, case, "remove")
    message.wait_until_hidden()
    message.wait_for_counts(*((1, 0) if is_deleted else (2, 1)))
    message.wait_for_picture(200)


def suspend(moderator, person, reason="fraud"):
    path = f"/v1/admin/users/{person.id}/suspend"
    moderator.api.post_with_key(path, {"reason": reason}).expect(200)


def reinstate(moderator, person):
    moderator.api.post(f"/v1/admin/users/{person.id}/reinstate").expect(200)


def test_fraud_takes_the_picture_until_its_sender_is_reinstated(seller, buyer, moderator):
    message = Message(seller, buyer)
    message.wait_for_picture(200)
    suspend(moderator, buyer)
    message.wait_for_picture(404)
    assert moderator.api.get(message.picture["url"] + "/review").status == 200
    reinstate(moderator, buyer)
    message.wait_for_picture(200)
    message.wait_for_counts(1, 0)


def test_a_picture_removed_during_a_suspension_outlasts_it(market, seller, buyer, moderator):
    removed, kept = Message(seller, buyer), Message(seller, buyer)
    case = removed.open_case(moderator)
    suspend(moderator, buyer)
    for message in (removed, kept):
        message.wait_for_picture(404)
    decide(moderator, case, "remove")
    wait_for(lambda: seller.messages(removed.room)[0]["version"] > removed.sent["version"], True)
    reinstate(moderator, buyer)
    wait_for(lambda: seller.get_room(removed.room)["partner_is_fraud"], False)
    kept.wait_for_picture(200)
    removed.wait_for_counts(1, 1)
    buyer.api.post_with_key(f"/v1/cases/{case}/appeal", {"text": "It is my own."}).expect(200)
    decide(market.staff("moderator"), case, "approve")
    removed.wait_for_picture(200)
    removed.wait_for_counts(1, 0)
