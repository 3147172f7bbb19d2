"""Slow, silent and too many clients are disconnected in time, and others are served."""

import socket

import pytest

from harness.live import handshake
from harness.raw import Closed, RawConnection

OPTIONS = {"limits.header_ms": 400, "limits.body_grace_ms": 400, "limits.idle_ms": 700,
           "limits.write_ms": 700, "limits.connections": 30,
           "http.names": "market.example"}
HEAD = (b"POST /v1/auth/refresh HTTP/1.1\r\nHost: market.example\r\n"
        b"Content-Type: application/json\r\n")


@pytest.fixture(autouse=True)
def check_node_is_running(node):
    pid = node.pid
    yield
    assert node.is_running() and node.pid == pid and node.responds("/healthz"), node.log_tail()


def drip(connection, data, pause=0.1):
    """Sends the data byte by byte until the node responds or closes the connection."""
    connection.socket.settimeout(pause)
    for at in range(len(data)):
        connection.send(data[at:at + 1])
        try:
            connection.receive()
            break
        except socket.timeout:
            continue
        except Closed:
            break
    connection.socket.settimeout(5)


def test_a_request_head_that_takes_too_long_is_refused(node):
    with RawConnection(node.http) as connection:
        drip(connection, b"GET /healthz HTTP/1.1\r\nHost: market.example\r\n")
        response = connection.read_response()
        assert (response.status, response.code) == (408, "request_timeout")
        assert connection.is_closed()


def test_a_slowly_sent_body_is_refused(node):
    with RawConnection(node.http) as connection:
        connection.send(HEAD + b"Content-Length: 1000\r\n\r\n")
        drip(connection, b"x" * 100)
        response = connection.read_response()
        assert (response.status, response.code) == (408, "request_timeout")
        assert connection.is_closed()


def test_a_slowly_sent_chunk_header_is_refused(node):
    with RawConnection(node.http) as connection:
        connection.send(HEAD + b"Transfer-Encoding: chunked\r\n\r\n")
        drip(connection, b"1;" + b"x" * 100)
        assert connection.read_response().status == 408
        assert connection.is_closed()


def test_idle_connection_is_closed(node):
    with RawConnection(node.http) as silent, RawConnection(node.http) as used:
        used.send(b"GET /healthz HTTP/1.1\r\nHost: market.example\r\n\r\n")
        assert used.read_response().status == 200
        assert silent.is_closed() and used.is_closed()


def test_a_client_that_does_not_read_is_disconnected(node):
    request = b"GET /v1/openapi.json HTTP/1.1\r\nHost: market.example\r\n\r\n"
    with RawConnection(node.http, seconds=20) as connection:
        connection.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4_096)
        with pytest.raises(OSError):  # the connection is reset, or sending times out
            for _ in range(100_000):
                connection.socket.sendall(request * 100)


def test_a_request_for_another_host_is_refused(node):
    for head, status in ((b"GET /healthz HTTP/1.1\r\nHost: other.example\r\n\r\n", 421),
                         (b"GET /healthz HTTP/1.1\r\nHost: MARKET.example:80\r\n\r\n", 200),
                         (b"GET http://market.example/healthz HTTP/1.1\r\nHost: y\r\n\r\n", 200),
                         (b"GET http://y/healthz HTTP/1.1\r\nHost: market.example\r\n\r\n", 421)):
        with RawConnection(node.http) as connection:
            response = connection.send(head).read_response()
            assert response.status == status, (head, response)


def test_too_many_connections_from_one_address_are_refused(node):
    crowd = [RawConnection(node.http) for _ in range(40)]
    request = b"GET /healthz HTTP/1.1\r\nHost: market.example\r\n\r\n"
    statuses = []
    for one in crowd:
        try:
            statuses.append(one.send(request).read_response().status)
        except Closed:
            statuses.append(None)
    for one in crowd:
        one.close()
    assert statuses.count(200) == 30, statuses
    assert set(statuses) <= {
      200, 503, None
    }


def test_many_new_connections_do_not_block_existing_ones(start_node):
    node = start_node({"limits.connections_per_s": 50})
    request = b"GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n"
    with RawConnection(node.http) as here:
        here.send(request)
        assert here.read_response().status == 200
        storm = []
        for number in range(300):
            storm.append(RawConnection(node.http))
            storm[-1].send(handshake("/v1/ws?ticket=x", node.http))
            if number % 50 == 0:
                here.send(request)
                assert here.read_response().status == 200
        for one in storm:
            one.close()
        here.send(request)
        assert here.read_response().status == 200
