"""A node that was cut off while the market closed shows nothing with its old settings."""

from concurrent.futures import ThreadPoolExecutor
from threading import Event

from harness.client import Client
from harness.market import change_market
from harness.operating import ctl, member_options
from harness.story import RetryingMarket
from harness.waiting import wait_until

OPTIONS = {"admin.faults": True, "cluster.replication": 1}


def test_a_returning_gateway_shows_no_listing_of_a_market_that_has_closed(start_node):
    data = start_node(member_options(1) | OPTIONS)
    gateway = start_node(member_options(2, data) | OPTIONS | {"node.role": "gateway"})
    seller = RetryingMarket(data.http).seller()
    probe = Client(gateway.http)
    wait_until(lambda: probe.get("/v1/listings").status == 200, "the gateway serves visitors")

    ctl(data, "fault", "cut-link", "n1", "n2", "--seconds", 120)
    operator = Client(gateway.admin)
    wait_until(lambda: operator.get("/readyz").status == 503, "the gateway is cut off", 30)
    listing = seller.sell(title="Zanzibar bicycle")
    change_market(data, membership={"on": True, "look": "approved"})
    has_ended = Event()

    def find_leaks(path):
        visitor, leaks = Client(gateway.http), []
        while not has_ended.is_set():
            if b"Zanzibar" in visitor.exchange("GET", path, None, {"Accept": "*/*"}).body:
                leaks.append(path)
        return leaks

    paths = [f"/v1/listings/{listing['id']}", f"/listings/{listing['id']}", "/v1/listings"] * 2
    with ThreadPoolExecutor(len(paths)) as pool:
        visits = pool.map(find_leaks, paths)
        try:
            ctl(data, "fault", "end")
            wait_until(lambda: probe.get(paths[0]).status == 401, "the gateway knows the rules", 30)
        finally:
            has_ended.set()
        assert [path for leaks in visits for path in leaks] == []
