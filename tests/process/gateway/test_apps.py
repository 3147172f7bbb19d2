"""What docs/api/apps.md tells the author of a phone app about origins, held content and waking."""

import pytest

from community.test_message_drivers import Browser
from harness.client import Client
from harness.live import HandshakeRefused
from harness.node import run_program
from harness.receiver import Receiver
from harness.story import PASSWORD, Market
from harness.waiting import wait_until

APPS = ["capacitor://localhost", "ionic://localhost:443", "com.example.shop-2+x://app"]
OPTIONS = {"providers.allow_private_addresses": True}
LINK = "Your item is sold. Confirm at payout.example.com/confirm"


def test_the_web_view_of_an_app_may_call_the_api_and_connect(start_node):
    node = start_node({"http.origins": ",".join(APPS)})
    person = Market(node.http).person()

    def preflight(origin):
        return Client(node.http).exchange("OPTIONS", "/v1/auth/refresh", None, {
            "Origin": origin, "Access-Control-Request-Method": "POST"})

    for origin in APPS:
        signed_in = Client(node.http).post(
            "/v1/auth/login", {"email": person.email, "password": PASSWORD},
            headers={"Origin": origin})
        for response, status in (preflight(origin), 204), (signed_in, 200):
            assert response.status == status
            assert response.field("Access-Control-Allow-Origin") == origin
            assert response.field("Access-Control-Allow-Credentials") is None
        person.live(fields={"Origin": origin}).close()
    for origin in "capacitor://other", "https://localhost", "null":
        assert preflight(origin).status == 405
        with pytest.raises(HandshakeRefused) as refused:
            person.connect(fields={"Origin": origin})
        assert refused.value.response.status == 403


@pytest.mark.parametrize("origin", [
    "://localhost", "2app://localhost", "my_app://localhost", "App://localhost", "app://",
    "app://*", "app://localhost/", "app://ann@localhost", "app:localhost", "file://"])
def test_a_malformed_origin_of_an_app_is_refused_at_the_start(origin, tmp_path):
    status, _, error = run_program("serve", "--data-dir", tmp_path, "--http", "127.0.0.1:0",
                                   "--admin", "127.0.0.1:0", f"--http.origins={origin}")
    assert status == 2 and "http.origins" in error


def test_a_held_message_is_empty_until_a_moderator_releases_it(start_node):
    node = start_node()
    market = Market(node.http, node.admin)
    seller, buyer, moderator = market.seller(), market.person(), market.staff("moderator")
    room = buyer.open_room(seller.sell())
    with seller.live(seconds=60) as live:
        live.subscribe(room, after_seq=0)
        sent = buyer.send_message(room, LINK)
        for message in sent, live.receive_chat():
            assert (message["text"], bool(message["case_id"])) == ("", True)
        path = f"/cases/{sent['case_id']}"
        wait_until(lambda: buyer.api.get(f"/v1{path}").status == 200, "the case is opened", 60)
        assert buyer.api.get(f"/v1{path}").json["evidence"]["text"] == LINK
        seller.api.get(f"/v1{path}").expect(404)

        moderator.api.post(f"/v1/admin{path}/claim").expect(200)
        moderator.api.post_with_key(f"/v1/admin{path}/decide",
                                    {"decision": "approve", "policy_ref": "fraud"}).expect(200)
        while not (released := live.receive())["data"].get("text"):
            assert released["type"] == "chat.edited"
    assert released["type"] == "chat.edited" and released["data"]["version"] > sent["version"]
    assert (released["data"]["text"], released["data"]["case_id"]) == (LINK, None)
    assert "link" in released["data"]["warnings"]


def test_a_chat_message_reaches_a_push_endpoint_and_a_webhook(seller, buyer):
    room = buyer.open_room(seller.sell())
    with Receiver() as relay, Receiver() as own_server:
        device = Browser(seller, relay.url())
        seller.api.post_with_key("/v1/webhook-endpoints", {
            "url": own_server.url(), "types": ["message.created"]}).expect(201)
        sent = buyer.send_message(room, "Is it still there?")

        def find_push():
            pushes = [device.decrypt(one.content) for one in relay.received]
            return next((one for one in pushes if one["url"].endswith(room["id"])), None)

        push = wait_until(find_push, "the push arrives", 60)
        event = wait_until(lambda: own_server.received, "the webhook arrives", 60)[0].event
    assert push.keys() == {"id", "title", "body", "url", "image"}
    assert (event["entity"]["id"], event["data"]["message_id"]) == (room["id"], sent["id"])
