"""The setting `safeguards`: its default, what lifting it does, and its history and files."""

import json

from harness.client import Client
from harness.fake_stripe import FakeStripe
from harness.market import change_market, owner
from harness.node import run_program
from harness.operating import run_with_options
from harness.safeguards import LIFTED_VALUES
from harness.story import Market
from harness.waiting import wait_until

SMALL = {"cluster.partitions": 1}
ON = {"on": True, "staff_second_factor": False}


def recommended(admin):
    return admin.api.get("/v1/admin/market/checklist").expect(200)["recommended"]


def in_force(node):
    return Client(node.http).get("/v1/market/storefront").expect(200)["safeguards"]


def test_a_market_has_the_safeguards_without_any_option_or_setting(start_node):
    node = start_node(SMALL)
    document = Client(node.http).get("/v1/market").expect(200)
    assert document["safeguards"] is None
    assert (in_force(node)["on"], in_force(node)["credit"]) == (True, 5000)
    assert Client(node.admin).post("/admin/market/preview", document).json["safeguards"]["on"]
    assert "ok       safeguards.enabled" in run_with_options(node, "doctor")[1]

    market = Market(node.http, node.admin)
    admin = market.give_role(market.person(), "administrator")
    admin.api.get("/v1/admin/exports/people").expect_problem(403, "second_factor_required")


def test_off_lifts_the_limits_and_keeps_what_has_no_switch(start_node):
    node = start_node(SMALL | {"safeguards.enabled": False})
    wait_until(lambda: "safeguards_off" in node.log_text(), "the log names the choice")
    lifted = in_force(node)
    assert {name: lifted[name] for name in LIFTED_VALUES} == LIFTED_VALUES
    assert not lifted["on"] and lifted["credit"] == lifted["coupon_budget"] == 10**12

    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person()
    assert seller.api.get("/v1/me/credit").expect(200)["limit"] is None
    seller.api.post("/v1/me/blocks", {"user_id": buyer.id}).expect(200, 201, 204)
    wanted = {"listing_id": seller.sell()["id"], "quantity": 1}
    assert buyer.api.post_with_key("/v1/checkouts", wanted).status == 403

    change_market(node, safeguards={"credit": 700})
    assert (in_force(node)["on"], in_force(node)["credit"]) == (True, 700)


def test_real_money_ignores_the_option_and_refuses_the_setting(start_node):
    with FakeStripe() as stripe:
        node = start_node(SMALL | stripe.node_options() | {"safeguards.enabled": False})
        assert in_force(node)["on"] and in_force(node)["staff_second_factor"]
        operator = Client(node.admin)
        lifted = operator.get("/admin/market").expect(200) | {"safeguards": {"on": False}}
        refusal = operator.put("/admin/market", lifted).expect_problem(422, "validation_failed")
        assert [one["pointer"] for one in refusal["errors"]] == ["/safeguards/on"]


def test_the_checklist_asks_for_the_second_factor_of_staff(start_node):
    node = start_node(SMALL)
    admin = owner(node)
    assert recommended(admin) == []
    change_market(node, safeguards=ON)
    assert recommended(admin) == ["no_second_factor"]
    assert admin.api.get_all("/v1/admin/market/revisions")[0]["changed"] == ["/safeguards"]


def test_a_file_changes_the_safeguards_only_if_it_mentions_them(start_node, tmp_path):
    node = start_node(SMALL)

    def apply(document):
        (tmp_path / "market.json").write_text(json.dumps(document))
        status, _, error = run_program(
            "market", "apply", tmp_path / "market.json", "--admin", node.admin
        )
        assert status == 0, error
        return json.loads(run_program("market", "export", "--admin", node.admin)[1])

    saved = apply(change_market(node) | {"safeguards": ON | {"credit": 700}})
    assert saved["safeguards"]["credit"] == 700
    assert apply({name: one for name, one in saved.items() if name != "safeguards"}) == saved
    assert apply(saved | {"safeguards": None}) == saved
