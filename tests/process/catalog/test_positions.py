"""Nobody learns a listing's position more exactly than to a hundredth of a degree."""

import pytest

from harness.imports import listings, run_import
from harness.waiting import wait_until

EXACT, ROUNDED = (52_516_275, 13_374_904), (52_520_000, 13_370_000)
FILE = (
    "sku;title;category;condition;price;place;latitude;longitude\n"
    "L1;Brass lamp;home;good;5;Berlin;52.516275;13.374904\n"
)


def place(position):
    return {
        "place": "Home",
        "coordinates": {"latitude_e6": position[0], "longitude_e6": position[1]},
    }


def position_of(listing):
    at = listing["location"]["coordinates"]
    return at["latitude_e6"], at["longitude_e6"]


def hits_near(market, seller, position, more=""):
    near = f"{position[0] / 1e6},{position[1] / 1e6}"
    path = f"/v1/search?seller_id={seller.id}&near={near}{more}"
    return market.visitor().get(path).expect(200)["hits"]


def assert_shown_rounded(market, seller, listing):
    visitor = market.visitor()
    [hit] = wait_until(lambda: hits_near(market, seller, ROUNDED), "the search finds the listing")
    assert (position_of(hit), hit["distance_m"]) == (ROUNDED, 0)
    assert position_of(visitor.get(f"/v1/listings/{listing['id']}").expect(200)) == ROUNDED
    # This point is 0.9 km from the exact position, and 1.3 km from the rounded one.
    assert hits_near(market, seller, (52_508_300, EXACT[1]), "&radius_km=1") == []
    for path in "/v1/listings", f"/listings/{listing['id']}", f"/people/{seller.id}", "/":
        assert str(EXACT[0]).encode() not in visitor.exchange("GET", path, None, {}).body, path


def test_the_api_rounds_a_position(market, seller):
    assert_shown_rounded(market, seller, seller.sell(location=place(EXACT)))


def test_an_import_rounds_a_position(market, seller):
    assert run_import(seller, FILE, "?status=published")[1] == {}
    [listing] = wait_until(lambda: listings(seller), "the listing is listed")
    assert_shown_rounded(market, seller, listing)


@pytest.mark.parametrize(
    ("exact", "rounded"),
    [
        ((-33_865_143, -70_004_999), (-33_870_000, -70_000_000)),
        ((89_999_999, -179_995_000), (90_000_000, -180_000_000)),
    ],
)
def test_an_edit_stores_only_the_rounded_position(market, seller, exact, rounded):
    listing = seller.edit(seller.sell(), location=place(exact))
    assert position_of(listing) == rounded
    stored = market.operator().get(f"/admin/entities/{listing['id']}")
    assert stored.status == 200 and str(exact[0]).encode() not in stored.body
    assert seller.edit(listing, location=place(exact))["version"] == listing["version"]
