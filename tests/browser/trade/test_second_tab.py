"""A second tab leads to the payment that is open, instead of paying again."""

import re
from collections.abc import Callable

from harness.story import CARD_WITH_SECOND_STEP, Market
from playwright.sync_api import Page, expect


def test_a_second_checkout_opens_the_one_that_is_being_paid(browse: Callable[..., Page],
                                                            market: Market) -> None:
    listing, ada = market.seller("Sam").sell(quantity=5), market.person("Ada")
    first, second = ada.check_out(listing), ada.check_out(listing)
    ada.try_to_pay(first, CARD_WITH_SECOND_STEP).expect(402)
    page = browse(ada)
    page.goto(f"/checkouts/{second['id']}")
    page.get_by_role("button", name=re.compile(r"€45\.00")).click()
    expect(page.get_by_text("You are already paying for this item")).to_be_visible()
    expect(page).to_have_url(re.compile(f"/checkouts/{first['id']}$"))
    assert ada.orders() == []
