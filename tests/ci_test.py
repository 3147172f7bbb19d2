"""Tests of .ci/run, with scripts in place of the build and of ./test."""

import pathlib
import re
import shutil
import subprocess

import pytest

ROOT = pathlib.Path(__file__).resolve().parent.parent
SETUP = """
print_step() { echo "$*" >&2; }
install_packages() { :; }
set_up() { [ "$2" != "$FAILING" ] || exit 2; }
"""
TEST = """#!/bin/sh
echo "output of ${1:-tests}"
mkdir -p build/test-results
[ -n "$1" ] || printf '# heading\\n 9.0 1.5  a_test\\n 4.0 3.5  simulated seeds 1-10\\n' \\
  >build/test-results/times.txt
[ "${1:-tests}" != "$FAILING" ]
"""
STEPS = {"packages", "build resalehub", "build all", "./test tools", "./test", "./test fuzz",
         "./test lint"}


def run_ci(folder, failing):
    """Returns the exit status, the output, and the names in the table at its end."""
    for name in ".ci", "deploy":
        (folder / name).mkdir()
    shutil.copy(ROOT / ".ci/run", folder / ".ci")
    (folder / "deploy/setup.sh").write_text(SETUP)
    (folder / "test").write_text(TEST)
    (folder / "test").chmod(0o755)
    ended = subprocess.run([folder / ".ci/run"], env={"FAILING": failing, "PATH": "/usr/bin:/bin"},
                           stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=120)
    rows = ended.stdout.rpartition("processor s")[2].splitlines()[1:]
    return ended.returncode, ended.stdout, [
        re.fullmatch(r" *[\d.]+ +[\d.]+ +(.+)", row)[1] for row in rows]


def test_the_run_ends_with_the_times_of_all_steps_and_jobs(tmp_path):
    status, _, names = run_ci(tmp_path, "nothing")
    assert status == 0 and set(names) == STEPS | {"a_test", "simulated seeds 1-10", "all of CI"}
    assert names[:2] == ["simulated seeds 1-10", "a_test"] and names[-1] == "all of CI"


@pytest.mark.parametrize("step", ["tests", "fuzz", "lint"])
def test_a_failed_check_fails_the_run_after_all_others_have_ended(tmp_path, step):
    status, printed, names = run_ci(tmp_path, step)
    assert status == 1 and f"output of {step}" in printed and STEPS < set(names)


@pytest.mark.parametrize("step", ["resalehub", "all", "tools"])
def test_no_test_runs_after_a_failed_preparation(tmp_path, step):
    status, printed, names = run_ci(tmp_path, step)
    assert status != 0 and "output of tests" not in printed and "packages" in names
