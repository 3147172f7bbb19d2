"""Cancellations, sold items, absent sellers and the badges, on a phone."""

from collections.abc import Callable
from pathlib import Path

from harness.parcels import RECIPIENT, Parcel
from harness.payouts import wait_for
from harness.story import Market, euros
from playwright.sync_api import Page, expect
from shop.shop_steps import button, link

PHONE = {"viewport": {"width": 390, "height": 844}}
Browse = Callable[..., Page]


def take_step(page: Page, name: str, *choices: str) -> None:
    button(page, name).click()
    form = page.get_by_role("form", name=name)
    for choice in choices:
        form.get_by_role("radio", name=choice, exact=True).check()
    button(form, name).click()
    expect(form).to_have_count(0)


def test_the_buyer_asks_and_the_seller_cancels(browse: Browse, market: Market) -> None:
    sam, ada = market.seller("Sam"), market.person("Ada")
    listing = sam.sell()
    [order] = ada.buy(listing)["order_ids"]
    sam.api.post(f"/v1/orders/{order}/accept").expect(200)
    buyer, seller = browse(ada, **PHONE), browse(sam, **PHONE)
    sam.api.post(f"/v1/orders/{order}/cancel", {"reason": "agreed"}).expect(422)
    seller.goto(f"/orders/{order}")
    button(seller, "Cancel the order").click()
    expect(seller.get_by_role("radio", name="The item is damaged")).to_have_count(1)
    expect(seller.get_by_role("radio", name="The buyer asked for it")).to_have_count(0)
    buyer.goto(f"/orders/{order}")
    expect(button(buyer, "Ask to cancel")).to_be_visible()
    take_step(buyer, "Ask to cancel", "Ordered by mistake")
    seller.goto("/orders?role=seller")
    link(seller, "Answer the request to cancel").click()
    expect(seller.get_by_text("Reason: Ordered by mistake.")).to_be_visible()
    take_step(seller, "Cancel the order", "The item is damaged", "No")
    expect(
        buyer.get_by_text("Sam cancelled this order. Reason: The item is damaged.")
    ).to_be_visible()
    assert sam.get_listing(listing)["status"] == "sold_out"


def test_seller_and_staff_see_the_changed_plans(browse: Browse, market: Market) -> None:
    sam, ada = market.seller("Sam"), market.person("Ada")
    parcel = Parcel(sam, ada).request_label()
    wait_for(lambda: parcel.order()["labels"]["outbound"]["status"], "ready")
    ada.api.post(f"{parcel.path}/change-address", RECIPIENT | {"line1": "Quay 7"}).expect(200)
    ada.api.post(f"{parcel.path}/request-cancellation", {"reason": "mistake"}).expect(200)
    seller = browse(sam, **PHONE)
    seller.goto(f"/orders/{parcel.order_id}")
    for answer in "Cancel the order", "Decline to cancel":
        expect(button(seller, answer)).to_be_in_viewport()

    scans = f"/sandbox/shipments/{parcel.id}/scans"
    market.operator().post(scans, {"kind": "delivered"}).expect(200)
    wait_for(lambda: parcel.order()["status"], "delivered")
    complaint = {"reason": "not_received", "description": "It went to the old address."}
    dispute = ada.api.post_with_key(f"{parcel.path}/disputes", complaint).expect(201)
    desk = browse(market.staff("support"))
    for path in f"orders/{parcel.order_id}", f"disputes/{dispute['id']}":
        desk.goto(f"/staff/{path}")
        for text in "left with the earlier label", "Asked to cancel. Reason: Ordered by mistake.":
            expect(desk.locator(".timeline li", has_text=text)).to_contain_text(" · Ada")


def test_too_much_weight_gets_no_parcel(browse: Browse, market: Market) -> None:
    sam, ada = market.seller("Sam"), market.person("Ada")
    listing = sam.sell(
        category="clothing.women",  # 800 g
        quantity=30,
        delivery={"size": "medium", "from": "DE"},
        shipping_options=[{"method": "pickup", "price": euros(0)}],
    )
    ada.add_to_cart(ada.cart(), listing, 26)
    page = browse(ada, locale="en-DE", **PHONE)
    for path in "/cart", f"/checkouts/{ada.check_out(listing, 26)['id']}":
        page.goto(path)
        expect(page.get_by_text("too heavy for one parcel. Buy fewer")).to_be_visible()


def test_german_has_one_word_for_a_label() -> None:
    files = (Path(__file__).parents[3] / "config/texts/de").glob("*.json")
    texts = "".join(one.read_text() for one in files)
    assert "Etikett" in texts
    assert "Versandschein" not in texts


def test_the_cart_names_what_is_gone(browse: Browse, market: Market) -> None:
    sam, ada = market.seller("Sam"), market.person("Ada")
    cap, scarf = sam.sell(title="Black cap"), sam.sell(title="Scarf")
    for listing in cap, scarf:
        ada.add_to_cart(ada.cart(), listing)
    page = browse(ada, **PHONE)
    page.route_web_socket("**", lambda _: None)  # its start would load the cart again
    page.goto("/cart")
    expect(button(page, "Check out")).to_be_enabled()
    market.person("Bob").buy(cap)
    wait_for(lambda: sam.get_listing(cap)["status"], "sold_out")
    button(page, "Check out").click()
    expect(page.get_by_text("“Black cap” was sold.")).to_be_visible()

    page.goto(f"/checkouts/{ada.buy(scarf)['id']}")
    expect(link(page, "Cart").locator(".count")).to_have_text("1")
    assert [line["title"] for line in ada.cart()["lines"]] == ["Black cap"]


def test_a_seller_on_vacation_is_shown_as_away(browse: Browse, market: Market) -> None:
    sam, ada = market.seller("Sam"), market.person("Ada")
    listing = sam.sell()
    ada.add_to_cart(ada.cart(), listing)
    sam.api.post("/v1/me/seller/vacation", {}).expect(200)
    wait_for(lambda: sam.get_listing(listing)["status"], "paused")
    page = browse(ada, **PHONE)
    page.goto("/cart")
    expect(page.get_by_text("Sam is away. You can save")).to_be_visible()
    link(page, listing["title"]).click()
    expect(page.get_by_text("The seller is away")).to_be_visible()
    link(page, "Sam").first.click()
    expect(page.get_by_text("Sam is away, and has paused")).to_be_visible()
    sam.api.delete("/v1/me/seller/vacation").expect(200)
    assert ada.api.get(f"/v1/users/{sam.id}/absence").expect(200) == {"is_away": False}


def test_the_badges_count_what_is_left_to_see_and_do(browse: Browse, market: Market) -> None:
    sam, ada = market.seller("Sam"), market.person("Ada")
    offers = f"/v1/listings/{sam.sell()['id']}/offers"
    offer = ada.api.post_with_key(offers, {"amount": euros(4000)}).expect(201)
    order = ada.receive(sam.ship(ada.buy(sam.sell())))
    wait_for(lambda: sam.api.get("/v1/notifications").json["unread"], 3)
    page = browse(sam, **PHONE)
    page.goto(f"/orders/{order['id']}")
    expect(page.locator(".bell .count")).to_have_text("1")
    expect(link(page, "Messages")).to_contain_text("1 open offer")
    page.locator(".bell").click()
    expect(page.locator(".inbox-row:has(.count)")).to_contain_text("offered")
    sam.api.post(f"/v1/offers/{offer['id']}/reject").expect(200)
    expect(link(page, "Messages").locator(".count")).to_have_count(0)
