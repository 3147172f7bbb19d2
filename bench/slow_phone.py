"""Measures the shop on a phone with a cold cache, at 1.6 Mbit/s and 150 ms.

    build/python/bin/python bench/slow_phone.py [NAME...]

It needs what `./test browser` installs and builds. Chromium slows the network down; the processor
is that of this machine. Each figure is the median of several new browsers. The exit status is 1 if
one misses its target.
"""

import argparse
import contextlib
import os
import pathlib
import shutil
import statistics
import sys
import tempfile
import time
from collections.abc import Iterator

from PIL import Image
from playwright.sync_api import Browser, Page, sync_playwright

ROOT = pathlib.Path(__file__).resolve().parent.parent
sys.path.append(str(ROOT / "tests" / "process"))

from harness import pictures
from harness.node import Node
from harness.story import PASSWORD, Market, Person

PHONE = {"viewport": {"width": 390, "height": 844}, "device_scale_factor": 3, "is_mobile": True,
         "has_touch": True, "locale": "en-GB"}
BYTES_PER_S = 1_600_000 / 8
NETWORK = {"offline": False, "latency": 150, "downloadThroughput": BYTES_PER_S,
           "uploadThroughput": BYTES_PER_S}
OPTIONS = {"auth.argon2_queue": 10_000, "orders.hold_until_completed": "false"}
ROUNDS = 5
Rows = list[tuple[str, float, float | None]]
FRONT_PAGE_LISTINGS = 24

# The scripts of the page have run when the root loses its mark.
NOTE_TAKE_OVER = """new MutationObserver(() => window.takenOverAt ??= performance.now())
    .observe(document, {subtree: true, attributeFilter: ['data-served']})"""
FRONT_PAGE_TIMES = """() => {
    const [paint] = performance.getEntriesByName('first-contentful-paint');
    const [photo] = performance.getEntriesByName(document.querySelector('.card img').currentSrc);
    return paint && photo && window.takenOverAt &&
        [paint.startTime, Math.max(paint.startTime, photo.responseEnd), window.takenOverAt];
}"""


@contextlib.contextmanager
def slow_phone(browser: Browser, market: Market, person: Person | None = None) -> Iterator[Page]:
    """Yields the page of a new browser on the slow network, signed in if there is a person."""
    context = browser.new_context(base_url=f"http://{market.http}", **PHONE)
    if person:
        login = {"email": person.email, "password": PASSWORD, "cookie": True}
        assert context.request.post("/v1/auth/login", data=login).ok
    page = context.new_page()
    session = context.new_cdp_session(page)
    session.send("Network.enable")
    session.send("Network.emulateNetworkConditions", NETWORK)
    yield page
    context.close()


def detailed_photograph(seed: int) -> Image.Image:
    """Returns a picture with detail at every scale, which compresses as badly as a real one."""
    size = (1200, 900)
    picture = pictures.photograph(seed, size, grain=150)
    for grain, share in (30, 0.35), (6, 0.2):
        picture = Image.blend(picture, pictures.photograph(seed, size, grain=grain), share)
    return picture


def measure_front_page(browser: Browser, market: Market) -> Rows:
    seller = market.seller()
    for number in range(FRONT_PAGE_LISTINGS):
        photo = pictures.upload(seller, pictures.encode(detailed_photograph(number)))
        seller.sell(title=f"Blue bicycle {number}", images=[photo["id"]])
    rounds = []
    for _ in range(ROUNDS):
        with slow_phone(browser, market) as page:
            page.add_init_script(NOTE_TAKE_OVER)
            html = page.goto("/", wait_until="commit")
            page.locator(".card").first.wait_for(state="attached")
            rounds.append(page.wait_for_function(FRONT_PAGE_TIMES, polling=200).json_value())
            assert "Blue bicycle" in html.text(), "the first paint has no listings"
    cards, photo, scripts = (statistics.median(times) / 1000 for times in zip(*rounds, strict=True))
    return [("front page: listings are shown", cards, 1.2),
            ("front page: the first photo is complete", photo, 1.2),
            ("front page: the shop has taken over", scripts, None)]


def seconds_to_upload(browser: Browser, market: Market, file: bytes) -> float:
    """Returns the time from choosing the file until the server has stored the picture."""
    with (slow_phone(browser, market, market.seller()) as page,
          tempfile.NamedTemporaryFile(suffix=".jpg") as chosen):
        # Playwright would copy a buffer into the page by a script, which would count as upload.
        pathlib.Path(chosen.name).write_bytes(file)
        page.goto("/sell/new")
        chooser = page.get_by_label("Add pictures")
        chooser.wait_for(state="attached")
        with page.expect_response("**/complete") as completed:
            start = time.monotonic()
            chooser.set_input_files(chosen.name)
        assert completed.value.ok
        return time.monotonic() - start


def measure_upload(browser: Browser, market: Market) -> Rows:
    photo = pictures.grainy_photograph()
    rows: Rows = []
    # An upright photo keeps more pixels, because the limit is on its width.
    for name, orientation in ("wide", 1), ("upright", 6):
        exif = Image.Exif()
        exif[0x0112] = orientation
        file = pictures.encode(photo, quality=91, exif=exif.tobytes())
        seconds = statistics.median(seconds_to_upload(browser, market, file) for _ in range(ROUNDS))
        rows.append((f"upload: 12 megapixels, {len(file) / 1e6:.1f} MB, {name}", seconds, 6))
    return rows


# Each function gets a market of its own. It returns rows of a sentence, seconds and their limit.
MEASUREMENTS = {
    "front_page": measure_front_page,
    "upload": measure_upload,
}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="NAME", help=", ".join(MEASUREMENTS))
    names = parser.parse_args().names or list(MEASUREMENTS)
    if unknown := set(names) - set(MEASUREMENTS):
        parser.error(f"there is no measurement {unknown.pop()}")
    all_hold = True
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=ROOT / "tests/browser/chromium.sh",
            env=os.environ | {"CHROMIUM": shutil.which("chromium-headless-shell")})
        for name in names:
            with Node(OPTIONS) as node:
                rows = MEASUREMENTS[name](browser, Market(node.http, node.admin))
            for sentence, seconds, limit in rows:
                holds = limit is None or seconds <= limit
                verdict = f"  at most {limit} s: {'ok' if holds else 'MISSED'}" if limit else ""
                print(f"{sentence:48}{seconds:6.2f} s{verdict}", flush=True)
                all_hold &= holds
    return 0 if all_hold else 1


if __name__ == "__main__":
    sys.exit(main())
