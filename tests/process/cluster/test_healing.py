"""Absent nodes without replicas do no harm, and a node that cannot store is replaced."""

from harness.node import run_program
from harness.operating import ctl, fetch, member_options, metric, start_three
from harness.waiting import wait_until

QUICK = {"cluster.replace_after_ms": 2000, "cluster.failure_ms": 1000}


def nodes_with_replicas(node):
    partitions = fetch(node.admin, "/admin/partitions")[1] or []
    return {name for one in partitions for name in one["replicas"]}


def test_stopped_gateways_do_not_hinder_maintenance(start_node):
    first, _, third = start_three(start_node)
    gateways = [start_node(member_options(number, first) | {"node.role": "gateway"})
                for number in (4, 5, 6)]
    for gateway in gateways:
        gateway.stop()
    wait_until(lambda: metric(third, "resalehub_links_up") == 2, "the gateways are gone")
    status, printed, warning = run_program("ctl", "maintenance", "n3", "--admin", first.admin,
                                           seconds=40)
    assert "Do not stop" not in warning
    assert status == 0 and "n3 leads nothing" in printed, ctl(first, "health")


def test_a_node_with_a_full_disk_is_replaced_and_the_log_says_so(start_node):
    first, second, full = start_three(start_node, QUICK)
    full.stop()
    full.options["storage.free_min_bytes"] = 2**48
    full.launch()
    well = [first, second]

    def wait_for_line(text):
        wait_until(lambda: any(text in one.log_text() for one in well), f"the log says {text}",
                   30, 0.1, first.log_tail)

    wait_for_line("n3 has a full disk, and no other node can take its replicas")
    assert nodes_with_replicas(first) == {"n1", "n2", "n3"}
    well.append(start_node(member_options(4, first) | QUICK))
    wait_for_line('"event":"replicas_rebuilding","name":"n3"')
    wait_for_line('"event":"replicas_rebuilt","name":"n3"')
    wait_until(lambda: nodes_with_replicas(first) == {"n1", "n2", "n4"}, "n4 has the replicas")
