"""People who get news on chosen channels, and what a node says about sending to them."""

import json
import re

from harness.client import Client
from harness.story import Market

TITLE = 'Fahrrad „Möwe“ & <Körbchen> = 28" 🚲, with a title that needs several lines'


def seller_of(node, *channels, **preferences):
    """Returns a seller who gets news about orders on these channels only."""
    seller = Market(node.http, node.admin).seller()
    preferences["channels"] = {"orders": list(channels), "account": []}
    seller.api.put("/v1/me/notification-preferences", preferences).expect(200)
    return seller


def sell_one(node, seller, title=TITLE):
    seller_of(node, "inbox").buy(seller.sell(title=title))


def attempt_series(node):
    """Returns the counters of attempts by their names with labels."""
    page = Client(node.admin).get("/metrics").body.decode()
    return {name: int(float(value)) for name, value in
            re.findall(r"^(resalehub_message_attempts_total\S+) (\S+)", page, re.M)}


def attempts(node, channel, outcome):
    return attempt_series(node)[
        f'resalehub_message_attempts_total{{channel="{channel}",outcome="{outcome}"}}']


def logged_failures(node):
    return [json.loads(line) for line in node.log_text().splitlines(keepends=True)
            if "message_not_sent" in line and line.endswith("\n")]
