"""Starts clusters of real processes with `resalehub up`, and kills, stops and restarts their nodes.
"""

import atexit
import contextlib
import http.client
import json
import os
import pathlib
import random
import select
import shutil
import signal
import socket
import subprocess
import tempfile

from harness import books
from harness.client import admin_addresses
from harness.node import CLUSTER_PORTS, TEST_OPTIONS, Node, binary, clean_environment, known_to
from harness.connections import HttpConnection
from harness.story import Market
from harness.waiting import TIMEOUT_FACTOR, wait_until

NODES_MAX = 8
port_locks = []  # sockets; each is bound to a name that stands for a range of ports


def reserve_ports():
    """Reserves ports for NODES_MAX nodes and returns the first HTTP port. The admin ports are 1000
    higher, the ports for links between nodes 1000 lower. They stay reserved until this process
    ends, also while no node uses them."""
    while True:
        base = random.SystemRandom().randrange(1_000, 2_000 - NODES_MAX + 1, NODES_MAX)
        base += random.SystemRandom().choice(CLUSTER_PORTS[::3_000])
        lock, probes = socket.socket(socket.AF_UNIX), []
        try:
            lock.bind(f"\0resalehub-test-ports-{base}")
            for port in range(base, base + NODES_MAX):
                for offset in (-1000, 0, 1000):
                    probe = socket.socket()
                    probes.append(probe)
                    probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                    probe.bind(("127.0.0.1", port + offset))
            port_locks.append(lock)
            return base
        except OSError:
            lock.close()
        finally:
            for probe in probes:
                probe.close()


def fetch(address, path, seconds=3):
    """Returns status and JSON body of a GET; the status is 0 if there is no response."""
    connection = HttpConnection(address, timeout=seconds)
    try:
        connection.request("GET", path)
        response = connection.getresponse()
        body = response.read()
        return response.status, json.loads(body) if response.status < 400 else None
    except (OSError, ValueError, http.client.HTTPException):
        return 0, None
    finally:
        connection.close()


class Member:
    """A node of a cluster, started by `resalehub up` or by start()."""

    def __init__(self, shown):
        self.name = shown["node"]
        self.http = shown["http"]
        self.admin = shown["admin"]
        admin_addresses.add(self.admin)
        admin_addresses.discard(self.http)  # an earlier node may have had this port
        self.data = pathlib.Path(shown["dir"])
        self.pid = shown["pid"]
        words = pathlib.Path(f"/proc/{self.pid}/cmdline").read_bytes().split(b"\0")
        self.command = [os.fsdecode(word) for word in words if word]
        self.process = None

    def market(self):
        return Market(self.http, self.admin)

    def is_running(self):
        """Returns whether any thread of the process exists. After the main thread has ended, the
        others may still hold ports and files. A list of threads can miss some while others end."""
        try:
            status = pathlib.Path(f"/proc/{self.pid}/status").read_text()
        except (FileNotFoundError, ProcessLookupError):
            return False
        return "\nState:\tZ" not in status or "\nThreads:\t1\n" not in status

    def thread_states(self):
        """Returns the state of each thread, a letter as in /proc/PID/stat."""
        states = []
        has_ended = contextlib.suppress(FileNotFoundError, ProcessLookupError)
        with has_ended:  # the process, or below one of its threads, at any moment
            for thread in os.listdir(f"/proc/{self.pid}/task"):
                with has_ended:
                    stat = pathlib.Path(f"/proc/{self.pid}/task/{thread}/stat").read_text()
                    states.append(stat.rsplit(")", 1)[1].split()[0])
        return states

    def ready(self):
        return fetch(self.admin, "/readyz")[0] == 200

    def signal(self, which):
        os.kill(self.pid, which)

    @contextlib.contextmanager
    def paused(self):
        """Stops all threads of the process for the time of the `with` block. It waits until they
        have stopped, because on a busy machine some run on for a while after the signal."""
        self.signal(signal.SIGSTOP)
        try:
            wait_until(lambda: set(self.thread_states()) == {"T"}, f"{self.name} is paused", 10)
            yield
        finally:
            self.signal(signal.SIGCONT)

    def kill(self):
        self.signal(signal.SIGKILL)
        self.wait_for_end()

    def stop(self, seconds=20):
        self.signal(signal.SIGTERM)
        self.wait_for_end(seconds)

    def wait_for_end(self, seconds=20):
        if self.process is not None:
            self.process.wait(seconds * TIMEOUT_FACTOR)
        wait_until(lambda: not self.is_running(), f"{self.name} ends", seconds)

    def start(self):
        """Starts the process again with the same command line."""
        with open(self.data.parent / f"{self.name}.log", "ab") as log:
            self.process = subprocess.Popen(self.command, stdin=subprocess.DEVNULL, stdout=log,
                                            stderr=log, env=clean_environment())
        self.pid = self.process.pid
        return self

    def discard(self):
        if self.process is not None and self.process.poll() is None:
            self.process.kill()
            self.process.wait()


class Cluster:
    """A cluster on this machine. `options` apply to all nodes."""

    def __init__(self, nodes=3, options=None, partitions=16, program=None):
        self.program = program or binary()
        self.test_options = known_to(self.program, TEST_OPTIONS)
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="resalehub-test-"))
        self.dir = self.folder / "cluster"
        self.base = reserve_ports()
        self.count = nodes
        self.ups = []
        self.members = []
        self.config = self.folder / "options.toml"
        self.write_options({"cluster.partitions": partitions} | (options or {}))
        atexit.register(self.discard)

    def write_options(self, options):
        self.config.write_text("".join(f"{name} = {json.dumps(value)}\n"
                                       for name, value in (self.test_options | options).items()))

    # -- life --------------------------------------------------------------------------------------

    def up(self, *words, seconds=60):
        """Runs `resalehub up` until it has printed its nodes, and adds them to `members`."""
        log = open(self.folder / "up.log", "ab")
        process = subprocess.Popen(
            [self.program, "up", "--dir", str(self.dir), "--config", str(self.config), "--json",
             *map(str, words)],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=log, text=True,
            env=clean_environment())
        self.ups.append(process)
        readable, _, _ = select.select([process.stdout], [], [], seconds * TIMEOUT_FACTOR)
        line = process.stdout.readline() if readable else ""
        assert line, f"no node was printed\n{self.up_log()}\n{self.logs()}"
        shown = [Member(one) for one in json.loads(line)]
        self.members += shown
        books.nodes |= {one.http: self.members for one in shown}
        return shown

    def start(self):
        self.members = []
        self.up("--nodes", self.count, "--http-base", self.base)
        return self

    def add(self):
        [added] = self.up("--add")
        return added

    def stop(self, seconds=40):
        """Stops the cluster through its `resalehub up` processes and returns their exit statuses.
        """
        for process in self.ups:
            if process.poll() is None:
                process.send_signal(signal.SIGTERM)
        statuses = [process.wait(seconds * TIMEOUT_FACTOR) for process in self.ups]
        self.ups = []
        return statuses

    def discard(self):
        atexit.unregister(self.discard)
        for process in self.ups:
            if process.poll() is None:
                process.send_signal(signal.SIGTERM)
        for process in self.ups:
            try:
                process.wait(40 * TIMEOUT_FACTOR)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()
        for member in self.members:
            member.discard()
        shutil.rmtree(self.folder, ignore_errors=True)

    # -- state -------------------------------------------------------------------------------------

    def __getitem__(self, place):
        return self.members[place]

    def others(self, member):
        return [one for one in self.members if one is not member and one.is_running()]

    def partitions(self, member=None):
        """Returns the partitions as a node reports them, by default the first that runs; None if
        there is no response."""
        member = member or next(one for one in self.members if one.is_running())
        return fetch(member.admin, "/admin/partitions")[1]

    def is_fully_replicated(self, replicas=3, member=None):
        """Returns whether every partition has a leader and this number of replicas."""
        known = self.partitions(member)
        return bool(known) and all(
            len(one["replicas"]) == replicas and one["leader"] for one in known)

    def partitions_led_by(self, leader, member=None):
        return [one["partition"] for one in self.partitions(member) or []
                if one["leader"] == leader.name]

    def wait_until_fully_replicated(self, replicas=3, seconds=30):
        wait_until(
            lambda: (
                all(one.ready() for one in self.members if one.is_running())
                and self.is_fully_replicated(replicas)
            ),
            "the cluster is fully replicated",
            seconds,
            0.1,
            show=self.logs,
        )

    def up_log(self):
        return (self.folder / "up.log").read_text(errors="replace")

    def logs(self, lines=20):
        """Returns the state of each node and the end of its log, without the lines of requests."""
        text = [f"-- {one.name}, {'running' if one.is_running() else 'ended'}: " + ", ".join(
            f"{path} {fetch(one.admin, path)}"
            for path in ("/readyz", "/admin/nodes", "/admin/partitions")) for one in self.members]
        for log in sorted(self.dir.glob("*.log")):
            recent = [line for line in log.read_text(errors="replace").splitlines()
                    if '"event":"request"' not in line]
            text += [f"-- {log.name}", *recent[-lines:]]
        return "\n".join(text)

    def log_of(self, member):
        return (self.dir / f"{member.name}.log").read_text(errors="replace")

    def __enter__(self):
        return self.start()

    def __exit__(self, failure, *_):
        try:
            if failure is None:
                books.verify_if_traded(self.members)
        finally:
            self.discard()


__all__ = ["Cluster", "Member", "Node", "fetch"]
