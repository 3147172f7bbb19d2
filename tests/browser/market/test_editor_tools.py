"""The owner sets a word mark, formats texts, rearranges categories and takes changes back."""

from collections.abc import Callable, Iterator

import pytest
from accessibility import assert_accessible
from harness.market import change_market, owner
from harness.node import Node
from harness.story import Market
from harness.waiting import wait_until
from market.owner_steps import LOGO, open_tab, save, settings_of
from market.test_market_editors import add, choose, find
from playwright.sync_api import Page, expect
from shop.test_shop import button, field, fill, link

Browse = Callable[..., Page]


@pytest.fixture
def node() -> Iterator[Node]:
    with Node() as running:
        yield running


@pytest.fixture
def market(node: Node) -> Market:
    return Market(node.http, node.admin)


@pytest.fixture
def page(browse: Browse, node: Node) -> Page:
    return browse(owner(node))


def word_mark(colour: str) -> dict[str, str | bytes]:
    drawing = f"""<svg xmlns="http://www.w3.org/2000/svg" width="640" height="140">
        <text y="105" font-size="96" fill="{colour}">Zwergenkiste</text></svg>"""
    return LOGO | {"buffer": drawing.encode()}


def test_a_word_mark_stands_alone_in_both_schemes(
    browse: Browse, market: Market, page: Page
) -> None:
    page.goto("/owner/look")
    page.get_by_label("Logo", exact=True).set_input_files(word_mark("black"))
    expect(page.get_by_label("Show the name beside the logo")).not_to_be_checked()
    for scheme, backing in ("dark", "rgb(255, 255, 255)"), ("light", "rgba(0, 0, 0, 0)"):
        logo = page.locator(f"main [data-scheme={scheme}] .brand img")
        expect(logo).to_have_css("background-color", backing)
    page.get_by_label("Logo for dark pages").set_input_files(word_mark("white"))
    field(page, "Accent colour").fill("#4c1d95")
    expect(page.locator(".preview-window .dark-logo:visible")).to_have_count(1)
    save(page)
    expect(page.locator(".sticker").first).to_have_css("background-color", "rgb(76, 29, 149)")
    expect(page.locator(".sticker").first).to_have_css("color", "rgb(255, 255, 255)")

    served = browse(java_script_enabled=False)
    served.goto("/")
    for shown in page, served:
        brand = link(shown.get_by_role("banner"), "Resale Hub")
        assert brand.get_by_text("Resale Hub").bounding_box()["width"] == 1
        for scheme, member in ("dark", "dark_logo"), ("light", "logo"):
            shown.emulate_media(color_scheme=scheme)
            path = f"/v1/market/pictures/{settings_of(market)[member]}"
            expect(brand.locator("img:visible")).to_have_attribute("src", path)


def test_texts_are_formatted_and_scripts_stay_text(node: Node, page: Page) -> None:
    hostile = "<script>alert(1)</script> <style>p{color:red}</style> [a](javascript:alert(1))"
    source = f"**Two parents**\n\n- hello@example.org\n- {hostile}"
    change_market(node, pages=[{"id": "about", "title": {"en": "About"}, "text": {"en": source}}])
    page.goto("/owner/pages")
    text = page.locator(".legal-text")
    expect(text).to_contain_text("**Two parents**")
    page.get_by_label("Allow lists").check()
    with page.expect_file_chooser() as chooser:
        button(page, "Insert a picture").click()
    chooser.value.set_files(LOGO)
    expect(text.locator("img")).to_be_visible()
    save(page)

    button(page, "Add a link").click()
    for path, is_wrong in ("/search", "true"), ("/?all", "false"), ("/pages/gone", "true"):
        page.get_by_label("Link", exact=True).fill(path)
        expect(page.get_by_label("Link", exact=True)).to_have_attribute("aria-invalid", is_wrong)
    button(page, "Remove: New link").click()

    link(page.get_by_role("contentinfo"), "About").click()
    expect(text.get_by_role("img", name="logo")).to_be_visible()
    expect(text.locator("strong")).to_have_text("Two parents")
    expect(text.locator("li")).to_have_text(["hello@example.org", hostile])
    expect(text.locator("a, script, style")).to_have_attribute("href", "mailto:hello@example.org")

    page.goto("/staff/legal?page=privacy")
    button(page, "Start from an outline").first.click()
    expect(page.get_by_text("no legal advice")).to_be_visible()
    page.get_by_role("button", name="Publish").click()
    expect(page.get_by_text("Fill in or delete [[Your business")).to_be_visible()
    fill(page, {"English": field(page, "English").input_value().replace("[[", "")})
    page.get_by_role("button", name="Publish").click()
    link(page.get_by_role("contentinfo"), "Privacy notice").click()
    expect(text.get_by_role("link", name="Account")).to_be_visible()


def test_categories_are_rearranged_with_their_listings(
    node: Node, market: Market, page: Page
) -> None:
    sam, admin = market.seller(), owner(node)
    bike = sam.sell(category="bikes.city", fields={"brand": "trek"})
    wait_until(lambda: admin.api.get("/v1/admin/category-counts").json["counts"], "it is counted")
    page.goto("/owner/categories?category=bikes")
    button(page, "Remove: Road bikes").click()
    expect(button(page, "Remove: City bikes")).to_have_count(0)
    save(page)

    dialog = page.get_by_role("dialog")
    link(page, "City bikes").click()
    button(page, "Move").click()
    expect(dialog).to_contain_text("It has 1 listing.")
    button(dialog, "Move").click()
    page.wait_for_url("**/categories?category=city")
    assert sam.get_listing(bike)["category"] == "city"

    button(page, "Merge").click()
    choose(dialog, "Move its listings to", "Other")
    assert_accessible(page)
    button(dialog, "Merge").click()
    page.wait_for_url("**/categories?category=other")
    assert {"category": "other", "fields": {"brand": "trek"}}.items() <= sam.get_listing(
        bike
    ).items()

    add(page, "New field", "Age")
    add(page, "New values", "12 years, 2 years")
    open_tab(page, "Categories")
    link(page, "Garden").click()
    choose(page, "A field of another category", "Age (Other)")
    button(page, "Use it here").click()
    link(page.get_by_role("region", name="Fields"), "Age").click()
    add(page, "New values", "6 years")
    button(page, "Sort by name").click()
    save(page)
    for category in "garden", "other":
        age = find(find(settings_of(market)["categories"], category)["fields"], "age")
        assert [one["id"] for one in age["options"]] == ["2-years", "6-years", "12-years"]


def test_going_back_lists_what_it_undoes(node: Node, market: Market, page: Page) -> None:
    categories = change_market(node, name="Attic")["categories"]
    change_market(node, name="Loft")
    boats = {"id": "boats", "names": {"en": "Boats"}}
    change_market(node, categories=[*categories, boats], duties={"notices": {"on": True}})
    page.goto("/owner/history")
    dialog = page.get_by_role("dialog")
    button(page, "Undo the change of version 2").click()
    expect(dialog.get_by_role("listitem")).to_have_text(["Name Loft Attic"])
    button(dialog, "Undo").click()
    expect(page.get_by_text("Olivia changed: Name")).to_be_visible()

    button(page, "Restore version 1").click()
    expect(dialog).to_contain_text("This turns off legal duties: Notices and reasons.")
    expect(dialog).to_contain_text("Categories › Boats › Retired No Yes")
    assert_accessible(page)
    button(dialog, "Restore").click()
    expect(page.get_by_text("Olivia went back to version 1")).to_be_visible()
    assert find(settings_of(market)["categories"], "boats")["retired"]
