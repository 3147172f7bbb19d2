"""Backups that the cluster takes by itself, and the market after a restore."""

import concurrent.futures
import datetime
import os
import re
import subprocess
import threading
import time

import pytest

from harness import books
from harness.backups import SECRET, Backups, signed_in
from harness.client import Client
from harness.node import run_program
from harness.operating import metric, run_with_options, start_three
from harness.payouts import balance, earn, onboard, payouts, wait_for
from harness.seaweed import Seaweed
from harness.story import Market, RetryingMarket, euros
from harness.waiting import TIMEOUT_FACTOR, wait_until

INTERVAL_S = 60 if os.environ.get("RESALEHUB_FULL_SIZE") else 2
SCHEDULE = {"backup.interval_ms": 1000, "backup.pause_ms": 3000 * TIMEOUT_FACTOR,
            "cluster.partitions": 4}
LAST_BACKUP = "resalehub_backup_last_success_timestamp_seconds"


@pytest.fixture
def backups(tmp_path):
    return Backups(tmp_path / "backups")


def seconds_of(moment):
    return datetime.datetime.fromisoformat(moment).timestamp()


def wait_for_backup_after(backups, seconds):
    def find():
        return next((one for one in backups.moments() if seconds_of(one) > seconds), None)

    return wait_until(find, "a backup is taken", 40 + 2 * INTERVAL_S, 0.5)


def test_backups_are_scheduled_and_watched(backups, start_node):
    assert "warning  backups: none" in run_with_options(start_node(), "doctor")[1]

    begun = time.time()
    node = start_node(SCHEDULE | backups.options)
    wait_until(lambda: metric(node, LAST_BACKUP) >= int(begun), "the metric shows a backup", 30)
    assert metric(node, "resalehub_backup_interval_seconds") == 1
    assert "ok       backups in" in run_with_options(node, "doctor")[1]

    backups.create(node)  # takes turns with the schedule
    assert metric(node, "resalehub_backup_failures_total") == 0


def test_doctor_names_failing_backups_although_the_newest_is_recent(backups, start_node, tmp_path):
    node = start_node(SCHEDULE | backups.options | {"backup.rehearsal_interval_ms": 0})
    wait_for_backup_after(backups, 0)
    # Each backup writes the catalog under this name first.
    obstacle = tmp_path / "backups/catalog.unfinished"
    wait_until(lambda: subprocess.call(["mkdir", obstacle]) == 0, "no backup is being written")
    Market(node.http, node.admin).seller()
    wait_until(lambda: metric(node, "resalehub_backup_failures_total") >= 2, "backups fail", 30)
    printed = run_with_options(node, "doctor")[1]
    assert "ok       backups in" not in printed
    assert re.search(r"warning  backups in .* has failed\n.*catalog", printed), printed

    obstacle.rmdir()
    wait_until(lambda: "ok       backups in" in run_with_options(node, "doctor")[1],
               "doctor finds that backups work again", 30, 0.5)


def test_an_idle_market_writes_no_further_backups(backups, start_node):
    node = start_node(SCHEDULE | backups.options | {"backup.rehearsal_interval_ms": 0})
    wait_for_backup_after(backups, 0)

    def is_quiet():
        before, begun = backups.moments(), time.time()
        wait_until(lambda: metric(node, LAST_BACKUP) > begun + 2, "two more backups are due", 30)
        return backups.moments() == before

    wait_until(is_quiet, "no backup is added", 20)
    changed_at = time.time()
    Market(node.http).person()
    wait_for_backup_after(backups, changed_at)


def test_scheduled_backups_are_thinned(backups, start_node):
    rule = {"backup.keep_newest": 2, "backup.keep_days": 0, "backup.keep_weeks": 0}
    node = start_node(SCHEDULE | backups.options | rule | {"backup.full_interval_ms": 0})
    by_hand = backups.create(node)[0]
    first = wait_for_backup_after(backups, seconds_of(by_hand))

    wait_until(lambda: first not in (backups.moments() or [first]), "it is thinned out", 30, 0.5)
    node.stop()
    assert by_hand in backups.moments() and len(backups.moments()) <= 4
    for moment in backups.moments():
        backups.run("verify", "--at", moment)


@pytest.mark.parametrize("location", ["folder", "seaweedfs"])
def test_everything_is_lost_under_load_and_restored_to_a_chosen_time(location, tmp_path, request,
                                                                     start_node, figure):
    backups, server = Backups(tmp_path / "backups"), None
    if location == "seaweedfs":
        server = Seaweed(tmp_path).__enter__()
        request.addfinalizer(server.__exit__)
        backups = Backups("s3:shop")
        backups.options |= server.options
    options = SCHEDULE | backups.options | {"backup.interval_ms": 1000 * INTERVAL_S}
    nodes = start_three(start_node, options)
    market = Market(nodes[0].http, nodes[0].admin)
    erased_before, erased_after = market.person(), market.person()
    purchases, stopped = [], threading.Event()

    def keep_buying(node):
        shop = RetryingMarket(node.http)
        buyer, listing = shop.person(), shop.seller().sell(quantity=9999)
        while not stopped.is_set():
            begun = time.time()
            [order] = buyer.buy(listing)["order_ids"]
            purchases.append((begun, time.time(), order, buyer))

    def erase(person, admin):
        Client(admin).post("/admin/erasures", {"user_id": person.id}).expect(202)

    with concurrent.futures.ThreadPoolExecutor(3) as threads:
        buyers = [threads.submit(keep_buying, one) for one in nodes]
        try:
            wait_until(lambda: purchases, "people buy", 60,
                       show=lambda: [one.exception() for one in buyers if one.done()])
            wait_for_backup_after(backups, time.time())
            erase(erased_before, nodes[0].admin)
            if server:
                server.fail_for(10)
                wait_until(lambda: server.refused > 3, "the backup is repeated", 20 + INTERVAL_S)
            moment = wait_for_backup_after(backups, time.time())
            erase(erased_after, nodes[0].admin)
            wait_for_backup_after(backups, time.time())
        finally:
            stopped.set()
            for one in buyers:
                one.result()
    assert sum(metric(one, "resalehub_backup_failures_total") for one in nodes) == 0
    for one in nodes:
        one.discard()

    assert "restored and verified" in backups.run("rehearse", "--data-dir", tmp_path / "scratch")
    with backups.restore("--at", moment, "--limits.request_deadline_ms=100") as restored:
        cut, before, after = seconds_of(moment), 0, 0
        clients = {buyer: signed_in(restored, buyer) for buyer in {one[-1] for one in purchases}}
        for begun, ended, order, buyer in purchases:
            if ended < cut or begun > cut:
                response = clients[buyer].get(f"/v1/orders/{order}")
                response.expect(200 if ended < cut else 404)
                before, after = before + (ended < cut), after + (begun > cut)
        assert before > 0 and after > 0
        figure(f"{location}: restored {moment}: {before} purchases kept, {after} later ones absent")

        def is_erased(person):
            stored = Client(restored.admin).get(f"/admin/entities/{person.id}?history=1")
            return person.email not in str(stored.expect(200))

        wait_until(lambda: is_erased(erased_before) and is_erased(erased_after),
                   "both accounts are erased", 90, 0.2)
        books.verify(restored.admin)


def test_refunds_and_payouts_wait_until_a_restore_is_confirmed(backups, start_node):
    node = start_node({"backup.secret": SECRET, "cluster.partitions": 4})
    market = Market(node.http, node.admin)
    seller, buyer = market.seller(), market.person()
    onboard(seller)
    earn(seller, buyer)
    [order] = buyer.buy(seller.sell())["order_ids"]
    wait_until(lambda: balance(seller)[2] > 0, "the earning is available")
    backups.create(node)
    assert run_program("ctl", "restore", "--confirm", "--admin", node.admin)[0] == 1

    with backups.restore() as restored:
        seller.api = signed_in(restored, seller)
        refund = seller.api.post_with_key("/v1/refunds", {"order_id": order, "amount": euros(100)})
        path = f"/v1/refunds/{refund.expect(201)['id']}"
        Client(restored.admin).post_with_key("/admin/payouts/run").expect(202)
        wait_until(lambda: metric(restored, "resalehub_delivery_retries_total") > 6
                   and payouts(seller), "the calls are repeated")
        assert seller.api.get(path).expect(200)["status"] == "requested"
        assert payouts(seller)[0]["status"] != "paid"

        restored.stop()
        restored.restart()
        assert metric(restored, "resalehub_money_paused") == 1
        assert "paused" in run_program("ctl", "restore", "--admin", restored.admin)[1]
        confirmed = run_program("ctl", "restore", "--confirm", "--admin", restored.admin)
        assert "payouts run" in confirmed[1]
        wait_for(lambda: seller.api.get(path).json["status"], "succeeded")
        wait_for(lambda: payouts(seller)[0]["status"], "paid")
        books.verify(restored.admin)


def test_readers_of_events_learn_of_a_restore(backups, start_node):
    node = start_node({"backup.secret": SECRET, "cluster.partitions": 1})
    seller = Market(node.http).seller()

    def sell_and_read(count):
        for _ in range(count):
            listing = seller.sell()
        wait_until(lambda: listing["id"] in seller.api.get("/v1/events?sort=-seq").body.decode(),
                   "its events are listed")
        return seller.api.get("/v1/events?sort=-seq").expect(200)["data"][0]["seq"]

    kept = sell_and_read(1)
    moment = backups.create(node)[0]
    position = sell_and_read(3)
    known = seller.api.get("/v1/events").field("Restore-Id")

    with backups.restore() as restored:
        seller.api = signed_in(restored, seller)
        for path in f"/v1/events?after={position}", f"/v1/events/stream?after={position}":
            refusal = seller.api.get(path).expect(410)
        assert refusal["code"] == "market_restored" and refusal["meta"]["moment"] == moment
        Client(restored.admin).get("/admin/events?partition=0&after=999").expect(410)
        current = seller.api.get(f"/v1/events?after={kept}").field("Restore-Id")

        assert sell_and_read(5) > position and current != known
        seller.api.get(f"/v1/events?after={position}&restore_id={known}").expect(410)
        seller.api.get(f"/v1/events?after={position}&restore_id={current}").expect(200)
