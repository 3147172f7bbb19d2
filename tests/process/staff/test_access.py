"""Roles, bans, approvals and the audit log of a running program."""

import json

from harness.client import Client
from harness.cluster import Cluster
from harness.codes import add_app
from harness.node import run_program
from harness.payouts import choose_bank, earn, onboard, pay_out, payouts, wait_for
from harness.story import euros
from harness.waiting import wait_until

OPTIONS = {"admin.moves_money": False}


def ban(moderator, person):
    moderator.api.post(f"/v1/admin/users/{person.id}/ban", {"reason": "fraud"}).expect(200)


def audited(market, topic, about):
    """Returns the action and the actor of each entry, oldest first."""
    blocks = market.operator().get_all(f"/admin/audit-log?topic={topic}&about={about}")
    return [(one["action"], one["actor_id"]) for block in blocks[::-1] for one in block["entries"]]


def approve(market, operation, subject_id, status="done", **more):
    first, second = market.staff("support"), market.staff("support")
    body = {"operation": operation, "subject_id": subject_id, "reason": "Agreed"} | more
    made = first.api.post_with_key("/v1/admin/approvals", body).expect(201)
    path = f"/v1/admin/approvals/{made['id']}"
    first.api.post(f"{path}/approve").expect_problem(403, "forbidden")
    for _ in range(2):
        second.api.post(f"{path}/approve").expect(200)
    wait_for(lambda: first.api.get(path).json["status"], status)
    wait_for(lambda: [by for _, by in audited(market, "staff", made["id"])], [first.id, second.id])


def test_an_operator_makes_the_first_administrator(node, market, buyer):
    def roles(*words):
        return run_program("ctl", "--admin", node.admin, "roles", *words)[0]

    add_app(buyer)
    assert roles(buyer.email, "administrator") == 0
    buyer.api.get("/v1/admin/audit-log").expect(200)
    assert roles(buyer.email, "king") != 0 and roles("nobody@example.org", "support") != 0
    assert roles(buyer.email) == 0
    buyer.api.get("/v1/admin/audit-log").expect_problem(403, "forbidden")
    wait_for(lambda: audited(market, "staff", buyer.id),
             [("PUT /admin/users/{id}/roles", None)] * 2)


def test_a_banned_seller_is_neither_found_nor_paid(market, seller, buyer):
    def found():
        return [one["id"] for one in buyer.api.get_all(f"/v1/listings?seller_id={seller.id}")]

    moderator = market.staff("moderator")
    onboard(seller)
    earn(seller, buyer)
    listing = seller.sell()
    wait_until(lambda: listing["id"] in found(), "the listing is found")
    ban(moderator, seller)
    wait_for(found, [])
    market.operator().post_with_key("/admin/payouts/run", {}).expect(202)
    moderator.api.post(f"/v1/admin/users/{seller.id}/reinstate").expect(200)
    seller.use_session(seller.log_in()[0])
    wait_until(lambda: listing["id"] in found(), "the listing is found again")
    assert payouts(seller) == []
    pay_out(seller)


def test_moving_money_by_hand_takes_two_people(market, seller, buyer):
    paid = buyer.buy(seller.sell())
    [order] = paid["order_ids"]
    alone = market.operator().post_with_key("/admin/refunds", {"order_id": order})
    alone.expect_problem(403, "forbidden")
    approve(market, "refund_order", order, amount=euros(500))
    approve(market, "refund_order", order, "failed", amount=euros(4001))
    wait_for(lambda: [action for action, _ in audited(market, "money", paid["payment_id"])],
             ["ledger.capture", "ledger.sale", "ledger.refund", "ledger.sale_adjustment"])

    dispute = buyer.open_dispute(seller.ship(paid))["id"]
    seller.api.post(f"/v1/disputes/{dispute}/escalate").expect(200)
    approve(market, "resolve_dispute", dispute, outcome="release")


def test_an_administrator_needs_a_second_person_if_an_operator_does(market, seller, buyer):
    owner = market.staff("administrator").api
    [order] = buyer.buy(seller.sell())["order_ids"]
    body = {"operation": "cancel_order", "subject_id": order, "reason": "Agreed"}
    assert owner.get("/v1/admin/approval-rules").json == {"may_act_alone": False}
    owner.post_with_key("/v1/admin/solo-approvals", body).expect_problem(403, "forbidden")
    made = owner.post_with_key("/v1/admin/approvals", body).expect(201)
    owner.post(f"/v1/admin/approvals/{made['id']}/approve-alone").expect_problem(403, "forbidden")


def test_two_people_retry_a_failed_payout(market, seller, buyer):
    onboard(seller, "refuses")
    earn(seller, buyer)
    failed = pay_out(seller, "failed")
    choose_bank(seller, "pays")
    approve(market, "retry_payout", failed["id"])
    wait_for(lambda: payouts(seller)[0]["status"], "paid")


def test_the_audit_log_names_support_and_survives_a_kill(node, market, seller, tmp_path):
    def verify(*words):
        return run_program("audit-log", "verify", "--admin", node.admin, *words)

    support, listing = market.staff("support"), seller.sell()
    key = support.api.post(f"/v1/admin/users/{seller.id}/login-as").expect(201)["secret"]
    earlier = json.loads(verify("--json")[1])
    node.kill()
    node.start()
    Client(node.http, key).post(f"/v1/listings/{listing['id']}/pause").expect(200)
    wait_for(lambda: audited(market, "staff", seller.id),
             [("POST /v1/admin/users/{id}/login-as", support.id),
              ("POST /v1/listings/{id}/pause", support.id)])

    checkpoint = tmp_path / "checkpoint.json"
    checkpoint.write_text(json.dumps(earlier))
    assert verify("--checkpoint", str(checkpoint))[0] == 0
    earlier["heads"][0]["hash"] = "0" * 64
    checkpoint.write_text(json.dumps(earlier))
    status, printed, _ = verify("--checkpoint", str(checkpoint))
    assert status == 1 and "differs from the checkpoint" in printed


def test_a_ban_reaches_every_node_and_one_that_was_paused():
    with Cluster(3, partitions=4) as cluster:
        market = cluster[0].market()
        moderator, person = market.staff("moderator"), market.person()
        leader = market.operator().get(f"/admin/where/{person.id}").json["leader"]
        paused = next(one for one in cluster[1:] if one.name != leader)
        socket = person.live()
        clients = {one: Client(one.http, person.api.token) for one in cluster.members}
        for client in clients.values():
            client.get("/v1/me").expect(200)
        path = f"/v1/admin/users/{person.id}/ban"
        with paused.paused():
            wait_for(lambda: moderator.api.post(path, {"reason": "spam"}).status, 200)
            for one in cluster.others(paused):
                wait_until(lambda: clients[one].get("/v1/me").status == 401, "reads end", 1)
            assert socket.close_code(1) == 4401
        wait_until(lambda: clients[paused].post("/v1/carts", {}).status == 401, "changes end", 2)
        wait_for(lambda: audited(market, "staff", person.id),
                 [("POST /v1/admin/users/{id}/ban", moderator.id)])
