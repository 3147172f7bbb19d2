"""The comparisons of the compatibility tests find each kind of incompatible change, and accept
additions. The tests edit a copy of the recordings of one release; they start no node."""

import copy
import functools
import operator

import pytest

from harness import breaks, compatibility, releases

REMOVED = object()
ORDER = ("components", "schemas", "order_view")
PARCEL = ("components", "schemas", "order_parcel_request")
SHIP = ("paths", "/v1/orders/{id}/ship", "post")
SHIPPING = "POST /v1/orders/{}/ship"


@pytest.fixture(scope="module")
def release():
    return releases.Release("906033a")


def changes_after(compare, recorded, path, value):
    """Sets or removes the value at `path` in a copy, and returns what `compare` finds."""
    edited = inner = copy.copy(recorded)
    for key in path[:-1]:
        inner[key] = copy.copy(inner[key])
        inner = inner[key]
    if value is REMOVED:
        del inner[path[-1]]
    else:
        inner[path[-1]] = value
    return list(compare(recorded, edited))


def test_every_archive_is_small_and_the_previous_version_has_one():
    assert releases.previous_name() in releases.names()
    assert all(file.stat().st_size < 1_000_000 for file in releases.FOLDER.rglob("*.tar.xz"))


@pytest.mark.parametrize("path, value, expected", [
    (SHIP, REMOVED, " is missing"),
    ((*SHIP, "responses", "200"), REMOVED, ": response 200 is missing"),
    ((*SHIP, "x-scope"), "other", ": x-scope changed from orders:write to other"),
    ((*SHIP, "security"), [{"basic": []}], ": needs other credentials"),
    ((*SHIP, "parameters", 1), REMOVED, ": header parameter If-Match is missing"),
    ((*SHIP, "parameters", 1, "required"), True, ": header parameter If-Match is now required"),
    ((*ORDER, "properties", "placed_at"), REMOVED, ": response 200.placed_at is missing"),
    ((*ORDER, "properties", "version", "type"), "string",
     ": response 200.version can now be string"),
    ((*ORDER, "properties", "version", "type"), ["integer", "null"],
     ": response 200.version can now be null"),
    ((*ORDER, "properties", "status", "enum"), [], ": response 200.status lost the value paid"),
    ((*ORDER, "required"), [], ": response 200.id is now optional"),
    (("components", "schemas", "money", "properties", "currency"), REMOVED,
     ": response 200.lines[].unit_price.currency is missing"),
    ((*PARCEL, "properties", "carrier"), REMOVED, ": request.carrier is missing"),
    ((*PARCEL, "properties", "carrier"), {"type": "integer"},
     ": request.carrier no longer accepts string"),
    ((*PARCEL, "properties", "carrier"), {"type": "string", "maxLength": 2},
     ": request.carrier has a stricter maxLength: 2"),
    ((*PARCEL, "required"), ["weight"], ": request.weight is now required"),
])
def test_an_incompatible_route_is_found(release, path, value, expected):
    document = release.interface["documents"]["public"]
    assert SHIPPING + expected in changes_after(compatibility.api_changes, document, path, value)


@pytest.mark.parametrize("path, value", [
    (("paths", "/v1/new"), {"get": {"responses": {}}}),
    ((*SHIP, "summary"), "Another text."),
    ((*SHIP, "security"), []),
    ((*ORDER, "properties", "gift"), {"type": "boolean"}),
    ((*PARCEL, "properties", "weight"), {"type": "integer"}),
    ((*PARCEL, "required"), []),
])
def test_a_compatible_route_is_accepted(release, path, value):
    document = release.interface["documents"]["public"]
    assert changes_after(compatibility.api_changes, document, path, value) == []


def test_a_missing_event_or_field_of_an_event_is_found(release):
    after = functools.partial(changes_after, compatibility.event_type_changes,
                              release.interface["event_types"])
    assert after(["order.shipped"], REMOVED) == ["event order.shipped is missing"]
    assert after(["order.shipped", "properties", "data", "properties", "title"], REMOVED) == [
        "event order.shipped: .data.title is missing"]


@pytest.mark.parametrize("name, accepted, is_compatible", [
    ("cluster.partitions", REMOVED, False),
    ("cluster.partitions", "2 to 32768", False),
    ("cluster.partitions", "1 to 4096", False),
    ("cluster.partitions", "0 to 65536", True),
    ("node.role", "all, gateway", False),
    ("node.role", "all, gateway, data, witness", True),
    ("node.name", "1 to 9", False),
    ("log.requests", "true, false, errors", True),
    ("new.option", "text", True),
])
def test_an_option_must_accept_its_old_values(release, name, accepted, is_compatible):
    found = changes_after(compatibility.option_changes, release.interface["options"], [name],
                          accepted)
    assert [one.split()[1] for one in found] == ([] if is_compatible else [name])


@pytest.mark.parametrize("path, value, expected", [
    (["resalehub ctl drain"], REMOVED, "resalehub ctl drain is missing"),
    (["resalehub ctl format", "--open"], REMOVED, "resalehub ctl format: --open is missing"),
    (["resalehub ctl format", "--open", "takes_value"], True,
     "resalehub ctl format: --open needs a value"),
    (["resalehub ctl", "--admin", "is_required"], True, "resalehub ctl: --admin is now required"),
    (["resalehub ctl", "--token", "variable"], None,
     "resalehub ctl: --token no longer reads RESALEHUB_ADMIN_TOKEN"),
    (["resalehub ctl inspect", "argument 1"], REMOVED,
     "resalehub ctl inspect: argument 1 is missing"),
])
def test_an_incompatible_command_is_found(release, path, value, expected):
    commands = release.interface["commands"]
    assert changes_after(compatibility.command_changes, commands, path, value) == [expected]


def test_an_incompatible_metric_is_found(release):
    metrics = release.interface["metrics"]
    name = min(name for name, one in metrics.items()
               if one["type"] == "counter" and len(one["labels"] or []) == 1)
    after = functools.partial(changes_after, compatibility.metric_changes, metrics)
    assert after([name], REMOVED) == [f"metric {name} is missing"]
    assert after([name, "type"], "gauge") == [f"metric {name} changed from counter to gauge"]
    assert after([name, "labels"], []) == [
        f"metric {name} lost the label {metrics[name]['labels'][0]}"]
    assert after([name, "labels"], None) == []


def test_a_lost_stored_field_event_or_timer_is_found(release):
    order = release.entities[release.market["open_orders"]["shipped"]]
    after = functools.partial(changes_after, compatibility.lost_values, order)
    for field in order["state"]:
        assert after(["state", field], REMOVED) == [f".state.{field} is missing"]
    assert after(["events", 0, "type"], "other") == [
        '.events[0].type changed from "placed" to "other"']
    for part in "events", "timers":
        count = len(order[part])
        assert after([part, 0], REMOVED) == [f".{part} shrank from {count} to {count - 1} items"]
    assert after(["events"], order["events"][::-1])
    assert after(["state", "new_field"], 1) == []
    assert after(["timers"], [{"name": "new"}, *order["timers"]]) == []


def test_a_changed_response_is_found(release):
    path = f"/v1/orders/{release.market['open_orders']['paid']}"
    response = release.responses["buyer"][path]
    after = functools.partial(changes_after, compatibility.lost_values, response)
    amount = ["body", "totals", "total", "amount"]
    cents = functools.reduce(operator.getitem, amount, response)
    assert after(["body", "placed_at"], REMOVED) == [".body.placed_at is missing"]
    assert after(amount, cents + 1) == [
        f".body.totals.total.amount changed from {cents} to {cents + 1}"]
    assert after(["body", "version"], 0)
    assert after(["body", "version"], response["body"]["version"] + 1) == []
    refusal = release.responses["other"][path]
    assert ".status changed from 404 to 200" in compatibility.lost_values(refusal, response)


@pytest.mark.parametrize("path, value, expected", [
    (ORDER, REMOVED,
     "schema order_view is missing: pin its name in base/encoding/schema_names.cpp"),
    ((*SHIP, "responses", "200", "content", "application/json", "schema"),
     {"$ref": "#/components/schemas/listing_view"},
     f"{SHIPPING}.responses.200.content.application/json.schema no longer refers to "
     "#/components/schemas/order_view"),
])
def test_a_renamed_schema_is_found(release, path, value, expected):
    document = release.interface["documents"]["public"]
    assert changes_after(compatibility.schema_name_changes, document, path, value) == [expected]


@pytest.mark.parametrize("path, value, expected", [
    (["properties", "status", "x-extensible-enum"], ["paid", "lost"], []),
    (["properties", "status", "x-extensible-enum"], ["lost"], [".status lost the value paid"]),
    (["properties", "status", "enum"], ["paid"], [".status is now a closed enum"]),
    (["additionalProperties"], REMOVED, [" is now a closed object"]),
])
def test_an_open_response_must_stay_open_and_keep_its_values(path, value, expected):
    def compare(old, new):
        return compatibility.SchemaComparison({}, {}).changes(old, new, "", is_request=False)

    schema = {"type": "object", "additionalProperties": True,
              "properties": {"status": {"type": "string", "x-extensible-enum": ["paid"]}}}
    assert changes_after(compare, schema, path, value) == expected


@pytest.mark.parametrize("change, name", [
    (f"{SHIPPING} is missing", f"route {SHIPPING}"),
    (f"{SHIPPING}: response 200.lines[].sku is missing",
     f"field {SHIPPING} response 200.lines[].sku"),
    (f"{SHIPPING}: response 200.status lost the value paid",
     f"field {SHIPPING} response 200.status = paid"),
    (f"{SHIPPING}: request.weight is now required", f"field {SHIPPING} request body.weight"),
    (f"{SHIPPING}: request.carrier no longer accepts null",
     f"field {SHIPPING} request body.carrier as null"),
    (f"{SHIPPING}: header parameter If-Match is missing",
     f"field {SHIPPING} request header If-Match"),
    ("option node.role accepted all, data, and now only all", "option node.role"),
    ("resalehub ctl drain is missing", "command resalehub ctl drain"),
    ("resalehub ctl format: --open is missing", "flag resalehub ctl format --open"),
    ("metric resalehub_ready is missing", "metric resalehub_ready"),
    ("live: server.gap: .data.to can now be null", "message live server.gap.data.to"),
])
def test_a_change_has_the_name_that_its_line_in_the_list_of_breaks_matches(change, name):
    assert breaks.name_of(change) == name
    assert breaks.is_listed(name, [name]) and breaks.is_listed(name, [name[:-3] + "*"])
    assert not breaks.is_listed(name, [name[:-3]])


@pytest.mark.parametrize("operation, change, name", [
    ("GET /v1/listings", ".body.data[3].latitude changed from 1 to 2",
     "value GET /v1/listings .data[].latitude"),
    ("GET /v1/listings", ".body.data[3].sku is missing",
     "field GET /v1/listings response 200.data[].sku"),
    ("GET /v1/listings", '.body.data[3].title changed from "a" to "b"', None),
    ("GET /v1/listings", ".body.data shrank from 4 to 3 items", None),
    ("GET /v1/listings", ".status changed from 200 to 404", None),
    ("GET /v1/orders/{}", ".body.totals.total.amount changed from 1 to 2", None),
])
def test_no_break_excuses_lost_texts_items_or_money(operation, change, name):
    assert breaks.name_of_response_change(operation, False, change) == name
