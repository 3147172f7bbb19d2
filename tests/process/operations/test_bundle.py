"""What an operator hands to somebody who is to help."""

import resource

from harness.backups import SECRET, Backups
from harness.client import Client
from harness.node import Node
from harness.operating import run_with_options
from harness.story import Market
from harness.waiting import wait_until


def test_the_bundle_has_the_state_but_no_secret_and_no_person(start_node, tmp_path):
    node = start_node(Backups(tmp_path / "backups").options | {
        "log.file": tmp_path / "log", "log.level": "debug",
        "mail.from": "olga@shop.example", "otlp.url": "http://127.0.0.1:1/hush?k=v"})
    seller = Market(node.http).seller()
    seller.sell()
    operator = Client(node.admin)
    wait_until(lambda: operator.get("/admin/replicas").expect(200), "the node lists its replicas")
    bundle = tmp_path / "bundle.txt"

    def write():
        assert "ok       bundle in" in run_with_options(node, "doctor", "--bundle", bundle)[1]
        text = bundle.read_text()
        for private in SECRET, "olga", "hush", seller.email, seller.id, "setup":
            assert private not in text
        assert "commit" in text and "log.level = debug" in text and "market_opened" in text
        assert "backup_failed" not in text  # in the first minute
        return text

    assert '"is_leader":true' in write() and "resalehub_ready 1" in write()
    node.stop()
    assert "no answer from" in write()
    assert "is no bundle" in run_with_options(node, "doctor", "--bundle", tmp_path / "log")[1]


def test_a_limit_on_the_size_of_files_ends_the_node_with_a_message():
    with Node({"log.level": "error"}) as node:
        resource.prlimit(node.pid, resource.RLIMIT_FSIZE, (20_000, 20_000))
        try:
            for _ in range(200):
                Market(node.http).person()
        except (AssertionError, OSError):
            pass  # the node has ended
        assert node.wait() == 74 and "File too large" in node.log_tail(1)
