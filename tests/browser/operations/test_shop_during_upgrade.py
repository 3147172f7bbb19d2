"""The shop behind each proxy of deploy/proxy/, while one of two nodes has the previous version."""

import contextlib
from collections.abc import Callable

import pytest
from conftest import open_context
from harness import books
from harness.cluster import Cluster
from harness.node import binary, free_port
from harness.tools import run_tool
from harness.waiting import wait_until
from operations.test_delivery import (
    Containers,
    caddy_command,
    containers,  # noqa: F401
    haproxy_command,
    nginx_command,
)
from playwright.sync_api import Browser, BrowserContext, Error, expect
from releases.test_upgrade import previous  # noqa: F401
from shop.shop_steps import button, heading, sign_in

OPTIONS = {"http.trusted_proxies": ["127.0.0.1"]}


def is_served(browser: BrowserContext) -> bool:
    with contextlib.suppress(Error):
        return browser.request.get("/").ok and browser.request.get("/v1/listings").ok
    return False


def buy_in_browser(chromium: Browser, cluster: Cluster, address: str) -> None:
    market = cluster[0].market()
    buyer, listing = market.person(), market.seller().sell()
    with open_context(chromium, cluster[0].http, base_url=f"https://{address}",
                      ignore_https_errors=True) as browser:
        wait_until(lambda: is_served(browser), "the proxy responds", 30)
        missing: list[str] = []
        browser.on("response", lambda one: missing.append(one.url)
                   if "/assets/" in one.url and one.status >= 400 else None)
        page = browser.new_page()
        page.goto(f"/sign-in?next=/listings/{listing['id']}")
        assert missing == []
        sign_in(page, buyer)
        button(page, "Buy now").click()
        button(page, "Pay €45.00").click()
        expect(heading(page, "It is yours")).to_be_visible()
        assert (missing, browser.errors) == ([], [])
    assert len(buyer.orders()) == 1


@pytest.mark.parametrize("proxy_command", [caddy_command, nginx_command, haproxy_command])
def test_a_buyer_completes_a_purchase_while_one_of_two_nodes_is_upgraded(
        previous: str, containers: Containers, chromium: Browser,  # noqa: F811
        proxy_command: Callable[..., list[str]]) -> None:
    run_tool("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=shop",
             "-keyout", "shop.pem", "-out", "shop.pem", cwd=containers.folder)
    with Cluster(2, OPTIONS, partitions=4, program=previous) as cluster:
        address = f"127.0.0.1:{free_port()}"
        # A proxy may keep the buyer on either node, so each of them is the new one once.
        for programs in (previous, binary()), (binary(), previous):
            for member, program in zip(cluster.members, programs, strict=True):
                if member.command[0] != program:
                    member.stop()
                    member.command[0] = program
                    member.start()
                wait_until(lambda: all(one.ready() for one in cluster.members),
                           "both nodes are ready", 60, show=cluster.logs)
            nodes = [one.http for one in cluster.members]
            proxy = containers.start(proxy_command(containers, address, nodes))
            buy_in_browser(chromium, cluster, address)
            proxy.kill()
            proxy.wait()
        books.verify(cluster[0].admin)
