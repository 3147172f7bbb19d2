"""Sends 1,000 mails in bursts with pauses, and a one-time code in the middle of each burst.

    build/python/bin/python bench/mail_bursts.py [strict] [postfix]

`strict` is the mail server of the tests. `postfix` needs root and Debian's package; it runs from a
temporary folder, listens on the loopback interface, and can only deliver into that folder. The exit
status is 1 if a mail is lost or doubled, an attempt fails, or a code takes longer than 2 s.
"""

import argparse
import contextlib
import itertools
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

sys.path.append(str(pathlib.Path(__file__).resolve().parent.parent / "tests" / "process"))

from harness.mail_server import MailServer, make_certificate
from harness.node import Node, free_port
from harness.notified import logged_failures, seller_of
from harness.story import Market
from harness.waiting import wait_until

BURSTS, MAILS_PER_BURST = 10, 100
# The servers close an idle connection during each pause: before the node does, or after it.
PAUSES_S = (0.7, 3, 12)
CODE_S_MAX = 2
ARRIVAL_S_MAX = 120
NOBODY = 65534
OPTIONS = {"auth.argon2_queue": 10_000, "orders.hold_until_completed": "false"}

POSTFIX_MAIN = """
compatibility_level = 3.6
queue_directory = {folder}/queue
data_directory = {folder}/data
maillog_file = {folder}/log
maillog_file_prefixes = {folder}
myhostname = mail.example
inet_interfaces = 127.0.0.1
inet_protocols = ipv4
mydestination =
mynetworks =
alias_maps =
default_transport = error
relay_transport = error
smtpd_peername_lookup = no
smtpd_relay_restrictions = reject_unauth_destination
smtpd_helo_required = yes
smtpd_helo_restrictions = reject_non_fqdn_helo_hostname
smtpd_timeout = 2s
smtpd_client_connection_count_limit = 3
smtpd_client_event_limit_exceptions =
smtpd_tls_security_level = encrypt
smtpd_tls_chain_files = {key}, {pem}
virtual_mailbox_domains = example.org
virtual_mailbox_base = {folder}/mail
virtual_mailbox_maps = static:box/
virtual_uid_maps = static:{owner}
virtual_gid_maps = static:{owner}
"""
# Without the service `smtp`, this Postfix cannot send to another server.
POSTFIX_MASTER = """
127.0.0.1:{port} inet n - n - - smtpd
cleanup unix n - n - 0 cleanup
qmgr unix n - n 300 1 qmgr
tlsmgr unix - - n 1000? 1 tlsmgr
rewrite unix - - n - - trivial-rewrite
bounce unix - - n - 0 bounce
defer unix - - n - 0 bounce
trace unix - - n - 0 bounce
proxymap unix - - n - - proxymap
error unix - - n - - error
retry unix - - n - - error
virtual unix - n n - - virtual
anvil unix - - n - 1 anvil
postlog unix-dgram n - n - 1 postlogd
"""


@dataclass
class Server:
    options: dict[str, Any]
    take_arrived: Callable[[], list[bytes]]


@contextlib.contextmanager
def strict(folder: pathlib.Path) -> Iterator[Server]:
    with MailServer(folder) as smtp:
        smtp.idle_s, smtp.delay_s = 0.5, 0.3
        smtp.demands_domain = smtp.offers_kerberos = True
        yield Server(smtp.options, lambda: [smtp.take() for _ in range(smtp.accepted.qsize())])


@contextlib.contextmanager
def postfix(folder: pathlib.Path) -> Iterator[Server]:
    pem, key = make_certificate(folder)
    port = free_port()
    folder.chmod(0o755)
    for name in ("etc", "queue", "mail"):
        (folder / name).mkdir()
    shutil.chown(folder / "mail", NOBODY)
    (folder / "etc/main.cf").write_text(
        POSTFIX_MAIN.format(folder=folder, pem=pem, key=key, owner=NOBODY))
    (folder / "etc/master.cf").write_text(POSTFIX_MASTER.format(port=port))

    def take_arrived() -> list[bytes]:
        mails = []
        for file in (folder / "mail").glob("box/new/*"):
            mails.append(file.read_bytes())
            file.unlink()
        return mails

    control = ["/usr/sbin/postfix", "-c", str(folder / "etc")]
    subprocess.run([*control, "start"], check=True, capture_output=True)
    try:
        yield Server({"mail.url": f"smtp://127.0.0.1:{port}", "mail.authority": pem}, take_arrived)
    finally:
        subprocess.run([*control, "stop"], check=True, capture_output=True)


def measure(name: str, server: Server) -> bool:
    """Prints the figures, and returns whether they meet the targets."""
    arrived: list[bytes] = []
    code_times_s = []

    def wait_for(text: str, count: int) -> None:
        def is_there() -> bool:
            arrived.extend(server.take_arrived())
            return sum(text.encode() in one for one in arrived) >= count

        wait_until(is_there, f"{count} mails with {text} arrive", ARRIVAL_S_MAX, pause=0.01)

    with Node(OPTIONS | server.options) as node:
        seller, buyer = seller_of(node, "email"), seller_of(node, "inbox")
        listing = seller.sell(quantity=BURSTS * MAILS_PER_BURST)
        for burst, pause_s in zip(range(1, BURSTS + 1), itertools.cycle(PAUSES_S)):
            for number in range(MAILS_PER_BURST):
                buyer.buy(listing)
                if number == MAILS_PER_BURST // 2:
                    body = {"purpose": "sign_up", "email": f"code{burst}@example.org"}
                    before = time.monotonic()
                    Market(node.http).visitor().post("/v1/auth/otp", body).expect(202)
                    wait_for(f"To: {body['email']}", 1)
                    code_times_s.append(time.monotonic() - before)
            wait_for(f"To: {seller.email}", burst * MAILS_PER_BURST)
            time.sleep(pause_s)
        arrived.extend(server.take_arrived())
        failures = len(logged_failures(node))

    ids = [one.partition(b"Message-ID:")[2].split()[0] for one in arrived
           if seller.email.encode() in one]
    print(f"{name}: {len(set(ids))} of {BURSTS * MAILS_PER_BURST} mails arrived, "
          f"{len(ids) - len(set(ids))} twice; {failures} attempts failed; a code took "
          f"{statistics.median(code_times_s):.2f} s (median), at most {max(code_times_s):.2f} s")
    return (len(ids) == len(set(ids)) == BURSTS * MAILS_PER_BURST and failures == 0
            and max(code_times_s) <= CODE_S_MAX)


def main() -> int:
    servers = {"strict": strict, "postfix": postfix}
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("names", nargs="*", metavar="strict|postfix")
    names = parser.parse_args().names or list(servers)
    if unknown := set(names) - set(servers):
        parser.error(f"unknown server: {unknown.pop()}")
    outcomes = []
    for name in names:
        with (tempfile.TemporaryDirectory(prefix="resalehub-mail-") as folder,
              servers[name](pathlib.Path(folder)) as server):
            outcomes.append(measure(name, server))
    return 0 if all(outcomes) else 1


if __name__ == "__main__":
    sys.exit(main())
