"""Webhooks of a real node, to receivers that verify them and to receivers that misbehave. The node
refuses private addresses as in production; FakeInternet gives the receivers a public one."""

import datetime
import email.utils
import json
import ssl
import subprocess
import time

import pytest
from standardwebhooks import Webhook, WebhookVerificationError

from harness.client import fresh_key
from harness.node import ROOT, Node
from harness.receiver import Receiver, respond_with
from harness.shims import FakeInternet
from harness.story import Market
from harness.waiting import TIMEOUT_FACTOR, wait_until

PUBLIC = FakeInternet.PUBLIC_ADDRESS
REFUSED = "the address is not on the public internet"
TIMED_OUT = "no complete response within"


@pytest.fixture(scope="module")
def internet():
    with FakeInternet() as shim:
        yield shim


@pytest.fixture(scope="module")
def node(internet):
    options = {"webhooks.timeout_ms": 1500 * TIMEOUT_FACTOR, "webhooks.first_retry_ms": 0}
    ignored_proxy = {"http_proxy": "http://127.0.0.1:1", "no_proxy": ""}
    with Node(options, environment=internet.environment | ignored_proxy) as running:
        yield running


@pytest.fixture
def receiver():
    with Receiver() as running:
        yield running


class Endpoint:
    def __init__(self, owner, url, types=("listing.*",)):
        self.api = owner.api
        body = {"url": url, "types": types}
        created = self.api.post_with_key("/v1/webhook-endpoints", body).expect(201)
        self.path = f"/v1/webhook-endpoints/{created['id']}"
        self.secret = created["secret"]

    def post(self, action, body=None):
        return self.api.post(f"{self.path}/{action}", body).expect(200)

    def deliveries(self, status=""):
        return self.api.get_all(f"{self.path}/deliveries?status={status}", limit=2)

    def wait_for(self, count, status):
        wait_until(lambda: len(self.deliveries(status)) == count, f"{count} are {status}",
                   show=self.deliveries)
        return self.deliveries(status)

    def ping(self):
        """Returns the attempt of a ping."""
        def attempts():
            return [attempt for one in self.deliveries() for attempt in one["attempts"]]

        before = len(attempts())
        self.post("ping")
        wait_until(lambda: len(attempts()) > before, "the ping ends")
        return attempts()[0]

# -- signatures ------------------------------------------------------------------------------------


def verifies_with_pypi(secret, webhook):
    try:
        return Webhook(secret).verify(webhook.body, webhook.headers) == webhook.event
    except WebhookVerificationError:
        return False


def verifies_with_npm(secret, webhook):
    script = """import('standardwebhooks').then(({Webhook}) => {
        const [secret, body, headers] = JSON.parse(process.argv[1]);
        new Webhook(secret).verify(body, headers);
    })"""
    arguments = json.dumps([secret, webhook.body, webhook.headers])
    ended = subprocess.run(["node", "-e", script, arguments], cwd=ROOT / "tests", text=True,
                           capture_output=True)
    assert ended.returncode == 0 or "No matching signature" in ended.stderr, ended.stderr
    return ended.returncode == 0


@pytest.mark.parametrize("verifies", [verifies_with_pypi, verifies_with_npm])
def test_the_official_libraries_verify_signatures_through_rotations(seller, receiver, verifies):
    endpoint = Endpoint(seller, receiver.url(PUBLIC))
    secrets = [endpoint.secret]
    listing = seller.draft(title="Grünes Rad 🚲")
    first = receiver.wait_for(1)
    assert verifies(endpoint.secret, first)
    assert first.event in seller.api.get("/v1/events").expect(200)["data"]
    assert first.headers["webhook-id"] == first.event["id"]
    assert (first.event["type"], first.event["entity"]["id"]) == ("listing.created", listing["id"])

    for body, valid in ((None, [True, True]), ({"overlap_s": 0}, [False, False, True])):
        rotated = seller.api.post_with_key(f"{endpoint.path}/rotate-secret", body).expect(200)
        secrets.append(rotated["secret"])
        seller.draft()
        assert [verifies(one, receiver.wait_for(len(secrets))) for one in secrets] == valid


def test_a_secret_is_shown_only_to_the_request_that_made_it(seller, receiver):
    key, body = fresh_key(), {"url": receiver.url(PUBLIC), "types": ["order.*", "listing.*"]}
    first, again = (seller.api.post("/v1/webhook-endpoints", body, key=key) for _ in range(2))
    assert first.expect(201) == again.expect(201)
    assert [one["secret"] for one in seller.api.get_all("/v1/webhook-endpoints")] == [None]
    assert Endpoint(seller, body["url"]).secret != first.json["secret"]


def test_a_deleted_endpoint_makes_room_for_another(seller):
    body = {"url": "http://localhost/", "types": ["listing.*"]}
    endpoints = [Endpoint(seller, **body) for _ in range(32)]
    seller.api.post_with_key("/v1/webhook-endpoints", body).expect_problem(422, "limit_exceeded")
    seller.api.delete(endpoints[0].path, if_match='"v1"').expect(200)
    wait_until(lambda: seller.api.post_with_key("/v1/webhook-endpoints", body).status == 201,
               "there is room")

# -- retries ---------------------------------------------------------------------------------------


def test_a_failing_endpoint_is_disabled_and_loses_no_event(seller, receiver):
    receiver.behaviour = respond_with(500, body=b"broken \xff")
    endpoint = Endpoint(seller, receiver.url(PUBLIC))
    seller.sell()
    [dead] = endpoint.wait_for(1, "exhausted")
    assert [(one["response_status"], one["response_body"]) for one in dead["attempts"]] == [
        (500, "broken ?")] * 10
    assert seller.api.get(endpoint.path).expect(200)["disabled_reason"] == "retries_exhausted"
    wait_until(lambda: [one for one in seller.api.get_all("/v1/notifications")
                        if one["type"] == "webhook_endpoint.disabled"], "the owner is notified")

    receiver.behaviour = respond_with(204)
    endpoint.post("enable")
    endpoint.wait_for(1, "succeeded")
    endpoint.post(f"deliveries/{dead['id']}/redeliver")
    endpoint.wait_for(2, "succeeded")
    endpoint.post("replay", {"from": 1, "to": 1000})
    receiver.wait_for(14)
    assert [one.event["type"] for one in receiver.received[10:]] == [
        "listing.published", "listing.created", "listing.created", "listing.published"]
    assert len({(one.headers["webhook-id"], one.body) for one in receiver.received}) == 2


@pytest.mark.parametrize("as_date", [False, True])
def test_retry_after_delays_the_next_attempt(seller, receiver, as_date):
    wanted = time.time() + 3600
    value = email.utils.formatdate(wanted, usegmt=True) if as_date else 3600
    receiver.behaviour = respond_with(429, f"Retry-After: {value}")
    endpoint = Endpoint(seller, receiver.url(PUBLIC))
    seller.draft()
    [waiting] = endpoint.wait_for(1, "waiting")
    due = datetime.datetime.fromisoformat(waiting["next_attempt_at"])
    assert abs(due.timestamp() - wanted) < 60


def stay_silent(client):
    client.recv(1)


def test_an_attempt_is_repeated_after_a_kill_and_after_a_stop(start_node, receiver):
    node = start_node({"providers.allow_private_addresses": True, "webhooks.timeout_ms": 60_000})
    market = Market(node.http, node.admin)
    seller = market.seller()
    receiver.behaviour = stay_silent
    endpoint = Endpoint(seller, receiver.url(), ["listing.created"])
    listing = seller.sell()
    receiver.wait_for(1)
    market.person().buy(listing)  # does not wait for the receiver
    node.kill()
    node.restart()
    receiver.wait_for(2)
    assert node.stop() == 0
    receiver.behaviour = respond_with(200)
    node.restart()
    [delivery] = endpoint.wait_for(1, "succeeded")
    assert len(delivery["attempts"]) == 1
    assert [one.event for one in receiver.received] == [delivery["event"]] * 3
    assert verifies_with_pypi(endpoint.secret, receiver.received[-1])

# -- hostile receivers -----------------------------------------------------------------------------


def close_half_way(client):
    client.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nhalf")


def send_endless_header(client):
    client.sendall(b"HTTP/1.1 200 OK\r\n")
    while True:
        client.sendall(b"Another: field\r\n" * 1000)


@pytest.mark.parametrize("behaviour, error", [
    (stay_silent, TIMED_OUT), (close_half_way, "partial"), (send_endless_header, "too large")])
def test_an_incomplete_response_is_a_failed_attempt(seller, receiver, behaviour, error):
    receiver.behaviour = behaviour
    endpoint = Endpoint(seller, receiver.url(PUBLIC))
    assert error in endpoint.ping()["error"]
    receiver.behaviour = respond_with(200)
    assert endpoint.ping()["response_status"] == 200


def test_a_response_of_a_gigabyte_is_not_read(seller, receiver):
    megabytes_sent = []

    def send_gigabyte(client):
        client.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 1000000000\r\n\r\n")
        for number in range(1000):
            client.sendall(b"x" * 1_000_000)
            megabytes_sent.append(number)

    receiver.behaviour = send_gigabyte
    attempt = Endpoint(seller, receiver.url(PUBLIC)).ping()
    assert (attempt["response_status"], attempt["response_body"]) == (200, "x" * 256)
    assert len(megabytes_sent) < 50  # what the buffers of the sockets can hold


def test_a_receiver_with_an_untrusted_certificate_gets_nothing(seller, tmp_path):
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj",
                    f"/CN={PUBLIC}", "-keyout", "key", "-out", "certificate"], cwd=tmp_path,
                   check=True)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(tmp_path / "certificate", tmp_path / "key")
    with Receiver(tls) as receiver:
        endpoint = Endpoint(seller, receiver.url(PUBLIC).replace("http:", "https:"))
        assert "peer certificate" in endpoint.ping()["error"]
        assert receiver.received == []


def test_a_redirect_to_a_loopback_address_is_not_followed(seller, receiver):
    receiver.behaviour = respond_with(307, f"Location: {receiver.url()}")
    endpoint = Endpoint(seller, receiver.url(PUBLIC))
    assert endpoint.ping()["response_status"] == 307
    assert len(endpoint.deliveries("exhausted")) == len(receiver.received) == 1


def test_a_name_that_changes_to_a_private_address_is_refused(seller, receiver, internet):
    internet.resolve_receiver_to(PUBLIC)
    endpoint = Endpoint(seller, receiver.url("receiver.test"))
    assert endpoint.ping()["response_status"] == 200
    internet.resolve_receiver_to("127.0.0.1")
    assert endpoint.ping()["error"] == REFUSED
    assert len(receiver.received) == 1


def test_a_name_server_that_never_answers_blocks_no_other_webhook(seller, receiver):
    assert TIMED_OUT in Endpoint(seller, receiver.url("silent.test")).ping()["error"]
    assert Endpoint(seller, receiver.url(PUBLIC)).ping()["response_status"] == 200


def test_no_spelling_of_a_loopback_address_is_reached(seller, receiver):
    hosts = ["127.0.0.1", "127.1", "2130706433", "0x7f000001", "0177.0.0.1", "0", "0.0.0.0",
             "%31%32%37.0.0.1", "localhost", "LOCALHOST", "a.localhost", "[::1]", "[::]",
             "[::ffff:127.0.0.1]", "[::ffff:7f00:1]"]
    endpoints = {host: Endpoint(seller, receiver.url(host)) for host in hosts}
    for endpoint in endpoints.values():
        endpoint.post("ping")
    for host, endpoint in endpoints.items():
        assert endpoint.wait_for(1, "exhausted")[0]["attempts"][0]["error"] == REFUSED, host
    assert receiver.received == []
