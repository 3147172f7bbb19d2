"""The comparison of two AsyncAPI documents finds each kind of incompatible change."""

import copy

import pytest

from harness import asyncapi


@pytest.fixture(scope="module")
def current(node):
    return asyncapi.read_document(node.http)


MESSAGES = "channels/live/messages"
SCHEMAS = "components/schemas"


@pytest.mark.parametrize("place, value, sentence", [
    (f"{MESSAGES}/server.resumed", None, "live: server.resumed is missing"),
    (f"{MESSAGES}/client.ping", None, "live: client.ping is missing"),
    (f"{MESSAGES}/server.chat.message/payload/properties/ts", None, ".ts is missing"),
    (f"{SCHEMAS}/chat_send_ack/properties/message_id", None, ".data.message_id is missing"),
    (f"{SCHEMAS}/welcome_data/properties/heartbeat_ms/type", "string", "can now be string"),
    (f"{SCHEMAS}/chat_send_status/x-extensible-enum", ["sent"], "lost the value held"),
    (f"{SCHEMAS}/subscribe_data_request/required", ["after_seq"], "after_seq is now required"),
    ("channels/events/messages/stock.adjusted/payload/properties/data/properties/sold", None,
     "webhooks: stock.adjusted: .data.sold is missing"),
    ("channels/live/address", "/v2/ws", "has another address"),
    ("operations/send_events", None, "operation send_events is missing"),
])
def test_a_breaking_change_is_reported(current, place, value, sentence):
    part = changed = copy.deepcopy(current)
    *path, name = place.split("/")
    for step in path:
        part = part[step]
    if value is None:
        del part[name]
    else:
        part[name] = value
    assert any(sentence in one for one in asyncapi.document_changes(current, changed))
