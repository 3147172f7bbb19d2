"""Sets back the wall clock of the demo's node, with the library of clock.c.

The package contains the library. A checkout, which has a compiler, builds it for each run.
"""

import contextlib
import dataclasses
import mmap
import os
import pathlib
import subprocess
import tempfile
from collections.abc import Iterator

HERE = pathlib.Path(__file__).resolve().parent
SOURCE = HERE / "clock.c"
DAY_S = 86_400


@dataclasses.dataclass
class Clock:
    environment: dict[str, str]  # gives a new process this clock
    ahead_s: memoryview  # one number, shared with that process

    def set_back(self, days: int) -> None:
        """Puts the clock so many days behind the machine's. It keeps running."""
        # Not struct.pack_into: it writes zeros first, so the node could see today for a moment.
        self.ahead_s[0] = -days * DAY_S


@contextlib.contextmanager
def open_clock(days_back: int) -> Iterator[Clock]:
    with tempfile.TemporaryDirectory(prefix="resalehub-demo-") as name:
        folder = pathlib.Path(name)
        if SOURCE.exists():
            library = folder / "demo_clock.so"
            subprocess.run(["cc", "-shared", "-fPIC", "-O2", "-o", library, SOURCE], check=True)
        else:
            library = HERE.parents[2] / "lib/resalehub/demo_clock.so"  # deploy/debian/package.sh
        shared = folder / "ahead_s"
        shared.write_bytes(bytes(8))
        with open(shared, "r+b") as file:
            ahead_s = memoryview(mmap.mmap(file.fileno(), 8)).cast("q")
        preloaded = f"{library} {os.environ.get('LD_PRELOAD', '')}"
        clock = Clock(os.environ | {"LD_PRELOAD": preloaded, "DEMO_CLOCK_FILE": str(shared)},
                      ahead_s)
        clock.set_back(days_back)
        yield clock
