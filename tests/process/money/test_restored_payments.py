"""After a restore or a long outage, the market has the charges, refunds and labels that its
providers have. After each test, `verify` must be clean, and the ledger must equal Stripe's
balance."""

import pytest

from harness.fake_sendcloud import FakeSendcloud
from harness.fake_stripe.steps import attention
from harness.node import run_program
from harness.operating import ctl
from harness.parcels import SENDER, Parcel
from harness.payouts import balance, wait_for
from harness.restoring import RestorableMarket
from harness.story import CARD, CARD_WITH_SECOND_STEP, euros
from harness.writers import CONNECTION_ERRORS


@pytest.fixture
def shop(tmp_path):
    with RestorableMarket(tmp_path) as made:
        yield made


def check_out(shop, price=5000):
    return shop.buyer.check_out(shop.seller.sell(price=euros(price)))


def cancel(shop, order):
    shop.buyer.api.post(f"/v1/orders/{order}/cancel", {}).expect(200)


def expect_one_paid_order(shop):
    wait_for(lambda: ([one["status"] for one in shop.buyer.orders()], shop.charged(),
                      shop.refunded()), (["paid"], [5000], []))
    shop.wait_until_at_rest()
    assert (shop.charged(), shop.refunded(), balance(shop.seller)) == ([5000], [], (4500, 0, 0))


def test_an_order_that_was_refunded_after_the_backup_is_not_shipped(shop):
    [order] = shop.buyer.pay(check_out(shop, 10_000))["order_ids"]
    shop.back_up()
    cancel(shop, order)
    wait_for(shop.refunded, [10_000])
    shop.restore()
    shop.confirm()
    wait_for(lambda: balance(shop.seller), (0, 0, 0))
    shop.seller.api.post(f"/v1/orders/{order}/ship", {"carrier": "DHL"}).expect(409)
    assert shop.refunded() == [10_000] and shop.findings() == [("refund_booked", 10_000)]


def test_a_lost_refund_goes_to_its_own_order_of_a_payment(shop):
    """The prices are equal, so that the amount does not reveal the order."""
    other, cart = shop.market.seller(), shop.buyer.cart()
    for seller in shop.seller, other:
        shop.buyer.add_to_cart(cart, seller.sell(price=euros(5000)))
    shop.buyer.pay(shop.buyer.check_out_cart(cart))
    shop.back_up()
    cancel(shop, next(one["id"] for one in shop.buyer.orders() if one["seller_id"] == other.id))
    wait_for(shop.refunded, [5000])
    shop.restore()
    other.sign_in_again()
    shop.confirm()
    wait_for(lambda: (balance(shop.seller), balance(other)), ((4500, 0, 0), (0, 0, 0)))
    assert shop.refunded() == [5000] and shop.findings() == [("refund_booked", 5000)]


@pytest.mark.parametrize("method", ["token", "reusable"])
def test_a_charge_that_ran_during_the_backup_gets_its_order(shop, method):
    shop.stripe.faults["payment_intents"] = lambda run: shop.backups.create(shop.node) and run()
    shop.buyer.pay(check_out(shop), shop.stripe.confirmation_token() if method == "token" else CARD)
    shop.restore(days=2)
    shop.confirm()
    expect_one_paid_order(shop)


def test_a_second_step_that_ended_after_the_backup_gets_its_order(shop):
    shop.buyer.try_to_pay(check_out(shop), CARD_WITH_SECOND_STEP).expect(402)
    shop.back_up()
    shop.stripe.finish_action(*shop.stripe.find("payment_intent"))
    expect_one_paid_order(shop)
    shop.restore(days=2)
    shop.confirm()
    expect_one_paid_order(shop)


def test_a_debit_whose_answer_and_webhook_a_crash_has_lost_gets_its_order(shop):
    def crash(carry_out):
        carry_out()
        shop.node.process.kill()

    shop.stripe.faults["payment_intents"], shop.stripe.loses_webhooks = crash, True
    with pytest.raises(CONNECTION_ERRORS):
        shop.buyer.try_to_pay(check_out(shop), shop.stripe.confirmation_token("sepa_debit"))
    shop.node.wait()
    shop.stripe.finish_action(*shop.stripe.find("payment_intent"))
    shop.stripe.advance(8)
    shop.start()
    expect_one_paid_order(shop)


def test_a_person_refunds_or_keeps_each_charge_whose_order_is_lost(shop):
    shop.buyer.pay(check_out(shop, 1000))
    shop.back_up()
    for price in 2000, 3000:
        shop.buyer.pay(check_out(shop, price))
    cancel(shop, *shop.buyer.pay(check_out(shop, 4000))["order_ids"])
    wait_for(shop.refunded, [4000])
    intents = shop.stripe.find("payment_intent")
    known, unsent, sent, repaid = (one["metadata"]["resalehub_id"] for one in intents)
    shop.restore(days=2)
    printed = shop.confirm()
    wait_for(lambda: [attention(shop.market, one) for one in intents],
             [[], ["order_lost"], ["order_lost"], []])
    shop.wait_until_at_rest()
    assert shop.refunded() == [4000] and shop.findings() == [
        ("charge_without_order", 2000), ("charge_without_order", 3000), ("refund_booked", 4000)]
    assert {line.split()[0] for line in printed.splitlines()
            if shop.buyer.email in line} == {unsent, sent}

    for _ in range(2):
        ctl(shop.node, "restore", "--refund", unsent)
        ctl(shop.node, "restore", "--keep", sent)
    for refused in (("--refund", known), ("--keep", unsent), ("--keep", repaid),
                    ("--refund", shop.buyer.id)):
        assert run_program("ctl", "restore", *refused, "--admin", shop.node.admin)[0] == 1
    wait_for(lambda: (shop.refunded(), shop.operator.get_all("/admin/payments")),
             ([4000, 2000], []))
    shop.wait_until_at_rest()
    [books] = shop.stripe.check_books()["currencies"]
    assert (books["income"], books["owed"]) == (100 + 300, 900 + 2700)
    printed = ctl(shop.node, "restore")
    assert shop.buyer.email not in printed
    assert [line.split()[0] for line in printed.splitlines() if "is kept" in line] == [sent]

    ctl(shop.node, "restore", "--refund", sent)
    wait_for(lambda: (shop.refunded(), balance(shop.seller)), ([4000, 2000, 3000], (900, 0, 0)))


def test_each_seller_of_a_kept_charge_earns_what_the_buyer_has_not_got_back(shop):
    sellers = [shop.market.seller() for _ in range(6)]  # more than fit into one value of metadata
    shop.back_up()
    cart = shop.buyer.cart()
    for number, seller in enumerate(sellers, 1):
        shop.buyer.add_to_cart(cart, seller.sell(price=euros(1000 * number)))
    shop.buyer.pay(shop.buyer.check_out_cart(cart))
    cancel(shop, *(one["id"] for one in shop.buyer.orders() if one["seller_id"] == sellers[1].id))
    wait_for(shop.refunded, [2000])
    [intent] = shop.stripe.find("payment_intent")
    shop.restore()
    for seller in sellers:
        seller.sign_in_again()
    lost = intent["metadata"]["resalehub_id"]
    keep = "ctl", "restore", "--keep", lost, "--admin", shop.node.admin
    assert "Confirm the restore first" in str(run_program(*keep))
    printed = shop.confirm()
    assert all(one.email in printed for one in sellers) and run_program(*keep)[0] == 0

    def available():
        return [balance(one)[2] for one in sellers]

    wait_for(available, [900, 0, 2700, 3600, 4500, 5400])
    dispute = shop.stripe.open_dispute(intent)
    wait_for(available, [0] * 6)
    shop.stripe.change_dispute(dispute, "won")
    wait_for(available, [900, 0, 2700, 3600, 4500, 5400])


def test_a_buyer_cannot_cancel_an_order_that_was_shipped_after_the_backup(tmp_path):
    with RestorableMarket(tmp_path) as shop:
        paid = shop.buyer.pay(check_out(shop, 2000))
        path = f"/v1/orders/{paid['order_ids'][0]}"
        shop.back_up()
        shop.seller.ship(paid)
        shop.restore(days=2)
        shop.buyer.api.post(path + "/cancel", {}).expect_problem(409, "invalid_transition")
        shop.confirm()
        assert run_program("verify", "--admin", shop.node.admin)[0] == 0
        assert shop.buyer.api.get(path).expect(200)["allowed_actions"] == ["request_cancellation"]
        wait_for(lambda: [sum(one["subject"].startswith("Have you sent this already?")
                              for one in person.api.get_all("/v1/notifications"))
                          for person in (shop.seller, shop.buyer)], [1, 0])
        shop.seller.ship(paid)
        assert shop.refunded() == []


def restore_again(shop):
    """The day keeps the earlier changes out of what the providers are asked for."""
    shop.stripe.advance(1)
    shop.back_up()
    shop.restore()
    return shop.confirm()


def test_an_undecided_charge_is_still_listed_after_a_second_restore(shop):
    shop.back_up()
    shop.buyer.pay(check_out(shop))
    shop.restore()
    assert "earlier restore" not in shop.confirm()
    [intent] = shop.stripe.find("payment_intent")
    lost = intent["metadata"]["resalehub_id"]
    assert lost in restore_again(shop).splitlines()
    ctl(shop.node, "restore", "--refund", lost)
    wait_for(shop.refunded, [5000])
    assert lost not in ctl(shop.node, "restore")


@pytest.mark.parametrize("restores", [1, 2])
def test_a_return_that_arrived_after_the_backup_is_refunded_once(shop, restores):
    def act(person, action, body):
        person.api.post(f"/v1/orders/{order}/{action}", body).expect(200)

    def send_one_piece_back():
        piece = [{"line_id": "1", "quantity": 1}]
        act(shop.buyer, "request-return", {"reason": "Damaged.", "lines": piece})
        act(shop.seller, "approve-return", {"address": SENDER})
        act(shop.buyer, "ship-return", {"carrier": "DHL"})

    def receive_it():
        act(shop.seller, "receive-return", {"restock": True})
        shop.wait_until_at_rest()

    paid = shop.buyer.buy(shop.seller.sell(price=euros(3000), quantity=3), 3)
    [order] = paid["order_ids"]
    shop.seller.ship(paid)
    shop.buyer.receive({"id": order})
    send_one_piece_back()
    shop.back_up()
    receive_it()
    wait_for(shop.refunded, [3000])
    shop.restore(days=1)
    shop.confirm()
    if restores == 2:
        restore_again(shop)
    shop.wait_until_at_rest()
    receive_it()
    wait_for(lambda: (shop.refunded(), balance(shop.seller)), ([3000], (5400, 0, 0)))
    send_one_piece_back()
    receive_it()
    wait_for(lambda: (shop.refunded(), balance(shop.seller)), ([3000, 3000], (2700, 0, 0)))


def test_a_new_refund_that_counts_as_a_lost_one_is_listed(shop):
    def refund(cents):
        body = {"order_id": order, "amount": euros(cents)}
        shop.seller.api.post_with_key("/v1/refunds", body).expect(201)

    [order] = shop.buyer.pay(check_out(shop))["order_ids"]
    shop.back_up()
    refund(1000)
    wait_for(shop.refunded, [1000])
    shop.restore()
    refund(2500)
    shop.confirm()
    wait_for(shop.refunded, [1000, 1500], seconds=60)
    assert shop.findings() == [("refund_booked", 1000), ("refund_merged", 1000)]


def test_a_lost_charge_says_that_its_checkout_was_paid_again(shop):
    checkout = check_out(shop)
    shop.back_up()
    shop.buyer.pay(checkout)
    shop.restore()
    assert "paid this checkout again" not in shop.confirm()
    shop.buyer.pay(checkout)
    assert "paid this checkout again" in ctl(shop.node, "restore")


def test_a_lost_label_is_listed_and_is_not_bought_again(tmp_path):
    with FakeSendcloud() as sendcloud, RestorableMarket(tmp_path, sendcloud.node_options()) as shop:
        known, *lost = (Parcel(shop.seller, shop.buyer) for _ in range(4))
        known.request_label().wait_for("ready")
        shop.back_up()
        for parcel in lost:  # more than one page
            parcel.request_label().wait_for("ready")
        sent = lost[0]
        sendcloud.set_status(*sendcloud.bought_for(sent.id), "TO_SORTING")
        shop.restore()
        printed = shop.confirm()
        sent.request_label().wait_for_order("shipped")
        sent.wait_for_bookings(("label", 550))
        assert len(sendcloud.shipments) == 4
        assert {line.split()[0]: "was sent" in line for line in printed.splitlines()
                if line.startswith("ord_")} == {one.order_id: one is sent for one in lost}
