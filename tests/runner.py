"""Builds what the chosen tests need, runs them on all processor cores, and counts them. Called by
./test, whose help explains the names.

    runner.py FOLDER SANITIZER NAME [SECONDS]      (SANITIZER and NAME may be empty)

After SECONDS, it ends a running build and starts no further job.

tests/jobs.py finds the jobs, tests/levels.py chooses among them, and tests/schedule.py decides when
each starts. The environment tells a job the program (RESALEHUB_BINARY) and the sanitizer, if any
(RESALEHUB_SANITIZE). FOLDER/test-results/times.txt gets the time of each job of the run.

Each report of a sanitizer counts as a failed test, also if it comes from a program that a test
started. The thread sanitizer skips tests/simulation/, where everything runs in one thread.

With CI=true, a skipped test counts as failed unless tests/allowed_skips.txt lists it.
"""

import math
import os
import re
import signal
import subprocess
import sys
import threading
import time

import levels
import schedule
from jobs import ROOT, find
from outcomes import Outcome

MEASURE = [sys.executable, "-IS", str(ROOT / "tests" / "measure.py")]
JOB_SECONDS_MAX = 1200
JOB_SECONDS_MAX_SANITIZED = 3600
IDLE_JOB_FACTOR = 3  # for these limits: an idle job may wait long for the processor
SETUP = ["bash", "-c", 'set -euo pipefail; source deploy/setup.sh; "$@"', "-"]
TIMED_OUT = 124  # the exit status of timeout(1)
ALLOWED_SKIPS = ROOT / "tests" / "allowed_skips.txt"


# -- skipped tests ---------------------------------------------------------------------------------


def allowed_skips(text):
    """Returns the entries `FILE::TEST` of the list. An entry without a reason allows nothing."""
    return set(re.findall(r"^([^#\s]+::\S+) +\S", text, flags=re.M))


def fail_unlisted_skips(job, outcome, allowed):
    """Counts the skipped tests that are not allowed as failed. One entry covers all parameters."""
    for test, reason in outcome.skips:
        entry = f"{job.name.rpartition('/')[2]}::{test.partition('[')[0]}"
        if entry not in allowed:
            outcome.skipped -= 1
            outcome.failed += 1
            outcome.report += (f"\nFAILED: {entry} was skipped ({reason or 'no reason given'}), "
                               f"and {ALLOWED_SKIPS.relative_to(ROOT)} does not list it")


# -- running ---------------------------------------------------------------------------------------


def test_environment(folder, sanitizer, output):
    """The environment of every job."""
    log = f"log_path={output}/sanitizer"
    support = ROOT / "tests" / "support"
    return os.environ | {
        "RESALEHUB_BINARY": str(ROOT / folder / "resalehub"),
        "RESALEHUB_SANITIZE": sanitizer,
        # Each test file starts Python, and each browser test Playwright's Node.js.
        "PYTHONPYCACHEPREFIX": str(ROOT / "build" / "compiled-scripts"),
        "PYTHONDONTWRITEBYTECODE": "",  # or Python would compile even its own library each time
        "NODE_COMPILE_CACHE": str(ROOT / "build" / "compiled-scripts"),
        "ASAN_OPTIONS": f"{log}:detect_leaks=1:detect_stack_use_after_return=1",
        "LSAN_OPTIONS": f"suppressions={support}/sanitize_leak.txt:print_suppressions=0",
        "UBSAN_OPTIONS": f"{log}:print_stacktrace=1",
        "TSAN_OPTIONS": f"{log}:suppressions={support}/sanitize_thread.txt:print_suppressions=0",
    }


job_processes = set()
stopping = threading.Event()


def stop_jobs_and_exit(number, _):
    """Each job has its own session, so a signal from the terminal does not reach it."""
    stopping.set()
    for process in list(job_processes):
        kill_group(process)
    sys.exit(128 + number)


def run(job, environment, deadline=math.inf):
    """Returns the outcome of the job and its times."""
    started = time.monotonic()
    is_sanitized = environment.get("RESALEHUB_SANITIZE")
    seconds_max = JOB_SECONDS_MAX_SANITIZED if is_sanitized else JOB_SECONDS_MAX
    if job.is_idle:  # after the deadline, no new job takes the processor from it
        seconds_max = min(seconds_max * IDLE_JOB_FACTOR, deadline - started + seconds_max)
    job.results.unlink(missing_ok=True)
    measured = job.results.with_suffix(".time")
    measured.write_text("0")
    command = [*MEASURE, str(measured), "idle" if job.is_idle else "normal", *job.command]
    with open(job.results.with_suffix(".log"), "w+", errors="replace") as printed:
        process = subprocess.Popen(command, cwd=ROOT, env=environment, stdout=printed,
                                   stderr=subprocess.STDOUT, start_new_session=True)
        job_processes.add(process)
        if stopping.is_set():
            process.kill()
        try:
            status = process.wait(seconds_max)
        except subprocess.TimeoutExpired:
            status = "timeout"
        finally:
            kill_group(process)
            process.wait()
            job_processes.remove(process)
        printed.seek(0)
        text = printed.read()
    results = job.results.read_text(errors="replace") if job.results.exists() else ""
    outcome = job.parse(results, text, status)
    if environment.get("CI") == "true":
        fail_unlisted_skips(job, outcome, allowed_skips(ALLOWED_SKIPS.read_text()))
    return outcome, schedule.Times(time.monotonic() - started, float(measured.read_text() or 0))


def kill_group(process):
    """Kills the job and all processes that it has started."""
    try:
        os.killpg(process.pid, signal.SIGKILL)
    except ProcessLookupError:
        pass


def sanitizer_reports(output):
    return [f"FAILED: {file.name}\n{file.read_text(errors='replace')[:6000]}"
            for file in sorted(output.glob("sanitizer.*"))]


def run_all(jobs, environment, total, deadline):
    """Runs the jobs, prints their outcomes and adds them to `total`. Returns the times by name."""
    queue = schedule.Queue(jobs, schedule.read_times(schedule.RECORDED.read_text()),
                           len(os.sched_getaffinity(0)), bool(environment["RESALEHUB_SANITIZE"]))
    times = {}
    for job, (outcome, used) in queue.run(lambda job: run(job, environment, deadline),
                                          lambda: time.monotonic() < deadline):
        times[job.name] = used
        total.passed += outcome.passed
        total.failed += outcome.failed
        total.skipped += outcome.skipped
        if outcome.passed + outcome.failed + outcome.skipped == 0:
            continue
        print(f"{'FAILED' if outcome.failed else 'ok':7}{job.name}: "
              f"{outcome.passed} passed, {outcome.failed} failed, {used.wall:.1f} s")
        if outcome.report:
            print(outcome.report.rstrip(), end="\n\n")
        sys.stdout.flush()
    return times


def prepare(jobs, folder, deadline):
    """Installs and builds what the jobs need, and exits if that fails. Packages come first, so that
    sudo asks for a password before the long build."""
    for installer in sorted({one for job in jobs for one in job.installers}):
        if status := subprocess.call([*SETUP, installer], cwd=ROOT):
            sys.exit(status)
    targets = sorted({one for job in jobs for one in job.targets})
    seconds = deadline - time.monotonic()
    if not targets or seconds <= 0:
        return
    # timeout(1) also passes a signal on to all processes of the build.
    build = subprocess.Popen(["timeout", str(seconds), *SETUP, "compile", folder, *targets],
                             cwd=ROOT, stdin=subprocess.DEVNULL)
    try:
        if build.wait() not in (0, TIMED_OUT):
            sys.exit(build.returncode)
    finally:
        build.terminate()


def choose_rounds(folder, sanitizer, name, output):
    """Returns lists of jobs. Each is built and run before the next one."""
    if name not in ("", "quick", "all", "rest"):
        return [find(folder, sanitizer, name, output)]
    every = find(folder, sanitizer, "", output)
    if name == "rest":
        return levels.by_urgency([job for job in every if not levels.is_quick(job)],
                                 levels.recent_changes())
    return [[job for job in every if name == "all" or levels.is_quick(job)]]


def main(folder, sanitizer, name, seconds=math.inf):
    signal.signal(signal.SIGINT, stop_jobs_and_exit)
    signal.signal(signal.SIGTERM, stop_jobs_and_exit)
    deadline = time.monotonic() + float(seconds)
    output = ROOT / folder / "test-results"
    output.mkdir(parents=True, exist_ok=True)
    for old in output.glob("sanitizer.*"):
        old.unlink()
    total, times = Outcome(), {}
    environment = test_environment(folder, sanitizer, output)
    rounds = choose_rounds(folder, sanitizer, name, output)
    for jobs in rounds:
        if time.monotonic() < deadline:
            prepare(jobs, folder, deadline)
            times |= run_all(jobs, environment, total, deadline)
    (output / "times.txt").write_text(schedule.format_times(times))
    for report in sanitizer_reports(output):
        total.failed += 1
        print(report, end="\n\n")
    if left_out := [job.name for jobs in rounds for job in jobs if job.name not in times]:
        print("The time was up before these jobs:", *left_out, sep="\n  ")
        changed = sum(job.name not in times for job in rounds[0])
        print(f"NOT RUN: {len(left_out)} of {sum(map(len, rounds))} jobs, {changed} of them "
              "recently changed. `./test rest` runs them all.")
    elif deadline < math.inf:
        print("No job was left out.")
    if name in ("", "quick"):
        print("These were the quick tests. `./test all` runs all, and `./test NAME` any of them.")
    if total.skipped:
        print(f"{total.skipped} skipped" + ("" if total.passed + total.failed else ", none ran"))
    elif total.passed + total.failed == 0 and not left_out:
        print(f"nothing matches {name!r}; see ./test --help")
    print(f"{total.passed} passed, {total.failed} failed")
    return 0 if total.failed == 0 and (total.passed > 0 or left_out) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
