"""Runs the commands of docs/evaluate.md in two shells, and checks what the page tells its reader to
expect. The cluster has only the page's options."""

import contextlib
import os
import pathlib
import re
import signal
import subprocess
import tempfile
import urllib.request

import pytest

from harness.cluster import reserve_ports
from harness.node import ROOT, binary, clean_environment
from harness.waiting import TIMEOUT_FACTOR, wait_until

PAGE = (ROOT / "docs" / "evaluate.md").read_text(encoding="utf-8")
END_OF_STEP = "-- end of step --"
REFUSALS = re.compile(r"\d+ x 503 overloaded \(Retry-After (\d+) to (\d+) s\)")


def read_blocks(first_port):
    """Returns the page's shell blocks for free ports, with `./run` replaced by what it starts."""
    blocks = []
    for block in re.findall(r"^```sh\n(.*?)^```$", PAGE, re.S | re.M):
        block = re.sub(r":808(\d)\b", lambda port: f":{first_port + int(port[1]) - 1}", block)
        blocks.append(block.replace(
            "./run ", f"exec build/resalehub up --dir data-cluster --http-base {first_port} "))
    return blocks


@contextlib.contextmanager
def terminal(script, output):
    """Runs bash in the folder of the file `output`. Its jobs end with the `with` block."""
    with output.open("w") as file:
        shell = subprocess.Popen(
            ["bash", "-euo", "pipefail", "-c", script], cwd=output.parent, start_new_session=True,
            stdin=subprocess.DEVNULL, stdout=file, stderr=file, env=clean_environment())
    try:
        yield shell
    finally:
        with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired):
            os.killpg(shell.pid, signal.SIGTERM)
            shell.wait(60 * TIMEOUT_FACTOR)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(shell.pid, signal.SIGKILL)
        shell.wait()


def count_refusals_of_admission(admin_port):
    with urllib.request.urlopen(f"http://127.0.0.1:{admin_port}/metrics", timeout=60) as response:
        metrics = response.read().decode()
    return sum(map(int, re.findall(r"^resalehub_admission_refused_total\S* (\d+)", metrics, re.M)))


@pytest.fixture
def folder():
    """A temporary folder with the parts of the source folder that the page uses."""
    with tempfile.TemporaryDirectory(prefix="resalehub-test-", ignore_cleanup_errors=True) as name:
        path = pathlib.Path(name)
        (path / "build").mkdir()
        (path / "build" / "resalehub").symlink_to(os.path.abspath(binary()))
        for part in "demo", "docs":
            (path / part).symlink_to(ROOT / part)
        yield path


def test_each_step_shows_what_the_page_says(folder):
    first_port = reserve_ports()
    start, *steps = read_blocks(first_port)
    finish = re.search(r"To finish, run `(.*?)`", PAGE)[1]
    script = "".join(f"{step}echo '{END_OF_STEP}'\n" for step in steps) + f"{finish}\nwait\n"
    first, second = folder / "first.txt", folder / "second.txt"

    def printed():
        return first.read_text() + second.read_text()

    second.touch()
    with terminal(start, first) as cluster:
        wait_until(lambda: first.read_text().count(" ready ") == 3, "three nodes are ready", 120,
                   show=printed)
        with terminal(script, second) as reader:
            wait_until(lambda: reader.poll() is not None, "the steps end", 600, 0.2, printed)
            assert reader.returncode == 0, printed()
        refusals = count_refusals_of_admission(first_port + 1000)
        cluster.send_signal(signal.SIGINT)
        assert cluster.wait(60 * TIMEOUT_FACTOR) == 0

    print(printed())
    purchase, killed, hung, crowd, added, verified, _ = second.read_text().split(END_OF_STEP)

    assert purchase.split()[-2:] == ["paid", "true"]

    assert re.search(r"^n2 +unreachable.*^true$.*^20 buyers have 20 orders.*^n2 +well", killed,
                     re.S | re.M)

    assert re.search(r"^20 buyers have 20 orders.*^n3 +hanging_disk", hung, re.S | re.M)

    assert REFUSALS.search(PAGE)
    waits = [int(seconds) for pair in REFUSALS.findall(crowd) for seconds in pair]
    assert waits and 1 <= min(waits) and max(waits) <= 10
    assert refusals > 0 and " x 429 " not in crowd
    assert sum(map(int, re.findall(r"(\d+) sold", crowd))) == 5000
    assert "5000 buyers have 5000 orders" in crowd

    assert re.search(r"^n4 +active +yes .* [1-9]\d* +all", added, re.M)

    cents = re.search(r"The provider has `(\d+)` cents", PAGE)[1]
    assert re.search(rf"^EUR +{cents} ", verified, re.M)
    assert " 0 violations" in verified
