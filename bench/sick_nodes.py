"""Measures what one sick node costs the buyers (docs/internals/performance.md).

    build/python/bin/python bench/sick_nodes.py build/resalehub [--nodes 3 5] [--only WORD]

Each row has a new cluster. Buyers make ten keyed purchases a second at the nodes that are ready,
and repeat none. After a time without a fault, the node that leads partition 0 falls sick. That node
also runs the controller, so it is the worst choice. In the last rows no node is sick, and none may
be named.
"""

import argparse
import collections
import concurrent.futures
import contextlib
import dataclasses
import http.client
import itertools
import json
import os
import pathlib
import random
import signal
import statistics
import sys
import threading
import time
from collections.abc import Callable, Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests" / "process"))

from harness.client import Client, fresh_key  # noqa: E402
from harness.cluster import fetch  # noqa: E402
from harness.link_proxy import Link, process_at, start_proxy  # noqa: E402
from harness.node import Node, free_port  # noqa: E402
from harness.operating import metric  # noqa: E402
from harness.shims import KillAfterSync  # noqa: E402
from harness.story import CARD, RetryingMarket  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

PURCHASES_PER_S = 10
PEOPLE = 12  # of each kind, so that most pairs of partitions take part
WELL_S = 8
QUICK_S, SETTLING_S, SICK_S = 5, 20, 35  # these count from the start of the fault
RESPONSE_S_MAX = 12  # a node gives up after 10 s
WORKING_S_MAX = 1  # a slower purchase does not count as working
REGION_TRIPS_S = {frozenset((0, 1)): 0.09, frozenset((1, 2)): 0.2, frozenset((0, 2)): 0.28}


class Market:
    """Nodes whose disks, and whose links to each other, can be changed one by one."""

    def __init__(self, count: int, has_regions: bool, cleanup: contextlib.ExitStack) -> None:
        self.has_regions = has_regions
        self.links: dict[frozenset[int], Link] = collections.defaultdict(Link)
        self.disks = [cleanup.enter_context(KillAfterSync()) for _ in range(count)]
        self.nodes: list[Node] = []
        self.lost: set[Node] = set()
        for number in range(count):
            self.nodes.append(self.make_node(number))
            cleanup.callback(self.nodes[-1].discard)
            self.nodes[-1].start()
        wait_until(self.is_balanced, "the replicas and leaders are spread", 60, 0.2)

    def make_node(self, number: int) -> Node:
        options = start_proxy(free_port(), lambda port: self.link(number, self.node_at(port)))
        options |= {"node.name": f"n{number + 1}", "cluster.partitions": 12}
        if self.has_regions:
            options["node.region"] = f"r{number % 3}"
        if self.nodes:
            options["join"] = self.nodes[0].options["links.advertise"]
        return Node(options, self.disks[number].environment)

    def node_at(self, port: int) -> int:
        """Returns the node that has connected from this port, or -1 if it has hung up."""
        pid = process_at(port)
        return next((number for number, node in enumerate(self.nodes)
                     if node.process and node.pid == pid), -1)

    def link(self, one: int, other: int) -> Link:
        return self.links[frozenset((one, other))]

    def peers_of(self, sick: int) -> list[int]:
        return [number for number in range(len(self.nodes)) if number != sick]

    def partitions(self) -> list[dict]:
        return fetch(self.nodes[0].admin, "/admin/partitions")[1] or []

    def is_balanced(self) -> bool:
        partitions = self.partitions()
        led = collections.Counter(one["leader"] for one in partitions)
        counts = [led[node.options["node.name"]] for node in self.nodes]
        return (all(one["leader"] and len(one["replicas"]) == 3 for one in partitions)
                and min(counts) >= max(1, max(counts) - 1))

    def count_elections(self) -> int:
        return sum(int(metric(node, "resalehub_elections_won_total"))
                   for node in self.nodes if node not in self.lost)


# -- faults: each yields the seconds until its next step -------------------------------------------


def hang_disk(market: Market, sick: int) -> Iterator[float]:
    market.disks[sick].hang()
    yield SICK_S


def cut_link(market: Market, sick: int) -> Iterator[float]:
    market.link(sick, market.peers_of(sick)[0]).is_open.clear()
    yield SICK_S


def slow_disk(market: Market, sick: int) -> Iterator[float]:
    market.disks[sick].delay(0.5)
    yield SICK_S


def slow_links(market: Market, sick: int) -> Iterator[float]:
    for peer in market.peers_of(sick):
        market.link(sick, peer).round_trip_s = 0.2
    yield SICK_S


def stutter(market: Market, sick: int) -> Iterator[float]:
    while True:
        os.kill(market.nodes[sick].pid, signal.SIGSTOP)
        yield 0.09
        os.kill(market.nodes[sick].pid, signal.SIGCONT)
        yield 0.01


def flap_links(market: Market, sick: int) -> Iterator[float]:
    while True:
        for peer in market.peers_of(sick):
            market.link(sick, peer).is_open.clear()
        yield 2
        for peer in market.peers_of(sick):
            market.link(sick, peer).is_open.set()
        yield 3


def slow_all_disks(market: Market, _: int) -> Iterator[float]:
    for disk in market.disks:
        disk.delay(0.1)
    yield SICK_S


def spread_over_regions(market: Market, _: int) -> Iterator[float]:
    for one, other in itertools.combinations(range(len(market.nodes)), 2):
        regions = frozenset((one % 3, other % 3))
        market.link(one, other).round_trip_s = REGION_TRIPS_S.get(regions, 0)
    yield SICK_S


def lose_region(market: Market, sick: int) -> Iterator[float]:
    next(spread_over_regions(market, sick))
    yield 10
    market.lost = set(market.nodes[1::3])  # the middle region; its clients move on first
    yield 5
    for node in market.lost:
        node.kill()
    yield SICK_S


Fault = Callable[[Market, int], Iterator[float]]
FAULTS: dict[str, Fault] = {
    "a hanging disk": hang_disk,
    "a cut link to one peer": cut_link,
    "syncs of 500 ms": slow_disk,
    "round trips of 200 ms": slow_links,
    "90 % pauses": stutter,
    "links that are silent for 2 s in every 5": flap_links,
    "(all have) syncs of 100 ms": slow_all_disks,
    "(all have) regions at 90, 200 and 280 ms": spread_over_regions,
    "(all have) those regions, and one is lost": lose_region,
}


# -- the load --------------------------------------------------------------------------------------


@dataclasses.dataclass
class Purchase:
    began_at: float
    seconds: float
    has_failed: bool


class Buyers:
    def __init__(self, market: Market) -> None:
        shop = RetryingMarket(market.nodes[0].http, market.nodes[0].admin)
        self.purchase_numbers = itertools.count()
        self.listings = [shop.seller().sell(quantity=1000)["id"] for _ in range(PEOPLE)]
        self.tokens = [shop.person().api.token for _ in range(PEOPLE)]
        self.market = market
        self.complaints: dict[str, tuple[float, str]] = {}  # the first one about each node
        self.unready: set[Node] = set()
        self.purchases: list[Purchase] = []

    def check_readiness(self, node: Node) -> Iterator[float]:
        """Acts like a load balancer."""
        while True:
            try:
                response = Client(node.admin, seconds=1).exchange_once("GET", "/readyz", None, {})
            except (OSError, http.client.HTTPException):
                response = None
            if response and response.status == 200:
                self.unready.discard(node)
            else:
                self.unready.add(node)
            yield 0.25

    def check_health(self, node: Node) -> Iterator[float]:
        """Notes what the node says about itself."""
        while True:
            for one in fetch(node.admin, "/admin/health")[1] or []:
                if one["node"] == node.options["node.name"] and one["sentence"]:
                    self.complaints.setdefault(one["node"], (time.monotonic(), one["sentence"]))
            yield 0.25

    def buy(self) -> None:
        running = [one for one in self.market.nodes if one not in self.market.lost]
        node = random.choice([one for one in running if one not in self.unready] or running)
        # The pairs take turns, because a buyer cannot pay for one listing twice at once.
        listing, buyer = divmod(next(self.purchase_numbers) % PEOPLE**2, PEOPLE)
        body = {"listing_id": self.listings[(listing + buyer) % PEOPLE], "quantity": 1,
                "complete": {"payment_method": CARD,
                             "expected_total": {"amount": 4500, "currency": "EUR"}}}
        fields = {"Authorization": f"Bearer {self.tokens[buyer]}",
                  "Content-Type": "application/json", "Idempotency-Key": fresh_key()}
        client = Client(node.http, seconds=RESPONSE_S_MAX)
        began_at, has_failed = time.monotonic(), True
        with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(client):
            response = client.exchange_once("POST", "/v1/checkouts", json.dumps(body), fields)
            has_failed = response.status != 201
        self.purchases.append(Purchase(began_at, time.monotonic() - began_at, has_failed))

    def keep_buying(self, pool: concurrent.futures.Executor) -> Iterator[float]:
        while True:
            pool.submit(self.buy)
            yield 1 / PURCHASES_PER_S


@contextlib.contextmanager
def repeating(steps: Iterator[float]) -> Iterator[None]:
    """Takes the steps on another thread, until the `with` block ends."""
    ended = threading.Event()
    thread = threading.Thread(target=lambda: any(map(ended.wait, steps)))
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()


def median_ms(purchases: list[Purchase]) -> str:
    return f"{1000 * statistics.median(one.seconds for one in purchases):.0f}"


def measure(count: int, fault: Fault) -> list[str]:
    """Returns the cells of a row."""
    with contextlib.ExitStack() as cleanup:
        market = Market(count, fault in (spread_over_regions, lose_region), cleanup)
        buyers = Buyers(market)
        pool = cleanup.enter_context(
            concurrent.futures.ThreadPoolExecutor(PURCHASES_PER_S * RESPONSE_S_MAX))
        for node in market.nodes:
            cleanup.enter_context(repeating(buyers.check_readiness(node)))
            cleanup.enter_context(repeating(buyers.check_health(node)))
        with repeating(buyers.keep_buying(pool)):
            time.sleep(WELL_S)
            sick = int(market.partitions()[0]["leader"].removeprefix("n")) - 1
            cleanup.enter_context(repeating(fault(market, sick)))
            sick_at = time.monotonic()
            time.sleep(SETTLING_S)
            settled_elections = market.count_elections()
            time.sleep(SICK_S - SETTLING_S)
            late_elections = market.count_elections() - settled_elections
        pool.shutdown()
    during = [one for one in buyers.purchases if one.began_at >= sick_at]
    harmed_s = max((one.began_at + min(one.seconds, WORKING_S_MAX) - sick_at for one in during
                    if one.has_failed or one.seconds > WORKING_S_MAX), default=0)
    complaints = [f"{at - sick_at:.1f} s: {text}"
                  for at, text in sorted(buyers.complaints.values())]
    return [
        f"{harmed_s:.1f} s" if harmed_s < SICK_S - 5 else "never",
        f"{sum(one.has_failed for one in during)} of {len(during)}",
        median_ms([one for one in buyers.purchases if one.began_at < sick_at]),
        median_ms([one for one in during if QUICK_S <= one.began_at - sick_at < 2 * QUICK_S]),
        median_ms([one for one in during if one.began_at >= sick_at + SETTLING_S]),
        str(late_elections),
        "; ".join(complaints) or "nothing",
    ]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--nodes", type=int, nargs="+", choices=range(3, 9), default=[3, 5])
    parser.add_argument("--only", default="", help="only the faults whose name has this word")
    options = parser.parse_args()
    faults = {name: fault for name, fault in FAULTS.items() if options.only in name}
    if not faults:
        parser.error(f"no fault has the word {options.only!r}: {'; '.join(FAULTS)}")
    os.environ["RESALEHUB_BINARY"] = os.path.abspath(options.program)
    print("| One node has | Nodes | All purchases work after | Failed | Median before, ms "
          f"| After {QUICK_S} s | After {SETTLING_S} s | Elections after {SETTLING_S} s "
          "| The nodes say |")
    print("| --- " * 9 + "|")
    for name, fault in faults.items():
        for count in options.nodes:
            print("|", " | ".join([name, str(count), *measure(count, fault)]), "|", flush=True)


if __name__ == "__main__":
    main()
