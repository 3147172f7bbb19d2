"""The judges of the bad year pass a correct market, and find each fault that is planted in it."""

import pytest

from soak.year import judges
from soak.year.records import Purchase, Records, Refund, Restore, Stock


def euros(amount):
    return {"amount": amount}


def order():
    totals = {"items": 2000, "discount": 0, "shipping": 400, "total": 2500, "refunded": 0}
    return {"id": "order", "payment_id": "kept", "seller_id": "sam", "buyer_id": "ada",
            "status": "closed", "payment_status": "captured", "labels": None,
            "earning": euros(2200), "lines": [{"listing_id": "bell", "quantity": 1}],
            "totals": {part: euros(amount) for part, amount in totals.items()}}


@pytest.fixture
def records():
    """Ada has bought two bells, and a restore has lost the second purchase."""
    notes = Records(
        purchases=[Purchase("first", 1000, 2500), Purchase("second", 6000, 2500)],
        stocks={"bell": Stock(5, 0)},
        restores=[Restore(5000, 9000, {"lost": "charge_without_order"})])
    notes.successes.update([*judges.FEATURES, *["purchase"] * 600])
    return notes


@pytest.fixture
def evidence():
    def charge(payment, refunded):
        return {"payment_id": payment, "charged": 2500, "refunded": refunded, "charged_back": 0}

    return {
        "charges": {"first": charge("kept", 0), "second": charge("lost", 2500)}, "funds": 300,
        "orders": [order()], "bought": {"ada": ["order"]}, "stocks": {"bell": 4},
        "sellers": {"sam": {"balance": 0, "advertising": 0, "extras": [], "sent_to_bank": 2200}},
        "journal": {"assets:provider": 300, "revenues:commission": -300},
        "months": [{"month": "2028-01", "totals": [{"gross": euros(300)}]}],
        "trading_months": ["2028-01"], "mailed": ["order"], "posted": ["order"],
        "comparison": {"differences": []}, "violations": [], "alarms": [], "server_errors": []}


def faults(records, evidence):
    return [fault for judge in judges.JUDGES for fault in judge(records, evidence)]


def test_a_correct_year_passes(records, evidence):
    assert faults(records, evidence) == []
    assert judges.lost_purchases(records, evidence) == [records.purchases[1]]


@pytest.mark.parametrize(("path", "value", "fault"), [
    ("orders", [order(), order()], "kept has two orders with one seller"),
    ("orders", [], "kept is lost, but not by a restore"),
    ("charges", {}, "the acknowledged purchase first was never charged"),
    ("charges.first.charged", 2501, "kept was acknowledged with 2500, but took 2501"),
    ("charges.first.refunded", 1, "Stripe has kept 2499 of kept, but its orders show 2500"),
    ("charges.second.refunded", 2499, "lost has no order, and 1 are not refunded"),
    ("charges.third", {"payment_id": "kept", "charged": 2500, "refunded": 0, "charged_back": 0},
     "nobody has asked for the charge of kept"),
    ("bought.ada", [], "ada sees other orders than the sellers"),
    ("orders", [order() | {"status": "shipped"}], "order is still shipped"),
    ("orders", [order() | {"status": "cancelled"}], "order has refunds of 0, not 2500"),
    ("orders", [order() | {"earning": euros(2201)}], "order earns 2201, not 2200"),
    ("sellers.sam.sent_to_bank", 4400, "the bank of sam has got 4400, not 2200"),
    ("sellers.sam.balance", 2200, "sam still waits for 2200"),
    ("stocks.bell", 5, "bell offers 5 pieces, not 4"),
    ("stocks.bell", None, "bell offers None pieces, not 4"),
    ("funds", 301, "hledger has 300 as assets:provider, not 301"),
    ("months", [], "2028-01 is not closed"),
    ("mailed", [], "order was never mailed"),
    ("posted", [], "order was never posted"),
    ("violations", ["ledger_balanced"], "verify: ledger_balanced"),
])
def test_a_fault_in_the_evidence_is_found(records, evidence, path, value, fault):
    part = evidence
    *steps, name = path.split(".")
    for step in steps:
        part = part[step]
    part[name] = value
    assert fault in faults(records, evidence)


def test_a_lost_purchase_must_be_listed(records, evidence):
    records.restores[0].findings.clear()
    assert faults(records, evidence) == ["lost was lost to a restore, and is not listed"]


def test_a_refused_purchase_has_no_order(records, evidence):
    records.purchases[0] = Purchase("first", 1000, is_refused=True)
    assert faults(records, evidence) == ["kept was refused, but has an order"]


def test_only_a_restore_may_lose_a_promised_refund(records, evidence):
    records.refunds["order"] = Refund(200, promised_at=6000)
    assert faults(records, evidence) == []
    records.refunds["order"] = Refund(200, promised_at=2000)
    assert faults(records, evidence) == ["order has refunds of 0, not 200"]


@pytest.mark.parametrize(("promised_at", "gate_opened_at", "finding", "other_part", "is_right"), [
    (6000, 9000, "refund_booked", 87, True), (6000, 9000, "refund_booked", 88, False),
    (6000, 5500, "refund_booked", 87, False), (6000, 9000, None, 87, False),
    (2000, 9000, "refund_booked", 87, False)])
def test_only_a_lost_and_listed_refund_from_before_the_gate_may_be_divided(
        records, evidence, promised_at, gate_opened_at, finding, other_part, is_right):
    records.refunds["order"] = Refund(200, promised_at)
    records.gate_opened_at = gate_opened_at
    records.restores[0].findings["kept"] = finding
    evidence["orders"].append(order() | {"id": "other"})
    for one, part in zip(evidence["orders"], (113, other_part), strict=True):
        one["totals"]["refunded"] = euros(part)
    evidence["charges"]["first"] |= {"charged": 5000, "refunded": 113 + other_part}
    assert (list(judges.judge_buyers_money(records, evidence)) == []) == is_right


@pytest.mark.parametrize(("finding", "available", "is_right"), [
    ("refund_booked", 4, True), ("refund_booked", 5, True), ("refund_booked", 3, False),
    ("refund_booked", 6, False), (None, 4, False), (None, 5, True)])
def test_a_returned_piece_may_be_off_sale_only_if_a_restore_lists_its_refund(
        records, evidence, finding, available, is_right):
    records.restores[0].findings["kept"] = finding
    evidence |= {"orders": [order() | {"status": "refunded"}], "stocks": {"bell": available}}
    assert (list(judges.judge_stock(records, evidence)) == []) == is_right


def test_an_unused_feature_is_a_fault(records, evidence):
    del records.successes["coupon"]
    assert faults(records, evidence) == ["no coupon has succeeded"]


def test_a_market_that_refuses_most_purchases_fails(records, evidence):
    records.successes["purchase"] = 1
    assert faults(records, evidence) == ["only 5 purchases have succeeded"]
