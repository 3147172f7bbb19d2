"""Runs one year, and prints the verdicts."""

import json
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
    began_at = time.monotonic()
    with Year(seed, previous_binary(), binary() if upgrades else None, folder) as year:
        print(f"Seed {seed}: {', '.join(one.title for one in year.plan)}. The logs are in {folder}",
              flush=True)
        try:
            year.run()
            found = evidence.collect(year)
        except Exception as error:
            error.add_note(f"FAILED on day {year.day:.0f}, so no judge has run; see {folder}")
            raise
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
        if len(its_faults) > SHOWN_FAULTS_MAX:
            print(f"{'':13}and {len(its_faults) - SHOWN_FAULTS_MAX} more")
    failed = sum(map(bool, faults.values()))
    if failed:
        print(f"Amounts are cents. All records are in {folder / 'evidence.json'}")
    print(f"{len(faults) - failed} passed, {failed} failed")
    return failed
