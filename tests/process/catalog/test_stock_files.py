"""The seller's own number, and imports in which a line is the wanted state of its listing."""

import csv
import io
import json

import pytest

from harness.advertising import send_file, wait_for_job
from harness.imports import XLSX, by_title, listings, notes_of, preview, run_import, workbook
from harness.story import Market, euros
from harness.waiting import wait_until

HEAD = "sku,title,category,condition,price,quantity\n"
STOCK = HEAD + "007,Lamp,home,good,20,1\nB-2,Chair,home,good,30,1\nC-3,Blue vsae,home,good,40,1\n"
CHANGED = HEAD + "007,Lamp,home,good,20,0\nB-2,Chair,home,good,45,1\nC-3,Blue vase,home,good,40,1\n"
AFTER_CHANGE = {"Lamp": ("007", 2000, "sold_out"), "Chair": ("B-2", 4500, "published"),
                "Blue vase": ("C-3", 4000, "published")}
UPDATE = "?mode=update"
ADD = "?mode=add"


def stock_of(seller):
    return by_title(seller, "sku", "price", "status")


def named(seller, title):
    [found] = [one for one in listings(seller) if one["title"] == title]
    return found


def update(seller, file, more=""):
    job, errors = run_import(seller, file, UPDATE + more)
    assert errors == {}
    return job


def export_rows(seller):
    text = seller.api.get("/v1/exports/csv").body.decode("utf-8-sig")
    return list(csv.DictReader(io.StringIO(text, newline="")))


def table_of(rows):
    out = io.StringIO()
    writer = csv.DictWriter(out, list(rows[0]))
    writer.writeheader()
    writer.writerows(rows)
    return out.getvalue()


def test_an_import_without_a_mode_stores_the_sku(seller):
    run_import(seller, STOCK, "?status=published")
    assert {one["sku"] for one in listings(seller)} == {"007", "B-2", "C-3"}
    update(seller, CHANGED)
    assert stock_of(seller) == AFTER_CHANGE


def test_only_the_seller_sees_the_sku(market, seller, buyer):
    listing = seller.sell(sku="AB-17")
    assert listing["sku"] == "AB-17"
    buyer.buy(listing)
    [order] = wait_until(lambda: seller.orders("seller"), "the order is placed")
    path = f"/v1/orders/{order['id']}"
    seller.api.patch(f"/v1/listings/{listing['id']}", {"sku": "AB-18"}).expect(200)
    assert seller.api.get(path).json["lines"][0]["sku"] == "AB-17"
    assert export_rows(seller)[0]["sku"] == "AB-18"
    for seen in path, f"/v1/listings/{listing['id']}", "/v1/orders":
        assert b"AB-1" not in buyer.api.get(seen).body
    assert seller.api.patch(f"/v1/listings/{listing['id']}", {"sku": ""}).expect(200)["sku"] is None
    assert "sku" not in export_rows(seller)[0]


def test_a_search_finds_own_listings_by_title_and_sku(market, seller):
    run_import(seller, STOCK, ADD)
    market.seller().sell(title="Chair", sku="B-2")

    def found(query):
        return [one["title"] for one in seller.api.get_all(f"/v1/me/listings?{query}")]

    assert found("q=b-2") == found("q=CHAIR") == ["Chair"]
    assert found("q=blue+c-3") == ["Blue vsae"]
    assert found("q=chair&status=published") == []

    assert found("sku=B-2") == ["Chair"]
    assert found("sku=B") == found("sku=B-2&status=published") == []
    [chair] = seller.api.get_all("/v1/me/listings?sku=B-2")
    seller.api.patch(f"/v1/listings/{chair['id']}", {"sku": "B/3"}).expect(200)
    assert found("sku=B-2") == []
    assert found("sku=B%2F3") == ["Chair"]


@pytest.mark.parametrize("file", [
    CHANGED.encode(),
    CHANGED.replace(",", ";").replace("\n", "\r\n").encode("utf-8-sig"),
    CHANGED.replace(",", "\t").encode("utf-16"),
    CHANGED.replace("007", "7").encode(),
    workbook({"Stock": [line.split(",") for line in CHANGED.splitlines()]}),
], ids=["plain", "excel", "utf-16", "without zeros", "workbook"])
def test_a_second_stock_file_changes_the_listings_of_the_first(seller, file):
    run_import(seller, STOCK, ADD + "&status=published")
    assert update(seller, file)["progress"] == {"total": 3, "created": 0, "updated": 3, "failed": 0}
    assert stock_of(seller) == AFTER_CHANGE
    before = listings(seller)
    again = update(seller, file)
    assert (again["progress"]["total"], again["unchanged"], listings(seller)) == (0, 3, before)


def test_the_preview_says_what_will_change(seller):
    run_import(seller, STOCK + "D-4,Rug,home,good,5,1\n", ADD + "&status=published")
    shown = preview(seller, CHANGED + "D-4,Rug,home,good,5,1\nE-5,Cup,home,new,1,1", UPDATE).json
    assert shown["counts"] == {"publish": 0, "draft": 1, "update": 3, "skip": 1, "fail": 0}
    assert shown["updates"] == {"known": 4, "unchanged": 1, "with_sales": 0,
                                "changed": {"price": 1, "quantity": 1, "title": 1}}
    effect = shown["lines"][1]["effect"]
    assert (effect["before"]["price"], effect["after"]["price"]) == (euros(3000), euros(4500))
    assert named(seller, "Chair")["price"] == euros(3000)


def test_listings_that_were_imported_without_their_sku_are_recognised(seller):
    run_import(seller, STOCK, ADD + "&status=published")
    for one in listings(seller):  # as version 0.4.0 has stored them
        seller.api.patch(f"/v1/listings/{one['id']}", {"sku": ""}).expect(200)
    update(seller, CHANGED)
    assert stock_of(seller) == AFTER_CHANGE


def test_an_older_file_does_not_offer_a_sold_piece_again(seller, buyer):
    run_import(seller, STOCK, ADD + "&status=published")
    export = table_of(export_rows(seller))
    buyer.buy(named(seller, "Lamp"))
    wait_until(lambda: named(seller, "Lamp")["status"] == "sold_out", "the lamp is sold")
    for file in STOCK, CHANGED, STOCK, export:
        update(seller, file, "&status=published")
        assert by_title(seller, "status", "available")["Lamp"] == ("sold_out", 0)
    update(seller, STOCK, "&quantities=remaining")
    assert by_title(seller, "status", "available")["Lamp"] == ("published", 1)


def test_a_sold_piece_stays_sold_after_its_listing_was_deleted(seller, buyer):
    update(seller, STOCK, "&status=published")
    buyer.buy(named(seller, "Lamp"))
    for title in "Lamp", "Chair":
        seller.api.delete(f"/v1/listings/{named(seller, title)['id']}").expect(200)
    assert notes_of(seller, update(seller, STOCK), "reason") == [(2, "deleted")]
    assert stock_of(seller).keys() == {"Chair", "Blue vsae"}


def test_a_reserved_piece_that_the_file_lacks_does_not_return_on_sale(seller, buyer):
    checkout = buyer.reserve(buyer.check_out(seller.sell(sku="A", quantity=3)))
    for changed in 1, 0:
        assert update(seller, "sku,quantity,status\nA,0,published")["progress"]["total"] == changed
    assert list(by_title(seller, "quantity", "available").values()) == [(1, 0)]
    buyer.cancel_checkout(checkout)
    assert listings(seller)[0]["status"] == "paused"


def test_numbers_that_a_spreadsheet_has_changed_double_nothing(seller):
    skus = {"Bell": "4006381333931", "Horn": "1-2", "Bike": "007", "Cup": "AB"}
    for title, sku in skus.items():
        seller.sell(title=title, sku=sku)
    rows = "4.00638E+12,Bell", "02-Jan,Horn", "7,Red bike", "ab,Mug"
    _, errors = run_import(seller, HEAD + "".join(f"{one},home,good,1,1\n" for one in rows), UPDATE)
    assert list(errors) == [4, 5] and "007" in errors[4]
    assert by_title(seller, "sku") == {title: (sku,) for title, sku in skus.items()}
    assert named(seller, "Bell")["price"] == named(seller, "Horn")["price"] == euros(100)


def test_the_status_cell_acts(seller):
    wishes = ["published", "paused", "sold", "closed", "Entwurf"]
    ids = [seller.draft(title=wishes[0])["id"]]
    ids += [seller.sell(title=one)["id"] for one in wishes[1:]]
    file = "id,status\n" + "\n".join(map(",".join, zip(ids, wishes, strict=True)))
    job, _ = run_import(seller, file, ADD)
    assert [text.split(": ")[1] for _, text in notes_of(seller, job, "detail")] == ["status"] * 5
    update(seller, file)
    assert by_title(seller, "status") == {
        "published": ("published",), "paused": ("paused",), "sold": ("sold_out",),
        "closed": ("closed",), "Entwurf": ("paused",)}
    assert update(seller, file)["unchanged"] == 5


def test_the_same_file_for_sale_at_once_publishes_its_drafts(seller):
    file = "title,category,condition,price\nLamp,home,good,20\nLamp,home,good,20\n"
    run_import(seller, file, ADD)
    update(seller, file, "&status=published")
    assert [one["status"] for one in listings(seller)] == ["published"] * 2


def test_an_export_with_a_larger_quantity_restocks(seller, buyer):
    buyer.buy(seller.sell(sku="4006381333931", location={"place": "Lima", "country": "PE"}))
    wait_until(lambda: listings(seller)[0]["status"] == "sold_out", "it is sold")
    file = table_of([export_rows(seller)[0] | {"quantity": "3", "sku": "4.00638E+12"}])
    for changed in 1, 0:
        assert update(seller, file)["progress"]["updated"] == changed
        assert list(by_title(seller, "available", "sku").values()) == [(2, "4006381333931")]


def test_a_line_that_names_no_single_listing_fails(market, seller):
    for title in "Red cup", "Blue cup":
        seller.sell(title=title, sku="CUP")
    seller.sell(title="Hat", sku="HAT")
    foreign = market.seller().sell(sku="RUG")
    _, errors = run_import(seller, "sku,price\nCUP,1\nHAT,2\nRUG,3", UPDATE)
    assert list(errors) == [2, 4] and "several" in errors[2] and "no listing" in errors[4]
    assert market.person().get_listing(foreign)["price"] == foreign["price"]
    assert list(run_import(seller, "sku,price\nHAT,4\nHAT,5", UPDATE)[1]) == [2, 3]
    update(seller, "sku,title,price\nCUP,Blue cup,6\nCUP,Red cup,7")
    assert by_title(seller, "price") == {"Hat": (200,), "Blue cup": (600,), "Red cup": (700,)}
    assert "missing_columns" in send_file(seller, "sku,price\nNEW,1", UPDATE).expect(422)["meta"]


def test_the_variants_of_a_renamed_product_keep_their_listings(seller):
    file = ("Handle,Title,Type,Option1 Value,Variant Price,Variant Inventory Qty\n"
            "cup,Cup,Shoes of Mars,Red,5,2\ncup,,,Blue,6,2\n")
    defaults = "&category=home&condition=new"
    update(seller, file, defaults)
    update(seller, file.replace("Cup", "Mug").replace("6,2", "6,0"), defaults)
    assert by_title(seller, "available") == {"Mug – Red": (2,), "Mug – Blue": (0,)}


def test_a_line_of_ndjson_names_its_listing_by_sku(seller):
    seller.sell(sku="007", title="Lamp")
    line = json.dumps({"sku": "007", "price": euros(900), "status": "paused"})
    assert run_import(seller, line, UPDATE, "application/x-ndjson")[1] == {}
    assert stock_of(seller) == {"Lamp": ("007", 900, "paused")}


def test_a_workbook_keeps_the_zeros_that_its_format_shows(seller):
    styles = ('<styleSheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main">'
              '<numFmts><numFmt numFmtId="164" formatCode="000"/></numFmts>'
              '<cellXfs><xf numFmtId="0"/><xf numFmtId="164"/></cellXfs></styleSheet>')
    rows = [HEAD.strip().split(","), [('s="1"', "<v>7</v>"), "Lamp", "home", "good", 20, 1]]
    run_import(seller, workbook({"Stock": rows}, parts={"xl/styles.xml": styles}), ADD, XLSX)
    assert named(seller, "Lamp")["sku"] == "007"


def test_a_plain_import_notes_the_cells_that_it_ignores(seller):
    run_import(seller, STOCK, ADD + "&status=published")
    job, _ = run_import(seller, CHANGED + f"{'9' * 101},Rug,home,good,5,1")
    notes = [(line, detail.split(": ")[-1]) for line, detail in notes_of(seller, job, "detail")]
    assert (2, "quantity") in notes and (3, "price") in notes
    assert notes_of(seller, job, "reason")[-2:] == [(4, "same_sku"), (5, "unusable_sku")]
    assert (job["progress"]["created"], named(seller, "Chair")["price"]) == (2, euros(3000))


def test_a_draft_is_moderated_as_a_whole_when_a_file_publishes_it(market, seller):
    rule = {"name": "Tusks", "type": "words", "applies_to": ["listing"], "action": "hold",
            "values": ["tusk"]}
    market.staff("administrator").api.post_with_key("/v1/admin/rules", rule).expect(201)
    seller.draft(sku="A", description="A tusk")
    update(seller, "sku,status\nA,published")
    assert listings(seller)[0]["status"] == "pending_review"


def test_an_edited_export_can_be_imported(seller):
    for number in range(54):
        seller.draft(title=str(number), description="word " * 3900 + "end", price=euros(950))
    rows = [row | {"price": "10.50", "description": row["description"] + " more" * 90}
            for row in export_rows(seller)]
    job = update(seller, table_of(rows).encode("utf-16"))
    assert job["progress"]["updated"] == len(rows) > 10


@pytest.mark.parametrize("head", [
    "TITRE,DESCRIPTION,PRIX,CODE_DEVISE,QUANTITÉ,NOM VARIATION 1,VALEURS VARIATION 1",
    "TITEL,BESCHREIBUNG,PREIS,WÄHRUNGSCODE,STÜCKZAHL,VARIANTE 1 NAME,VARIANTE 1 WERTE",
    "TITOLO,DESCRIZIONE,PREZZO,CODICE_VALUTA,QUANTITÀ,NOME VARIANTE 1,VALORI VARIANTE 1"])
def test_variations_under_a_translated_header_stay_a_draft(seller, head):
    file = f'{head}\nPanier,,12,EUR,35,Taille,"25 cm,80 cm"\nBol,,5,EUR,2,,'
    job, _ = run_import(seller, file, ADD + "&status=published&category=home&condition=new")
    assert by_title(seller, "status") == {"Panier": ("draft",), "Bol": ("published",)}
    assert notes_of(seller, job, "reason") == [(2, "shared_stock")]


def test_an_update_continues_after_a_kill(start_node):
    node = start_node()
    seller = Market(node.http).seller()
    lines = range(400)
    run_import(seller, HEAD + "".join(f"{n},Thing {n},home,good,1,1\n" for n in lines))
    file = HEAD + "".join(f"{n},Item {n},home,good,2,3\n" for n in lines)
    job = send_file(seller, file, UPDATE + "&status=published").expect(201)
    path = f"/v1/jobs/{job['id']}"
    wait_until(lambda: seller.api.get(path).json["progress"]["updated"], "it runs", 30, 0)
    node.kill()
    node.start()
    update(seller, file, "&status=published")
    wait_for_job(seller, job)
    before = listings(seller)
    assert by_title(seller, "price", "available", "status") == {
        f"Item {n}": (200, 3, "published") for n in lines}
    assert (len(before), update(seller, file)["unchanged"], listings(seller)) == (400, 400, before)
