"""The buyer chooses a pick-up point, and the sandbox's scans are played in shop and console."""

from harness.parcels import RECIPIENT, Parcel
from playwright.sync_api import expect
from shop.test_shop import button, link

PHONE = {"viewport": {"width": 390, "height": 844}}


def test_a_parcel_goes_to_the_chosen_point_and_is_scanned_by_hand(browse, market):
    seller, buyer = market.seller(), market.person()
    checkout = buyer.check_out(seller.sell(delivery={"size": "small", "from": "DE"}))
    buyer.api.patch(f"/v1/checkouts/{checkout['id']}", {"address": RECIPIENT}).expect(200)
    page = browse(buyer, **PHONE)
    page.goto(f"/checkouts/{checkout['id']}")

    def choose(name):
        with page.expect_response(lambda response: response.request.method == "PATCH"):
            page.get_by_role("radio", name=name).click()
        return buyer.get_checkout(checkout)["shipments"][0].get("pickup_point")

    page.route("**/v1/pickup-points?*", lambda route: route.fulfill(status=404, json={}))
    page.get_by_role("radio", name="To a pick-up point").click()
    expect(page.get_by_text("The pick-up points could not be loaded.")).to_be_visible()
    expect(page.get_by_role("radio", name="To my address")).to_be_checked()
    page.unroute("**/v1/pickup-points?*")

    assert choose("To a pick-up point")["name"] == "Corner Shop"
    expect(page.get_by_text("Mon–Sun all day")).to_be_visible()
    button(page, "Show more points").click()
    point = choose("Park Kiosk")
    page.reload()
    expect(page.get_by_role("radio", name="Park Kiosk")).to_be_checked()
    assert choose("To my address") is None

    parcel = Parcel(seller, buyer, point=point).request_label()
    parcel.wait_for("ready")
    page.goto(f"/orders/{parcel.order_id}")
    button(page, "Hand in").click()
    parcel.wait_for_order("shipped")
    expect(button(page, "Leave at a point")).to_be_visible()

    page.goto(f"http://{market.admin}/console")
    link(page, "Sandbox").click()
    button(page, "Delivered").click()
    expect(button(page, "Delivered")).to_be_disabled()
    parcel.wait_for_order("delivered")
