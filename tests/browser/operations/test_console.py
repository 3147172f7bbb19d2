"""The operator's console in a real browser."""

import re

from accessibility import violations
from harness.cluster import Cluster
from harness.node import Node
from harness.story import Market
from harness.waiting import wait_until
from operations.test_admin import TOKEN, ProtectedNode
from playwright.sync_api import expect
from shop.test_shop import button, link


def region(page, name):
    return page.get_by_role("region", name=name, exact=True)


def test_operator_signs_in_and_finds_an_account(browse):
    with ProtectedNode(environment={"RESALEHUB_ADMIN_TOKEN": TOKEN}) as node:
        ada, page = Market(node.http, node.admin).person(), browse()
        page.goto(f"http://{node.admin}/console")
        page.get_by_label("Admin token").fill(TOKEN)
        button(page, "Continue").click()
        page.get_by_label("Id of an entity").fill(ada.email)
        button(page, "Inspect").click()
        expect(page.get_by_role("heading", name=ada.id)).to_be_visible()


def test_operator_adds_and_drains_nodes_and_sees_one_die(browse):
    with Cluster(options={"node.region": "eu-north", "node.labels": ["ssd"]}) as cluster:
        cluster.wait_until_fully_replicated()
        page = browse()
        page.on("dialog", lambda question: question.accept())
        page.goto(f"http://{cluster[0].admin}/console")
        drained, killed = (region(page, cluster[place].name) for place in (1, 2))

        with page.expect_response("**/transfer") as transfer:
            killed.get_by_role("button", name="follower").first.click()
        assert transfer.value.ok

        button(page, "Add a node").click()
        added = region(page, "n4")
        expect(added).to_contain_text("gateway and data · eu-north · #ssd")
        expect(page.get_by_text("Data format 10")).to_be_visible()

        button(drained, "Drain").click()
        expect(button(drained, "Remove")).to_be_visible()
        assert all(cluster[1].name not in one["replicas"] for one in cluster.partitions())

        cluster[2].kill()
        expect(killed).to_contain_text("unreachable")
        expect(killed).to_contain_text(", 0 leading")
        expect(page.get_by_text("16 of 16 partitions have a leader")).to_be_visible()

        visitor = cluster[1].market().visitor()
        rate = region(page, "Requests per second")
        wait_until(lambda: visitor.get("/v1/categories").expect(200)
                   and re.search("[1-9]", rate.inner_text()), "another node's requests show")
        assert violations(page) == ""
        page.get_by_label("Load of").select_option(cluster[0].name)
        assert not re.search("[1-9]", rate.inner_text())


def test_operator_splits_and_merges_a_partition(browse):
    with Cluster(nodes=1, partitions=1) as cluster:
        cluster.wait_until_fully_replicated(replicas=1)
        page = browse()
        page.on("dialog", lambda question: question.accept())
        page.goto(f"http://{cluster[0].admin}/console")
        slots = region(page, "Slots")
        button(slots, "Split").click()
        button(slots, "Partition 1").click()
        expect(slots).to_contain_text("slots 16384 to 32767")
        button(slots, "Merge").click()
        expect(slots).to_contain_text("slots 0 to 32767")
        expect(slots).to_contain_text("merges are off. The last move began")
        button(slots, "Turn on").click()
        expect(slots).to_contain_text("Splits and merges are automatic, and none is due.")
        button(slots, "Turn off").click()
        expect(slots).to_contain_text("merges are off.")


def test_operator_follows_an_order_and_refunds_it_in_the_sandbox(browse, market):
    sam, ada = market.seller(), market.person()
    checkout = ada.buy(sam.sell())
    order = ada.receive(sam.ship(checkout))["id"]
    page = browse()
    page.goto(f"http://{market.admin}/console")
    button(page, "Add a node").click()
    expect(region(page, "Add a node")).to_contain_text("--node.name=n2 --join=127.0.0.1:")
    page.get_by_label("Id of an entity").fill(order)
    button(page, "Inspect").click()
    expect(region(page, "State")).to_contain_text("DHL")
    expect(region(page, "Fault")).to_have_count(0)
    link(page, "order: placed").click()
    expect(region(page, "State")).to_contain_text(re.compile("after event.*Blue bicycle", re.S))
    expect(region(page, "State")).not_to_contain_text("DHL")
    assert violations(page) == ""
    link(page, "checkout: payment captured").click()
    expect(page.get_by_role("heading", name=checkout["id"])).to_be_visible()

    market.captures(checkout, due=1)
    link(page, "Sandbox").click()
    button(page, "Refund at the provider").click()
    wait_until(lambda: market.captures(checkout)[0]["returned"] > 0, "the provider has refunded")


def test_operator_kills_an_actor_and_sees_it_recover(browse):
    with Node({"admin.faults": True}) as node:
        listing, page = Market(node.http).seller().sell(), browse()
        page.goto(f"http://{node.admin}/console#entities/{listing['id']}")
        button(page, "Kill the actor").click()
        expect(region(page, "Fault")).to_contain_text("A new actor answered at version 2")
        assert violations(page) == ""


def test_operator_cuts_a_link_and_puts_a_node_into_maintenance(browse):
    with Cluster(nodes=3, partitions=6, options={"admin.faults": True}) as cluster:
        page = browse()
        page.goto(f"http://{cluster[1].admin}/console")
        first, drawing = region(page, "n1"), region(page, "Health").get_by_role("img")
        first.get_by_text("Inject a fault").click()
        button(first, "Cut the link to n3").click()
        expect(first.get_by_text("n1 cannot reach n3")).to_be_visible(timeout=20_000)
        expect(drawing).to_have_attribute("aria-label", re.compile("n[13] to n[13]: down"))
        assert not violations(page)
        button(first, "End all faults").click()
        expect(first.get_by_text("n1 recovers")).to_be_visible(timeout=20_000)

        expect(region(page, "n3").get_by_text("n3 recovers")).to_be_visible()
        button(first, "Maintenance").click()
        expect(first.get_by_text("n1 is in maintenance")).to_be_visible()
        button(first, "End maintenance").click()
        expect(button(first, "Maintenance")).to_be_visible()
