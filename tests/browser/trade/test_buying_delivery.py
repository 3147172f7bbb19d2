"""Delivery in the cart and the checkout, on a phone."""

from playwright.sync_api import expect
from shop.shop_steps import PHONE, button, heading, link

ADDRESSES = {
    "a": {"line1": "Rue Haute 1", "postal_code": "75001", "city": "Paris", "country": "FR"},
    "b": {"line1": "Laugavegur 2", "postal_code": "101", "city": "Reykjavik", "country": "IS"},
    "c": {"line1": "Quay 5", "postal_code": "24103", "city": "Kiel", "country": "DE"}}


def postage_to(person, listing, country):
    ways = person.api.get(f"/v1/listings/{listing['id']}/delivery?country={country}").expect(200)
    return ways["options"][0]["price"]["amount"]


def in_euros(amount):
    return f"€{amount // 100}.{amount % 100:02}"


def test_the_postage_follows_the_address_and_an_unserved_country_is_refused(browse, market):
    buyer = market.person()
    for name, address in ADDRESSES.items():
        buyer.api.put(f"/v1/me/addresses/{name}", address | {"name": "Ada"}).expect(201)
    listing = market.seller().sell(
        delivery={"size": "small", "from": "DE", "countries": ["DE", "FR"]})
    abroad, at_home = (postage_to(buyer, listing, country) for country in ("FR", "DE"))
    assert abroad > at_home
    buyer.add_to_cart(buyer.cart(), listing)
    page = browse(buyer, **PHONE)
    page.goto("/cart")
    expect(page.get_by_role("region", name="From Sam")).to_contain_text(
        f"{in_euros(abroad)}Prices for France")
    button(page, "Check out").click()
    expect(button(page, f"Pay {in_euros(4500 + abroad)}")).to_be_enabled()
    page.get_by_role("radio", name="Laugavegur 2").click()
    expect(page.get_by_role("alert")).to_contain_text("Sam does not send this to Iceland")
    expect(page.get_by_role("radio", name="Rue Haute 1")).to_be_checked()
    page.get_by_role("radio", name="Quay 5").click()
    expect(button(page, f"Pay {in_euros(4500 + at_home)}")).to_be_enabled()
    with page.expect_response(lambda response: response.request.method == "PATCH"):
        page.get_by_role("radio", name="To a pick-up point").click()
    button(page, f"Pay {in_euros(4500 + at_home)}").click()
    expect(heading(page, "It is yours")).to_be_visible()
    assert page.evaluate("scrollY") == 0
    link(page, "See your order").click()
    expect(page.get_by_text("Corner Shop").first).to_be_visible()


def test_cart_and_checkout_say_that_both_sides_arrange_a_delivery_without_a_way(browse, market):
    buyer = market.person()
    buyer.add_to_cart(buyer.cart(), market.seller().sell())
    page = browse(buyer, **PHONE)
    page.goto("/cart")
    arranged = page.get_by_text("Sam has not set a way of delivery. You arrange it together")
    expect(arranged).to_be_visible()
    expect(page.get_by_text("You choose the delivery at the checkout")).to_have_count(0)
    button(page, "Check out").click()
    expect(button(page, "Pay €45.00")).to_be_enabled()
    expect(arranged).to_be_visible()
    button(page, "Pay €45.00").click()
    expect(heading(page, "It is yours")).to_be_visible()
