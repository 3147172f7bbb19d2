"""The fields of categories in listings, imports and exports."""

import csv
import io
import json

import pytest

from harness.advertising import send_file, wait_for_job
from harness.market import change_market
from harness.story import bicycle, euros

VALUES = {"brand": "trek", "colour": ["red", "ecru"], "height": 54.5, "lights": True, "note": "=1"}


def named(id_, name=None, **more):
    return {"id": id_, "names": {"en": id_.title(), "fr": name or id_}} | more


def fields():
    return {one["id"]: one for one in [
        named("brand", kind="choice", options=[named("trek"), named("giant", "Géant")]),
        named("colour", kind="choices", options=[
            named("red", "Rouge"), named("ecru", "Écru"), named("pied", "Noir, blanc")]),
        named("height", kind="number", unit="cm", min=-100, max=100),
        named("lights", kind="yes_no"),
        named("note", kind="text")]}


def use_fields(node, by_id, **more):
    change_market(node, categories=[named("bikes", fields=list(by_id.values()))], **more)


@pytest.fixture(autouse=True)
def market_with_fields(node):
    use_fields(node, fields(), fees=[], countries=["FR"], currencies=["EUR"])


def run_import(seller, file, *more):
    """Returns the details of the errors by line."""
    job = wait_for_job(seller, send_file(seller, file, *more).expect(201))
    return {one["line"]: one["detail"] for one in seller.api.get_all(job["errors_url"])}


def listings(seller):
    return seller.api.get_all("/v1/me/listings")


def test_a_listing_has_the_fields_of_its_category(seller, buyer):
    [bikes] = buyer.api.get("/v1/categories").expect(200)["data"]
    assert [one["id"] for one in bikes["fields"]] == list(VALUES)
    listing = seller.sell(fields=VALUES)
    assert buyer.get_listing(listing)["fields"] == VALUES
    assert seller.edit(listing, fields={"height": 56})["fields"] == {"height": 56}
    assert seller.edit(listing, fields={})["fields"] == {}


def test_a_category_has_an_english_name_even_if_the_owner_wrote_none(node, buyer):
    change_market(node, categories=[{"id": "bikes", "names": {"fr": "Vélos"}}])
    [bikes] = buyer.api.get("/v1/categories").expect(200)["data"]
    assert bikes["names"] == {"en": "Vélos", "fr": "Vélos"}


def test_a_refusal_names_every_wrong_field(seller):
    body = bicycle(fields={"brand": "acme", "height": 1e30}, price={"amount": 1, "currency": "USD"},
                   location={"place": "Bonn", "country": "DE"})
    refusal = seller.api.post_with_key("/v1/listings", body).expect(422)
    assert [one["pointer"] for one in refusal["errors"]] == [
        "/fields/brand", "/fields/height", "/price/currency", "/location/country"]


def test_a_listing_can_be_bought_after_its_category_was_deleted(node, seller, buyer):
    listing = seller.sell(fields=VALUES)
    change_market(node, categories=[named("boats")])
    assert seller.edit(listing, price=euros(4000), fields=VALUES)["fields"] == VALUES
    assert buyer.buy(listing)["order_ids"]


def test_a_text_in_a_field_is_moderated(market, seller, buyer):
    rule = {"name": "Ivory", "type": "words", "applies_to": ["listing"], "action": "hold",
            "values": ["ivory"]}
    market.staff("administrator").api.post_with_key("/v1/admin/rules", rule).expect(201)
    assert seller.sell(fields={"note": "Ivory bell"})["status"] == "pending_review"
    listing = seller.sell(fields=VALUES)
    assert seller.edit(listing, fields={"note": "Ivory bell"})["case_id"]
    assert run_import(seller, f"id;field.note\n{listing['id']};Ivory horn") == {}
    assert buyer.get_listing(listing)["fields"] == VALUES


def test_a_changed_fee_reaches_cached_views_live_views_and_wishlists(node, seller, buyer):
    listing = seller.sell(price=euros(1000))
    path = f"/v1/listings/{listing['id']}"
    tag = buyer.api.get(path).field("ETag")
    change_market(node, fees=[{"payer": "buyer", "percent_bp": 1000}])
    shown = buyer.api.get(path, headers={"If-None-Match": tag}).expect(200)
    assert (shown["price"], shown["buyer_price"]) == (euros(1000), euros(1100))
    buyer.api.put(f"/v1/me/wishlist/{listing['id']}", {}).expect(201)
    with buyer.live() as live:
        first = live.request("subscribe", {}, f"listing:{listing['id']}")
        assert first["data"]["snapshot"]["buyer_price"] == euros(1100)
        seller.edit(listing, price=euros(500))
        assert live.receive()["data"]["buyer_price"] == euros(550)
    [wish] = buyer.api.get_all("/v1/me/wishlist")
    assert (wish["added_buyer_price"], wish["listing"]["buyer_price"]) == (euros(1100), euros(550))


def test_an_import_reads_cells_as_people_type_them(seller):
    errors = run_import(seller, """\
title;category;condition;price;field.brand;Field.Colour;field.height;field.lights;field.other
A;bikes;good;5;GÉANT;rouge, écru;54,5 cm;Oui;x
B;bikes;good;5;trek;Noir, blanc;-0,125;nein
C;bikes;good;5;;red | Noir, blanc
D;bikes;good;5;Acme;;101
E;bikes;good;5;;;12,000;maybe
""")
    assert {one["title"]: one["fields"] for one in listings(seller)} == {
        "A": {"brand": "giant", "colour": ["red", "ecru"], "height": 54.5, "lights": True},
        "B": {"brand": "trek", "colour": ["pied"], "height": -0.125, "lights": False},
        "C": {"colour": ["red", "pied"]}}
    assert errors.keys() == {5, 6}
    assert "brand" in errors[5] and "at most 100" in errors[5]
    assert "ambiguous" in errors[6] and "yes or no" in errors[6]


def test_a_line_changes_only_the_fields_that_it_names(seller):
    listing = seller.sell(fields=VALUES)
    assert run_import(seller, f"id;field.brand;field.note\n{listing['id']};Géant;") == {}
    line = json.dumps({"id": listing["id"], "fields": {"lights": None, "height": 60}})
    assert run_import(seller, line, "", "application/x-ndjson") == {}
    assert seller.get_listing(listing)["fields"] == {
        "brand": "giant", "colour": ["red", "ecru"], "height": 60, "note": "=1"}


@pytest.mark.parametrize("path", ["csv", "csv?separator=semicolon", "ndjson"])
def test_an_export_can_be_imported_also_after_the_fields_have_changed(node, seller, path):
    seller.sell(fields=VALUES, location={"place": "Lyon", "country": "FR"})
    seller.draft(fields={"height": -1.234, "lights": False, "note": 'a; "b", c'})
    before = listings(seller)
    changed = fields()
    changed["brand"]["options"].pop(0)
    changed["colour"]["options"][0]["retired"] = True
    changed["note"]["kind"] = "number"
    del changed["lights"]
    for by_id in (fields(), changed):
        use_fields(node, by_id)
        export = seller.api.get(f"/v1/exports/{path}")
        assert run_import(seller, export.body, "", export.field("Content-Type")) == {}
        assert listings(seller) == before


def test_an_export_has_a_safe_column_for_each_field_with_a_value(seller):
    seller.draft()
    assert b"field." not in seller.api.get("/v1/exports/csv").body
    seller.draft(fields=VALUES)
    text = seller.api.get("/v1/exports/csv?separator=semicolon").body.decode("utf-8-sig")
    [_, row] = csv.DictReader(io.StringIO(text), delimiter=";")
    assert [row[f"field.{name}"] for name in VALUES] == ["trek", "red|ecru", "54,5", "yes", "'=1"]
