"""The program keeps the interface of each release in tests/releases/, and opens what it stored."""

import contextlib
import datetime
import re
import uuid

import pytest
from standardwebhooks import Webhook

from harness import books, codes, compatibility, parcels, payouts, pictures, releases, sellers
from harness.client import Client
from harness.market import change_market
from harness.node import ROOT, Node
from harness.receiver import Receiver
from harness.releases import ReturningPerson
from harness.s3 import Bucket
from harness.story import CARD, PASSWORD, Market
from harness.waiting import wait_until
from releases.format8_work import continue_format_8
from releases.format9_work import continue_format_9

# Only the previous format has a shut gate. That of a retired format opens by itself
# (test_retired_formats.py), and the current format has none.
only_previous = pytest.mark.parametrize("release", [releases.previous_name()], indirect=True)
each_recent = pytest.mark.parametrize("release", releases.recent_names(), indirect=True)


@pytest.fixture(scope="module", params=releases.names())
def release(request):
    return releases.Release(request.param)


@pytest.fixture
def stopped_node(release):
    """A node without data, at the time of the recording."""
    with release.make_clock() as clock:
        node = Node(release.market["options"], clock=clock)
        yield node
        node.discard()


@pytest.fixture
def upgraded_node(release, stopped_node):
    release.extract("data", stopped_node.directory)
    return stopped_node.start()


# Version 0.1.0 showed the order of a review to everybody. Since 0.2.0, only its two people see it.
HIDDEN_SINCE_0_2 = re.compile(
    r"\S+ \S*/reviews\S*( as (?!buyer|seller)\w+)?: .*\.order_id "
    r"(changed from \S+ to|can now be) null")


def assert_no(changes, release=None):
    is_first = release is not None and release.market["data_format"] == 5
    found = [one for one in changes if not (is_first and HIDDEN_SINCE_0_2.fullmatch(one))]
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


def finish_deliveries(stored, seller, business, buyer):
    """Delivers a parcel with a label, ends a withdrawal, and buys an accepted bundle."""
    def wait_for_status(order, status):
        payouts.wait_for(lambda: buyer.api.get(f"/v1/orders/{order}").expect(200)["status"], status)

    parcel, withdrawn = stored["travelling_parcel"], stored["withdrawn_order"]
    seller.api.post_with_key(f"/v1/sandbox/shipments/{parcel['shipment']}/scans",
                             {"kind": "delivered"}).expect(204)
    wait_for_status(parcel["order"], "delivered")
    business.api.post(f"/v1/orders/{withdrawn}/receive-return", {"restock": True}).expect(200)
    wait_for_status(withdrawn, "refunded")
    bundle = buyer.api.post_with_key("/v1/checkouts", {
        "offer_id": stored["bundle_offer"], "address": parcels.RECIPIENT,
        "complete": {"payment_method": CARD}}).expect(200, 201)
    assert len(business.ship(bundle)["lines"]) == 2


def invoice_earlier_month(month, staff, seller):
    def invoices():
        return seller.api.get("/v1/me/invoices").expect(200)["data"]

    [earlier] = invoices()
    staff.api.post("/v1/admin/invoices/months", {"from": month}).expect(200)
    wait_until(lambda: len(invoices()) == 2, f"{month} is invoiced", 30, 0.1, invoices)
    assert earlier in invoices()


def continue_format_7(stored, market, seller, buyer):
    """Continues the work that a market has from data format 7 on."""
    business, staff = (ReturningPerson(market, stored["people"][one]) for one in ("other", "staff"))
    finish_deliveries(stored, seller, business, buyer)
    invoice_earlier_month(stored["uninvoiced_month"], staff, seller)
    business.api.post(f"/v1/restrictions/{stored['restriction']}/appeal",
                      {"text": "We have a licence."}).expect(200)
    imported, visitor = stored["imported"], market.visitor()
    visitor.post("/v1/auth/login", {"email": imported["email"],
                                    "password": imported["password"]}).expect(200)
    assert visitor.exchange("GET", imported["old_address"], None, {}).status == 301


def continue_market(stored, node, is_restored):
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
    if stored["data_format"] >= 8:
        continue_format_8(stored, node, seller, buyer, is_restored)
    if stored["data_format"] >= 9:
        continue_format_9(stored, node, seller)

    with Receiver() as receiver:
        endpoint = f"/v1/webhook-endpoints/{stored['webhook']['id']}"
        seller.api.patch(endpoint, {"url": receiver.url()}).expect(200)
        seller.api.post(f"{endpoint}/enable").expect(200)
        finish_open_orders(stored, seller, buyer)
        if stored["data_format"] >= 7:
            continue_format_7(stored, market, seller, buyer)
        hook = receiver.wait_for(1)
        books.verify(node.admin)
        seller.api.post(f"{endpoint}/disable").expect(200)
    # Webhook.verify would refuse the timestamp, which comes from the node's shifted clock.
    headers = {name.lower(): value for name, value in hook.headers.items()}
    sent_at = datetime.datetime.fromtimestamp(int(headers["webhook-timestamp"]), datetime.UTC)
    signature = Webhook(stored["webhook"]["secret"]).sign(headers["webhook-id"], sent_at, hook.body)
    assert signature in headers["webhook-signature"].split()


def check_market(release, node, is_restored=False):
    assert_no(lost_data(release, node), release)
    books.verify(node.admin)
    continue_market(release.market, node, is_restored)
    releases.output_of("verify", "--admin", node.admin)


@only_previous
def test_the_stored_market_works_before_the_gate_opens(release, upgraded_node):
    check_market(release, upgraded_node)
    assert_gate_is_shut(release, upgraded_node)


def assert_gate_is_shut(release, node):
    status = releases.format_status(node)
    formats = {status["data_format"], *(one["directory_format"] for one in status["nodes"])}
    assert formats == {release.market["data_format"]}


@only_previous
def test_the_books_are_corrected_before_the_gate_opens(release, stopped_node):
    release.extract("data", stopped_node.directory)
    node = stopped_node.restart({"payments.comparison_grace_ms": 0})
    change_market(node, membership={"on": False})
    market = Market(node.http, node.admin)
    seller, operator = market.seller(), market.operator()
    codes.confirm(seller, "verify_email")
    sellers.declare(seller)
    payouts.onboard(seller, "refuses")
    payouts.earn(seller, market.person())
    payout = payouts.pay_out(seller, "failed")["id"]
    operator.post(f"/admin/payouts/{payout}/mark-paid", {}).expect(200)

    def sources_of_differences():
        compared = operator.post("/admin/books/compare", {}).expect(200)
        return [one["source_id"] for one in compared["differences"]]

    payouts.wait_for(sources_of_differences, [payout])
    operator.post("/admin/books/corrections", {"source_id": payout, "currency": "EUR"}).expect(200)
    payouts.wait_for(sources_of_differences, [])
    assert_gate_is_shut(release, node)


def test_the_stored_market_works_after_the_gate_opens(release, upgraded_node):
    node = upgraded_node
    wait_until(lambda: all(one["program_format"] for one in releases.format_status(node)["nodes"]),
               "the node has reported its format")
    releases.output_of("ctl", "--admin", node.admin, "format", "--open")
    assert node.stop() == 0
    status = releases.format_status(node.restart())
    assert status["data_format"] == status["program_format"]
    check_market(release, node)
    # Some metrics have samples, and so labels, only after the market has been used.
    assert_no(compatibility.metric_changes(release.interface["metrics"],
                                           releases.read_metrics(node)))


@each_recent
def test_announced_fees_and_terms_start_on_their_day(release, stopped_node):
    release.extract("data", stopped_node.directory)
    stopped_node.clock.set(release.market["format_8"]["announced_day"])
    visitor = Client(stopped_node.restart(stopped_node.clock.TRUSTED).http)
    quote = "/v1/market/fee-quote?category=bikes&amount=10000&currency=EUR"
    payouts.wait_for(lambda: visitor.get(quote).expect(200)["seller_fee"]["amount"], 1250)
    payouts.wait_for(lambda: visitor.get("/v1/legal/terms").expect(200)["revision"], 2)
    books.verify(stopped_node.admin)


def test_pictures_from_before_webp_are_served_as_jpeg(release, upgraded_node):
    def format_of(picture):
        return pictures.decode(pictures.download(seller.api, picture, accept="image/webp")).format

    market = Market(upgraded_node.http, upgraded_node.admin)
    seller = ReturningPerson(market, release.market["people"]["seller"])
    [stored] = seller.api.get(f"/v1/listings/{release.market['listing']}").expect(200)["images"]
    old = "JPEG" if release.market["data_format"] < 7 else "WEBP"
    assert format_of({"url": f"/v1/media/{stored}"}) == old
    assert format_of(pictures.upload(seller, pictures.encode(pictures.photograph(20)))) == "WEBP"


def test_stored_pictures_move_to_a_bucket_once_the_gate_is_open(release, stopped_node):
    def read_files():
        return [pictures.download(seller.api, {"url": f"/v1/media/{stored}"}, width, accept)
                for width in (160, 480, 960, 1600) for accept in ("*/*", "image/webp")]

    def objects_of(picture):
        return {size for key, size in bucket.sizes().items() if picture in key}

    release.extract("data", stopped_node.directory)
    node = stopped_node.start()
    seller = ReturningPerson(Market(node.http, node.admin), release.market["people"]["seller"])
    [stored] = seller.api.get(f"/v1/listings/{release.market['listing']}").expect(200)["images"]
    files = read_files()
    node.stop()
    with contextlib.closing(Bucket(uuid.uuid4().hex)) as bucket:
        node.restart(bucket.options | {"pictures.store": "s3", "pictures.move_to_bucket": True})
        if release.market["data_format"] == 8:
            new = pictures.upload(seller, pictures.encode(pictures.photograph(20)))
            assert len(objects_of(new["id"])) == 6 and not objects_of(stored)
        if release.market["data_format"] < releases.format_status(node)["program_format"]:
            wait_until(lambda: any(one["program_format"]
                                   for one in releases.format_status(node)["nodes"]),
                       "the node has reported its format")
            releases.output_of("ctl", "--admin", node.admin, "format", "--open")
        wait_until(lambda: "pictures_moved" in node.log_text(), "the pictures have moved", 30)
        # From format 9 on, only the WebP files are stored, and a JPEG is made on request.
        stored_files = files if release.market["data_format"] < 9 else files[1::2]
        assert objects_of(stored) == set(map(len, stored_files))
        assert read_files() == files


def test_the_backup_is_restored(release, stopped_node, tmp_path):
    variables = releases.backup_variables(release.extract("backup", tmp_path))
    environment = stopped_node.environment | variables
    releases.output_of("backup", "verify", environment=environment)
    releases.output_of("backup", "restore", "--data-dir", stopped_node.data,
                       environment=environment)
    node = stopped_node.start()
    releases.confirm_restore(node)
    check_market(release, node, is_restored=True)


@pytest.mark.parametrize("listener", ["public", "admin"])
def test_the_routes_are_compatible(release, node, listener):
    assert_no(compatibility.api_changes(release.interface["documents"][listener],
                                        releases.read_documents(node)[listener]), release)


@each_recent
@pytest.mark.parametrize("listener", ["public", "admin"])
def test_the_schemas_keep_their_names(release, node, listener):
    assert_no(compatibility.schema_name_changes(release.interface["documents"][listener],
                                                releases.read_documents(node)[listener]))


@each_recent
def test_new_fields_of_bodies_do_not_change_fingerprints(release, node):
    old = compatibility.keyed_body_fields(release.interface["documents"]["public"])
    new = compatibility.keyed_body_fields(releases.read_documents(node)["public"])
    source = (ROOT / "gateway" / "routing" / "idempotency.cpp").read_text()
    listed = re.sub(r"\{\w+\}", "{}", source)
    assert ".listing_id" in old["POST /v1/checkouts"]
    for operation, places in old.items():
        for place in new[operation] - places:
            parent, _, field = place.rpartition(".")
            if (parent in places or not parent) and field.isidentifier():
                assert any(f'{{"{route}", "{field}"}}' in listed
                       for route in (operation.split()[1], ""))


def test_the_public_events_are_compatible(release, node):
    assert_no(compatibility.event_type_changes(release.interface["event_types"],
                                               releases.read_event_types(node)))


def test_the_options_are_compatible(release):
    assert_no(compatibility.option_changes(release.interface["options"], releases.read_options()))


def test_the_commands_and_flags_are_compatible(release):
    assert_no(compatibility.command_changes(release.interface["commands"],
                                            releases.read_commands()))
