"""Support questions both sides of a dispute, and an administrator decides it alone."""

from harness.payouts import wait_for
from harness.story import euros


def notices(person, *prefixes):
    """Returns the type and the link of each matching notification, oldest first."""
    return [
        (one["type"], one["link"])
        for one in person.api.get_all("/v1/notifications")[::-1]
        if one["type"].startswith(prefixes)
    ]


def test_a_dispute_is_escalated_questioned_and_decided(market, seller, buyer):
    owner, support, moderator = map(market.staff, ["administrator", "support", "moderator"])
    wait_for(lambda: len(owner.api.get_all("/v1/admin/users")), 3)
    order = seller.ship(buyer.buy(seller.sell()))
    dispute = buyer.open_dispute(order)["id"]
    own, desk = f"/v1/disputes/{dispute}", f"/v1/admin/disputes/{dispute}"
    question = {"to": "seller", "text": "How was it packed?"}
    wait_for(lambda: buyer.api.get(own).status, 200)
    support.api.post_with_key(f"{desk}/questions", question).expect(409)

    buyer.api.post(f"{own}/escalate").expect(200)
    escalated = ("staff.dispute_escalated", f"/staff/disputes/{dispute}")
    for person in owner, support:
        wait_for(lambda person=person: notices(person, "staff."), [escalated])
    wait_for(lambda: [one["id"] for one in support.api.get_all("/v1/admin/disputes")], [dispute])

    asked = support.api.post_with_key(f"{desk}/questions", question).expect(200)
    assert asked["awaits_answer_from"] == ["seller"]
    wait_for(
        lambda: notices(seller, "dispute.question"),
        [("dispute.question_asked", f"/disputes/{dispute}")],
    )
    assert [one["question_to"] for one in buyer.api.get_all(f"{own}/messages")] == ["seller"]
    answered = seller.api.post(f"{own}/messages", {"text": "In paper"}).expect(200)
    assert answered["awaits_answer_from"] == []
    assert [one["by"] for one in support.api.get_all(f"{desk}/messages")] == ["staff", "seller"]
    wait_for(
        lambda: notices(support, "staff."), [escalated, ("staff.dispute_answered", escalated[1])]
    )

    decision = {
        "operation": "resolve_dispute",
        "subject_id": dispute,
        "reason": "Only for staff",
        "outcome": "refund_partial",
        "amount": euros(1500),
        "note": "Paper is not enough.",
        "final": True,
    }
    assert not support.api.get("/v1/admin/approval-rules").json["may_act_alone"]
    assert owner.api.get("/v1/admin/approval-rules").json["may_act_alone"]
    owner.api.post_with_key("/v1/admin/solo-approvals", decision).expect(201)
    wait_for(lambda: buyer.api.get(own).json["status"], "closed")
    assert buyer.api.get(own).json["resolution"]["note"] == "Paper is not enough."
    wait_for(
        lambda: buyer.api.get(f"/v1/orders/{order['id']}").json["totals"]["refunded"], euros(1500)
    )
    history = support.api.get(f"/v1/admin/orders/{order['id']}/events").expect(200)["data"]
    assert "dispute_ended" in [one["type"] for one in history]
    assert notices(moderator, "staff.") == notices(buyer, "dispute.question") == []


def test_an_administrator_approves_their_own_request_only_on_purpose(market, seller, buyer):
    owner = market.staff("administrator").api
    orders = [buyer.buy(seller.sell())["order_ids"][0] for _ in range(2)]
    made = [
        owner.post_with_key(
            "/v1/admin/approvals", {"operation": "cancel_order", "subject_id": one, "reason": "No"}
        ).expect(201)["id"]
        for one in orders
    ]
    waiting = f"/v1/admin/approvals?subject_id={orders[0]}"
    wait_for(lambda: [one["id"] for one in owner.get_all(waiting)], made[:1])
    owner.post(f"/v1/admin/approvals/{made[0]}/approve").expect_problem(403, "forbidden")
    owner.post(f"/v1/admin/approvals/{made[0]}/approve-alone").expect(200)
    wait_for(lambda: owner.get(f"/v1/admin/orders/{orders[0]}").json["status"], "cancelled")
