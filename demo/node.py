"""Starts the demo's own node and fills it. A new data directory also gets a past (history.py)."""

import json
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
from typing import IO, Any

from demo import history
from demo.client import Client
from demo.clock import open_clock
from demo.shop import Shop, wait_for
from demo.stock import UPLOADS, fill, stock

# Options of the demo's own node: all its people come from one address.
OPTIONS = {"log.requests": "false", "limits.signup_per_min": 1000, "limits.login_per_min": 1000,
           "limits.tickets_per_h": 1000, "limits.messages_per_min": 1000,
           "limits.requests_per_s": 10_000, "pictures.threads": UPLOADS}
# Deadlines that move money follow each jump of the clock at once. Sessions outlast the history,
# and so do the pictures, which are uploaded on its first day.
PAST_OPTIONS = OPTIONS | {"clock.jump_hold_ms": 0, "clock.outage_ms": 0,
                          "auth.refresh_ms": 100 * 86_400_000,
                          "pictures.unused_ms": 200 * 86_400_000}
# With any other option, a node may reach a service that has the real time.
HARMLESS_OPTIONS = ("data_dir", "http.address", "http.port", "admin.address", "admin.port",
                    "links.port", "log.", "limits.", "auth.argon2_")


def start(program: str, options: list[str], defaults: dict[str, object] = OPTIONS,
          output: IO[str] = sys.stdout,
          **process_options: Any) -> tuple[subprocess.Popen[str], list[str]]:
    """Returns the process and the addresses that it prints first: public and admin."""
    given = {option.lstrip("-").partition("=")[0].replace("-", "_") for option in options}
    added = [f"--{name}={value}" for name, value in defaults.items() if name not in given]
    process = subprocess.Popen([program, "serve", *added, *options], stdout=subprocess.PIPE,
                               text=True, **process_options)
    assert process.stdout
    for line in process.stdout:
        print(line, end="", flush=True, file=output)
        found = re.findall(r"http://(\S+?:\d+)", line)
        if found:
            return process, found[:2]
    sys.exit(process.wait())


def wait_until_ready(address: str) -> None:
    """A node listens before it has read the market's settings, and refuses commands until then."""
    client = Client(address)
    wait_for(lambda: client.call("GET", "/readyz").status == 200, "the node to be ready")


def find_new_playground(program: str, options: list[str]) -> pathlib.Path | None:
    """Returns the data directory if it is empty and the node would use only its sandboxes."""
    explained = subprocess.run([program, "config", "explain", "--json", *options],
                               capture_output=True, text=True, check=False)
    if explained.returncode != 0:
        return None  # the node will name the cause
    settings = {one["name"]: one for one in json.loads(explained.stdout)}
    data = pathlib.Path(settings["data_dir"]["value"])
    is_plain = all(one["source"] == "default" or name.startswith(HARMLESS_OPTIONS)
                   for name, one in settings.items())
    return data if is_plain and not any(data.glob("*")) else None


def stock_in_the_past(program: str, options: list[str], data: pathlib.Path) -> None:
    """Runs a node of its own for that. If it cannot finish, `data` is empty again."""
    print(f"Trading for {history.DAYS} days; this takes about a minute.", flush=True)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with open_clock(history.DAYS) as clock, tempfile.TemporaryFile("w+") as log:
        process = None
        try:
            process, addresses = start(program, options, PAST_OPTIONS, log, stderr=log,
                                       env=clock.environment)
            wait_until_ready(addresses[0])
            stock(Shop(addresses[0]), addresses[1], clock)
        except BaseException as error:
            if process:
                process.kill()
                process.wait()
            for entry in data.glob("*"):
                shutil.rmtree(entry) if entry.is_dir() else entry.unlink()
            if isinstance(error, KeyboardInterrupt):
                print("Stopped. The next start begins the demo again.")
                sys.exit(0)
            log.seek(0)
            if isinstance(error, SystemExit):  # the node did not start, and has said why
                sys.exit("".join(line for line in log if line.startswith("resalehub:"))
                         + f"the demo's node ended with status {error}")
            sys.exit(f"{''.join(log.readlines()[-5:])}the demo failed: {error}")
        process.terminate()
        process.wait()


def start_and_fill(program: str, options: list[str]) -> int:
    if data := find_new_playground(program, options):
        stock_in_the_past(program, options, data)
    process, addresses = start(program, options)
    stopped = threading.Event()

    def stop(*_: object) -> None:
        stopped.set()
        process.terminate()

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, stop)
    signal.signal(signal.SIGHUP, lambda *_: process.send_signal(signal.SIGHUP))
    try:
        wait_until_ready(addresses[0])
        has_owner = fill(*addresses)
    except Exception as error:
        if process.poll() is None:
            process.terminate()
        process.wait()
        if stopped.is_set():
            print("Stopped. The next start fills the rest of the shop.")
            return 0
        sys.exit(f"the demo failed: {error}")
    assert process.stdout
    for line in process.stdout:
        # The node has printed the link for a first owner meanwhile, which no longer works.
        if not (has_owner and "/setup#" in line):
            print(line, end="", flush=True)
    return process.wait()
