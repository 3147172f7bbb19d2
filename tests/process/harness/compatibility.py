"""Compares the recordings of a release with the same recordings of a later program. Each function
yields one sentence for each change that breaks a client or loses data. Additions are allowed."""

import collections
import json
import re

import pytest

from harness.document import METHODS


def assert_none(changes):
    if changes:
        pytest.fail("\n".join([f"{len(changes)} incompatible changes:", *changes[:40]]),
                    pytrace=False)


# -- responses and stored entities -----------------------------------------------------------------

# These fields must exist, but their values belong to the request or the process, not to the market.
VOLATILE_FIELDS = {"next_cursor", "index_seq", "last_used_at", "now"}
# A later release may add events to an entity or a feed, for example when it migrates data.
# A restore and a sign-in add notifications.
GROWING_FIELDS = {"version", "lag", "unread"}


def lost_values(old, new, place=""):
    """Yields the fields, list items and values of the JSON value `old` that `new` lacks."""
    if isinstance(old, dict) and isinstance(new, dict):
        for name, value in old.items():
            if name not in new:
                yield f"{place}.{name} is missing"
            elif name not in VOLATILE_FIELDS and not has_grown(name, value, new[name]):
                yield from lost_values(value, new[name], f"{place}.{name}")
    elif isinstance(old, list) and isinstance(new, list):
        yield from lost_items(old, new, place)
    elif type(old) is not type(new) or old != new:
        yield f"{place} changed from {json.dumps(old):.100} to {json.dumps(new):.100}"


def has_grown(name, old, new):
    return name in GROWING_FIELDS and type(old) is type(new) is int and new > old


def lost_items(old, new, place):
    """Yields nothing if `old` is a subsequence of `new`. Otherwise compares by position."""
    rest = iter(new)
    if all(any(not any(lost_values(item, other)) for other in rest) for item in old):
        return
    if len(new) < len(old):
        yield f"{place} shrank from {len(old)} to {len(new)} items"
        return
    for number, item in enumerate(old):
        yield from lost_values(item, new[number], f"{place}[{number}]")


# -- OpenAPI ---------------------------------------------------------------------------------------

EMPTY_BODY = "#/components/schemas/empty_body_request"
LOWER_BOUNDS = ("minimum", "minLength", "minItems")
UPPER_BOUNDS = ("maximum", "maxLength", "maxItems")


class SchemaComparison:
    """Compares the schemas of two documents. A request schema must accept all that it accepted. A
    response schema must promise all that it promised, but its enums may get more values."""

    def __init__(self, old_document, new_document):
        self.old_document, self.new_document = old_document, new_document
        self.unchanged = set()  # pairs of references that were compared and are compatible

    @classmethod
    def by_type(cls, document, schema):
        """Returns the alternatives of a schema by their JSON type, with references resolved. A
        second alternative of the same type gets a name such as "object 2"."""
        if "$ref" in schema:
            name = schema["$ref"].removeprefix("#/components/schemas/")
            return cls.by_type(document, document["components"]["schemas"][name])
        if "anyOf" in schema:
            found, counts = {}, collections.Counter()
            for one in schema["anyOf"]:
                for kind, alternative in cls.by_type(document, one).items():
                    counts[kind] += 1
                    found[kind if counts[kind] == 1 else f"{kind} {counts[kind]}"] = alternative
            return found
        kinds = schema.get("type", "any")
        return dict.fromkeys(kinds if isinstance(kinds, list) else [kinds], schema)

    def changes(self, old_schema, new_schema, place, is_request, parents=()):
        if any(old_schema is one for one in parents):  # a recursive type
            return
        pair = old_schema.get("$ref"), new_schema.get("$ref"), is_request
        if pair in self.unchanged:
            return
        found = list(self.compare(old_schema, new_schema, place, is_request, parents))
        if not found and None not in pair:
            self.unchanged.add(pair)
        yield from found

    def compare(self, old_schema, new_schema, place, is_request, parents):
        old = self.by_type(self.old_document, old_schema)
        new = self.by_type(self.new_document, new_schema)
        if is_request and "any" not in new:
            yield from (f"{place} no longer accepts {kind}" for kind in old if kind not in new)
        if not is_request and "any" not in old:
            yield from (f"{place} can now be {kind}" for kind in new if kind not in old)
            yield from (f"{place} is never {kind} now" for kind in old
                        if kind not in new and kind != "null")
        for kind in sorted(old.keys() & new.keys()):
            was, now = old[kind], new[kind]
            yield from (request_changes if is_request else response_changes)(was, now, place)
            for name, inner in parts_of(was).items():
                if name not in parts_of(now):
                    yield f"{place}{name} is missing"
                else:
                    yield from self.changes(inner, parts_of(now)[name], place + name, is_request,
                                            (*parents, old_schema))


def parts_of(schema):
    """Returns the schemas of an object's fields, a map's values or an array's items."""
    parts = {f".{name}": inner for name, inner in schema.get("properties", {}).items()}
    for keyword, name in ("items", "[]"), ("additionalProperties", ".*"):
        if isinstance(schema.get(keyword), dict):
            parts[name] = schema[keyword]
    return parts


def enum_values(schema):
    return schema.get("enum", schema.get("x-extensible-enum"))


def lost_enum_values(old, new, place):
    if enum_values(new) is not None:
        yield from (f"{place} lost the value {value}" for value in enum_values(old) or []
                    if value not in enum_values(new))


def request_changes(old, new, place):
    yield from lost_enum_values(old, new, place)
    for name in new.get("required", []):
        if name not in old.get("required", []):
            yield f"{place}.{name} is now required"
    for keyword in (*LOWER_BOUNDS, *UPPER_BOUNDS, "pattern", "enum"):
        if keyword in new and is_stricter(keyword, old.get(keyword), new[keyword]):
            yield f"{place} has a stricter {keyword}: {new[keyword]}"
    if new.get("additionalProperties") is False and old.get("additionalProperties") is not False:
        yield f"{place} now refuses unknown fields"


def is_stricter(keyword, old, new):
    if old is None:
        return True
    if keyword in LOWER_BOUNDS:
        return new > old
    if keyword in UPPER_BOUNDS:
        return new < old
    return keyword == "pattern" and new != old


def response_changes(old, new, place):
    yield from lost_enum_values(old, new, place)
    for name in old.get("required", []):
        if name in new.get("properties", {}) and name not in new.get("required", []):
            yield f"{place}.{name} is now optional"
    if "x-extensible-enum" in old and "enum" in new:
        yield f"{place} is now a closed enum"
    if old.get("additionalProperties") is True and new.get("additionalProperties") is not True:
        yield f"{place} is now a closed object"
    for keyword in "format", "pattern":
        if keyword in old and new.get(keyword) != old[keyword]:
            yield f"{place} has another {keyword}"


def operations_of(document):
    """Returns the operations by method and path, without the names of path variables."""
    return {f"{method.upper()} {re.sub(r'{[^}]*}', '{}', path)}": operation
            for path, row in document["paths"].items()
            for method, operation in row.items() if method in METHODS}


def api_changes(old_document, new_document):
    """Compares two OpenAPI documents."""
    schemas = SchemaComparison(old_document, new_document)
    current = operations_of(new_document)
    for name, old in operations_of(old_document).items():
        if name not in current:
            yield f"{name} is missing"
        else:
            yield from (f"{name}: {one}" for one in operation_changes(schemas, old, current[name]))


def schema_name_changes(old_document, new_document):
    """Compares the names of schemas, after which generated clients name their classes."""
    old, new = (one["components"]["schemas"] for one in (old_document, new_document))
    for name in sorted(old.keys() - new.keys()):
        yield f"schema {name} is missing: pin its name in base/encoding/schema_names.cpp"
    places = [(name, old[name], new[name]) for name in old if name in new]
    current = operations_of(new_document)
    places += [(name, one, current.get(name)) for name, one in operations_of(old_document).items()]
    for place, was, now in places:
        yield from changed_references(was, now, place)


def changed_references(old, new, place):
    if isinstance(old, list) and isinstance(new, list):
        for was, now in zip(old, new, strict=False):
            yield from changed_references(was, now, place)
    elif isinstance(old, dict) and isinstance(new, dict):
        # An operation whose body gets its first field needs a schema of its own.
        if old.get("$ref") not in (None, EMPTY_BODY, new.get("$ref")):
            yield f"{place} no longer refers to {old['$ref']}"
        for name in sorted(old.keys() & new.keys()):
            yield from changed_references(old[name], new[name], f"{place}.{name}")


def operation_changes(schemas, old, new):
    for keyword in "operationId", "x-scope":  # generated clients and API keys depend on them
        if keyword in old and new.get(keyword) != old[keyword]:
            yield f"{keyword} changed from {old[keyword]} to {new.get(keyword)}"
    accepted = new.get("security") or [{}]  # {} stands for a request without credentials
    if {} not in accepted and any(one not in accepted for one in old.get("security") or [{}]):
        yield "needs other credentials"
    yield from parameter_changes(schemas, old, new)

    old_body, new_body = old.get("requestBody", {}), new.get("requestBody", {})
    if new_body.get("required") and not old_body.get("required"):
        yield "the request body is now required"
    yield from content_changes(schemas, old_body, new_body, "request", is_request=True)

    for status, response in old["responses"].items():
        if status == "default" or int(status) >= 400:
            now = error_response(schemas.new_document, new, status)
            if now is not None:  # an error that no longer occurs breaks no client
                was = error_response(schemas.old_document, old, status)
                yield from content_changes(schemas, was, now, f"response {status}", False)
        elif status in new["responses"]:
            yield from content_changes(schemas, response, new["responses"][status],
                                       f"response {status}", is_request=False)
            yield from (f"response {status} lost the header {name}"
                        for name in response.get("headers", {})
                        if name not in new["responses"][status].get("headers", {}))
        else:
            yield f"response {status} is missing"


def error_response(document, operation, status):
    """Returns the operation's response with this status, or else the one that errors share."""
    response = operation["responses"].get(status, operation["responses"].get("default"))
    if response is None or "$ref" not in response:
        return response
    return document["components"]["responses"][response["$ref"].rpartition("/")[2]]


def parameter_changes(schemas, old_operation, new_operation):
    old, new = ({f"{one['in']} parameter {one['name']}": one
                 for one in operation.get("parameters", []) if one["in"] != "path"}
                for operation in (old_operation, new_operation))
    for name, parameter in old.items():
        if name not in new:
            yield f"{name} is missing"
        else:
            yield from schemas.changes(parameter["schema"], new[name]["schema"], name, True)
    for name, parameter in new.items():
        if parameter.get("required") and not old.get(name, {}).get("required"):
            yield f"{name} is now required"


def content_changes(schemas, old, new, place, is_request):
    for media, content in old.get("content", {}).items():
        if media not in new.get("content", {}):
            yield f"{place} as {media} is missing"
        else:
            yield from schemas.changes(content.get("schema", {}),
                                       new["content"][media].get("schema", {}), place, is_request)


def event_type_changes(old, new):
    """Compares the schemas of the public events, by type. They contain no references."""
    schemas = SchemaComparison({}, {})
    for name, schema in old.items():
        if name not in new:
            yield f"event {name} is missing"
        else:
            yield from schemas.changes(schema, new[name], f"event {name}: ", is_request=False)


# -- options, commands and metrics -----------------------------------------------------------------


def option_changes(old, new):
    """Compares the accepted values of options, as `config explain` prints them, by name."""
    for name, accepted in old.items():
        if name not in new:
            yield f"option {name} is missing"
        elif not accepts_all(new[name], accepted):
            yield f"option {name} accepted {accepted}, and now only {new[name]}"


def accepts_all(new, old):
    if new in (old, "text"):
        return True
    bounds = [re.fullmatch(r"(-?\d+) to (-?\d+)", text) for text in (old, new)]
    if all(bounds):
        (old_low, old_high), (new_low, new_high) = (map(int, one.groups()) for one in bounds)
        return new_low <= old_low and old_high <= new_high
    return set(re.split(", | or ", old)) <= set(re.split(", | or ", new))


def command_changes(old, new):
    """Compares the results of `releases.read_commands`."""
    for command, arguments in old.items():
        if command not in new:
            yield f"{command} is missing"
            continue
        for name, was in arguments.items():
            now = new[command].get(name)
            if now is None:
                yield f"{command}: {name} is missing"
            elif now["takes_value"] != was["takes_value"]:
                yield f"{command}: {name} {'needs a' if now['takes_value'] else 'takes no'} value"
            elif was["variable"] not in (None, now["variable"]):
                yield f"{command}: {name} no longer reads {was['variable']}"
        for name, now in new[command].items():
            if now["is_required"] and not arguments.get(name, {}).get("is_required"):
                yield f"{command}: {name} is now required"


def metric_changes(old, new):
    """Compares the results of `releases.read_metrics`. A metric without samples shows no labels."""
    for name, was in old.items():
        if name not in new:
            yield f"metric {name} is missing"
        elif new[name]["type"] != was["type"]:
            yield f"metric {name} changed from {was['type']} to {new[name]['type']}"
        elif new[name]["labels"] is not None:
            yield from (f"metric {name} lost the label {label}" for label in was["labels"] or []
                        if label not in new[name]["labels"])
