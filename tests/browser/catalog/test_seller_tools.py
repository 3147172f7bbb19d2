"""A seller imports listings and advertises one of them."""

import pathlib

from playwright.sync_api import expect


def test_import_advertise_and_export(browse, market):
    page = browse(market.seller())
    page.goto("/sell/import")
    rows = [f"Flöte {number};music;good;12,50" for number in range(5)]
    file = "\r\n".join(["title;category;condition;price", *rows, "Horn;music;good;cheap"])
    page.get_by_label("File: CSV").set_input_files(
        {"name": "stock.csv", "mimeType": "text/csv", "buffer": file.encode("cp1252")})
    page.get_by_label("up for sale at once").check()
    page.get_by_role("button", name="Import").click()
    expect(page.get_by_text("5 new, 0 updated, 1 failed")).to_be_visible()
    page.get_by_text("Show the errors").click()
    expect(page.get_by_text("Row 7")).to_be_visible()
    with page.expect_download() as download:
        page.get_by_role("button", name="CSV with semicolons").click()
    assert "Flöte 3" in pathlib.Path(download.value.path()).read_text(encoding="utf-8")

    page.goto("/sell/campaigns")
    page.get_by_label("Flöte 2").check()
    page.get_by_label("Highest price of a click").fill("0.20")
    page.get_by_label("Total budget").fill("3")
    page.get_by_role("button", name="Start campaign").click()
    expect(page.get_by_text("Running")).to_be_visible()

    visitor = browse()
    with visitor.expect_response("**/v1/ads/events"):
        visitor.goto("/")
    with visitor.expect_response("**/v1/ads/events"):
        visitor.get_by_role("link", name="Sponsored").click()
    expect(visitor.get_by_role("heading", level=1)).to_have_text("Flöte 2")

    page.reload()
    page.get_by_role("button", name="Cost €0.05").click()
    expect(page.get_by_role("list", name="Cost by day")).to_contain_text("€0.05")
    page.get_by_label("Total budget").fill("4")
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_text("€0.05 of €4.00 spent")).to_be_visible()
