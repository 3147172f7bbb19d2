"""Files of places as GeoNames publishes them, on real nodes."""

import io
import socket
import zipfile

import pytest
from harness.cluster import Cluster
from harness.node import Node
from harness.waiting import wait_until

TEXT = {"Content-Type": "text/plain"}
COLOGNE = "DE\t50667\tKöln\tNordrhein-Westfalen\tNW\t\t00\t\t\t50.9387\t6.9547\t6\n"


def zipped(files):
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w", zipfile.ZIP_DEFLATED) as writer:
        for name, text in files.items():
            writer.writestr(name, text)
    return archive.getvalue()


def suggestions(market, typed):
    found = market.visitor().get(f"/v1/places?q={typed}").expect(200)
    return [one["name"] for one in found["data"]]


def test_a_large_file_is_loaded_on_one_node_and_answers_on_all():
    villages = "".join(f"DE\t{n:05}\tDorf {n}\t{'Sachsen' * 9}\t\t\t\t\t\t51.3\t12.4\t4\n"
                       for n in range(12_000))
    file = (COLOGNE + villages).encode()
    assert len(file) > 1 << 20  # limits.body_bytes
    with Cluster(3, partitions=2) as cluster:
        owner = cluster[0].market().staff("administrator")
        token = owner.api.post("/v1/admin/places/uploads", {}).expect(200)["token"]
        owner.api.put(f"/v1/admin/places/uploads/{token}", file, headers=TEXT).expect(200)
        for member in cluster.members:
            assert suggestions(member.market(), "koln") == ["Köln"]
            assert suggestions(member.market(), "11999") == ["Dorf 11999"]


def test_an_archive_is_read_without_its_readme(market):
    archive = zipped({"readme.txt": "Readme for GeoNames", "DE.txt": COLOGNE.rstrip(),
                      "__MACOSX/._DE.txt": "\0", "more/AT.txt": COLOGNE.replace("DE", "AT")})
    loaded = market.operator().put("/admin/places", archive, headers=TEXT).expect(200)
    assert [one["country"] for one in loaded["countries"]] == ["AT", "DE"]


@pytest.mark.parametrize("reason, make", [
    ("archive", lambda: zipped({"DE.txt": COLOGNE})[:-30]),
    ("size", lambda: zipped({"DE.txt": " " * (49 << 20)})),
    ("empty", lambda: zipped({"readme.txt": COLOGNE}))])
def test_a_wrong_archive_is_refused_with_the_cause(market, reason, make):
    refusal = market.operator().put("/admin/places", make(), headers=TEXT)
    assert refusal.expect(422)["meta"]["reason"] == reason


@pytest.fixture
def guarded_node():
    node = Node({"admin.token": "a-token-of-the-operator", "cluster.partitions": 1}).launch()
    try:
        wait_until(lambda: "resalehub serves" in node.log_text(), "the node listens")
        yield node
    finally:
        node.discard()


def test_a_large_body_is_refused_before_it_is_sent_unless_its_token_is_right(guarded_node):
    node = guarded_node
    for address, path, status in ((node.http, "/v1/admin/places/uploads/forged", b"404"),
                                  (node.admin, "/admin/places", b"401")):
        host, port = address.rsplit(":", 1)
        with socket.create_connection((host, int(port)), timeout=10) as connection:
            connection.sendall(f"PUT {path} HTTP/1.1\r\nHost: {address}\r\n"
                               "Content-Length: 2000000\r\n\r\n".encode())
            assert connection.makefile("rb").readline().split()[1] == status
