"""A deal sends one mail for each thing that somebody has to do or must know."""

from typing import Any

from harness.parcels import Parcel
from harness.story import Market, Person
from harness.visitors import mails_after_sign_up
from harness.waiting import wait_until


def mails_until(person: Person, *last_types: str) -> dict[str, str]:
    """Waits for these notifications. Returns the texts of all mails by their types."""

    def notices() -> list[dict[str, Any]]:
        return person.api.get_all("/v1/notifications")

    def mails() -> list[dict[str, Any]]:
        return mails_after_sign_up(person.market, person.email)

    wait_until(lambda: set(last_types) <= {one["type"] for one in notices()}, "the news arrive")
    due = sum("email" in one["channels"] for one in notices())
    wait_until(lambda: len(mails()) == due, "the mails are sent", show=mails)
    by_type = {one["type"]: one["text"] for one in mails()}
    assert len(by_type) == due
    return by_type


def carry(parcel: Parcel) -> None:
    parcel.wait_for("ready")
    operator = parcel.seller.market.operator()
    for kind in "accepted", "out_for_delivery", "delivered":
        operator.post(f"/sandbox/shipments/{parcel.id}/scans", {"kind": kind}).expect(200)
        wait_until(
            lambda kind=kind: kind in str(parcel.seller.api.get(f"/v1/shipments/{parcel.id}").json),
            "the scan is known",
        )


def test_the_mails_of_a_deal_with_a_return(market: Market) -> None:
    sam, bea = market.seller(), market.person()
    parcel = Parcel(sam, bea)
    carry(parcel.request_label())
    parcel.wait_for_order("delivered")
    carry(parcel.request_return_label())
    sam.api.post(f"{parcel.path}/receive-return", {"restock": True}).expect(200)
    assert set(mails_until(bea, "order.returned", "refund.succeeded")) == {
        "order_group.created",
        "order.shipped",
        "order.delivered",
        "order.return_approved",
        "refund.succeeded",
    }
    of_seller = mails_until(sam, "order.refunded")
    assert "You still pay" in of_seller.pop("order.refund_requested")
    assert set(of_seller) == {"order.placed", "order.return_requested", "order.return_shipped"}


def test_a_declined_return_addresses_the_buyer(market: Market) -> None:
    sam, bea = market.seller(), market.person()
    path = f"/v1/orders/{bea.receive(sam.ship(bea.buy(sam.sell())))['id']}"
    bea.api.post(f"{path}/request-return", {"reason": "Too small."}).expect(200)
    sam.api.post(f"{path}/reject-return", {"reason": "Worn."}).expect(200)
    assert "You can keep" in mails_until(bea, "order.return_rejected")["order.return_rejected"]


def test_the_mails_of_a_request_to_cancel(market: Market) -> None:
    sam, bea = market.seller(), market.person("Bea")
    parcel = Parcel(sam, bea).request_label()
    parcel.wait_for("ready")
    bea.api.post(f"{parcel.path}/request-cancellation", {"reason": "mistake"}).expect(200)
    sam.api.post(f"{parcel.path}/decline-cancellation").expect(200)
    sam.api.post(f"{parcel.path}/cancel", {"reason": "item_damaged"}).expect(200)
    parcel.wait_for("voided")
    of_seller = mails_until(sam, "order.refund_requested")
    assert set(of_seller) == {"order.placed", "order.cancellation_requested"}
    assert "Reason: Ordered by mistake." in of_seller["order.cancellation_requested"]
    of_buyer = mails_until(bea, "order.cancelled", "refund.succeeded")
    assert "the order stands" in of_buyer["order.cancellation_declined"]
    assert "The seller cancelled it. Reason: The item is damaged." in of_buyer["order.cancelled"]


def test_the_reason_survives_the_wait_for_credit(market: Market) -> None:
    sam, bea = market.seller(), market.person()
    listing = sam.sell()
    [order] = bea.buy(listing)["order_ids"]
    bea.api.post(f"/v1/orders/{order}/cancel", {"reason": "changed_mind"}).expect(200)
    mails = mails_until(sam, "order.refund_requested")
    assert set(mails) == {"order.placed", "order.cancelled"}
    assert "The buyer cancelled it. Reason: Change of mind." in mails["order.cancelled"]
