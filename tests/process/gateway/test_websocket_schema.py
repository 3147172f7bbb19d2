"""The AsyncAPI document describes the WebSocket. harness/live.py checks the frames of all tests
against it; these tests cause every type of message, and show that the check finds mistakes."""

import copy
import json
import re
import time

import pytest

from harness import asyncapi, payouts
from harness.client_tools import run_client_tool
from harness.live import Live
from harness.node import ROOT
from harness.parcels import Parcel
from harness.receiver import Receiver
from harness.story import Market, euros
from harness.waiting import TIMEOUT_FACTOR

OPTIONS = {"providers.allow_private_addresses": True}
PARSE = """
import { readFileSync } from 'node:fs';
import { Parser } from '@asyncapi/parser';
const { document, diagnostics } = await new Parser().parse(readFileSync(process.argv[1], 'utf8'));
const counts = document?.operations().all().map((one) => [one.id(), one.messages().length]);
console.log(JSON.stringify({ diagnostics, counts: Object.fromEntries(counts ?? []) }));
"""
WARNING = 1  # the severity of a diagnostic; an error has 0, and hints have more


@pytest.fixture(scope="module")
def checker(node):
    return asyncapi.MessageChecker(asyncapi.read_document(node.http))


def declared(checker, sender):
    return {one["name"] for key, one in checker.document["channels"]["live"]["messages"].items()
            if key.startswith(sender)}


class RecordingLive(Live):
    """Keeps the messages that it has sent, and the types of those that it has received."""

    def __init__(self, person):
        super().__init__(person.market.http, person.ticket(), seconds=60)
        self.outgoing, self.types = [], set()
        self.deadline = time.monotonic() + 300 * TIMEOUT_FACTOR

    def send_text(self, text):
        self.outgoing.append(json.loads(text))
        super().send_text(text)

    def receive_frame(self):
        """The node's pings would keep a wait for a missing message from timing out."""
        assert time.monotonic() < self.deadline, f"only these types have come: {self.types}"
        return super().receive_frame()

    def checked(self, message):
        self.types.add(message["type"])
        return super().checked(message)

    def wait_for(self, *types):
        while not self.types.issuperset(types):
            self.receive_new()


def use_every_chat_message(live, partner, room):
    channel = f"room:{room['id']}"
    live.subscribe(room)
    posted = live.request("chat.send", {"client_msg_id": "1", "text": "Hello"}, channel)["data"]
    target = {"message_id": posted["message_id"]}
    for kind, data in (("chat.edit", target | {"text": "Hi"}), ("chat.delete", target),
                       ("chat.read", {"seq": partner.send_message(room, "Yes?")["seq"]})):
        assert live.request(kind, data, channel)["type"] == "ack"
    live.send("chat.typing", {"on": True}, channel)
    live.send("presence.set", {"state": "away"}, channel)
    live.wait_for("chat.message", "chat.edited", "chat.deleted", "chat.read", "chat.typing",
                  "presence.changed")
    assert live.request("unsubscribe", {}, channel)["type"] == "unsubscribed"
    assert live.request("unsubscribe", {}, channel)["type"] == "error"


def test_every_declared_message_occurs_and_conforms(start_node, checker):
    node = start_node({"cluster.partitions": 4})
    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person("Bea")
    selling, buying = RecordingLive(seller), RecordingLive(buyer)
    listing, cart = seller.sell(), buyer.cart()
    for live in selling, buying:
        live.hello()
        live.request("resume", {"channels": {"user": 0, "events": 0}})
    assert Live.checker or Live.make_checker

    use_every_chat_message(buying, seller, buyer.open_room(listing))
    for channel in f"listing:{listing['id']}", f"cart:{cart['id']}":
        assert buying.request("subscribe", {}, channel)["data"]["snapshot"]
    seller.edit(listing, price=euros(5000))
    buyer.add_to_cart(cart, listing)
    archived = buyer.open_room(seller.sell())  # otherwise unread counts can wait for 30 seconds
    seller.api.post(f"/v1/rooms/{archived['id']}/archive").expect(200)
    buyer.send_message(archived, "This one stays unread.")
    buyer.api.post_with_key(f"/v1/listings/{listing['id']}/offers",
                            {"amount": euros(4500)}).expect(201)
    payouts.onboard(seller)
    payouts.earn(seller, buyer)
    payouts.pay_out(seller)
    parcel = Parcel(seller, buyer)
    assert buying.request("subscribe", {}, f"order:{parcel.order_id}")["data"]["snapshot"]
    parcel.request_label().scan("delivered")
    parcel.wait_for_order("delivered")
    buyer.open_dispute({"id": parcel.order_id})
    selling.wait_for("notification.new")
    seller.api.put("/v1/notifications/read", {"up_to": 1}).expect(200)
    selling.wait_for("notification.read", "payout.updated", "payout_account.updated")
    buying.wait_for("listing.updated", "cart.updated", "offer.updated", "payment.updated",
                    "shipment.updated", "dispute.updated", "event")
    selling.wait_for("unread.updated")
    buying.request("ping")
    node.terminate()
    for live in selling, buying:
        assert live.close_code(60) == 1012
        live.disconnect()
    assert node.wait() == 0

    assert selling.types | buying.types == declared(checker, "server")
    assert {one["type"] for one in buying.outgoing} == declared(checker, "client")
    for message in buying.outgoing:
        checker.check_frame("client", message)


def test_a_webhook_conforms(seller, checker):
    with Receiver() as receiver:
        endpoint = {"url": receiver.url(), "types": ["listing.published"]}
        seller.api.post_with_key("/v1/webhook-endpoints", endpoint).expect(201)
        seller.sell()
        checker.check("webhooks", "listing.published", receiver.wait_for(1).event)


def test_the_check_refuses_what_the_document_does_not_declare(seller, checker):
    listing = seller.sell()
    with seller.live() as live:
        subscribed = live.request("subscribe", {}, f"listing:{listing['id']}")
        live.request("subscribe", {"after_seq": 0}, "events")
        event = live.receive()
    mistakes = [(subscribed, "", "extra", 1), (subscribed, "", "type", "listing.eaten"),
                (subscribed, "", "ch", 7), (subscribed, "data", "head_seq", "1"),
                (subscribed, "data snapshot", "extra", 1),
                (subscribed, "data snapshot", "status", "eaten"),
                (event, "data", "type", "listing.eaten"), (event, "data data", "extra", 1)]
    for message, path, name, value in mistakes:
        part = wrong = copy.deepcopy(message)
        for step in path.split():
            part = part[step]
        part[name] = value
        with pytest.raises(AssertionError, match=asyncapi.PATH):
            live.checked(wrong)


def test_the_official_parser_accepts_the_document(checker, tmp_path):
    file = tmp_path / "asyncapi.json"
    file.write_text(json.dumps(checker.document))
    parsed = json.loads(run_client_tool("node", "--input-type=module", "--eval", PARSE, file))
    assert [one for one in parsed["diagnostics"] if one["severity"] <= WARNING] == []
    events = len(checker.document["channels"]["events"]["messages"])
    assert parsed["counts"] == {
        "send_events": events, "send_event_log": events, "send_webhooks": events,
        "receive_live_messages": len(declared(checker, "client")),
        "send_live_messages": len(declared(checker, "server"))}


def test_the_messages_of_the_manual_work_as_printed(seller, buyer, checker):
    room = buyer.open_room(seller.sell())
    page = (ROOT / "docs" / "api" / "live-messages.md").read_text()
    answers = []
    for block in re.findall(r"```json\n(.*?)```", page, re.S):
        with buyer.connect() as live:
            for line in block.replace("<id>", room["id"]).splitlines():
                checker.check_frame("client", json.loads(line))
                live.send_text(line)
                answers.append(live.reply(json.loads(line)["id"])["type"])
            live.request("ping")
            assert "error" not in [one["type"] for one in live.pending]
    assert answers == ["welcome", "subscribed", "subscribed", "ack", "ack", "welcome", "subscribed"]
