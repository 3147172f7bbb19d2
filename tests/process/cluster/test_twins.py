"""One market is never served twice, and one node never runs twice."""

import shutil

import pytest

from harness.fake_stripe import FakeStripe
from harness.node import Node, free_port, run_program
from harness.operating import (ctl, links_address, member_options, metric, not_ready_reason,
                               run_with_options, start_three, wait_for_log, wait_until_replicated)
from harness.shims import ShiftedClock
from harness.waiting import wait_until

SMALL = {"cluster.partitions": 2}


def test_only_one_node_of_a_trial_goes_live(start_node):
    first, second, _ = nodes = start_three(start_node, SMALL)
    with FakeStripe() as stripe:
        for node in nodes:
            node.kill()
            node.options |= stripe.node_options()
        assert run_with_options(first, "market", "go-live")[0] == 0
        first.start()

        status, printed = run_with_options(second, "market", "go-live")
        assert status == 1 and f"runs at {links_address(first)}" in printed
        assert second.launch().wait() == 2
        assert "start it with an empty one" in second.log_tail(1)
        assert "resalehub market go-live" not in second.log_tail(1)
        shutil.rmtree(second.data)
        wait_until_replicated([first, second.start()])


@pytest.mark.parametrize("number", [0, 2])  # of two nodes, only the later one dials
def test_lost_nodes_that_come_back_stop_when_the_recovery_is_confirmed(number, start_node):
    lost = start_three(start_node, SMALL)[:]
    survivor = lost.pop(number)
    survivor.stop()
    status, printed = run_with_options(survivor, "cluster", "recover")
    assert status == 1 and "still runs" in printed

    for node in lost:
        node.kill()
    assert run_with_options(survivor, "cluster", "recover")[0] == 0
    survivor.start()
    for node in lost:
        node.launch()
    wait_until(lambda: all(one.responds("/readyz") for one in lost), "a copy stops nobody", 20)

    ctl(survivor, "restore", "--confirm")
    for node in lost:
        assert node.wait() == 2 and "A newer cluster of this market runs" in node.log_tail(1)
    assert survivor.responds("/readyz")


@pytest.mark.parametrize("number", [0, 2])
def test_a_second_process_of_a_node_is_refused(number, start_node):
    nodes = start_three(start_node, SMALL)
    original = nodes[number]
    clone = Node(original.options | {"links.port": free_port()})
    original.stop()
    shutil.copytree(original.data, clone.data)
    original.start()
    wait_until(lambda: metric(original, "resalehub_links_up") == 2, "it is connected")

    assert clone.launch().wait(30) == 2 and "stop the other process" in clone.log_tail(1)
    shutil.rmtree(clone.data)
    clone.options["join"] = links_address(nodes[1])
    wait_for_log(clone.launch(), "waiting to join")
    assert "link_connected" not in clone.log_text() and original.responds("/readyz")
    clone.discard()


def test_a_node_whose_certificate_has_expired_says_so(start_node, tmp_path):
    def certificate(name, environment=None):
        for file in tmp_path.glob(f"{name}.*"):
            file.unlink()
        run_program("cert", "node", name, "--dir", tmp_path, "--days", 2, environment=environment)
        return SMALL | {"links.certificate": tmp_path / f"{name}.pem",
                        "links.key": tmp_path / f"{name}.key",
                        "links.authority": tmp_path / "ca.pem"}

    run_program("cert", "init", "--dir", tmp_path)
    first = start_node(member_options(1) | certificate("n1"))
    second = start_node(member_options(2, first) | certificate("n2"))
    wait_until_replicated([first, second])
    second.kill()
    with ShiftedClock() as clock:
        clock.advance(-5 * 86_400)
        certificate("n2", clock.environment)
    assert "cannot be asked" in run_with_options(second, "cluster", "recover")[1]
    second.launch()
    wait_until(lambda: second.responds("/healthz"), "it runs")
    assert "n2.pem has expired" in not_ready_reason(second)
