"""Runs one year, and prints the verdicts."""

import json
import sys
import time

from harness.node import binary, previous_binary

from . import evidence, judges, picture
from .course import Year

SHOWN_FAULTS_MAX = 5  # of each judge


def run(seed, upgrades, output):
    """Returns the number of judges that have found a fault."""
    folder = output / f"year-{seed}{'' if upgrades else '-without-upgrade'}"
    folder.mkdir(exist_ok=True)
    for earlier in folder.iterdir():
        earlier.unlink()
    sys.setswitchinterval(0.001)  # the links between the nodes pass through this process's threads
    began_at = time.monotonic()
    with Year(seed, previous_binary(), binary() if upgrades else None, folder) as year:
        year.run()
        found = evidence.collect(year)
        (folder / "evidence.json").write_text(
            json.dumps(found | {"records": year.records}, indent=1, default=vars))
        faults = {judge: list(judge(year.records, found)) for judge in judges.JUDGES}
        lost = judges.lost_purchases(year.records, found)
        caption = (f"Seed {seed}: {year.samples[-1].purchases:,} acknowledged purchases, of which "
                   f"the restore has lost {len(lost)}; faults: {sum(map(len, faults.values()))}")
        picture.draw(year, caption, folder / "year.svg")
    print(f"{caption}; {(time.monotonic() - began_at) / 60:.0f} minutes; see {folder}")
    for judge, its_faults in faults.items():
        print(f"{f'{len(its_faults)} FAULTS' if its_faults else 'ok':11}{judge.__doc__}")
        for fault in its_faults[:SHOWN_FAULTS_MAX]:
            print(f"{'':13}{fault}")
    failed = sum(map(bool, faults.values()))
    print(f"{len(faults) - failed} passed, {failed} failed")
    return failed
