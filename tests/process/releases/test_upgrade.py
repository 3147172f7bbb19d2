"""Upgrades from the commit that tests/previous_version names, and rollbacks to it."""

import contextlib
import json
import os
import re

import pytest

from harness import books, codes, document, pictures, releases
from harness.chat_load import Background, ChatLoad
from harness.client import Client, fresh_key
from harness.cluster import Cluster
from harness.cluster_client import ClusterClient
from harness.live import Live
from harness.load import LONG_TOKENS, Load
from harness.node import Node, binary, free_port, previous_binary, run_program
from harness.story import CARD, PASSWORD, Market, RetryingMarket, bicycle
from harness.waiting import wait_until
from operations.test_backup import OPTIONS, Backups


@pytest.fixture
def previous(monkeypatch):
    """The previous program. Responses of both versions must conform to its API document,
    which allows new fields and values."""
    monkeypatch.setattr(document, "known", {})
    monkeypatch.setattr(document, "closed", lambda part: part)
    for name in "checker", "make_checker":  # no one document describes both versions' live messages
        monkeypatch.setattr(Live, name, None)
    if not os.path.exists(previous_binary()):
        pytest.skip("the previous version is not built: run ./test upgrade")
    return previous_binary()


def ctl_format(node, *words):
    return run_program("ctl", "--admin", node.admin, "format", *words)


def formats_of(node):
    """Returns the format of the cluster, and the newest one that the node's program reads."""
    status = Client(node.admin).get("/admin/format").expect(200)
    return status["data_format"], status["program_format"]


class Trader(Background):
    """Repeats a trade from the sign-up to the review, with each request at a random node."""

    def __init__(self, cluster):
        super().__init__()
        self.addresses = [one.http for one in cluster.members]
        self.person = cluster[0].market().seller()
        self.seller = ClusterClient(self.addresses, self.person.api.token)
        self.buyer = ClusterClient(self.addresses, cluster[0].market().person().api.token)
        self.orders = []

    def next_buyer(self):
        """Keeps the last buyer once the safeguards ask for a proof of work, which takes long."""
        body = {"display_name": "Bea", "email": f"{fresh_key()}@example.org", "password": PASSWORD}
        response = ClusterClient(self.addresses).call("POST", "/v1/auth/signup", body, fresh_key())
        if not response.is_problem(403, "work_required"):
            self.buyer = ClusterClient(self.addresses, response.expect(201)["access_token"])
        return self.buyer

    def step(self):
        def post(client, path, **body):
            return client.call("POST", f"/v1/{path}", body or None, fresh_key()).expect(200, 201)

        buyer, name = self.next_buyer(), f"Blue bicycle {len(self.orders)}"
        listing = post(self.seller, "listings", **bicycle(title=name, description=name))["id"]
        post(self.seller, f"listings/{listing}/publish")
        for path in ("/v1/search?q=bicycle", "/v1/listings", "/v1/notifications"):
            self.seller.call("GET", path).expect(200)
        checkout = post(buyer, "checkouts", listing_id=listing, quantity=1)["id"]
        [order] = post(buyer, f"checkouts/{checkout}/complete", payment_method=CARD)["order_ids"]
        post(self.seller, f"orders/{order}/ship", carrier="DHL")
        post(buyer, f"orders/{order}/confirm-receipt")
        for one in (buyer, self.seller):
            post(one, f"orders/{order}/reviews", rating=5, text="Fine.")
        buyer.call("GET", f"/v1/orders/{order}/reviews").expect(200)
        self.orders.append(order)
        self.stopped.wait(0.1)

    def wait_for_more(self):
        wanted = len(self.orders) + 2
        wait_until(lambda: self.error or len(self.orders) >= wanted, "people trade", 60)
        assert self.error is None

    def close(self):
        self.person.close()


@contextlib.contextmanager
def under_load(cluster, figure):
    """Yields a function that restarts nodes with another program. The end of the block checks the
    responses and the books."""
    def install(program, members):
        for one in members:
            one.stop()
            one.command[0] = program
            one.start()
            cluster.wait_until_fully_replicated()
            wait_until(lambda: cluster.partitions_led_by(one), f"{one.name} leads again", 30, 0.2)
            load.wait_for_more()
            trader.wait_for_more()

    trader = Trader(cluster)
    with ChatLoad(cluster, rooms=2) as chat, Load(cluster, listings=4) as load:
        trader.thread.start()
        try:
            yield install
            trader.wait_for_more()
        finally:
            trader.end()
    endings = [one for subscriber in chat.subscribers for one in subscriber.endings]
    figure(f"{len(load.response_times)} requests, retried {dict(load.refusals())}, "
           f"{len(trader.orders)} trades, {len(endings)} WebSockets resumed")
    assert load.refusals().keys() <= {0}, load.retried
    assert set(endings) == {(True, 1012)}
    books.verify(cluster[0].admin)
    assert sorted(one["id"] for one in trader.person.orders("seller")) == sorted(trader.orders)


def upload_across(issuer, receiver):
    """Sends a picture to `receiver`, at an upload address that `issuer` has signed."""
    seller = RetryingMarket(issuer.http).seller()
    file = pictures.encode(pictures.photograph(size=(240, 160)))
    started = pictures.start_upload(seller, file)
    pictures.send_file(receiver.http, started, file).expect(200)
    pictures.complete(seller, started).expect(200)


class Administrator:
    """An administrator of the previous version, who has only a password."""

    def __init__(self, market):
        self.person = market.give_role(market.person("Olivia"), "administrator")
        self.app = None

    def sign_in(self):
        session, self.person.api = self.person.log_in()
        self.person.use_session(session)

    def read_people(self):
        return self.person.api.get("/v1/admin/users")

    def add_app(self, text_with_link=None):
        self.sign_in()
        if text_with_link:
            [token] = re.findall(r"/account/second-factor#(\S+)", text_with_link)
            self.person.api.post("/v1/auth/second-factor/link", {"token": token}).expect(204)
        self.app = codes.Authenticator(self.person)

    def expect_only_the_app_to_admit(self):
        self.sign_in()
        refusal = self.read_people()
        refusal.expect_problem(403, "second_factor_required")
        self.app.prove(self.person.api, refusal.time)
        self.read_people().expect(200)


def open_the_gate_and_enrol(cluster, new, everybody):
    """Follows the changelog's steps: an administrator adds a second factor before the gate opens,
    or afterwards with the link from the mail or from `ctl`."""
    market = cluster[0].market()
    early, mailed, without_mail = everybody
    early.add_app()
    mailed.read_people().expect(200)
    mailbox = codes.Mailbox(market, mailed.person.email)

    assert f"format {new}: the gate is open" in ctl_format(cluster[1], "--open")[1]
    wait_until(lambda: mailed.read_people().is_problem(403, "second_factor_required"),
               "a password no longer admits staff", 30, 0.2)
    mailed.add_app(mailbox.take("staff.second_factor_due")["text"])
    without_mail.add_app(releases.output_of("ctl", "--admin", cluster[0].admin,
                                            "reset-second-factor", without_mail.person.email))
    for one in everybody:
        one.expect_only_the_app_to_admit()
    assert market.visitor().get("/v1/market/storefront").expect(200)["safeguards"]["on"]


def test_a_rolling_upgrade_and_its_rollback_lose_no_request(previous, figure):
    with Cluster(3, LONG_TOKENS, partitions=6, program=previous) as cluster:
        cluster.wait_until_fully_replicated()
        old, _ = formats_of(cluster[0])
        administrators = [Administrator(cluster[0].market()) for _ in range(3)]
        assert not Client(cluster[0].http).get("/v1/market/storefront").json["safeguards"]["on"]
        with under_load(cluster, figure) as install:
            install(binary(), cluster[:2])
            _, new = formats_of(cluster[0])
            assert new > old, "these tests need a previous version with an older data format"
            assert "n3 is unreachable or runs an older" in ctl_format(cluster[0], "--open")[2]
            upload_across(cluster[0], cluster[2])
            upload_across(cluster[2], cluster[0])
            install(binary(), cluster[2:])
            assert f"format {old}: the gate to format {new} is shut" in ctl_format(cluster[0])[1]
            install(previous, cluster[::-1])
            assert formats_of(cluster[0]) == (old, old)
        with under_load(cluster, figure) as install:
            install(binary(), cluster[::-1])
            open_the_gate_and_enrol(cluster, new, administrators)


def test_the_open_gate_keeps_the_previous_version_out(previous, start_node):
    node = start_node({"links.port": free_port()}, program=previous)
    person = Market(node.http).person()
    wait_until(lambda: "is open" in ctl_format(node)[1], "the cluster is founded", 10, 0.2)
    assert "runs an older version" in ctl_format(node)[1]
    node.stop()
    node.program = binary()
    node.restart({"cluster.format_delay_ms": 1})
    wait_until(lambda: "is open" in ctl_format(node)[1], "the gate opens", 20, 0.2)
    Client(node.http, person.api.token).get("/v1/me").expect(200)
    joiner = Node({"node.name": "n2", "join": f"127.0.0.1:{node.options['links.port']}"},
                  program=previous)
    assert joiner.launch().wait() == 2 and "upgrade this node" in joiner.log_text()
    node.stop()
    node.program = previous
    assert node.launch().wait() == 2 and "only a newer version" in node.log_tail()


def test_a_backup_of_the_previous_version_is_restored(previous, start_node, monkeypatch, tmp_path):
    backups = Backups(tmp_path)
    node = start_node(OPTIONS, program=previous)
    document.document_of(node.admin)  # before the restored node gives its own
    market = Market(node.http)
    buyer = market.person()
    seller = market.seller()
    [order] = buyer.buy(seller.sell())["order_ids"]
    keyed = [(seller, "/v1/listings", bicycle()),
             (buyer, "/v1/checkouts", {"listing_id": seller.sell()["id"], "quantity": 1})]
    made = [who.api.call("POST", path, body, "once").expect(201)["id"] for who, path, body in keyed]
    with monkeypatch.context() as patch:
        patch.setenv("RESALEHUB_BINARY", previous)
        backups.create(node)
    with backups.restore() as restored:
        clients = {}
        for person in buyer, seller:  # a restore ends all sessions
            person.market = Market(restored.http)
            _, clients[person] = person.log_in()
        clients[buyer].get(f"/v1/orders/{order}").expect(200)
        releases.confirm_restore(restored)
        assert made == [clients[who].call("POST", path, body, "once").expect(201)["id"]
                        for who, path, body in keyed]
        current, newest = formats_of(restored)
        assert current == newest
        books.verify(restored.admin)


def test_a_new_cluster_needs_no_upgrade(node):
    wait_until(lambda: "is open" in ctl_format(node)[1], "the cluster is founded", 10, 0.2)
    status = Client(node.admin).post("/admin/format/open", {}).expect(202)
    assert status["data_format"] == json.loads((node.data / "identity").read_text())["format"]
