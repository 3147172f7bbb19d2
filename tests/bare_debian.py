#!/usr/bin/env python3
"""bare_debian.py PACKAGE FOLDER: boots a bare Debian 12 under QEMU, installs the package, runs
`resalehub setup`, and opens the owner's link. Then a second machine joins.

Run it by hand, as root. It needs qemu-system-x86, mmdebstrap and e2fsprogs, and keeps Debian's
files in FOLDER for the next run. The machines reach only each other, so the package's dependencies
are put into the cache of their apt beforehand.
"""

import contextlib
import http.client
import json
import os
import pathlib
import re
import select
import shutil
import socket
import ssl
import subprocess
import sys
import time
from collections.abc import Iterator

sys.path.append(str(pathlib.Path(__file__).parent / "process"))

from harness.node import free_port  # noqa: E402

NAME = "market.test"
SETUP = f"sudo resalehub setup {NAME} --internal-certificates"
CADDY_ROOT = "/var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt"
COMMAND_SECONDS = 1800


def make_disk(package: pathlib.Path, folder: pathlib.Path) -> None:
    root = folder / "root"
    if not root.exists():
        folder.mkdir(parents=True, exist_ok=True)
        subprocess.check_call(["mmdebstrap", "--variant=apt", "bookworm", root,
                               "--include=systemd-sysv,udev,dbus,linux-image-cloud-amd64,sudo"])
    shutil.copy(package, root / "resalehub.deb")
    apt = ["apt-get", "-qq", "-o", f"Dir={root}", "-o", "APT::Install-Recommends=true",
           "-o", f"Dir::State::status={root}/var/lib/dpkg/status"]
    subprocess.check_call([*apt, "update"])
    subprocess.check_call([*apt, "install", "--download-only", root / "resalehub.deb"])
    (root / "etc/hostname").write_text("debian\n")
    (root / "etc/hosts").write_text(f"127.0.0.1 localhost debian\n10.9.0.1 {NAME}\n")
    for card, address in enumerate(["10.0.2.15", "10.9.0.1", "10.9.0.2"]):
        (root / f"etc/systemd/network/{card}.network").write_text(
            f"[Match]\nMACAddress=52:54:00:00:00:0{card}\n[Network]\nAddress={address}/24\n")
    (folder / "disk1").unlink(missing_ok=True)
    subprocess.check_call(["mkfs.ext4", "-q", "-d", root, folder / "disk1", "6G"])


class Machine:
    """A root shell on the second serial port."""

    def __init__(self, qemu: subprocess.Popen, https_port: int) -> None:
        self.qemu, self.https_port = qemu, https_port

    def read_until(self, pattern: str) -> re.Match[str]:
        text, deadline = "", time.monotonic() + COMMAND_SECONDS
        while not (found := re.search(pattern, text)):
            seconds = max(0, deadline - time.monotonic())
            assert select.select([self.qemu.stdout], [], [], seconds)[0], "the machine is too slow"
            part = os.read(self.qemu.stdout.fileno(), 65536)
            assert part, "QEMU has ended"
            os.write(sys.stdout.fileno(), part)
            text += part.decode(errors="replace").replace("\r", "")
        return found

    def run(self, command: str, status: int = 0) -> str:
        line = f'(echo "<$?>"; {command}; echo "<end$?>") </dev/null 2>&1 | cat\n'
        os.write(self.qemu.stdin.fileno(), line.encode())
        output, ended = self.read_until(r"(?s)<\d+>\n(.*)<end(\d+)>.*# ").groups()
        assert int(ended) == status, f"the status is {ended}"
        return output

    def fetch_status(self, path: str, body: dict | None = None) -> int:
        context = ssl.create_default_context(cadata=self.run(f"cat {CADDY_ROOT}"))
        with contextlib.closing(http.client.HTTPConnection(NAME)) as connection:
            plain = socket.create_connection(("127.0.0.1", self.https_port), 120)
            connection.sock = context.wrap_socket(plain, server_hostname=NAME)
            connection.request("POST" if body else "GET", path, body and json.dumps(body),
                               {"Content-Type": "application/json", "Accept": "text/html, */*"})
            return connection.getresponse().status


@contextlib.contextmanager
def boot(folder: pathlib.Path, number: int, cable: str) -> Iterator[Machine]:
    port = free_port()
    command = [
        "qemu-system-x86_64", "-accel", "tcg", "-m", "2048", "-nodefaults", "-display", "none",
        "-kernel", folder / "root/vmlinuz", "-initrd", folder / "root/initrd.img",
        "-append", "root=/dev/vda rw console=ttyS0 mitigations=off systemd.debug-shell=ttyS1 "
                   "systemd.wants=systemd-networkd.service",
        "-drive", f"file={folder}/disk{number},format=raw,if=virtio,cache=unsafe",
        "-device", "virtio-rng",
        "-serial", f"file:{folder}/console{number}.log", "-serial", "stdio",
        "-nic", f"socket,{cable},model=virtio-net-pci,mac=52:54:00:00:00:0{number}",
        "-nic", f"user,restrict=on,hostfwd=tcp:127.0.0.1:{port}-:443,model=virtio-net-pci,"
                "mac=52:54:00:00:00:00"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as qemu:
        try:
            machine = Machine(qemu, port)
            machine.read_until("# ")
            machine.run("systemctl start multi-user.target")
            yield machine
        finally:
            qemu.kill()


def check_first_machine(machine: Machine) -> None:
    assert "has no address" in machine.run(SETUP.replace(NAME, "unknown.test"), status=1)
    machine.run(f"{SETUP} --dry-run && test ! -e /etc/resalehub/ca.pem")
    site, _, token = machine.run(SETUP).splitlines()[-1].partition("/setup#")
    assert site == f"https://{NAME}"
    assert machine.fetch_status("/setup") == 200
    # A visitor gets 401 only for a valid token.
    assert machine.fetch_status("/v1/market/owner", {"token": token}) == 401

    process = machine.run("systemctl show --property=MainPID resalehub")
    assert "writing" not in machine.run(SETUP)
    assert machine.run("systemctl show --property=MainPID resalehub") == process
    assert machine.run("systemctl is-enabled resalehub caddy").split() == ["enabled"] * 2
    machine.run("systemctl stop resalehub && systemctl start --no-block resalehub")
    assert machine.fetch_status("/setup") == 200


def main(package: pathlib.Path, folder: pathlib.Path) -> None:
    make_disk(package, folder)
    cable = f"127.0.0.1:{free_port()}"
    with boot(folder, 1, f"listen={cable}") as first:
        first.run("sudo apt install --yes ./resalehub.deb && sync")
        # An emulated installation takes minutes, so the second machine gets a copy.
        subprocess.check_call(["cp", folder / "disk1", folder / "disk2"])
        check_first_machine(first)
        with boot(folder, 2, f"connect={cable}") as second:
            join = first.run("sudo resalehub setup --new-token").splitlines()[-1]
            assert "one of 2" in second.run(f"{join} --internal-certificates")
            assert second.fetch_status("/v1/market") == 200
            purge = "sudo resalehub ctl purge --config /etc/resalehub/node.toml"
            assert "repeat this on the others" in second.run(purge, status=1)
    print("passed")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(*(pathlib.Path(word).resolve() for word in sys.argv[1:]))
