"""Which order and which party bears the money that goes back, and who is told."""

import pytest
from harness.client import fresh_key
from harness.payouts import balance, wait_for
from harness.story import euros
from harness.waiting import wait_until

ADDRESS = {"name": "Bea", "line1": "Seestraße 1", "postal_code": "13353", "city": "Berlin",
           "country": "DE"}


def read(person, order):
    return person.api.get(f"/v1/orders/{order['id']}").expect(200)


def earning(seller, order):
    return read(seller, order)["earning"]["amount"]


def act(person, order, action, body=None):
    return person.api.post(f"/v1/orders/{order['id']}/{action}", body).expect(200)


def receive(seller, buyer, price, shipping=0, coupon=None, quantity=1):
    """Sells items that the buyer receives. `coupon` has the terms of a marketplace's coupon."""
    options = [{"method": "standard", "price": euros(shipping)}]
    listing = seller.sell(price=euros(price), quantity=quantity, shipping_options=options)
    body = {"listing_id": listing["id"], "quantity": quantity}
    if coupon:
        body["coupon_codes"] = [code := fresh_key().replace("-", "")[-12:].upper()]
        seller.market.operator().post("/admin/coupons", coupon | {"code": code}).expect(201)
    checkout = buyer.api.post_with_key("/v1/checkouts", body).expect(201)
    buyer.api.patch(f"/v1/checkouts/{checkout['id']}", {"address": ADDRESS}).expect(200)
    return buyer.receive(seller.ship(buyer.pay(checkout)))


def at_provider(buyer, order, action, **body):
    """Lets the sandbox provider refund or charge back the payment of an order."""
    charge = buyer.api.get(f"/v1/payments/{order['payment_id']}").expect(200)["provider_ref"]
    buyer.market.operator().post(f"/sandbox/payments/{charge}/{action}", body).expect(200)


def mail_with(person, subject):
    operator = person.market.operator()
    path = f"/sandbox/outbox/mail?to={person.email}"
    return wait_until(
        lambda: [one["text"] for one in operator.get_all(path) if subject in one["subject"]],
        f"a mail has the subject {subject}", show=lambda: operator.get_all(path))[0]


def last_entry(person, order):
    return person.api.get(f"/v1/orders/{order['id']}/events").expect(200)["data"][-1]


@pytest.mark.parametrize("is_lost_first", [False, True])
@pytest.mark.parametrize("price", [5000, 8000])
def test_a_chargeback_is_taken_from_the_disputed_order(market, buyer, price, is_lost_first):
    ann, ben, cart = market.seller("Ann"), market.seller("Ben"), buyer.cart()
    buyer.add_to_cart(cart, ann.sell(price=euros(10_000)))
    buyer.add_to_cart(cart, ben.sell(price=euros(price)))
    paid = buyer.pay(buyer.check_out_cart(cart))
    placed = [read(buyer, {"id": one}) for one in paid["order_ids"]]
    of_ann, of_ben = sorted(placed, key=lambda one: one["seller_id"] != ann.id)
    buyer.complete(buyer.receive(act(ann, of_ann, "ship", {"carrier": "DHL"})))
    dispute = buyer.open_dispute(act(ben, of_ben, "ship", {"carrier": "DHL"}))["id"]
    wait_for(lambda: buyer.api.post(f"/v1/disputes/{dispute}/escalate").status, 200)
    at_provider(buyer, of_ben, "chargeback", status="needs_response", amount=5000)
    wait_for(lambda: read(buyer, of_ben)["payment_status"], "chargeback_open")
    if is_lost_first:
        at_provider(buyer, of_ben, "chargeback", status="lost")
        wait_for(lambda: read(buyer, of_ben)["totals"]["refunded"], euros(5000))
    if is_lost_first and price == 5000:  # nothing is left to decide
        wait_for(lambda: buyer.api.get(f"/v1/disputes/{dispute}").json["status"], "closed")
    else:
        market.operator().post_with_key(f"/admin/disputes/{dispute}/resolve",
                                        {"outcome": "refund_full", "final": True}).expect(200)
    if not is_lost_first:
        at_provider(buyer, of_ben, "chargeback", status="lost")

    wait_for(lambda: read(buyer, of_ben)["totals"]["refunded"], euros(price))
    payment = buyer.api.get(f"/v1/payments/{of_ben['payment_id']}").expect(200)
    assert (payment["charged_back"], payment["refunded"]) == (euros(5000), euros(price - 5000))
    assert read(buyer, of_ann)["totals"]["refunded"] == euros(0)
    wait_for(lambda: (balance(ann), balance(ben)), ((0, 0, 9000), (0, 0, 0)))


@pytest.mark.parametrize("part", ["amount", "shipping"])
@pytest.mark.parametrize(("price", "coupon", "shipping", "refund"), [
    (10_000, {"percent_off": 100}, 500, 250),
    (10_000, {"percent_off": 100}, 500, 500),
    (10_000, {"percent_off": 90}, 1000, 1000),
    (2000, {"amount_off": euros(1000)}, 500, 500),
])
def test_a_refund_under_a_coupon_costs_the_seller_its_amount(seller, buyer, part, price, coupon,
                                                             shipping, refund):
    order = receive(seller, buyer, price, shipping, coupon)
    before = earning(seller, order)
    seller.api.post_with_key("/v1/refunds", {"order_id": order["id"], part: euros(refund)}
                             ).expect(201)
    wait_for(lambda: read(buyer, order)["totals"]["refunded"], euros(refund))
    assert (earning(seller, order), read(buyer, order)["status"]) == (before - refund, "received")


def test_a_price_reduction_leaves_the_commission_on_what_stays_sold(seller, buyer):
    seller.api.put("/v1/me/notification-preferences", {"channels": {"updates": ["email"]}}
                   ).expect(200)
    order = receive(seller, buyer, 10_000, shipping=2000)
    seller.api.post_with_key("/v1/refunds", {"order_id": order["id"], "amount": euros(5000)}
                             ).expect(201)
    wait_for(lambda: read(buyer, order)["totals"]["refunded"], euros(5000))
    assert earning(seller, order) == 6500
    text = mail_with(seller, "Refund for")
    assert all(part in text for part in ("€50.00", "You made this refund.", "€65.00"))


def test_an_operator_undoes_a_sale_that_a_coupon_has_paid(market, seller, buyer):
    order = buyer.complete(receive(seller, buyer, 4000, coupon={"percent_off": 100}))
    wait_for(lambda: balance(seller), (0, 0, 3600))
    market.operator().post_with_key("/admin/refunds", {"order_id": order["id"]}).expect(204)
    assert read(buyer, order)["status"] == "refunded"
    wait_for(lambda: balance(seller), (0, 0, 0))


def test_the_seller_is_told_of_a_lost_chargeback(seller, buyer):
    order = receive(seller, buyer, 10_000)
    at_provider(buyer, order, "chargeback", status="needs_response", amount=4000)
    at_provider(buyer, order, "chargeback", status="lost")
    wait_for(lambda: earning(seller, order), 5400)
    entry = last_entry(seller, order)
    assert (entry["type"], entry["amount"]) == ("charged_back", euros(4000))
    assert "€54.00" in mail_with(seller, "€40.00 charged back")


def test_the_seller_is_told_of_a_refund_at_the_provider(seller, buyer):
    order = receive(seller, buyer, 10_000)
    at_provider(buyer, order, "refunds", amount=3000)
    wait_for(lambda: earning(seller, order), 6300)
    entry = last_entry(seller, order)
    assert (entry["type"], entry["amount"]) == ("refunded_by_provider", euros(3000))
    assert "€63.00" in mail_with(seller, "€30.00 refunded")


def test_only_the_seller_is_told_of_an_inquiry(seller, buyer):
    order = receive(seller, buyer, 10_000)
    at_provider(buyer, order, "chargeback", status="warning_needs_response")
    wait_for(lambda: balance(seller), (0, 9000, 0))
    assert "€100.00" in mail_with(seller, "Payment under review")
    assert buyer.api.get("/v1/events?types=order.inquiry_opened").expect(200)["data"] == []


def test_a_return_refunds_the_pieces_that_have_arrived(seller, buyer):
    order = receive(seller, buyer, 1000, quantity=4)

    def pieces(count):
        return [{"line_id": "1", "quantity": count}]

    act(buyer, order, "request-return", {"reason": "Too small", "lines": pieces(3)})
    act(seller, order, "approve-return")
    act(seller, order, "receive-return", {"restock": True, "lines": pieces(2)})
    wait_for(lambda: read(buyer, order)["totals"]["refunded"], euros(2000))
    assert "open_dispute" in read(buyer, order)["allowed_actions"]
    assert "only these are refunded" in mail_with(buyer, "Return incomplete")


def test_a_buyer_can_ask_for_a_return_again(seller, buyer):
    order = receive(seller, buyer, 1000)
    act(buyer, order, "request-return", {"reason": "Too small"})
    act(buyer, order, "cancel-return")
    assert act(buyer, order, "request-return", {"reason": "Bent"})["status"] == "return_requested"


def test_notices_about_an_offer_name_the_quantity_and_the_sum(seller, buyer):
    listing = seller.sell(price=euros(10_000), quantity=7)
    offer = buyer.api.post_with_key(f"/v1/listings/{listing['id']}/offers",
                                    {"amount": euros(8000), "quantity": 7}).expect(201)
    seller.accept(offer)
    text = mail_with(buyer, "Offer accepted")
    assert "€560.00" in text and "7 pieces at €80.00" in text
    assert "7 pieces at €80.00" in mail_with(seller, "€560.00 offered")
