"""Tests of tests/jobs.py and tests/levels.py, which choose among the project's own tests."""

import fnmatch
import os
import pathlib
import re
import subprocess
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).parent))
import jobs
import levels

FOLDER = pathlib.Path(os.environ.get("RESALEHUB_BINARY", "build/resalehub")).parent
COUPONS, BUYING = "process/trade/test_coupons.py", "browser/trade/test_buying.py"


def find(name, sanitizer=""):
    return {job.name: job for job in jobs.find(FOLDER, sanitizer, name, FOLDER)}


@pytest.mark.parametrize("name, targets, installers", [
    (f"tests/{COUPONS}", "resalehub", "install_test_packages"),
    (BUYING, "resalehub", "install_test_packages install_browser"),
    ("test_replay.py", "resalehub simulation simulation_breakable", "install_test_packages"),
    ("tests/schedule_test", "", "install_test_packages"),
    ("tests/storage/keys_test.cpp", "storage_test", ""),
    ("market_faults_test", "stories_test", ""),
    ("broken log_unsynced", "simulation_breakable", ""),
])
def test_a_job_needs_only_its_own_programs(name, targets, installers):
    [job] = find(name).values()
    assert (" ".join(job.targets), " ".join(job.installers)) == (targets, installers)


def test_each_job_is_found_by_its_printed_name():
    for name in "base_test", "stories/hoarding_test", "simulated seeds 1-10", "web", COUPONS:
        assert find(name)[name].command == find("")[name].command
    assert find("xyzzy") == find("tests/process/nowhere") == {}


def test_a_name_selects_python_files_by_file_or_folder_and_else_tests_by_words():
    def whole_files(name):
        return {job.name for job in jobs.pytest_jobs("", name, FOLDER) if "-k" not in job.command}

    for name in "test_coupons", "test_coupons.py", f"./tests/{COUPONS}", f"{COUPONS}::test_one":
        assert whole_files(name) == {COUPONS}
    assert {COUPONS, BUYING} < whole_files("trade") < whole_files("")
    assert whole_files("trade") & whole_files("process") == whole_files("tests/process/trade/")
    assert BUYING in whole_files("browser") and COUPONS not in whole_files("browser")
    by_words = find("open gate")
    assert by_words["process/releases/test_upgrade.py"].command[-2:] == ["-k", "open and gate"]
    assert COUPONS not in by_words


@pytest.mark.parametrize("name, specs", [
    ("money", ["[#money_test]~[.]"]),
    ("sums", ["[#money_test][sums]"]),
    ("Cent, or Two", [r"[#money_test]*Cent\, or Two*"]),
    ("purse", []),
])
def test_a_name_selects_catch_cases_by_file_tag_or_title(tmp_path, name, specs):
    source = tmp_path / "money_test.cpp"
    source.write_text('TEST_CASE_METHOD(purse, "a cent, "\n    "or two",\n    "[sums]") {}')
    assert jobs.catch_filter([source], name) == specs


def test_every_catch_case_is_known_before_the_build():
    known = {one for _, sources in jobs.catch_programs(FOLDER) for one in sources}
    for file in jobs.ROOT.glob("tests/**/*_test.cpp"):
        source = file.relative_to(jobs.ROOT)
        assert source in known
        assert len(jobs.catch_cases(source)) == len(re.findall(r"TEST_CASE\w*\(", file.read_text()))


def test_every_python_file_with_tests_is_a_job_and_the_reverse():
    files = {one.relative_to(jobs.ROOT) for one in jobs.ROOT.glob("tests/**/*.py")
             if "node_modules" not in one.parts and re.search(r"^def test_", one.read_text(), re.M)}
    files.remove(pathlib.Path("tests/runner.py"))  # its test_environment is no test
    assert files == {job.sources[0] for job in jobs.pytest_jobs("", "", FOLDER)}


def test_planted_bugs_exist_and_run_without_sanitizers():
    table = (jobs.ROOT / "base" / "bugs.inc").read_text()
    variants = [job.name.split()[1] for job in jobs.broken_jobs(FOLDER, "", "", FOLDER)]
    assert variants and all(f"RESALEHUB_BUG({one}," in table for one in variants)
    assert find("log_unsynced", "address") == {}


@pytest.mark.parametrize("sanitizer, usual", [("", 200), ("address", 100)])
def test_small_idle_jobs_simulate_each_seed_once(sanitizer, usual):
    regressions, *runs = jobs.simulation_jobs(FOLDER, sanitizer, "", FOLDER)
    assert "--regressions" in regressions.command
    assert all(job.is_idle for job in runs) and len({job.results for job in runs}) == len(runs)
    seeds = {}
    for job in runs:
        *options, _, first, _, count = job.command[job.command.index("--run-seconds") + 2:]
        seeds.setdefault(" ".join(options), []).extend(range(int(first), int(first) + int(count)))
    assert seeds == {options: list(range(1, count + 1))
                     for _, count, options in [("", usual, ""), *jobs.SPECIAL_SIMULATIONS]}


def test_the_thread_sanitizer_skips_only_the_simulation():
    skipped = find("", "address").keys() - find("", "thread").keys()
    assert {"simulated seeds 1-10", "kit_test"} < skipped <= find("simulation").keys()


def test_each_line_of_the_quick_list_names_a_job_and_each_area_has_one():
    every = find("")
    for line in levels.QUICK:
        assert fnmatch.filter(every, line.removeprefix("!")), line
    quick = [name for name, job in every.items() if levels.is_quick(job)]
    areas = {name.split("/")[1] for name in fnmatch.filter(every, "process/*")}
    assert {one for one in areas if not fnmatch.filter(quick, f"process/{one}/*")} == {"releases"}


def test_the_jobs_of_changed_files_come_first_and_then_those_of_their_areas():
    changed = {f"tests/{COUPONS}", "actors/money/payout.cpp", "storage/keys.hpp",
               "docs/market/tour.md"}
    files, areas, others = ({job.name for job in part} for part in levels.by_urgency(
        find("").values(), set(map(pathlib.Path, changed))))
    assert files == {COUPONS}
    assert {BUYING, "process/money/test_stripe.py", "storage_test", "broken log_unsynced"} < areas
    assert {"browser/market/test_setup.py", "process/staff/test_roles.py"} < others


def test_recent_changes_include_uncommitted_files(tmp_path):
    assert levels.recent_changes(tmp_path) == set()
    subprocess.run("""commit() { git add . && git -c user.name=a -c user.email=a commit -m a; }
        git init && touch old edited && commit && touch committed && commit
        echo 1 >edited && touch new""", shell=True, cwd=tmp_path, check=True)
    assert set(map(str, levels.recent_changes(tmp_path))) == {"committed", "edited", "new"}
