"""An imported person whose account is here already: no ban is lost silently."""

import json

import pytest
from harness.codes import confirm
from harness.market_files import listing, person, run_import, write_market

OPTIONS = {"cluster.partitions": 1}
DOUBTS = [
    ({"status": "banned"}, ":2: /status: is banned"),
    ({"status": "suspended"}, ":2: /status: is suspended"),
    ({"email_verified": False}, ":2: /email_verified: is not true"),
]


@pytest.fixture
def local(market):
    account = market.person()
    confirm(account, "verify_email")
    return account


@pytest.fixture
def bring(node, tmp_path):
    def run(record):
        records = [record, listing("l", record["id"])]
        path = write_market(tmp_path / "market.ndjson", records, source=tmp_path.name)
        return run_import(node, path, "--json")

    return run


@pytest.mark.parametrize(("members", "line"), DOUBTS)
def test_a_doubtful_join_is_refused_until_it_is_allowed(bring, local, members, line):
    record = person("old", email=local.email, **members)
    refused = bring(record)
    assert refused.returncode == 2 and line in refused.stderr and "allow_join" in refused.stderr
    assert "seller" not in local.api.get("/v1/me").json["capabilities"]

    allowed = bring(record | {"allow_join": True})
    assert allowed.returncode == 0 and line in allowed.stderr, allowed.stderr
    assert local.id in allowed.stderr and json.loads(allowed.stdout)["account_warnings"] == 1
    assert "seller" in local.api.get("/v1/me").json["capabilities"]
    assert bring(record).returncode == 0


def test_a_ban_since_an_earlier_import_is_reported(bring):
    assert "/status" not in bring(person("late")).stderr
    ended = bring(person("late", status="banned"))
    assert ended.returncode == 0 and ":2: /status: is banned" in ended.stderr, ended.stderr
