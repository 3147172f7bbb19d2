"""The export and the deletion of an account in the shop."""

import zipfile

from playwright.sync_api import expect

from harness.erasure import PROMPT_DELETION, wait_until_erased
from harness.node import Node
from harness.shims import ShiftedClock
from harness.story import Market


def request_deletion(page):
    page.get_by_label("I understand").check()
    page.get_by_role("button", name="Delete my account").click()


def test_a_buyer_exports_their_data_and_reconsiders_a_deletion(market, browse):
    buyer = market.person("Bea")
    [order] = buyer.buy(market.seller().sell())["order_ids"]
    page = browse(buyer)
    page.goto("/account")
    page.get_by_role("link", name="Your data").click()
    with page.expect_download() as download:
        page.get_by_role("button", name="Download my data").click()
    with zipfile.ZipFile(download.value.path()) as archive:
        assert buyer.email in archive.read(f"user/{buyer.id}.json").decode()
        assert f"order/{order}.json" in archive.namelist()

    request_deletion(page)
    expect(page.get_by_text("is still open")).to_be_visible()
    buyer.api.post(f"/v1/orders/{order}/cancel").expect(200)
    request_deletion(page)
    expect(page.get_by_text("Your account will be deleted on")).to_be_visible()
    page.get_by_role("button", name="Keep my account").click()
    expect(page.get_by_text("Your account stays.")).to_be_visible()


def test_a_deleted_person_is_signed_out_and_anonymous_to_others(browse):
    with Node(PROMPT_DELETION | {"cluster.partitions": 4}, clock=ShiftedClock()) as node:
        market = Market(node.http, node.admin)
        buyer, seller = market.person("Bea"), market.seller()
        room = buyer.open_room(seller.sell())
        buyer.send_message(room, "Is it red?")
        page = browse(buyer)
        page.goto("/account/privacy")
        request_deletion(page)
        wait_until_erased(market, buyer.id)
        page.goto("/account")
        expect(page.get_by_role("heading", name="Sign in")).to_be_visible()

        page = browse(seller)
        page.goto(f"/messages/{room['id']}")
        expect(page.get_by_role("heading", name="Anonymous")).to_be_visible()
        expect(page.get_by_text("Is it red?")).to_have_count(0)
