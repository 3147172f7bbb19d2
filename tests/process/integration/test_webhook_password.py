"""A webhook endpoint whose activation races with a new password gets no event."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.payouts import wait_for
from harness.receiver import Receiver
from harness.story import PASSWORD, Market
from harness.waiting import wait_until

OPTIONS = {"admin.faults": True, "providers.allow_private_addresses": True, "cluster.partitions": 2}
ENDPOINTS = "/v1/webhook-endpoints"
CHANGE = {"current_password": PASSWORD, "new_password": "a bicycle for two"}


def has_logged_new_password(person):
    return any(
        one["type"] == "user.password_changed"
        for one in person.api.get("/v1/events").expect(200)["data"]
    )


@pytest.mark.parametrize("late_command", ["create", "enable"])
def test_an_activation_that_arrives_after_the_new_password_is_undone(start_node, late_command):
    node = start_node(OPTIONS)
    market = Market(node.http, node.admin)
    seller, buyer, operator = market.seller(), market.person(), market.operator()
    intruder = seller.log_in()[1]

    def inject(command, **more):
        operator.put("/admin/fault", {"message": f"webhook_endpoint.{command}"} | more).expect(200)

    def endpoint():
        return next(iter(seller.api.get_all(ENDPOINTS)), {"status": None})

    with Receiver() as receiver, ThreadPoolExecutor(1) as pool:
        path, body = ENDPOINTS, {"url": receiver.url(), "types": ["order.*"]}
        if late_command == "enable":
            path += "/" + intruder.post_with_key(path, body).expect(201)["id"]
            intruder.post(f"{path}/disable").expect(200)
            path, body = f"{path}/enable", None
        inject(late_command, delay_ms=60_000)
        pool.submit(intruder.post_with_key, path, body)
        wait_for(lambda: operator.get("/admin/fault").json["hits"], 1)
        seller.api.post("/v1/me/password", CHANGE).expect(204)
        wait_until(lambda: has_logged_new_password(seller), "the event is in the account's log")
        version = endpoint().get("version", 0)

        # The activation arrives now, and the node dies before its gateway could undo it.
        inject("disable", times=1000)
        wait_until(lambda: endpoint().get("version", 0) > version, "the activation has arrived")
        node.kill()
        node.restart()
        wait_for(lambda: endpoint().get("disabled_reason"), "password_changed")
        buyer.buy(seller.sell())
        wait_until(lambda: endpoint()["open_deliveries"], "the sale is held back")
        assert receiver.received == []

        seller.api.post(f"{ENDPOINTS}/{endpoint()['id']}/enable").expect(200)
        wait_until(lambda: receiver.received, "the owner's activation counts")
