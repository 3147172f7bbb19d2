"""The files in deploy/: checked by their tools, and started as far as that works without a
container engine. Each container becomes a process with a loopback address of its own."""

import json
import os
import pathlib
import random
import re
import shutil
import subprocess

import pytest
import yaml

from harness.cluster import fetch
from harness.node import binary, clean_environment, free_port, run_program
from harness.story import Market
from harness.tools import DEPLOY, find_tool, run_tool
from harness.waiting import wait_until

DOCKERFILE = DEPLOY / "container/Dockerfile"
COMPOSE_FILE = DEPLOY / "container/compose.yaml"


class Containers:
    def __init__(self, folder):
        self.folder = folder
        network = f"127.{random.randrange(1, 255)}.{random.randrange(255)}"
        self.hosts = [f"{network}.{number}" for number in (1, 2, 3)]
        self.processes = []

    def start(self, command, host="127.0.0.1", variables=None):
        own = {f"RESALEHUB_{listener}_ADDRESS": host for listener in ("HTTP", "ADMIN", "LINKS")}
        own |= {"PATH": f"{os.path.dirname(binary())}:{os.environ['PATH']}",
                "RESALEHUB_CLUSTER_PARTITIONS": "4", "RESALEHUB_DATA_DIR": host}
        self.processes.append(subprocess.Popen(command, cwd=self.folder,
                                               env=clean_environment((variables or {}) | own)))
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


def nginx_command(containers, address):
    site = (DEPLOY / "proxy/nginx.conf").read_text().replace("listen 80", f"listen {address}")
    folders = "".join(f"{kind}_temp_path {kind};"
                      for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    (containers.folder / "nginx.conf").write_text(
        "daemon off; master_process off; pid pid; events {} "
        f"http {{ access_log off; {folders}\n{containers.with_addresses(site)} }}")
    return [find_tool("nginx"), "-e", "stderr", "-p", containers.folder, "-c", "nginx.conf"]


def haproxy_command(containers, address):
    text = (DEPLOY / "proxy/haproxy.cfg").read_text().replace("bind :80", f"bind {address}")
    text = re.sub(r"(user|group) haproxy", "", text)  # only root can change them
    (containers.folder / "haproxy.cfg").write_text(containers.with_addresses(text))
    return [find_tool("haproxy"), "-n", "100", "-f", "haproxy.cfg"]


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
    seller, buyer = market.seller(), market.person()
    room = buyer.open_room(seller.sell())
    with seller.live() as live:
        live.subscribe(room)
        buyer.send_message(room, "Through the proxy")
        assert "Through the proxy" in str(live.receive_chat())


def render_chart(*words):
    return run_tool("helm", "template", "shop", DEPLOY / "helm", *words, "--set",
                    "image=resalehub:1,bootstrap=true,options.stage=staging,"
                    "options.limits.connections_per_address=99,"
                    "options.messaging.site_url=https://www.shop.example,"
                    "ingress.host=shop.example")


def test_the_chart_follows_the_schemas_of_kubernetes(tmp_path):
    (tmp_path / "all.yaml").write_text(render_chart("--set", "gateways.replicas=2"))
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


@pytest.fixture(scope="module")
def release(tmp_path_factory):
    find_tool("dpkg-shlibdeps")
    folder = tmp_path_factory.mktemp("release")
    run_tool(DEPLOY / "release.py", "--program", binary(), folder)
    return folder


def test_a_release_has_checksums_a_bill_of_materials_and_a_chart_of_its_version(release):
    assert run_tool("sha256sum", "--check", "SHA256SUMS", cwd=release).count("OK") == 5
    components = json.loads((release / "sbom.cdx.json").read_text())["components"]
    assert {"raft", "react", "librocksdb7.8"} <= {one["name"] for one in components}
    chart = yaml.safe_load(run_tool("helm", "show", "chart", *release.glob("*.tgz")))
    assert chart["version"] == run_program("--version")[1].strip()


def test_lintian_accepts_the_package(release):
    run_tool("lintian", "--allow-root", "--fail-on=error", *release.glob("*.deb"))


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
