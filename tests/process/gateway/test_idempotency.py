"""Requests with an Idempotency-Key: a retry gets the same response and has no second effect."""

import json
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.client import Client, fresh_key
from harness.node import Node
from harness.shims import ShiftedClock
from harness.story import DECLINED_CARD, Market, bicycle, euros
from harness.waiting import wait_until


def test_a_repeated_key_returns_the_stored_response_marked_as_replay(seller):
    key = fresh_key()
    first = seller.api.post("/v1/listings", bicycle(), key=key)
    again = seller.api.post("/v1/listings", bicycle(), key=key)
    assert (again.status, again.body) == (first.status, first.body)
    assert again.replayed and not first.replayed
    assert again.etag == first.etag
    assert len(seller.api.get_all("/v1/me/listings")) == 1


def test_the_stored_response_does_not_follow_later_changes(seller):
    key = fresh_key()
    first = seller.api.post("/v1/listings", bicycle(), key=key)
    seller.publish(first.json)
    again = seller.api.post("/v1/listings", bicycle(), key=key)
    assert again.json["status"] == "draft" and again.body == first.body


def test_the_order_and_the_white_space_of_the_body_do_not_matter(seller):
    key = fresh_key()
    first = seller.api.post("/v1/listings", bicycle(), key=key).expect(201)
    turned = json.dumps(dict(reversed(bicycle().items())), indent=3).encode()
    assert seller.api.post("/v1/listings", turned, key=key).expect(201) == first


def test_only_one_of_simultaneous_requests_with_a_key_runs(seller, buyer):
    path = f"/v1/rooms/{buyer.open_room(seller.sell())['id']}/messages"
    clients = [Client(buyer.api.address, buyer.api.token) for _ in range(4)]
    for number in range(10):
        body = {"client_msg_id": f"c{number}", "text": "Hello"}
        with ThreadPoolExecutor(4) as pool:
            responses = list(pool.map(lambda api: api.post(path, body), clients))
        assert sorted(one.status for one in responses) == [200, 200, 200, 201]
        assert all(one.replayed == (one.status == 200) for one in responses)
        assert len({one.body for one in responses}) == 1


def test_a_repeated_refusal_is_marked_when_it_was_stored(seller, buyer):
    checkout = buyer.check_out(seller.sell())
    buyer.reserve(checkout)
    key, path = fresh_key(), f"/v1/checkouts/{checkout['id']}/complete"
    body = {"payment_method": DECLINED_CARD}
    first, again = (buyer.api.post(path, body, key=key) for _ in range(2))
    assert first.status == again.status == 402
    assert again.replayed and not first.replayed


def test_the_same_key_with_another_body_is_refused(seller):
    key = fresh_key()
    seller.api.post("/v1/listings", bicycle(), key=key).expect(201)
    seller.api.post("/v1/listings", bicycle(price=euros(1)), key=key).expect_problem(
        422, "idempotency_key_reused")
    assert len(seller.api.get_all("/v1/me/listings")) == 1


def test_the_same_key_with_another_if_match_is_refused(seller):
    path = f"/v1/listings/{seller.sell()['id']}"
    key, body = fresh_key(), {"delta": 1, "reason": "found"}
    first = seller.api.post(f"{path}/stock-adjustments", body, key=key)
    seller.api.post(f"{path}/stock-adjustments", body, key=key, if_match=first.etag).expect_problem(
        422, "idempotency_key_reused")
    assert seller.api.get(path).json["quantity"] == 2


def test_a_key_is_specific_to_its_caller_and_path(market, seller):
    key = fresh_key()
    mine = seller.api.post("/v1/listings", bicycle(), key=key).expect(201)
    other = market.seller("Tea")
    assert other.api.post("/v1/listings", bicycle(), key=key).expect(201)["id"] != mine["id"]
    path = f"/v1/listings/{mine['id']}/stock-adjustments"
    assert seller.api.post(path, {"delta": 1, "reason": "found"}, key=key).expect(
        200)["quantity"] == 2


def test_a_refused_request_can_be_retried_with_its_key(seller):
    """A refusal for invalid input is not stored under the key."""
    key = fresh_key()
    seller.api.post("/v1/listings", bicycle(quantity=0), key=key).expect_problem(
        422, "out_of_range", "validation_failed")
    seller.api.post("/v1/listings", bicycle(quantity=1), key=key).expect(201)


def test_every_keyed_request_takes_effect_once(market, seller, buyer):
    thing = seller.sell(quantity=9)
    cart = buyer.cart()
    requests = [
        (seller, f"/v1/listings/{thing['id']}/stock-adjustments", {"delta": 1, "reason": "one"}),
        (buyer, f"/v1/carts/{cart['id']}/items", {"listing_id": thing["id"], "quantity": 2}),
        (buyer, "/v1/checkouts", {"listing_id": thing["id"], "quantity": 1}),
        (buyer, "/v1/rooms", {"listing_id": thing["id"]}),
    ]
    for person, path, body in requests:
        key = fresh_key()
        first = person.api.post(path, body, key=key)
        first.expect(200, 201)
        again = person.api.post(path, body, key=key)
        assert (again.status, again.body, again.replayed) == (first.status, first.body, True)
    assert seller.get_listing(thing)["quantity"] == 10
    assert buyer.get_cart(cart)["lines"][0]["quantity"] == 2
    checkout = buyer.check_out(thing)
    for step, body in (("reserve", {}), ("complete", {"payment_method": "pm_card_visa"})):
        key, path = fresh_key(), f"/v1/checkouts/{checkout['id']}/{step}"
        first = buyer.api.post(path, body, key=key)
        first.expect(200)
        again = buyer.api.post(path, body, key=key)
        assert (again.body, again.replayed) == (first.body, True)
    assert len(market.captures(checkout, due=1)) == 1


def test_a_declined_payment_repeated_under_its_key_stays_declined(market, seller, buyer):
    checkout = buyer.check_out(seller.sell())
    key = fresh_key()
    first = buyer.try_to_pay(checkout, "pm_card_visa_chargeDeclined", key)
    assert first.expect_problem(402, "payment_declined")["meta"]["decline_code"]
    buyer.try_to_pay(checkout, "pm_card_visa_chargeDeclined", key).expect_problem(
        402, "payment_declined")
    buyer.try_to_pay(checkout, "pm_card_visa", key).expect_problem(422, "idempotency_key_reused")
    buyer.pay(checkout)


def test_a_retry_of_a_running_request_is_refused_as_in_progress(start_node):
    node = start_node({"limits.idempotency_wait_ms": 300})
    market = Market(node.http, node.admin)
    buyer = market.person("Bea")
    checkout = buyer.reserve(buyer.check_out(market.seller("Sam").sell()))
    path = f"/v1/checkouts/{checkout['id']}/complete"
    body, key = {"payment_method": "pm_sandbox_timeout"}, fresh_key()
    other = buyer.log_in()[1]
    waiting = threading.Thread(target=lambda: other.post(path, body, key=key))
    waiting.start()
    wait_until(lambda: buyer.get_checkout(checkout)["status"] == "awaiting_payment",
               "the payment is running")
    again = buyer.api.post(path, body, key=key)
    again.expect_problem(409, "idempotency_in_progress")
    assert int(again.field("Retry-After")) >= 1
    buyer.cancel_checkout(checkout)
    waiting.join(10)


def test_a_request_past_its_deadline_can_be_retried(start_node):
    node = start_node({"limits.idempotency_wait_ms": 200, "checkout.reservation_ms": 25_000},
                      clock=ShiftedClock())
    market = Market(node.http, node.admin)
    buyer, seller = market.person("Bea"), market.seller("Sam")
    thing = seller.sell()
    checkout, key = buyer.check_out(thing), fresh_key()
    node.stop()
    node.restart({"limits.request_deadline_ms": 400})  # too short for the preparation
    problem = buyer.try_to_pay(checkout, "pm_sandbox_timeout", key).expect_problem(
        504, "deadline_exceeded")
    assert problem["effect"] == "unknown" and problem["retryable"]
    again = buyer.try_to_pay(checkout, "pm_sandbox_timeout", key)
    assert again.status in (409, 504) and again.json["retryable"]
    wait_until(lambda: seller.get_listing(thing)["available"] == 0, "the reservation begins")
    node.clock.advance(25)
    wait_until(lambda: seller.get_listing(thing)["available"] == 1, "the reservation ends", 6)
    buyer.try_to_pay(checkout, "pm_sandbox_timeout", key).expect_problem(409, "reservation_expired")
    assert market.captures(checkout) == []


@pytest.mark.parametrize("key", ["", "k" * 256, "tab\tinside", "caf\u00e9"])
def test_a_malformed_key_is_refused(seller, key):
    seller.api.post("/v1/listings", bicycle(), key=key.encode("latin-1")).expect_problem(
        400, "idempotency_key_required", "malformed_request")


def test_a_key_may_have_255_characters(seller):
    seller.api.post("/v1/listings", bicycle(), key="k" * 255).expect(201)


def test_a_key_is_kept_for_a_day_and_never_partly_forgotten():
    with ShiftedClock() as clock:
        with Node({"auth.access_ms": 86_400_000}, environment=clock.environment) as node:
            seller = Market(node.http, node.admin).seller()
            key = fresh_key()
            first = seller.api.post("/v1/listings", bicycle(), key=key)
            clock.advance(23 * 3600)
            again = seller.api.post("/v1/listings", bicycle(), key=key)
            assert again.body == first.body and again.replayed
            clock.advance(2 * 3600)
            _, later = seller.log_in()
            response = later.post("/v1/listings", bicycle(), key=key)
            assert response.status in (201, 409, 422), response
            made = len(later.get_all("/v1/me/listings"))
            assert made in (1, 2)
