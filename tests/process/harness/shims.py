"""C libraries that are preloaded into a node to change its clock or its network, or to kill it at a
certain point. A test controls them through a shared file."""

import datetime
import ipaddress
import math
import mmap
import os
import pathlib
import struct
import subprocess
import tempfile
import time

SOURCES = pathlib.Path(__file__).resolve().parents[2] / "support"


class Shim:
    """Builds a library of tests/support and shares `words` numbers with it."""

    source = ""
    variable = ""
    words = 1

    def __init__(self):
        self.directory = tempfile.TemporaryDirectory(prefix="resalehub-shim-")
        folder = pathlib.Path(self.directory.name)
        self.library = folder / f"{self.source}.so"
        subprocess.run(["cc", "-shared", "-fPIC", "-O1", "-o", str(self.library),
                        str(SOURCES / f"{self.source}.c"), "-ldl"], check=True)
        self.shared_file = folder / "shared"
        self.shared_file.write_bytes(bytes(8 * self.words))
        with open(self.shared_file, "r+b") as file:
            self.shared = mmap.mmap(file.fileno(), 8 * self.words)

    @property
    def environment(self):
        """Environment variables for the node. ASAN_OPTIONS allows a library before the sanitizer's.
        """
        sanitizing = os.environ.get("ASAN_OPTIONS", "")
        return {"LD_PRELOAD": str(self.library), self.variable: str(self.shared_file),
                "ASAN_OPTIONS": f"{sanitizing}:verify_asan_link_order=0".lstrip(":")}

    def word(self, number=0):
        return struct.unpack_from("q", self.shared, 8 * number)[0]

    def set_word(self, value, number=0):
        # One store: struct.pack_into would first write zeros, which a node could read.
        with memoryview(self.shared) as view, view.cast("q") as words:
            words[number] = value

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.shared.close()
        self.directory.cleanup()


class KillAfterSync(Shim):
    """Kills the node directly after the n-th sync to disk."""

    source, variable, words = "kill_after_sync", "KILL_AFTER_SYNC_FILE", 3

    def arm(self, syncs):
        self.set_word(0, 1)
        self.set_word(syncs, 0)

    def hang(self):
        """Lets no sync return until disarm()."""
        self.set_word(-2**63, 0)

    def delay(self, seconds):
        """Lets each sync take that much longer."""
        self.set_word(round(seconds * 1e6), 2)

    def disarm(self):
        """Returns the number of syncs since arm()."""
        self.set_word(0, 0)
        return self.word(1)


class FakeInternet(Shim):
    """Lets the node reach the loopback interface at a public address, and controls its DNS."""

    source, variable = "fake_internet", "FAKE_INTERNET_FILE"
    PUBLIC_ADDRESS = "11.0.0.1"

    def resolve_receiver_to(self, address):
        self.set_word(int(ipaddress.IPv4Address(address)))


class ShiftedClock(Shim):
    """Moves the node's wall clock, which keeps running."""

    source, variable = "shift_clock", "SHIFT_CLOCK_FILE"
    # Without these options, deadlines that move money distrust the new time for a day, and time
    # that passes between two starts does not count.
    TRUSTED = {"clock.jump_hold_ms": 0, "clock.outage_ms": 0}

    def __init__(self, start=None):
        super().__init__()
        if start:
            self.set(start)

    def set(self, moment):
        """Takes a datetime with a time zone, or its ISO text."""
        if isinstance(moment, str):
            moment = datetime.datetime.fromisoformat(moment)
        self.set_word(math.ceil(moment.timestamp() - time.time()))

    def now(self):
        """Returns the node's time in seconds since 1970."""
        return time.time() + self.word()

    def advance(self, seconds):
        self.set_word(self.word() + seconds)
