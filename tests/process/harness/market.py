"""The owner of a market, who changes its settings."""

import re

from harness.story import Market
from harness.waiting import wait_until


def setup_link(node):
    """Returns the link that the node has printed last."""
    return wait_until(lambda: re.findall(r"has no owner yet: open (\S+)", node.log_text()),
                      "the node prints the link for its owner", show=node.log_tail)[-1]


def owner(node):
    """Signs up a new administrator."""
    return Market(node.http, node.admin).staff("administrator", "Olivia")


def change_market(node, **members):
    """Replaces members of the settings as an operator, and returns the new settings."""
    operator = Market(node.http, node.admin).operator()
    current = operator.get("/admin/market").expect(200)
    changed = operator.put("/admin/market", current | members).expect(200)
    operator.close()
    return changed
