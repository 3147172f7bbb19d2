"""Measures what one greedy client costs everybody else (docs/internals/performance.md).

    build/python/bin/python bench/greedy_clients.py build/resalehub [--only WORD]

The node and its Caddy run with the files of `resalehub setup`. Each row starts one kind of greedy
client, and the last row all of them. Meanwhile another address opens the front page, searches and
buys, and repeats no request. The exit status is 1 if one of these requests fails.
"""

import argparse
import asyncio
import contextlib
import dataclasses
import http.client
import json
import multiprocessing
import os
import pathlib
import random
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


async def be_greedy(port: int, request: bytes, repeats: bool) -> None:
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


def run_greeds(port: int, greeds: list[Greed]) -> None:
    async def run_all() -> None:
        tasks = []
        for greed in greeds:
            for number in range(greed.count):
                request = greed.requests[number % len(greed.requests)]
                tasks.append(asyncio.create_task(be_greedy(port, request, greed.repeats)))
                await asyncio.sleep(0.002)
        await asyncio.gather(*tasks, return_exceptions=True)

    os.nice(19)  # a real client would have a machine of its own
    asyncio.run(run_all())


@contextlib.contextmanager
def greedy_clients(port: int, greeds: list[Greed]) -> Iterator[None]:
    process = multiprocessing.get_context("fork").Process(target=run_greeds, args=(port, greeds))
    process.start()
    try:
        yield
    finally:
        process.kill()
        process.join()


class Customer:
    def __init__(self, port: int, buyer: Person, listing: dict) -> None:
        self.port, self.buyer, self.listing = port, buyer, listing
        self.total = buyer.check_out(listing)["totals"]["total"]

    def visit(self) -> bool:
        """Returns true if the front page, a search and a purchase succeed on a new connection."""
        complete = {"payment_method": CARD, "expected_total": self.total}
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
            with contextlib.closing(http.client.HTTPConnection(NAME)) as connection:
                plain = socket.create_connection(("127.0.0.1", self.port), 15, (HONEST_ADDRESS, 0))
                plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                connection.sock = TLS.wrap_socket(plain, server_hostname=NAME)
                for step in steps:
                    connection.request(*step)
                    response = connection.getresponse()
                    if not response.read() or response.status >= 300:
                        return False
        except (OSError, http.client.HTTPException):
            return False
        return True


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
    with Machine(options={"limits.connections": 2000, "auth.access_ms": 3_600_000}) as node:
        node.set_up(NAME)
        with node.caddy(port):
            market = Market(node.start().http)
            greeds = make_greeds(market, fill_market(node, market, given.listings))
            customer = Customer(port, market.person(), market.seller().sell(quantity=10_000))
            rows = {"none": [], **{name: [one] for name, one in greeds.items()}}
            rows |= {"all of them": list(greeds.values()), "none, afterwards": []}
            print("| Greedy client | Failed visits | Median visit, ms | Node's peak, MiB | Short |")
            failed = 0
            for name, chosen in rows.items():
                if given.only in name or not chosen:
                    seconds = given.seconds * (2 if len(chosen) > 1 else 1)
                    with greedy_clients(port, chosen):
                        failed += measure(name, node, customer, seconds)
            return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
