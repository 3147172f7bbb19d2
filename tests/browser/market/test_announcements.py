"""The owner announces fees and terms, and a buyer reads the law's words before an order."""

import datetime
from collections.abc import Callable, Iterator

import pytest
from accessibility import assert_accessible
from harness.market import change_market
from harness.node import Node
from harness.sellers import BUSINESS, KINDS_ON, declare
from harness.story import Market
from market.owner_steps import save
from playwright.sync_api import Page, expect
from shop.shop_steps import PHONE, button, field, heading, link

Browse = Callable[..., Page]
WARNING = "at least 15 days before"
ORDER = "Order with obligation to pay"


@pytest.fixture(scope="module")
def node() -> Iterator[Node]:
    with Node() as running:
        change_market(running, duties=KINDS_ON)
        yield running


def test_both_editors_warn_and_announce(market: Market, browse: Browse) -> None:
    owner = market.staff("administrator")
    terms = {"page": "terms", "text": {"en": "Old words"}, "requires_consent": False}
    owner.api.post_with_key("/v1/admin/legal", terms).expect(201)
    page = browse(owner, **PHONE)
    page.goto("/owner/fees")
    field(page, "Percent").fill("12")
    expect(page.get_by_text(WARNING)).to_be_visible()
    button(page, "Announce for this day").click()
    expect(page.get_by_text(WARNING)).to_have_count(0)
    expect(field(page, "Percent")).to_have_value("10")
    save(page)
    page.goto("/sell")
    link(page, "The fees change on").click()
    expect(page.get_by_role("main").get_by_role("listitem")).to_contain_text(["10%", "12%"])

    page.goto("/staff/legal")
    field(page, "English").fill("New words")
    expect(page.get_by_text(WARNING)).to_be_visible()
    day = datetime.datetime.now(datetime.UTC) + datetime.timedelta(days=20)
    page.get_by_label("Later start").fill(f"{day:%Y-%m-%d}")
    expect(page.get_by_text(WARNING)).to_have_count(0)
    button(page, "Publish new version").click()
    expect(page.get_by_text("Version 2 is announced for")).to_be_visible()
    page.goto("/legal/terms")
    expect(page.get_by_text("Old words")).to_be_visible()
    link(page, "Read the version that applies from").click()
    expect(page.get_by_text("New words")).to_be_visible()


def test_the_order_button_has_the_words_of_the_law(market: Market, browse: Browse) -> None:
    sam = market.seller()
    declare(sam, BUSINESS)
    page = browse(market.person(), **PHONE)
    page.goto(f"/listings/{sam.sell()['id']}")
    button(page, "Buy now").click()
    expect(page.get_by_text("To pay: €45.00")).to_be_visible()
    button(page, ORDER).click()
    expect(heading(page, "It is yours")).to_be_visible()

    page.goto(f"/listings/{sam.sell()['id']}")
    button(page, "Buy now").click()
    expect(button(page, ORDER)).to_be_visible()
    page.goto(link(page, "Instructions on withdrawal").get_attribute("href"))
    expect(page.get_by_text("you must inform us (Velo Works")).to_be_visible()
    assert_accessible(page)
