"""The money of extras: payments, earnings, refunds and the books."""

from collections.abc import Callable, Iterator
from typing import Any

import pytest

from harness import invoices
from harness.books import verify
from harness.client import Response
from harness.erasure import PROMPT_DELETION, export, wait_until_erased
from harness.journal import check_journal, download, records
from harness.market import change_market
from harness.node import Node
from harness.operating import run_with_options
from harness.payouts import balance, earn, wait_for
from harness.shims import ShiftedClock
from harness.story import CARD, CARD_WITH_SECOND_STEP, DECLINED_CARD, Market, Person, euros

Json = dict[str, Any]
Books = invoices.InvoicedMarket
PRICE = euros(1190)
EXTRAS = {
    "on": True,
    "prices": [{"bump": PRICE, "featured": PRICE, "pass": PRICE, "free_listings": 9}],
}


@pytest.fixture
def books() -> Iterator[Books]:
    clock = ShiftedClock(invoices.START)
    with Node(invoices.OPTIONS | PROMPT_DELETION | {"cluster.partitions": 1}, clock=clock) as node:
        market = Books(node, clock)
        change_market(node, extras=EXTRAS)
        yield market
        verify(node.admin)


def body_of(listing: Json | None = None, card: str | None = CARD, **other: object) -> Json:
    """Returns the request for a featured place, or without a listing for a pass."""
    what = {"kind": "featured", "listing_id": listing["id"]} if listing else {"kind": "pass"}
    how = {"payment_method": card} if card else {"from_earnings": True}
    return what | how | {"expected_price": PRICE, "starts_at_once": True} | other


def order(seller: Person, body: Json) -> Response:
    return seller.api.post_with_key("/v1/extras", body)


def reaches(seller: Person, extra: Json, **expected: object) -> Json:
    def read() -> Json:
        return seller.api.get(f"/v1/extras/{extra['id']}").expect(200)

    wait_for(lambda: {name: value for name, value in read().items() if name in expected}, expected)
    return read()


def buy(seller: Person, body: Json, status: str = "granted") -> Json:
    return reaches(seller, order(seller, body).expect(201), status=status)


def test_extras_reach_invoices_and_books_but_are_no_sales(books: Books) -> None:
    sam, owner = books.seller, books.owner.api
    assert buy(sam, body_of(card=None), "failed")["decline_code"] == "insufficient_earnings"
    earn(sam, books.buyer)
    wait_for(lambda: balance(sam), (0, 0, 8810))
    buy(sam, body_of(card=None))
    week = buy(sam, body_of(sam.sell()))
    assert balance(sam) == (0, 0, 7620)
    [statement] = sam.api.get("/v1/me/seller/statement?month=2026-01").expect(200)["currencies"]
    assert [(one["kind"], one["amount"]["amount"]) for one in statement["movements"]] == [
        ("sale", 8810),
        ("extra", -1190),
    ]

    def figures() -> list[object]:
        total = owner.get("/v1/admin/overview").expect(200)["current"]["total"]
        return [total[name] for name in ("orders", "sales", "extras")]

    wait_for(figures, [1, euros(10_238), euros(2380)])
    [year] = records(download(sam.api, "/v1/me/seller/tax/export?fees=all"))
    assert (year["sales"], year["fees"]) == ("1", "35.70")

    books.go_to("2026-02-02T10:00Z")
    change_market(books.node, extras=EXTRAS | {"on": False})
    books.owner.api.post(f"/v1/admin/extras/{week['id']}/refund").expect(200)
    reaches(sam, week, end_reason="staff", returned=PRICE)
    books.months(closed=1)
    books.go_to("2026-03-02T10:00Z")
    books.months(closed=2)
    credit, invoice = sam.api.get("/v1/me/invoices").expect(200)["data"]
    assert [(one["fee"], one["count"], one["vat"]) for one in invoice["lines"]] == [
        (fee, 1, euros(190)) for fee in ("commission", "featured", "pass")
    ]
    assert credit["corrects"] == invoice["number"]
    assert [(one["fee"], one["gross"]) for one in credit["lines"]] == [("featured", euros(-1190))]
    assert check_journal(books.owner.api, books.node.admin)["EUR", "revenues:commission"] == -2618
    compared = books.market.operator().post("/admin/books/compare", {}).expect(200)
    assert (compared["is_balanced"], compared["currencies"][0]["income"]) == (True, 2618)
    assert len(books.owner.api.get_all("/v1/admin/extras")) == 2


def test_repeated_and_late_payments_give_one_benefit(books: Books) -> None:
    sam = books.seller
    listing, closed = sam.sell(), sam.sell()
    slow = buy(sam, body_of(closed, CARD_WITH_SECOND_STEP), "action_required")
    buy(sam, body_of(closed), "failed")  # the first payment for it is still open
    sam.change_status(closed, "close")
    late = buy(sam, body_of(sam.sell(), "pm_sandbox_bank_late"), "action_required")
    silent = buy(sam, body_of(sam.sell(), "pm_sandbox_late_success"), "paying")
    first = sam.api.post("/v1/extras", body_of(listing), key="once").expect(201)
    first = reaches(sam, first, status="granted")
    assert sam.api.post("/v1/extras", body_of(listing), key="once").expect(201)["id"] == first["id"]
    order(sam, body_of(listing)).expect_problem(409, "invalid_transition")
    sam.api.post_with_key(f"/v1/payments/{slow['payment_id']}/confirm").expect(200)
    reaches(sam, slow, end_reason="undeliverable", returned=PRICE)
    books.go_to("2026-01-30T11:00Z")
    reaches(sam, late, status="failed")
    reaches(sam, silent, status="failed")
    wait_for(lambda: sam.api.get(f"/v1/payments/{late['payment_id']}").json["refunded"], PRICE)

    def offered() -> list[str]:
        found = sam.api.get(f"/v1/extras/offers?listing_id={listing['id']}").expect(200)
        return [one["kind"] for one in found["items"]]

    assert offered() == ["bump", "pass"]
    charge = sam.api.get(f"/v1/payments/{first['payment_id']}").expect(200)["provider_ref"]
    for status, returned in ("needs_response", euros(0)), ("lost", PRICE):
        books.market.operator().post(
            f"/sandbox/payments/{charge}/chargeback", {"status": status}
        ).expect(200)
        reaches(sam, first, end_reason="chargeback", returned=returned)
    wait_for(offered, ["bump", "featured", "pass"])


def test_only_the_seller_buys_reads_and_exports_an_extra(books: Books) -> None:
    sam, eve = books.seller, books.market.seller("Eve")
    listing = sam.sell()
    order(eve, body_of(listing)).expect_problem(404, "not_found")
    order(sam, body_of(listing, expected_price=euros(1))).expect_problem(409, "price_changed")
    for wrong in {"starts_at_once": False}, {"from_earnings": True}, {"kind": "pass"}:
        order(sam, body_of(listing) | wrong).expect_problem(422, "validation_failed")
    week = buy(sam, body_of(listing))
    eve.api.get(f"/v1/extras/{week['id']}").expect_problem(404, "not_found")
    assert any(b'"from_earnings"' in file for file in export(sam).values())
    sam.api.delete("/v1/me").expect(200, 202)
    wait_until_erased(books.market, sam.id)
    assert books.owner.api.get_all("/v1/admin/extras")[0]["price"] == PRICE


def test_extras_are_off_at_first_and_then_limit_declines(start_node: Callable[..., Node]) -> None:
    node = start_node({"cluster.partitions": 1, "payments.declines_per_day": 2})
    sam = Market(node.http, node.admin).seller()
    for path in "/v1/extras", "/v1/extras/offers":
        sam.api.get(path).expect_problem(404, "not_found")
    order(sam, body_of()).expect_problem(404, "not_found")
    change_market(node, extras=EXTRAS)
    buy(sam, body_of(card=DECLINED_CARD), "failed")
    buy(sam, body_of(card=CARD_WITH_SECOND_STEP), "action_required")
    # The open payment may still be declined, so it counts.
    assert buy(sam, body_of(sam.sell()), "failed")["decline_code"] == "open_payments"


def test_going_live_removes_the_extras_of_the_trial(start_node: Callable[..., Node]) -> None:
    node = start_node({"cluster.partitions": 1})
    change_market(node, extras=EXTRAS)
    sam = Market(node.http, node.admin).seller()
    listing = sam.sell()
    buy(sam, body_of(listing))
    node.stop()
    node.options |= {"payments.provider": "none"}
    assert run_with_options(node, "market", "go-live")[0] == 0
    node.restart(
        {"stage": "production", "allow_unsafe": "sandbox_mail,plain_http,admin_without_token"}
    )
    assert sam.api.get_all("/v1/extras") == []
    wait_for(lambda: (sam.get_listing(listing)["extras"] or {}).get("featured_until"), None)
    assert verify(node.admin)["ledger"] == []
