"""The demo shows what an owner can make of a market."""

import contextlib
import datetime
import os
import subprocess
import sys

import pytest
from harness.client import Client, admin_addresses
from harness.journal import check_journal
from harness.market import change_market, setup_link
from harness.node import ROOT, Node, binary, clean_environment, free_port
from harness.shims import ShiftedClock
from harness.story import Market, euros
from harness.waiting import TIMEOUT_FACTOR, wait_until

# When the demo starts, with the offset of the machine's time zone. The market's is Europe/Berlin.
MOMENTS = {
    "monday": "2027-03-29T00:00:05+02:00",  # after the change to summer time
    "tuesday": "2027-03-30T06:00:00-12:00",
    "wednesday_end_of_month": "2027-03-31T12:00:00+14:00",
    "thursday": "2027-04-01T09:00:00+05:45",
    "friday": "2027-04-02T15:00:00-07:00",
    "saturday": "2027-04-03T18:00:00+09:00",
    "sunday": "2027-04-04T21:00:00+00:00",
    "before_midnight_in_utc": "2027-06-15T23:59:50+00:00",
    "before_midnight_in_the_market": "2027-10-31T23:59:50+01:00",  # a day of 25 hours
    "end_of_year_before_midnight": "2027-12-31T23:59:50+00:00",
    "new_year": "2028-01-01T12:00:00+00:00",
    "leap_day": "2028-02-29T12:00:00+00:00",
}
# test_delivery.py runs the package's demo at a second moment.
CHOSEN = list(MOMENTS) if os.environ.get("RESALEHUB_FULL_SIZE") else ["wednesday_end_of_month"]


def run_demo(node):
    """Fills the node and returns what the demo prints."""
    command = [sys.executable, ROOT / "demo", f"http://{node.http}",
               f"http://{node.admin}"]
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True,
                          timeout=180 * TIMEOUT_FACTOR).stdout


@pytest.fixture
def new_node():
    with Node() as node:
        yield node


def test_the_demo_has_an_owner_fields_a_front_page_and_a_buyers_fee(new_node):
    token = setup_link(new_node).partition("#")[2]
    assert "admin@demo.example  is the owner" in run_demo(new_node)
    visitor = Client(new_node.http)
    visitor.post("/v1/market/owner", {"token": token}).expect(410)

    settings = visitor.get("/v1/market").expect(200)
    assert settings["safeguards"]["on"] and not settings["safeguards"]["staff_second_factor"]
    picture = next(one["picture"] for one in settings["front_page"] if one["kind"] == "picture")
    banner = visitor.get(f"/v1/market/pictures/{picture}")
    assert banner.field("Content-Type") == "image/png"
    assert visitor.get("/v1/market/pages/about").expect(200)["title"]["en"] == "About us"

    listings = visitor.get_all("/v1/listings")
    assert len({one["images"][0] for one in listings}) == len(listings) > 150

    assert sorted(one["auction"]["bids"] for one in listings if one.get("auction")) == [0, 2, 3]

    def found():
        path = "/v1/search?category=bikes&field=frame-height:54..56"
        return visitor.get(path).expect(200)["hits"]

    wait_until(lambda: len(found()) == 3, "the filter finds three bicycles", show=found)
    dutch = next(one for one in found() if one["fields"]["brand"] == "gazelle")
    assert (dutch["price"], dutch["buyer_price"]) == (euros(14_000), euros(14_700))

    login = {"email": "admin@demo.example", "password": "a bicycle for two"}
    ada = Client(new_node.http, visitor.post("/v1/auth/login", login).expect(200)["access_token"])
    past = ada.post("/v1/admin/market/fee-preview", {"fees": settings["fees"]}).expect(200)
    assert past["data"][0]["earned"]["buyer_fees"] > 0


def test_the_demo_keeps_settings_that_were_saved_before(new_node):
    saved = change_market(new_node, name="Attic")
    run_demo(new_node)
    assert Client(new_node.http).get("/v1/market").expect(200) == saved


def test_the_demo_adds_no_staff_to_a_market_that_has_an_owner(new_node):
    owner = Market(new_node.http).person()
    operator = Client(new_node.admin)
    operator.put(f"/admin/users/{owner.id}/roles", {"roles": ["administrator"]}).expect(200)
    assert "The shop is full" in run_demo(new_node)
    assert [one["id"] for one in operator.get_all("/admin/users")] == [owner.id]


def test_the_demo_names_a_port_that_is_in_use(new_node, tmp_path):
    command = [sys.executable, ROOT / "demo", binary(), "--data-dir", tmp_path,
               "--http", new_node.http, "--admin", f"127.0.0.1:{free_port()}", "--links.port=0"]
    ended = subprocess.run(command, env=clean_environment(), capture_output=True, text=True,
                           timeout=60 * TIMEOUT_FACTOR)
    assert ended.returncode == 1 and "Address already in use" in ended.stderr.splitlines()[0]


@contextlib.contextmanager
def demo_at(moment, command, folder, variables=None):
    """Starts the demo in `folder` at one of MOMENTS, and yields its two addresses when the shop is
    full. Afterwards the demo must end without an error. Its output is in the file `log`."""
    http, admin = (f"127.0.0.1:{free_port()}" for _ in range(2))
    admin_addresses.add(admin)
    admin_addresses.discard(http)
    command = [*command, "--data-dir", "data", "--http", http, "--admin", admin, "--links.port=0",
               "--auth.argon2_memory_bytes=8192", "--auth.argon2_passes=1"]
    offset = MOMENTS[moment][-6:]
    zone = f"LOCAL{'-' if offset[0] == '+' else '+'}{offset[1:]}"  # TZ counts westwards
    log = folder / "log"
    with ShiftedClock(MOMENTS[moment]) as clock, open(log, "wb") as file:
        environment = clean_environment(clock.environment | {"TZ": zone} | (variables or {}))
        demo = subprocess.Popen(command, cwd=folder, env=environment, stdout=file, stderr=file)
        try:
            wait_until(lambda: demo.poll() is not None or "The shop is full" in log.read_text(),
                       "the demo has filled the shop", 300, 0.2, log.read_text)
            assert demo.poll() is None, log.read_text()
            yield http, admin
        finally:
            demo.terminate()
            status = demo.wait(60)
    assert status == 0, log.read_text()


def check_history(moment, http, admin):
    """Checks that 90 days of trade end at the moment, and that their books are right."""
    login = {"email": "admin@demo.example", "password": "a bicycle for two"}
    ada = Client(http, Client(http).post("/v1/auth/login", login).expect(200)["access_token"])
    balances = check_journal(ada, admin)
    assert balances["EUR", "revenues:commission"] < 0
    assert balances["EUR", "expenses:provider_fees"] > 0
    orders = ada.get_all("/v1/admin/lists/orders")
    start = datetime.datetime.fromisoformat(MOMENTS[moment])
    days_ago = {round((start - datetime.datetime.fromisoformat(one["placed_at"]))
                      / datetime.timedelta(days=1)) for one in orders}
    assert len(days_ago) > 75
    assert min(days_ago) == 0 and 87 <= max(days_ago) <= 90
    assert "disputed" in {one["status"] for one in orders}
    oldest = min(orders, key=lambda one: one["placed_at"])
    line = ada.get(f"/v1/admin/orders/{oldest['id']}").expect(200)["lines"][0]
    sold = ada.get(f"/v1/listings/{line['listing_id']}").expect(200)
    assert ada.get(f"/v1/media/{sold['images'][0]}").status == 200


@pytest.mark.parametrize("moment", CHOSEN)
def test_the_demo_has_90_days_of_trade_whose_journal_hledger_reads(moment, tmp_path):
    command = [sys.executable, ROOT / "demo", binary()]
    with demo_at(moment, command, tmp_path) as (http, admin):
        check_history(moment, http, admin)
