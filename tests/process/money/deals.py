"""Deals with several pieces and labels, and what they leave in the ledger."""

import datetime

from harness.books import verify
from harness.parcels import RECIPIENT, SENDER
from harness.payouts import wait_for
from harness.story import CARD, euros


def sell_parcel(seller, price, size="large", **more):
    return seller.sell(price=euros(price), quantity=100, delivery={"size": size, "from": "DE"},
                       **more)


class Deal:
    """One order. `pieces` are pairs of a listing and its quantity."""

    def __init__(self, seller, buyer, *pieces, method=CARD):
        self.seller, self.buyer = seller, buyer
        if len(pieces) == 1:
            checkout = buyer.check_out(*pieces[0])
        else:
            cart = buyer.cart()
            for listing, quantity in pieces:
                buyer.add_to_cart(cart, listing, quantity)
            checkout = buyer.check_out_cart(cart)
        buyer.api.patch(f"/v1/checkouts/{checkout['id']}", {"address": RECIPIENT}).expect(200)
        [self.id] = buyer.pay(checkout, method)["order_ids"]
        self.path = f"/v1/orders/{self.id}"

    def read(self):
        return self.seller.api.get(self.path).expect(200)

    def act(self, person, action, body=None):
        return person.api.post_with_key(f"{self.path}/{action}", body)

    def line(self, listing, quantity=1):
        [found] = [one for one in self.read()["lines"] if one["listing_id"] == listing["id"]]
        return {"line_id": found["id"], "quantity": quantity}

    def wait_for(self, status):
        wait_for(lambda: self.read()["status"], status)

    def scan(self, which, *kinds):
        """Scans the label `outbound` or `return`, as soon as it is bought."""
        wait_for(lambda: self.read()["labels"][which]["status"] == "buying", False)
        path = f"/sandbox/shipments/{self.read()['labels'][which]['shipment_id']}/scans"
        for kind in kinds:
            self.seller.market.operator().post(path, {"kind": kind}).expect(200)

    def post(self, *scans):
        self.act(self.seller, "label", SENDER).expect(200)
        self.scan("outbound", *scans)
        self.wait_for("delivered" if "delivered" in scans else "shipped")
        return self

    def refund(self, **what):
        return self.seller.api.post_with_key("/v1/refunds", {"order_id": self.id} | what)

    def refunded(self):
        return self.read()["totals"]["refunded"]["amount"]

    def wait_for_refunds(self, amount):
        wait_for(self.refunded, amount)

    def movements(self):
        """Returns the kind, the amount and the commission of each row of the seller's statement."""
        verify(self.seller.market.admin)
        placed = datetime.date.fromisoformat(self.read()["placed_at"][:10])
        months = {f"{day:%Y-%m}" for day in (placed, placed + datetime.timedelta(days=1))}
        statements = [self.seller.api.get(f"/v1/me/seller/statement?month={month}").expect(200)
                      for month in sorted(months)]
        return [(one["kind"], one["amount"]["amount"], one["commission"]["amount"])
                for statement in statements for part in statement["currencies"]
                for one in part["movements"] if one["subject_id"] == self.id]
