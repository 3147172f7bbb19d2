"""The numbers of threads follow the cores, and several of each kind give the same results as one.
`./test --sanitize thread test_threads` looks for races under this load."""

import json
import os
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

from harness.client import Client
from harness.cluster import Cluster
from harness.node import binary, clean_environment, run_program
from harness.story import RetryingMarket

FOUR_OF_EACH = {"cluster.workers": 4, "http.threads": 4, "search.threads": 4}
ROUNDS = 16
CONNECTIONS = 8  # a node hands them to its loops in turn, so these reach all four


def chosen_threads(log):
    [line] = [json.loads(one) for one in log.splitlines() if '"threads_chosen"' in one]
    return [line[name] for name in ("cores", "workers", "http_threads", "search_threads")]


# -- how many threads ----------------------------------------------------------------------------


def test_doctor_counts_only_the_cores_of_its_affinity(tmp_path):
    core = str(min(os.sched_getaffinity(0)))
    printed = subprocess.run(
        ["taskset", "--cpu-list", core, binary(), "doctor", "--data-dir", tmp_path],
        capture_output=True,
        text=True,
        env=clean_environment(),
        check=True,
    ).stdout
    assert (
        "ok       cores: 1 (processor affinity); cluster.workers 1, http.threads 1, "
        "search.threads 1" in printed
    )


def test_doctor_warns_of_more_threads_than_cores(tmp_path):
    flags = ("--node.cores=8", "--http.threads=9")
    _, printed, _ = run_program("doctor", "--data-dir", tmp_path, *flags)
    assert "warning  cores: 8 (flag --node.cores); cluster.workers 4, http.threads 9" in printed


def test_a_node_starts_the_threads_that_it_logs(start_node):
    node = start_node({"node.cores": 12, "storage.reader_threads": 1})
    assert chosen_threads(node.log_text()) == [12, 6, 4, 3]
    names = []
    for task in os.scandir(f"/proc/{node.pid}/task"):
        with open(f"{task.path}/comm") as name:
            names.append(name.read().strip())
    kinds = ("caf.multiplexer", "http loop", "state reader", "links", "applier")
    assert [names.count(kind) for kind in kinds] == [6, 4, 3 + 1, 3, 3]


def test_a_rate_limit_holds_for_all_loops_together(start_node):
    node = start_node(FOUR_OF_EACH | {"limits.requests_per_s": 5})
    clients = [Client(node.http) for _ in range(CONNECTIONS)]
    began = time.monotonic()
    statuses = [one.get("/v1/search").status for _ in range(3) for one in clients]
    assert set(statuses) <= {200, 429}
    # The harness may have spent one permit on the API document.
    assert 4 <= statuses.count(200) <= 5 + 5 * (time.monotonic() - began)


# -- a mixed load --------------------------------------------------------------------------------


def buy_until_sold_out(market, listing):
    """Returns the number of items that this buyer got."""
    buyer, bought = market.person("Bea"), 0
    while True:
        wanted = {"listing_id": listing["id"], "quantity": 1}
        created = buyer.api.post_with_key("/v1/checkouts", wanted)
        outcome = buyer.try_to_pay(created.json) if created.status == 201 else created
        if outcome.status != 200:
            outcome.expect(409)
            return bought
        bought += 1


def chat(markets):
    seller, buyer = markets[0].seller(), markets[-1].person("Cem")
    room = buyer.open_room(seller.sell())
    listeners = [person.live() for person in (seller, buyer) for _ in range(4)]
    for live in listeners:
        live.subscribe(room)
    sent = [buyer.send_message(room, f"message {number}") for number in range(ROUNDS)]
    for live in listeners:
        with live:
            assert [live.receive_chat() for _ in sent] == sent


def rename_and_search(markets, thing):
    seller = markets[0].seller()
    listing = seller.sell(title=thing)
    visitor = markets[-1].client_class(markets[-1].http)
    for number in range(ROUNDS):
        title = f"{thing} model{number}"
        edited = seller.api.patch(f"/v1/listings/{listing['id']}", {"title": title})
        edited.expect(200)
        token = {"Min-Commit-Token": edited.field("Commit-Token")}
        for words in (thing, thing[:-1] + "q"):
            hits = visitor.get(f"/v1/search?q={words}", headers=token).expect(200)["hits"]
            assert [hit["id"] for hit in hits] == [listing["id"]]
            assert f"model{number}" in hits[0]["title"]


def read_pages(market, listing):
    visitors = [market.visitor() for _ in range(CONNECTIONS)]
    for visitor in visitors:
        for path, expected in ((f"/listings/{listing['id']}", listing["title"]), ("/", "</html>")):
            page = visitor.exchange("GET", path, None, {"Accept": "text/html"})
            assert page.status == 200 and expected.encode() in page.body, page


def sign_out(market):
    person = market.person("Sol")
    clients = [market.client_class(market.http) for _ in range(CONNECTIONS)]
    for _ in range(ROUNDS // 2):
        session, own = person.log_in()
        for client in clients:
            client.token = session["access_token"]
            client.get("/v1/me").expect(200)
        own.post("/v1/auth/logout", {"refresh_token": session["refresh_token"]}).expect(204)
        for client in clients:
            client.get("/v1/me").expect_problem(401, "session_revoked")


def run_mixed_load(addresses):
    markets = [RetryingMarket(one.http, one.admin) for one in addresses]
    seller = markets[0].seller()
    stock = seller.sell(quantity=3 * ROUNDS)
    shown = seller.sell(title="Brass telescope")
    with ThreadPoolExecutor(12) as pool:
        buyers = [
            pool.submit(buy_until_sold_out, markets[number % len(markets)], stock)
            for number in range(4)
        ]
        others = [
            pool.submit(chat, markets),
            pool.submit(read_pages, markets[-1], shown),
            pool.submit(sign_out, markets[0]),
            *(
                pool.submit(rename_and_search, markets, thing)
                for thing in ("harmonica", "typewriter", "surfboard", "chandelier")
            ),
        ]
    for one in others:
        one.result()
    assert sum(one.result() for one in buyers) == 3 * ROUNDS
    assert seller.get_listing(stock)["available"] == 0


def test_a_node_with_four_threads_of_each_kind_serves_a_mixed_load(start_node):
    with start_node(FOUR_OF_EACH) as node:
        run_mixed_load([node])


def test_a_cluster_shares_the_cores_and_serves_a_mixed_load():
    with Cluster(options={"node.cores": 48, "http.threads": 4, "search.threads": 4}) as cluster:
        for member in cluster.members:
            assert chosen_threads(cluster.log_of(member)) == [16, 8, 4, 4]
        cluster.wait_until_fully_replicated()
        run_mixed_load(cluster.members)
