"""Questions, offers and the steps of an order in one conversation, on two phones."""

import re

from playwright.sync_api import expect

PHONE = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}


def button(page, name):
    return page.get_by_role("button", name=name)


def test_a_deal_runs_live_in_one_conversation(market, browse):
    seller, buyer = market.seller("Sam"), market.person("Bea")
    listing = seller.sell(title="Tent")
    path = f"/v1/listings/{listing['id']}/questions"
    buyer.api.post_with_key(path, {"text": "Is it dry?"}).expect(201)
    room = buyer.open_room(listing)
    sam, bea = browse(seller, **PHONE), browse(buyer, **PHONE)
    for page in sam, bea:
        page.goto(f"/messages/{room['id']}")
        expect(page.get_by_role("link", name="Tent €45.00")).to_be_visible()
    log = bea.get_by_role("log")

    button(sam, "Answer").click()
    sam.get_by_role("textbox", name="Answer").fill("Bone dry.")
    button(sam, "Publish answer").click()
    expect(log).to_contain_text("Bone dry.")

    button(bea, "Make an offer").click()
    bea.get_by_label("Your offer").fill("30")
    button(bea, "Send offer").click()
    button(sam, "Counter").click()
    sam.get_by_label("Your offer").fill("40")
    button(sam, "Send offer").click()
    button(bea, "Accept €40.00").click()
    expect(button(bea, "pay now")).to_be_visible()

    [offer] = buyer.api.get_all("/v1/offers")
    checkout = buyer.api.post_with_key("/v1/checkouts", {"offer_id": offer["id"]}).expect(201)
    checkout = buyer.pay(checkout)
    expect(sam.get_by_role("log")).to_contain_text("Ordered and paid")
    seller.send_message(room, "It leaves today.")
    seller.ship(checkout)
    steps = ["Is it dry", "€30", "€40", "Ordered and paid", "It leaves today", "Shipped"]
    expect(log).to_contain_text(re.compile(".*".join(steps), re.DOTALL))

    # The next step stays within reach when messages have pushed it out of sight.
    seller.send_message(room, "A long story.\n" * 40)
    bea.get_by_role("link", name="Next step").click()
    expect(log.get_by_role("button").filter(has_text="receipt")).to_be_in_viewport()

    bea.get_by_role("textbox", name="Message").fill("Half a thou")
    bea.get_by_role("link", name="See the order").click()
    button(bea, "Write to Sam").click()
    expect(bea).to_have_url(f"/messages/{room['id']}")
    bea.reload()
    expect(bea.get_by_role("link", name="Tent €40.00 · Shipped")).to_be_visible()
    expect(bea.get_by_role("textbox", name="Message")).to_have_value("Half a thou")

    sam.goto("/notifications")
    expect(sam.get_by_role("link", name="Sold: Tent")).to_contain_text("Bea paid €40.00.")
