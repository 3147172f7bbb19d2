"""Market files (docs/reference/market-file.md), and the command that imports them."""

import datetime
import json
import pathlib
import subprocess
import tempfile
import uuid

from harness.node import binary, clean_environment
from harness.waiting import TIMEOUT_FACTOR

PRICE = {"amount": 4500, "currency": "EUR"}
# Of codes.PASSWORD.
PASSWORD_HASH = ("$argon2id$v=19$m=256,t=2,p=1$c29tZXNhbHQxMjM0NTY3OA"
                 "$i3Pb0KdTeP/0Bd8tO/L+JlMEsFq1fWfUenX+TCC4Uwg")


def person(id, **members):
    return {"type": "person", "id": id, "email": f"{id}@example.org", "email_verified": True,
            "display_name": id.capitalize(), "created_at": "2019-03-01T09:00:00Z"} | members


def listing(id, seller, **members):
    return {"type": "listing", "id": id, "seller": seller, "title": "Blue bicycle",
            "category": "bikes", "price": PRICE, "created_at": "2020-05-02T10:00:00Z"} | members


def order(id, buyer, seller, listing, **members):
    return {"type": "order", "id": id, "buyer": buyer, "seller": seller,
            "placed_at": "2021-06-03T11:00:00Z",
            "lines": [{"listing": listing, "title": "Blue bicycle", "unit_price": PRICE}]} | members


def market_text(records, source="old-shop", **header):
    """Returns the file of these records, with its first and its last line."""
    lines = [{"type": "market", "format": 1, "source": source} | header, *records, {"type": "end"}]
    return "".join(json.dumps(line, ensure_ascii=False) + "\n" for line in lines)


def write_market(path, records, source="old-shop", **header):
    path.write_text(market_text(records, source, **header), encoding="utf-8")
    return path


def start_import(node, path, *flags):
    """Starts the command with pipes for its output. Of several nodes it is given the first."""
    admin = (node if hasattr(node, "admin") else node[0]).admin
    return subprocess.Popen(
        [binary(), "market", "import", str(path), "--admin", admin,
         "--retry-seconds", str(20 * TIMEOUT_FACTOR), *map(str, flags)],
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
        env=clean_environment())


def finish_import(process):
    try:
        printed, errors = process.communicate(timeout=120 * TIMEOUT_FACTOR)
    finally:
        process.kill()
    return subprocess.CompletedProcess(process.args, process.returncode, printed, errors)


def run_import(node, path, *flags):
    return finish_import(start_import(node, path, *flags))


def counts_of(ended):
    """Returns {type: (created, unchanged)} of a successful import with --json."""
    assert ended.returncode == 0, ended.stderr
    return {one["type"]: (one["created"], one["unchanged"])
            for one in json.loads(ended.stdout)["counts"]}


def imported(node, tmp_path, records, **header):
    path = write_market(tmp_path / "market.ndjson", records, **header)
    return counts_of(run_import(node, path, "--json"))


def import_account(market, email, name):
    """Creates an account with an unverified address, without any mail."""
    now = datetime.datetime.fromtimestamp(market.visitor().get("/v1/legal").time, datetime.UTC)
    record = person(uuid.uuid4().hex, email=email, email_verified=False, display_name=name,
                    password_hash=PASSWORD_HASH, created_at=f"{now:%Y-%m-%dT%H:%M:%SZ}")
    with tempfile.TemporaryDirectory() as folder:
        imported(market, pathlib.Path(folder), [record])
