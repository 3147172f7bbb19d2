"""Sends invalid input to every route of the OpenAPI document, so new routes are tested without
further work. Each test goes through all routes and reports every wrong response."""

import json

import pytest

from harness.advertising import advertise, send_file
from harness.client import Client, fresh_key
from harness.codes import add_app
from harness.document import PROBLEM, document_of
from harness.market import change_market
from harness.node import Node
from harness.parcels import Parcel
from harness.payouts import earn, onboard, pay_out
from harness.samples import of_wrong_type, out_of_bounds, sample, sample_object, with_field
from harness.shims import ShiftedClock
from harness.story import Market
from harness.waiting import wait_until

HANDSHAKE = "/v1/ws"  # is tested in test_websocket_tickets.py

UNKNOWN = "00000000000000000000000000000"
PREFIX = {"listings": "lst", "carts": "crt", "checkouts": "chk", "orders": "ord", "rooms": "room",
          "payouts": "pout",
          "campaigns": "cmp", "extras": "ext", "jobs": "job",
          "webhook-endpoints": "whk",
          "disputes": "dsp", "order-groups": "grp", "reviews": "rev", "users": "usr",
          "cases": "case", "support-tickets": "tkt",
          "payments": "pay", "refunds": "rfd",
          "questions": "qst"}
LIFTED = ["forms_per_hour"]
OPTIONS = {"questions.blocked_words": "spam", "backup.secret": "x" * 32, "backup.pause_ms": 9000}


class Prober:
    """Calls operations with one invalid part and collects the unexpected responses."""

    def __init__(self, market, person):
        self.market = market
        self.listed = [*document_of(market.http).operations, *document_of(market.admin).operations]
        self.person = person
        self.errors = []

    def operations(self, fits=lambda one: True):
        return [one for one in self.listed if one.pattern != HANDSHAKE and fits(one)]

    def path(self, operation, path_variables=None):
        """Returns the path with the given values, by default well-formed ids that do not exist."""
        path = operation.pattern
        kind = path.split("/")[2] if path.startswith(("/v1/", "/admin/")) else ""
        if path.startswith("/v1/admin/cases/"):
            kind = "cases"
        given = {"id": f"{PREFIX.get(kind, 'lst')}_{UNKNOWN}", "line_id": "1",
                 "message_id": f"msg_{UNKNOWN}", "name": "n9", "listing_id": f"lst_{UNKNOWN}",
                 "provider": "nobody", "hash": f"pic_{UNKNOWN}", "seller_id": f"usr_{UNKNOWN}",
                 "token": "forged", "revision": "99", "language": "xx", "service": "nothing",
                 "number": "99", "code": "no_such_code",
                 "user_id": f"usr_{UNKNOWN}"} | (path_variables or {})
        for place in operation.path_variables:
            path = path.replace(f"{{{place}}}", given[place])
        return path

    def body(self, operation):
        if str(operation) == "PATCH /v1/carts/{id}/items/{line_id}":
            return {"quantity": 1}  # each field is optional, but one is needed
        schema = operation.body
        return None if schema is None else sample_object(operation.document, schema)

    def call(self, operation, query="", token="own", **wrong):
        address = self.market.admin if operation.on_admin else self.market.http
        client = Client(address, self.person.api.token if token == "own" else token)
        request = {"body": self.body(operation)} | wrong
        if operation.requires_key and "key" not in wrong:
            request["key"] = fresh_key()
        if str(operation) == "POST /v1/offers/{id}/accept" and not request.get("if_match"):
            request["if_match"] = '"v1"'  # it is required
        path_variables = request.pop("path_variables", None)
        try:
            return client.call(
                operation.method, self.path(operation, path_variables) + query, **request
            )
        finally:
            client.close()

    def expect(self, operation, response, status, *codes, pointer=None):
        if response.status != status or response.json["code"] not in codes:
            self.errors.append(f"{operation}: expected {status} {codes}: {response}")
        elif pointer is not None and pointer not in [
                one["pointer"] for one in response.json.get("errors", [])]:
            self.errors.append(f"{operation}: no error points to {pointer}: {response}")

    def report(self):
        assert not self.errors, "\n".join(["", *self.errors])


@pytest.fixture
def prober(market):
    one = Prober(market, market.staff("administrator", "Pia"))
    one.person.open_seller_account()
    yield one
    one.report()


@pytest.fixture(scope="module", autouse=True)
def turn_modules_on(node):
    change_market(node, membership={"on": True}, extras={"on": True}, auctions={})


@pytest.fixture(autouse=True)
def check_node_is_running(node):
    pid = node.pid
    yield
    assert node.is_running() and node.pid == pid and node.responds("/healthz"), node.log_tail()

# -- access ----------------------------------------------------------------------------------------


def test_every_protected_route_refuses_a_missing_token(prober):
    for one in prober.operations(lambda one: one.needs_token):
        prober.expect(one, prober.call(one, token=None), 401, "unauthenticated")


def test_every_protected_route_refuses_an_invalid_token(prober):
    forged = prober.person.api.token[:-4] + "AAAA"
    for one in prober.operations(lambda one: one.accepts_token):
        for token in ("x", "a.b.c", forged):
            prober.expect(one, prober.call(one, token=token), 401, "unauthenticated")


def test_an_expired_token_is_refused_except_on_public_pages():
    with ShiftedClock() as clock:
        with Node(environment=clock.environment) as node:
            market = Market(node.http, node.admin)
            prober = Prober(market, market.seller("Pia"))
            clock.advance(3600)
            for one in prober.operations(lambda one: one.accepts_token):
                if one.needs_token:
                    prober.expect(one, prober.call(one), 401, "token_expired")
                else:
                    assert prober.call(one).status != 401, one
            prober.report()


def test_public_routes_ignore_an_invalid_token(prober):
    for one in prober.operations(lambda one: not one.accepts_token and not one.on_admin):
        assert prober.call(one, token="x").status != 401 or one.pattern.startswith("/v1/auth/"), one


@pytest.mark.parametrize("roles", [[], ["moderator", "support", "administrator"]])
def test_other_users_resources_are_not_found(prober, market, roles):
    owner, eve = market.seller("Sam"), market.seller("Eve")
    thing = owner.sell(quantity=3)
    bea = market.person("Bea")
    cart = bea.add_to_cart(bea.cart(), thing)
    paid = bea.buy(owner.sell())
    refund = owner.api.post_with_key("/v1/refunds", {"order_id": paid["order_ids"][0]}).expect(201)
    onboard(owner)
    earn(owner, bea)
    parcel = Parcel(owner, bea).request_label().wait_for("ready")
    foreign = {
        "sandbox": parcel, "shipments": parcel,
        "payouts": {"id": pay_out(owner)["id"]},
        "payments": {"id": paid["payment_id"]},
        "refunds": {"id": refund["id"]},
        "api-keys": owner.create_key("orders:read"),
        "campaigns": {"id": advertise(owner, thing).split("/")[-1]},
        "jobs": {"id": send_file(owner, "title,price\nLamp,5",
                                 "?category=home&condition=good").expect(201)["id"]},
        "legal": {}, "market": {},
        "hooks": {},
        "media": {}, "uploads": {},  # test_pictures.py tries those of other people
        "extras": {},  # test_extra_purchases.py tries those of others
        "unsubscribe": {},
        "notices": {}, "restrictions": {}, "visitor": {},  # test_notices.py tries those of others
        "devices": bea.api.post("/v1/devices", {
            "endpoint": "https://127.0.0.1/", "keys": {"p256dh": "B" * 87, "auth": "A" * 22}}).json,
        "listings": {"id": owner.draft()["id"]},
        "webhook-endpoints": {"id": bea.api.post_with_key("/v1/webhook-endpoints", {
            "url": "http://localhost/", "types": ["*"]}).expect(201)["id"]},
        "carts": {"id": cart["id"], "line_id": cart["lines"][0]["id"]},
        "offers": {"id": bea.api.post_with_key(f"/v1/listings/{thing['id']}/offers",
                                               {"amount": thing["price"]}).expect(201)["id"]},
        "checkouts": {"id": bea.reserve(bea.check_out(thing))["id"]},
        "orders": {"id": bea.buy(thing)["order_ids"][0]},
        "order-groups": {"id": bea.buy(owner.sell())["order_group_id"]},
        "disputes": {"id": bea.open_dispute(owner.ship(bea.buy(owner.sell())))["id"]},
        "reviews": {"id": bea.review(bea.receive(owner.ship(bea.buy(owner.sell()))))["id"]},
        "rooms": {"id": bea.open_room(thing)["id"]},
        # Only its author can see a question with a blocked word.
        "questions": {"id": bea.api.post_with_key(f"/v1/listings/{thing['id']}/questions",
                                                  {"text": "spam"}).expect(201)["id"]},
        "cases": wait_until(lambda: bea.api.get_all("/v1/cases"), "the question has a case")[0],
        "support-tickets": bea.api.post_with_key("/v1/support-tickets",
                                                 {"subject": "Help", "text": "Why?"}).expect(201),
    }
    add_app(eve)
    market.operator().put(f"/admin/users/{eve.id}/roles", {"roles": roles}).expect(200)
    prober.person = eve
    # Addresses and sessions belong to the caller; a person's profile is public.
    # access_matrix_test.cpp tests the routes for staff.
    public = ("/v1/admin/", "/v1/me/", "/v1/auth/", "/v1/users/")
    for one in prober.operations(lambda one: one.path_variables and one.pattern.startswith("/v1/")
                                 and not one.pattern.startswith(public)):
        path_variables = foreign[one.pattern.split("/")[2]]  # add new resources to `foreign`
        body = prober.body(one)
        if body and "listing_id" in body:
            body["listing_id"] = thing["id"]
        for condition in (None, '"v99"'):  # a version conflict would reveal that it exists
            response = prober.call(
                one, path_variables=path_variables, body=body, if_match=condition
            )
            prober.expect(one, response, 404, "not_found")


def test_an_unknown_id_is_not_found(prober):
    """Except /admin/where, which returns the partition of any id, and addresses, whose ids their
    owner chooses."""
    for one in prober.operations(
        lambda one: one.path_variables
        and str(one) not in ("GET /admin/where/{id}", "PUT /v1/me/addresses/{id}",
                             "DELETE /v1/me/wishlist/{listing_id}",
                             "PUT /admin/consumers/{name}")
    ):
        for wrong in (f"usr_{UNKNOWN}", UNKNOWN, "x", "lst_", "lst_" + "U" * 29, "%F0%9F%98%80",
                      f"lst_{UNKNOWN}0", "LST_" + UNKNOWN):
            response = prober.call(one, path_variables={"id": wrong})
            prober.expect(one, response, 404, "not_found")
        prober.expect(one, prober.call(one), 404, "not_found")

# -- parameters and fields -------------------------------------------------------------------------


def test_every_route_refuses_an_unknown_parameter(prober):
    for one in prober.operations():
        prober.expect(one, prober.call(one, "?surprise=1"), 400, "unknown_parameter")


def test_every_parameter_out_of_range_is_refused(prober):
    for one in prober.operations():
        for parameter in one.query:
            name, schema = parameter["name"], parameter["schema"]
            values = []  # an empty parameter counts as missing
            if schema["type"] == "integer":
                values += ["abc", str(schema["minimum"] - 1), str(schema["maximum"] + 1), "1.5",
                           "1e1", "+1", "0x1", "9" * 30]
            elif "enum" in schema:
                values += ["unknown", schema["enum"][0].upper()]
            for value in values:
                prober.expect(one, prober.call(one, f"?{name}={value}"), 400, "invalid_parameter",
                              "invalid_cursor")
            good = str(sample(one.document, name, schema))
            if name != "cursor":
                prober.expect(one, prober.call(one, f"?{name}={good}&{name}={good}"), 400,
                              "invalid_parameter")


def test_every_list_refuses_an_invalid_cursor(prober):
    lists = prober.operations(lambda one: any(p["name"] == "cursor" for p in one.query))
    assert len(lists) >= 4
    for one in lists:
        for cursor in ("x", "AAAA", "a" * 100, "%00", "a+b", "%2e%2e"):
            prober.expect(one, prober.call(one, f"?cursor={cursor}"), 400, "invalid_cursor",
                          "invalid_parameter", "malformed_request", "not_found")


def test_every_keyed_route_requires_a_valid_idempotency_key(prober):
    keyed = prober.operations(lambda one: one.requires_key)
    assert len(keyed) >= 8
    for one in keyed:
        prober.expect(one, prober.call(one, key=None), 400, "idempotency_key_required")
        prober.expect(one, prober.call(one, key=""), 400, "idempotency_key_required",
                      "malformed_request")
        prober.expect(one, prober.call(one, key="k" * 256), 400, "malformed_request")


def test_every_route_refuses_an_unsupported_accept_header(prober):
    for one in prober.operations():
        media = {name for row in one.row["responses"].values() for name in row.get("content", {})}
        if media <= {"application/json", PROBLEM}:
            prober.expect(one, prober.call(one, headers={"Accept": "text/html"}), 406,
                          "not_acceptable")

# -- bodies ----------------------------------------------------------------------------------------


def with_body(prober):
    found = prober.operations(lambda one: one.body is not None)
    assert len(found) >= 15
    return found


def test_every_route_refuses_a_malformed_body(prober):
    for one in with_body(prober):
        for body in (b'{"a":', b"{", b"nonsense", b"{'a':1}", b'{"a":1,}', b"{} {}", b"\xff\xfe",
                     b'{"a":NaN}', b"// x\n{}"):
            prober.expect(one, prober.call(one, body=body), 400, "malformed_json")
        prober.expect(one, prober.call(one, body=b'{"a":1,"a":2}'), 400, "duplicate_key")
        prober.expect(one, prober.call(one, body=b"[" * 200_000), 400, "json_too_deep")


def test_every_route_refuses_an_unsupported_media_type(prober):
    for one in with_body(prober):
        for body in (b"[]", b"null", b"1", b'"text"', b"true"):
            prober.expect(one, prober.call(one, body=body), 422, "validation_failed")
        media = {"Content-Type": "text/plain"}
        prober.expect(one, prober.call(one, body=b"{}", headers=media), 415, "unsupported_media")


def test_every_route_refuses_a_body_over_the_limit(prober):
    for one in with_body(prober):
        body = json.dumps({"a": "x" * (1 << 20)}).encode()
        prober.expect(one, prober.call(one, body=body), 413, "payload_too_large")


def test_every_route_refuses_a_missing_required_body(prober):
    for one in with_body(prober):
        response = prober.call(one, body=b"")
        if one.body_required:
            prober.expect(one, response, 400, "malformed_json")
        elif str(one) == "POST /admin/nodes":  # works only under `resalehub up`
            prober.expect(one, response, 409, "invalid_transition")
        elif str(one) == "POST /admin/join-tokens":  # works only after `resalehub setup`
            prober.expect(one, response, 409, "invalid_transition")
        elif one.pattern.endswith("/payout-account/discard"):  # works only after a password reset
            prober.expect(one, response, 409, "invalid_transition")
        elif str(one).startswith("POST /admin/restore/"):  # works only after a restore
            prober.expect(one, response, 409, "invalid_transition")
        else:
            assert response.status < 400 or response.status in (401, 404), response


def test_every_route_without_a_body_refuses_one(prober):
    for one in prober.operations(lambda one: "requestBody" not in one.row):
        prober.expect(one, prober.call(one, body=b"{}"), 400, "unexpected_body")


def test_every_unknown_field_is_refused(prober):
    for one in with_body(prober):
        for name in ("surprise", "id", "role", "status", "version", "balance"):
            if name in one.body.get("properties", {}):
                continue
            body = with_field(prober.body(one), name, "x")
            prober.expect(one, prober.call(one, body=body), 422, "unknown_field",
                          pointer=f"/{name}")


def test_every_missing_required_field_is_refused(prober):
    for one in with_body(prober):
        for name in one.body.get("required", []):
            body = prober.body(one)
            del body[name]
            prober.expect(one, prober.call(one, body=body), 422, "validation_failed",
                          pointer=f"/{name}")


def test_every_field_of_a_wrong_type_is_refused(prober):
    for one in with_body(prober):
        for name, schema in one.body.get("properties", {}).items():
            for value in of_wrong_type(one.document, schema):
                body = with_field(prober.body(one), name, value)
                prober.expect(one, prober.call(one, body=body), 422, "validation_failed",
                              pointer=f"/{name}")


def test_every_field_out_of_range_is_refused(prober):
    for one in with_body(prober):
        for name, schema in one.body.get("properties", {}).items():
            for value in out_of_bounds(one.document, schema):
                body = with_field(prober.body(one), name, value)
                prober.expect(one, prober.call(one, body=body), 422, "validation_failed",
                              "out_of_range", pointer=f"/{name}")
