"""Fixtures of the process tests: a running node for each test file, and users of it."""

import pathlib
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))

import surroundings  # noqa: E402
from harness import books  # noqa: E402
from harness.asyncapi import check_every_frame  # noqa: E402
from harness.document import check_every_response, document_of  # noqa: E402
from harness.node import Node  # noqa: E402
from harness.safeguards import lift  # noqa: E402
from harness.shims import ShiftedClock  # noqa: E402
from harness.story import Market  # noqa: E402

surroundings.reset()
check_every_response()
check_every_frame()


@pytest.hookimpl(trylast=True)
def pytest_runtest_call():
    """Runs after a test has passed, before its fixtures stop their nodes."""
    books.verify_all_that_traded()


@pytest.fixture(scope="module")
def clock():
    with ShiftedClock() as shifted:
        yield shifted


@pytest.fixture(scope="module")
def node(request):
    """A node for all tests of the file, started with the file's OPTIONS, and without the safeguards
    that the file names in LIFTED. It follows `clock` if the file sets HAS_SHIFTED_CLOCK."""
    is_shifted = getattr(request.module, "HAS_SHIFTED_CLOCK", False)
    clock = request.getfixturevalue("clock") if is_shifted else None
    with Node(getattr(request.module, "OPTIONS", None), clock=clock) as running:
        if names := getattr(request.module, "LIFTED", None):
            lift(running, *names)
        yield running


@pytest.fixture(scope="module")
def market(node):
    return Market(node.http, node.admin)


@pytest.fixture
def figure(record_property):
    """Reports a measurement. `./test` prints it even if the test passes."""

    def report(sentence):
        print(sentence, flush=True)
        record_property("figure", sentence)

    return report


@pytest.fixture(scope="module")
def document(node):
    return document_of(node.http)


@pytest.fixture
def start_node():
    """A function that starts a node with given options. The nodes end with the test."""
    started = []

    def start(options=None, **more):
        node = Node(options, **more)
        started.append(node)
        return node.start()

    yield start
    for node in started:
        node.discard()


@pytest.fixture
def seller(market):
    return market.seller()


@pytest.fixture
def buyer(market):
    return market.person("Bea")
