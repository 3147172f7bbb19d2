"""Measures how the time and the memory of `verify` grow with the market (docs/operate/verify.md).

    python3 bench/verify_scale.py fill /var/tmp/small 30000
    python3 bench/verify_scale.py fill /var/tmp/large 300000
    python3 bench/verify_scale.py measure /var/tmp/small /var/tmp/large

`fill` adds purchases to a data folder until it has that many, so it can be interrupted and
repeated. A purchase is paid, shipped and received. `measure` starts a node on each folder.
"""

import argparse
import asyncio
import contextlib
import json
import os
import pathlib
import socket
import subprocess
import time
import urllib.request
import uuid
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

BUYERS, SELLERS, LISTINGS = 300, 50, 500
YEAR_MS = 31_536_000_000
# No limit slows the buyers down, and no deadline changes the market between two measurements.
OPTIONS = {
    "links.port": 0, "log.requests": "false", "auth.access_ms": 86_400_000,
    "auth.argon2_memory_bytes": 8192, "auth.argon2_passes": 1, "auth.argon2_queue": 10_000,
    "limits.signup_per_min": 10**6, "limits.login_per_min": 10**6, "otp.client_per_h": 10**6,
    "limits.requests_per_s": 10**6, "limits.requests_per_connection": 10**9,
    "limits.idle_ms": 3_600_000, "limits.header_ms": 600_000,
    "limits.request_deadline_ms": 600_000, "checkout.reservation_ms": 86_400_000,
    "orders.ship_ms": YEAR_MS, "orders.receive_ms": YEAR_MS, "orders.return_ms": YEAR_MS,
}


@dataclass
class Node:
    pid: int
    http: str
    admin: str

    def get(self, path: str) -> bytes:
        with urllib.request.urlopen(f"http://{self.admin}{path}") as response:
            return bytes(response.read())

    def lift_form_limit(self) -> None:
        """All people sign up from one address, and a proof of work would take each a second."""
        settings = json.loads(self.get("/admin/market"))
        settings["safeguards"] = (settings["safeguards"] or {}) | {"forms_per_hour": 10**6}
        saving = urllib.request.Request(
            f"http://{self.admin}/admin/market", json.dumps(settings).encode(),
            {"Content-Type": "application/json"}, method="PUT")
        urllib.request.urlopen(saving).close()

    def peak_mib(self) -> float:
        status = pathlib.Path(f"/proc/{self.pid}/status").read_text()
        return int(status.split("VmHWM:")[1].split()[0]) / 1024

    def processor_s(self) -> float:
        fields = pathlib.Path(f"/proc/{self.pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def free_address() -> str:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return f"127.0.0.1:{probe.getsockname()[1]}"


@contextlib.contextmanager
def running_node(arguments: argparse.Namespace, folder: pathlib.Path) -> Iterator[Node]:
    http, admin = free_address(), free_address()
    options = OPTIONS | dict(one.split("=", 1) for one in arguments.option)
    process = subprocess.Popen(
        [arguments.binary, "serve", "--data-dir", folder, "--http", http, "--admin", admin,
         "--log.level=error", *(f"--{name}={value}" for name, value in options.items())],
        stdout=subprocess.DEVNULL)
    node = Node(process.pid, http, admin)
    try:
        while True:
            if process.poll() is not None:
                raise SystemExit(f"The node ended with status {process.returncode}.")
            with contextlib.suppress(OSError):
                node.get("/readyz")
                break
            time.sleep(0.1)
        node.lift_form_limit()
        yield node
    finally:
        process.terminate()
        process.wait()


# -- filling ---------------------------------------------------------------------------------------


@dataclass
class Connection:
    """A minimal HTTP client, because the client competes with the node for the processor."""

    reader: asyncio.StreamReader
    writer: asyncio.StreamWriter

    async def post(self, path: str, body: object, token: str = "") -> Any:
        content = json.dumps(body) if body is not None else ""
        request = (f"POST {path} HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                   + (f"Authorization: Bearer {token}\r\n" if token else "")
                   + f"Idempotency-Key: {uuid.uuid4()}\r\n"
                   f"Content-Length: {len(content)}\r\n\r\n{content}").encode()
        while True:
            self.writer.write(request)
            head = (await self.reader.readuntil(b"\r\n\r\n")).lower()
            reply = json.loads(
                await self.reader.readexactly(int(head.split(b"content-length:")[1].split()[0])))
            if int(head.split()[1]) < 300:
                return reply
            if not reply["retryable"]:
                raise SystemExit(f"POST {path}: {reply}")
            await asyncio.sleep(0.5)


async def add_purchases(http: str, market: dict[str, Any], purchases: int) -> None:
    host, _, port = http.rpartition(":")
    connections = [Connection(*await asyncio.open_connection(host, int(port)))
                   for _ in range(BUYERS)]
    first, is_new = connections[0], not market["listings"]

    async def token_of(name: str) -> str:
        person = {"email": f"{name}@example.org", "password": "correct horse battery staple"}
        session = await (first.post("/v1/auth/signup", person | {"display_name": name})
                         if is_new else first.post("/v1/auth/login", person))
        return str(session["access_token"])

    buyers = [await token_of(f"buyer{number}") for number in range(BUYERS)]
    sellers = [await token_of(f"seller{number}") for number in range(SELLERS)]
    if is_new:
        for seller in sellers:
            await first.post("/v1/me/seller", {}, seller)
        for number in range(LISTINGS):
            seller = sellers[number % SELLERS]
            listing = await first.post("/v1/listings", {
                "title": f"Bicycle {number}", "description": "Rides well.", "category": "bikes",
                "condition": "good", "price": {"amount": 4500, "currency": "EUR"},
                "quantity": 100_000}, seller)
            await first.post(f"/v1/listings/{listing['id']}/publish", None, seller)
            market["listings"].append(listing["id"])

    async def buy(connection: Connection, buyer: str, numbers: Iterator[int]) -> None:
        for number in numbers:
            checkout = await connection.post("/v1/checkouts", {
                "listing_id": market["listings"][number % LISTINGS], "quantity": 1}, buyer)
            paid = await connection.post(f"/v1/checkouts/{checkout['id']}/complete",
                                         {"payment_method": "pm_card_visa"}, buyer)
            if paid["status"] != "completed":
                continue
            order = f"/v1/orders/{paid['order_ids'][0]}"
            await connection.post(f"{order}/ship", {"carrier": "DHL"}, sellers[number % SELLERS])
            await connection.post(f"{order}/confirm-receipt", None, buyer)
            market["purchases"] += 1
            if market["purchases"] % 10_000 == 0:
                print(f"{market['purchases']} purchases", flush=True)

    while market["purchases"] < purchases:
        numbers = iter(range(market["purchases"], purchases))
        await asyncio.gather(
            *(buy(*one, numbers) for one in zip(connections, buyers, strict=True)))


def read_market(folder: pathlib.Path) -> dict[str, Any]:
    file = folder / "bench.json"
    return dict(json.loads(file.read_text())) if file.exists() else {"purchases": 0, "listings": []}


def fill(arguments: argparse.Namespace) -> None:
    market = read_market(arguments.folder)
    with contextlib.ExitStack() as stack:
        http = arguments.http or stack.enter_context(running_node(arguments, arguments.folder)).http
        try:
            asyncio.run(add_purchases(http, market, arguments.purchases))
        finally:
            (arguments.folder / "bench.json").write_text(json.dumps(market))


# -- measuring -------------------------------------------------------------------------------------


async def verify_and_probe(node: Node) -> tuple[dict[str, Any], float]:
    """Returns the report, and the seconds of the slowest read of the ledger in the meantime."""
    report = asyncio.create_task(asyncio.to_thread(node.get, "/admin/verify"))
    slowest = 0.0
    while not (await asyncio.wait([report], timeout=0.1))[0]:
        start = time.monotonic()
        node.get(f"/admin/ledger?source_id=pay_{'0' * 28}1")
        slowest = max(slowest, time.monotonic() - start)
    return json.loads(report.result()), slowest


def measure_one(arguments: argparse.Namespace, folder: pathlib.Path) -> dict[str, float]:
    with running_node(arguments, folder) as node:
        idle_mib, idle_s, start = node.peak_mib(), node.processor_s(), time.monotonic()
        report, slowest = asyncio.run(verify_and_probe(node))
        if report["violations"]:
            print(f"{folder} has violations, such as {report['violations'][0]}")
        return {"purchases": read_market(folder)["purchases"],
                "entities": report["entities_checked"],
                "time, s": time.monotonic() - start,
                "processor time, s": node.processor_s() - idle_s,
                "peak memory before, MiB": idle_mib, "peak memory, MiB": node.peak_mib(),
                "slowest other read, ms": slowest * 1000}


def measure(arguments: argparse.Namespace) -> None:
    small, large = (measure_one(arguments, folder) for folder in arguments.folders)
    print(f"{'':24}{'small':>12}{'large':>12}{'ratio':>8}")
    for name in small:
        ratio = f"{large[name] / small[name]:8.2f}" if small[name] else ""
        print(f"{name:24}{small[name]:12.1f}{large[name]:12.1f}{ratio}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--binary", default="build/resalehub")
    parser.add_argument("--option", action="append", default=[], metavar="NAME=VALUE",
                        help="an option of the node")
    commands = parser.add_subparsers(required=True)
    filling = commands.add_parser("fill")
    filling.add_argument("folder", type=pathlib.Path)
    filling.add_argument("purchases", type=int)
    filling.add_argument("--http", metavar="HOST:PORT", help="a node that runs on the folder")
    filling.set_defaults(run=fill)
    measuring = commands.add_parser("measure")
    measuring.add_argument("folders", type=pathlib.Path, nargs=2)
    measuring.set_defaults(run=measure)
    arguments = parser.parse_args()
    arguments.run(arguments)


if __name__ == "__main__":
    main()
