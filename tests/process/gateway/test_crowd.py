"""More buyers than the payment provider's rate limit allows, at a real node."""

import concurrent.futures
import threading

from harness.client import Client, fresh_key
from harness.fake_stripe import FakeStripe
from harness.market import owner
from harness.node import Node
from harness.operating import metric
from harness.story import CARD, Market
from harness.waiting import wait_until

BUYERS, CONNECTIONS = 30, 240


def test_the_rate_limit_of_stripe_refuses_new_purchases_and_nothing_else():
    options = {"cluster.partitions": 2, "trouble.interval_ms": 1000}
    with FakeStripe(requests_per_s=50) as stripe, Node(stripe.node_options() | options) as node:
        stripe.deliver_to(node.http)
        market, admin = Market(node.http, node.admin), owner(node)
        seller = market.seller()
        listings = [seller.sell(quantity=1000)["id"] for _ in range(8)]
        tokens = [market.person().api.token for _ in range(BUYERS)]
        payer = market.person()
        reserved = payer.check_out(seller.sell())
        payer.api.post(f"/v1/checkouts/{reserved['id']}/reserve", key=fresh_key()).expect(200)
        has_ended, responses = threading.Event(), []

        def keep_buying(number):
            api = Client(node.http, tokens[number % BUYERS])
            body = {"listing_id": listings[number // BUYERS], "quantity": 1,
                    "complete": {"payment_method": CARD,
                                 "expected_total": {"amount": 4500, "currency": "EUR"}}}
            while not has_ended.is_set():
                responses.append(response := api.post("/v1/checkouts", body, key=fresh_key()))
                has_ended.wait(1 if response.status == 503 else 0)
            api.close()

        def probes():
            shown = admin.api.get("/v1/admin/market/troubles").expect(200)["data"]
            return [one["probe"] for one in shown]

        with concurrent.futures.ThreadPoolExecutor(CONNECTIONS) as pool:
            buying = [pool.submit(keep_buying, number) for number in range(CONNECTIONS)]
            try:
                wait_until(lambda: "busy_payment_provider" in probes(), "the banner shows", 30)
                payer.try_to_pay(reserved, CARD).expect(200)
                payer.api.get(f"/v1/listings/{listings[0]}").expect(200)
                assert "busy_processor" not in probes()
            finally:
                has_ended.set()
            for one in buying:
                one.result()

        refused = [one for one in responses if one.status != 201]
        for one in refused:
            assert one.expect_problem(503, "overloaded")["effect"] == "none"
        assert max(int(one.field("Retry-After")) for one in refused) > 1
        assert len(stripe.find("payment_intent")) == len(responses) - len(refused) + 1
        assert 429 not in [one.status for one in stripe.requests]
        assert metric(node, 'resalehub_admission_refused_total{cause="payment_provider"}') > 0
