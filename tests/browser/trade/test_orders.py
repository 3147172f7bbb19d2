"""The steps after a purchase, in real browsers: delivery, payout, return and dispute."""

from harness.node import Node
from harness.payouts import balance, wait_for
from harness.story import Market
from playwright.sync_api import expect
from operations.test_admin import TOKEN, ProtectedNode
from shop.test_shop import button, fill, heading, link


def buy(browse, market):
    """Ada buys Sam's bicycle. Returns their pages, which show the order."""
    sam = market.seller("Sam")
    buyer, seller = browse(market.person("Ada")), browse(sam)
    buyer.goto(f"/listings/{sam.sell()['id']}")
    button(buyer, "Buy now").click()
    button(buyer, "Pay €45.00").click()
    link(buyer, "See your order").click()
    seller.goto("/orders?role=seller")
    link(seller, "Next: Mark as shipped").click()
    return buyer, seller


def take_step(page, name, texts=None, choice=None):
    button(page, name).click()
    form = page.get_by_role("form", name=name)
    if choice:
        form.get_by_role("radio", name=choice).check()
    fill(form, texts or {})
    button(form, name).click()
    expect(form).to_have_count(0)


def fact(page, name):
    return page.locator(f"dt:text-is('{name}') + dd")


def test_buy_ship_receive_and_review_the_payout(browse, market):
    buyer, seller = buy(browse, market)
    take_step(seller, "Mark as shipped", {"Carrier": "DHL", "Tracking number": "0034"})
    expect(fact(buyer, "Parcel")).to_have_text("DHL 0034")
    take_step(buyer, "Confirm receipt")
    expect(heading(seller, "Received")).to_be_visible()
    expect(fact(seller, "You earn")).to_have_text("€40.50")

    seller.goto("/sell/payouts")
    expect(fact(seller, "Available")).to_have_text("€40.50")
    seller.get_by_role("button", name="Country of your residence").click()
    seller.get_by_role("option", name="Finland").click()
    button(seller, "Set up payouts").click()
    button(seller, "Accepts them").click()
    expect(button(seller, "Change details")).to_be_visible()
    market.operator().post_with_key("/admin/payouts/run", {}).expect(202)
    seller.get_by_text("Paid to your bank").click()
    expect(link(seller, "Blue bicycle")).to_be_visible()

    link(buyer, "Receipt").click()
    expect(button(buyer, "Print")).to_be_visible()
    buyer.emulate_media(media="print")
    expect(fact(buyer, "Total")).to_have_text("€45.00")
    expect(buyer.locator("a:visible, button:visible")).to_have_count(0)


def test_buy_return_and_refund(browse, market):
    buyer, seller = buy(browse, market)
    take_step(seller, "Mark as shipped", {"Carrier": "DHL"})
    take_step(buyer, "Confirm receipt")
    take_step(buyer, "Return items", {"Reason": "Too small"})
    expect(fact(seller, "Reason")).to_have_text("Too small")
    take_step(seller, "Approve the return")
    take_step(buyer, "Mark as sent back", {"Carrier": "UPS"})
    take_step(seller, "Confirm the return", choice="Yes")
    expect(fact(buyer, "Paid back")).to_have_text("-€45.00")
    expect(fact(seller, "You earn")).to_have_text("€0.00")
    link(buyer, "Blue bicycle").click()
    expect(button(buyer, "Buy now · €45.00")).to_be_enabled()


def test_the_buyer_releases_held_money_after_a_refund_of_one_piece(browse):
    with Node({"orders.hold_until_completed": "true"}) as node:
        market = Market(node.http, node.admin)
        sam, ada = market.seller("Sam"), market.person("Ada")
        order = ada.receive(sam.ship(ada.buy(sam.sell(quantity=3), 3)))
        buyer, seller = browse(ada), browse(sam)
        for page in buyer, seller:
            page.goto(f"/orders/{order['id']}")
        expect(seller.get_by_text("We keep the money until the return period ends")).to_be_visible()
        take_step(seller, "Give a refund", {"Blue bicycle": "1"}, choice="Items")
        expect(buyer.get_by_text("€45.00 (by the seller)")).to_be_visible()
        wait_for(lambda: balance(sam), (8100, 0, 0))
        take_step(buyer, "Everything is fine")
        expect(heading(seller, "Completed")).to_be_visible()
        wait_for(lambda: balance(sam), (0, 0, 8100))


def test_an_operator_decides_a_dispute(browse):
    with ProtectedNode(environment={"RESALEHUB_ADMIN_TOKEN": TOKEN}) as node:
        buyer, seller = buy(browse, Market(node.http, node.admin))
        take_step(seller, "Mark as shipped", {"Carrier": "DHL"})
        take_step(buyer, "Report a problem", {"What happened?": "<b>Bent</b>"}, choice="Damaged")
        for page in buyer, seller:
            link(page, "See the dispute").click()
        take_step(seller, "Propose a solution", {"Amount": "2"}, choice="Partial refund")
        expect(buyer.get_by_text("Sam proposes: Partial refund: €2.00")).to_be_visible()
        fill(buyer, {"Facts, or links to photos": "A new wheel costs 15"})
        button(buyer, "Add evidence").click()
        expect(seller.get_by_text("A new wheel costs 15")).to_be_visible()
        take_step(buyer, "Ask our team to decide")

        operator = browse()
        operator.goto(f"http://{node.admin}/console#disputes")
        operator.get_by_label("Admin token").fill(TOKEN)
        button(operator, "Continue").click()
        link(operator, "Blue bicycle").click()
        expect(operator.get_by_text("<b>Bent</b>")).to_be_visible()
        expect(operator.get_by_text("A new wheel costs 15")).to_be_visible()
        operator.get_by_label("Outcome").select_option("refund_partial")
        operator.get_by_label("Amount").fill("15")
        operator.get_by_label("Reasons").fill("The wheel must be replaced.")
        button(operator, "Decide").click()
        expect(operator.get_by_text("Status: resolved")).to_be_visible()

        for page in buyer, seller:
            take_step(page, "Accept the decision")
        link(buyer, "See the order").click()
        expect(fact(buyer, "Paid back")).to_have_text("-€15.00")
