"""The OpenAPI documents of the two listeners (GET /v1/openapi.json): lists their operations and
checks responses against them. The documents leave responses open to the additions of later
releases, but this program must send only what its own document declares."""

import json
import re

import jsonschema_rs

from harness import client
from harness.client import admin_addresses

METHODS = ("get", "put", "post", "delete", "patch")
PROBLEM = "application/problem+json"
DOCUMENT_URI = "urn:resalehub:openapi"


def is_instant(text):
    return bool(re.fullmatch(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z", text))


def closed(part):
    """Returns a copy of a part of a document in which objects and enums allow nothing unknown."""
    if isinstance(part, list):
        return [closed(one) for one in part]
    if not isinstance(part, dict):
        return part
    copy = {"enum" if name == "x-extensible-enum" else name: closed(value)
            for name, value in part.items()}
    if "properties" in part and part.get("additionalProperties") is True:
        copy["additionalProperties"] = False
    return copy


class Operation:
    def __init__(self, document, pattern, method, row):
        self.document = document
        self.pattern = pattern
        self.method = method.upper()
        self.row = row
        self.parts = pattern.split("/")

    def __str__(self):
        return f"{self.method} {self.pattern}"

    @property
    def on_admin(self):
        return self.document.is_admin

    @property
    def needs_token(self):
        return self.row.get("security") == [{"bearer": []}]

    @property
    def accepts_token(self):
        return self.row.get("security") != []

    @property
    def requires_key(self):
        return any(p["in"] == "header" and p["name"] == "Idempotency-Key" and p.get("required")
                   for p in self.row["parameters"])

    @property
    def query(self):
        return [p for p in self.row["parameters"] if p["in"] == "query"]

    @property
    def path_variables(self):
        return re.findall(r"{(\w+)}", self.pattern)

    @property
    def body(self):
        """The schema of the JSON body of the request, or None."""
        content = self.row.get("requestBody", {}).get("content", {}).get("application/json")
        return content and self.document.resolved(content["schema"])

    @property
    def body_required(self):
        return self.row.get("requestBody", {}).get("required", False)

    def response(self, status):
        """Returns the declared response with this status, or None."""
        responses = self.row["responses"]
        if status >= 400 and "default" in responses:
            return self.document.resolved(responses["default"])
        return responses.get(str(status))

    def codes(self, status):
        """Returns the problem codes with this status that the operation declares."""
        response = self.response(status)
        return [code for code in self.row["x-codes"] + response["x-codes"]
                if response["x-statuses"][code] == status]

    def matches(self, path):
        parts = path.split("/")
        return len(parts) == len(self.parts) and all(
            mine == theirs or (mine.startswith("{") and theirs)
            for mine, theirs in zip(self.parts, parts))


class Document:
    def __init__(self, content):
        self.content = content
        self.is_admin = "admin" in content["info"]["title"]
        self.registry = jsonschema_rs.Registry(
            [(DOCUMENT_URI, {"components": closed(content["components"])})])
        self.validators = {}
        self.operations = [Operation(self, pattern, method, row)
                           for pattern, rows in content["paths"].items()
                           for method, row in rows.items() if method in METHODS]
        # Try "/v1/listings/mine" before "/v1/listings/{id}".
        self.operations.sort(key=lambda one: one.pattern.count("{"))

    def resolved(self, schema):
        while "$ref" in schema:
            kind, name = schema["$ref"].removeprefix("#/components/").split("/")
            schema = self.content["components"][kind][name]
        return schema

    def operation(self, method, path):
        path = path.split("?")[0]
        wanted = "GET" if method == "HEAD" else method
        for one in self.operations:
            if one.method == wanted and one.matches(path):
                return one
        return None

    def validator(self, where, schema):
        if where not in self.validators:
            linked = json.dumps(closed(schema)).replace('"$ref": "#', f'"$ref": "{DOCUMENT_URI}#')
            self.validators[where] = jsonschema_rs.Draft202012Validator(
                json.loads(linked), registry=self.registry, offline=True, validate_formats=True,
                formats={"date-time": is_instant})
        return self.validators[where]

    def check_problem(self, response):
        self.validator("problem", {"$ref": "#/components/schemas/problem"}).validate(response.json)

    def check(self, method, path, response):
        """Fails if the document does not allow this response."""
        one = self.operation(method, path)
        if one is None:  # not in the document: a 404, which client.py checks
            assert response.status >= 400, f"not in the document: {response}"
            if method != "HEAD":
                self.check_problem(response)
            return
        listed = one.response(response.status)
        assert listed is not None, f"{one} does not list this status: {response}"
        for name in self.content["components"].get("headers", {}):
            assert response.field(name) is None or name in listed["headers"], (
                f"{one} does not list the header {name}: {response}")
        assert response.status < 400 or one.codes(response.status), (
            f"{one} lists no code with this status: {response}")
        if method == "HEAD":
            assert response.body == b"", response
            return
        if "content" not in listed:
            assert response.body == b"", f"{one} lists no content: {response}"
            return
        media = response.field("Content-Type").split(";")[0]
        media = "image/*" if media.startswith("image/") else media
        assert media in listed["content"], f"{one} lists no {media}: {response}"
        if media in ("application/json", PROBLEM):
            where = (one.pattern, one.method, response.status)
            try:
                self.validator(where, listed["content"][media]["schema"]).validate(response.json)
            except jsonschema_rs.ValidationError as wrong:
                raise AssertionError(f"{response} does not conform: {wrong.message} at "
                                     f"{wrong.instance_path}") from None
        if media == PROBLEM:
            code = response.json["code"]
            assert code in one.codes(response.status), f"{one} does not list {code}"


# -- checks of all responses -----------------------------------------------------------------------

known = {}  # by whether it is that of the admin listener: all nodes of a test run have the same


def document_of(address):
    """Returns the document of the listener at this address, or None if reading it takes a token."""
    is_admin = address in admin_addresses
    if is_admin not in known:
        asking = client.Client(address)
        response = asking.exchange("GET", "/v1/openapi.json", None, {})
        asking.close()
        if response.status == 401:
            return None
        known[is_admin] = Document(response.expect(200))
    return known[is_admin]


def observe(address, method, path, response):
    is_worth_reading = path.startswith(("/v1/", "/admin/")) and "/openapi.json" not in path
    if is_worth_reading or (address in admin_addresses) in known:
        document = document_of(address)
        if document is not None:
            document.check(method, path, response)


def check_every_response():
    """From now on, checks each response that a client receives."""
    if observe not in client.observers:
        client.observers.append(observe)
