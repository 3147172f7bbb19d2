"""Commands and metrics of single nodes, and clusters that are built from them by hand."""

import re

from harness import books
from harness.client import Client, admin_addresses
from harness.cluster import fetch
from harness.node import SECRETS, free_port, run_program
from harness.waiting import wait_until


def run_with_options(node, *words):
    """Runs a subcommand with the options of the node. Returns its status and all that it prints."""
    flags = node.command()[2:]
    status, printed, error = run_program(*words, *flags, seconds=60,
                                         environment=node.secret_variables())
    return status, printed + error


def write_config(node, path):
    secrets = "".join(f'{name} = "{value}"\n' for name, value in node.options.items()
                      if name.endswith(SECRETS))
    host, port = node.admin.split(":")
    path.write_text(f'admin.address = "{host}"\nadmin.port = {port}\n{secrets}')
    return path


def metric(node, series):
    """Returns the value of a series, or None if the node does not have it."""
    page = Client(node.admin).get("/metrics").body.decode()
    found = re.search(rf"^{re.escape(series)} (\S+)$", page, re.M)
    return float(found[1]) if found else None


def not_ready_reason(node):
    response = Client(node.admin).get("/readyz")
    return "" if response.status == 200 else response.json["detail"]


def wait_for_log(node, text, seconds=30):
    wait_until(lambda: text in node.log_text(), f"the log has {text}", seconds, 0.05, node.log_tail)


def ctl(node, *words):
    status, printed, error = run_program("ctl", *words, "--admin", node.admin)
    assert status == 0, error
    return printed


def wait_until_level(nodes):
    """Waits until each partition has all its entries on all these nodes."""
    def is_level():
        replicas = fetch(nodes[0].admin, "/admin/replicas")[1] or []
        level = [one for one in replicas if one["behind"] == 0]
        return level and len(level) == len(nodes) * len({one["partition"] for one in replicas})

    wait_until(is_level, "no replica is behind", 30, 0.1, nodes[0].log_tail)


def links_address(node):
    return f"127.0.0.1:{node.options['links.port']}"


def member_options(number, first=None):
    """Returns the options of the node nNUMBER, which joins the node `first`."""
    options = {"node.name": f"n{number}", "links.port": free_port(), "cluster.partitions": 6}
    return options | ({"join": links_address(first)} if first else {})


def wait_until_replicated(nodes):
    def is_replicated():
        partitions = fetch(nodes[0].admin, "/admin/partitions")[1]
        return partitions and all(one["leader"] and len(one["replicas"]) == len(nodes)
                                  for one in partitions)

    books.nodes |= {one.http: nodes for one in nodes}
    wait_until(is_replicated, "every node has every partition", 60, 0.1, nodes[0].log_tail)


def start_three(start_node, options=None, third_environment=None):
    options = options or {}
    first = start_node(member_options(1) | options)
    nodes = [first, start_node(member_options(2, first) | options),
             start_node(member_options(3, first) | options, environment=third_environment)]
    wait_until_replicated(nodes)
    return nodes


def move_to_new_ports(node):
    node.http, node.admin = f"127.0.0.1:{free_port()}", f"127.0.0.1:{free_port()}"
    node.options["links.port"] = free_port()
    admin_addresses.add(node.admin)
    admin_addresses.discard(node.http)  # an earlier node may have had this port
