"""Stripe's objects, its clock, and the balances of the platform (account None) and the sellers."""

import collections
import copy
import functools
import random
import string
import threading
import time

DAY_S = 86_400
PER_EURO = {"eur": 1, "usd": 1.1, "gbp": 0.85, "pln": 4.3, "sek": 11.4, "huf": 397.3}
CONVERSION_FEE = 0.02


def error(status, code, kind="invalid_request_error", **more):
    return status, {"error": {"type": kind, "code": code} | more}


def convert(amount, source, target):
    return round(amount * PER_EURO[target] / PER_EURO[source])


def locked(method):
    """For the methods that tests call while the server runs."""
    @functools.wraps(method)
    def call(self, *arguments, **named):
        with self.lock:
            return method(self, *arguments, **named)

    return call


class Store:
    def __init__(self, has_delays):
        self.lock = threading.RLock()
        self.has_delays = has_delays
        self.shift_s = 0
        self.objects = {}  # by id
        self.by_kind = collections.defaultdict(list)  # oldest first
        self.owners = {}  # for each id, the connected account that has the object, or None
        self.planned = []  # times and functions

    def now(self):
        return int(time.time()) + self.shift_s

    def in_days(self, days):
        return self.now() + (days * DAY_S if self.has_delays else 0)

    def plan(self, days, step):
        if self.has_delays:
            self.planned.append((self.in_days(days), step))
        else:
            step()

    def run_due_steps(self):
        due = [one for one in self.planned if one[0] <= self.now()]
        self.planned = [one for one in self.planned if one not in due]
        for _, step in sorted(due, key=lambda one: one[0]):
            step()

    @locked
    def find(self, kind, **fields):
        return [one for one in self.by_kind[kind] if fields.items() <= one.items()]

    def add(self, kind, prefix, request=None, owner=None, **fields):
        form = request.form if request else {}
        # As at Stripe. A hexadecimal id often has as many digits in a row as a card number.
        unique = "".join(random.choices(string.ascii_letters + string.digits, k=24))
        made = {"id": f"{prefix}_{unique}", "object": kind, "created": self.now(),
                "metadata": {name[9:-1]: value for name, value in form.items()
                             if name.startswith("metadata[")}}
        if "amount" in form:
            made["amount"] = int(form["amount"])
        if "currency" in form:
            made["currency"] = form["currency"]
        made |= fields
        self.owners[made["id"]] = owner or (request and request.account)
        self.objects[made["id"]] = made
        self.by_kind[kind].append(made)
        return made

    def expanded(self, value, path):
        """Returns a copy in which the ids along a path such as "data.source" are objects."""
        if isinstance(value, list):
            return [self.expanded(one, path) for one in value]
        value = copy.copy(self.objects.get(value, value) if isinstance(value, str) else value)
        name, _, rest = path.partition(".")
        if isinstance(value, dict) and value.get(name):
            value[name] = self.expanded(value[name], rest)
        return value

    # -- balances ----------------------------------------------------------------------------------

    def book(self, kind, amount, currency="eur", source=None, fee=0, account=None, days=0,
             category=None):
        """Adds a balance transaction whose money is available after `days`."""
        available_on = self.in_days(days)
        made = self.add("balance_transaction", "txn", owner=account, type=kind, amount=amount,
                        currency=currency, fee=fee, net=amount - fee, available_on=available_on,
                        source=source and source["id"], reporting_category=category or kind,
                        status="pending" if available_on > self.now() else "available")
        if made["status"] == "pending":
            self.plan(days, lambda: made.update(status="available"))
        return made

    @locked
    def transactions(self, account=None):
        return [one for one in self.by_kind["balance_transaction"]
                if self.owners[one["id"]] == account]

    def funds(self, status=None, currency="eur", account=None):
        """Returns the "available" or the "pending" amount, or their sum."""
        return sum(one["net"] for one in self.transactions(account)
                   if one["currency"] == currency and status in (None, one["status"]))

    def read_balance(self, request):
        currencies = {"eur"} | {one["currency"] for one in self.transactions(request.account)}
        return 200, {"object": "balance"} | {
            status: [{"currency": one, "amount": self.funds(status, one, request.account)}
                     for one in sorted(currencies)] for status in ("available", "pending")}
