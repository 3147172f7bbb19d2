"""An owner invites staff, who correct a listing. Their pages fit the market's kind and zone."""

import datetime
import zoneinfo
from collections.abc import Callable
from urllib.parse import urlsplit

from harness.market import change_market
from harness.node import Node
from harness.story import PASSWORD, Market
from market.owner_steps import add_app_in_setup
from playwright.sync_api import Page, expect
from shop.shop_steps import PHONE, button, field, heading, link

Browse = Callable[..., Page]


def test_an_invited_moderator_looks_and_corrects(market: Market, browse: Browse) -> None:
    owner, seller = market.staff("administrator"), market.seller()
    listing = seller.sell(title="Racr")
    page = browse(owner)
    page.goto("/staff/people")
    button(page, "Invite staff").click()
    page.locator("[name=email]").fill("mo@example.com")
    button(page, "Create the link").click()
    url = urlsplit(field(page, "Link for mo@example.com").input_value())

    mo = browse(**PHONE)
    mo.goto(f"{url.path}#{url.fragment}")
    expect(mo.locator("[name=email]")).to_have_value("mo@example.com")
    for name, text in ("display_name", "Mo"), ("password", PASSWORD):
        mo.locator(f"[name={name}]").fill(text)
    mo.keyboard.press("Enter")
    report = {"target_id": seller.sell(title="Odd lamp")["id"], "reason": "spam"}
    owner.api.post("/v1/reports", report).expect(204)
    button(mo, "Accept the invitation").click()
    add_app_in_setup(mo)
    link(mo, "Odd lamp").click()
    expect(mo.get_by_role("article")).to_contain_text("Odd lamp")

    mo.goto(f"/staff/moderate/{listing['id']}")
    field(mo, "Title").fill("Racer")
    mo.get_by_role("button", name="Category").click()
    mo.get_by_role("option", name="Road bikes").click()
    button(mo, "Save").click()
    expect(link(mo, "Racer")).to_be_visible()
    assert seller.get_listing(listing)["category"] == "bikes.road"
    assert [one["lease"] for one in owner.api.get_all("/v1/admin/cases")] == [None]

    page.goto(f"/staff/people/{seller.id}")
    button(page, "Act as Sam").click()
    expect(page.get_by_text("You are acting as Sam")).to_be_visible()
    page.goto(f"/sell/{listing['id']}")
    expect(page.locator("[name=title]")).to_be_disabled()
    expect(button(page, "Save")).to_have_count(0)


def test_a_market_of_ads_in_tokyo(node: Node, market: Market, browse: Browse) -> None:
    bikes = {"id": "bikes", "names": {"en": "Bikes"}, "way_to_sell": "contact"}
    change_market(node, categories=[bikes], time_zone="Asia/Tokyo")
    owner = market.staff("administrator", "Yuki")
    page = browse(owner)
    page.goto("/staff/overview")
    expect(heading(page, "New people")).to_be_visible()
    expect(heading(page, "Sales")).to_have_count(0)
    expect(link(page, "Payouts")).to_have_count(0)
    page.locator(".staff-nav").get_by_role("link", name="People").click()
    joined = datetime.datetime.fromisoformat(owner.me()["created_at"])
    local = joined.astimezone(zoneinfo.ZoneInfo("Asia/Tokyo"))
    expect(page.get_by_role("row", name="Yuki")).to_contain_text(f"{local:%Y, %H:%M}")
