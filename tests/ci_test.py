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
echo "output of ${*:-tests}"
mkdir -p build/test-results
[ -n "$1" ] || printf '# heading\\n 9.0 1.5  a_test\\n 4.0 3.5  simulated seeds 1-10\\n' \\
  >build/test-results/times.txt
[ "${1:-tests}" != "$FAILING" ]
"""
STEPS = {"packages", "build resalehub", "./test tools", "./test", "./test fuzz",
         "./test lint", "./test rest"}


def run_ci(folder, failing, **variables):
    """Returns the exit status, the output, and the names in the table at its end."""
    for name in ".ci", "deploy":
        (folder / name).mkdir()
    shutil.copy(ROOT / ".ci/run", folder / ".ci")
    (folder / "deploy/setup.sh").write_text(SETUP)
    (folder / "test").write_text(TEST)
    (folder / "test").chmod(0o755)
    variables |= {"FAILING": failing, "PATH": "/usr/bin:/bin"}
    ended = subprocess.run([folder / ".ci/run"], env=variables,
                           stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=120)
    rows = ended.stdout.rpartition("processor s")[2].splitlines()[1:]
    return ended.returncode, ended.stdout, [
        re.fullmatch(r" *[\d.]+ +[\d.]+ +(.+)", row)[1] for row in rows]


def test_the_run_ends_with_the_times_of_all_steps_and_jobs(tmp_path):
    status, _, names = run_ci(tmp_path, "nothing")
    assert status == 0 and set(names) == STEPS | {"a_test", "simulated seeds 1-10", "all of CI"}
    assert names[:2] == ["simulated seeds 1-10", "a_test"] and names[-1] == "all of CI"


@pytest.mark.parametrize("variables, seconds", [
    ({"SECONDS": "900"}, range(2880, 3001)),  # bash continues to count from this value
    ({"SECONDS": "900", "RESALEHUB_CI_MINUTES": "3"}, [0]),
])
def test_the_further_tests_come_last_and_get_the_time_that_is_left(tmp_path, variables, seconds):
    status, printed, names = run_ci(tmp_path, "nothing", **variables)
    assert status == 0 and STEPS < set(names) and names[-2] == "./test rest"
    assert int(re.search(r"output of rest --seconds (\d+)", printed)[1]) in seconds


@pytest.mark.parametrize("step", ["tests", "fuzz", "lint", "rest"])
def test_a_failed_check_fails_the_run_after_all_others_have_ended(tmp_path, step):
    status, printed, names = run_ci(tmp_path, step)
    assert status == 1 and f"output of {step}" in printed and STEPS < set(names)


@pytest.mark.parametrize("step", ["resalehub", "tools"])
def test_no_test_runs_after_a_failed_preparation(tmp_path, step):
    status, printed, names = run_ci(tmp_path, step)
    assert status != 0 and "output of tests" not in printed and "packages" in names
