"""`resalehub market import` as a whole: the forms of a file, its mistakes, and interruptions."""

import contextlib
import gzip
import json
import os
import pty
import re
import signal
import subprocess

import jsonschema
import pytest
from harness import books
from harness.market_files import (
    counts_of,
    finish_import,
    imported,
    listing,
    market_text,
    order,
    person,
    run_import,
    start_import,
    write_market,
)
from harness.node import ROOT, binary, clean_environment, free_port, run_program
from harness.operating import start_three
from harness.story import Market
from harness.waiting import wait_until

REFERENCE = ROOT / "docs" / "reference"
LINE_BYTES_MAX = 256 * 1024


def small_market(name):
    """Returns the records of the lines 2 to 5."""
    return [person(f"{name}-ann", display_name="Änne 🚲"), person(f"{name}-ben"),
            listing("1", f"{name}-ann"), order("1", f"{name}-ben", f"{name}-ann", "1")]


def large_market(name, listings):
    people = [person(f"{name}{n}") for n in range(100)]
    return people + [
        record for n in range(listings) for record in (
            listing(str(n), f"{name}{n % 20}", title=f"{name} {n}"),
            order(str(n), f"{name}{20 + n % 80}", f"{name}{n % 20}", str(n)))]


def totals(counts):
    return {kind: sum(pair) for kind, pair in counts.items()}


def errors_of(ended, path):
    assert ended.returncode == 2, ended.stderr
    assert ended.stderr.endswith("Nothing was imported.\n")
    return re.findall(rf"^{re.escape(str(path))}:(.*)$", ended.stderr, re.M)


def has_account(market, name):
    found = market.operator().get(f"/admin/users?email={name}@example.org").expect(200)
    return bool(found["data"])


@contextlib.contextmanager
def held_at(process, activity):
    """Stops the command for the `with` block, as soon as it has reported this activity."""
    seen = b""
    while activity.encode() not in seen:
        more = os.read(process.stderr.fileno(), 1)
        assert more, seen.decode()
        seen += more
    process.send_signal(signal.SIGSTOP)
    try:
        yield
    finally:
        process.send_signal(signal.SIGCONT)


def test_a_dry_run_imports_nothing_and_a_second_run_changes_nothing(node, market, tmp_path):
    path = write_market(tmp_path / "market.ndjson", small_market("twice")[::-1], "twice")
    checked = run_import(node, path, "--dry-run")
    assert checked.returncode == 0, checked.stderr
    assert checked.stdout.split()[:8] == "TYPE RECORDS person 2 listing 1 order 1".split()
    assert not has_account(market, "twice-ann")

    first = run_import(node, path)
    assert first.stdout.split()[4:16] == "person 2 2 0 listing 1 1 0 order 1 1 0".split()
    assert "importing listings: 0 of 1\n" in first.stderr
    assert has_account(market, "twice-ann")
    # The last of the twelve entities may come into being after the command has ended.
    wait_until(lambda: books.verify(node.admin)["entities_checked"] >= 12, "all entities exist")
    entities = books.verify(node.admin)["entities_checked"]
    assert counts_of(run_import(node, path, "--json")) == {
        "person": (0, 2), "listing": (0, 1), "order": (0, 1)}
    assert books.verify(node.admin)["entities_checked"] == entities

    blocks = market.operator().get_all("/admin/audit-log?topic=staff")
    actions = [entry["action"] for block in blocks for entry in block["entries"]]
    assert {one for one in actions if "/import/" in one} == {"PUT /admin/import/start"}


FORMS = {
    "mark": lambda text: text.encode("utf-8-sig"),
    "crlf": lambda text: text.replace("\n", "\r\n").encode(),
    "blank": lambda text: ("\n" + text.replace("\n", "\n\n \t\n")).encode(),
    "open": lambda text: text.rstrip().encode(),
    "sql": lambda text: text.replace("01T09:00:00Z", "01 11:00:00.000000+02").encode(),
    "offset": lambda text: text.replace("01T09:00:00Z", "01T05:30:00-0330").encode(),
    "utf16": lambda text: text.replace("\n", "\r\n").encode("utf-16"),
}


@pytest.mark.parametrize("form", FORMS)
def test_another_form_of_the_file_gives_the_same_market(node, market, tmp_path, form):
    path = tmp_path / "saved.ndjson"
    path.write_bytes(FORMS[form](market_text(small_market(form), form)))
    assert counts_of(run_import(node, path, "--json")) == {
        "person": (2, 0), "listing": (1, 0), "order": (1, 0)}
    found = market.operator().get(f"/admin/users?email={form}-ann@example.org").expect(200)
    assert found["data"][0]["display_name"] == "Änne 🚲"
    assert found["data"][0]["created_at"] == "2019-03-01T09:00:00.000Z"
    assert imported(node, tmp_path, small_market(form), source=form) == {
        "person": (0, 2), "listing": (0, 1), "order": (0, 1)}


def test_all_mistakes_are_reported_in_the_order_of_their_lines(node, market, tmp_path):
    lines = market_text(small_market("bad") + [
        listing("2", "nobody"),
        person("bad-cleo", email="BAD-Ann@Example.org"),
        person("bad-ben", email="other@example.org"),
        listing("3", "bad-ann", description="x" * LINE_BYTES_MAX),
        listing("4", "bad-ann", colour="red"),
        order("2", "bad-ben", "bad-ann", "4"),  # only its listing is wrong
        {"type": "coupon"},
        [1],
    ]).encode().splitlines()
    lines[-1:-1] = [b'{"type":"person",', '{"display_name":"Änne"}'.encode("latin-1"),
                    json.dumps(listing("5", "bad-ann", category="no-such")).encode()]
    path = tmp_path / "market.ndjson"
    path.write_bytes(b"\n".join(lines))
    *errors, category = errors_of(run_import(node, path), path)
    assert errors == [
        '6: /seller: the file has no person with the id "nobody"',
        "7: /email: line 2 has the same e-mail address",
        "8: /id: line 3 has the same id",
        f"9: the line is longer than {LINE_BYTES_MAX} bytes",
        "10: /colour: is not a known field",
        "12: /type: must be one of person, listing, cart, order, checkout, review, conversation, "
        "message, redirect, end",
        "13: the line must be one JSON object",
        "14: not valid JSON at byte 18",
        "15: the line is not UTF-8; save the file in that encoding",
    ]
    assert category.startswith("16: /category: ")
    assert not has_account(market, "bad-ann")


WHOLE = market_text(small_market("cut")).encode()
CUT_OFF = '5: the file is cut off: its last line must be {"type":"end"}'
DAMAGED_FILES = {
    "after a line": (WHOLE[:WHOLE.rindex(b"{")], CUT_OFF),
    "inside a line": (WHOLE[:-30], CUT_OFF),
    "wrong count": (WHOLE.replace(b'"end"', b'"end","records":5'),
                    "6: /records: is 5, but the file has 4"),
    "after the end": (WHOLE + json.dumps(person("cut-cleo")).encode(),
                      "7: the file goes on after its end in line 6"),
    "no first line": (WHOLE.split(b"\n", 1)[1], "1: a market file has one JSON object on each"),
    "later format": (WHOLE.replace(b'"format": 1', b'"format": 2'), "1: /format: must be 1"),
    "compressed": (gzip.compress(WHOLE, mtime=0), "1: the file is compressed; unpack it first"),
    "empty": (b"", "1: the file is empty"),
}


@pytest.mark.parametrize("damage", DAMAGED_FILES)
def test_a_file_that_is_not_whole_imports_nothing(node, market, tmp_path, damage):
    content, message = DAMAGED_FILES[damage]
    path = tmp_path / "market.ndjson"
    path.write_bytes(content)
    assert errors_of(run_import(node, path), path)[-1].startswith(message)
    assert not has_account(market, "cut-ann")


def test_the_command_names_what_it_cannot_reach(node, tmp_path):
    path = write_market(tmp_path / "market.ndjson", [])
    nobody = f"127.0.0.1:{free_port()}"
    for words, status, message in [
            ([tmp_path / "missing", "--admin", node.admin], 2, "missing cannot be read"),
            ([tmp_path, "--admin", node.admin], 2, "is a folder"),
            ([path, "--admin", nobody], 1, f"no answer from {nobody}"),
            ([path, "--admin", node.http], 1, "this is no admin listener"),
            ([path, "--admin", node.admin, "--scratch-dir", path], 1, "cannot be used")]:
        ended = run_program("market", "import", *words)
        assert ended[0] == status and message in ended[2], ended


def test_a_terminal_gets_one_line_of_progress_and_the_file_may_be_a_pipe(node):
    screen, terminal = pty.openpty()
    subprocess.run([binary(), "market", "import", "-", "--admin", node.admin], check=True,
                   input=market_text(small_market("pipe"), "pipe").encode(), stderr=terminal,
                   stdout=subprocess.DEVNULL, env=clean_environment(), timeout=120)
    shown = b""
    os.close(terminal)
    with contextlib.suppress(OSError):  # the end of a terminal's output
        while more := os.read(screen, 4096):
            shown += more
    os.close(screen)
    assert b"\r\x1b[Kimporting people: 0 of 2\r" in shown and b"\n" not in shown


def test_the_example_of_the_manual_fits_the_schema_and_is_imported(node, tmp_path):
    printed = run_program("market", "schema")[1]
    assert printed == (REFERENCE / "market-file.schema.json").read_text(), (
        "run: resalehub market schema > docs/reference/market-file.schema.json")
    schema = json.loads(printed)
    jsonschema.Draft202012Validator.check_schema(schema)
    page = (REFERENCE / "market-file.md").read_text()
    example = re.search(r"```ndjson\n(.*?)```", page, re.S)[1]
    records = [json.loads(line) for line in example.splitlines()]
    for record in records:
        jsonschema.Draft202012Validator(schema).validate(record)
    path = tmp_path / "example.ndjson"
    path.write_text(example)
    counts = counts_of(run_import(node, path, "--json"))
    assert sum(created for created, _ in counts.values()) == len(records) - 2

    for name, definition in schema["$defs"].items():
        if "enum" in definition["properties"].get("type", {}):
            assert [one for one in definition["properties"] if f"`{one}`" not in page] == [], name


def test_the_schema_and_the_program_refuse_the_same_lines(node, tmp_path):
    good = small_market("schema")
    _, _, bicycle, sale = good
    changed = [bicycle | change for change in [
        {"description": None}, {"quantity": 2.0}, {"title": "x" * 140},
        {"title": "x" * 141}, {"title": ""}, {"title": None}, {"seller": 4}, {"colour": "red"},
        {"quantity": -1}, {"quantity": 1.5}, {"status": "gone"}, {"images": "1.jpg"},
        {"price": 45}, {"price": {"amount": 45}}, {"price": {"amount": 45, "currency": "eur"}},
        {"type": "Listing"}, {"type": "cart"}]]
    changed += [{name: value for name, value in sale.items() if name != missing}
                for missing in sale if missing != "id"]
    records = good + [one | {"id": f"changed {n}"} for n, one in enumerate(changed)]
    validator = jsonschema.Draft202012Validator(json.loads(run_program("market", "schema")[1]))
    invalid = {line for line, one in enumerate(records, 2) if not validator.is_valid(one)}
    path = write_market(tmp_path / "market.ndjson", records, "schema")
    refused = errors_of(run_import(node, path, "--dry-run"), path)
    assert {int(one.split(":")[0]) for one in refused} == invalid
    assert len(invalid) == len(changed) - 3


def test_an_import_continues_after_ctrl_c_and_after_a_kill(node, tmp_path):
    records = large_market("resume", 1500)
    path = write_market(tmp_path / "market.ndjson", records, "resume")
    process = start_import(node, path)
    with held_at(process, "importing listings"):
        process.send_signal(signal.SIGINT)
    ended = finish_import(process)
    assert ended.returncode == 1
    assert ended.stderr.endswith("interrupted\nRun the same command again to continue.\n")

    process = start_import(node, path, "--scratch-dir", tmp_path)
    with held_at(process, "importing listings"):
        process.kill()
    finish_import(process)
    assert list(tmp_path.iterdir()) == [path]

    process = start_import(node, path, "--json")
    with held_at(process, "checking people"):
        write_market(path, [listing("late", "nobody")], "resume")  # the file was read already
    counts = counts_of(finish_import(process))
    assert totals(counts) == {"person": 100, "listing": 1500, "order": 1500}
    assert (counts["person"], counts["order"]) == ((0, 100), (1500, 0))
    books.verify(node.admin)


def test_an_address_that_is_taken_after_the_check_stops_the_import(node, market, tmp_path):
    path = write_market(tmp_path / "market.ndjson", large_market("late", 1500), "late")
    process = start_import(node, path)
    with held_at(process, "checking listings"):
        market.post_form("/v1/auth/signup", {
            "email": "late7@example.org", "password": "correct horse battery",
            "display_name": "Early"}).expect(201)
    ended = finish_import(process)
    assert ended.returncode == 1
    assert f"{path}:9: " in ended.stderr and "importing listings" not in ended.stderr


def test_an_import_goes_on_at_another_node_when_its_node_is_killed(start_node, tmp_path):
    first, second, _ = start_three(start_node)
    path = write_market(tmp_path / "market.ndjson", large_market("kill", 1000))
    process = start_import(first, path, "--json")
    with held_at(process, "importing listings"):
        first.kill()
    ended = finish_import(process)
    assert f"trying again: no answer from {first.admin}" in ended.stderr
    assert totals(counts_of(ended)) == {"person": 100, "listing": 1000, "order": 1000}

    books.verify(second.admin)
    owner = Market(second.http, second.admin).staff("administrator")
    exported = {name: owner.api.get(f"/v1/admin/exports/{name}").body.decode().splitlines()[1:]
                for name in ("people", "listings", "orders")}
    assert [len(lines) for lines in exported.values()] == [101, 1000, 1000]
    assert {re.search(r"kill (\d+)", line)[1] for line in exported["listings"]} == {
        str(n) for n in range(1000)}
