"""The program keeps the interface of the latest release, apart from the listed breaks."""

import pytest

from harness import asyncapi, breaks, compatibility, releases
from harness.node import ROOT

each_listener = pytest.mark.parametrize("listener", ["public", "admin"])


@pytest.fixture(scope="module")
def released():
    return releases.Release(releases.latest_name()).interface


def assert_all_are_listed(changes):
    compatibility.assert_none(breaks.unlisted_in_interface(changes))


def test_the_changelog_has_the_sentence_of_each_break():
    changelog = " ".join((ROOT / "CHANGELOG.md").read_text().split())
    for pattern, sentence in breaks.read_lines():
        assert sentence.strip(), f"{pattern} needs a tab and a sentence"
        assert " ".join(sentence.split()) in changelog


@each_listener
def test_the_routes_are_compatible(released, node, listener):
    old, new = released["documents"][listener], releases.read_documents(node)[listener]
    assert_all_are_listed(compatibility.api_changes(old, new))


@each_listener
def test_the_schemas_keep_their_names(released, node, listener):
    old, new = released["documents"][listener], releases.read_documents(node)[listener]
    assert_all_are_listed(compatibility.schema_name_changes(old, new))


def test_the_public_events_are_compatible(released, node):
    new = releases.read_event_types(node)
    assert_all_are_listed(compatibility.event_type_changes(released["event_types"], new))


def test_the_live_messages_are_compatible(released, node):
    new = asyncapi.read_document(node.http)
    assert_all_are_listed(asyncapi.document_changes(released["asyncapi"], new))


def test_the_options_are_compatible(released):
    new = releases.read_options()
    assert_all_are_listed(compatibility.option_changes(released["options"], new))


def test_the_commands_and_flags_are_compatible(released):
    lost_options = {f"--{one}" for one in released["options"].keys() - releases.read_options()}
    old = {
        command: {flag: one for flag, one in flags.items() if flag not in lost_options}
        for command, flags in released["commands"].items()
    }
    assert_all_are_listed(compatibility.command_changes(old, releases.read_commands()))
