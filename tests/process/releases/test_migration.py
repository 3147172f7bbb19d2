"""`resalehub migrate` on data that the program of 56dc9fb has written: see
tests/releases/record_format2.py."""

import contextlib
import copy
import fcntl
import hashlib
import json
import os
import re
import shutil
import subprocess
import time
from urllib.parse import quote

import pytest

from harness import books, format2, releases
from harness.client import Client, fresh_key
from harness.node import Node, binary, clean_environment, free_port, run_program
from harness.safeguards import lift
from harness.shims import ShiftedClock
from harness.story import CARD, PASSWORD, Market, Person, bicycle
from harness.waiting import wait_until

MAIN_CURRENCY = "CHF"  # that of most listings


RENAMED = {"checkout.hold_ms": "checkout.reservation_ms",  # as docs/operate/format2.md asks
           "limits.rooms_per_h": "limits.tickets_per_h"}


class OldMarket:
    """An unpacked fixture. The programs that use it get the time of an hour after its recording."""

    def __init__(self, name, folder, clock):
        self.folder, self.clock = folder, clock
        self.recording = format2.extract(name, folder / "old")
        self.config = folder / "old.toml"
        self.config.write_text("".join(f"{RENAMED.get(option, option)} = {json.dumps(value)}\n"
                                       for option, value in self.recording["options"].items()))
        clock.advance(self.recording["stopped_at"] + 3600 - int(time.time()))

    def path(self, name):
        return self.folder / "old" / name

    def migrate_words(self, target, *names):
        return ["migrate", *(f"--from={self.path(one)}" for one in names), f"--data-dir={target}"]

    def migrate(self, target, *names):
        return run_program(*self.migrate_words(target, *names), seconds=60,
                           environment=self.clock.environment)

    @contextlib.contextmanager
    def migrated_node(self, *names):
        """Migrates without the old configuration file, and serves with it."""
        node = Node(None, self.clock.environment | {"RESALEHUB_CONFIG": str(self.config)})
        status, node.report, errors = self.migrate(node.data, *names)
        assert status == 0, node.report + errors
        node.first_files = sorted(one.name for one in node.data.iterdir())
        with node:
            books.verify(node.admin)
            yield node


def fingerprint(folder):
    return {path: (path.stat().st_mode, path.stat().st_mtime_ns,
                   path.is_file() and hashlib.sha256(path.read_bytes()).digest())
            for path in [folder, *folder.rglob("*")]}


@pytest.fixture(scope="module")
def old(tmp_path_factory):
    """The killed node. It has also lost the unsynced half of its state, as after a power cut."""
    with ShiftedClock() as clock:
        market = OldMarket("node", tmp_path_factory.mktemp("node"), clock)
        newest = max((market.path("data") / "state").glob("*.log"))
        assert newest.stat().st_size > 50_000
        os.truncate(newest, newest.stat().st_size // 2)
        subprocess.run(["chmod", "-R", "a-w", market.path("data")], check=True)
        market.untouched = fingerprint(market.path("data"))
        yield market
        subprocess.run(["chmod", "-R", "u+w", market.path("data")], check=True)


@pytest.fixture(scope="module")
def migrated(old):
    """The answers are compared first, because other tests change the market."""
    with old.migrated_node("data") as node:
        node.people = refresh_sessions(node, old.recording)
        node.changes = changed_answers(node, old.recording, node.people)
        yield node


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with ShiftedClock() as clock:
        yield OldMarket("cluster", tmp_path_factory.mktemp("cluster"), clock)


class OldPerson(Person):
    def __init__(self, node, session):
        self.market, self.api = Market(node.http, node.admin), Client(node.http)
        self.use_session(session)


def try_to_sign_in(node, email):
    return Client(node.http).post("/v1/auth/login", {"email": email, "password": PASSWORD})


def sign_in(node, email):
    return OldPerson(node, try_to_sign_in(node, email).expect(200))


def refresh_sessions(node, recording):
    return {name: OldPerson(node, Client(node.http).post_with_key(
                "/v1/auth/refresh", {"refresh_token": one["refresh_token"]}).expect(200))
            for name, one in recording["people"].items()}


# -- the answers -----------------------------------------------------------------------------------


def expected_answer(path, recorded):
    """Makes the only changes that an answer may have. The page on upgrades lists them."""
    expected = copy.deepcopy(recorded)
    body = expected.get("body")
    if body is None:
        return expected
    if path == "/v1/me":  # the test has refreshed the session
        body["version"] += 1
        expected["etag"] = f'"v{body["version"]}"'
    if re.search(r"sort=-?price|price\[", path):  # 900 leva were sorted as if they were francs
        body["data"] = [one for one in body["data"] if one["price"]["currency"] == MAIN_CURRENCY]
    if path.startswith("/v1/carts/"):
        if not body["lines"]:  # the sum of nothing was always in euros
            body["totals"]["items"]["currency"] = MAIN_CURRENCY
        for problem in body["problems"]:
            del problem["detail"]  # a sentence for people
            if problem["code"] == "gone":  # the sum included items that nobody can buy
                [line] = [one for one in body["lines"] if one["id"] == problem["line_id"]]
                body["totals"]["items"]["amount"] -= line["line_total"]["amount"]
    return expected


def differences(recorded, now, place):
    """Objects may have more members than before, and an entity may allow more actions."""
    if isinstance(recorded, dict) and isinstance(now, dict):
        for name, value in recorded.items():
            yield from differences(value, now.get(name, "(missing)"), f"{place}.{name}")
    elif place.endswith(".allowed_actions") and set(recorded) <= set(now):
        return
    elif isinstance(recorded, list) and isinstance(now, list) and len(recorded) == len(now):
        for number, (one, other) in enumerate(zip(recorded, now, strict=True)):
            yield from differences(one, other, f"{place}[{number}]")
    elif type(recorded) is not type(now) or recorded != now:
        yield f"{place} changed from {json.dumps(recorded):.200} to {json.dumps(now):.200}"


def changed_answers(node, recording, people):
    lift(node, "mixed_pages")  # the recorded lists are in the order of time
    releases.wait_for_search(node)
    clients = {"visitor": Client(node.http)} | {name: one.api for name, one in people.items()}
    return [change for caller, answers in recording["answers"].items()
            for path, recorded in answers.items()
            for change in differences(expected_answer(path, recorded),
                                      format2.read_answer(clients[caller], path),
                                      f"GET {path} as {caller}: ")]


def test_every_recorded_answer_has_the_same_values(migrated):
    assert migrated.changes == [], "\n".join(migrated.changes)


def test_old_passwords_work_and_an_ended_session_stays_ended(old, migrated):
    for name, person in old.recording["people"].items():
        assert sign_in(migrated, person["email"]).id == migrated.people[name].id
    visitor = Client(migrated.http)
    visitor.post("/v1/auth/login", {"email": "ada@example.org", "password": "wrong"}).expect(401)
    visitor.post_with_key("/v1/auth/refresh",
                          {"refresh_token": old.recording["ended_token"]}).expect(401)


def test_the_old_folder_is_untouched_and_the_new_one_has_no_leftovers(old, migrated):
    assert fingerprint(old.path("data")) == old.untouched
    assert migrated.first_files == ["identity", "keys", "lock", "log", "peers", "state"]


def test_nobody_is_notified(migrated):
    operator = Client(migrated.admin)
    for email in ("flash0@example.org", "buyer20@example.org"):
        assert operator.get_all(f"/sandbox/outbox/mail?to={quote(email)}") == []
        assert sign_in(migrated, email).api.get_all("/v1/notifications") == []


# -- work in progress ------------------------------------------------------------------------------


def test_a_checkout_in_progress_ends_as_its_stored_payment_says(old, migrated):
    rush = old.recording["rush"]
    unpaid = {"open": "open", "reserving": "expired", "reserved": "expired",
              "awaiting_payment": "expired", "voiding": "cancelled", "releasing": "cancelled",
              "cancelled": "cancelled"}
    assert {one["stage"] for one in rush["purchases"]} == {
        *unpaid, "awaiting_payment, captured", "completing", "completing, cart emptied",
        "completed"}
    placed = []
    for purchase in rush["purchases"]:
        buyer = sign_in(migrated, purchase["email"])
        checkout = buyer.get_checkout({"id": purchase["checkout"]})
        cart = buyer.get_cart({"id": purchase["cart"]})
        orders = [one["id"] for one in buyer.orders()]
        found = (checkout["status"], len(orders), cart["status"], len(cart["lines"]),
                 buyer.cart()["id"] == cart["id"])
        assert found == (("completed", 2, "completed", 0, False) if purchase["is_captured"]
                         else (unpaid[purchase["stage"]], 0, "open", 2, True)), purchase
        assert sorted(checkout["order_ids"]) == sorted(orders)
        assert purchase["orders"] in (None, checkout["order_ids"])
        placed += orders

    sellers = [sign_in(migrated, one) for one in rush["sellers"]]
    sold = [one["id"] for seller in sellers for one in seller.orders("seller")]
    assert sorted(sold) == sorted(placed)
    for listing in rush["listings"]:  # each purchase has two orders, and two pieces of each listing
        assert sellers[0].get_listing({"id": listing})["available"] == rush["stock"] - len(placed)
    running = [one["is_captured"] for one in rush["purchases"]
               if one["stage"] not in ("open", "cancelled", "completed")]
    assert f"{sum(running)} paid, {len(running) - sum(running)} released" in migrated.report


def test_a_sign_up_in_progress_holds_if_it_has_claimed_its_address(old, migrated):
    lift(migrated, "forms_per_hour")
    sign_ups = old.recording["rush"]["sign_ups"]
    assert {"registering", "registering, claimed"} <= {one["stage"] for one in sign_ups}
    for one in sign_ups:
        if one["stage"] in ("active", "registering, claimed"):
            assert sign_in(migrated, one["email"]).id == one["id"]
        else:
            try_to_sign_in(migrated, one["email"]).expect(401)
            Client(migrated.http).post("/v1/auth/signup", {
                "email": one["email"], "password": PASSWORD, "display_name": "New"},
                key=one["email"]).expect(201)


# -- life goes on ----------------------------------------------------------------------------------


def test_the_settings_fit_the_listings(migrated):
    def ids_in(categories):
        return [found for one in categories for found in [one["id"], *ids_in(one["children"])]]

    visitor = Client(migrated.http)
    categories = visitor.get("/v1/categories").expect(200)
    assert categories["currency"] == MAIN_CURRENCY
    assert ids_in(categories["data"]) == ["a", "a.b", "a.b.c", "a.b.c.d", "a.b.c.d.e-f", "bikes",
                                          "bikes.city", "books", "flash-sale", "home-garden"]
    assert "from the settings: Home&Garden a.b.c.d.e.f\n" in migrated.report
    found = visitor.get("/v1/search?q=blue&category=bikes").expect(200)["hits"]
    assert [one["title"] for one in found] == ["Blue bicycle"]


def test_people_go_on_listing_buying_and_chatting(old, migrated):
    ids, people = old.recording["ids"], migrated.people
    sam, ada, bea = people["sam"], people["ada"], people["bea"]
    listing = {"id": ids["bicycle"]}
    before = sam.get_listing(listing)
    sam.api.patch(f"/v1/listings/{listing['id']}", {"title": "Navy bicycle"},
                  if_match=f'"v{before["version"]}"').expect(200)
    cart = ada.add_to_cart(ada.cart(), listing)
    ada.add_to_cart(cart, sam.sell(**bicycle(category="books", price=before["price"])))
    assert ada.pay(ada.check_out_cart(cart))["status"] == "completed"
    assert bea.pay({"id": ids["open_checkout"]}, CARD)["status"] == "completed"
    wait_until(lambda: sam.get_listing(listing)["available"] == before["available"] - 2, "sold")

    room = ada.open_room(listing)
    assert room["id"] == ids["room"]
    sent = ada.api.post(f"/v1/rooms/{room['id']}/messages",
                        {"client_msg_id": fresh_key(), "text": "Still here?"}).expect(201)
    assert sent["seq"] > 5 and sent["id"] in [one["id"] for one in sam.messages(room)]


# -- clusters --------------------------------------------------------------------------------------


@pytest.mark.parametrize("names", [("n3", "n1", "n2"), ("n2",)], ids="+".join)
def test_a_cluster_is_migrated_from_the_newest_replicas(cluster, names):
    with cluster.migrated_node(*names) as node:
        people = refresh_sessions(node, cluster.recording)
        assert changed_answers(node, cluster.recording, people) == []
        assert sign_in(node, "tea@example.org").id == people["tea"].id
        assert ("Changes that only other nodes had are missing" in node.report) == (len(names) == 1)


def test_a_node_that_was_behind_gives_an_earlier_market_and_grows_to_a_cluster(cluster):
    with cluster.migrated_node("n3") as node:
        visitor = Client(node.http)
        visitor.get(f"/v1/listings/{cluster.recording['ids']['bicycle']}").expect(200)
        visitor.get(f"/v1/listings/{cluster.recording['late_listing']}").expect(404)
        node.stop()
        port = free_port()
        node.restart({"links.port": port})
        with Node({"node.name": "shop-2", "join": f"127.0.0.1:{port}"},
                  cluster.clock.environment) as joined:
            sign_in(joined, "ada@example.org")


# -- refusals and interruptions --------------------------------------------------------------------


def assert_refused(outcome, text):
    status, output, errors = outcome
    assert status != 0 and text in output + errors, outcome


def test_unfit_folders_are_refused_and_nothing_is_created(old, cluster, tmp_path):
    new = tmp_path / "new"
    assert_refused(old.migrate(new, "data", cluster.path("n1")), "belongs to another cluster")
    assert_refused(old.migrate(new, tmp_path), "is not the data directory of a node")
    assert_refused(old.migrate(old.path("data") / "new", "data"), "Name a new folder outside")
    with open(old.path("data") / "lock") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # as a running node does
        assert_refused(old.migrate(new, "data"), "is in use. Stop its node first")

    changed = shutil.copytree(cluster.path("n1"), tmp_path / "changed")
    identity = json.loads((changed / "identity").read_text())
    (changed / "identity").write_text(json.dumps(identity | {"partitions": 10}))
    assert_refused(old.migrate(new, changed), "no complete replica of the partitions 8, 9.")
    (changed / "identity").write_text(json.dumps(identity | {"format": 5}))
    assert_refused(old.migrate(new, changed), "has format 5, and `migrate` reads only format 2")
    (changed / "identity").write_text(json.dumps(identity))
    shutil.rmtree(changed / "state")
    assert_refused(old.migrate(new, changed), "is missing or incomplete")
    assert not new.exists()

    (new / "log").mkdir(parents=True)
    before = fingerprint(new)
    assert_refused(old.migrate(new, "data"), "is not empty")
    assert fingerprint(new) == before


def test_a_killed_migration_leaves_no_market_and_can_be_repeated(cluster, tmp_path):
    new = tmp_path / "new"
    with subprocess.Popen([binary(), *cluster.migrate_words(new, "n1")], stdout=subprocess.DEVNULL,
                          env=clean_environment(cluster.clock.environment)) as process:
        wait_until((new / "migration-work" / "node" / "starts").exists, "it imports", pause=0.001)
        process.kill()
    assert_refused(run_program("serve", "--data-dir", new), "is not a data directory")
    assert cluster.migrate(new, "n1")[0] == 0
    assert not (new / "migration-work").exists()
    assert_refused(cluster.migrate(new, "n1"), "is not empty")


def test_other_commands_name_the_migration_and_change_nothing(old, cluster, tmp_path):
    data = old.path("data")
    for command in ("serve", "doctor"):
        assert_refused(run_program(command, "--data-dir", data),
                       f"resalehub migrate --from {data} --data-dir NEW")
    assert fingerprint(data) == old.untouched

    nodes = [{"node": name, "http": "127.0.0.1:1", "admin": "127.0.0.1:1", "links": "127.0.0.1:1",
              "dir": str(cluster.path(name))} for name in ("n1", "n2", "n3")]
    (tmp_path / "cluster.json").write_text(json.dumps({"http_base": 8081, "nodes": nodes}))
    before = fingerprint(tmp_path) | fingerprint(cluster.folder)
    assert_refused(run_program("up", "--dir", tmp_path),
                   " ".join(f"--from {one['dir']}" for one in nodes))
    assert fingerprint(tmp_path) | fingerprint(cluster.folder) == before
