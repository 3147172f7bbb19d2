"""The soak of three real processes. The first node is measured. No fault hits it, so that its leaks
add up: even a pause would end its leaderships and free their memory."""

import concurrent.futures
import contextlib
import http.client
import itertools
import json
import os
import pathlib
import random
import re
import shutil
import threading
import time

from harness import books
from harness.client import Client, fresh_key
from harness.cluster import Cluster
from harness.live import ConnectionClosed, HandshakeRefused, Live
from harness.payouts import onboard
from harness.raw import Closed
from harness.safeguards import lift
from harness.story import DECLINED_CARD, PASSWORD
from harness.waiting import wait_until
from verdict import MIB, Series

TRADERS = 4
ROUND_SECONDS = 1
FAULT_SECONDS = 20
SAMPLES = 360

# Caches and deadlines are so small that they reach their limits within minutes.
OPTIONS = {
    "entities.memory_bytes": 2 * MIB,
    "storage.state_cache_bytes": MIB,
    "storage.state_write_buffer_bytes": 2 * MIB,
    "storage.log_write_buffer_bytes": MIB,
    "storage.log_kept_bytes": MIB,
    "storage.sync_every_bytes": MIB // 2,
    "auth.token_cache": 100,
    "auth.argon2_queue": 10_000,
    "limits.callers_tracked": 100,
    "checkout.reservation_ms": 60_000,
    "orders.return_ms": 10_000,
    "orders.hold_until_completed": "false",
    "payouts.first_sales_hold_ms": 0,
    "payouts.interval_ms": 30_000,
    "limits.request_deadline_ms": 30_000,
    "auth.access_ms": 3_600_000,
    "log.requests": False,
}
# Sellers are paid within the run, and a few people do in an hour what many would do in a month.
LIFTED = ["payout_checks", "contacts_per_day", "declines_per_hour"]
# By default tcmalloc keeps more than 32 MiB of freed memory, which it collects slowly at this load.
ALLOCATOR = {"TCMALLOC_MAX_TOTAL_THREAD_CACHE_BYTES": str(MIB), "TCMALLOC_TRANSFER_NUM_OBJ": "2",
             "TCMALLOC_AGGRESSIVE_DECOMMIT": "true"}

SERIES = [
    Series("memory_bytes", "Memory (MiB)", MIB),
    Series("entities_bytes", "Entities in memory (MiB)", MIB, noise=0.25),
    Series("descriptors", "File descriptors", growth_max=0, noise=4),
    Series("threads", "Threads", growth_max=0, noise=1),
    Series("queued", "Requests in queues", noise=2),
    Series("search_entries", "Entries of the search index", noise=10),
    Series("log_bytes", "Replicated log on disk (MiB)", MIB),
    Series("state_bytes", "State on disk (MiB)", MIB, is_history=True),
]


class RetryingClient(Client):
    """Sends each request to random nodes until one gives a final response."""

    def __init__(self, cluster, token):
        super().__init__(cluster[0].http, token)
        self.nodes = [Client(one.http) for one in cluster.members]

    def exchange(self, method, path, body, fields):
        def attempt():
            with contextlib.suppress(OSError, http.client.HTTPException):
                response = random.choice(self.nodes).exchange(method, path, body, fields)
                is_running = response.status == 409 and response.json["retryable"]
                return response.status < 500 and not is_running and response

        return wait_until(attempt, f"{method} {path} is answered", 60, 0.1)


class Trader:
    """A seller and a buyer, who make one purchase in each round."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.seller, self.buyer = cluster[0].market().seller(), cluster[0].market().person()
        onboard(self.seller)
        for person in (self.seller, self.buyer):
            person.close()
            person.api = RetryingClient(cluster, person.api.token)
        self.purchases = self.websockets = 0

    def run(self, stopped):
        while not stopped.is_set():
            for person in (self.seller, self.buyer):
                person.use_session(person.api.post(
                    "/v1/auth/login", {"email": person.email, "password": PASSWORD}).expect(200))
            listing = self.seller.draft(quantity=100)
            advance(self.seller, f"/v1/listings/{listing['id']}/publish")
            room = self.buyer.open_room(listing)
            abandoned = self.buyer.check_out(listing)
            self.buyer.try_to_pay(abandoned, DECLINED_CARD).expect(402)
            for _ in range(10):
                due = time.monotonic() + ROUND_SECONDS
                self.browse(listing)
                self.chat(room)
                self.buy(listing)
                if stopped.wait(due - time.monotonic()):
                    return
            advance(self.seller, f"/v1/listings/{listing['id']}/close")

    def browse(self, listing):
        self.buyer.get_listing(listing)
        self.buyer.api.get("/v1/search?q=bicycle&limit=5").expect(200)
        self.seller.api.get("/v1/orders?role=seller&limit=5").expect(200)

    def chat(self, room):
        """Half of the WebSockets end without a close frame. A fault may end any of them."""
        address = random.choice(self.cluster.members).http
        with (contextlib.suppress(OSError, Closed, ConnectionClosed, HandshakeRefused),
              Live(address, self.seller.ticket()) as live):
            live.request("hello")
            live.request("subscribe", channel=f"room:{room['id']}")
            self.buyer.api.post(f"/v1/rooms/{room['id']}/messages",
                                {"client_msg_id": fresh_key(), "text": "Hello"}).expect(200, 201)
            self.websockets += 1
            if self.websockets % 2:
                live.close()

    def buy(self, listing):
        cart = self.buyer.add_to_cart(self.buyer.cart(), listing)
        [order] = self.buyer.pay(self.buyer.check_out_cart(cart))["order_ids"]
        advance(self.seller, f"/v1/orders/{order}/ship", {"carrier": "DHL"})
        advance(self.buyer, f"/v1/orders/{order}/confirm-receipt")
        self.purchases += 1


def advance(person, path, body=None):
    """Sends a command without an idempotency key, whose retry may find the step done."""
    response = person.api.post(path, body)
    if response.status != 200:
        response.expect_problem(409, "invalid_transition")


class Faults:
    def __init__(self, cluster, interval):
        self.cluster, self.interval, self.count = cluster, interval, 0

    def run(self, stopped):
        _, second, third = self.cluster.members
        plan = itertools.cycle([(second, second.kill), (third, None), (third, third.kill),
                                (second, None), (third, lambda: third.stop(120))])
        while not stopped.wait(self.interval):
            assert all(one.is_running() for one in self.cluster.members), "a node has ended"
            member, end = next(plan)
            if end:
                end()
                stopped.wait(random.uniform(0, self.interval / 2))
                member.start()
            else:
                with member.paused():
                    stopped.wait(random.uniform(0.5, 4))
            self.count += 1
            self.cluster.wait_until_fully_replicated(seconds=120)


def folder_bytes(folder):
    total = 0
    for file in folder.iterdir():
        with contextlib.suppress(FileNotFoundError):
            total += file.stat().st_size
    return total


def measure(member):
    with contextlib.closing(Client(member.admin)) as operator:
        metrics = operator.get("/metrics").body.decode()
    status = pathlib.Path(f"/proc/{member.pid}/status").read_text()

    def total(text, names):
        found = re.findall(rf"^(?:{names}):?\s+(\S+)", text, re.M)
        assert found, f"{names} is missing"
        return sum(map(float, found))

    return {"memory_bytes": 1024 * total(status, "RssAnon|VmSwap"),
            "entities_bytes": total(metrics, "resalehub_entities_loaded_bytes"),
            "descriptors": len(os.listdir(f"/proc/{member.pid}/fd")),
            "threads": total(status, "Threads"),
            "queued": total(metrics, r"resalehub_\w+_queued"),
            "search_entries": total(metrics, "resalehub_search_(?:listings|dead_entries)"),
            "log_bytes": folder_bytes(member.data / "log"),
            "state_bytes": folder_bytes(member.data / "state")}


def run(seconds, file):
    """Writes the samples to the file, and the nodes' logs beside it. Fails if a request does, if a
    node ends by itself, or if `verify` finds a violation."""
    os.environ.update(ALLOCATOR)
    with (Cluster(options=OPTIONS, partitions=6) as cluster, open(file, "w") as samples,
          concurrent.futures.ThreadPoolExecutor(TRADERS + 1) as pool):
        lift(cluster[0], *LIFTED)
        traders = [Trader(cluster) for _ in range(TRADERS)]
        faults = Faults(cluster, min(FAULT_SECONDS, seconds / 4))
        stopped, begun = threading.Event(), time.monotonic()
        tasks = [pool.submit(one.run, stopped) for one in [faults, *traders]]
        try:
            while (elapsed := time.monotonic() - begun) < seconds:
                sample = {"time": elapsed / 60, "faults": faults.count,
                          "purchases": sum(one.purchases for one in traders)}
                print(json.dumps(sample | measure(cluster[0])), file=samples, flush=True)
                for failed in concurrent.futures.wait(tasks, max(seconds / SAMPLES, 0.2)).done:
                    failed.result()
            stopped.set()
            for task in tasks:
                task.result()
            assert all(one.websockets > one.purchases / 3 for one in traders), "WebSockets fail"
            books.verify_if_traded(cluster.members)
        finally:
            stopped.set()
            for log in cluster.dir.glob("*.log"):
                shutil.copy(log, file.parent)
