"""The live channel delivers each chat message once and in order, also after interruptions."""

import threading

import pytest

from harness.client import fresh_key
from harness.live import ConnectionClosed


@pytest.fixture
def room(seller, buyer):
    return buyer.open_room(seller.sell())


def sequences(live, count):
    return [live.receive_chat()["seq"] for _ in range(count)]


def test_a_new_subscriber_gets_past_and_new_messages(seller, buyer, room):
    for number in range(1, 6):
        buyer.send_message(room, f"Message {number}")
    live = seller.live()
    assert live.subscribe(room, after_seq=2)["head_seq"] == 5
    assert sequences(live, 3) == [3, 4, 5]
    sent = [buyer.send_message(room, "live"), seller.send_message(room, "also mine")]
    assert [live.receive_chat() for _ in range(2)] == sent
    live.close()


def test_a_subscription_without_a_position_gets_only_new_messages(buyer, seller, room):
    buyer.send_message(room, "before")
    live = seller.live()
    live.subscribe(room)
    buyer.send_message(room, "after")
    assert live.receive_chat()["text"] == "after"
    live.close()


def test_no_message_is_missed_or_repeated_during_writes(buyer, seller, room):
    """Many subscriptions start while messages are being written."""
    last = 120

    def write():
        for number in range(last):
            buyer.send_message(room, f"Message {number}")

    writing = threading.Thread(target=write)
    writing.start()
    subscribers = []
    while writing.is_alive() and len(subscribers) < 20:
        live = seller.live()
        after = seller.get_room(room)["last_seq"] // 2
        live.subscribe(room, after_seq=after)
        subscribers.append((live, after))
    writing.join()
    assert len(subscribers) >= 3
    for live, after in subscribers:
        assert sequences(live, last - after) == list(range(after + 1, last + 1))
        live.disconnect()


def resumed(live, room, seen):
    """Resumes a room after message `seen` and returns the sequence numbers of the messages
    received."""
    reference = live.send("resume", {"channels": {f"room:{room['id']}": seen}})
    received = []
    while True:
        message = live.receive()
        if message["type"] == "chat.message":
            received.append(message["seq"])
        if message["type"] == "resumed":
            assert (message["ref"], message["ch"]) == (reference, f"room:{room['id']}")
            return received


def test_a_lost_connection_can_be_resumed(buyer, seller, room):
    live = seller.live()
    live.subscribe(room, after_seq=0)
    for number in range(1, 10, 3):
        buyer.send_message(room, "received")
        assert live.receive_chat()["seq"] == number
        live.disconnect()
        buyer.send_message(room, "missed")
        buyer.send_message(room, "missed")
        live = seller.live()
        assert resumed(live, room, seen=number) == [number + 1, number + 2]
    assert live.request("ping")["type"] == "pong" and live.pending == []
    live.close()


def test_the_hello_message_may_contain_resume_positions(buyer, seller, room):
    buyer.send_message(room, "missed")
    live = seller.connect()
    assert live.request("hello", {"last": {f"room:{room['id']}": 0}})["type"] == "welcome"
    kinds = [live.receive() for _ in range(3)]
    assert [one["seq"] for one in kinds if one["type"] == "chat.message"] == [1]
    assert kinds[-1]["type"] == "resumed"
    live.close()


@pytest.mark.parametrize("way", ["resume", "hello", "subscribe"])
def test_a_channel_that_cannot_be_replayed_answers_a_resume_with_a_gap(buyer, seller, room, way):
    listing = seller.sell()
    order = seller.ship(buyer.buy(listing))
    stored = [f"room:{room['id']}", "events"]
    others = ["user", f"order:{order['id']}", f"listing:{listing['id']}",
              f"cart:{buyer.cart()['id']}"]
    positions = dict.fromkeys(stored + others, 0)
    with buyer.connect() as live:
        live.send("hello", {"last": positions} if way == "hello" else {})
        if way == "resume":
            live.send("resume", {"channels": positions})
        if way == "subscribe":
            for channel in positions:
                live.send("subscribe", {"after_seq": 0}, channel)
        live.request("ping")
    end = [] if way == "subscribe" else ["resumed"]
    for channel in positions:
        answers = [one["type"] for one in live.pending if one.get("ch") == channel
                   and one["type"] in ("subscribed", "gap", "resumed", "error")]
        assert answers == ["subscribed", *(["gap"] if channel in others else []), *end], channel
    gaps = [one["data"] for one in live.pending if one["type"] == "gap"]
    assert gaps == [{"from": None, "to": None, "fetch_url": None}] * len(others)


def test_a_first_subscription_has_no_gap(buyer, seller):
    with buyer.live() as live:
        for channel in "user", f"listing:{seller.sell()['id']}":
            assert live.request("subscribe", {}, channel)["type"] == "subscribed"
        live.request("ping")
    assert "gap" not in [one["type"] for one in live.pending]


def test_a_client_with_a_long_gap_gets_the_url_of_the_rest(buyer, seller, room):
    """More messages than fit into the connection's queue must be fetched over HTTP."""
    for _ in range(160):
        buyer.send_message(room, "x" * 4_000)
    live = seller.live()
    live.send("subscribe", {"after_seq": 0}, f"room:{room['id']}")
    assert live.receive()["type"] == "subscribed"
    gap = live.receive()
    assert gap["type"] == "gap" and gap["data"]["from"] == 1, gap
    to = gap["data"]["to"]
    assert sequences(live, 160 - to) == list(range(to + 1, 161))
    fetched = seller.api.get(gap["data"]["fetch_url"]).expect(200)["data"]
    assert [one["seq"] for one in fetched] == list(range(1, len(fetched) + 1))
    live.close()


def test_a_subscription_resumes_after_a_node_is_killed(node, buyer, seller, room):
    live = seller.live()
    live.subscribe(room, after_seq=0)
    buyer.send_message(room, "first")
    assert sequences(live, 1) == [1]
    node.kill()
    with pytest.raises(ConnectionClosed):
        live.receive()
    node.restart()
    buyer.send_message(room, "second")
    live = seller.live()
    live.subscribe(room, after_seq=1)
    assert live.receive_chat()["text"] == "second"
    live.close()


def test_a_stored_message_is_acknowledged_also_when_repeated(node, buyer, seller,
                                                                           room):
    live, channel = buyer.live(), f"room:{room['id']}"
    live.subscribe(room)
    message = {"client_msg_id": fresh_key(), "text": "Hello"}
    first = live.request("chat.send", message, channel)
    assert first["type"] == "ack" and first["ch"] == channel
    again = live.request("chat.send", message, channel)
    assert again["data"] == first["data"]
    response = buyer.api.post(f"/v1/rooms/{room['id']}/messages", message)
    assert response.expect(200)["id"] == first["data"]["message_id"]
    assert live.request("chat.send", message | {"text": "Other"}, channel)["data"]["code"] == (
        "idempotency_key_reused")
    node.kill()
    node.restart()
    [stored] = seller.messages(room)
    assert (stored["id"], stored["seq"]) == (first["data"]["message_id"], 1)


def test_the_read_marker_only_moves_forward(buyer, seller, room):
    for number in range(3):
        buyer.send_message(room, f"Message {number}")
    assert seller.get_room(room)["unread"] == 3
    live = seller.live()
    live.subscribe(room)
    live.request("chat.read", {"seq": 2}, f"room:{room['id']}")
    assert (seller.get_room(room)["read_seq"], seller.get_room(room)["unread"]) == (2, 1)
    path = f"/v1/rooms/{room['id']}/read"
    assert seller.api.put(path, {"seq": 1}).expect(200)["read_seq"] == 2
    assert seller.api.put(path, {"seq": 3}).expect(200)["unread"] == 0
    seller.api.put(path, {"seq": 4}).expect_problem(422, "invalid_sequence")
    live.close()


def test_an_unsubscribed_client_gets_no_more_messages(buyer, seller, room):
    live = seller.live()
    live.subscribe(room)
    live.request("unsubscribe", {}, f"room:{room['id']}")
    buyer.send_message(room, "after unsubscribing")
    assert live.request("ping")["type"] == "pong"
    assert live.pending == []
    live.close()


def test_two_hundred_subscribers_get_the_same_messages(buyer, seller, room):
    subscribers = [seller.live() for _ in range(200)]
    for live in subscribers:
        live.subscribe(room)
    sent = [buyer.send_message(room, f"Message {n}") for n in range(5)]
    for live in subscribers:
        assert [live.receive_chat() for _ in range(5)] == sent
        live.disconnect()
