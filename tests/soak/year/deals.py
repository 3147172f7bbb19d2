"""People follow up their orders. They go by what the market shows them, so after a restore they
repeat the steps that were lost."""

import itertools

from harness.parcels import SENDER
from harness.story import euros

from .records import Refund

REFUND, AWARD = 200, 500
OPEN = "&".join(f"status={one}" for one in (
    "paid", "accepted", "shipped", "delivered", "received", "disputed", "return_requested",
    "returning", "return_shipped"))
BODIES = {"request_label": SENDER, "ship": {"carrier": "DHL"}, "ship_return": {"carrier": "DHL"},
          "request_return": {"reason": "It is too small.", "kind": "unwanted"},
          "receive_return": {"restock": True}, "open_dispute": {"reason": "damaged"},
          "review": {"rating": 5, "text": "As described."}}
PATHS = {"request_label": "label", "open_dispute": "disputes", "review": "reviews"}
SEND, RETURN = ["ship", "hand_over"], ["approve_return", "receive_return"]
# For each fate of an order, the actions of the seller and of the buyer. Each takes the first that
# the order allows.
FATES = {
    "labelled": (["request_label", *SEND], ["confirm_receipt", "waive_return"]),
    "reviewed": (SEND, ["confirm_receipt", "review"]),
    "left to the deadlines": (SEND, []),
    "never sent": ([], []),
    "cancelled by the buyer": ([], ["cancel", "request_cancellation"]),
    "cancelled by the seller": (["cancel"], []),
    "returned": ([*RETURN, *SEND], ["ship_return", "confirm_receipt", "request_return"]),
    "withdrawn": ([*RETURN, *SEND], ["ship_return", "withdraw", "confirm_receipt"]),
    "partly refunded": ([*SEND, "refund"], ["confirm_receipt"]),
    "disputed": ([*SEND, "mark_delivered"], ["open_dispute"]),
    "charged back": (SEND, ["confirm_receipt"]),
    "suspected of fraud": ([], [])}
COMMON_FATES = ["labelled", "reviewed", "labelled", "cancelled by the seller"]


class Deals:
    def __init__(self, fleet, stripe, clock, records):
        self.fleet, self.stripe, self.clock, self.records = fleet, stripe, clock, records
        self.coming_fates = itertools.cycle([*FATES, *COMMON_FATES])
        self.verdicts = itertools.cycle(["won", "lost", "won"])
        self.fates = {}  # by order
        self.people = {}  # by id

    def follow_up(self, person, role):
        for order in person.get_all(f"/v1/orders?role={role}&{OPEN}"):
            if order["id"] not in self.fates:
                self.fates[order["id"]] = next(self.coming_fates)
            fate = self.fates[order["id"]]
            for action in FATES[fate][role == "buyer"]:
                if self.is_due(order, action) and self.act(person, order, action):
                    break
            if role == "buyer" and fate == "charged back" and order["status"] == "received":
                self.charge_back(order)
            if role == "buyer" and fate == "suspected of fraud":
                self.fates[order["id"]] = "reviewed"
                self.stripe.warn_of_fraud(self.intent_of(order))
            if role == "buyer" and order["status"] == "disputed":
                self.escalate(person, order)

    @staticmethod
    def is_due(order, action):
        is_untouched = order["payment_status"] == "captured" and not order["dispute_id"]
        if action in ("refund", "open_dispute") and not is_untouched:
            return False
        if action in SEND and (order["labels"] or {}).get("outbound"):
            return order["labels"]["outbound"]["status"] == "failed"
        if action == "review":
            return order["status"] == "received"
        if action == "confirm_receipt" and order["status"] in ("paid", "accepted"):
            return False
        return action in order["allowed_actions"]

    def act(self, person, order, action):
        path = f"/v1/orders/{order['id']}/{PATHS.get(action, action.replace('_', '-'))}"
        if action == "refund":
            refund = self.records.refunds[order["id"]] = Refund(REFUND)
            body = {"order_id": order["id"], "amount": euros(REFUND)}
            if person.attempt(action, "/v1/refunds", body):
                refund.promised_at = self.clock.now()
            return True
        if action == "hand_over":
            seen = self.people[order["buyer_id"]].get(f"/v1/orders/{order['id']}").expect(200)
            return person.attempt(action, path, {"code": seen["fulfilment"]["pickup_code"]})
        if action == "review":
            self.fates[order["id"]] = "labelled"
        return person.attempt(action, path, BODIES.get(action)) is not None

    def escalate(self, buyer, order):
        """The operator decides the dispute at once."""
        path = f"/disputes/{order['dispute_id']}"
        dispute = buyer.get(f"/v1{path}").json
        if "escalate" in dispute.get("allowed_actions", []):
            dispute = buyer.attempt("escalate", f"/v1{path}/escalate") or dispute
        if dispute["status"] == "under_review":
            refund = self.records.refunds[order["id"]] = Refund(AWARD)
            decision = {"outcome": "refund_partial", "amount": euros(AWARD), "final": True}
            if self.fleet.call("POST", f"/admin{path}/resolve", decision).status == 200:
                refund.promised_at = self.clock.now()
                self.records.successes["award"] += 1

    def charge_back(self, order):
        """A bank takes back only payments with one order, so that the judges know who bears it."""
        self.fates[order["id"]] = "left to the deadlines"
        group = self.people[order["buyer_id"]].get(f"/v1/order-groups/{order['order_group_id']}")
        if len(group.expect(200)["orders"]) == 1:
            self.stripe.open_dispute(self.intent_of(order))

    def intent_of(self, order):
        return next(one for one in self.stripe.find("payment_intent", status="succeeded")
                    if one["metadata"]["resalehub_id"] == order["payment_id"])

    def let_the_banks_decide(self):
        """Ends the buyers' steps at their banks, the direct debits, and the older chargebacks."""
        for status in "requires_action", "processing":
            for intent in self.stripe.find("payment_intent", status=status):
                with self.stripe.lock:
                    is_due = status != "processing" or intent["created"] < self.days_ago(4)
                    if is_due and intent["status"] == status:
                        self.stripe.finish_action(intent)
        for dispute in self.stripe.find("dispute", status="needs_response"):
            if dispute["created"] < self.days_ago(10):
                self.stripe.change_dispute(dispute, next(self.verdicts))

    def days_ago(self, days):
        return self.clock.now() - days * 86_400
