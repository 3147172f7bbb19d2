"""People find, count and download their own orders, offers and conversations."""

import csv
import datetime
import io
from urllib.parse import quote

import pytest
from harness import books, releases
from harness.client import Client
from harness.node import Node
from harness.story import Market, euros
from harness.waiting import wait_until

ADDRESS = {"name": "Zoë Quill", "line1": "Quay 5", "postal_code": "1010", "city": "Wien",
           "country": "AT"}
POSTAGE = [{"method": "standard", "price": euros(490)}]
OPEN_OFFER = ("pending_seller", "pending_buyer", "accepting", "accepted", "checking_out")


def ids(client, path, limit=100):
    return [one["id"] for one in client.get_all(path, limit)]


def wait_for_sales(seller, count):
    wait_until(lambda: len(seller.orders("seller")) == count, "all sales are listed")


def buy_together(buyer, *listings):
    """Returns the id of one order with these listings, which goes to ADDRESS."""
    cart = buyer.cart()
    for one in listings:
        buyer.add_to_cart(cart, one)
    body = {"cart_id": cart["id"], "address": ADDRESS,
            "shipments": [{"seller_id": listings[0]["seller_id"], "method": "standard"}]}
    return buyer.pay(buyer.api.post_with_key("/v1/checkouts", body).expect(201))["order_ids"][0]


def sales_file(seller, query="", separator=","):
    response = seller.api.get(f"/v1/me/seller/sales.csv?{query}")
    assert response.status == 200, response
    text = io.StringIO(response.body.decode("utf-8-sig"))
    return list(csv.DictReader(text, delimiter=separator))


def test_a_return_behind_fifty_later_sales_is_counted(seller, buyer):
    listing = seller.sell(quantity=52)
    first = buyer.receive(seller.ship(buyer.buy(listing)))
    for _ in range(50):
        seller.ship(buyer.buy(listing))
    newest = buyer.buy(listing)["order_ids"][0]
    wait_for_sales(seller, 52)
    path = f"/v1/orders/{first['id']}"

    def waiting(person, role):
        listed = ids(person.api, f"/v1/orders?role={role}&needs_action=true", 1)
        counts = person.api.get("/v1/me/order-summary").expect(200)[role]
        assert counts == {"orders": 50, "need_action": len(listed)}
        return listed

    buyer.api.post(f"{path}/request-return", {"reason": "Too small"}).expect(200)
    assert (waiting(seller, "seller"), waiting(buyer, "buyer")) == ([newest, first["id"]], [])
    seller.api.post(f"{path}/reject-return", {"reason": "Used"}).expect(200)
    assert (waiting(seller, "seller"), waiting(buyer, "buyer")) == ([newest], [first["id"]])


def test_new_sales_are_counted_however_many_the_market_has(start_node):
    node = start_node()
    market = Market(node.http, node.admin)
    seller, dealer, buyer = market.seller(), market.seller(), market.person()
    listing, goods = seller.sell(quantity=4), dealer.sell(quantity=200)
    new, accepted, shipped, doubted = (buyer.buy(listing)["order_ids"][0] for _ in range(4))
    seller.api.post(f"/v1/orders/{accepted}/accept").expect(200)
    seller.ship({"order_ids": [shipped]})
    path = f"/v1/orders/{doubted}"
    payment = seller.api.get(path).expect(200)["payment_id"]
    charge = buyer.api.get(f"/v1/payments/{payment}").expect(200)["provider_ref"]
    market.operator().post(f"/sandbox/payments/{charge}/chargeback",
                           {"status": "needs_response"}).expect(200)
    wait_until(lambda: not seller.api.get(path).expect(200)["timers"], "its sending is stopped")
    wait_for_sales(seller, 4)

    def count(person):
        return person.api.get("/v1/me/order-summary").expect(200)["seller"]["need_action"]

    def check_the_seller():
        assert ids(seller.api, "/v1/orders?role=seller&needs_action=true", 1) == [accepted, new]
        assert count(seller) == 2

    check_the_seller()
    for _ in range(200):
        buyer.buy(goods)
    wait_until(lambda: count(dealer) == 200, "the dealer's sales are counted")
    check_the_seller()


@pytest.mark.parametrize("is_shipped", [False, True], ids=["new", "shipped"])
def test_one_search_finds_an_order(market, seller, buyer, is_shipped):
    mara = market.person("Mara Lind")
    wanted = buy_together(mara, seller.sell(title="Green lamp", shipping_options=POSTAGE),
                          seller.sell(title="Crème jug", sku="Shelf-007", shipping_options=POSTAGE))
    other = seller.sell(title="Green chair", quantity=25)
    for _ in range(25):
        seller.ship(buyer.buy(other))
    if is_shipped:
        seller.ship({"order_ids": [wanted]})
    wait_for_sales(seller, 26)

    def found(person, role, text, more=""):
        page = person.api.get(f"/v1/orders?role={role}&q={quote(text)}{more}").expect(200)
        assert not page["page"]["has_more"]
        return [one["id"] for one in page["data"]]

    for text in ("LAMP", "creme", "shelf-007", "lind mara", "zoe quill", "green Mara", wanted,
                 f"{wanted[-8:-4]}-{wanted[-4:]}"):
        assert found(seller, "seller", text) == [wanted], text
    assert found(seller, "seller", "lamp", "&needs_action=true") == ([] if is_shipped else [wanted])
    assert found(seller, "seller", "lamp", "&status=shipped") == ([wanted] if is_shipped else [])
    for text in "sofa", mara.email:
        assert found(seller, "seller", text) == []
    assert found(mara, "buyer", "jug") == found(mara, "buyer", seller.name) == [wanted]
    assert found(mara, "buyer", "shelf-007") == found(buyer, "buyer", "lamp") == []
    assert len(set(ids(seller.api, "/v1/orders?role=seller&q=green", 7))) == 26


def test_orders_are_filtered_by_their_day(seller, buyer):
    order = seller.api.get(f"/v1/orders/{buyer.buy(seller.sell())['order_ids'][0]}").expect(200)
    wait_for_sales(seller, 1)
    day = datetime.date.fromisoformat(order["placed_at"][:10])
    before, after = day - datetime.timedelta(1), day + datetime.timedelta(1)
    for path in "/v1/orders?role=seller", "/v1/orders?role=seller&needs_action=true":
        assert ids(seller.api, f"{path}&from={day}&to={day}") == [order["id"]]
        for days in f"to={before}", f"from={after}":
            assert ids(seller.api, f"{path}&{days}") == []
    seller.api.get("/v1/orders?from=yesterday").expect_problem(400, "invalid_parameter")


def test_the_table_of_sales_has_each_line_and_no_formula(market, seller, buyer):
    mara = market.person("Mara")
    lamp = seller.sell(title="=1+1 lamp", sku="+007", price=euros(1050), shipping_options=POSTAGE)
    both = buy_together(mara, lamp, seller.sell(title='Jug, "blue"', shipping_options=POSTAGE))
    seller.api.post(f"/v1/orders/{both}/ship",
                    {"carrier": "@post", "tracking_number": "-1"}).expect(200)
    single = buyer.buy(seller.sell())["order_ids"][0]
    wait_for_sales(seller, 2)

    def cells(rows, *names):
        return [[one[name] for name in names] for one in rows]

    rows = sales_file(seller)
    assert cells(rows, "order_id", "title", "sku", "buyer", "country") == [
        [single, "Blue bicycle", "", buyer.name, ""],
        [both, "'=1+1 lamp", "'+007", "Mara", "AT"],
        [both, 'Jug, "blue"', "", "Mara", "AT"]]
    assert cells(rows[1:], "line_total", "shipping", "total", "carrier", "tracking_number") == [
        ["10.50", "4.90", "60.40", "'@post", "'-1"], ["45.00", "", "", "'@post", "'-1"]]
    assert cells(sales_file(seller, "q=mara&separator=semicolon", ";"), "unit_price") == [
        ["10,50"], ["45,00"]]
    assert cells(sales_file(seller, "needs_action=true"), "order_id") == [[single]]
    assert sales_file(mara) == []


def test_the_table_of_sales_is_complete_beyond_one_part(seller, buyer):
    listing = seller.sell(quantity=101)
    bought = [buyer.buy(listing)["order_ids"][0] for _ in range(101)]
    wait_for_sales(seller, 101)
    assert sorted(one["order_id"] for one in sales_file(seller)) == sorted(bought)


def test_an_open_offer_behind_twenty_ended_ones_is_counted(market, seller, buyer):
    def make_offer(person, listing):
        path = f"/v1/listings/{listing['id']}/offers"
        return person.api.post_with_key(path, {"amount": euros(3000)}).expect(201)["id"]

    oldest, other, listing = make_offer(buyer, seller.sell()), market.person(), seller.sell()
    for _ in range(21):
        seller.api.post(f"/v1/offers/{make_offer(other, listing)}/reject").expect(200)

    def counts(person):
        summary = person.api.get("/v1/me/offer-summary").expect(200)
        due = ids(person.api, "/v1/offers?needs_action=true")
        assert len(due) == summary["buyer"]["need_action"] + summary["seller"]["need_action"]
        return {role: (one["open"], one["need_action"]) for role, one in summary.items()}

    assert counts(seller) == {"buyer": (0, 0), "seller": (1, 1)}
    assert counts(buyer) == {"buyer": (1, 0), "seller": (0, 0)}
    assert ids(seller.api, "/v1/offers?needs_action=true&role=buyer") == []
    assert ids(buyer.api, "/v1/offers?status=pending_seller&status=accepted") == [oldest]
    assert len(ids(seller.api, "/v1/offers?role=seller&status=rejected", 8)) == 21
    seller.accept({"id": oldest})
    assert (counts(seller)["seller"], counts(buyer)["buyer"]) == ((1, 0), (1, 1))
    buyer.api.post(f"/v1/offers/{oldest}/withdraw").expect(200)
    assert (counts(seller)["seller"], counts(buyer)["buyer"]) == ((0, 0), (0, 0))


def test_conversations_are_filtered_for_unread_messages(seller, buyer):
    rooms = [buyer.open_room(seller.sell()) for _ in range(3)]
    for one in rooms:
        buyer.send_message(one, "Is it still there?")
    seller.api.put(f"/v1/rooms/{rooms[1]['id']}/read", {"seq": 1}).expect(200)
    unread = {rooms[0]["id"], rooms[2]["id"]}
    wait_until(lambda: set(ids(seller.api, "/v1/rooms?unread=true", 1)) == unread, "two are unread")
    assert ids(buyer.api, "/v1/rooms?unread=true") == []


def test_a_typed_tracking_number_is_corrected_until_the_delivery(seller, buyer):
    path = f"/v1/orders/{buyer.buy(seller.sell())['order_ids'][0]}"
    wrong, right = ({"carrier": "UPS", "tracking_number": one} for one in ("111", "222"))
    seller.api.post(f"{path}/correct-tracking", right).expect_problem(409, "invalid_transition")
    shipped = seller.api.post(f"{path}/ship", wrong).expect(200)
    buyer.api.post(f"{path}/correct-tracking", right).expect_problem(404, "not_found")
    corrected = seller.api.post(f"{path}/correct-tracking", right).expect(200)
    for name in "timers", "allowed_actions", "status":
        assert corrected[name] == shipped[name]
    assert corrected["fulfilment"]["late_at"] == shipped["fulfilment"]["late_at"]
    assert "correct_tracking" in shipped["allowed_actions"]
    assert "correct_tracking" not in buyer.api.get(path).expect(200)["allowed_actions"]
    assert seller.api.post(f"{path}/correct-tracking", right).expect(200) == corrected
    seller.api.post(f"{path}/ship", wrong).expect_problem(409, "invalid_transition")
    assert buyer.api.get(path).expect(200)["fulfilment"]["tracking_url"].endswith("=222")

    def notices():
        return [one for one in buyer.api.get_all("/v1/notifications")
                if one["type"] == "order.tracking_corrected"]

    assert ["222" in one["text"] for one in wait_until(notices, "the buyer is notified")] == [True]
    seller.api.post(f"{path}/mark-delivered").expect(200)
    seller.api.post(f"{path}/correct-tracking", wrong).expect_problem(409, "invalid_transition")


@pytest.mark.parametrize("name", releases.names())
def test_the_orders_and_offers_of_an_earlier_release_are_found_and_counted(name):
    release = releases.Release(name)
    with release.make_clock() as clock:
        stopped = Node(release.market["options"], clock=clock)
        release.extract("data", stopped.directory)
        with stopped as node:
            tokens = release.market["tokens"]
            people = [Client(node.http, tokens[one]) for one in ("seller", "buyer", "other")]
            before = [count_and_check_what_waits(one) for one in people]
            wait_until(lambda: all(one["program_format"]
                                   for one in releases.format_status(node)["nodes"]),
                       "the node has reported its format")
            releases.output_of("ctl", "--admin", node.admin, "format", "--open")
            releases.wait_for_open_gate(node)
            wait_until(lambda: Client(node.admin).get("/admin/overview/progress").json.get(
                "is_complete"), "it is filled in", 30)
            assert [count_and_check_what_waits(one) for one in people] == before
            assert sum(before) > 0
            books.verify(node.admin)


def count_and_check_what_waits(client):
    """Compares the counts and the filtered lists with the whole lists."""
    orders, offers = (client.get(f"/v1/me/{one}-summary").expect(200) for one in ("order", "offer"))
    for role in "buyer", "seller":
        path = f"/v1/orders?role={role}"
        listed = client.get_all(path)
        due = [one["id"] for one in listed if one["needs_action"]]
        assert ids(client, f"{path}&needs_action=true") == due
        assert orders[role]["need_action"] == len(due)
        for one in listed[:3]:
            assert one["id"] in ids(client, f"{path}&q={quote(one['lines'][-1]['title'])}")
        made = client.get_all(f"/v1/offers?role={role}")
        assert offers[role]["open"] == sum(one["status"] in OPEN_OFFER for one in made)
    return orders["seller"]["need_action"]
