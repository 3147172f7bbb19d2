"""From the owner's preset for the EU to a buyer's withdrawal."""

import pytest
from accessibility import assert_accessible
from harness.codes import Mailbox
from harness.market import change_market
from harness.sellers import BUSINESS, KINDS_ON, SAFETY, declare
from market.owner_steps import save, settings_of
from playwright.sync_api import expect
from shop.shop_steps import PHONE, button, field, fill, heading, link
from shop.test_take_over import APPENDED, SHOWN, open_without_scripts

NO_RIGHTS = "do not apply to a private sale"


@pytest.fixture
def kinds_on(node):
    change_market(node, duties=KINDS_ON)


def test_the_owner_goes_from_the_checklist_to_the_preset(node, market, browse):
    change_market(node, duties=None)
    page = browse(market.staff("administrator"))
    page.goto("/owner")
    page.get_by_text("Legal duties in the EU").click()
    link(page, "Ask sellers whether").click()
    button(page, "Use the preset for the EU").click()
    button(page, "Save").click()
    address = field(page, "Address of your business")
    expect(address).to_have_accessible_description("Fill this in.")
    address.fill("Quay 5\n20095 Hamburg")
    assert_accessible(page)
    save(page)
    assert [one["on"] for one in settings_of(market)["duties"].values()] == [True] * 5


@pytest.mark.usefixtures("kinds_on")
def test_a_seller_is_asked_and_the_buyer_is_told_before_paying(market, browse):
    sam = market.seller("Sam")
    listing = sam.sell()
    seller, buyer = browse(sam, **PHONE), browse(market.person("Ada"), **PHONE)
    seller.goto("/sell")
    link(seller, "Answer").click()
    seller.get_by_role("radio", name="A private person").check()
    button(seller, "Save").click()
    button(seller, "Tools").click()
    expect(link(seller, "Private or business")).to_be_visible()

    buyer.goto(f"/listings/{listing['id']}")
    expect(buyer.get_by_text(NO_RIGHTS)).to_contain_text("within 3 days")
    button(buyer, "Add to cart").click()
    expect(buyer.get_by_role("link", name="Cart").first).to_contain_text("1")
    buyer.goto("/cart")
    expect(buyer.get_by_text(NO_RIGHTS)).to_be_visible()
    button(buyer, "Check out").click()
    expect(buyer.get_by_text("Private seller: Sam")).to_be_visible()
    button(buyer, "Order with obligation to pay").click()
    link(buyer, "See your order").click()
    expect(buyer.get_by_text(NO_RIGHTS)).to_be_visible()
    expect(button(buyer, "Withdraw from contract here")).to_have_count(0)


@pytest.mark.usefixtures("kinds_on")
def test_a_business_shows_its_details_and_its_buyer_withdraws(market, browse):
    sam, ada = market.seller("Sam"), market.person("Ada")
    listing = sam.sell()
    seller, buyer = browse(sam), browse(ada, **PHONE)
    seller.goto("/sell/new")
    seller.get_by_role("radio", name="A business").check()
    seller.get_by_role("button", name="Country").click()
    seller.get_by_role("option", name="Germany").click()
    for name in "name", "line1", "city", "email", "phone":
        seller.locator(f"input[name={name}]").fill(BUSINESS[name])
    button(seller, "Save").click()
    expect(seller.get_by_text("not a postal code")).to_be_visible()
    seller.locator("input[name=postal_code]").fill("20095")
    assert_accessible(seller)
    button(seller, "Save").click()
    expect(field(seller, "Manufacturer")).to_be_visible()
    seller.goto(f"/sell/{listing['id']}")
    fill(seller, {"Manufacturer": "Radwerk AG"})
    button(seller, "Save").click()
    expect(seller.get_by_role("status").filter(has_text="aved")).to_be_visible()

    buyer.goto(f"/listings/{listing['id']}")
    for text in "Radwerk AG", BUSINESS["name"]:
        expect(buyer.get_by_text(text)).to_be_visible()
    mail = Mailbox(market, ada.email)
    order = ada.receive(sam.ship(ada.buy(sam.sell())))
    buyer.goto(f"/orders/{order['id']}")
    button(buyer, "Withdraw from contract here").click()
    expect(buyer.get_by_role("form", name="Right of withdrawal")).to_contain_text(ada.email)
    assert_accessible(buyer)
    button(buyer, "Confirm withdrawal").click()
    expect(buyer.get_by_text("Withdrawn on")).to_be_visible()
    expect(buyer.locator("address")).to_contain_text("Hafenstraße 5")
    mail.take("order.withdrawal_confirmed")
    support = browse(market.staff("support"))
    support.goto(f"/staff/orders/{order['id']}")
    for text in "14 days to withdraw", "Withdrawn on":
        expect(support.get_by_text(text)).to_be_visible()


@pytest.mark.usefixtures("kinds_on")
def test_the_server_writes_the_same_details(market, browse):
    sam = market.seller("Sam")
    declare(sam, BUSINESS)
    listing = sam.sell(product_safety=SAFETY)
    for path in f"/listings/{listing['id']}", f"/people/{sam.id}":
        page = browse(**PHONE)
        take_over = open_without_scripts(page, path)
        expect(heading(page, "About the business")).to_be_visible()
        from_server = page.evaluate(SHOWN, APPENDED)
        take_over()
        assert page.evaluate(SHOWN, APPENDED) == from_server
