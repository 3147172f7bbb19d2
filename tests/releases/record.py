"""Records a release for the compatibility tests in tests/process/releases/.

    build/python/bin/python tests/releases/record.py PROGRAM NAME

Writes tests/releases/NAME.tar.xz: a small market as PROGRAM stores it, a backup of it, what PROGRAM
responds about it, and the interface of PROGRAM. NAME is the short hash of its commit.
Needs `ldb`, from Debian's package rocksdb-tools.
"""

import argparse
import datetime
import json
import lzma
import os
import pathlib
import re
import subprocess
import sys
import tarfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "process"))

from harness import asyncapi, books, releases
from harness.document import Document
from harness.fake_stripe import FakeStripe
from harness.node import NO_SERVICES, Node
from harness.receiver import Receiver
from harness.releases import OPERATOR, VISITOR
from harness.shims import ShiftedClock
from stored_format8 import StoredFormat8
from stored_format9 import StoredFormat9
from stored_market import INVOICED_DAY, StoredMarket

HOUR_S = 3600
DAY_MS = 24 * HOUR_S * 1000
ARCHIVE_BYTES_MAX = 1_000_000
# No token or reservation expires during a test, and the gate opens only on request.
OPTIONS = {"cluster.partitions": 4, "cluster.format_delay_ms": 0, "auth.access_ms": DAY_MS,
           "checkout.reservation_ms": DAY_MS, "providers.allow_private_addresses": True,
           "messaging.site_url": "https://market.example",
           "stripe.url": NO_SERVICES["RESALEHUB_STRIPE_URL"]}

# Routes about the process or the cluster, streams, exports that contain their own time or repeat a
# list, the program's own texts and presets, mail, which is rendered when it is read, the
# carrier's checks, and the connections and the trial's end, which need a key that no backup has.
NOT_OF_THE_MARKET = re.compile(
    r"/(healthz|readyz|metrics|console|assets/.*|\.well-known/.*)"
    r"|/admin/(entities|format|index|load|moves|nodes|partitions|purge|verify|where)\b.*"
    r"|/admin/(health|resizing|restore.*)|(/v1)?/admin/overview/progress|/v1/admin/exports/.*"
    r"|/admin/(fault|log|replicas)|/v1/challenge|/v1/search/categories|/manual.*"
    r"|/v1/admin/market/(backups|checklist|connections|default-terms|disk|presets|trial.*)"
    r"|/v1/market/texts/.*"
    r"|/v1/(openapi.json|asyncapi.json|event-types|events/stream|ws|me/export)|/problems.*"
    r"|/sandbox/outbox/.*|/v1/checkouts/.*/parcels/.*")
QUERIES = {"/v1/orders": ["?role=buyer", "?role=seller"],
           "/v1/offers": ["?role=buyer", "?role=seller"],
           "/v1/search": ["", "?q=rennrad", "?category=bikes.road&field=brakes:disc"],
           "/v1/search/suggest": ["?q=renn"], "/v1/messages": ["?q=frame"],
           "/admin/events": [f"?partition={one}" for one in range(OPTIONS["cluster.partitions"])]}
# Values of the path variables that are not ids, and the kinds of ids by the word before them.
NAMES = {"legal": ["terms"], "consumers": ["warehouse"], "pages": ["about"],
         "revisions": ["1", "4"]}
PREFIXES = {"approvals": "apr", "cases": "case", "disputes": "dsp", "orders": "ord", "users": "usr",
            "campaigns": "cmp", "carts": "crt", "checkouts": "chk", "jobs": "job", "media": "pic",
            "listings": "lst", "offers": "off", "order-groups": "grp", "payments": "pay",
            "payouts": "pout", "refunds": "rfd", "reviews": "rev", "rooms": "room",
            "support-tickets": "tkt", "webhook-endpoints": "whk", "shipments": "shp",
            "restrictions": "rst", "extras": "ext", "members": "usr"}


def base32(number, length):
    return "".join("0123456789ABCDEFGHJKMNPQRSTVWXYZ"[number >> 5 * place & 31]
                   for place in reversed(range(length)))


def stored_ids(node):
    """Returns the ids of all entities, from the keys of the state store (storage/keys.hpp). The
    controller is left out: it describes the nodes, which change at each start and restore."""
    ids = set()
    for family in "records", "events":  # many entities have events but no record
        keys = subprocess.run(["ldb", f"--db={node.data / 'state'}", f"--column_family={family}",
                               "scan", "--key_hex", "--no_value"],
                              check=True, capture_output=True, text=True)
        for line in keys.stdout.split():
            key = bytes.fromhex(line.removeprefix("0x"))
            if len(key) >= 24:
                slot, ulid = int.from_bytes(key[2:4]), int.from_bytes(key[4:20])
                prefix = key[20:24].rstrip(b"\0").decode()
                ids.add(f"{prefix}_{base32(slot, 3)}{base32(ulid, 26)}")
    return sorted(one for one in ids if not one.startswith("ctl_"))


def paths_of(operation, ids):
    paths = [operation.pattern]
    if variable := re.search(r"([\w-]+)/({\w+})", operation.pattern):
        word, placeholder = variable.groups()
        prefix = "sch" if operation.pattern.startswith("/sandbox/") else PREFIXES.get(word)
        values = NAMES.get(word) or [one for one in ids if one.split("_")[0] == prefix]
        # Further variables are the numbers of a line and of a picture.
        paths = [re.sub(r"{\w+}", "1", operation.pattern.replace(placeholder, one))
                 for one in values]
    return [path + query for path in paths for query in QUERIES.get(operation.pattern, [""])]


def read_responses(clients, documents, ids, given_paths):
    """Returns the response to each GET route for each id, by caller and path. Refusals are
    included, because a later release must not show private data to more callers."""
    responses = {caller: {} for caller in clients}
    for listener, content in documents.items():
        callers = [one for one in clients if (one == OPERATOR) == (listener == "admin")]
        for operation in Document(content).operations:
            if operation.method != "GET" or NOT_OF_THE_MARKET.fullmatch(operation.pattern):
                continue
            is_same_for_all = listener == "public" and not operation.accepts_token
            for path in given_paths.get(operation.pattern) or paths_of(operation, ids):
                for caller in [VISITOR] if is_same_for_all else callers:
                    responses[caller][path] = releases.read_response(clients[caller], path)
    return responses


def without_descriptions(content):
    """Returns a copy of API documents with empty descriptions. No test compares these texts, and
    they take more than 50 kB of the archive."""
    def emptied(part):
        return part | {"description": ""} if isinstance(part.get("description"), str) else part

    return json.loads(json.dumps(content), object_hook=emptied)


def due_time(timer):
    return datetime.datetime.fromisoformat(timer["due"]).timestamp()


def record(node, stripe):
    """Fills the node, backs it up and stops it. Returns the recordings by name."""
    with Receiver() as receiver:
        stored_market = StoredMarket(node, receiver)
        format_8 = StoredFormat8(stored_market, stripe)
        format_9 = StoredFormat9(format_8)
        market, paths = stored_market.description(), stored_market.paths() | format_8.paths
        books.verify(node.admin)
    # Let the short timers fire, such as those of reminders, so that none fires during a test. Some
    # of them set a second one.
    for _ in range(2):
        node.stop()
        node.clock.advance(2 * HOUR_S)
        restarted_at = node.clock.now()
        node.restart()
        books.verify(node.admin)
    releases.wait_for_search(node)

    market["tokens"] = {role: one["session"]["access_token"]
                        for role, one in market["people"].items()} | {"key": market.pop("api_key")}
    clients = releases.clients_of(node, market["tokens"])
    documents = releases.read_documents(node)
    # Refunds and order groups are parts of entities; only responses have their ids.
    ids = stored_ids(node)
    named = re.findall(r"\b(?:rfd|grp)_\w{29}",
                       json.dumps(read_responses(clients, documents, ids, paths)))
    responses = read_responses(clients, documents, sorted({*ids, *named}), paths)
    signed_at = node.clock.now()
    format_8.add_signed_tokens()
    books.verify(node.admin)
    entities = {one: releases.read_entity(clients[OPERATOR], one) for one in stored_ids(node)}
    releases.output_of("backup", "create", "--admin", node.admin,
                       environment=releases.backup_variables(node.directory / "backup"))
    interface = {"documents": documents, "metrics": releases.read_metrics(node),
                 "event_types": releases.read_event_types(node), "options": releases.read_options(),
                 "commands": releases.read_commands(),
                 "asyncapi": asyncapi.read_document(node.http)}
    market["data_format"] = clients[OPERATOR].get("/admin/format").expect(200)["data_format"]
    assert node.stop() == 0, node.log_tail()
    market |= {"options": OPTIONS, "stopped_at": int(node.clock.now()),
               "format_8": format_8.open_work, "format_9": format_9.open_work}
    assert market["stopped_at"] < signed_at + 120, (
        "The upload address could expire during a test. Record again.")
    for entity, stored in entities.items():
        # An entity can still list a timer that has fired without an event. `verify` has shown that
        # no timer is overdue.
        stored["timers"] = [one for one in stored["timers"] if due_time(one) > restarted_at]
        if entity == format_8.open_work["upload"]["upload_id"]:
            continue  # its timer fires only after its address has expired
        for timer in stored["timers"]:
            assert due_time(timer) > market["stopped_at"] + HOUR_S, (
                f"The timer {timer} of {entity} could fire during a test. Record again.")
    return {"interface": without_descriptions(interface), "market": market, "responses": responses,
            "entities": entities}


def without_local_details(entry):
    is_rocksdb_log = pathlib.PurePath(entry.name).name.startswith("LOG")  # names local paths
    entry.uid, entry.gid, entry.uname, entry.gname = 0, 0, "", ""
    return None if is_rocksdb_log else entry


def write_archive(target, folder, recordings):
    for name, content in recordings.items():
        (folder / f"{name}.json").write_text(json.dumps(content, separators=(",", ":")))
    with tarfile.open(target, "w:xz", preset=8 | lzma.PRESET_EXTREME) as archive:
        for name in [*(f"{name}.json" for name in recordings), "data", "backup"]:
            archive.add(folder / name, name, filter=without_local_details)


def main():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=pathlib.Path, help="the resalehub of the release")
    parser.add_argument("name", help="the short hash of its commit")
    arguments = parser.parse_args()
    os.environ["RESALEHUB_BINARY"] = str(arguments.program.resolve())
    target = releases.FOLDER / f"{arguments.name}.tar.xz"
    options = OPTIONS | ShiftedClock.TRUSTED | {"backup.secret": releases.BACKUP_SECRET,
                                                "trouble.interval_ms": 500}
    with (ShiftedClock(INVOICED_DAY) as clock, FakeStripe() as stripe,
          Node(options | {"stripe.url": stripe.url}, clock=clock) as node):
        recordings = record(node, stripe)
        write_archive(target, node.directory, recordings)
    size = target.stat().st_size
    print(f"{target.name}: {size} bytes, {len(recordings['entities'])} entities, "
          f"{sum(map(len, recordings['responses'].values()))} responses")
    return "The archive is too large." if size > ARCHIVE_BYTES_MAX else 0


if __name__ == "__main__":
    sys.exit(main())
