"""The driver for Sendcloud against Sendcloud's OpenAPI documents, which Prism serves and checks."""

import contextlib
import http.client
import json
import os
import pathlib
import socket
import subprocess
import urllib.parse
import warnings

import pytest

from harness.fake_sendcloud import PDF, FakeSendcloud, Service, post_webhook
from harness.node import ROOT, Node, free_port
from harness.parcels import Parcel, points_near
from harness.story import Market
from harness.waiting import wait_until

FOLDER = os.environ.get("RESALEHUB_SENDCLOUD_DOCUMENTS")
PRISM = ROOT / "build" / "prism" / "node_modules" / ".bin" / "prism"
# The document of each start of a path. The first match counts.
DOCUMENTS = {"/shipments": "shipments", "/addresses": "shipments",
             "/shipping-options": "shipping-options", "/service-points": "service-points",
             "/parcels/tracking": "parcel-tracking", "/parcels": "parcel-documents"}

pytestmark = pytest.mark.skipif(not FOLDER, reason="RESALEHUB_SENDCLOUD_DOCUMENTS is not set")


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class Prisms(Service):
    """Passes each request to the Prism of its document. That answers with the document's example,
    or with the response of `upstream`."""

    def __init__(self, upstream=None):
        self.ports = {name: free_port() for name in set(DOCUMENTS.values())}
        self.upstream = upstream
        if not (pathlib.Path(FOLDER) / "parcel-tracking.yaml").exists():
            warnings.warn("without parcel-tracking.yaml, scans are not checked", stacklevel=1)
            del self.ports["parcel-tracking"]
        self.processes = [subprocess.Popen(
            [PRISM, "proxy" if upstream else "mock", pathlib.Path(FOLDER) / f"{document}.yaml",
             *([upstream, "--errors"] if upstream else []), "--host", "127.0.0.1", "--port",
             str(port), "--multiprocess=false"], stdout=subprocess.DEVNULL)
            for document, port in self.ports.items()]
        self.preferences = {}  # the header Prefer of the next request, by the end of its path
        self.operations = set()
        self.violations = []
        super().__init__()

    def __enter__(self):
        try:
            wait_until(lambda: all(map(is_listening, self.ports.values())), "Prism starts", 120)
        except AssertionError:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        for process in self.processes:
            process.kill()
            process.wait()
        super().__exit__()

    def respond(self, request):
        parts = request.path.split("/")[1:]
        fields = {name: value for name, value in request.headers.items() if name != "Host"}
        if request.path == "/shipping-options":
            fields["Prefer"] = "example=ShippingOptions"  # the first example is an empty list
        if preferred := self.preferences.pop(parts[-1], None):
            fields["Prefer"] = preferred
        port = next(self.ports.get(document) for start, document in DOCUMENTS.items()
                    if request.path.startswith(start))
        if not port and not self.upstream:
            return 404, {}
        port = port or urllib.parse.urlsplit(self.upstream).port
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port)) as to:
            to.request(request.method, request.target, request.body, fields)
            response = to.getresponse()
            content = response.read()
        self.operations.add((request.method, parts[0], len(parts)))
        # The document allows no empty list, and has no other response for a search without a match.
        if (request.path, response.status) == ("/shipments", 500) and [
                (one["location"], one["code"]) for one in json.loads(content)["validation"]
        ] == [(["response", "body", "data"], "minItems")]:
            return 200, {"data": []}
        self.violations += json.loads(response.getheader("sl-violations", "[]"))
        if response.status >= 400 and not preferred:
            self.violations.append({"location": ["request"], "message": content})
        return response.status, PDF if parts[-1] == "label" else json.loads(content)


def test_the_driver_reads_the_examples_of_the_documents():
    with Prisms() as prisms, Node(prisms.node_options()) as node:
        market = Market(node.http, node.admin)
        seller, buyer = market.seller(), market.person()
        found = points_near(buyer).expect(200)["data"]
        assert [(one["point"]["carrier"], one["is_locker"], one["distance_m"])
                for one in found] == [
            ("postnl", False, 381), ("dhl", True, 520), ("poste_italiane", False, 680)]

        parcel = Parcel(seller, buyer).request_label()
        shown = parcel.wait_for("ready")
        assert (shown["carrier"], shown["tracking_number"]) == ("PostNL", "3SYZXG8498635")
        assert parcel.label().body == PDF
        parcel.cancel().wait_for("voided")

        prisms.preferences["announce"] = "code=400"
        refused = Parcel(seller, buyer).request_label()
        assert refused.wait_for("failed")["failure"] == "invalid_address"
        prisms.preferences["announce"] = "example=DomesticSingleParcelShipmentAnnouncementFailed"
        assert Parcel(seller, buyer).request_label().wait_for("ready") and not prisms.preferences
        # Some of the examples do not fit their own schema.
        assert [one for one in prisms.violations if one["location"][0] == "request"] == []


def test_the_driver_and_the_imitation_keep_to_the_documents():
    with FakeSendcloud() as sendcloud, Prisms(sendcloud.url) as prisms, Node(
            prisms.node_options()) as node:
        market = Market(node.http, node.admin)
        seller, buyer = market.seller(), market.person()
        point = points_near(buyer).expect(200)["data"][0]["point"]
        parcel = Parcel(seller, buyer, point=point).request_label()
        parcel.wait_for("ready")
        assert parcel.label().body == PDF
        [bought] = sendcloud.bought_for(parcel.id)
        assert post_webhook(node, sendcloud.set_status(bought, "DELIVERED")) == 204
        parcel.wait_for_order("delivered")
        parcel.request_return_label().wait_for("ready")
        unsent = Parcel(seller, buyer).request_label()
        unsent.wait_for("ready")
        unsent.cancel().wait_for("voided")
        assert prisms.violations == [] and len(prisms.operations) == 9

        # The checks can fail.
        with contextlib.closing(http.client.HTTPConnection(*prisms.server_address)) as wrong:
            wrong.request("POST", "/shipments/announce", "{}", {
                "Content-Type": "application/json",
                "Authorization": sendcloud.requests[-1].headers["Authorization"]})
            wrong.getresponse()
        assert "to_address" in str(prisms.violations)
