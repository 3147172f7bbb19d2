"""People without a session: their notices, and the secret links in their mails."""

import re
from urllib.parse import quote

from harness.waiting import wait_until


def mails_to(market, email):
    """Returns the mails of the sandbox, newest first."""
    operator = market.operator()
    found = operator.get_all(f"/sandbox/outbox/mail?to={quote(email)}")
    operator.close()
    return found


def mails_after_sign_up(market, email):
    """Leaves out the mail that asks a new account to verify its address."""
    return [one for one in mails_to(market, email) if one["type"] != "contact.verify"]


def mail_of_type(market, email, name):
    def found():
        return [one for one in mails_to(market, email) if one["type"] == name]

    return wait_until(found, f"{email} gets the mail {name}")[0]


def link_in(mail):
    """Returns the path with its fragment."""
    return re.search(r"https?://[^/\s]+(/\S+#\S+)", mail["text"])[1]


def notice_about(listing, email, **more):
    return {
        "target_id": listing["id"],
        "reason": "fraud",
        "explanation": "We never made this in green.",
        "name": "Vera Berg",
        "email": email,
        "good_faith": True,
    } | more
