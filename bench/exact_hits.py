"""Checks that the exact hits for common words have the word, on a node that this script starts.

    build/python/bin/python bench/exact_hits.py [--skip N] [--word WORD]... FILE...

A file is a JSON array of English ads, each with a "title" and the lines of a "description". WordNet
(Debian's wordnet-base) judges which words are forms of each other, so the judge shares no rule with
the search. The market has no synonyms. The exit status is 1 if a hit lacks its word.
"""

import argparse
import collections
import itertools
import json
import pathlib
import re
import sys
import unicodedata
from collections.abc import Iterator
from urllib.parse import urlencode

sys.path.append(str(pathlib.Path(__file__).resolve().parent.parent / "tests" / "process"))

from harness.advertising import send_file, wait_for_job
from harness.node import Node
from harness.safeguards import lift
from harness.story import Market, Person, euros
from harness.waiting import wait_until

WORD_COUNT = 200
ADS_PER_FILE = 200
FIRST_PRICE = 1000  # the price of a hit tells which ad it is
INCH_SIGN = re.compile(r"""(?<=\d)(["“”]|['’′]{2})""")
# The rules of detachment in WordNet's morphy(7), as ending:replacement.
ENDINGS = {
    "noun": "s: ses:s xes:x zes:z ches:ch shes:sh men:man ies:y",
    "verb": "s: ies:y es:e es: ed:e ed: ing:e ing:",
}


def read_lemmas(folder: pathlib.Path) -> dict[str, set[str]]:
    """Returns the nouns and verbs of which each word is a form."""
    lemmas = collections.defaultdict(set)
    for kind, rules in ENDINGS.items():
        for lemma in re.findall(r"^([a-z]+) ", (folder / f"index.{kind}").read_text(), re.M):
            lemmas[lemma].add(lemma)
            for ending, replacement in (rule.split(":") for rule in rules.split()):
                if lemma.endswith(replacement):
                    lemmas[lemma.removesuffix(replacement) + ending].add(lemma)
        for form, *bases in map(str.split, (folder / f"{kind}.exc").read_text().splitlines()):
            lemmas[form].update(bases)
    return lemmas


def read_ads(files: list[pathlib.Path]) -> Iterator[dict[str, str]]:
    def clean(text: str, length: int) -> str:
        return "".join(one if one.isprintable() else " " for one in text[:length]).strip()

    for file in files:
        for ad in json.loads(file.read_text()):
            description = clean(" ".join(ad["description"]), 4000)
            yield {"title": clean(ad["title"], 140), "description": description}


def words_of(text: str) -> list[str]:
    plain = re.sub("[\u0300-\u036f]", "", unicodedata.normalize("NFKD", text.replace("™", " ")))
    return re.findall("[a-z]+", INCH_SIGN.sub(" inch ", plain.lower()))


def joined_neighbours(ad: dict[str, str]) -> set[str]:
    """Returns "iphone" for "i phone" in the title, and "mens" for "men's" anywhere."""
    pairs = {a + b for a, b in itertools.pairwise(words_of(ad["title"]))}
    return pairs.union(words_of(re.sub("['’´&.]", "", " ".join(ad.values()))))


def publish(seller: Person, ads: list[dict[str, str]]) -> None:
    lines = [
        json.dumps(dict(ad, category="other", condition="good", price=euros(FIRST_PRICE + n)))
        for n, ad in enumerate(ads)
    ]
    for first in range(0, len(lines), ADS_PER_FILE):
        file = "\n".join(lines[first : first + ADS_PER_FILE])
        started = send_file(seller, file, "?status=published", "application/x-ndjson")
        wait_for_job(seller, started.expect(201))
    wait_until(lambda: seller.api.get("/v1/search").json["total"] == len(ads), "all ads are found")


def exact_hits(person: Person, word: str) -> Iterator[int]:
    query = {"q": word, "match": "exact", "facets": "false", "limit": "100"}
    while True:
        page = person.api.get(f"/v1/search?{urlencode(query)}").expect(200)
        yield from (hit["price"]["amount"] - FIRST_PRICE for hit in page["hits"])
        if not page["page"]["next_cursor"]:
            return
        query["cursor"] = page["page"]["next_cursor"]


def main() -> int:
    parser = argparse.ArgumentParser(description="Checks that exact hits have their word.")
    parser.add_argument("files", nargs="+", type=pathlib.Path, metavar="FILE")
    parser.add_argument("--wordnet", type=pathlib.Path, default="/usr/share/wordnet")
    parser.add_argument("--skip", type=int, default=0, help="leave out the N most common words")
    parser.add_argument("--word", action="append", default=[], help="check this word too")
    arguments = parser.parse_args()
    lemmas = read_lemmas(arguments.wordnet)
    ads = list(read_ads(arguments.files))
    titles = [words_of(ad["title"]) for ad in ads]
    texts = [set(words_of(" ".join(ad.values()))) for ad in ads]
    counted = collections.Counter(w for title in titles for w in title if w[2:] and w in lemmas)
    common = [word for word, _ in counted.most_common()][arguments.skip :][:WORD_COUNT]
    vocabulary = set().union(*texts)
    totals: collections.Counter[str] = collections.Counter()
    with Node({"limits.imports_per_h": 1000}) as node:
        market = Market(node.http, node.admin)
        settings = market.operator().get("/admin/market").expect(200)
        for language in settings["languages"]:
            language["synonyms"] = []
        market.operator().put("/admin/market", settings).expect(200)
        lift(node, "spam_holds")  # one seller publishes the ads of thousands
        seller = market.seller()
        publish(seller, ads)
        for word in common + arguments.word:
            own = lemmas[word] | {word}
            forms = own | {one for one in vocabulary if not own.isdisjoint(lemmas[one])}
            hits = set(exact_hits(seller, word))
            others = {n for n in hits if forms.isdisjoint(texts[n])}
            wrong = {n for n in others if forms.isdisjoint(joined_neighbours(ads[n]))}
            missed = {n for n, text in enumerate(texts) if word in text} - hits
            totals["exact hits"] += len(hits)
            totals["hits that have the word in two parts"] += len(others - wrong)
            totals["wrong hits"] += len(wrong)
            totals["ads with the very word that are no exact hit"] += len(missed)
            if wrong:
                print(f"{word}: {len(wrong)} of {len(hits)}, such as {ads[min(wrong)]['title']}")
    for name, count in totals.items():
        print(f"{count:8} {name}")
    return int(totals["wrong hits"] > 0)


if __name__ == "__main__":
    sys.exit(main())
