"""The yearly report on sellers, from December of one year until its data has expired."""

import csv
import io
import json

from harness import books
from harness.client import Client
from harness.erasure import PROMPT_DELETION, Canaries, export, wait_until_erased
from harness.market import change_market
from harness.node import run_program
from harness.parcels import Parcel
from harness.payouts import balance, earn, onboard, pay_out, payouts, wait_for
from harness.shims import ShiftedClock
from harness.story import Market, euros
from harness.waiting import wait_until

TAX = "/v1/me/seller/tax"
REPORT = "/v1/admin/tax-report"
TAX_NUMBER = "86095742719"
OPTIONS = ShiftedClock.TRUSTED | PROMPT_DELETION


def individual(name):
    return {
        "type": "individual",
        "first_name": "=Ann",
        "name": name,
        "birth_date": "1960-02-29",
        "street": "Quay 5",
        "postal_code": "24103",
        "city": "Kiel",
        "country": "DE",
        "tax_numbers": [{"country": "DE", "number": TAX_NUMBER}],
    }


def rows_of(response):
    assert response.status == 200, response
    return list(csv.DictReader(io.StringIO(response.body.decode("utf-8-sig"))))


def report(owner, year, *columns):
    """Returns these cells of each row by the seller, or None while sales are being counted."""
    response = owner.api.get(f"{REPORT}/export?year={year}")
    if response.status == 409:
        return None
    return {row["seller_id"]: tuple(row[name] for name in columns) for row in rows_of(response)}


def record(seller):
    return seller.api.get(TAX).expect(200)["record"]


def start_market(start_node):
    """Returns the node, its market with a fee of 1.00 for each sale, and a function that moves the
    clock and signs people in again."""
    clock = ShiftedClock("2025-12-30T10:00Z")
    node = start_node(OPTIONS, clock=clock)
    change_market(node, fees=[{"payer": "seller", "currency": "EUR", "fixed": 100}])

    def move_clock(moment, *people):
        clock.set(moment)
        for one in people:
            one.use_session(one.log_in()[0])

    return node, Market(node.http, node.admin), move_clock


def turn_on(node):
    change_market(node, duties={"seller_report": {"on": True}})


def test_thresholds_late_refunds_and_a_duty_that_starts_in_mid_year(start_node):
    node, market, move_clock = start_market(start_node)
    buyer, owner = market.person(), market.staff("administrator")
    few, many, at_limit, above, refunded = (market.seller() for _ in range(5))
    for seller, count in ((few, 29), (many, 30)):
        listing = seller.sell(price=euros(1100), quantity=count)
        for _ in range(count):
            buyer.buy(listing)
    earn(at_limit, buyer, 200_100)
    order = earn(refunded, buyer, 250_100)
    many.api.put(TAX, individual("Berg")).expect_problem(409, "invalid_transition")
    turn_on(node)
    earn(above, buyer, 200_101)

    def figures(year):
        return report(owner, year, "sales", "consideration", "q3_sales", "q4_consideration", "fees")

    expected = {
        many.id: ("30", "300.00", "0", "300.00", "30.00"),
        above.id: ("1", "2000.01", "0", "2000.01", "1.00"),
        refunded.id: ("1", "2500.00", "0", "2500.00", "1.00"),
    }
    wait_for(lambda: figures(2025), expected)
    wait_for(lambda: [record(one)["status"] for one in (few, at_limit)], ["requested"] * 2)
    many.api.put(TAX, individual("Berg")).expect(200)
    assert report(owner, 2025, "tax_data", "first_name", "tax_numbers", "member_states") == {
        many.id: ("complete", "'=Ann", f"DE:{TAX_NUMBER}", "DE"),
        above.id: ("missing", "", "", ""),
        refunded.id: ("missing", "", "", ""),
    }
    missing = owner.api.get_all(f"{REPORT}/sellers?year=2025&only=missing")
    assert {one["seller"]["id"] for one in missing} == {above.id, refunded.id}
    [own] = rows_of(few.api.get(f"{TAX}/export?year=2025"))
    assert (own["seller_id"], own["q4_sales"]) == (few.id, "29")

    move_clock("2026-01-02T10:00Z", owner, refunded)
    refund = {"order_id": order, "amount": euros(60_000)}
    market.operator().post_with_key("/admin/refunds", refund).expect(201)
    del expected[refunded.id]
    wait_for(lambda: figures(2025), expected)
    assert figures(2026) == {}
    assert [one["year"] for one in refunded.api.get(TAX).json["figures"]] == [2025]
    books.verify(node.admin)


def test_a_hold_a_deletion_and_who_sees_the_data(start_node):
    node, market, move_clock = start_market(start_node)
    turn_on(node)
    buyer, owner, support = market.person(), market.staff("administrator"), market.staff("support")
    reported, small = market.seller(), market.seller()
    canary = Canaries()
    earn(reported, buyer, 300_100)
    wait_for(lambda: record(reported)["status"], "requested")
    for reminders, day in ((1, "2026-01-20"), (2, "2026-02-10")):
        move_clock(f"{day}T10:00Z", reported)
        wait_for(lambda: record(reported)["reminders"], reminders)
    move_clock("2026-03-03T10:00Z", reported, small, owner, support)
    wait_for(lambda: record(reported)["status"], "held")
    wait_until(lambda: reported.api.get_all("/v1/restrictions"), "the seller gets the reasons")
    onboard(reported)
    market.operator().post_with_key("/admin/payouts/run").expect(202)
    assert (payouts(reported), balance(reported)) == ([], (0, 0, 300_000))

    for seller, name in ((reported, "reported"), (small, "small")):
        seller.api.put(TAX, individual(canary(name))).expect(200)
    assert pay_out(reported)["amount"] == euros(300_000)

    acting = support.api.post(f"/v1/admin/users/{reported.id}/login-as").expect(201)["secret"]
    for key in (acting, reported.create_key("payouts:read")["secret"]):
        for path in (TAX, f"{TAX}/export"):
            assert Client(node.http, key).get(path).status == 403
    assert support.api.get(f"{REPORT}/export").status == 403
    operator = market.operator()
    entity = reported.id.replace("usr_", "tax_")
    status, inspected, _ = run_program("ctl", "--admin", node.admin, "inspect", entity, "--history")
    assert status == 0 and "provided" in inspected
    shown = [
        inspected,
        node.log_text(),
        json.dumps(owner.api.get_all(f"{REPORT}/sellers?year=2025")),
        json.dumps(operator.get_all("/admin/audit-log")),
        json.dumps(reported.api.get("/v1/events").expect(200)),
    ]
    assert not any(TAX_NUMBER in one or canary("reported") in one for one in shown)
    assert canary.found_in(export(reported).values()) == {"reported"}

    def left_on_disk():
        assert run_program("ctl", "--admin", node.admin, "purge", seconds=60)[0] == 0
        return canary.found_in_files(node.data)

    for seller in (reported, small):
        seller.api.delete("/v1/me").expect(202)
    for seller in (reported, small):
        wait_until_erased(market, seller.id)
    columns = ("account", "tax_data", "name", "consideration")
    kept = ("deleted", "complete", canary("reported"), "3000.00")
    assert report(owner, 2025, *columns) == {reported.id: kept}
    assert left_on_disk() == {"reported"}

    move_clock("2031-01-01T00:00:01Z", owner)
    erased = ("deleted", "missing", "", "3000.00")
    wait_for(lambda: report(owner, 2025, *columns), {reported.id: erased})
    wait_until_erased(market, reported.id)
    assert left_on_disk() == set()


def test_the_german_threshold_and_years(start_node):
    node, market, _ = start_market(start_node)
    duty = {"on": True, "includes_limit": True, "keep_years": 11}
    change_market(node, duties={"seller_report": duty})
    seller = market.seller()
    earn(seller, market.person(), 200_100)
    seller.api.put(TAX, individual("Berg")).expect(200)
    wait_for(lambda: record(seller)["kept_until"], "2037-01-01T00:00:00.000Z")
    books.verify(node.admin)


def test_data_is_confirmed_in_its_fourth_year(start_node):
    node, market, move_clock = start_market(start_node)
    turn_on(node)
    seller = market.seller()
    seller.api.put(TAX, individual("Berg")).expect(200)
    move_clock("2028-01-02T10:00Z", seller)
    earn(seller, market.person(), 300_000)
    wait_for(lambda: record(seller)["status"], "requested")
    assert record(seller)["is_outdated"]
    confirmed = seller.api.put(TAX, individual("Berg")).expect(200)["record"]
    assert (confirmed["status"], confirmed["is_outdated"]) == ("provided", False)


def test_the_fees_include_the_sellers_labels(start_node):
    node, market, _ = start_market(start_node)
    seller = market.seller()
    parcel = Parcel(seller, market.person())
    parcel.request_label().wait_for("ready")
    market.operator().post(f"/sandbox/shipments/{parcel.id}/scans", {"kind": "delivered"})
    parcel.wait_for_order("delivered")
    books.verify(node.admin)
    [own] = rows_of(seller.api.get(f"{TAX}/export?fees=all"))
    assert (own["consideration"], own["fees"], own["q4_fees"]) == ("44.00", "5.90", "5.90")


def test_a_reported_seller_gives_the_data_before_leaving(start_node):
    node, market, move_clock = start_market(start_node)
    turn_on(node)
    seller = market.seller()
    earn(seller, market.person(), 300_000)
    move_clock("2026-01-25T10:00Z", seller)
    wait_for(lambda: balance(seller), (0, 0, 299_900))
    onboard(seller)
    pay_out(seller)
    books.verify(node.admin)
    refused = seller.api.delete("/v1/me")
    refused.expect_problem(409, "invalid_transition")
    assert refused.json["meta"]["reason"] == "tax_data_missing"
    seller.api.put(TAX, individual("Berg")).expect(200)
    seller.api.delete("/v1/me").expect(202)
