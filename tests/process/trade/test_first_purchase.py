"""Runs the commands of docs/api/first-purchase.md against a node with the default limits."""

import re
import subprocess

from harness.node import ROOT, TEST_OPTIONS, clean_environment
from harness.waiting import TIMEOUT_FACTOR

OPTIONS = dict.fromkeys(TEST_OPTIONS)


def test_each_command_prints_what_its_comment_says(node, market):
    page = (ROOT / "docs" / "api" / "first-purchase.md").read_text(encoding="utf-8")
    script = "".join(re.findall(r"```sh\n(.*?)```", page, re.S))
    printed = subprocess.check_output(
        ["bash", "-euo", "pipefail", "-c", script], text=True, timeout=120 * TIMEOUT_FACTOR,
        env=clean_environment({"SHOP": f"http://{node.http}", "no_proxy": "*"}))
    assert printed.splitlines() == re.findall(r"    # (.*)", script)
    assert len(market.captures(due=2)) == 2
