"""A new market with an empty Stripe account, in which money is pending, is converted and costs
fees. After each test, the ledger must equal Stripe's balance."""

import concurrent.futures

import pytest

from harness.books import verify
from harness.codes import confirm
from harness.fake_stripe import FakeStripe
from harness.fake_stripe.steps import attention, onboard, status_of
from harness.node import Node
from harness.payouts import balance, deliver, earn, pay_out, payouts, wait_for
from harness.story import Market, bicycle, euros


@pytest.fixture
def stripe(clock):
    clock.set_word(0)
    with FakeStripe(clock=clock) as running:
        yield running


@pytest.fixture
def market(stripe, clock):
    """A node would otherwise distrust the jumps of its clock, and hold all money for a day."""
    options = {"cluster.partitions": 2, "clock.jump_hold_ms": 0}
    with Node(stripe.node_options() | options, clock.environment) as node:
        stripe.deliver_to(node.http)
        yield Market(node.http, node.admin)


def pass_days(stripe, market, days, *people):
    """Returns when all that has become due is done, and the people have signed in again."""
    stripe.advance(days)
    verify(market.admin)
    for one in people:
        one.use_session(one.log_in()[0])


def act(person, order, action, body=None):
    return person.api.post(f"/v1/orders/{order}/{action}", body).expect(200)


def books_in_euros(stripe):
    [shown] = stripe.check_books()["currencies"]
    return shown


def test_a_payout_does_not_list_the_earlier_ones(stripe, market, seller, buyer):
    onboard(stripe, seller)
    stripe.top_up(100_000)
    for count in 1, 2:
        pass_days(stripe, market, 10, seller, buyer)
        earn(seller, buyer)
        pay_out(seller, "processing")
        wait_for(lambda: len(stripe.find("payout")), count)
    assert [one.response["data"] for one in stripe.requests
            if (one.method, one.path) == ("GET", "/v1/payouts")] == [[], []]


def test_a_comparison_from_earlier_sums_finds_a_late_change_of_an_old_payment(
        stripe, market, seller, buyer):
    def compare(**body):
        shown = market.operator().post("/admin/books/compare", body).expect(200)
        return shown["currencies"], shown["differences"]

    for _ in range(3):
        deliver(seller, buyer)
        stripe.check_books()
        pass_days(stripe, market, 1, seller, buyer)
    first = stripe.find("payment_intent")[0]
    stripe.loses_webhooks = True
    stripe.refund_in_dashboard(first, 2500)
    stripe.book("adjustment", 7)
    pass_days(stripe, market, 7, seller, buyer)
    payment = f"/v1/payments/{first['metadata']['resalehub_id']}"
    compare()
    wait_for(lambda: buyer.api.get(payment).expect(200)["refunded"], euros(2500))
    verify(market.admin)
    sums, differences = compare()
    assert [(one["source_id"], one["statement"]) for one in differences] == [(None, 7)]
    assert (sums, differences) == compare(from_start=True)
    market.operator().post_with_key("/admin/books/corrections", {"currency": "EUR"}).expect(200)
    stripe.check_books()


def test_a_payout_waits_until_the_money_is_available(stripe, market, seller, buyer):
    onboard(stripe, seller)
    earn(seller, buyer)
    pay_out(seller, "pending")
    wait_for(lambda: payouts(seller)[0]["waits_until"] is not None, True)
    assert stripe.find("transfer") == []
    pass_days(stripe, market, 7, seller)
    wait_for(lambda: [one["status"] for one in stripe.find("payout")], ["pending"])
    pass_days(stripe, market, 2, seller)
    wait_for(lambda: [one["status"] for one in payouts(seller)], ["paid"])


def test_a_seller_abroad_gets_what_has_arrived_in_whole_forints(stripe, market, seller, buyer):
    stripe.top_up(20_000)
    account = onboard(stripe, seller, "HU")
    earn(seller, buyer, 10_010)
    pay_out(seller, "processing")
    verify(market.admin)
    arrived = stripe.funds("pending", "huf", account["id"])
    assert arrived % 100 != 0 and stripe.find("payout") == []
    pass_days(stripe, market, 1.1, seller)
    wait_for(lambda: [(one["amount"], one["currency"]) for one in stripe.find("payout")],
             [(arrived - arrived % 100, "huf")])


def test_money_below_the_smallest_payout_goes_with_the_next(stripe, market, seller, buyer):
    stripe.top_up(20_000)
    account = onboard(stripe, seller, "SE")
    for status in "kept", "processing":  # each is about 12 SEK, and the minimum is 20
        earn(seller, buyer, 120)
        pay_out(seller, status)
    pass_days(stripe, market, 1.1)
    wait_for(lambda: len(stripe.find("payout")), 1)
    assert stripe.funds(None, "sek", account["id"]) == 0


def test_nothing_is_sold_in_a_currency_without_a_balance(seller):
    body = bicycle(price={"amount": 40_000, "currency": "PLN"})
    assert "currency" in str(seller.api.post_with_key("/v1/listings", body).expect(422))


def test_a_refund_waits_for_funds_and_its_fee_stays_in_the_books(stripe, market, seller, buyer):
    order = deliver(seller, buyer)
    assert balance(seller) == (9000, 0, 0)
    seller.api.post_with_key("/v1/refunds", {"order_id": order, "amount": euros(5000)}).expect(201)
    [intent] = stripe.find("payment_intent")
    wait_for(lambda: attention(market, intent), ["refund_waits_for_funds"])
    assert books_in_euros(stripe)["withdrawable"] == 0
    pass_days(stripe, market, 7)
    wait_for(lambda: attention(market, intent), [])
    stripe.withdraw(100)
    shown = books_in_euros(stripe)
    assert (shown["provider_fees"], shown["withdrawable"]) == (175, 500 - 175 - 100)


def test_a_transaction_that_the_ledger_lacks_is_an_alarm(stripe, market):
    with stripe.lock:
        foreign = stripe.book("adjustment", -700)
    operator = market.operator()
    shown = operator.post("/admin/books/compare", {}).expect(200)
    [difference] = shown["differences"]
    assert not shown["is_balanced"] and difference["transactions"][0]["name"] == foreign["id"]
    operator.post_with_key("/admin/books/corrections", {"currency": "EUR"}).expect(200)


def test_a_first_month(stripe, market):
    """200 sales in 30 days. The test goes on until the last earning has reached its bank."""
    sellers = [market.seller() for _ in range(4)]
    accounts = [onboard(stripe, *one)
                for one in zip(sellers, ("DE", "FI", "PL", "DE"), strict=True)]
    buyers = {one: market.person() for one in sellers}
    agenda = {day: [] for day in range(0, 57, 3)}  # functions
    kept = dict.fromkeys(sellers, 0)  # the prices of the sales that stay

    def take_back(seller, order):
        act(buyers[seller], order, "request-return", {"reason": "Too small"})
        act(seller, order, "approve-return")
        act(seller, order, "receive-return", {"restock": False})

    def dispute(day, intent, first, *later):
        made = stripe.open_dispute(intent, first)
        for step, status in enumerate(later, 1):
            agenda[day + 3 * step].append(lambda to=status: stripe.change_dispute(made, to))

    def sell(day, seller, number):
        price = 1500 + number * 370 % 9000
        order = deliver(seller, buyers[seller], price)
        [intent] = stripe.find("payment_intent", amount=price)
        course = {7: ("needs_response", "lost"), 21: ("needs_response", "under_review", "won"),
                  35: ("needs_response", "lost", "won"),
                  49: ("warning_needs_response", "warning_closed")}.get(number % 50, ())
        if course:
            agenda[day + 3].append(lambda: dispute(day + 3, intent, *course))
        elif number % 10 == 3:
            agenda[day + 3].append(lambda: take_back(seller, order))
        elif number % 4 == 0:
            act(buyers[seller], order, "waive-return")
        if number % 10 != 3 and course[-1:] != ("lost",):
            kept[seller] += price

    def sell_five(day, seller):
        for number in range(5):
            sell(day, seller, day // 3 * 20 + sellers.index(seller) * 5 + number)

    def reopen():
        assert status_of(sellers[3]) == "closed"
        confirm(sellers[3], "reauthenticate")
        accounts[3] = onboard(stripe, sellers[3], "DE")

    def withdraw():
        withdrawals.append(books_in_euros(stripe)["withdrawable"])
        stripe.withdraw(withdrawals[-1])

    withdrawals = []
    agenda[6].append(lambda: stripe.close_account(accounts[3]))
    agenda[15] += [reopen, withdraw]
    for day, steps in agenda.items():
        for step in steps:
            step()
        if day < 30:
            with concurrent.futures.ThreadPoolExecutor() as pool:
                list(pool.map(sell_five, [day] * len(sellers), sellers))
        if day < 30 or steps:
            verify(market.admin)
        assert market.operator().get_all("/admin/payouts/stuck") == []
        pass_days(stripe, market, 3, *sellers, *buyers.values())

    assert len(stripe.find("payment_intent", status="succeeded")) == 200
    assert any("balance_insufficient" in str(one.response) for one in stripe.requests)
    for seller, account in zip(sellers, accounts, strict=True):
        assert {one["status"] for one in payouts(seller)} <= {"paid", "cancelled"}
        sent = sum(one["amount"] for one in stripe.find("transfer", destination=account["id"]))
        assert (sent, balance(seller)) == (kept[seller] * 9 // 10, (0, 0, 0))
        assert stripe.funds(None, account["default_currency"], account["id"]) == 0
    assert market.operator().get_all("/admin/payments") == []
    fees = sum(one["fee"] - (one["amount"] if one["type"] == "stripe_fee" else 0)
               for one in stripe.transactions())
    withdraw()
    assert withdrawals[0] > 0 and sum(withdrawals) == sum(kept.values()) // 10 - fees
    assert stripe.funds() == 0
