"""The archives in tests/releases/, and the functions that read a program and its market. The
recorder and the compatibility test call the same functions, so their results can be compared."""

import datetime
import functools
import hashlib
import json
import re
import tarfile

from harness.client import Client
from harness.node import ROOT, run_program
from harness.shims import ShiftedClock
from harness.story import Person
from harness.waiting import wait_until

FOLDER = ROOT / "tests" / "releases"
BACKUP_SECRET = "the secret of the backups in tests/releases"
# Three stopped nodes with the market of this release, from tests/releases/record_cluster.py.
CLUSTER_ARCHIVE, CLUSTER_RELEASE = FOLDER / "format6" / "cluster.tar.xz", "906033a"
CLUSTER_NODES = ("n1", "n2", "n3")
# No test listens at this address, so a stored port never leads to the node of another test.
CLUSTER_ADDRESS = "127.0.0.6"
OPERATOR, VISITOR = "operator", "visitor"  # callers without a token


def names():
    return sorted(file.name.removesuffix(".tar.xz") for file in FOLDER.glob("*.tar.xz"))


def previous_name():
    """Returns the name of the archive of the commit in tests/previous_version."""
    commit = (ROOT / "tests" / "previous_version").read_text()
    [name] = [one for one in names() if commit.startswith(one)]
    return name


@functools.cache
def data_format_of(name):
    with tarfile.open(FOLDER / f"{name}.tar.xz") as archive:
        member = next(one for one in archive if one.name == "market.json")
        return json.load(archive.extractfile(member))["data_format"]


def retired_names():
    """Returns the archives in a format that the program reads, but no longer writes."""
    return [one for one in names() if data_format_of(one) < data_format_of(previous_name())]


def latest_name():
    return max(names(), key=data_format_of)


def extract(file, folder, parent):
    """Creates `parent`/`folder` from that folder of the archive, and returns its path."""
    with tarfile.open(file) as archive:
        archive.extraction_filter = getattr(tarfile, "fully_trusted_filter", None)
        archive.extractall(parent, [one for one in archive if one.name.split("/")[0] == folder])
    return parent / folder


class Release:
    """One archive: the folders `data` and `backup`, and what tests/releases/record.py has read."""

    def __init__(self, name):
        self.archive = FOLDER / f"{name}.tar.xz"
        with tarfile.open(self.archive) as archive:
            self.interface, self.market, self.responses, self.entities = (
                json.load(archive.extractfile(f"{part}.json"))
                for part in ("interface", "market", "responses", "entities"))

    def extract(self, folder, parent):
        """Creates `parent`/`folder`, where `folder` is "data" or "backup"."""
        return extract(self.archive, folder, parent)

    def make_clock(self):
        """Returns a clock that starts a minute after the end of the recording. No token or deadline
        of the stored market has expired then, however old the release is."""
        return ShiftedClock(
            datetime.datetime.fromtimestamp(self.market["stopped_at"] + 60, datetime.UTC))


def format_status(node):
    return Client(node.admin).get("/admin/format").expect(200)


def wait_for_open_gate(node):
    """Returns the data format once it is the newest that the node's program reads."""
    def open_format():
        status = format_status(node)
        return status["data_format"] == status["program_format"] and status["data_format"]

    return wait_until(open_format, "the gate opens", 30, 0.1, node.log_tail)


def open_gate(node):
    wait_until(lambda: all(one["program_format"] for one in format_status(node)["nodes"]),
               "the nodes have reported their formats", 30)
    output_of("ctl", "--admin", node.admin, "format", "--open")
    wait_for_open_gate(node)


def output_of(*words, environment=None):
    status, output, errors = run_program(*words, seconds=120, environment=environment)
    assert status == 0, f"{words}: {output}{errors}"
    return output


def backup_variables(location):
    return {"RESALEHUB_BACKUP_SECRET": BACKUP_SECRET, "RESALEHUB_BACKUP_LOCATION": str(location)}


def confirm_restore(node):
    """Waits until the restored node has founded its cluster. Then resumes payouts and refunds."""
    operator = Client(node.admin)
    wait_until(lambda: operator.get("/admin/nodes").expect(200), "the cluster is founded", 30)
    output_of("ctl", "--admin", node.admin, "restore", "--confirm")


# -- the interface ---------------------------------------------------------------------------------


def read_options():
    rows = json.loads(output_of("config", "explain", "--json"))
    return {one["name"]: one["accepted"] for one in rows}


def read_commands(*words):
    """Returns the arguments of this command and of all its subcommands, by command."""
    text = output_of(*words, "--help")
    found = {" ".join(["resalehub", *words]): arguments_in(text)}
    for row in rows_of_section(text, "Subcommands"):
        found |= read_commands(*words, row.split()[0].rstrip(","))
    return found


def rows_of_section(help_text, heading):
    """Returns the first column of each table of a help text whose heading matches."""
    tables = re.findall(rf"^(?:{heading}):\n((?:  .*\n)+)", help_text, re.M)
    return re.findall(r"^  (\S+(?: \S+)*)", "".join(tables), re.M)


def arguments_in(help_text):
    """Returns the flags by name and the positional arguments by position."""
    def describe(row):
        variable = re.search(r"\(Env:(\w+)\)", row)
        return {"takes_value": bool(re.match(r"\S+ (?!REQUIRED|Needs:|Excludes:|\(Env:)", row)),
                "is_required": "REQUIRED" in row.split(), "variable": variable and variable[1]}

    found = {f"argument {number}": describe(row)
             for number, row in enumerate(rows_of_section(help_text, "Positionals"), 1)}
    for row in rows_of_section(help_text, r"\w[\w ]*"):
        if row.startswith("-"):
            found |= dict.fromkeys(row.split()[0].split(","), describe(row))
    return found


def read_metrics(node):
    """Returns the type and the label names of each metric. The labels are None without samples."""
    found = {}
    for line in Client(node.admin).get("/metrics").body.decode().splitlines():
        if line.startswith("# TYPE "):
            name, kind = line.split()[2:]
            metric = found[name] = {"type": kind, "labels": None}
        elif line and not line.startswith("#"):
            labels = re.findall(r'(\w+)="(?:\\.|[^"\\])*"', line)
            metric["labels"] = sorted({*labels, *(metric["labels"] or [])})
    return found


def read_documents(node):
    return {listener: Client(address).get("/v1/openapi.json").expect(200)
            for listener, address in (("public", node.http), ("admin", node.admin))}


def read_event_types(node):
    """Returns the schema of each public event, by type."""
    rows = Client(node.http).get("/v1/event-types").expect(200)["data"]
    return {one["type"]: one["schema"] for one in rows}


# -- the market ------------------------------------------------------------------------------------


class ReturningPerson(Person):
    """A user of the stored market, who signs in with the stored password."""

    def __init__(self, market, stored):
        self.market, self.email = market, stored["email"]
        session, self.api = self.log_in()
        self.use_session(session)
        assert self.id == stored["session"]["user"]["id"]


def clients_of(node, tokens):
    """Returns a client for each caller. `tokens` has access tokens and API keys by caller."""
    return {OPERATOR: Client(node.admin), VISITOR: Client(node.http)} | {
        caller: Client(node.http, token) for caller, token in tokens.items()}


def wait_for_search(node):
    """Waits until the node has built its search index, which it keeps only in memory."""
    visitor = Client(node.http)
    wait_until(lambda: visitor.get("/v1/search").status == 200, "the search responds", 30)


def read_response(client, path):
    """Returns the status and the content of a GET response, with all pages of a list."""
    response = client.get(path)
    if response.status != 200:
        return {"status": response.status, "code": response.json["code"]}
    if not response.field("Content-Type").startswith("application/json"):
        return {"status": 200, "sha256": hashlib.sha256(response.body).hexdigest()}
    body = page = response.json
    while "page" in page and "data" in page and page["page"]["has_more"]:
        cursor = f"{'&' if '?' in path else '?'}cursor={page['page']['next_cursor']}"
        page = client.get(path + cursor).expect(200)
        body = page | {"data": body["data"] + page["data"]}
    if path == "/v1/notifications":  # their wording comes from the program and may improve
        body["data"] = [one | {name: "(text)" for name in ("subject", "text") if one.get(name)}
                        for one in body["data"]]
    return {"status": 200, "body": body}


def read_entity(operator, entity):
    """Returns the state, the timers and all events of an entity, and its state after each decision.
    The node shows events as stored bytes: only the past states show that it still decodes them."""
    path = f"/admin/entities/{entity}"
    found = operator.get(f"{path}?history=1").expect(200)
    while found.pop("more"):
        page = operator.get(f"{path}?history=1&after={found['events'][-1]['version']}").expect(200)
        found = page | {"events": found["events"] + page["events"]}
    past = {str(version): operator.get(f"{path}?as_of={version}").expect(200)["state"]
            for version in sorted({event["decision"] for event in found["events"]})}
    return {name: found[name] for name in ("kind", "state", "timers", "events")} | {"past": past}
