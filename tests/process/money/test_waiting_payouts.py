"""A payout that has waited looks at the balance and the account again before it leaves."""

import pytest

from harness.payouts import ACCOUNT, balance, choose_bank, earn, onboard, payouts, wait_for
from harness.story import PASSWORD, euros

OPTIONS = {"cluster.partitions": 4, "payouts.interval_ms": 100, "payouts.amount_min": 1}


def transfers(seller):
    moved = seller.api.get("/v1/sandbox/bank").expect(200)["movements"]
    return [one["amount"] for one in moved if one["kind"] == "transfer"]


def lose_chargeback(buyer, order):
    payment = buyer.api.get(f"/v1/orders/{order}").expect(200)["payment_id"]
    charge = buyer.api.get(f"/v1/payments/{payment}").expect(200)["provider_ref"]
    for status in ("needs_response", "lost"):
        buyer.market.operator().post(f"/sandbox/payments/{charge}/chargeback",
                                     {"status": status}).expect(200)


def wait_for_payouts(seller, *statuses):
    wait_for(lambda: tuple(one["status"] for one in payouts(seller)), statuses)


@pytest.fixture
def order(seller, buyer):
    """A sale of 100.00 whose payout waits for funds."""
    onboard(seller, "lacks_funds")
    sold = earn(seller, buyer)
    wait_for_payouts(seller, "pending")
    return sold


def test_a_chargeback_cancels_a_waiting_payout(seller, buyer, order):
    lose_chargeback(buyer, order)
    wait_for_payouts(seller, "cancelled")
    choose_bank(seller, "pays")
    wait_for(lambda: balance(seller), (0, 0, 0))
    assert transfers(seller) == []


@pytest.mark.usefixtures("order")
@pytest.mark.parametrize(("path", "body"), [
    ("/v1/me/password", {"current_password": PASSWORD, "new_password": "a bicycle for two"}),
    (ACCOUNT, None)])
def test_a_new_password_or_bank_holds_a_waiting_payout(seller, path, body):
    seller.api.post(path, body).expect(200, 204)
    wait_for_payouts(seller, "cancelled")
    choose_bank(seller, "pays")
    wait_for(lambda: balance(seller), (0, 0, 9000))
    seller.market.operator().post_with_key("/admin/payouts/run").expect(202)
    due = seller.api.get("/v1/me/seller/balance").expect(200)["next_payout_at"]
    assert due[:10] > payouts(seller)[0]["created_at"][:10]
    assert transfers(seller) == []


def test_a_debt_in_one_currency_holds_the_payouts_in_another(market, seller, buyer):
    onboard(seller)
    sold = earn(seller, buyer)
    wait_for_payouts(seller, "paid")
    lose_chargeback(buyer, sold)
    wait_for(lambda: balance(seller), (0, 0, -9000))
    dollars = seller.sell(price={"amount": 5000, "currency": "USD"})
    buyer.complete(buyer.receive(seller.ship(buyer.buy(dollars))))
    wait_for(lambda: seller.api.get("/v1/me/seller/balance").json.get("waits_for_debt"), True)
    market.operator().post_with_key("/admin/payouts/run").expect(202)
    assert transfers(seller) == [euros(9000)]
    market.operator().post_with_key("/admin/debts/write-off", {
        "seller_id": seller.id, "amount": euros(9000)}).expect(200)
    wait_for_payouts(seller, "paid", "paid")
