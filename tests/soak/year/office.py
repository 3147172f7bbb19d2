"""The work of the owner: the settings, the charges that a restore has lost, and the books."""

from harness import codes
from harness.invoices import INVOICES
from harness.story import euros

from .shop import EXTRA_PRICE

FEES = [{"payer": "seller", "percent_bp": 1000}, {"payer": "buyer", "percent_bp": 500}]
DELIVERY = {"sizes": [{"id": "small", "names": {"en": "Small"}, "weight_g": 2000, "length_cm": 35,
                       "width_cm": 25, "height_cm": 10}],
            "zones": [{"id": "home", "names": {"en": "Germany"}, "domestic": True,
                       "prices": [{"size": "small", "price": euros(590)}]}]}


class Office:
    def __init__(self, fleet, clock, records):
        self.fleet, self.clock, self.records = fleet, clock, records

    def open_market(self, owner):
        self.owner = owner
        token = self.fleet.call("POST", "/admin/owner-link").expect(200)["path"].partition("#")[2]
        owner.post("/v1/market/owner", {"token": token}).expect(204)
        self.app_key, _ = codes.add_app(owner, self.clock.now())
        settings = self.fleet.get("/admin/market")
        self.fleet.call("PUT", "/admin/market", settings | {
            "fees": FEES, "delivery": DELIVERY, "auctions": {"shortest_s": 3600},
            "extras": {"on": True, "prices": [{"bump": EXTRA_PRICE, "featured": EXTRA_PRICE}]},
            "duties": {"invoices": INVOICES} | dict.fromkeys(
                ("seller_kinds", "seller_report", "vat_records"), {"on": True})}).expect(200)

    def do_daily_work(self):
        self.refund_lost_orders()
        self.retry_refused_payouts()
        for payment in self.fleet.get_all("/admin/payments"):
            if "fraud_warning" in payment["attention"]:
                path = f"/admin/payments/{payment['id']}/dismiss-warning"
                self.fleet.call("POST", path, {}).expect(200, 204, 409)
                self.records.successes["dismissed warning"] += 1

    def retry_refused_payouts(self):
        """If a bank returns a payout before the market has seen it paid, the payout counts as
        failed and waits for staff. The seller has named a new bank by then."""
        for payout in self.fleet.get_all("/admin/payouts/stuck"):
            if payout["failure"] == "account_closed":
                self.fleet.call("POST", f"/admin/payouts/{payout['id']}/retry").expect(200, 409)
                self.records.successes["retried payout"] += 1

    def refund_lost_orders(self):
        """Refunds each listed charge as soon as its money has arrived."""
        if not self.records.restores:
            return
        for finding in self.fleet.get_all("/admin/restore/findings"):
            self.records.restores[-1].findings[finding["subject_id"]] = finding["kind"]
            if finding["kind"] == "charge_without_order" and finding["needs_person"]:
                path = f"/admin/payments/{finding['subject_id']}/refund-lost-order"
                self.fleet.call("POST", path).expect(200, 202, 204, 409)

    def prove_identity(self):
        code = codes.app_code(self.app_key, self.clock.now())
        self.owner.post("/v1/auth/second-factor/code", {"code": code}).expect(200, 204)

    def closed_months(self):
        months = self.owner.get("/v1/admin/invoices/months").expect(200)["months"]
        return [one for one in months if one["closed_at"]]
