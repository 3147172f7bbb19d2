"""Places, synonyms and the searches that found nothing, for the owner, a seller and a visitor."""

from accessibility import assert_accessible
from conftest import ROOT
from harness.market import owner
from market.owner_steps import save, settings_of
from playwright.sync_api import expect
from shop.test_shop import button, field, link

PLACES = ROOT / "demo" / "content" / "places.tsv"


def town_field(page):
    return page.get_by_role("combobox", name="Town or postal code")


def type_town(page, text):
    """Clicks first, as a person does: the scrolling that `fill` causes would close the list."""
    town_field(page).click()
    town_field(page).fill(text)


def test_a_typed_town_finds_a_listing_once_the_owner_has_loaded_places(browse, market, node):
    page = browse(owner(node))
    page.goto("/owner/places")
    upload = page.get_by_label("Postal-code file")
    upload.set_input_files({"name": "DE.txt", "mimeType": "text/plain", "buffer": b"DE;1;Ulm"})
    expect(page.get_by_text("Line 1: A postal-code file of GeoNames has 12")).to_be_visible()
    upload.set_input_files(PLACES)
    expect(page.get_by_text("Loaded: Austria, Switzerland, Germany")).to_be_visible()
    button(page, "Remove places: Italy").click()
    page.get_by_role("dialog").get_by_role("button", name="Remove").click()
    expect(button(page, "Remove places: Italy")).to_have_count(0)
    assert_accessible(page)

    sam = market.seller()
    sam.sell(title="Lamp from the north", location={"place": "Hamburg"})
    own = sam.sell(title="Lamp from the west", location={"place": "Leipzig"})
    page = browse(sam)
    page.goto(f"/sell/{own['id']}")
    type_town(page, "508")
    page.get_by_role("option", name="50823 Köln").click()
    expect(town_field(page)).to_have_value("Köln")
    expect(link(page, "GeoNames")).to_be_visible()
    assert_accessible(page)
    with page.expect_response(lambda response: response.request.method == "PATCH") as saved:
        town_field(page).press("Enter")
    assert saved.value.json()["location"]["coordinates"]["longitude_e6"] == 6_920_000

    page = browse(permissions=[], viewport={"width": 390, "height": 844})
    page.goto("/?q=lamp")
    button(page, "Near me").click()
    type_town(page, "DUSSELDORF")
    town_field(page).press("Enter")
    expect(button(page, "Düsseldorf")).to_have_attribute("aria-pressed", "true")
    button(page, "Filters").click()
    page.get_by_role("radio", name="100 km").click()
    expect(link(page, "Lamp from the west")).to_be_visible()
    expect(link(page, "Lamp from the north")).to_have_count(0)
    type_town(page, "lub")
    expect(page.get_by_role("dialog").get_by_role("option", name="Lübeck")).to_be_in_viewport()
    town_field(page).press("ArrowDown")
    town_field(page).press("Enter")
    expect(link(page, "Lamp from the north")).to_be_visible()
    expect(link(page, "Lamp from the west")).to_have_count(0)


def test_the_owner_makes_a_synonym_of_a_search_that_found_nothing(browse, market, node):
    market.seller().sell(title="Green sofa")
    for words in "davenport", "Davenport", "%3Cb%3Ezither":
        assert market.visitor().get(f"/v1/search?q={words}").expect(200)["hits"] == []
    page = browse(owner(node))
    page.goto("/owner/search")
    missed = page.get_by_role("region", name="Searches that found nothing").get_by_role("listitem")
    expect(missed).to_contain_text(["davenport2 searches", "<b>zither1 search"])
    button(page, "Add a synonym for “davenport”").click()
    field(page, "Sellers call it").fill("Sofa")
    button(page, "Add to the list").click()
    expect(missed.first).to_contain_text("Has a synonym")

    groups = field(page, "Groups of synonyms")
    valid = groups.input_value()
    assert valid.startswith("sofa, couch, settee, davenport\n")
    groups.fill(f"\nzither\n{valid}")
    button(page, "Save").click()
    expect(page.get_by_text("Line 2 (“zither”): A group needs at least two")).to_be_visible()
    assert_accessible(page)
    groups.fill(valid)
    expect(page.get_by_role("alert")).to_have_count(0)  # or it would move the button on blur
    save(page)
    visitor = browse()
    visitor.goto("/?q=davenport")
    expect(link(visitor, "Green sofa")).to_be_visible()

    button(page, "Return to the built-in list").click()
    save(page)
    assert settings_of(market)["languages"][0]["synonyms"] is None
