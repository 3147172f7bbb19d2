"""A wrong clock decides nothing."""

import datetime

import pytest

from harness import books
from harness.client import Client
from harness.cluster import fetch
from harness.operating import metric, not_ready_reason, start_three, wait_for_log
from harness.shims import ShiftedClock
from harness.story import Market, euros
from harness.waiting import wait_until

DAY = 86_400
SMALL = {"cluster.partitions": 6}


def place_orders(market, count):
    """Returns the statuses of paid and of shipped orders by their ids."""
    seller, statuses = market.seller(), {}
    listing = seller.sell(quantity=2 * count)
    for _ in range(count):
        buyer = market.person()
        statuses[buyer.buy(listing)["order_ids"][0]] = "paid"
        statuses[seller.ship(buyer.buy(listing))["id"]] = "shipped"
    return seller, statuses


def statuses_of(seller):
    return {one["id"]: one["status"] for one in seller.orders("seller")}


def count_leaderships(node, observer):
    partitions = fetch(observer.admin, "/admin/partitions")[1] or []
    leaders = [one["leader"] for one in partitions]
    return leaders.count(node.options["node.name"]) if leaders and all(leaders) else None


def test_one_wrong_clock_cancels_no_orders(start_node):
    with ShiftedClock() as clock:
        first, _, wrong = start_three(start_node, SMALL, clock.environment)
        wait_until(lambda: count_leaderships(wrong, first), "the third node leads", 30)
        seller, expected = place_orders(Market(first.http, first.admin), 15)
        wait_until(lambda: statuses_of(seller) == expected, "the orders are listed")

        clock.advance(30 * DAY)
        wait_until(lambda: count_leaderships(wrong, first) == 0, "it leads nothing", 20,
                   show=lambda: {one: status for one, status in statuses_of(seller).items()
                                 if status != expected[one]})
        assert "s ahead of the cluster's" in not_ready_reason(wrong)
        assert metric(wrong, "resalehub_clock_wrong") == 1 and "clock_wrong" in wrong.log_text()
        assert metric(first, "resalehub_clock_wrong") == 0

        wrong.stop()
        wrong.launch()
        wait_until(lambda: wrong.responds("/healthz") and "ahead" in not_ready_reason(wrong),
                   "it notices after a restart, too", 20)
        clock.advance(-30 * DAY)
        wait_until(lambda: count_leaderships(wrong, first), "it leads again", 30)
        assert statuses_of(seller) == expected and not_ready_reason(wrong) == ""


def test_a_jump_on_a_single_node_delays_the_deadlines_that_move_money(start_node):
    with ShiftedClock() as clock:
        node = start_node(SMALL | {"auth.refresh_ms": "365d"}, environment=clock.environment)
        seller, expected = place_orders(Market(node.http), 2)
        books.verify(node.admin)

        twice = metric(node, "resalehub_timers_fired_total") + 4 * len(expected)
        clock.advance(30 * DAY)
        wait_until(lambda: metric(node, "resalehub_timers_fired_total") >= twice,
                   "the timers are looked at", 30)
        assert metric(node, "resalehub_clock_jump_held") == 1 and "clock_jumped" in node.log_text()
        seller.api = seller.log_in()[1]
        assert statuses_of(seller) == expected
        Client(node.admin).get("/readyz").expect(200)

        node.stop()
        node.restart()  # accepts the new time
        wait_until(lambda: not set(statuses_of(seller).items()) & set(expected.items()),
                   "the deadlines pass", 20, show=lambda: statuses_of(seller))


def days_until(moment, clock):
    return round((datetime.datetime.fromisoformat(moment).timestamp() - clock.now()) / DAY)


@pytest.mark.parametrize("days", [1, 30])
def test_an_outage_extends_the_deadlines_of_people(days, start_node):
    with ShiftedClock() as clock:
        node = start_node(SMALL | {"clock.jump_hold_ms": 0}, clock=clock)
        market = Market(node.http)
        seller, expected = place_orders(market, 2)
        buyer, listing = market.person(), seller.sell(quantity=3)
        expected[buyer.receive(seller.ship(buyer.buy(listing)))["id"]] = "received"
        offer = buyer.api.post_with_key(f"/v1/listings/{listing['id']}/offers",
                                        {"amount": euros(4000)}).expect(201)
        dispute = buyer.open_dispute(seller.ship(buyer.buy(listing)))

        def days_left():
            books.verify(node.admin)
            seller.api = seller.log_in()[1]
            moments = [seller.api.get(f"/v1/orders/{one}").json["timers"][0]["due_at"]
                       for one in expected]
            moments += [seller.api.get(f"/v1/offers/{offer['id']}").json["expires_at"],
                        seller.api.get(f"/v1/disputes/{dispute['id']}").json["deadline_at"]]
            return [days_until(one, clock) for one in moments], statuses_of(seller)

        before = days_left()
        for _ in range(2):
            node.kill()
            clock.advance(days * DAY)
            node.start()
            assert days_left() == before and "outage_recorded" in node.log_text()
        seller.accept(offer)

        clock.advance(30 * DAY)
        seller.api = seller.log_in()[1]
        wait_until(lambda: not set(statuses_of(seller).items()) & set(expected.items()),
                   "the extended deadlines pass", 20, show=lambda: statuses_of(seller))


def test_one_node_that_was_down_is_no_outage(start_node):
    with ShiftedClock() as clock:
        def start(options, **_):
            return start_node(options, clock=clock)

        first, _, third = start_three(start, SMALL | {"clock.jump_hold_ms": 0})
        third.stop()
        clock.advance(DAY)
        wait_for_log(first, "clock_hold_ended")
        assert metric(third.start(), "resalehub_outage_end_timestamp_seconds") == 0


def test_a_start_before_the_stored_time_holds_the_deadlines(start_node):
    with ShiftedClock() as clock:
        node = start_node(SMALL, clock=clock)
        place_orders(Market(node.http), 1)
        node.stop()
        clock.advance(-400 * DAY)
        assert metric(node.start(), "resalehub_clock_jump_held") == 1
        seller, expected = place_orders(Market(node.http), 1)

        clock.advance(400 * DAY + 600)
        wait_for_log(node, "clock_hold_ended")
        books.verify(node.admin)
        seller.api = seller.log_in()[1]
        assert statuses_of(seller) == expected


def test_a_hold_survives_a_crash(start_node):
    with ShiftedClock() as clock:
        node = start_node(SMALL, clock=clock)
        seller, expected = place_orders(Market(node.http), 1)
        record = node.data / "clock"
        size = wait_until(lambda: record.exists() and record.stat().st_size, "the time is stored")
        clock.advance(30 * DAY)
        wait_until(lambda: record.stat().st_size > size, "the hold is stored")
        node.kill()
        assert metric(node.start(), "resalehub_clock_jump_held") == 1
        books.verify(node.admin)
        seller.api = seller.log_in()[1]
        assert statuses_of(seller) == expected
