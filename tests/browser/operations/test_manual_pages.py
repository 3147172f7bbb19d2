"""The manual in a real browser. The fixture `browse` fails after a violation of the policy."""

import re
import subprocess

import pytest
from accessibility import assert_accessible
from harness.node import ROOT, binary
from navigation import wait_until_loaded
from operations.test_admin import TOKEN, ProtectedNode
from playwright.sync_api import expect
from shop.test_shop import button, link


def record_requests(page):
    addresses = []
    page.context.on("request", lambda request: addresses.append(request.url))
    return addresses


@pytest.fixture
def reader(browse):
    """A visitor's page that must load everything from one listener."""
    page = browse()
    addresses = record_requests(page)
    yield page
    assert len({address.split("/")[2] for address in addresses}) == 1


def open_guide(page):
    with page.context.expect_page() as opened:
        link(page, "Guide").click()
    expect(link(opened.value, "Resale Hub manual")).to_be_visible()
    return opened.value


def open_operation(page, name):
    page.get_by_label("Filter the operations").fill(name)
    page.get_by_text(name, exact=True).click()
    expect(page.locator(".responses-table .highlight-code").first).to_be_visible()


def test_search_recovers_from_a_failure_and_leads_to_a_page(reader):
    reader.goto("/manual/market/fees.html")
    search = reader.get_by_label("Search the manual")
    reader.route("**/search.json", lambda route: route.abort(), times=1)
    search.fill("q")
    expect(reader.get_by_role("status")).to_contain_text("could not be loaded")
    search.fill("qqqqqq")
    expect(reader.get_by_role("status")).to_have_text("No page has these words.")
    search.fill("restore a backup")
    expect(reader.get_by_role("status")).to_have_text("Best matches")
    search.press("ArrowDown")
    reader.keyboard.press("Enter")
    expect(reader).to_have_url(re.compile("/manual/operate/backup.html"))


def test_search_knows_the_words_of_a_founder(reader):
    reader.goto("/manual/")
    for word, guide in ("commission", "fees"), ("invite only", "membership"), ("RAM", "sizing"):
        reader.get_by_label("Search the manual").fill(word)
        best = reader.locator(".results a").first
        expect(best).to_have_attribute("href", re.compile(f"/{guide}.html"))


def test_page_is_accessible_and_fits_a_phone(reader):
    reader.goto("/manual/operate/backup.html")
    assert_accessible(reader, widths=(320,))
    reader.set_viewport_size({"width": 320, "height": 640})
    link(reader, "Contents").click()
    expect(link(reader, "Own a market")).to_be_in_viewport()


def test_viewer_shows_parameters_examples_and_schemas(reader):
    reader.goto("/manual/api/reference.html")
    open_operation(reader, "POST /v1/checkouts")
    expect(reader.get_by_text("needs a bearer token")).to_be_visible()
    expect(reader.locator("table.parameters")).to_contain_text("Idempotency-Key")
    reader.get_by_role("tab", name="Schema").first.click()
    expect(reader.get_by_role("tabpanel").first).to_contain_text("coupon_codes")
    link(reader, "All operations").click()
    open_operation(reader, "GET /v1/legal")
    expect(reader.get_by_text("needs a bearer token")).to_be_hidden()


def test_console_links_to_its_guide_and_the_viewer_takes_the_admin_token(reader):
    with ProtectedNode(environment={"RESALEHUB_ADMIN_TOKEN": TOKEN}) as node:
        reader.goto(f"http://{node.admin}/console")
        assert open_guide(reader).url.endswith("/manual/operate/console.html")
        reader.goto(f"http://{node.admin}/manual/api/reference.html")
        reader.get_by_label("Admin token").fill("wrong")
        button(reader, "Continue").click()
        expect(reader.get_by_text("The token is wrong.")).to_be_visible()
        reader.get_by_label("Admin token").fill(TOKEN)
        button(reader, "Continue").click()
        open_operation(reader, "GET /healthz")


def test_shop_loads_the_manual_only_when_a_guide_is_opened(browse, market):
    page = browse(market.staff("administrator"))
    addresses = record_requests(page)
    for path in "/", "/owner/fees":
        page.goto(path)
        wait_until_loaded(page)
    assert [address for address in addresses if "/manual" in address] == []
    assert open_guide(page).url.endswith("/manual/market/fees.html")
    page.goto("/staff/cases")
    expect(link(page, "Guide")).to_have_attribute("href", "/manual/market/moderation.html")
    page.goto("/setup")
    expect(link(page, "Guide")).to_have_attribute("href", "/manual/market/customise.html")


def test_static_site_works_in_any_folder_and_has_both_documents(reader, tmp_path):
    subprocess.run([ROOT / "deploy/manual.py", tmp_path / "site", "--program", binary()],
                   check=True)
    reader.route("**", lambda route: route.fulfill(
        path=tmp_path / route.request.url.split("/", 3)[3].partition("?")[0]))
    reader.goto("/site/api/reference.html")
    expect(reader.get_by_text("POST /v1/checkouts", exact=True)).to_be_attached()
    link(reader, "Admin listener").click()
    expect(reader.get_by_text("GET /admin/market", exact=True)).to_be_attached()
