"""Sellers who say whether they are private or a business."""

BUSINESS = {"name": "Velo Works <b>GmbH</b>", "line1": "Hafenstraße 5", "postal_code": "20095",
            "city": "Hamburg", "country": "DE", "phone": "+49 40 123456",
            "email": "shop@example.com", "registration": "Amtsgericht Hamburg, HRB 12345"}
SAFETY = {"manufacturer": "Radwerk AG\nWerkstraße 1, 33602 Bielefeld\nhello@radwerk.example",
          "responsible_person": "", "product_identifier": "City bicycle RW-28",
          "warnings": "Check the brakes before each ride."}
KINDS_ON = {"seller_kinds": {"on": True, "private_return_days": 3}}


def declare(seller, business=None):
    """Makes the seller a business with these details, or else private."""
    body = {"kind": "business", "business": business} if business else {"kind": "private"}
    return seller.api.put("/v1/me/seller/declaration", body).expect(200)
