"""A fraud warning stops its buyer's purchases until staff dismiss it."""

from harness.payouts import wait_for
from harness.story import euros
from harness.waiting import wait_until


def warn_of_fraud(buyer, paid):
    """Returns the id of the payment."""
    operator, payment = buyer.market.operator(), paid["payment_id"]
    reference = buyer.api.get(f"/v1/payments/{payment}").expect(200)["provider_ref"]
    operator.post(f"/sandbox/payments/{reference}/fraud-warning", {}).expect(200)
    wait_until(lambda: payment in [one["id"] for one in operator.get_all("/admin/payments")],
               "the warning has arrived")
    return payment


def dismiss(market, payment):
    market.operator().post(f"/admin/payments/{payment}/dismiss-warning", {}).expect(200)


def try_to_buy(buyer, seller):
    return buyer.try_to_pay(buyer.check_out(seller.sell(price=euros(80_000))))


def expect_stop(response):
    refusal = response.expect_problem(403, "forbidden")
    assert refusal["meta"]["reason"] == "payment_review" and "fraud" not in str(refusal)


def test_a_buyer_is_stopped_until_each_warning_is_dismissed(market, seller, buyer):
    purchases = [buyer.buy(seller.sell()) for _ in range(2)]
    reserved = buyer.reserve(buyer.check_out(seller.sell()))
    first, second = (warn_of_fraud(buyer, one) for one in purchases)
    expect_stop(try_to_buy(buyer, seller))
    wait_for(lambda: buyer.get_checkout(reserved)["status"], "cancelled")
    try_to_buy(market.person(), seller).expect(200)
    dismiss(market, first)
    expect_stop(try_to_buy(buyer, seller))
    dismiss(market, second)
    wait_for(lambda: try_to_buy(buyer, seller).status, 200)


def test_a_refund_does_not_end_the_stop_and_staff_find_its_payment(market, seller, buyer):
    paid, support = buyer.buy(seller.sell()), market.staff("support").api
    payment = warn_of_fraud(buyer, paid)
    seller.api.post_with_key("/v1/refunds", {"order_id": paid["order_ids"][0]}).expect(201)
    at_desk = f"/v1/admin/payments/{payment}"
    wait_for(lambda: support.get(at_desk).expect(200)["payment"]["attention"], [])
    expect_stop(try_to_buy(buyer, seller))
    assert buyer.api.get("/v1/me/credit").expect(200)["warned_payment_ids"] is None
    credit = support.get(f"/v1/admin/users/{buyer.id}/credit").expect(200)
    assert credit["warned_payment_ids"] == [payment]
    assert support.get(at_desk).json["stops_buyer_until"]
    dismiss(market, payment)
    assert support.get(at_desk).json["stops_buyer_until"] is None
    wait_for(lambda: try_to_buy(buyer, seller).status, 200)
