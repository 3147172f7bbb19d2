"""The link that a new node prints, and the first steps behind it."""

import pytest
from accessibility import assert_accessible
from harness.market import setup_link
from harness.node import Node
from harness.story import PASSWORD, Market
from market.owner_steps import LOGO, add_app_in_setup, settings_of
from playwright.sync_api import expect
from shop.test_shop import button, field, fill, heading, link


@pytest.fixture
def node():
    """Each test needs a market that has no owner."""
    with Node() as running:
        yield running


@pytest.fixture
def market(node):
    return Market(node.http, node.admin)


def test_a_wrong_or_used_link_says_so(node, market, browse):
    page = browse()
    page.goto("/setup")
    expect(heading(page, "This page needs the owner’s link")).to_be_visible()
    page.goto(setup_link(node)[:-5])
    expect(heading(page, "This link is not the right one")).to_be_visible()
    assert_accessible(page)

    first = browse(market.person())
    first.goto(setup_link(node))
    expect(heading(first, "Protect your account")).to_be_visible()

    second = market.person()
    for late in page, browse(second):
        late.goto(setup_link(node))
        expect(heading(late, "This link has been used")).to_be_visible()
    assert second.me()["roles"] == []


def test_the_steps_outlast_a_sign_in_and_reloads(node, market, browse):
    person = market.person()
    page = browse()
    page.goto(setup_link(node))
    expect(heading(page, "Let’s open your market")).to_be_visible()
    assert "#" not in page.url
    page.reload()
    assert_accessible(page)
    page.get_by_role("main").get_by_role("link", name="Sign in").click()
    expect(heading(page, "Sign in")).to_be_visible()
    fill(page, {"Email": person.email, "Password": PASSWORD})
    button(page, "Sign in").click()
    add_app_in_setup(page)

    button(page, "Continue").click()
    expect(field(page, "Name")).to_have_accessible_description("Fill this in.")
    field(page, "Name").fill("Kamera Ichiba")
    page.get_by_label("Logo", exact=True).set_input_files(LOGO)
    expect(button(page, "Remove: Logo")).to_be_visible()
    button(page, "Violet").click()
    assert_accessible(page)
    button(page, "Continue").click()
    page.get_by_role("radio", name="Cameras").click()
    page.reload()
    expect(page.get_by_role("radio", name="Cameras")).to_be_checked()
    assert_accessible(page)
    button(page, "Continue").click()
    page.get_by_label("Country", exact=True).select_option(label="Japan")
    assert_accessible(page)
    button(page, "Continue").click()

    field(page, "Percent of the price").fill("1o")
    button(page, "Open my market").click()
    expect(page.get_by_text("Write a number from 0 to 100.")).to_be_visible()
    assert_accessible(page)
    page.get_by_role("radio", name="Classified ads only").click()
    page.reload()
    button(page, "Open my market").click()

    payments = page.get_by_role("listitem").filter(has_text="Payments")
    expect(payments).to_contain_text("Not needed")
    saved = settings_of(market)
    assert {"name": "Kamera Ichiba", "colour": "#6d28d9", "currency": "JPY", "fees": [],
            "time_zone": "Asia/Tokyo"}.items() <= saved.items()
    assert saved["logo"]
    in_force = market.visitor().get("/v1/market/storefront").expect(200)["safeguards"]
    assert in_force["on"] and in_force["staff_second_factor"]
    assert {one["way_to_sell"] for one in saved["categories"]} == {"contact"}
    page.goto("/setup")
    expect(heading(page, "Kamera Ichiba is set up")).to_be_visible()
    expect(link(page, "Go to your market")).to_be_visible()
