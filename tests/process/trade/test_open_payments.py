"""A buyer whose payment has no outcome yet is not charged again for the same listing."""

import contextlib
import threading
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest
from harness.client import Client, fresh_key
from harness.fake_stripe import FakeStripe
from harness.node import Node
from harness.story import CARD, CARD_WITH_SECOND_STEP, DECLINED_CARD, SILENT_CARD, Market, euros
from harness.waiting import wait_until

OPTIONS = {"payments.declines_per_day": 20}
LIFTED = ["unpaid_pieces"]


def in_new_tab(buyer, path, body, key=None):
    with contextlib.closing(Client(buyer.market.http, buyer.api.token)) as tab:
        return tab.post(path, body, key=key or fresh_key())


def buy(buyer, listing, method=CARD, key=None):
    complete = {"payment_method": method, "expected_total": euros(4500)}
    body = {"listing_id": listing["id"], "quantity": 1, "complete": complete}
    return in_new_tab(buyer, "/v1/checkouts", body, key)


def pay(buyer, checkout, method=CARD):
    return in_new_tab(buyer, f"/v1/checkouts/{checkout['id']}/complete", {"payment_method": method})


def wait_for_payments(buyer, count=1):
    def paying():
        found = [one for one in buyer.api.get_all("/v1/checkouts")
                 if one["status"] == "awaiting_payment" and one["payment_id"]]
        return found if len(found) == count else None

    return wait_until(paying, "the payments have begun")


def named_checkout(response):
    return response.expect_problem(409, "payment_pending")["meta"]["checkout_id"]


def test_a_second_tab_is_sent_to_the_checkout_that_waits_for_stripe():
    with FakeStripe() as stripe, Node(stripe.node_options()) as node, ThreadPoolExecutor() as pool:
        stripe.deliver_to(node.http)
        market = Market(node.http, node.admin)
        listing, buyer = market.seller().sell(quantity=5), market.person()
        may_answer = threading.Event()
        stripe.faults["payment_intents"] = lambda answer: may_answer.wait(20) and answer()
        first = pool.submit(buy, buyer, listing)
        [pending] = wait_for_payments(buyer)
        second = buy(buyer, listing)
        may_answer.set()
        assert named_checkout(second) == first.result().expect(201)["id"] == pending["id"]
        assert len(stripe.find("payment_intent")) == 1
        buy(buyer, listing).expect(201)


@pytest.mark.parametrize("order", [(0, 1), (1, 0)])
def test_of_two_reserved_checkouts_only_one_pays_at_a_time(market, seller, buyer, order):
    listing, cart = seller.sell(quantity=5), buyer.cart()
    buyer.add_to_cart(cart, seller.sell())
    buyer.add_to_cart(cart, listing)
    reserved = [buyer.reserve(buyer.check_out(listing)), buyer.reserve(buyer.check_out_cart(cart))]
    first, second = (reserved[n] for n in order)
    with ThreadPoolExecutor() as pool:
        pool.submit(pay, buyer, first, SILENT_CARD)
        wait_for_payments(buyer)
        assert named_checkout(pay(buyer, second)) == first["id"]
        assert named_checkout(buy(buyer, listing)) == first["id"]
        buy(buyer, seller.sell()).expect(201)
        buy(market.person(), listing).expect(201)
        buyer.cancel_checkout(first)
    assert pay(buyer, second).expect(200)["status"] == "completed"


def test_a_second_step_is_an_open_payment_and_a_decline_is_not(seller, buyer):
    listing = seller.sell(quantity=5)
    declined = buy(buyer, listing, DECLINED_CARD).expect(402)["meta"]["checkout_id"]
    waiting = buy(buyer, listing, CARD_WITH_SECOND_STEP).expect(402)["meta"]["checkout_id"]
    assert named_checkout(pay(buyer, {"id": declined})) == waiting
    pay(buyer, {"id": waiting}).expect(200)
    pay(buyer, {"id": declined}).expect(200)


def test_of_eight_simultaneous_tabs_one_pays(seller, buyer):
    listing = seller.sell(quantity=20)
    with ThreadPoolExecutor(8) as pool:
        tabs = [pool.submit(buy, buyer, listing, SILENT_CARD) for _ in range(8)]
        wait_until(lambda: sum(one.done() for one in tabs) == 7, "seven tabs are refused", 8)
        [pending] = wait_for_payments(buyer)
        assert {named_checkout(one.result()) for one in tabs if one.done()} == {pending["id"]}
        assert seller.get_listing(listing)["available"] == 19
        buyer.cancel_checkout(pending)


def test_too_many_open_payments_are_refused_briefly_and_not_as_declines(seller, buyer):
    keys = {fresh_key(): seller.sell() for _ in range(24)}
    with ThreadPoolExecutor(20) as pool:
        for key in list(keys)[:20]:
            pool.submit(buy, buyer, keys.pop(key), SILENT_CARD)
        pending = wait_for_payments(buyer, 20)
        for key, listing in keys.items():
            refused = buy(buyer, listing, key=key)
            assert refused.expect(429)["meta"]["reason"] == "open_payments"
            assert refused.json["retryable"] and int(refused.field("Retry-After")) <= 2
            assert "declined" not in refused.json["detail"]
        buyer.cancel_checkout(pending.pop())
        for key, listing in keys.items():
            buy(buyer, listing, key=key).expect(201)
        for checkout in pending:
            buyer.cancel_checkout(checkout)
    statuses = Counter(one["status"] for one in buyer.api.get_all("/v1/checkouts"))
    assert statuses == {"cancelled": 20, "completed": 4}
