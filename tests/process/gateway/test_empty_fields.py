"""An empty field is null, in responses and live messages as in their documents."""

from collections.abc import Iterator

import pytest

from harness.story import Market, Person

Json = dict | list | str | int | float | bool | None


def objects_in(value: Json, name: str = "") -> Iterator[tuple[str, dict]]:
    if isinstance(value, dict):
        if "properties" in value and value.get("additionalProperties") is True:
            yield name, value
        for key, inner in value.items():
            if key != "requestBody":
                yield from objects_in(inner, f"{name}/{key}")
    elif isinstance(value, list):
        for inner in value:
            yield from objects_in(inner, name)


@pytest.mark.parametrize("path", ["/v1/openapi.json", "/v1/asyncapi.json"])
def test_every_member_of_a_response_is_required(market: Market, path: str) -> None:
    """The schemas of JSON requests are closed, so the open ones are those of responses."""
    schemas = dict(objects_in(market.visitor().get(path).expect(200)))
    assert len(schemas) > 100
    schemas.pop("/components/schemas/problem", None)
    optional = {name: sorted(one["properties"].keys() - set(one.get("required", [])))
                for name, one in schemas.items()}
    assert {name: members for name, members in optional.items() if members} == {}


def test_responses_have_their_empty_fields(market: Market, seller: Person, buyer: Person) -> None:
    listing = seller.sell()
    assert listing["sku"] is None
    assert buyer.check_out(listing)["other_offer_ids"] is None
    assert market.visitor().get("/v1/market").expect(200)["terms"] is None
    assert market.operator().get("/healthz").expect(200) == {"status": "ok", "detail": None}


def test_a_live_message_has_its_empty_fields(buyer: Person) -> None:
    with buyer.live() as live:
        pong, subscribed = live.request("ping"), live.request("subscribe", {}, "user")
    assert (pong["ch"], pong["seq"]) == (None, None)
    assert subscribed["data"] == {"head_seq": 0, "snapshot": None}
