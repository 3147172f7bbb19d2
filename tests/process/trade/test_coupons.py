"""Coupons on a real node: their limits under concurrent payments, and who pays the discount."""

from concurrent.futures import ThreadPoolExecutor

from harness.payouts import wait_for
from harness.story import euros


def check_out(buyer, listing, *codes):
    body = {"listing_id": listing["id"], "quantity": 1, "coupon_codes": codes}
    return buyer.api.post_with_key("/v1/checkouts", body).expect(201)


def test_three_of_twelve_simultaneous_buyers_get_a_coupon_with_three_uses(market, seller):
    coupon = {"code": "THREE", "percent_off": 50, "uses_max": 3}
    seller.api.post("/v1/me/seller/coupons", coupon).expect(201)
    listing = seller.sell(quantity=12)
    buyers = [market.person() for _ in range(12)]
    checkouts = [check_out(buyer, listing, "THREE") for buyer in buyers]
    with ThreadPoolExecutor(12) as pool:
        statuses = pool.map(lambda buyer, one: buyer.try_to_pay(one).status, buyers, checkouts)
    assert sorted(statuses) == [200] * 3 + [409] * 9
    assert seller.get_listing(listing)["available"] == 9


def test_only_the_sellers_own_coupon_lowers_the_earning(market, seller, buyer):
    seller.api.post("/v1/me/seller/coupons", {"code": "OWN", "percent_off": 50}).expect(201)
    market.operator().post("/admin/coupons", {"code": "GIFT", "percent_off": 100}).expect(201)
    listing = seller.sell(price=euros(10_000), quantity=3)

    def earning(*codes):
        [order] = buyer.pay(check_out(buyer, listing, *codes))["order_ids"]
        return seller.api.get(f"/v1/orders/{order}").expect(200)["earning"]["amount"]

    assert earning() == earning("GIFT") == 2 * earning("OWN") > 0


def test_a_cancelled_order_gives_its_coupon_back(seller, buyer):
    coupon = {"code": "ONCE", "percent_off": 10, "uses_max": 1, "uses_per_person_max": 1}
    seller.api.post("/v1/me/seller/coupons", coupon).expect(201)
    listing = seller.sell(quantity=3)
    [order] = buyer.pay(check_out(buyer, listing, "ONCE"))["order_ids"]
    seller.api.post(f"/v1/orders/{order}/cancel").expect(200)

    def try_to_buy():
        body = {"listing_id": listing["id"], "quantity": 1, "coupon_codes": ["ONCE"]}
        started = buyer.api.post_with_key("/v1/checkouts", body)
        return buyer.try_to_pay(started.json).status if started.status == 201 else started.status

    wait_for(try_to_buy, 200)
    assert try_to_buy() == 409
