"""Counts the texts of a file that get a warning, on a node that this script starts.

    build/python/bin/python bench/text_warnings.py [--list] FILE...

A file has one text in a line. Lines that begin with "#" are skipped. A host in a text is never
visited or resolved.
"""

import argparse
import collections
import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parent.parent / "tests" / "process"))

from harness.node import Node
from harness.story import Market, Person


def measure(person: Person, file: pathlib.Path, lists_texts: bool) -> None:
    counts: collections.Counter[str] = collections.Counter()
    for text in file.read_text(errors="replace").split("\n"):
        if not text.strip() or text.startswith("#"):
            continue
        response = person.api.post("/v1/text-checks", {"text": text})
        if response.status in (400, 413, 422):
            counts["not valid as a message"] += 1
            continue
        warnings = response.expect(200)["warnings"]
        counts.update(["with a warning" if warnings else "without a warning", *warnings])
        counts["checked"] += 1
        if lists_texts:
            print(",".join(warnings) or "-", text, sep="\t")
    print(file)
    for name, count in counts.most_common():
        print(f"  {name:24}{count:7}{count / max(counts['checked'], 1):9.2%}")


def main() -> None:
    parser = argparse.ArgumentParser(description="Counts the texts that get a warning.")
    parser.add_argument("files", nargs="+", type=pathlib.Path, metavar="FILE")
    parser.add_argument("--list", action="store_true", help="print each text with its warnings")
    arguments = parser.parse_args()
    with Node({}) as node:
        person = Market(node.http, node.admin).person()
        for file in arguments.files:
            measure(person, file, arguments.list)


if __name__ == "__main__":
    main()
