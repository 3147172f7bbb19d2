"""Collects what the judges compare at the end of the year. Amounts are cents."""

import re
import subprocess

from harness import journal
from harness.waiting import wait_until

ALARMS = ("/admin/payments", "/admin/payouts/stuck", "/admin/shipments/stuck")


def read_charges(stripe):
    """Returns Stripe's payments by the token of their form."""
    def total(kind, intent, *statuses):
        return sum(one["amount"] for one in stripe.find(kind, payment_intent=intent["id"])
                   if one["status"] in statuses)

    tokens = {one["payment_intent"]: one["id"] for one in stripe.find("confirmation_token")}
    return {tokens.get(one["id"], one["id"]): {
        "payment_id": one["metadata"]["resalehub_id"], "charged": one["amount_received"],
        "refunded": total("refund", one, "succeeded"),
        "charged_back": total("dispute", one, "lost")}
        for one in stripe.find("payment_intent")}


def read_seller(seller, stripe):
    balances = seller.get("/v1/me/seller/balance").expect(200)["balances"]
    return {
        "balance": sum(one[part]["amount"] for one in balances
                       for part in ("pending", "frozen", "available")),
        "advertising": sum(one["spent"]["amount"] for one in seller.get_all("/v1/campaigns")),
        "extras": seller.get_all("/v1/extras"),
        "sent_to_bank": sum(stripe.sent_to_bank({"id": seller.account}))}


def read_stock(listing, visitor):
    response = visitor.get(f"/v1/listings/{listing}")
    return response.json["available"] if response.status == 200 else None


def read_journal(year):
    """Returns hledger's balances by account, after hledger has accepted the file."""
    year.office.prove_identity()
    text = journal.download(year.office.owner,
                            f"/v1/admin/journal.hledger?from={year.start:%F}&vat=separate")
    subprocess.run(["hledger", "-f", "-", "check"], input=text, text=True, check=True)
    return {account: amount for (_, account), amount in journal.hledger_balances(text).items()}


def read_violations(fleet):
    reports = []

    def is_at_rest():
        reports.append(fleet.get("/admin/verify"))
        return len(reports) == 10 or not reports[-1]["in_flight"] and not any(
            one["invariant"] in ("timers_punctual", "events_delivered")
            for one in reports[-1]["violations"])

    wait_until(is_at_rest, "verify has a result", 900, 2)
    return reports[-1]["violations"] + reports[-1]["in_flight"]


def collect(year):
    shop, fleet, stripe = year.shop, year.fleet, year.providers.stripe
    comparison = fleet.call("POST", "/admin/books/compare", {}).expect(200)
    violations = read_violations(fleet)
    return {
        "charges": read_charges(stripe), "funds": stripe.funds(),
        "orders": [sale for one in shop.sellers for sale in one.get_all("/v1/orders?role=seller")],
        "bought": {one.id: [order["id"] for order in one.get_all("/v1/orders?role=buyer")]
                   for one in shop.buyers},
        "mailed": sorted(year.providers.mailed_orders()),
        "posted": re.findall(r"ord_\w{29}", "".join(
            one.body for one in year.providers.receiver.received)),
        "alarms": [one for path in ALARMS for one in fleet.get_all(path)],
        "sellers": {one.id: read_seller(one, stripe) for one in shop.sellers},
        "stocks": {one: read_stock(one, shop.buyers[0]) for one in year.records.stocks},
        "journal": read_journal(year), "months": year.office.closed_months(),
        "trading_months": [f"{year.start.year}-{one:02}" for one in range(1, 13)],
        "comparison": comparison, "violations": violations,
        "server_errors": year.balancer.server_errors}
