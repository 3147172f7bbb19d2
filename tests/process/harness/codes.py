"""Steps with one-time codes, which are read from the sandbox's outbox or come from an app."""

import base64
import hmac
import random
import time
from urllib.parse import quote

from harness.waiting import wait_until

PASSWORD = "correct horse battery staple"
APP_STEP_S = 30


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
    counter = int((now or time.time()) // APP_STEP_S).to_bytes(8, "big")
    mac = hmac.digest(base64.b32decode(key.replace(" ", "")), counter, "sha1")
    offset = mac[-1] & 15
    return f"{int.from_bytes(mac[offset:offset + 4], 'big') % 2**31 % 10**6:06}"


class Authenticator:
    """An app that a person adds as second factor. Their session has then proved that factor."""

    def __init__(self, person, now=None):
        response = person.api.post("/v1/me/authenticator-key")
        offer = response.expect(200)
        self.key = offer["key"]
        self.used_at = now or response.time
        body = {"token": offer["token"], "code": app_code(self.key, self.used_at)}
        added = person.api.post("/v1/me/authenticator", body).expect(201)
        self.recovery_codes = added["recovery_codes"]

    def prove(self, api, now):
        """Enters the app's code, or a recovery code if the app shows none that is unused."""
        if now // APP_STEP_S > self.used_at // APP_STEP_S:
            self.used_at, code = now, app_code(self.key, now)
        else:
            code = self.recovery_codes.pop()
        api.post("/v1/auth/second-factor/code", {"code": code}).expect(204)


def add_app(person, now=None):
    """Returns the key and the recovery codes, for a test that enters the codes itself."""
    app = Authenticator(person, now)
    return app.key, app.recovery_codes


def with_password(person, password=PASSWORD):
    """Returns a client with a new session, which only the password has opened."""
    client = person.market.visitor()
    login = {"email": person.email, "password": password}
    client.token = client.post("/v1/auth/login", login).expect(200)["access_token"]
    return client
