"""Measures what one greedy client costs everybody else (docs/internals/performance.md).

    build/python/bin/python bench/greedy_clients.py build/resalehub [--only WORD]

`./bench.sh overload.causes` runs this, too. The node and its Caddy run with the files of `resalehub
setup`, in a control group with the memory of the small server; that needs root. Each row starts one
kind of greedy client, or all of them. Meanwhile another address opens the front page, searches and
buys. Beside all of them, it also sends a crowd of buyers and a slow phone. No request is repeated,
and the exit status is 1 if one fails.
"""

import argparse
import asyncio
import concurrent.futures
import contextlib
import dataclasses
import http.client
import json
import multiprocessing
import os
import pathlib
import random
import re
import resource
import socket
import ssl
import statistics
import sys
import time
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests" / "process"))

from harness import imports, pictures  # noqa: E402
from harness.client import fresh_key  # noqa: E402
from harness.machines import Machine  # noqa: E402
from harness.node import free_port  # noqa: E402
from harness.safeguards import with_safeguards  # noqa: E402
from harness.story import CARD, Market, Person  # noqa: E402

NAME = "market.localhost"
GREEDY_ADDRESS, HONEST_ADDRESS = "127.0.0.66", "127.0.0.77"
MIB = 1 << 20
SERVER_BYTES = 4 * 10**9
CROWD = 500
PHONE_BYTES_PER_S = 25_000
WORDS = [f"{start}{end}" for start in ("lamp", "bike", "coat", "desk") for end in "abcdefghij"]
TLS = ssl.create_default_context()
TLS.check_hostname, TLS.verify_mode = False, ssl.CERT_NONE  # Caddy has signed its own certificate


@dataclasses.dataclass(frozen=True)
class Greed:
    """Each of `count` connections sends one of the requests. Then it reads the response and repeats
    the request if `repeats`, and otherwise stays silent."""

    count: int
    requests: list[bytes]
    repeats: bool = False


def head(line: str, token: str | None = None, length: int | None = None) -> bytes:
    fields = {"Host": NAME, "Authorization": token and f"Bearer {token}", "Content-Length": length}
    text = "".join(f"{name}: {value}\r\n" for name, value in fields.items() if value)
    return f"{line} HTTP/1.1\r\n{text}\r\n".encode()


def make_greeds(market: Market, dealer: Person) -> dict[str, Greed]:
    files = [bytes([number]) * 3 * MIB for number in range(4)]
    uploads = [
        head(f"PUT {pictures.start_upload(person, file)['url']}", length=len(file)) + file[:MIB]
        for person in [market.person() for _ in range(4)]
        for file in files
    ]
    body = head("POST /v1/auth/login", length=MIB) + b" " * (MIB - 1)
    search = head(f"GET /v1/search?sort=-published_at&q={'+'.join(WORDS[::4])}")
    lookup = head("GET /v1/me/listings?q=AB-17", dealer.api.token)
    return {
        "bodies that never end": Greed(1000, [body]),
        "responses that are never read": Greed(1000, [head("GET /v1/openapi.json")]),
        "event streams": Greed(3000, [head("GET /v1/events/stream", market.person().api.token)]),
        "stalled uploads": Greed(16, uploads),
        "sorted searches for ten words": Greed(100, [search], repeats=True),
        "searches in a seller's own listings": Greed(50, [lookup], repeats=True),
    }


async def send_greedily(port: int, request: bytes, repeats: bool) -> None:
    reader, writer = await asyncio.open_connection(
        "127.0.0.1", port, ssl=TLS, server_hostname=NAME, local_addr=(GREEDY_ADDRESS, 0)
    )
    writer.write(request)
    while repeats:
        lines = (await reader.readuntil(b"\r\n\r\n")).decode().lower().splitlines()
        fields = dict(line.split(": ", 1) for line in lines[1:-1])
        await reader.readexactly(int(fields["content-length"]))
        await asyncio.sleep(int(fields.get("retry-after", 0)))
        writer.write(request)
    await asyncio.Event().wait()


async def be_greedy(port: int, request: bytes, repeats: bool) -> None:
    """A client that should go on must not end unnoticed: its row would look harmless."""
    with contextlib.suppress(*([] if repeats else [OSError])):
        await send_greedily(port, request, repeats)


def run_greeds(port: int, greeds: list[Greed]) -> None:
    async def run_one(greed: Greed) -> None:
        tasks = []
        for number in range(greed.count):
            request = greed.requests[number % len(greed.requests)]
            tasks.append(asyncio.create_task(be_greedy(port, request, greed.repeats)))
            await asyncio.sleep(0.001)
        await asyncio.gather(*tasks)

    async def run_all() -> None:
        await asyncio.gather(*map(run_one, greeds))

    os.nice(19)  # a real client would have a machine of its own
    asyncio.run(run_all())


@contextlib.contextmanager
def greedy_clients(port: int, greeds: list[Greed]) -> Iterator[None]:
    process = multiprocessing.get_context("fork").Process(target=run_greeds, args=(port, greeds))
    process.start()
    try:
        yield
        assert process.is_alive() or not greeds, "the greedy client has failed"
    finally:
        process.kill()
        process.join()


def connect(port: int) -> contextlib.closing[http.client.HTTPConnection]:
    connection = http.client.HTTPConnection(NAME)
    plain = socket.create_connection(("127.0.0.1", port), 30, (HONEST_ADDRESS, 0))
    plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    connection.sock = TLS.wrap_socket(plain, server_hostname=NAME)
    return contextlib.closing(connection)


class Customer:
    def __init__(self, port: int, buyer: Person, listing: dict) -> None:
        self.port, self.buyer, self.listing = port, buyer, listing

    def visit(self) -> bool:
        """Returns true if the front page, a search and a purchase succeed on a new connection."""
        complete = {"payment_method": CARD, "expected_total": self.listing["buyer_price"]}
        purchase = {"listing_id": self.listing["id"], "quantity": 1, "complete": complete}
        fields = {
            "Authorization": f"Bearer {self.buyer.api.token}",
            "Idempotency-Key": fresh_key(),
            "Content-Type": "application/json",
        }
        steps: list[tuple[str, str, str | None, dict[str, str]]] = [
            ("GET", "/", None, {}),
            ("GET", f"/v1/search?q={random.choice(WORDS)}", None, {}),
            ("POST", "/v1/checkouts", json.dumps(purchase), fields),
        ]
        try:
            with connect(self.port) as connection:
                for step in steps:
                    connection.request(*step)
                    response = connection.getresponse()
                    text = response.read()
                    if response.status >= 300:
                        print(f"{step[1]}: {response.status} {text[:80]!r}", file=sys.stderr)
                        return False
        except (OSError, http.client.HTTPException) as error:
            print(repr(error), file=sys.stderr)
            return False
        return True

    def upload_slowly(self) -> bool:
        file = pictures.encode(pictures.photograph(size=(1600, 1200), grain=4))
        started = pictures.start_upload(self.buyer, file)

        def parts() -> Iterator[bytes]:
            for first in range(0, len(file), PHONE_BYTES_PER_S):
                yield file[first : first + PHONE_BYTES_PER_S]
                time.sleep(1)

        with connect(self.port) as connection:
            fields = started["headers"] | {"Content-Length": str(len(file))}
            connection.request("PUT", started["url"], parts(), fields)
            status = connection.getresponse().status
        print(f"A photo of {len(file) // 1000} kB at 200 kbit/s gets {status}.")
        return status == 200


def serve_crowd(crowd: list[Customer]) -> int:
    """Lets all visit at once, beside a slow phone. Returns the number of failures."""
    with concurrent.futures.ThreadPoolExecutor(len(crowd) + 1) as threads:
        upload = threads.submit(crowd[0].upload_slowly)
        served = sum(threads.map(Customer.visit, crowd))
        print(f"{served} of {len(crowd)} buyers behind one address are served.")
        return len(crowd) - served + (not upload.result())


@contextlib.contextmanager
def memory_group(cleanup: contextlib.ExitStack) -> Iterator[None]:
    """The processes that start within this context stay in the group. `cleanup` removes it."""
    root, own = pathlib.Path("/sys/fs/cgroup"), pathlib.Path("/proc/self/cgroup").read_text()
    if version_1 := re.search(r":memory:/(.*)", own):
        home = parent = root / "memory" / version_1[1]
    else:  # in version 2, only the root may have both processes and limited groups
        home, parent = root / own.strip().removeprefix("0::/"), root
    group = parent / f"resalehub-bench-{os.getpid()}"
    group.mkdir()
    cleanup.callback(group.rmdir)
    (group / ("memory.limit_in_bytes" if version_1 else "memory.max")).write_text(str(SERVER_BYTES))
    (group / "cgroup.procs").write_text(str(os.getpid()))
    try:
        yield
    finally:
        (home / "cgroup.procs").write_text(str(os.getpid()))


def resident_mib(node: Machine) -> int:
    pages = pathlib.Path(f"/proc/{node.pid}/statm").read_text().split()[1]
    return int(pages) * resource.getpagesize() // MIB


def measure(name: str, node: Machine, customer: Customer, seconds: float) -> int:
    """Prints a row, and returns the number of failed visits."""
    times_ms, failed, peak_mib = [], 0, 0
    logged = len(node.log_text())
    end = time.monotonic() + seconds
    while (start := time.monotonic()) < end:
        failed += not customer.visit()
        times_ms.append(1000 * (time.monotonic() - start))
        peak_mib = max(peak_mib, resident_mib(node))
        time.sleep(0.2)
    lines = [one for one in node.log_text()[logged:].splitlines() if "caller_gives_way" in one]
    short = ", ".join(sorted({json.loads(one)["resource"] for one in lines}))
    median = statistics.median(times_ms)
    print(f"| {name} | {failed} of {len(times_ms)} | {median:.0f} | {peak_mib} | {short} |")
    return failed


def fill_market(node: Machine, market: Market, listings: int) -> Person:
    """Returns the seller of the listings."""
    settings = node.operator().get("/admin/market").expect(200)
    lifted = with_safeguards(settings, spam_holds=False, forms_per_hour=1_000_000)
    node.operator().put("/admin/market", lifted).expect(200)
    dealer, chance = market.seller(), random.Random(1)
    for first in range(0, listings, 5000):
        rows = [
            f"AB-{number};{' '.join(chance.sample(WORDS, 12))};home;good;{chance.randint(5, 900)}"
            for number in range(first, min(first + 5000, listings))
        ]
        file = "\n".join(["sku;title;category;condition;price", *rows])
        assert imports.run_import(dealer, file, "?status=published")[1] == {}
    return dealer


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--only", default="")
    parser.add_argument("--listings", type=int, default=33_000)
    parser.add_argument("--seconds", type=float, default=14)
    given = parser.parse_args()
    os.environ["RESALEHUB_BINARY"] = os.path.abspath(given.program)
    files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (files, files))
    port = free_port()
    # A tenth of the connections, so that one machine can open them all.
    node = Machine(options={"limits.connections": 2000, "auth.access_ms": 3_600_000})
    with contextlib.ExitStack() as cleanup:
        with memory_group(cleanup):
            cleanup.enter_context(node).set_up(NAME)
            cleanup.enter_context(node.caddy(port))
            market = Market(node.start().http)
        greeds = make_greeds(market, fill_market(node, market, given.listings))
        listing = market.seller().sell(quantity=10_000)
        customer, *crowd = (Customer(port, market.person(), listing) for _ in range(CROWD + 1))
        rows = {"none": [], **{name: [one] for name, one in greeds.items()}}
        rows |= {"all of them": list(greeds.values()), "none, afterwards": []}
        print("| Greedy client | Failed visits | Median visit, ms | Node's peak, MiB | Short |")
        failed = 0
        for name, chosen in rows.items():
            if given.only in name or not chosen:
                is_all = len(chosen) > 1
                with greedy_clients(port, chosen):
                    failed += measure(name, node, customer, given.seconds * (2 if is_all else 1))
                    failed += serve_crowd(crowd) if is_all else 0
        return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
