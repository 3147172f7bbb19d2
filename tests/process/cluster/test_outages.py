"""The ways back when the nodes of a cluster cannot find each other, or most of them are lost."""

import pytest

from harness import books
from harness.backups import Backups
from harness.client import Client
from harness.node import Node, run_program
from harness.operating import (links_address, member_options, metric, move_to_new_ports,
                               not_ready_reason, run_with_options, start_three,
                               wait_until_replicated)
from harness.story import Market
from harness.waiting import wait_until


@pytest.mark.parametrize("listed", [3, 1])
def test_nodes_at_new_addresses_find_each_other(listed, start_node):
    nodes = start_three(start_node)
    seller = Market(nodes[0].http).seller()
    for node in nodes:
        node.kill()
        move_to_new_ports(node)
    for node in nodes:
        node.options["join"] = ",".join(map(links_address, nodes[:listed]))

    nodes[2].launch()
    wait_until(lambda: "no_majority" in nodes[2].log_text(), "it says whom it misses", 20)
    assert links_address(nodes[0]) in nodes[2].log_text().split("no_majority")[-1]
    for node in nodes[:2]:
        node.launch()
    wait_until(lambda: all(one.responds("/readyz") and metric(one, "resalehub_links_up") == 2
                           for one in nodes), "all are ready", 40, 0.1, nodes[2].log_tail)
    Client(nodes[2].http, seller.api.token).get("/v1/me").expect(200)


def test_the_last_node_becomes_a_backup_and_a_new_cluster(start_node, tmp_path):
    nodes = start_three(start_node)
    survivor, market = nodes[2], Market(nodes[0].http)
    buyer, listing = market.person(), market.seller().sell(quantity=99)
    orders = [buyer.buy(listing)["order_ids"][0] for _ in range(20)]
    books.verify_if_traded(nodes)
    for node in nodes[:2]:
        node.discard()

    wait_until(lambda: "cannot reach n1, n2" in not_ready_reason(survivor), "they are named", 20)
    assert "resalehub cluster recover" in not_ready_reason(survivor)
    assert metric(survivor, 'resalehub_peer_up{peer="n1"}') == 0
    status, _, error = run_program("ctl", "nodes", "--admin", survivor.admin)
    assert status == 1 and "cannot reach n1, n2" in error and "cluster recover" in error
    assert "in use" in run_with_options(survivor, "cluster", "recover")[1]
    survivor.kill()

    def check_orders(node):
        buyer.market = Market(node.http)
        api = buyer.log_in()[1]  # a restore or a recovery ends all sessions
        for order in orders:
            api.get(f"/v1/orders/{order}").expect(200)
        books.verify(node.admin)
        assert metric(node, "resalehub_money_paused") == 1

    backups = Backups(tmp_path)
    backups.run("create", "--stopped", "--data-dir", survivor.data)
    with backups.restore() as restored:
        check_orders(restored)

    status, printed = run_with_options(survivor, "cluster", "recover")
    assert status == 0 and "are missing, even acknowledged ones" in printed, printed
    assert (survivor.data / "before-recovery" / "identity").exists()
    survivor.restart()
    grown = [survivor] + [start_node(member_options(number, survivor)) for number in (1, 2)]
    wait_until_replicated(grown)
    check_orders(grown[2])


def test_a_survivor_that_lacks_partitions_needs_other_folders(start_node):
    first = start_node(member_options(1) | {"cluster.replication": 1})
    second = start_node(member_options(2, first) | {"cluster.replication": 1})
    sellers = [Market(first.http, first.admin).seller() for _ in range(10)]
    wait_until(lambda: all(metric(one, "resalehub_replicas") == 3 for one in (first, second)),
               "the nodes share the partitions", 60)
    for node in first, second:
        node.kill()

    status, printed = run_with_options(first, "cluster", "recover")
    assert status == 1 and "no complete replica of the partitions" in printed, printed
    assert run_with_options(first, "cluster", "recover", "--also", second.data)[0] == 0
    first.restart()
    for seller in sellers:
        seller.log_in()[1].get("/v1/me").expect(200)


def test_one_node_grows_to_three(start_node, tmp_path):
    def certificate(number):
        run_program("cert", "node", f"n{number}", "--dir", tmp_path)
        return {"links.certificate": tmp_path / f"n{number}.pem",
                "links.key": tmp_path / f"n{number}.key", "links.authority": tmp_path / "ca.pem"}

    run_program("cert", "init", "--dir", tmp_path)
    first = start_node(member_options(1))
    market = Market(first.http)
    buyer, listing = market.person(), market.seller().sell(quantity=2)
    buyer.buy(listing)

    with_tls = Node(member_options(2, first) | certificate(2)).launch()
    wait_until(lambda: "does not speak TLS" in with_tls.log_text(), "the new node says why", 20,
               show=with_tls.log_tail)
    wait_until(lambda: "Another node uses TLS" in first.log_text(), "the first node says why")

    first.stop()
    first.restart(certificate(1))
    nodes = [first, with_tls, start_node(member_options(3, first) | certificate(3))]
    wait_until_replicated(nodes)
    first.kill()
    buyer.api = Client(nodes[2].http, buyer.api.token)
    wait_until(lambda: buyer.api.get(f"/v1/listings/{listing['id']}").status == 200
               and nodes[2].responds("/readyz"), "two nodes serve", 20)
    assert len(buyer.orders()) == 1
    books.verify_if_traded(nodes)
    with_tls.discard()
