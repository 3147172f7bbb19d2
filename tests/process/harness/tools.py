"""Runs programs that only some machines have. A test that needs a missing one is skipped."""

import os
import shutil
import subprocess

import pytest

from harness.node import ROOT

DEPLOY = ROOT / "deploy"


def find_tool(name):
    path = f"{ROOT}/build/tools/bin:{ROOT}/build/go/bin:{os.environ['PATH']}:/usr/sbin"
    return shutil.which(name, path=path) or pytest.skip(f"{name} is missing: run ./test tools")


def run_tool(name, *words, **more):
    """Returns the program's output. The test fails if the program does."""
    ended = subprocess.run([find_tool(name), *words], capture_output=True, text=True, timeout=600,
                           **more)
    assert ended.returncode == 0, ended.stdout + ended.stderr
    return ended.stdout
