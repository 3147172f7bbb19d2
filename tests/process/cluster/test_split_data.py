"""Everything that reads partition by partition still finds all data after splits and merges."""

from harness import books
from harness.client import Client
from harness.erasure import PROMPT_DELETION, export, wait_until_erased
from harness.node import run_program
from harness.shims import ShiftedClock
from harness.story import Market
from harness.waiting import wait_until
from operations.test_backup import OPTIONS, Backups
from integration.test_consumers import PATH, consume
from accounts.test_erasure import join, sell_with_picture, talk, trade_and_quarrel, use_account


def ctl(node, *words):
    wait_until(lambda: (known := Client(node.admin).get("/admin/partitions").expect(200))
               and all(one["replicas"] for one in known), "the controller knows all replicas")
    status, printed, error = run_program("ctl", "--admin", node.admin, *map(str, words), seconds=60)
    assert status == 0, printed + error


def partition_of(market, entity):
    return market.operator().get(f"/admin/where/{entity}").expect(200)["partition"]


def join_in_partition(market, partition):
    while partition_of(market, (person := join(market)).id) != partition:
        pass
    return person


def test_a_consumer_gets_the_events_of_a_moved_entity_in_order(start_node):
    node = start_node({"cluster.partitions": 1})
    market = Market(node.http, node.admin)
    market.operator().put(PATH, {"types": ["listing.updated"]}).expect(201)
    ctl(node, "split", 0)
    seller = join_in_partition(market, 1)
    listing = seller.sell()
    for title, move in (("First", ("merge", 1)), ("Second", ("split", 0)), ("Third", ("merge", 1))):
        listing = seller.edit(listing, title=title)
        ctl(node, *move)
    for _ in range(2):
        events = [(one["partition"], one["data"]["title"]) for one in consume(market.operator())]
        assert events == [(1, "First"), (0, "Second"), (1, "Third")]
        market.operator().post(f"{PATH}/replay", {}).expect(204)


def test_a_moved_account_is_exported_restored_and_erased(start_node, tmp_path):
    node = start_node(OPTIONS | PROMPT_DELETION | {"cluster.partitions": 2}, clock=ShiftedClock())
    market = Market(node.http, node.admin)
    leaving, staying = join_in_partition(market, 1), join(market)
    use_account(leaving)
    listing = sell_with_picture(leaving)
    talk(staying, leaving, listing)
    trade_and_quarrel(staying, leaving, listing)
    heads = market.operator().post("/admin/audit-log/verify", {}).expect(200)["heads"]
    ctl(node, "split", 0)
    ctl(node, "merge", 1)
    # The export has each picture once, not its WebP copy.
    assert leaving.canary.found_in(export(leaving).values()) == set(leaving.canary) - {"webp"}

    backups = Backups(tmp_path)
    backups.create(node)
    with backups.restore() as restored:
        for one in (node, restored):
            there = Market(one.http, one.admin)
            books.verify(one.admin)
            assert there.operator().post("/admin/audit-log/verify",
                                         {"heads": heads}).expect(200)["violations"] == []
            found = there.person().api.get_all("/v1/listings")
            assert [hit["id"] for hit in found].count(listing["id"]) == 1
            assert partition_of(there, leaving.id) == 2
        ctl(restored, "split", 2)

    leaving.api.delete("/v1/me").expect(202)
    wait_until_erased(market, leaving.id)
    ctl(node, "purge")
    assert leaving.canary.found_in_files(node.data) == set()
