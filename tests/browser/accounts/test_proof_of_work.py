"""A sign-up while the market asks for a proof of work, and the link in its mail."""

from urllib.parse import urlsplit

from accessibility import violations
from harness.safeguards import set_safeguards
from harness.story import PASSWORD
from harness.visitors import link_in, mail_of_type
from playwright.sync_api import expect
from shop.test_shop import field

EMAIL = "kim@example.org"


def test_a_person_signs_up_by_keyboard_and_verifies_on_another_device(node, market, browse):
    set_safeguards(node, forms_per_hour=0)
    page, urls = browse(locale="de-DE"), []
    page.on("request", lambda request: urls.append(request.url))
    page.route("**/v1/challenge", lambda route: route.fulfill(json={}), times=1)
    page.goto("/sign-up")
    expect(page.locator("[name=display_name]")).to_be_focused()
    for text in "Kim", EMAIL:
        page.keyboard.type(text)
        page.keyboard.press("Tab")
    page.keyboard.type(PASSWORD)
    assert not [url for url in urls if "altcha" in url or "work_dialog" in url]
    page.keyboard.press("Enter")

    dialog = page.get_by_role("dialog", name="Einen Moment")
    expect(dialog).to_contain_text("Die Prüfung ist fehlgeschlagen")
    assert violations(page) == ""
    page.keyboard.press("Shift+Tab")
    expect(dialog.get_by_role("checkbox")).to_be_focused()
    page.keyboard.press("Space")
    page.wait_for_url("/", timeout=90_000)  # the time for a solution is random
    assert {urlsplit(url).netloc for url in urls} == {node.http}

    phone = browse()
    phone.goto(link_in(mail_of_type(market, EMAIL, "contact.verify")))
    field(phone, "Email").fill(EMAIL)
    field(phone, "Password").fill(PASSWORD)
    phone.keyboard.press("Enter")
    expect(phone.get_by_text("Your address is verified")).to_be_visible()
