"""Private and business sellers, and the buyer's withdrawal."""

import pytest
from harness.client import fresh_key
from harness.codes import Mailbox
from harness.erasure import PROMPT_DELETION, wait_until_erased
from harness.imports import listings, run_import
from harness.market import change_market
from harness.node import Node
from harness.sellers import BUSINESS, KINDS_ON, SAFETY, declare
from harness.story import euros
from harness.waiting import wait_until


@pytest.fixture(scope="module")
def node(clock):
    with Node(PROMPT_DELETION, clock=clock) as running:
        change_market(running, duties=KINDS_ON)
        yield running


def order_of(checkout):
    return f"/v1/orders/{checkout['order_ids'][0]}"


def html_of(market, path):
    return market.visitor().exchange("GET", path, None, {}).body.decode()


def test_a_change_of_kind_reaches_listings_but_not_orders(market, seller, buyer):
    listing = seller.sell(quantity=9)
    page = f"/listings/{listing['id']}"
    undeclared = order_of(buyer.buy(listing))
    assert "not stated" in html_of(market, page)
    declare(seller, BUSINESS)
    as_business = order_of(buyer.buy(listing))
    for path in page, f"/people/{seller.id}":
        assert "Velo Works &lt;b&gt;GmbH" in html_of(market, path)
    declare(seller, BUSINESS | {"name": "Renamed Ltd"})
    declare(seller)
    html = html_of(market, page)
    assert "do not apply to a private sale" in html and "Hafenstraße" not in html
    buyer.api.post_with_key("/v1/checkouts", {
        "listing_id": listing["id"], "quantity": 1, "seller_kind": "business",
    }).expect_problem(409, "seller_changed")
    as_private = buyer.buy(listing)
    assert as_private["seller_terms"] == [
        {"seller_id": seller.id, "kind": "private", "return_days": 3}]

    for path in undeclared, order_of(as_private):
        assert buyer.api.get(f"{path}/seller").expect(200)["business"] is None
        buyer.api.post_with_key(f"{path}/withdraw", {}).expect_problem(409, "invalid_transition")
    kept = buyer.api.get(f"{as_business}/seller").expect(200)
    assert kept["kind"] == "business" and BUSINESS.items() <= kept["business"].items()
    for_staff = f"{as_business}/seller".replace("/v1/", "/v1/admin/")
    assert market.staff("support").api.get(for_staff).expect(200) == kept
    market.person().api.get(f"{as_business}/seller").expect(404)


def test_a_withdrawal_gets_a_receipt_and_cannot_be_refused(market, seller, buyer):
    declare(seller, BUSINESS)
    buyer.api.put("/v1/me/notification-preferences", {"channels": {"orders": []}}).expect(200)
    mail, of_seller = Mailbox(market, buyer.email), Mailbox(market, seller.email)
    bought = buyer.buy(seller.sell(title="Cup", price=euros(1000), quantity=3), 3)
    order, key = order_of(bought), fresh_key()
    for _ in range(2):
        part = buyer.api.post(f"{order}/withdraw", {"lines": [{"line_id": "1", "quantity": 1}]},
                              key=key).expect(200)
    assert (part["status"], part["lines"][0]["refunded_quantity"]) == ("paid", 1)
    receipt = mail.take("order.withdrawal_confirmed")
    assert f"{order[-8:-4]}-{order[-4:]}" in receipt["subject"]
    assert "1 × Cup" in receipt["text"] and "{" not in receipt["text"]
    of_seller.take("order.withdrawn")

    buyer.receive(seller.ship(bought))
    rest = buyer.api.post_with_key(f"{order}/withdraw", {}).expect(200)
    assert (rest["status"], rest["return"]["address"]["line1"]) == ("returning", "Hafenstraße 5")
    seller.api.post(f"{order}/reject-return", {"reason": "No"}).expect(409)
    seller.api.post(f"{order}/receive-return", {"restock": True}).expect(200)
    wait_until(lambda: buyer.api.get(order).expect(200)["totals"]["refunded"] == euros(3000),
               "all is refunded")


def test_the_details_of_a_business_are_erased_with_its_account(market, seller, buyer):
    declare(seller, BUSINESS)
    order = order_of(buyer.buy(seller.sell(price=euros(0))))
    buyer.api.post_with_key(f"{order}/withdraw", {}).expect(200)
    declare(seller)
    wait_until(lambda: seller.api.delete("/v1/me").status == 202, "the order has ended")
    wait_until_erased(market, seller.id)
    assert buyer.api.get(f"{order}/seller").expect(200) == {"kind": "business", "business": None}


def test_product_safety_is_exported_and_imported(seller):
    listing = seller.sell(product_safety=SAFETY)
    file = seller.api.get("/v1/exports/csv").body
    assert b"manufacturer_address" in file
    seller.edit(listing, product_safety={"responsible_person": "Importer"})
    assert run_import(seller, file)[1] == {}
    assert listings(seller)[0]["product_safety"] == SAFETY | {"responsible_person": "Importer"}
