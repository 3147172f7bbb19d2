"""Finishes the open work that tests/releases/stored_format8.py has left in a stored market."""

import base64
from typing import Any

from harness import auctions, codes, parcels, pictures
from harness.node import Node
from harness.payouts import wait_for
from harness.releases import ReturningPerson
from harness.story import Market, Person, euros

Json = dict[str, Any]


def use_signed_tokens(work: Json, seller: Person, buyer: Person) -> None:
    file = base64.b64decode(work["upload_file"])
    pictures.send_file(seller.market.http, work["upload"], file).expect(200)
    picture = pictures.complete(seller, work["upload"]).expect(200)
    pictures.download(seller.api, picture)
    buyer.api.post("/v1/ads/events", {"token": work["ad_token"], "type": "impression"}).expect(200)


def prove_second_factor(work: Json, staff: Person, now: float) -> None:
    for code, status in ((work["used_recovery_code"], 401), (work["recovery_code"], 204),
                         (codes.app_code(work["app_key"], now), 204)):
        staff.api.post("/v1/auth/second-factor/code", {"code": code}).expect(status)


def open_connection(work: Json, staff: Person, is_restored: bool) -> None:
    def status() -> str:
        rows = staff.api.get("/v1/admin/market/connections").expect(200)["data"]
        return next(one["status"] for one in rows if one["service"] == "stripe")

    if is_restored:
        assert status() == "key_missing"
        staff.api.post("/v1/admin/market/credentials-key",
                       {"credentials_key": work["credentials_key"]}).expect(204)
    assert status() == "unused"


def continue_auctions(work: Json, seller: Person, buyer: Person, rival: Person) -> None:
    running, won, unsold = ({"id": work["auctions"][one]} for one in ("running", "won", "unsold"))
    # The buyer's stored maximum is 50.00, and the earlier of two equal bids leads.
    assert not auctions.bid(rival, running, 5000)["my_bid"]["is_leading"]
    assert auctions.bid(rival, running, 6000)["my_bid"]["is_leading"]
    offer = auctions.get_auction(buyer, won)["offer_id"]
    buyer.pay(buyer.api.post_with_key("/v1/checkouts", {"offer_id": offer}).expect(201))
    auctions.wait_for_auction(buyer, won, status="sold", price=euros(2050))
    seller.api.post(f"{auctions.auction_path(unsold)}/offer-to-next").expect(200)


def use_and_refund_pass(work: Json, seller: Person, staff: Person) -> None:
    seller.sell(category="books")  # the only free listing is used
    staff.api.post(f"/v1/admin/extras/{work['pass']}/refund").expect(200)
    wait_for(lambda: seller.api.get(f"/v1/extras/{work['pass']}").json["returned"], euros(190))


def continue_orders(work: Json, seller: Person, buyer: Person) -> None:
    def read(name: str) -> Json:
        return seller.api.get(f"/v1/orders/{work['orders'][name]}").expect(200)

    def act(person: Person, name: str, action: str, body: Json) -> None:
        person.api.post(f"/v1/orders/{work['orders'][name]}/{action}", body).expect(200)

    def label(name: str) -> Json:
        return read(name)["labels"]["outbound"]

    act(seller, "cancellation_requested", "cancel", {})
    wait_for(lambda: read("cancellation_requested")["status"], "cancelled")

    outdated = label("address_changed")["shipment_id"]
    act(seller, "address_changed", "replace-label", {"shipment_id": outdated})
    codes.confirm(buyer, "reauthenticate")
    act(buyer, "address_refused", "change-address", parcels.RECIPIENT)
    wait_for(lambda: [label(one)["status"] for one in ("address_changed", "address_refused")],
             ["ready", "ready"])
    printed = seller.api.get(f"/v1/shipments/{label('address_changed')['shipment_id']}/label")
    assert b"Ringstrasse 7".hex().encode() in printed.body

    shipment = read("return_on_credit")["labels"]["return"]["shipment_id"]
    for kind in "accepted", "delivered":
        seller.market.operator().post(f"/sandbox/shipments/{shipment}/scans",
                                      {"kind": kind}).expect(200)
    wait_for(lambda: read("return_on_credit")["labels"]["return"]["status"], "delivered")
    act(seller, "return_on_credit", "receive-return", {"restock": True})
    wait_for(lambda: read("return_on_credit")["totals"]["refunded"]["amount"] > 0, True)


def admit_people(work: Json, market: Market, staff: Person) -> None:
    applicant = ReturningPerson(market, work["applicant"])
    assert not applicant.api.get("/v1/membership").expect(200)["may_list"]
    staff.api.post(f"/v1/admin/members/{applicant.id}/approve").expect(200)
    wait_for(lambda: applicant.api.get("/v1/membership").expect(200)["may_list"], True)
    for status in 200, 410:  # the invitation has one use left
        market.person().api.post("/v1/member-invitations/accept",
                                 {"invitation": work["member_invitation"]}).expect(status)
    invitation = work["staff_invitation"]
    invited = Person(market, email=invitation["email"])
    invited.api.post("/v1/staff-invitations/accept", {"token": invitation["token"]}).expect(204)
    assert invited.me()["roles"] == ["support"]


def continue_format_8(stored: Json, node: Node, seller: Person, buyer: Person,
                      is_restored: bool) -> None:
    """Continues the work that a market has from data format 8 on. The node's clock must be less
    than eight minutes past the recording, because the upload address then expires."""
    work, market = stored["format_8"], seller.market
    rival, staff = (ReturningPerson(market, stored["people"][one]) for one in ("other", "staff"))
    if stored["data_format"] >= 9:  # they last minutes, and format 8 had other keys for them
        use_signed_tokens(work, seller, buyer)
    prove_second_factor(work, staff, node.clock.now())
    open_connection(work, staff, is_restored)
    continue_auctions(work, seller, buyer, rival)
    use_and_refund_pass(work, seller, staff)
    continue_orders(work, seller, buyer)
    seller.ship(ReturningPerson(market, work["newcomer"]).pay({"id": work["leased_checkout"]}))
    admit_people(work, market, staff)
