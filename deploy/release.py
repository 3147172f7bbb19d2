#!/usr/bin/python3
"""Writes the files of a release of the current commit to an empty folder: the Debian package, the
Helm chart, the examples, a bill of materials, the changelog and their checksums."""

import argparse
import hashlib
import json
import pathlib
import subprocess
import tomllib
import urllib.parse

ROOT = pathlib.Path(__file__).resolve().parent.parent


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


def bill_of_materials(version, package):
    quote = urllib.parse.quote
    return {"bomFormat": "CycloneDX", "specVersion": "1.5", "version": 1,
            "metadata": {"component": {"type": "application", "name": "resalehub",
                                       "version": version}},
            "components": [{"type": "library", "name": name, "version": number,
                            "purl": f"pkg:{ecosystem}/{quote(name)}@{quote(number)}"}
                           for ecosystem, name, number in sorted(set(dependencies(package)))]}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=lambda text: pathlib.Path(text).resolve())
    parser.add_argument("--program", help="a built program; default: ./run --release --build")
    parser.add_argument("--image", action="store_true", help="add the container image (Docker)")
    given = parser.parse_args()
    folder = given.folder
    if any(folder.glob("*")):
        parser.error(f"{folder} is not empty")
    program = given.program or run("./run", "--release", "--build")
    version = run(program, "--version")

    run("deploy/debian/package.sh", program, folder)
    run("git", "archive", "--prefix=resalehub/", "-o", folder / f"resalehub-{version}.tgz",
        "HEAD:deploy/helm")
    run("git", "archive", "-o", folder / "examples.tar.gz", "HEAD:deploy", "container", "proxy",
        "monitoring", "github-actions.yaml")
    if given.image:
        image = f"resalehub:{version}"
        run("docker", "build", "--file", "deploy/container/Dockerfile", "--tag", image, ".")
        run("docker", "save", "--output", folder / "image.tar", image)
    [package] = folder.glob("*.deb")
    (folder / "sbom.cdx.json").write_text(json.dumps(bill_of_materials(version, package), indent=1))
    (folder / "CHANGELOG.md").write_bytes((ROOT / "CHANGELOG.md").read_bytes())
    sums = "".join(f"{hashlib.sha256(file.read_bytes()).hexdigest()}  {file.name}\n"
                   for file in sorted(folder.iterdir()))
    (folder / "SHA256SUMS").write_text(sums)
    print(sums, end="")


if __name__ == "__main__":
    main()
