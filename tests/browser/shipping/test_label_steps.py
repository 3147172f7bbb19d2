"""On a phone, the seller gets and prints a label, both follow the scans, and the buyer returns."""

from harness.parcels import SENDER, Parcel, keep_label_usable, points_near
from harness.safeguards import set_safeguards
from playwright.sync_api import expect
from shop.test_shop import button

PHONE = {"viewport": {"width": 390, "height": 844}}


def printed(page):
    with page.expect_download() as download:
        button(page, "Print the label").click()
    return download.value.path().read_bytes()


def test_a_label_is_printed_followed_and_returned(browse, market):
    sam, ada = market.seller(), market.person()
    sam.api.put("/v1/me/addresses/home", SENDER)
    parcel = Parcel(sam, ada, point=points_near(ada).expect(200)["data"][0]["point"])
    seller, buyer = browse(sam, **PHONE), browse(ada, **PHONE)
    for page in (seller, buyer):
        page.goto(f"/orders/{parcel.order_id}")
        expect(page.get_by_text("Corner Shop")).to_be_visible()

    button(seller, "Get the label").click()
    assert printed(seller).startswith(b"%PDF")
    way = buyer.get_by_role("list", name="Way of the parcel").get_by_role("listitem")
    expect(way).to_contain_text(["Label created"])
    expect(button(buyer, "Print the label")).to_have_count(0)
    button(seller, "Hand in").click()
    button(seller, "Leave at a point").click()
    expect(way).to_contain_text(["Ready at the pick-up point", "Handed to", "Label created"])
    button(seller, "Deliver").click()

    parcel.wait_for_order("delivered")
    expect(buyer.locator("summary", has_text="Delivered")).to_be_visible()
    expect(way).to_have_count(0)
    ada.api.post(f"{parcel.path}/request-return", {"reason": "Scratched."}).expect(200)
    sam.api.post(f"{parcel.path}/approve-return", {}).expect(200)
    expect(buyer.get_by_text("The label costs €4.90.")).to_be_visible()
    button(buyer, "Get the return label").click()
    assert printed(buyer).startswith(b"%PDF")


def test_a_refused_address_is_explained_and_a_label_can_be_cancelled(browse, market):
    sam = market.seller()
    parcel = Parcel(sam, market.person())
    sam.api.put("/v1/me/addresses/home", SENDER | {"postal_code": "00000"})
    page = browse(sam, **PHONE)
    page.goto(f"/orders/{parcel.order_id}")
    button(page, "Get the label").click()
    expect(page.get_by_role("alert")).to_contain_text("your address (postal code)")

    button(page, "Use another address").click()
    for name in ("name", "line1", "postal_code", "city"):
        page.locator(f"input[name={name}]").fill(SENDER[name])
    button(page, "Save").click()
    button(page, "Get the label").click()
    button(page, "Cancel the label").click()
    expect(page.get_by_text("You then ship the parcel yourself")).to_be_visible()
    button(page, "Cancel the label").click()
    expect(page.get_by_text("The label is cancelled.")).to_be_visible()
    expect(button(page, "Get the label")).to_have_count(0)


def test_money_that_waits_for_a_cancelled_label_is_explained(browse, node, market):
    sam, ada = market.seller(), market.person()
    shipped, cancelled = Parcel(sam, ada), Parcel(sam, ada)
    for parcel in shipped, cancelled:
        sam.api.post(f"{parcel.path}/label", SENDER).expect(200)
        keep_label_usable(sam, parcel.path)
    set_safeguards(node, credit=0)
    sam.api.post(f"{shipped.path}/ship", {"carrier": "UPS"}).expect(200)
    sam.api.post(f"{cancelled.path}/cancel").expect(200)

    seller, buyer = browse(sam, **PHONE), browse(ada, **PHONE)
    seller.goto(f"/orders/{shipped.order_id}")
    expect(seller.get_by_text("is yours once the carrier confirms")).to_be_visible()
    buyer.goto(f"/orders/{cancelled.order_id}")
    for text in "€4.90 of the refund must wait", "Refund delayed", "Still to be refunded: €4.90":
        expect(buyer.get_by_text(text)).to_be_visible()
    set_safeguards(node, credit=5000)
