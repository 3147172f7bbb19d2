"""Measures how a node joins over a narrow or a distant link (docs/internals/performance.md).

    build/python/bin/python bench/narrow_join.py build/resalehub [OTHER_PROGRAM...]

A node with one partition gets pictures. A second one joins it through a proxy on the loopback
interface. The time runs from the first 64 kB on the link until both nodes are voters.
"""

import argparse
import contextlib
import os
import pathlib
import queue
import socket
import sys
import threading
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests" / "process"))

from harness import pictures  # noqa: E402
from harness.cluster import fetch  # noqa: E402
from harness.node import Node, free_port  # noqa: E402
from harness.story import Market  # noqa: E402

# Each has its bits per second, its round trip in seconds, and the number of pictures. The first one
# shows the size of the data.
LINKS = {"unlimited": (1e12, 0.0, 4), "4 Mbit/s, 20 ms": (4e6, 0.02, 4), "150 ms": (1e12, 0.15, 24)}
SECONDS_MAX = 90


class Link:
    def __init__(self, bits_per_s: float, round_trip_s: float) -> None:
        self.bits_per_s, self.round_trip_s = bits_per_s, round_trip_s
        self.bytes = 0
        self.began_at = time.monotonic()

    def node_options(self, name: str) -> dict[str, object]:
        """Returns the options of a node that its peers reach through this link."""
        port, proxy = free_port(), socket.create_server(("127.0.0.1", 0))
        threading.Thread(target=self.accept, args=(proxy, port), daemon=True).start()
        return {"node.name": name, "cluster.partitions": 1, "links.port": port,
                "links.advertise": f"127.0.0.1:{proxy.getsockname()[1]}"}

    def accept(self, proxy: socket.socket, port: int) -> None:
        while True:
            with contextlib.suppress(OSError):
                ends = proxy.accept()[0], socket.create_connection(("127.0.0.1", port))
                for source, target in ends, ends[::-1]:
                    target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                    line: queue.Queue[tuple[float, bytes]] = queue.Queue()
                    threading.Thread(target=self.read, args=(source, line), daemon=True).start()
                    threading.Thread(target=self.write, args=(target, line), daemon=True).start()

    def read(self, source: socket.socket, line: queue.Queue[tuple[float, bytes]]) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(int(min(self.bits_per_s / 200, 1 << 20))):
                if self.bytes < 64_000:
                    self.began_at = time.monotonic()
                self.bytes += len(data)
                time.sleep(8 * len(data) / self.bits_per_s)
                line.put((time.monotonic() + self.round_trip_s / 2, data))
        line.put((0, b""))

    def write(self, target: socket.socket, line: queue.Queue[tuple[float, bytes]]) -> None:
        with contextlib.suppress(OSError):
            for due, data in iter(line.get, (0, b"")):
                time.sleep(max(0, due - time.monotonic()))
                target.sendall(data)
            target.shutdown(socket.SHUT_RDWR)


def measure_join(link: Link, picture_count: int) -> str:
    with Node(link.node_options("n1")) as first:
        seller = Market(first.http).seller()
        for seed in range(picture_count):
            pictures.upload(seller, pictures.encode(pictures.photograph(seed, (1000, 750), 2)))
        second = Node(link.node_options("n2") | {"join": first.options["links.advertise"]}).launch()
        try:
            while (seconds := time.monotonic() - link.began_at) < SECONDS_MAX:
                partitions = fetch(first.admin, "/admin/partitions")[1]
                if partitions and len(partitions[0]["replicas"]) == 2:
                    return f"{link.bytes / 1e6:.1f} MB in {seconds:.1f} s"
                time.sleep(0.05)
            return f"{link.bytes / 1e6:.1f} MB, and not done after {SECONDS_MAX} s"
        finally:
            second.discard()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", nargs="+")
    for program in parser.parse_args().programs:
        os.environ["RESALEHUB_BINARY"] = os.path.abspath(program)
        for name, (bits_per_s, round_trip_s, picture_count) in LINKS.items():
            outcome = measure_join(Link(bits_per_s, round_trip_s), picture_count)
            print(f"{program}, {name}: {outcome}", flush=True)


if __name__ == "__main__":
    main()
