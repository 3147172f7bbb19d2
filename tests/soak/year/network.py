"""The links between the nodes. They pass through proxies in a process of their own, because the
threads of a crowd would delay them until the nodes give up."""

import concurrent.futures
import contextlib
import functools
import multiprocessing
import sys
import weakref

from harness.link_proxy import Link, process_at, start_proxy

# The state of that process. A connection is a node's port and the port from which a peer has come.
links = weakref.WeakValueDictionary()  # by connection
silenced = set()  # pairs of a node's port and the process id of a peer


def silence_if_cut(connection, link):
    port, peer_port = connection
    peers = [pid for one, pid in list(silenced) if one == port]
    if peers and process_at(peer_port) in peers:
        link.is_open.clear()
        if not silenced:  # the cut has ended meanwhile
            link.is_open.set()


def add_link(port, peer_port):
    link = links[port, peer_port] = Link()
    silence_if_cut((port, peer_port), link)
    return link


def add_proxy(port):
    return start_proxy(port, functools.partial(add_link, port))


def begin_cut(pairs):
    """Returns the number of connections that are silent now."""
    silenced.update(pairs)
    for connection, link in list(links.items()):
        silence_if_cut(connection, link)
    return sum(not one.is_open.is_set() for one in list(links.values()))


def end_cut():
    silenced.clear()
    for link in list(links.values()):
        link.is_open.set()


class Network(concurrent.futures.ProcessPoolExecutor):
    def __init__(self):
        super().__init__(1, multiprocessing.get_context("spawn"), sys.setswitchinterval, (0.001,))

    def connect(self, machine):
        machine.options |= self.submit(add_proxy, machine.options["links.port"]).result()

    @contextlib.contextmanager
    def cut(self, one, other):
        pairs = [(one.options["links.port"], other.pid), (other.options["links.port"], one.pid)]
        assert self.submit(begin_cut, pairs).result(), "the two nodes have no link to cut"
        yield
        self.submit(end_cut).result()
