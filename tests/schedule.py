"""Decides when tests/runner.py starts each job, from the times of an earlier run.

Jobs start longest first, so that no long one runs alone at the end, and as many at once as fit on
the cores. Idle jobs have the lowest priority and take no room from the others: one for each core
runs beside them, and uses the time in which they wait.
"""

import concurrent.futures
import pathlib
import typing

RECORDED = pathlib.Path(__file__).with_name("job_times.txt")
HEADING = """\
# Seconds of wall time and of processor time of each job. After a run of `./test all`, this makes
# them the schedule: cp build/test-results/times.txt tests/job_times.txt
"""
# A job works in bursts, and may have waited for a core while it was measured. So it is given more
# than its share of a core, but at most a whole one.
SHARE_MARGIN = 1.5
CORES_MIN = 0.5


class Times(typing.NamedTuple):
    wall: float
    processor: float


UNKNOWN = Times(30, 30)


def read_times(text):
    """Returns the times by the name of the job."""
    rows = [line.split(maxsplit=2) for line in text.splitlines() if not line.startswith("#")]
    return {name: Times(float(wall), float(processor)) for wall, processor, name in rows}


def format_times(times):
    return HEADING + "".join(f"{one.wall:7.1f} {one.processor:7.1f}  {name}\n"
                             for name, one in sorted(times.items()))


class Queue:
    """The jobs that wait and those that run. With `is_sanitized`, each job needs a whole core."""

    def __init__(self, jobs, times, cores, is_sanitized=False):
        self.times, self.cores, self.is_sanitized = times, cores, is_sanitized
        self.waiting = sorted(jobs, key=self.seconds_of, reverse=True)
        self.running = []

    def seconds_of(self, job):
        """The wall time of an idle job depends on the other jobs, so its work counts instead."""
        times = self.times.get(job.name, UNKNOWN)
        return times.processor if job.is_idle else times.wall

    def cores_of(self, job):
        if job.is_idle or self.is_sanitized:
            return 1
        wall, processor = self.times.get(job.name, UNKNOWN)
        return min(1, max(CORES_MIN, SHARE_MARGIN * processor / wall)) if wall else 1

    def take_fitting(self):
        """Returns the jobs that may start now, and counts them as running."""
        taken = []
        for job in list(self.waiting):
            rivals = [one for one in self.running if one.is_idle == job.is_idle]
            if sum(map(self.cores_of, [job, *rivals])) <= self.cores:
                self.waiting.remove(job)
                self.running.append(job)
                taken.append(job)
        return taken

    def run(self, run_job, may_start=lambda: True):
        """Calls `run_job` for each job in a thread. Yields each job with the result as it ends.
        Once `may_start` returns false, only the running jobs are finished."""
        futures = {}
        threads = int(self.cores / CORES_MIN) + self.cores
        with concurrent.futures.ThreadPoolExecutor(threads) as workers:
            while True:
                if may_start():
                    futures |= {workers.submit(run_job, job): job for job in self.take_fitting()}
                if not futures:
                    return
                ended = next(concurrent.futures.as_completed(futures))
                self.running.remove(futures[ended])
                yield futures.pop(ended), ended.result()
