"""A node with an OpenID Connect provider: the certified npm package oidc-provider."""

import contextlib
import pathlib
import subprocess

from harness.node import Node, free_port


@contextlib.contextmanager
def node_with_provider():
    port = free_port()
    node = Node({"oidc.issuer": f"http://127.0.0.1:{port}", "oidc.name": "Example ID",
                 "oidc.client_id": "shop", "oidc.client_secret": "open: sesame+"})
    command = ["node", pathlib.Path(__file__).with_suffix(".mjs"), str(port),
               f"http://{node.http}/sign-in/provider"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as provider:
        try:
            assert "ready\n" in provider.stdout
            with node:
                yield node
        finally:
            provider.kill()
