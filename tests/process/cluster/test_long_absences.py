"""A command takes effect once, however long its sender is away and whatever the clock says. A stuck
delivery is reported, and delays nobody else."""

import pytest

from harness import books
from harness.client import fresh_key
from harness.market import owner
from harness.node import run_program
from harness.operating import ctl, member_options, metric, wait_for_log
from harness.payouts import balance, deliver, wait_for
from harness.shims import ShiftedClock
from harness.story import Market, RetryingMarket, euros
from harness.waiting import wait_until

DAY = 86_400
OPTIONS = {"cluster.partitions": 2, "admin.faults": True}
OLDEST = "resalehub_oldest_delivery_age_seconds"


@pytest.fixture
def clock():
    with ShiftedClock() as shifted:
        yield shifted


class TwoPartitions:
    """Partition 0 is on the node `staying`, and partition 1 on `leaving`. A third partition on a
    third node keeps up the majority that agrees on the time."""

    def __init__(self, start_node, clock):
        options = OPTIONS | {"cluster.replication": 1, "cluster.partitions": 3,
                             "clock.jump_hold_ms": 0}
        first = start_node(member_options(1) | options, clock=clock)
        nodes = {"n1": first}
        for n in 2, 3:
            nodes[f"n{n}"] = start_node(member_options(n, first) | options, clock=clock)
        operator = RetryingMarket(first.http, first.admin).operator()

        def replicas():
            return [one["replicas"] for one in operator.get("/admin/partitions").expect(200)]

        wait_for(lambda: sorted(replicas()), [["n1"], ["n2"], ["n3"]], seconds=60)
        self.staying, self.leaving, _ = (nodes[name] for [name] in replicas())
        self.market = RetryingMarket(self.staying.http, self.staying.admin)
        self.operator = self.market.operator()

    def person_in(self, partition):
        while True:
            person = self.market.seller()
            if self.operator.get(f"/admin/where/{person.id}").json["partition"] == partition:
                return person


def cancel(buyer, checkout):
    return buyer.api.post(f"/v1/orders/{checkout['order_ids'][0]}/cancel", {}).expect(200)


def stock_of(market, listing):
    return market.visitor().get(f"/v1/listings/{listing['id']}").expect(200)["available"]


def pass_days(clock, days, node, buyer, seller):
    """Returns when a reservation has expired. The partition has then run its timers at the new
    time, and has looked for records to erase."""
    listing = seller.sell()
    buyer.reserve(buyer.check_out(listing))
    wait_for(lambda: stock_of(seller.market, listing), 0)
    clock.advance(days * DAY)
    wait_for_log(node, "clock_jumped")
    wait_for(lambda: stock_of(seller.market, listing), 1)


def test_a_sender_that_returns_after_days_restocks_once(start_node, clock):
    cluster = TwoPartitions(start_node, clock)
    seller, neighbour, buyer = map(cluster.person_in, (0, 0, 1))
    listing = seller.sell()
    checkout = buyer.buy(listing)
    ctl(cluster.staying, "fault", "delay", "listing.restock", "--ms", 1000)
    cancel(buyer, checkout)
    wait_for(lambda: cluster.operator.get("/admin/fault").json["hits"], 1)
    cluster.leaving.kill()
    wait_for(lambda: stock_of(cluster.market, listing), 1)

    pass_days(clock, 3, cluster.staying, neighbour, seller)
    cluster.leaving.start()
    wait_until(lambda: metric(cluster.leaving, "resalehub_deliveries_total"), "it repeats")
    books.verify(cluster.staying.admin)
    assert stock_of(cluster.market, listing) == 1


def test_an_absent_partition_delays_only_the_events_of_its_own_people(start_node, clock):
    def wait_for_notice(person, kind):
        wait_until(lambda: [one for one in person.api.get_all("/v1/notifications")
                            if one["type"].startswith(kind)], f"{kind} is announced", 40)

    cluster = TwoPartitions(start_node, clock)
    absent, buyer, seller, bidder = map(cluster.person_in, (1, 0, 0, 0))
    checkout, listing = buyer.buy(absent.sell()), seller.sell()
    books.verify(cluster.staying.admin)
    cluster.leaving.kill()
    cancel(buyer, checkout)
    wait_until(lambda: "order.cancelled" in str(buyer.api.get("/v1/events").expect(200)),
               "the buyer has the event that the absent seller lacks")
    bidder.api.post_with_key(f"/v1/listings/{listing['id']}/offers",
                             {"amount": euros(4000)}).expect(201)
    wait_for_notice(seller, "offer.")
    cluster.leaving.start()
    wait_for_notice(absent, "order.cancelled")


def test_a_clock_that_was_ahead_erases_no_idempotency_record(start_node, clock):
    node = start_node({"cluster.partitions": 1}, clock=clock)
    market = Market(node.http, node.admin)
    seller, key = market.seller(), fresh_key()
    body = {"order_id": deliver(seller, market.person()), "amount": euros(3000)}
    first = seller.api.post("/v1/refunds", body, key=key).expect(201)
    books.verify(node.admin)
    pass_days(clock, 2, node, market.person(), seller)
    clock.advance(-2 * DAY)
    wait_for_log(node, "clock_hold_ended")

    seller.use_session(seller.log_in()[0])
    second = seller.api.post("/v1/refunds", body, key=key)
    books.verify(node.admin)
    assert sum(balance(seller)) == 6300
    assert second.replayed and second.json == first


def test_a_stuck_delivery_is_a_metric_a_trouble_and_a_line_of_verify(start_node, clock):
    def troubles():
        shown = admin.api.get("/v1/admin/market/troubles").expect(200)["data"]
        return [one["detail"] for one in shown if one["probe"] == "deliveries"]

    def verification():
        return run_program("verify", "--admin", node.admin)[1]

    node = start_node(OPTIONS | clock.TRUSTED | {"trouble.interval_ms": 100}, clock=clock)
    market = Market(node.http, node.admin)
    admin, buyer, listing = owner(node), market.person(), market.seller().sell()
    checkout = buyer.buy(listing)
    ctl(node, "fault", "drop", "listing.restock", "--times", 1_000_000)
    route = f"from {cancel(buyer, checkout)['id']} to {listing['id']}"
    assert "stuck" not in verification()
    pass_days(clock, 5, node, buyer, market.seller())
    admin.use_session(admin.log_in()[0])
    assert stock_of(market, listing) == 0
    wait_until(lambda: f"stuck delivery: {route}" in verification(), route, show=verification)
    wait_for(lambda: metric(node, OLDEST) // DAY, 5)
    wait_until(lambda: route in str(troubles()), "the owner sees a banner", show=troubles)
    wait_until(lambda: "Trouble in your market: stuck tasks" in [
        one["subject"] for one in admin.api.get_all("/v1/notifications")], "the owner is notified")

    ctl(node, "fault", "end")
    wait_for(lambda: (stock_of(market, listing), metric(node, OLDEST), troubles()), (1, 0, []), 40)
    assert "stuck" not in verification()
