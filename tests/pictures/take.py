"""Takes the screenshots of pictures.toml from a temporary demo, and writes them to docs/images/.

`./run --pictures [NAME...]` calls this. It ends with status 1 if a picture could not be taken;
that picture keeps its old file.
"""

import argparse
import dataclasses
import io
import os
import pathlib
import shutil
import sys
import tomllib
import traceback

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
sys.path += [str(ROOT / "tests" / "process"), str(ROOT)]

import scenes
from demo.shop import PASSWORD
from harness.waiting import wait_until
from PIL import Image
from playwright.sync_api import Browser, Page, expect, sync_playwright
from running_demo import RunningDemo

IMAGES = ROOT / "docs" / "images"
WAIT_MS = 60_000
MARGIN = 11  # around a cropped element, in CSS pixels
BYTES_WANTED = 48_000
QUALITIES = (90, 82, 74, 66)  # small text blurs below the last one
LOADING = "[data-served], .loading, .spinner, .progress:not([hidden])"
# Lazy images never load while they are hidden or outside the window.
HAS_IMAGES = """document.fonts.status === 'loaded' && [...document.images].every((image) => {
  const {top, left} = image.getBoundingClientRect();
  return image.naturalWidth || !image.checkVisibility() || top >= innerHeight || left >= innerWidth;
})"""
# Playwright's "networkidle" does not cover the requests that follow a click.
COUNT_REQUESTS = """{
  const send = fetch;
  window.openRequests = 0;
  window.fetch = (...words) => (openRequests++, send(...words).finally(() => openRequests--));
}"""
IS_IDLE = """async () => {
  for (let frame = 0; frame < 8 && !openRequests; frame++) await new Promise(requestAnimationFrame);
  return !openRequests;
}"""
# Keeps the shop from loading all its other pages in the background.
SAVE_DATA = "Object.defineProperty(navigator.connection, 'saveData', {value: true})"


@dataclasses.dataclass
class Picture:
    """An entry of pictures.toml, which explains the members."""

    name: str
    shows: str
    person: str = "admin"
    path: str = ""
    scene: str = ""
    width: int = 1100
    height: int = 1500
    is_phone: bool = False
    crop: str = "main"
    until: str = ""


def read_table() -> dict[str, Picture]:
    table = tomllib.loads((HERE / "pictures.toml").read_text(encoding="utf-8"))
    return {name: Picture(name, **entry) for name, entry in table.items()}


def find_edges(page: Page, selector: str) -> tuple[float, float, float, float]:
    """Returns the left, top, right and bottom edge of the first match, with the margin."""
    box = page.locator(selector).first.bounding_box()
    if box is None:
        raise LookupError(f"{selector} is not visible")
    top_margin = -1 if selector == "main" else MARGIN  # the shop's header touches `main`
    return (box["x"] - MARGIN, box["y"] - top_margin,
            box["x"] + box["width"] + MARGIN, box["y"] + box["height"] + MARGIN)


def capture(page: Page, picture: Picture) -> bytes:
    """Waits until the page is complete, and returns a PNG file."""
    expect(page.get_by_text(picture.shows).filter(visible=True).first).to_be_visible()
    page.evaluate("document.activeElement.blur(); scrollTo(0, 0)")
    page.mouse.move(0, 0)
    expect(page.locator(LOADING)).to_have_count(0)
    wait_until(lambda: page.evaluate(HAS_IMAGES) and page.evaluate(IS_IDLE),
               "the page has all images and responses", WAIT_MS / 1000)
    window = (0, 0, picture.width, picture.height)
    left, top, right, bottom = find_edges(page, picture.crop) if picture.crop else window
    if picture.until:
        bottom = find_edges(page, picture.until)[3]
    return page.screenshot(animations="disabled", clip={
        "x": left, "y": top, "width": right - left, "height": bottom - top})


def encode_webp(png: bytes) -> bytes:
    """Uses the best quality that is small enough, or else the lowest."""
    image = Image.open(io.BytesIO(png)).convert("RGB")
    for quality in QUALITIES:
        file = io.BytesIO()
        image.save(file, "WEBP", quality=quality)
        if file.tell() <= BYTES_WANTED:
            break
    return file.getvalue()


def take(browser: Browser, market: RunningDemo, picture: Picture) -> bytes:
    with market.scene_cleanup, browser.new_context(
            base_url=f"http://{market.node.http}", locale="en-GB", timezone_id="Europe/Berlin",
            viewport={"width": picture.width, "height": picture.height},
            is_mobile=picture.is_phone, has_touch=picture.is_phone,
            reduced_motion="reduce") as context:
        context.set_default_timeout(WAIT_MS)
        context.add_init_script(SAVE_DATA)
        context.add_init_script(COUNT_REQUESTS)
        if picture.person:
            context.request.post("/v1/auth/login", fail_on_status_code=True, data={
                "email": f"{picture.person}@demo.example", "password": PASSWORD,
                "cookie": True})
        page = context.new_page()
        if picture.path:
            page.goto(picture.path)
        if picture.scene:
            getattr(scenes, picture.scene)(market, page)
        return encode_webp(capture(page, picture))


def take_all(market: RunningDemo, pictures: list[Picture]) -> list[str]:
    """Returns the names of the pictures that failed."""
    failed = []
    expect.set_options(timeout=WAIT_MS)
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=ROOT / "tests/browser/chromium.sh",
            args=["--disable-lcd-text", "--font-render-hinting=none"],
            env={**os.environ, "CHROMIUM": "chromium-headless-shell"})
        for picture in pictures:
            try:
                size = (IMAGES / f"{picture.name}.webp").write_bytes(take(browser, market, picture))
                print(f"{picture.name}: {size // 1000} kB", flush=True)
            except Exception:
                if not browser.is_connected():  # as after Ctrl-C
                    raise
                print(f"{picture.name}: {traceback.format_exc()}", file=sys.stderr)
                failed.append(picture.name)
    return failed


def main() -> None:
    table = read_table()
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("names", nargs="*", help="all pictures if there is none")
    arguments = parser.parse_args()
    names = arguments.names or table
    if unknown := [name for name in names if name not in table]:
        parser.error(f"no picture is named {unknown[0]}; the names are {', '.join(table)}")
    if not shutil.which("chromium-headless-shell"):
        sys.exit("chromium-headless-shell is not on the PATH")
    market = RunningDemo(arguments.program)
    if failed := take_all(market, [one for one in table.values() if one.name in names]):
        sys.exit(f"These pictures failed: {' '.join(failed)}")


if __name__ == "__main__":
    main()
