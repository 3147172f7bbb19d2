"""Parcel sizes through the API: prices by country, the owner's changes, imports and exports."""

from harness.imports import by_title, run_import
from harness.market import change_market
from harness.node import Node
from harness.story import Market, euros


def test_a_listing_follows_the_table_of_the_market():
    with Node() as node:
        market = Market(node.http, node.admin)
        visitor = market.visitor()
        listing = market.seller().sell(delivery={"size": "small", "from": "DE"})
        path = f"/v1/listings/{listing['id']}/delivery"

        def prices(query):
            return [one["price"] for one in visitor.get(path + query).expect(200)["options"]]

        assert prices("") == [euros(490)]
        assert prices("?country=FR&quantity=2") == [euros(1590)]
        assert prices("?country=IS") == []
        visitor.get(path + "?country=france").expect(400)

        change_market(node, name="Saved without a table")
        table = visitor.get("/v1/market/storefront").expect(200)["delivery"]
        table["zones"].append({"id": "world", "names": {"en": "World"},
                               "prices": [{"size": "small", "price": euros(2500)}]})
        change_market(node, delivery=table)
        assert prices("?country=IS") == [euros(2500)]


def test_an_import_takes_sizes_from_its_columns_or_from_the_table(seller):
    _, errors = run_import(seller, """\
title,category,condition,price,country,Parcel size,ships_to,shipping_standard
Named,home,new,5,DE,Kleines Paket,de at
Proposed,books.comics,new,5,DE
Bulky,furniture.sofas,new,5,DE
Typed,books,new,5,DE,,,3
Plain,books,new,5
Nowhere,books,new,5,,small
Unknown,books,new,5,DE,huge
""")
    assert sorted(errors) == [7, 8]
    assert "ships_from" in errors[7] and "parcel size" in errors[8]
    before = by_title(seller, "delivery", "shipping_options")
    assert before == {
        "Named": ({"size": "small", "from": "DE", "countries": ["DE", "AT"]}, None),
        "Proposed": ({"size": "small", "from": "DE", "countries": []}, None),
        "Bulky": (None, [{"method": "pickup", "price": euros(0)}]),
        "Typed": (None, [{"method": "standard", "price": euros(300)}]),
        "Plain": (None, None)}

    export = seller.api.get("/v1/exports/csv").body
    assert b"DE AT" in export
    assert run_import(seller, export)[1] == {}
    assert by_title(seller, "delivery", "shipping_options") == before

    ids = by_title(seller, "id")
    changes = f"id,parcel_size,ships_from\n{ids['Named'][0]},large\n{ids['Typed'][0]},small,AT\n"
    assert run_import(seller, changes)[1] == {}
    after = by_title(seller, "delivery", "shipping_options")
    assert after["Named"][0] == {"size": "large", "from": "DE", "countries": ["DE", "AT"]}
    assert after["Typed"] == ({"size": "small", "from": "AT", "countries": []}, [])
