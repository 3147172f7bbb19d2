"""Runs ninja, and says how far the build is and about how long it will take. Called by setup.sh.

    build_progress.py FOLDER TARGET...   build
    build_progress.py --record FOLDER    after a build without caches, write build_times.txt again

Steps take between milliseconds and a minute, so each counts with its seconds in build_times.txt.
The steps that have ended show how much faster or slower this machine is.
"""

import os
import pathlib
import re
import select
import statistics
import subprocess
import sys
import time
from collections.abc import Callable

RECORDED = pathlib.Path(__file__).with_name("build_times.txt")
HEADING = """\
# Seconds of each step of a build without caches, from which ./run estimates the time that is left.
# After such a build, this writes them again: python3 deploy/build_progress.py --record build
"""
QUICK_STEP_SECONDS = 0.2  # of a step that is neither recorded nor a unit, such as an archive
CACHE_SPEEDUP_MIN = 20  # a step that was this much faster than recorded came from a cache
TRUSTED_SECONDS = 30  # after this much work, measured and recorded speed count the same
SILENT_SECONDS = 3
LINE_INTERVAL_SECONDS = 30  # if the output is not a terminal
JOBS = len(os.sched_getaffinity(0))
IS_TERMINAL = sys.stderr.isatty()
CLEAR_LINE = "\r\033[K" if IS_TERMINAL else ""


class Progress:
    """`expected` has the recorded seconds of each step to be built, by its output file."""

    def __init__(self, expected: dict[str, float], jobs: int) -> None:
        self.expected, self.jobs = expected, jobs

    def describe(self, ended: dict[str, float], elapsed: float) -> str:
        """`ended` has the seconds that the finished steps really took."""
        done = {step: seconds for step, seconds in ended.items() if step in self.expected}
        built = [step for step in done if done[step] * CACHE_SPEEDUP_MIN > self.expected[step]]
        slowness = ((TRUSTED_SECONDS + sum(done[step] for step in built))
                    / (TRUSTED_SECONDS + sum(self.expected[step] for step in built)))
        open_steps = sorted((seconds * slowness for step, seconds in self.expected.items()
                             if step not in done), reverse=True)
        # The running steps have had the time of all jobs that the finished ones did not take.
        begun = min(max(0, self.jobs * elapsed - sum(done.values())), sum(open_steps[:self.jobs]))
        longest = max(open_steps, default=0) - min(begun, elapsed)
        left = max((sum(open_steps) - begun) / self.jobs, longest)
        percent = 100 * sum(self.expected[step] for step in done) / sum(self.expected.values())
        has_cache = any(self.expected[step] > 1 for step in done.keys() - built)
        return (f"{len(done)} of {len(self.expected)} steps, {int(percent)} % of the work, "
                f"{'at most' if has_cache else 'about'} {rough_time(left)} left")


def rough_time(seconds: float) -> str:
    return f"{round(seconds / 60)} min" if seconds >= 90 else f"{max(1, round(seconds / 10))}0 s"


def read_log(folder: pathlib.Path) -> list[str]:
    """Returns the complete lines of ninja's log, in which it notes each step as it ends."""
    log = folder / ".ninja_log"
    return log.read_text().split("\n")[1:-1] if log.exists() else []


def seconds_by_output(log: list[str]) -> dict[str, float]:
    rows = [line.split("\t") for line in log]
    return {row[3]: (int(row[1]) - int(row[0])) / 1000 for row in rows if len(row) == 5}


def expected_seconds(steps: list[str], recorded: str) -> dict[str, float]:
    """A unit that is not recorded counts as the median one."""
    known = {step: float(seconds)
             for seconds, step in re.findall(r"^ *([\d.]+) +(.+)", recorded, re.M)}
    usual = statistics.median(seconds for step, seconds in known.items() if step.endswith(".o"))
    return {step: known.get(step, usual if step.endswith(".o") else QUICK_STEP_SECONDS)
            for step in steps}


def list_steps(folder: pathlib.Path, *targets: str) -> list[str]:
    """Returns the output file of each step that the build will run."""
    # A dry run stops at the step that may run CMake again, unless the file has another path.
    manifest = folder.resolve() / "build.ninja"
    dry_run = subprocess.run(["ninja", "-C", folder, "-f", manifest, "-n", *targets], text=True,
                             capture_output=True, env=os.environ | {"NINJA_STATUS": "step: "})
    descriptions = re.findall(r"^step: (.*)", dry_run.stdout, re.M)
    if not descriptions:
        return []
    # The description of a compiler's or linker's step ends with its output; a custom one does not.
    custom = re.findall(r"^build (\S+).*\n(?:  .*\n)*?  DESC = (.*)", manifest.read_text(), re.M)
    outputs = {description: output for output, description in custom}
    return [outputs.get(one, one.rpartition(" ")[2]) for one in descriptions]


def run_ninja(folder: pathlib.Path, *targets: str, on_silence: Callable[[], None]) -> int:
    """Copies ninja's output to the standard error, and returns its exit status. Calls `on_silence`
    after each second without output."""
    with subprocess.Popen(["ninja", "-C", folder, "-j", str(JOBS), "--quiet", *targets], bufsize=0,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as ninja:
        assert ninja.stdout
        while True:
            if not select.select([ninja.stdout], [], [], 1)[0]:
                on_silence()
            elif not (line := ninja.stdout.readline().decode(errors="replace")):
                return ninja.wait()
            elif line != "ninja: no work to do.\n":
                sys.stderr.write(CLEAR_LINE + line)


def build(folder: pathlib.Path, *targets: str) -> int:
    """Returns ninja's exit status."""
    if status := run_ninja(folder, "build.ninja", on_silence=lambda: None):
        return status
    progress = Progress(expected_seconds(list_steps(folder, *targets), RECORDED.read_text()), JOBS)
    old_lines = set(read_log(folder))
    started, due = time.monotonic(), float(SILENT_SECONDS)

    def report() -> None:
        nonlocal due
        elapsed = time.monotonic() - started
        if progress.expected and elapsed >= due:
            due = elapsed + (0 if IS_TERMINAL else LINE_INTERVAL_SECONDS)
            ended = seconds_by_output([line for line in read_log(folder) if line not in old_lines])
            print(f"{CLEAR_LINE}== building: {progress.describe(ended, elapsed)}",
                  end="" if IS_TERMINAL else "\n", file=sys.stderr, flush=True)

    status = run_ninja(folder, *targets, on_silence=report)
    if due > SILENT_SECONDS and status == 0:
        minutes, seconds = divmod(round(time.monotonic() - started), 60)
        print(f"{CLEAR_LINE}== built {', '.join(targets)} in {minutes} min {seconds} s",
              file=sys.stderr)
    return status


def format_times(log: list[str]) -> str:
    """Leaves out quick steps, and the absolute path that CMake adds to each custom output."""
    return HEADING + "".join(
        f"{max(seconds, QUICK_STEP_SECONDS):6.1f}  {step}\n"
        for step, seconds in sorted(seconds_by_output(log).items())
        if not step.startswith("/") and (seconds >= 1 or step.endswith(".o")))


if __name__ == "__main__":
    if sys.argv[1] == "--record":
        RECORDED.write_text(format_times(read_log(pathlib.Path(sys.argv[2]))))
    else:
        try:
            sys.exit(build(pathlib.Path(sys.argv[1]), *sys.argv[2:]))
        except KeyboardInterrupt:  # ninja has got the signal, too, and says so
            sys.exit(130)
