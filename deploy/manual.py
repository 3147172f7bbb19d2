#!/usr/bin/env python3
"""Writes the manual as a site to an empty folder. It needs the packages in web/, which any build
installs. Without --program, the site is the one that the program embeds."""

import argparse
import pathlib
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request

ROOT = pathlib.Path(__file__).resolve().parent.parent
sys.dont_write_bytecode = True
sys.path.insert(0, str(ROOT / "deploy/debian"))

import shared_files  # noqa: E402

START_TIMEOUT_S = 60


def write_site(folder: pathlib.Path, is_static: bool) -> None:
    with tempfile.TemporaryDirectory() as sources:
        shared_files.copy_documents(shared_files.MANUAL, pathlib.Path(sources).resolve())
        subprocess.run(["node", "build.ts", sources, folder,
                        "static" if is_static else "embedded"], cwd=ROOT / "web/manual", check=True)


def find_free_addresses() -> list[str]:
    any_port = ("127.0.0.1", 0)
    with socket.create_server(any_port) as first, socket.create_server(any_port) as second:
        return [f"127.0.0.1:{one.getsockname()[1]}" for one in (first, second)]


def fetch_document(node: subprocess.Popen[bytes], address: str) -> bytes:
    """Returns the OpenAPI document of a listener as soon as the node has started."""
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    deadline = time.monotonic() + START_TIMEOUT_S
    while node.poll() is None and time.monotonic() < deadline:
        try:
            with direct.open(f"http://{address}/v1/openapi.json", timeout=START_TIMEOUT_S) as reply:
                return reply.read()
        except OSError:
            time.sleep(0.1)
    sys.exit("The program did not serve its OpenAPI document.")


def write_documents(folder: pathlib.Path, program: pathlib.Path) -> None:
    public, admin = find_free_addresses()
    # The empty environment keeps the caller's RESALEHUB_* options from the node.
    with tempfile.TemporaryDirectory() as work, subprocess.Popen(
            [program, "serve", "--data-dir", "data", "--http", public, "--admin", admin,
             "--links.port=0", "--log.level=error"],
            cwd=work, env={}, stdout=subprocess.DEVNULL) as node:
        try:
            (folder / "openapi.json").write_bytes(fetch_document(node, public))
            (folder / "openapi-admin.json").write_bytes(fetch_document(node, admin))
        finally:
            node.kill()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("--program", type=pathlib.Path,
                        help="write a static site, with the OpenAPI documents of this program")
    given = parser.parse_args()
    folder = given.folder.resolve()
    if any(folder.glob("*")):
        parser.error(f"{folder} is not empty")
    write_site(folder, is_static=given.program is not None)
    if given.program:
        write_documents(folder / "api", given.program.resolve())


if __name__ == "__main__":
    main()
