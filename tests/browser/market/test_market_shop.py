"""The shop follows the settings of its market: look, fields, fees and classified ads."""

import json
import re

import pytest
from accessibility import assert_accessible
from conftest import ROOT
from harness.market import change_market, owner
from harness.node import Node
from harness.story import Market, euros
from harness.waiting import wait_until
from playwright.sync_api import expect

MARKUP = "<img src=x onerror=alert(1)>"
FEES = [{"payer": "seller", "percent_bp": 1000},
        {"payer": "buyer", "percent_bp": 500, "fixed": 70, "currency": "EUR"}]
# The shop's first timer of five seconds loads further texts and pages.
HOLD_BACKGROUND_LOADING = """const setTimer = setTimeout;
window.setTimeout = (run, ms, ...rest) => ms === 5000 && !window.loadInBackground
  ? void (window.loadInBackground = run) : setTimer(run, ms, ...rest);"""


@pytest.fixture
def node():
    """Each test changes the settings, so each has a market of its own."""
    with Node() as running:
        yield running


@pytest.fixture
def market(node):
    return Market(node.http, node.admin)


def preset(name):
    path = ROOT / "config" / "presets" / f"{name}.json"
    return json.loads(path.read_text(encoding="utf-8"))["data"]


def find(items, wanted):
    return next(one for one in items if one["id"] == wanted)


def choose(page, label, option):
    page.get_by_role("button", name=label).click()
    page.get_by_role("option", name=option, exact=True).click()


def type_brand(page, text):
    """A late change of focus or a late scroll event would close the suggestions."""
    expect(page.get_by_role("button", name="Category")).to_be_focused()
    page.get_by_role("combobox", name="Brand").click()
    page.evaluate("new Promise(requestAnimationFrame)")
    page.keyboard.type(text)


def fact(page, name):
    """Returns the value beside a term of a definition list."""
    return page.locator(f"dt:text-is('{name}') + dd")


def cards(page):
    return page.locator(".card h2")


def test_an_empty_market_invites_sellers_and_leads_its_owner_to_the_settings(browse, node):
    visitor = browse()
    visitor.goto("/")
    expect(visitor.get_by_role("link", name="List the first thing")).to_be_visible()
    expect(visitor.get_by_role("link", name="Set up your market")).to_have_count(0)
    assert_accessible(visitor)
    page = browse(owner(node))
    page.goto("/")
    expect(page.get_by_role("link", name="Set up your market")).to_have_attribute("href", "/owner")


def test_the_front_page_and_own_pages_show_the_owners_texts_as_text(browse, node, market):
    name = f"Vélo & Co {MARKUP}"
    sam = market.seller()
    chosen = sam.sell(title="Chosen racer")
    paused = sam.change_status(sam.sell(title="Paused racer"), "pause")
    change_market(
        node, name=name, slogan={"en": "Ride on", "fr": "En selle"}, colour="#8e1245",
        categories=preset("bicycles"),
        pages=[{"id": "about", "title": {"en": "About us"}, "text": {"en": f"# We\n{MARKUP}"}}],
        footer_links=[{"title": {"en": "Blog"}, "link": "https://blog.example/"}],
        front_page=[
            {"kind": "picture", "title": {"en": MARKUP}, "button": {"en": "Our story"},
             "link": "/pages/about"},
            {"kind": "categories", "categories": ["bikes.road"]},
            {"kind": "chosen_listings", "listings": [paused["id"], chosen["id"]]},
            {"kind": "newest_listings"}])
    page = browse()
    loaded = []
    page.on("response", lambda response: loaded.append(response))
    page.goto("/")
    expect(page).to_have_title(name)
    expect(page.get_by_role("heading", level=1)).to_have_text("Ride on")
    expect(page.locator(".front-section > h2")).to_have_text(
        [MARKUP, "Categories", "Our picks", "Just in"])
    expect(cards(page)).to_have_text(["Chosen racer", "Chosen racer"])
    expect(page.get_by_role("link", name="Our story")).to_have_css(
        "background-color", "rgb(142, 18, 69)")
    expect(page.get_by_role("contentinfo").get_by_role("link")).to_have_text(
        ["About us", "Blog", "How results are ranked"])
    assert_accessible(page)
    assert [one.url for one in list(loaded) if b"Resale Hub" in one.body()] == []
    assert [one.url for one in loaded if "/v1/market/storefront" in one.url] == []

    page.get_by_role("link", name="Our story").click()
    expect(page).to_have_title(f"About us · {name}")
    expect(page.get_by_role("main").get_by_role("paragraph")).to_have_text(MARKUP)
    assert_accessible(page)

    page.get_by_role("link", name=name).click()
    page.get_by_role("link", name="Show everything").click()
    expect(page.get_by_role("button", name="Filters")).to_be_visible()
    page.get_by_role("button", name="Choose a language").click()
    page.get_by_role("button", name="Français").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("En selle")
    expect(page.get_by_role("link", name="Vélos", exact=True)).to_be_visible()


def test_a_seller_fills_in_fields_and_sees_what_is_left_after_fees(browse, node, market):
    change_market(node, categories=preset("bicycles"), fees=FEES)
    page = browse(market.seller())
    page.goto("/sell/new")
    page.get_by_role("textbox", name="Title").fill("Red racer")
    choose(page, "Category", "Road bikes")
    type_brand(page, "tre")
    page.get_by_role("option", name="Trek").click()
    choose(page, "Lights", "No")
    height = page.get_by_role("textbox", name="Frame height (cm)")
    height.fill("540")
    page.get_by_role("textbox", name="Price").fill("200")
    expect(page.get_by_text("You get €180.00.")).to_be_visible()
    expect(page.get_by_text("Buyers pay €210.70")).to_be_visible()
    page.get_by_role("button", name="Put it up for sale").click()
    expect(height).to_have_accessible_description(re.compile(r"at most 80\scm"))
    assert_accessible(page)
    height.fill("54,5")
    height.blur()
    page.get_by_role("button", name="Put it up for sale").click()

    expect(fact(page, "Frame height")).to_have_text("54.5 cm")
    expect(fact(page, "Lights")).to_have_text("No")
    page.get_by_role("link", name="Bicycles").click()
    expect(page.locator(".card-values")).to_have_text("54.5 cm · Trek")


def test_a_field_that_became_required_appears_in_an_open_form(browse, node, market):
    categories = preset("bicycles")
    change_market(node, categories=categories)
    page = browse(market.seller())
    page.add_init_script(HOLD_BACKGROUND_LOADING)
    page.goto("/sell/new")
    page.get_by_role("textbox", name="Title").fill("Red racer")
    choose(page, "Category", "Road bikes")
    page.get_by_role("textbox", name="Price").fill("200")
    find(categories, "bikes")["fields"].append(
        {"id": "serial", "names": {"en": "Frame number"}, "kind": "text", "required": True})
    change_market(node, categories=categories)
    page.get_by_role("button", name="Put it up for sale").click()
    serial = page.get_by_role("textbox", name="Frame number")
    expect(serial).to_have_attribute("aria-invalid", "true")
    serial.fill("WTU 123")
    serial.blur()
    page.evaluate("loadInBackground()")  # new texts must not bring the error back
    page.get_by_role("button", name="Put it up for sale").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Red racer")


def test_an_edit_keeps_a_retired_category_option_and_field(browse, node, market):
    categories = preset("bicycles")
    change_market(node, categories=categories)
    sam = market.seller()
    fields = {"brand": "peugeot", "frame-height": 56}
    listing = sam.sell(category="bikes.road", fields=fields)
    bikes = find(categories, "bikes")
    find(bikes["children"], "bikes.road")["retired"] = True
    find(bikes["fields"], "frame-height")["retired"] = True
    find(find(bikes["fields"], "brand")["options"], "peugeot")["retired"] = True
    change_market(node, categories=categories)

    page = browse(sam)
    page.goto(f"/sell/{listing['id']}")
    page.get_by_role("textbox", name="Title").fill("Old racer")
    page.get_by_role("button", name="Save", exact=True).click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Old racer")
    saved = sam.get_listing(listing)
    assert (saved["category"], saved["fields"]) == ("bikes.road", fields)

    page.goto("/?category=bikes")
    expect(page.locator(".card-values")).to_have_text("56 cm · Peugeot")
    expect(page.get_by_role("link", name="Road bikes")).to_have_count(0)
    page.goto("/sell/new")
    choose(page, "Category", "City bikes")
    expect(page.get_by_text("Frame height")).to_have_count(0)
    type_brand(page, "e")
    expect(page.get_by_role("option", name="Trek")).to_be_visible()
    expect(page.get_by_role("option", name="Peugeot")).to_have_count(0)


def test_a_buyer_filters_by_fields_and_saves_the_search(browse, node, market):
    change_market(node, categories=preset("bicycles"))
    sam = market.seller()
    for brand, height in ("trek", 52), ("trek", 54), ("giant", 56), ("giant", 58):
        sam.sell(title=f"{brand} {height}", category="bikes.road",
                 fields={"brand": brand, "frame-height": height})
    page = browse(market.person())
    page.goto("/")
    page.get_by_role("link", name="Bicycles").click()
    expect(page.get_by_role("checkbox", name="Trek 2")).to_be_attached()
    heights = page.get_by_role("group", name="Frame height (cm)")
    heights.get_by_role("textbox", name="From").fill("54")
    heights.get_by_role("textbox", name="To").fill("56")
    heights.get_by_role("textbox", name="To").press("Enter")
    expect(cards(page)).to_have_text(["giant 56", "trek 54"])
    page.get_by_role("checkbox", name="Trek 1").click()
    expect(cards(page)).to_have_text(["trek 54"])
    expect(page.get_by_role("checkbox", name="Giant 1")).to_be_attached()
    assert_accessible(page)

    page.get_by_role("button", name="Save this search").click()
    page.get_by_role("link", name="Searches").click()
    page.get_by_role("link", name=re.compile(r"Frame height: 54–56\scm · Brand: Trek")).click()
    page.reload()
    expect(cards(page)).to_have_text(["trek 54"])
    page.get_by_role("link", name="Remove the filter Frame height").click()
    expect(cards(page)).to_have_text(["trek 54", "trek 52"])
    page.get_by_role("link", name="All", exact=True).click()
    page.get_by_role("link", name="Parts and accessories").click()
    expect(page).to_have_url("/categories/parts")


def test_a_field_of_all_categories_filters_the_whole_market(browse, node, market):
    change_market(node, categories=preset("clothes"))
    sam = market.seller()
    sam.sell(title="Striped bag", category="bags", fields={"colour": ["red", "white"]})
    sam.sell(title="Blue shirt", category="men.tops", fields={"colour": ["blue"], "size": "m"})
    page = browse()
    page.goto("/")
    page.get_by_role("button", name="Filters").click()
    page.get_by_role("checkbox", name="White 1").click()
    expect(cards(page)).to_have_text(["Striped bag"])


def test_a_buyer_filters_by_a_brand_that_a_seller_has_typed(browse, market):
    sam = market.seller()
    for brand in "Dr. Martens", "nike":
        sam.sell(title=f"Boots by {brand}", category="clothing.shoes.boots",
                 fields={"brand": brand, "size": "eu-39"})
    wait_until(lambda: sam.api.get("/v1/search").json["total"] == 2, "both are indexed")
    page = browse()
    page.goto("/categories/clothing.shoes.boots")
    page.get_by_role("checkbox", name="Dr Martens 1").click()
    expect(cards(page)).to_have_text(["Boots by Dr. Martens"])
    expect(page.get_by_role("checkbox", name="EU 39 1")).to_have_count(1)


def test_the_price_on_the_card_is_the_one_on_the_receipt(browse, node, market):
    change_market(node, name="Vélo", fees=FEES)
    sam, ada = market.seller(), market.person()
    sam.sell(price=euros(20000))
    page = browse(ada)
    page.goto("/")
    page.get_by_role("link", name="€210.70").click()
    expect(page.get_by_text("price of €200.00 plus a buyer fee of €10.70")).to_be_visible()
    page.get_by_role("button", name="Add to cart").click()
    page.get_by_role("link", name="Go to cart").click()
    expect(page.locator(".line-total")).to_have_text("€210.70")
    expect(page.get_by_text("The buyer fee goes to Vélo.")).to_be_visible()

    order = ada.pay(ada.check_out_cart(ada.cart()))["order_ids"][0]
    page.goto(f"/orders/{order}/receipt")
    expect(page.get_by_role("cell", name="1 × €210.70")).to_be_visible()
    expect(fact(page, "of which buyer fee")).to_have_text("€10.70")
    expect(fact(page, "Total")).to_have_text("€210.70")
    assert_accessible(page)
    seller = browse(sam)
    seller.goto(f"/orders/{order}")
    expect(seller.locator(".line-total")).to_have_text("€200.00")
    seller.goto(f"/orders/{order}/receipt")
    expect(fact(seller, "Buyer fee")).to_have_text("€10.70")


def test_a_buyer_must_accept_a_fee_that_is_newer_than_the_page_or_the_cart(browse, node, market):
    listing = market.seller().sell(price=euros(20000))
    ada = market.person()
    ada.add_to_cart(ada.cart(), listing)
    page = browse(ada)
    page.route_web_socket("**/*", lambda socket: None)  # no live message reloads the listing
    with page.expect_response(f"**/v1/listings/{listing['id']}"):  # loaded again, as Ada
        page.goto(f"/listings/{listing['id']}")
    expect(page.locator(".sticker.large")).to_have_text("€200")
    change_market(node, fees=FEES)
    page.get_by_role("button", name="Buy now").click()
    expect(page.get_by_role("alert")).to_contain_text("The price has just changed")
    expect(page.locator(".sticker.large")).to_have_text("€210.70")

    page.goto("/cart")
    expect(page.get_by_role("alert")).to_contain_text("from €200.00 to €210.70")
    page.get_by_role("alert").get_by_role("button").click()
    expect(page.get_by_role("alert")).to_have_count(0)
    expect(fact(page, "Total")).to_have_text("€210.70")


def test_both_sides_of_an_offer_see_it_after_fees(browse, node, market):
    change_market(node, fees=FEES)
    sam = market.seller()
    listing = sam.sell(price=euros(20000))
    buyer = browse(market.person())
    buyer.goto(f"/listings/{listing['id']}")
    buyer.get_by_role("button", name="Make an offer").click()
    buyer.get_by_role("textbox", name="Your offer").fill("160")
    expect(buyer.get_by_text("You pay €168.70")).to_be_visible()
    buyer.get_by_role("textbox", name="Your offer").press("Enter")
    expect(buyer.locator(".offer")).to_contain_text("You pay €168.70")
    seller = browse(sam)
    seller.goto("/offers")
    expect(seller.locator(".offer")).to_contain_text("You get €144.00.")


def test_an_ad_is_answered_marked_and_renewed_in_a_market_without_checkout(browse, node, market):
    change_market(node, categories=[{"id": "flats", "names": {"en": "Flats"},
                                     "way_to_sell": "contact"}])
    seller = browse(market.seller())
    seller.goto("/sell/new")
    seller.get_by_role("textbox", name="Title").fill("Attic room")
    choose(seller, "Category", "Flats")
    seller.get_by_role("textbox", name="Price").fill("400")
    expect(seller.get_by_text("It runs for 60 days")).to_be_visible()
    expect(seller.get_by_role("group", name="Delivery")).to_have_count(0)
    seller.get_by_role("button", name="Put it up for sale").click()
    seller.get_by_role("link", name="Manage your listing").click()
    expect(seller.get_by_text("Your ad is shown until")).to_be_visible()
    with seller.expect_response("**/renew") as renewal:
        seller.get_by_role("button", name="Renew the ad").click()
    assert renewal.value.ok
    seller.get_by_role("button", name="Reserved").click()
    expect(seller.get_by_role("button", name="Reserved", pressed=True)).to_be_visible()
    assert_accessible(seller)

    buyer = browse(market.person())
    buyer.goto("/")
    buyer.get_by_role("link", name=re.compile("Reserved.*Attic room")).click()
    contact = buyer.get_by_role("button", name="Contact the seller")
    expect(contact).to_be_visible()
    expect(buyer.get_by_role("button", name=re.compile("Buy|cart|offer"))).to_have_count(0)
    expect(buyer.get_by_role("link", name=re.compile("Cart|Orders"))).to_have_count(0)
    assert_accessible(buyer)
    seller.get_by_role("button", name="Sold").click()
    expect(buyer.locator(".availability")).to_have_text("Sold")
    contact.click()
    expect(buyer).to_have_url(re.compile("/messages/."))
