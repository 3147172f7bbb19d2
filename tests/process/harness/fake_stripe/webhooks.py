"""Sends each event to the endpoints that have subscribed to its name."""

import collections
import http.client
import json
import threading
import urllib.parse
import uuid

import stripe

from harness.fake_stripe.store import Store
from harness.waiting import wait_until

# By the parameter `connect` of an endpoint; "thin" is the event destination of the API v2.
WEBHOOK_SECRETS = {"false": "whsec_own", "true": "whsec_connect", "thin": "whsec_accounts"}
PATH = "/v1/hooks/psp/stripe"


class Webhooks(Store):
    def __init__(self, has_delays, is_live):
        super().__init__(has_delays)
        self.is_live = is_live
        self.endpoints = []  # the source of the events, the URL, and the names
        self.receiver = None  # the address that stands for the host of these URLs
        self.loses_webhooks = False
        self.unsent = collections.deque()
        self.has_unsent = threading.Semaphore(0)
        self.is_closed = False
        threading.Thread(target=self.send_webhooks, daemon=True).start()

    def create_webhook_endpoint(self, request):
        names = [value for name, value in request.pairs if name.startswith("enabled_events[")]
        source, url = request.form["connect"], request.form["url"]
        self.endpoints.append((source, url, names))
        made = self.add("webhook_endpoint", "we", url=url, enabled_events=names, status="enabled")
        return 200, made | {"secret": WEBHOOK_SECRETS[source]}

    def create_event_destination(self, request):
        body = request.json
        assert (body["type"], body["event_payload"]) == ("webhook_endpoint", "thin")
        url, names = body["webhook_endpoint"]["url"], body["enabled_events"]
        self.endpoints.append(("thin", url, names))
        made = self.add("v2.core.event_destination", "ed", enabled_events=names, status="enabled",
                        webhook_endpoint={"url": url})
        is_included = "webhook_endpoint.signing_secret" in body.get("include", [])
        return 200, made | {"webhook_endpoint": {
            "signing_secret": WEBHOOK_SECRETS["thin"] if is_included else None}}

    def list_event_destinations(self, request):
        hidden = {} if "webhook_endpoint.url" in request.form.values() else {"webhook_endpoint": {}}
        return 200, {"data": [one | hidden for one in self.find("v2.core.event_destination")]}

    def event(self, name, changed, account=None):
        """Returns the source and the body of an event."""
        body = {"id": f"evt_{uuid.uuid4().hex}", "type": name, "livemode": self.is_live}
        if name.startswith("v2."):
            return "thin", body | {"object": "v2.core.event", "related_object": {
                "id": changed["id"], "type": "v2.core.account"}}
        account = account or self.owners[changed["id"]]
        return ("true" if account else "false",
                body | {"object": "event", "account": account, "data": {"object": changed}})

    def announce(self, name, changed, account=None):
        source, body = self.event(name, changed, account)
        for its_source, url, names in self.endpoints:
            if its_source == source and name in names and self.receiver and not self.loses_webhooks:
                self.unsent.append((urllib.parse.urlsplit(url).path, json.dumps(body), source))
                self.has_unsent.release()

    def post_webhook(self, body, secret, age_s=0, path=PATH):
        """Signs with Stripe's own package, and returns the status and the body of the response."""
        at = self.now() - age_s
        signature = stripe.WebhookSignature._compute_signature(f"{at}.{body}", secret)
        connection = http.client.HTTPConnection(self.receiver, timeout=30)
        try:
            connection.request("POST", path, body, {
                "Stripe-Signature": f"t={at},v1={signature}",
                "Content-Type": "application/json; charset=utf-8"})
            response = connection.getresponse()
            return response.status, response.read().decode()
        finally:
            connection.close()

    def send_webhooks(self):
        """Repeats a webhook until it is accepted, or nothing listens any more."""
        while self.has_unsent.acquire() and not self.is_closed:
            path, body, source = self.unsent[0]
            try:
                status, _ = self.post_webhook(body, WEBHOOK_SECRETS[source], path=path)
            except OSError:
                status = None
            if status in (204, None):
                self.unsent.popleft()
            else:
                self.unsent.rotate(-1)
                self.has_unsent.release()

    def wait_for_webhooks(self):
        wait_until(lambda: not self.unsent, "the node accepts all webhooks", 30, 0.005,
                   lambda: self.unsent[0])
