"""Runs the tools of tests/clients/, which `./test tools` installs, and generates clients with their
default settings. A test that needs the tools is skipped without them."""

import fcntl
import hashlib
import json
import os
import shutil
import subprocess

import pytest

from harness.node import ROOT
from harness.waiting import TIMEOUT_FACTOR

TOOLS = ROOT / "build" / "tools" / "clients"
SOURCES = ROOT / "tests" / "clients"
SECONDS_MAX = 1200 * TIMEOUT_FACTOR


def tool_environment():
    """Returns an environment in which `python` and the packages' programs are those of the
    tools. Proxies are left out, because clients would send requests for loopback to them."""
    if not (TOOLS / "packages.stamp").exists():
        pytest.skip("the generators of clients are missing: run ./test tools")
    folders = [TOOLS / "python/bin", TOOLS / "node_modules/.bin"]
    kept = {name: value for name, value in os.environ.items()
            if not name.lower().endswith("_proxy") and not name.startswith("PYTHON")}
    return kept | {"PATH": os.pathsep.join([*map(str, folders), os.environ["PATH"]])}


def run_client_tool(*words, cwd=TOOLS, statuses=(0,), environment=None):
    """Returns the program's standard output. The test fails at another exit status."""
    ended = subprocess.run(list(map(str, words)), cwd=cwd, env=environment or tool_environment(),
                           stdin=subprocess.DEVNULL, capture_output=True, text=True,
                           timeout=SECONDS_MAX)
    assert ended.returncode in statuses, f"{words}\n{ended.stdout[-6000:]}{ended.stderr[-6000:]}"
    return ended.stdout


def generate_once(document, name, generate):
    """Returns the folder in which `generate(folder)` has made a client from the folder's
    openapi.json. Jobs and later runs share it, until the document or the tools change."""
    tool_environment()
    text = json.dumps(document)
    folder = TOOLS / "generated" / f"{name}-{hashlib.sha256(text.encode()).hexdigest()[:16]}"
    folder.parent.mkdir(exist_ok=True)
    with open(f"{folder}.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (folder / "done").exists():
            shutil.rmtree(folder, ignore_errors=True)
            folder.mkdir()
            (folder / "openapi.json").write_text(text)
            generate(folder)
            (folder / "done").touch()
    return folder
