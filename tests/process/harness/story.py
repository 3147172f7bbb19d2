"""Users of the marketplace: each method is one call of the API, which must succeed."""

import contextlib
import itertools
import uuid
import weakref

from harness import books
from harness.client import Client, RetryingClient, fresh_key
from harness.codes import PASSWORD, Authenticator
from harness.live import Live
from harness.market_files import import_account
from harness.proof_of_work import post_with_work
from harness.safeguards import try_to_lift_form_limit
from harness.waiting import wait_until

CARD = "pm_card_visa"
DECLINED_CARD = "pm_card_visa_chargeDeclined"
CARD_WITH_SECOND_STEP = "pm_card_authenticationRequired"
SILENT_CARD = "pm_sandbox_timeout"
EQUAL_TITLES_MAX = 20  # a newcomer's further listings with one title wait for staff
model_numbers = itertools.count(1)


def euros(amount):
    return {"amount": amount, "currency": "EUR"}


def bicycle(**other):
    """Returns the body of a request that creates a listing."""
    return {"title": "Blue bicycle", "description": "Rides well.", "category": "bikes",
            "condition": "good", "price": euros(4500), "quantity": 1} | other


def other_bicycle(**other):
    """Like bicycle(), but with a description of its own, so that it is no repeated listing."""
    return bicycle(description=f"Rides well. Model {next(model_numbers)}.") | other


def buy_at_any_total(post, body, method=CARD):
    """Buys in one request, for tests in which the total does not matter: a first request learns it
    from a refusal. `post` must send a new idempotency key. Returns the response."""
    def attempt(total):
        complete = body.get("complete", {}) | {"payment_method": method, "expected_total": total}
        return post("/v1/checkouts", body | {"complete": complete})

    response = attempt(euros(0))
    is_other_total = response.status == 409 and response.json["code"] == "price_changed"
    return attempt(response.json["meta"]["new"]) if is_other_total else response


class Market:
    """The shop, at the addresses of one node."""

    client_class = Client  # each Person of this market gets such a client

    def __init__(self, http, admin=None):
        self.http = http
        self.admin = admin or next(
            (one.admin for one in books.nodes.get(http, []) if one.http == http), None)
        self.people = weakref.WeakValueDictionary()  # those who have signed in here, by id

    def visitor(self):
        """Returns a client without an account."""
        return self.client_class(self.http)

    def operator(self):
        return self.client_class(self.admin)

    def post_form(self, path, body, api=None):
        """Sends a sign-up or a visitor's form, also beyond the rate that needs no proof of work."""
        api = api or self.visitor()
        response = api.post_with_key(path, body)
        if not response.is_problem(403, "work_required"):
            return response
        if self.admin:
            with contextlib.closing(self.operator()) as operator:
                try_to_lift_form_limit(operator)
        return post_with_work(api, path, body)

    def person(self, name="Ada"):
        """Signs up a new user."""
        return Person(self, name)

    def seller(self, name="Sam"):
        """Signs up a new user and opens their seller account."""
        person = self.person(name)
        person.open_seller_account()
        return person

    def staff(self, role, name="Stella"):
        """Signs up a new moderator, support agent or administrator, who has a second factor and
        proves it whenever the market asks."""
        person = self.person(name)
        person.api.authenticator = Authenticator(person)
        return self.give_role(person, role)

    def give_role(self, person, role):
        operator = self.operator()
        operator.put(f"/admin/users/{person.id}/roles", {"roles": [role]}).expect(200)
        operator.close()
        return person

    def captures(self, checkout=None, due=0):
        """Returns the payments that the sandbox provider has captured, of one checkout or of all.
        The list is up to a second old, so this waits until it has `due` entries."""
        operator = self.operator()

        def taken():
            return [one for one in operator.get_all("/sandbox/payments")
                    if checkout is None or one["checkout_id"] == checkout["id"]]

        wait_until(lambda: len(taken()) >= due, f"{due} captured payments are listed", 2)
        found = taken()
        operator.close()
        return found


class RetryingMarket(Market):
    """For load on a new cluster, which is still spreading its leaders."""

    client_class = RetryingClient


class Person:
    draft_count = 0

    def __init__(self, market, name="Ada", email=None, **code_entry):
        self.market = market
        self.name = name
        self.email = email or f"{uuid.uuid4().hex}@example.org"
        self.api = market.client_class(market.http)
        body = {"email": self.email, "password": PASSWORD, "display_name": name} | code_entry
        response = market.post_form("/v1/auth/signup", body, self.api)
        if response.is_problem(403, "not_verified"):
            # The test's mail server may be down, or may count its mails.
            import_account(market, self.email, name)
            self.use_session(self.log_in()[0])
        else:
            self.use_session(response.expect(201))

    def use_session(self, session):
        """Uses the tokens of this session from now on."""
        self.session = session
        self.id = session["user"]["id"]
        self.api.token = session["access_token"]
        self.market.people[self.id] = self

    def log_in(self):
        """Opens another session of the same user. Returns it with a client of its own."""
        session = Client(self.market.http).post(
            "/v1/auth/login", {"email": self.email, "password": PASSWORD}).expect(200)
        api = Client(self.market.http, session["access_token"])
        if hasattr(self, "api"):
            api.authenticator = self.api.authenticator
        return session, api

    def sign_in_again(self):
        """Replaces a session that has expired, or that a restore has ended."""
        self.use_session(self.log_in()[0])

    def create_key(self, *scopes):
        body = {"name": "Stock sync", "scopes": scopes}
        return self.api.post_with_key("/v1/api-keys", body).expect(201)

    def me(self):
        return self.api.get("/v1/me").expect(200)

    # -- selling -----------------------------------------------------------------------------------

    def open_seller_account(self):
        return self.api.post("/v1/me/seller", {}).expect(200)

    def draft(self, **fields):
        self.draft_count += 1
        if self.draft_count > EQUAL_TITLES_MAX:
            fields.setdefault("title", f"Blue bicycle {self.draft_count}")
        return self.api.post_with_key("/v1/listings", other_bicycle(**fields)).expect(201)

    def publish(self, listing):
        return self.api.post(f"/v1/listings/{listing['id']}/publish").expect(200)

    def sell(self, **fields):
        """Creates and publishes a listing."""
        return self.publish(self.draft(**fields))

    def edit(self, listing, **fields):
        return self.api.patch(f"/v1/listings/{listing['id']}", fields).expect(200)

    def change_status(self, listing, action):
        """Publishes, pauses, resumes or closes a listing, as `action` says."""
        return self.api.post(f"/v1/listings/{listing['id']}/{action}").expect(200)

    def adjust_stock(self, listing, delta):
        return self.api.post_with_key(f"/v1/listings/{listing['id']}/stock-adjustments",
                              {"delta": delta, "reason": "counted again"}).expect(200)

    def get_listing(self, listing):
        return self.api.get(f"/v1/listings/{listing['id']}").expect(200)

    # -- buying ------------------------------------------------------------------------------------

    def cart(self):
        return self.api.post("/v1/carts", {}).expect(200, 201)

    def get_cart(self, cart):
        return self.api.get(f"/v1/carts/{cart['id']}").expect(200)

    def add_to_cart(self, cart, listing, quantity=1):
        return self.api.post_with_key(f"/v1/carts/{cart['id']}/items",
                              {"listing_id": listing["id"], "quantity": quantity}).expect(200)

    def check_out(self, listing, quantity=1):
        return self.api.post_with_key("/v1/checkouts",
                              {"listing_id": listing["id"], "quantity": quantity}).expect(201)

    def check_out_cart(self, cart):
        return self.api.post_with_key("/v1/checkouts", {"cart_id": cart["id"]}).expect(201)

    def get_checkout(self, checkout):
        return self.api.get(f"/v1/checkouts/{checkout['id']}").expect(200)

    def reserve(self, checkout):
        return self.api.post_with_key(f"/v1/checkouts/{checkout['id']}/reserve", {}).expect(200)

    def try_to_pay(self, checkout, method=CARD, key=None):
        """Sends the payment and returns the response, also if it was declined."""
        return self.api.post(f"/v1/checkouts/{checkout['id']}/complete",
                             {"payment_method": method}, key=key or fresh_key())

    def pay(self, checkout, method=CARD):
        return self.try_to_pay(checkout, method).expect(200)

    def buy(self, listing, quantity=1):
        return self.pay(self.check_out(listing, quantity))

    def try_to_accept(self, offer_path):
        """Accepts the offer as it is now, and returns the response."""
        return self.api.post(f"{offer_path}/accept", if_match=self.api.get(offer_path).etag)

    def accept(self, offer):
        return self.try_to_accept(f"/v1/offers/{offer['id']}").expect(200)

    def cancel_checkout(self, checkout):
        return self.api.delete(f"/v1/checkouts/{checkout['id']}").expect(200)

    def orders(self, role="buyer"):
        return self.api.get_all(f"/v1/orders?role={role}")

    def ship(self, checkout):
        """Ships the first order of a completed checkout."""
        return self.api.post(f"/v1/orders/{checkout['order_ids'][0]}/ship",
                             {"carrier": "DHL"}).expect(200)

    def receive(self, order):
        return self.api.post(f"/v1/orders/{order['id']}/confirm-receipt").expect(200)

    def complete(self, order):
        """Gives up the return period of a received order, which releases the seller's earning."""
        return self.api.post(f"/v1/orders/{order['id']}/waive-return").expect(200)

    def review(self, order, rating=5, text="Fine."):
        return self.api.post_with_key(f"/v1/orders/{order['id']}/reviews",
                                      {"rating": rating, "text": text}).expect(201)

    def open_dispute(self, order):
        return self.api.post_with_key(f"/v1/orders/{order['id']}/disputes",
                                      {"reason": "damaged"}).expect(201)

    # -- chat --------------------------------------------------------------------------------------

    def open_room(self, listing):
        return self.api.post_with_key("/v1/rooms", {"listing_id": listing["id"]}).expect(200, 201)

    def get_room(self, room):
        return self.api.get(f"/v1/rooms/{room['id']}").expect(200)

    def send_message(self, room, text):
        return self.api.post(f"/v1/rooms/{room['id']}/messages",
                             {"client_msg_id": fresh_key(), "text": text}).expect(201)

    def messages(self, room, after_seq=0):
        return self.api.get_all(f"/v1/rooms/{room['id']}/messages?after_seq={after_seq}")

    def ticket(self):
        return self.api.post("/v1/ws/tickets", {}).expect(201)["ticket"]

    def connect(self, **more):
        """Opens a live connection without sending hello."""
        return Live(self.market.http, self.ticket(), **more)

    def live(self, **more):
        """Opens a live connection."""
        connection = self.connect(**more)
        connection.hello()
        return connection

    def close(self):
        self.api.close()
