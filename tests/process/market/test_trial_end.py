"""The owner ends the trial without a shell: on one node and on three, and across crashes."""

import contextlib
import http.client
import json
import pathlib
import shutil
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from harness import books
from harness.auctions import bid, start_auction, wait_for_auction
from harness.backups import SECRET, Backups
from harness.client import Client
from harness.codes import confirm
from harness.fake_stripe import LIVE_ON_LOOPBACK, TEST_KEY, FakeStripe
from harness.journal import check_journal
from harness.market import change_market
from harness.node import Node
from harness.operating import member_options, run_with_options, start_three, wait_until_replicated
from harness.shims import KillAfterSync, ShiftedClock
from harness.story import Market, Person, bicycle
from harness.waiting import wait_until

TRIAL = "/v1/admin/market/trial"
SMALL = {"cluster.partitions": 2}
UNREACHABLE = (OSError, http.client.HTTPException)
StartNode = Callable[..., Node]


@pytest.fixture
def stripe() -> Iterator[FakeStripe]:
    with FakeStripe() as running:
        yield running


def make_owner(node: Node) -> Person:
    owner: Person = Market(node.http, node.admin).staff("administrator")
    return owner


def options_for(stripe: FakeStripe) -> dict[str, Any]:
    return SMALL | LIVE_ON_LOOPBACK | {"stripe.url": stripe.url,
                                       "messaging.site_url": "https://market.example.org"}


def read_trial(owner: Person, node: Node) -> Any:
    """Returns an empty result while the node does not serve."""
    with contextlib.suppress(*UNREACHABLE), contextlib.closing(client_of(owner, node)) as api:
        response = api.get(TRIAL)
        if response.status == 200:
            return response.json
    return {}


def client_of(person: Person, node: Node) -> Client:
    return Client(node.http, token=person.api.token)


def obstacles(owner: Person, node: Node) -> dict[str, str | None]:
    return {one["target"]: one["obstacle"] and one["obstacle"]["reason"]
            for one in read_trial(owner, node).get("choices", [])}


def connect_stripe(owner: Person, stripe: FakeStripe, nodes: list[Node], mode: str) -> None:
    form = {"secret_key": stripe.key, "publishable_key": stripe.publishable_key,
            "payment_methods": ["card"], "countries": ["DE"]}
    stripe.deliver_to(nodes[0].http, subscribes=False)
    saved = owner.api.put("/v1/admin/market/connections/stripe", form).expect(200)
    wait_until(lambda: all(obstacles(owner, one)[mode] is None for one in nodes),
               "every node has the keys", show=lambda: str(saved))


def end_trial(owner: Person, node: Node, target: str) -> Any:
    with contextlib.closing(client_of(owner, node)) as api:
        return api.post(f"{TRIAL}/end", {"target": target})


def wait_for_mode(owner: Person, nodes: list[Node], mode: str) -> None:
    wait_until(lambda: all(read_trial(owner, one).get("payment_mode") == mode for one in nodes),
               f"all nodes are in the mode {mode}", 60, 0.1,
               lambda: "\n\n".join(one.log_tail() for one in nodes))


def wait_for_failure(owner: Person, node: Node) -> str:
    wait_until(lambda: read_trial(owner, node).get("last_failure"), "the failure is shown", 60, 0.1,
               node.log_tail)
    trial = read_trial(owner, node)
    assert trial["payment_mode"] == "sandbox"
    return str(trial["last_failure"]["detail"])


def has_card_form(node: Node, stripe: FakeStripe) -> bool:
    page = Client(node.http).exchange("GET", "/cart", None, {"Accept": "text/html"})
    return stripe.publishable_key.encode() in page.body


def recorded_step(node: Node) -> str | None:
    record = node.data / "trial-end" / "record"
    return json.loads(record.read_text())["step"] if record.exists() else None


def test_one_node_goes_live_and_stays_live(start_node: StartNode, stripe: FakeStripe,
                                           tmp_path: pathlib.Path) -> None:
    options = options_for(stripe)
    node = start_node(options | member_options(1)
                      | {"backup.secret": SECRET, "storage.purge_interval_ms": 1000})
    market = Market(node.http, node.admin)
    owner, seller, buyer = make_owner(node), market.seller(), market.person()
    listing = seller.sell()
    buyer.buy(listing)
    change_market(node, auctions={})
    bid(buyer, auctioned := start_auction(seller), 5000)
    wait_until(lambda: read_trial(owner, node)["to_remove"]["orders"] == 1, "the order is counted")
    assert obstacles(owner, node) == {"live": "no_keys", "test": "no_keys", "none": None}
    assert "has no keys" in end_trial(owner, node, "live").expect(409)["detail"]
    without_factor = end_trial(market.give_role(market.person(), "administrator"), node, "none")
    assert without_factor.expect(403)["code"] == "second_factor_required"
    backups = Backups(tmp_path)
    backups.create(node)
    connect_stripe(owner, stripe, [node], "live")
    revoked, stripe.key = stripe.key, "sk_live_Other"
    assert "401" in end_trial(owner, node, "live").expect(409)["detail"]
    stripe.key = revoked

    end_trial(owner, node, "live").expect(202)
    wait_for_mode(owner, [node], "live")
    assert buyer.orders() == []
    wait_for_auction(buyer, auctioned, status="running", bids=0, my_bid=None)
    wait_until(lambda: "staff.trial_ending" in str(owner.api.get_all("/v1/notifications")),
               "the end is announced")
    assert f"{TRIAL}/end" in str(owner.api.get_all("/v1/admin/audit-log"))
    wait_until(lambda: not market.operator().get("/admin/verify").expect(200)["violations"],
               "the item is in stock again")
    assert check_journal(owner.api, node.admin) == {}, "the journal has no play money"
    buyer.buy(listing)
    stripe.check_books()
    assert check_journal(owner.api, node.admin)
    for target in "live", "test", "none":
        assert end_trial(owner, node, target).expect(409)["detail"] == "This market is live."
    wait_until(lambda: not (node.data / "trial-end" / "old").exists(), "the old files are deleted")

    backups.create(node)
    with backups.restore(options=options) as restored:
        assert "payment mode: stripe in live mode" in run_with_options(restored, "doctor")[1]
        assert "no_payment_keys" in restored.log_text()
    joined = start_node(options | member_options(2, node))
    assert read_trial(owner, joined)["payment_mode"] == "live"
    assert "the sandbox" not in joined.log_text()
    wait_until(lambda: has_card_form(joined, stripe), "the new node has the keys")


def test_a_second_trial_with_test_keys_outlasts_a_recovery(start_node: StartNode) -> None:
    with FakeStripe(TEST_KEY) as stripe:
        node = start_node(options_for(stripe) | {"storage.encryption_secret": SECRET})
        owner = make_owner(node)
        connect_stripe(owner, stripe, [node], "test")
        end_trial(owner, node, "test").expect(202)
        wait_for_mode(owner, [node], "test")
        node.stop()
        status, printed = run_with_options(node, "cluster", "recover")
        assert status == 0, printed
        assert has_card_form(node.start(), stripe)
        owner.sign_in_again()
        owner.api.get(TRIAL).expect(200)  # proves the second factor of the new session
        assert obstacles(owner, node) == {"live": "no_keys", "none": "unconfirmed_restore"}

        Client(node.admin).post("/admin/restore/confirm").expect(200)
        wait_until(lambda: end_trial(owner, node, "none").status == 202, "the second end begins")
        wait_for_mode(owner, [node], "none")
        assert not has_card_form(node, stripe)


def test_trust_and_disputes_of_the_trial_end_with_it(start_node: StartNode) -> None:
    clock = ShiftedClock()
    node = start_node(SMALL | clock.TRUSTED, clock=clock)
    market = Market(node.http, node.admin)
    owner, seller, buyer = make_owner(node), market.seller(), market.person()
    confirm(buyer, "verify_email")
    buyer.complete(buyer.receive(seller.ship(buyer.buy(seller.sell()))))
    dispute = buyer.open_dispute(seller.ship(buyer.buy(seller.sell())))["id"]
    buyer.api.post_with_key(f"/v1/disputes/{dispute}/messages", {"text": "It is bent"}).expect(200)
    end_trial(owner, node, "none").expect(202)
    wait_for_mode(owner, [node], "none")
    buyer.api.get(f"/v1/disputes/{dispute}/messages").expect(404)
    wait_until(lambda: not market.operator().get("/admin/verify").expect(200)["violations"],
               "the items are in stock again")
    clock.advance(2 * 86_400)
    assert market.visitor().get(f"/v1/users/{buyer.id}").expect(200)["is_newcomer"]


def test_a_provider_in_the_options_is_not_replaced(start_node: StartNode) -> None:
    node = start_node(SMALL | {"payments.provider": "sandbox"})
    assert set(obstacles(make_owner(node), node).values()) == {"set_by_operator"}


def test_three_nodes_keep_every_acknowledged_write(start_node: StartNode,
                                                   stripe: FakeStripe) -> None:
    nodes = start_three(start_node, options_for(stripe) | {"cluster.partitions": 6})
    owner, seller = make_owner(nodes[0]), Market(nodes[0].http).seller()
    connect_stripe(owner, stripe, nodes, "live")
    written: list[str] = []

    def write_until_closed(node: Node) -> None:
        with contextlib.suppress(*UNREACHABLE), contextlib.closing(client_of(seller, node)) as api:
            while len(written) < 2000 and recorded_step(node) != "ended":
                if (response := api.post_with_key("/v1/listings", bicycle())).status != 201:
                    return
                written.append(response.json["id"])

    with ThreadPoolExecutor() as pool:
        writers = pool.map(write_until_closed, nodes)
        wait_until(lambda: len(written) > 10, "the writers run")
        end_trial(owner, nodes[1], "live").expect(202)  # the first node has no option join
        list(writers)
    wait_for_mode(owner, nodes, "live")
    wait_until_replicated(nodes)
    for listing in written:
        seller.get_listing({"id": listing})
    Market(nodes[2].http).person().buy(seller.sell())
    stripe.check_books()
    books.verify_if_traded(nodes)


def test_a_running_split_ends_before_the_trial(start_node: StartNode) -> None:
    nodes = start_three(start_node, {"cluster.partitions": 1})  # the founder keeps leading it
    owner, seller = make_owner(nodes[0]), Market(nodes[0].http).seller()
    listing = seller.sell()
    Client(nodes[0].admin).post("/admin/partitions/0/split", {}).expect(200, 202)
    wait_until(lambda: any("slot_copy_started" in one.log_text() for one in nodes),
               "the split has begun", 30, 0.005)
    end_trial(owner, nodes[0], "none").expect(202)
    wait_for_mode(owner, nodes, "none")
    assert seller.get_listing(listing)["title"] == listing["title"]


def test_the_trial_goes_on_if_a_node_is_missing_or_refuses(start_node: StartNode) -> None:
    first, second, third = start_three(start_node, SMALL)
    owner = make_owner(first)
    third.stop()
    wait_until(lambda: obstacles(owner, first).get("none") == "node_missing", "n3 is missed")
    assert "n3 is not connected" in end_trial(owner, first, "none").expect(409)["detail"]

    third.restart({"payments.provider": "sandbox"})
    wait_until(lambda: end_trial(owner, first, "none").status == 202, "the end begins")
    assert "n3 has the option payments.provider" in wait_for_failure(owner, first)
    wait_for_mode(owner, [first, second, third], "sandbox")


def test_a_promise_outlasts_crashes_until_the_coordinator_returns(start_node: StartNode) -> None:
    with KillAfterSync() as syncs:
        first, second, third = nodes = start_three(start_node, SMALL, syncs.environment)
        owner = make_owner(first)
        syncs.hang()  # the third node cannot store its promise
        wait_until(lambda: end_trial(owner, first, "none").status == 202, "the end begins", 60)
        wait_until(lambda: recorded_step(second) == "waiting", "the second node has promised")
        for node in second, first, third:
            node.kill()
        syncs.disarm()
        second.launch()
        third.launch()
        wait_until(lambda: "waits for n1" in second.log_text(), "the second node waits")
        assert not second.responds("/healthz")

        first.launch()
        for node in first, second:
            assert "n1 started again" in wait_for_failure(owner, node)
        wait_until(lambda: end_trial(owner, first, "none").status == 202, "the end begins again")
        wait_for_mode(owner, nodes, "none")


def test_a_crash_leaves_the_whole_trial_or_none_of_it(start_node: StartNode) -> None:
    with KillAfterSync() as syncs:
        node = start_node(SMALL, environment=syncs.environment)
        market = Market(node.http, node.admin)
        owner, seller, buyer = make_owner(node), market.seller(), market.person()
        listing = seller.sell()
        buyer.buy(listing)
        node.stop()
        trial = shutil.copytree(node.data, node.directory / "trial")

        def crash_at(count: int) -> str | None:
            shutil.rmtree(node.data)
            shutil.copytree(trial, node.data)
            node.start()
            syncs.arm(count)
            with contextlib.suppress(*UNREACHABLE):
                end_trial(owner, node, "none")
            wait_until(lambda: not node.is_running() or recorded_step(node) == "ended",
                       "the node crashes or ends the trial", 30)
            node.kill()
            syncs.disarm()
            step = recorded_step(node)
            node.start()
            outcome = read_trial(owner, node)["payment_mode"], len(buyer.orders())
            assert outcome == (("sandbox", 1) if step in (None, "failed") else ("none", 0)), count
            assert seller.get_listing(listing)["title"] == listing["title"]
            node.kill()
            return step

        # A binary search finds a crash within each step. Background work shifts the counts.
        order = [None, "failed", "moving_out", "moving_in", "ended"]
        missing, count, stride = order[1:4], 128, 16
        for _ in range(30):
            step = crash_at(count)
            missing = [one for one in missing if one != step]
            if not missing:
                break
            count += stride if order.index(step) < order.index(missing[0]) else -stride
            stride = max(stride // 2, 4)
        assert not missing
