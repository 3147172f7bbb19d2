"""The program keeps the interface of commit 56dc9fb. docs/operate/format2.md lists what differs."""

import datetime
import json

import pytest

from harness import compatibility, first_interface, releases
from harness.client import Client
from harness.node import run_program
from harness.story import Market

OPTIONS = {"cluster.partitions": 2, "checkout.hold_ms": 123_000, "links.frame_bytes": "2MiB"}
KNOWN_API_CHANGES = {
    "public": {
        # Only for a client that asks for a session in cookies.
        "POST /v1/auth/login: response 200 can now be object 2",
        "POST /v1/auth/refresh: response 200 can now be object 2",
        "POST /v1/auth/signup: response 201 can now be object 2",
        # Only in a room that was opened for an order, which that version could not do.
        "POST /v1/rooms: response 200.context.listing_id can now be null",
        "POST /v1/rooms: response 201.context.listing_id can now be null",
        "GET /v1/rooms/{}: response 200.context.listing_id can now be null",
        "PUT /v1/rooms/{}/read: response 200.context.listing_id can now be null",
    },
    # Ids are opaque. The prefix of that time now belongs to the market's own payments.
    "admin": {"GET /sandbox/payments: response 200.data[].id has another pattern"},
}


@pytest.fixture(scope="module")
def old():
    return first_interface.recorded()


@pytest.mark.parametrize("listener", ["public", "admin"])
def test_the_routes_are_compatible(old, node, listener):
    changes = compatibility.api_changes(old["documents"][listener],
                                        releases.read_documents(node)[listener])
    assert set(changes) == KNOWN_API_CHANGES[listener]


def test_pages_have_a_previous_cursor_that_is_null(market, seller):
    seller.sell()
    seller.sell()
    for path in "/v1/me/listings", "/v1/listings":
        first = seller.api.get(f"{path}?limit=1").expect(200)["page"]
        assert first["prev_cursor"] is None
    cursor = seller.api.get("/v1/me/listings?limit=1").json["page"]["next_cursor"]
    second = seller.api.get(f"/v1/me/listings?limit=1&cursor={cursor}").expect(200)["page"]
    assert second == {"next_cursor": None, "prev_cursor": None, "has_more": False}
    assert market.operator().get("/sandbox/payments").expect(200)["page"]["prev_cursor"] is None


@pytest.mark.parametrize("part, read", [("problems", first_interface.read_problems),
                                        ("live", first_interface.read_live_messages),
                                        ("ctl", first_interface.read_ctl_output)])
def test_problems_messages_and_the_output_of_ctl_are_compatible(old, node, part, read):
    assert list(compatibility.lost_values(old[part], read(node))) == []


def test_the_options_commands_and_flags_are_compatible(old):
    assert list(compatibility.option_changes(old["options"], releases.read_options())) == []
    assert list(compatibility.command_changes(old["commands"], releases.read_commands())) == []


def test_an_old_option_takes_effect_with_a_warning(node, seller, buyer):
    reserved = buyer.reserve(buyer.check_out(seller.sell()))
    began, ends = (datetime.datetime.fromisoformat(reserved[name])
                   for name in ("created_at", "reservation_expires_at"))
    assert 123 <= (ends - began).total_seconds() < 183
    assert "is an old name; write checkout.reservation_ms" in node.log_text()

    status, printed, errors = run_program("config", "explain", "--json",
                                          "--limits.asks_in_flight_per_partition=7")
    values = {one["name"]: one["value"] for one in json.loads(printed)}
    assert status == 0 and values["limits.requests_per_partition"] == 7
    assert "is an old name; write limits.requests_per_partition" in errors


def test_only_a_migrated_market_serves_the_old_names_of_metrics(old, start_node):
    node = start_node({"cluster.partitions": 1})
    current = releases.read_metrics(node)
    assert len(old["metrics"].keys() - current.keys()) == 19
    assert node.stop() == 0
    identity = json.loads((node.data / "identity").read_text())
    identity["first_format"] = 2
    (node.data / "identity").write_text(json.dumps(identity))
    node.restart()

    Market(node.http, node.admin).person()
    both = releases.read_metrics(node)
    assert list(compatibility.metric_changes(old["metrics"], both)) == []
    assert current.keys() <= both.keys()
    faults = first_interface.read_link_faults(node)
    assert set(faults) - set(old["link_faults"]) == {"unexpected_tls", "duplicate_node"}
    assert set(old["link_faults"]) <= set(faults)
    page = Client(node.admin).get("/metrics").body.decode()
    values = dict(line.rsplit(" ", 1) for line in page.splitlines())
    assert values["resalehub_activations_total"] != "0"
    assert values["resalehub_disk_room"] == values["resalehub_disk_space_level"]
