"""`verify` on a market that is larger than the memory that it may use."""

import json
import os

from harness.books import verify
from harness.node import run_program
from harness.payouts import earn
from harness.story import Market
from harness.waiting import wait_until

PURCHASES = 60


def test_verify_checks_a_market_that_exceeds_its_memory(start_node):
    node = start_node({"cluster.partitions": 4})
    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person()
    for _ in range(PURCHASES):
        earn(seller, buyer, price=1000)
    in_memory = verify(node.admin)
    assert in_memory["ledger"][0]["provider"] == PURCHASES * 1000

    node.stop()
    node.restart({"verify.read_bytes": 1})
    files = set(os.listdir(node.data))
    status, out, error = run_program("verify", "--admin", node.admin, "--json")
    assert status == 0, out + error
    assert json.loads(out) == in_memory
    # After its start, the node replaces the file `peers` by way of `peers.unfinished`.
    assert set(os.listdir(node.data)) ^ files <= {"peers", "peers.unfinished"}

    # The refusal also shows that the check needs temporary files.
    node.stop()
    node.options["storage.free_min_bytes"] = 2**48
    node.launch()  # a node with a full disk answers reads, but is not ready

    def is_refused():
        status, _, error = run_program("verify", "--admin", node.admin)
        return status == 1 and "Temporary files would leave less than storage.free_min" in error

    wait_until(is_refused, "verify names the lack of disk space", pause=0.1, show=node.log_tail)
    node.stop()
