"""Tests of deploy/setup.sh on other systems than this one. Programs that would change the machine
are replaced by scripts that record their arguments."""

import os
import pathlib
import shutil
import subprocess

import pytest

ROOT = pathlib.Path(__file__).resolve().parent.parent
DEBIAN_12 = 'ID=debian\nVERSION_ID="12"\n'
DEBIAN_13 = 'ID=debian\nVERSION_ID="13"\n'


@pytest.fixture
def run_on(tmp_path):
    """A function that runs a command in a copy of the scripts, on a system with this os-release and
    without packages. It returns the ended process and the calls of apt-get and cmake."""
    for folder in "deploy", "bin":
        (tmp_path / folder).mkdir()
    for name in "run", "test", "deploy/setup.sh", "deploy/build_progress.py", \
                "deploy/build_times.txt":
        shutil.copy(ROOT / name, tmp_path / name)
    calls = tmp_path / "calls"
    calls.touch()
    record = f'echo "$@" >>{calls}'
    programs = {"apt-get": record, "cmake": record, "sudo": 'exec "$@"', "ninja": "",
                "dpkg-query": "exit 1", "cargo": "exit 127", "node": "exit 127"}
    for name, text in programs.items():
        (tmp_path / "bin" / name).write_text(f"#!/bin/sh\n{text}\n")
        (tmp_path / "bin" / name).chmod(0o755)

    def run(release, command, **variables):
        if release:
            (tmp_path / "os-release").write_text(release)
        variables |= {"PATH": f"{tmp_path}/bin:{os.environ['PATH']}",
                      "RESALEHUB_OS_RELEASE": str(tmp_path / "os-release")}
        ended = subprocess.run(command.split(), cwd=tmp_path, env=variables, capture_output=True,
                               text=True, timeout=60)
        return ended, set(calls.read_text().split())

    return run


@pytest.mark.parametrize("release, wanted, absent", [
    (DEBIAN_12, {"libboost1.81-dev", "cargo-web", "rustc-web"}, {"libboost-dev", "cargo"}),
    (DEBIAN_13, {"libboost-dev", "cargo", "rustc"}, {"libboost1.81-dev", "cargo-web"}),
], ids=["12", "13"])
def test_debian_gets_the_packages_of_its_release(run_on, release, wanted, absent):
    ended, words = run_on(release, "./run --build")
    assert ended.returncode == 0, ended.stderr
    assert wanted | {"librocksdb-dev", "nodejs"} <= words and not absent & words


@pytest.mark.parametrize("command", ["./run", "./test", "./test lint", "./test tools"])
@pytest.mark.parametrize("release, name", [
    ('ID=fedora\nVERSION_ID=42\nPRETTY_NAME="Fedora Linux 42"\n', "Fedora Linux 42"),
    ('ID=debian\nVERSION_ID="11"\nPRETTY_NAME="Debian GNU/Linux 11"\n', "Debian GNU/Linux 11"),
    (None, os.uname().sysname),
], ids=["fedora", "debian-11", "no-os-release"])
def test_another_system_is_told_what_is_missing_and_how_to_use_a_container(run_on, command, release,
                                                                           name):
    ended, words = run_on(release, command)
    assert (ended.returncode, words) == (2, set())
    assert f"this system is {name}." in ended.stderr and "ca-certificates" in ended.stderr
    assert "docker compose -f deploy/container/compose.yaml up" in ended.stderr


@pytest.mark.parametrize("options, start", [
    ("", "serve --data-dir {}/data"),
    ("--demo", "serve --data-dir {}/data-demo"),
    ("--links.port=0 --demo", "serve --data-dir {}/data-demo"),
    ("--demo --data-dir mine", "serve"),
    ("--dir mine --nodes 3", "up"),
])
def test_each_kind_of_market_has_its_own_folder(run_on, tmp_path, options, start):
    (tmp_path / "build").mkdir()
    (tmp_path / "build/resalehub").symlink_to("/bin/echo")
    ended, _ = run_on(DEBIAN_13, f"./run {options}")
    assert ended.stdout.split() == f"{start.format(tmp_path)} {options}".split()


@pytest.mark.parametrize("variables", [{}, {"CI": "true"}], ids=["elsewhere", "ci"])
def test_warnings_are_errors_only_in_ci(run_on, variables):
    _, words = run_on(DEBIAN_13, "./run --build", **variables)
    assert "Ninja" in words
    assert ("-DCMAKE_COMPILE_WARNING_AS_ERROR=ON" in words) == bool(variables)
