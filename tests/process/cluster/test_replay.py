"""The same seed gives the same trace of a simulated cluster, in every process and every build of
the sources."""

import os
import pathlib
import re
import subprocess

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[3]
HERE = pathlib.Path(os.environ.get("RESALEHUB_BINARY", ROOT / "build" / "resalehub")).parent
NEEDS = ["simulation", "simulation_breakable"]
SEEDS = (5, 8)  # clusters of three and five nodes, with many kinds of faults


def program(folder, name="simulation"):
    found = folder / "tests" / "simulation" / name
    if not found.exists():
        pytest.skip(f"{found} is not built")
    return found


def hash_of(which, seed):
    command = [str(which), "--seed", str(seed), "--shrink-runs", "0"]
    output = subprocess.run(command, capture_output=True, text=True, timeout=600).stdout
    return re.search(r"^hash ([0-9a-f]{16})$", output, flags=re.M)[1]


@pytest.mark.parametrize("seed", SEEDS)
def test_a_seed_has_one_trace_in_every_process(seed):
    assert hash_of(program(HERE), seed) == hash_of(program(HERE), seed)


def test_seeds_have_different_traces():
    assert len({hash_of(program(HERE), seed) for seed in SEEDS}) == len(SEEDS)


@pytest.mark.parametrize("seed", SEEDS)
def test_a_build_with_mutations_switched_off_runs_like_the_product(seed):
    assert hash_of(program(HERE), seed) == hash_of(program(HERE, "simulation_breakable"), seed)


@pytest.mark.skipif(not os.environ.get("RESALEHUB_SANITIZE"), reason="only one build to compare")
@pytest.mark.parametrize("seed", SEEDS)
def test_a_sanitizer_build_has_the_same_trace(seed):
    usual = program(ROOT / "build")
    folders = ("base", "storage", "cluster", "actors", "tests/simulation")
    sources = [file for folder in folders for file in (ROOT / folder).rglob("*.[hc]pp")]
    if usual.stat().st_mtime < max(file.stat().st_mtime for file in sources):
        pytest.skip("the usual build is older than its sources: run ./test simulation first")
    assert hash_of(program(HERE), seed) == hash_of(usual, seed)
