"""The check before the payment, against the imitation of Sendcloud: a paid parcel gets a label."""

import collections
import itertools
import time
from collections.abc import Iterator

import pytest

from harness import books
from harness.fake_sendcloud import FakeSendcloud, error
from harness.node import Node
from harness.parcels import RECIPIENT, SENDER, Parcel, points_near
from harness.story import Market, Person, euros
from harness.waiting import wait_until

# The country, the street with and without its number, the postal code and the city.
HOMES = [("DE", "Straße des 17. Juni 135", "Straße des 17. Juni", "10623", "Berlin"),
         ("FR", "12 bis, rue de la Paix", "rue de la Paix", "75002", "Paris"),
         ("NL", "Keizersgracht 14-II", "Keizersgracht", "1015 CN", "Amsterdam"),
         ("ES", "Calle Mayor, 5, 2º B", "Calle Mayor", "28013", "Madrid"),
         ("AT", "Ringstraße 5 Top 3", "Ringstraße", "1010", "Wien")]
MISTAKES = [{}, {"name": "N" * 51}, {"city": "C" * 31},
            {"line1": "S" * 61 + " 1"}, {"line1": "Weg 123456789"}, {"line2": "L" * 61},
            {"phone": "1" * 21}, {"name": "Ö" * 50}]
CONTACTS = {"phone": "+4915112345678", "post_number": "12345678"}


@pytest.fixture(scope="module")
def sendcloud() -> Iterator[FakeSendcloud]:
    with FakeSendcloud() as service:
        yield service


@pytest.fixture(scope="module")
def node(sendcloud: FakeSendcloud) -> Iterator[Node]:
    options = {"limits.carrier_requests_per_min": 1000}
    with Node(sendcloud.node_options() | options) as running:
        yield running


def buy_with_corrections(buyer: Person, listing: dict, point: dict | None, address: dict,
                         right: dict) -> tuple[str, list[str]]:
    """Corrects only the fields that refusals name. Returns the order's path and these fields."""
    checkout, named = buyer.check_out(listing), []
    choice = {"seller_id": listing["seller_id"], "method": "standard", "pickup_point": point}
    while True:
        buyer.api.patch(f"/v1/checkouts/{checkout['id']}",
                        {"address": address, "shipments": [choice]}).expect(200)
        paid = buyer.try_to_pay(checkout)
        if paid.status == 200:
            return f"/v1/orders/{paid.json['order_ids'][0]}", named
        assert paid.json["code"] == "delivery_unavailable", paid.json
        field = paid.json["meta"]["field"]
        assert field not in named
        named.append(field)
        field = "line1" if field == "house_number" else field
        address = address | {field: right.get(field)}


def wait_for_label(seller: Person, path: str) -> dict:
    """Returns the order's label once the carrier has sold or refused it."""
    def read() -> dict | None:
        label = seller.api.get(path).expect(200)["labels"]["outbound"]
        return None if label["status"] == "buying" else label

    return wait_until(read, "the carrier answers")


def test_each_of_200_paid_orders_gets_a_label(sendcloud: FakeSendcloud, market: Market) -> None:
    orders, named = [], collections.Counter()
    for country, line, street, postal_code, city in HOMES:
        seller, buyer = market.seller(), market.person()
        listing = seller.sell(quantity=40, price=euros(500),
                              delivery={"size": "small", "from": "DE"})
        home = {"name": "Zoë Müller", "line1": line, "postal_code": postal_code, "city": city,
                "country": country}
        places = [None, *(one["point"] for one in points_near(buyer, home).expect(200)["data"])]
        mistakes = [*MISTAKES, {"line1": street}, {"postal_code": "9999" + postal_code[4:]}]
        cases = itertools.cycle(itertools.product(places, mistakes))
        for point, mistake in itertools.islice(cases, 40):
            path, fields = buy_with_corrections(buyer, listing, point, home | mistake,
                                                home | CONTACTS)
            named.update(fields)
            seller.api.post(f"{path}/label", SENDER).expect(200)
            orders.append((seller, path))

    labels = [wait_for_label(*one) for one in orders]
    assert collections.Counter(one["status"] for one in labels) == {"ready": 200}
    assert all(len(sendcloud.bought_for(one["shipment_id"])) == 1 for one in labels)
    # Each mistake is made 20 times. Apart from those, only lockers ask for more.
    assert named == {"postal_code": 20, "name": 20, "city": 20, "line1": 20, "line2": 20,
                     "house_number": 40, "phone": 20 + 45, "post_number": 10}
    books.verify(market.admin)


@pytest.mark.parametrize("response", [
    None, (503, {}), (200, {"input_address_is_valid": None, "results": []}),
    error(400, "invalid", "Not available.", "/address/carrier_code"),
], ids=["silent", "down", "undecided", "other_error"])
def test_without_a_verdict_the_sale_goes_on_and_the_label_names_the_field(
        sendcloud: FakeSendcloud, seller: Person, buyer: Person, response: tuple | None) -> None:
    sendcloud.faults["validate"] = [lambda _: response]
    started = time.monotonic()
    parcel = Parcel(seller, buyer, RECIPIENT | {"city": "C" * 31})
    assert time.monotonic() - started < 30  # sendcloud.timeout_ms
    assert wait_for_label(seller, parcel.request_label().path)["fault"] == {
        "side": "recipient", "field": "city"}


def test_a_refusal_names_the_senders_field(seller: Person, buyer: Person) -> None:
    parcel = Parcel(seller, buyer).request_label(SENDER | {"line1": "Große Straße"})
    assert wait_for_label(seller, parcel.path)["fault"] == {
        "side": "sender", "field": "house_number"}


def test_a_point_that_has_closed_is_not_sold(seller: Person, buyer: Person) -> None:
    point = points_near(buyer).expect(200)["data"][0]["point"]
    with pytest.raises(AssertionError, match='"field":"pickup_point"'):
        Parcel(seller, buyer, point=point | {"id": "3"})
    assert buyer.orders() == []
