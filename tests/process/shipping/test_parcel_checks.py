"""The checkout asks the carrier before the payment whether a parcel can be sent."""

from collections.abc import Iterator

import pytest
from harness.client import Response, fresh_key
from harness.fake_sendcloud import PACKSTATION, FakeSendcloud
from harness.node import Node
from harness.parcels import RECIPIENT, SENDER, points_near
from harness.story import CARD, Person, buy_at_any_total

CALLS_MAX = 8
SMALL = {"size": "small", "from": "DE"}
WITHOUT_NUMBER = RECIPIENT | {"line1": "Torstraße"}
ACCEPTED, UNCHECKED = ("accepted", None), ("unchecked", None)


@pytest.fixture(scope="module")
def sendcloud() -> Iterator[FakeSendcloud]:
    with FakeSendcloud() as service:
        yield service


@pytest.fixture(scope="module")
def node(sendcloud: FakeSendcloud) -> Iterator[Node]:
    with Node(sendcloud.node_options() | {"limits.carrier_requests_per_min": CALLS_MAX}) as running:
        yield running


class Purchase:
    """A checkout whose address lacks the house number at first."""

    def __init__(self, seller: Person, buyer: Person) -> None:
        self.seller, self.buyer = seller, buyer
        self.listing = seller.sell(delivery=SMALL, quantity=5)
        self.checkout = buyer.check_out(self.listing)
        self.path = f"/v1/checkouts/{self.checkout['id']}"
        self.check_path = f"{self.path}/parcels/{seller.id}"
        self.choose(WITHOUT_NUMBER)

    def choose(self, address: dict, point: dict | None = None) -> "Purchase":
        choice = {"seller_id": self.seller.id, "method": "standard", "pickup_point": point}
        self.buyer.api.patch(self.path, {"address": address, "shipments": [choice]}).expect(200)
        return self

    def check(self) -> tuple[str, str | None]:
        verdict = self.buyer.api.get(self.check_path).expect(200)
        return verdict["status"], verdict["field"]

    def buy_at_once(self, address: dict, **complete: bool) -> Response:
        return buy_at_any_total(self.buyer.api.post_with_key, {
            "listing_id": self.listing["id"], "quantity": 1, "address": address,
            "complete": complete})


@pytest.fixture
def purchase(seller: Person, buyer: Person) -> Purchase:
    return Purchase(seller, buyer)


def test_the_check_names_the_field_that_the_carrier_lacks(purchase: Purchase) -> None:
    assert purchase.check() == ("refused", "house_number")
    assert purchase.choose(RECIPIENT).check() == ACCEPTED
    assert purchase.choose(RECIPIENT | {"country": "FI"}).check() == ("refused", None)
    points = [one["point"] for one in points_near(purchase.buyer).expect(200)["data"]]
    [locker] = [one for one in points if one["name"] == PACKSTATION["name"]]
    address = RECIPIENT | {"phone": "+4915112345678"}
    assert purchase.choose(address, locker).check() == ("refused", "post_number")
    assert purchase.choose(address | {"post_number": "12345678"}, locker).check() == ACCEPTED
    purchase.seller.api.get(purchase.check_path).expect_problem(404, "not_found")


def test_a_wrong_address_of_the_seller_stops_no_buyer(purchase: Purchase) -> None:
    purchase.seller.api.put("/v1/me/addresses/home", SENDER | {"line1": "Kai"}).expect(201)
    assert purchase.choose(RECIPIENT).check() == ACCEPTED


def test_no_route_pays_for_a_refused_parcel(purchase: Purchase) -> None:
    buyer, checkout, key = purchase.buyer, purchase.checkout, fresh_key()
    payment = {"checkout_id": checkout["id"], "payment_method": CARD}
    for response in (buyer.try_to_pay(checkout), buyer.api.post_with_key("/v1/payments", payment),
                     purchase.buy_at_once(WITHOUT_NUMBER)):
        assert response.expect_problem(409, "delivery_unavailable")["meta"] == {
            "reason": "parcel_refused", "seller_id": purchase.seller.id, "field": "house_number"}
    assert buyer.orders() == []
    purchase.choose(RECIPIENT)
    paid = buyer.try_to_pay(checkout, key=key).expect(200)
    assert buyer.try_to_pay(checkout, key=key).expect(200) == paid


def test_one_person_cannot_flood_the_carrier(purchase: Purchase, sendcloud: FakeSendcloud) -> None:
    sendcloud.requests.clear()
    verdicts = [purchase.check() for _ in range(2 * CALLS_MAX)]
    asked = sum(one.path == "/shipping-options" for one in sendcloud.requests)
    assert CALLS_MAX <= asked == len(verdicts) - verdicts.count(UNCHECKED) < len(verdicts)


def test_a_silent_carrier_leaves_time_to_pay(purchase: Purchase, sendcloud: FakeSendcloud) -> None:
    sendcloud.faults["shipping-options"] = [lambda _: None]
    assert purchase.buyer.pay(purchase.checkout)["status"] == "completed"
    assert sendcloud.faults["shipping-options"] == []
