"""The script of `./run --smoke`."""

import subprocess

from harness.node import ROOT, binary, clean_environment, free_port
from harness.waiting import TIMEOUT_FACTOR


def test_the_smoke_test_passes_on_a_machine_with_a_proxy():
    proxy = {"http_proxy": f"http://127.0.0.1:{free_port()}", "no_proxy": "", "NO_PROXY": ""}
    python = "python3"  # like ./run --smoke, without the packages of the tests
    printed = subprocess.check_output([python, ROOT / "tests/process/smoke.py", binary()],
                                      env=clean_environment(proxy), timeout=120 * TIMEOUT_FACTOR)
    assert printed.endswith(b"all steps succeeded\n")
