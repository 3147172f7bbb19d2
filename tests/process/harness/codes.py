"""Steps with one-time codes, which are read from the sandbox's outbox or come from an app."""

import base64
import hmac
import random
import time
from urllib.parse import quote

from harness.story import PASSWORD
from harness.waiting import wait_until


def fresh_phone():
    return f"+49151{random.randrange(10**8):08}"


class Mailbox:
    """The messages to an e-mail address or a phone number from now on."""

    def __init__(self, market, address):
        self.operator = market.operator()
        self.path = f"/sandbox/outbox/{'mail' if '@' in address else 'sms'}?to={quote(address)}"
        self.seen = self.operator.get_all(self.path)

    def take(self, kind):
        """Waits for the next message whose type starts with `kind`."""
        self.seen.append(wait_until(
            lambda: next((one for one in self.operator.get_all(self.path)
                          if one["type"].startswith(kind) and one not in self.seen), None),
            f"{self.path} has {kind}"))
        return self.seen[-1]

    def code(self):
        return self.take("code.")["subject"][:6]


def receive_code(person, path="/v1/auth/otp", to=None, **body):
    """Requests a code, and returns it with its `otp_id`."""
    mailbox = Mailbox(person.market, to or body.get("phone") or body.get("email") or person.email)
    return {"otp_id": person.api.post(path, body).expect(202)["otp_id"], "code": mailbox.code()}


def confirm(person, purpose, **body):
    """Requests a code and enters it. Returns the account."""
    entry = receive_code(person, purpose=purpose, **body)
    return person.api.post("/v1/auth/otp/verify", entry).expect(200)


def wrong(entry):
    return entry | {"code": f"{(int(entry['code']) + 1) % 10**6:06}"}


def app_code(key, now=None):
    """Returns what an authenticator app shows (RFC 6238)."""
    counter = int((now or time.time()) // 30).to_bytes(8, "big")
    mac = hmac.digest(base64.b32decode(key.replace(" ", "")), counter, "sha1")
    offset = mac[-1] & 15
    return f"{int.from_bytes(mac[offset:offset + 4], 'big') % 2**31 % 10**6:06}"


def add_app(person, now=None):
    """Returns the key and the recovery codes. The session has then proved its second factor."""
    offer = person.api.post("/v1/me/authenticator-key").expect(200)
    body = {"token": offer["token"], "code": app_code(offer["key"], now)}
    return offer["key"], person.api.post("/v1/me/authenticator", body).expect(201)["recovery_codes"]


def with_password(person, password=PASSWORD):
    """Returns a client with a new session, which only the password has opened."""
    client = person.market.visitor()
    login = {"email": person.email, "password": password}
    client.token = client.post("/v1/auth/login", login).expect(200)["access_token"]
    return client
