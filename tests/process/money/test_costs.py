"""The credit limits the person who causes a cost, and never a victim. It is 50.00."""

from harness.parcels import SENDER
from harness.payouts import wait_for
from harness.shims import ShiftedClock
from harness.story import CARD, euros
from harness.waiting import wait_until
from money.deals import Deal, sell_parcel

DAY_S = 86_400
HAS_SHIFTED_CLOCK = True
OPTIONS = ShiftedClock.TRUSTED | {"auth.access_ms": 1000 * DAY_S, "cluster.partitions": 2}
DEBIT = "pm_sandbox_debit"


def credit_of(person):
    return person.api.get("/v1/me/credit").expect(200)


def charge_back(buyer, checkout):
    charge = buyer.api.get(f"/v1/payments/{checkout['payment_id']}").expect(200)["provider_ref"]
    for status in "needs_response", "lost":
        buyer.market.operator().post(f"/sandbox/payments/{charge}/chargeback",
                                     {"status": status}).expect(200)


def pay_by_debit(clock, buyer, listing):
    checkout = buyer.check_out(listing)
    buyer.try_to_pay(checkout, DEBIT).expect_problem(409, "payment_pending")
    clock.advance(3600)
    wait_for(lambda: buyer.get_checkout(checkout)["status"], "completed")
    return buyer.get_checkout(checkout)


def decline_of_debit(buyer, listing):
    return buyer.try_to_pay(buyer.check_out(listing), DEBIT).json["meta"].get("decline_code")


def test_the_refunds_that_staff_award_are_paid_at_once(market, seller):
    listing, staff = sell_parcel(seller, 5250), market.staff("administrator").api
    deals = [Deal(seller, market.person(), (listing, 1)).post("accepted") for _ in range(7)]
    staff.post_with_key(f"/v1/admin/users/{seller.id}/ban", {"reason": "fraud"}).expect(200)
    for deal in deals:
        dispute = deal.buyer.open_dispute({"id": deal.id})["id"]
        deal.buyer.api.post_with_key(f"/v1/disputes/{dispute}/escalate", {}).expect(200)
        market.operator().post_with_key(f"/admin/disputes/{dispute}/resolve",
                                        {"outcome": "refund_full", "final": True}).expect(200)
    wait_for(lambda: [one.buyer.api.get(one.path).json["totals"]["refunded"] for one in deals],
             [euros(6740)] * 7)


def test_a_cancellation_limits_no_label_and_is_shown(market, seller, buyer):
    buyer.open_seller_account()
    deal = Deal(seller, buyer, (sell_parcel(seller, 200_000), 1))
    deal.act(buyer, "cancel").expect(200)
    Deal(buyer, seller, (sell_parcel(buyer, 1000, "small"), 1)).act(buyer, "label",
                                                                    SENDER).expect(200)
    support, path = market.staff("support").api, f"/v1/admin/users/{buyer.id}/credit"
    seller.api.get(path).expect(403)
    shown = support.get(path).expect(200)
    assert shown == credit_of(buyer)
    [cost] = shown["counted_costs"]
    assert (cost["source_id"], cost["amount"]) == (deal.id, 6069)
    support.delete(f"{path}/costs").expect(204)
    assert credit_of(buyer)["costs"] == 0


def test_each_cancellation_expires_by_itself(clock, seller, buyer):
    listing = sell_parcel(seller, 40_000)
    for _ in range(6):
        Deal(seller, buyer, (listing, 1)).act(buyer, "cancel").expect(200)
        clock.advance(80 * DAY_S)
        for person in seller, buyer:
            person.use_session(person.log_in()[0])


def test_the_limit_of_debits_counts_their_sum(clock, seller, buyer):
    listing = seller.sell(price=euros(6000), quantity=9)
    [order] = pay_by_debit(clock, buyer, listing)["order_ids"]
    buyer.api.post_with_key(f"/v1/orders/{order}/cancel", {}).expect(200)
    assert decline_of_debit(buyer, listing) == "debit_too_large"
    assert [one["amount"] for one in credit_of(buyer)["debits"]] == [6000]
    buyer.buy(listing)


def test_a_lost_chargeback_limits_its_buyer_until_support_forgives(market, clock, seller, buyer):
    listing, support = seller.sell(price=euros(1000), quantity=20), market.staff("support")
    paid = [buyer.buy(listing) for _ in range(4)]
    charge_back(buyer, paid[0])
    wait_until(lambda: "staff.chargeback_lost" in str(support.api.get_all("/v1/notifications")),
               "support is notified")
    wait_until(lambda: credit_of(buyer)["no_debit_until"], "debits are refused")
    assert decline_of_debit(buyer, listing) == "debit_too_large"
    for checkout in paid[1:]:
        charge_back(buyer, checkout)
    wait_until(lambda: credit_of(buyer)["no_purchase_until"], "purchases are refused")
    refused = buyer.try_to_pay(buyer.check_out(listing)).expect_problem(409, "credit_exhausted")
    assert refused["meta"]["reason"] == "chargebacks"
    support.api.delete(f"/v1/admin/users/{buyer.id}/credit/costs").expect(204)
    wait_for(lambda: credit_of(buyer)["no_debit_until"], None)
    buyer.pay(buyer.check_out(listing), CARD)
