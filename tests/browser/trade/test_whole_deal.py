"""A deal from the listing to the refund, on two phones and in one conversation.

With RESALEHUB_SCREENSHOTS=FOLDER, the test saves each step there, in both colour schemes.
"""

import os
import pathlib

from conftest import ROOT
from harness.parcels import RECIPIENT, SENDER
from harness.story import euros
from navigation import wait_until_loaded
from playwright.sync_api import expect
from shop.shop_steps import PHONE, button, field, fill, heading, link, stored_photos
from shop.test_shop import wait_until_listed

IN_GERMANY = PHONE | {"timezone_id": "Europe/Berlin"}
PICTURES = ROOT / "web/public/pictures"


def show(page, step):
    assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["viewport"]["width"], step
    if folder := os.environ.get("RESALEHUB_SCREENSHOTS"):
        wait_until_loaded(page)
        for scheme in "dark", "light":
            page.emulate_media(color_scheme=scheme)
            page.screenshot(path=pathlib.Path(folder, f"{step}-{scheme}.png"))


def save_address(page, address):
    for name in "name", "line1", "postal_code", "city":
        page.locator(f"input[name={name}]").fill(address[name])
    button(page, "Save").tap()


def print_label(page):
    with page.expect_download() as download:
        button(page, "Print the label").tap()
    assert download.value.path().read_bytes().startswith(b"%PDF")


def list_coat(sam):
    sam.goto("/sell/new")
    sam.get_by_label("Add pictures").set_input_files(
        [PICTURES / f"{name}.png" for name in ("clothing", "kids", "other")])
    expect(stored_photos(sam)).to_have_count(3)
    fill(sam, {"Title": "Wool coat", "Description": "Warm, and worn for one winter."})
    show(sam, "01-photos")
    sam.get_by_role("button", name="Category").tap()
    sam.get_by_role("searchbox", name="Search the categories").fill("women")
    sam.get_by_role("option").first.tap()
    sam.get_by_role("textbox", name="Price").fill("40")
    sam.get_by_role("radio", name="Small parcel").tap()
    show(sam, "02-delivery")
    button(sam, "Put it up for sale").tap()
    expect(sam.get_by_text("It is for sale now")).to_be_visible()


def ask(ada, sam):
    button(ada, "Ask the seller").tap()
    field(ada, "Message").fill("Would the scarf go with it?")
    button(ada, "Send").tap()
    sam.goto(ada.url)
    field(sam, "Message").fill("Very well. Make me an offer for both!")
    button(sam, "Send").tap()
    expect(ada.get_by_role("log")).to_contain_text("Make me an offer")
    show(ada, "04-question")


def bargain(ada, sam):
    link(ada, "Make a bundle").tap()
    ada.get_by_role("checkbox", name="Scarf").check()
    button(ada, "Make an offer").tap()
    field(ada, "Your offer for all of them").fill("35")
    show(ada, "05-bundle")
    button(ada, "Send offer").tap()
    expect(button(sam, "Counter")).to_be_visible()
    show(sam, "06-offer")
    button(sam, "Counter").tap()
    field(sam, "Your offer for all of them").fill("42")
    button(sam, "Send offer").tap()
    button(ada, "Accept €42.00").tap()
    expect(button(ada, "Yours for €48.90: pay now")).to_be_visible()
    show(ada, "07-agreed")


def pay(ada):
    button(ada, "Yours for €48.90: pay now").tap()
    save_address(ada, RECIPIENT)
    point = ada.get_by_role("radio", name="To a pick-up point")
    expect(point).to_be_visible()
    with ada.expect_response(lambda response: response.request.method == "PATCH"):
        point.tap()
    expect(ada.get_by_role("radio", name="Corner Shop")).to_be_checked()
    show(ada, "08-pick-up-point")
    button(ada, "Pay €48.90").tap()
    expect(heading(ada, "It is yours")).to_be_visible()
    show(ada, "09-paid")


def send(sam, ada):
    expect(button(sam, "Get the label")).to_be_visible()
    show(sam, "10-sold")
    button(sam, "Get the label").tap()
    save_address(sam, SENDER)
    print_label(sam)
    show(sam, "11-label")
    for scan in "Hand in", "Leave at a point":
        button(sam, scan).tap()
    expect(ada.get_by_role("log")).to_contain_text("Ready at the pick-up point")
    show(ada, "12-scans")
    button(sam, "Deliver").tap()


def return_scarf(ada, sam):
    button(ada, "Return items").tap()
    ada.get_by_role("checkbox", name="Scarf").check()
    ada.get_by_role("radio", name="Faulty").tap()
    fill(ada, {"Reason": "It has a hole."})
    ada.get_by_label("Add photos").set_input_files(PICTURES / "art.png")
    show(ada, "13-damage")
    button(ada, "Return items").tap()
    expect(sam.locator(".order-note img")).not_to_have_js_property("naturalWidth", 0)
    show(sam, "14-return-asked")
    button(sam, "Approve the return").tap()
    show(sam, "15-approval")
    button(sam, "Approve the return").tap()
    button(ada, "Get the return label").tap()
    print_label(ada)
    show(ada, "16-return-label")
    for scan in "Hand in", "Deliver":
        button(ada, scan).tap()
    button(sam, "Confirm the return").tap()
    sam.get_by_role("radio", name="No").check()
    button(sam, "Confirm the return").tap()


def test_a_bundle_is_bargained_sent_and_returned_in_part(browse, market):
    seller, buyer = market.seller("Sam"), market.person("Ada")
    sam, ada = browse(seller, **IN_GERMANY), browse(buyer, **IN_GERMANY)
    list_coat(sam)
    [coat] = seller.api.get_all("/v1/me/listings")
    seller.sell(title="Scarf", category=coat["category"], price=euros(1000),
                delivery={"size": "small", "from": "DE"})
    wait_until_listed(seller, 2)

    ada.goto(f"/listings/{coat['id']}")
    show(ada, "03-listing")
    ask(ada, sam)
    conversation = ada.url
    ada.go_back()
    bargain(ada, sam)
    expect(ada).to_have_url(conversation)
    pay(ada)
    ada.goto(conversation)
    send(sam, ada)
    return_scarf(ada, sam)

    # The scarf was a fifth of the bundle, and the seller pays for its way back.
    expect(ada.get_by_role("log")).to_contain_text("Refund started: €8.40")
    show(ada, "17-refund")
    for page, step in (ada, "18-order"), (sam, "19-sale"):
        link(page, "See the order").tap()
        expect(page.locator("dt:text-is('Paid back') + dd")).to_have_text("-€8.40")
        show(page, step)
    assert [len(one.api.get_all("/v1/rooms")) for one in (buyer, seller)] == [1, 1]
    ada.goto("/notifications")
    show(ada, "20-notices")
