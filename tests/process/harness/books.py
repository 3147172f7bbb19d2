"""Runs `GET /admin/verify` at the end of every test that has traded. Nodes and clusters that end
within a test call `verify_if_traded` themselves."""

import re

from harness import client
from harness.waiting import wait_until

PURCHASE = re.compile(r"/v1/(checkouts/\w+/complete|payments)$")
nodes = {}  # for each public address, all nodes of its market
traded = set()  # public addresses at which somebody has paid since the last verification
provider_checks = set()  # of running imitations: each compares its balance with a node's ledger


def note_request(address, method, path, _response=None):
    if method == "POST" and PURCHASE.match(path):
        traded.add(address)


client.observers.append(note_request)


def verify(admin, token=None):
    """Waits until nothing is in flight and returns the report. A violation fails at once, unless it
    is a delay: tests stop nodes and shift clocks."""
    operator, responses = client.Client(admin, token, seconds=120), []

    def is_sound():
        responses.append(operator.get("/admin/verify"))
        if responses[-1].status >= 500:
            return False
        report = responses[-1].expect(200)
        assert [one for one in report["violations"]
                if one["invariant"] not in ("timers_punctual", "events_delivered")] == [], report
        return not report["violations"] and not report["in_flight"]

    wait_until(is_sound, "the market is sound and at rest", 40, 0.2, lambda: responses[-1])
    operator.close()
    return responses[-1].json


def verify_if_traded(members):
    """Verifies the market of these nodes, unless the test has stopped them."""
    addresses = {one.http for one in members}
    running = [one for one in members if one.is_running()]
    has_traded = traded & addresses
    traded.difference_update(addresses)
    if has_traded and running:
        environment = getattr(running[0], "environment", {})
        verify(running[0].admin, environment.get("RESALEHUB_ADMIN_TOKEN"))


def verify_all_that_traded():
    for check in provider_checks:
        check()
    for address in traded & nodes.keys():
        verify_if_traded(nodes[address])
