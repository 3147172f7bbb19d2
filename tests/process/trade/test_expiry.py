"""Reservations expire and release their stock: while the node runs, while it is down, and during
payments."""

import threading
from datetime import datetime

from harness.shims import ShiftedClock
from harness.story import CARD_WITH_SECOND_STEP, DECLINED_CARD, SILENT_CARD
from harness.waiting import wait_until
from harness.writers import CONNECTION_ERRORS

RESERVATION_S = 900  # the default
# People stay signed in while their reservations end.
OPTIONS = ShiftedClock.TRUSTED | {"auth.access_ms": 3_600_000}
HAS_SHIFTED_CLOCK = True


def seconds_left(checkout, clock):
    return datetime.fromisoformat(checkout["reservation_expires_at"]).timestamp() - clock.now()


def expect_release_on_time(seller, listing, checkout, clock):
    """Lets the last seconds of the reservation pass in real time."""
    clock.advance(int(seconds_left(checkout, clock)) - 2)
    wait_until_released(seller, listing, 1)
    assert seconds_left(checkout, clock) < 0


def wait_until_released(seller, listing, quantity, seconds=8):
    wait_until(lambda: seller.get_listing(listing)["available"] == quantity,
               "the reserved stock is available again", seconds)


def pay_silently(buyer, checkout):
    """Starts a payment that never gets a response. Returns the thread that waits for it."""
    def pay():
        try:
            paying.response = buyer.log_in()[1].post(f"/v1/checkouts/{checkout['id']}/complete",
                                                   {"payment_method": SILENT_CARD}, key="silent")
        except CONNECTION_ERRORS:
            paying.response = None

    paying = threading.Thread(target=pay)
    paying.start()
    wait_until(lambda: buyer.get_checkout(checkout)["status"] == "awaiting_payment",
               "the payment is running", 5)
    return paying


def test_declined_and_expired_checkouts_release_all_stock(market, seller, clock):
    bicycle = seller.sell(quantity=5)
    people = [market.person(name) for name in ("Ada", "Bea", "Cem", "Dov", "Eli")]
    checkouts = [one.check_out(bicycle) for one in people]
    for one, checkout in zip(people, checkouts):
        one.reserve(checkout)
    assert seller.get_listing(bicycle)["available"] == 0
    people[0].try_to_pay(checkouts[0], DECLINED_CARD).expect_problem(402, "payment_declined")
    people[1].try_to_pay(checkouts[1], CARD_WITH_SECOND_STEP).expect_problem(
        402, "payment_action_required")
    assert seller.get_listing(bicycle)["available"] == 0

    clock.advance(RESERVATION_S)
    wait_until_released(seller, bicycle, 5)

    for one, checkout in zip(people, checkouts):
        assert one.get_checkout(checkout)["status"] == "expired"
        one.try_to_pay(checkout).expect_problem(409, "reservation_expired")
        assert market.captures(checkout) == []
    assert seller.get_listing(bicycle)["status"] == "published"


def test_a_reservation_does_not_expire_early(seller, buyer, clock):
    bicycle = seller.sell()
    checkout = buyer.reserve(buyer.check_out(bicycle))
    expect_release_on_time(seller, bicycle, checkout, clock)


def test_a_payment_without_a_response_ends_with_its_reservation(market, seller, buyer, clock):
    bicycle = seller.sell()
    checkout = buyer.check_out(bicycle)
    paying = pay_silently(buyer, checkout)
    clock.advance(RESERVATION_S)
    paying.join()
    paying.response.expect_problem(409, "reservation_expired")
    wait_until_released(seller, bicycle, 1)
    assert buyer.get_checkout(checkout)["status"] == "expired"
    assert market.captures(checkout) == []


def test_cancelling_a_checkout_during_a_silent_payment_releases_the_stock(market, seller, buyer):
    bicycle = seller.sell()
    checkout = buyer.reserve(buyer.check_out(bicycle))
    paying = pay_silently(buyer, checkout)
    assert buyer.cancel_checkout(checkout)["status"] == "cancelled"
    assert seller.get_listing(bicycle)["available"] == 1
    paying.join(10)
    assert paying.response.status == 409, paying.response
    assert market.captures(checkout) == []


def test_a_reservation_that_expired_during_downtime_ends_at_startup(node, market, seller,
                                                                         buyer, clock):
    for end in (node.kill, node.stop):
        bicycle = seller.sell()
        checkout = buyer.reserve(buyer.check_out(bicycle))
        end()
        clock.advance(RESERVATION_S)
        node.restart()
        wait_until_released(seller, bicycle, 1, seconds=2)
        assert buyer.get_checkout(checkout)["status"] == "expired"
        buyer.try_to_pay(checkout).expect_problem(409, "reservation_expired")
        assert market.captures(checkout) == []


def test_a_reservation_survives_a_kill_and_expires_later(node, seller, buyer, clock):
    node.kill()
    node.restart({"checkout.reservation_ms": 2 * RESERVATION_S * 1000})
    bicycle = seller.sell()
    checkout = buyer.reserve(buyer.check_out(bicycle))
    node.kill()
    node.restart({"checkout.reservation_ms": None})
    assert seller.get_listing(bicycle)["available"] == 0
    assert buyer.get_checkout(checkout) == checkout
    expect_release_on_time(seller, bicycle, checkout, clock)


def test_a_payment_without_a_response_is_resolved_after_a_kill(node, market, seller, buyer, clock):
    bicycle = seller.sell()
    checkout = buyer.reserve(buyer.check_out(bicycle))
    buyer.try_to_pay(checkout, DECLINED_CARD).expect_problem(402, "payment_declined")
    paying = pay_silently(buyer, checkout)
    node.kill()
    paying.join(10)
    node.restart()
    clock.advance(RESERVATION_S)
    wait_until_released(seller, bicycle, 1)
    assert buyer.get_checkout(checkout)["status"] == "expired"
    assert market.captures(checkout) == []
