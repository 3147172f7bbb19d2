"""Listing a thing, the bar, sharing and installing, on a phone."""

from harness.market import change_market
from harness.story import euros
from playwright.sync_api import expect
from shop.shop_steps import PHONE, button, field, heading, link, photo, stored_photos

TAPS_MAX = 15
NOTE = "(picture) => getComputedStyle(picture, '::after').content"


def test_a_listing_with_three_photos_takes_few_taps(browse, market, figure):
    sam, ada = market.seller(), market.person()
    for price in range(100, 200, 10):
        ada.buy(sam.sell(category="bikes.road", price=euros(100 * price)))
    person = market.person()
    page, taps = browse(person, **PHONE), []

    def tap(target, text=None):
        taps.append(target)
        target.tap()
        if text:
            page.keyboard.insert_text(text)

    page.goto("/")
    tap(page.get_by_role("navigation", name="Main").get_by_role("link", name="Sell"))
    expect(heading(page, "Your listings")).to_be_visible()
    expect(link(page, "Integration")).to_have_count(0)
    tap(link(page, "Sell something"))
    expect(page.get_by_text("There is no photo yet")).to_be_visible()
    with page.expect_file_chooser() as chooser:
        tap(page.locator(".file-button"))
    chooser.value.set_files([photo(seed) for seed in range(3)])
    taps += ["photo", "photo", "photo", "done"]  # in the phone's own picker
    expect(stored_photos(page)).to_have_count(3)
    expect(page.get_by_text("There is no photo yet")).to_have_count(0)
    tap(field(page, "Title"), "Light racer")
    tap(page.get_by_role("button", name="Category"))
    page.get_by_role("searchbox", name="Search the categories").fill("bicycle ROAD")
    expect(page.get_by_role("option")).to_have_text(["Road bikes Bicycles"])
    tap(page.get_by_role("option"))
    expect(page.get_by_text("Such things sold for €120 to €170")).to_be_visible()
    tap(button(page, "Ask €150"))
    tap(field(page, "Description"), "Ridden for one summer.")
    tap(button(page, "Put it up for sale"))
    expect(page.get_by_text("It is for sale now")).to_be_visible()

    figure(f"a listing with three photos takes {len(taps)} taps")
    assert len(taps) <= TAPS_MAX
    [made] = person.api.get_all("/v1/me/listings")
    assert (len(made["images"]), made["price"]) == (3, euros(15_000))


def test_a_listing_is_shared_and_the_bar_leads_to_the_search_and_home(browse, market):
    listing = market.seller().sell(title="Rain jacket")
    page = browse(market.person(), **PHONE, permissions=["clipboard-read", "clipboard-write"])
    page.goto(f"/listings/{listing['id']}")
    expect(page.locator("#root:not([data-served])")).to_be_attached()
    assert "only the category" in page.locator(".listing > .picture").evaluate(NOTE)
    button(page, "Share").tap()
    expect(page.get_by_text("The link is copied")).to_be_visible()
    address = f"http://{market.http}/listings/{listing['id']}/rain-jacket"
    assert page.evaluate("navigator.clipboard.readText()") == address
    page.evaluate("void (navigator.share = async (what) => (window.shared = what))")
    button(page, "Share").tap()
    assert page.evaluate("window.shared") == {"title": "Rain jacket", "url": address}

    bar = page.get_by_role("navigation", name="Main")
    link(bar, "Search").tap()
    page.keyboard.type("jacket\n")
    expect(page.locator("mark")).to_have_text(["jacket"])
    assert "No photo" in page.locator(".card .picture").evaluate(NOTE)
    link(bar, "Home").tap()
    expect(page).to_have_url("/")


def test_the_shop_can_be_installed_under_the_markets_name(browse, node):
    change_market(node, name="Rower", colour="#1d4ed8")
    page = browse(**PHONE)
    page.goto("/")
    manifest = page.request.get("/manifest.webmanifest").json()
    assert (manifest["short_name"], manifest["theme_color"]) == ("Rower", "#1d4ed8")
    assert [icon["purpose"] for icon in manifest["icons"]] == ["any", "maskable"]
    for icon in manifest["icons"]:
        assert 'fill="#1d4ed8"' in page.request.get(icon["src"]).text()
    tools = page.context.new_cdp_session(page)
    assert tools.send("Page.getAppManifest")["errors"] == []
    errors = tools.send("Page.getInstallabilityErrors")["installabilityErrors"]
    assert [one for one in errors if one["errorId"] != "in-incognito"] == []
