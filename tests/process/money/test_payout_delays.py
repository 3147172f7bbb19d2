"""Holds, payouts that wait or are converted, closed accounts and debts, with the sandbox."""

import re

import pytest

from harness.books import verify
from harness.codes import confirm
from harness.payouts import (ACCOUNT, balance, choose_bank, deliver, earn, onboard, pay_out,
                             payouts, wait_for)
from harness.safeguards import lift
from harness.story import Market, euros
from harness.waiting import wait_until

OPTIONS = {"cluster.partitions": 4, "payouts.interval_ms": 7_776_000_000, "payouts.amount_min": 1}
TERMS = "/v1/me/seller/payout-terms"


@pytest.fixture
def start_market(start_node):
    def start(options):
        node = start_node(OPTIONS | options)
        return Market(node.http, node.admin)

    return start


def event_types(person, types):
    return [one["type"] for one in person.api.get_all(f"/v1/events?types={types}")]


def earning_of(seller, order):
    listed = seller.api.get_all("/v1/me/seller/earnings")
    return next((one for one in listed if one["order_id"] == order), {})


def promises_of_sold_mail(seller):
    """Returns what the mail says about the time at which the money comes."""
    operator, path = seller.market.operator(), f"/sandbox/outbox/mail?to={seller.email}"
    [text] = wait_until(lambda: [one["text"] for one in operator.get_all(path)
                                 if one["type"] == "order.placed"], "the seller gets the mail")
    return re.findall(r"becomes available in your balance (.*?)\.", text)


def debts(market):
    return {one["seller_id"]: one["amount"] for one in market.operator().get_all("/admin/debts")}


def test_a_new_market_holds_an_earning_until_the_buyer_gives_up_the_return(start_market):
    market = start_market({})
    seller, buyer = market.seller(), market.person()
    kept, returned = deliver(seller, buyer), deliver(seller, buyer, 5000)
    wait_for(lambda: sum(balance(seller)), 13_500)
    verify(market.admin)
    assert balance(seller) == (13_500, 0, 0)
    buyer.api.post(f"/v1/orders/{kept}/waive-return").expect(200)
    buyer.api.post(f"/v1/orders/{returned}/request-return", {"reason": "Too small"}).expect(200)
    wait_for(lambda: balance(seller), (0, 4500, 9000))


def test_the_end_of_the_return_period_releases_the_earning(start_market):
    market = start_market({"orders.return_ms": 100})
    seller = market.seller()
    deliver(seller, market.person())
    wait_for(lambda: balance(seller), (0, 0, 9000))


def test_without_the_hold_the_receipt_releases_the_earning(start_market):
    market = start_market({"orders.hold_until_completed": "false"})
    lift(market, "payout_checks")
    seller = market.seller()
    deliver(seller, market.person())
    wait_for(lambda: balance(seller), (0, 0, 9000))
    assert promises_of_sold_mail(seller) == ["after Ada has received the order"]


def test_the_sold_mail_of_a_default_market_names_the_return_period(start_node):
    node = start_node()
    market = Market(node.http, node.admin)
    seller = market.seller()
    deliver(seller, market.person())
    assert promises_of_sold_mail(seller) == [
        "after Ada has received the order and the return period has ended"]
    verify(market.admin)
    assert balance(seller) == (9000, 0, 0)


def test_the_terms_name_a_further_hold(start_market):
    seller = start_market({"orders.hold_ms": 86_400_000}).seller()
    assert seller.api.get(TERMS).expect(200)["hold_ms"] == 86_400_000


def test_a_sellers_first_sales_are_held_longer(start_market):
    market = start_market({"payouts.first_sales": 1, "payouts.first_sales_hold_ms": 86_400_000})
    seller, buyer = market.seller(), market.person()
    assert seller.api.get(TERMS).expect(200)["first_sales"] == {"count": 1, "hold_ms": 86_400_000}
    orders = [earn(seller, buyer, 100), earn(seller, buyer)]
    wait_for(lambda: [bool(earning_of(seller, one).get("available_at")) for one in orders],
             [True, True])
    first, second = (earning_of(seller, one) for one in orders)
    assert first["available_at"] == second["available_at"]
    assert first["available_at"][:10] > first["created_at"][:10]
    wait_for(lambda: balance(seller), (9090, 0, 0))


def test_a_payout_waits_for_funds_and_needs_no_operator(start_market):
    market = start_market({"payouts.interval_ms": 100})
    seller = market.seller()
    onboard(seller, "lacks_funds")
    earn(seller, market.person())
    wait_for(lambda: len(seller.api.get("/v1/sandbox/bank").expect(200)["movements"]) >= 2, True)
    assert [one["status"] for one in payouts(seller)] == ["pending"]
    assert market.operator().get_all("/admin/payouts/stuck") == []
    choose_bank(seller, "pays")
    wait_for(lambda: event_types(seller, "payout.*"), ["payout.created", "payout.paid"])
    moved = [one["kind"] for one in seller.api.get("/v1/sandbox/bank").expect(200)["movements"]]
    assert [kind for kind in moved if kind != "refusal"] == ["transfer", "payout"]


def test_a_seller_abroad_gets_what_has_arrived_and_the_books_agree(start_market):
    market = start_market({"payments.comparison_grace_ms": 0})
    seller, buyer = market.seller(), market.person()
    onboard(seller, "abroad")
    earn(seller, buyer, 100)  # 0.90 EUR are 352.23 HUF, and the minimum is 360
    assert pay_out(seller, "kept")["sent"] is None
    verify(market.admin)
    earn(seller, buyer)  # 35,223.30 HUF
    assert pay_out(seller)["sent"] == {"amount": 3_557_500, "currency": "HUF"}
    assert {one["status"] for one in seller.api.get_all("/v1/me/seller/earnings")} == {"settled"}
    books = market.operator().post("/admin/books/compare").expect(200)
    [in_euros] = books["currencies"]
    assert books["is_balanced"] and in_euros["ledger"] == in_euros["balance"]
    assert in_euros["provider_fees"] >= 50


def test_a_closed_account_is_replaced_and_the_money_follows(seller, buyer):
    onboard(seller)
    choose_bank(seller, "closed", "closed")
    earn(seller, buyer)
    assert seller.api.get(ACCOUNT).expect(200)["needs_country"]
    seller.api.post(f"{ACCOUNT}/refresh").expect_problem(404, "not_found")
    onboard(seller)
    assert not seller.api.post(f"{ACCOUNT}/refresh").expect(200)["needs_country"]
    assert pay_out(seller)["amount"] == euros(9000)


def test_onboarding_needs_an_offered_country_and_a_verified_address(start_market):
    market = start_market({"payouts.countries": "DE,PL", "payouts.needs_verified_email": "true"})
    seller = market.seller()
    assert seller.api.get(TERMS).expect(200)["countries"] == ["DE", "PL"]
    seller.api.post(ACCOUNT, {"country": "BR"}).expect_problem(422, "validation_failed")
    seller.api.post(ACCOUNT, {"country": "PL"}).expect_problem(403, "not_verified")
    confirm(seller, "verify_email")
    assert seller.api.post(ACCOUNT, {"country": "PL"}).expect(200)["status"] == "pending"


def test_a_debt_is_listed_and_written_off(market, seller, buyer):
    onboard(seller)
    order = earn(seller, buyer)
    pay_out(seller)
    market.operator().post_with_key("/admin/refunds", {"order_id": order}).expect(201)
    wait_for(lambda: debts(market).get(seller.id), euros(9000))
    seller.api.get("/v1/admin/debts").expect_problem(403, "forbidden")

    def write_off(amount):
        return market.operator().post_with_key(
            "/admin/debts/write-off", {"seller_id": seller.id, "amount": euros(amount)})

    write_off(9001).expect_problem(409, "invalid_transition")
    assert write_off(4000).expect(200)["balances"][0]["available"] == euros(-5000)
    first, second = market.staff("support"), market.staff("support")
    wanted = {"operation": "write_off_debt", "subject_id": seller.id, "reason": "Gone"}
    first.api.post_with_key("/v1/admin/approvals", wanted).expect_problem(422, "validation_failed")
    asked = first.api.post_with_key("/v1/admin/approvals", wanted | {"amount": euros(5000)})
    second.api.post(f"/v1/admin/approvals/{asked.expect(201)['id']}/approve").expect(200)
    wait_for(lambda: debts(market).get(seller.id), None)
    wait_for(lambda: event_types(seller, "balance.*"), ["balance.written_off"] * 2)
    verify(market.admin)
