"""Data of a format that the program no longer writes passes the gates when its node starts, unless
a peer runs an older program (cluster/node/format_gate.hpp)."""

import contextlib
import json
import re
import socket
import socketserver
import struct
import threading

import pytest

from harness import books, releases
from harness.node import Node, free_port
from harness.operating import metric, run_with_options
from harness.releases import ReturningPerson
from harness.story import Market
from harness.waiting import TIMEOUT_FACTOR, wait_until

each_retired_release = pytest.mark.parametrize("release", releases.retired_names(), indirect=True)


@pytest.fixture(scope="module")
def release(request):
    """The release of the recorded cluster, unless the test names others."""
    return releases.Release(getattr(request, "param", releases.CLUSTER_RELEASE))


@pytest.fixture
def retired_format(release):
    return release.market["data_format"]


@pytest.fixture
def make_node(release):
    """A function that returns a stopped node without data, at the time of the recording."""
    with release.make_clock() as clock, contextlib.ExitStack() as cleanup:
        def make(options=None):
            node = Node(release.market["options"] | (options or {}), clock=clock)
            cleanup.callback(node.discard)
            return node

        yield make


@pytest.fixture
def stopped_cluster(make_node):
    """The three nodes of the recorded cluster. They know each other at this test's ports."""
    ports = []
    while len(set(ports)) < len(releases.CLUSTER_NODES):
        ports = [free_port() for _ in releases.CLUSTER_NODES]
    nodes = []
    for name, port in zip(releases.CLUSTER_NODES, ports, strict=True):
        node = make_node({"node.name": name, "links.port": port})
        releases.extract(releases.CLUSTER_ARCHIVE, name, node.directory).rename(node.data)
        # The new addresses are as long as the stored ones, so the encoding stays valid.
        peers = node.data / "peers"
        roster = peers.read_bytes()
        stored = re.findall(re.escape(releases.CLUSTER_ADDRESS.encode()) + rb":\d{5}", roster)
        for address, new_port in zip(stored, ports, strict=True):
            roster = roster.replace(address, f"127.0.0.1:{new_port}".encode())
        peers.write_bytes(roster)
        nodes.append(node)
    return nodes


def identity_of(node):
    return json.loads((node.data / "identity").read_text())


def log_events(node, name):
    rows = [json.loads(line) for line in node.log_text().splitlines() if line.startswith("{")]
    return [row for row in rows if row["event"] == name]


def assert_gates_were_passed_once(node, retired_format, newest):
    [event] = log_events(node, "format_gates_passed")
    assert (event["from"], event["to"]) == (retired_format, newest)
    line = f"resalehub upgraded its data from format {retired_format} to {newest}; "
    assert node.log_text().count(line) == 1
    assert identity_of(node)["format"] == newest


def older_hello(node, number):
    """Returns the first frame that this node sends if it runs version 0.3.0 or older: a hello in
    MessagePack without `format` (cluster/network/link_frames.hpp)."""
    def pack(value):
        if isinstance(value, int):
            return struct.pack(">BI", 0xCE, value)
        return struct.pack("BB", 0xD9, len(value)) + value.encode()

    hello = {"version": 1, "cluster": identity_of(node)["cluster"], "node": number,
             "name": node.options["node.name"], "incarnation": 9, "refused": ""}
    payload = bytes([0x80 + len(hello)]) + b"".join(pack(name) + pack(value)
                                                    for name, value in hello.items())
    return struct.pack(">I", len(payload)) + payload


def read_frame(stream):
    [length] = struct.unpack(">I", stream.read(4))
    return stream.read(length)


@contextlib.contextmanager
def imitate_older_program(node, number):
    """Answers each hello at the links port of this stopped node as an older program does."""
    class Handler(socketserver.StreamRequestHandler):
        def handle(self):
            read_frame(self.rfile)
            self.wfile.write(older_hello(node, number))

    class Server(socketserver.TCPServer):
        allow_reuse_address = True

    with Server(("127.0.0.1", node.options["links.port"]), Handler) as server:
        thread = threading.Thread(target=server.serve_forever, args=[0.02])
        thread.start()
        try:
            yield
        finally:
            server.shutdown()
            thread.join()


@each_retired_release
def test_a_stored_market_passes_the_gates_at_its_start_and_says_so(
        release, retired_format, make_node):
    node = make_node({"cluster.format_delay_ms": None})
    release.extract("data", node.directory)
    warning = f"warning  data format {retired_format}"
    printed = run_with_options(node, "doctor")[1]
    assert warning in printed and "older versions cannot open it afterwards" in printed
    assert identity_of(node)["format"] == retired_format

    newest = releases.wait_for_open_gate(node.start())
    assert node.stop() == 0
    printed = run_with_options(node, "doctor")[1]
    assert f"data format {newest}" in printed and "warning  data format" not in printed
    assert releases.format_status(node.restart())["data_format"] == newest
    assert_gates_were_passed_once(node, retired_format, newest)


@each_retired_release
@pytest.mark.parametrize("listener", ["http", "admin"])
def test_a_start_that_cannot_listen_keeps_the_format(release, make_node, listener):
    node = make_node()
    release.extract("data", node.directory)
    identity = identity_of(node)
    host, port = getattr(node, listener).split(":")
    with socket.create_server((host, int(port))):
        assert node.launch().wait() != 0
    assert f"port {port} ({listener}.port), so the data was not upgraded" in node.log_text()
    assert identity_of(node) == identity


def test_a_stopped_cluster_starts_and_opens_its_gate(release, retired_format, stopped_cluster):
    for node in stopped_cluster:
        node.launch()
    for node in stopped_cluster:
        wait_until(lambda node=node: node.responds("/readyz"), "the node gets ready", 30,
                   show=node.log_tail)
    for node in stopped_cluster:
        assert_gates_were_passed_once(node, retired_format, releases.wait_for_open_gate(node))
    seller, buyer = (ReturningPerson(Market(node.http), release.market["people"][role])
                     for node, role in zip(stopped_cluster[1:], ("seller", "buyer"), strict=True))
    order = seller.ship(buyer.pay({"id": release.market["reserved_checkout"]}))
    assert buyer.receive(order)["status"] == "received"
    books.verify(stopped_cluster[0].admin)


def test_a_node_beside_an_older_peer_ends_with_advice_and_keeps_its_format(
        retired_format, stopped_cluster):
    node, _, older = stopped_cluster
    identity = identity_of(node)
    with imitate_older_program(older, 3):
        assert node.launch().wait() == 2
    printed = node.log_text()
    assert f"has data format {retired_format}, and n3 runs an older version" in printed
    assert "stop all nodes" in printed and "upgrade one version at a time" in printed
    assert identity_of(node) == identity
    assert log_events(node, "format_gates_passed") == []

    node.launch()
    wait_until(lambda: log_events(node, "format_gates_passed"), "it starts without the older peer",
               20, show=node.log_tail)


def test_a_node_that_has_passed_the_gates_refuses_an_older_peer(stopped_cluster):
    node, _, older = stopped_cluster
    node.launch()
    wait_until(lambda: node.responds("/healthz"), "the node runs", 20, show=node.log_tail)
    address = ("127.0.0.1", node.options["links.port"])
    with socket.create_connection(address, 10 * TIMEOUT_FACTOR) as link:
        link.sendall(older_hello(older, 3))
        with link.makefile("rb") as stream:
            assert b"programs are too far apart" in read_frame(stream)
            assert stream.read() == b""
    assert metric(node, "resalehub_links_up") == 0


def test_a_new_cluster_passes_no_gates(start_node):
    founder = start_node({"cluster.partitions": 1, "links.port": free_port()})
    joiner = start_node({"cluster.partitions": 1, "node.name": "n2",
                         "join": f"127.0.0.1:{founder.options['links.port']}"})
    for node in founder, joiner:
        assert releases.wait_for_open_gate(node) == identity_of(node)["format"]
        assert log_events(node, "format_gates_passed") == []
