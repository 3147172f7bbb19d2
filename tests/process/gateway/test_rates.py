"""Rate limits: too many requests get 429 with a waiting time, and other clients are not affected.
"""

import itertools
import os
import statistics
import time
from concurrent.futures import ThreadPoolExecutor

from harness.client import Client
from harness.node import Node
from harness.story import PASSWORD, Market
from harness.waiting import wait_until

IS_FULL_SIZE = bool(os.environ.get("RESALEHUB_FULL_SIZE"))
OPTIONS = {"limits.signup_per_min": 30, "limits.login_per_min": 5, "limits.messages_per_min": 6,
           "limits.tickets_per_h": 3}


def refused_at(call, most):
    """Returns how many calls succeed before one is refused."""
    for number in range(most + 1):
        response = call()
        if response.status == 429:
            problem = response.expect_problem(429, "rate_limited")
            assert problem["retryable"] and problem["retry_after_ms"] > 0
            assert int(response.field("Retry-After")) >= 1
            return number
    return None


def test_signing_in_is_limited(market, buyer):
    body = {"email": buyer.email, "password": "wrong"}
    assert refused_at(lambda: market.visitor().post("/v1/auth/login", body), 8) == 5


def test_chat_is_limited_per_user_not_per_room(market, seller, buyer):
    rooms = [buyer.open_room(seller.sell()) for _ in range(2)]

    numbers = itertools.count()

    def send():
        number = next(numbers)
        return buyer.api.post(f"/v1/rooms/{rooms[number % 2]['id']}/messages",
                              {"client_msg_id": str(number), "text": "again"})

    assert refused_at(send, 9) == 6
    seller.send_message(rooms[0], "I am another person.")


def test_opening_support_tickets_is_limited(seller):
    ticket = {"subject": "Help", "text": "Why?"}
    assert refused_at(lambda: seller.api.post_with_key("/v1/support-tickets", ticket), 4) == 3


def test_responses_contain_the_remaining_limit(buyer):
    fields = [buyer.api.get("/v1/me") for _ in range(2)]
    for response in fields:
        assert response.field("RateLimit-Policy") and response.field("RateLimit")


def test_a_request_succeeds_after_the_announced_waiting_time():
    with Node({"limits.login_per_min": 60}) as node:
        market = Market(node.http, node.admin)
        bea = market.person("Bea")
        body = {"email": bea.email, "password": PASSWORD}
        api = Client(node.http)
        assert refused_at(lambda: api.post("/v1/auth/login", body), 200) is not None
        response = api.post("/v1/auth/login", body)
        wait_until(
            lambda: api.post("/v1/auth/login", body).status == 200,
            "requests are accepted again",
            int(response.field("Retry-After") or 1) + 2,
            pause=0.2,
        )


def test_sign_up_is_limited_per_ip_address():
    limit = 3
    with Node({"limits.signup_per_min": limit}) as node:
        api, number = Client(node.http), iter(range(100))
        assert refused_at(lambda: api.post_with_key("/v1/auth/signup", {
            "email": f"n{next(number)}@example.org", "password": PASSWORD,
            "display_name": "N"}), limit + 3) == limit


def test_logins_are_refused_when_the_password_queue_is_full():
    with Node({"auth.argon2_queue": 1, "auth.argon2_memory_bytes": 64 << 20,
               "auth.argon2_passes": 3}) as node:
        market = Market(node.http, node.admin)
        bea = market.person("Bea")

        def log_in(_):
            return Client(node.http).post("/v1/auth/login", {"email": bea.email,
                                                            "password": PASSWORD})

        with ThreadPoolExecutor(12) as pool:
            responses = list(pool.map(log_in, range(12)))
        assert {response.status for response in responses} == {200, 503}
        for response in responses:
            if response.status == 503:
                assert response.expect_problem(503, "overloaded")["effect"] == "none"
        bea.me()


def test_a_flood_of_logins_does_not_delay_other_routes(start_node, figure):
    node = start_node({"auth.argon2_memory_bytes": "64MiB", "auth.argon2_passes": 2})
    person = Market(node.http).person()

    def seconds_of(call):
        started = time.monotonic()
        call()
        return time.monotonic() - started

    def guess():
        body = {"email": person.email, "password": "guess"}
        Client(node.http).post("/v1/auth/login", body).expect(401)

    one_login = seconds_of(person.log_in)
    quiet, flooded = [seconds_of(person.me) for _ in range(20_000 if IS_FULL_SIZE else 200)], []
    with ThreadPoolExecutor(60) as pool:
        logins = [pool.submit(guess) for _ in range(200 if IS_FULL_SIZE else 12)]
        while not all(one.done() for one in logins):
            flooded.append(seconds_of(person.me))
    for one in logins:
        one.result()
    before, during = (statistics.quantiles(one, n=100)[98] for one in (quiet, flooded))
    figure(f"p99 of a read: {before * 1000:.1f} ms, and {during * 1000:.1f} ms during logins")
    # The tight bound needs a quiet machine. The other shows that reads wait for no hash.
    assert during < (2 * before if IS_FULL_SIZE else one_login)


def test_clients_behind_a_trusted_proxy_are_counted_one_by_one(start_node):
    node = start_node({"http.trusted_proxies": "127.0.0.1", "limits.signup_per_min": 1})

    def sign_up(name, client_address):
        return Market(node.http).visitor().post(
            "/v1/auth/signup",
            {"email": f"{name}@example.com", "password": PASSWORD, "display_name": name},
            key=name, headers={"X-Forwarded-For": client_address})

    for number in range(4):
        sign_up(f"person{number}", f"192.0.2.{number}").expect(201)
    sign_up("another", "192.0.2.1").expect_problem(429, "rate_limited")
