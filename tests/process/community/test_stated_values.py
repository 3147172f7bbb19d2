"""Every sum, date and period in a message equals what the ledger, the payment or the rule has."""

import datetime

from harness.auctions import auction_path, bid, get_auction, start_auction, wait_for_auction
from harness.market import change_market
from harness.notified import StatedValues
from harness.parcels import RECIPIENT, SENDER, keep_label_usable
from harness.payouts import balance, choose_bank, onboard, pay_out, payouts, wait_for
from harness.safeguards import set_safeguards
from harness.sellers import BUSINESS, KINDS_ON, declare
from harness.shims import ShiftedClock
from harness.story import CARD, CARD_WITH_SECOND_STEP, DECLINED_CARD, Market, euros
from harness.visitors import mail_of_type
from harness.waiting import wait_until

HOUR = 3600
DAY = 24 * HOUR
DEBIT = "pm_sandbox_debit"
LABEL = {"size": "small", "from": "DE"}
ONE_PIECE = [{"line_id": "1", "quantity": 1}]
# The defaults have no such holds, and no payout that is too small for the bank.
OTHER_OPTIONS = {
    "orders.hold_ms": 3 * DAY * 1000,
    "payouts.first_sales_hold_ms": 36 * HOUR * 1000,
    "payouts.amount_min": 1,
}


def read(person, path):
    return person.api.get(path).expect(200)


def later(time, seconds):
    moment = datetime.datetime.fromisoformat(time) + datetime.timedelta(seconds=seconds)
    return f"{moment:%Y-%m-%dT%H:%M:%S}Z"


class Story:
    """A new seller and a new buyer, with at most one order."""

    def __init__(self, node, stated):
        self.node, self.stated, self.expect = node, stated, stated.expect
        self.market = Market(node.http, node.admin)
        self.operator = self.market.operator()
        self.sam, self.bea = self.market.seller("Sam"), self.market.person("Bea")
        self.people = [self.sam, self.bea]

    def buy(self, price=5000, quantity=1, card=CARD, says="", holds=None, **listing):
        offered = self.sam.sell(title="Cup", price=euros(price), quantity=quantity, **listing)
        checkout = self.bea.check_out(offered, quantity)
        if "delivery" in listing:
            self.bea.api.patch(f"/v1/checkouts/{checkout['id']}", {"address": RECIPIENT}).expect(
                200
            )
        self.bea.try_to_pay(checkout, card).expect(409 if card == DEBIT else 200)
        wait_for(lambda: self.bea.get_checkout(checkout)["status"], "completed")
        [self.id] = self.bea.get_checkout(checkout)["order_ids"]
        self.path = f"/v1/orders/{self.id}"
        self.expect(self.bea, "order_group.created", says, amount=self.payment()["captured"])
        self.expect(
            self.sam,
            "order.placed",
            "and the return period has ended",
            amount=self.payment()["captured"],
            seller_gets=self.posted("seller"),
            postage="delivery" in listing and self.posted("postage_held"),
            deadline_at=self.deadline(),
            **(holds or {}),
        )

    def order(self):
        return read(self.sam, self.path)

    def payment(self):
        return read(self.bea, f"/v1/payments/{self.order()['payment_id']}")

    def deadline(self):
        return self.order()["timers"][0]["due_at"]

    def posted(self, account):
        """Returns the order's sum in a ledger account, once the seller's balance follows it."""

        def total(kind):
            found = self.operator.get_all(f"/admin/ledger?source_id={self.id}")
            entries = [entry for one in found for entry in one["entries"]]
            return sum(one["amount"]["amount"] for one in entries if one["account"] == kind)

        def is_at_rest():
            order = self.order()
            debt = order["labels"]["from_balance"]["amount"] if order["labels"] else 0
            owed = order["earning"]["amount"] - debt
            is_settled = order["payment_status"] != "refund_pending"
            return is_settled and total("seller") == owed == sum(balance(self.sam))

        wait_until(is_at_rest, "order, ledger and balance agree", show=self.order)
        return euros(total(account))

    def act(self, person, action, body=None):
        return person.api.post(f"{self.path}/{action}", body).expect(200)

    def receive(self):
        self.act(self.sam, "ship", {"carrier": "DHL"})
        self.act(self.bea, "confirm-receipt")

    def earn(self, price=5000):
        self.buy(price)
        self.receive()
        self.act(self.bea, "waive-return")
        self.expect(self.sam, "earning.available", amount=self.posted("seller"))

    def refund(self, **what):
        self.sam.api.post_with_key("/v1/refunds", {"order_id": self.id} | what).expect(201)

    def expect_refund(self, says="", deadline_at=None):
        kept, refund = self.posted("seller")["amount"], self.payment()["refunds"][-1]["amount"]
        self.expect(
            self.sam,
            "order.refund_requested",
            says,
            amount=refund,
            deadline_at=deadline_at,
            **left_for_seller(kept),
        )
        withheld = (self.order()["labels"] or {}).get("withheld", euros(0))
        self.expect(
            self.bea, "refund.succeeded", amount=refund, withheld=withheld["amount"] and withheld
        )

    def send_with_label(self, person, action, way, body):
        """Gets a label, whose parcel the carrier then accepts. Returns the path for its scans."""
        shipment = self.act(person, action, body)["labels"][way]["shipment_id"]
        wait_for(lambda: self.order()["labels"][way]["status"], "ready")
        scans = f"/sandbox/shipments/{shipment}/scans"
        self.operator.post(scans, {"kind": "accepted"}).expect(200)
        wait_for(lambda: self.order()["status"].endswith("shipped"), True)
        return scans

    def ship_with_label(self):
        scans = self.send_with_label(self.sam, "label", "outbound", SENDER)
        self.expect(self.sam, "shipment.label_created", label_price=self.posted("postage"))
        return scans

    def ask_for_return(self, **body):
        self.act(self.bea, "request-return", {"reason": "Too small."} | body)
        self.expect(self.sam, "order.return_requested", deadline_at=self.deadline())
        self.act(self.sam, "approve-return", {"address": SENDER})

    def at_provider(self, action, **body):
        path = f"/sandbox/payments/{self.payment()['provider_ref']}/{action}"
        self.operator.post(path, body).expect(200)

    def pass_time(self, seconds):
        self.node.clock.advance(seconds)
        wait_for(lambda: self.sam.api.get("/v1/me").status, 401)
        for one in self.people:
            one.use_session(one.log_in()[0])

    def expect_payout(self, status):
        wait_for(lambda: payouts(self.sam)[0]["status"], status)
        self.expect(self.sam, f"payout.{status}", amount=payouts(self.sam)[0]["amount"])

    def start_payout(self, status):
        due = euros(balance(self.sam)[2])
        assert pay_out(self.sam, status)["amount"] == due
        self.expect(self.sam, "payout.created", amount=due)
        self.expect_payout(status)


def left_for_seller(cents):
    return {"seller_gets": euros(max(cents, 0)), "label_costs": cents < 0 and euros(-cents)}


# -- orders ----------------------------------------------------------------------------------------


def pick_up_that_is_cancelled(s):
    pickup = [{"method": "pickup", "price": euros(0)}]
    s.buy(shipping_options=pickup, says="Arrange the pick-up")
    s.pass_time(3 * DAY + HOUR)
    s.expect(s.sam, "order.ship_reminded", deadline_at=s.deadline())
    s.act(s.sam, "cancel")
    s.expect_refund("The order was cancelled.")
    s.expect(s.bea, "order.cancelled", amount=s.payment()["refunded"])


def partial_withdrawal(s):
    change_market(s.node, duties=KINDS_ON)
    declare(s.sam, BUSINESS)
    s.buy(2000, 3)
    mail = mail_of_type(s.market, s.bea.email, "order_group.created")
    days = str(s.order()["seller_terms"]["return_days"])
    s.stated.expect_in_section(mail, "contract", placed_at=s.order()["placed_at"], days=days)
    order = s.bea.api.post_with_key(f"{s.path}/withdraw", {"lines": ONE_PIECE}).expect(200)
    declared_at = order["withdrawal"]["declared"][0]["declared_at"]
    s.expect(s.sam, "order.withdrawn", withdrawn_at=declared_at)
    s.expect(s.bea, "order.withdrawal_confirmed", withdrawn_at=declared_at)
    s.expect_refund("back. The buyer withdrew from a part of the order.", s.deadline())
    assert any(": 2 × Cup." in one["text"] for one in s.sam.api.get_all("/v1/notifications"))
    change_market(s.node, duties={})


def label_of_a_refunded_order(s):
    s.buy(delivery=LABEL)
    s.ship_with_label()
    s.refund()
    assert s.posted("seller") == euros(-490)
    s.expect_refund("taken from your balance")
    s.operator.post_with_key(
        "/admin/debts/write-off", {"seller_id": s.sam.id, "amount": euros(200)}
    ).expect(200, 201, 204)
    s.expect(s.sam, "balance.written_off", amount=euros(490 + sum(balance(s.sam))))


def refund_that_waits_for_credit(s):
    s.buy(delivery=LABEL)
    s.ship_with_label()
    set_safeguards(s.node, credit=0)
    s.refund()
    waiting = wait_until(lambda: s.order()["labels"]["waiting_refund"], "the postage waits")
    wait_for(lambda: s.payment()["refunded"], euros(5490 - waiting["amount"]))
    for person in s.people:
        s.expect(person, "order.refund_delayed", amount=waiting)
    set_safeguards(s.node, credit=5000)
    s.people = []  # label_of_a_refunded_order compares the other values


def parcel_that_comes_back_without_credit(s):
    s.buy(delivery=LABEL)
    scans = s.ship_with_label()
    set_safeguards(s.node, credit=0)
    s.operator.post(scans, {"kind": "returned_to_sender"}).expect(200)
    wait_for(lambda: s.order()["status"], "cancelled")
    s.expect_refund()
    paid = s.payment()["captured"]
    for person in s.people:
        s.expect(person, "order.cancelled", amount=paid, withheld=s.posted("postage"))
    set_safeguards(s.node, credit=5000)


def cancelled_label_that_is_used(s):
    s.buy(delivery=LABEL)
    s.act(s.sam, "label", SENDER)
    parcel = keep_label_usable(s.sam, s.path)
    s.act(s.sam, "ship", {"carrier": "UPS"})
    s.operator.post(f"{parcel}/scans", {"kind": "accepted"}).expect(200)
    wait_for(lambda: s.order()["labels"]["outbound"]["status"], "in_transit")
    s.expect(s.sam, "shipment.label_created", label_price=s.posted("postage"))
    s.expect(s.sam, "order.cancelled_label_used", amount=s.posted("postage"))


def label_and_a_refund_at_the_provider(s):
    s.buy(delivery=LABEL)
    s.ship_with_label()
    s.at_provider("refunds", amount=s.payment()["captured"]["amount"])
    wait_for(lambda: s.order()["status"], "refunded")
    refunded, left = s.payment()["refunded"], left_for_seller(s.posted("seller")["amount"])
    s.expect(s.sam, "order.refunded_by_provider", amount=refunded, **left)
    s.expect(s.bea, "refund.succeeded", amount=refunded)


def label_and_a_chargeback(s):
    s.buy(delivery=LABEL)
    s.ship_with_label()
    s.at_provider("chargeback", status="needs_response")
    s.expect(s.bea, "payment.chargeback_updated", amount=s.payment()["captured"])
    s.at_provider("chargeback", status="lost")
    wait_for(lambda: s.order()["status"], "refunded")
    lost, left = s.payment()["charged_back"], left_for_seller(s.posted("seller")["amount"])
    s.expect(s.sam, "order.charged_back", amount=lost, **left)
    s.expect(s.bea, "payment.charged_back", amount=lost)
    s.at_provider("chargeback", status="won")
    wait_for(lambda: s.order()["status"], "closed")
    s.expect(s.sam, "order.chargeback_reversed", amount=lost, seller_gets=s.posted("seller"))
    s.expect(s.bea, "payment.chargeback_updated", amount=lost)
    s.expect(s.sam, "earning.available", amount=s.posted("seller"))


def return_label_and_a_silent_seller(s):
    s.buy(2000, 2, delivery=LABEL)
    s.ship_with_label()
    s.act(s.bea, "confirm-receipt")
    s.ask_for_return(lines=ONE_PIECE)
    send_by = s.deadline()
    scans = s.send_with_label(s.bea, "return-label", "return", {})
    s.expect(s.sam, "order.return_shipped", "refunded automatically", deadline_at=s.deadline())
    s.operator.post(scans, {"kind": "delivered"}).expect(200)
    wait_for(lambda: s.order()["labels"]["return"]["status"], "delivered")
    s.pass_time(14 * DAY + HOUR)
    for person in s.people:
        s.expect(person, "order.returned", "neither confirmed the arrival")
    s.expect_refund()
    price = euros(2000 - s.payment()["refunded"]["amount"])
    s.expect(s.bea, "shipment.label_created", "from your refund", label_price=price)
    s.expect(s.bea, "order.return_approved", "refund", label_price=price, deadline_at=send_by)
    s.expect(s.sam, "earning.available", amount=s.posted("seller"))


def return_that_comes_back(s):
    s.buy(delivery=LABEL)
    s.ship_with_label()
    s.act(s.bea, "confirm-receipt")
    s.ask_for_return()
    scans = s.send_with_label(s.bea, "return-label", "return", {})
    s.operator.post(scans, {"kind": "returned_to_sender"}).expect(200)
    for person in s.people:
        s.expect(person, "shipment.returned_to_sender", "no automatic refund")
    wait_for(lambda: s.order()["status"], "return_rejected")
    for person in s.people:
        s.expect(person, "order.return_undelivered", deadline_at=s.deadline())
    s.people = []  # return_label_and_a_silent_seller compares the values of these steps


def late_receipt_and_an_incomplete_return(s):
    s.buy(2000, 2)
    s.act(s.sam, "ship", {"carrier": "DHL"})
    s.act(s.sam, "mark-delivered")
    s.expect(s.bea, "order.delivered", deadline_at=s.deadline())
    s.pass_time(12 * DAY + HOUR)
    s.expect(s.bea, "order.receipt_reminded", deadline_at=s.deadline())
    s.ask_for_return()
    s.expect(s.bea, "order.return_approved", deadline_at=s.deadline())
    s.act(s.sam, "receive-return", {"restock": True, "lines": ONE_PIECE})
    s.expect(s.bea, "order.returned", "Return arrived")
    s.expect(s.bea, "order.return_incomplete", deadline_at=s.deadline())
    s.expect_refund()


def review_and_an_inquiry(s):
    s.buy()
    s.receive()
    s.bea.review(s.order())
    due = wait_until(lambda: read(s.sam, f"{s.path}/reviews")["deadline_at"], "a review is due")
    s.expect(s.sam, "review.requested", deadline_at=due)
    s.at_provider("chargeback", status="warning_needs_response")
    s.expect(s.sam, "order.inquiry_opened", amount=s.payment()["captured"])
    s.expect(s.bea, "payment.chargeback_updated", amount=s.payment()["captured"])


def refund_that_is_reversed(s):
    s.buy(card="pm_sandbox_refund_reversed")
    s.refund(amount=euros(1000))
    s.expect(s.sam, "order.refund_reversed", amount=euros(1000))
    s.expect(s.bea, "refund.failed", amount=s.payment()["refunds"][0]["amount"])
    s.people = []  # the earning after this refund lasts only a second


def payments_that_do_not_succeed(s):
    for card, kind in (DECLINED_CARD, "failed"), (CARD_WITH_SECOND_STEP, "action_required"):
        checkout = s.bea.check_out(s.sam.sell())
        s.bea.try_to_pay(checkout, card)
        s.expect(s.bea, f"payment.{kind}", amount=checkout["totals"]["total"])


# -- disputes and staff ----------------------------------------------------------------------------


def open_dispute(s):
    s.buy()
    s.act(s.sam, "ship", {"carrier": "DHL"})
    opened = s.bea.open_dispute(s.order())
    s.expect(s.sam, "dispute.opened", amount=opened["amount"], deadline_at=opened["deadline_at"])
    return f"/v1/disputes/{opened['id']}"


def dispute_that_staff_decides(s):
    staff, colleague = s.market.staff("support"), s.market.staff("support")
    path = open_dispute(s)
    remedy = {"outcome": "refund_partial", "amount": euros(500)}
    proposed = s.sam.api.post(f"{path}/propose", remedy).expect(200)
    s.expect(s.bea, "dispute.proposed", deadline_at=proposed["deadline_at"])

    def expect_for_staff(kind):
        now = read(s.bea, path)
        s.expect(staff, f"staff.{kind}", amount=now["amount"], deadline_at=now["deadline_at"])

    s.bea.api.post(f"{path}/escalate").expect(200)
    expect_for_staff("dispute_escalated")
    question = {"to": "buyer", "text": "Is it broken?"}
    staff.api.post_with_key(f"/v1/admin{path[3:]}/questions", question).expect(200, 201)
    s.bea.api.post(f"{path}/messages", {"text": "Yes."}).expect(200, 201)
    expect_for_staff("dispute_answered")

    request = {"operation": "resolve_dispute", "subject_id": proposed["id"], "reason": "Broken."}
    made = staff.api.post_with_key("/v1/admin/approvals", request | remedy).expect(201)
    # The API does not show this deadline. The manual gives it as three days.
    s.expect(colleague, "staff.approval_requested", deadline_at=later(made["created_at"], 3 * DAY))
    colleague.api.post(f"/v1/admin/approvals/{made['id']}/approve").expect(200)
    wait_for(lambda: read(s.bea, path)["status"], "resolved")
    appeal_until = read(s.bea, path)["deadline_at"]
    for person in s.people:
        if "accept_decision" in read(person, path)["allowed_actions"]:
            person.api.post(f"{path}/accept-decision").expect(200)
    wait_for(lambda: s.order()["status"], "received")
    s.expect_refund()
    for person in s.people:
        s.expect(
            person, "dispute.resolved", refund=s.payment()["refunded"], deadline_at=appeal_until
        )


def dispute_that_a_chargeback_ends(s):
    open_dispute(s)
    s.at_provider("chargeback", status="needs_response")
    s.expect(s.bea, "payment.chargeback_updated", amount=s.payment()["captured"])
    s.at_provider("chargeback", status="lost")
    wait_for(lambda: s.order()["status"], "refunded")
    lost = s.payment()["charged_back"]
    s.expect(s.sam, "order.charged_back", amount=lost, seller_gets=s.posted("seller"))
    s.expect(s.bea, "payment.charged_back", amount=lost)
    for person in s.people:
        s.expect(person, "dispute.closed", refund=lost)


def restriction_and_deletion(s):
    change_market(s.node, duties={"notices": {"on": True}})
    moderator = s.market.staff("moderator").api
    case = moderator.post("/v1/admin/cases", {"target_id": s.sam.sell()["id"]}).expect(200)
    decision = {"decision": "remove", "policy_ref": "fraud", "reference": "Section 7"}
    moderator.post_with_key(f"/v1/admin/cases/{case['id']}/decide", decision).expect(200)
    [issued] = wait_until(lambda: s.sam.api.get_all("/v1/restrictions"), "Sam has the reasons")
    s.expect(s.sam, "restriction.issued", deadline_at=issued["appeal_until"])
    deletion = s.bea.api.delete("/v1/me").expect(202)
    s.expect(s.bea, "user.deletion_requested", deadline_at=deletion["due_at"])


# -- offers and wishes -----------------------------------------------------------------------------


def offers(s):
    def make():
        path = f"/v1/listings/{s.sam.sell(quantity=2)['id']}/offers"
        made = s.bea.api.post_with_key(path, {"amount": euros(3000), "quantity": 2}).expect(201)
        expect(s.sam, "made", f"/v1/offers/{made['id']}")
        return f"/v1/offers/{made['id']}"

    def expect(person, step, path):
        offer = read(person, path)
        price = offer["amount" if person is s.sam else "buyer_price"]
        values = {"amount": euros(2 * price["amount"]), "piece_price": price}
        if step in ("made", "countered", "accepted"):
            gets = offer["seller_gets"] and euros(2 * offer["seller_gets"]["amount"])
            values |= {"deadline_at": offer["expires_at"], "seller_gets": gets}
        s.expect(person, f"offer.{step}", **values)

    agreed = make()
    for person, other, price in (s.sam, s.bea, 4000), (s.bea, s.sam, 3500):
        person.api.post(f"{agreed}/counter", {"amount": euros(price)}).expect(200)
        expect(other, "countered", agreed)
    s.sam.api.post(f"{agreed}/counter", {"amount": euros(3700)}).expect(200)
    expect(s.bea, "countered", agreed)
    s.bea.try_to_accept(agreed).expect(200)
    expect(s.sam, "accepted", agreed)
    s.sam.api.post(f"{(rejected := make())}/reject").expect(200)
    expect(s.bea, "rejected", rejected)
    s.bea.api.post(f"{(withdrawn := make())}/withdraw").expect(200)
    expect(s.sam, "withdrawn", withdrawn)
    s.pass_time(DAY + HOUR)
    for person in s.people:
        expect(person, "expired", agreed)


def wishes(s):
    listing = s.sam.sell(quantity=5)
    s.bea.api.put(f"/v1/me/wishlist/{listing['id']}", {}).expect(200, 201)
    price = s.sam.edit(listing, price=euros(4000))["price"]
    s.expect(s.bea, "wishlist.cheaper", amount=price)
    s.sam.adjust_stock(listing, -3)
    s.expect(s.bea, "wishlist.nearly_gone", amount=price)
    s.sam.change_status(listing, "pause")
    s.sam.change_status(listing, "resume")
    s.expect(s.bea, "wishlist.back_on_sale", amount=price)


# -- payouts ---------------------------------------------------------------------------------------


def payout_that_fails_and_is_returned(s):
    onboard(s.sam, "refuses")
    s.earn()
    s.start_payout("failed")
    s.operator.post(f"/admin/payouts/{payouts(s.sam)[0]['id']}/cancel").expect(200)
    wait_for(lambda: balance(s.sam)[2] > 0, True)
    s.expect(s.sam, "payout.cancelled", "after a chargeback", amount=euros(balance(s.sam)[2]))
    choose_bank(s.sam, "pays")
    s.start_payout("paid")
    choose_bank(s.sam, "returns", "restricted")
    s.expect_payout("returned")


def missing_tax_data(s):
    change_market(s.node, duties={"seller_report": {"on": True}})
    s.earn(250_000)

    def record():
        return read(s.sam, "/v1/me/seller/tax")["record"] or {}

    def due():
        return record().get("deadline_at")

    s.expect(s.sam, "tax_record.requested", deadline_at=wait_until(due, "the data is due"))
    s.pass_time(20 * DAY + HOUR)
    wait_for(lambda: record()["reminders"], 1)
    s.expect(s.sam, "tax_record.reminded", deadline_at=due())


def holds_and_a_tiny_payout(s):
    s.buy(100, holds={"hold_ms": "3 days", "first_sales_hold_ms": "36 hours"})
    s.receive()
    s.act(s.bea, "waive-return")

    def available_at():
        return [one["available_at"] for one in s.sam.api.get_all("/v1/me/seller/earnings")]

    [due] = wait_until(lambda: any(found := available_at()) and found, "the earning has a date")
    waits = datetime.datetime.fromisoformat(due).timestamp() - s.node.clock.now()
    assert round(waits / HOUR) == 3 * 24 + 36
    s.pass_time(5 * DAY)
    s.expect(s.sam, "earning.available", amount=s.posted("seller"))
    onboard(s.sam, "abroad")
    s.start_payout("kept")


def debit_that_can_be_recalled(s):
    s.buy(card=DEBIT, holds={"recall_ms": "56 days"})
    end = s.order()["recallable_until"]
    assert later(end, 0) == later(s.order()["placed_at"], 56 * DAY)
    s.pass_time(DAY)
    s.receive()
    s.act(s.bea, "waive-return")
    earnings = "/v1/me/seller/earnings"
    due = wait_until(lambda: s.sam.api.get_all(earnings)[0]["available_at"], "it has a date")
    assert end <= due < later(end, HOUR) and balance(s.sam)[2] == 0


def pass_that_is_refunded(s):
    change_market(s.node, extras={"on": True, "prices": [{"pass": euros(700)}]})
    wanted = {"kind": "pass", "expected_price": euros(700), "starts_at_once": True}
    s.sam.api.post_with_key("/v1/extras", wanted | {"payment_method": DECLINED_CARD}).expect(201)
    s.expect(s.sam, "extra.failed", "Pass", amount=euros(700))
    bought = s.sam.api.post_with_key("/v1/extras", wanted | {"payment_method": CARD}).expect(201)
    path = f"/extras/{bought['id']}"
    wait_for(lambda: read(s.sam, f"/v1{path}")["status"], "granted")
    end = read(s.sam, f"/v1{path}")["ends_at"]
    change_market(s.node, extras=None)
    s.expect(s.sam, "extra.granted", amount=euros(700), deadline_at=end)
    s.market.staff("administrator").api.post(f"/v1/admin{path}/refund").expect(200)
    s.expect(s.sam, "extra.revoked", "we refund", amount=euros(700))


def pass_that_is_withdrawn(s):
    change_market(s.node, extras={"on": True, "prices": [{"pass": euros(3000)}]}, duties=KINDS_ON)
    wanted = {"kind": "pass", "expected_price": euros(3000), "starts_at_once": True}
    bought = s.sam.api.post_with_key("/v1/extras", wanted | {"payment_method": CARD}).expect(201)
    path = f"/v1/extras/{bought['id']}"
    mail = mail_of_type(s.market, s.sam.email, "extra.granted")
    days = str(read(s.sam, f"{path}/withdrawal")["days"])
    s.stated.expect_in_section(mail, "contract", days=days)
    s.expect(s.sam, "extra.granted", amount=euros(3000), deadline_at=read(s.sam, path)["ends_at"])
    s.pass_time(3 * DAY)
    s.sam.api.post(f"{path}/withdrawal", {}).expect(200)
    wait_for(lambda: read(s.sam, path)["returned"], euros(2700))
    s.expect(s.sam, "extra.revoked", amount=euros(3000), refund=euros(2700),
             withdrawn_at=read(s.sam, f"{path}/withdrawal")["withdrawn_at"])
    change_market(s.node, extras=None, duties={})


def auction_with_a_ban_and_a_second_chance(s):
    def expect_price(person, step):
        seen = get_auction(person, item)
        s.expect(person, f"auction.{step}", amount=seen["buyer_price"], deadline_at=seen["ends_at"])

    def expect_offer(person, step):
        def events():
            return [one for one in person.api.get_all("/v1/events") if one["type"] == kind]

        kind = f"auction.{step}"
        data = wait_until(events, f"{kind} is listed")[0]["data"]
        path, due = f"/v1/offers/{data['offer_id']}", data["deadline_at"]
        wait_for(lambda: person.api.get(path).status, 200)
        offer = read(person, path)
        assert due <= offer["expires_at"] < later(due, 60)  # the offer starts a moment later
        price = offer["amount" if person is s.sam else "buyer_price"]
        s.expect(person, kind, amount=price, deadline_at=due)
        return path

    change_market(s.node, auctions={"shortest_s": 900, "reminder_s": 600})
    item = start_auction(s.sam, duration_s=900)
    rex, cheat = s.market.person("Rex"), s.market.person("Cy")
    s.people += [rex, wisher := s.market.person("Wim")]
    wisher.api.put(f"/v1/me/wishlist/{item['id']}", {"alert": {}}).expect(200, 201)
    bid(s.bea, item, 2000)
    for bidder, maximum, former in (rex, 3000, s.bea), (cheat, 9000, rex):
        bid(bidder, item, maximum)
        expect_price(former, "outbid")
    staff = s.market.staff("administrator")
    staff.api.post(f"/v1/admin/users/{cheat.id}/ban", {"reason": "fraud"}).expect(200)
    wait_for_auction(rex, item, price=euros(2050))
    expect_price(rex, "leading")
    s.node.clock.advance(300)
    for person in s.bea, rex:
        expect_price(person, "ending")
    seen = get_auction(wisher, item)
    s.expect(wisher, "wishlist.auction_ending", amount=seen["buyer_price"],
             deadline_at=seen["ends_at"])
    s.pass_time(HOUR)
    expect_offer(s.sam, "sold")
    won = expect_offer(rex, "won")
    s.pass_time(DAY + HOUR)
    offer = read(rex, won)
    s.expect(rex, "offer.payment_due", amount=offer["buyer_price"], deadline_at=offer["expires_at"])
    rex.api.post(f"{won}/withdraw").expect(200)
    s.expect(s.sam, "offer.withdrawn", amount=euros(2050))
    wait_for_auction(s.sam, item, status="unpaid")
    s.sam.api.post(f"{auction_path(item)}/offer-to-next").expect(200)
    expect_offer(s.bea, "offered")


def announced_fees(s):
    start = later(s.sam.sell()["published_at"], 15 * DAY)
    amounts = {"fixed": 30, "floor": 50, "cap": 900}
    rule = {"currency": "EUR", "percent_bp": 750} | amounts
    change_market(s.node, next_fees={"starts_at": start, "fees": [rule]})
    s.expect(s.sam, "announcement.made", deadline_at=start)
    mail = mail_of_type(s.market, s.sam.email, "announcement.made")
    for amount in amounts.values():
        s.stated.expect_in_section(mail, "fees", percent="7.5%", amount=euros(amount))


def chargeback_before_sending(s):
    olivia = s.market.staff("administrator")
    s.buy()
    s.at_provider("chargeback", status="needs_response")
    due = wait_until(lambda: s.payment()["chargebacks"], "a chargeback")[0]["respond_by"]
    s.expect(olivia, "staff.work_arrived", amount=s.payment()["captured"], deadline_at=due)
    s.bea.api.post_with_key("/v1/support-tickets", {"subject": "Help", "text": "?"}).expect(201)
    s.expect(olivia, "staff.work_waits", "1 chargeback, 1 support request", deadline_at=due)
    s.at_provider("chargeback", status="won")
    wait_until(lambda: s.order()["timers"], "the deadline runs again")
    s.expect(s.sam, "order.sending_resumed", deadline_at=s.deadline())
    s.people = []  # other stories compare the notices of a chargeback


STORIES = [
    dispute_that_staff_decides,
    dispute_that_a_chargeback_ends,
    restriction_and_deletion,
    payments_that_do_not_succeed,
    refund_that_is_reversed,
    review_and_an_inquiry,
    partial_withdrawal,
    label_of_a_refunded_order,
    refund_that_waits_for_credit,
    parcel_that_comes_back_without_credit,
    cancelled_label_that_is_used,
    label_and_a_refund_at_the_provider,
    label_and_a_chargeback,
    return_that_comes_back,
    payout_that_fails_and_is_returned,
    wishes,
    offers,
    pick_up_that_is_cancelled,
    late_receipt_and_an_incomplete_return,
    return_label_and_a_silent_seller,
    missing_tax_data,
    debit_that_can_be_recalled,
    pass_that_is_refunded,
    pass_that_is_withdrawn,
    auction_with_a_ban_and_a_second_chance,
    announced_fees,
]


def test_every_text_with_a_sum_or_a_date_says_what_the_rule_does(start_node):
    stated = StatedValues()
    for options, stories in (
        ({}, STORIES),
        (OTHER_OPTIONS, [holds_and_a_tiny_payout]),
        ({"trouble.interval_ms": 100}, [chargeback_before_sending]),
    ):
        node = start_node(ShiftedClock.TRUSTED | options, clock=ShiftedClock("2027-03-01T10:00Z"))
        for play in stories:
            story = Story(node, stated)
            try:
                play(story)
            except AssertionError as failure:  # the other stories still show their faults
                stated.faults.append(f"{play.__name__} has stopped: {failure}")
            stated.expect_no_more(*story.people)
    faults = stated.faults + [f"no story has compared {key}" for key in stated.uncompared_keys()]
    assert not faults, "\n".join(faults)
