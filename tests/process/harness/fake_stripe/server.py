"""Stripe's HTTP server: keys, the rate limit, idempotency, paths and lists."""

import copy
import dataclasses
import http.server
import json
import os
import re
import subprocess
import tempfile
import threading
import time
import urllib.parse
import uuid

from harness import books
from harness.client import Client
from harness.fake_stripe.connect import Connect
from harness.fake_stripe.store import DAY_S, error
from harness.fake_stripe.webhooks import WEBHOOK_SECRETS
from harness.node import ROOT, binary, clean_environment
from harness.waiting import wait_until

API_KEY, TEST_KEY = "sk_live_example", "sk_test_example"
# Lets a node take live payments among servers on loopback, with the sandbox's mail and without
# backups, and pay new sellers like others. test_real_money.py runs without these options.
LIVE_ON_LOOPBACK = {
    "allow_unsafe": "plain_http,private_addresses,sandbox_mail,example_sender,live_without_mail,"
                    "no_backups,admin_without_token",
    "payouts.first_sales_hold_ms": 0}
SHOP = "https://shop.example"
SHORT_LISTS = ("refund", "dispute", "payout")  # two on a page, so that the driver follows pages


@dataclasses.dataclass
class Request:
    method: str
    target: str
    headers: dict
    body: str
    status: int = None
    response: dict = None

    def __post_init__(self):
        self.path, _, query = self.target.partition("?")
        is_json = self.headers.get("Content-Type") == "application/json"
        self.json = json.loads(self.body) if is_json else None
        self.pairs = [] if is_json else urllib.parse.parse_qsl(query or self.body)
        self.form = dict(self.pairs)
        self.account = self.headers.get("Stripe-Account")
        self.at = time.monotonic()

    def group(self, prefix):
        """Returns the parameters "prefix[name]" by their names."""
        return {name[len(prefix) + 1:-1]: value for name, value in self.pairs
                if name.startswith(f"{prefix}[")}


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        request = Request(self.command, self.path, dict(self.headers), body)
        response = self.server.stripe.respond(request)
        if response is None:
            self.close_connection = True
            self.connection.recv(1)  # until the node gives up
            return
        request.status, content, *fields = response
        content = json.dumps(content)
        head = [f"HTTP/1.1 {request.status} Status", f"Content-Length: {len(content)}",
                f"Request-Id: req_{uuid.uuid4().hex}", *fields]
        self.wfile.write("\r\n".join([*head, "", content]).encode())

    do_GET = do_DELETE = do_POST


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 256


class FakeStripe(Connect):
    """Without `has_delays`, money is available and arrives at once. `clock` is the ShiftedClock of
    the node, which `advance` also moves."""

    def __init__(self, key=API_KEY, has_delays=True, clock=None, requests_per_s=10_000):
        super().__init__(has_delays, is_live="_live_" in key)
        self.publishable_key = f"pk_{key[3:7]}_shop"
        self.key, self.clock, self.requests_per_s = key, clock, requests_per_s
        self.responses = {}  # by idempotency key
        self.requests = []
        # Stripe's limiter is a token bucket (stripe.com/blog/rate-limiters). This one holds the
        # requests of one second, and is full again at this time.
        self.bucket_full_at = 0
        # For the last part of a path: a function that handles the next POST. It gets a function
        # that carries the request out, and returns the response, or None to stay silent.
        self.faults = {}
        self.read_failures = {}  # for a path: the response to every GET
        self.short_lists = set(SHORT_LISTS)
        self.server = Server(("127.0.0.1", 0), Handler)
        self.server.stripe = self
        self.url = f"http://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, args=[0.02], daemon=True).start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        books.provider_checks.discard(self.check_books)
        self.is_closed = True
        self.has_unsent.release()
        self.server.shutdown()
        self.server.server_close()

    # -- for tests ---------------------------------------------------------------------------------

    def node_options(self):
        return {"payments.provider": "stripe", "messaging.site_url": SHOP, "stripe.url": self.url,
                "stripe.api_secret": self.key,
                "stripe.publishable_key": self.publishable_key,
                "stripe.webhook_secret": WEBHOOK_SECRETS["false"],
                "stripe.connect_webhook_secret": WEBHOOK_SECRETS["true"],
                "stripe.accounts_webhook_secret": WEBHOOK_SECRETS["thin"],
                "stripe.requests_per_s": self.requests_per_s * 4 // 5,
                "payments.comparison_grace_ms": 0} | LIVE_ON_LOOPBACK

    def run_documented_commands(self, section, folder, containing="", **variables):
        """Runs the shell blocks of a section of the page on going live."""
        page = (ROOT / "docs" / "operate" / "providers.md").read_text()
        blocks = re.findall(r"```sh\n(.*?)```", page.split(f"## {section}")[1].split("## ")[0],
                            re.S)
        variables |= {"PATH": f"{os.path.dirname(binary())}:{os.environ['PATH']}", "no_proxy": "*",
                      "STRIPE": self.url, "STRIPE_KEY": self.key, "SHOP": SHOP,
                      "PUBLISHABLE_KEY": self.node_options()["stripe.publishable_key"]}
        script = "".join(one for one in blocks if containing in one)
        return subprocess.check_output(["bash", "-euo", "pipefail", "-c", script], text=True,
                                       cwd=folder, env=clean_environment(variables))

    def subscribe_as_documented(self):
        with tempfile.TemporaryDirectory() as folder:
            self.run_documented_commands("Steps", folder, containing="enabled_events")

    def deliver_to(self, address, subscribes=True):
        """Sends the webhooks to this node, and checks its books after each test. Without
        `subscribes`, the node has to create the endpoints."""
        if subscribes and not self.endpoints:
            self.subscribe_as_documented()
        self.receiver = address
        books.provider_checks.add(self.check_books)

    def forget_keys(self):
        """Stripe does that after a day, when its search has long caught up."""
        with self.lock:
            self.responses.clear()
            self.searchable = {one["id"] for one in self.find("payment_intent")}

    def advance(self, days):
        self.wait_for_webhooks()
        with self.lock:
            seconds = round(days * DAY_S)
            self.shift_s += seconds
            if self.clock:
                self.clock.advance(seconds)
            if days >= 1:
                self.forget_keys()
            self.run_due_steps()
            self.pay_waiting_refunds()
        self.wait_for_webhooks()

    def check_books(self):
        """Waits until the ledger's account `provider` equals the balance, and returns the books."""
        node = books.nodes[self.receiver][0]
        if not node.is_running():
            return None
        token = getattr(node, "environment", {}).get("RESALEHUB_ADMIN_TOKEN")
        operator, responses = Client(node.admin, token), []

        def are_equal():
            self.wait_for_webhooks()
            responses.append(operator.post("/admin/books/compare", {}))
            shown = responses[-1].json
            if responses[-1].status != 200 or not shown["is_balanced"]:
                return False
            ledger = {one["currency"].lower(): one["ledger"] for one in shown["currencies"]}
            return all(ledger.get(one, 0) == self.funds(currency=one) for one in {"eur", *ledger})

        wait_until(are_equal, "the ledger equals Stripe's balance", 15, 0.1,
                   lambda: (self.funds(), responses[-1].json))
        operator.close()
        return responses[-1].json

    # -- the API -----------------------------------------------------------------------------------

    def respond(self, request):
        with self.lock:
            self.requests.append(request)
            full_at = max(self.bucket_full_at, request.at) + 1 / self.requests_per_s
            if full_at > request.at + 1:
                return error(429, "rate_limit")
            self.bucket_full_at = full_at
        if request.headers.get("Authorization") == f"Bearer {self.publishable_key}":
            return self.read_intent_as_browser(request)
        if request.headers.get("Authorization") != f"Bearer {self.key}":
            return error(401, None)
        if request.method == "GET" and (failure := self.read_failures.get(request.path)):
            return failure
        fault = request.method == "POST" and self.faults.pop(request.path.split("/")[-1], None)
        return fault(lambda: self.carry_out(request)) if fault else self.carry_out(request)

    def carry_out(self, request):
        key = request.headers.get("Idempotency-Key")
        with self.lock:
            body, response = self.responses.get(key) or (request.body, self.answer(request))
            if key:
                self.responses[key] = body, response
        request.response = response[1]
        return response if body == request.body else error(400, None, "idempotency_error")

    def answer(self, request):
        status, content = self.route(request)
        for name, path in request.pairs:
            if name.startswith("expand[") and status == 200:
                content = self.expanded(content, path)
        return status, copy.deepcopy(content)

    def route(self, request):
        if self.closed_accounts & {request.account, *request.path.split("/")}:
            return error(403, "account_invalid")
        special = {"GET /v1/account": self.read_platform,
                   "GET /v1/balance": self.read_balance,
                   "GET /v1/country_specs/DE": self.read_country_spec,
                   "GET /v1/payment_intents/search": self.search_intents,
                   "GET /v1/radar/early_fraud_warnings":
                       lambda _: self.list_objects("radar.early_fraud_warning", request),
                   "POST /v2/core/accounts": self.create_v2_account,
                   "POST /v2/core/account_links": self.create_v2_account_link,
                   "POST /v2/core/event_destinations": self.create_event_destination,
                   "GET /v2/core/event_destinations": self.list_event_destinations}
        if handle := special.get(f"{request.method} {request.path}"):
            assert request.path.startswith("/v1") or "Stripe-Version" in request.headers
            return handle(request)
        kind, name, action = re.fullmatch(r"/(?:v1|v2/core)/(\w+)s(?:/(\w+))?(?:/(\w+))?",
                                          request.path).groups()
        if not name and request.method == "GET":
            return self.list_objects(kind, request)
        if not name:
            return getattr(self, f"create_{kind}")(request)
        if kind == "account" and name not in self.objects:
            return error(403, "account_invalid")
        if self.owners.get(name, "none") != request.account:
            return error(404, "resource_missing")
        found = self.objects[name]
        if not action and request.method != "GET":
            action = "change_endpoint" if name in self.endpoints else f"update_{kind}"
        return getattr(self, action)(found, request) if action else (200, found)

    def list_objects(self, kind, request):
        filters = {name: value for name, value in request.pairs if not name.startswith("expand[")}
        limit, after = int(filters.pop("limit", 10)), filters.pop("starting_after", None)
        since = int(filters.pop("created[gte]", 0))
        found = [one for one in reversed(self.find(kind, **filters))
                 if self.owners[one["id"]] == request.account and one["created"] >= since]
        if after:
            found = found[found.index(self.objects[after]) + 1:]
        size = 2 if kind in self.short_lists else limit
        return 200, {"object": "list", "data": found[:size], "has_more": len(found) > size}
