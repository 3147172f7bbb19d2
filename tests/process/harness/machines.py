"""Machines of `resalehub setup`: each is a folder with a loopback address. Its node and its Caddy
run with the files that the command has written, but on free ports."""

import contextlib
import os
import subprocess
from collections.abc import Iterator

from harness.client import Client
from harness.cluster import fetch
from harness.node import Node, free_port, run_program
from harness.tools import find_tool
from harness.waiting import wait_until


class Machine(Node):
    def __init__(self, number: int = 1, options: dict | None = None) -> None:
        super().__init__()
        self.address = f"127.0.0.{number}"
        self.config = self.directory / "etc/resalehub/node.toml"
        self.data = self.directory / "var/lib/resalehub/data"
        self.data.parent.mkdir(parents=True)
        self.options |= {"config": self.config, "links.port": free_port(),
                         "cluster.partitions": None, "links.join_url": f"http://{self.http}"}
        self.options |= options or {}

    def set_up(self, *words: str, status: int = 0) -> str:
        ports = {"RESALEHUB_HTTP_PORT": self.http.partition(":")[2],
                 "RESALEHUB_ADMIN_PORT": self.admin.partition(":")[2]}
        ended, output, error = run_program(
            "setup", "--root", self.directory, "--address", self.address,
            "--internal-certificates", *words, environment=ports, program=self.program)
        assert ended == status, output + error
        return output + error

    def admin_token(self) -> str:
        return self.config.with_name("admin-token").read_text()

    def operator(self) -> Client:
        return Client(self.admin, self.admin_token())

    def new_token(self) -> str:
        return self.set_up("--new-token").split()[-1]

    def start(self, seconds: float = 60) -> "Machine":
        self.environment["RESALEHUB_ADMIN_TOKEN"] = self.admin_token()  # for books.py
        return super().start(seconds)

    def responds(self, path: str) -> bool:
        return fetch(self.http, path)[0] == 200  # the admin listener wants the token

    def __enter__(self) -> "Machine":
        return self

    @contextlib.contextmanager
    def caddy(self, https_port: int) -> Iterator[None]:
        """Runs the first machine's Caddy. Enter it before the node starts."""
        folder, http_port = self.directory / "etc/caddy", free_port()
        main, site = ((folder / name).read_text() for name in ("Caddyfile", "resalehub.caddy"))
        assert "skip_install_trust" in main and "issuer internal" in site
        self.options["links.join_url"] = url = f"http://127.0.0.1:{http_port}"
        local = (f"\n{{\nadmin off\ndefault_bind 127.0.0.1\nhttps_port {https_port}\n"
                 f"http_port {http_port}\n")
        (folder / "Caddyfile").write_text(main.replace("\n{\n", local))
        (folder / "resalehub.caddy").write_text(site.replace("http://127.0.0.1:80 ", url + " "))
        homes = dict.fromkeys(("HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME"), str(folder))
        log = folder / "log"
        with open(log, "wb") as file, subprocess.Popen(
                [find_tool("caddy"), "run", "--config", "Caddyfile"], cwd=folder,
                env=os.environ | homes, stderr=file) as process:
            try:
                wait_until(lambda: "certificate obtained successfully" in log.read_text(),
                           "Caddy has signed its certificate", 30, show=log.read_text)
                yield
            finally:
                process.kill()
