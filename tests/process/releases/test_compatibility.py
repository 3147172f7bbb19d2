"""The program opens what each release in tests/releases/ has stored, and its backup."""

import contextlib
import datetime
import re
import uuid

import pytest
from standardwebhooks import Webhook

from harness import books, breaks, codes, compatibility, parcels, payouts, pictures, releases
from harness.client import Client
from harness.document import document_of
from harness.node import Node
from harness.receiver import Receiver
from harness.releases import ReturningPerson
from harness.s3 import Bucket
from harness.story import PASSWORD, Market, buy_at_any_total
from harness.waiting import wait_until
from releases.format8_work import continue_format_8
from releases.format9_work import continue_format_9

# Only the previous format has a shut gate. That of a retired format opens by itself
# (test_retired_formats.py), and the current format has none.
only_previous = pytest.mark.parametrize("release", [releases.previous_name()], indirect=True)
from_format_8_on = pytest.mark.parametrize(
    "release", [one for one in releases.names() if releases.data_format_of(one) >= 8],
    indirect=True)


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
    r"\S+ \S*/reviews\S*( as (?!buyer|seller)\w+)?: .*\.order_id changed from \S+ to null")
# With the safeguards, these lists mix the listings of several sellers.
MIXED_LISTS = {"GET /v1/listings": "data", "GET /v1/search": "hits"}


def gets_safeguards(release):
    """The later archives have turned the safeguards off on purpose, and have no real money."""
    return release.market["data_format"] < 8


def add_second_factor(node, staff):
    """Follows the steps of docs/market/staff.md. Returns the administrator with a new session."""
    staff.api.get("/v1/admin/users").expect_problem(403, "second_factor_required")
    printed = releases.output_of("ctl", "--admin", node.admin, "reset-second-factor", staff.email)
    session, staff.api = staff.log_in()
    staff.use_session(session)
    [token] = re.findall(r"#(\S+)", printed)
    staff.api.post("/v1/auth/second-factor/link", {"token": token}).expect(200, 204)
    codes.add_app(staff, node.clock.now())
    staff.api.get("/v1/admin/users").expect(200)


def lost_entities(release, node):
    operator = Client(node.admin)
    staff = release.market["people"]["staff"]["session"]["user"]["id"].removeprefix("usr")
    for entity, old in release.entities.items():
        if gets_safeguards(release) and entity.endswith(staff):  # the account gets its notices
            old = {name: old[name] for name in ("kind", "events", "past")}
        new = releases.read_entity(operator, entity)
        yield from compatibility.lost_values(old, new, f"{old['kind']} {entity}: ")


def lost_responses(release, node, tokens):
    """Yields each change with its name. A caller whose token is new has lost the old sessions."""
    clients = releases.clients_of(node, tokens)
    releases.wait_for_search(node)
    for caller, responses in release.responses.items():
        document = document_of(node.admin if caller == releases.OPERATOR else node.http)
        has_new_token = tokens.get(caller) != release.market["tokens"].get(caller)
        for path, old in responses.items():
            if has_new_token and path == "/v1/auth/sessions":
                continue
            operation = re.sub(r"{\w+}", "{}", str(document.operation("GET", path)))
            new = releases.read_response(clients[caller], path)
            if gets_safeguards(release) and operation in MIXED_LISTS:
                old, new = (in_order_of_ids(one, MIXED_LISTS[operation]) for one in (old, new))
            for change in compatibility.lost_values(old, new):
                text = f"GET {path} as {caller}: {change}"
                if release.market["data_format"] > 5 or not HIDDEN_SINCE_0_2.fullmatch(text):
                    yield text, breaks.name_of_response_change(
                        operation, caller == releases.VISITOR, change)


def in_order_of_ids(response, member):
    if "body" not in response:
        return response
    items = sorted(response["body"][member], key=lambda one: one["id"])
    return response | {"body": response["body"] | {member: items}}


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
    bundle = buy_at_any_total(buyer.api.post_with_key, {
        "offer_id": stored["bundle_offer"], "address": parcels.RECIPIENT}).expect(200, 201)
    assert len(business.ship(bundle)["lines"]) == 2


def invoice_earlier_month(month, staff, seller):
    def invoices():
        return seller.api.get("/v1/me/invoices").expect(200)["data"]

    [earlier] = invoices()
    staff.api.post("/v1/admin/invoices/months", {"from": month}).expect(200)
    wait_until(lambda: len(invoices()) == 2, f"{month} is invoiced", 30, 0.1, invoices)
    assert earlier in invoices()


def continue_format_7(stored, people):
    """Continues the work that a market has from data format 7 on."""
    seller, buyer, business, staff = (people[one] for one in ("seller", "buyer", "other", "staff"))
    finish_deliveries(stored, seller, business, buyer)
    invoice_earlier_month(stored["uninvoiced_month"], staff, seller)
    business.api.post(f"/v1/restrictions/{stored['restriction']}/appeal",
                      {"text": "We have a licence."}).expect(200)
    imported, visitor = stored["imported"], seller.market.visitor()
    visitor.post("/v1/auth/login", {"email": imported["email"],
                                    "password": imported["password"]}).expect(200)
    assert visitor.exchange("GET", imported["old_address"], None, {}).status == 301


def continue_market(stored, node, people, is_restored):
    """Finishes the open orders, and checks a webhook against the stored secret."""
    seller, buyer = people["seller"], people["buyer"]
    Client(node.http).post("/v1/auth/login", {"email": buyer.email,
                                              "password": f"not {PASSWORD}"}).expect(401)
    Client(node.http).post("/v1/auth/refresh", {
        "refresh_token": stored["people"]["other"]["session"]["refresh_token"]}).expect(
            401 if is_restored else 200)
    room = {"id": stored["room"]}
    last = buyer.messages(room)[-1]["seq"]
    assert buyer.send_message(room, "Still there?")["seq"] == last + 1
    if stored["data_format"] >= 9:  # first, because its fraud warning stops the buyer's purchases
        continue_format_9(stored, node, seller, is_restored)
    if stored["data_format"] >= 8:
        continue_format_8(stored, node, seller, buyer, is_restored)

    with Receiver() as receiver:
        endpoint = f"/v1/webhook-endpoints/{stored['webhook']['id']}"
        seller.api.patch(endpoint, {"url": receiver.url()}).expect(200)
        seller.api.post(f"{endpoint}/enable").expect(200)
        finish_open_orders(stored, seller, buyer)
        if stored["data_format"] >= 7:
            continue_format_7(stored, people)
        hook = receiver.wait_for(1)
        books.verify(node.admin)
        seller.api.post(f"{endpoint}/disable").expect(200)
    # Webhook.verify would refuse the timestamp, which comes from the node's shifted clock.
    headers = {name.lower(): value for name, value in hook.headers.items()}
    sent_at = datetime.datetime.fromtimestamp(int(headers["webhook-timestamp"]), datetime.UTC)
    signature = Webhook(stored["webhook"]["secret"]).sign(headers["webhook-id"], sent_at, hook.body)
    assert signature in headers["webhook-signature"].split()


def check_market(release, node, is_restored=False):
    """Reads the entities first, because sign-ins and some GET requests change them."""
    market = Market(node.http, node.admin)
    compatibility.assert_none(list(lost_entities(release, node)))
    wait_until(lambda: market.visitor().get("/v1/market/storefront").expect(200)["safeguards"]["on"]
               == gets_safeguards(release), "the market has its safeguards", 30)
    tokens = dict(release.market["tokens"])

    def sign_in(role):
        return ReturningPerson(market, release.market["people"][role])

    # A restore ends all sessions, and the exports of staff need a fresh sign-in.
    people = {role: sign_in(role) for role in release.market["people"]
              if is_restored or role == "staff"}
    if gets_safeguards(release):
        add_second_factor(node, people["staff"])
    tokens |= {role: one.api.token for role, one in people.items()}
    compatibility.assert_none(breaks.unlisted(lost_responses(release, node, tokens)))
    books.verify(node.admin)
    people |= {role: sign_in(role) for role in release.market["people"] if role not in people}
    continue_market(release.market, node, people, is_restored)
    releases.output_of("verify", "--admin", node.admin)


@only_previous
def test_the_stored_market_works_before_the_gate_opens(release, upgraded_node):
    check_market(release, upgraded_node)
    assert_gate_is_shut(release, upgraded_node)


def assert_gate_is_shut(release, node):
    status = releases.format_status(node)
    formats = {status["data_format"], *(one["directory_format"] for one in status["nodes"])}
    assert formats == {release.market["data_format"]}


def test_the_stored_market_works_after_the_gate_opens(release, upgraded_node):
    node = upgraded_node
    releases.open_gate(node)
    assert node.stop() == 0
    status = releases.format_status(node.restart())
    assert status["data_format"] == status["program_format"]
    check_market(release, node)
    if release.archive.name.startswith(releases.latest_name()):
        # Some metrics have samples, and so labels, only after the market has been used.
        compatibility.assert_none(breaks.unlisted_in_interface(compatibility.metric_changes(
            release.interface["metrics"], releases.read_metrics(node))))


@from_format_8_on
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


def test_stored_pictures_move_to_a_bucket(release, stopped_node):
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
