"""Runs the tests in a build folder on all processor cores, and counts them. Called by ./test.

    runner.py FOLDER SANITIZER NAME      (the last two may be empty)

These are the kinds of jobs:

- Catch2 executables: FOLDER/tests/<part>/<part>_test.
- Python tests: tests/*_test.py and tests/process/*/test_*.py. The environment tells them the
  program (RESALEHUB_BINARY) and the sanitizer, if any (RESALEHUB_SANITIZE).
- The shop: its unit tests (web/tests/), and tests/browser/*/test_*.py in Chromium.
- Simulated clusters: FOLDER/tests/simulation/simulation, with 200 seeds and with the runs of
  tests/simulation/regressions.txt. Each run counts as a test.
- Broken variants of the product, which the simulation must detect: simulation_breakable.

tests/schedule.py decides when each job starts. A run of all tests writes the time of each job to
FOLDER/test-results/times.txt.

Each report of a sanitizer counts as a failed test, also if it comes from a program that a test
started. The thread sanitizer skips tests/simulation/, where everything runs in one thread.

With CI=true, a skipped test counts as failed unless tests/allowed_skips.txt lists it.
"""

import dataclasses
import itertools
import os
import pathlib
import re
import signal
import subprocess
import sys
import threading
import time
import xml.etree.ElementTree as tree

import schedule

ROOT = pathlib.Path(__file__).resolve().parent.parent
PYTHON = str(ROOT / "build" / "python" / "bin" / "python")  # has tests/requirements.txt
MEASURE = [sys.executable, "-IS", str(ROOT / "tests" / "measure.py")]
JOB_SECONDS_MAX = 1200
JOB_SECONDS_MAX_SANITIZED = 3600
IDLE_JOB_FACTOR = 3  # for these limits: an idle job may wait long for the processor
# For the same reason, it is mainly processor time that limits a simulated run.
RUN_PROCESSOR_SECONDS_MAX = 300
RUN_SECONDS_MAX = 1800
SIMULATED_SEEDS = 200  # `./test sim --seeds N` runs more
SIMULATED_SEEDS_SANITIZED = 100  # a run takes ten times as long
SEEDS_PER_JOB = 10
# Further runs: the name, the number of seeds, and the simulator's options.
SPECIAL_SIMULATIONS = [
    ("splits", 12, "--splits"),  # the full check has 1,000 seeds
    ("resizing", 12, "--resizing"),  # the full check has 5,000 seeds
    ("watchers", 10, "--splits --workloads watchers"),  # the full check has 5,000 seeds
    ("wrong clocks", 30, "--workloads deadlines"),  # the full check has 1,000 seeds
    ("field filters", 12, "--workloads fields"),
    ("search aids", 10, "--workloads search_aids"),
    ("fees", 30, "--workloads fees"),  # the full check has 2,000 seeds
    ("bundles and labels", 10, "--workloads bundles,labels"),  # the full check has 2,000 seeds
    ("tricks", 10, "--workloads tricks"),  # the full check has 2,000 seeds
    ("auctions", 12, "--workloads auctions"),  # the full check has 2,000 seeds
    ("evidence", 10, "--workloads evidence"),
    ("extras", 6, "--workloads extras"),
    ("members", 4, "--workloads members"),
    ("troubles", 4, "--workloads troubles"),
    ("imports", 6, "--splits --workloads imports"),
    ("stragglers", 4, "--workloads stragglers"),
    ("bad disks", 10, "--workloads bad_disk,registers,carts"),  # the full check has 2,000 seeds
    ("outages", 10, "--workloads outages"),
]
# Variants of base/bugs.inc that fail within a few seeds.
# docs/internals/simulation.md has all of them.
BROKEN_VARIANTS = {
    "logs": ["log_unsynced", "state_unsynced", "hard_state_dropped", "acknowledged_unsynced",
             "synced_before_round"],
    "requests": ["answered_before_commit", "idempotency_records_ignored", "cut_chain_forgotten",
                 "reads_unconfirmed", "list_misses_waiting_rows", "leaderships_alike",
                 "channels_not_repeated"],
    "money": ["transfer_repeated", "refund_counted_twice", "earning_claimed_twice",
              "late_success_ignored", "claims_ignored", "webhook_lost"],
    "books": ["fee_posted_twice", "immediate_capture_kept", "invoice_issued_twice"],
    "deals": ["label_bought_twice", "bundle_partly_reserved"],
    "tricks": ["labels_on_credit", "return_labels_on_credit"],
    "operations": ["clock_unguarded", "backup_misses_erasures"],
    "disks": ["lost_entries_ignored", "table_damage_ignored", "checksums_ignored"],
    "splits": ["move_misses_writes", "feed_barrier_ignored", "moved_slots_counted_again"],
}
BROKEN_SEEDS_MAX = 100
NOTHING_COLLECTED = 5  # pytest's exit status if no test matches
CATCH_NOTHING_RUN = (2, 4)  # the exit statuses of Catch2 3 if no test matches, or all are skipped
ALLOWED_SKIPS = ROOT / "tests" / "allowed_skips.txt"


@dataclasses.dataclass
class Outcome:
    passed: int = 0
    failed: int = 0
    skipped: int = 0
    report: str = ""
    skips: list = dataclasses.field(default_factory=list)  # (test, reason) of each skipped test


@dataclasses.dataclass
class Job:
    name: str
    command: list
    results: pathlib.Path  # XML
    parse: object  # (results text, printed text, exit status) -> Outcome
    is_idle: bool = False  # has no deadlines, and runs with the lowest priority


# -- Catch2 ----------------------------------------------------------------------------------------


def catch_filter(part, program, name):
    """Returns Catch2 arguments that select the tests with this name, tag or file; empty for all."""
    if not name or name in (part, program, f"tests/{part}"):
        return []
    escaped = re.sub(r'([\\,\[\]"])', r"\\\1", name)
    specs = [f"*{escaped}*"]
    if re.fullmatch(r"[\w.-]+", name):
        specs += [f"[{name}]", f"[#{name}]", f"[#{name}_test]"]
    return [",".join(specs)]


def describe_catch_failure(case):
    lines = [f"FAILED: {case.get('name')}  ({case.get('filename')}:{case.get('line')})"]
    for found in case.iter():
        place = f"{found.get('filename')}:{found.get('line')}"
        text = (found.text or "").strip()
        if found.tag == "Expression" and found.get("success") == "false":
            original = found.findtext("Original", "").strip()
            expanded = found.findtext("Expanded", "").strip()
            lines.append(f"  {place}: {found.get('type')}( {original} )  with  {expanded}")
        elif found.tag in ("Failure", "Exception", "FatalErrorCondition"):
            lines.append(f"  {place}: {found.tag}: {text}")
        elif found.tag == "Info":
            lines.append(f"  info: {text}")
    return "\n".join(lines)


def parse_catch(results, printed, status):
    try:
        root = tree.fromstring(results)
    except tree.ParseError:
        return parse_incomplete_catch(results, printed, status)
    outcome = Outcome()
    failures = []
    for case in root.iter("TestCase"):
        overall = case.find("OverallResult")
        is_good = overall is not None and overall.get("success") == "true"
        if is_good and overall.get("skips", "0") != "0":
            outcome.skipped += 1
            outcome.skips.append((case.get("name"), case.findtext(".//Skip", "").strip()))
        elif is_good:
            outcome.passed += 1
        else:
            outcome.failed += 1
            failures.append(describe_catch_failure(case))
    is_empty = outcome.passed == 0 and status in CATCH_NOTHING_RUN
    if status != 0 and not failures and not is_empty:
        outcome.failed += 1
        failures.append(f"FAILED: exit status {status} after the last test")
    if root.find(".//FatalErrorCondition") is not None:
        failures.append("  (the program crashed there: later tests did not run)")
    if failures:
        outcome.report = "\n".join(failures + [printed[-4000:]])
    return outcome


def parse_incomplete_catch(results, printed, status):
    """Counts the test cases that passed before the executable crashed."""
    passed = len(re.findall(r'<OverallResult success="true"', results))
    failed = len(re.findall(r'<OverallResult success="false"', results))
    names = re.findall(r'<TestCase name="([^"]*)"', results)
    last = names[-1] if names else "before the first test"
    report = f"FAILED: crashed with status {status} in: {last} (later tests did not run)\n"
    return Outcome(passed, failed + 1, 0, report + printed[-8000:])


def catch_jobs(folder, sanitizer, name, output):
    for program in sorted((ROOT / folder / "tests").glob("*/*_test")):
        if sanitizer == "thread" and program.parent.name == "simulation":
            continue
        results = output / f"{program.name}.xml"
        command = [str(program), "--filenames-as-tags", "-r", "xml", "-o", str(results)]
        command += catch_filter(program.parent.name, program.name, name)
        yield Job(program.name, command, results, parse_catch)


# -- pytest ----------------------------------------------------------------------------------------


def junit_skips(suite):
    return [(case.get("name", ""), skip.get("message", ""))
            for case in suite.iter("testcase") for skip in case.iter("skipped")]


def parse_pytest(results, printed, status):
    try:
        suite = next(tree.fromstring(results).iter("testsuite"))
    except (tree.ParseError, StopIteration):
        return Outcome(0, 1, 0, f"FAILED: pytest ended with status {status}\n{printed[-8000:]}")
    failed = int(suite.get("failures")) + int(suite.get("errors"))
    skipped = int(suite.get("skipped"))
    passed = int(suite.get("tests")) - failed - skipped
    if status not in (0, NOTHING_COLLECTED) and failed == 0:
        failed = 1
    # Print what tests have measured also if all have passed.
    figures = [f"       {one.get('value')}" for one in suite.iter("property")
               if one.get("name") == "figure"]
    skips = junit_skips(suite)
    report = figures + sorted({f"       skipped: {reason}" for _, reason in skips})
    return Outcome(passed, failed, skipped, printed[-20000:] if failed else "\n".join(report),
                   skips)


def names_path(name, path):
    """Returns whether the name is the file or one of its folders, with or without those above."""
    return f"/{name.strip('/').removesuffix('.py')}/" in f"/{path.with_suffix('')}/"


def pytest_jobs(sanitizer, name, output):
    files = sorted(ROOT.glob("tests/process/**/test_*.py"))
    if not sanitizer:
        files += sorted(ROOT.glob("tests/*_test.py"))
        files += sorted(ROOT.glob("tests/browser/**/test_*.py"))
    for file in files:
        path = file.relative_to(ROOT)
        results = output / f"{'-'.join(path.with_suffix('').parts[1:])}.xml"
        command = [PYTHON, "-m", "pytest", "-q", "--tb=short", "-p", "no:cacheprovider"]
        command += [f"--rootdir={ROOT}", f"--junitxml={results}", str(file)]
        words = re.findall(r"\w+", name)
        if words and not names_path(name, path):
            if "/" in name and (ROOT / name).exists():
                continue
            command += ["-k", " and ".join(words)]
        yield Job("/".join(path.parts[1:]), command, results, parse_pytest)


# -- the shop --------------------------------------------------------------------------------------


def parse_vitest(results, printed, status):
    outcome = Outcome()
    if results:
        for suite in tree.fromstring(results).iter("testsuite"):
            failed = int(suite.get("failures")) + int(suite.get("errors"))
            skips = junit_skips(suite)
            outcome.failed += failed
            outcome.skipped += len(skips)
            outcome.skips += skips
            outcome.passed += int(suite.get("tests")) - failed - len(skips)
    if status != 0:
        outcome.failed = max(1, outcome.failed)
        outcome.report = f"FAILED: vitest ended with status {status}\n{printed[-8000:]}"
    return outcome


def shop_jobs(sanitizer, name, output):
    if sanitizer or name not in ("", "web"):
        return
    results = output / "web.xml"
    command = ["npm", "--prefix", str(ROOT / "web"), "test", "--", "--reporter=default",
               "--reporter=junit", f"--outputFile.junit={results}"]
    yield Job("web", command, results, parse_vitest)


# -- simulation ------------------------------------------------------------------------------------


def parse_simulation(_, printed, status):
    """Counts each run as a test. The printed text contains the reports of the failed ones."""
    sums = re.search(r"^(\d+) passed, (\d+) failed\s*\Z", printed, flags=re.M)
    if not sums:
        return Outcome(0, 1, 0, f"FAILED: the simulation ended with {status}\n{printed[-8000:]}")
    passed, failed = map(int, sums.groups())
    if status != 0 and failed == 0:
        failed = 1
    return Outcome(passed, failed, 0, printed[-60000:] if failed else "")


def simulator_job(name, program, options, output):
    command = ["prlimit", f"--cpu={RUN_PROCESSOR_SECONDS_MAX}", str(program),
               "--run-seconds", str(RUN_SECONDS_MAX), *options]
    return Job(name, command, output / f"{name.replace(' ', '-')}.none", parse_simulation,
               is_idle=True)


def simulation_jobs(folder, sanitizer, name, output):
    program = ROOT / folder / "tests" / "simulation" / "simulation"
    if sanitizer == "thread" or not program.exists():
        return
    if name not in ("", "simulation", "tests/simulation"):
        return
    regressions = ["--regressions", str(ROOT / "tests" / "simulation" / "regressions.txt")]
    yield simulator_job("simulated regressions", program, regressions, output)
    usual = ("seeds", SIMULATED_SEEDS_SANITIZED if sanitizer else SIMULATED_SEEDS, "")
    for title, seeds, options in [usual, *SPECIAL_SIMULATIONS]:
        for first in range(1, seeds + 1, SEEDS_PER_JOB):
            last = min(seeds, first + SEEDS_PER_JOB - 1)
            chosen = [*options.split(), "--from", str(first), "--seeds", str(last - first + 1)]
            yield simulator_job(f"simulated {title} {first}-{last}", program, chosen, output)


def broken_jobs(folder, sanitizer, name, output):
    """Checks that the simulation finds bugs: each of these broken variants must fail within
    BROKEN_SEEDS_MAX seeds. Then it counts as passed."""
    program = ROOT / folder / "tests" / "simulation" / "simulation_breakable"
    if sanitizer or not program.exists() or name not in ("", "broken", "simulation"):
        return
    for variant in itertools.chain(*BROKEN_VARIANTS.values()):
        options = ["--broken", variant, "--seeds", str(BROKEN_SEEDS_MAX)]
        yield simulator_job(f"broken {variant}", program, options, output)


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
        process.kill()  # `run` then ends the rest of its group
    sys.exit(128 + number)


def run(job, environment):
    """Returns the outcome of the job and its times."""
    started = time.monotonic()
    is_sanitized = environment.get("RESALEHUB_SANITIZE")
    seconds_max = JOB_SECONDS_MAX_SANITIZED if is_sanitized else JOB_SECONDS_MAX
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
            status = process.wait(seconds_max * (IDLE_JOB_FACTOR if job.is_idle else 1))
        except subprocess.TimeoutExpired:
            status = "timeout"
        finally:
            end_group(process)
            job_processes.remove(process)
        printed.seek(0)
        text = printed.read()
    results = job.results.read_text(errors="replace") if job.results.exists() else ""
    outcome = job.parse(results, text, status)
    if environment.get("CI") == "true":
        fail_unlisted_skips(job, outcome, allowed_skips(ALLOWED_SKIPS.read_text()))
    return outcome, schedule.Times(time.monotonic() - started, float(measured.read_text() or 0))


def end_group(process):
    """Kills the job and all processes that it has started."""
    try:
        os.killpg(process.pid, signal.SIGKILL)
    except ProcessLookupError:
        pass
    process.wait()


def sanitizer_reports(output):
    return [f"FAILED: {file.name}\n{file.read_text(errors='replace')[:6000]}"
            for file in sorted(output.glob("sanitizer.*"))]


def run_all(jobs, environment, total):
    """Runs the jobs, prints their outcomes and adds them to `total`. Returns the times by name."""
    signal.signal(signal.SIGINT, stop_jobs_and_exit)
    signal.signal(signal.SIGTERM, stop_jobs_and_exit)
    queue = schedule.Queue(jobs, schedule.read_times(schedule.RECORDED.read_text()),
                           len(os.sched_getaffinity(0)), bool(environment["RESALEHUB_SANITIZE"]))
    times = {}
    for job, (outcome, used) in queue.run(lambda job: run(job, environment)):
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


def main(folder, sanitizer, name):
    output = ROOT / folder / "test-results"
    output.mkdir(parents=True, exist_ok=True)
    for old in output.glob("sanitizer.*"):
        old.unlink()
    total = Outcome()
    environment = test_environment(folder, sanitizer, output)
    times = run_all([*pytest_jobs(sanitizer, name, output), *shop_jobs(sanitizer, name, output),
                     *catch_jobs(folder, sanitizer, name, output),
                     *simulation_jobs(folder, sanitizer, name, output),
                     *broken_jobs(folder, sanitizer, name, output)], environment, total)
    if not name:
        (output / "times.txt").write_text(schedule.format_times(times))
    for report in sanitizer_reports(output):
        total.failed += 1
        print(report, end="\n\n")
    if total.skipped:
        print(f"{total.skipped} skipped")
    if total.passed + total.failed == 0:
        print(f"nothing matches {name!r}" if name else "there are no tests")
    print(f"{total.passed} passed, {total.failed} failed")
    return 0 if total.failed == 0 and total.passed > 0 else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:4]))
