"""Traces and metrics as OTLP, parsed with OpenTelemetry's own message definitions."""

import re
import struct
import threading
import time

import pytest
from opentelemetry.proto.collector.metrics.v1.metrics_service_pb2 import ExportMetricsServiceRequest
from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import (
    ExportTraceServiceRequest,
    ExportTraceServiceResponse,
)
from opentelemetry.proto.metrics.v1.metrics_pb2 import AGGREGATION_TEMPORALITY_CUMULATIVE

from harness.client import Client
from harness.node import run_program
from harness.receiver import Receiver, respond_with
from harness.story import CARD, Market
from harness.waiting import TIMEOUT_FACTOR, wait_until

TRACE, PARENT = "0af7651916cd43dd8448eb211c80319c", "b7ad6b7169203331"
SAMPLED = {"traceparent": f"00-{TRACE}-{PARENT}-01"}


class Collector(Receiver):
    def parsed(self, path, kind):
        messages = [kind.FromString(one.content) for one in self.received if one.path == path]
        for message in messages:
            size = message.ByteSize()
            message.DiscardUnknownFields()
            assert message.ByteSize() == size
        return messages

    def spans(self):
        return [span for one in self.parsed("/v1/traces", ExportTraceServiceRequest)
                for span in one.resource_spans[0].scope_spans[0].spans]


@pytest.fixture
def collector():
    with Collector() as running:
        yield running


@pytest.fixture
def start(start_node, collector):
    def start_exporting(**given):
        options = {"url": f"http://127.0.0.1:{collector.server_port}", "sample_bp": 10_000,
                   "traces_ms": 20, "metrics_ms": 0} | given
        return start_node({"cluster.partitions": 2} |
                          {f"otlp.{name}": value for name, value in options.items()})

    return start_exporting


def attributes(of):
    return {one.key: getattr(one.value, one.value.WhichOneof("value")) for one in of.attributes}


def dropped_spans(node):
    page = Client(node.admin).get("/metrics").body.decode()
    return float(re.search(r"^resalehub_otlp_spans_dropped_total (\S+)", page, re.M)[1])


def test_a_purchase_continues_the_trace_of_its_client_without_personal_data(start, collector):
    node = start(metrics_ms=60_000)
    market = Market(node.http)
    buyer = market.person("Bernadette")
    checkout = buyer.check_out(market.seller().sell())
    buyer.api.get("/Bernadette?q=Bernadette")
    before = time.time_ns()
    response = buyer.api.post_with_key(f"/v1/checkouts/{checkout['id']}/complete",
                                       {"payment_method": CARD}, headers=SAMPLED)
    buyer.api.delete(f"/v1/checkouts/{checkout['id']}").expect(409)
    assert node.stop() == 0

    spans = {one.name: one for one in collector.spans()}
    request, call = spans["POST /v1/checkouts/{id}/complete"], spans["checkout.complete"]
    assert request.trace_id.hex() == call.trace_id.hex() == TRACE
    assert (request.parent_span_id.hex(), call.parent_span_id) == (PARENT, request.span_id)
    assert response.field("traceparent") == f"00-{TRACE}-{request.span_id.hex()}-01"
    assert (request.kind, call.kind) == (request.SPAN_KIND_SERVER, call.SPAN_KIND_CLIENT)
    assert len(call.span_id) == 8 and spans["POST /v1/checkouts"].parent_span_id == b""
    assert (before - 10**8 < request.start_time_unix_nano <= call.start_time_unix_nano
            < call.end_time_unix_nano <= request.end_time_unix_nano < time.time_ns() + 10**8)
    assert attributes(request) == {"http.request.method": "POST", "http.response.status_code": 200,
                                   "http.route": "/v1/checkouts/{id}/complete"}
    assert attributes(spans["checkout.cancel"]) == {"resalehub.problem": "checkout_completed"}
    exported = b"".join(one.content for one in collector.received)
    for private in (buyer.name, buyer.email, buyer.id, checkout["id"], "127.0.0.1"):
        assert private.encode() not in exported


@pytest.mark.parametrize("share, follows, flags, expected", [
    (0, False, "01", [0]), (0, True, "01", [200]), (10_000, True, "00", [0]),
    (5000, False, "00", range(55, 146))])
def test_sampling(start, collector, share, follows, flags, expected):
    node = start(sample_bp=share, follow_parent=follows)
    client = Client(node.http)
    returned = [client.get("/healthz", headers={"traceparent": f"00-{TRACE}-{PARENT}-{flags}"})
                .field("traceparent") for _ in range(200)]
    node.stop()
    exported = [f"00-{TRACE}-{one.span_id.hex()}-01" for one in collector.spans()
                if one.trace_id.hex() == TRACE]
    assert exported == [one for one in returned if one.endswith("01")]
    assert len(exported) in expected


def test_metrics_arrive_with_the_headers_of_a_secret_file(start, collector, tmp_path):
    (tmp_path / "headers").write_text("Authorization=Basic%20YQ==,X-Tenant=shop\n")
    node = start(metrics_ms=50, sample_bp=0, headers_secret=f"file:{tmp_path}/headers")
    for _ in range(3):
        Client(node.http).get("/v1/me").expect(401)
    headers = collector.wait_for(len(collector.received) + 2).headers
    assert headers.items() >= {"Authorization": "Basic YQ==", "X-Tenant": "shop",
                               "Content-Type": "application/x-protobuf"}.items()

    [last] = collector.parsed("/v1/metrics", ExportMetricsServiceRequest)[-1].resource_metrics
    assert attributes(last.resource)["service.instance.id"] == "n1"
    metrics = {one.name: one for one in last.scope_metrics[0].metrics}
    assert metrics["resalehub_ready"].gauge.data_points[0].as_double == 1

    def point_of(data):
        assert data.aggregation_temporality == AGGREGATION_TEMPORALITY_CUMULATIVE
        [point] = [one for one in data.data_points if attributes(one)["route"] == "/v1/me"]
        assert 0 < point.time_unix_nano - point.start_time_unix_nano < 300 * 10**9
        return point

    requests = metrics["resalehub_http_requests_total"].sum
    assert requests.is_monotonic and point_of(requests).as_double == 3
    durations = point_of(metrics["resalehub_http_request_duration_seconds"].histogram)
    assert durations.count == sum(durations.bucket_counts) == 3
    assert len(durations.bucket_counts) == len(durations.explicit_bounds) + 1
    packed = struct.pack(f"<{len(durations.explicit_bounds)}d", *durations.explicit_bounds)
    assert packed in collector.received[-1].content


def test_a_silent_collector_delays_neither_requests_nor_the_stop(start, collector):
    released = threading.Event()
    collector.behaviour = lambda _: released.wait(60)
    node = start(queue=10)
    collector.wait_for(1)
    begun, client = time.monotonic(), Client(node.http)
    for _ in range(100):
        client.get("/healthz").expect(200)
    assert dropped_spans(node) >= 90
    assert node.stop() == 0
    assert time.monotonic() - begun < 8 * TIMEOUT_FACTOR  # an export waits for 10 s
    released.set()


def test_spans_are_sent_again_until_the_collector_refuses_them(start, collector):
    collector.behaviour = respond_with(503)
    node = start(sample_bp=0, follow_parent=True)
    Client(node.http).get("/healthz", headers=SAMPLED)
    collector.wait_for(3)
    assert dropped_spans(node) == 0
    collector.behaviour = respond_with(400)
    wait_until(lambda: dropped_spans(node) == 1, "the span is dropped")
    node.stop()
    assert node.log_text().count("otlp_export_failed") == 1


def test_the_collector_may_ask_for_a_pause_and_reject_a_part(start, collector):
    collector.behaviour = respond_with(429, "Retry-After: 1")
    node = start(sample_bp=0, follow_parent=True)
    before = time.monotonic()
    Client(node.http).get("/healthz", headers=SAMPLED)
    collector.wait_for(1)
    rejection = ExportTraceServiceResponse(partial_success={"rejected_spans": 1})
    collector.behaviour = respond_with(200, body=rejection.SerializeToString())
    collector.wait_for(2)
    assert time.monotonic() - before >= 1
    wait_until(lambda: dropped_spans(node) == 1, "the rejected span is counted")


@pytest.mark.parametrize("name, value", [
    ("url", "collector:4318"), ("headers_secret", "Key: c2VjcmV0="), ("headers_secret", "a=b%0Ac")])
def test_a_malformed_option_is_refused(tmp_path, name, value):
    status, _, errors = run_program("serve", "--data-dir", tmp_path,
                                    environment={f"RESALEHUB_OTLP_{name.upper()}": value})
    assert status == 2 and f"otlp.{name}" in errors and value not in errors
