"""On two phones, the buyer corrects an address and the seller replaces the label."""

from collections.abc import Callable

from harness.node import Node
from harness.parcels import RECIPIENT, SENDER, Parcel
from harness.story import Market
from playwright.sync_api import Page, expect
from shop.test_shop import button

OPTIONS = {"limits.carrier_requests_per_min": 1}
PHONE = {"viewport": {"width": 390, "height": 844}}


def test_a_refused_address_is_corrected_and_an_outdated_label_replaced(
    browse: Callable[..., Page], node: Node, market: Market
) -> None:
    sam, ada = market.seller(), market.person()
    sam.api.put("/v1/me/addresses/home", SENDER)
    Parcel(sam, ada)  # uses the buyer's one check, so the next payment has none
    parcel = Parcel(sam, ada, RECIPIENT | {"line1": "Torstraße", "postal_code": "00001"})
    node.stop()
    node.restart({"limits.carrier_requests_per_min": None})
    seller, buyer = browse(sam, **PHONE), browse(ada, **PHONE)
    for page in seller, buyer:
        page.goto(f"/orders/{parcel.order_id}")
    button(seller, "Get the label").click()
    expect(seller.get_by_role("alert")).to_contain_text("s address (house number)")
    expect(buyer.get_by_role("alert")).to_contain_text("needs a clear house number")

    button(buyer, "Change the address").click()
    expect(buyer.locator("input[name=line1]")).to_be_focused()
    buyer.locator("input[name=line1]").fill("Torstraße 7")
    button(buyer, "Continue").click()
    button(buyer, "Send it there").click()
    expect(button(seller, "Print the label")).to_be_visible()

    button(buyer, "Change the address").click()
    button(buyer, "Continue").click()
    buyer.get_by_role("radio", name="To a pick-up point").click()
    expect(buyer.get_by_text("Corner Shop")).to_be_visible()
    button(buyer, "Send it there").click()
    expect(buyer.get_by_role("alert")).to_contain_text("needs a valid mobile number")
    buyer.locator("input[name=phone]").fill("+491701234567")
    button(buyer, "Continue").click()
    button(buyer, "Send it there").click()
    expect(seller.get_by_role("alert")).to_contain_text("The buyer has changed the address.")
    expect(button(seller, "Print the label")).to_have_count(0)

    button(seller, "Replace the label").click()
    expect(seller.get_by_text("only if you still have the parcel")).to_be_visible()
    button(seller, "Replace the label").click()
    expect(button(seller, "Print the label")).to_be_visible()
    expect(buyer.get_by_text("The seller has your new address.")).to_be_visible()
