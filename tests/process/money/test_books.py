"""The books, payments that need attention, and methods other than cards, with the sandbox."""

from harness.books import verify
from harness.operating import metric
from harness.payouts import balance, onboard, pay_out, wait_for
from harness.story import DECLINED_CARD, Market, euros
from harness.waiting import wait_until

OPTIONS = {"cluster.partitions": 4, "payouts.interval_ms": 7_776_000_000,
           "payments.declines_per_day": 3}


def sell(seller, buyer, method):
    """Sells something for 100.00 that the buyer receives and keeps. Returns the payment."""
    checkout = buyer.pay(buyer.check_out(seller.sell(price=euros(10_000))), method)
    buyer.complete(buyer.receive(seller.ship(checkout)))
    return read_payment(buyer, checkout["payment_id"])


def read_payment(buyer, payment_id):
    return buyer.api.get(f"/v1/payments/{payment_id}").expect(200)


def at_provider(market, payment, action, **body):
    path = f"/sandbox/payments/{payment['provider_ref']}/{action}"
    market.operator().post(path, body).expect(200)


def start_market(start_node, **options):
    node = start_node(OPTIONS | {"payments.comparison_grace_ms": 0} | options)
    return node, Market(node.http, node.admin)


def compare(market):
    return market.operator().post("/admin/books/compare", {}).expect(200)


def wait_for_sums(market, **expected):
    def read():
        books = compare(market)
        found = books["currencies"][0] if books["currencies"] else {}
        return books["is_balanced"], {name: found.get(name) for name in expected}

    wait_for(read, (True, expected))


def test_fees_are_posted_and_the_owner_sees_what_may_be_withdrawn(start_node):
    _, market = start_market(start_node)
    seller, buyer = market.seller(), market.person()
    onboard(seller)
    first = sell(seller, buyer, "pm_sandbox_fees")
    sell(seller, buyer, "pm_sandbox_fees")
    wait_for_sums(market, ledger=19_350, balance=19_350, pending=0, owed=18_000, income=2000,
                  provider_fees=650, withdrawable=1350)
    pay_out(seller)
    at_provider(market, first, "chargeback", status="needs_response", amount=1000)
    wait_for_sums(market, ledger=-1150, balance=-1150, provider_fees=2150, withdrawable=0)
    at_provider(market, first, "chargeback", status="lost")
    wait_for_sums(market, ledger=-1150, income=1900, seller_debts=900)
    at_provider(market, first, "chargeback", status="won")
    wait_for_sums(market, ledger=-150, income=2000, seller_debts=0, owed=0)
    assert verify(market.admin)["ledger"][0]["provider_fees"] == -2150
    assert market.staff("administrator").api.get("/v1/admin/books").expect(200)["is_balanced"]
    assert market.staff("support").api.get("/v1/admin/books").status == 403


def test_a_difference_raises_an_alarm_by_itself_and_a_lost_webhook_is_made_up(start_node):
    node, market = start_market(start_node, **{"payments.comparison_interval_ms": 200})
    seller, buyer = market.seller(), market.person()
    payment = sell(seller, buyer, "pm_sandbox_lost_webhook")
    at_provider(market, payment, "refunds", amount=2500)
    wait_for(lambda: read_payment(buyer, payment["id"])["refunded"], euros(2500))
    wait_until(lambda: "books_differ" in node.log_text(), "the difference is logged")
    wait_for(lambda: metric(node, "resalehub_books_differences"), 0)
    assert metric(node, "resalehub_books_compared_timestamp_seconds") > 0


def test_a_difference_shows_its_transactions_and_can_be_accepted(start_node):
    node, market = start_market(start_node)
    seller, operator = market.seller(), market.operator()
    onboard(seller, "refuses")
    sell(seller, market.person(), "pm_card_visa")
    payout = pay_out(seller, "failed")
    operator.post(f"/admin/payouts/{payout['id']}/mark-paid", {}).expect(200)
    [difference] = wait_until(lambda: compare(market)["differences"], "the books differ")
    assert (difference["source_id"], difference["statement"]) == (payout["id"], 0)
    assert [one["amount"] for one in difference["transactions"]] == [-9000]
    assert metric(node, "resalehub_books_differences") == 1
    accepted = {"source_id": payout["id"], "currency": "EUR"}
    operator.post("/admin/books/corrections", accepted).expect(200)
    assert operator.post("/admin/books/corrections", accepted).status == 404
    wait_for_sums(market, ledger=10_000, balance=10_000, withdrawable=10_000)
    [line] = operator.get_all(f"/admin/books/statement?source_id={payout['id']}")
    assert line["amount"] == euros(-9000)


def test_staff_see_an_inquiry_with_its_deadline_and_dismiss_a_fraud_warning(market, seller, buyer):
    support, owner = market.staff("support"), market.staff("administrator")
    payment = sell(seller, buyer, "pm_card_visa")
    at_provider(market, payment, "fraud-warning")
    at_provider(market, payment, "chargeback", status="warning_needs_response")

    def listed():
        return [one for one in support.api.get_all("/v1/admin/payments")
                if one["id"] == payment["id"]]

    wait_for(lambda: [one["attention"] for one in listed()], [["inquiry", "fraud_warning"]])
    assert listed()[0]["chargebacks"][0]["respond_by"] > payment["created_at"]
    assert read_payment(buyer, payment["id"])["attention"] == []
    wait_for(lambda: balance(seller), (0, 9000, 0))
    at_provider(market, payment, "chargeback", status="warning_closed")
    dismiss = f"/v1/admin/payments/{payment['id']}/dismiss-warning"
    assert [one.api.post(dismiss, {}).status for one in (buyer, support, owner)] == [403, 403, 200]
    wait_for(lambda: balance(seller), (0, 0, 9000))
    wait_for(listed, [])


def test_a_buyer_who_pays_at_the_bank_too_late_is_refunded_once_and_told(market, seller, buyer):
    listing = seller.sell()
    checkout = buyer.check_out(listing)
    second_step = buyer.try_to_pay(checkout, "pm_sandbox_bank_late").expect(402)
    payment_id = second_step["meta"]["payment_id"]
    assert buyer.cancel_checkout(checkout)["dropped_payment_id"] == payment_id
    market.person().buy(listing)
    assert buyer.api.post_with_key(f"/v1/payments/{payment_id}/confirm", {}).status == 409
    wait_for(lambda: read_payment(buyer, payment_id)["status"], "refunded")
    market.operator().post(f"/admin/payments/{payment_id}/refresh", {}).expect(200)
    verify(market.admin)
    assert [one["amount"] for one in read_payment(buyer, payment_id)["refunds"]] == [euros(4500)]
    assert buyer.orders() == []
    [notice] = wait_until(lambda: [one for one in buyer.api.get_all("/v1/notifications")
                                   if one["type"] == "refund.succeeded"], "the buyer is told")
    assert "{" not in str(notice["link"])


def test_a_debit_keeps_the_item_beyond_the_reservation(start_node):
    _, market = start_market(start_node, **{"checkout.reservation_ms": 700})
    seller, buyer, ends = market.seller(), market.person(), {}
    for method, end in ("pm_sandbox_debit", "completed"), ("pm_sandbox_debit_fails", "expired"):
        checkout = buyer.check_out(seller.sell())
        assert buyer.try_to_pay(checkout, method).expect(409)["code"] == "payment_pending"
        ends[checkout["id"]] = end
    wait_for(lambda: {one: buyer.get_checkout({"id": one})["status"] for one in ends}, ends)
    assert buyer.get_checkout(checkout)["decline_code"] == "generic_decline"


def test_declines_are_limited_for_each_buyer_and_a_refusal_is_none(market, seller, buyer):
    listing = seller.sell(quantity=9)
    first = buyer.check_out(listing)
    refusal = buyer.try_to_pay(first, "pm_sandbox_refused")
    assert refusal.expect(402)["code"] == "payment_refused"
    for _ in range(3):
        buyer.try_to_pay(first, DECLINED_CARD).expect(402)
    checkout = buyer.check_out(listing)
    body = {"checkout_id": checkout["id"], "payment_method": "pm_card_visa"}
    for response in buyer.try_to_pay(checkout), buyer.api.post_with_key("/v1/payments", body):
        assert response.expect(422)["meta"]["reason"] == "too_many_declines"
    market.person().buy(listing)
