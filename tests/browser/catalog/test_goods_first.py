"""Lists show their goods at once. Filters are in a sheet on a phone, and in a column if it fits."""

from collections.abc import Callable

import pytest
from accessibility import assert_accessible
from harness.market import change_market
from harness.node import Node
from harness.story import Market, Person, euros
from harness.waiting import wait_until
from navigation import wait_until_loaded
from playwright.sync_api import Page, expect
from shop.shop_steps import PHONE, button, field, link, whole_cards_on_screen

Browse = Callable[..., Page]


def wait_for_racers(market: Market, count: int) -> None:
    wait_until(lambda: len(market.visitor().get("/v1/search?q=racer").expect(200)["hits"]) >= count,
               "the search has the listings")


@pytest.fixture(scope="module", autouse=True)
def sam(market: Market) -> Person:
    seller = market.seller()
    for number in range(1, 9):
        seller.sell(title=f"Racer {number} with new tyres and a long title", category="bikes.road",
                    price=euros(1000 * number), location={"place": "Köln"},
                    fields={"brand": "trek" if number <= 3 else "giant"})
    wait_for_racers(market, 8)
    return seller


def test_the_first_screen_has_two_whole_listings(browse: Browse, node: Node) -> None:
    page = browse(**PHONE)
    banner = {"kind": "picture", "title": {"en": "Spring sale"}, "button": {"en": "Bicycles"},
              "link": "/categories/bikes"}
    for path, sections in (("/", [banner, {"kind": "categories"}, {"kind": "newest_listings"}]),
                           ("/", []), ("/?q=racer", []), ("/categories/bikes?to=50", [])):
        change_market(node, front_page=sections)
        page.goto(path)
        wait_until_loaded(page)
        assert whole_cards_on_screen(page) >= 2, (path, sections)


def test_the_sheet_counts_the_results_of_each_choice(browse: Browse) -> None:
    page = browse(**PHONE)
    page.goto("/?q=racer")
    link(page.get_by_role("navigation", name="Categories"), "Road bikes").tap()
    sheet = page.get_by_role("dialog", name="Filters")
    button(page, "Brand").tap()
    sheet.get_by_role("checkbox", name="Trek 3").tap()
    expect(field(sheet, "Price to")).to_have_count(0)
    button(sheet, "Show 3 results").tap()
    expect(sheet).to_have_count(0)
    expect(button(page, "Brand")).to_be_focused()

    button(page, "Filters (1)").tap()
    sheet.get_by_role("radio", name="Cheapest").tap()
    expect(page.locator(".card .sticker")).to_have_text(["€10", "€20", "€30"])
    assert_accessible(page)
    field(sheet, "Price to").fill("20")
    sheet.get_by_role("button", name="results").tap()
    expect(page.locator(".card .sticker")).to_have_text(["€10", "€20"])


def test_back_closes_the_sheet_and_keeps_its_choices(browse: Browse) -> None:
    page = browse(**PHONE)
    page.goto("/?q=racer")
    link(page.get_by_role("navigation", name="Categories"), "Road bikes").tap()
    sheet = page.get_by_role("dialog", name="Filters")
    button(page, "Brand").tap()
    sheet.get_by_role("checkbox", name="Trek 3").tap()
    expect(button(sheet, "Show 3 results")).to_be_visible()
    filtered = page.url
    page.evaluate("history.back()")
    expect(sheet).to_have_count(0)
    wait_until(lambda: page.evaluate("location.href") == filtered, "the address is restored")
    expect(page.locator(".found")).to_have_text("3 results")
    page.go_back()
    expect(page).to_have_url("/?q=racer")


def test_a_wide_screen_has_the_filters_beside_the_results(browse: Browse) -> None:
    page = browse()
    page.goto("/?to=20")
    filters = page.get_by_role("region", name="Filters")
    column, card = filters.bounding_box(), page.locator("li.card").first.bounding_box()
    assert column["x"] + column["width"] < card["x"]
    button(filters, "Clear filters").click()
    expect(link(page, "Racer 8")).to_be_visible()
    expect(button(filters, "Clear filters")).to_be_focused()


def test_back_returns_to_the_same_place_although_the_list_has_changed(
        browse: Browse, market: Market, sam: Person) -> None:
    page, searches = browse(**PHONE), []
    page.clock.install()
    page.goto("/categories/bikes")
    wait_until_loaded(page)
    card = link(page.locator(".results"), "Racer 3")
    card.evaluate("card => card.scrollIntoView({block: 'center'})")
    place = card.bounding_box()
    card.tap()
    expect(page.get_by_role("heading", level=1)).to_contain_text("Racer 3")
    sam.sell(title="Late racer", category="bikes.road")
    wait_for_racers(market, 9)
    page.clock.fast_forward("02:00")
    page.on("request", lambda request: "/v1/search" in request.url and searches.append(request.url))
    page.go_back()
    wait_until(lambda: card.bounding_box() == place, "the card is in its place")
    page.evaluate("fetch('/v1/market').then(() => {})")  # earlier requests are reported by now
    assert searches == []
