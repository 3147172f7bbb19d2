"""examples/counters, a program on the runtime without the market."""

import contextlib
import json
import pathlib
import subprocess
import urllib.request

from harness.cluster import fetch, reserve_ports
from harness.node import binary, clean_environment
from harness.waiting import wait_until

NEEDS = ["counters"]
PROGRAM = pathlib.Path(binary()).parent / "examples" / "counters" / "counters"


@contextlib.contextmanager
def running(folder, port):
    with subprocess.Popen([PROGRAM, folder, str(port)], env=clean_environment()) as process:
        try:
            yield
        finally:
            process.terminate()
    assert process.returncode == 0


def test_three_nodes_count_and_keep_their_counts(tmp_path):
    port = reserve_ports()
    address = f"127.0.0.1:{port}"

    def wait_for_count(name, count):
        wait_until(lambda: fetch(address, f"/{name}")[1] == {"count": count}, name, 60, 0.1)

    def post(name):
        request = urllib.request.Request(f"http://{address}/{name}", b"", {"Idempotency-Key": "1"})
        with contextlib.suppress(OSError), urllib.request.urlopen(request) as response:
            return json.load(response)
        return None

    with running(tmp_path / "new", port):
        for name in "apples", "apples", "pears":
            assert wait_until(lambda name=name: post(name), name, 60, 0.1) == {"count": 1}
    with running(tmp_path / "new", port):
        wait_for_count("total", 2)


def test_it_contains_no_rule_of_the_market():
    symbols = subprocess.check_output(["nm", "--demangle", PROGRAM], text=True)
    assert {line.split()[-1] for line in symbols.splitlines() if line.endswith("::kind()")} \
        <= {"resalehub::counting::kind()", "resalehub::controller::kind()"}
    assert "resalehub::entity_host::" in symbols and "resalehub::search::" not in symbols
