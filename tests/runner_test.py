"""Tests of tests/runner.py, which runs and counts the tests for ./test."""

import os
import pathlib
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent))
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
    outcome = runner.parse_catch(results, "", 1)
    assert (outcome.passed, outcome.failed) == (1, 1)
    assert "bad" in outcome.report and "f.cpp:7" in outcome.report and "1 == 2" in outcome.report


def test_a_crashed_executable_is_a_failure_of_its_last_test():
    results = catch_results(CASE.format("good", "", "true"), '<TestCase name="crashing"', end="")
    outcome = runner.parse_catch(results, "what it printed", -6)
    assert (outcome.passed, outcome.failed) == (1, 1)
    assert "crashing" in outcome.report and "what it printed" in outcome.report


def test_an_executable_that_fails_after_its_tests_is_a_failure():
    outcome = runner.parse_catch(catch_results(CASE.format("good", "", "true")), "leak", 23)
    assert (outcome.passed, outcome.failed) == (1, 1)


def test_an_executable_without_results_is_a_failure():
    assert runner.parse_catch("", "cannot load a library", 127).failed == 1


def test_pytest_without_results_fails_but_without_matches_passes():
    assert runner.parse_pytest("", "no module", 4).failed == 1
    nothing = '<testsuites><testsuite errors="0" failures="0" skipped="0" tests="0"/></testsuites>'
    outcome = runner.parse_pytest(nothing, "", runner.NOTHING_COLLECTED)
    assert (outcome.passed, outcome.failed) == (0, 0)


def test_the_reason_for_skipped_tests_is_printed_once():
    case = '<testcase><skipped message="no network of its own"/></testcase>'
    results = '<testsuites><testsuite errors="0" failures="0" skipped="2" tests="2">' \
              f'{case}{case}</testsuite></testsuites>'
    outcome = runner.parse_pytest(results, "", 0)
    assert outcome.report.strip() == "skipped: no network of its own"


def test_pytest_errors_count_as_failures_and_skipped_tests_do_not():
    results = '<testsuites><testsuite errors="1" failures="2" skipped="3" tests="10"/></testsuites>'
    outcome = runner.parse_pytest(results, "printed", 1)
    assert (outcome.passed, outcome.failed, outcome.skipped) == (4, 3, 3)


def test_measured_figures_are_printed_when_all_tests_pass():
    case = ('<testcase><properties><property name="figure" value="most 5 ms"/>'
            '<property name="other" value="x"/></properties></testcase>')
    good = f'<testsuites><testsuite errors="0" failures="0" skipped="0" tests="1">{case}' \
           '</testsuite></testsuites>'
    assert runner.parse_pytest(good, "printed", 0).report.strip() == "most 5 ms"


def test_simulated_runs_are_counted_and_failures_printed():
    outcome = runner.parse_simulation("", "  12 elections\n498 passed, 2 failed\n", 1)
    assert (outcome.passed, outcome.failed) == (498, 2) and "elections" in outcome.report
    good = runner.parse_simulation("", "12 elections\n500 passed, 0 failed\n", 0)
    assert (good.passed, good.failed, good.report) == (500, 0, "")


def test_a_simulation_without_totals_or_with_a_late_error_is_a_failure():
    assert runner.parse_simulation("", "FAILED seed 3: 1 passed, 0 failed early\n", -9).failed == 1
    assert runner.parse_simulation("", "500 passed, 0 failed\nkilled\n", -9).failed == 1
    assert runner.parse_simulation("", "500 passed, 0 failed\n", 1).failed == 1


def test_broken_variants_run_where_the_program_supports_them(tmp_path):
    assert list(runner.broken_jobs(tmp_path, "", "", tmp_path)) == []
    program = tmp_path / "tests" / "simulation" / "simulation_breakable"
    program.parent.mkdir(parents=True)
    program.touch()
    jobs = list(runner.broken_jobs(tmp_path, "", "", tmp_path))
    assert [job.command[-3] for job in jobs] == sum(runner.BROKEN_VARIANTS.values(), [])
    assert list(runner.broken_jobs(tmp_path, "", "money", tmp_path)) == []
    assert list(runner.broken_jobs(tmp_path, "address", "", tmp_path)) == []
    table = (runner.ROOT / "base" / "bugs.inc").read_text()
    assert all(f"RESALEHUB_BUG({one}," in table
               for group in runner.BROKEN_VARIANTS.values() for one in group)


def test_nothing_is_simulated_without_a_simulation_program(tmp_path):
    assert list(runner.simulation_jobs(tmp_path, "", "", tmp_path)) == []
    program = tmp_path / "tests" / "simulation" / "simulation"
    program.parent.mkdir(parents=True)
    program.touch()
    assert list(runner.simulation_jobs(tmp_path, "", "money", tmp_path)) == []


def test_small_idle_jobs_simulate_each_seed_once(tmp_path):
    program = tmp_path / "tests" / "simulation" / "simulation"
    program.parent.mkdir(parents=True)
    program.touch()
    for sanitizer, usual in ("", 200), ("address", 100):
        regressions, *jobs = runner.simulation_jobs(tmp_path, sanitizer, "", tmp_path)
        assert "--regressions" in regressions.command
        assert all(job.is_idle for job in jobs) and len({job.results for job in jobs}) == len(jobs)
        seeds = {}
        for job in jobs:
            *options, _, first, _, count = job.command[job.command.index("--run-seconds") + 2:]
            seeds.setdefault(" ".join(options), []).extend(
                range(int(first), int(first) + int(count)))
        assert seeds == {options: list(range(1, count + 1))
                         for _, count, options in [("", usual, ""), *runner.SPECIAL_SIMULATIONS]}


def test_the_thread_sanitizer_skips_only_the_simulation(tmp_path):
    for name in ("simulation/simulation", "simulation/kit_test", "storage/storage_test"):
        program = tmp_path / "tests" / name
        program.parent.mkdir(parents=True, exist_ok=True)
        program.touch()

    def names(sanitizer):
        return [job.name for kind in (runner.simulation_jobs, runner.catch_jobs)
                for job in kind(tmp_path, sanitizer, "", tmp_path)]

    assert names("thread") == ["storage_test"]
    assert {"simulated seeds 1-10", "kit_test", "storage_test"} < set(names("address"))


def test_a_name_selects_a_component_or_matching_cases_tags_and_files():
    assert runner.catch_filter("base", "base_test", "") == []
    assert runner.catch_filter("base", "base_test", "base") == []
    assert runner.catch_filter("gateway", "edge_test", "edge_test") == []
    assert runner.catch_filter("gateway", "edge_test", "gateway_test") != []
    assert runner.catch_filter("base", "base_test", "money") == [
        "*money*,[money],[#money],[#money_test]"]
    assert runner.catch_filter("base", "base_test", "a, b") == [r"*a\, b*"]


def test_all_files_of_vitest_are_counted_and_a_failure_shows_what_was_printed():
    results = '<testsuites><testsuite tests="3" failures="0" errors="0"/>' \
              '<testsuite tests="2" failures="1" errors="0"/></testsuites>'
    outcome = runner.parse_vitest(results, "expected 1 to be 2", 1)
    assert (outcome.passed, outcome.failed) == (4, 1) and "to be 2" in outcome.report
    assert runner.parse_vitest("", "no such module", 1).failed == 1


def test_catch_3_without_a_matching_test_is_no_failure():
    assert runner.parse_catch(catch_results(), "", 2) == runner.Outcome()
    assert runner.parse_catch(catch_results(), "", 23).failed == 1
    assert runner.parse_catch(catch_results(CASE.format("good", "", "true")), "", 2).failed == 1


def test_skipped_tests_of_catch_and_vitest_do_not_count_as_passed():
    case = ('<TestCase name="later"><Skip>no disk</Skip>'
            '<OverallResult success="true" skips="1"/></TestCase>')
    assert runner.parse_catch(catch_results(case), "", 4) == runner.Outcome(
        skipped=1, skips=[("later", "no disk")])
    results = ('<testsuites><testsuite tests="2" failures="0" errors="0" skipped="1">'
               '<testcase name="now"/><testcase name="later"><skipped/></testcase>'
               '</testsuite></testsuites>')
    assert runner.parse_vitest(results, "", 0) == runner.Outcome(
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
    job = runner.Job("process/trade/test_some.py", command, results, runner.parse_pytest)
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


def test_a_name_selects_python_files_by_file_or_folder_and_else_tests_by_words(tmp_path):
    def whole_files(name):
        return {job.name for job in runner.pytest_jobs("", name, tmp_path)
                if "-k" not in job.command}

    coupons, buying = "process/trade/test_coupons.py", "browser/trade/test_buying.py"
    for name in "test_coupons", "test_coupons.py", f"tests/{coupons}":
        assert whole_files(name) == {coupons}
    assert {coupons, buying} < whole_files("trade") < whole_files("")
    assert whole_files("trade") & whole_files("process") == whole_files("tests/process/trade/")
    assert buying in whole_files("browser") and coupons not in whole_files("browser")
    assert {tuple(job.command[-2:]) for job in runner.pytest_jobs("", "open gate", tmp_path)} == {
        ("-k", "open and gate")}


def test_a_signal_ends_the_running_jobs(tmp_path):
    pipe = tmp_path / "pipe"
    os.mkfifo(pipe)
    script = f"""
import pathlib, runner
job = runner.Job("endless", ["sh", "-c", "exec tail -f /dev/null >{pipe}"],
                 pathlib.Path("{pipe}.xml"), runner.parse_catch)
runner.run_all([job], runner.test_environment("build", "", "."), runner.Outcome())"""
    process = subprocess.Popen([sys.executable, "-c", script], cwd=runner.ROOT / "tests")
    with open(pipe) as output:
        process.terminate()
        assert process.wait(60) == 143
        assert output.read() == ""
