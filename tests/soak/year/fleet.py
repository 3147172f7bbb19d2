"""The machines of the market, and the work of their operator."""

import contextlib
import datetime
import re
import shutil
import time
import types

from harness.backups import SECRET
from harness.client import Client
from harness.machines import Machine
from harness.node import TEST_OPTIONS, run_program
from harness.shims import KillAfterSync
from harness.waiting import wait_until

from .network import Network

NAME = "market.localhost"
# All other options are the defaults, or those that `resalehub setup` writes.
OPTIONS = dict.fromkeys(TEST_OPTIONS) | {
    "clock.jump_hold_ms": 0,  # the nodes believe the clock when it moves by days
    "backup.interval_ms": 5000,  # of the machine's time, in which about a week passes
    "links.address": "127.0.0.1", "backup.secret": SECRET, "log.requests": False}


class Fleet(contextlib.ExitStack):
    def __init__(self, program, options, clock, balancer, folder):
        super().__init__()
        self.program, self.clock, self.balancer, self.folder = program, clock, balancer, folder
        self.options = OPTIONS | options
        self.machines = []  # those of the present cluster
        self.bought = 0
        self.network = self.enter_context(Network())

    # -- machines ----------------------------------------------------------------------------------

    def buy_machine(self):
        self.bought += 1
        machine = Machine(self.bought, self.options)
        machine.program, machine.log = self.program, self.folder / f"machine{self.bought}.log"
        machine.log.unlink(missing_ok=True)
        machine.disk = self.enter_context(KillAfterSync())
        machine.environment = self.clock.environment | machine.disk.environment | {
            "LD_PRELOAD": f"{self.clock.library} {machine.disk.library}",
            "RESALEHUB_TROUBLE_INTERVAL_MS": "60000"}  # the default, which the harness replaces
        self.network.connect(machine)
        self.callback(machine.discard)
        self.machines.append(machine)
        return machine

    def running(self):
        return [one for one in self.machines if one.is_running()]

    def start(self, *machines):
        for machine in machines:
            machine.environment["RESALEHUB_ADMIN_TOKEN"] = machine.admin_token()
            machine.launch()
        for machine in machines:
            wait_until(machine.ready_or_dead, "the node gets ready", 120, 0.1, machine.log_tail)
            assert machine.is_running(), f"the node has ended at its start\n{machine.log_tail()}"
            self.balancer.addresses.append(machine.http)

    def cut_power(self):
        running = self.running()
        for machine in running:
            machine.process.kill()
        self.balancer.addresses = []
        for machine in running:
            machine.wait()

    def check_processes(self):
        for machine in self.machines:
            assert not machine.process or machine.is_running(), (
                f"a node has ended with {machine.process.returncode}\n{machine.log_tail()}")

    # -- the operator ------------------------------------------------------------------------------

    def call(self, method, path, body=None):
        """Sends a request to an admin listener until it gets a final response."""
        machine, responses = self.running()[0], []

        def attempt():
            with contextlib.closing(Client(machine.admin, machine.admin_token(), 300)) as operator:
                responses.append(operator.call(method, path, body, key=key))
            return responses[-1].status < 500

        key = f"operator-{time.monotonic_ns()}"
        wait_until(attempt, f"{method} {path}", 120, 0.2, lambda: responses[-1])
        return responses[-1]

    def get(self, path):
        return self.call("GET", path).expect(200)

    def get_all(self, path):
        return Client.get_all(types.SimpleNamespace(get=lambda page: self.call("GET", page)), path)

    def command(self, machine, *words):
        """Runs a command of the machine's program, and returns its status and all it prints."""
        variables = self.clock.environment | machine.secret_variables() | {
            "RESALEHUB_BACKUP_LOCATION": str(self.options["backup.location"]),
            "RESALEHUB_ADMIN_PORT": machine.admin.partition(":")[2]}
        status, printed, error = run_program(*words, "--config", machine.config, seconds=300,
                                             environment=variables, program=machine.program)
        return status, printed + error

    def ctl(self, *words):
        status, printed = self.command(self.running()[0], "ctl", *words)
        assert status == 0, f"ctl {words}: {printed}"
        return printed

    def found(self):
        machine = self.buy_machine()
        machine.set_up(NAME)
        self.start(machine)

    def grow_to(self, count):
        while len(self.machines) < count:
            token = self.running()[0].new_token()
            machine = self.buy_machine()
            machine.set_up("--join", token)
            self.start(machine)
        self.wait_until_replicated()

    def wait_until_replicated(self):
        def is_replicated():
            partitions = self.get("/admin/partitions")
            used = {name for one in partitions for name in one["replicas"]}
            return len(used) == len(self.machines) and all(
                one["leader"] and len(one["replicas"]) == min(3, len(used)) for one in partitions)

        wait_until(is_replicated, "each node has replicas, and each partition three", 180, 0.5,
                   lambda: self.get("/admin/partitions"))

    def upgrade(self, program):
        self.program = program
        for machine in self.running():
            self.balancer.addresses.remove(machine.http)
            assert machine.stop(60) == 0, machine.log_tail()
            machine.program = program
            self.start(machine)

    def restore(self, days):
        """Replaces all machines by a new one, with the newest backup that is at least so old.
        Returns the moment of that backup."""
        for machine in self.machines:
            shutil.rmtree(machine.data)
        self.machines = []
        machine = self.buy_machine()
        machine.set_up(NAME)
        latest = datetime.datetime.fromtimestamp(self.clock.now(), datetime.UTC)
        latest -= datetime.timedelta(days=days)
        status, printed = self.command(machine, "backup", "restore", "--at", f"{latest:%FT%TZ}")
        assert status == 0, printed
        self.start(machine)
        return datetime.datetime.fromisoformat(re.search(r"\d{4}-\d\d-\d\dT\S+Z", printed)[0])
