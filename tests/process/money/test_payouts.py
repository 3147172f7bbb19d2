"""Earnings, payouts and the ledger on a real node, with the default commission of 10%."""

import http.server
import json
import threading

import pytest

from harness.books import verify
from harness.node import run_program
from harness.payouts import ACCOUNT, balance, choose_bank, earn, onboard, pay_out, payouts, wait_for
from harness.story import Market, euros

OPTIONS = {"cluster.partitions": 4, "payouts.interval_ms": 7_776_000_000}


def earnings(seller):
    return [(one["status"], one["amount"]["amount"], one["payout_id"])
            for one in seller.api.get_all("/v1/me/seller/earnings", limit=1)]


def items(seller, payout):
    listed = seller.api.get_all(f"/v1/payouts/{payout['id']}/items", limit=1)
    assert listed == seller.api.get(f"/v1/payouts/{payout['id']}").expect(200)["items"]
    return [(one["source_id"], one["amount"]["amount"]) for one in listed]


def movements(seller):
    return [one["kind"] for one in seller.api.get("/v1/sandbox/bank").expect(200)["movements"]]


def test_only_a_seller_who_is_not_rejected_can_onboard(seller, buyer):
    buyer.api.post(ACCOUNT).expect_problem(403, "seller_not_ready")
    assert seller.api.get(ACCOUNT).expect(200)["status"] == "absent"
    account = seller.api.post(ACCOUNT, {"country": "FI"}).expect(200)
    assert (account["status"], account["requirements"]) == ("pending", ["external_account"])
    choose_bank(seller, "rejected", "rejected")
    seller.api.post(ACCOUNT).expect_problem(409, "invalid_transition")


def test_a_sale_is_paid_out_on_schedule_and_verify_shows_the_books(start_node):
    node = start_node(OPTIONS | {"payouts.interval_ms": 100, "orders.hold_ms": 100})
    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person()
    onboard(seller, "delays")
    order = earn(seller, buyer)
    buyer.buy(seller.sell(price=euros(1000)))
    wait_for(lambda: [one["status"] for one in payouts(seller)], ["processing"])
    [payout] = payouts(seller)
    assert items(seller, payout) == [(order, 9000)]
    wait_for(lambda: earnings(seller), [("pending", 900, None), ("claimed", 9000, payout["id"])])
    choose_bank(seller, "pays")
    wait_for(lambda: earnings(seller)[1][0], "settled")
    assert balance(seller) == (900, 0, 0)

    verify(node.admin)
    events = seller.api.get_all("/v1/events?types=earning.*,payout.*,payout_account.*")
    assert [one["type"] for one in events] == [
        "payout_account.updated", "payout_account.link_created", "payout_account.updated",
        "earning.available", "payout.created", "payout.paid"]
    [sale] = market.operator().get_all(f"/admin/ledger?source_id={order}")
    assert [(one["account"], one["amount"]["amount"]) for one in sale["entries"]] == [
        ("payment", -10_000), ("seller", 9000), ("commission", 1000)]
    assert len(market.operator().get_all("/admin/ledger", limit=2)) == 6
    status, out, _ = run_program("verify", "--admin", node.admin)
    assert status == 0 and out.splitlines()[1].split() == ["EUR", "2000", "0", "900", "0", "1100"]


def test_a_refund_lowers_the_balance_by_the_share_of_that_sale(market, seller, buyer):
    onboard(seller)
    order = earn(seller, buyer)
    pay_out(seller)
    refund = {"order_id": order, "amount": euros(2500)}
    market.operator().post_with_key("/admin/refunds", refund).expect(201)
    wait_for(lambda: balance(seller), (0, 0, -2250))
    earn(seller, buyer, 5000)
    assert pay_out(seller)["amount"] == euros(4500 - 2250)


def test_a_payout_retried_after_a_timeout_makes_one_transfer(seller, buyer):
    onboard(seller, "times_out")
    earn(seller, buyer)
    pay_out(seller)
    assert movements(seller) == ["transfer", "payout"]


def test_a_payout_that_the_bank_returns_reopens_the_balance(seller, buyer):
    onboard(seller)
    earn(seller, buyer)
    first = pay_out(seller)
    choose_bank(seller, "returns", "restricted")
    wait_for(lambda: earnings(seller), [("available", 9000, None)])
    assert (payouts(seller)[0]["status"], balance(seller)) == ("returned", (0, 0, 9000))
    choose_bank(seller, "pays")
    second = pay_out(seller)
    assert items(seller, second) == [(first["id"], 9000)]
    assert earnings(seller) == [("settled", 9000, second["id"])]
    assert movements(seller) == ["reversed_transfer", "payout", "transfer", "payout"]


@pytest.mark.parametrize("action, status, available, moved", [
    ("retry", "paid", 0, ["transfer", "payout", "payout"]),
    ("mark-paid", "paid", 0, ["transfer", "payout"]),
    ("cancel", "cancelled", 9000, ["reversed_transfer", "payout"]),
])
def test_an_operator_resolves_a_failed_payout(market, seller, buyer, action, status, available,
                                              moved):
    onboard(seller, "fails")
    earn(seller, buyer)
    payout, operator = pay_out(seller, "failed"), market.operator()
    wait_for(lambda: [one["id"] for one in operator.get_all("/admin/payouts/stuck")],
             [payout["id"]])
    choose_bank(seller, "pays")
    path = f"/admin/payouts/{payout['id']}/{action}"
    operator.post_with_key(path).expect(200)
    operator.post_with_key(path).expect_problem(409, "invalid_transition")
    wait_for(lambda: (payouts(seller)[0]["status"], balance(seller)[2]), (status, available))
    assert movements(seller) == moved


def test_verify_prints_a_violation_and_ends_with_status_1(market, seller):
    report = market.operator().get("/admin/verify").expect(200)
    report["violations"] = [{"invariant": "orders_paid", "entities": [seller.id], "detail": "why"}]

    class DamagedMarket(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.end_headers()
            self.wfile.write(json.dumps(report).encode())

    with http.server.HTTPServer(("127.0.0.1", 0), DamagedMarket) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        status, out, _ = run_program("verify", "--admin", f"127.0.0.1:{server.server_port}")
    assert status == 1 and f"violated: orders_paid: why: {seller.id}" in out
