"""Accounts, listings, purchases and conversations in real browsers."""

from harness.cluster import Cluster
from harness.node import Node
from harness.parcels import RECIPIENT
from harness.safeguards import lift
from harness.story import PASSWORD, Market, euros
from harness.waiting import wait_until
from playwright.sync_api import expect
from shop.shop_steps import button, field, fill, heading, hold_request, link, sign_in


def wait_until_listed(seller, count=1):
    """The public list of listings is updated after the response to the seller."""
    wait_until(lambda: len(seller.api.get_all(f"/v1/listings?seller_id={seller.id}")) == count,
               "the listings are in the public list", 30)


def buy_now(page, listing):
    """Opens the listing and begins to buy it, until it can be paid."""
    page.goto(f"/listings/{listing['id']}")
    button(page, "Buy now").click()
    expect(button(page, "Pay €45.00")).to_be_visible()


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

    wait_until_listed(sam)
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
    line = buyer.get_by_role("listitem").filter(has_text="1 × €450.00")
    expect(line).to_contain_text("Red tandem")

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
        wait_until(lambda: sam.api.get("/v1/orders?role=seller").expect(200, 503, 504).get("data"),
                   "the order is listed after the election", 30, pause=0.2)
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
    routes = []
    for page in pages:
        held = hold_request(page, "**/reserve")
        page.goto(f"/listings/{listing['id']}")
        button(page, "Buy now").click()
        routes.append(held())
    for route in routes:
        route.continue_()

    for page in pages:
        expect(button(page, "Pay €45.00").or_(page.get_by_role("alert"))).to_be_visible()
    [winner] = [page for page in pages if button(page, "Pay €45.00").is_visible()]
    button(winner, "Pay €45.00").click()
    expect(heading(winner, "It is yours")).to_be_visible()
    assert len(wait_until(lambda: sam.orders("seller"), "the order is listed", 30)) == 1


def test_another_card_is_taken_after_a_declined_one(browse, market):
    page = browse(market.person())
    buy_now(page, market.seller().sell())
    page.get_by_role("radio", name="Visa, declined").check(force=True)
    button(page, "Pay €45.00").click()
    expect(page.get_by_role("alert")).to_contain_text("The bank declined the card.")

    page.get_by_role("radio", name="Visa, accepted").check(force=True)
    button(page, "Pay €45.00").click()
    expect(heading(page, "It is yours")).to_be_visible()


def test_second_step_of_a_payment_survives_a_reload(browse, market):
    page = browse(market.person())
    buy_now(page, market.seller().sell())
    for choice in ("Use another card", "Confirm the payment"):
        page.get_by_role("radio", name="Visa, needs confirmation").check(force=True)
        button(page, "Pay €45.00").click()
        expect(heading(page, "Your bank asks for a confirmation")).to_be_focused()
        page.reload()
        button(page, choice).click()
    expect(heading(page, "It is yours")).to_be_visible()


def test_expired_reservation_can_be_made_again(browse):
    with Node({"checkout.reservation_ms": 4000}) as node:
        market = Market(node.http, node.admin)
        page = browse(market.person())
        page.goto(f"/listings/{market.seller().sell()['id']}")
        button(page, "Buy now").click()
        expect(heading(page, "The reservation has ended")).to_be_visible()
        # Check the response: a slow browser may not show so short a reservation.
        with page.expect_response("**/reserve") as reserved:
            button(page, "Reserve it again").click()
        assert reserved.value.json()["status"] == "reserved"


def test_tabs_renew_their_session_together(browse, market):
    ada = market.person("Ada")
    first = browse()
    first.context.clock.install()
    first.goto("/sign-in?next=/account")
    sign_in(first, ada)
    expect(heading(first, "Ada")).to_be_visible()

    first.goto("about:blank")  # or this page begins a renewal that the navigation interrupts
    renewals = []
    first.context.on("request", lambda request: request.url.endswith("/auth/refresh")
                     and renewals.append(request))
    tabs = [first, first.context.new_page()]
    first.context.clock.fast_forward("10:00")  # an access token is valid for five minutes
    for tab in tabs:
        tab.goto("/account", wait_until="commit")
    for tab in tabs:
        expect(heading(tab, "Ada")).to_be_visible()
    # The lock can reach the second tab before the first tab's write to the local storage does.
    assert [request.response().status for request in renewals] in ([200], [200, 200])


def test_message_written_offline_is_sent_later_and_once(browse, market):
    sam, ada = market.seller("Sam"), market.person("Ada")
    room = ada.open_room(sam.sell())
    page = browse(ada)
    page.clock.install()
    page.goto(f"/messages/{room['id']}")
    log = page.get_by_role("log")
    send_message(page, "Are you there?")
    wait_until(lambda: len(sam.messages(room)) == 1, "the message has arrived", 30)
    expect(log).not_to_contain_text("Waits to be sent")
    expect(page.get_by_text("Connecting")).to_be_hidden()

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
    page, visitor = browse(market.person()), browse()
    for one in page, visitor:
        one.goto(f"/listings/{listing['id']}")
        expect(one.get_by_text("€45", exact=True)).to_be_visible()
    sam.edit(listing, price=euros(3900))
    expect(page.get_by_text("The seller changed the price to €39.00")).to_be_visible()
    expect(visitor.get_by_text("€39", exact=True)).to_be_visible()


def test_pending_payment_continues_after_a_reload(browse, market):
    ada = market.person()
    page = browse(ada)
    buy_now(page, market.seller().sell())
    page.get_by_role("radio", name="Visa, no answer").check(force=True)
    with page.expect_request("**/complete") as first:
        button(page, "Pay €45.00").click()
    expect(page.get_by_text("Waiting for your bank")).to_be_visible()
    with page.expect_request("**/complete") as second:
        page.reload()
    expect(page.get_by_text("Waiting for your bank")).to_be_visible()
    assert second.value.headers["idempotency-key"] == first.value.headers["idempotency-key"]
    button(page, "Cancel the purchase").click()
    expect(heading(page, "The purchase is cancelled")).to_be_visible()
    assert ada.orders() == []


def test_a_total_that_another_tab_has_changed_is_shown_before_it_is_paid(browse, market):
    sam, ada = market.seller(), market.person()
    options = [{"method": "standard", "price": euros(490)}, {"method": "pickup", "price": euros(0)}]
    checkout = ada.check_out(sam.sell(shipping_options=options))

    def choose(method):
        body = {"address": RECIPIENT, "shipments": [{"seller_id": sam.id, "method": method}]}
        ada.api.patch(f"/v1/checkouts/{checkout['id']}", body).expect(200)

    def change_before_the_payment(route):
        choose("standard")
        route.continue_()

    choose("pickup")
    page = browse(ada)
    page.goto(f"/checkouts/{checkout['id']}")
    page.route("**/complete", change_before_the_payment, times=1)
    button(page, "Pay €45.00").click()
    expect(page.get_by_text("The total is now €49.90")).to_be_visible()
    assert ada.get_checkout(checkout)["payment_id"] is None
    button(page, "Pay €49.90").click()
    wait_until(lambda: ada.get_checkout(checkout)["status"] == "completed", "the checkout is paid")


def test_an_address_that_another_tab_has_changed_is_shown_before_the_payment(browse, market):
    sam, ada = market.seller(), market.person()
    options = [{"method": "standard", "price": euros(490)}]
    checkout = ada.check_out(sam.sell(shipping_options=options))
    path = f"/v1/checkouts/{checkout['id']}"
    shipments = [{"seller_id": sam.id, "method": "standard"}]
    ada.api.patch(path, {"address": RECIPIENT, "shipments": shipments}).expect(200)
    page = browse(ada)
    page.goto(f"/checkouts/{checkout['id']}")
    expect(button(page, "Pay €49.90")).to_be_enabled()
    ada.api.patch(path, {"address": RECIPIENT | {"line1": "99 Other Road"}}).expect(200)
    button(page, "Pay €49.90").click()
    expect(page.get_by_text("The address has just been changed")).to_be_visible()
    expect(page.get_by_text("99 Other Road")).to_be_visible()
    assert ada.get_checkout(checkout)["payment_id"] is None
    button(page, "Pay €49.90").click()
    wait_until(lambda: ada.get_checkout(checkout)["status"] == "completed", "the checkout is paid")


def test_sign_up_stores_no_password(browse):
    page = browse()
    held = hold_request(page, "**/auth/signup")
    page.goto("/sign-up?next=/account")
    fill(page, {"Name": "Nora", "Email": "nora@example.org", "Password": PASSWORD})
    button(page, "Create account").click()
    route = held()
    assert PASSWORD not in page.evaluate("JSON.stringify([sessionStorage, localStorage])")
    route.continue_()
    expect(heading(page, "Nora")).to_be_visible()


def test_account_can_be_changed(browse, market):
    ada = market.person("Ada")
    page = browse(ada)
    page.goto("/account")
    field(page, "Name").fill("Ada King")
    button(page, "Save").click()
    expect(heading(page, "Ada King")).to_be_visible()

    addresses = page.get_by_role("region", name="Addresses")
    button(page, "Add an address").click()
    fill(page, {"Name on the parcel": "A. King", "Street and number": "Ring 1",
                "Postal code": "1010", "City": "Vienna"})
    page.get_by_role("button", name="Country").press_sequentially("Austri")
    button(addresses, "Save").click()
    expect(addresses).to_contain_text("1010 Vienna, Austria")

    sessions = page.get_by_role("region", name="Where you are signed in")
    with page.expect_response("**/auth/refresh"):
        page.context.clear_cookies(name="access_token")  # the page has to renew its session
        button(sessions, "Sign out").click()
    expect(sessions.get_by_role("listitem")).to_have_count(1)

    fill(page, {"Current password": "not my password", "New password": "four other long words"})
    button(page, "Change password").click()
    expect(page.get_by_text("This is not your current password.")).to_be_visible()
    field(page, "Current password").fill(PASSWORD)
    field(page, "New password").press("Enter")
    expect(page.get_by_text("Password changed.")).to_be_visible()

    button(page, "Sign out").click()
    expect(heading(page, "Good things")).to_be_visible()
    link(page, "Sign in").click()
    fill(page, {"Email": ada.email, "Password": "four other long words"})
    button(page, "Sign in").click()
    expect(link(page, "Orders")).to_be_visible()


def test_cart_problems_are_solved_by_one_click(browse, market):
    sam, ada = market.seller(), market.person()
    listing = sam.sell(quantity=3)
    ada.add_to_cart(ada.cart(), listing, 3)
    sam.edit(listing, price=euros(5000))
    sam.adjust_stock(listing, -1)
    page = browse(ada)
    page.goto("/cart")
    expect(button(page, "Check out")).to_be_disabled()
    for solution in "Take it for €50.00", "Take 2":
        button(page, solution).click()
        expect(button(page, solution)).to_be_hidden()
    button(page, "Check out").click()
    expect(button(page, "Pay €100.00")).to_be_visible()


def test_list_grows_on_scrolling_and_keeps_its_place(browse, market):
    sam = market.seller()
    for number in range(30):
        sam.sell(title=f"Volume {number:02}", category="books", price=euros(100 * number))
    wait_until_listed(sam, 30)
    page = browse(viewport={"width": 360, "height": 740})
    page.goto("/?category=books&sort=price&from=1")
    expect(link(page, "Volume")).to_have_count(24)
    link(page, "Volume 24").scroll_into_view_if_needed()
    expect(link(page, "Volume")).to_have_count(29)
    link(page, "Volume 29").click()
    expect(page.get_by_role("button", name="Buy now")).to_be_visible()
    page.go_back()
    expect(link(page, "Volume 29")).to_be_in_viewport()


def test_unsaved_edit_survives_pause_and_restock(browse, market):
    sam, yen = market.seller(), {"amount": 1500, "currency": "JPY"}
    listing = sam.sell(price=yen)
    page = browse(sam)
    page.goto(f"/sell/{listing['id']}")
    expect(page.get_by_role("button", name="Currency")).to_have_text("JPY")
    field(page, "Title").fill("Green bicycle")
    button(page, "Pause").click()
    expect(button(page, "Sell again")).to_be_focused()
    button(page, "Change stock").click()
    expect(page.get_by_text("2 of 2 left")).to_be_visible()
    button(page, "Save").click()
    expect(heading(page, "Green bicycle")).to_be_visible()
    assert sam.get_listing(listing)["price"] == yen


def test_seller_sees_who_asked_and_answers(browse, market):
    lift(market, "contacts_per_day")
    sam, ada = market.seller("Sam"), market.person("Ada")
    listing = sam.sell()
    ada.send_message(ada.open_room(listing), "Can I try it?")
    for _ in range(30):  # a full page of later conversations
        ada.send_message(ada.open_room(sam.sell()), "And this one?")
    seller, buyer = browse(sam), browse(ada)
    buyer.goto(f"/listings/{listing['id']}")
    field(buyer, "Your question").fill("Has it a bell?")
    button(buyer, "Ask publicly").click()
    expect(buyer.get_by_role("listitem").filter(has_text="Has it a bell?")).to_be_visible()

    seller.goto(f"/sell/{listing['id']}")
    expect(link(seller, "Can I try it?")).to_be_visible()
    button(seller, "Answer").click()
    field(seller, "Answer").fill("A loud one.")
    button(seller, "Publish answer").click()
    expect(seller.get_by_role("blockquote")).to_contain_text("A loud one.")
    buyer.reload()
    expect(buyer.get_by_role("blockquote")).to_contain_text("A loud one.")


def press_tab_until(page, role, name):
    """Moves the focus to this element by the Tab key alone."""
    target = page.get_by_role(role, name=name).first
    expect(target).to_be_visible()
    for _ in range(100):
        if target.evaluate("element => element === document.activeElement"):
            return
        page.keyboard.press("Tab")
    raise AssertionError(f"Tab does not reach the {role} {name!r}")


def press(page, role, name, key="Enter"):
    press_tab_until(page, role, name)
    page.keyboard.press(key)


def type_into(page, name, text):
    press_tab_until(page, "textbox", name)
    page.keyboard.type(text)


def test_listing_by_keyboard_alone(browse, market):
    page = browse(market.person())
    page.goto("/sell")
    press(page, "link", "Sell something")
    type_into(page, "Title", "Piano")
    press(page, "button", "Category", key="ArrowDown")
    expect(page.get_by_role("searchbox", name="Search the categories")).to_be_focused()
    page.keyboard.type("instrum")
    expect(page.get_by_role("option").first).to_have_attribute("data-focused", "true")
    page.keyboard.press("Enter")
    expect(page.get_by_role("button", name="Category")).to_be_focused()
    type_into(page, "Price", "300")
    press(page, "button", "Save as a draft")
    expect(page.get_by_text("Draft", exact=True)).to_be_visible()
    press(page, "button", "Put it up for sale")
    expect(link(page, "List another")).to_be_visible()
    expect(page.get_by_role("heading", level=1)).to_be_focused()


def test_chat_and_cart_by_keyboard_alone(browse, market):
    sam = market.seller()
    page = browse(market.person())
    page.goto(f"/listings/{sam.sell(quantity=3)['id']}")
    press(page, "button", "Add to cart")
    expect(link(page, "Cart 1 item")).to_be_visible()
    page.get_by_role("heading", level=1).focus()  # the seller's card is above the buttons
    press(page, "button", "Ask the seller")
    type_into(page, "Message", "Hello\n")
    expect(link(page, "You: Hello")).to_be_visible()
    press(page, "link", "Cart 1 item")
    press(page, "button", "One more")
    expect(page.get_by_role("definition")).to_have_text("€90.00")
    expect(button(page, "One more")).to_be_focused()
    press(page, "button", "Check out")
    expect(button(page, "Pay €90.00")).to_be_visible()


def test_purchase_by_keyboard_alone(browse, market):
    sam, ada = market.seller("Sam"), market.person("Ada")
    sam.sell(title="Keyboard stand")
    wait_until_listed(sam)
    page = browse()
    page.goto("/")
    press(page, "link", "Keyboard stand")
    press(page, "button", "Buy now")
    type_into(page, "Email", ada.email)
    type_into(page, "Password", PASSWORD + "\n")
    press(page, "radio", "Visa, accepted", key="ArrowDown")
    expect(page.get_by_role("radio", name="Visa, declined")).to_be_checked()
    page.keyboard.press("ArrowUp")
    press(page, "button", "Pay €45.00")
    press(page, "link", "See your order")
    expect(button(page, "Write to Sam")).to_be_visible()
