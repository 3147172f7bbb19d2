"""The postage of a return, the lines that its steps name, and the refund after a withdrawal."""

import datetime

from harness.clothes import JACKET, JEANS, SHIRT, Clothes
from harness.codes import Mailbox
from harness.market import change_market
from harness.node import Node
from harness.parcels import RECIPIENT, SENDER, Parcel
from harness.payouts import wait_for
from harness.sellers import BUSINESS, KINDS_ON, declare
from harness.story import Market, Person, euros


def test_an_unwanted_item_pays_only_its_own_label(seller: Person, buyer: Person) -> None:
    deal = Clothes(seller, buyer)
    asked = deal.step(buyer, "request-return", reason="Tight", kind="unwanted", lines=[JACKET])
    assert (asked["labels"]["price"], asked["labels"]["return_price"]) == (euros(1490), euros(690))
    deal.step(seller, "approve-return")
    deal.send_back()
    deal.step(seller, "receive-return", restock=True)
    wait_for(lambda: deal.order()["totals"]["refunded"], euros(3600 - 690))


def test_a_denied_fault_is_disputed_and_refunded(
    market: Market, seller: Person, buyer: Person
) -> None:
    deal, mail = Clothes(seller, buyer), Mailbox(market, seller.email)
    deal.step(buyer, "confirm-receipt")
    deal.step(buyer, "request-return", reason="Torn", kind="faulty", lines=[SHIRT, JEANS])
    request = mail.take("order.return_requested")["text"]
    assert "The buyer reports a fault" in request and "decline" not in request
    to_buyer = Mailbox(market, buyer.email)
    deal.step(seller, "approve-return", postage_paid_by="buyer", reason="Whole", lines=[SHIRT])
    assert "The seller denies the fault" in to_buyer.take("order.return_approved")["text"]
    dispute = deal.step(buyer, "disputes", reason="damaged")
    assert (dispute["lines"], dispute["amount"]) == ([SHIRT, JEANS], euros(2900))
    assert "Linen shirt + 1 more" in mail.take("dispute.opened")["subject"]
    path = f"/v1/disputes/{dispute['id']}"
    buyer.api.post(f"{path}/propose", {"outcome": "return_then_refund"}).expect(200)
    seller.api.post(f"{path}/accept-proposal", {"number": 1}).expect(200)
    deal.wait_for_order("returning")
    assert "open_dispute" not in buyer.api.get(deal.path).expect(200)["allowed_actions"]
    deal.send_back()
    deal.step(seller, "receive-return", restock=False)
    wait_for(lambda: deal.order()["totals"]["refunded"], euros(2900))


def test_a_refused_return_address_waits_for_the_seller(seller: Person, buyer: Person) -> None:
    deal, unknown = Clothes(seller, buyer), SENDER | {"postal_code": "00000"}

    def may_dispute() -> bool:
        return "open_dispute" in buyer.api.get(deal.path).expect(200)["allowed_actions"]

    deal.step(buyer, "request-return", reason="Tight", kind="unwanted")
    deal.step(seller, "approve-return", address=unknown)
    deal.step(buyer, "return-label")
    wait_for(may_dispute, True)
    waiting = deal.step(seller, "set-return-address", **unknown)
    assert waiting["needs_action"] and waiting["timers"][0]["type"] == "return_undelivered"
    corrected = deal.step(seller, "set-return-address", **SENDER)
    assert corrected["timers"][0]["due_at"] > waiting["timers"][0]["due_at"]
    assert not corrected["needs_action"] and not may_dispute()
    deal.send_back()


def test_a_return_to_a_third_country_is_refused() -> None:
    with Node() as node:
        market = Market(node.http, node.admin)
        deal = Clothes(market.seller("Sam"), market.person("Ada"))
        deal.step(deal.buyer, "request-return", reason="Tight", kind="unwanted")
        deal.step(deal.seller, "approve-return", address=SENDER)
        abroad = SENDER | {"country": "US", "region": "NY", "postal_code": "10001"}
        refusal = deal.seller.api.post(f"{deal.path}/set-return-address", abroad).expect(422)
        assert refusal["meta"]["reason"] == "return_country"

        single = Parcel(deal.seller, deal.buyer).request_label()
        single.scan("delivered")
        single.wait_for_order("delivered")
        deal.buyer.api.post(f"{single.path}/request-return", {"reason": "Tight"}).expect(200)
        refusal = deal.seller.api.post(f"{single.path}/approve-return", {"address": abroad})
        assert refusal.expect(422)["meta"]["reason"] == "return_country"


def test_each_step_names_its_own_lines(market: Market, seller: Person, buyer: Person) -> None:
    deal = Clothes(seller, buyer)
    to_buyer, to_seller = Mailbox(market, buyer.email), Mailbox(market, seller.email)
    deal.step(buyer, "request-return", reason="Torn", lines=[SHIRT, JEANS])
    deal.step(seller, "approve-return", lines=[JEANS])
    deal.step(seller, "receive-return", restock=False)
    assert to_buyer.take("order.return_rejected")["subject"] == "Return declined: Linen shirt"
    refund = to_buyer.take("refund.succeeded")
    assert "Blue jeans" in refund["subject"] + refund["text"] and "jacket" not in refund["text"]
    dispute = deal.step(buyer, "disputes", reason="damaged")
    assert (dispute["title"], dispute["lines"]) == ("Linen shirt", [SHIRT])
    assert to_seller.take("dispute.opened")["subject"] == "Problem reported: Linen shirt"
    assert [line["disputed_quantity"] for line in deal.order()["lines"]] == [0, 1, 0]


def test_the_refund_is_due_14_days_after_the_withdrawal(
    node: Node, seller: Person, buyer: Person
) -> None:
    change_market(node, duties=KINDS_ON)
    declare(seller, BUSINESS)
    deal = Clothes(seller, buyer)
    [declared] = deal.step(buyer, "withdraw")["withdrawal"]["declared"]
    deal.send_back()
    [timer] = deal.order()["timers"]
    start, end = map(datetime.datetime.fromisoformat, (declared["declared_at"], timer["due_at"]))
    assert (timer["type"], end - start) == ("returned", datetime.timedelta(days=14))


def test_the_receipt_of_a_withdrawal_names_the_buyer(
    node: Node, market: Market, seller: Person, buyer: Person
) -> None:
    change_market(node, duties=KINDS_ON)
    declare(seller, BUSINESS)
    mail = Mailbox(market, buyer.email)
    Clothes(seller, buyer).step(buyer, "withdraw")
    assert f"You, {RECIPIENT['name']}, declared" in mail.take("order.withdrawal_confirmed")["text"]
    [without_address] = buyer.buy(seller.sell())["order_ids"]
    buyer.api.post_with_key(f"/v1/orders/{without_address}/withdraw", {}).expect(200)
    assert f"You, {buyer.name}, declared" in mail.take("order.withdrawal_confirmed")["text"]
