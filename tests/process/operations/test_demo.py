"""The demo shows what an owner can make of a market."""

import datetime
import subprocess
import sys

import pytest
from harness.client import Client
from harness.document import admin_addresses
from harness.journal import check_journal
from harness.market import change_market, setup_link
from harness.node import ROOT, Node, binary, clean_environment, free_port
from harness.story import euros
from harness.waiting import TIMEOUT_FACTOR, wait_until


def run_demo(node):
    """Fills the node and returns what the demo prints."""
    command = [sys.executable, ROOT / "deploy/demo.py", f"http://{node.http}",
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
    banner = visitor.get(f"/v1/market/pictures/{settings['front_page'][0]['picture']}")
    assert banner.field("Content-Type") == "image/png"
    assert visitor.get("/v1/market/pages/about").expect(200)["title"]["en"] == "About us"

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


def test_the_demo_has_90_days_of_trade_whose_journal_hledger_reads(tmp_path):
    http, admin = (f"127.0.0.1:{free_port()}" for _ in range(2))
    command = [sys.executable, ROOT / "deploy/demo.py", binary(), "--data-dir", tmp_path / "data",
               "--http", http, "--admin", admin, "--links.port=0",
               "--auth.argon2_memory_bytes=8192", "--auth.argon2_passes=1"]
    admin_addresses.add(admin)
    admin_addresses.discard(http)
    log = tmp_path / "log"
    with open(log, "wb") as file:
        demo = subprocess.Popen(command, env=clean_environment(), stdout=file, stderr=file)
    try:
        wait_until(lambda: demo.poll() is not None or "The shop is full" in log.read_text(),
                   "the demo has filled the shop", 180, show=log.read_text)
        assert demo.poll() is None, log.read_text()
        login = {"email": "admin@demo.example", "password": "a bicycle for two"}
        ada = Client(http, Client(http).post("/v1/auth/login", login).expect(200)["access_token"])
        balances = check_journal(ada, admin)
        assert balances["EUR", "revenues:commission"] < 0
        assert balances["EUR", "expenses:provider_fees"] > 0
        days = {one["placed_at"][:10] for one in ada.get_all("/v1/admin/lists/orders")}
        assert len(days) > 75
        assert min(days) <= str(datetime.date.today() - datetime.timedelta(days=87))
    finally:
        demo.terminate()
        demo.wait(60)
