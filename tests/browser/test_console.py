"""The operator's console in a real browser. test_orders.py covers its disputes and its token."""

import os
import re

from conftest import ROOT
from harness.cluster import Cluster
from harness.waiting import wait_until
from playwright.sync_api import expect
from test_pages import AXE, violations
from test_shop import button, link


def region(page, name):
    return page.get_by_role("region", name=name, exact=True)


def check_and_record(page, name):
    page.evaluate(AXE)
    assert violations(page) == ""
    if os.environ.get("RESALEHUB_RECORD"):
        page.screenshot(path=ROOT / "docs" / "operations" / f"{name}.png")


def test_operator_drains_one_node_and_sees_another_die(browse):
    with Cluster(nodes=4) as cluster:
        cluster.wait_until_fully_replicated()
        page = browse()
        page.on("dialog", lambda question: question.accept())
        page.goto(f"http://{cluster[0].admin}/console")
        drained, killed = (region(page, cluster[place].name) for place in (1, 2))

        with page.expect_response("**/transfer") as transfer:
            killed.get_by_role("button", name="follower").first.click()
        assert transfer.value.ok

        button(drained, "Drain").click()
        expect(button(drained, "Remove")).to_be_visible()
        assert all(cluster[1].name not in one["replicas"] for one in cluster.partitions())

        cluster[2].kill()
        expect(killed).to_contain_text("unreachable")
        expect(killed).to_contain_text(", 0 leading")
        expect(page.get_by_text("16 of 16 partitions have a leader")).to_be_visible()

        visitor = cluster[0].market().visitor()
        rate = region(page, "Requests per second")
        wait_until(lambda: visitor.get("/v1/categories").expect(200)
                   and re.search("[1-9]", rate.inner_text()), "the console shows the requests")
        check_and_record(page, "console_cluster")


def test_operator_follows_an_order_and_refunds_it_in_the_sandbox(browse, market):
    sam, ada = market.seller(), market.person()
    checkout = ada.buy(sam.sell())
    order = ada.receive(sam.ship(checkout))["id"]
    page = browse()
    page.goto(f"http://{market.admin}/console")
    page.get_by_label("Id of an entity").fill(order)
    button(page, "Inspect").click()
    expect(region(page, "State")).to_contain_text("DHL")
    link(page, "order: placed").click()
    expect(region(page, "State")).to_contain_text(re.compile("after event.*Blue bicycle", re.S))
    expect(region(page, "State")).not_to_contain_text("DHL")
    check_and_record(page, "console_order")
    link(page, "checkout: payment captured").click()
    expect(page.get_by_role("heading", name=checkout["id"])).to_be_visible()

    market.captures(checkout, due=1)
    link(page, "Sandbox").click()
    button(page, "Refund at the provider").click()
    wait_until(lambda: market.captures(checkout)[0]["returned"] > 0, "the provider has refunded")
