"""A checkout that one request creates and completes."""

from concurrent.futures import ThreadPoolExecutor

from harness.client import fresh_key
from harness.node import Node
from harness.shims import KillAfterSync
from harness.story import CARD, CARD_WITH_SECOND_STEP, DECLINED_CARD, SILENT_CARD, Market, euros
from harness.waiting import wait_until

from trade.test_purchase_killed import survives

HOME = {"name": "Ada", "line1": "Quay 5", "postal_code": "24103", "city": "Kiel", "country": "DE"}


def wish(listing, method=CARD, total=4500, **more):
    complete = {"payment_method": method, "expected_total": euros(total)}
    return {"listing_id": listing["id"], "quantity": 1, "complete": complete} | more


def buy(buyer, body, key=None):
    return buyer.api.post("/v1/checkouts", body, key=key or fresh_key())


def test_one_request_buys_with_an_address_a_delivery_and_a_coupon(market, seller, buyer):
    coupon = {"code": "ONCE", "percent_off": 10, "uses_per_person_max": 1}
    seller.api.post("/v1/me/seller/coupons", coupon).expect(201)
    listing = seller.sell(shipping_options=[{"method": "standard", "price": euros(490)},
                                            {"method": "express", "price": euros(990)}])
    delivery = {"address": HOME, "shipments": [{"seller_id": seller.id, "method": "express"}]}

    assert buy(buyer, wish(listing, total=4540, coupon_codes=["ONCE"])).expect(422)["errors"][0][
        "pointer"] == "/address"
    changed = buy(buyer, wish(listing, total=4990, **delivery)).expect(409)
    assert (changed["code"], changed["meta"]["new"]) == ("price_changed", euros(5490))
    assert buyer.api.get_all("/v1/checkouts") == []

    body, key = wish(listing, total=5040, coupon_codes=["ONCE"], **delivery), fresh_key()
    bought = buy(buyer, body, key).expect(201)
    assert bought["status"] == "completed"
    order = seller.api.get(f"/v1/orders/{bought['order_ids'][0]}").expect(200)
    assert order["fulfilment"]["method"] == "express"
    assert order["fulfilment"]["address"]["line1"] == "Quay 5"
    # By now the listing is sold and the coupon used.
    assert buy(buyer, body, key).expect(201) == bought
    buy(buyer, wish(listing), key).expect_problem(422, "idempotency_key_reused")
    assert [one["amount"] for one in market.captures(bought, due=1)] == [euros(5040)]


def test_a_refused_payment_continues_at_the_checkout_that_it_names(seller, buyer):
    listing = seller.sell(quantity=2)
    key = fresh_key()
    declined = buy(buyer, wish(listing, DECLINED_CARD), key).expect(402)
    assert buy(buyer, wish(listing, DECLINED_CARD), key).expect(402)["meta"] == declined["meta"]
    assert seller.get_listing(listing)["available"] == 1
    assert buyer.pay({"id": declined["meta"]["checkout_id"]})["status"] == "completed"

    meta = buy(buyer, wish(listing, CARD_WITH_SECOND_STEP)).expect(402)["meta"]
    buyer.api.post_with_key(f"/v1/payments/{meta['payment_id']}/confirm", {}).expect(200)
    wait_until(lambda: buyer.get_checkout({"id": meta["checkout_id"]})["status"] == "completed",
               "the checkout is completed", 10)


def test_one_of_eight_simultaneous_buyers_gets_the_last_item(market, seller):
    body = wish(seller.sell())
    buyers = [market.person() for _ in range(8)]
    with ThreadPoolExecutor(8) as pool:
        responses = list(pool.map(lambda buyer: buy(buyer, body), buyers))
    outcomes = sorted(one.json.get("code", "bought") for one in responses)
    assert outcomes == ["bought"] + ["insufficient_stock"] * 7


def test_guests_and_buyers_with_too_many_declines_reserve_nothing():
    with Node({"payments.declines_per_day": 1}) as node:
        market = Market(node.http, node.admin)
        seller, buyer, guest = market.seller(), market.person(), market.visitor()
        listing, key = seller.sell(quantity=3), fresh_key()
        guest.token = guest.post("/v1/auth/guest", {}).expect(200, 201)["access_token"]
        guest.post_with_key("/v1/checkouts", wish(listing)).expect(401)
        buy(buyer, wish(listing, DECLINED_CARD), key).expect(402)
        assert buy(buyer, wish(listing)).json["meta"]["reason"] == "too_many_declines"
        buy(buyer, wish(listing, DECLINED_CARD), key).expect(402)
        assert seller.get_listing(listing)["available"] == 2


def test_a_retry_waits_for_the_first_attempt_although_its_coupon_has_ended():
    with Node() as node, ThreadPoolExecutor(1) as pool:
        market = Market(node.http, node.admin)
        seller, buyer = market.seller(), market.person()
        listing, key = seller.sell(), fresh_key()
        body = wish(listing, SILENT_CARD, 4455, coupon_codes=["SOON"])
        seller.api.post("/v1/me/seller/coupons", {"code": "SOON", "percent_off": 1}).expect(201)
        other_device = buyer.log_in()[1]
        pool.submit(other_device.post, "/v1/checkouts", body, key=key)
        [checkout] = wait_until(
            lambda: [one for one in buyer.api.get_all("/v1/checkouts") if one["payment_id"]],
            "the payment has begun", 10)
        seller.api.delete("/v1/me/seller/coupons/SOON").expect(200)
        node.kill()
        node.restart({"limits.request_deadline_ms": 2000})
        # A final refusal would be wrong, because the bank may still answer.
        assert buy(buyer, body, key).json["retryable"]
        buyer.cancel_checkout(checkout)
        assert buy(buyer, body, key).expect(409)["meta"]["checkout_id"] == checkout["id"]


class CartPurchase:
    """The purchase of a cart, which cannot be read any more once it is bought."""

    def __init__(self, market, seller):
        self.buyer, self.key = market.person(), fresh_key()
        cart = self.buyer.cart()
        self.buyer.add_to_cart(cart, seller.sell())
        self.body = {"cart_id": cart["id"],
                     "complete": {"payment_method": CARD, "expected_total": euros(4500)}}

    def send(self):
        def attempt():
            response = buy(self.buyer, self.body, self.key)
            return not response.json.get("retryable") and response.expect(201)
        return wait_until(attempt, "the purchase has an outcome", 20)


def test_a_purchase_killed_after_any_commit_is_made_once():
    with KillAfterSync() as killer, Node(environment=killer.environment) as node:
        market = Market(node.http, node.admin)
        seller = market.seller()
        for commits in range(1, 6):
            purchase = CartPurchase(market, seller)
            if not survives(killer, node, purchase, commits):
                node.restart()
            bought = purchase.send()
            assert bought["status"] == "completed"
            assert [one["id"] for one in purchase.buyer.orders()] == bought["order_ids"]
            assert len(market.captures(bought, due=1)) == 1
