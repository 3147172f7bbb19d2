"""Tests of deploy/setup.sh on other systems than this one. Programs that would change the machine
are replaced by scripts that record their arguments."""

import os
import pathlib
import re
import shutil
import subprocess
import sys

import pytest

ROOT = pathlib.Path(__file__).resolve().parent.parent
DEBIAN_12 = 'ID=debian\nVERSION_ID="12"\n'
DEBIAN_13 = 'ID=debian\nVERSION_ID="13"\n'
UBUNTU = 'ID=ubuntu\nID_LIKE=debian\nPRETTY_NAME="Ubuntu"\n'
APT_CACHE = """case $2 in "$PACKAGE") ;; libcaf-dev) VERSION=0.17.6-1 ;; *) VERSION=99 ;; esac
printf '%s:\\n  Installed: (none)\\n  Candidate: %s\\n' $2 $VERSION"""


@pytest.fixture
def run_on(tmp_path):
    """A function that runs a command in a copy of the scripts, on a system with this os-release and
    without packages. It returns the ended process and the words that apt-get, micromamba and
    cmake were given."""
    for folder in "deploy", "bin":
        (tmp_path / folder).mkdir()
    for name in "run", "test", "deploy/setup.sh", "deploy/toolchain.sh", \
                "deploy/build_progress.py", "deploy/build_times.txt", "deploy/compile_release.sh":
        shutil.copy(ROOT / name, tmp_path / name)
    calls = tmp_path / "calls"
    calls.touch()
    record = f'echo "$@" >>{calls}'
    programs = {"apt-get": record, "sudo": 'exec ${SUDO:-"$@"}', "ninja": "", "micromamba": record,
                "cmake": f'[ $1 = --version ] && echo cmake version 4.4.0 || {record}',
                "g++": 'echo "g++ (Debian 12.2.0-14) ${GCC:-16.1.0}"',
                "node": "echo v${NODE:-27.0.1}",
                "cargo": 'echo "cargo ${CARGO:-1.100.0} (3acc79c0c 2026-11-05)"',
                "dpkg-query": "exit 1", "id": "echo 1000", "apt-cache": APT_CACHE}
    (tmp_path / "bin/python3").symlink_to(sys.executable)
    for name, text in programs.items():
        (tmp_path / "bin" / name).write_text(f"#!/bin/sh\n{text}\n")
        (tmp_path / "bin" / name).chmod(0o755)

    def run(release, command, **variables):
        if release:
            (tmp_path / "os-release").write_text(release)
        variables |= {"PATH": f"{tmp_path}/bin:/usr/bin:/bin",
                      "RESALEHUB_OS_RELEASE": str(tmp_path / "os-release")}
        ended = subprocess.run(command.split(), cwd=tmp_path, env=variables, capture_output=True,
                               text=True, timeout=60)
        return ended, set(calls.read_text().split())

    return run


@pytest.mark.parametrize("release, wanted, absent", [
    (DEBIAN_12, "libboost1.81-dev", "libboost-dev"),
    (DEBIAN_13, "libboost-dev", "libboost1.81-dev"),
], ids=["12", "13"])
def test_debian_gets_the_packages_of_its_release(run_on, release, wanted, absent):
    ended, words = run_on(release, "./run --build")
    assert ended.returncode == 0, ended.stderr
    assert {wanted, "librocksdb-dev"} <= words and not {absent, "conda-forge"} & words


def test_only_the_tools_that_are_too_old_are_installed(run_on):
    ended, words = run_on(DEBIAN_13, "./run --build", CARGO="1.96.0", NODE="20.19.2")
    assert ended.returncode == 0, ended.stderr
    packages = {word for word in words if re.fullmatch(r"\w+=[\d.]+", word)}
    assert packages == {"rust=1.100", "nodejs=26"}


def test_without_micromamba_each_tool_that_is_too_old_is_named(run_on, tmp_path):
    (tmp_path / "bin/micromamba").unlink()
    (tmp_path / "bin/node").write_text("#!/bin/sh\nexit 127\n")
    ended, words = run_on(DEBIAN_12, "./run --build", GCC="12.2.0")
    assert ended.returncode == 2 and "Ninja" not in words
    assert re.findall(r"(\S+) (\S+) or later is needed, and this machine has (.+)", ended.stderr) \
        == [("g++", "16", "12.2.0"), ("node", "26", "none")]
    assert "install micromamba" in ended.stderr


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


@pytest.mark.parametrize("base, boost", [("trixie/sid", "libboost-dev"),
                                         ("12.5", "libboost1.81-dev")])
def test_a_derived_system_gets_its_own_packages_and_a_warning(run_on, tmp_path, base, boost):
    (tmp_path / "debian_version").write_text(base)
    ended, words = run_on(UBUNTU, "./run --build")
    assert ended.returncode == 0 and "Ubuntu is untested" in ended.stderr
    assert {"install", boost, "Ninja"} <= words


@pytest.mark.parametrize("package, version, advice", [
    ("libboost-dev", "1:1.74.0-3", "libboost-dev has version 1.74.0-3, and must be >= 1.81"),
    ("libcaf-dev", "1.0.2", "libcaf-dev has version 1.0.2, and must be < 0.18"),
    ("mold", "(none)", "mold is not offered"),
])
def test_nothing_is_installed_if_a_package_does_not_fit(run_on, package, version, advice):
    ended, words = run_on(UBUNTU, "./run --build", PACKAGE=package, VERSION=version)
    assert (ended.returncode, words) == (2, {"update", "-qq"})
    assert advice in ended.stderr and "docker compose" in ended.stderr


def test_without_sudo_the_command_for_root_is_printed_before_any_work(run_on):
    ended, words = run_on(DEBIAN_12, "./run", SUDO="false")
    assert (ended.returncode, words) == (2, set())
    assert "needs root" in ended.stderr and "--no-install-recommends ca-cert" in ended.stderr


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


def test_a_release_installs_make_to_link_on_all_cores(run_on):
    ended, words = run_on(DEBIAN_12, "./run --build --release", RESALEHUB_PROFILE="off")
    assert ended.returncode == 0 and "make" in words


@pytest.fixture
def build_release(run_on, tmp_path):
    """A function that builds a release whose benchmarks end with a status. It returns the status of
    the build and its steps."""
    bench = tmp_path / "build-release/bench/resalehub_bench"
    bench.parent.mkdir(parents=True)
    bench.write_text("#!/bin/sh\necho PGO=train >>calls\n"
                     "touch build-release/${COUNTS:-new.gcda}\nexit $STATUS\n")
    bench.chmod(0o755)
    (tmp_path / "CMakeLists.txt").touch()
    for folder in "cmake base config storage actors search cluster gateway app".split():
        (tmp_path / folder).mkdir()

    def build(status=0, **variables):
        (tmp_path / "calls").write_text("")
        ended, _ = run_on(DEBIAN_12, "./run --build --release", STATUS=str(status), **variables)
        return ended.returncode, re.findall("PGO=(.*)", (tmp_path / "calls").read_text())

    return build


def test_a_release_records_one_profile_for_each_state_of_the_sources(build_release, tmp_path):
    assert build_release() == (0, ["record", "train", "use"])
    (tmp_path / "README.md").write_text("changed")
    assert build_release() == (0, ["use"])
    (tmp_path / "actors/order.cpp").write_text("changed")
    (tmp_path / "build-release/old.gcda").touch()
    assert build_release() == (0, ["record", "train", "use"])
    assert not (tmp_path / "build-release/old.gcda").exists()


def test_a_failed_training_stops_the_release_but_a_missed_floor_does_not(build_release):
    assert build_release(COUNTS="none") == (2, ["record", "train"])
    assert build_release(status=2) == (2, ["record", "train"])
    assert build_release(status=1) == (0, ["record", "train", "use"])


def test_a_release_can_be_built_without_a_profile(build_release):
    assert build_release(RESALEHUB_PROFILE="off") == (0, [""])
    assert build_release(RESALEHUB_PROFILE="no") == (2, [])
