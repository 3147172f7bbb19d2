"""Changed addresses, replaced labels, and what staff and operators see of a parcel in trouble."""

from collections.abc import Callable
from typing import Any


from harness.books import verify
from harness.codes import confirm
from harness.erasure import PROMPT_DELETION, Canaries, export, wait_until_erased
from harness.fake_sendcloud import FakeSendcloud
from harness.node import Node
from harness.operating import metric
from harness.parcels import RECIPIENT, SENDER, Parcel, keep_label_usable
from harness.payouts import wait_for
from harness.story import Market, Person
from harness.waiting import wait_until

OPTIONS = PROMPT_DELETION | {"cluster.partitions": 4}
HAS_SHIFTED_CLOCK = True
MOVED = RECIPIENT | {"line1": "Ringstrasse 7"}


def outbound(parcel: Parcel) -> dict[str, Any]:
    return parcel.order()["labels"]["outbound"]


def scan(market: Market, shipment_id: str, kind: str) -> None:
    market.operator().post(f"/sandbox/shipments/{shipment_id}/scans", {"kind": kind}).expect(200)


def wait_for_notice(parcel: Parcel, person: Person, name: str) -> None:
    wait_until(lambda: name in parcel.notices(person), f"{name} has arrived")


def listed(staff: Person, mark: str) -> list[str]:
    return [one["id"] for one in staff.api.get_all(f"/v1/admin/lists/orders?with={mark}")]


def test_the_old_label_can_still_win_and_only_one_is_paid(
    market: Market, seller: Person, buyer: Person
) -> None:
    parcel = Parcel(seller, buyer).request_label()
    old = parcel.id
    keep_label_usable(seller, parcel.path)
    buyer.api.post(f"{parcel.path}/change-address", MOVED).expect(200)
    wait_for_notice(parcel, seller, "order.address_changed")
    wait_for_notice(parcel, buyer, "order.address_change_confirmed")
    assert outbound(parcel)["is_outdated"]

    seller.api.post(f"{parcel.path}/replace-label", {"shipment_id": old}).expect(200)
    wait_for(lambda: outbound(parcel)["status"], "ready")
    assert parcel.label().status == 409
    parcel.id = outbound(parcel)["shipment_id"]
    assert b"Ringstrasse 7".hex().encode() in parcel.label().body

    scan(market, old, "accepted")
    parcel.wait_for_bookings(("label", 400), ("label_void", 400))
    wait_for_notice(parcel, buyer, "order.address_change_missed")
    wait_for(lambda: parcel.order()["earning"]["amount"], 4050)
    assert parcel.order()["fulfilment"]["address"]["line1"] == RECIPIENT["line1"]
    verify(market.admin)


def test_the_buyer_corrects_a_refused_address_and_the_label_follows(
    start_node: Callable[..., Node],
) -> None:
    node = start_node({"limits.carrier_requests_per_min": 1})
    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person()
    Parcel(seller, buyer)  # uses the buyer's one check, so the next payment has none
    parcel = Parcel(seller, buyer, RECIPIENT | {"postal_code": "00000"})
    node.stop()
    node.restart({"limits.carrier_requests_per_min": None})
    parcel.request_label()
    wait_for(lambda: outbound(parcel)["fault"], {"side": "recipient", "field": "postal_code"})
    wait_for_notice(parcel, buyer, "order.address_refused")
    wait_for_notice(parcel, seller, "shipment.label_failed")
    assert any("recipient" in one["text"] for one in seller.api.get_all("/v1/notifications"))
    assert buyer.api.get(parcel.path).json["needs_action"] and not parcel.order()["needs_action"]
    support = market.staff("support")
    wait_for(lambda: listed(support, "refused_address"), [parcel.order_id])

    change = f"{parcel.path}/change-address"
    refusal = buyer.api.post(change, MOVED | {"postal_code": "00000"})
    assert refusal.json["meta"]["field"] == "postal_code"
    buyer.api.post(change, MOVED).expect(200)
    parcel.wait_for("ready")
    wait_for(lambda: listed(support, "refused_address"), [])


def test_a_password_alone_does_not_redirect_a_parcel(seller: Person, buyer: Person) -> None:
    parcel = Parcel(seller, buyer)
    confirm(buyer, "verify_email")
    intruder = buyer.log_in()[1]
    intruder.post(f"{parcel.path}/change-address", MOVED).expect_problem(403, "proof_required")


def test_an_order_is_listed_while_its_last_scan_is_a_failed_delivery(
    market: Market, seller: Person, buyer: Person
) -> None:
    parcel, support = Parcel(seller, buyer).request_label(), market.staff("support")
    parcel.wait_for("ready")
    scan(market, parcel.id, "accepted")
    parcel.wait_for_order("shipped")
    for kind, orders in ("delivery_failed", [parcel.order_id]), ("delivered", []):
        scan(market, parcel.id, kind)
        wait_for(lambda: listed(support, "failed_delivery"), orders)


def test_earlier_and_email_addresses_are_erased_with_their_owners(
    market: Market, seller: Person, buyer: Person
) -> None:
    canary, operator = Canaries(), market.operator()
    parcel = Parcel(seller, buyer, RECIPIENT | {"line1": canary("first")})
    buyer.api.post(f"{parcel.path}/change-address", MOVED | {"line1": canary("second")}).expect(200)
    parcel.request_label().wait_for("ready")
    parcel.cancel().wait_for("voided")

    def stored() -> bytes:
        ids = parcel.id, parcel.order_id
        return b"".join(operator.get(f"/admin/entities/{one}?history=1").body for one in ids)

    for person, other in (seller, buyer), (buyer, seller):
        assert other.email not in str(export(person))
    assert canary.found_in([stored()]) == {"first", "second"}
    for person in seller, buyer:
        assert person.email.encode() in stored()
        wait_until(lambda who=person: who.api.delete("/v1/me").status == 202, "no money is open")
        wait_until_erased(market, person.id)
        assert person.email.encode() not in stored()
    assert canary.found_in([stored()]) == set()


def test_refused_and_replaced_labels_are_counted(start_node: Callable[..., Node]) -> None:
    with FakeSendcloud() as sendcloud:
        node = start_node(sendcloud.node_options())
        market = Market(node.http, node.admin)
        parcel = Parcel(market.seller(), market.person())
        parcel.request_label(SENDER | {"postal_code": "99999"})
        wait_for(lambda: outbound(parcel)["fault"], {"side": "sender", "field": "postal_code"})
        parcel.request_label().wait_for("ready")
        old = {"shipment_id": parcel.id}
        parcel.seller.api.post(f"{parcel.path}/replace-label", old).expect(200)
        wait_for(lambda: outbound(parcel)["status"], "ready")
        series = 'resalehub_carrier_answers_total{call="label",outcome="%s"}'
        assert [metric(node, series % one) for one in ("sender", "accepted")] == [1, 2]
