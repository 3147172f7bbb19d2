"""Disks that hang or were put back to an earlier state, and files with flipped bytes."""

import shutil

import pytest

from harness import books
from harness.backups import SECRET, Backups
from harness.client import Client
from harness.cluster import fetch
from harness.operating import (ctl, links_address, member_options, metric, not_ready_reason,
                               run_with_options, start_three, wait_for_log, wait_until_level,
                               wait_until_replicated)
from harness.shims import KillAfterSync
from harness.story import PASSWORD, RetryingMarket
from harness.waiting import wait_until

ONE_PARTITION = {"cluster.partitions": 1}


def buy(node, count):
    market = RetryingMarket(node.http)
    buyer, listing = market.person(), market.seller().sell(quantity=count)
    orders = [buyer.buy(listing)["order_ids"][0] for _ in range(count)]
    books.verify(node.admin)

    def has_orders(at):
        buyer.market = RetryingMarket(at.http)
        api = buyer.log_in()[1]  # a restore ends all sessions
        return {api.get(f"/v1/orders/{one}").status for one in orders} == {200}

    return has_orders


def leader_first(nodes):
    leader = Client(nodes[0].admin).get("/admin/partitions").expect(200)[0]["leader"]
    return sorted(nodes, key=lambda one: one.options["node.name"] != leader)


def take_snapshot(node):
    """Returns a function that kills the node and puts the snapshot back."""
    node.kill()
    snapshot = shutil.copytree(node.data, node.directory / "snapshot")
    node.start()

    def roll_back():
        if node.is_running():
            node.kill()
        shutil.rmtree(node.data)
        snapshot.rename(node.data)

    return roll_back


def damage_largest_table(node, place=lambda size: size // 3):
    node.stop()
    node.start().stop()  # a start writes the rows of the write-ahead file into tables
    assert "ok       checksums of" in run_with_options(node, "doctor")[1]
    table = max(node.data.glob("state/*.sst"), key=lambda one: one.stat().st_size)
    with open(table, "r+b") as file:
        file.seek(place(table.stat().st_size))
        file.write(b"sixteen bad byte")
    status, printed = run_with_options(node, "doctor")
    assert status == 1 and table.name in printed, printed
    return printed


def test_a_rolled_back_follower_is_repaired(start_node):
    # With a long election timeout, no new leader repairs it by chance.
    nodes = start_three(start_node, ONE_PARTITION | {"cluster.election_ticks": 40})
    leader, follower, third = leader_first(nodes)
    roll_back = take_snapshot(follower)
    follower.stop()
    follower.start()  # the snapshot has counted fewer starts than the peers
    has_orders = buy(leader, 5)
    roll_back()

    wait_for_log(follower.start(), "entries_lost", 10)
    wait_for_log(leader, "follower_lost_entries")
    wait_until_level(nodes)
    third.stop()
    assert buy(leader, 1)(follower) and has_orders(follower)
    behind = {line.split()[1] for line in ctl(leader, "replicas").splitlines()[1:]
              if int(line.split()[-1]) > 3}
    assert behind == {third.options["node.name"]}


def test_a_node_with_commits_that_the_cluster_has_lost_stops(start_node, tmp_path):
    first, second, third = nodes = leader_first(start_three(start_node, ONE_PARTITION))
    roll_back = take_snapshot(second)
    third.stop()
    has_orders = buy(first, 5)
    first.kill()
    roll_back()
    second.launch()
    buy(third.start(), 1)

    for _ in "meets the leader", "remembers that":
        assert first.launch().wait() == 2 and "that the leader lacks" in first.log_tail(1)
    backups = Backups(tmp_path)
    backups.run("create", "--stopped", "--data-dir", first.data)
    with backups.restore() as copy:
        assert has_orders(copy)

    shutil.rmtree(first.data)
    first.restart({"join": links_address(third)})
    wait_until_replicated(nodes)
    second.stop()
    assert buy(first, 1)(third)


def test_a_rolled_back_single_node_names_the_newer_backup(start_node, tmp_path):
    backups = Backups(tmp_path)
    node = start_node(ONE_PARTITION | backups.options
                      | {"backup.interval_ms": 1000, "backup.rehearsal_interval_ms": 0})
    roll_back = take_snapshot(node)
    buy(node, 5)
    backups.create(node)
    assert "data_older_than_backup" not in node.log_text()
    buy(node, 1)
    node.stop()
    backups.run("create", "--stopped", "--data-dir", node.data)
    roll_back()
    wait_for_log(node.start(), "data_older_than_backup")
    assert metric(node, "resalehub_data_older_than_backup") == 1
    assert "restore with --at" in run_with_options(node, "doctor")[1]


@pytest.mark.parametrize("place", [lambda size: size // 3, lambda size: size - 16],
                         ids=["rows", "footer"])
def test_a_damaged_node_rebuilds_itself(place, start_node):
    first, second, third = nodes = start_three(start_node, {"cluster.partitions": 2})
    has_orders = buy(second, 20)
    assert "rebuilds itself" in damage_largest_table(first, place)

    def is_rebuilt():
        if not first.is_running():  # it has read the damaged rows; a service manager does this
            assert first.wait() == 74
            first.launch()
        return "rebuild_started" in first.log_text() and first.responds("/readyz")

    first.launch()
    wait_until(is_rebuilt, "it has joined again", 60, 0.1, first.log_tail)
    wait_until_replicated(nodes)
    assert metric(first, "resalehub_node_rebuilt") == 1
    third.stop()
    assert buy(first, 1)(first) and has_orders(first)


def test_replicas_compare_their_rows(start_node):
    nodes = start_three(start_node, ONE_PARTITION | {"storage.check_interval_ms": 3000})
    RetryingMarket(nodes[0].http).seller().sell()
    wait_until(lambda: all(metric(one, "resalehub_replica_comparisons_total") for one in nodes),
               "the replicas agree", 120, 0.2)
    assert sum(metric(one, "resalehub_replica_differences_total") for one in nodes) == 0


def test_a_damaged_single_node_names_the_backup(start_node, tmp_path):
    backups = Backups(tmp_path)
    node = start_node(ONE_PARTITION | backups.options
                      | {"backup.interval_ms": 0, "storage.encryption_secret": SECRET})
    has_orders = buy(node, 20)
    advice = f"The newest backup is of {backups.create(node)[0]}"
    assert advice in damage_largest_table(node)
    wait_for_log(node.launch(), advice)
    node.kill()

    node.data.rename(node.directory / "damaged")
    assert run_with_options(node, "backup", "restore")[0] == 0
    assert has_orders(node.start())


@pytest.mark.parametrize("is_stopped", [False, True])
def test_the_market_sells_while_a_disk_hangs_and_that_node_ends(start_node, is_stopped):
    with KillAfterSync() as disk:
        first, _, sick = start_three(start_node, third_environment=disk.environment)
        wait_until(lambda: metric(sick, "resalehub_leaderships") == 2, "it has its share", 60)
        market = RetryingMarket(first.http)
        listing = market.seller().sell(quantity=12)
        try:
            disk.hang()
            for _ in range(12):
                market.person().buy(listing)
            wait_until(lambda: metric(sick, "resalehub_leaderships") == 0, "it leads nothing", 30)
            assert not_ready_reason(sick).startswith("n3: a write has waited ")
            if is_stopped:
                sick.process.terminate()
            assert sick.wait(120) == 74
        finally:
            disk.disarm()
        assert "disk_hangs" in sick.log_text()
        assert ("a write has waited 60 s" in sick.log_text()) != is_stopped
        books.verify(sick.start().admin)


def test_a_leader_that_cannot_commit_is_not_ready_and_names_the_replicas_that_lag(start_node):
    with KillAfterSync() as first, KillAfterSync() as second, KillAfterSync() as third:
        disks, nodes = {"n1": first, "n2": second, "n3": third}, {}
        for number, (name, disk) in enumerate(disks.items(), 1):
            options = member_options(number, nodes.get("n1")) | ONE_PARTITION
            nodes[name] = start_node(options, environment=disk.environment)
        wait_until_replicated(list(nodes.values()))
        name = fetch(nodes["n1"].admin, "/admin/partitions")[1][0]["leader"]
        leader, followers = nodes[name], set(nodes) - {name}
        try:
            for one in followers:
                disks[one].hang()
            Client(leader.http).post_with_key("/v1/auth/signup", {
                "email": "a@example.org", "password": PASSWORD, "display_name": "A"}).expect(504)
            wait_until(lambda: "no majority stores" in not_ready_reason(leader), "it says so", 30)
            replicas = fetch(leader.admin, "/admin/replicas")[1]
            assert {one["node"] for one in replicas if one["behind"]} == followers
        finally:
            for disk in disks.values():
                disk.disarm()
        wait_until(lambda: not not_ready_reason(leader), "the leader is ready again", 30)
