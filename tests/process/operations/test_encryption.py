"""Encryption at rest: turning it on and off, rotation, and wrong secrets."""

import secrets

from harness.backups import signed_in
from harness.client import Client
from harness.erasure import Canaries
from harness.node import Node, free_port, run_program
from harness.shims import KillAfterSync
from harness.story import Market, Person
from harness.waiting import wait_until

OLD, NEW = secrets.token_hex(32), secrets.token_hex(32)
SMALL = {"cluster.partitions": 2, "storage.log_write_buffer_bytes": 65_536,
         "storage.state_write_buffer_bytes": 65_536}


def encrypted(secret, previous=None):
    return {"storage.encryption_secret": secret, "storage.previous_encryption_secret": previous}


def run_for(node, *words):
    """Runs a subcommand with the directory and the secrets of a node."""
    return run_program(*words, "--data-dir", node.data, environment=node.secret_variables())


def write_canaries(node):
    canary = Canaries()
    person = Person(Market(node.http, node.admin), canary("name"), canary("mail") + "@example.org")
    person.open_seller_account()
    for _ in range(10):
        person.sell(description=canary("description") + secrets.token_hex(5000))
    return person, canary


def assert_serves(node, person):
    """The old token shows that the cluster's secret is intact, too."""
    assert Client(node.http, person.api.token).get("/v1/me").expect(200)["email"] == person.email


def wait_until_reencrypted(node):
    admin = Client(node.admin)
    wait_until(lambda: b"\nresalehub_disk_files_to_reencrypt 0" in admin.get("/metrics").body,
               "all files have the current key", 30, show=node.log_tail)


def test_an_existing_directory_is_encrypted_and_decrypted_again(start_node):
    node = start_node(SMALL)
    person, canary = write_canaries(node)
    canary["cluster secret"] = (node.data / "keys/cluster").read_bytes()
    node.kill()
    assert canary.found_in_files(node.data) == set(canary)

    wait_until_reencrypted(node.restart(encrypted(NEW)))
    assert_serves(node, person)
    node.kill()
    assert Canaries(canary, secret=NEW.encode()).found_in_files(node.directory) == set()

    wait_until_reencrypted(node.restart(encrypted("none", NEW)))
    node.kill()
    assert canary.found_in_files(node.data) == set(canary)
    assert_serves(node.restart(encrypted(None)), person)


def test_a_rotation_survives_kills_and_ends_the_need_for_the_old_secret(start_node):
    with KillAfterSync() as killer:
        node = start_node(SMALL | encrypted(OLD), environment=killer.environment)
        person, canary = write_canaries(node)
        node.kill()
        node.options |= encrypted(NEW, OLD)
        for syncs in (*range(1, 12), 20, 30, 40):
            killer.arm(syncs)
            assert node.launch().wait() == -9, node.log_tail()
            assert canary.found_in_files(node.directory) == set()
        killer.disarm()
        assert "warning  files to re-encrypt" in run_for(node, "doctor")[1]
        node.options |= encrypted(NEW)
        assert "storage.previous_encryption_secret" in run_for(node, "serve")[2]

        wait_until_reencrypted(node.restart(encrypted(NEW, OLD)))
        assert "ok       files to re-encrypt: 0" in run_for(node, "doctor")[1]
        node.kill()
        assert_serves(node.restart(encrypted(NEW)), person)


def test_a_missing_or_wrong_secret_is_named_and_changes_nothing(start_node):
    def contents():
        return {path: path.read_bytes() for path in node.data.rglob("*") if path.is_file()}

    node = start_node(SMALL | encrypted(OLD))
    node.kill()
    before = contents()
    for options, sentence in ((encrypted(None), "is encrypted: set storage.encryption_secret"),
                              (encrypted(NEW), "is encrypted with another secret"),
                              (encrypted("short", OLD), "at least 32 random characters"),
                              (encrypted(None, OLD), "`none` to decrypt")):
        node.options |= options
        assert node.launch().wait() == 2 and sentence in node.log_tail(2), node.log_tail()
        status, printed, _ = run_for(node, "doctor")
        assert status == 1 and sentence in printed
    assert contents() == before


def test_a_restored_node_and_a_joining_node_write_nothing_plain(start_node, tmp_path):
    backups = {"backup.secret": secrets.token_hex(32), "backup.pause_ms": 10_000}
    source = start_node(SMALL | backups)
    person, canary = write_canaries(source)
    canary["cluster secret"] = (source.data / "keys/cluster").read_bytes()
    location, port = f"--backup.location={tmp_path}", free_port()
    assert run_for(source, "backup", "create", location, "--admin", source.admin)[0] == 0

    restored = Node(backups | encrypted(OLD) | {"links.port": port})
    assert run_for(restored, "backup", "restore", location)[0] == 0
    assert canary.found_in_files(restored.data) == set()
    with restored:
        joined = start_node(encrypted(NEW) | {"node.name": "n2", "join": f"127.0.0.1:{port}"})
        assert signed_in(joined, person).get("/v1/me").expect(200)["email"] == person.email
        assert canary.found_in_files(joined.data) == set()
