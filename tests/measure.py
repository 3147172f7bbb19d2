"""Runs one job of tests/runner.py, and writes its seconds of processor time to a file.

    measure.py FILE normal|idle COMMAND...

The time includes processes that outlive their parents, as Chromium's do. With `idle`, the command
gets only the processor time that others leave. This program ends as the command did.
"""

import ctypes
import os
import resource
import signal
import sys
import time

PR_SET_CHILD_SUBREAPER = 36
NICENESS_MAX = 19
DEFAULT_SIGNALS = [signal.SIGPIPE, signal.SIGXFSZ]  # Python ignores them


def lower_priority():
    """Linux shares the processor between sessions first, so the session needs the niceness too."""
    os.nice(NICENESS_MAX)
    while os.getsid(0) == os.getpid():
        try:
            with open("/proc/self/autogroup", "wb", buffering=0) as group:
                group.write(b"%d" % NICENESS_MAX)
            return
        except BlockingIOError:  # without root, the whole machine may do this ten times a second
            time.sleep(0.1)
        except OSError:  # this kernel does not group sessions
            return


def wait_for(child):
    """Returns the child's exit status. Collects all other processes that have ended by then."""
    while (ended := os.wait())[0] != child:
        pass
    try:
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass
    except ChildProcessError:
        pass
    return os.waitstatus_to_exitcode(ended[1])


def main(file, priority, *command):
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, *map(ctypes.c_ulong, (1, 0, 0, 0)))
    if priority == "idle":
        lower_priority()
    status = wait_for(os.posix_spawnp(command[0], command, os.environ, setsigdef=DEFAULT_SIGNALS))
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    with open(file, "w") as written:
        written.write(f"{used.ru_utime + used.ru_stime:.3f}")
    if status < 0:
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))  # keeps the command's core file
        if status != -signal.SIGKILL:
            signal.signal(-status, signal.SIG_DFL)
        signal.raise_signal(-status)
    return status


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
