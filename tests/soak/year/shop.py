"""Sellers list things, and buyers find them and pay for them in each way that the market offers."""

import datetime
import itertools
import random

from harness import pictures
from harness.fake_stripe.steps import ACCOUNT
from harness.parcels import RECIPIENT, SENDER
from harness.sellers import BUSINESS
from harness.story import (CARD, CARD_WITH_SECOND_STEP, DECLINED_CARD, bicycle, buy_at_any_total,
                           euros)

from .people import Person
from .records import Purchase, Stock

SELLERS, BUYERS = 6, 20
EXTRA_PRICE = euros(200)
AUCTION_S, VACATION_S = 3 * 86_400, 8 * 86_400
SHIPPING = [{"delivery": {"size": "small", "from": "DE"}},
            {"shipping_options": [{"method": "standard", "price": euros(400)}]},
            {"delivery": {"size": "small", "from": "DE"}},
            {"shipping_options": [{"method": "pickup", "price": euros(0)}]}]


class Shop:
    def __init__(self, balancer, providers, clock, records, seed):
        self.balancer, self.providers, self.stripe = balancer, providers, providers.stripe
        self.clock, self.records, self.random = clock, records, random.Random(seed)
        self.sellers, self.buyers = [], []
        self.guests = {}  # with the times of their sign-ups
        self.vacation_ends = {}  # by seller
        self.bidders = []  # the buyers with a bid, and the times at which they look for a win
        self.numbers, self.people_numbers = itertools.count(1), itertools.count(1)
        self.ways = itertools.cycle([
            self.buy_at_once, self.buy_a_cart, self.bargain, self.buy_at_once,
            self.buy_after_a_decline, self.buy_with_a_second_step, self.buy_a_cart,
            self.buy_by_direct_debit, self.buy_from_an_ad, self.ask_and_buy])
        self.chores = itertools.cycle([
            self.start_auction, self.buy_an_extra, self.advertise, self.import_a_file,
            self.take_a_vacation, self.change_banks, self.serve_a_guest])

    def new_person(self):
        return Person(self.balancer, self.providers, self.records, next(self.people_numbers))

    def sign_up(self):
        self.buyers = [self.new_person() for _ in range(BUYERS)]
        for number in range(SELLERS):
            seller = self.new_person()
            seller.post("/v1/me/seller", {}).expect(200)
            kind = {"kind": "private"} if number % 3 else {"kind": "business", "business": BUSINESS}
            seller.put("/v1/me/seller/declaration", kind).expect(200)
            seller.put("/v1/me/addresses/home", SENDER).expect(200, 201)
            seller.put("/v1/me/seller/tax", {
                "type": "individual", "name": "Holm", "first_name": "Sam", "street": "Quay 5",
                "postal_code": "20095", "city": "Hamburg", "country": "DE",
                "birth_date": "1984-02-29",
                "tax_numbers": [{"country": "DE", "number": "86095742719"}]}).expect(200)
            seller.post("/v1/me/seller/coupons", {"code": f"SHOP{number}", "amount_off": euros(200),
                                                  "uses_per_person_max": 100}).expect(201)
            endpoint = {"url": self.providers.receiver.url(), "types": ["order.placed"]}
            seller.post("/v1/webhook-endpoints", endpoint).expect(201)
            url = seller.post(ACCOUNT, {"country": "DE"}).expect(200)["onboarding"]["url"]
            self.stripe.fill_in_form(url)
            seller.account, seller.coupon = self.stripe.account_of_link(url)["id"], f"SHOP{number}"
            self.sellers.append(seller)

    # -- selling -----------------------------------------------------------------------------------

    def draft(self, seller, quantity, shipping):
        number = next(self.numbers)
        body = bicycle(title=f"Bicycle part {number}", description=f"Piece {number} fits well.",
                       price=euros(100 * self.random.randint(10, 40)), quantity=quantity,
                       allow_offers=True, **shipping)
        if number % 5 == 0:
            file = pictures.encode(pictures.photograph(number, (240, 160)))
            upload = seller.post("/v1/uploads", pictures.description(file)).expect(201)
            seller.exchange("PUT", upload["url"].removeprefix("https://market.localhost"), file,
                            upload["headers"]).expect(200)
            picture = seller.attempt("picture", f"/v1/uploads/{upload['upload_id']}/complete")
            body["images"] = [picture["id"]] if picture else []
        return seller.post("/v1/listings", body).expect(201)

    def publish(self, seller, draft):
        self.records.stocks[draft["id"]] = Stock(draft["quantity"], self.clock.now())
        return seller.attempt("listing", f"/v1/listings/{draft['id']}/publish")

    def sell(self):
        seller = self.random.choice(self.sellers)
        return self.publish(seller, self.draft(seller, self.random.randint(1, 6),
                                               self.random.choice(SHIPPING)))

    def sell_to_a_crowd(self, quantity):
        """Leaves out sellers on vacation, whose listings are paused."""
        seller = self.random.choice([one for one in self.sellers
                                     if self.vacation_ends.get(one.id, 0) < self.clock.now()])
        return self.publish(seller, self.draft(seller, quantity, SHIPPING[1]))

    def do_a_chore(self):
        next(self.chores)(self.random.choice(self.sellers))

    def start_auction(self, seller):
        draft = self.draft(seller, 1, SHIPPING[1])
        seller.put(f"/v1/listings/{draft['id']}/auction", {"duration_s": AUCTION_S}).expect(200)
        if listing := self.publish(seller, draft):
            for buyer in self.random.sample(self.buyers, 2):
                self.bid(buyer, listing)

    def buy_an_extra(self, seller):
        if listing := self.publish(seller, self.draft(seller, 3, SHIPPING[1])):
            purchase = self.begin_purchase()
            extra = seller.attempt("extra", "/v1/extras", {
                "kind": self.random.choice(["bump", "featured"]), "listing_id": listing["id"],
                "payment_method": purchase.token, "expected_price": EXTRA_PRICE,
                "starts_at_once": True})
            if extra and extra["status"] == "granted":
                purchase.total = EXTRA_PRICE["amount"]

    def advertise(self, seller):
        if listing := self.publish(seller, self.draft(seller, 4, SHIPPING[0])):
            body = {"listing_ids": [listing["id"]], "bid": euros(20), "budget": euros(100)}
            if campaign := seller.attempt("campaign", "/v1/campaigns", body):
                seller.attempt("campaign", f"/v1/campaigns/{campaign['id']}/start")

    def import_a_file(self, seller):
        rows = f"title,category,condition,price\nTandem {next(self.numbers)},books,good,31.00\n"
        seller.post("/v1/imports", rows.encode(), headers={"Content-Type": "text/csv"}).expect(201)
        self.records.successes["import"] += 1

    def take_a_vacation(self, seller):
        until = datetime.datetime.fromtimestamp(self.clock.now() + VACATION_S, datetime.UTC)
        self.vacation_ends[seller.id] = until.timestamp()
        seller.attempt("vacation", "/v1/me/seller/vacation", {"until": f"{until:%FT%TZ}"})

    def change_banks(self, seller):
        """The old bank returns the latest payout."""
        stripe = self.stripe
        with stripe.lock:
            paid = [one for one in stripe.find("payout")
                    if stripe.owners[one["id"]] == seller.account]
            if paid and paid[-1]["status"] == "paid":
                stripe.fail_payout(paid[-1])
                stripe.enter_bank(stripe.objects[seller.account], f"bank{next(self.numbers)}")
                self.records.successes["returned payout"] += 1

    def serve_a_guest(self, seller):
        """Guests buy once, and delete their accounts when their orders have ended."""
        self.guests = {one: at for one, at in self.guests.items()
                       if not self.records.may_be_lost(at) and not one.delete_account()}
        guest = self.new_person()
        if listing := self.publish(seller, self.draft(seller, 1, SHIPPING[1])):
            self.buy_at_once(guest, listing)
        self.guests[guest] = self.clock.now()

    # -- buying ------------------------------------------------------------------------------------

    def visit(self):
        """One buyer searches, and buys in the next way."""
        buyer = self.random.choice(self.buyers)
        hits = buyer.get("/v1/search?q=bicycle&limit=20").expect(200)["hits"]
        hits = [one for one in hits if not one["auction"] and one["id"] in self.records.stocks]
        if len(hits) < 8:
            self.sell()
        if hits:
            next(self.ways)(buyer, self.random.choice(hits), self.random.choice(hits))

    def begin_purchase(self, method="card", card=CARD):
        purchase = Purchase(self.stripe.confirmation_token(method, card), self.clock.now())
        self.records.purchases.append(purchase)
        return purchase

    def pay(self, buyer, feature, goods, method="card", card=CARD):
        """Buys in one request, or pays for the checkout whose id is `goods`. Returns the id of the
        checkout if the market has asked for more, such as another card."""
        purchase = self.begin_purchase(method, card)
        if isinstance(goods, str):
            response = buyer.post(f"/v1/checkouts/{goods}/complete",
                                  {"payment_method": purchase.token})
        else:
            response = buy_at_any_total(buyer.post, goods | {"address": RECIPIENT}, purchase.token)
        if response.status < 300:
            assert response.json["status"] == "completed", response
            purchase.total = response.json["totals"]["total"]["amount"]
            self.records.successes[feature] += 1
            return None
        assert response.status not in (400, 422), response
        problem = response.json
        meta = problem.get("meta") or {}
        is_repetition = meta.get("reason") == "other_checkout"
        purchase.is_refused = is_repetition or problem["code"] not in (
            "payment_action_required", "payment_pending")
        self.records.refusals[f"{feature}: {problem['code']}"] += 1
        return None if is_repetition else meta.get("checkout_id")

    def buy_at_once(self, buyer, listing, _=None):
        self.pay(buyer, "purchase", {"listing_id": listing["id"], "quantity": 1})

    def buy_a_cart(self, buyer, *listings):
        with buyer.cart_lock:
            checkout = self.check_out(buyer, listings)
            if checkout and buyer.attempt("reservation", f"/v1/checkouts/{checkout['id']}/reserve"):
                self.pay(buyer, "purchase of a cart", checkout["id"])

    def check_out(self, buyer, listings):
        """Returns None if the listings were sold or paused since the search."""
        cart = buyer.post("/v1/carts", {}).expect(200, 201)
        path = f"/v1/carts/{cart['id']}"
        for line in cart["lines"]:
            buyer.delete(f"{path}/items/{line['id']}")
        for listing in listings:
            buyer.attempt("cart", f"{path}/items", {"listing_id": listing["id"], "quantity": 1})
        [seller] = [one for one in self.sellers if one.id == listings[0]["seller_id"]]
        buyer.attempt("coupon", f"{path}/coupons/{seller.coupon}")
        if not buyer.get(path).expect(200)["lines"]:
            return None
        return buyer.attempt("checkout", "/v1/checkouts",
                             {"cart_id": cart["id"], "address": RECIPIENT})

    def buy_after_a_decline(self, buyer, listing, _):
        goods = {"listing_id": listing["id"], "quantity": 1}
        if checkout := self.pay(buyer, "declined card", goods, card=DECLINED_CARD):
            self.pay(buyer, "purchase after a decline", checkout)

    def buy_with_a_second_step(self, buyer, listing, _):
        self.pay(buyer, "second step", {"listing_id": listing["id"], "quantity": 1},
                 card=CARD_WITH_SECOND_STEP)

    def buy_by_direct_debit(self, buyer, listing, _):
        self.pay(buyer, "direct debit", {"listing_id": listing["id"], "quantity": 1}, "sepa_debit")

    def bargain(self, buyer, listing, _):
        amount = euros(listing["price"]["amount"] - 100)
        offer = buyer.attempt("offer", f"/v1/listings/{listing['id']}/offers", {"amount": amount})
        [seller] = [one for one in self.sellers if one.id == listing["seller_id"]]
        if offer and seller.attempt("offer", f"/v1/offers/{offer['id']}/accept",
                                    if_match=f'"v{offer["version"]}"'):
            self.pay(buyer, "purchase at an agreed price", {"offer_id": offer["id"]})

    def buy_from_an_ad(self, buyer, *_):
        hits = buyer.get("/v1/search?q=bicycle&sponsored=true").expect(200)["hits"]
        for hit in [one for one in hits if one["ad_token"]][:1]:
            buyer.attempt("click", "/v1/ads/events", {"token": hit["ad_token"], "type": "click"})
            self.buy_at_once(buyer, hit)

    def ask_and_buy(self, buyer, listing, _):
        if room := buyer.attempt("chat", "/v1/rooms", {"listing_id": listing["id"]}):
            buyer.attempt("chat", f"/v1/rooms/{room['id']}/messages",
                          {"client_msg_id": f"message{next(self.numbers)}", "text": "Is it new?"})
        self.buy_at_once(buyer, listing)

    def bid(self, buyer, listing):
        maximum = euros(listing["price"]["amount"] + 100 * self.random.randint(1, 9))
        path = f"/v1/listings/{listing['id']}"
        seen = buyer.get(path).json.get("version", 0)
        buyer.attempt("bid", f"{path}/bids", {"maximum": maximum, "listing_version": seen})
        self.bidders += [(buyer, self.clock.now() + AUCTION_S * times - 3600) for times in (1, 2)]

    def take_bidders(self):
        now = self.clock.now()
        due = {buyer for buyer, at in self.bidders if at <= now}
        self.bidders = [one for one in self.bidders if one[1] > now]
        return due

    def pay_for_wins(self, buyer):
        for offer in buyer.get_all("/v1/offers?role=buyer"):
            if offer["status"] == "accepted":
                self.pay(buyer, "purchase of a win", {"offer_id": offer["id"]})
