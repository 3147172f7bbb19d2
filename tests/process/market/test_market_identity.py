"""A market keeps its identity and its payment mode, and refuses what belongs to another one."""

import json
import re
import shutil

import pytest

from harness import books
from harness.backups import SECRET, Backups, signed_in
from harness.client import Client
from harness.fake_stripe import FakeStripe
from harness.invoices import INVOICES
from harness.market import change_market
from harness.node import Node, run_program
from harness.operating import member_options, run_with_options, wait_until_replicated
from harness.payouts import balance, earn, onboard
from harness.s3 import Bucket
from harness.story import Market
from harness.waiting import wait_until

SMALL = {"cluster.partitions": 4}


@pytest.fixture
def stripe():
    with FakeStripe() as running:
        yield running


@pytest.fixture
def live(stripe):
    """The options of a market with live keys."""
    return stripe.node_options()


def market_id(node):
    return re.search(r"market (\w{32})", run_with_options(node, "doctor")[1])[1]


def refused_start(node, options):
    """Returns what the node prints when it ends with the status of a wrong configuration."""
    node.options |= options
    assert node.launch().wait() == 2, node.log_tail()
    return node.log_tail(3)


def test_an_empty_node_does_not_delete_the_backups_of_the_lost_one(start_node, tmp_path):
    backups, node = Backups(tmp_path), start_node(SMALL | {"backup.secret": SECRET})
    seller = Market(node.http).seller()
    moments = [backups.create(node, "--keep", 2)[0] for _ in range(2)]
    node.stop()
    shutil.rmtree(node.data)
    node.log.unlink()
    node.restart()

    for _ in range(2):
        error = backups.run("create", "--admin", node.admin, "--keep", 2, status=1)
    assert backups.moments() == moments
    assert "resalehub created the new, empty market" in node.log_text()
    assert '"event":"market_created"' in node.log_text()
    node.options |= backups.options
    assert "belongs to the market" in run_with_options(node, "doctor")[1]
    with backups.restore() as restored:
        signed_in(restored, seller).get("/v1/me").expect(200)
        assert f"belongs to the market {market_id(restored)}" in error
        assert "market_created" not in restored.log_text()


def test_a_node_with_a_market_id_neither_creates_nor_joins_another_market(start_node):
    first, other = start_node(member_options(1)), start_node(member_options(1))
    pinned = {"market.id": market_id(first)}
    wait_until_replicated([other])

    empty = Node()
    assert "holds no market" in refused_start(empty, pinned)
    assert not empty.data.exists()
    assert "but market.id is" in refused_start(Node(member_options(2, other)), pinned)
    assert len(Client(other.admin).get("/admin/nodes").json) == 1
    other.stop()
    assert "but market.id is" in refused_start(other, pinned)
    start_node(member_options(2, first) | pinned)


def test_a_picture_bucket_belongs_to_one_market(start_node):
    bucket = Bucket("pictures")
    options = SMALL | bucket.options | {"pictures.store": "s3"}
    owner = start_node(options)
    wait_until(lambda: "market" in bucket.sizes(), "the bucket is claimed")
    owner.stop()
    owner.restart()

    assert f"pictures of the market {market_id(owner)}" in refused_start(Node(), options)
    bucket.close()


@pytest.mark.parametrize("is_recorded", [True, False])
def test_sandbox_earnings_are_not_paid_out_with_a_live_key(is_recorded, live, start_node):
    node = start_node(SMALL)
    market = Market(node.http, node.admin)
    earn(market.seller(), market.person(), 4500)
    node.kill()
    if not is_recorded:  # as in the data folder of an earlier version
        identity = json.loads((node.data / "identity").read_text())
        (node.data / "identity").write_text(json.dumps(identity | {"payment_provider": ""}))

    assert "resalehub market go-live" in refused_start(node, live)
    status, printed = run_with_options(node, "doctor")
    assert (status, "has paid through the sandbox" in printed) == (int(is_recorded), is_recorded)


def test_a_node_of_another_payment_mode_cannot_join(live, start_node):
    first = start_node(member_options(1))
    assert "pays through the sandbox" in refused_start(Node(member_options(2, first)), live)


def test_going_live_keeps_people_and_listings_and_no_money(live, start_node, stripe):
    node = start_node(SMALL)
    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person()
    owner = market.staff("administrator")
    change_market(node, duties={"invoices": INVOICES})
    onboard(seller)
    sold, reserved = seller.sell(), seller.sell()
    order = seller.ship(buyer.buy(sold))
    buyer.receive(order)
    for person in buyer, seller:
        person.review(order)
    buyer.reserve(buyer.check_out(reserved))
    buyer.add_to_cart(old_cart := buyer.cart(), seller.sell())
    room = buyer.open_room(reserved)
    buyer.send_message(room, "Is it still there?")
    books.verify_if_traded([node])
    assert market.operator().post("/admin/books/compare", {}).expect(200)["currencies"]
    identity = market_id(node)
    node.options |= live
    assert "in use" in run_with_options(node, "market", "go-live")[1]
    node.stop()

    status, printed = run_with_options(node, "market", "go-live")
    assert status == 0 and "stripe in live mode" in printed, printed
    node.restart()
    wait_until(lambda: not market.operator().get("/admin/verify").expect(200)["violations"],
               "stock and ratings are taken back")
    assert books.verify(node.admin)["transactions_checked"] == 0
    assert market.operator().get("/admin/books").expect(200)["compared_at"] is None
    assert market.operator().get_all("/admin/books/statement") == []
    wait_until(lambda: owner.api.get("/v1/admin/invoices/months").expect(200)["is_on"],
               "the new billing has the settings")
    wait_until(lambda: len(owner.api.get_all("/v1/admin/lists/listings")) == 3,
               "the lists are filled in again")
    assert owner.api.get_all("/v1/admin/lists/orders") == []
    assert market_id(node) == identity
    assert balance(seller) == (0, 0, 0) and buyer.orders() == seller.orders("seller") == []
    assert seller.api.get(f"/v1/users/{seller.id}").expect(200)["rating"] is None
    assert len(buyer.messages(room)) == 1 and buyer.cart()["id"] != old_cart["id"]
    buyer.log_in()
    stripe.deliver_to(node.http)
    for listing in sold, reserved:
        buyer.buy(listing)
    stripe.check_books()
    assert run_program("ctl", "restore", "--admin", node.admin)[1].startswith("this market was not")
    books.verify_if_traded([node])

    node.stop()
    node.options |= {"stripe.api_secret": "sk_test_again", "stripe.publishable_key": None}
    status, printed = run_with_options(node, "market", "go-live")
    assert status == 1 and "This market is live" in printed
    assert "as they were" in refused_start(node, {})
