"""In a closed market, only members read the owner's texts, except for the pages made public."""

import pytest

from harness.market import change_market
from harness.waiting import wait_until

OPTIONS = {"cluster.partitions": 1}
SECRET = "Zanzibar"
KEYS = {"id": "keys", "title": {"en": f"{SECRET} keys"}, "text": {"en": f"Ask for {SECRET}."}}
ABOUT = {"id": "about", "title": {"en": "About us"}, "text": {"en": "We sing on Mondays."}}
PATHS = (
    "/v1/market",
    "/v1/market/storefront",
    "/v1/market/pages/keys",
    "/pages/keys",
    "/pages/about",
    "/",
    "/sign-in",
    "/no/such/page",
    "/sitemaps/pages.xml",
)


@pytest.fixture(scope="module")
def member(market):
    return market.staff("moderator")


def set_up(node, market, look, about=ABOUT):
    change_market(
        node,
        pages=[KEYS, about],
        membership={"on": True, "look": look},
        footer_links=[{"title": KEYS["title"], "link": "/pages/keys#door"}],
        front_page=[{"kind": "text", "text": {"en": f"We meet in {SECRET}."}}],
    )
    revision = int(market.operator().get("/admin/market").etag.strip('"v'))
    wait_until(
        lambda: market.visitor().get("/v1/market/storefront").json["revision"] == revision,
        "the settings apply",
    )


def paths_with_secret(api):
    fields = {"Accept": "text/html, application/json"}
    if api.token:
        fields["Authorization"] = f"Bearer {api.token}"
    return {
        path for path in PATHS if SECRET.encode() in api.exchange("GET", path, None, fields).body
    }


def test_only_members_read_the_pages_of_a_closed_market(node, market, member):
    visitor, outsider = market.visitor(), market.person()
    set_up(node, market, "everybody")
    assert paths_with_secret(visitor) >= set(PATHS) - {"/sitemaps/pages.xml"}
    set_up(node, market, "approved")
    assert paths_with_secret(visitor) == paths_with_secret(outsider.api) == set()
    for name in "keys", "unknown":
        visitor.get(f"/v1/market/pages/{name}").expect_problem(401, "unauthenticated")
        outsider.api.get(f"/v1/market/pages/{name}").expect_problem(403, "members_only")
    for path in PATHS[:3]:
        response = member.api.get(path)
        assert SECRET.encode() in response.body and "public" not in response.field("Cache-Control")
        assert visitor.get(path, headers={"If-None-Match": response.etag or "*"}).status != 304


def test_everybody_reads_a_page_that_the_owner_has_made_public(node, market):
    set_up(node, market, "approved", ABOUT | {"is_public": True})
    visitor = market.visitor()
    assert visitor.get("/v1/market/pages/about").expect(200)["text"] == ABOUT["text"]
    assert b"We sing on Mondays." in visitor.exchange("GET", "/pages/about", None, {}).body
    assert [one["id"] for one in visitor.get("/v1/market/storefront").json["pages"]] == ["about"]
    assert paths_with_secret(visitor) == set()
