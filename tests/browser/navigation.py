"""Opens the shop's pages without loading the shop again, and waits for a page's data."""

from conftest import WAIT_MS
from playwright.sync_api import expect

LOADING = "[data-served], .loading, .spinner, .progress:not([hidden]), .cards[aria-busy=true]"
NAVIGATE = """async ({path, loading, waitMs}) => {
  const deadline = performance.now() + waitMs;
  async function nextFrame() {
    if (performance.now() > deadline) throw Error(`${location.href} did not load`);
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  }
  // React keeps the elements and the state that two pages share. With the page "not found" in
  // between, each page starts afresh, and a new <main> proves that it has rendered.
  for (const address of ['/no/such/page', path]) {
    const previous = document.querySelector('main');
    const idx = history.state.idx + 1;
    history.pushState({idx, key: `test-${idx}`}, '', address);
    dispatchEvent(new PopStateEvent('popstate'));
    while (previous.isConnected) await nextFrame();
  }
  // The progress bar appears only after the render that starts a query.
  for (let idleFrames = 0; idleFrames < 2; ) {
    await nextFrame();
    idleFrames = document.querySelector(loading) ? 0 : idleFrames + 1;
  }
}"""


def wait_until_loaded(page):
    expect(page.get_by_role("heading", level=1)).to_be_visible()
    expect(page.locator(LOADING)).to_have_count(0)


def navigate(page, path):
    """Opens a page through the shop's router, and waits until it shows its data. A new tab loads
    the shop first. Use `page.goto` to open or to leave the page "not found"."""
    if page.url == "about:blank":
        page.goto(path)
        wait_until_loaded(page)
    else:
        page.evaluate(NAVIGATE, {"path": path, "loading": LOADING, "waitMs": WAIT_MS})
