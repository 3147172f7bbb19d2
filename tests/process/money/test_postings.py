"""Each refund is one posting with the fees of its own lines, and a statement names each amount."""

from harness.market import change_market
from harness.parcels import SENDER
from harness.payouts import wait_for
from harness.story import Market, euros
from money.deals import Deal, sell_parcel

OPTIONS = {"cluster.partitions": 4}


def test_a_refund_has_the_fees_of_its_own_line(start_node):
    node = start_node(OPTIONS)
    change_market(node, fees=[{"payer": "seller", "category": "bikes", "percent_bp": 1000},
                              {"payer": "buyer", "category": "books", "currency": "EUR",
                               "fixed": 1000}])
    market = Market(node.http, node.admin)
    for book_price in (9000, 10_000):
        seller = market.seller()
        bicycle = seller.sell(price=euros(10_000))
        book = seller.sell(price=euros(book_price), category="books")
        deal = Deal(seller, market.person(), (bicycle, 1), (book, 1))
        deal.refund(lines=[deal.line(book)]).expect(201)
        deal.wait_for_refunds(book_price + 1000)
        deal.refund(lines=[deal.line(bicycle)]).expect(201)
        deal.wait_for_refunds(book_price + 11_000)
        assert deal.movements() == [("sale", 9000 + book_price, 1000), ("refund", -book_price, 0),
                                    ("refund", -9000, -1000)]


def test_the_label_of_a_refunded_order_is_postage(seller, buyer):
    deal = Deal(seller, buyer, (sell_parcel(seller, 5000, "small"), 1)).post("accepted")
    deal.refund().expect(201)
    deal.wait_for_refunds(5490)
    assert deal.movements() == [("sale", 4500, 500), ("refund", -4500, -500), ("postage", -490, 0)]


def send_back(deal, *lines):
    wanted = {"reason": "Too small"} | ({"lines": lines} if lines else {})
    deal.act(deal.buyer, "request-return", wanted).expect(200)
    deal.act(deal.seller, "approve-return", {"address": SENDER}).expect(200)
    deal.act(deal.buyer, "return-label").expect(200)
    deal.scan("return", "accepted")
    deal.wait_for("return_shipped")


def test_the_buyers_return_label_is_not_the_sellers_postage(seller, buyer):
    listing = sell_parcel(seller, 2000, "small")
    deal = Deal(seller, buyer, (listing, 2)).post("accepted", "delivered")
    send_back(deal, deal.line(listing))
    deal.act(seller, "receive-return", {"restock": True}).expect(200)
    deal.wait_for_refunds(2000 - 490)
    assert deal.movements() == [("sale", 3600, 400), ("refund", -1800, -200)]


def test_a_return_that_goes_back_to_the_buyer_is_not_refunded(seller, buyer):
    deal = Deal(seller, buyer, (sell_parcel(seller, 5000, "small"), 1))
    send_back(deal.post("accepted", "delivered"))
    deal.scan("return", "returned_to_sender")
    deal.wait_for("return_rejected")
    order = buyer.api.get(deal.path).expect(200)
    assert order["totals"]["refundable"] == euros(5490)
    assert [one["type"] for one in order["timers"]] == ["return_cancelled"]
    assert "open_dispute" in order["allowed_actions"]
    for person in (buyer, seller):
        wait_for(lambda who=person: "order.return_undelivered" in [
            one["type"] for one in who.api.get_all("/v1/notifications")], True)


def test_a_confirmed_receipt_ends_the_tracking(seller, buyer):
    deal = Deal(seller, buyer, (sell_parcel(seller, 5000, "small"), 1)).post("accepted")
    deal.act(buyer, "confirm-receipt").expect(200)
    wait_for(lambda: deal.read()["labels"]["outbound"]["status"], "delivered")
