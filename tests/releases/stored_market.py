"""Fills a node with the market that record.py stores: every kind of entity up to data format 7
that the API can create with the sandboxes, and orders in many states. The market trades in three
months of the node's clock, so that one month has invoices and the next one can still get them."""

from harness import advertising, books, codes, market_files, parcels, payouts, pictures, sellers
from harness.invoices import INVOICES
from harness.market import change_market
from harness.story import DECLINED_CARD, Market, buy_at_any_total, euros
from harness.waiting import wait_until

ADDRESS = {"name": "Zoë Krüger", "line1": "Hafenstraße 5", "postal_code": "20095",
           "city": "Hamburg", "country": "DE"}
# The first day is less than 30 days before the last, so no retention period ends during a test.
INVOICED_DAY, UNINVOICED_DAY, LAST_DAY = (
    "2026-01-31T20:00Z", "2026-02-02T08:00Z", "2026-03-01T08:00Z")
PLACES = ("DE\t10119\tBerlin\tBerlin\tBE\t\t00\tBerlin\t11000\t52.53\t13.40\t4\n"
          "DE\t80331\tMünchen\tBayern\tBY\t\t091\tMünchen\t09162\t48.14\t11.57\t4\n")
IMPORTED_PASSWORD = "Grüße aus Köln"
IMPORTED_HASH = "$2b$04$B2.xwlh3WOdxYXhXVnoyo.FI.fgEBGtMal4ntkfFPqwCbcoXFEmfu"


def post(client, path, **body):
    return client.post_with_key(path, body).expect(200, 201, 202, 204)


def named(name, **more):
    return {"id": name, "names": {"en": name.capitalize()}} | more


def small_photo(seed):
    return pictures.encode(pictures.photograph(seed, (240, 160)))


def scan(parcel, *kinds):
    for kind in kinds:
        post(parcel.seller.api, f"/v1/sandbox/shipments/{parcel.id}/scans", kind=kind)


class StoredMarket:
    """`node` must have a clock that starts at INVOICED_DAY."""

    def __init__(self, node, receiver):
        self.node = node
        self.market = Market(node.http, node.admin)
        self.operator = self.market.operator()
        self.seller = self.market.seller("Søren")
        self.buyer = self.market.person("Zoë")
        self.other = self.market.seller("美咲")
        self.staff = self.market.staff("administrator")
        self.people = {"seller": self.seller, "buyer": self.buyer, "other": self.other,
                       "staff": self.staff}
        self.add_past_months()
        self.api_key = self.seller.create_key("listings:read", "orders:read")
        self.webhook = post(self.seller.api, "/v1/webhook-endpoints", url=receiver.url(),
                            types=["order.shipped"])
        self.add_catalog()
        self.add_finished_orders()
        self.add_open_orders()
        self.add_offers_and_carts()
        self.add_conversations()
        self.add_market_settings()
        self.add_business_seller()
        self.add_parcels()
        self.add_notice()
        self.add_imported_market()
        self.add_settings()
        self.add_moderation()
        post(self.operator, "/admin/books/compare")
        # The receiver ends with the recorder, so a test enables the endpoint with its own URL.
        receiver.wait_for(1)
        post(self.seller.api, f"/v1/webhook-endpoints/{self.webhook['id']}/disable")

    def description(self):
        """Returns what a test needs to continue this market."""
        return {"people": {role: {"email": one.email, "session": one.session}
                           for role, one in self.people.items()},
                "api_key": self.api_key["secret"], "webhook": self.webhook,
                "listing": self.listing["id"], "reserved_checkout": self.reserved["id"],
                "open_orders": self.open_orders, "open_dispute": self.open_dispute["id"],
                "open_cart": self.open_cart["id"], "room": self.room["id"],
                "uninvoiced_month": UNINVOICED_DAY[:7], "travelling_parcel": self.travelling_parcel,
                "withdrawn_order": self.withdrawn_order, "bundle_offer": self.bundle_offer["id"],
                "restriction": self.restriction["id"], "imported": self.imported}

    def paths(self):
        """Returns the paths of the GET routes that need more than an id, by route."""
        logo, month = self.logo, f"month={INVOICED_DAY[:7]}"
        days, year = f"from={INVOICED_DAY[:10]}&to={LAST_DAY[:10]}", f"year={LAST_DAY[:4]}"
        overview = [f"by=month&count=3&until={LAST_DAY[:10]}"]
        queries = {
            "/admin/overview": overview, "/v1/admin/overview": overview,
            "/v1/admin/invoices": [month], "/v1/admin/invoices.csv": [month],
            "/v1/admin/journal.csv": [days], "/v1/admin/journal.hledger": [days],
            "/v1/me/seller/statement": [month], "/v1/me/seller/statement.csv": [month],
            "/v1/admin/tax-report/sellers": [year], "/v1/admin/tax-report/export": [year],
            "/v1/me/seller/tax/export": [year], "/v1/places": ["q=munchen", "q=10119"],
            "/v1/market/fee-quote": ["category=bikes.road&amount=9000&currency=EUR"],
            "/v1/sold-prices": ["category=bikes"],
            "/v1/pickup-points": ["country=DE&postal_code=10119&city=Berlin"]}
        return {route: [f"{route}?{query}" for query in some]
                for route, some in queries.items()} | {
            "/v1/api-keys/{id}": [f"/v1/api-keys/{self.api_key['id']}"],
            "/v1/notices/{id}": [self.notice_path],
            "/v1/market/pictures/{hash}": [f"/v1/market/pictures/{logo}"],
            "/admin/market/pictures/{hash}": [f"/admin/market/pictures/{logo}"],
            "/v1/listings/{id}/delivery": [f"/v1/listings/{self.racer['id']}/delivery?country={one}"
                                           for one in ("DE", "AT", "FR")]}

    def go_to(self, moment):
        books.verify(self.node.admin)
        self.node.clock.set(moment)
        wait_until(lambda: self.staff.api.get("/v1/me").status == 401, "the node has the new time")
        for person in self.people.values():
            person.use_session(person.log_in()[0])

    def change_duties(self, **duties):
        current = self.operator.get("/admin/market").expect(200)["duties"]
        change_market(self.node, duties=(current or {}) | duties)

    def turn_invoices(self, is_on):
        self.change_duties(invoices=INVOICES | {"on": is_on})
        payouts.wait_for(lambda: self.invoiced_months()["is_on"], is_on)

    def invoiced_months(self):
        return self.staff.api.get("/v1/admin/invoices/months").expect(200)

    def add_past_months(self):
        self.turn_invoices(True)
        payouts.earn(self.seller, self.buyer)
        self.go_to(UNINVOICED_DAY)
        wait_until(lambda: any(one["closed_at"] for one in self.invoiced_months()["months"]),
                   "the first month is invoiced", 30)
        self.turn_invoices(False)
        payouts.earn(self.seller, self.buyer)
        self.go_to(LAST_DAY)
        self.turn_invoices(True)

    def add_catalog(self):
        seller = self.seller
        self.picture = pictures.upload(seller, small_photo(1))
        self.listing = seller.sell(
            title="Grünes Rennrad", description="Steel frame,\n12 gears 🚲", quantity=50,
            images=[self.picture["id"]], language="de",
            location={"place": "Hamburg",
                      "coordinates": {"latitude_e6": 53_550_000, "longitude_e6": 9_990_000}})
        self.parcel = seller.sell(title="Saddle bag", price=euros(1250), quantity=9,
                                  shipping_options=[{"method": "standard", "price": euros(395)}])
        seller.edit(self.parcel, description="Waterproof.")
        seller.adjust_stock(self.parcel, 1)
        seller.draft(title="Unfinished text")
        for action in "pause", "close":
            seller.change_status(seller.sell(title=f"Bicycle to {action}"), action)
        rows = "title,category,condition,price\nTandem,bikes,good,310.00\nNo price,bikes,good,\n"
        advertising.wait_for_job(seller, advertising.send_file(seller, rows).expect(201))
        campaign = advertising.advertise(seller, self.parcel)
        post(seller.api, f"{campaign}/pause")

    def place_order(self, quantity=1):
        return self.buyer.buy(self.listing, quantity)

    def delivered_order(self):
        order = self.seller.ship(self.place_order())
        return post(self.seller.api, f"/v1/orders/{order['id']}/mark-delivered")

    def add_finished_orders(self):
        seller, buyer = self.seller, self.buyer
        codes.confirm(seller, "verify_email")
        payouts.onboard(seller)
        order = buyer.receive(seller.ship(self.place_order()))
        review = buyer.review(order, 4, "Fast and light.")
        seller.review(order)
        wait_until(lambda: buyer.api.get_all(f"/v1/listings/{self.listing['id']}/reviews"),
                   "the review is published")
        post(seller.api, f"/v1/reviews/{review['id']}/reply", text="Enjoy the ride.")
        payouts.pay_out(seller)

        order = buyer.receive(seller.ship(self.place_order(2)))
        post(seller.api, "/v1/refunds", order_id=order["id"],
             lines=[{"line_id": order["lines"][0]["id"], "quantity": 1}])
        post(self.staff.api, "/v1/admin/approvals", operation="refund_order",
             subject_id=order["id"], reason="The second one is broken, too.")
        post(buyer.api, f"/v1/orders/{self.place_order()['order_ids'][0]}/cancel")
        dispute = buyer.open_dispute(self.delivered_order())["id"]
        post(buyer.api, f"/v1/disputes/{dispute}/evidence", text="The fork is bent.")
        post(seller.api, f"/v1/disputes/{dispute}/messages", text="The carrier dropped it.")
        post(buyer.api, f"/v1/disputes/{dispute}/escalate")
        post(self.operator, f"/admin/disputes/{dispute}/resolve", outcome="refund_partial",
             amount=euros(900), final=True)
        declined = buyer.check_out(self.listing)
        buyer.try_to_pay(declined, DECLINED_CARD).expect(402)
        buyer.cancel_checkout(declined)

    def add_open_orders(self):
        seller, buyer = self.seller, self.buyer
        checkout = buyer.check_out(self.parcel)
        buyer.api.patch(f"/v1/checkouts/{checkout['id']}", {"address": ADDRESS}).expect(200)
        returned = buyer.receive(seller.ship(self.place_order()))["id"]
        post(buyer.api, f"/v1/orders/{returned}/request-return", reason="Too tall for me.")
        self.open_orders = {"paid": buyer.pay(checkout)["order_ids"][0],
                            "shipped": seller.ship(self.place_order())["id"],
                            "return_requested": returned}
        self.open_dispute = buyer.open_dispute(self.delivered_order())
        self.reserved = buyer.reserve(buyer.check_out(self.listing))

    def add_offers_and_carts(self):
        seller, buyer = self.seller, self.buyer
        offers = f"/v1/listings/{self.listing['id']}/offers"
        offer = post(buyer.api, offers, amount=euros(3000))["id"]
        post(seller.api, f"/v1/offers/{offer}/counter", amount=euros(4000))
        buyer.accept({"id": offer})
        post(self.other.api, offers, amount=euros(3500))

        post(seller.api, "/v1/me/seller/coupons", code="SPRING", percent_off=15, uses_max=20,
             uses_per_person_max=2)
        post(self.operator, "/admin/coupons", code="WELCOME", amount_off=euros(200))
        cart = buyer.cart()
        for listing in self.listing, self.other.sell(title="Helmet", quantity=3):
            buyer.add_to_cart(cart, listing)
        post(buyer.api, f"/v1/carts/{cart['id']}/coupons/SPRING")
        order = buyer.pay(buyer.check_out_cart(cart))
        for one in order["order_ids"]:
            post(buyer.api, f"/v1/orders/{one}/cancel")
        self.open_cart = buyer.add_to_cart(buyer.cart(), self.listing)

    def add_conversations(self):
        seller, buyer = self.seller, self.buyer
        self.room = buyer.open_room(self.listing)
        first = buyer.send_message(self.room, "What size is teh frame?")
        seller.send_message(self.room, "56 cm, größer geht nicht.")
        path = f"/v1/rooms/{self.room['id']}"
        buyer.api.patch(f"{path}/messages/{first['id']}",
                        {"text": "What size is the frame?"}).expect(200)
        buyer.api.put(f"{path}/read", {"seq": 2}).expect(200, 204)
        question = post(buyer.api, f"/v1/listings/{self.listing['id']}/questions", text="Lights?")
        post(seller.api, f"/v1/questions/{question['id']}/answer", text="Front and rear.")
        post(buyer.api, "/v1/support-tickets", subject="Invoice", text="Where do I find it?")

    def add_market_settings(self):
        """Only road bikes get fields and fees of their own, so the open cart keeps its price."""
        self.logo = self.staff.api.post("/v1/admin/market/pictures", small_photo(2), headers={
            "Content-Type": "image/jpeg"}).expect(200, 201)["hash"]
        self.operator.put("/admin/places", PLACES.encode(),
                          headers={"Content-Type": "text/plain"}).expect(200)
        settings = self.operator.get("/admin/market").expect(200)
        [bikes] = [one for one in settings["categories"] if one["id"] == "bikes"]
        [road] = [one for one in bikes["children"] if one["id"] == "bikes.road"]
        road["fields"] = [
            named("frame", kind="number", unit="cm", min=40, max=70, required=True, on_card=True),
            named("brakes", kind="choice", filter=True, options=[named("rim"), named("disc")]),
            named("extras", kind="choices", options=[named("bell"), named("pump")]),
            named("serviced", kind="yes_no"), named("groupset", kind="text")]
        bikes["children"].append(named("bikes.lessons", way_to_sell="contact"))
        settings["languages"][0] |= {"texts": {"nav.sell": "Sell a bicycle"},
                                     "synonyms": [["racer", "rennrad"]]}
        on_road = {"category": "bikes.road", "currency": "EUR"}
        size = named("small", weight_g=9000, length_cm=120, width_cm=60, height_cm=30)
        change_market(
            self.node, name="Kettenblatt", slogan={"en": "Ride on"}, colour="#0f766e",
            logo=self.logo, categories=settings["categories"], languages=settings["languages"],
            front_page=[{"kind": "newest_listings", "title": {"en": "New here"}}],
            pages=[{"id": "about", "title": {"en": "About"}, "text": {"en": "Since 2026."}}],
            footer_links=[{"title": {"en": "About"}, "link": "/pages/about"}],
            fees=[on_road | {"payer": "seller", "percent_bp": 600, "floor": 100, "cap": 2000},
                  on_road | {"payer": "buyer", "percent_bp": 200, "fixed": 50},
                  {"payer": "seller", "percent_bp": 1000}],
            delivery={"sizes": [size], "pickup_categories": ["bikes.electric"], "zones": [
                named("home", domestic=True, prices=[{"size": "small", "price": euros(590)}]),
                named("alps", countries=["AT"], prices=[{"size": "small", "price": euros(1290)}])]})
        self.change_duties(**sellers.KINDS_ON, notices={"on": True}, seller_report={"on": True})
        wait_until(lambda: self.buyer.api.get("/v1/market").json["duties"]["notices"]["on"],
                   "the node follows the settings")

    def add_business_seller(self):
        business, buyer = self.other, self.buyer
        sellers.declare(self.seller)
        sellers.declare(business, sellers.BUSINESS)
        residence = {"street": "Hafenstraße 5", "postal_code": "20095", "city": "Hamburg",
                     "country": "DE"}
        business.api.put("/v1/me/seller/tax", residence | {
            "type": "entity", "name": "Velo Works GmbH", "registration_number": "HRB 12345",
            "tax_numbers": [{"country": "DE", "number": "2181508150"}],
            "iban": "DE89370400440532013000"}).expect(200)
        self.seller.api.put("/v1/me/seller/tax", residence | {
            "type": "individual", "name": "Holm", "first_name": "Søren", "birth_date": "1984-02-29",
            "tax_numbers": [{"country": "DE", "number": "86095742719"}]}).expect(200)
        business.api.put("/v1/me/seller/bundle-discounts",
                         {"tiers": [{"items_min": 2, "percent_off": 5}]}).expect(200)
        delivery = {"size": "small", "from": "DE"}
        self.racer = business.sell(
            title="Carbon racer", category="bikes.road", price=euros(120_000), quantity=9,
            images=[pictures.upload(business, small_photo(3))["id"]], delivery=delivery,
            location={"place": "München"}, product_safety=sellers.SAFETY,
            fields={"frame": 56.5, "brakes": "disc", "extras": ["bell", "pump"], "serviced": True,
                    "groupset": "Força 22"})
        pedals = business.sell(title="Pedals", quantity=9, delivery=delivery)
        lessons = self.seller.sell(title="Riding lessons", category="bikes.lessons")
        post(self.seller.api, f"/v1/listings/{lessons['id']}/mark", mark="reserved")

        def offer_bundle():
            offer = post(buyer.api, "/v1/offers", listing_ids=[self.racer["id"], pedals["id"]],
                         amount=euros(110_000))
            return business.accept(offer)

        # With two sales of the racer, the business is in the yearly report.
        for start in {"offer_id": offer_bundle()["id"]}, {"listing_id": self.racer["id"],
                                                          "quantity": 1}:
            bought = buy_at_any_total(buyer.api.post_with_key, start | {"address": ADDRESS})
            order = buyer.receive(business.ship(bought.expect(201)))
        self.withdrawn_order = post(buyer.api, f"/v1/orders/{order['id']}/withdraw")["id"]
        business.edit(self.racer, description="The orders keep the earlier description.")
        self.bundle_offer = offer_bundle()

    def add_parcels(self):
        def labelled(**more):
            parcel = parcels.Parcel(self.seller, self.buyer, **more).request_label()
            parcel.wait_for("ready")
            return parcel

        labelled()
        travelling = labelled(point=parcels.points_near(self.buyer).expect(200)["data"][0]["point"])
        scan(travelling, "accepted", "in_transit")
        travelling.wait_for_order("shipped")
        self.travelling_parcel = {"shipment": travelling.id, "order": travelling.order_id}
        damaged = labelled()
        scan(damaged, "accepted", "delivered")
        damaged.wait_for_order("delivered")
        post(self.buyer.api, f"{damaged.path}/disputes", reason="damaged",
             photos=[pictures.upload(self.buyer, small_photo(4))["id"]])

    def add_notice(self):
        staff, visitor = self.staff.api, self.market.visitor()
        jersey = self.other.sell(title="Team jersey")["id"]
        sent = post(visitor, "/v1/notices", target_id=jersey, reason="prohibited_items",
                    explanation="It bears our trade mark without a licence.", name="Noor",
                    email="noor@example.org", good_faith=True)
        case = f"/v1/admin/cases/{post(staff, '/v1/admin/cases', target_id=jersey)['id']}"
        wait_until(lambda: staff.get_all(f"{case}/notices"), "the case has the notice")
        post(staff, f"{case}/decide", decision="remove", policy_ref="prohibited_items",
             note="The trade mark is registered.", ground="law", reference="MarkenG 14")
        [self.restriction] = wait_until(lambda: self.other.api.get_all("/v1/restrictions"),
                                        "the seller has the statement of reasons")
        self.notice_path = f"/v1/notices/{sent['notice']['id']}?secret={sent['secret']}"
        payouts.wait_for(lambda: visitor.get(self.notice_path).expect(200)["status"], "decided")

    def add_imported_market(self):
        """The imported people do not sign in, so that their bcrypt hashes stay stored."""
        when = {"created_at": "2025-11-03T09:00:00Z"}
        people = [market_files.person(name, password_hash=IMPORTED_HASH, **when)
                  for name in ("ilse", "omar")]
        market_files.imported(self.node, self.node.directory, [
            *people, market_files.listing("7", "ilse", quantity=2, sold=1, **when),
            market_files.order("40", "omar", "ilse", "7", placed_at="2025-11-04T09:00:00Z"),
            {"type": "review", "id": "1", "order": "40", "author": "omar", "subject": "ilse",
             "rating": 5, "text": "As described.", "created_at": "2025-11-09T09:00:00Z"},
            {"type": "conversation", "id": "5", "buyer": "omar", "seller": "ilse", "listing": "7"},
            {"type": "message", "conversation": "5", "sender": "omar", "text": "Hello?"} | when,
            {"type": "redirect", "from": "/items/7", "listing": "7"}])
        self.imported = {"email": people[0]["email"], "password": IMPORTED_PASSWORD,
                         "old_address": "/items/7"}

    def add_settings(self):
        buyer = self.buyer
        codes.confirm(buyer, "verify_email")
        buyer.api.put("/v1/me/addresses/home", ADDRESS).expect(201)
        buyer.api.put(f"/v1/me/wishlist/{self.parcel['id']}",
                      {"alert": {"price_below": euros(1000)}}).expect(201)
        post(buyer.api, "/v1/me/saved-searches", q="unicycle")
        post(self.other.api, "/v1/me/seller/vacation")
        self.operator.put("/admin/consumers/warehouse", {"types": ["order.*"]}).expect(201)
        post(self.staff.api, "/v1/admin/legal", page="terms", text={"en": "# Terms\n\nBe fair."},
             requires_consent=False)
        post(buyer.api, "/v1/me/consents", page="terms", revision=1)

    def add_moderation(self):
        post(self.staff.api, "/v1/admin/rules", name="Counterfeits", type="words",
             applies_to=["listing"], action="hold", values=["replica"])
        post(self.buyer.api, "/v1/reports", target_id=self.parcel["id"], reason="spam")
        banned, leaving = self.market.seller("Bob"), self.market.person("Lea")
        post(banned.api, f"/v1/listings/{banned.draft(title='Replica')['id']}/publish")
        post(self.buyer.api, "/v1/me/blocks", user_id=banned.id)
        post(self.staff.api, f"/v1/admin/users/{banned.id}/ban", reason="fraud")
        leaving.api.delete("/v1/me").expect(202)
