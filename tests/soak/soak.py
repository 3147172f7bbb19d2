"""Runs a cluster for a long time under load and faults, and fails if it uses more and more of a
resource (docs/internals/testing.md). With --year, it runs a market through a bad year instead, and
fails if a purchase or a cent is missing (docs/internals/bad-year.md)."""

import argparse
import json
import os
import pathlib
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "process"))

import real_cluster  # noqa: E402
from verdict import MIB, Series, judge, plot  # noqa: E402

# tests/simulation/scenarios/soak_test.cpp measures these.
SIMULATED_SERIES = [
    Series("entities_bytes", "Entities in memory, all nodes (KiB)", 1024),
    Series("idempotency_records", "Idempotency records"),
    Series("timers", "Timers"),
    Series("deliveries", "Deliveries in the outbox", noise=2),
    Series("files", "Files", noise=3),
    Series("log_bytes", "Replicated log on disk (MiB)", MIB),
    Series("state_bytes", "State on disk (MiB)", MIB, is_history=True),
]


def main():
    parser = argparse.ArgumentParser(prog="./test soak", description=__doc__)
    length = parser.add_mutually_exclusive_group(required=True)
    length.add_argument("--minutes", type=float, help="run three processes for so long")
    length.add_argument("--days", type=int, help="simulate so many days")
    length.add_argument("--year", type=int, metavar="SEED",
                        help="run a bad year, whose events the seed orders; up to 30 minutes")
    parser.add_argument("--without-upgrade", action="store_true",
                        help="keep the previous version for the whole year")
    parser.add_argument("--output", type=pathlib.Path, default="build/soak",
                        help="folder for the samples, the plot and the logs (%(default)s)")
    parser.add_argument("--simulator", default="build/tests/simulation/simulated_cluster_test",
                        help=argparse.SUPPRESS)
    given = parser.parse_args()
    if given.without_upgrade and given.year is None:
        parser.error("--without-upgrade needs --year")
    given.output.mkdir(parents=True, exist_ok=True)

    if given.year is not None:
        from year import command  # only the year needs the packages of the tests
        return command.run(given.year, not given.without_upgrade, given.output) > 0
    if given.days:
        file = given.output / "soak-simulated.jsonl"
        all_series, unit = SIMULATED_SERIES, "simulated days"
        subprocess.run([given.simulator, "[soak]"], check=True, env=os.environ | {
            "RESALEHUB_SOAK_DAYS": str(given.days), "RESALEHUB_SOAK_SAMPLES": str(file)})
    else:
        file = given.output / "soak-real.jsonl"
        all_series, unit = real_cluster.SERIES, "minutes"
        real_cluster.run(60 * given.minutes, file)

    samples = [json.loads(line) for line in file.read_text().splitlines()]
    last = samples[-1]
    caption = f"{last['time']:.0f} {unit}, {last['purchases']:,} purchases, {last['faults']} faults"
    plot(all_series, samples, caption, file.with_suffix(".svg"))
    print(f"{caption}; verify found no violation; see {file.with_suffix('.svg')}")
    failed = 0
    for series in all_series:
        passed, figures = judge(series, samples)
        failed += not passed
        print(f"{series.title:40}{figures}")
    print(f"{len(all_series) - failed} passed, {failed} failed")
    return failed > 0


if __name__ == "__main__":
    sys.exit(main())
