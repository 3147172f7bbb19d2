"""Removes what a test process inherits from its caller and would pass on to the programs that it
starts. Both conftest.py files and smoke.py call this before any test."""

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


def bypass_proxies_for_loopback():
    """urllib and curl would send even requests for this machine to a proxy."""
    direct = os.environ.get("no_proxy") or os.environ.get("NO_PROXY", "")
    if direct != "*":
        os.environ["no_proxy"] = f"127.0.0.1,localhost,::1,{direct}".rstrip(",")


def reset():
    bypass_proxies_for_loopback()
    use_utc()
    stop_passing_on_ignored_signals()
