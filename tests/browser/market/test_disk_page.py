"""The owner's page of the disk, and the bucket for pictures, on a phone."""

import contextlib
import re
from collections.abc import Callable

from accessibility import assert_accessible
from harness import s3
from harness.market import owner
from harness.node import Node
from harness.pictures import encode, photograph, upload
from harness.story import Market
from harness.waiting import wait_until
from playwright.sync_api import Page, expect
from shop.test_shop import button, field


def test_the_owner_moves_the_pictures_off_the_disk(browse: Callable[..., Page]) -> None:
    options = {"providers.allow_private_addresses": True}
    with contextlib.closing(s3.Bucket("photos")) as bucket, Node(options) as node:
        upload(Market(node.http, node.admin).seller(), encode(photograph(grain=1), quality=95))
        olivia = owner(node)
        page = browse(olivia, proves_factor=False, viewport={"width": 390, "height": 800})
        page.goto("/owner/disk")
        code = page.get_by_role("dialog", name="Second factor").get_by_role("textbox")
        code.fill(olivia.api.authenticator.recovery_codes[0])
        code.press("Enter")
        pictures = page.get_by_role("definition").first
        expect(pictures).to_have_text(re.compile(r"0\.[1-9] MB"))
        expect(page.get_by_role("main")).to_contain_text("After a day of measuring")
        assert_accessible(page)

        page.get_by_role("link", name="Connect a bucket").click()
        panel = page.locator("#pictures")
        field(panel, "Address of the bucket").fill(bucket.options["s3.url"])
        field(panel, "Region").fill(s3.REGION)
        field(panel, "Access key ID").fill(s3.KEY_ID)
        field(panel, "Secret key").fill(s3.SECRET)
        button(panel, "Check the connection").click()
        expect(panel.get_by_role("status")).to_have_text("Connected")
        expect(button(panel, "Disconnect")).to_have_count(0)

        wait_until(lambda: "pictures_moved" in node.log_text(), "the picture has moved")
        panel.get_by_role("link", name="See how far").click()
        expect(page.get_by_role("main")).to_contain_text("All pictures have moved")
        expect(pictures).to_have_text("0 MB")
