"""What the previous version has stored gets today's protections."""

from catalog.test_positions import EXACT, assert_shown_rounded, place
from community.test_push_sessions import OPTIONS, add_device, sign_out
from harness.node import binary
from harness.notified import seller_of
from harness.payouts import wait_for
from harness.receiver import Receiver
from harness.releases import open_gate
from harness.story import Market
from harness.waiting import wait_until
from money.test_fraud_warnings import dismiss, try_to_buy, warn_of_fraud
from releases.test_upgrade import previous  # noqa: F401


def upgrade(node):
    node.stop()
    node.program = binary()
    return node.restart()


def test_an_exact_position_is_shown_and_searched_rounded(previous, start_node):  # noqa: F811
    node = start_node({"cluster.partitions": 2}, program=previous)
    market = Market(node.http, node.admin)
    seller = market.seller()
    listing = seller.sell(location=place(EXACT))
    upgrade(node)
    assert_shown_rounded(market, seller, listing)


def test_a_device_gets_no_push_until_it_is_added_again(
    previous,  # noqa: F811
    start_node,
    monkeypatch,
):
    monkeypatch.setattr("harness.client.observers", [])  # the old document lacks the new route
    with Receiver() as phone, Receiver() as laptop:
        node = start_node(OPTIONS, program=previous)
        seller = seller_of(node, "push")
        session, on_phone = seller.log_in()
        add_device(on_phone, phone).expect(201)
        add_device(seller.api, laptop).expect(201)
        listing, buyer = seller.sell(), seller_of(node, "inbox")
        sign_out(seller, session, on_phone)
        open_gate(upgrade(node))
        wait_until(
            lambda: seller.api.post("/v1/me/seller/payout-account/confirm").status != 409,
            "the node itself has learnt of the open gate",
        )
        add_device(seller.api, laptop).expect(200)
        buyer.buy(listing)
        wait_until(lambda: laptop.received, "the device that was added again gets the push")
        assert phone.received == []


def test_a_fraud_warning_stops_its_buyer(previous, start_node):  # noqa: F811
    node = start_node(program=previous)
    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person()
    payment = warn_of_fraud(buyer, buyer.buy(seller.sell()))
    open_gate(upgrade(node))
    wait_for(lambda: try_to_buy(buyer, seller).status, 403)
    dismiss(market, payment)
    wait_for(lambda: try_to_buy(buyer, seller).status, 200)
