"""Removes what a test process inherits from its caller and would pass on to the programs that it
starts. Both conftest.py files call this before any test."""

import os
import signal
import time


def use_utc():
    os.environ["TZ"] = "UTC"
    time.tzset()


def stop_passing_on_ignored_signals():
    """`nohup` ignores SIGHUP, and a shell's `&` SIGINT and SIGQUIT. A child inherits an ignored
    signal, but gets the default action in place of a handler."""
    for number in signal.SIGHUP, signal.SIGINT, signal.SIGQUIT:
        if signal.getsignal(number) == signal.SIG_IGN:
            signal.signal(number, lambda *_: None)


def reset():
    use_utc()
    stop_passing_on_ignored_signals()
