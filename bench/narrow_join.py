"""Measures how a node joins over a narrow or a distant link (docs/internals/performance.md).

    build/python/bin/python bench/narrow_join.py build/resalehub [OTHER_PROGRAM...]

A node with one partition gets pictures. A second one joins it through a proxy on the loopback
interface. The time runs from the first 64 kB on the link until both nodes are voters.
"""

import argparse
import os
import pathlib
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests" / "process"))

from harness import pictures  # noqa: E402
from harness.cluster import fetch  # noqa: E402
from harness.link_proxy import Link, start_proxy  # noqa: E402
from harness.node import Node, free_port  # noqa: E402
from harness.story import Market  # noqa: E402

# Each has its bits per second, its round trip in seconds, and the number of pictures. The first one
# shows the size of the data.
LINKS = {"unlimited": (1e12, 0.0, 4), "4 Mbit/s, 20 ms": (4e6, 0.02, 4), "150 ms": (1e12, 0.15, 24)}
SECONDS_MAX = 90


def node_options(name: str, link: Link) -> dict[str, object]:
    proxy = start_proxy(free_port(), lambda _: link)
    return {"node.name": name, "cluster.partitions": 1} | proxy


def measure_join(link: Link, picture_count: int) -> str:
    with Node(node_options("n1", link)) as first:
        seller = Market(first.http).seller()
        for seed in range(picture_count):
            pictures.upload(seller, pictures.encode(pictures.photograph(seed, (1000, 750), 2)))
        join = {"join": first.options["links.advertise"]}
        second = Node(node_options("n2", link) | join).launch()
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
