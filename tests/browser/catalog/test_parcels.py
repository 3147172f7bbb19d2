"""Parcel sizes and countries in the listing form, on the listing's page and at the owner's."""

from accessibility import assert_accessible
from harness.market import owner
from harness.story import euros
from market.owner_steps import save, settings_of
from playwright.sync_api import expect
from shop.test_shop import button, field, fill

IN_GERMANY = {"viewport": {"width": 390, "height": 844}, "timezone_id": "Europe/Berlin"}


def radio(page, name):
    return page.get_by_role("radio", name=name)


def choose(page, name):
    page.locator("label").filter(has=radio(page, name)).click()


def test_the_defaults_of_the_form_lead_to_a_parcel_with_postage_and_an_address(browse, market):
    sam, ada = market.seller(), market.person("Ada Lovelace")
    listing = sam.sell(category="books")
    page = browse(ada, **IN_GERMANY)
    page.goto(f"/listings/{listing['id']}")
    delivery = page.get_by_role("region", name="Delivery")
    expect(delivery).to_contain_text("To be arranged")

    form = browse(sam, **IN_GERMANY)
    form.goto(f"/sell/{listing['id']}")
    expect(radio(form, "Small parcel")).to_be_checked()
    button(form, "Save").click()
    expect(form.get_by_text("Saved")).to_be_visible()

    page.reload()
    expect(delivery).to_contain_text("Small parcel€4.90")
    button(page, "Buy now").click()
    expect(button(page, "Pay €49.90")).to_be_disabled()
    expect(field(page, "Name on the parcel")).to_have_value("Ada Lovelace")
    page.get_by_role("button", name="Country").click()
    page.get_by_role("option", name="France", exact=True).click()
    fill(page, {"Street and number": "5 quai Malaquais", "Postal code": "x", "City": "Paris"})
    button(page, "Save").click()
    expect(page.get_by_text("This is not a postal code of the chosen country.")).to_be_visible()
    field(page, "Postal code").fill("75006")
    button(page, "Save").click()
    button(page, "Pay €54.90").click()
    expect(page.get_by_role("heading", name="It is yours")).to_be_visible()
    assert ada.orders()[0]["totals"]["total"] == euros(5490)


def test_a_typed_price_stays_in_the_sellers_country_and_is_remembered(browse, market):
    sam = market.seller()
    listing, second = sam.sell(category="books"), sam.sell(category="books")
    form = browse(sam, **IN_GERMANY)
    form.goto(f"/sell/{listing['id']}")
    choose(form, "My own postage")
    field(form, "Express shipping (EUR)").fill("9")
    button(form, "Save").click()
    expect(field(form, "Standard shipping (EUR)")).to_be_focused()
    expect(form.get_by_text("Express is only offered beside standard shipping")).to_be_visible()
    field(form, "Standard shipping (EUR)").fill("5")
    expect(radio(form, "Germany only")).to_be_checked()
    button(form, "Save").click()
    expect(form.get_by_text("Saved")).to_be_visible()
    form.goto(f"/sell/{second['id']}")
    expect(field(form, "Standard shipping (EUR)")).to_have_value("5")

    page = browse(**IN_GERMANY)
    page.goto(f"/listings/{listing['id']}")
    delivery = page.get_by_role("region", name="Delivery")
    expect(delivery).to_contain_text("Express shipping €9.00")
    delivery.get_by_role("combobox").select_option(label="Iceland")
    expect(delivery).to_contain_text("No shipping to Iceland The seller ships to Germany.")
    assert_accessible(page)


def test_american_english_alone_does_not_place_a_guest_in_america(browse, market):
    listing = market.seller().sell(delivery={"size": "small", "from": "DE"})
    for zone, country in ("UTC", "DE"), ("Europe/Paris", "FR"), ("America/Chicago", "US"):
        page = browse(locale="en-US", timezone_id=zone)
        page.goto(f"/listings/{listing['id']}")
        delivery = page.get_by_role("region", name="Delivery")
        expect(delivery.get_by_role("combobox")).to_have_value(country)
        if country == "DE":
            expect(page.locator(".listing-total")).to_contain_text("for delivery (Germany)")


def test_the_owner_changes_prices_adds_a_zone_and_removes_a_size(browse, market, node):
    listing = market.seller().sell(delivery={"size": "medium", "from": "DE"})
    page = browse(owner(node))
    page.goto("/owner/delivery")
    field(page.get_by_role("group", name="Within the country"), "Large parcel").fill("12,50")
    button(page, "Add a zone").click()
    field(page.get_by_role("group", name="New zone"), "Large parcel").fill("40")
    field(page.get_by_role("group", name="New zone"), "Name").fill("World")
    assert_accessible(page)
    button(page, "Remove: Medium parcel").click()
    expect(page.get_by_role("dialog")).to_contain_text("the postage of the heaviest size")
    button(page, "Remove the size").click()
    save(page)

    assert [one["id"] for one in settings_of(market)["delivery"]["sizes"]] == ["small", "large"]
    for country, cents in ("DE", 1250), ("IS", 4000):
        ways = market.visitor().get(f"/v1/listings/{listing['id']}/delivery?country={country}")
        assert ways.expect(200)["options"] == [{"method": "standard", "price": euros(cents)}]
