"""Tests of deploy/build_progress.py, which says how long a build will take."""

import pathlib
import subprocess
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "deploy"))
import build_progress
from build_progress import Progress

SMALL = {f"small{number}.o": 2.0 for number in range(30)}
LARGE = {f"large{number}.o": 60.0 for number in range(19)}


def test_a_step_counts_with_its_recorded_time():
    progress = Progress(SMALL | LARGE, jobs=2)
    assert progress.describe({}, 0) == "0 of 49 steps, 0 % of the work, about 10 min left"
    assert progress.describe(SMALL, 30) == "30 of 49 steps, 5 % of the work, about 10 min left"


def test_a_slower_machine_gets_a_longer_estimate():
    ended = {step: 120.0 for step in list(LARGE)[:10]}
    assert Progress(LARGE, jobs=2).describe(ended, 600).endswith("about 9 min left")


def test_steps_from_a_cache_do_not_shorten_the_estimate_of_the_others():
    ended = {step: 0.1 for step in list(LARGE)[:9]}
    assert Progress(LARGE, jobs=2).describe(ended, 1).endswith("at most 5 min left")


def test_one_long_step_is_not_shared_between_cores():
    progress = Progress({"large.o": 60, "program": 1}, jobs=8)
    assert [progress.describe({}, elapsed).rpartition("about ")[2] for elapsed in (0, 30, 500)] == [
        "60 s left", "30 s left", "10 s left"]


def test_recorded_times_are_read_again_and_a_new_unit_counts_as_the_median():
    log = [f"1000\t{1000 + ms}\t0\t{step}\thash" for step, ms in [
        ("a.o", 7000), ("a.o", 0), ("b.o", 5000), ("c.o", 90_000), ("crate.a", 40_000),
        ("/checkout/build/crate.a", 40_000)]]
    recorded = build_progress.format_times(log)
    assert "/checkout" not in recorded
    assert build_progress.expected_seconds(["a.o", "crate.a", "new.o", "new.a"], recorded) == {
        "a.o": 0.2, "crate.a": 40, "new.o": 5, "new.a": 0.2}
    assert build_progress.expected_seconds(["new.o"], build_progress.RECORDED.read_text())


@pytest.fixture
def toy(tmp_path):
    """A configured build folder. Like the product's, it checks a glob before each build."""
    (tmp_path / "main.cpp").write_text("int main() {}\n")
    (tmp_path / "CMakeLists.txt").write_text("""
        cmake_minimum_required(VERSION 3.25)
        set(CMAKE_CXX_COMPILER_WORKS ON)
        project(toy LANGUAGES CXX)
        file(GLOB sources CONFIGURE_DEPENDS *.cpp)
        add_custom_command(OUTPUT shop.txt COMMAND touch shop.txt COMMENT "vite: the shop")
        add_executable(toy ${sources} shop.txt)""")
    subprocess.run(["cmake", "-S", tmp_path, "-B", tmp_path / "build", "-G", "Ninja"], check=True)
    return tmp_path / "build"


def test_the_steps_are_known_in_advance_and_nothing_is_printed_if_there_are_none(toy, capfd):
    steps = build_progress.list_steps(toy, "toy")
    assert steps == ["shop.txt", "CMakeFiles/toy.dir/main.cpp.o", "toy"]
    assert build_progress.build(toy, "toy") == 0
    assert set(steps) <= build_progress.seconds_by_output(build_progress.read_log(toy)).keys()
    capfd.readouterr()
    assert build_progress.build(toy, "toy") == 0
    assert capfd.readouterr() == ("", "")


def test_a_failed_build_shows_the_error(toy, capfd):
    (toy.parent / "added.cpp").write_text("#error a mistake\n")
    assert build_progress.build(toy, "toy") != 0
    assert "a mistake" in capfd.readouterr().err
    assert build_progress.build(toy, "absent") != 0
