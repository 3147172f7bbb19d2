"""An imitation of the parts of Stripe's API that the marketplace uses. Unlike stripe-mock it has
state, idempotency keys, webhooks, and failures that a test chooses."""

import copy
import dataclasses
import http.server
import json
import re
import threading
import time
import urllib.parse
import uuid

import stripe

from harness.client import Client
from harness.story import CARD, CARD_WITH_SECOND_STEP, DECLINED_CARD

API_KEY = "sk_live_example"
WEBHOOK_SECRETS = {"false": "whsec_own", "true": "whsec_connect"}  # by the parameter `connect`
PAGE_SIZE = 2  # so that the driver has to follow pages


@dataclasses.dataclass
class Request:
    method: str
    target: str
    headers: dict
    body: str
    response: dict = None

    def __post_init__(self):
        self.path, _, query = self.target.partition("?")
        self.form = dict(urllib.parse.parse_qsl(query or self.body))
        self.account = self.headers.get("Stripe-Account")
        self.at = time.monotonic()


def error(status, code, kind="invalid_request_error", **more):
    return status, {"error": {"type": kind, "code": code} | more}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        response = self.server.respond(Request(self.command, self.path, dict(self.headers), body))
        if response is None:
            self.connection.recv(1)  # until the node gives up
            return
        status, content, *fields = response
        head = "\r\n".join([f"HTTP/1.0 {status} Status", *fields])
        self.wfile.write(f"{head}\r\n\r\n{json.dumps(content)}".encode())

    do_GET = do_POST


class FakeStripe(http.server.ThreadingHTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.lock = threading.Lock()
        self.objects = {}  # by id, oldest first
        self.accounts = {}  # for each id, the connected account that has the object, or None
        self.responses = {}  # by idempotency key
        self.requests = []
        # For the last part of a path: a function that handles the next POST. It gets a function
        # that carries the request out, and returns the response, or None to stay silent.
        self.faults = {}
        threading.Thread(target=self.serve_forever, args=[0.02], daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    # -- for tests ---------------------------------------------------------------------------------

    def find(self, kind, **fields):
        return [one for one in list(self.objects.values())
                if one["object"] == kind and fields.items() <= one.items()]

    def add(self, kind, request=None, **fields):
        form = request.form if request else {}
        made = {"id": f"{kind[:2]}_{uuid.uuid4().hex}", "object": kind, "metadata": {
            name[9:-1]: value for name, value in form.items() if name.startswith("metadata[")}}
        if "amount" in form:
            made["amount"] = int(form["amount"])
        self.accounts[made["id"]] = request and request.account
        return self.objects.setdefault(made["id"], made | fields)

    def send_webhook(self, address, changed, secret=None, age_s=0, livemode=True):
        """Sends an event about an object, signed by Stripe's own package."""
        account = changed["id"] if changed["object"] == "account" else self.accounts[changed["id"]]
        body = json.dumps({"id": f"evt_{uuid.uuid4().hex}", "type": f"{changed['object']}.updated",
                           "livemode": livemode, "account": account, "data": {"object": changed}})
        at = int(time.time()) - age_s
        signature = stripe.WebhookSignature._compute_signature(
            f"{at}.{body}", secret or WEBHOOK_SECRETS["true" if account else "false"])
        return Client(address).post("/v1/hooks/psp/stripe", body.encode(), headers={
            "Stripe-Signature": f"t={at},v1={signature}",
            "Content-Type": "application/json; charset=utf-8"})

    # -- the API -----------------------------------------------------------------------------------

    def respond(self, request):
        self.requests.append(request)
        if request.headers.get("Authorization") != f"Bearer {API_KEY}":
            return error(401, None)
        fault = request.method == "POST" and self.faults.pop(request.path.split("/")[-1], None)
        return fault(lambda: self.carry_out(request)) if fault else self.carry_out(request)

    def carry_out(self, request):
        key = request.headers.get("Idempotency-Key", uuid.uuid4())
        with self.lock:
            if key not in self.responses:
                self.responses[key] = request.form, copy.deepcopy(self.route(request))
            form, response = self.responses[key]
        request.response = response[1]
        return response if form == request.form else error(400, None, "idempotency_error")

    def route(self, request):
        kind, name, action = re.fullmatch(r"/v1/(\w+)s(?:/(\w+))?(?:/(\w+))?",
                                          request.path).groups()
        if not name and request.method == "GET":
            return self.list_objects(kind, request)
        if not name:
            return getattr(self, f"create_{kind}")(request)
        if self.accounts.get(name, "none") != request.account:
            return error(404, "resource_missing")
        return getattr(self, action)(self.objects[name]) if action else (200, self.objects[name])

    def list_objects(self, kind, request):
        filters = {name: value for name, value in request.form.items() if name != "limit"}
        after = filters.pop("starting_after", None)
        found = [one for one in reversed(self.find(kind, **filters))
                 if self.accounts[one["id"]] == request.account]
        if after:
            found = found[found.index(self.objects[after]) + 1:]
        return 200, {"object": "list", "data": found[:PAGE_SIZE],
                     "has_more": len(found) > PAGE_SIZE}

    def create_webhook_endpoint(self, request):
        return 200, {"secret": WEBHOOK_SECRETS[request.form["connect"]]}

    def create_payment_intent(self, request):
        assert (request.form["capture_method"], request.form["confirm"]) == ("manual", "true")
        method = request.form["payment_method"]
        if method not in (CARD, CARD_WITH_SECOND_STEP, DECLINED_CARD):
            return error(400, "resource_missing")
        intent = self.add("payment_intent", request, status="requires_capture", amount_received=0)
        if method == CARD_WITH_SECOND_STEP:
            intent |= {"status": "requires_action",
                       "next_action": {"redirect_to_url": {"url": "https://bank.example/3ds"}}}
        if method == DECLINED_CARD:
            intent["status"] = "requires_payment_method"
            return error(402, "card_declined", "card_error", decline_code="insufficient_funds",
                         payment_intent=intent)
        return 200, intent

    def capture(self, intent):
        if intent["status"] != "requires_capture":
            return error(400, "payment_intent_unexpected_state")
        intent |= {"status": "succeeded", "amount_received": intent["amount"]}
        return 200, intent

    def cancel(self, intent):
        if intent["status"] in ("succeeded", "canceled"):
            return error(400, "payment_intent_unexpected_state")
        intent["status"] = "canceled"
        return 200, intent

    def create_refund(self, request):
        return 200, self.add("refund", request, status="succeeded",
                             payment_intent=request.form["payment_intent"])

    def create_account(self, request):
        return 200, self.add("account", request, payouts_enabled=False,
                             capabilities={"transfers": "inactive"},
                             requirements={"currently_due": ["external_account"]})

    def create_account_link(self, request):
        return 200, {"object": "account_link", "expires_at": int(time.time()) + 300,
                     "url": f"https://connect.example/{request.form['account']}"}

    def create_transfer(self, request):
        destination = request.form["destination"]
        if self.objects[destination]["capabilities"]["transfers"] != "active":
            return error(400, "insufficient_capabilities_for_transfer")
        return 200, self.add("transfer", request, destination=destination, reversed=False,
                             transfer_group=request.form["transfer_group"])

    def reversals(self, transfer):
        if transfer["reversed"]:
            return error(400, None)
        transfer["reversed"] = True
        return 200, self.add("transfer_reversal")

    def create_payout(self, request):
        return 200, self.add("payout", request, status="paid", arrival_date=int(time.time()),
                             failure_code=None)
