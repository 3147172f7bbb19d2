"""Tests of the scripts in tests/lint/ that check C++ units and skip the unchanged ones."""

import json
import os
import pathlib
import shlex
import shutil
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).parent / "lint"))
import clang_tidy
import front_end
import units


@pytest.fixture
def project(tmp_path, monkeypatch):
    """A unit that includes one header through a precompiled one, and another by itself."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    folder = tmp_path / "a project"
    folder.mkdir()
    files = {"cmake_pch.hxx": '#include "shared.hpp"\n', "cmake_pch.hxx.cxx": "",
             "shared.hpp": "int shared();\n", "own.hpp": "int own();\n",
             "unit.cpp": '#include "own.hpp"\nint main() { return shared() + own(); }\n'}
    for name, text in files.items():
        (folder / name).write_text(text)
    configure(folder)
    return folder


def configure(folder, *options):
    command = ["g++", "-Wall", "-Werror", "-Winvalid-pch", *options,
               "-include", f"{folder}/cmake_pch.hxx"]
    (folder / "compile_commands.json").write_text(json.dumps([
        {"directory": str(folder), "file": f"{folder}/{name}",
         "command": shlex.join([*command, "-x", language, "-o", f"{name}.o",
                                "-c", f"{folder}/{name}"])}
        for name, language in [("cmake_pch.hxx.cxx", "c++-header"), ("unit.cpp", "c++"),
                               ("web_files.cpp", "c++")]]))


@pytest.fixture
def check(project, capsys):
    """A function that checks the project, and returns "clean", "unchanged" or the findings."""

    def run():
        is_clean = front_end.main(project)
        printed = capsys.readouterr().out
        return printed if not is_clean else "unchanged" if "1 unchanged" in printed else "clean"

    return run


@pytest.mark.parametrize("name", ["unit.cpp", "own.hpp", "shared.hpp"])
def test_a_unit_is_checked_again_after_a_change_of_any_file_that_it_reads(project, check, name):
    assert [check(), check()] == ["clean", "unchanged"]
    before = (project / name).read_text()
    (project / name).write_text(before + "inline void wrong() { int unused; }\n")
    assert "unused variable" in check() and "unused variable" in check()
    (project / name).write_text(before)
    assert check() == "unchanged"


def test_a_unit_is_checked_again_with_other_options_or_without_a_header(project, check):
    assert check() == "clean"
    configure(project, "-Wextra")
    assert check() == "clean"
    (project / "own.hpp").unlink()
    assert "own.hpp" in check()


def remember(folder, started_ns=2**63):
    cache = units.Cache("tool 1", folder)
    cache.add(unit_in(folder), [f"{folder}/unit.cpp"], started_ns)
    return cache


def unit_in(folder):
    return units.Unit(f"{folder}/unit.cpp", str(folder), ["check", f"{folder}/unit.cpp"])


def test_a_clean_result_holds_for_another_checkout_but_not_for_another_tool(project):
    remember(project)
    other = shutil.copytree(project, project.with_name("other"))
    assert units.Cache("tool 1", other).is_clean(unit_in(other))
    assert not units.Cache("tool 2", other).is_clean(unit_in(other))
    (other / "unit.cpp").write_text("")
    assert not units.Cache("tool 1", other).is_clean(unit_in(other))


def test_a_file_that_changed_during_the_check_is_not_remembered(project):
    assert not remember(project, started_ns=0).is_clean(unit_in(project))


def test_only_results_that_nobody_uses_are_removed(project):
    cache = remember(project)
    (cache.folder / "unused").touch()
    for entry in cache.folder.iterdir():
        os.utime(entry, (0, 0))
    assert cache.is_clean(unit_in(project))
    cache.remove_unused()
    assert cache.is_clean(unit_in(project)) and not (cache.folder / "unused").exists()


def test_no_units_are_a_failure(project):
    assert not units.check("tool", [], units.Cache("tool"), front_end.list_inputs)


def test_clang_gets_no_precompiled_header_and_no_option_of_the_optimiser():
    command = "c++ -O2 -fno-gcse --param=a=1 -include a.hpp -include b/cmake_pch.hxx -c c.cpp"
    assert clang_tidy.for_clang(command.split()) == "c++ -O2 -include a.hpp -c c.cpp".split()


def test_the_settings_of_clang_tidy_are_part_of_the_key():
    assert (units.ROOT / ".clang-tidy").read_text() in clang_tidy.describe_tool("sh")
