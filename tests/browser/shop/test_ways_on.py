"""On a phone, honest people get past their own mistakes and past the safeguards."""

import pytest
from accessibility import assert_accessible
from harness.auctions import DAY_S, auction_path, bid, get_auction, start_auction, wait_for_offer
from harness.market import change_market
from harness.parcels import RECIPIENT, Parcel
from harness.payouts import wait_for
from harness.sellers import KINDS_ON, declare
from harness.story import CARD, euros
from playwright.sync_api import expect
from shop.shop_steps import PHONE, button, field, fill, heading, link

MAXIMUM = "Your maximum (EUR)"
CONFIRM = "Bid with obligation to pay"
TOGETHER = "Pay both together, with one parcel"


@pytest.fixture(autouse=True)
def settings(node):
    change_market(node, auctions={}, duties=KINDS_ON,
                  extras={"on": True, "prices": [{"featured": euros(700)}]})


@pytest.fixture
def seller(market):
    person = market.seller()
    declare(person)
    return person


@pytest.fixture
def buyer(market):
    return market.person("Bea")


def visit(browse, person, path):
    page = browse(person, **PHONE)
    page.goto(path)
    return page


def shows(page, text):
    expect(page.get_by_role("main")).to_contain_text(text)


def hat_auction(seller, title="Hat", **terms):
    draft = seller.draft(title=title, price=euros(500), delivery={"size": "small", "from": "DE"})
    seller.api.put(auction_path(draft), {"duration_s": DAY_S} | terms).expect(200)
    return seller.publish(draft)


def test_a_mistyped_bid_is_doubted_and_lowered(browse, seller, buyer):
    hat = hat_auction(seller)
    buyer.api.put("/v1/me/addresses/home", RECIPIENT).expect(201)
    page = visit(browse, buyer, f"/listings/{hat['id']}")
    dialog = page.get_by_role("dialog")
    button(page, "Place a bid").tap()
    field(page, MAXIMUM).fill("1250")
    field(page, MAXIMUM).press("Enter")
    expect(dialog).to_contain_text("Do you really want to bid up to €1,250.00?")
    expect(dialog).to_contain_text("Delivery€4.90You pay at most€1,254.90")
    assert_accessible(page)
    assert get_auction(buyer, hat)["bids"] == 0
    button(page, CONFIRM).tap()

    button(page, "Lower your maximum").tap()
    field(page, MAXIMUM).fill("12.50")
    assert_accessible(page)
    field(page, MAXIMUM).press("Enter")
    shows(page, "You lead. Your maximum: €12.50")
    assert_accessible(page)


def test_staff_remove_a_bid_and_the_seller_ends_the_auction(browse, market, seller, buyer):
    hat = start_auction(seller)
    bid(buyer, hat, 2000)
    bid(market.person("Mallory"), hat, 99_000_000)
    staff = visit(browse, market.staff("moderator"), f"/listings/{hat['id']}")
    link(staff, "Moderate").tap()
    row = staff.get_by_role("listitem").filter(has_text="Mallory")
    expect(row).to_be_visible()
    assert_accessible(staff)
    row.get_by_role("button").tap()
    wait_for(lambda: get_auction(buyer, hat)["price"], euros(1000))

    page = visit(browse, seller, f"/sell/{hat['id']}")
    button(page, "End the auction early").tap()
    page.get_by_role("button", name="Reason").tap()
    page.get_by_role("option", name="The item is damaged").tap()
    assert_accessible(page)
    button(page, "End the auction early").tap()
    wait_for(lambda: get_auction(seller, hat)["end_reason"], "item_damaged")


def test_a_held_listing_is_corrected_and_published(browse, seller):
    page = visit(browse, seller, "/sell/new")
    field(page, "Title").fill("Red dress")
    page.get_by_role("group", name="Suggestions").get_by_role("button", name="Dresses").tap()
    fill(page, {"Price": "30", "Place": "Kiel", "Description": "Sewn by annas-atelier.de"})
    button(page, "Put it up for sale").tap()
    shows(page, "“Description” has the web address annas-atelier.de.")
    assert_accessible(page)
    button(page, "Put it up for sale").tap()
    shows(page, "We found: annas-atelier.de.")
    assert_accessible(page)
    field(page, "Description").fill("Sewn by a tailor in Kiel")
    button(page, "Save").tap()
    expect(heading(page, "Red dress")).to_be_visible()
    wait_for(lambda: [one["status"] for one in seller.api.get_all("/v1/me/listings")],
             ["published"])
    assert_accessible(page)


def test_two_wins_are_paid_together(browse, seller, buyer):
    buyer.api.put("/v1/me/addresses/home", RECIPIENT).expect(201)
    for title in "Hat", "Scarf":
        item = hat_auction(seller, title, buy_now_price=euros(2000))
        buyer.api.post(f"{auction_path(item)}/buy-now", {"expected_price": euros(2000)}).expect(200)
        wait_for_offer(buyer, item)
    wait_for(lambda: len(buyer.api.get_all("/v1/offers")), 2)
    page = visit(browse, buyer, f"/listings/{item['id']}")
    shows(page, "You have won!")
    button(page, "Withdraw").tap()
    shows(page, "it counts as unpaid")
    button(page, "Keep it").tap()
    assert_accessible(page)
    both = TOGETHER, "€46.90"
    for pressed, total in both, ("Yours for €24.90: pay now", "€24.90"), both:
        page.goto(f"/listings/{item['id']}")
        expect(button(page, TOGETHER)).to_be_visible()
        button(page, pressed).tap()
        shows(page, "Reserved for you for")
        shows(page, f"To pay: {total}")
    assert_accessible(page)
    button(page, "Order with obligation to pay").tap()
    wait_for(lambda: [len(one["lines"]) for one in buyer.orders()], [2])


def test_a_seller_withdraws_from_an_extra_and_sees_its_cost(browse, seller):
    week = seller.api.post_with_key("/v1/extras", {
        "kind": "featured", "listing_id": seller.sell()["id"], "expected_price": euros(700),
        "payment_method": CARD, "starts_at_once": True}).expect(201)
    page = visit(browse, seller, f"/sell/extras/{week['id']}")
    button(page, "Withdraw from contract here").tap()
    shows(page, "get €7.00 back")
    assert_accessible(page)
    button(page, "Confirm withdrawal").tap()
    shows(page, "You have withdrawn from this purchase.")
    page.goto("/account")
    shows(page, "Payment for an extra")
    assert_accessible(page)


def test_a_search_offers_the_size_of_its_hits(browse, seller, buyer):
    for size in "s", "m":
        seller.sell(title=f"Skirt {size}", category="clothing.women.dresses", fields={"size": size})
    wait_for(lambda: buyer.api.get("/v1/search?q=skirt").json["total"], 2)
    page = visit(browse, None, "/?q=skirt")
    page.get_by_role("button", name="Filters").tap()
    expect(page.get_by_role("dialog").get_by_text("Size", exact=True)).to_be_visible()
    assert_accessible(page)


def test_a_corrected_address_is_saved(browse, seller, buyer):
    wrong = RECIPIENT | {"line1": "Torstraße"}
    buyer.api.put("/v1/me/addresses/home", wrong).expect(201)
    page = visit(browse, buyer, f"/orders/{Parcel(seller, buyer, wrong).order_id}")
    button(page, "Change the address").tap()
    page.locator("input[name=line1]").fill("Torstraße 7")
    button(page, "Continue").tap()
    button(page, "Send it there").tap()
    wait_for(lambda: [one["line1"] for one in buyer.api.get("/v1/me/addresses").json["data"]],
             ["Torstraße 7"])
