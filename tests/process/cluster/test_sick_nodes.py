"""A sick node is named in the same words everywhere, and an operator can take a node out."""

import json

from harness.client import Client
from harness.cluster import Cluster
from harness.market import owner
from harness.node import run_program
from harness.operating import ctl, metric, not_ready_reason, start_three
from harness.story import RetryingMarket
from harness.waiting import wait_until

FAULTS = {"admin.faults": True}


def health(node):
    return {one["node"]: one for one in json.loads(ctl(node, "health", "--json"))}


def wait_for_states(node, *states):
    wait_until(lambda: tuple(one["state"] for one in health(node).values()) == states,
               f"the nodes are {states}", 30, 0.2, lambda: ctl(node, "health"))


def wait_for_leaderships(node, count):
    wait_until(lambda: metric(node, "resalehub_leaderships") == count, f"it leads {count}", 30)


def failing_ctl(node, *words):
    status, printed, error = run_program("ctl", *words, "--admin", node.admin)
    assert status == 1, printed
    return printed, error


def test_a_slow_disk_is_named_everywhere_and_its_node_leads_again_afterwards(start_node):
    first, sick, _ = start_three(start_node, FAULTS)
    admin, sentence = owner(first), "n2: a sync of the disk takes "
    assert ctl(first, "nodes").splitlines()[0].endswith("LABELS")
    ctl(first, "fault", "slow-disk", "n2", "--ms", 1000, "--seconds", 120)
    wait_for_states(first, "well", "slow_disk", "well")
    wait_for_leaderships(sick, 0)

    assert not_ready_reason(sick).startswith(sentence)
    assert sentence in ctl(first, "nodes") and sentence in first.log_text()
    assert "n2: syncs are delayed by 1000 ms" in ctl(first, "fault", "show")
    assert metric(sick, 'resalehub_node_unwell{cause="slow_disk"}') == 1
    assert metric(sick, "resalehub_log_sync_duration_seconds_sum") > 3
    assert metric(sick, 'resalehub_peer_round_trip_seconds_count{peer="n1"}') > 0
    wait_until(lambda: sentence in admin.api.get("/v1/admin/market/troubles").body.decode(),
               "the owner sees a banner", 20, 0.5)

    ctl(first, "fault", "end")
    wait_for_states(first, "well", "recovering", "well")
    assert metric(sick, "resalehub_leaderships") == 0
    wait_for_leaderships(sick, 2)


def test_both_ends_of_a_cut_link_keep_selling(start_node):
    nodes = first, second, third = start_three(start_node, FAULTS)
    ctl(second, "fault", "cut-link", "n1", "n3", "--seconds", 120)
    wait_for_states(first, "missing_link", "well", "missing_link")
    wait_for_leaderships(second, 6)
    assert Client(third.admin).get("/readyz").expect(200)["detail"] == "n3 cannot reach n1"
    listing = RetryingMarket(first.http).seller().sell(quantity=3)
    for node in nodes:
        RetryingMarket(node.http).person().buy(listing)

    ctl(third, "fault", "end")  # n1 has the fault, and only n2 reaches it
    wait_for_states(first, "recovering", "well", "recovering")
    assert Client(third.admin).get("/readyz").expect(200)["detail"].startswith("n3 ")


def test_faults_of_nodes_need_the_option_and_the_names_of_nodes(start_node):
    assert "Faults are off" in failing_ctl(start_node(), "fault", "hang-disk", "n1")[1]
    node = start_node(FAULTS | {"node.name": "n1"})
    assert "no node with this name" in failing_ctl(node, "fault", "hang-disk", "n9")[1]
    assert "another node" in failing_ctl(node, "fault", "cut-link", "n1", "n1")[1]


def test_maintenance_keeps_the_replicas_that_a_drain_gives_up(start_node):
    first, second, third = start_three(start_node)
    assert "n3 leads nothing" in ctl(first, "maintenance", "n3")
    third.stop()
    third.start()
    wait_for_states(first, "well", "well", "maintenance")
    shown = Client(first.admin).get("/admin/nodes").expect(200)
    assert [one.get("in_maintenance") for one in shown] == [None, None, True]
    assert (shown[2]["leaders"], shown[2]["replicas"]) == (0, 6)
    third.kill()
    wait_for_states(first, "well", "well", "unreachable")
    _, _, warning = run_program("ctl", "maintenance", "n2", "--admin", first.admin)
    assert "Do not stop n2 yet" in warning
    third.start()
    for name in "n2", "n3":
        ctl(first, "maintenance", name, "--off")
    wait_for_leaderships(third, 2)

    status, _, warning = run_program("ctl", "drain", "n3", "--admin", first.admin)
    assert status == 0 and "only 2 of 3" in warning and "ctl maintenance n3" in warning
    wait_until(lambda: 6 in [metric(one, "resalehub_replicas_missing") for one in (first, second)],
               "the controller counts the missing replicas")


def test_without_a_majority_ctl_shows_what_the_node_knows(start_node):
    first, *others = start_three(start_node)
    for node in others:
        node.kill()
    wait_for_states(first, "missing_link", "unreachable", "unreachable")
    for command, expected in [("nodes", "n1 cannot reach n2, n3"), ("partitions", "n1,n2,n3"),
                              ("replicas", "follower")]:
        printed, error = failing_ctl(first, command)
        assert expected in printed and "may be outdated" in error
    for node in others:
        node.start()


def test_up_does_not_start_a_removed_node():
    with Cluster(nodes=3, partitions=2) as cluster:
        ctl(cluster[0], "drain", "n3")
        ctl(cluster[0], "remove", "n3")
        cluster[2].wait_for_end()
        cluster.stop()
        removed = cluster[2]
        log = cluster.log_of(removed)
        assert [one.name for one in cluster.start().members] == ["n1", "n2"]
        assert cluster.log_of(removed) == log
