"""Steps of a seller from the sale to the payout."""

from harness.story import euros
from harness.waiting import wait_until

ACCOUNT = "/v1/me/seller/payout-account"


def wait_for(read, expected, seconds=10.0):
    wait_until(lambda: read() == expected, expected, seconds, show=read)


def choose_bank(seller, behaviour, status="active"):
    seller.api.put("/v1/sandbox/bank", {"behaviour": behaviour}).expect(200)
    wait_for(lambda: seller.api.get(ACCOUNT).expect(200)["status"], status)


def onboard(seller, behaviour="pays"):
    seller.api.post(ACCOUNT).expect(200)
    choose_bank(seller, behaviour)


def balance(seller):
    """Returns the pending, frozen and available cents."""
    found = seller.api.get("/v1/me/seller/balance").expect(200)["balances"]
    return tuple(sum(one[part]["amount"] for one in found)
                 for part in ("pending", "frozen", "available"))


def deliver(seller, buyer, price=10_000):
    """Sells something that the buyer receives and can still return. Returns the id of the order."""
    [order] = buyer.buy(seller.sell(price=euros(price)))["order_ids"]
    seller.api.post(f"/v1/orders/{order}/ship", {"carrier": "DHL"}).expect(200)
    buyer.api.post(f"/v1/orders/{order}/confirm-receipt").expect(200)
    return order


def earn(seller, buyer, price=10_000):
    """Sells something that the buyer receives and keeps. Returns the id of the completed order."""
    return buyer.complete({"id": deliver(seller, buyer, price)})["id"]


def payouts(seller):
    return seller.api.get_all("/v1/me/seller/payouts")


def complete_held_orders(seller):
    """Has the buyers complete the received orders whose return period holds back an earning."""
    for order in seller.orders("seller"):
        if order["status"] == "received" and order["holds_until_completed"]:
            seller.market.people[order["buyer_id"]].complete(order)


def pay_out(seller, status="paid"):
    """Completes the seller's held orders, and runs payouts until the seller has a new one. Returns
    it when it has this status."""
    count, operator = len(payouts(seller)), seller.market.operator()

    def has_new_payout():
        complete_held_orders(seller)  # a sale can take a second to appear in the seller's list
        operator.post_with_key("/admin/payouts/run").expect(202)
        return len(payouts(seller)) > count

    wait_until(has_new_payout, "the seller gets a payout", pause=0.1)
    wait_for(lambda: payouts(seller)[0]["status"], status)
    return payouts(seller)[0]
