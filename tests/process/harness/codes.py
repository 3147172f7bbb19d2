"""Steps with one-time codes, which are read from the sandbox's outbox."""

import random
from urllib.parse import quote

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
