"""A node is killed directly after each commit of a purchase, one commit at a time. If the buyer
retries, the purchase completes; otherwise it completes or is undone entirely."""

import subprocess

import pytest

from harness.client import fresh_key
from harness.node import Node
from harness.shims import KillAfterSync
from harness.story import CARD, Market
from harness.waiting import wait_until
from harness.writers import CONNECTION_ERRORS

COMMITS_MAX = 200  # a purchase that needs more does not end


class Purchase:
    """The purchase of a cart with items of two sellers. Each step has its own Idempotency-Key."""

    def __init__(self, market, sellers):
        self.market = market
        self.things = [(one, one.sell()) for one in sellers]
        self.buyer = market.person("Ada")
        cart = self.buyer.cart()
        for _, thing in self.things:
            self.buyer.add_to_cart(cart, thing)
        self.cart = cart
        self.keys = [fresh_key(), fresh_key(), fresh_key()]
        self.checkout = None

    def send(self):
        """Sends all steps. A second call repeats the same purchase."""
        start, reserve, complete = self.keys
        api = self.buyer.api
        self.checkout = self.post_with_retries(
            "/v1/checkouts", {"cart_id": self.cart["id"]}, start, 201
        )
        path = f"/v1/checkouts/{self.checkout['id']}"
        self.post_with_retries(f"{path}/reserve", {}, reserve, 200)
        done = self.post_with_retries(f"{path}/complete", {"payment_method": CARD}, complete, 200)
        assert api.get(path).expect(200)["order_ids"] == done["order_ids"]
        return done

    def post_with_retries(self, path, body, key, status):
        """Sends a step and retries it while an earlier attempt is still running."""
        def attempt():
            response = self.buyer.api.post(path, body, key=key)
            if response.status in (409, 503) and response.json["retryable"]:
                return None
            return response.expect(status)
        return wait_until(attempt, f"{path} is attempt", 20)

    def result(self):
        """Returns the number of orders and captures, the stock left, and the status of the
        checkout."""
        captures = self.market.captures(self.checkout) if self.checkout else []
        state = self.buyer.get_checkout(self.checkout)["status"] if self.checkout else "absent"
        left = [seller.get_listing(thing)["available"] for seller, thing in self.things]
        return len(self.buyer.orders()), len(captures), left, state

    def is_complete(self):
        return self.result() == (2, 1, [0, 0], "completed")

    def is_undone(self):
        orders, captures, left, state = self.result()
        return ((orders, captures, left) == (0, 0, [1, 1])
                and state in ("absent", "open", "expired", "cancelled"))

    def check_complete(self):
        [capture] = self.market.captures(self.checkout, due=1)
        assert capture["amount"] == self.checkout["totals"]["total"]
        assert self.is_complete(), self.result()
        group = {order["order_group_id"] for order in self.buyer.orders()}
        assert len(group) == 1
        for seller, thing in self.things:
            [sold] = wait_until(lambda: [one for one in seller.orders("seller")
                                         if one["lines"][0]["listing_id"] == thing["id"]],
                                "the seller sees the order", 5)
            assert sold["order_group_id"] in group
        assert self.buyer.get_cart(self.cart)["status"] == "completed"
        assert self.buyer.cart()["id"] != self.cart["id"]


def survives(killer, node, purchase, commits):
    """Sends the purchase and kills the node after `commits` commits. Returns whether the purchase
    needed fewer. The last commits follow after the response, so the node may also die then."""
    killer.arm(commits)
    try:
        purchase.send()
        if killer.disarm() < commits:
            return True
        node.wait(seconds=2)
    except CONNECTION_ERRORS:
        node.wait()
    except subprocess.TimeoutExpired:
        return True  # the last commit happened just before disarm()
    killer.disarm()
    return False


def sellers_of_two_partitions(market):
    """A purchase within the buyer's partition has fewer commits, and would end the series early."""
    sellers = {}
    while len(sellers) < 2:
        seller = market.seller()
        where = market.operator().get(f"/admin/where/{seller.id}").expect(200)
        sellers[where["partition"]] = seller
    return list(sellers.values())


def kill_once_per_commit(killer, node, market, after):
    """Calls `after(purchase)` after each kill. Returns the number of commits of a purchase."""
    sellers = sellers_of_two_partitions(market)
    for commits in range(1, COMMITS_MAX):
        purchase = Purchase(market, sellers)
        if survives(killer, node, purchase, commits):
            purchase.check_complete()
            return commits - 1
        node.restart()
        after(purchase)
    raise AssertionError(f"a purchase makes more than {COMMITS_MAX} commits")


@pytest.fixture
def killer():
    with KillAfterSync() as one:
        yield one


def test_a_purchase_killed_after_any_commit_completes_when_retried(killer):
    def send_again(purchase):
        purchase.send()
        purchase.check_complete()

    with Node(environment=killer.environment) as node:
        market = Market(node.http, node.admin)
        assert kill_once_per_commit(killer, node, market, send_again) >= 5
        check_money(market)


def test_a_purchase_killed_after_any_commit_completes_or_is_undone(killer):
    interrupted = []
    with Node({"checkout.reservation_ms": 3_000}, environment=killer.environment) as node:
        market = Market(node.http, node.admin)
        # The number of commits varies with the timing, so one series of kills may miss the payment.
        for _ in range(5):
            assert kill_once_per_commit(killer, node, market, interrupted.append) >= 5
            if any(one.is_complete() for one in interrupted):
                break
        for purchase in interrupted:
            wait_until(lambda: purchase.is_complete() or purchase.is_undone(),
                       "the interrupted purchase has ended", 15)
        undone = [one for one in interrupted if one.is_undone()]
        complete = [one for one in interrupted if one.is_complete()]
        assert len(undone) + len(complete) == len(interrupted)
        assert undone and complete  # early kills undo the purchase, late ones do not
        for purchase in complete:
            purchase.check_complete()
        check_money(market)


def check_money(market):
    """Checks that no checkout was paid twice."""
    checkouts = [one["checkout_id"] for one in market.captures()]
    assert len(checkouts) == len(set(checkouts))
