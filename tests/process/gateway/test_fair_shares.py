"""When connections or memory are short, the caller with the most gives way, also behind a proxy."""

import contextlib
import json
import pathlib
import resource
import socket

import pytest

from harness import imports, pictures
from harness.client import Client
from harness.node import Node
from harness.raw import Closed, RawConnection
from harness.story import Market
from harness.waiting import wait_until

MIB = 1 << 20
GREEDY = "203.0.113.9"
PROXIED = {"cluster.partitions": 2, "http.trusted_proxies": "127.0.0.1"}


@pytest.fixture
def send():
    """A function that opens a connection, sends a request's head and `body`, and reads nothing."""
    with contextlib.ExitStack() as stack:

        def open_one(node, line, fields=None, body=b"", address=GREEDY):
            connection = stack.enter_context(RawConnection(node.http))
            connection.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
            head = {"Host": node.http, "X-Forwarded-For": address} | (fields or {})
            text = "".join(f"{name}: {value}\r\n" for name, value in head.items())
            return connection.send(f"{line} HTTP/1.1\r\n{text}\r\n".encode() + body)

        yield open_one


def buffered_bytes(node):
    lines = Client(node.admin).get("/metrics").body.decode().splitlines()
    [line] = [one for one in lines if one.startswith("resalehub_client_buffer_bytes ")]
    return float(line.split()[1])


def wait_for_log(node, caller, short, meanwhile=lambda: None):
    def has_line():
        meanwhile()
        lines = [one for one in node.log_text().splitlines() if "caller_gives_way" in one]
        named = [(one["caller"], one["resource"]) for one in map(json.loads, lines)]
        return (caller, short) in named

    wait_until(has_line, f"the log names {caller} and {short}", show=node.log_tail)


def assert_others_are_served(node):
    market = Market(node.http)
    seller = market.seller()
    picture = pictures.upload(seller, pictures.encode(pictures.photograph(grain=2)))
    assert market.person().buy(seller.sell(images=[picture["id"]]))["order_ids"]
    assert market.visitor().get("/v1/openapi.json").status == 200


@pytest.mark.parametrize("is_chunked", [False, True])
def test_bodies_that_never_end_take_an_eighth_of_the_budget(start_node, send, is_chunked):
    node = start_node(PROXIED | {"limits.buffer_bytes": 64 * MIB})
    fields = {"Transfer-Encoding": "chunked"} if is_chunked else {"Content-Length": MIB}
    body = (b"fffff\r\n" if is_chunked else b"") + b" " * (MIB - 9)
    crowd = [send(node, "POST /v1/auth/login", fields, body) for _ in range(100)]
    assert crowd[-1].read_response().code == "overloaded"
    assert MIB < buffered_bytes(node) <= 11 * MIB
    wait_for_log(node, "203.0.113.0/24", "unknown_bodies")

    body = b'{"email": "nobody@example.org", "password": "not the password"}'.ljust(300_000)
    fields = {"Content-Length": len(body), "Content-Type": "application/json"}
    honest = send(node, "POST /v1/auth/login", fields, body, "198.51.100.1")
    assert honest.read_response().status == 401
    assert_others_are_served(node)
    for one in crowd:
        one.close()
    wait_until(lambda: buffered_bytes(node) == 0, "the memory is free again")


def test_responses_that_are_never_read_stay_within_the_budget(start_node, send):
    node = start_node(PROXIED | {"limits.buffer_bytes": 8 * MIB, "log.personal_data": True})
    for _ in range(200):
        send(node, "GET /v1/openapi.json")
    wait_for_log(node, GREEDY, "buffers")
    assert 4 * MIB < buffered_bytes(node) <= 8 * MIB
    assert_others_are_served(node)


def test_large_files_have_a_rate_for_each_address(start_node, send):
    node = start_node(PROXIED)

    def status(path, address=GREEDY):
        with send(node, f"HEAD {path}", address=address) as connection:
            return connection.read_response("HEAD").status

    assert [status("/v1/openapi.json") for _ in range(120)] == [200] * 120
    wait_until(lambda: status("/v1/openapi.json") == 429, "the address is refused")
    assert (status("/"), status("/v1/openapi.json", "198.51.100.1")) == (200, 200)


@pytest.mark.parametrize("kind", ["stream", "websocket"])
def test_one_account_cannot_hold_every_connection(start_node, send, kind):
    node = start_node(PROXIED | {"limits.connections": 40})
    greedy = Market(node.http).person()
    with contextlib.ExitStack() as stack:
        for number in range(60):
            address = f"198.51.100.{number}"
            if kind == "stream":
                fields = {"Authorization": f"Bearer {greedy.api.token}"}
                with contextlib.suppress(Closed):
                    send(node, "GET /v1/events/stream", fields, address=address).read_head()
            else:
                stack.callback(greedy.connect(fields={"X-Forwarded-For": address}).disconnect)
        wait_for_log(node, greedy.id, "connections")
        assert_others_are_served(node)


def test_costly_scans_of_one_seller_rest_while_others_use_the_node(start_node, send):
    node = start_node(PROXIED)
    market = Market(node.http)
    dealer, other = market.seller(), market.person()
    rows = [f"AB-{number};Lamp {number};home;good;9" for number in range(4000)]
    imports.run_import(dealer, "\n".join(["sku;title;category;condition;price", *rows]))
    fields = {"Authorization": f"Bearer {dealer.api.token}"}

    def scan_beside_another_person():
        for _ in range(4):
            send(node, "GET /v1/me/listings?q=nothing", fields)
        other.api.get("/v1/me/listings?q=nothing").expect(200)
        other.api.get("/v1/me").expect(200)

    wait_for_log(node, dealer.id, "processor", scan_beside_another_person)
    assert len(dealer.api.get("/v1/me/listings?sku=AB-17").expect(200)["data"]) == 1
    assert_others_are_served(node)


def test_many_people_behind_one_address_are_not_held_back(start_node):
    resource.setrlimit(resource.RLIMIT_NOFILE, [resource.getrlimit(resource.RLIMIT_NOFILE)[1]] * 2)
    node = start_node({"cluster.partitions": 1, "limits.connections_per_s": 100_000})
    with contextlib.ExitStack() as stack:
        crowd = [stack.enter_context(RawConnection(node.http)) for _ in range(1500)]
        request = b"GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n"
        assert {one.send(request).read_response().status for one in crowd} == {200}


def test_a_flood_of_new_connections_delays_no_other_address(start_node):
    node = start_node({"cluster.partitions": 1, "limits.connections_per_s": 5})
    host, port = node.http.split(":")
    for _ in range(400):  # in the order of their arrival, these would take over a minute
        socket.create_connection((host, int(port)), 5, ("127.0.0.66", 0)).close()
    with RawConnection(node.http) as honest:
        request = b"GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n"
        assert honest.send(request).read_response().status == 200


def test_stalled_uploads_keep_no_picture_out(start_node, send):
    node = start_node(PROXIED)
    market = Market(node.http)
    for person in [market.person() for _ in range(4)]:
        for number in range(4):
            file = bytes([number]) * 3 * MIB
            url = pictures.start_upload(person, file)["url"]
            send(node, f"PUT {url}", {"Content-Length": len(file)}, file[: 2 * MIB])
    assert_others_are_served(node)


class NodeWithFewFiles(Node):
    def command(self):
        return ["prlimit", "--nofile=400:400", *super().command()]


def test_connections_leave_files_for_the_stores():
    with NodeWithFewFiles({"cluster.partitions": 1}) as node, contextlib.ExitStack() as stack:
        market = Market(node.http)
        seller, buyer = market.seller(), market.person()
        crowd = [stack.enter_context(RawConnection(node.http)) for _ in range(400)]
        wait_for_log(node, "127.0.0.0/24", "connections")
        assert crowd[170].read_response().code == "overloaded"
        assert len(list(pathlib.Path(f"/proc/{node.pid}/fd").iterdir())) < 380
        assert buyer.buy(seller.sell())["order_ids"]
