"""Records data of format 2 for tests/process/releases/test_migration.py.

    build/python/bin/python tests/releases/record_format2.py PROGRAM

PROGRAM is the resalehub of commit 56dc9fb. Writes two archives to tests/releases/format2/, each
with a small market and the answers of PROGRAM about it:

    node.tar.xz      one node, killed while purchases and sign-ups are at every stage
    cluster.tar.xz   three nodes, all killed; n3 has missed the last changes
"""

import argparse
import contextlib
import datetime
import hashlib
import http.client
import json
import os
import pathlib
import random
import re
import shutil
import sys
import tarfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "process"))

from harness import format2
from harness.client import Client, RetryingClient, fresh_key
from harness.cluster import Cluster
from harness.node import TEST_OPTIONS, Node
from harness.story import PASSWORD
from harness.waiting import wait_until
from record import base32

HOUR_MS = 3_600_000
NEWER_OPTIONS = ("otp.client_per_h", "limits.imports_per_h", "limits.tickets_per_h")
OPTIONS = {name: value for name, value in TEST_OPTIONS.items() if name not in NEWER_OPTIONS} | {
    "checkout.hold_ms": HOUR_MS, "auth.access_ms": HOUR_MS, "node.name": "shop-1"}
CARD, SILENT_CARD, DECLINED_CARD = (
    "pm_card_visa", "pm_sandbox_timeout", "pm_card_visa_chargeDeclined")
STOCK = 1000

# These describe the process, the cluster or the API, and not the market.
NOT_OF_THE_MARKET = re.compile(r"/(healthz|readyz|metrics|problems.*|admin/.*|v1/(openapi.json|ws))"
                               r"|/\.well-known/jwks.json|/sandbox/payments")
QUERIES = {
    "/v1/listings": ["", "?limit=2", "?sort=price", "?sort=-price", "?condition=good",
                     "?category=bikes.city", "?category=books", "?category=Home%26Garden",
                     "?price[gte]=1000&price[lte]=5000", "?seller_id={seller}"],
    "/v1/me/listings": ["", *(f"?status={one}" for one in
                              ("draft", "published", "paused", "sold_out", "closed"))],
    "/v1/orders": ["", "?role=seller", "?role=buyer&limit=1"],
    "/v1/rooms/{id}/messages": ["", "?after_seq=1&limit=2", "?before_seq=3"]}
PREFIXES = {"listings": "lst", "carts": "crt", "checkouts": "chk", "orders": "ord", "rooms": "room"}

PHASE_AFTER = {
    "started": "open", "reserving_started": "reserving", "reserved": "reserved",
    "payment_started": "awaiting_payment", "payment_refused": "reserved",
    "voiding_started": "voiding", "releasing_started": "releasing", "cancelled": "cancelled",
    "payment_captured": "completing", "completed": "completed"}
WANTED_STAGES = {"open", "reserving", "reserved", "awaiting_payment", "awaiting_payment, captured",
                 "voiding", "releasing", "completing", "completing, cart emptied", "completed",
                 "registering", "registering, claimed"}
ATTEMPTS_MAX = 200


class OldPerson:
    """Uses only the API of 56dc9fb, and notes every id that it sees."""

    def __init__(self, address, name, ids):
        self.ids = ids
        self.email = f"{name.split()[0].lower()}@example.org"
        self.api = RetryingClient(address)
        self.enter(self.post("/v1/auth/signup", {"email": self.email, "password": PASSWORD,
                                                 "display_name": name}))

    def enter(self, session):
        self.session, self.id = session, session["user"]["id"]
        self.api.token = session["access_token"]

    def post(self, path, body=None, statuses=(200, 201)):
        response = self.api.post_with_key(path, body or {})
        self.ids.update(re.findall(r"\b[a-z]+_[0-9A-Z]{29}", response.body.decode()))
        return response.expect(*statuses)

    def list(self, title, amount, *actions, currency="CHF", **fields):
        listing = self.post("/v1/listings", {
            "title": title, "description": "", "category": "bikes.city", "condition": "good",
            "price": {"amount": amount, "currency": currency}, "quantity": 1} | fields)["id"]
        for action in actions:
            self.api.post(f"/v1/listings/{listing}/{action}").expect(200)
        return listing

    def fill_cart(self, *lines):
        cart = self.post("/v1/carts")["id"]
        for listing, quantity in lines:
            self.post(f"/v1/carts/{cart}/items", {"listing_id": listing, "quantity": quantity})
        return cart

    def check_out(self, listing, quantity=1):
        return self.post("/v1/checkouts", {"listing_id": listing, "quantity": quantity})["id"]

    def pay(self, checkout, method=CARD, status=200):
        self.post(f"/v1/checkouts/{checkout}/complete", {"payment_method": method}, [status])

    def say(self, room, text):
        self.api.post(f"/v1/rooms/{room}/messages",
                      {"client_msg_id": fresh_key(), "text": text}).expect(201)


class QuietMarket:
    """Has every status and every event that format 2 keeps when nothing is in progress."""

    def __init__(self, address):
        self.address, self.ids = address, set()
        self.people = {name.split()[0].lower(): OldPerson(address, name, self.ids) for name in
                       ("Sam Müller", "Tea 🚲", "Ada <b>", "Bea", "Idle seller")}
        self.sam, self.tea, self.ada, self.bea, idle = self.people.values()
        for seller in (self.sam, self.tea, idle):
            seller.post("/v1/me/seller")
        self.list_goods()
        self.trade()
        self.chat()
        self.change_sessions()

    def list_goods(self):
        sam, tea = self.sam, self.tea
        self.bicycle = sam.list("Blue bicycle", 4500, "publish", quantity=9,
                                description="Rides well.\n\n\"Like new\" – größe 28″ 🚲")
        self.lamp = sam.list("Lamp", 1200, "publish", category="Home&Garden", condition="fair")
        self.novel = tea.list("Novel", 700, "publish", category="books", quantity=5)
        self.atlas = tea.list("Atlas", 2500, "publish", category="books", quantity=3)
        self.bell = tea.list("Bell", 1, "publish", "pause", "resume", quantity=4, condition="new")
        sam.list("Draft", 100, description="long " * 3999 + "end")
        sam.list("Paused", 200, "publish", "pause", condition="poor")
        sam.list("Closed", 300, "publish", "close", category="a.b.c.d.e.f")
        tea.list("Vase", 10**12, "publish", currency="JPY", quantity=10**6, category="books")
        tea.list("Leva", 900, "publish", currency="BGN", category="books", condition="like_new")
        emptied = sam.list("Emptied", 400, "publish")
        for delta in (-1, 2, -2):
            sam.post(f"/v1/listings/{emptied}/stock-adjustments", {"delta": delta})
        sam.api.delete(f"/v1/listings/{sam.list('Removed draft', 500)}").expect(200, 204)

    def trade(self):
        ada, bea = self.ada, self.bea
        cart = ada.fill_cart((self.bell, 1), (self.bicycle, 1), (self.novel, 1), (self.lamp, 1))
        ada.api.delete(f"/v1/carts/{cart}/items/1").expect(200)
        ada.api.patch(f"/v1/carts/{cart}/items/3", {"quantity": 2}).expect(200)
        ada.pay(ada.post("/v1/checkouts", {"cart_id": cart})["id"])
        ada.fill_cart()

        checkout = bea.check_out(self.atlas)
        bea.pay(checkout, DECLINED_CARD, 402)
        bea.pay(checkout)
        cart = bea.fill_cart((self.bicycle, 1))
        checkout = bea.post("/v1/checkouts", {"cart_id": cart})["id"]
        bea.fill_cart((self.atlas, 1), (self.bicycle, 2), (self.novel, 1), (self.bell, 1))
        bea.pay(checkout)  # the rest stays in the cart
        bea.api.delete(f"/v1/carts/{cart}/items/4").expect(200)
        self.open_checkout = bea.check_out(self.bicycle)
        cancelled = bea.check_out(self.novel)
        bea.post(f"/v1/checkouts/{cancelled}/reserve")
        bea.api.delete(f"/v1/checkouts/{cancelled}").expect(200)
        self.tea.api.patch(f"/v1/listings/{self.novel}", {
            "title": "Signed novel", "price": {"amount": 900, "currency": "CHF"}}).expect(200)

    def chat(self):
        self.room = self.ada.post("/v1/rooms", {"listing_id": self.bicycle})["id"]
        for number, person in enumerate([self.ada, self.sam, self.sam, self.ada, self.ada]):
            person.say(self.room, f"Message {number}: <i>grüezi</i>\nsecond line")
        self.sam.api.put(f"/v1/rooms/{self.room}/read", {"seq": 4}).expect(200)
        self.bea.post("/v1/rooms", {"listing_id": self.bicycle})
        self.bea.say(self.bea.post("/v1/rooms", {"listing_id": self.atlas})["id"], "Is it new?")
        self.tea.api.delete(f"/v1/listings/{self.atlas}").expect(200, 204)

    def change_sessions(self):
        visitor = Client(self.address)
        self.ended_token = self.ada.session["refresh_token"]
        self.ada.api.post("/v1/auth/logout", {"refresh_token": self.ended_token}).expect(200, 204)
        self.ada.enter(visitor.post("/v1/auth/login", {"email": self.ada.email,
                                                       "password": PASSWORD}).expect(200))
        self.ada.enter(self.ada.post("/v1/auth/refresh",
                                     {"refresh_token": self.ada.session["refresh_token"]}))
        self.bea.post("/v1/auth/signup", {"email": self.bea.email, "password": "somebody else's",
                                          "display_name": "Twin"}, [409])

    def let_a_reservation_expire(self):
        """Needs a node with a short checkout.hold_ms."""
        path = f"/v1/checkouts/{self.bea.check_out(self.bell)}"
        self.bea.post(f"{path}/reserve")
        wait_until(lambda: self.bea.api.get(path).json["status"] == "expired", "it expires")

    def paths(self):
        document = Client(self.address).get("/v1/openapi.json").expect(200)
        for pattern, methods in document["paths"].items():
            if "get" not in methods or NOT_OF_THE_MARKET.fullmatch(pattern):
                continue
            prefix = PREFIXES[pattern.split("/")[2]] if "{id}" in pattern else None
            ids = sorted(one for one in self.ids if one.split("_")[0] == prefix) if prefix else [""]
            yield from ((pattern + query).format(id=one, seller=self.sam.id)
                        for one in ids for query in QUERIES.get(pattern, [""]))

    def recording(self):
        """Lists follow their entities a moment later, so this reads until nothing changes."""
        clients = {"visitor": RetryingClient(self.address)} | {
            name: one.api for name, one in self.people.items()}
        paths, readings = list(self.paths()), [None]

        def is_stable():
            readings.append({name: {path: format2.read_answer(client, path) for path in paths}
                             for name, client in clients.items()})
            return readings[-1] == readings[-2]

        wait_until(is_stable, "the answers stay the same", 120, pause=1)
        return {"options": OPTIONS, "answers": readings[-1], "ended_token": self.ended_token,
                "people": {name: {"email": one.email, "refresh_token": one.session["refresh_token"]}
                           for name, one in self.people.items()},
                "ids": {name: getattr(self, name) for name in
                        ("bicycle", "novel", "room", "open_checkout")}}


def derived_id(prefix, word, value):
    """See `derive_slot` and `derive_ulid` in base/id.hpp."""
    parts = [word.encode(), value.encode(), b"", b""]
    digest = hashlib.blake2b(b"".join(len(one).to_bytes(8) + one for one in parts),
                             digest_size=16).digest()
    slot = int.from_bytes(digest[:2]) >> 1
    return f"{prefix}_{base32(slot, 3)}{base32(int.from_bytes(digest), 26)}"


class Rush:
    """Many buyers with the same cart of two sellers, and people who sign up, all at once."""

    def __init__(self, node):
        self.node = node
        sellers = [OldPerson(node.http, f"Flash{number}", set()) for number in range(2)]
        self.sellers, self.listings = [one.email for one in sellers], []
        for seller in sellers:
            seller.post("/v1/me/seller")
            self.listings.append(seller.list("Ticket", 1000, "publish", quantity=STOCK,
                                             category=format2.BUSY_CATEGORY))
        plans = ["wait", "reserve", *["cancel"] * 5, *["void"] * 5, *["pay"] * 28]
        self.buyers = [self.prepare(number, plan) for number, plan in enumerate(plans)]

    def prepare(self, number, plan):
        buyer = OldPerson(self.node.http, f"Buyer{number}", set())
        buyer.plan, buyer.cart = plan, buyer.fill_cart(*((one, 2) for one in self.listings))
        buyer.checkout = buyer.post("/v1/checkouts", {"cart_id": buyer.cart})["id"]
        if plan in ("reserve", "cancel"):
            buyer.post(f"/v1/checkouts/{buyer.checkout}/reserve")
        if plan == "void":
            path = f"/v1/checkouts/{buyer.checkout}"
            with contextlib.suppress(TimeoutError):  # this payment never gets an answer
                Client(self.node.http, buyer.api.token, seconds=0.5).post_with_key(
                    f"{path}/complete", {"payment_method": SILENT_CARD})
            wait_until(lambda: buyer.api.get(path).json["status"] == "awaiting_payment", "it waits")
        return buyer

    def run_until_killed(self):
        jobs = [one for one in self.buyers if one.plan in ("pay", "cancel", "void")]
        self.newcomers = [f"newcomer{number}@example.org" for number in range(20)]
        jobs = random.sample(jobs + self.newcomers, len(jobs) + len(self.newcomers))
        answers = threading.Semaphore(0)

        def run(job):
            with contextlib.suppress(OSError, http.client.HTTPException):
                if isinstance(job, str):
                    Client(self.node.http).post("/v1/auth/signup", {
                        "email": job, "password": PASSWORD, "display_name": "New"}, key=job)
                elif job.plan == "pay":
                    job.api.post_with_key(f"/v1/checkouts/{job.checkout}/complete",
                                          {"payment_method": CARD})
                else:
                    job.api.delete(f"/v1/checkouts/{job.checkout}")
            answers.release()

        with ThreadPoolExecutor(28) as threads:
            threads.map(run, jobs)
            for _ in range(random.randrange(10, 25)):
                answers.acquire(timeout=10)
            self.node.kill()
        self.killed_at = datetime.datetime.now(datetime.UTC)

    def stored_events(self, entity):
        """Asks the restarted node for the events that an entity had at the kill."""
        response = Client(self.node.admin).get(f"/admin/entities/{entity}?history=1")
        events = [] if response.status == 404 else response.expect(200)["events"]
        return [one for one in events
                if datetime.datetime.fromisoformat(one["at"]) <= self.killed_at]

    def describe_purchase(self, buyer):
        stage = [PHASE_AFTER[one["type"]] for one in self.stored_events(buyer.checkout)
                 if one["type"] in PHASE_AFTER][-1]
        charge = self.stored_events(derived_id("pay", "charge", f"{buyer.checkout}/1"))
        is_captured = any(one["fields"].get("outcome") == "captured" for one in charge)
        if stage == "awaiting_payment" and is_captured:
            stage += ", captured"
        if stage == "completing" and self.stored_events(buyer.cart)[-1]["type"] == "completed":
            stage += ", cart emptied"
        orders = buyer.api.get(f"/v1/checkouts/{buyer.checkout}").expect(200)["order_ids"]
        return {"email": buyer.email, "cart": buyer.cart, "checkout": buyer.checkout,
                "stage": stage, "is_captured": is_captured,
                "orders": orders if stage.startswith("complet") else None}

    def describe_sign_up(self, email):
        user = derived_id("usr", "signup", email)
        stage = ["absent", "registering", "active"][min(len(self.stored_events(user)), 2)]
        if stage == "registering" and self.stored_events(derived_id("eml", "email", email)):
            stage += ", claimed"
        return {"email": email, "id": user, "stage": stage}

    def recording(self):
        return {"stock": STOCK, "listings": self.listings, "sellers": self.sellers,
                "purchases": [self.describe_purchase(one) for one in self.buyers],
                "sign_ups": [self.describe_sign_up(one) for one in self.newcomers]}


def write_archive(name, folders, recording):
    def without_local_details(entry):
        is_rocksdb_log = pathlib.PurePath(entry.name).name.startswith("LOG")  # names local paths
        entry.uid, entry.gid, entry.uname, entry.gname = 0, 0, "", ""
        return None if is_rocksdb_log else entry

    described = next(iter(folders.values())).parent / "recording.json"
    described.write_text(json.dumps(recording | {"stopped_at": int(time.time())}, indent=1))
    with tarfile.open(format2.archive_of(name), "w:xz") as archive:
        for inner, path in (folders | {described.name: described}).items():
            archive.add(path, inner, filter=without_local_details)
    print(f"{name}: {format2.archive_of(name).stat().st_size} bytes, "
          f"{sum(map(len, recording['answers'].values()))} answers")


def replace_folder(target, source):
    shutil.rmtree(target, ignore_errors=True)
    shutil.copytree(source, target)


def record_node():
    node = Node(OPTIONS | dict.fromkeys(NEWER_OPTIONS)).start()
    market = QuietMarket(node.http)
    node.stop()
    node.restart({"checkout.hold_ms": 1000})
    market.let_a_reservation_expire()
    node.stop()
    node.restart({"checkout.hold_ms": HOUR_MS})
    rush = Rush(node)
    recording = market.recording()
    node.stop()
    before, killed = node.directory / "before", node.directory / "killed"
    replace_folder(before, node.data)
    for _ in range(ATTEMPTS_MAX):
        replace_folder(node.data, before)
        node.restart()
        rush.run_until_killed()
        replace_folder(killed, node.data)
        node.restart()
        caught = rush.recording()
        node.kill()
        lacking = WANTED_STAGES - {one["stage"] for one in caught["purchases"] + caught["sign_ups"]}
        if not lacking:
            return write_archive("node", {"data": killed}, recording | {"rush": caught})
        print(f"The kill has missed {sorted(lacking)}.", flush=True)
    sys.exit("No kill has caught all stages.")


def record_cluster():
    cluster = Cluster()
    cluster.test_options = OPTIONS
    cluster.write_options({})
    cluster.start()
    market = QuietMarket(cluster[0].http)
    market.recording()  # gives n3 the time to store all of it
    cluster[2].kill()
    wait_until(lambda: not cluster.partitions_led_by(cluster[2]), "others lead", 30)
    late = market.sam.list("Late listing", 800, "publish", quantity=2)
    market.ada.pay(market.ada.check_out(late))
    market.sam.say(market.room, "A late message")
    recording = market.recording()
    for member in cluster[:2]:
        member.kill()
    write_archive("cluster", {one.name: one.data for one in cluster.members},
                  recording | {"late_listing": late})


def main():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=pathlib.Path, help="the resalehub of 56dc9fb")
    os.environ["RESALEHUB_BINARY"] = str(parser.parse_args().program.resolve())
    record_cluster()
    record_node()


if __name__ == "__main__":
    main()
