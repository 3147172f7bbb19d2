"""Imported password hashes that cost more than the node's own."""

import json
import time
from concurrent.futures import ThreadPoolExecutor, as_completed

import pytest

from harness.client import Client
from harness.market_files import imported, person, run_import, write_market
from harness.story import PASSWORD, Market

BCRYPT_14 = "$2a$14$xoSvrPnsC1gwX54vf7o3qOPvIORhsNlmZxnzAQXRKuNQTPk9Zc9.."
OWN_ID = "usr_VF413HFM8DKN4HV8VW6KXXS31Z5N3"


def test_guesses_at_a_costly_hash_leave_other_sign_ins_alone(start_node, tmp_path):
    node = start_node({"auth.argon2_queue": 1})
    local = Market(node.http).person()
    imported(node, tmp_path, [person("old", password_hash=BCRYPT_14)])

    def sign_in(email):
        body = json.dumps({"email": email, "password": PASSWORD})
        return Client(node.http).exchange("POST", "/v1/auth/login", body,
                                          {"Content-Type": "application/json"}).status

    with ThreadPoolExecutor(2) as threads:
        guesses = as_completed([threads.submit(sign_in, "old@example.org") for _ in range(2)])
        assert next(guesses).result() == 503  # the other guess fills the queue
        assert sign_in(local.email) == 200
        assert next(guesses).result() == 401


def test_a_refused_sign_in_takes_half_a_second_whatever_the_hash(start_node, tmp_path):
    node = start_node()
    imported(node, tmp_path, [person("old", password_hash=BCRYPT_14.replace("$14$", "$04$"))])
    for email in "old@example.org", "nobody@example.org", Market(node.http).person().email:
        started = time.monotonic()
        Client(node.http).post("/v1/auth/login", {"email": email, "password": "guess"}).expect(401)
        assert time.monotonic() - started >= 0.5, email


@pytest.mark.parametrize(("options", "costs", "is_accepted"), [
    ({}, "m=4194304,t=1", False),
    ({}, "m=262144,t=100", False),
    ({"auth.argon2_memory_bytes": 257 << 20}, "m=263168,t=1", True)])
def test_own_ids_allow_the_hashes_of_this_node(start_node, tmp_path, options, costs, is_accepted):
    hashed = f"$argon2id$v=19${costs},p=1$c29tZXNhbHQxMjM0NTY3OA$c29tZXNhbHQxMjM0NTY3OA"
    path = write_market(tmp_path / "own.ndjson", [person(OWN_ID, password_hash=hashed)],
                        own_ids=True)
    ended = run_import(start_node(options), path)
    assert (ended.returncode == 0) == is_accepted, ended.stderr
    assert ("too costly" in ended.stdout + ended.stderr) != is_accepted
