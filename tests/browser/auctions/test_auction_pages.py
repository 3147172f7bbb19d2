"""Auctions in the browser: the owner's switch, selling, bidding, and the steps after the end."""

import re
import time
from collections.abc import Callable

import pytest
from accessibility import assert_accessible
from harness import pictures
from harness.auctions import DAY_S, auction_path, bid, get_auction, start_auction, try_to_bid
from harness.market import change_market, owner
from harness.node import Node
from harness.story import Market, euros
from harness.waiting import wait_until
from market.owner_steps import save, settings_of
from playwright.sync_api import Page, expect
from shop.shop_steps import PHONE, button, field, fill, heading, link
from shop.test_take_over import APPENDED, DESKTOP, SHOWN, open_without_scripts

Browse = Callable[..., Page]
MAXIMUM = "Your maximum (EUR)"
CONFIRM = "Bid with obligation to pay"


@pytest.fixture(autouse=True)
def auctions_with_a_buyer_fee(node: Node) -> None:
    change_market(node, auctions={"shortest_s": 1, "extension_s": 0},
                  fees=[{"payer": "buyer", "percent_bp": 1000}])


def test_a_seller_learns_that_featured_days_outlast_the_auction(
        browse: Browse, node: Node, market: Market) -> None:
    change_market(node, extras={"on": True, "prices": [{"featured": euros(200)}]})
    seller = market.seller()
    page = browse(seller, **PHONE)
    for days, warnings in (10, 0), (1, 1):
        page.goto(f"/sell/extras?listing={start_auction(seller, duration_s=days * DAY_S)['id']}")
        expect(button(page, "Pay €2.00")).to_be_visible()
        expect(page.get_by_text("Your auction ends sooner")).to_have_count(warnings)
    change_market(node, extras=None)


def test_the_owner_turns_auctions_on_and_sells(browse: Browse, node: Node, market: Market) -> None:
    change_market(node, auctions=None)
    ada = owner(node)
    page = browse(ada, **PHONE)
    page.goto("/sell/new")
    expect(field(page, "Price")).to_be_visible()
    expect(page.get_by_text("Auction")).to_have_count(0)

    page.goto("/owner/auctions")
    page.get_by_label("Sellers can start auctions").check()
    page.get_by_label("Time to pay").select_option(label="4 days")
    save(page)
    assert settings_of(market)["auctions"]["payment_s"] == 4 * DAY_S

    page.goto("/sell/new")
    field(page, "Title").fill("Red dress")
    page.get_by_role("group", name="Suggestions").get_by_role("button", name="Dresses").tap()
    page.get_by_text("Auction", exact=True).tap()
    fill(page, {"Starting price": "30", "Reserve (optional)": "20", "Place": "Kiel"})
    button(page, "Put it up for sale").tap()
    expect(page.get_by_text("Write an amount above the starting price")).to_be_visible()
    field(page, "Reserve (optional)").fill("50")
    button(page, "Put it up for sale").tap()
    expect(page.get_by_role("timer")).to_have_text(re.compile("0 bids · [67] days left"))
    [listing] = wait_until(lambda: ada.api.get_all("/v1/me/listings"), "the listing is listed")
    assert get_auction(ada, listing)["terms"]["reserve"] == euros(5000)

    page.locator(f"main a[href='/sell/{listing['id']}']").tap()
    button(page, "Pause").tap()
    button(page, "Sell for a fixed €30.00").tap()
    expect(button(page, "Sell by auction")).to_be_visible()
    assert ada.get_listing(listing)["auction"] is None


def test_a_bidder_sees_the_fee_and_is_outbid_live(browse: Browse, market: Market) -> None:
    listing, rival = start_auction(market.seller(), duration_s=599), market.person()
    bid(rival, listing, 2000)
    page = browse(market.person(), **PHONE)
    page.clock.set_system_time(time.time() + DAY_S)  # by this device's clock, the auction is over
    page.goto(f"/listings/{listing['id']}")
    bar = page.locator(".buy-bar")
    expect(bar).to_contain_text(re.compile(r"€11\.00\s*1 bid · \d:\d\d left"))
    button(page, "Place a bid").tap()
    for maximum, setback in ("10", "below the lowest bid"), ("20", "an earlier maximum"):
        field(page, MAXIMUM).fill(maximum)
        button(page, CONFIRM).tap()
        expect(page.get_by_role("alert")).to_contain_text(setback)
    field(page, MAXIMUM).fill("40")
    expect(page.get_by_role("dialog")).to_contain_text("You pay at most€44.00")
    assert_accessible(page)
    field(page, MAXIMUM).press("Enter")
    expect(bar).to_contain_text("You lead. Your maximum: €40.00 before fees.€22.55")
    expect(button(page, "Raise your bid")).to_be_focused()

    bid(rival, listing, 7777)
    expect(bar).to_contain_text("You are outbid. Your maximum: €40.00 before fees.€45.10")
    page.get_by_text("Latest bids").tap()
    bidders = page.locator("tbody td:first-child")
    expect(bidders).to_have_text(["Bidder 1", "You", "You", "Bidder 1"])
    expect(page.get_by_text("77.77")).to_have_count(0)


def test_an_item_is_bought_at_once(browse: Browse, market: Market) -> None:
    listing = start_auction(market.seller(), buy_now_price=euros(5000))
    page = browse(market.person())
    page.goto(f"/listings/{listing['id']}")
    button(page, "Buy now for €55.00").click()
    button(page, "Buy now · €55.00").click()
    button(page, "Yours for €55.00: pay now").click()
    button(page, "Pay €55.00").click()
    expect(heading(page, "It is yours")).to_be_visible()


def test_the_seller_offers_an_unsold_item_to_its_bidder(browse: Browse, market: Market) -> None:
    sam, ada = market.seller(), market.person()

    def auction_with_a_bid() -> dict | None:
        """On a busy machine, an auction of a second may end before its bid."""
        started = start_auction(sam, duration_s=1, reserve=euros(9000))
        return started if try_to_bid(ada, started, 3000).status == 200 else None

    listing = wait_until(auction_with_a_bid, "a bid is in time", 60)
    seller, buyer = browse(sam), browse(ada)
    seller.goto(f"/sell/{listing['id']}")
    button(seller, "Offer it to this bidder").click()
    expect(seller.get_by_text("It is reserved until")).to_be_visible()
    buyer.goto("/bids")
    link(buyer, "You need not buy it.").click()
    expect(button(buyer, "Yours for €33.00: pay now")).to_be_visible()


def test_the_server_writes_auctions_as_the_shop_does(browse: Browse, market: Market) -> None:
    sam, visitor = market.seller(), market.visitor()
    photos = [pictures.upload(sam, pictures.encode(pictures.photograph(seed))) for seed in range(3)]
    soon, late, fixed = (sam.sell(title=title, category="music", images=[photo["id"]])
                         for title, photo in zip(("Soon", "Late", "Fixed"), photos, strict=True))
    for listing, hours in (soon, 36), (late, 60):
        terms = {"duration_s": hours * 3600, "buy_now_price": euros(99_000)}
        sam.api.put(auction_path(listing), terms).expect(200)

    def has_auctions() -> list[bool]:
        hits = visitor.get("/v1/search?category=music").expect(200)["hits"]
        return sorted(bool(hit.get("auction")) for hit in hits)

    wait_until(lambda: has_auctions() == [False, True, True], "search has the auctions")
    feed = visitor.get("/feeds/google.xml").body.decode()
    assert fixed["id"] in feed and soon["id"] not in feed

    page = browse(**DESKTOP)
    for path in f"/listings/{soon['id']}", "/categories/music":
        take_over = open_without_scripts(page, path)
        expect(page.get_by_text("0 bids · 1 day left")).to_be_visible()
        assert "priceCurrency" not in page.content()
        from_server = page.evaluate(SHOWN, APPENDED)
        take_over()
        assert page.evaluate(SHOWN, APPENDED) == from_server
    link(page, "Ends soon").click()
    expect(page.locator(".card h2")).to_have_text(["Soon", "Late"])
