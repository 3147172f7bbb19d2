"""After a restore, each seller's bank gets what the seller has earned, once. After each test,
`verify` must be clean, and the ledger must equal Stripe's balance."""

import pytest

from harness.fake_stripe import error
from harness.fake_stripe.steps import onboard
from harness.operating import ctl
from harness.payouts import balance, deliver, earn, pay_out, payouts, wait_for
from harness.restoring import RestorableMarket


@pytest.fixture
def shop(tmp_path):
    """Its seller has 90.00 available."""
    with RestorableMarket(tmp_path) as made:
        made.account = onboard(made.stripe, made.seller)
        earn(made.seller, made.buyer)
        yield made


def sent_to_bank(shop):
    return shop.stripe.sent_to_bank(shop.account)


def listed_payouts(shop):
    return sorted((one["amount"]["amount"], one["status"]) for one in payouts(shop.seller))


def earn_and_run_payouts(shop, price):
    earn(shop.seller, shop.buyer, price)
    shop.wait_until_at_rest()
    shop.operator.post_with_key("/admin/payouts/run").expect(202)


def test_the_payout_after_a_lost_one_sends_the_rest(shop):
    shop.back_up()
    pay_out(shop.seller)
    shop.restore()
    printed = shop.confirm()
    earn_and_run_payouts(shop, 50_000)
    wait_for(lambda: sent_to_bank(shop), [9000, 45_000])
    wait_for(lambda: listed_payouts(shop), [(9000, "paid"), (45_000, "paid")])
    assert balance(shop.seller) == (0, 0, 0)
    assert shop.findings() == [("payout_booked", 9000)] and "payout_booked" in printed


def test_two_lost_payouts_are_both_booked(shop):
    order = {"id": deliver(shop.seller, shop.buyer, 20_000)}
    shop.back_up()
    shop.operator.post_with_key("/admin/payouts/run").expect(202)
    wait_for(lambda: listed_payouts(shop), [(9000, "paid")])
    pay_out(shop.seller)
    shop.restore(days=2)
    shop.confirm()
    shop.buyer.complete(order)
    earn_and_run_payouts(shop, 50_000)
    wait_for(lambda: sent_to_bank(shop), [9000, 18_000, 45_000])
    wait_for(lambda: listed_payouts(shop), [(9000, "paid"), (18_000, "paid"), (45_000, "paid")])
    assert shop.findings() == [("payout_booked", 9000), ("payout_booked", 18_000),
                               ("seller_overpaid", 18_000)]  # until the order was completed


@pytest.mark.parametrize("status, sent", [("failed", [54_000]), ("paid", [9000, 45_000])])
def test_a_transfer_that_the_operator_has_reversed_is_made_again(shop, status, sent):
    shop.back_up()
    if status == "failed":
        shop.stripe.faults["payouts"] = lambda _: error(400, "payouts_not_allowed")
    pay_out(shop.seller, status)
    shop.restore()
    shop.stripe.reverse_in_dashboard(*shop.stripe.find("transfer"))
    shop.confirm()
    earn_and_run_payouts(shop, 50_000)
    wait_for(lambda: sent_to_bank(shop), sent)
    assert shop.stripe.funds(account=shop.account["id"]) == 0 and balance(shop.seller) == (0, 0, 0)
    assert shop.findings() == [("payout_reversed", 9000)]


def test_the_payout_of_a_lost_sale_is_a_debt_until_its_charge_is_kept(shop):
    pending = {"id": deliver(shop.seller, shop.buyer, 30_000)}  # hides the debt from /admin/debts
    shop.back_up()
    earn_and_run_payouts(shop, 20_000)
    wait_for(lambda: sent_to_bank(shop), [27_000])
    shop.restore()
    printed = shop.confirm()
    wait_for(lambda: balance(shop.seller), (27_000, 0, -18_000))
    assert shop.seller.email in printed and shop.findings() == [
        ("charge_without_order", 20_000), ("payout_booked", 27_000), ("seller_overpaid", 18_000)]

    lost = shop.stripe.find("payment_intent")[-1]["metadata"]["resalehub_id"]
    ctl(shop.node, "restore", "--keep", lost)
    wait_for(lambda: balance(shop.seller), (27_000, 0, 0))
    assert shop.seller.email not in ctl(shop.node, "restore")
    shop.buyer.complete(pending)
    shop.wait_until_at_rest()
    [books] = shop.stripe.check_books()["currencies"]
    assert (books["income"], books["owed"], sent_to_bank(shop)) == (6000, 27_000, [27_000])


@pytest.mark.parametrize("ending", ["answer", "release"])
def test_no_money_moves_until_stripe_answers_or_the_operator_releases_it(shop, ending):
    order = deliver(shop.seller, shop.buyer, 50_000)
    refunded = deliver(shop.seller, shop.buyer, 2000)
    shop.back_up()
    shop.operator.post_with_key("/admin/payouts/run").expect(202)
    wait_for(lambda: sent_to_bank(shop), [9000])
    shop.restore()
    shop.operator.post("/admin/restore/release", {}).expect_problem(409, "invalid_transition")

    # The copy claims 540.00 under the id of the lost payout.
    shop.buyer.complete({"id": order})
    wait_for(lambda: balance(shop.seller)[2], 54_000)
    shop.operator.post_with_key("/admin/payouts/run").expect(202)
    shop.seller.api.post_with_key("/v1/refunds", {"order_id": refunded}).expect(201)
    shop.stripe.read_failures["/v1/balance_transactions"] = error(500, None, "api_error")
    shop.stripe.requests.clear()
    assert shop.operator.post("/admin/restore/confirm", {}).expect(200)["money_paused"]
    assert {one.method for one in shop.stripe.requests} == {"GET"}
    assert listed_payouts(shop) == [(54_000, "pending")]
    assert "still asking its providers" in ctl(shop.node, "restore")

    if ending == "release":
        assert "payouts run" in ctl(shop.node, "restore", "--release")
    else:
        shop.stripe.read_failures.clear()
    wait_for(lambda: (shop.refunded(), listed_payouts(shop), balance(shop.seller)),
             ([2000], [(9000, "paid")], (0, 0, 45_000)), seconds=60)
    shop.stripe.read_failures.clear()
    shop.operator.post_with_key("/admin/payouts/run").expect(202)
    wait_for(lambda: sent_to_bank(shop), [9000, 45_000])
