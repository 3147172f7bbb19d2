"""Compares the clients' records with the evidence of evidence.py. Each judge yields a sentence for
each fault that it finds."""

import collections
import itertools

ENDED = ("closed", "cancelled", "refunded")
FEATURES = (
    "purchase", "purchase of a cart", "purchase after a decline", "purchase at an agreed price",
    "purchase of a win", "coupon", "extra", "click", "import", "picture", "chat", "request_label",
    "hand_over", "cancel", "withdraw", "receive_return", "refund", "award", "review",
    "dismissed warning", "returned payout", "vacation", "deletion")
PURCHASES_MIN = 600  # the ordinary days bring about 400, and a crowd 360


def cents(order, part):
    return order["totals"][part]["amount"]


def kept(charge):
    return charge["charged"] - charge["refunded"] - charge["charged_back"]


def goods_by_payment(evidence):
    """Returns the orders and the granted extras, each as its seller, its price and its refunds."""
    found = collections.defaultdict(list)
    for order in evidence["orders"]:
        found[order["payment_id"]].append(
            (order["seller_id"], cents(order, "total"), cents(order, "refunded")))
    for seller in evidence["sellers"].values():
        for extra in seller["extras"]:
            if extra["status"] in ("granted", "revoked"):
                found[extra["payment_id"]].append(
                    (extra["seller_id"], extra["price"]["amount"], extra["returned"]["amount"]))
    return found


def lost_purchases(records, evidence):
    goods, charges = goods_by_payment(evidence), evidence["charges"]
    return [one for one in records.purchases if one.total is not None and one.token in charges
            and not goods[charges[one.token]["payment_id"]]]


def judge_purchases(records, evidence):
    """Each acknowledged purchase exists once, or was lost to a restore, listed and refunded."""
    goods, charges = goods_by_payment(evidence), evidence["charges"]
    for purchase in records.purchases:
        if not (charge := charges.get(purchase.token)):
            if purchase.total is not None:
                yield f"the acknowledged purchase {purchase.token} was never charged"
            continue
        payment, bought = charge["payment_id"], goods[charge["payment_id"]]
        if purchase.total not in (None, charge["charged"]):
            yield f"{payment} was acknowledged with {purchase.total}, but took {charge['charged']}"
        if len({seller for seller, _, _ in bought}) < len(bought):
            yield f"{payment} has two orders with one seller"
        if bought and purchase.is_refused:
            yield f"{payment} was refused, but has an order"
        if not bought and kept(charge):
            yield f"{payment} has no order, and {kept(charge)} are not refunded"
    for purchase in lost_purchases(records, evidence):
        payment = charges[purchase.token]["payment_id"]
        if not records.may_be_lost(purchase.at):
            yield f"{payment} is lost, but not by a restore"
        elif not any(payment in one.findings for one in records.restores):
            yield f"{payment} was lost to a restore, and is not listed"
    for buyer, seen in evidence["bought"].items():
        sold = [one["id"] for one in evidence["orders"] if one["buyer_id"] == buyer]
        if sorted(seen) != sorted(sold):
            yield f"{buyer} sees other orders than the sellers"


def possible_refunds(records, order):
    """Returns the amounts that the buyer may have got back for this order."""
    if order["status"] in ("cancelled", "refunded"):
        return {cents(order, "total")}
    refund = records.refunds.get(order["id"])
    if not refund:
        return {0}
    is_certain = refund.promised_at and not records.may_be_lost(refund.promised_at)
    return {refund.amount} if is_certain else {0, refund.amount}


def payments_with_a_divided_refund(records, evidence):
    """Before data format 9, Stripe does not learn the order of a refund. If a restore loses such
    a refund, the market lists it, and divides it among the orders of its payment."""
    return {order["payment_id"] for order in evidence["orders"] for restore in records.restores
            if (refund := records.refunds.get(order["id"]))
            and restore.has_lost(made_at := refund.promised_at or restore.at)
            and (records.gate_opened_at is None or made_at < records.gate_opened_at)
            and restore.findings.get(order["payment_id"]) == "refund_booked"}


def judge_buyers_money(records, evidence):
    """Stripe has taken and returned what the orders show, and each refund was paid once."""
    goods, tokens = goods_by_payment(evidence), {one.token for one in records.purchases}
    charges = collections.defaultdict(list)
    for token, charge in evidence["charges"].items():
        if charge["charged"] and token not in tokens:
            yield f"nobody has asked for the charge of {charge['payment_id']}"
        charges[charge["payment_id"]].append(charge)
    for payment, bought in goods.items():
        shown = sum(total - refunded for _, total, refunded in bought)
        if (taken := sum(map(kept, charges[payment]))) != shown:
            yield f"Stripe has kept {taken} of {payment}, but its orders show {shown}"
    divided, groups = payments_with_a_divided_refund(records, evidence), {}
    for order in evidence["orders"]:
        name = order["payment_id"] if order["payment_id"] in divided else order["id"]
        groups.setdefault(name, []).append(order)
    for name, orders in groups.items():
        due = set(map(sum, itertools.product(*(possible_refunds(records, one) for one in orders))))
        if (refunded := sum(cents(one, "refunded") for one in orders)) not in due:
            yield f"{name} has refunds of {refunded}, not {max(due)}"
    for order in evidence["orders"]:
        if order["status"] not in ENDED:
            yield f"{order['id']} is still {order['status']}"


def judge_sellers_money(_records, evidence):
    """Each seller's bank has got the earnings, less advertising and the remaining balance."""
    earned = collections.Counter()
    for sale in evidence["orders"]:
        labels = {name: (sale["labels"] or {}).get(name) for name in ("postage", "from_balance")}
        postage, from_balance = (one["amount"] if one else 0 for one in labels.values())
        earned[sale["seller_id"]] += sale["earning"]["amount"] - from_balance
        price = cents(sale, "items") - cents(sale, "discount")
        due = price - price // 10 + cents(sale, "shipping") - postage
        if not cents(sale, "refunded") and sale["earning"]["amount"] != due:
            yield f"{sale['id']} earns {sale['earning']['amount']}, not {due}"
    for name, seller in evidence["sellers"].items():
        due = earned[name] - seller["advertising"] - seller["balance"]
        if seller["sent_to_bank"] != due:
            yield f"the bank of {name} has got {seller['sent_to_bank']}, not {due}"
        if seller["balance"] >= 100:  # the smallest payout
            yield f"{name} still waits for {seller['balance']}"


def judge_stock(records, evidence):
    """Each listing offers the pieces that were not sold. Cancelled and returned ones come back."""
    sold, to_check = collections.Counter(), collections.Counter()
    for order in evidence["orders"]:
        pieces = {line["listing_id"]: line["quantity"] for line in order["lines"]}
        if order["status"] == "closed" or order["payment_status"] == "charged_back":
            sold.update(pieces)
        elif order["status"] == "refunded" and any(
                one.findings.get(order["payment_id"]) == "refund_booked"
                for one in records.restores):
            # Stripe knows the refund of a lost return, but not whether the goods came back.
            to_check.update(pieces)
    for listing, stock in records.stocks.items():
        available, due = evidence["stocks"][listing], stock.quantity - sold[listing]
        is_lost = available is None and records.may_be_lost(stock.listed_at)
        if not is_lost and available not in range(due - to_check[listing], due + 1):
            yield f"{listing} offers {available} pieces, not {due}"


def judge_books(_records, evidence):
    """By hledger, the journal agrees with Stripe, the sellers' balances and the invoices."""
    journal = collections.Counter(evidence["journal"])
    months = evidence["months"]
    invoiced = sum(one["gross"]["amount"] for month in months for one in month["totals"])
    journal["fees"] = journal["revenues:commission"] + journal["liabilities:vat"]
    expected = {
        "assets:provider": evidence["funds"], "fees": -invoiced,
        "liabilities:sellers": -sum(one["balance"] for one in evidence["sellers"].values()),
        "liabilities:payments": 0, "liabilities:payouts": 0, "liabilities:postage_held": 0}
    for account, amount in expected.items():
        if journal[account] != amount:
            yield f"hledger has {journal[account]} as {account}, not {amount}"
    closed = {one["month"] for one in months}
    yield from (f"{one} is not closed" for one in evidence["trading_months"] if one not in closed)


def judge_messages(_records, evidence):
    """Each order was announced by mail, and at its seller's webhook."""
    for channel in "mailed", "posted":
        for order in sorted({one["id"] for one in evidence["orders"]} - set(evidence[channel])):
            yield f"{order} was never {channel}"


def judge_own_checks(_records, evidence):
    """`verify` and the comparison with Stripe find nothing, and no response had the status 500."""
    yield from (f"verify: {one}" for one in evidence["violations"])
    yield from (f"the books differ: {one}" for one in evidence["comparison"]["differences"])
    yield from (f"still needs an operator: {one}" for one in evidence["alarms"])
    yield from evidence["server_errors"]


def judge_features(records, _evidence):
    """Each feature was used, and the market has sold about as much as people wanted to buy."""
    sold = sum(count for name, count in records.successes.items() if name.startswith("purchase"))
    if sold < PURCHASES_MIN:
        yield f"only {sold} purchases have succeeded"
    yield from (f"no {one} has succeeded" for one in FEATURES if not records.successes[one])


JUDGES = (judge_purchases, judge_buyers_money, judge_sellers_money, judge_stock, judge_books,
          judge_messages, judge_own_checks, judge_features)
