"""`resalehub backup`: backups of a working cluster, and new clusters that start from them."""

import concurrent.futures
import datetime
import os
import shutil
import subprocess
import threading
import time

import pytest

from harness import books
from harness.backups import SECRET, Backups, signed_in
from harness.client import Client
from harness.cluster import Cluster
from harness.namespaces import Namespace, namespace_error
from harness.node import Node, binary, clean_environment
from harness.s3 import Bucket
from harness.story import Market, RetryingMarket
from harness.waiting import TIMEOUT_FACTOR, wait_until

OPTIONS = {"backup.secret": SECRET, "backup.pause_ms": int(3000 * TIMEOUT_FACTOR),
           "cluster.partitions": 4}


@pytest.fixture
def backups(tmp_path):
    return Backups(tmp_path)


def test_a_backup_under_load_restores_its_moment_into_a_smaller_cluster(backups, start_node):
    purchases, stopped = [], threading.Event()

    def keep_buying(market):
        buyer, listing = market.person(), market.seller().sell(quantity=9999)
        while not stopped.is_set():
            begun = time.time()
            [order] = buyer.buy(listing)["order_ids"]
            purchases.append((begun, time.time(), order))

    def wait_for_purchases():
        wanted = len(purchases) + 12
        wait_until(lambda: len(purchases) >= wanted, "people buy", 60)

    with Cluster(3, OPTIONS) as cluster, concurrent.futures.ThreadPoolExecutor(6) as threads:
        buyers = [threads.submit(keep_buying, RetryingMarket(one.http))
                  for one in cluster.members * 2]
        try:
            wait_for_purchases()
            moment, _, _ = backups.create(cluster[1])
            wait_for_purchases()
            backups.create(cluster[2])
        finally:
            stopped.set()
            for one in buyers:
                one.result()

    cut = datetime.datetime.fromisoformat(moment).timestamp()
    with backups.restore("--at", moment) as first:
        second = start_node({"node.name": "n2", "join": f"127.0.0.1:{first.options['links.port']}"})
        books.verify(second.admin)
        assert len(Client(second.admin).get("/admin/nodes").json) == 2
        support = Market(second.http, second.admin).staff("support")
        for begun, ended, order in purchases:
            if ended < cut or begun > cut:
                support.api.get(f"/v1/admin/orders/{order}").expect(200 if ended < cut else 404)
        market = Market(second.http, second.admin)
        market.person().buy(market.seller().sell())
        books.verify_if_traded([second])


def test_a_backup_is_encrypted_and_stores_only_what_changed(backups, node, seller, tmp_path):
    listing = seller.sell(title="Xylophone")
    _, size, added = backups.create(node)
    assert added == size > 0
    wait_until(lambda: backups.create(node)[2] == 0, "a backup of a quiet node adds nothing", 30)
    assert not any(b"Xylophone" in file.read_bytes() for file in tmp_path.iterdir())
    with backups.restore() as restored:
        wait_until(lambda: listing["id"].encode()
                   in Client(restored.http).get("/v1/search?q=xylophone").body, "it is found")


def test_a_restore_erases_people_again(backups, node, market, buyer):
    def wait_until_erased(admin):
        wait_until(lambda: [one["status"] for one in Client(admin).get_all("/admin/erasures")]
                   == ["erased"], "the account is erased", 60, 0.2)

    moment, _, _ = backups.create(node)
    market.operator().post("/admin/erasures", {"user_id": buyer.id}).expect(202)
    backups.create(node)
    with backups.restore("--at", moment, "--limits.request_deadline_ms=100") as restored:
        wait_until_erased(restored.admin)
        stored = Client(restored.admin).get(f"/admin/entities/{buyer.id}?history=1")
        assert buyer.email not in str(stored.expect(200))


def test_an_erasure_outlives_a_backup_of_a_cluster_that_lacks_it(backups, start_node):
    node = start_node(OPTIONS)
    person = Market(node.http).person()
    backups.create(node)
    behind = backups.restore()
    Client(node.admin).post("/admin/erasures", {"user_id": person.id}).expect(202)
    backups.create(node)
    with behind.restart({"backup.secret": SECRET}):
        Client(behind.admin).post("/admin/restore/confirm").expect(200)
        for _ in range(2):
            backups.create(behind, "--keep", 1)
    with backups.restore() as restored:
        wait_until(lambda: person.id in str(Client(restored.admin).get_all("/admin/erasures")),
                   "the account is erased again", 30)


def test_a_damaged_backup_blocks_neither_older_nor_later_ones(backups, node, buyer, tmp_path):
    moment, _, _ = backups.create(node)
    older = set(tmp_path.iterdir())
    backups.create(node)
    for file in set(tmp_path.iterdir()) - older:
        file.write_bytes(b"damaged")
    backups.run("restore", "--data-dir", tmp_path / "new", status=1)
    with backups.restore("--at", moment) as restored:
        signed_in(restored, buyer).get("/v1/me").expect(200)
    backups.create(node, "--keep", 1)
    backups.run("verify")


def test_old_backups_are_deleted_but_shared_files_stay(backups, node, seller, tmp_path):
    moments = []
    for _ in range(3):
        seller.sell()
        moments.append(backups.create(node, "--keep", 2)[0])
    assert backups.run("list").split()[3::3] == moments[1:]
    for moment in moments[1:]:
        backups.run("verify", "--at", moment)
    backups.create(node, "--keep", 1)
    for file in list(tmp_path.iterdir()):
        hidden = file.rename(tmp_path / "hidden")
        assert file.name in backups.run("verify", status=1)
        hidden.rename(file)


def test_a_restore_fills_a_mount_point(backups, node, buyer):
    restored = Node()
    restored.data.mkdir()
    mount = f"mount -t tmpfs tmpfs {restored.data}"
    if error := namespace_error("mount", mount):
        pytest.skip(error)
    backups.create(node)
    namespace = Namespace("mount")
    namespace.run(mount)
    namespace.run(f"mkdir {restored.data}/lost+found")
    subprocess.run(namespace.command(binary(), "backup", "restore", "--data-dir", restored.data),
                   env=clean_environment(backups.variables()), check=True)
    restored.data = namespace.path(restored.data)
    with restored:
        signed_in(restored, buyer).get("/v1/me").expect(200)
    namespace.close()


def test_damage_and_mistakes_are_reported(backups, node, seller, tmp_path):
    assert "missing" in backups.run("list", status=1)
    moment, _, _ = backups.create(node)
    assert moment in backups.run("list") and moment in backups.run("verify")
    assert "not empty" in backups.run("restore", "--data-dir", node.data, status=1)
    assert "that old" in backups.run("verify", "--at", "2020-01-01T00:00:00Z", status=1)
    for file in list(tmp_path.iterdir()):
        intact = file.read_bytes()
        file.write_bytes(intact[:-1] + bytes([intact[-1] ^ 1]))
        assert file.name in backups.run("verify", status=1)
        backups.run("restore", "--data-dir", tmp_path / "new", status=1)
        assert not list(tmp_path.glob("new*"))
        file.write_bytes(intact)
    backups.options["backup.secret"] += "?"
    assert "backup.secret is wrong" in backups.run("create", "--admin", node.admin, status=1)


def test_a_bucket_stores_backups(node, buyer):
    bucket, backups = Bucket("backups"), Backups("s3:shop")
    backups.options |= bucket.options
    backups.create(node)
    first = bucket.sizes().keys()
    backups.create(node, "--keep", 1, "--full")
    assert "shop/catalog" in first and first - bucket.sizes().keys()
    with backups.restore() as restored:
        assert signed_in(restored, buyer).get("/v1/me").expect(200)["id"] == buyer.id
    bucket.close()


def test_a_small_change_makes_a_small_backup(backups, start_node):
    node = start_node(OPTIONS)
    market = Market(node.http, node.admin)
    buyer, seller = market.person(), market.seller()
    listings = [seller.sell(quantity=99, description=os.urandom(1500).hex()) for _ in range(200)]
    for listing in listings[::4]:
        buyer.buy(listing)
    books.verify(node.admin)
    _, size, _ = backups.create(node)

    [order] = buyer.buy(listings[1])["order_ids"]
    assert backups.create(node)[2] < size / 20
    with backups.restore() as restored:
        signed_in(restored, buyer).get(f"/v1/orders/{order}").expect(200)
        books.verify(restored.admin)


def test_a_partition_that_outgrows_the_journal_is_read_whole(backups, start_node):
    node = start_node(OPTIONS | {"backup.journal_bytes": 1})
    seller = Market(node.http).seller()
    gone = seller.sell(title="Xylophone")
    backups.create(node)
    seller.change_status(gone, "close")
    kept = seller.sell(title="Xylophone")
    backups.create(node)

    with backups.restore() as restored:
        def search():
            return Client(restored.http).get("/v1/search?q=xylophone").body.decode()

        wait_until(lambda: kept["id"] in search(), "the listing is found")
        assert gone["id"] not in search()
        books.verify(restored.admin)


def test_a_data_folder_that_was_replaced_by_an_older_copy_is_backed_up_whole(backups, start_node):
    node = start_node(OPTIONS | {"cluster.partitions": 1})
    seller = Market(node.http).seller()
    node.stop()
    copy = shutil.copytree(node.data, node.directory / "copy")
    node.restart()
    lost = seller.sell()
    backups.create(node)
    node.stop()
    shutil.rmtree(node.data)
    copy.rename(node.data)
    node.restart()
    kept = [seller.sell() for _ in range(5)]
    backups.create(node)

    with backups.restore() as restored:
        Client(restored.http).get(f"/v1/listings/{lost['id']}").expect(404)
        for listing in kept:
            Client(restored.http).get(f"/v1/listings/{listing['id']}").expect(200)


def test_backups_are_found_without_the_catalog(backups, node, seller, tmp_path):
    moments = [backups.create(node)[0] for _ in range(2)]
    (tmp_path / "catalog").unlink()

    assert backups.moments() == moments
    with backups.restore() as restored:
        signed_in(restored, seller).get("/v1/me").expect(200)
    moments.append(backups.create(node)[0])
    assert backups.moments() == moments and moments[-1] in backups.run("verify")


def test_thinning_deletes_what_a_failed_backup_has_left_and_nothing_else(backups, node, tmp_path):
    backups.create(node)
    left, foreign = tmp_path / ("0" * 48), tmp_path / "notes.txt"
    left.write_text("a chunk without a manifest")
    foreign.write_text("the operator's")
    backups.create(node, "--keep", 5)
    assert not left.exists() and foreign.exists()


def test_a_wrong_bucket_is_named_at_once(node):
    bucket, backups = Bucket("backups"), Backups("s3:shop")
    backups.options |= bucket.options | {"s3.url": bucket.options["s3.url"] + "-typo"}
    error = backups.run("create", "--admin", node.admin, status=1)
    assert "NoSuchBucket" in error and "backups-typo" in error
    bucket.close()


def test_a_restore_is_known_and_confirmed_as_soon_as_the_node_is_ready(backups, start_node):
    backups.create(start_node(OPTIONS))
    with backups.restore() as restored:
        assert Client(restored.admin).get("/admin/restore").expect(200)["money_paused"]
    with backups.restore() as restored:
        confirmed = Client(restored.admin).post("/admin/restore/confirm", {}).expect(200)
        assert not confirmed["money_paused"]
