"""Starts, stops, kills and restarts one real node in a temporary directory."""

import atexit
import os
import pathlib
import random
import shutil
import signal
import socket
import subprocess
import tempfile
import urllib.error
import urllib.request

from harness import books
from harness.client import admin_addresses
from harness.waiting import TIMEOUT_FACTOR, wait_until

ROOT = pathlib.Path(__file__).resolve().parents[3]
SECRETS = (".token", ".password", "secret")  # endings of options that no flag may contain

# Rate limits for many users with the same address, and cheap password hashes. All other options
# keep their defaults, so that tests see the market that an owner gets.
TEST_OPTIONS = {
    "limits.signup_per_min": 1_000_000,
    "limits.login_per_min": 1_000_000,
    "otp.client_per_h": 1_000_000,
    "limits.messages_per_min": 1_000_000,
    "limits.imports_per_h": 1_000_000,
    "limits.tickets_per_h": 1_000_000,
    "limits.websocket_messages_per_min": 1_000_000,
    "limits.requests_per_s": 100_000,
    "limits.connections_per_s": 100_000,
    "auth.argon2_memory_bytes": 8_192,
    "auth.argon2_passes": 1,
    "cluster.partitions": 8,  # so that requests cross partitions, whatever the machine has
}
# A node with a made-up key must not reach the real service. Flags and a file replace these.
NO_SERVICES = {f"RESALEHUB_{name}_URL": "http://127.0.0.1:9"
               for name in ("STRIPE", "SENDCLOUD", "SENDCLOUD_POINTS")}
# Browsers refuse some ports up to 10,080, and outgoing connections use those from 32,768.
# The ranges must not overlap, because reserve_ports() and free_port() use different locks.
CLUSTER_PORTS = range(11_000, 23_000)
SINGLE_PORTS = range(23_000, 32_000)
PORT_CLAIMS_MAX = 64
port_claims: list[int] = []


def binary():
    return os.environ.get("RESALEHUB_BINARY") or str(ROOT / "build" / "resalehub")


def previous_binary():
    """Returns the program of the commit in tests/previous_version, which may not be built."""
    commit = (ROOT / "tests" / "previous_version").read_text().strip()
    built = ROOT / "build" / "previous" / commit / "build" / "resalehub"
    return os.environ.get("RESALEHUB_PREVIOUS_BINARY") or str(built)


def known_to(program, options):
    """Returns the options without those that are newer than this program."""
    newer = {"limits.tickets_per_h"} if program == previous_binary() else set()
    return {name: value for name, value in options.items() if name not in newer}


def free_port():
    """Returns a free port. The node binds it only later, so an abstract socket claims it against
    other tests meanwhile."""
    while True:
        port = random.SystemRandom().choice(SINGLE_PORTS)
        with socket.socket() as probe, socket.socket(socket.AF_UNIX) as claim:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                claim.bind(f"\0resalehub-test-port-{port}")
                probe.bind(("127.0.0.1", port))
                port_claims.append(claim.detach())
                if len(port_claims) > PORT_CLAIMS_MAX:
                    os.close(port_claims.pop(0))
                return port
            except OSError:
                continue


def clean_environment(extra=None):
    """Returns the environment without the variables of the test runner, which the program would
    refuse as unknown options."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith("RESALEHUB_")}
    return kept | (extra or {})


def run_program(*words, seconds=20, environment=None, program=None):
    """Runs the program and returns its exit status, standard output and standard error."""
    ended = subprocess.run([program or binary(), *map(str, words)], capture_output=True, text=True,
                           timeout=seconds * TIMEOUT_FACTOR, env=clean_environment(environment))
    return ended.returncode, ended.stdout, ended.stderr


class Node:
    """A node. `options` are those of `resalehub serve`, by name; `environment` adds variables.
    `clock` is a ShiftedClock, which the harness may move on in place of a wait."""

    def __init__(self, options=None, environment=None, program=None, clock=None):
        self.program = program or binary()
        self.options = TEST_OPTIONS | {"links.port": 0} | (options or {})
        self.clock = clock
        self.environment = (clock.environment if clock else {}) | (environment or {})
        self.directory = pathlib.Path(tempfile.mkdtemp(prefix="resalehub-test-"))
        self.data = self.directory / "data"
        self.log = self.directory / "log"
        self.http = f"127.0.0.1:{free_port()}"
        self.admin = f"127.0.0.1:{free_port()}"
        admin_addresses.add(self.admin)
        admin_addresses.discard(self.http)  # an earlier node may have had this port
        books.nodes[self.http] = [self]
        self.process = None
        atexit.register(self.discard)

    # -- life --------------------------------------------------------------------------------------

    def command(self):
        options = known_to(self.program, self.options)
        return [self.program, "serve", "--data-dir", str(self.data), "--http", self.http,
                "--admin", self.admin] + [f"--{name}={self.option_text(value)}"
                                          for name, value in options.items()
                                          if value is not None and not name.endswith(SECRETS)]

    def secret_variables(self):
        return {"RESALEHUB_" + name.upper().replace(".", "_"): value
                for name, value in self.options.items() if value and name.endswith(SECRETS)}

    @staticmethod
    def option_text(value):
        return str(value).lower() if isinstance(value, bool) else str(value)

    def launch(self):
        """Starts the process without waiting for it."""
        assert self.process is None, "the node is already running"
        environment = clean_environment(self.secret_variables() | self.environment)
        names = [one.lower().removeprefix("resalehub_") for one in self.options | self.environment]
        has_service = any(name.startswith(("mail", "stripe", "sendcloud")) for name in names)
        if has_service and self.program == binary():
            # Probes would add to the requests that a slow test counts.
            environment.setdefault("RESALEHUB_TROUBLE_INTERVAL_MS", "86400000")
            if not self.options.get("config"):
                environment = NO_SERVICES | environment
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(self.command(), stdout=log, stderr=log,
                                            stdin=subprocess.DEVNULL, env=environment)
        return self

    def start(self, seconds=20):
        self.launch()
        wait_until(self.ready_or_dead, "the node gets ready", seconds, show=self.log_tail)
        if self.process.poll() is not None:
            status, self.process = self.process.returncode, None
            raise AssertionError(f"the node ended with {status} at its start\n{self.log_tail()}")
        return self

    def ready_or_dead(self):
        return self.process.poll() is not None or self.responds("/readyz")

    def responds(self, path):
        try:
            with urllib.request.urlopen(f"http://{self.admin}{path}", timeout=2) as response:
                return response.status == 200
        except (OSError, urllib.error.URLError):
            return False

    @property
    def pid(self):
        return self.process.pid

    def is_running(self):
        return self.process is not None and self.process.poll() is None

    def kill(self):
        """Kills the process with SIGKILL."""
        self.process.kill()
        return self.wait()

    def terminate(self):
        self.process.send_signal(signal.SIGTERM)

    def stop(self, seconds=20):
        """Stops the node with SIGTERM and returns its exit status."""
        self.terminate()
        return self.wait(seconds)

    def wait(self, seconds=20):
        """Waits until the process has ended and returns its exit status."""
        status = self.process.wait(seconds * TIMEOUT_FACTOR)
        self.process = None
        return status

    def restart(self, options=None):
        """Starts the node again, with the same directory and addresses."""
        self.options |= options or {}
        return self.start()

    def discard(self):
        """Kills the process and deletes its directory."""
        atexit.unregister(self.discard)
        if self.is_running():
            self.kill()
        self.process = None
        refusals = [line for line in self.log_text().splitlines() if "caller_refused" in line]
        shutil.rmtree(self.directory, ignore_errors=True)
        assert not refusals, f"an entity does not name a sender that it has: {refusals[0]}"

    # -- its log -----------------------------------------------------------------------------------

    def log_text(self):
        return self.log.read_text(errors="replace") if self.log.exists() else ""

    def log_tail(self, lines=15):
        return "\n".join(self.log_text().splitlines()[-lines:])

    # -- as a context ------------------------------------------------------------------------------

    def __enter__(self):
        return self if self.is_running() else self.start()

    def __exit__(self, failure, *_):
        try:
            if failure is None:
                books.verify_if_traded([self])
        finally:
            self.discard()
