"""Purchases and conversations in real browsers."""

from harness.cluster import Cluster
from harness.node import Node
from harness.story import PASSWORD, Market
from harness.waiting import wait_until
from playwright.sync_api import expect


def button(page, name):
    return page.get_by_role("button", name=name, exact=True)


def link(page, name):
    return page.get_by_role("link", name=name)


def heading(page, name):
    return page.get_by_role("heading", name=name)


def buy_now(page, listing):
    """Opens the listing and begins to buy it, until it can be paid."""
    page.goto(f"/listings/{listing['id']}")
    button(page, "Buy now").click()
    expect(button(page, "Pay €45.00")).to_be_visible()


def sign_in(page, person):
    page.get_by_role("textbox", name="Email").fill(person.email)
    page.get_by_role("textbox", name="Password").fill(PASSWORD)
    button(page, "Sign in").click()


def send_message(page, text):
    page.get_by_role("textbox", name="Message").fill(text)
    button(page, "Send").click()


def test_two_people_trade(browse, market):
    sam, ada = market.person("Sam"), market.person("Ada")
    seller, buyer = browse(sam), browse(ada)

    seller.goto("/")
    link(seller, "Sell").click()
    link(seller, "Sell something").click()
    seller.get_by_role("textbox", name="Title").fill("Red tandem")
    seller.get_by_role("button", name="Category").click()
    seller.get_by_role("option", name="City bikes").click()
    seller.get_by_role("textbox", name="Price").fill("450")
    seller.get_by_role("textbox", name="Description").fill("For two people who agree.")
    button(seller, "Put it up for sale").click()
    expect(seller.get_by_text("It is for sale now")).to_be_visible()

    buyer.goto("/")
    link(buyer, "Bicycles").click()
    link(buyer, "City bikes").click()
    link(buyer, "Red tandem").click()
    button(buyer, "Ask the seller").click()
    send_message(buyer, "Who sits in front?")

    link(seller, "Messages 1 unread").click()
    link(seller, "Who sits in front?").click()
    send_message(seller, "Whoever can steer.")
    expect(buyer.get_by_role("log")).to_contain_text("Whoever can steer.")

    link(buyer, "Red tandem").last.click()
    button(buyer, "Add to cart").click()
    link(buyer, "Go to cart").click()
    button(buyer, "Check out").click()
    button(buyer, "Pay €450.00").click()
    expect(heading(buyer, "It is yours")).to_be_visible()
    link(buyer, "See your order").click()
    expect(link(buyer, "Red tandem")).to_be_visible()

    link(seller, "Orders").click()
    link(seller, "Sold").click()
    link(seller, "Red tandem Ada").click()
    expect(button(seller, "Write to Ada")).to_be_visible()


def test_purchase_is_made_once_although_the_node_is_killed(browse):
    with Cluster(3, partitions=4) as cluster:
        cluster.wait_until_fully_replicated()
        node = cluster[1]
        sam, ada = cluster[0].market().seller("Sam"), node.market().person("Ada")
        seller, buyer = browse(sam), browse(ada)
        buy_now(buyer, sam.sell())

        def kill_node_before_its_response(route):
            route.fetch()
            node.kill()
            route.abort()

        buyer.route("**/complete", kill_node_before_its_response, times=1)
        with buyer.expect_event("requestfailed"):
            button(buyer, "Pay €45.00").click()
        seller.goto("/orders?role=seller")
        expect(link(seller, "Blue bicycle Ada")).to_be_visible()

        node.start()
        wait_until(node.ready, "the node is ready again", 30)
        buyer.reload()
        expect(heading(buyer, "It is yours")).to_be_visible()
        buyer.goto("/orders")
        expect(link(buyer, "Blue bicycle Sam")).to_have_count(1)
        assert len(sam.orders("seller")) == 1
        assert len(node.market().captures(due=1)) == 1


def test_last_piece_is_sold_to_one_of_two(browse, market):
    sam = market.seller("Sam")
    listing = sam.sell()
    pages = [browse(market.person(name)) for name in ("Ada", "Bea")]
    for page in pages:
        page.goto(f"/listings/{listing['id']}")
        expect(button(page, "Buy now")).to_be_visible()
    for page in pages:
        button(page, "Buy now").click()

    for page in pages:
        expect(button(page, "Pay €45.00").or_(page.get_by_role("alert"))).to_be_visible()
    [winner] = [page for page in pages if button(page, "Pay €45.00").is_visible()]
    button(winner, "Pay €45.00").click()
    expect(heading(winner, "It is yours")).to_be_visible()
    assert len(sam.orders("seller")) == 1


def test_another_card_is_taken_after_a_declined_one(browse, market):
    page = browse(market.person())
    buy_now(page, market.seller().sell())
    page.get_by_role("radio", name="Visa, declined").check(force=True)
    button(page, "Pay €45.00").click()
    expect(page.get_by_role("alert")).to_contain_text("The bank declined the card.")

    page.get_by_role("radio", name="Visa, accepted").check(force=True)
    button(page, "Pay €45.00").click()
    expect(heading(page, "It is yours")).to_be_visible()


def test_expired_reservation_can_be_made_again(browse):
    with Node({"checkout.reservation_ms": 4000}) as node:
        market = Market(node.http, node.admin)
        page = browse(market.person())
        buy_now(page, market.seller().sell())
        expect(heading(page, "The reservation has ended")).to_be_visible()
        button(page, "Reserve it again").click()
        expect(button(page, "Pay €45.00")).to_be_visible()


def test_tabs_renew_their_session_together(browse, market):
    ada = market.person("Ada")
    first = browse()
    first.context.clock.install()
    first.goto("/sign-in?next=/account")
    sign_in(first, ada)
    expect(heading(first, "Ada")).to_be_visible()

    renewals = []
    first.context.on("request", lambda request: request.url.endswith("/auth/refresh")
                     and renewals.append(request))
    tabs = [first, first.context.new_page()]
    first.context.clock.fast_forward("10:00")  # an access token is valid for five minutes
    for tab in tabs:
        tab.goto("/account", wait_until="commit")
    for tab in tabs:
        expect(heading(tab, "Ada")).to_be_visible()
    assert len(renewals) == 1


def test_message_written_offline_is_sent_later_and_once(browse, market):
    sam, ada = market.seller("Sam"), market.person("Ada")
    room = ada.open_room(sam.sell())
    page = browse(ada)
    page.clock.install()
    page.goto(f"/messages/{room['id']}")
    log = page.get_by_role("log")
    send_message(page, "Are you there?")
    wait_until(lambda: len(sam.messages(room)) == 1, "the message has arrived")

    page.context.set_offline(True)
    send_message(page, "I am in a tunnel.")
    expect(log).to_contain_text("Waits to be sent")
    page.clock.fast_forward(10_000)
    sam.send_message(room, "I am here.")
    expect(log).not_to_contain_text("I am here.")

    page.context.set_offline(False)
    expect(log).not_to_contain_text("Waits to be sent")
    texts = ["Are you there?", "I am here.", "I am in a tunnel."]
    expect(log.get_by_role("paragraph")).to_have_text(texts)
    assert [one["text"] for one in sam.messages(room)] == texts


def test_price_changes_while_somebody_looks(browse, market):
    sam = market.seller("Sam")
    listing = sam.sell()
    page = browse(market.person())
    page.goto(f"/listings/{listing['id']}")
    expect(button(page, "Buy now")).to_be_visible()
    sam.edit(listing, price={"amount": 3900, "currency": "EUR"})
    expect(page.get_by_text("The seller changed the price to €39.00")).to_be_visible()


def press_tab_until(page, role, name):
    """Moves the focus to this element by the Tab key alone."""
    target = page.get_by_role(role, name=name).first
    expect(target).to_be_visible()
    for _ in range(100):
        if target.evaluate("element => element === document.activeElement"):
            return
        page.keyboard.press("Tab")
    raise AssertionError(f"Tab does not reach the {role} {name!r}")


def test_purchase_by_keyboard_alone(browse, market):
    market.seller("Sam").sell(title="Keyboard stand")
    ada = market.person("Ada")
    page = browse()
    page.goto("/")

    def press(role, name, key="Enter"):
        press_tab_until(page, role, name)
        page.keyboard.press(key)

    press("link", "Keyboard stand")
    press("link", "Sign in to buy")
    press_tab_until(page, "textbox", "Email")
    page.keyboard.type(ada.email)
    press_tab_until(page, "textbox", "Password")
    page.keyboard.type(PASSWORD)
    page.keyboard.press("Enter")
    press("button", "Buy now")
    press("radio", "Visa, accepted", key="ArrowDown")
    expect(page.get_by_role("radio", name="Visa, declined")).to_be_checked()
    page.keyboard.press("ArrowUp")
    press("button", "Pay €45.00")
    press("link", "See your order")
    expect(button(page, "Write to Sam")).to_be_visible()
