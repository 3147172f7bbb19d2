"""The files in deploy/: checked by their tools, and started as far as that works without a
container engine. Each container becomes a process with a loopback address of its own."""

import contextlib
import http.server
import ipaddress
import json
import os
import pathlib
import random
import re
import shlex
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import threading
import tomllib

import pytest
import yaml

import image
from harness import connections
from harness.client import Client
from harness.cluster import fetch
from harness.node import ROOT, Node, binary, clean_environment, free_port, run_program
from harness.pictures import encode, photograph, upload
from harness.raw import RawConnection
from harness.story import Market
from harness.tools import DEPLOY, find_tool, run_tool
from harness.waiting import wait_until
from operations.test_demo import check_history, demo_at

DOCKERFILE = DEPLOY / "container/Dockerfile"
COMPOSE_FILE = DEPLOY / "container/compose.yaml"
VISITOR = "127.0.0.9"


class Containers:
    def __init__(self, folder):
        self.folder = folder
        network = f"127.{random.randrange(1, 255)}.{random.randrange(255)}"
        self.hosts = [f"{network}.{number}" for number in (1, 2, 3)]
        self.processes = []

    def start(self, command, host="127.0.0.1", variables=None, **more):
        own = {f"RESALEHUB_{listener}_ADDRESS": host for listener in ("HTTP", "ADMIN", "LINKS")}
        own |= {"PATH": f"{os.path.dirname(binary())}:{os.environ['PATH']}",
                "RESALEHUB_CLUSTER_PARTITIONS": "4", "RESALEHUB_DATA_DIR": host}
        self.processes.append(subprocess.Popen(command, cwd=self.folder,
                                               env=clean_environment((variables or {}) | own),
                                               **more))
        return self.processes[-1]

    def with_addresses(self, text):
        return re.sub(r"\bn([123])\b", lambda name: self.hosts[int(name[1]) - 1], text)

    def wait_until_ready(self):
        wait_until(lambda: all(fetch(f"{host}:8080", "/readyz")[0] == 200 for host in self.hosts),
                   "all nodes are ready", 60)


@pytest.fixture
def containers(tmp_path):
    started = Containers(tmp_path)
    yield started
    for process in started.processes:
        process.kill()
        process.wait()


@contextlib.contextmanager
def stub_server(respond):
    """Yields the address of a server that answers a GET with the status and JSON of `respond`."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            status, body = respond(self.path.partition("?")[0])
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            self.wfile.write(json.dumps(body).encode())

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.02]).start()
        try:
            yield f"127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


# -- proxies ---------------------------------------------------------------------------------------


def proxy_file(name, nodes):
    """Returns a file of deploy/proxy/, with the addresses of `nodes` if there are any."""
    text = (DEPLOY / "proxy" / name).read_text()
    return re.sub(r"\bn([123]):8080", lambda one: nodes[int(one[1]) % len(nodes)], text) \
        if nodes else text


def nginx_command(containers, address, tls_nodes=()):
    """With `tls_nodes`, the proxy speaks TLS, and uses these nodes instead of the containers."""
    tls = " ssl; ssl_certificate shop.pem; ssl_certificate_key shop.pem" if tls_nodes else ""
    site = proxy_file("nginx.conf", tls_nodes).replace("listen 80 default_server",
                                                       f"listen {address} default_server{tls}")
    folders = "".join(f"{kind}_temp_path {kind};"
                      for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    (containers.folder / "nginx.conf").write_text(
        "daemon off; master_process off; pid pid; events {} "
        f"http {{ access_log off; {folders}\n{containers.with_addresses(site)} }}")
    return [find_tool("nginx"), "-e", "stderr", "-p", containers.folder, "-c", "nginx.conf"]


def haproxy_command(containers, address, tls_nodes=()):
    tls = " ssl crt shop.pem" if tls_nodes else ""
    text = proxy_file("haproxy.cfg", tls_nodes).replace("bind :80", f"bind {address}{tls}")
    text = re.sub(r"(user|group) haproxy", "", text)  # only root can change them
    (containers.folder / "haproxy.cfg").write_text(containers.with_addresses(text))
    return [find_tool("haproxy"), "-n", "100", "-f", "haproxy.cfg"]


def caddy_command(containers, address, tls_nodes):
    """Caddy gets its certificate from an authority of its own, and keeps both in the folder."""
    text = (DEPLOY / "proxy/Caddyfile").read_text()
    options = ["admin off", "local_certs", "skip_install_trust", "default_bind 127.0.0.1",
               "auto_https disable_redirects"]
    for shipped, local in [
            ("\n{\n", "\n".join(["", "{", *options, ""])),
            ("\nshop.example {", f"\nhttps://{address} {{"),
            ("to 127.0.0.1:8080", "to " + " ".join(tls_nodes))]:
        assert text.count(shipped) == 1
        text = text.replace(shipped, local)
    (containers.folder / "Caddyfile").write_text(text)
    folders = [f"{name}={containers.folder}"
               for name in ("HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME")]
    return ["env", *folders, find_tool("caddy"), "run", "--config", "Caddyfile"]


@pytest.fixture
def start_https_proxy(containers, monkeypatch):
    """A function that starts a proxy in front of nodes and returns its address. The tests' clients
    connect to it with TLS, from 127.0.0.9. Its output is in the file proxy.log."""
    address = f"127.0.0.1:{free_port()}"
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    connect_plainly = connections.connect

    def connect(host, port, seconds):
        if f"{host}:{port}" != address:
            return connect_plainly(host, port, seconds)
        return context.wrap_socket(socket.create_connection((host, port), seconds, (VISITOR, 0)))

    def start(proxy_command, *nodes):
        run_tool("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=shop",
                 "-keyout", "shop.pem", "-out", "shop.pem", cwd=containers.folder)
        log = containers.folder / "proxy.log"
        with open(log, "wb") as file:
            containers.start(proxy_command(containers, address, nodes), stdout=file, stderr=file)
        wait_until(lambda: fetch(address, "/readyz")[0] == 200, "the proxy responds", 30,
                   show=log.read_text)
        return address

    monkeypatch.setattr(connections, "connect", connect)
    return start


@pytest.mark.parametrize("proxy_command", [caddy_command, nginx_command, haproxy_command])
def test_a_proxy_serves_the_whole_shop_over_https(start_https_proxy, start_node, proxy_command):
    node = start_node({"http.trusted_proxies": "127.0.0.1", "log.personal_data": True})
    market = Market(start_https_proxy(proxy_command, node.http))
    for path in "/v1/listings", "/v1/nothing":
        response = market.visitor().get(path, headers={"X-Forwarded-For": "192.0.2.1"})
        assert [value for name, value in response.fields
                if name.lower() == "strict-transport-security"] == ["max-age=31536000"]
    logged = wait_until(lambda: re.search(r".*/v1/nothing.*", node.log_text()), "it is logged")
    assert VISITOR in logged[0] and "192.0.2.1" not in logged[0]
    with RawConnection(market.http) as plain:  # a proxy that unpacks a response loses its length
        plain.send(f"GET /v1/openapi.json HTTP/1.1\r\nHost: {market.http}\r\n\r\n".encode())
        assert "content-length" in plain.read_head()[1]

    seller, buyer = market.seller(), market.person()
    with RawConnection(market.http) as stream:
        stream.send(f"GET /v1/events/stream HTTP/1.1\r\nHost: {market.http}\r\n"
                    f"Authorization: Bearer {seller.api.token}\r\n\r\n".encode())
        assert stream.read_head()[0] == 200
        listing = seller.sell()
        while listing["id"].encode() not in stream.received:
            stream.receive()

    room = buyer.open_room(listing)
    with seller.live() as live:
        live.subscribe(room)
        buyer.send_message(room, "Through the proxy")
        assert "Through the proxy" in str(live.receive_chat())

    largest_picture = encode(photograph()).ljust(10 * 2**20, b"\0")
    assert upload(seller, largest_picture)["id"]


@pytest.mark.parametrize("proxy_command", [caddy_command, nginx_command, haproxy_command])
def test_a_page_gets_its_script_from_nodes_of_different_versions(start_https_proxy, proxy_command):
    def node_with(script):
        files = {"/readyz": {}, "/": script, script: {}, "/v1/listings": script}
        return stub_server(lambda path: (200, files[path]) if path in files else (404, {}))

    with node_with("/assets/a.js") as a, node_with("/assets/b.js") as b, \
            node_with("/assets/c.js") as c:
        address = start_https_proxy(proxy_command, a, b, c)
        assert {fetch(address, fetch(address, "/")[1])[0] for _ in range(20)} == {200}
        assert fetch(address, "/assets/d.js")[0] == 404
        assert len({fetch(address, "/v1/listings")[1] for _ in range(40)}) > 1


def test_caddy_sends_no_requests_to_a_node_that_is_not_ready(start_https_proxy, start_node):
    paths = []

    def refuse(path):
        paths.append(path)
        return 503, {}

    with stub_server(refuse) as unready:
        address = start_https_proxy(caddy_command, unready, start_node().http)
        # The API and the pages each have a check, which has taken effect when its next one arrives.
        checks = len(paths)
        wait_until(lambda: len(paths) >= checks + 4, "Caddy checks the node")
        assert {fetch(address, "/v1/listings")[0] for _ in range(30)} == {200}
    assert set(paths) == {"/readyz"}


def test_caddy_logs_a_failed_request_without_its_secrets(start_https_proxy, start_node, tmp_path):
    node = start_node()
    address = start_https_proxy(caddy_command, node.http)
    node.kill()
    response = Client(address).exchange("GET", "/v1/ws?ticket=private", None, {
        "Authorization": "Bearer private", "Referer": "https://shop.example/?token=private"})
    assert response.status in (502, 503)
    log = tmp_path / "proxy.log"
    wait_until(lambda: "http.log.error" in log.read_text(), "Caddy logs the failure")
    assert "private" not in log.read_text()


@pytest.mark.parametrize("proxy_command", [nginx_command, haproxy_command])
def test_the_nodes_of_the_compose_file_serve_a_chat_behind_a_proxy(containers, proxy_command):
    address = f"127.0.0.1:{free_port()}"
    proxy = proxy_command(containers, address)
    text = containers.with_addresses(COMPOSE_FILE.read_text()).replace("$$", "$")
    services = yaml.safe_load(text)["services"]
    for _ in range(2):  # each `docker compose up` runs it
        assert containers.start(services["init"]["entrypoint"]).wait(60) == 0
    for host in containers.hosts:
        node = services[host]
        containers.start(node["entrypoint"] + node["command"], host, node["environment"])
    containers.wait_until_ready()
    containers.start(proxy)
    wait_until(lambda: fetch(address, "/readyz")[0] == 200, "the proxy responds", 20)

    market = Market(address)
    assert market.visitor().get("/readyz").field("Strict-Transport-Security") is None
    seller, buyer = market.seller(), market.person()
    room = buyer.open_room(seller.sell())
    with seller.live() as live:
        live.subscribe(room)
        buyer.send_message(room, "Through the proxy")
        assert "Through the proxy" in str(live.receive_chat())


# -- the Helm chart --------------------------------------------------------------------------------


def render_chart(*words, **more):
    return run_tool("helm", "template", "shop", DEPLOY / "helm", "--set",
                    "image=resalehub:1,bootstrap=true,options.stage=staging,"
                    "options.limits.connections_per_s=99,"
                    "options.messaging.site_url=https://www.shop.example,"
                    "ingress.host=shop.example", *words, **more)


def chart_objects(*words, **more):
    """Returns the rendered objects by kind and name."""
    return {(one["kind"], one["metadata"]["name"]): one
            for one in yaml.safe_load_all(render_chart(*words, **more)) if one}


def pod_of(objects, name="shop"):
    return objects["StatefulSet", name]["spec"]["template"]["spec"]


def options_of(objects):
    return tomllib.loads(objects["ConfigMap", "shop"]["data"]["node.toml"])


@pytest.fixture
def render_upgrade(tmp_path):
    """A function that renders the chart against a stub of the Kubernetes API. `existing` has the
    fields of the cluster's objects by kind and name."""
    kinds = {"v1": {"Service": "services", "ConfigMap": "configmaps", "Secret": "secrets"},
             "autoscaling/v2": {"HorizontalPodAutoscaler": "horizontalpodautoscalers"},
             "apps/v1": {"StatefulSet": "statefulsets"},
             "policy/v1": {"PodDisruptionBudget": "poddisruptionbudgets"},
             "networking.k8s.io/v1": {"Ingress": "ingresses"}}

    def render(existing, *words):
        paths = {"/version": {"major": "1", "minor": "33", "gitVersion": "v1.33.0"},
                 "/api": {"versions": ["v1"]},
                 "/apis": {"groups": [{"name": version[:-3], "versions": [
                                          {"groupVersion": version, "version": version[-2:]}]}
                                      for version in kinds if version != "v1"]}}
        for version, plurals in kinds.items():
            group = "/api/v1" if version == "v1" else f"/apis/{version}"
            paths[group] = {"groupVersion": version, "resources": [
                {"name": plural, "kind": kind, "namespaced": True}
                for kind, plural in plurals.items()]}
            paths |= {f"{group}/namespaces/default/{plurals[kind]}/{name}":
                      {"apiVersion": version, "kind": kind} | fields
                      for (kind, name), fields in existing.items() if kind in plurals}
        with stub_server(lambda path: (200, paths[path]) if path in paths else (404, {})) as api:
            (tmp_path / "kubeconfig").write_text(json.dumps({
                "apiVersion": "v1", "kind": "Config", "current-context": "stub",
                "clusters": [{"name": "stub", "cluster": {"server": f"http://{api}"}}],
                "contexts": [{"name": "stub", "context": {"cluster": "stub"}}]}))
            return chart_objects("--dry-run=server", "--is-upgrade", "--disable-openapi-validation",
                                 "--kubeconfig", tmp_path / "kubeconfig", *words,
                                 env=os.environ | {"KUBECACHEDIR": str(tmp_path)})

    return render


@pytest.mark.parametrize("values", [
    "gateways.replicas=2",
    "gateways.replicas=2,nodeSelector.disk=ssd,tolerations[0].key=a,options.admin.certificate=a"])
def test_the_chart_follows_the_schemas_of_kubernetes(tmp_path, values):
    (tmp_path / "all.yaml").write_text(render_chart("--set", values))
    printed = run_tool("kubernetes-validate", "--strict", tmp_path / "all.yaml")
    assert printed.count("passed") == 9, printed


def test_the_service_of_the_chart_selects_only_gateway_nodes_if_there_are_any():
    objects = {(one["kind"], one["metadata"]["name"]): one.get("spec")
               for one in yaml.safe_load_all(render_chart("--set", "gateways.replicas=2"))}
    data, gateway = (objects["StatefulSet", name]["template"] for name in ("shop", "shop-gateway"))
    selector = objects["Service", "shop"]["selector"]
    assert gateway["metadata"]["labels"] == selector != data["metadata"]["labels"]
    role = {"name": "RESALEHUB_NODE_ROLE", "value": "gateway"}
    assert [role in pod["spec"]["containers"][0]["env"] for pod in (data, gateway)] == [False, True]


@pytest.mark.parametrize("selected, ready, serve_clients, expected", [
    ("resalehub", None, "auto", "resalehub"),
    ("resalehub", 0, "auto", "resalehub"),
    ("resalehub", 0, "null", "resalehub"),
    ("resalehub", 1, "auto", "resalehub-gateway"),
    ("resalehub-gateway", 0, "auto", "resalehub-gateway"),
    ("resalehub", 0, "true", "resalehub-gateway"),
    ("resalehub-gateway", 2, "false", "resalehub"),
])
def test_an_upgrade_moves_the_clients_to_the_gateways_when_one_is_ready(
        render_upgrade, selected, ready, serve_clients, expected):
    existing = {("Service", "shop"): {"spec": {"selector": {"app.kubernetes.io/name": selected}}}}
    if ready is not None:  # Kubernetes omits a count of 0
        existing["StatefulSet", "shop-gateway"] = {
            "status": {"readyReplicas": ready} if ready else {}}
    objects = render_upgrade(existing, "--set",
                             f"gateways.replicas=2,gateways.serveClients={serve_clients}")
    assert objects["Service", "shop"]["spec"]["selector"]["app.kubernetes.io/name"] == expected


def pods(count, ready):
    """Returns the fields of a StatefulSet. Kubernetes leaves out a count of 0."""
    return {"spec": {"replicas": count}, "status": {"readyReplicas": ready} if ready else {}}


@pytest.mark.parametrize("name, ready", [("shop", 2), ("shop", 0), ("shop-gateway", 2)])
def test_the_chart_restarts_no_pods_while_one_is_not_ready(render_upgrade, name, ready):
    def render(ready, values=""):
        existing = {("StatefulSet", name): pods(3, ready)}
        return render_upgrade(existing, "--set", f"gateways.replicas=3,{values}")

    with pytest.raises(AssertionError, match=f"Only {ready} of the 3 pods of {name} ") as refusal:
        render(ready)
    revision = int(re.findall(r"--set rollUnreadyAtRevision=(\d+)", str(refusal.value))[0])
    assert render(ready, f"rollUnreadyAtRevision={revision}") == render(3)
    with pytest.raises(AssertionError, match="are ready"):
        render(ready, f"rollUnreadyAtRevision={revision + 1}")


def test_the_chart_adds_a_pod_while_another_is_not_ready(render_upgrade):
    installed = chart_objects()["StatefulSet", "shop"]
    existing = {("StatefulSet", "shop"): installed | pods(3, ready=2)}
    grown = render_upgrade(existing, "--set", "replicas=4")["StatefulSet", "shop"]["spec"]
    assert (grown["replicas"], grown["template"]) == (4, installed["spec"]["template"])
    for change in "image=resalehub:2", "options.log.level=debug", "resources.limits.memory=8Gi":
        with pytest.raises(AssertionError, match="Only 2 of the 3 pods"):
            render_upgrade(existing, "--set", change)


def test_the_chart_keeps_a_visitor_on_one_pod():
    objects = chart_objects("--set", "httpRoute.host=a.example,httpRoute.parentRefs[0].name=public,"
                                     "httpRoute.sessionPersistence.type=Cookie")
    annotations = objects["Ingress", "shop"]["metadata"]["annotations"]
    assert annotations["nginx.ingress.kubernetes.io/affinity"] == "cookie"
    [rule] = objects["HTTPRoute", "shop"]["spec"]["rules"]
    assert rule["sessionPersistence"] == {"type": "Cookie"}


AUTOSCALED = "gateways.replicas=2,gateways.autoscaler.maxReplicas=4"


def test_the_autoscaler_only_adds_gateway_pods(tmp_path):
    assert "HorizontalPodAutoscaler" not in render_chart("--set", "gateways.replicas=2")
    (tmp_path / "all.yaml").write_text(render_chart("--set", AUTOSCALED))
    assert run_tool("kubernetes-validate", "--strict", tmp_path / "all.yaml").count("passed") == 10
    objects = chart_objects("--set", AUTOSCALED)
    scaler = objects["HorizontalPodAutoscaler", "shop-gateway"]["spec"]
    target = objects[scaler["scaleTargetRef"]["kind"], scaler["scaleTargetRef"]["name"]]["spec"]
    assert target["serviceName"] == "shop-gateway-nodes" and "replicas" not in target
    assert (scaler["minReplicas"], scaler["maxReplicas"]) == (2, 4)
    assert scaler["behavior"]["scaleDown"] == {"selectPolicy": "Disabled"}
    assert objects["StatefulSet", "shop"]["spec"]["replicas"] == 3


def test_an_upgrade_keeps_the_pods_that_the_autoscaler_has_added(render_upgrade):
    existing = {("StatefulSet", "shop-gateway"): pods(3, ready=3)}
    objects = render_upgrade(existing, "--set", AUTOSCALED)
    assert objects["StatefulSet", "shop-gateway"]["spec"]["replicas"] == 3


@pytest.mark.parametrize("value, advice", [
    ("gateways.replicas=0", "Set gateways.replicas"),
    ("gateways.replicas=5", "Set gateways.replicas"),
    ("gateways.resources=null", "needs gateways.resources.requests.cpu"),
    ("gateways.replicas=1", "shop-gateway-3: add its certificate")])
def test_an_autoscaler_that_cannot_work_is_refused(render_upgrade, value, advice):
    secret = {"data": {f"shop-gateway-{number}.pem": "" for number in range(3)}}
    with pytest.raises(AssertionError, match=advice):
        render_upgrade({("Secret", "resalehub"): secret}, "--set", f"{AUTOSCALED},{value}")


def test_the_chart_trusts_an_ingress_controller_in_any_private_network():
    trusted = options_of(chart_objects())["http"]["trusted_proxies"]

    def is_trusted(address):
        return any(ipaddress.ip_address(address) in ipaddress.ip_network(one) for one in trusted)

    assert all(map(is_trusted, ["10.2.1.5", "172.20.0.5", "192.168.7.5", "100.96.1.5", "fd00::5"]))
    assert not any(map(is_trusted, ["192.0.2.1", "2001:db8::1"]))
    narrowed = chart_objects("--set", "options.http.trusted_proxies={10.1.0.0/16}")
    assert options_of(narrowed)["http"]["trusted_proxies"] == ["10.1.0.0/16"]


def test_the_chart_spreads_pods_only_over_machines_that_can_run_them():
    objects = chart_objects("--set", "gateways.replicas=1,nodeSelector.disk=ssd,"
                            "tolerations[0].key=shop,gateways.nodeSelector.zone=edge")
    pods = [pod_of(objects, name) for name in ("shop", "shop-gateway")]
    assert [rule["nodeTaintsPolicy"] for pod in pods
            for rule in pod["topologySpreadConstraints"]] == ["Honor", "Honor"]
    assert [pod["nodeSelector"] for pod in pods] == [{"disk": "ssd"}, {"zone": "edge"}]
    assert [pod["tolerations"] for pod in pods] == [[{"key": "shop"}]] * 2


def passes(probe, node):
    """Runs a probe as the kubelet does."""
    if "exec" in probe:
        return subprocess.call(probe["exec"]["command"]) == 0
    port = probe["httpGet"]["port"]
    address = {"http": node.http, "admin": node.admin}.get(port, f"127.0.0.1:{port}")
    try:
        response = Client(address, seconds=3).exchange("GET", probe["httpGet"]["path"], None, {})
    except OSError:
        return False
    return response.status == 200


@pytest.mark.parametrize("wants_certificate", [False, True])
def test_the_liveness_probe_passes_on_a_full_node_and_fails_on_a_stuck_one(tmp_path,
                                                                           wants_certificate):
    node = Node({"admin.token": "operators-only-4711", "limits.connections": 8})
    values = f"options.admin.port={node.admin.partition(':')[2]}"
    if wants_certificate:
        run_program("cert", "init", "--dir", tmp_path)
        run_program("cert", "node", "n1", "--dir", tmp_path)
        node.options |= {"admin.certificate": tmp_path / "n1.pem", "admin.key": tmp_path / "n1.key",
                         "admin.authority": tmp_path / "ca.pem"}
        values += ",options.admin.certificate=/secrets/admin.pem"
    [container] = pod_of(chart_objects("--set", values))["containers"]
    with contextlib.ExitStack() as stack:
        stack.callback(node.discard)
        assert not passes(container["startupProbe"], node)
        node.launch()
        wait_until(lambda: passes(container["readinessProbe"], node), "the node is ready", 30)
        wait_until(lambda: stack.enter_context(RawConnection(node.http))
                   and not passes(container["readinessProbe"], node), "the node is full")
        assert passes(container["startupProbe"], node) and passes(container["livenessProbe"], node)
        node.process.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, node.pid, os.WSTOPPED)
        assert not passes(container["livenessProbe"], node)


def test_an_ingress_has_no_default_class_and_keeps_its_class_in_an_upgrade(render_upgrade):
    def class_of(objects):
        return objects["Ingress", "shop"]["spec"].get("ingressClassName", "none")

    existing = {("Ingress", "shop"): {"spec": {"ingressClassName": "nginx"}}}
    assert class_of(chart_objects()) == class_of(render_upgrade({})) == "none"
    assert class_of(render_upgrade(existing)) == "nginx"
    assert class_of(render_upgrade(existing, "--set", "ingress.className=traefik")) == "traefik"


def test_the_chart_has_a_route_of_the_gateway_api_on_request():
    assert ("HTTPRoute", "shop") not in chart_objects()
    values = "ingress.host=,options.messaging=null,httpRoute.host=market.example"
    with pytest.raises(AssertionError, match="Set httpRoute.parentRefs"):
        render_chart("--set", values)
    objects = chart_objects("--set", f"{values},httpRoute.parentRefs[0].name=public")
    assert ("Ingress", "shop") not in objects
    assert options_of(objects)["messaging"]["site_url"] == "https://market.example"
    route = objects["HTTPRoute", "shop"]["spec"]
    assert (route["hostnames"], route["parentRefs"]) == (["market.example"], [{"name": "public"}])
    [rule], [port] = route["rules"], objects["Service", "shop"]["spec"]["ports"]
    assert rule["backendRefs"] == [{"name": "shop", "port": port["port"]}]
    assert rule["timeouts"] == {"request": "0s"}
    assert "Strict-Transport-Security" in str(rule["filters"])


def test_the_chart_needs_none_of_the_values_that_an_older_release_lacks():
    """`helm upgrade --reuse-values` ignores the defaults of the new chart."""
    added = ["httpRoute", "nodeSelector", "tolerations", "gateways.serveClients",
             "gateways.nodeSelector", "gateways.tolerations", "gateways.autoscaler"]
    assert render_chart("--set", "gateways.replicas=2") == render_chart(
        "--set", "gateways.replicas=2," + ",".join(f"{name}=null" for name in added))


def test_kubeconform_accepts_the_chart_and_finds_a_misspelt_field(tmp_path):
    tools = pathlib.Path(find_tool("kubernetes-validate")).parents[1]
    schemas = max(tools.glob("lib/*/*/kubernetes_validate/*/*-local-strict"))
    for schema in schemas.glob("*-v1.json"):  # their references would lead to the internet
        text = schema.read_text().replace('"/api/_definitions', f'"{schemas.as_uri()}/_definitions')
        (tmp_path / schema.name).write_text(text)
    command = ["kubeconform", "-summary", "-schema-location",
               tmp_path / "{{.ResourceKind}}{{.KindSuffix}}.json"]
    assert "Valid: 6," in run_tool(*command, input=render_chart())
    with pytest.raises(AssertionError, match="lifenessProbe"):
        run_tool(*command, input=render_chart().replace("livenessProbe", "lifenessProbe"))


def test_the_pods_of_the_chart_form_one_cluster(containers, tmp_path):
    def localise(text):
        text = re.sub(r"shop-(\d)\.shop-nodes", lambda pod: containers.hosts[int(pod[1])], text)
        return re.sub(r"/(secrets|config)/", f"{tmp_path}/", text)

    objects = {one["kind"]: one for one in yaml.safe_load_all(render_chart())}
    (tmp_path / "node.toml").write_text(localise(objects["ConfigMap"]["data"]["node.toml"]))
    (tmp_path / "admin-token").write_text("operators-only-4711\n")
    run_program("cert", "init", "--dir", tmp_path)
    [pod] = objects["StatefulSet"]["spec"]["template"]["spec"]["containers"]
    for number, host in enumerate(containers.hosts):
        name = f"shop-{number}"
        run_program("cert", "node", name, "--dir", tmp_path)
        containers.start(pod["command"], host, {
            one["name"]: localise(one.get("value", name).replace("$(RESALEHUB_NODE_NAME)", name))
            for one in pod["env"]})
    containers.wait_until_ready()
    _, nodes, error = run_program("ctl", "nodes", "--admin", f"{containers.hosts[0]}:9080",
                                  "--token", f"file:{tmp_path}/admin-token")
    assert nodes.count("active") == 3, nodes + error


# -- the other files, and the release --------------------------------------------------------------


@pytest.mark.parametrize("command", [
    ["docker-compose", "--file", COMPOSE_FILE, "config"],
    ["actionlint", DEPLOY / "github-actions.yaml"],
], ids=lambda command: command[0])
def test_a_linter_accepts_its_file(command):
    run_tool(*command)


def test_systemd_accepts_the_unit_and_the_program_its_configuration(tmp_path):
    assert run_program("config", "explain", "--config", DEPLOY / "debian/node.toml")[0] == 0
    unit = tmp_path / "resalehub.service"
    text = (DEPLOY / "debian" / unit.name).read_text()
    unit.write_text(text.replace("/usr/bin/resalehub", binary()))
    run_tool("systemd-analyze", "verify", "--recursive-errors=no", unit)


def test_the_unit_reloads_with_sighup_and_may_write_the_suggested_backups(tmp_path):
    unit = dict(re.findall(r"(?m)^(\w+)=(.*)", (DEPLOY / "debian/resalehub.service").read_text()))
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as service:
        subprocess.check_call(shlex.split(unit["ExecReload"].replace("$$", "$")),
                              env={"MAINPID": str(service.pid)})
        assert service.wait(10) == -signal.SIGHUP

    text = re.sub(r"(?m)^# (backup\.)", r"\1", (DEPLOY / "debian/node.toml").read_text())
    (tmp_path / "backup-secret").write_text("0123456789abcdef" * 4)
    (tmp_path / "node.toml").write_text(text.replace("/etc/resalehub", str(tmp_path)))
    assert run_program("config", "explain", "--config", tmp_path / "node.toml")[0] == 0
    location = tomllib.loads(text)["backup"]["location"]
    assert unit["ReadWritePaths"] == f"-{location}"
    assert f"-g resalehub -m 700 {location}" in (DEPLOY / "debian/postinst").read_text()


@pytest.fixture(scope="module")
def release(tmp_path_factory):
    find_tool("dpkg-shlibdeps")
    folder = tmp_path_factory.mktemp("release")
    run_tool(DEPLOY / "release.py", "--program", binary(), folder)
    return folder


def test_a_release_has_checksums_a_bill_of_materials_and_a_chart_of_its_version(release):
    assert run_tool("sha256sum", "--check", "SHA256SUMS", cwd=release).count("OK") == 6
    [package] = release.glob("resalehub_*+deb1[23]_*.deb")
    components = json.loads(package.with_suffix(".cdx.json").read_text())["components"]
    names = {one["name"] for one in components}
    assert {"raft", "react"} <= names and any(one.startswith("librocksdb") for one in names)
    chart = yaml.safe_load(run_tool("helm", "show", "chart", *release.glob("*.tgz")))
    assert chart["version"] == run_program("--version")[1].strip()


def test_a_release_has_the_manual_as_a_site(release):
    files = run_tool("tar", "--list", "--file", release / "manual.tar.gz").split()
    assert {"manual/index.html", "manual/market/fees.html", "manual/images/fees.webp"} <= set(files)


def test_lintian_accepts_the_package(release):
    run_tool("lintian", "--allow-root", "--fail-on=error", *release.glob("*.deb"))


@pytest.fixture(scope="module")
def unpacked(release, tmp_path_factory):
    """The folder usr/ of the package, away from the checkout."""
    folder = tmp_path_factory.mktemp("unpacked")
    run_tool("dpkg-deb", "--extract", *release.glob("*.deb"), folder)
    return folder / "usr"


def test_the_package_has_the_manual_with_all_that_it_links_to(unpacked):
    manual = unpacked / "share/doc/resalehub"
    wanted = [ROOT / "README.md", *ROOT.glob("docs/**/*.md"), *DEPLOY.glob("proxy/*"),
              *DEPLOY.glob("monitoring/*")]
    assert [file for file in wanted if not (manual / file.relative_to(ROOT)).exists()] == []
    links = [(page, target) for page in manual.rglob("*.md")
             for target in re.findall(r"\]\(([^()#:\s]+)[#)]", page.read_text())]
    assert len(links) > 100
    assert [(page, target) for page, target in links if not (page.parent / target).exists()] == []


def test_the_package_runs_the_demo_with_its_history_without_checkout_and_compiler(unpacked,
                                                                                  tmp_path):
    before = set(unpacked.rglob("*"))
    moment = "end_of_year_before_midnight"
    command = [unpacked / "bin/resalehub", "serve", "--demo"]
    variables = {"PATH": str(unpacked / "bin"), "PYTHONPATH": "", "PYTHONDONTWRITEBYTECODE": ""}
    with demo_at(moment, command, tmp_path, variables) as (http, admin):
        check_history(moment, http, admin)
        login = {"email": "mara@demo.example", "password": "a bicycle for two"}
        token = Client(http).post("/v1/auth/login", login).expect(200)["access_token"]
        assert Client(http, token).get_all("/v1/orders")
    assert "/setup#" not in (tmp_path / "log").read_text()
    assert set(unpacked.rglob("*")) == before


def test_the_demo_names_the_package_of_a_missing_pillow(release, unpacked):
    # -S hides all installed packages.
    script = unpacked / "share/resalehub/demo/__main__.py"
    ended = subprocess.run([sys.executable, "-IS", script, "program"],
                           capture_output=True, text=True, timeout=60, check=False)
    assert ended.returncode == 1
    assert "apt install python3-pil" in ended.stderr and "Traceback" not in ended.stderr
    assert "python3-pil" in run_tool("dpkg-deb", "--field", *release.glob("*.deb"), "Recommends")


def test_the_check_of_the_image_follows_each_stage_of_the_dockerfile():
    bases = set(re.findall(r"^FROM (\S+)", DOCKERFILE.read_text(), flags=re.M))
    assert bases == {f"${argument}" for argument in image.SUBSTITUTES}
    assert f"\nARG BASE=debian:{image.SUITE}-slim\n" in DOCKERFILE.read_text()


@pytest.mark.skipif(not os.environ.get("RESALEHUB_FULL_SIZE"),
                    reason="the test of the image downloads Debian: set RESALEHUB_FULL_SIZE=1")
def test_the_last_stage_of_the_image_runs_unprivileged_on_a_read_only_root(release, containers):
    stage = DOCKERFILE.read_text().rpartition("\nFROM ")[2].replace("\\\n", "")
    steps = dict(re.findall(r"^([A-Z]+) (.*)", stage, flags=re.M))
    root = containers.folder / "root"
    run_tool("debootstrap", "--variant=minbase", "bookworm", root)
    shutil.copy(*release.glob("*.deb"), root / "tmp")
    run_tool("chroot", root, "sh", "-c", steps["RUN"])

    program = " ".join(json.loads(steps["ENTRYPOINT"]) + json.loads(steps["CMD"]))
    node = containers.start(["unshare", "--mount", "--net", "sh", "-ec", f"""
        ip link set lo up
        mount --bind root root
        mount --bind root{steps["VOLUME"]} root{steps["VOLUME"]}
        mount -o remount,bind,ro root
        exec chroot --userspec={steps["USER"]} root env -i {steps["ENV"]} {program}"""])
    health_check = ["nsenter", f"--target={node.pid}", "--net", "chroot", root,
                    *json.loads(steps["HEALTHCHECK"].partition("CMD")[2])]
    wait_until(lambda: subprocess.call(health_check) == 0, "the health check passes", 60)
    node.terminate()
    assert node.wait(30) == 0
