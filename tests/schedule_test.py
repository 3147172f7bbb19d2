"""Tests of tests/schedule.py and tests/measure.py, which start and time the jobs of ./test."""

import os
import pathlib
import signal
import subprocess
import sys
import threading
import types

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).parent))
import schedule
from schedule import Times

MEASURE = pathlib.Path(__file__).with_name("measure.py")
TIMES = {"long": Times(100, 150), "waits": Times(60, 3), "waits too": Times(50, 15),
         "half busy": Times(20, 10), "short": Times(2, 2), "instant": Times(0, 0),
         "seeds 1": Times(900, 10), "seeds 2": Times(25, 20), "seeds 3": Times(16, 15)}


def queue_of(*names, cores, **options):
    jobs = [types.SimpleNamespace(name=name, is_idle=name.startswith("seeds")) for name in names]
    return schedule.Queue(jobs, TIMES, cores, **options)


def rounds(queue):
    """Returns the names of the jobs that start together, if all of a round end together."""
    found = []
    while taken := queue.take_fitting():
        found.append([job.name for job in taken])
        queue.running.clear()
    return found


def test_long_jobs_start_first_and_two_waiting_jobs_share_a_core():
    queue = queue_of("instant", "short", "half busy", "new", "waits too", "waits", "long", cores=1)
    assert rounds(queue) == [["long"], ["waits", "waits too"], ["new"], ["half busy"], ["short"],
                             ["instant"]]


def test_with_a_sanitizer_no_jobs_share_a_core():
    assert rounds(queue_of("waits", "waits too", cores=1, is_sanitized=True)) == [
        ["waits"], ["waits too"]]


def test_idle_jobs_run_beside_the_others_one_for_each_core():
    queue = queue_of("seeds 1", "seeds 2", "seeds 3", "long", "short", "instant", cores=2)
    assert rounds(queue) == [["long", "seeds 2", "seeds 3", "short"], ["seeds 1", "instant"]]


def test_all_jobs_that_fit_run_at_once_and_each_result_is_returned():
    all_run = threading.Barrier(3, timeout=60)

    def run(job):
        if job.name != "short":
            all_run.wait()
        return job.name.upper()

    ended = queue_of("short", "waits", "waits too", "seeds 1", cores=1).run(run)
    assert {job.name: result for job, result in ended} == {
        "short": "SHORT", "waits": "WAITS", "waits too": "WAITS TOO", "seeds 1": "SEEDS 1"}


def test_when_the_time_is_up_the_running_jobs_end_and_no_other_starts():
    answers = iter([True])
    ended = queue_of("short", "waits", "waits too", cores=1).run(id, lambda: next(answers, False))
    assert {job.name for job, _ in ended} == {"waits", "waits too"}


def test_times_are_read_as_they_were_written():
    assert schedule.read_times(schedule.format_times(TIMES)) == TIMES
    assert len(schedule.read_times(schedule.RECORDED.read_text())) > 100


def measure(folder, priority, code):
    """Runs Python code as a job. Returns the ended process and the processor time."""
    ended = subprocess.run(
        [sys.executable, MEASURE, folder / "time", priority, sys.executable, "-c", code],
        start_new_session=True, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    return ended, float((folder / "time").read_text())


def test_the_time_of_an_orphan_counts(tmp_path):
    _, seconds = measure(tmp_path, "normal", """
import ctypes, os, select, time
pid_from, pid_to = os.pipe()
go_from, go_to = os.pipe()
if os.fork() == 0:
    if orphan := os.fork():
        os.write(pid_to, b"%d" % orphan)
    else:
        os.read(go_from, 1)
        while time.process_time() < 0.5:
            pass
    os._exit(0)
os.wait()
PIDFD_OPEN = 434  # conda-forge's Python lacks os.pidfd_open
orphan = ctypes.CDLL(None).syscall(PIDFD_OPEN, int(os.read(pid_from, 20)), 0)
os.write(go_to, b"!")
select.select([orphan], [], [])
""")
    assert seconds >= 0.5


@pytest.mark.parametrize("code, status", [
    ("exit(3)", 3),
    ("import signal; signal.raise_signal(signal.SIGKILL)", -signal.SIGKILL),
    ("import signal; signal.raise_signal(signal.SIGTERM)", -signal.SIGTERM),
])
def test_a_job_keeps_its_exit_status(tmp_path, code, status):
    assert measure(tmp_path, "normal", code)[0].returncode == status


def test_only_an_idle_job_has_the_lowest_priority(tmp_path):
    code = "import os; print(os.nice(0))"
    assert int(measure(tmp_path, "normal", code)[0].stdout) == os.nice(0)
    assert int(measure(tmp_path, "idle", code)[0].stdout) == 19
