"""The intended breaks of the interface, from tests/releases/breaks.txt. Each line there has a
pattern, a tab, and a sentence that CHANGELOG.md has. A pattern matches the name of a change, such
as `route GET /v1/orders/{}/items`; docs/internals/testing.md lists the kinds of names."""

import fnmatch
import re
from collections.abc import Iterable

from harness.releases import FOLDER

FILE = FOLDER / "breaks.txt"
OPERATION = r"(?:GET|PUT|POST|PATCH|DELETE) /[^\s:]*"
PLACE = r"(?:response \w+|request body|request \w+ [\w-]+)\S*"
# The sentences of compatibility.py, each with the name of its change. The first match counts.
NAMES = [
    (rf"({OPERATION}) is missing", r"route \1"),
    (rf"({OPERATION}): ({PLACE}) lost the value (.*)", r"field \1 \2 = \3"),
    (rf"({OPERATION}): ({PLACE}) (?:no longer accepts|is never) (\w+).*", r"field \1 \2 as \3"),
    (rf"({OPERATION}): ({PLACE}) .*", r"field \1 \2"),
    (rf"({OPERATION}): .*", r"route \1"),
    (r"(resalehub[\w -]*) is missing", r"command \1"),
    (r"(resalehub[\w -]*): (argument \d+|\S+) .*", r"flag \1 \2"),
    (r"((?:option|metric|schema|event) [^\s:]+).*", r"\1"),
    (r"(\w+): ([\w.]+)(?:: (\S*))? .*", r"message \1 \2\3"),
]
# No line excuses a change of what people wrote, or of the records of trade and money.
KEPT = re.compile(
    r"value .*[._](id|title|description|text|email|display_name)|"
    r"value GET \S*/(orders|payments|refunds|payouts|earnings|balance|statement|invoices|ledger"
    r"|journal)\b\S* .*\.(amount|currency|quantity|status|\w+_at)"
)


def read_lines() -> list[tuple[str, str]]:
    """Returns the pattern and the sentence of each break."""
    lines = FILE.read_text().splitlines() if FILE.exists() else []
    rows = (line.partition("\t") for line in lines)
    return [
        (pattern.strip(), sentence)
        for pattern, _, sentence in rows
        if pattern.strip() and not pattern.startswith("#")
    ]


def name_of(change: str) -> str:
    """Returns the name of a change of the interface."""
    change = re.sub(r": (query|header) parameter ", r": request \1 ", change)
    change = re.sub(r": request(?=[.\[]| (?!query|header))", ": request body", change)
    change = change.replace(": the request body", ": request body").replace(".*", "[]")
    for pattern, name in NAMES:
        if found := re.fullmatch(pattern, change):
            return found.expand(name)
    return change


def name_of_response_change(operation: str, is_visitor: bool, change: str) -> str | None:
    """Returns the name of a change of a recorded response, or None if nothing may excuse it."""
    if found := re.fullmatch(r"\.body(\S*) (is missing|changed from .*)", change):
        place = re.sub(r"\[\d+\]", "[]", found[1])
        if found[2] == "is missing" and place:
            return f"field {operation} response 200{place}"
        name = f"value {operation} {place}"
        if place and not KEPT.fullmatch(name):
            return name
    is_refused = re.fullmatch(r"\.status changed from 200 to 4\d\d|\.body is missing", change)
    return f"answer {operation}" if is_visitor and is_refused else None


def is_listed(name: str | None, patterns: Iterable[str]) -> bool:
    return name is not None and any(
        fnmatch.fnmatchcase(name, one.replace("[", "[[]")) for one in patterns
    )


def unlisted(changes: Iterable[tuple[str, str | None]]) -> list[str]:
    """Returns those changes, each given with its name, that breaks.txt does not list."""
    patterns = [pattern for pattern, _ in read_lines()]
    return [
        f'{change} ("{name}")' if name else change
        for change, name in changes
        if not is_listed(name, patterns)
    ]


def unlisted_in_interface(changes: Iterable[str]) -> list[str]:
    return unlisted((one, name_of(one)) for one in changes)
