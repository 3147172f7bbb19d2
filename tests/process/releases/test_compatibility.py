"""The program keeps the interface of each release in tests/releases/, and opens what it stored."""

import datetime
import itertools
import re
import time

import pytest
from standardwebhooks import Webhook

from harness import books, compatibility, payouts, pictures, releases
from harness.client import Client
from harness.node import ROOT, Node
from harness.receiver import Receiver
from harness.shims import ShiftedClock
from harness.story import PASSWORD, Market, Person
from harness.waiting import wait_until


@pytest.fixture(scope="module", params=releases.names())
def release(request):
    return releases.Release(request.param)


@pytest.fixture
def stopped_node(release):
    """A node without data whose clock is a minute after the end of the recording. No token or
    deadline of the stored market has expired then, however old the release is."""
    with ShiftedClock() as clock:
        clock.advance(release.market["stopped_at"] + 60 - int(time.time()))
        node = Node(release.market["options"], clock.environment)
        yield node
        node.discard()


@pytest.fixture
def upgraded_node(release, stopped_node):
    release.extract("data", stopped_node.directory)
    return stopped_node.start()


def assert_no(changes):
    found = list(changes)
    if found:
        pytest.fail("\n".join([f"{len(found)} incompatible changes:", *found[:40]]), pytrace=False)


def lost_data(release, node):
    """Reads the entities first, because some GET requests write to the audit log."""
    clients = releases.clients_of(node, release.market["tokens"])
    for entity, old in release.entities.items():
        new = releases.read_entity(clients[releases.OPERATOR], entity)
        yield from compatibility.lost_values(old, new, f"{old['kind']} {entity}: ")
    releases.wait_for_search(node)
    for caller, responses in release.responses.items():
        for path, old in responses.items():
            new = releases.read_response(clients[caller], path)
            yield from compatibility.lost_values(old, new, f"GET {path} as {caller}: ")


class ReturningPerson(Person):
    """A user of the stored market, who signs in with the stored password."""

    def __init__(self, market, stored):
        self.market, self.email = market, stored["email"]
        session, self.api = self.log_in()
        self.use_session(session)
        assert self.id == stored["session"]["user"]["id"]


def finish_open_orders(stored, seller, buyer):
    def act(person, order, action, **body):
        return person.api.post(f"/v1/orders/{order}/{action}", body).expect(200)

    def wait_for_status(path, status):
        payouts.wait_for(lambda: buyer.api.get(path).expect(200)["status"], status)

    orders = stored["open_orders"]
    reserved = buyer.pay({"id": stored["reserved_checkout"]})
    from_cart = buyer.pay(buyer.check_out_cart({"id": stored["open_cart"]}))
    unshipped = [orders["paid"], *reserved["order_ids"], *from_cart["order_ids"]]
    for order in unshipped:
        act(seller, order, "ship", carrier="DHL")
    for order in *unshipped, orders["shipped"]:
        assert act(buyer, order, "confirm-receipt")["status"] == "received"

    returned = orders["return_requested"]
    act(seller, returned, "approve-return")
    act(buyer, returned, "ship-return", carrier="DHL")
    act(seller, returned, "receive-return", restock=True)
    dispute = f"/disputes/{stored['open_dispute']}"
    buyer.api.post(f"/v1{dispute}/escalate").expect(200)
    disputed = buyer.market.operator().post_with_key(
        f"/admin{dispute}/resolve", {"outcome": "refund_full", "final": True}).expect(200)
    for order in returned, disputed["order_id"]:
        wait_for_status(f"/v1/orders/{order}", "refunded")
    payouts.pay_out(seller)


def continue_market(stored, node):
    """Signs in, finishes the open orders, and checks a webhook against the stored secret."""
    market = Market(node.http, node.admin)
    seller, buyer = (ReturningPerson(market, stored["people"][one]) for one in ("seller", "buyer"))
    Client(node.http).post("/v1/auth/login", {"email": buyer.email,
                                              "password": f"not {PASSWORD}"}).expect(401)
    Client(node.http).post("/v1/auth/refresh", {
        "refresh_token": stored["people"]["other"]["session"]["refresh_token"]}).expect(200)
    room = {"id": stored["room"]}
    last = buyer.messages(room)[-1]["seq"]
    assert buyer.send_message(room, "Still there?")["seq"] == last + 1

    with Receiver() as receiver:
        endpoint = f"/v1/webhook-endpoints/{stored['webhook']['id']}"
        seller.api.patch(endpoint, {"url": receiver.url()}).expect(200)
        seller.api.post(f"{endpoint}/enable").expect(200)
        finish_open_orders(stored, seller, buyer)
        hook = receiver.wait_for(1)
        books.verify(node.admin)
        seller.api.post(f"{endpoint}/disable").expect(200)
    # Webhook.verify would refuse the timestamp, which comes from the node's shifted clock.
    headers = {name.lower(): value for name, value in hook.headers.items()}
    sent_at = datetime.datetime.fromtimestamp(int(headers["webhook-timestamp"]), datetime.UTC)
    signature = Webhook(stored["webhook"]["secret"]).sign(headers["webhook-id"], sent_at, hook.body)
    assert signature in headers["webhook-signature"].split()


def check_market(release, node):
    assert_no(lost_data(release, node))
    books.verify(node.admin)
    continue_market(release.market, node)
    releases.output_of("verify", "--admin", node.admin)


def format_status(node):
    return Client(node.admin).get("/admin/format").expect(200)


def test_the_stored_market_works_before_the_gate_opens(release, upgraded_node):
    check_market(release, upgraded_node)
    assert format_status(upgraded_node)["data_format"] == release.market["data_format"]
    # Some metrics have samples, and so labels, only after the market has been used.
    assert_no(compatibility.metric_changes(release.interface["metrics"],
                                           releases.read_metrics(upgraded_node)))


def open_gate(node):
    wait_until(lambda: all(one["program_format"] for one in format_status(node)["nodes"]),
               "the node has reported its format")
    releases.output_of("ctl", "--admin", node.admin, "format", "--open")
    assert node.stop() == 0
    node.restart()


def test_the_stored_market_works_after_the_gate_opens(release, upgraded_node):
    node = upgraded_node
    open_gate(node)
    status = format_status(node)
    assert status["data_format"] == status["program_format"]
    check_market(release, node)


def test_pictures_from_before_webp_are_served_as_jpeg(release, upgraded_node):
    def sign_in():
        market = Market(upgraded_node.http, upgraded_node.admin)
        return ReturningPerson(market, release.market["people"]["seller"])

    def upload(seed):
        return pictures.upload(seller, pictures.encode(pictures.photograph(seed)))

    def format_of(picture):
        return pictures.decode(pictures.download(seller.api, picture, accept="image/webp")).format

    seller = sign_in()
    [stored] = seller.api.get(f"/v1/listings/{release.market['listing']}").expect(200)["images"]
    before_gate = upload(2)
    open_gate(upgraded_node)
    seller = sign_in()
    seeds = itertools.count(3)
    wait_until(lambda: format_of(upload(next(seeds))) == "WEBP", "the node knows the new format",
               pause=0.2)
    old = "JPEG" if release.market["data_format"] < 7 else "WEBP"
    assert format_of({"url": f"/v1/media/{stored}"}) == format_of(before_gate) == old


def test_the_backup_is_restored(release, stopped_node, tmp_path):
    variables = releases.backup_variables(release.extract("backup", tmp_path))
    environment = stopped_node.environment | variables
    releases.output_of("backup", "verify", environment=environment)
    releases.output_of("backup", "restore", "--data-dir", stopped_node.data,
                       environment=environment)
    node = stopped_node.start()
    releases.confirm_restore(node)
    check_market(release, node)


@pytest.mark.parametrize("listener", ["public", "admin"])
def test_the_routes_are_compatible(release, node, listener):
    assert_no(compatibility.api_changes(release.interface["documents"][listener],
                                        releases.read_documents(node)[listener]))


def test_new_fields_of_bodies_do_not_change_fingerprints(node):
    previous = releases.Release((ROOT / "tests" / "previous_version").read_text()[:7])
    old = compatibility.keyed_body_fields(previous.interface["documents"]["public"])
    new = compatibility.keyed_body_fields(releases.read_documents(node)["public"])
    source = (ROOT / "gateway" / "routing" / "idempotency.cpp").read_text()
    listed = re.sub(r"\{\w+\}", "{}", source)
    assert ".listing_id" in old["POST /v1/checkouts"]
    for operation, places in old.items():
        for place in new[operation] - places:
            parent, _, field = place.rpartition(".")
            if (parent in places or not parent) and field.isidentifier():
                assert f'{{"{operation.split()[1]}", "{field}"}}' in listed


def test_the_public_events_are_compatible(release, node):
    assert_no(compatibility.event_type_changes(release.interface["event_types"],
                                               releases.read_event_types(node)))


def test_the_options_are_compatible(release):
    assert_no(compatibility.option_changes(release.interface["options"], releases.read_options()))


def test_the_commands_and_flags_are_compatible(release):
    assert_no(compatibility.command_changes(release.interface["commands"],
                                            releases.read_commands()))
