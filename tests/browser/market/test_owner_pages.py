"""The owner's pages: their shared draft, the checklist, look, front page, own pages and history."""

import json

import pytest
from accessibility import assert_accessible
from harness import pictures
from harness.market import change_market, owner
from harness.story import PASSWORD
from market.owner_steps import LOGO, open_tab, save, settings_of
from navigation import navigate
from playwright.sync_api import expect
from shop.test_shop import button, field, fill, heading, link, wait_until_listed

PATHS = ["", "/look", "/front-page", "/pages", "/categories", "/fees", "/languages", "/regions",
         "/delivery", "/auctions", "/safeguards", "/search", "/places", "/history", "/terms"]
HOSTILE = "</script><img src=x onerror=hit()>'{a}\"&amp;$&"


@pytest.fixture(scope="module")
def defaults(market):
    return settings_of(market)


@pytest.fixture
def olivia(node, defaults):
    """An administrator of a market whose settings are the defaults under another name."""
    change_market(node, **defaults | {"name": "Attic"})
    return owner(node)


@pytest.fixture
def page(browse, olivia):
    return browse(olivia)


def banner(page):
    return page.get_by_role("banner")


def preview(page):
    return page.get_by_role("region", name="Preview")


def group(page, name):
    return page.get_by_role("group", name=name, exact=True)


def test_only_administrators_find_the_pages(browse, market, page):
    page.goto("/staff")
    link(page, "Checklist").click()
    expect(heading(page, "Welcome to Attic")).to_be_visible()

    moderator = browse(market.staff("moderator"))
    moderator.goto("/staff")
    expect(link(moderator, "Safety")).to_be_visible()
    expect(link(moderator, "Design")).to_have_count(0)
    moderator.goto("/owner/look")
    expect(heading(moderator, "for the market’s administrators")).to_be_visible()


def test_the_checklist_says_what_to_do_and_follows_it(page):
    page.goto("/owner")
    expect(page.get_by_text("2 of 9 done")).to_be_visible()  # the name and the second factor
    page.locator("summary", has_text="Backups").click()
    expect(link(page, "Set up the bucket")).to_have_attribute("href", "/owner/services#backups")
    link(page, "Write the imprint").click()
    field(page, "English").fill("Attic Ltd, Quay 5")
    page.get_by_role("button", name="Publish").click()
    expect(page.get_by_role("status").filter(has_text="ublished")).to_be_visible()
    open_tab(page, "Checklist")
    expect(link(page, "Write the terms of use")).to_be_visible()
    expect(link(page, "Write the imprint")).to_have_count(0)


def test_the_safeguards_are_adjusted_and_the_history_names_them(market, page):
    page.goto("/owner/safeguards")
    expect(page.get_by_label("Apply the safeguards")).to_be_checked()
    page.get_by_text("Adjust single rules").click()
    expect(field(page, "Credit in EUR")).to_have_value("50.00")
    field(page, "Credit in EUR").fill("12.50")
    expect(page.get_by_text("you have advanced €12.50")).to_be_visible()
    page.get_by_label("Require a second factor").uncheck()
    field(page, "Listings a day").fill("40")
    page.get_by_label("List of domains").set_input_files(
        {"name": "list.conf", "mimeType": "text/plain", "buffer": b"one.example\ntwo.example\n"})
    expect(page.get_by_text("The list has 2 domains.")).to_be_visible()
    button(page, "Remove the list").click()
    expect(page.get_by_text("No list is loaded.")).to_be_visible()
    assert_accessible(page)
    save(page)
    saved = settings_of(market)["safeguards"]
    assert {"on": True, "credit": 1250, "staff_second_factor": False}.items() <= saved.items()

    open_tab(page, "History")
    newest = page.get_by_role("main").locator(".revision").first
    expect(newest).to_contain_text("Olivia changed: Safeguards")
    newest.get_by_text("Details").click()
    expect(newest).to_contain_text("Safeguards › Credit for one person €12.50")
    expect(newest).to_contain_text("Safeguards › New contacts 40")


def test_the_look_is_previewed_and_then_shown_without_a_reload(market, page):
    page.goto("/owner/look")
    fill(page, {"Name": "Loft", "Slogan": "Old things, new homes", "Main colour": "1D4ED8"})
    expect(preview(page).get_by_text("Old things, new homes")).to_have_count(2)
    light, dark = preview(page).locator(".button.primary").all()
    expect(light).to_have_css("background-color", "rgb(29, 78, 216)")
    expect(dark).not_to_have_css("background-color", "rgb(29, 78, 216)")
    expect(banner(page)).to_contain_text("Attic")
    assert settings_of(market)["name"] == "Attic"

    page.evaluate("window.isFirstLoad = true")
    save(page)
    expect(page).to_have_title("Look · Loft")
    link(page, "View the shop").click()
    expect(heading(page, "Old things, new homes")).to_be_visible()
    expect(banner(page)).to_contain_text("Loft")
    expect(page.locator(".skip")).to_have_css("background-color", "rgb(29, 78, 216)")
    assert page.evaluate("window.isFirstLoad")


def test_pictures_are_scaled_and_keep_their_transparency(market, page):
    photo = pictures.encode(pictures.photograph(size=(3000, 2000)), quality=95)
    assert len(photo) > 512_000
    page.goto("/owner/look")
    logo, icon = (page.get_by_label(name, exact=True) for name in ("Logo", "Icon"))
    logo.set_input_files({"name": "logo.png", "mimeType": "image/png", "buffer": b"no picture"})
    expect(page.get_by_role("alert")).to_contain_text("This file is no picture")
    logo.set_input_files(LOGO)
    icon.set_input_files({"name": "photo.jpg", "mimeType": "image/jpeg", "buffer": photo})
    expect(page.get_by_text("Replace the picture")).to_have_count(2)
    save(page)

    def stored(member):
        response = page.request.get(f"/v1/market/pictures/{settings_of(market)[member]}")
        return pictures.decode(response.body()).convert("RGBA")

    assert stored("logo").getpixel((0, 0))[3] == 0
    assert stored("logo").getpixel((240, 240)) == (0xE8, 0x59, 0x0C, 255)
    assert stored("icon").size == (512, 512)


def test_a_draft_spans_the_pages_and_is_not_lost_unasked(market, page):
    page.goto("/owner/look")
    field(page, "Name").fill("Loft")
    open_tab(page, "History")
    banner(page).get_by_role("link", name="Attic").click()
    expect(page.get_by_role("dialog", name="Leave without saving?")).to_contain_text("Name")
    assert_accessible(page)
    button(page, "Cancel").click()
    open_tab(page, "Look")
    expect(field(page, "Name")).to_have_value("Loft")

    with page.expect_event("dialog") as asked:
        page.close(run_before_unload=True)
    assert asked.value.type == "beforeunload"
    asked.value.dismiss()

    button(page, "Discard").click()
    button(page.get_by_role("dialog"), "Discard").click()
    expect(field(page, "Name")).to_have_value("Attic")
    expect(button(page, "Save")).to_have_count(0)
    assert settings_of(market)["name"] == "Attic"


def test_a_draft_is_kept_when_somebody_else_saves_first(node, market, page):
    page.goto("/owner/look")
    field(page, "Name").fill("Mine")
    change_market(node, name="Theirs", slogan={"en": "Their slogan"})
    button(page, "Save").click()
    expect(page.get_by_role("alert")).to_contain_text("replaces theirs in: Name.")
    expect(page.locator(".save-bar .changes")).to_have_text("Name Theirs Mine")
    expect(field(page, "Name")).to_have_value("Mine")
    expect(field(page, "Slogan")).to_have_value("Their slogan")
    assert settings_of(market)["name"] == "Theirs"
    save(page)
    assert {"name": "Mine", "slogan": {"en": "Their slogan"}}.items() <= settings_of(market).items()


def test_mistakes_are_listed_and_shown_at_their_fields(market, page):
    page.goto("/owner/pages")
    button(page, "Add a link").click()
    fill(page, {"Label": "Blog"})
    address = page.get_by_label("Link", exact=True)
    address.fill("javascript:alert(1)")
    open_tab(page, "Look")
    field(page, "Main colour").fill("#12345g")
    button(page, "Save").click()
    expect(page.get_by_role("alert")).to_contain_text("these 2 things")
    expect(field(page, "Main colour")).to_have_attribute("aria-invalid", "true")
    assert_accessible(page)
    button(page, "Teal").click()
    expect(field(page, "Main colour")).to_have_attribute("aria-invalid", "false")

    link(page, "Footer links › Blog › Link").click()
    expect(address).to_be_focused()
    assert settings_of(market)["footer_links"] == []
    address.fill("https://example.org/blog")
    save(page)
    expect(link(page.get_by_role("contentinfo"), "Blog")).to_be_visible()


def test_the_front_page_is_made_of_sections(market, page):
    seller = market.seller()
    seller.sell(title="Green tandem")
    seller.sell(title="Red scooter")
    wait_until_listed(seller, 2)
    page.goto("/owner/front-page")
    button(page, "Picture with text").click()
    first = group(page, "1. Picture with text")
    expect(field(first, "Title")).to_be_focused()
    fill(first, {"Title": "Spring sale", "Button": "See bikes"})
    first.get_by_label("Link", exact=True).fill("/?category=bikes")
    first.get_by_label("Picture", exact=True).set_input_files(LOGO)
    group(page, "2. Categories").get_by_label("Add a category").select_option("bikes.road")
    button(page, "Remove: 3. Newest listings").click()
    button(page, "Chosen listings").click()
    expect(field(group(page, "3. Chosen listings"), "Title")).to_be_focused()
    field(page, "Find listings").fill("tandem")
    button(page, "Add: Green tandem").click()
    button(page, "Move up: 3. Chosen listings").click()
    expect(button(page, "Move up: 2. Chosen listings")).to_be_focused()
    expect(preview(page)).to_contain_text("Green tandem")
    expect(preview(page).locator(".front-picture img")).to_be_visible()
    assert_accessible(page)
    save(page)

    link(page, "View the shop").click()
    expect(page.locator("main section > h2")).to_have_text(
        ["Spring sale", "Our picks", "Categories"])
    expect(link(page, "Green tandem")).to_be_visible()
    expect(link(page, "Red scooter")).to_have_count(0)
    expect(link(page, "See bikes")).to_have_attribute("href", "/?category=bikes")


def test_a_click_at_the_end_of_an_upload_keeps_the_picture(page):
    page.goto("/owner/front-page")
    button(page, "Picture with text").click()
    # Clicks after the page has handled the upload's response, and before its next task.
    button(page, "Remove: 3. Newest listings").evaluate("""remove => {
        const parse = Response.prototype.json;
        Response.prototype.json = async function () {
            const body = await parse.call(this);
            if (this.url.endsWith('/market/pictures'))
                (async () => { for (let turn = 0; turn < 200; turn++) await 0; remove.click(); })();
            return body;
        };
    }""")
    page.get_by_label("Picture", exact=True).set_input_files(LOGO)
    expect(group(page, "3. Newest listings")).to_have_count(0)
    expect(preview(page).locator(".front-picture img")).to_be_visible()


def test_an_own_page_gets_an_address_a_footer_link_and_translations(browse, market, page):
    page.goto("/owner/pages")
    button(page, "Add a page").click()
    fill(page, {"Title": "About us", "Text": "# Since 1998\nWe love old things."})
    expect(field(page, "Address")).to_have_value("about-us")
    expect(preview(page).locator("h2", has_text="Since 1998")).to_be_visible()
    button(page, "de").first.click()
    expect(field(page, "Title")).to_have_value("")
    field(page, "Title").fill("Über uns")
    assert_accessible(page)
    save(page)

    german = browse(locale="de-DE")
    german.goto("/")
    link(german, "Über uns").click()
    expect(heading(german, "Über uns")).to_be_visible()
    expect(german.get_by_text("We love old things.")).to_be_visible()

    button(page, "Remove this page").click()
    save(page)
    assert {"pages": [], "footer_links": []}.items() <= settings_of(market).items()


def test_the_history_names_changes_and_restores_a_version(node, market, page):
    change_market(node, name="Cellar")
    page.goto("/owner/look")
    fill(page, {"Name": "Loft", "Slogan": "Old things"})
    save(page)
    open_tab(page, "History")
    newest, before = (page.get_by_role("main").locator(".revision").nth(at) for at in (0, 1))
    expect(newest).to_contain_text("Olivia changed: Name and Slogan")
    expect(before).to_contain_text("The server’s operator changed: Name")
    newest.get_by_text("Details").click()
    expect(newest.get_by_role("listitem")).to_have_text(
        ["Name Cellar Loft", "Slogan › English Old things"])
    assert_accessible(page)

    before.get_by_role("button", name="Restore").click()
    change_market(node, colour="#123456")
    button(page, "Restore").click()
    expect(page.get_by_role("alert")).to_contain_text("Somebody else has saved")
    button(page, "Restore").click()
    expect(newest).to_contain_text("Olivia went back to version")
    expect(banner(page)).to_contain_text("Cellar")

    with page.expect_download() as download:
        button(page, "Download").click()
    assert json.loads(download.value.path().read_bytes()) == settings_of(market)
    assert settings_of(market)["slogan"] == {}


def test_hostile_names_and_texts_stay_text(market, browse, olivia):
    olivia.api.patch("/v1/me", {"display_name": HOSTILE}).expect(200)
    page = browse(olivia)
    hits = []
    page.expose_function("hit", lambda: hits.append(page.url))

    def assert_shown_as_text(place):
        expect(place).to_contain_text(HOSTILE)
        expect(page.locator("img[src=x]")).to_have_count(0)

    page.goto("/owner/look")
    fill(page, {"Name": HOSTILE, "Slogan": HOSTILE})
    assert_shown_as_text(preview(page))
    open_tab(page, "Front page")
    button(page, "Text").click()
    expect(field(group(page, "3. Text"), "Title")).to_be_focused()
    fill(group(page, "3. Text"), {"Title": HOSTILE, "Text": HOSTILE})
    assert_shown_as_text(preview(page).locator(".front-page"))
    open_tab(page, "Pages and links")
    button(page, "Add a page").click()
    fill(page, {"Title": HOSTILE, "Text": HOSTILE})
    assert_shown_as_text(preview(page).locator(".legal-text"))
    save(page)

    page.goto("/owner/history")
    page.get_by_text("Details").first.click()
    assert_shown_as_text(page.locator(".changes"))
    assert_shown_as_text(page.locator(".revision-summary").first)
    for path in "/owner", "/", f"/pages/{settings_of(market)['pages'][0]['id']}":
        page.goto(path)
        assert_shown_as_text(page.get_by_role("heading", level=1))
        assert HOSTILE in page.title()
    assert hits == []


@pytest.fixture(scope="module")
def viewer(node):
    return owner(node)


@pytest.mark.usefixtures("olivia")
@pytest.mark.parametrize("locale", ["en-GB", "de-DE"])
@pytest.mark.parametrize("path", PATHS)
def test_page_is_accessible(kept_tab, viewer, path, locale):
    page = kept_tab(viewer.email, PASSWORD, locale)
    navigate(page, f"/owner{path}")
    expect(page.locator(".staff-tabs [aria-current]")).to_have_attribute("href", f"/owner{path}")
    assert_accessible(page, checks_colours=locale == "en-GB")
