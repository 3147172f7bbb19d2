"""The drivers for SMS and web push, against servers on this machine."""

import base64
import http.server
import json
import os
import queue
import re
import threading
import time
from urllib.parse import parse_qs, unquote

import pytest
from cryptography.hazmat.primitives.asymmetric import ec, utils
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from harness.notified import TITLE, attempts, logged_failures, sell_one, seller_of
from harness.story import Market
from harness.waiting import TIMEOUT_FACTOR, wait_until

WAIT_S = 15 * TIMEOUT_FACTOR
SHOWN = 35  # an SMS shortens the title; this part has all its special characters


class Recorder(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        refusals = self.server.refusals
        status, fields, words = refusals.pop() if refusals else (self.server.status, {}, "")
        self.send_response_only(status)
        for name, value in fields.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(words.encode())
        self.server.requests.put((self.headers, body))


@pytest.fixture
def provider():
    with http.server.HTTPServer(("127.0.0.1", 0), Recorder) as server:
        server.requests, server.status, server.refusals = queue.Queue(), 201, []
        server.url = f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=[0.02]).start()
        yield server
        server.shutdown()


def seller_with_phone(node, provider, phone="+4915112345678"):
    seller = seller_of(node, "sms", phone=phone)
    sent = seller.api.post("/v1/auth/otp", {"purpose": "change_phone", "phone": phone}).expect(202)
    code = re.search(r"(\d{6}) is", unquote(provider.requests.get(timeout=WAIT_S)[1]))[1]
    seller.api.post("/v1/auth/otp/verify", {"otp_id": sent["otp_id"], "code": code}).expect(200)
    return seller


def test_an_sms_is_a_form_and_goes_only_to_allowed_numbers(start_node, provider):
    node = start_node({"sms.url": provider.url, "sms.prefixes": "+49", "sms.user": "AC1",
                       "sms.token": "sesame"})
    seller = seller_with_phone(node, provider)
    sell_one(node, seller)
    headers, body = provider.requests.get(timeout=WAIT_S)
    assert headers["Authorization"] == "Basic " + base64.b64encode(b"AC1:sesame").decode()
    form = parse_qs(body.decode())
    assert form["To"] == ["+4915112345678"] and TITLE[:SHOWN] in form["Body"][0]
    assert form["ValidityPeriod"] == ["14400"]
    node.stop()
    node.restart({"sms.prefixes": "+43"})
    sell_one(node, seller)
    wait_until(lambda: "does not allow the number" in node.log_text(), "the number is refused")


def test_the_template_of_an_sms_may_be_json(start_node, provider):
    node = start_node({"sms.url": provider.url, "sms.prefixes": "+49", "sms.token": "sesame",
                       "sms.body": '{"to": [{to}], "text": {text}}'})
    sell_one(node, seller_with_phone(node, provider))
    headers, body = provider.requests.get(timeout=WAIT_S)
    assert headers["Authorization"] == "Bearer sesame"
    assert TITLE[:SHOWN] in json.loads(body)["text"]


def test_a_code_by_sms_is_repeated_unless_its_number_is_refused(start_node, provider):
    node = start_node({"sms.url": provider.url, "sms.prefixes": "+49", "cluster.partitions": 2})
    person = Market(node.http).person()

    def request_code(refusal):
        provider.refusals = [(400, {}, json.dumps(refusal))]
        body = {"purpose": "change_phone", "phone": "+4915112345678"}
        person.api.post("/v1/auth/otp", body).expect(202)

    request_code({"code": 21606, "message": "The From number is not valid for this account"})
    first, second = (parse_qs(provider.requests.get(timeout=WAIT_S)[1].decode()) for _ in range(2))
    assert first["Body"] == second["Body"] and 240 < int(second["ValidityPeriod"][0]) <= 300
    request_code({"code": 21211, "message": "+4915112345678 is not a valid phone number"})
    wait_until(lambda: len(logged_failures(node)) == 2, "both failures are logged")
    assert [(one["outcome"], one["reason"][:18]) for one in logged_failures(node)] == [
        ("failed", '400 {"code": 21606'), ("refused", '400 {"code": 21211')]
    assert "15112345678" not in node.log_text() and attempts(node, "sms", "refused") == 1


def decoded(text):
    return base64.urlsafe_b64decode(text + "==")


def public_key(point):
    return ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), point)


class Browser:
    """The receiving side of RFC 8291."""

    def __init__(self, person, endpoint):
        self.key, self.auth = ec.generate_private_key(ec.SECP256R1()), os.urandom(16)
        self.point = self.key.public_key().public_bytes(Encoding.X962,
                                                        PublicFormat.UncompressedPoint)
        keys = {name: base64.urlsafe_b64encode(value).decode().rstrip("=")
                for name, value in (("p256dh", self.point), ("auth", self.auth))}
        person.api.post("/v1/devices", {"endpoint": endpoint, "keys": keys}).expect(201)

    def decrypt(self, body):
        salt, sender, record = body[:16], body[21:86], body[86:]
        secret = HKDF(SHA256(), 32, self.auth, b"WebPush: info\0" + self.point + sender).derive(
            self.key.exchange(ec.ECDH(), public_key(sender)))
        key = HKDF(SHA256(), 16, salt, b"Content-Encoding: aes128gcm\0").derive(secret)
        nonce = HKDF(SHA256(), 12, salt, b"Content-Encoding: nonce\0").derive(secret)
        return json.loads(AESGCM(key).decrypt(nonce, record, None)[:-1])


def wait_until_without_devices(person):
    wait_until(lambda: not person.api.get("/v1/devices").json["data"], "the device is removed")


def test_a_web_push_is_signed_and_encrypted_until_its_subscription_ends(start_node, provider):
    node = start_node({"providers.allow_private_addresses": True})
    seller = seller_of(node, "push")
    browser = Browser(seller, provider.url + "/send/1")
    sell_one(node, seller)
    headers, body = provider.requests.get(timeout=WAIT_S)
    assert browser.decrypt(body)["title"] == f"Sold: {TITLE}"
    vapid = re.fullmatch(r"vapid t=(.+\.(.+))\.(.+), k=(.+)", headers["Authorization"])
    signed, claims, signature = vapid[1], json.loads(decoded(vapid[2])), decoded(vapid[3])
    assert vapid[4] == seller.api.get("/v1/devices").json["application_server_key"]
    numbers = [int.from_bytes(half, "big") for half in (signature[:32], signature[32:])]
    public_key(decoded(vapid[4])).verify(utils.encode_dss_signature(*numbers), signed.encode(),
                                         ec.ECDSA(SHA256()))
    assert claims["aud"] == provider.url and 0 < claims["exp"] - time.time() < 24 * 3600

    provider.status = 410
    sell_one(node, seller)
    wait_until_without_devices(seller)


def test_a_throttled_push_is_repeated_with_the_same_token(start_node, provider):
    node = start_node({"providers.allow_private_addresses": True, "cluster.partitions": 2})
    seller = seller_of(node, "push")
    Browser(seller, provider.url + "/send/1")
    provider.refusals = [(406, {"X-WNS-Status": "appthrottled", "Retry-After": "3"}, "")]
    before = time.monotonic()
    sell_one(node, seller)
    first, second = (provider.requests.get(timeout=WAIT_S)[0] for _ in range(2))
    assert time.monotonic() - before >= 3
    assert first["Authorization"] == second["Authorization"] and first["Urgency"] == "high"
    assert [one["reason"] for one in logged_failures(node)] == ["406 appthrottled"]


def test_no_web_push_goes_into_a_private_network(node, provider):
    seller = seller_of(node, "push")
    Browser(seller, provider.url)
    sell_one(node, seller)
    wait_until_without_devices(seller)
    assert provider.requests.empty()
