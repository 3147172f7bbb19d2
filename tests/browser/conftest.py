"""Fixtures of the browser tests: a running node for each test file, and people with a browser each.

The tests find elements by role and accessible name, as screen readers do.
"""

import contextlib
import os
import pathlib
import shutil
import sys

import pytest
from playwright.sync_api import expect, sync_playwright

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path += [str(ROOT / "tests" / "process"), str(ROOT)]

import surroundings  # noqa: E402
from harness import books  # noqa: E402
from harness.client import Client  # noqa: E402
from harness.node import Node  # noqa: E402
from harness.safeguards import lift  # noqa: E402
from harness.story import PASSWORD, Market  # noqa: E402
from harness.waiting import TIMEOUT_FACTOR  # noqa: E402

surroundings.reset()

WAIT_MS = 30_000 * TIMEOUT_FACTOR  # tests wait for conditions, and seldom that long
expect.set_options(timeout=WAIT_MS)
# A page lives for seconds, which is too short for optimising compilers and for saving memory.
V8_FLAGS = ("--no-turbofan --no-maglev --no-flush-bytecode --no-memory-reducer"
            " --single-threaded-gc --min-semi-space-size=32 --initial-old-space-size=256")
# Logs "purchase" when a page has paid. Playwright's event for each request would cost more.
REPORT_PURCHASES = f"""new PerformanceObserver((list) => {{
  const isPurchase = ({{name}}) => RegExp({books.PURCHASE.pattern!r}).test(name);
  if (list.getEntries().some(isPurchase)) console.debug('purchase');
}}).observe({{type: 'resource'}})"""


@pytest.hookimpl(trylast=True)
def pytest_runtest_call():
    """Runs after a test has passed, before its fixtures stop their nodes."""
    books.verify_all_that_traded()


@pytest.fixture(scope="session")
def chromium():
    # The headless shell has no windows of its own, and takes a third less processor time.
    program = shutil.which("chromium-headless-shell")
    assert program, "chromium-headless-shell is not on the PATH"
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=ROOT / "tests/browser/chromium.sh",
                                             args=[f"--js-flags={V8_FLAGS}"],
                                             env=os.environ | {"CHROMIUM": program})
        yield browser
        browser.close()


@pytest.fixture(scope="module")
def node(request):
    """A node for all tests of the file, started with the file's OPTIONS, and without the safeguards
    that the file names in LIFTED."""
    with Node(getattr(request.module, "OPTIONS", None)) as running:
        if names := getattr(request.module, "LIFTED", None):
            lift(running, *names)
        yield running


@pytest.fixture(scope="module")
def market(node):
    return Market(node.http, node.admin)


def open_context(chromium, address, email=None, password=PASSWORD, saves_data=True, **options):
    """Returns a browser with cookies of its own, signed in if there is an email address. Its list
    `errors` gets what goes wrong in its pages. Unless it saves data, each of its pages spends more
    than a second on loading all others in the background."""
    context = chromium.new_context(**{"base_url": f"http://{address}", "reduced_motion": "reduce",
                                      "locale": "en-GB", "timezone_id": "UTC"} | options)
    context.set_default_timeout(WAIT_MS)
    if saves_data:
        context.add_init_script(
            "Object.defineProperty(navigator.connection, 'saveData', {value: true})")
    context.add_init_script(REPORT_PURCHASES)
    context.on("console", lambda line: line.text == "purchase" and books.traded.add(address))
    context.errors = []
    context.on("weberror", lambda error: context.errors.append(str(error.error)))
    context.on("console", lambda line: "Content Security Policy" in line.text
               and context.errors.append(line.text))
    if email:
        login = {"email": email, "password": password, "cookie": True}
        response = context.request.post("/v1/auth/login", data=login)
        assert response.ok, response.text()
    return context


def prove_second_factor(context, person):
    """Enters a code of the person's authenticator app in the browser's session."""
    token = next(one["value"] for one in context.cookies() if one["name"] == "access_token")
    with contextlib.closing(Client(person.market.http, token)) as api:
        person.api.authenticator.prove(api, api.get("/v1/me").time)


@pytest.fixture
def browse(chromium, market):
    """A function that opens a browser and returns its page: for a visitor, or for a person of the
    harness, who is signed in and uses the node of their market. Staff prove their second factor."""
    contexts = []

    def open_page(person=None, proves_factor=True, **options):
        address = person.market.http if person else market.http
        contexts.append(open_context(chromium, address, person and person.email, **options))
        if person and person.api.authenticator and proves_factor:
            prove_second_factor(contexts[-1], person)
        return contexts[-1].new_page()

    yield open_page
    for context in contexts:
        context.close()
    assert [error for context in contexts for error in context.errors] == []


@pytest.fixture(scope="module")
def kept_tab(chromium, node):
    """A function that returns the one tab of a person in a language, for tests that only look. A
    new tab starts a process and compiles the shop again, which makes loading twice as slow."""
    opened = {}

    def tab_of(email, password, locale):
        if (email, locale) not in opened:
            context = open_context(chromium, node.http, email, password, locale=locale)
            opened[email, locale] = context.new_page()
        page = opened[email, locale]
        page.emulate_media(color_scheme="light")
        page.set_viewport_size({"width": 1280, "height": 720})
        return page

    yield tab_of
    for page in opened.values():
        page.context.close()
    assert [error for page in opened.values() for error in page.context.errors] == []


@pytest.fixture
def figure(record_property):
    """Reports a measurement. `./test` prints it even if the test passes."""

    def report(sentence):
        print(sentence, flush=True)
        record_property("figure", sentence)

    return report
