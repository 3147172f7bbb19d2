"""The disk of one node gets full: it gives up its leaderships, the other nodes continue, and it
recovers when there is space again."""

import contextlib
import os
import shutil

import pytest

from harness import codes
from harness.client import Client
from harness.cluster import Cluster, fetch
from harness.node import Node
from harness.namespaces import Namespace, namespace_error
from harness.story import PASSWORD, Market
from harness.waiting import wait_until
from cluster.test_cluster_life import Load

MIB = 1 << 20
# Free disk space. Below a half the node refuses commands, below a quarter also log entries.
WANTED = 64 * MIB
SMALL = {"storage.free_min_bytes": WANTED, "storage.log_write_buffer_bytes": 4 * MIB,
         "storage.state_write_buffer_bytes": 4 * MIB}
MOUNT = "mount -t tmpfs -o size=256m tmpfs"

pytestmark = pytest.mark.skipif(bool(namespace_error("mount", f"{MOUNT} /mnt")),
                                reason=namespace_error("mount", f"{MOUNT} /mnt"))


class Disk:
    """A small file system, which only processes in its mount namespace see."""

    def __init__(self, folder):
        self.namespace = Namespace("mount")
        folder.mkdir(exist_ok=True)
        self.namespace.run(f"{MOUNT} {folder}")
        self.seen = self.namespace.path(folder)  # the path of the folder for this process

    def free(self):
        found = os.statvfs(self.seen)
        return found.f_bavail * found.f_frsize

    def fill_up_to(self, size):
        filler = os.open(self.seen / "filler", os.O_CREAT | os.O_RDWR)
        filled = os.fstat(filler).st_size
        while (more := self.free() - size) > 0:
            try:
                os.posix_fallocate(filler, filled, more)
            except OSError:  # the node has used the space meanwhile
                continue
            filled += more
        os.close(filler)

    def free_space(self):
        (self.seen / "filler").unlink()

    def close(self):
        self.namespace.close()


@pytest.fixture
def cluster():
    with Cluster(3, SMALL) as running:
        yield running


@contextlib.contextmanager
def small_disk(cluster, member):
    """Restarts the node on a small disk, with the data that it has stored before."""
    member.stop()
    copy = cluster.folder / f"copy-{member.name}"
    shutil.copytree(member.data, copy)
    disk = Disk(member.data)
    try:
        disk.namespace.run(f"cp -a {copy}/. {member.data}")
        member.command = disk.namespace.command(*member.command)
        member.start()
        wait_until(lambda: member.ready() and cluster.partitions_led_by(member, cluster[0]),
                   "the node is ready and leads partitions", 40, 0.1, show=cluster.logs)
        yield disk
    finally:
        member.discard()
        disk.close()


@pytest.fixture
def disk(cluster):
    """A small disk for the last node."""
    with small_disk(cluster, cluster[2]) as made:
        yield made


def reported_disk_state(member):
    page = Client(member.admin).get("/metrics").body.decode()
    [line] = [one for one in page.splitlines() if one.startswith("resalehub_disk_space_level ")]
    return int(line.split()[1])


def check_majority_without(cluster, victim):
    """Kills a node, so that the recovered one is needed for a majority."""
    victim.kill()
    wait_until(lambda: all(one.ready() for one in cluster.others(victim)),
               "the other two are ready", 20, show=cluster.logs)


def test_a_node_with_a_full_disk_gives_up_leadership_and_recovers(cluster, disk):
    member, others = cluster[2], cluster.members[:2]
    with Load(others) as load:
        disk.fill_up_to(WANTED * 3 // 8)
        wait_until(lambda: not member.ready(), "it is not ready", 10)
        wait_until(lambda: cluster.partitions_led_by(member, cluster[0]) == [], "others lead", 20)
        wait_until(lambda: reported_disk_state(member) == 2, "it refuses commands", 10)
        wait_until(lambda: '"event":"disk_full","space_level":"critical"' in cluster.log_of(member),
                   "the log says so", 5)
        refused = Client(member.admin).get("/readyz").expect_problem(503, "shard_unavailable")
        assert "nearly full" in refused["detail"]
        load.wait_for_more(20)
        disk.fill_up_to(WANTED // 8)
        wait_until(lambda: reported_disk_state(member) == 3, "it refuses log entries", 10)
        load.wait_for_more(20)
        wait_until(lambda: all(one.ready() for one in others), "the others are ready", 5)
        assert member.is_running()
        one = load.all[0]
        seen = Client(member.http, one.seller.api.token).get(f"/v1/listings/{one.listing['id']}")
        assert seen.expect(200)["quantity"] > 1  # the node forwards requests to the leaders
        disk.free_space()
        wait_until(member.ready, "it is ready again", 20, show=cluster.logs)
        wait_until(lambda: cluster.partitions_led_by(member, cluster[0]), "it leads again", 40, 0.1)
        load.wait_for_more(20)
        wait_until(
            lambda: '"event":"disk_space_recovered"' in cluster.log_of(member), "the log says so", 5
        )
        cluster.wait_until_fully_replicated()
    check_majority_without(cluster, cluster[0])
    for one in load.all:
        one.seller.api = Client(member.http, one.seller.api.token)
        one.check()


def test_a_node_without_disk_space_exits_at_worst_and_can_restart(cluster, disk):
    member, others = cluster[2], cluster.members[:2]
    with Load(others) as load:
        disk.fill_up_to(0)
        wait_until(lambda: not member.ready(), "it is not ready", 10)
        load.wait_for_more(40)
        wait_until(lambda: all(one.ready() for one in others), "the others are ready", 5)
        log = cluster.log_of(member)
        assert '"event":"disk_full"' in log or "No space left on device" in log, log[-2000:]
        disk.free_space()
        if not member.is_running():
            member.start()
        wait_until(member.ready, "it is ready again", 20, show=cluster.logs)
        cluster.wait_until_fully_replicated()
        load.wait_for_more(20)
    check_majority_without(cluster, cluster[1])
    for one in load.all:
        one.seller.api = Client(member.http, one.seller.api.token)
        one.check()


@pytest.fixture
def single(tmp_path):
    """A single node and its small disk."""
    disk = Disk(tmp_path / "data")

    class SmallDiskNode(Node):
        def command(self):
            return disk.namespace.command(*super().command())

    node = SmallDiskNode(SMALL)
    node.data = tmp_path / "data"
    try:
        with node:
            yield node, disk
    finally:
        disk.close()


def fill(node, disk, free_bytes=WANTED * 3 // 8, level=2):
    disk.fill_up_to(free_bytes)
    wait_until(lambda: reported_disk_state(node) == level, "the node notices its full disk", 10)


def test_a_single_node_with_a_full_disk_is_read_only(single):
    node, disk = single
    sam = Market(node.http, node.admin).seller("Sam")
    bicycle = sam.sell()
    fill(node, disk)
    refused = sam.api.post_with_key(f"/v1/listings/{bicycle['id']}/stock-adjustments",
                                    {"delta": 1, "reason": "more"})
    assert refused.expect_problem(507, "insufficient_storage")["effect"] == "none"
    assert sam.get_listing(bicycle)["quantity"] == bicycle["quantity"]
    assert "Free some space" in Client(node.http).get("/readyz").expect(200)["detail"]
    disk.free_space()
    wait_until(lambda: reported_disk_state(node) == 0, "the node notices the free space", 10)
    assert sam.adjust_stock(bicycle, 1)["quantity"] == bicycle["quantity"] + 1


def test_only_staff_sign_in_on_a_full_disk(single):
    node, disk = single
    market = Market(node.http, node.admin)
    owner, stranger, cautious = market.person("Olivia"), market.person(), market.person()
    for one in owner, cautious:
        codes.confirm(one, "verify_email")
        one.api.put("/v1/me/two-steps", {"enabled": True}).expect(204)
    app = codes.Authenticator(owner)
    market.give_role(owner, "administrator")
    old_session, _ = stranger.log_in()
    fill(node, disk)

    visitor = market.visitor()
    for path, body in [
            ("login", {"email": stranger.email, "password": PASSWORD}),
            ("login", {"email": cautious.email, "password": PASSWORD}),
            ("refresh", {"refresh_token": old_session["refresh_token"]}),
            ("password/forgot", {"email": owner.email})]:
        visitor.post(f"/v1/auth/{path}", body).expect_problem(507, "insufficient_storage")

    entry = codes.receive_code(owner, "/v1/auth/login", email=owner.email, password=PASSWORD)
    session = visitor.post("/v1/auth/login/code", entry).expect(200)
    renewed = visitor.post("/v1/auth/refresh", {"refresh_token": session["refresh_token"]})
    api = Client(node.http, renewed.expect(200)["access_token"])
    app.prove(api, renewed.time)
    api.get("/v1/admin/market/disk").expect(200)
    api.get("/v1/admin/market/troubles").expect(200)
    api.post("/v1/auth/logout", {"refresh_token": renewed.expect(200)["refresh_token"]}).expect(204)


def test_a_cluster_stays_readable_when_all_disks_are_full(cluster):
    sam = cluster[0].market().seller()
    bicycle = sam.sell()
    with contextlib.ExitStack() as stack:
        disks = [stack.enter_context(small_disk(cluster, one)) for one in cluster.members]
        cluster.wait_until_fully_replicated()
        for member, disk in zip(cluster.members, disks, strict=True):
            fill(member, disk, WANTED // 8, level=3)

        def is_readable():
            """Like a proxy, this asks only the nodes that are ready."""
            ready = [one for one in cluster.members if one.ready()]
            return ready and all(fetch(one.http, path)[0] == 200 for one in ready
                                 for path in ("/v1/listings", f"/v1/listings/{bicycle['id']}"))

        wait_until(is_readable, "a ready node shows the listing", 30, 0.2, show=cluster.logs)
