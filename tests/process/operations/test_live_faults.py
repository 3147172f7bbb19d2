"""Faults that an operator injects into a running sandbox."""

import json

from harness.client import Client
from harness.node import run_program
from harness.operating import ctl, start_three
from harness.payouts import balance, wait_for
from harness.story import Market, RetryingMarket

FAULTS = {"admin.faults": True}


def hits(node):
    return json.loads(ctl(node, "fault", "show", "--json"))["hits"]


def test_faults_are_off_by_default(node, seller):
    for words in ["kill", seller.id], ["drop", "balance.book"]:
        status, _, error = run_program("ctl", "fault", *words, "--admin", node.admin)
        assert status != 0 and "--admin.faults=true" in error
    assert "faults are off" in ctl(node, "fault", "show")


def test_a_node_with_live_payments_refuses_the_option(tmp_path):
    status, _, error = run_program(
        "serve", "--data-dir", tmp_path, "--admin.faults=true", "--payments.provider=stripe",
        environment={"RESALEHUB_STRIPE_API_SECRET": "sk_live_example"})
    assert status != 0 and "admin.faults is only for" in error


def test_any_node_kills_an_actor_and_a_new_one_has_its_state(start_node):
    nodes = start_three(start_node, FAULTS)
    seller = RetryingMarket(nodes[0].http).seller()
    for node in nodes:
        listing = seller.sell()
        recovery = json.loads(ctl(node, "fault", "kill", listing["id"], "--json"))
        assert recovery["version"] == recovery["version_before"] > 0
        assert seller.get_listing(listing)["status"] == listing["status"]
    wait_for(lambda: sum(one.log_text().count("entity_failed") for one in nodes), 3)


def test_dropped_and_delayed_commands_take_effect_once(start_node):
    node = start_node(FAULTS)
    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person()
    listing = seller.sell(quantity=2)
    ctl(node, "fault", "drop", "order.place", "--times", 2)
    buyer.buy(listing)
    assert hits(node) == 2
    wait_for(lambda: balance(seller), (4050, 0, 0))

    ctl(node, "fault", "delay", "balance.book", "--ms", 60000)
    buyer.buy(listing)
    wait_for(lambda: hits(node), 1)
    assert balance(seller) == (4050, 0, 0)
    assert "no fault is active; hits of balance.book: 1" in ctl(node, "fault", "end")
    wait_for(lambda: balance(seller), (8100, 0, 0))


def test_a_fault_ends_by_itself_and_a_wrong_name_lists_the_right_ones(start_node):
    node = start_node(FAULTS)
    operator = Client(node.admin)
    operator.put("/admin/fault", {"message": "user.sign_up", "duration_ms": 1}).expect(200)
    wait_for(lambda: operator.get("/admin/fault").expect(200)["left_ms"], 0)
    Market(node.http).person()
    assert hits(node) == 0
    for wrong, right in ("balanse.book", " balance "), ("balance.bok", " book "):
        assert right in run_program("ctl", "fault", "drop", wrong, "--admin", node.admin)[2]
