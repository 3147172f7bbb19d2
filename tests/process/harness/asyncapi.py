"""The AsyncAPI document (GET /v1/asyncapi.json): checks messages against it, and compares it with
that of a release. The document is open to the additions of later releases, but this program must
send only what its own document declares."""

import jsonschema_rs

from harness import compatibility
from harness.client import Client
from harness.document import closed, is_instant
from harness.live import Live

PATH = "/v1/asyncapi.json"
DOCUMENT_URI = "urn:resalehub:asyncapi"


class MessageChecker:
    def __init__(self, document):
        self.document = document
        self.registry = jsonschema_rs.Registry([(DOCUMENT_URI, closed(document))])
        self.validators = {}

    def check(self, channel, key, message):
        """Fails unless `message` conforms to the channel's message with this key."""
        validator = self.validators.get((channel, key))
        if validator is None:
            declared = self.document["channels"][channel]["messages"].get(key)
            assert declared, f"{PATH} does not declare {key}: {message}"
            place = declared.get("$ref", f"#/channels/{channel}/messages/{key}")
            validator = self.validators[channel, key] = jsonschema_rs.Draft202012Validator(
                {"$ref": f"{DOCUMENT_URI}{place}/payload"},
                registry=self.registry, offline=True, validate_formats=True,
                formats={"date-time": is_instant})
        try:
            validator.validate(message)
        except jsonschema_rs.ValidationError as wrong:
            raise AssertionError(f"{message} does not conform to {PATH}: {wrong.message} at "
                                 f"{wrong.instance_path}") from None

    def check_event(self, event):
        self.check("events", event["type"], event)

    def check_frame(self, sender, message):
        """`sender` is "client" or "server"."""
        self.check("live", f"{sender}.{message.get('type')}", message)


def read_document(address):
    client = Client(address)
    try:
        return client.exchange("GET", PATH, None, {}).expect(200)
    finally:
        client.close()


def check_every_frame():
    Live.make_checker = lambda address: MessageChecker(read_document(address))


# -- comparison with a release ---------------------------------------------------------------------


def resolved(document, part):
    if "$ref" not in part:
        return part
    found = document
    for name in part["$ref"].split("/")[1:]:
        found = found[name]
    return resolved(document, found)


def document_changes(old, new):
    """Yields one sentence for each change that breaks a client. Additions are allowed."""
    schemas = compatibility.SchemaComparison(old, new)
    for name, was in old["channels"].items():
        now = new["channels"].get(name)
        if now is None or now["address"] != was["address"]:
            yield f"channel {name} is missing, or has another address"
            continue
        for key, message in was["messages"].items():
            if key not in now["messages"]:
                yield f"{name}: {key} is missing"
            else:
                yield from schemas.changes(
                    resolved(old, message)["payload"],
                    resolved(new, now["messages"][key])["payload"], f"{name}: {key}: ",
                    is_request=key.startswith("client."))
    for part, names in (("operation", lambda one: one.get("operations", {})),
                        ("schema", lambda one: one.get("components", {}).get("schemas", {}))):
        yield from (f"{part} {name} is missing" for name in names(old) if name not in names(new))
