"""The owner's page of backups, and a restore with the commands of the recovery sheet."""

import contextlib
import shlex
import subprocess
from collections.abc import Callable

from accessibility import assert_accessible
from harness import s3
from harness.machines import Machine
from harness.market import owner
from harness.node import Node, binary, clean_environment
from harness.story import Market
from harness.waiting import wait_until
from market.owner_steps import open_tab
from playwright.sync_api import Page, expect
from shop.test_shop import button


OPTIONS = {"providers.allow_private_addresses": True, "cluster.partitions": 2,
           "backup.interval_ms": 86_400_000}


def run_on(machine: Machine, command: str) -> None:
    """Runs a command of the sheet as the current user, with the files and the port of `machine`."""
    command = command.removeprefix("sudo ").removeprefix("-u resalehub ")
    command = command.replace("resalehub ", shlex.quote(str(binary())) + " ")
    command = command.replace(" --confirm", f" --confirm --config {machine.config}")
    variables = clean_environment({"RESALEHUB_ADMIN_PORT": machine.admin.partition(":")[2],
                                   "RESALEHUB_CONFIG": str(machine.config)})
    subprocess.run(["sh", "-c", command], env=variables, check=True, timeout=120)


def test_the_recovery_sheet_restores_the_first_backup(browse: Callable[..., Page]) -> None:
    with contextlib.closing(s3.Bucket("recovery")) as bucket, Machine() as machine:
        with Node(OPTIONS) as node:
            listing = Market(node.http, node.admin).seller().sell()
            olivia = owner(node)
            page = browse(olivia, viewport={"width": 390, "height": 800})
            page.goto("/owner/backups")
            page.get_by_role("link", name="Connect a bucket").click()
            panel = page.locator("#backups")
            for name, value in (("url", bucket.options["s3.url"]), ("region", s3.REGION),
                                ("key_id", s3.KEY_ID), ("secret_key", s3.SECRET)):
                panel.locator(f"[name={name}]").fill(f" {value} ")
            button(panel, "Check the connection").click()

            sheet = page.locator(".recovery-sheet")
            expect(sheet).to_contain_text("shown only once")
            expect(page.get_by_role("group", name="Recovery sheet")).to_be_focused()
            expect(sheet.get_by_role("heading")).to_be_in_viewport()
            prepare, restore, _, confirm, key = sheet.locator("pre").all_text_contents()
            page.emulate_media(media="print")
            assert page.inner_text("body").split() == sheet.inner_text().split()
            page.emulate_media(media="screen")

            open_tab(page, "Checklist")
            expect(sheet).to_have_count(0)
            reminder = page.get_by_role("region", name="Print your recovery sheet")
            reminder.get_by_role("link").click()
            expect(sheet).to_contain_text(key)
            page.get_by_role("button", name="I have printed or saved it").click()
            expect(reminder).to_have_count(0)

            wait_until(lambda: "rehearsal_ended" in node.log_text(), "the first rehearsal", 45)
            page.goto("/owner/backups")
            expect(page.get_by_text("The last test passed")).to_be_visible()
            expect(page.get_by_text("Full copy")).to_be_visible()
            expect(sheet).not_to_contain_text(key)
            assert_accessible(page)
            bucket.is_down = True
            page.reload()
            expect(page.get_by_role("region", name="Stored backups")).to_contain_text(
                "ServiceUnavailable")
            bucket.is_down = False
            page.close()

        machine.set_up("market.localhost", prepare.split()[-1])
        run_on(machine, restore)
        machine.set_up("market.localhost")
        machine.start()
        run_on(machine, confirm)
        Market(machine.http).visitor().get(f"/v1/listings/{listing['id']}").expect(200)
