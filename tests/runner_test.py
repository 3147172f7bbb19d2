"""Tests of tests/runner.py, which runs and counts the tests for ./test."""

import os
import pathlib
import subprocess
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).parent))
import jobs  # noqa: E402
import outcomes  # noqa: E402
import runner  # noqa: E402

CASE = '<TestCase name="{}" filename="f.cpp" line="1">{}<OverallResult success="{}"/></TestCase>'
WRONG = (
    '<Expression success="false" type="CHECK" filename="f.cpp" line="7">'
    "<Original>a == b</Original><Expanded>1 == 2</Expanded></Expression>"
)


def catch_results(*cases, end="</Group></Catch>"):
    return '<?xml version="1.0"?><Catch name="t"><Group name="t">' + "".join(cases) + end


def test_cases_are_counted_and_a_failure_names_place_and_values():
    results = catch_results(CASE.format("good", "", "true"), CASE.format("bad", WRONG, "false"))
    outcome = outcomes.parse_catch(results, "", 1)
    assert (outcome.passed, outcome.failed) == (1, 1)
    assert "bad" in outcome.report and "f.cpp:7" in outcome.report and "1 == 2" in outcome.report


def test_a_crashed_executable_is_a_failure_of_its_last_test():
    results = catch_results(CASE.format("good", "", "true"), '<TestCase name="crashing"', end="")
    outcome = outcomes.parse_catch(results, "what it printed", -6)
    assert (outcome.passed, outcome.failed) == (1, 1)
    assert "crashing" in outcome.report and "what it printed" in outcome.report


def test_an_executable_that_fails_after_its_tests_is_a_failure():
    outcome = outcomes.parse_catch(catch_results(CASE.format("good", "", "true")), "leak", 23)
    assert (outcome.passed, outcome.failed) == (1, 1)


def test_an_executable_without_results_is_a_failure():
    assert outcomes.parse_catch("", "cannot load a library", 127).failed == 1


def test_pytest_without_results_fails_but_without_matches_passes():
    assert outcomes.parse_pytest("", "no module", 4).failed == 1
    nothing = '<testsuites><testsuite errors="0" failures="0" skipped="0" tests="0"/></testsuites>'
    outcome = outcomes.parse_pytest(nothing, "", outcomes.NOTHING_COLLECTED)
    assert (outcome.passed, outcome.failed) == (0, 0)


def test_the_reason_for_skipped_tests_is_printed_once():
    case = '<testcase><skipped message="no network of its own"/></testcase>'
    results = '<testsuites><testsuite errors="0" failures="0" skipped="2" tests="2">' \
              f'{case}{case}</testsuite></testsuites>'
    outcome = outcomes.parse_pytest(results, "", 0)
    assert outcome.report.strip() == "skipped: no network of its own"


def test_pytest_errors_count_as_failures_and_skipped_tests_do_not():
    results = '<testsuites><testsuite errors="1" failures="2" skipped="3" tests="10"/></testsuites>'
    outcome = outcomes.parse_pytest(results, "printed", 1)
    assert (outcome.passed, outcome.failed, outcome.skipped) == (4, 3, 3)


def test_measured_figures_are_printed_when_all_tests_pass():
    case = ('<testcase><properties><property name="figure" value="most 5 ms"/>'
            '<property name="other" value="x"/></properties></testcase>')
    good = f'<testsuites><testsuite errors="0" failures="0" skipped="0" tests="1">{case}' \
           '</testsuite></testsuites>'
    assert outcomes.parse_pytest(good, "printed", 0).report.strip() == "most 5 ms"


def test_simulated_runs_are_counted_and_failures_printed():
    outcome = outcomes.parse_simulation("", "  12 elections\n498 passed, 2 failed\n", 1)
    assert (outcome.passed, outcome.failed) == (498, 2) and "elections" in outcome.report
    good = outcomes.parse_simulation("", "12 elections\n500 passed, 0 failed\n", 0)
    assert (good.passed, good.failed, good.report) == (500, 0, "")


def test_a_simulation_without_totals_or_with_a_late_error_is_a_failure():
    early = "FAILED seed 3: 1 passed, 0 failed early\n"
    assert outcomes.parse_simulation("", early, -9).failed == 1
    assert outcomes.parse_simulation("", "500 passed, 0 failed\nkilled\n", -9).failed == 1
    assert outcomes.parse_simulation("", "500 passed, 0 failed\n", 1).failed == 1


def test_all_files_of_vitest_are_counted_and_a_failure_shows_what_was_printed():
    results = '<testsuites><testsuite tests="3" failures="0" errors="0"/>' \
              '<testsuite tests="2" failures="1" errors="0"/></testsuites>'
    outcome = outcomes.parse_vitest(results, "expected 1 to be 2", 1)
    assert (outcome.passed, outcome.failed) == (4, 1) and "to be 2" in outcome.report
    assert outcomes.parse_vitest("", "no such module", 1).failed == 1


def test_catch_3_without_a_matching_test_is_no_failure():
    assert outcomes.parse_catch(catch_results(), "", 2) == outcomes.Outcome()
    assert outcomes.parse_catch(catch_results(), "", 23).failed == 1
    assert outcomes.parse_catch(catch_results(CASE.format("good", "", "true")), "", 2).failed == 1


def test_skipped_tests_of_catch_and_vitest_do_not_count_as_passed():
    case = ('<TestCase name="later"><Skip>no disk</Skip>'
            '<OverallResult success="true" skips="1"/></TestCase>')
    assert outcomes.parse_catch(catch_results(case), "", 4) == outcomes.Outcome(
        skipped=1, skips=[("later", "no disk")])
    results = ('<testsuites><testsuite tests="2" failures="0" errors="0" skipped="1">'
               '<testcase name="now"/><testcase name="later"><skipped/></testcase>'
               '</testsuite></testsuites>')
    assert outcomes.parse_vitest(results, "", 0) == outcomes.Outcome(
        passed=1, skipped=1, skips=[("later", "")])


def test_in_ci_a_skipped_test_fails_unless_it_is_listed_with_a_reason(tmp_path, monkeypatch):
    file, results = tmp_path / "test_some.py", tmp_path / "results.xml"
    file.write_text("import pytest\n"
                    "@pytest.mark.parametrize('seed', [1, 2])\n"
                    "def test_listed(seed): pytest.skip('slow')\n"
                    "def test_without_reason(): pytest.skip('slow')\n"
                    "def test_unlisted(): pytest.skip('no tool')\n")
    monkeypatch.setattr(runner, "ROOT", tmp_path)
    monkeypatch.setattr(runner, "ALLOWED_SKIPS", tmp_path / "allowed.txt")
    runner.ALLOWED_SKIPS.write_text("test_some.py::test_listed  Too slow.\n"
                                    "test_some.py::test_without_reason \n"
                                    "#test_some.py::test_unlisted  A comment.\n"
                                    "test_other.py::test_unlisted  Another file.\n")
    command = [sys.executable, "-m", "pytest", f"--junitxml={results}", str(file)]
    job = jobs.Job("process/trade/test_some.py", command, results, outcomes.parse_pytest)
    in_ci, _ = runner.run(job, {"CI": "true"})
    assert (in_ci.passed, in_ci.failed, in_ci.skipped) == (0, 2, 2)
    assert "test_some.py::test_unlisted was skipped (no tool)" in in_ci.report
    elsewhere, _ = runner.run(job, {})
    assert (elsewhere.passed, elsewhere.failed, elsewhere.skipped) == (0, 0, 4)


def test_each_allowed_skip_names_one_test():
    for entry in runner.allowed_skips(runner.ALLOWED_SKIPS.read_text()):
        name, test = entry.split("::")
        [file] = runner.ROOT.glob(f"tests/*/*/{name}")
        assert f"def {test}(" in file.read_text(), entry


def test_a_signal_ends_the_running_jobs(tmp_path):
    pipe = tmp_path / "pipe"
    os.mkfifo(pipe)
    script = f"""
import pathlib, jobs, outcomes, runner
job = jobs.Job("endless", ["sh", "-c", "exec tail -f /dev/null >{pipe}"],
               pathlib.Path("{pipe}.xml"), outcomes.parse_catch)
runner.find = lambda *_: [job]
runner.main("{tmp_path}", "", "endless")"""
    process = subprocess.Popen([sys.executable, "-c", script], cwd=runner.ROOT / "tests")
    with open(pipe) as output:
        process.terminate()
        assert process.wait(60) == 143
        assert output.read() == ""


def test_a_later_seed_that_catches_a_planted_bug_is_reported():
    row = "| log_unsynced | S1 | lost | {} | 2 |\n1 passed, 0 failed\n"
    assert outcomes.parse_planted_bug(7, "", row.format(1), 0) == outcomes.Outcome(passed=1)
    assert "caught by seed 9" in outcomes.parse_planted_bug(7, "", row.format(3), 0).report


@pytest.fixture
def run_rest(tmp_path, monkeypatch, capfd):
    """A function that runs one further job, which prints `sums`, after the script `build`."""
    def run(sums, seconds, build='echo "$@"'):
        job = jobs.Job("further", ["echo", sums], tmp_path / "job.none", outcomes.parse_simulation,
                       targets=("its_program",))
        monkeypatch.setattr(runner, "find", lambda *_: [job])
        monkeypatch.setattr(runner, "SETUP", ["sh", "-c", build, "-"])
        monkeypatch.setattr(runner.signal, "signal", lambda *_: None)
        return runner.main(str(tmp_path), "", "rest", seconds), capfd.readouterr().out

    return run


@pytest.mark.parametrize("failed", [0, 1])
def test_a_further_job_is_built_and_decides_the_status(run_rest, tmp_path, failed):
    status, printed = run_rest(f"1 passed, {failed} failed", 600)
    assert status == failed and f"compile {tmp_path} its_program\n" in printed
    assert "No job was left out" in printed


@pytest.mark.parametrize("seconds", [0, 0.3])
def test_the_deadline_ends_the_build_and_the_left_jobs_are_listed(run_rest, seconds):
    status, printed = run_rest("0 passed, 1 failed", seconds, build="tail -f /dev/null")
    assert status == 0 and "  further\nNOT RUN: 1 of 1 jobs" in printed


def test_a_failed_build_of_a_further_job_fails_the_run(run_rest):
    with pytest.raises(SystemExit, match="2"):
        run_rest("1 passed, 0 failed", 600, build="exit 2")
