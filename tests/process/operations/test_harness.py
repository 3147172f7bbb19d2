"""The harness gives each test the market that an owner gets, whatever started the tests."""

import json
import os
import pathlib
import signal
import subprocess
import sys

import pytest
from harness.cluster import NODES_MAX, Cluster, reserve_ports
from harness.node import CLUSTER_PORTS, ROOT, SINGLE_PORTS, free_port, run_program

RATE_LIMITS = {"limits.signup_per_min", "limits.login_per_min", "otp.client_per_h",
               "limits.messages_per_min", "limits.imports_per_h", "limits.tickets_per_h",
               "limits.websocket_messages_per_min", "limits.requests_per_s",
               "limits.connections_per_s"}
COST_OF_HASHES = {"auth.argon2_memory_bytes", "auth.argon2_passes"}
ADDRESSES_AND_FOLDERS = {"data_dir", "config", "http.address", "http.port", "admin.address",
                         "admin.port", "links.address", "links.port"}
SET_BY_UP = {"node.name", "node.up_pid", "node.cores", "join", "log.file", "links.authority",
             "links.certificate", "links.key"}
ALLOWED = RATE_LIMITS | COST_OF_HASHES | {"cluster.partitions"} | ADDRESSES_AND_FOLDERS


def options_set_for(pid):
    """Returns the options that a running node has from a flag, a variable or a file."""
    def read(name):
        return os.fsdecode(pathlib.Path(f"/proc/{pid}/{name}").read_bytes()).split("\0")[:-1]

    words = read("cmdline")
    status, printed, errors = run_program(
        "config", "explain", "--json", *words[words.index("serve") + 1:],
        environment=dict(one.split("=", 1) for one in read("environ")))
    assert status == 0, errors
    return {one["name"] for one in json.loads(printed) if one["source"] != "default"}


def test_a_node_has_the_default_options(node):
    found = options_set_for(node.pid)
    assert RATE_LIMITS <= found <= ALLOWED, found - ALLOWED


def test_the_nodes_of_a_cluster_have_the_default_options():
    with Cluster(2, partitions=1) as cluster:
        for member in cluster.members:
            found = options_set_for(member.pid)
            assert RATE_LIMITS <= found <= ALLOWED | SET_BY_UP, found - ALLOWED - SET_BY_UP


def test_a_port_is_not_refused_by_browsers_or_given_to_both_a_node_and_a_cluster():
    assert 10_080 < CLUSTER_PORTS.start < CLUSTER_PORTS.stop <= SINGLE_PORTS.start
    for _ in range(20):
        base = reserve_ports()
        assert base - 1000 in CLUSTER_PORTS and base + 1000 + NODES_MAX - 1 in CLUSTER_PORTS
        assert free_port() in SINGLE_PORTS


def output_after_conftest(folder, script, shell_start):
    """Runs Python code in a process that has loaded the fixtures of this folder of tests."""
    return subprocess.check_output(
        ["sh", "-c", f'{shell_start}; exec "$0" -c "$1"', sys.executable,
         f"import conftest, subprocess, time\n{script}"], cwd=ROOT / "tests" / folder, text=True)


@pytest.mark.parametrize("folder", ["process", "browser"])
def test_the_programs_of_a_test_inherit_no_ignored_signal(folder):
    script = "subprocess.run(['grep', 'SigIgn', '/proc/self/status'])"
    ignored = int(output_after_conftest(folder, script, "trap '' HUP INT QUIT").split()[1], 16)
    assert [one for one in (signal.SIGHUP, signal.SIGINT, signal.SIGQUIT)
            if ignored >> (one - 1) & 1] == []


@pytest.mark.parametrize("folder", ["process", "browser"])
def test_a_test_and_its_programs_use_utc(folder):
    script = "print(time.strftime('%z'), flush=True); subprocess.run(['date', '+%z'])"
    assert output_after_conftest(folder, script, "export TZ=EST5").split() == ["+0000"] * 2
