"""The shop asks for the verification of an address, and says when it gets no mail."""

from harness.codes import Mailbox
from harness.waiting import wait_until
from playwright.sync_api import expect

IPHONE_TAB = "delete window.PushManager; navigator.standalone = false"


def test_a_person_verifies_the_address_on_the_account_page(browse, market):
    person = market.person()
    mailbox = Mailbox(market, person.email)
    page = browse(person)
    page.goto("/account")
    request = page.get_by_text(f"Please verify {person.email}")
    expect(request).to_be_visible()
    page.get_by_role("button", name="Verify this address").click()
    page.get_by_label("Six-digit code").fill(mailbox.code())
    page.get_by_role("button", name="Confirm").click()
    expect(request).to_be_hidden()
    assert person.me()["verification"]["email_verified"]


def test_the_settings_say_why_mail_and_push_do_not_arrive(browse, market):
    person = market.person()
    bounce = {"email": person.email, "status": "bounced"}
    wait_until(lambda: market.operator().put("/admin/mail-status", bounce).expect(200)["user_id"],
               "the bounce is recorded")
    page = browse(person, has_touch=True)
    page.add_init_script(IPHONE_TAB)
    page.goto("/notifications/settings")
    expect(page.get_by_text("Add to Home Screen")).to_be_visible()
    warning = page.get_by_text(f"Emails to {person.email} have come back")
    expect(warning).to_be_visible()
    page.get_by_role("button", name="Send emails again").click()
    expect(warning).to_be_hidden()
    assert person.api.get("/v1/me/mail-status").json["status"] == "open"
