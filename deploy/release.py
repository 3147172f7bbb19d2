#!/usr/bin/env python3
"""Writes the files of a release of the current commit to an empty folder: the packages for Debian 12
and 13 with their bills of materials, the manual as a site, the Helm chart, the examples, the
changelog and their checksums."""

import argparse
import hashlib
import json
import os
import pathlib
import platform
import shutil
import subprocess
import tempfile
import tomllib
import urllib.parse

ROOT = pathlib.Path(__file__).resolve().parent.parent
SUITES = {"bookworm", "trixie"}
PROFILE = "RESALEHUB_PROFILE=" + os.environ.get("RESALEHUB_PROFILE", "on")


def run(*command):
    return subprocess.check_output(command, cwd=ROOT, text=True).strip()


def dependencies(package):
    """Yields ecosystem, name and version of the crates, the shop's packages and the libraries."""
    crates = ROOT / run("git", "ls-files", "*/Cargo.lock")
    for crate in tomllib.loads(crates.read_text())["package"]:
        if "source" in crate:
            yield "cargo", crate["name"], crate["version"]
    for path, one in json.loads((ROOT / "web/package-lock.json").read_text())["packages"].items():
        if path and not one.get("dev"):
            yield "npm", path.rpartition("node_modules/")[2], one["version"]
    shared = [one.split()[0] for one in run("dpkg-deb", "--field", package, "Depends").split(",")]
    boost = run("dpkg-query", "--search", "/usr/include/boost/version.hpp").partition(":")[0]
    header_only = [boost, "nlohmann-json3-dev", "libcli11-dev", "libtomlplusplus-dev"]
    # The static library is the same code as this shared one, by whose name scanners know it.
    rocksdb = run("dpkg-query", "--search", "librocksdb.so.*").partition(":")[0]
    for name in shared + header_only + [rocksdb]:
        yield "deb/debian", name, run("dpkg-query", "--show", "--showformat=${Version}", name)
    yield "generic", "gcc", run("g++", "-dumpfullversion")  # its libstdc++ and libgcc


def bill_of_materials(version, package):
    quote = urllib.parse.quote
    return {"bomFormat": "CycloneDX", "specVersion": "1.5", "version": 1,
            "metadata": {"component": {"type": "application", "name": "resalehub",
                                       "version": version}},
            "components": [{"type": "library", "name": name, "version": number,
                            "purl": f"pkg:{ecosystem}/{quote(name)}@{quote(number)}"}
                           for ecosystem, name, number in sorted(set(dependencies(package)))]}


def write_package(program: str, folder: pathlib.Path) -> None:
    """Writes the package for this system and its bill of materials to a folder without packages."""
    run("deploy/debian/package.sh", program, folder)
    [package] = folder.glob("*.deb")
    bill = bill_of_materials(run(program, "--version"), package)
    package.with_suffix(".cdx.json").write_text(json.dumps(bill, indent=1))


def write_package_of_suite(suite: str, folder: pathlib.Path) -> None:
    """Builds the program in that Debian, because it needs the libraries of that release."""
    root = ROOT / "build/suites" / suite
    # The first command also installs Python, in build/toolchain/.
    run("deploy/debian/in_suite.sh", suite, root, "env", PROFILE, "sh", "-c",
        "./run --release --build && rm -rf /package && "
        "PATH=$PWD/build/toolchain/bin:$PATH deploy/release.py --package-only /package")
    shutil.copytree(root / "package", folder, dirs_exist_ok=True)


def write_site(program: str, folder: pathlib.Path) -> None:
    with tempfile.TemporaryDirectory() as work:
        run("deploy/manual.py", f"{work}/manual", "--program", program)
        shutil.make_archive(str(folder / "manual"), "gztar", work, "manual")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=lambda text: pathlib.Path(text).resolve())
    parser.add_argument("--program", help="a built program, packaged for this system only; "
                        "default: ./run --release --build")
    parser.add_argument("--package-only", action="store_true",
                        help="write only the package for this system and its bill of materials")
    parser.add_argument("--image", action="store_true", help="add the container image (Docker)")
    given = parser.parse_args()
    folder = given.folder
    if any(folder.glob("*")):
        parser.error(f"{folder} is not empty")
    suites = SUITES - {platform.freedesktop_os_release().get("VERSION_CODENAME")}
    if given.program or given.package_only:
        suites = set()
    elif run("git", "status", "--porcelain", "--untracked-files=no"):
        parser.error("commit your changes first, so that all packages have the same sources")
    program = given.program or run("./run", "--release", "--build")
    version = run(program, "--version")

    write_package(program, folder)
    if given.package_only:
        return
    for suite in sorted(suites):
        write_package_of_suite(suite, folder)
    write_site(program, folder)
    run("git", "archive", "--prefix=resalehub/", "-o", folder / f"resalehub-{version}.tgz",
        "HEAD:deploy/helm")
    run("git", "archive", "-o", folder / "examples.tar.gz", "HEAD:deploy", "container", "proxy",
        "monitoring", "github-actions.yaml")
    if given.image:
        image = f"resalehub:{version}"
        run("docker", "build", "--file", "deploy/container/Dockerfile", "--build-arg", PROFILE,
            "--tag", image, ".")
        run("docker", "save", "--output", folder / "image.tar", image)
    (folder / "CHANGELOG.md").write_bytes((ROOT / "CHANGELOG.md").read_bytes())
    sums = "".join(f"{hashlib.sha256(file.read_bytes()).hexdigest()}  {file.name}\n"
                   for file in sorted(folder.iterdir()))
    (folder / "SHA256SUMS").write_text(sums)
    print(sums, end="")


if __name__ == "__main__":
    main()
