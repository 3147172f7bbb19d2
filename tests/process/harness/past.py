"""Runs a node in the past, with Debian's libfaketime, and moves its clock towards the present."""

import datetime
import pathlib
import time

# A node would otherwise distrust its new time for a day.
OPTIONS = {"clock.jump_hold_ms": 0}


def find_library():
    """Returns the path of libfaketime, or None if it is not installed."""
    return next(pathlib.Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"), None)


class PastClock:
    """A running clock for the processes that get `environment` and `OPTIONS`. They read it from
    a file in `folder`, so a change counts at once. Timers follow within a tick."""

    def __init__(self, folder, start):
        library = find_library()
        assert library, "the package libfaketime is not installed"
        self.file = pathlib.Path(folder) / "clock"
        self.environment = {
            "LD_PRELOAD": str(library),
            "FAKETIME_TIMESTAMP_FILE": str(self.file),
            "FAKETIME_NO_CACHE": "1",
            "FAKETIME_DONT_FAKE_MONOTONIC": "1",
            "NO_FAKE_STAT": "1",
        }
        self.set(start)

    def set(self, moment):
        """Takes a datetime with a time zone, or its ISO text."""
        if isinstance(moment, str):
            moment = datetime.datetime.fromisoformat(moment)
        written = self.file.with_suffix(".new")
        written.write_text(f"{round(moment.timestamp() - time.time()):+d}\n")
        written.replace(self.file)
