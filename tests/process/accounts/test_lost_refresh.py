"""A refresh whose response was lost is repeated with its key, and a stolen token is detected."""

import pytest

from harness.client import Client, RetryingClient, fresh_key
from harness.operating import member_options, wait_until_replicated
from harness.shims import ShiftedClock
from harness.story import PASSWORD, RetryingMarket
from harness.waiting import wait_until

HAS_SHIFTED_CLOCK = True
HOUR = 3600
AFTER_GRACE_TIME = 33


def refresh(node, session, key=None):
    body = {"refresh_token": session["refresh_token"]}
    return RetryingClient(node.http).post("/v1/auth/refresh", body, key=key)


def read_me(node, session):
    return RetryingClient(node.http, session["access_token"]).get("/v1/me")


def test_an_overlong_key_is_refused_and_keeps_the_session(node, buyer):
    refresh(node, buyer.session, "k" * 256).expect_problem(400, "malformed_request")
    refresh(node, buyer.session).expect(200)


def test_each_repetition_gets_the_same_refresh_token_and_a_valid_access_token(node, clock, buyer):
    key = fresh_key()
    lost = refresh(node, buyer.session, key).expect(200)
    for seconds in AFTER_GRACE_TIME, 5 * HOUR, 20 * 24 * HOUR:
        clock.advance(seconds)
        again = refresh(node, buyer.session, key).expect(200)
        assert again["refresh_token"] == lost["refresh_token"]
        read_me(node, again).expect(200)
    read_me(node, refresh(node, again, fresh_key()).expect(200)).expect(200)


@pytest.mark.parametrize(("first_key", "later_key"), [
    ("mine", "another"), ("mine", None), (None, "mine"), (None, None)])
def test_a_late_repetition_without_the_key_ends_the_session(
        node, clock, buyer, first_key, later_key):
    renewed = refresh(node, buyer.session, first_key).expect(200)
    clock.advance(AFTER_GRACE_TIME)
    refresh(node, buyer.session, later_key).expect_problem(401, "session_revoked")
    refresh(node, renewed, first_key).expect_problem(401, "session_revoked")


def test_the_key_is_worthless_once_the_new_token_is_used(node, buyer):
    key = fresh_key()
    second = refresh(node, buyer.session, key).expect(200)
    third = refresh(node, second, key).expect(200)
    refresh(node, buyer.session, key).expect_problem(401, "session_revoked")
    refresh(node, third, key).expect_problem(401, "session_revoked")


def test_a_browser_repeats_a_refresh_with_its_old_cookies(node, clock, buyer):
    def cookies_of(response):
        response.expect(200)
        return dict(value.split(";")[0].split("=", 1)
                    for name, value in response.fields if name == "Set-Cookie")

    api = Client(node.http)
    old = cookies_of(api.post("/v1/auth/login",
                              {"email": buyer.email, "password": PASSWORD, "cookie": True}))
    headers = {"Cookie": f"refresh_token={old['refresh_token']}",
               "X-CSRF-Token": old["csrf_token"], "Idempotency-Key": fresh_key()}
    lost = cookies_of(api.post("/v1/auth/refresh", {}, headers=headers))
    clock.advance(HOUR)
    again = cookies_of(api.post("/v1/auth/refresh", {}, headers=headers))
    assert again["refresh_token"] == lost["refresh_token"]
    api.get("/v1/me", headers={"Cookie": f"access_token={again['access_token']}"}).expect(200)


def test_a_repetition_works_at_another_node_after_a_restart(start_node):
    with ShiftedClock() as clock:
        options = clock.TRUSTED | {"cluster.partitions": 2}
        first = start_node(member_options(1) | options, clock=clock)
        nodes = [first, *(start_node(member_options(number, first) | options, clock=clock)
                          for number in (2, 3))]
        wait_until_replicated(nodes)
        old, key = RetryingMarket(first.http).person().session, fresh_key()
        lost = refresh(first, old, key).expect(200)
        for one in nodes:
            one.kill()
        stored = b"".join(file.read_bytes() for file in first.data.rglob("*") if file.is_file())
        assert key.encode() not in stored and lost["refresh_token"].encode() not in stored
        clock.advance(5 * HOUR)
        for one in nodes[1:]:
            one.launch()
        for one in nodes[1:]:
            wait_until(lambda one=one: one.responds("/readyz"), "the node gets ready", 60)
            again = refresh(one, old, key).expect(200)
            assert again["refresh_token"] == lost["refresh_token"]
            read_me(one, again).expect(200)
