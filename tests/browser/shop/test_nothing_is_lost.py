"""Drafts, signing in over a page, and taps beside errors, on a phone."""

import re

import pytest
from harness.market import owner
from harness.story import PASSWORD
from playwright.sync_api import expect
from shop.shop_steps import (
    PHONE,
    button,
    field,
    fill,
    heading,
    hold_request,
    link,
    photo,
    sign_in,
    stored_photos,
)

DRAFTS = "Object.keys(localStorage).filter((key) => key.startsWith('draft '))"
DRAFT_FILES = "caches.open('draft files').then(async (files) => (await files.keys()).length)"


@pytest.fixture(scope="module")
def listing(market):
    return market.seller("Sam").sell(title="Green tandem", quantity=5)


def begin_listing(page):
    page.goto("/sell/new")
    fill(page, {"Title": "Red tandem", "Description": "For two people who agree."})
    page.get_by_role("button", name="Category").tap()
    page.get_by_role("option", name="City bikes").tap()
    page.get_by_role("textbox", name="Price").fill("450")


def end_other_sessions(person):
    for session in person.api.get("/v1/auth/sessions").expect(200)["data"]:
        if not session["current"]:
            person.api.delete(f"/v1/auth/sessions/{session['id']}").expect(200, 204)


def test_a_listing_outlasts_back_reload_and_days_until_the_sign_out(browse, market):
    page = browse(market.person(), **PHONE)
    begin_listing(page)
    page.get_by_role("radio", name="Fair").tap()
    page.get_by_label("Add pictures").set_input_files([photo(1)])
    expect(stored_photos(page)).to_have_count(1)
    link(page, "Messages").tap()
    expect(heading(page, "Messages").first).to_be_visible()
    page.go_back()
    expect(page.get_by_text("We kept what you had entered.")).to_be_visible()

    held = hold_request(page, "**/v1/uploads")
    page.get_by_label("Add pictures").set_input_files([photo(2)])
    held()
    page.wait_for_function(f"() => {DRAFT_FILES}.then((count) => count === 2)")
    page.reload()
    expect(stored_photos(page)).to_have_count(2)
    expect(field(page, "Description")).to_have_value("For two people who agree.")
    expect(page.get_by_role("button", name="Category")).to_contain_text("City bikes")
    expect(page.get_by_role("radio", name="Fair")).to_be_checked()

    # The server keeps an unused picture for two days.
    page.clock.set_system_time(page.evaluate("Date.now()") / 1000 + 3 * 86_400)
    with page.expect_response("**/v1/uploads/*/complete"):
        page.reload()
    expect(stored_photos(page)).to_have_count(2)

    link(page, "Account").tap()
    page.get_by_role("main").locator("header").get_by_role("button", name="Sign out").tap()
    expect(link(page, "Sign in")).to_be_visible()
    assert page.evaluate(DRAFTS) == []
    assert page.evaluate(DRAFT_FILES) == 0


def test_after_an_ended_session_one_signs_in_over_the_form_and_it_is_sent(browse, market):
    ada = market.person("Ada")
    page = browse(ada, **PHONE)
    page.route_web_socket(re.compile("/v1/ws"), lambda _: None)  # it would notice the end first
    begin_listing(page)
    end_other_sessions(ada)
    button(page, "Put it up for sale").tap()
    dialog = page.get_by_role("dialog", name="Sign in")
    expect(field(dialog, "Email")).to_have_value(ada.email)
    expect(field(dialog, "Password")).to_be_focused()
    sign_in(dialog, ada)
    expect(page.get_by_text("It is for sale now")).to_be_visible()
    [made] = ada.api.get_all("/v1/me/listings")
    assert made["description"] == "For two people who agree."
    assert page.evaluate(DRAFTS) == []


def test_another_account_gets_neither_the_draft_nor_the_waiting_request(browse, market):
    ada, bea = market.person("Ada"), market.person("Bea")
    page = browse(ada, **PHONE)
    page.route_web_socket(re.compile("/v1/ws"), lambda _: None)
    page.goto("/support")
    fill(page, {"Subject": "My parcel", "How can we help?": "It is private."})
    end_other_sessions(ada)
    button(page, "Send").tap()
    with page.expect_event("load"):
        sign_in(page.get_by_role("dialog"), bea)
    expect(page.get_by_text("No requests.")).to_be_visible()
    expect(field(page, "Subject")).to_have_value("")
    assert bea.api.get_all("/v1/support-tickets") == []

    end_other_sessions(bea)
    page.goto("/sign-in?next=/support")
    sign_in(page, ada)
    expect(field(page, "How can we help?")).to_have_value("It is private.")


def test_a_visitors_heart_is_set_after_signing_up(browse, listing):
    page = browse(**PHONE)
    page.goto("/?q=green+tandem")
    heart, dialog = button(page, "Wishlist: Green tandem"), page.get_by_role("dialog")
    heart.tap()
    button(dialog, "Close").tap()
    assert page.evaluate("sessionStorage.length") == 0
    heart.tap()
    button(dialog, "Create an account").tap()
    fill(dialog, {"Name": "Nora", "Email": "nora@example.org", "Password": PASSWORD})
    button(dialog, "Show the password").tap()
    expect(field(dialog, "Password")).to_have_attribute("type", "text")
    button(dialog, "Create account").tap()
    expect(heart).to_have_attribute("aria-pressed", "true")


def test_a_visitors_question_is_sent_after_signing_in(browse, market, listing):
    page = browse(**PHONE)
    page.goto(f"/listings/{listing['id']}")
    field(page, "Your question").fill("Has it a bell?")
    page.reload()
    button(page, "Ask publicly").tap()
    sign_in(page.get_by_role("dialog"), market.person())
    expect(page.get_by_role("listitem").filter(has_text="Has it a bell?")).to_have_count(1)
    expect(field(page, "Your question")).to_have_value("")


def test_the_legal_editor_keeps_its_text_and_a_visitor_finds_the_imprint(browse, node):
    page = browse(owner(node))
    page.goto("/staff/legal?page=imprint")
    field(page, "English").fill("Write to help@example.org")
    page.get_by_role("main").get_by_role("link", name="Privacy").click()
    expect(field(page, "English")).to_have_value("")
    page.go_back()
    expect(field(page, "English")).to_have_value("Write to help@example.org")
    with page.expect_response("**/v1/admin/legal"):
        page.get_by_role("button", name="Publish").click()

    page.context.clear_cookies()
    page.goto("/support")
    expect(link(page, "Reset your password")).to_be_visible()
    page.get_by_role("main").get_by_role("link", name="Imprint").click()
    expect(page.get_by_text("Write to help@example.org")).to_be_visible()


@pytest.mark.parametrize("press", ["tap", "click"])
def test_an_error_that_appears_does_not_take_the_tap_below_it(browse, press):
    page = browse(**PHONE)
    page.goto("/sign-in")
    field(page, "Email").press_sequentially("no address")
    reveal = button(page, "Show the password")
    getattr(reveal, press)(position={"x": 20, "y": 5})
    expect(field(page, "Email")).to_have_attribute("aria-invalid", "true")
    expect(reveal).to_have_attribute("aria-pressed", "true")
