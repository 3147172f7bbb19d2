"""The offers, orders and coupon uses of people who are banned or have deleted their account."""

import pytest
from harness.erasure import PROMPT_DELETION, wait_until_erased
from harness.payouts import wait_for
from harness.story import Person, euros

OPTIONS = PROMPT_DELETION
HAS_SHIFTED_CLOCK = True


@pytest.fixture(scope="module")
def moderator(market):
    return market.staff("moderator")


def restrict(moderator, person, how="ban"):
    moderator.api.post(f"/v1/admin/users/{person.id}/{how}", {"reason": "fraud"}).expect(200)


def make_offer(buyer, listing):
    """Returns the path of the offer when the buyer's list has it."""
    offer = buyer.api.post_with_key(f"/v1/listings/{listing['id']}/offers",
                                    {"amount": euros(4000)}).expect(201)
    wait_for(lambda: len(buyer.api.get_all("/v1/offers")), 1)
    return f"/v1/offers/{offer['id']}"


@pytest.mark.parametrize("how", ["ban", "suspend", "delete"])
def test_an_offer_ends_when_its_buyer_is_gone(moderator, seller, buyer, how):
    listing = seller.sell()
    offer = make_offer(buyer, listing)
    if how == "delete":
        buyer.api.delete("/v1/me").expect(202)
    else:
        restrict(moderator, buyer, how)
    wait_for(lambda: seller.api.get(offer).expect(200)["status"], "withdrawn")
    assert seller.try_to_accept(offer).status == 409
    assert seller.get_listing(listing)["available"] == 1


def test_an_accepted_offer_of_a_banned_seller_cannot_be_bought(moderator, seller, buyer):
    offer = make_offer(buyer, seller.sell())
    accepted = seller.try_to_accept(offer).expect(200)
    restrict(moderator, seller)
    wait_for(lambda: buyer.api.get(offer).expect(200)["status"], "withdrawn")
    assert buyer.api.post_with_key("/v1/checkouts", {"offer_id": accepted["id"]}).status == 409


def test_an_accepted_order_is_refunded_when_its_seller_is_banned(moderator, seller, buyer):
    listing = seller.sell(quantity=2)
    sent = seller.ship(buyer.buy(listing))["id"]
    [unsent] = buyer.buy(listing)["order_ids"]
    seller.api.post(f"/v1/orders/{unsent}/accept").expect(200)
    wait_for(lambda: len(seller.orders("seller")), 2)
    restrict(moderator, seller)
    wait_for(lambda: buyer.api.get(f"/v1/orders/{unsent}").json["payment_status"], "refunded")
    assert buyer.api.get(f"/v1/orders/{sent}").json["status"] == "shipped"


def test_a_new_account_with_the_same_address_gets_no_further_coupon_use(market, seller, buyer):
    coupon = {"code": "WELCOME", "percent_off": 10, "uses_per_person_max": 1}
    market.operator().post("/admin/coupons", coupon).expect(201)
    body = {"listing_id": seller.sell(quantity=3)["id"], "quantity": 1, "coupon_codes": ["WELCOME"]}

    def try_to_buy(person):
        return person.try_to_pay(person.api.post_with_key("/v1/checkouts", body).expect(201))

    order = buyer.receive(seller.ship(try_to_buy(buyer).expect(200)))
    seller.api.post_with_key("/v1/refunds", {"order_id": order["id"]}).expect(201)
    wait_for(lambda: buyer.api.get(f"/v1/orders/{order['id']}").json["payment_status"], "refunded")
    buyer.api.delete("/v1/me").expect(202)
    wait_until_erased(market, buyer.id)
    assert try_to_buy(Person(market, email=buyer.email)).expect(409)["code"] == "coupon_unavailable"
    try_to_buy(market.person()).expect(200)
