"""The settings of a market: its first owner, revisions, files, pages and the checklist."""

import json
import re
import time

import pytest
from harness.backups import SECRET, Backups
from harness.client import Client
from harness.codes import add_app
from harness.market import change_market, owner, setup_link
from harness.node import run_program
from harness.operating import run_with_options, start_three
from harness.pictures import encode, photograph
from harness.story import Market, euros
from harness.waiting import wait_until

SMALL = {"cluster.partitions": 2}


@pytest.fixture
def node(start_node):
    return start_node(SMALL)


def settings_of(node):
    return Client(node.http).get("/v1/market")


def checklist_of(admin):
    items = admin.api.get("/v1/admin/market/checklist").expect(200)["data"]
    return {one["item"]: one["missing"] or one["status"] for one in items}


def test_the_printed_link_makes_one_owner(node):
    link = setup_link(node)
    assert link.startswith(f"http://{node.http}/setup#")
    token, market = link.partition("#")[2], Market(node.http)
    first, second = market.person(), market.person()

    market.visitor().post("/v1/market/owner", {"token": token}).expect(401)
    first.api.post("/v1/market/owner", {"token": token[1:]}).expect_problem(403, "forbidden")
    first.api.post("/v1/market/owner", {"token": token}).expect(204)
    second.api.post("/v1/market/owner", {"token": token}).expect_problem(410, "gone")

    add_app(first)
    first.api.get("/v1/admin/market/checklist").expect(200)
    second.api.get("/v1/admin/market/checklist").expect(403)


def test_the_link_ends_when_an_operator_appoints_staff(node):
    token, admin = setup_link(node).partition("#")[2], owner(node)
    wait_until(lambda: admin.api.get_all("/v1/admin/users"), "the administrator is listed")
    late = Market(node.http).person()
    late.api.post("/v1/market/owner", {"token": token}).expect_problem(410, "gone")


def test_the_options_are_the_defaults_until_the_first_save(start_node):
    node = start_node(SMALL | {"catalog.currency": "CHF", "orders.commission_bp": 250})
    defaults = settings_of(node)
    assert (defaults.etag, defaults.json["currency"]) == ('"v0"', "CHF")
    assert [rule["percent_bp"] for rule in defaults.json["fees"]] == [250]

    saved = change_market(node, name="Second Gear")
    node.stop()
    node.restart({"catalog.currency": "SEK", "orders.commission_bp": 0})
    assert settings_of(node).json == saved


def test_revisions_name_their_author_and_can_be_restored(node):
    admin, first = owner(node), settings_of(node)
    renamed = first.json | {"name": "Second Gear"}

    def save(document, etag):
        return admin.api.put("/v1/admin/market", document, if_match=etag)

    save(renamed, None).expect_problem(428, "version_required")
    assert save(renamed, first.etag).etag == '"v1"'
    save(renamed | {"name": "Lost update"}, first.etag).expect_problem(412, "version_conflict")
    assert save(renamed, '"v1"').etag == '"v1"'
    change_market(node, colour="#1d4ed8", countries=["FR"])
    restored = admin.api.post("/v1/admin/market/revisions/1/restore", if_match='"v2"')

    assert (restored.expect(200), restored.etag) == (renamed, '"v3"')
    assert settings_of(node).json == renamed
    assert [(one["revision"], one["author"] and one["author"]["display_name"], one["changed"],
             one["restored"]) for one in admin.api.get_all("/v1/admin/market/revisions", 2)] == [
        (3, "Olivia", ["/colour", "/countries"], 1),
        (2, None, ["/colour", "/countries"], None),
        (1, "Olivia", ["/name"], None)]
    assert admin.api.get("/v1/admin/market/revisions/0").json == first.json
    admin.api.get("/v1/admin/market/revisions/4").expect(404)


def test_a_wrong_document_changes_nothing_and_names_each_wrong_field(node, tmp_path):
    wrong = settings_of(node).json | {
        "name": "Second Gear", "colour": "crimson", "time_zone": "Europe/Atlantis",
        "languages": [{"code": "fr", "name": "Français", "texts": {"nav.sell": "{oops"}}]}
    pointers = ["/colour", "/languages/0/texts/nav.sell", "/time_zone"]
    (tmp_path / "market.json").write_text(json.dumps(wrong))

    refusal = owner(node).api.put("/v1/admin/market", wrong, if_match='"v0"').expect(422)
    status, _, error = run_program("market", "apply", tmp_path / "market.json",
                                   "--admin", node.admin)

    assert sorted(one["pointer"] for one in refusal["errors"]) == pointers
    assert (status, sorted(re.findall(r"^  (/\S+): ", error, re.M))) == (2, pointers)
    assert settings_of(node).etag == '"v0"'


def test_a_syntax_error_is_reported_with_its_line(node, tmp_path):
    (tmp_path / "market.json").write_text('{\n  "name": "Second Gear",\n}\n')
    status, _, error = run_program("market", "apply", tmp_path / "market.json",
                                   "--admin", node.admin)
    assert (status, error.endswith("Line 3 is not valid JSON.\n")) == (2, True), error


@pytest.mark.parametrize(("logo", "sentence"), [
    ("", "it may have 16 MiB"), ("0a" * 16, "Line 1 is not valid JSON")])
def test_only_pictures_let_a_file_have_more_than_16_mib(logo, sentence, tmp_path, node):
    (tmp_path / "market.json").write_text(f'{{"logo": "{logo}",}}' + " " * (16 << 20))
    status, _, error = run_program("market", "apply", tmp_path / "market.json",
                                   "--admin", node.admin)
    assert status == 2 and sentence in error, error


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_an_export_moves_to_a_new_node_also_through_a_windows_editor(encoding, node, start_node,
                                                                     tmp_path):
    admin, logo = owner(node), encode(photograph(size=(160, 160)), "PNG")
    stored = admin.api.post("/v1/admin/market/pictures", logo).expect(200)["hash"]
    change_market(node, name="Vélo d’occasion", logo=stored, categories=[
        {"id": "bikes", "names": {"fr": "Vélos"}}], pages=[
        {"id": "about", "title": {"fr": "À propos"}, "text": {"fr": "Un.\n\nDeux."}}])
    exported = run_program("market", "export", "--admin", node.admin)[1]
    (tmp_path / "market.json").write_text(exported, encoding=encoding, newline="\r\n")
    other = start_node(SMALL)

    status, _, error = run_program("market", "apply", tmp_path / "market.json",
                                   "--admin", other.admin)

    assert status == 0, error
    assert json.loads(exported)["name"] == "Vélo d’occasion"
    assert run_program("market", "export", "--admin", other.admin)[1] == exported
    assert Client(other.http).get(f"/v1/market/pictures/{stored}").body == logo


def test_only_pictures_of_a_limited_size_are_stored(node):
    api, path = owner(node).api, "/v1/admin/market/pictures"
    api.post(path, b"<svg><script>alert(1)</script></svg>").expect(415, 422)
    api.post(path, b"\x89PNG" + bytes(512 * 1024)).expect_problem(413, "payload_too_large")
    api.get("/v1/market/pictures/" + "0" * 32).expect(404)


def test_the_first_page_has_the_settings_and_the_owners_texts_stay_text(node):
    hostile = "</script></title><b id=\"x\">&"
    change_market(node, name=hostile, slogan={"fr": hostile}, languages=[
        {"code": "de", "name": "Deutsch"},
        {"code": "fr", "name": hostile, "texts": {"nav.sell": "</script>Vendre"}}])
    visitor = Client(node.http)

    def file_at(path, **headers):
        return visitor.exchange("GET", path, None, headers).body.decode()

    page = file_at("/", **{"Accept-Language": "fi, fr-CA;q=0.8"})

    inline = dict(re.findall(r'<script type="application/json" id="(.*?)">(.*?)</script>', page))
    assert json.loads(inline["market"]) == visitor.get("/v1/market/storefront").json
    assert json.loads(inline["market-texts"])["texts"] == {"nav.sell": "</script>Vendre"}
    assert '<html lang="fr" ' in page and "<b " not in page and "Resale Hub" not in page
    chosen = file_at("/", **{"Accept-Language": "fr", "Cookie": "a=b; language=de"})
    assert '<html lang="de" ' in chosen
    assert json.loads(file_at("/manifest.webmanifest"))["name"] == hostile
    assert ">&lt;</text>" in file_at("/icon.svg")


def test_the_checklist_follows_the_real_state(start_node, tmp_path):
    backups = Backups(tmp_path)
    node = start_node(SMALL | backups.options | {"backup.secret": SECRET, "backup.interval_ms": 0})
    admin = owner(node)
    assert checklist_of(admin) == {
        "settings": ["not_saved"], "legal_pages": ["terms", "privacy", "imprint"],
        "mail": ["no_mail_server", "example_sender", "no_site_url"],
        "payments": ["sandbox_payments"], "backups": ["no_backup_yet"],
        "labels": ["sandbox_labels"],
        "duties": ["seller_kinds", "notices", "seller_report", "vat_records", "invoices"]}

    change_market(node, categories=[
        {"id": "ads", "names": {"en": "Ads"}, "way_to_sell": "contact"}])
    admin.api.post_with_key("/v1/admin/legal", {
        "page": "terms", "text": {"en": "Be kind"}, "requires_consent": False}).expect(201)
    backups.create(node)

    assert checklist_of(admin) == {
        "settings": "done", "legal_pages": ["privacy", "imprint"],
        "mail": ["no_mail_server", "example_sender", "no_site_url"],
        "payments": "not_needed", "backups": "done", "labels": "not_needed", "duties": ["notices"]}
    change_market(node, countries=["CH"])
    assert checklist_of(admin)["duties"] == "not_needed"
    change_market(node, countries=["CH", "FR"], duties={"notices": {"on": True}})
    assert checklist_of(admin)["duties"] == "done"


def test_a_market_goes_live_without_a_payment_provider_and_then_has_only_ads(node):
    change_market(node, name="Second Gear")
    listing = Market(node.http).seller().sell(price=euros(9000))
    node.stop()
    node.options |= {"payments.provider": "none"}
    assert run_with_options(node, "market", "go-live")[0] == 0
    node.restart({"stage": "production",
                  "allow_unsafe": "sandbox_mail,plain_http,admin_without_token"})

    buyer = Market(node.http).person()
    storefront = buyer.api.get("/v1/market/storefront").json
    assert (storefront["name"], storefront["has_checkout"]) == ("Second Gear", False)
    assert buyer.get_listing(listing)["way_to_sell"] == "contact"
    buyer.api.post_with_key(f"/v1/carts/{buyer.cart()['id']}/items", {
        "listing_id": listing["id"], "quantity": 1}).expect_problem(403, "forbidden")
    assert checklist_of(owner(node))["payments"] == ["no_provider"]


def test_every_node_follows_a_change_also_after_it_was_down(start_node, figure):
    nodes = start_three(start_node)

    def all_show(name):
        return all(settings_of(one).json.get("name") == name for one in nodes)

    change_market(nodes[0], name="Second Gear")
    saved_at = time.monotonic()
    wait_until(lambda: all_show("Second Gear"), "all nodes have the change")
    figure(f"new settings reached three nodes in {time.monotonic() - saved_at:.2f} s")

    nodes[2].stop()
    change_market(nodes[1], name="Third Gear")
    nodes[2].restart()
    assert settings_of(nodes[2]).json["name"] == "Third Gear"
