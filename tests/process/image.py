#!/usr/bin/env python3
"""Builds the whole Dockerfile with buildah, and makes a purchase in the image. It needs root and
the Debian packages buildah and debootstrap, but no container engine. Options that are not listed
here go to `buildah bud`.

The images stay in buildah's storage, so the next run skips the steps whose inputs are unchanged.
"""

import argparse
import json
import os
import pathlib
import platform
import re
import resource
import shutil
import signal
import ssl
import subprocess
import sys
import tempfile

import smoke
from harness.connections import CLONE_NEWNET, libc
from harness.node import ROOT
from harness.story import Market
from harness.waiting import wait_until

DOCKERFILE = ROOT / "deploy/container/Dockerfile"
DEFAULTS = dict(re.findall(r"^ARG (\w+)=(\S+)", DOCKERFILE.read_text(), flags=re.M))
SUITE = DEFAULTS["BASE"].removeprefix("debian:").removesuffix("-slim")
IMAGE = "resalehub-test"
AUTHORITIES = "/run/host-authorities.pem"


def output(*command: str) -> str:
    return subprocess.check_output(command, text=True).strip()


def succeeds(*command: str) -> bool:
    return subprocess.run(command, capture_output=True, check=False).returncode == 0


def isolation_options() -> list[str]:
    """Returns the options of `bud` and `from`. By default buildah raises two limits to 1,048,576,
    which fails where root may not exceed the current ones. It also lowers its own limit of
    processes to pid_max."""
    pid_max = int(pathlib.Path("/proc/sys/kernel/pid_max").read_text())
    options = ["--isolation=chroot"]
    for name, kind in ("nofile", resource.RLIMIT_NOFILE), ("nproc", resource.RLIMIT_NPROC):
        hard = resource.getrlimit(kind)[1]
        limit = pid_max if hard == resource.RLIM_INFINITY else min(hard, pid_max)
        options.append(f"--ulimit={name}={limit}:{limit}")
    return options


def debian_sources() -> dict[str, str]:
    """Returns this machine's mirror for each part of the suite, such as its security updates."""
    lines = output("apt-get", "indextargets", "--format=$(CODENAME) $(REPO_URI)", "Origin: Debian")
    pairs = [line.split() for line in lines.splitlines()]
    own = platform.freedesktop_os_release()["VERSION_CODENAME"]
    return {name.replace(own, SUITE): mirror for name, mirror in pairs if name.startswith(own)}


def install_debian(root: pathlib.Path) -> None:
    sources = debian_sources()
    mirror = [sources[SUITE]] if SUITE in sources else []
    output("debootstrap", "--variant=minbase", SUITE, str(root), *mirror)
    if mirror:
        (root / "etc/apt/sources.list").write_text(
            "".join(f"deb {address} {name} main\n" for name, address in sources.items()))
    for package in root.glob("var/cache/apt/archives/*.deb"):
        package.unlink()


def copy_micromamba(root: pathlib.Path) -> None:
    (root / "bin").mkdir(parents=True)
    shutil.copy(shutil.which("micromamba") or sys.exit("install micromamba"), root / "bin")


SUBSTITUTES = {"BASE": install_debian, "MICROMAMBA": copy_micromamba}


def find_image(argument: str, folder: pathlib.Path) -> str:
    """Returns the image that an argument of the Dockerfile names. Without a registry, it returns a
    substitute that is made from this machine's mirror and programs."""
    published = DEFAULTS[argument]
    imported = f"resalehub-substitute/{published}"
    for name in published, imported:
        if succeeds("buildah", "inspect", "--type=image", name):
            return name
    if succeeds("buildah", "pull", published):
        return published
    print(f"{published} cannot be pulled: making a substitute", flush=True)
    SUBSTITUTES[argument](folder / argument)
    container = output("buildah", "from", "scratch")
    output("buildah", "add", container, str(folder / argument), "/")
    output("buildah", "commit", "--quiet", "--rm", container, imported)
    return imported


def rust_substitute(folder: pathlib.Path) -> list[str]:
    """Returns options that mount this machine's Rust if its mirror of conda-forge lacks the version
    that the build installs. Otherwise it returns none."""
    [version] = re.findall(r"^cargo (\S+) rust ", (ROOT / "deploy/toolchain.sh").read_text(), re.M)
    if not shutil.which("micromamba") or succeeds(
            "micromamba", "create", "--dry-run", "--yes", f"--prefix={folder / 'trial'}",
            "--channel=conda-forge", f"rust={version}"):
        return []
    print(f"conda-forge has no Rust {version} here: mounting this machine's", flush=True)
    links = folder / "rust"
    links.mkdir()
    for program in "cargo", "rustc":
        (links / program).symlink_to(f"/opt/rust/bin/{program}")
    return [f"--volume={output('rustc', '--print', 'sysroot')}:/opt/rust:ro",
            f"--volume={links}:/usr/local/sbin:ro"]


def host_settings(folder: pathlib.Path) -> list[str]:
    """Returns options that let apt, npm, cargo and micromamba download as they do on this
    machine, for example from a package cache with its own authority. The files are mounted, so no
    layer keeps them."""
    apt = [line for line in output("apt-config", "dump", "Acquire").splitlines()
           if "::Check-" in line or "::Proxy" in line]
    npm = []
    files = {}
    if shutil.which("npm"):
        npm.append(f"registry={output('npm', 'config', 'get', 'registry')}")
    cargo = pathlib.Path(os.environ.get("CARGO_HOME", "~/.cargo")).expanduser() / "config.toml"
    if cargo.exists():
        files["/root/.cargo/config.toml"] = cargo.read_text()
    if authorities := ssl.get_default_verify_paths().cafile:
        files[AUTHORITIES] = pathlib.Path(authorities).read_text()
        apt.append(f'Acquire::https::CaInfo "{AUTHORITIES}";')
        npm.append(f"cafile={AUTHORITIES}")
        files["/root/.condarc"] = f"ssl_verify: {AUTHORITIES}"
        # cargo also reads the configuration of each folder above the one it runs in.
        files["/.cargo/config.toml"] = f'http.cainfo = "{AUTHORITIES}"'
    files |= {"/etc/apt/apt.conf.d/99host": "\n".join(apt), "/root/.npmrc": "\n".join(npm)}
    options = []
    for number, (path, text) in enumerate(files.items()):
        (folder / str(number)).write_text(text + "\n")
        options.append(f"--volume={folder / str(number)}:{path}:ro")
    return options


def build(dockerfile: str, options: list[str]) -> None:
    with tempfile.TemporaryDirectory(prefix="resalehub-image-") as name:
        folder = pathlib.Path(name)
        # The OCI format has no HEALTHCHECK.
        subprocess.check_call([
            "buildah", "bud", *isolation_options(), "--format=docker", "--layers", "--force-rm",
            *(f"--build-arg={one}={find_image(one, folder)}" for one in SUBSTITUTES),
            *host_settings(folder), *rust_substitute(folder),
            f"--file={dockerfile}", f"--ignorefile={DOCKERFILE}.dockerignore", f"--tag={IMAGE}",
            *options, str(ROOT)])


def enter_private_network() -> None:
    """Moves this process to a network with only a loopback device. There the image can listen on
    its own addresses and ports, and no other program reaches it."""
    if libc.unshare(CLONE_NEWNET) != 0:
        sys.exit("cannot create a network namespace")
    output("ip", "link", "set", "lo", "up")


def purchase(container: str) -> None:
    """Starts the image's command with its user and environment, and sells a bicycle there."""
    config = json.loads(output("buildah", "inspect", "--type=image", IMAGE))["Docker"]["config"]
    run = ["buildah", "run", "--isolation=chroot", container, "--"]
    step = smoke.Steps().run
    # The isolation `chroot` shares the process ids, so the printed one can be sent signals.
    with subprocess.Popen([*run, "sh", "-c", 'echo $$; exec "$@"', "sh", *config["Entrypoint"],
                           *config["Cmd"]], stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None
        node = int(process.stdout.readline())
        try:
            step("the health check of the image passes", lambda: wait_until(
                lambda: succeeds(*run, *config["Healthcheck"]["Test"][1:]), "it is ready", 60, 1))
            step("the node runs as user 10001", lambda: smoke.check(
                "\nUid:\t10001\t" in pathlib.Path(f"/proc/{node}/status").read_text()))
            market = Market("127.0.0.1:8080", "127.0.0.1:9080")
            smoke.sell_and_buy(step, market)
            step("the payment was captured once", lambda: smoke.check(
                len(market.captures(due=1)) == 1))
        finally:
            if process.poll() is None:
                os.kill(node, signal.SIGTERM)
        step("the node stops on request", lambda: smoke.check(process.wait(60) == 0))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("--file", default=str(DOCKERFILE), help="another Dockerfile")
    given, options = parser.parse_known_args()
    if os.geteuid() != 0 or not all(map(shutil.which, ("buildah", "debootstrap", "ip"))):
        parser.error("run it as root, after: apt install buildah debootstrap iproute2")
    build(given.file, options)
    container = output("buildah", "from", *isolation_options(), "--pull-never", IMAGE)
    try:
        enter_private_network()
        purchase(container)
    finally:
        output("buildah", "rm", container)
    print("all steps succeeded")


if __name__ == "__main__":
    main()
