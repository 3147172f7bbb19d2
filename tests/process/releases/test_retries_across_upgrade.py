"""A request that the previous version has answered keeps its Idempotency-Key after the upgrade."""

from collections.abc import Callable

from harness.client import Client, fresh_key
from harness.node import Node, binary
from harness.story import CARD, Market, bicycle, euros
from harness.waiting import wait_until
from releases.test_upgrade import ctl_format, previous  # noqa: F401


def test_retries_match_on_both_sides_of_the_gate(
    previous: str,  # noqa: F811
    start_node: Callable[..., Node],
) -> None:
    node = start_node(program=previous)
    market = Market(node.http)
    seller, buyer = market.seller(), market.person()
    item = seller.sell(quantity=9)["id"]
    listing = f"/v1/listings/{item}"
    checkout = buyer.reserve(buyer.check_out({"id": item}))["id"]
    room = buyer.open_room({"id": item})["id"]
    requests = [
        (seller, "POST", "/v1/listings", bicycle()),
        (seller, "POST", f"{listing}/stock-adjustments", {"delta": 1, "reason": "found"}),
        (seller, "PATCH", listing, {"title": "Red bicycle"}),
        (buyer, "POST", f"{listing}/offers", {"amount": euros(3800)}),
        (buyer, "POST", f"/v1/rooms/{room}/messages", {"client_msg_id": "a", "text": "Hello"}),
        (buyer, "POST", f"/v1/checkouts/{checkout}/complete", {"payment_method": CARD}),
        (buyer, "POST", "/v1/checkouts",
         {"listing_id": item, "quantity": 1, "complete": {"payment_method": CARD}}),
    ]
    key = fresh_key()

    def send_all(is_retry: bool) -> list[str]:
        responses = [Client(node.http, who.api.token).call(method, path, body, key)
                     for who, method, path, body in requests]
        ids = [one.expect(200, 201)["id"] for one in responses]
        assert [one.replayed for one in responses] == [is_retry] * len(requests)
        return ids

    made = send_all(is_retry=False)
    node.stop()
    node.program = binary()
    node.restart()
    assert "is shut" in ctl_format(node)[1]
    assert send_all(is_retry=True) == made

    api = Client(node.http, seller.api.token)
    later = "PATCH", listing, {"title": "Blue bicycle"}, fresh_key()
    api.call(*later).expect(200)
    wait_until(lambda: "is open" in ctl_format(node, "--open")[1], "the gate opens", 20, 0.2)
    assert send_all(is_retry=True) == made
    assert api.call(*later).replayed
    api.post("/v1/listings", bicycle(price=euros(1)), key=key).expect_problem(
        422, "idempotency_key_reused")
