"""Both listeners serve the manual, to everybody."""

import html.parser
import re
import urllib.parse

from harness.client import Client
from harness.market import change_market
from harness.node import ROOT, Node
from operations.test_admin import TOKEN, ProtectedNode

INDEX = "/manual/index.html"


class ParsedPage(html.parser.HTMLParser):
    """Collects a page's anchors, and the addresses that it loads or links to in the manual."""

    def __init__(self, path, text):
        super().__init__()
        self.path, self.anchors, self.targets = path, {""}, set()
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        exempt = r"\w+:" if tag == "a" else "data:"
        for name, value in attrs:
            if name == "id":
                self.anchors.add(value)
            elif name in ("href", "src") and not re.match(exempt, value):
                target = urllib.parse.unquote(urllib.parse.urljoin(self.path, value))
                assert target.startswith("/manual/"), f"{self.path} refers to {value}"
                self.targets.add(urllib.parse.urldefrag(target))


def test_every_page_is_reachable_and_every_link_has_its_target(node):
    client, pages, waiting = Client(node.http), {}, {INDEX}
    while waiting:
        path = waiting.pop()
        response = client.get(path)
        assert response.status == 200, response
        pages[path] = ParsedPage(path, response.body.decode() if path.endswith(".html") else "")
        waiting |= {target for target, _ in pages[path].targets} - pages.keys()
    assert [(page.path, target, anchor) for page in pages.values()
            for target, anchor in page.targets if anchor not in pages[target].anchors] == []
    sources = [*ROOT.glob("docs/**/*.md"), "README.md", "CONTRIBUTING.md", "CHANGELOG.md"]
    assert sum(path.endswith(".html") for path in pages) == len(sources)


def test_both_listeners_serve_the_manual_without_a_token():
    with ProtectedNode(environment={"RESALEHUB_ADMIN_TOKEN": TOKEN}) as node:
        for client in Client(node.http), Client(node.admin):
            assert client.get("/manual/").field("Location") == INDEX
            assert client.get("/manual").field("Location") == INDEX
            index = client.get(INDEX)
            assert index.field("X-Robots-Tag") == "noindex"
            assert index.field("Content-Security-Policy").startswith("default-src 'self';")
            assert "no-cache" in index.field("Cache-Control")
            assert client.get(INDEX, headers={"If-None-Match": index.etag}).status == 304
            script = re.search(r"assets/main-[\w-]{8}\.js", index.body.decode())[0]
            assert "immutable" in client.get(f"/manual/{script}").field("Cache-Control")
            assert client.get("/manual/absent.html").status == 404
        admin = Client(node.admin)
        assert admin.get("/admin/market").status == 401
        assert admin.get("/manual/../admin/market").status in (400, 401, 404)


def test_closed_market_serves_the_manual():
    with Node() as node:
        change_market(node, membership={"on": True, "look": "invited", "join": "invited"})
        visitor = Client(node.http)
        assert visitor.get("/manual").field("Location") == INDEX
        for path in INDEX, "/manual/search.json", "/v1/openapi.json":
            assert visitor.get(path).status == 200
