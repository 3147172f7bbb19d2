"""Fills a node with settings, people, listings, questions, conversations, offers and orders.

    python3 demo URL [ADMIN_URL]      a running node; owner and staff need its admin listener
    python3 demo PROGRAM [OPTION...]  starts `PROGRAM serve OPTION...`, fills it, and waits for it
"""

import importlib.util
import pathlib
import sys

if not importlib.util.find_spec("PIL"):
    sys.exit(f"The demo needs Pillow, which {sys.executable} does not have. "
             "On Debian: apt install python3-pil")

sys.dont_write_bytecode = True  # removing the Debian package would leave these files behind
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))

from demo.node import start_and_fill
from demo.stock import fill


def main(words: list[str]) -> int:
    if not words:
        sys.exit(__doc__)
    if words[0].startswith("http://"):
        fill(*(url.removeprefix("http://").rstrip("/") for url in words))
        return 0
    return start_and_fill(words[0], words[1:])


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
