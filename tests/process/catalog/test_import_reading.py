"""How an import reads files as people have them: encodings, words, columns and workbooks."""

import json
import pathlib

import pytest

from harness.advertising import send_file
from harness.imports import MAIN, XLSX, by_title, listings, notes_of, preview, run_import, workbook
from harness.market import change_market
from harness.story import Market, bicycle

HEAD = "title,category,condition,price"
COLUMNS = HEAD.split(",")
ROOT = pathlib.Path(__file__).resolve().parents[3]
PUBLISH = "?status=published"


def titles_in(seller, file, query=""):
    return [one["title"] for one in preview(seller, file, query).expect(200)["lines"]]


def file_of(titles, encoding):
    return "\n".join([HEAD, *(f"{title},home,good,5" for title in titles)]).encode(encoding)


# -- encodings -------------------------------------------------------------------------------------


@pytest.mark.parametrize("title, encoding, name", [
    ("Łóżko", "cp1250", "windows-1250"),
    ("Křeslo", "cp1250", "windows-1250"),
    ("Ręcznik Müller", "cp1250", "windows-1250"),
    ("Kırmızı halı", "cp1254", "windows-1254"),
    ("Kėdė", "cp1257", "windows-1257"),
    ("Велосипед", "cp1251", "windows-1251"),
    ("Stühle", "mac_roman", "macintosh"),
    ("Flöte", "cp850", "ibm850"),
    ("自転車", "shift_jis", "shift_jis"),
])
def test_an_uncertain_code_page_is_asked_for(seller, title, encoding, name):
    file = file_of([title], encoding)
    refusal = send_file(seller, file, PUBLISH).expect(422)
    assert "Save it as UTF-8" in refusal["detail"]
    samples = dict(zip(refusal["meta"]["encodings"], refusal["meta"]["samples"], strict=True))
    assert set(samples[name].split()) <= set(title.split())
    assert listings(seller) == []
    run_import(seller, file, f"?encoding={name}")
    assert list(by_title(seller)) == [title]


@pytest.mark.parametrize("titles, encoding", [
    (["Größe 42 für 5 €", "Café-Stühle „Öko“"], "cp1252"),
    (["Vélo de ville en très bon état", "Chaise bébé à roulettes pour la cuisine",
      "Fenêtre de toit et poignée de porte", "Théière et crémier de la même série"], "cp1252"),
    (["Łóżko dziecięce z materacem i pościelą", "Krzesło do kuchni w dobrym stanie",
      "Rower górski dla dziecka prawie nie używany", "Książki do nauki języka polskiego"],
     "cp1250"),
    (["Детский велосипед в хорошем состоянии", "Стол для кухни и четыре стула",
      "Новое пальто на осень и на весну", "Книги по истории для детей"], "cp1251"),
    (["Łóżko 自転車"], "utf-16-le"),
    (["Łóżko 自転車"], "utf-32"),
])
def test_a_certain_encoding_is_detected(seller, titles, encoding):
    assert titles_in(seller, file_of(titles, encoding)) == titles


def test_the_first_language_of_the_market_decides_a_short_text(start_node):
    node = start_node()
    seller, file = Market(node.http).seller(), file_of(["Crème"], "cp1252")
    preview(seller, file).expect(422)
    change_market(node, languages=[{"code": "fr", "name": "Français"}, {
        "code": "pl", "name": "Polski",
        "texts": {"conditions.fair": "Używany", "imports.columns.price": "Cena"}}])
    assert titles_in(seller, file) == ["Crème"]
    run_import(seller, "title,category,condition,CENA\nStół,home,uzywany,5")
    assert by_title(seller, "condition", "price") == {"Stół": ("fair", 500)}


def test_a_file_of_categories_may_have_a_byte_order_mark(start_node, tmp_path):
    tree = {"data": [{"id": "tea", "names": {"en": "Thé"}}]}
    path = tmp_path / "categories.json"
    path.write_text(json.dumps(tree, ensure_ascii=False), encoding="utf-8-sig")
    visitor = Market(start_node({"catalog.categories": str(path)}).http).visitor()
    assert [one["id"] for one in visitor.get("/v1/categories").json["data"]] == ["tea"]


# -- cells -----------------------------------------------------------------------------------------


@pytest.mark.parametrize("file", [
    f"{HEAD},quantity\nLamp,home,good,12,50,",
    f"{HEAD},quantity,notes\nLamp,home,good,12,50,,",
    f"{HEAD},\nLamp,home,good,12,50",
    f"{HEAD},description,place\nLamp,home,good,12,Red, tall,",
])
def test_shifted_cells_are_an_error(seller, file):
    assert "more cells than the header" in run_import(seller, file)[1][2]
    assert listings(seller) == []


@pytest.mark.parametrize("file", [
    f"{HEAD}\nA,home,good,12,\nB,home,good,12,,",
    f"{HEAD},quantity\nA,home,good,12,3,\nB,home,good,12,,".replace(",", ";"),
])
def test_a_separator_at_the_end_is_harmless_where_nothing_can_have_shifted(seller, file):
    run_import(seller, file)
    assert by_title(seller, "price") == {"A": (1200,), "B": (1200,)}


def test_german_names_and_whole_prices_are_understood(seller):
    assert run_import(seller, """\
Titel;Kategorie;Zustand;Preis (€);Menge
A;Stadträder;Wie neu;120,-;2
B;City bikes;Stark gebraucht;1.200,– €;
C;Fahrräder > Rennräder > Carbon;gut;7.--;
""")[1] == {}
    assert by_title(seller, "category", "condition", "price", "quantity") == {
        "A": ("bikes.city", "like_new", 12000, 2), "B": ("bikes.city", "poor", 120000, 1),
        "C": ("bikes.road", "good", 700, 1)}


@pytest.mark.parametrize("language", ["en", "de", "fr", "es"])
def test_every_word_of_the_shop_is_understood(seller, language):
    def words(file, prefix):
        texts = json.loads((ROOT / "config/texts" / language / file).read_text(encoding="utf-8"))
        return {key.removeprefix(prefix): text for key, text in texts.items()
                if key.startswith(prefix)}

    columns = words("tools.json", "imports.columns.")
    shown = preview(seller, ";".join(columns.values()) + "\n;Lamp").expect(200)
    assert [one["used_as"] for one in shown["columns"]] == list(columns)
    conditions = words("shop.json", "conditions.")
    file = "\n".join([HEAD, *(f"Lamp,home,{word},5" for word in conditions.values())])
    lines = preview(seller, file).expect(200)["lines"]
    assert [one["condition"] for one in lines] == list(conditions)
    example = words("tools.json", "imports.")["example"].replace("{category}", "Bicycles")
    assert preview(seller, example).json["counts"]["draft"] == 2


def test_a_rounded_or_doubtful_price_is_an_error(seller):
    errors = run_import(seller, "\n".join([HEAD, *(
        f"Lamp,home,good,{price}" for price in ["1.23E+03", "1o", "15 or 2 for 25", ".-"])]))[1]
    assert errors.keys() == {2, 3, 4, 5} and "exponent" in errors[2]


def test_breaks_in_cells_become_spaces_and_line_feeds(seller):
    run_import(seller, f'{HEAD},description\n"Oak \r\n table\tround",home,good,5,one\vtwo')
    assert by_title(seller, "description") == {"Oak table round": ("one\ntwo",)}


def test_a_sold_or_draft_line_does_not_go_on_sale(seller):
    rows = ["published,1", "Sold,1", "draft,1", "maybe,1", ",0", "verkauft,1"]
    file = "\n".join([f"{HEAD},status,quantity",
                      *(f"Row {at},home,good,5,{row}" for at, row in enumerate(rows, 2))])
    job, errors = run_import(seller, file, PUBLISH)
    assert (job["progress"]["total"], job["skipped"], errors) == (3, 3, {})
    assert notes_of(seller, job) == [(3, "sold"), (4, "kept_as_draft"), (5, "kept_as_draft"),
                                     (6, "sold"), (7, "sold")]
    lines = "\n".join(json.dumps(bicycle(title=one, status=one)) for one in ("paused", "sold_out"))
    run_import(seller, lines, PUBLISH, "application/x-ndjson")
    assert by_title(seller, "status") == {
        "Row 2": ("published",), "Row 4": ("draft",), "Row 5": ("draft",), "paused": ("draft",)}


# -- columns ---------------------------------------------------------------------------------------


@pytest.mark.parametrize("file, missing", [
    ("ID,Type,Description\n44,simple,Oak\n45,simple,Ash", COLUMNS),
    ("id,title,category,condition\n,Lamp,home,good", ["price"]),
    ("title,category,condition,Price ($)\nLamp,home,good,5", ["price"]),
])
def test_missing_columns_are_one_message(seller, file, missing):
    refusal = send_file(seller, file).expect_problem(422, "validation_failed")
    assert refusal["meta"]["missing_columns"] == missing
    assert ", ".join(missing) in refusal["detail"]


def test_the_seller_maps_columns_and_a_preview_creates_nothing(seller):
    file = "Flea market\nThing;Shelf;Asking;Paid\nLamp;Attic;14,50;3\nFlute;Music;cheap;9\n"
    unmapped = preview(seller, file).expect(200)
    assert (unmapped["header_row"], unmapped["missing_columns"]) == (2, COLUMNS)
    assert unmapped["columns"][2] == {"name": "Asking", "used_as": None, "example": "14,50"}

    query = "?column=1:title&column=2:category&column=3:price&category=other&condition=fair"
    lamp, flute = preview(seller, file, query).expect(200)["lines"]
    assert (lamp["outcome"], lamp["category"], lamp["price"]["amount"]) == ("draft", "other", 1450)
    assert (flute["outcome"], flute["title"]) == ("fail", "Flute")
    assert listings(seller) == [] and seller.api.get_all("/v1/jobs") == []

    job, errors = run_import(seller, file, query)
    assert (errors, job["ignored_columns"]) == ({4: flute["error"]}, ["paid"])
    assert by_title(seller, "category", "condition", "price") == {"Lamp": ("other", "fair", 1450)}
    assert titles_in(seller, "Horn;Music;7", f"{query}&header_row=0") == ["Horn"]
    for wrong in ["column=9:title", "column=1:colour", "column=title", "category=nowhere",
                  "column=1:price&column=3:price", "column=1:title&column=1:"]:
        preview(seller, file, f"?{wrong}").expect(400, 422)


def test_a_default_never_replaces_a_condition_that_is_not_understood(seller):
    errors = run_import(seller, f"{HEAD}\nLamp,home,smashed,5", "?condition=new")[1]
    assert errors[2].startswith("condition: must be")


def test_the_export_of_another_account_makes_new_listings_of_what_is_left(market, seller):
    # Accounts that share a slot get the advice to empty the ids instead.
    other = next(one for one in iter(market.seller, None) if one.id[:7] != seller.id[:7])
    market.person().buy(other.sell(title="Some left", quantity=3), 2)
    market.person().buy(other.sell(title="None left", quantity=1))
    job, errors = run_import(seller, other.api.get("/v1/exports/csv").body, PUBLISH)
    assert (errors, job["skipped"]) == ({}, 1)
    assert by_title(seller, "quantity", "status") == {"Some left": (1, "published")}


def test_a_large_file_is_refused_with_the_limit(seller):
    refusal = send_file(seller, f"{HEAD}\n" + "x" * 1_100_000).expect(413)
    assert "1 MiB" in refusal["detail"] and refusal["meta"]["max_bytes"] == 1 << 20


# -- the same file twice ---------------------------------------------------------------------------


def test_the_same_file_twice_makes_no_doubles(market, seller):
    file = f"{HEAD}\nMug,home,good,2\nMug,home,good,2\nVase,home,good,cheap"
    assert run_import(seller, file)[0]["progress"]["created"] == 2
    corrected = file.replace("cheap", "9").replace(",", ";")
    assert preview(seller, corrected).json["counts"]["skip"] == 2
    job = run_import(seller, corrected)[0]
    assert notes_of(seller, job) == [(2, "imported_before"), (3, "imported_before")]
    assert sorted(one["title"] for one in listings(seller)) == ["Mug", "Mug", "Vase"]

    seller.api.delete(f"/v1/listings/{listings(seller)[0]['id']}").expect(200, 204)
    for created, query in [(1, ""), (0, ""), (3, "?duplicates=create")]:
        assert run_import(seller, corrected, query)[0]["progress"]["created"] == created
    assert run_import(market.seller(), corrected)[0]["progress"]["created"] == 3


def test_an_article_number_stands_for_its_item(seller):
    run_import(seller, f"{HEAD},sku\nMug,home,good,2,A1")
    run_import(seller, f"{HEAD},sku\nMug,home,good,3,A1\nVase,home,good,9,A1")
    assert by_title(seller, "price") == {"Mug": (200,), "Vase": (900,)}


# -- workbooks -------------------------------------------------------------------------------------


def test_a_workbook_is_read_as_it_is_shown(seller):
    rows = [["Stock"], [], [None, *COLUMNS, "quantity"],
            [None, "Łóżko", "home", "good", 12.299999999999999, 2],
            [None, 1984, "books", "good", ("", "<f>2*3</f><v>6</v>")],
            [None, "Date", "home", "good", ('s="1"', "<v>45424</v>")],
            [None, "Error", "home", "good", 5, ('t="e"', "<v>#N/A</v>")],
            [None, "Fraction", "home", "good", 5, 1.234]]
    file = workbook({"Notes": [["Read me"]], "Old": [COLUMNS], "Stock": rows}, hidden=["Old"])
    errors = run_import(seller, file, "", XLSX)[1]
    assert by_title(seller, "price", "quantity") == {"Łóżko": (1230, 2), "1984": (600, 1)}
    assert errors.keys() == {6, 7, 8}
    assert "price" in errors[6] and "#N/A" in errors[7] and "whole number" in errors[8]


def test_the_seller_chooses_between_sheets_with_listings(seller):
    file = workbook({name: [COLUMNS, [name, "home", "good", 5]] for name in ("May", "June")})
    assert send_file(seller, file).expect(422)["meta"]["sheets"] == ["May", "June"]
    assert titles_in(seller, file, "?sheet=June") == ["June"]


def test_a_workbook_cannot_take_much_memory(seller):
    def texts(content, count=1):
        return {"xl/sharedStrings.xml":
                f'<sst {MAIN} uniqueCount="{count}"><si><t>{content}</t></si></sst>'}

    shared = [[('t="s"', "<v>0</v>")] * 20] * 20
    corner = '<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>'
    for file in [workbook({"A": [COLUMNS]}, parts={"padding": bytes(33 << 20)}),
                 workbook({"A": shared}, parts=texts("x" * 100_000)), workbook({"A": corner})]:
        assert "32 MiB" in send_file(seller, file).expect_problem(422, "limit_exceeded")["detail"]
    boasting = workbook({"A": [COLUMNS, [shared[0][0], "home", "good", 5]]},
                        parts=texts("Lamp", 10**15))
    assert titles_in(seller, boasting) == ["Lamp"]


def test_an_unreadable_workbook_says_how_to_save_it(seller):
    whole = workbook({"A": [COLUMNS]})
    for file in [whole[:-40], b"\xd0\xcf\x11\xe0" + bytes(600),
                 workbook({"A": "<row><c><v>1</v>"})]:
        assert "Save it as .xlsx" in send_file(seller, file).expect(422)["detail"]
