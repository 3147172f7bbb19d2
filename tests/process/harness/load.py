"""Constant load on a cluster, from one thread: clients increase the stock of listings and read it,
at all nodes in turn. A request without a response is retried at the next node with the same
Idempotency-Key. All operations are recorded, to check that they are linearizable and to measure
throughput and gaps."""

import asyncio
import bisect
import json
import os
import threading
import time
from collections import Counter

from harness.client import fresh_key
from harness.linearizability import Operation, counter, find_violation
from harness.waiting import TIMEOUT_FACTOR, wait_until

LONG_TOKENS = {"auth.access_ms": 86_400_000}  # required option: the clients do not refresh tokens
ANSWER_SECONDS = 15
ATTEMPT_SECONDS = 12  # a node responds within 10 s, at worst with an error
CONNECTION_ERRORS = (OSError, EOFError, asyncio.TimeoutError, ValueError)


class Unanswered(AssertionError):
    """A request had an unexpected response, or none in time."""


class LoadClient:
    """Sends one request at a time, over a persistent connection to one node after the other."""

    def __init__(self, load, token, turn):
        self.load = load
        self.token = token
        self.turn = turn
        self.connection = None

    async def request_until_success(self, method, path, body=None):
        """Returns the response, its start and end time, and the failed attempts before it."""
        key, begun, attempts = fresh_key() if body else None, time.monotonic(), []
        while True:
            addresses = self.load.addresses
            address = addresses[self.turn % len(addresses)]
            try:
                async with asyncio.timeout(ATTEMPT_SECONDS * TIMEOUT_FACTOR):
                    status, response = await self.exchange(address, method, path, body, key)
            except CONNECTION_ERRORS as error:
                status, response = 0, repr(error)
                self.close()
            if status == 200:
                return response, begun, time.monotonic(), attempts
            attempts.append((address, status, response))
            self.turn += 1
            if status not in (0, 503) or time.monotonic() - begun > ANSWER_SECONDS * TIMEOUT_FACTOR:
                raise Unanswered(f"{method} {path} {key}: {attempts[-5:]}")
            await asyncio.sleep(0.01)

    async def exchange(self, address, method, path, body, key):
        if self.connection is None or self.connection[0] != address:
            self.close()
            host, port = address.rsplit(":", 1)
            self.connection = (address, *await asyncio.open_connection(host, int(port)))
        _, reader, writer = self.connection
        content = json.dumps(body).encode() if body else b""
        lines = [f"{method} {path} HTTP/1.1", f"Host: {address}",
                 f"Authorization: Bearer {self.token}"]
        if body:
            lines += [f"Idempotency-Key: {key}", "Content-Type: application/json",
                      f"Content-Length: {len(content)}"]
        writer.write(("\r\n".join(lines) + "\r\n\r\n").encode() + content)
        head = (await reader.readuntil(b"\r\n\r\n")).decode("latin-1").lower()
        length = int(head.split("content-length:", 1)[1].split("\r\n", 1)[0])
        response = json.loads(await reader.readexactly(length))
        if "connection: close" in head:
            self.close()
        return int(head.split()[1]), response

    def close(self):
        if self.connection is not None:
            self.connection[2].close()
        self.connection = None


class CountedListing:
    """A listing and the operations on it."""

    def __init__(self, seller, listing, partition):
        self.seller = seller
        self.id = listing["id"]
        self.partition = partition
        self.history = []
        self.added = []  # times when additions were acknowledged

    def note(self, request, response, begun, ended):
        self.history.append(Operation(begun, ended, request, response["quantity"] - 1))
        if request == "add":
            self.added.append(ended)

    def longest_gap(self, since, until):
        """Returns the longest time without an acknowledged addition, from the last one before
        `since` until `until`."""
        first = max(bisect.bisect(self.added, since) - 1, 0)
        last = bisect.bisect(self.added, until)
        times = [*self.added[first:last], until]
        return max(after - before for before, after in zip(times, times[1:]))


class Load:
    """Runs `clients` clients for each listing during a `with` block; every third one reads. The end
    of the block checks all responses."""

    def __init__(self, cluster, listings=12, clients=3, pause=0.02):
        self.addresses = [one.http for one in cluster.members]
        market = cluster[0].market()
        self.counted = []
        for number in range(listings):
            seller = market.seller(f"Sam {number}")
            listing = seller.sell(quantity=1)
            where = market.operator().get(f"/admin/where/{listing['id']}").expect(200)
            self.counted.append(CountedListing(seller, listing, where["partition"]))
        self.clients = clients
        self.pause = pause
        self.response_times = []
        self.retried = []    # (start of a request, its failed attempts)
        self.slowest = []    # (duration of a request, its start)
        self.delays = []     # (time, delay of this thread or duration of an fsync)
        self.probe = open(cluster.folder / "probe", "wb", buffering=0)
        self.failed = []
        self.latest_starts = {}  # for each client: when its latest request began
        self.stopped = threading.Event()
        self.thread = threading.Thread(target=lambda: asyncio.run(self.run()))

    # -- sending requests --------------------------------------------------------------------------

    async def run(self):
        clients = [self.run_client(counted, number) for counted in self.counted
                  for number in range(self.clients)]
        await asyncio.gather(self.watch_thread(), self.watch_disk(), *clients)

    async def watch_thread(self):
        while not self.stopped.is_set():
            due = time.monotonic() + 0.01
            await asyncio.sleep(0.01)
            self.delays.append((due, time.monotonic() - due))

    async def watch_disk(self):
        while not self.stopped.is_set():
            begun = time.monotonic()
            self.probe.write(b"x")
            await asyncio.to_thread(os.fsync, self.probe.fileno())
            self.delays.append((begun, time.monotonic() - begun))
            await asyncio.sleep(0.05)

    async def run_client(self, counted, number):
        client = LoadClient(self, counted.seller.api.token, number)
        reads = number % 3 == 2
        try:
            while not self.stopped.is_set() and not self.failed:
                self.latest_starts[client] = time.monotonic()
                await self.send_one(client, counted, reads)
                await asyncio.sleep(self.pause)
        except Exception as error:
            self.failed.append(error)
        client.close()

    async def send_one(self, client, counted, reads):
        path = f"/v1/listings/{counted.id}"
        if reads:
            response, begun, ended, attempts = await client.request_until_success("GET", path)
            counted.note("read", response, begun, ended)
        else:
            response, begun, ended, attempts = await client.request_until_success(
                "POST", f"{path}/stock-adjustments", {"delta": 1, "reason": "more"})
            counted.note("add", response, begun, ended)
        client.turn += 1
        self.response_times.append(ended)
        self.slowest = sorted([*self.slowest, (ended - begun, begun)])[-20:]
        if attempts:
            self.retried.append((begun, attempts))

    def stop_using(self, address):
        """Sends no further requests to a node, and waits for those that may be running there."""
        self.addresses = [one for one in self.addresses if one != address]
        since = time.monotonic()
        wait_until(lambda: self.failed or min(self.latest_starts.copy().values()) > since,
                   f"the requests to {address} have ended", ANSWER_SECONDS)

    # -- results -----------------------------------------------------------------------------------

    def wait_for_more(self, count=5, seconds=30, of=None):
        """Waits until each listing has had this number of further additions."""
        before = [(one, len(one.added)) for one in of or self.counted]
        wait_until(lambda: self.failed or all(len(one.added) >= was + count for one, was in before),
                   f"the load continues: {self.retried[-3:]}", seconds)
        self.check_unfailed()

    def check_unfailed(self):
        if self.failed:
            raise self.failed[0]

    def throughput(self, since, until):
        """Returns the number of responses in each whole second."""
        seconds = Counter(
            int(when - since) for when in self.response_times if since <= when < until
        )
        return [seconds[number] for number in range(int(until - since))]

    def longest_delay(self, since, until):
        return max((late for when, late in self.delays if since <= when < until), default=0.0)

    def refusals(self):
        """Counts the statuses of failed attempts; 0 stands for a broken connection."""
        return Counter(status for _, attempts in self.retried for _, status, _ in attempts)

    def check(self):
        """Checks that the operations are linearizable, and that each addition took effect exactly
        once."""
        for one in self.counted:
            violation = find_violation(one.history, counter, 0)
            assert violation is None, f"{one.id}, partition {one.partition}: {violation}"
            counted = sorted(op.result for op in one.history if op.request == "add")
            assert counted == list(range(1, len(one.added) + 1)), one.id

    def __enter__(self):
        self.thread.start()
        self.wait_for_more()
        return self

    def __exit__(self, kind, *_):
        self.stopped.set()
        self.thread.join()
        self.probe.close()
        for one in self.counted:
            one.seller.close()
        if kind is None:
            self.check_unfailed()
            self.check()
