"""The page on which the owner ends the trial."""

from collections.abc import Callable

from accessibility import assert_accessible
from harness.story import Market
from market.owner_steps import open_tab, save, settings_of
from market.test_market_editors import add
from playwright.sync_api import Page, expect
from shop.test_shop import button, heading, link


def test_the_owner_ends_the_trial(market: Market, browse: Callable[..., Page]) -> None:
    market.person().buy(market.seller().sell())
    owner = market.staff("administrator")
    page = browse(owner)
    page.goto("/owner/go-live")
    expect(page.get_by_text("1 order", exact=True)).to_be_visible()
    expect(page.get_by_role("region", name="still open")).to_contain_text("Backups")
    expect(link(page, "Connect Stripe with keys of this mode first.")).to_be_visible()
    expect(button(page, "End the trial")).to_have_count(0)
    expect(page.get_by_role("main").get_by_role("alert")).to_have_count(0)

    page.get_by_role("radio", name="No payments").check()
    assert_accessible(page)
    page.get_by_label("I understand").check()
    refusal = {"code": "invalid_transition", "detail": "The key has expired."}
    page.route("**/trial/end", lambda route: route.fulfill(status=409, json=refusal), times=1)
    button(page, "End the trial").click()
    expect(page.get_by_role("main").get_by_role("alert")).to_contain_text(refusal["detail"])
    button(page, "End the trial").click()
    expect(heading(page, "Your market is live")).to_be_visible(timeout=30_000)
    expect(page.get_by_text("The market takes no payments.")).to_be_visible()

    open_tab(page, "Checklist")
    expect(heading(page, "Still to do")).to_be_visible()
    link(page, "Services").click()
    expect(page.locator("#stripe")).to_contain_text("and then turn payments on")
    page.goto("/owner/categories")
    add(page, "New category", "Boats")
    add(page, "New category", "boats")
    expect(page.get_by_text("This name is in the list already.")).to_be_visible()
    save(page)
    categories = settings_of(market)["categories"]
    assert (categories[-1]["id"], categories[-1]["way_to_sell"]) == ("boats", "contact")
