"""The owner's page of services, on a phone."""

import pathlib
from collections.abc import Callable

from accessibility import assert_accessible
from harness.mail_server import USER, MailServer
from harness.market import owner
from harness.node import Node
from harness.safeguards import lift
from playwright.sync_api import Page, expect
from shop.test_shop import button, field


def test_the_owner_corrects_a_password_and_cancels_a_change_that_waits(
    browse: Callable[..., Page], tmp_path: pathlib.Path
) -> None:
    mail = MailServer(tmp_path)
    options = {
        "providers.allow_private_addresses": True,
        "mail.authority": mail.options["mail.authority"],
    }
    with mail, Node(options) as node:
        olivia = owner(node)
        lift(node, "staff_second_factor")  # a connection needs the factor all the same
        page = browse(olivia, proves_factor=False, viewport={"width": 390, "height": 800})
        page.goto("/owner/services#mail")
        panel = page.locator("#mail")

        def check(sender: str, password: str) -> None:
            field(panel, "Mail server").fill("127.0.0.1")
            field(panel, "Port").fill(f" {mail.port} ")
            field(panel, "User name").fill(USER)
            field(panel, "Password").fill(password)
            field(panel, "Sender address").fill(sender)
            button(panel, "Check the connection").click()

        check("shop@first.test", "wrong")
        code = page.get_by_role("dialog", name="Second factor").get_by_role("textbox")
        code.fill(olivia.api.authenticator.recovery_codes[0])
        code.press("Enter")
        expect(panel.get_by_role("alert")).to_contain_text("nothing was saved")
        check("no address", "sesame")
        expect(panel).not_to_contain_text("nothing was saved")
        check("shop@first.test", " sesame ")
        expect(panel.get_by_role("status")).to_have_text("Connected")

        button(panel, "Change").click()
        expect(field(panel, "Password")).to_be_empty()
        check("shop@second.test", "sesame")
        expect(panel).to_contain_text("This change takes effect")
        assert_accessible(page)
        button(panel, "Cancel this change").click()
        expect(panel).not_to_contain_text("shop@second.test")

        stripe = page.locator("#stripe")
        field(stripe, "Countries of your sellers").fill("Germany")
        button(stripe, "Check the connection").click()
        expect(stripe).to_contain_text("Enter country codes")
