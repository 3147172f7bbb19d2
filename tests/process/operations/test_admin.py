"""The admin listener: access control, state of nodes and partitions, inspection of entities,
traces, metrics."""

import re

import pytest

from harness.client import Client
from harness.node import Node, run_program
from harness.waiting import wait_until

PARTITIONS = 8  # as in harness/node.py

TOKEN = "operators-only-4711"
TRACE = "0af7651916cd43dd8448eb211c80319c"
TRACEPARENT = f"00-{TRACE}-b7ad6b7169203331-01"
UNKNOWN_LISTING = "lst_00000000000000000000000000000"


class ProtectedNode(Node):
    """A node whose admin listener requires a token."""

    def responds(self, path):
        client = Client(self.admin, TOKEN, seconds=2)
        try:
            return client.get(path).status == 200
        except OSError:
            return False
        finally:
            client.close()


@pytest.fixture
def admin(node):
    client = Client(node.admin)
    wait_until(lambda: (client.get("/admin/nodes").json or [{}])[0].get("replicas") == PARTITIONS,
               "the controller knows all partitions")
    yield client
    client.close()


# -- refusals --------------------------------------------------------------------------------------


def test_unknown_paths_are_not_found(admin):
    for path in ("/admin/where/x", f"/admin/entities/{UNKNOWN_LISTING}", "/admin/entities/x",
                 "/admin/entities/zzz_00000000000000000000000000000"):
        admin.get(path).expect_problem(404, "not_found")
    for path in ("/admin/nodes/n9/drain", "/admin/nodes/n9/keep"):
        admin.post(path, {}).expect_problem(404, "not_found")
    admin.delete("/admin/nodes/n9").expect_problem(404, "not_found")
    for number in (str(PARTITIONS), "-1", "x", "1.5", "99999999999999999999"):
        admin.post(f"/admin/partitions/{number}/transfer", {"to": "n1"}).expect_problem(
            404, "not_found"
        )
    admin.post("/admin/partitions/0/transfer", {"to": "n9"}).expect_problem(404, "not_found")


def test_the_last_node_is_neither_drained_nor_removed(admin):
    admin.post("/admin/nodes/n1/drain", {}).expect_problem(409, "invalid_transition")
    admin.delete("/admin/nodes/n1").expect_problem(409, "invalid_transition")
    admin.delete("/admin/nodes/n1?dead=1").expect_problem(409, "invalid_transition")
    [node] = admin.get("/admin/nodes").expect(200)
    assert node["state"] == "active"


def test_admin_paths_are_not_served_on_the_public_listener(node):
    client = Client(node.http)
    for path in (
        "/admin/nodes",
        "/admin/partitions",
        f"/admin/entities/{UNKNOWN_LISTING}",
        "/metrics",
    ):
        assert client.exchange("GET", path, None, {}).expect_problem(404, "not_found")


def test_admin_listener_on_other_addresses_needs_a_token(node):
    for address, token in (("0.0.0.0", ""), ("[::]", ""), ("192.0.2.1", ""), ("127.0.0.1", "short"),
                           ("127.0.0.1", "with a blank in the middle")):
        status, printed, error = run_program(
            "serve", "--data-dir", node.directory / "other", "--http", "127.0.0.1:0",
            "--links.port=0", "--admin", f"{address}:0",
            environment={"RESALEHUB_ADMIN_TOKEN": token})
        assert status == 2 and not printed and "admin." in error, error


def test_admin_requests_without_the_token_are_refused():
    with ProtectedNode(environment={"RESALEHUB_ADMIN_TOKEN": TOKEN}) as protected:
        for token in (None, "operators-only-4712", TOKEN + "x", TOKEN[:-1]):
            client = Client(protected.admin, token)
            for path in ("/admin/nodes", "/metrics", "/healthz", "/readyz", "/nothing"):
                client.get(path).expect_problem(401, "unauthenticated")
            client.post("/admin/nodes/n1/drain", {}).expect_problem(401, "unauthenticated")
        Client(protected.admin, TOKEN).get("/admin/nodes").expect(200)
        Client(protected.http).get("/healthz").expect(200)
        status, printed, _ = run_program("config", "explain",
                                         environment={"RESALEHUB_ADMIN_TOKEN": TOKEN})
        assert status == 0 and TOKEN not in printed
        assert TOKEN not in protected.log_text()


# -- nodes, partitions, entities -------------------------------------------------------------------


def test_node_and_partition_counts_are_consistent(admin):
    [node] = admin.get("/admin/nodes").expect(200)
    assert node["node"] == "n1" and node["state"] == "active" and node["reachable"] is True
    assert node["leaders"] == node["replicas"] == PARTITIONS
    partitions = admin.get("/admin/partitions").expect(200)
    assert [one["partition"] for one in partitions] == list(range(PARTITIONS))
    assert all(one["leader"] == "n1" and one["replicas"] == ["n1"] and one["learners"] == []
               for one in partitions)
    assert admin.post("/admin/partitions/7/transfer", {"to": "n1"}).expect(200) == partitions[7]
    assert admin.post("/admin/nodes/n1/keep", {}).expect(200) == node


def test_an_entity_is_found_and_inspected_with_its_history(admin, seller):
    listing = seller.sell()["id"]
    place = admin.get(f"/admin/where/{listing}").expect(200)
    assert place["id"] == listing and place["leader"] == "n1" and place["replicas"] == ["n1"]
    seen = admin.get(f"/admin/entities/{listing}").expect(200)
    assert seen["id"] == listing and seen["kind"] == "listing" and seen["events"] == []
    assert seen["partition"] == place["partition"]
    assert seen["shown"]["id"] == listing and seen["shown"]["version"] == seen["version"]
    assert seen["state"]["version"] == seen["version"]
    whole = admin.get(f"/admin/entities/{listing}?history=1").expect(200)
    events = whole["events"]
    assert [one["version"] for one in events] == list(range(1, whole["version"] + 1))
    assert all(one["by"] == seller.id and one["fields"] is not None for one in events)
    assert all(re.fullmatch(r"\d{4}-.*Z", one["at"]) for one in events)
    last = admin.get(f"/admin/entities/{listing}?history=1&after={whole['version'] - 1}")
    assert last.expect(200)["events"] == events[-1:]


def test_secrets_are_not_shown(admin, seller):
    response = admin.get(f"/admin/entities/{seller.id}?history=1")
    assert response.expect(200)["state"]["password_hash"] == "(hidden)"
    assert b"argon2" not in response.body
    record = admin.get("/admin/entities/ctl_00000000000000000000000000001?history=1")
    assert record.expect(200)["state"]["nodes"][0]["key"] == "(hidden)"


# -- traces and metrics ----------------------------------------------------------------------------


def test_a_trace_is_followed_from_the_client_to_the_entity(start_node):
    node = start_node({"log.level": "debug"})
    client = Client(node.http)
    body = {"email": "t@example.org", "password": "long enough", "display_name": "T"}
    response = client.post_with_key("/v1/auth/signup", body, headers={"traceparent": TRACEPARENT})
    user = response.expect(201)["user"]["id"]
    returned = response.field("traceparent")
    assert re.fullmatch(rf"00-{TRACE}-[0-9a-f]{{16}}-01", returned) and returned != TRACEPARENT
    span = returned.split("-")[2]

    def logged(*parts):
        return any(TRACE in line and all(part in line for part in parts)
                   for line in node.log_text().splitlines())

    # Both lines are logged after the response has been sent.
    request = response.field("Request-Id")
    wait_until(lambda: logged('"event":"request"', request), "the request is logged")
    wait_until(
        lambda: logged('"event":"entity_responded"', user, span), "the entity's response is logged"
    )


@pytest.mark.parametrize(
    "sent",
    [
        "",
        "x",
        TRACEPARENT.upper(),
        TRACEPARENT.replace(TRACE, "0" * 32),
        TRACEPARENT + "-more",
        "ff" + TRACEPARENT[2:],
    ],
)
def test_a_bad_traceparent_is_not_followed(node, sent):
    response = Client(node.http).get("/v1/listings", headers={"traceparent": sent})
    response.expect(200)
    assert response.field("traceparent") is None


def test_every_component_has_metrics(node, admin):
    Client(node.http).get("/v1/listings").expect(200)
    page = admin.get("/metrics").body.decode()
    for name in (
        "ready 1",
        f"leaderships {PARTITIONS}",
        f"replicas {PARTITIONS}",
        "members_unreachable 0",
        "entity_requests_queued ",
        f"elections_won_total {PARTITIONS}",
        "log_syncs_total ",
        "links_up 0",
        'link_faults_total{fault="expired"} 0',
        "peer_messages_refused_total ",
        "connections_accepted_total ",
    ):
        assert f"resalehub_{name}" in page, name
    names = re.findall(r"^# TYPE (\S+)", page, re.MULTILINE)
    assert len(names) == len(set(names))
    assert re.search(r'http_request_duration_seconds_bucket\{route="/v1/listings",status="200"',
                     page)
