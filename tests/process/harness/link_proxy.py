"""A proxy on the loopback interface that makes links between nodes narrow, distant or silent."""

import contextlib
import math
import queue
import re
import socket
import subprocess
import threading
import time
from collections.abc import Callable

Line = queue.Queue[tuple[float, bytes]]  # bytes on their way, with the time of their arrival


class Link:
    """Carries connections. Its attributes may change at any time."""

    def __init__(self, bits_per_s: float = math.inf, round_trip_s: float = 0) -> None:
        self.bits_per_s, self.round_trip_s = bits_per_s, round_trip_s
        self.is_open = threading.Event()  # while it is cleared, all bytes wait
        self.is_open.set()
        self.bytes = 0
        self.began_at = time.monotonic()  # when the link had carried 64 kB

    def carry(self, source: socket.socket, target: socket.socket) -> None:
        target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        line = Line()
        threading.Thread(target=self.read, args=(source, line), daemon=True).start()
        threading.Thread(target=self.write, args=(target, line), daemon=True).start()

    def read(self, source: socket.socket, line: Line) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(int(min(self.bits_per_s / 200, 1 << 20))):
                if self.bytes < 64_000:
                    self.began_at = time.monotonic()
                self.bytes += len(data)
                self.is_open.wait()
                time.sleep(8 * len(data) / self.bits_per_s)
                line.put((time.monotonic() + self.round_trip_s / 2, data))
        self.is_open.wait()
        line.put((0, b""))

    def write(self, target: socket.socket, line: Line) -> None:
        with contextlib.suppress(OSError):
            for due, data in iter(line.get, (0, b"")):
                time.sleep(max(0, due - time.monotonic()))
                target.sendall(data)
            target.shutdown(socket.SHUT_RDWR)


def process_at(port: int) -> int | None:
    """Returns the id of the process that has connected from this port, unless it has hung up."""
    listed = subprocess.run(["ss", "-Htnp", f"sport = :{port}"], capture_output=True, text=True)
    found = re.search(r"pid=(\d+),", listed.stdout)
    return int(found[1]) if found else None


def start_proxy(port: int, link_from: Callable[[int], Link]) -> dict[str, object]:
    """Returns the options of a node that listens at `port`, and that its peers reach through a
    proxy. `link_from` gets the port from which a peer has connected."""
    proxy = socket.create_server(("127.0.0.1", 0))

    def accept() -> None:
        while True:
            with contextlib.suppress(OSError):
                peer, (_, peer_port) = proxy.accept()
                node = socket.create_connection(("127.0.0.1", port))
                link = link_from(peer_port)
                link.carry(peer, node)
                link.carry(node, peer)

    threading.Thread(target=accept, daemon=True).start()
    return {"links.port": port, "links.advertise": f"127.0.0.1:{proxy.getsockname()[1]}"}
