"""The people of the market. Each has a network address of their own, and stays signed in."""

import json
import threading

from harness.client import Client, fresh_key
from harness.proof_of_work import post_with_work
from harness.story import PASSWORD


class Person(Client):
    """Any thread may send requests as this person. Each command has an idempotency key."""

    def __init__(self, balancer, providers, records, number):
        self.balancer, self.records, self.address, self.token = balancer, records, "any node", None
        self.name, self.email = f"Person {number}", f"person{number}@example.org"
        self.forwarded_for = f"198.51.100.{number}"
        self.session_lock, self.cart_lock = threading.Lock(), threading.Lock()
        asked = self.post("/v1/auth/otp", {"purpose": "sign_up", "email": self.email}).expect(202)
        self.use_session(post_with_work(self, "/v1/auth/signup", {
            "otp_id": asked["otp_id"], "code": providers.code_for(self.email),
            "email": self.email, "password": PASSWORD, "display_name": self.name}).expect(201))

    @property
    def api(self):
        """For the steps of the harness, which expect this member."""
        return self

    def use_session(self, session):
        self.id, self.token = session["user"]["id"], session["access_token"]
        self.refresh_token = session["refresh_token"]

    def exchange(self, method, path, body, fields):
        fields = fields | {"X-Forwarded-For": self.forwarded_for}
        if method != "GET":
            fields.setdefault("Idempotency-Key", fresh_key())
        for _ in range(10):  # a node can issue a token just before it learns the new date
            response = self.balancer.exchange(method, path, body, fields)
            if response.status != 401 or "Authorization" not in fields:
                break
            with self.session_lock:
                if fields["Authorization"].endswith(self.token):
                    self.renew_session()
            fields["Authorization"] = f"Bearer {self.token}"
        return response

    def post_without_token(self, path, body):
        return self.exchange("POST", path, json.dumps(body).encode(),
                             {"Content-Type": "application/json"})

    def renew_session(self):
        body = {"refresh_token": self.refresh_token}
        if (response := self.post_without_token("/v1/auth/refresh", body)).status == 200:
            self.use_session(response.json)
        else:
            self.log_in()

    def log_in(self):
        body = {"email": self.email, "password": PASSWORD}
        self.use_session(self.post_without_token("/v1/auth/login", body).expect(200))

    def delete_account(self):
        """Returns whether the market has accepted the deletion, which needs a fresh sign-in."""
        self.log_in()
        return self.attempt("deletion", "/v1/me", method="DELETE") is not None

    def attempt(self, feature, path, body=None, method="POST", **more):
        """Sends a command that the market's rules may refuse, as when a deadline has just passed.
        Returns the body of the response, or None after a refusal."""
        response = self.call(method, path, body or ({} if method == "POST" else None), **more)
        if response.status < 300:
            self.records.successes[feature] += 1
            return response.json if response.body else {}
        assert response.status not in (400, 422), response
        self.records.refusals[f"{feature}: {response.json['code']}"] += 1
        return None
