"""Deletes and exports accounts, and searches the files of nodes for canaries."""

import io
import secrets
import zipfile

from harness import books
from harness.waiting import wait_until

PROMPT_DELETION = {"accounts.deletion_grace_ms": 0}


def wait_until_erased(market, user_id):
    """An erasure pauses until the requests that were running at its start have passed their
    deadline. If the node has a shifted clock, this moves it through that pause."""
    operator = market.operator()
    clock = getattr(books.nodes[market.http][0], "clock", None)
    steps_s = [2] * 12  # less than clock.skew_max_ms in all, so the node sees no jump

    def is_erased():
        listed = operator.get("/admin/erasures")
        erasures = listed.json["data"] if listed.status == 200 else []
        statuses = [one["status"] for one in erasures if one["user_id"] == user_id]
        if clock and steps_s and "erasing" in statuses:
            clock.advance(steps_s.pop())
        return "erased" in statuses

    wait_until(is_erased, "the account is erased", 60, 0.2)
    operator.close()


def export(person):
    """Returns the contents of the files in a person's export, by their names."""
    response = person.api.get("/v1/me/export")
    assert response.status == 200, response
    with zipfile.ZipFile(io.BytesIO(response.body)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


class Canaries(dict):
    """Random values by their purpose.

    Log entries and table files are compressed with LZ4, which replaces repetitions and copies all
    other bytes. So the first occurrence of a random value in a block is readable, unless an
    accidental repetition splits it: the search also accepts a third of a value. Unlike a parser, it
    sees the stale parts of recycled files, too."""

    def __call__(self, purpose):
        value = "".join(secrets.choice("abcdefghijklmnopqrstuvwxyz") for _ in range(30))
        return self.setdefault(purpose, value.encode()).decode()

    def found_in(self, contents):
        return {purpose for content in contents for purpose, value in self.items()
                if any(value[at:at + 10] in content for at in (0, 10, 20))}

    def found_in_files(self, folder, pattern="**/*"):
        while True:
            try:
                return self.found_in(
                    [path.read_bytes() for path in list(folder.glob(pattern)) if not path.is_dir()])
            except FileNotFoundError:
                continue  # RocksDB has replaced a file
