"""The drivers for e-mail, SMS and web push, against servers on this machine."""

import asyncio
import base64
import email
import email.policy
import http.server
import json
import os
import queue
import re
import ssl
import subprocess
import threading
import time
from urllib.parse import parse_qs, unquote

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import SMTP, AuthResult
from cryptography.hazmat.primitives.asymmetric import ec, utils
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from harness.node import free_port
from harness.story import Market
from harness.waiting import TIMEOUT_FACTOR, wait_until

TITLE = 'Fahrrad „Möwe“ & <Körbchen> = 28" 🚲, with a title that needs several lines'
WAIT_S = 15 * TIMEOUT_FACTOR


def seller_of(node, channel, **preferences):
    """Returns a seller who gets news about orders on this channel only."""
    seller = Market(node.http, node.admin).seller()
    preferences["channels"] = {"orders": [channel], "account": []}
    seller.api.put("/v1/me/notification-preferences", preferences).expect(200)
    return seller


def sell_one(node, seller, title=TITLE):
    seller_of(node, "inbox").buy(seller.sell(title=title))

# -- e-mail ----------------------------------------------------------------------------------------


class InterruptibleSmtp(SMTP):
    async def push(self, status):
        """Hangs after the reply 354, if the server is to hang in the middle of a message."""
        await super().push(status)
        if status[:3] == "354":
            await self.event_handler.reach("text")


class MailServer(Controller):
    """Hangs once at the step `hangs_at`, and gives the `refusals` before it accepts recipients."""

    def __init__(self, **settings):
        super().__init__(self, hostname="127.0.0.1", port=free_port(), ready_timeout=WAIT_S,
                         server_hostname="mail.example", **settings)
        self.accepted, self.refusals = queue.Queue(), []
        self.hangs_at, self.hangs = None, threading.Event()
        self.connections = []

    def factory(self):
        self.connections.append(InterruptibleSmtp(self, **self.SMTP_kwargs))
        return self.connections[-1]

    def stop(self):
        """Cuts the connections first: from Python 3.12 on, a server waits until all have ended."""
        async def cut():
            for connection in self.connections:
                if connection.transport is not None:
                    connection.transport.abort()

        asyncio.run_coroutine_threadsafe(cut(), self.loop).result(WAIT_S)
        super().stop()

    async def reach(self, step):
        if step == self.hangs_at and not self.hangs.is_set():
            self.hangs.set()
            await asyncio.Event().wait()

    async def handle_RCPT(self, server, session, envelope, address, options):
        await self.reach("recipient")
        envelope.rcpt_tos.append(address)
        return self.refusals.pop() if self.refusals else "250 OK"

    async def handle_DATA(self, server, session, envelope):
        self.accepted.put(envelope.content)
        await self.reach("confirmation")
        return "250 OK"

    def take(self):
        return self.accepted.get(timeout=WAIT_S)


@pytest.fixture
def smtp(tmp_path):
    """A mail server that demands STARTTLS and a password. A node uses it with its `options`."""
    pem, key = tmp_path / "certificate.pem", tmp_path / "key.pem"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=mail",
                    "-addext", "subjectAltName=IP:127.0.0.1", "-out", pem, "-keyout", key],
                   check=True, capture_output=True)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(pem, key)
    server = MailServer(
        tls_context=tls, require_starttls=True, auth_required=True,
        authenticator=lambda *call: AuthResult(success=call[-1] == (b"shop", b"sesame")))
    server.options = {"mail.url": f"smtp://127.0.0.1:{server.port}", "mail.authority": pem,
                      "mail.user": "shop", "mail.password": "sesame",
                      "messaging.site_url": "https://shop.example"}
    server.start()
    yield server
    server.stop()


def test_a_deferred_mail_arrives_with_valid_headers_text_and_html(start_node, smtp):
    smtp.refusals = ["451 Try again later"]
    node = start_node(smtp.options)
    seller = seller_of(node, "email")
    sell_one(node, seller)
    content = smtp.take()
    assert content.isascii() and not re.search(rb"(?<!\r)\n", content)
    assert all(len(line) <= 78 for line in content.splitlines() if b"List-Unsub" not in line)
    mail = email.message_from_bytes(content, policy=email.policy.strict)
    assert [name for name, value in mail.items() if value.defects] == []
    assert (mail["To"], mail["Subject"]) == (seller.email, f"Sold: {TITLE}")
    assert mail["From"] == "Resale Hub <shop@resalehub.example>"
    assert abs(mail["Date"].datetime.timestamp() - time.time()) < 600
    assert re.fullmatch(r"<out_\w+@resalehub\.example>", mail["Message-ID"])
    assert re.fullmatch(r"<https://shop\.example/v1/unsubscribe/[\w-]+>", mail["List-Unsubscribe"])
    assert TITLE in mail.get_body(["plain"]).get_content()
    assert "&amp; &lt;Körbchen&gt;" in mail.get_body(["html"]).get_content()
    assert "sesame" not in node.log_text()


@pytest.mark.parametrize("step, copies", [("recipient", 1), ("text", 1), ("confirmation", 2)])
def test_a_kill_while_sending_loses_no_mail(start_node, smtp, step, copies):
    """SMTP cannot tell whether an unconfirmed message was accepted. Its copy is identical."""
    smtp.hangs_at = step
    node = start_node(smtp.options)
    seller = seller_of(node, "email")
    sell_one(node, seller)
    assert smtp.hangs.wait(WAIT_S)
    node.kill()
    node.restart()
    assert len({smtp.take() for _ in range(copies)}) == 1
    sell_one(node, seller, "Second")
    assert b"Second" in smtp.take() and smtp.accepted.empty()


@pytest.mark.parametrize("offers_tls", [True, False])
def test_no_mail_goes_to_a_server_without_a_trusted_certificate(start_node, smtp, offers_tls):
    if not offers_tls:
        smtp.SMTP_kwargs = {"hostname": "mail.example"}
    node = start_node(smtp.options | {"mail.authority": None})
    sell_one(node, seller_of(node, "email"))
    wait_until(lambda: "message_not_sent" in node.log_text(), "the attempt fails")
    assert smtp.accepted.empty()

# -- SMS and web push ------------------------------------------------------------------------------


class Recorder(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response_only(self.server.status)
        self.end_headers()
        self.server.requests.put((self.headers, body))


@pytest.fixture
def provider():
    with http.server.HTTPServer(("127.0.0.1", 0), Recorder) as server:
        server.requests, server.status = queue.Queue(), 201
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
    assert form["To"] == ["+4915112345678"] and TITLE in form["Body"][0]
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
    assert TITLE in json.loads(body)["text"]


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


def test_no_web_push_goes_into_a_private_network(node, provider):
    seller = seller_of(node, "push")
    Browser(seller, provider.url)
    sell_one(node, seller)
    wait_until_without_devices(seller)
    assert provider.requests.empty()
