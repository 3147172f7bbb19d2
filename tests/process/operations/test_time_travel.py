"""Earlier states of entities, and the causal trace of an order."""

import json

from harness.node import run_program
from harness.waiting import wait_until


def output_of(node, *words):
    status, output, errors = run_program(*words, "--admin", node.admin)
    assert status == 0, errors
    return output


def test_inspect_shows_an_earlier_state(node, market):
    sam = market.seller()
    listing = sam.sell(title="First title")
    sam.edit(listing, title="Second title")
    shown = output_of(node, "ctl", "inspect", listing["id"], "--history",
                      "--as-of", str(listing["version"]))
    assert "First title" in shown and "Second title" not in shown


def test_inspect_shows_the_names_of_people(node, market):
    sam, ada = market.seller(), market.person()
    listing = sam.sell()
    [order] = ada.buy(listing)["order_ids"]
    public = ada.api.get(f"/v1/orders/{order}").expect(200)
    assert public["buyer"]["display_name"] and public["seller"]["display_name"]

    def shown(entity, *more):
        return json.loads(output_of(node, "ctl", "inspect", entity, "--json", *more))["shown"]

    assert (shown(order)["buyer"], shown(order)["seller"]) == (public["buyer"], public["seller"])
    assert shown(listing["id"], "--as-of", str(listing["version"]))["seller"] == listing["seller"]


def test_trace_shows_one_purchase_and_every_state_on_its_way(node, market):
    listing = market.seller().sell(quantity=2)
    ada = market.person()
    other, checkout = ada.buy(listing), ada.buy(listing)
    [order] = checkout["order_ids"]

    def complete_trace():
        found = json.loads(output_of(node, "trace", order, "--json"))["decisions"]
        kinds = {one["kind"] for one in found}
        return {"payment", "listing", "earning", "balance"} <= kinds and found

    decisions = wait_until(complete_trace, "the deliveries of the purchase are traced")
    assert [(one["entity"], one["by"]) for one in decisions if one["depth"] == 0] == [
        (checkout["id"], ada.id)]
    assert other["id"] not in {one["by"] for one in decisions}
    assert "  order: placed" in output_of(node, "trace", order)

    operator = market.operator()
    for entity, last in {one["entity"]: one["version"] for one in decisions}.items():
        for version in range(1, last + 1):
            past = operator.get(f"/admin/entities/{entity}?history=1&as_of={version}").expect(200)
            assert past["version"] == len(past["events"]) == version


def test_trace_finds_an_effect_late_in_a_long_history(market):
    sam, operator = market.seller(), market.operator()
    listing = sam.sell()
    for number in range(100):
        sam.edit(listing, description=f"{number} " + "long " * 700)
    assert operator.get(f"/admin/entities/{listing['id']}?history=1").expect(200)["more"]
    [order] = market.person().buy(listing)["order_ids"]
    trace = operator.get(f"/admin/entities/{order}/trace").expect(200)
    assert listing["id"] in {one["entity"] for one in trace["decisions"]}
    assert trace["incomplete"] == []
