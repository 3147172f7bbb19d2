"""Records a stopped cluster of data format 6 for tests/process/releases/test_retired_formats.py.

    build/python/bin/python tests/releases/record_cluster.py PROGRAM

PROGRAM is a resalehub that writes format 6: version 0.2.0 or 0.3.0. It opens the stored market of
0.2.0, and two more nodes join it. Writes tests/releases/format6/cluster.tar.xz.
"""

import contextlib
import os
import pathlib
import sys
import tarfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "process"))

from harness import books, releases
from harness.client import Client
from harness.node import Node, free_port
from harness.waiting import wait_until
from record import without_local_details


def is_fully_replicated(node):
    operator = Client(node.admin)
    return all(len(one["replicas"]) == len(releases.CLUSTER_NODES) and one["leader"]
               for one in operator.get("/admin/partitions").expect(200))


def main():
    if len(sys.argv) != 2:
        return __doc__
    os.environ["RESALEHUB_BINARY"] = str(pathlib.Path(sys.argv[1]).resolve())
    release = releases.Release(releases.CLUSTER_RELEASE)
    with release.make_clock() as clock, contextlib.ExitStack() as running:
        founder, *joiners = nodes = [
            Node(release.market["options"] | {"node.name": name, "links.port": free_port(),
                                              "links.address": releases.CLUSTER_ADDRESS,
                                              "limits.tickets_per_h": None},
                 clock=clock)
            for name in releases.CLUSTER_NODES]
        release.extract("data", founder.directory)
        for node in joiners:
            node.options["join"] = f"{releases.CLUSTER_ADDRESS}:{founder.options['links.port']}"
        for node in nodes:
            running.enter_context(node)
        wait_until(lambda: all(map(is_fully_replicated, nodes)), "each node has all partitions", 60)
        books.verify(founder.admin)
        assert releases.format_status(founder)["data_format"] == release.market["data_format"]
        for node in nodes:
            node.terminate()
        assert [node.wait() for node in nodes] == [0] * len(nodes)
        releases.CLUSTER_ARCHIVE.parent.mkdir(exist_ok=True)
        with tarfile.open(releases.CLUSTER_ARCHIVE, "w:xz") as archive:
            for node in nodes:
                archive.add(node.data, node.options["node.name"], filter=without_local_details)
    print(f"{releases.CLUSTER_ARCHIVE.name}: {releases.CLUSTER_ARCHIVE.stat().st_size} bytes")
    return 0


if __name__ == "__main__":
    sys.exit(main())
