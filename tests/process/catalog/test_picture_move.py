"""The owner connects a bucket for pictures, and the stored ones move there."""

import concurrent.futures
import contextlib
import itertools
import os
import pathlib
import threading
import time
import uuid
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from harness import s3, seaweed
from harness.backups import Backups
from harness.client import Client
from harness.codes import add_app
from harness.market import owner
from harness.node import Node
from harness.operating import run_with_options, start_three
from harness.pictures import download, encode, photograph, upload
from harness.story import Market, Person
from harness.waiting import wait_until
from werkzeug import Request

SERVICES = "/v1/admin/market/connections"
OPTIONS = {"providers.allow_private_addresses": True, "cluster.partitions": 2,
           "limits.uploads_per_h": 1_000_000, "backup.interval_ms": 0}
WEBP = "image/webp"
Json = dict[str, Any]
StartNode = Callable[..., Node]


@pytest.fixture
def bucket() -> Iterator[s3.Bucket]:
    with contextlib.closing(s3.Bucket(uuid.uuid4().hex)) as made:
        yield made


def owner_api(node: Node) -> Client:
    person = owner(node)
    add_app(person)
    return person.api


def form_of(options: Json) -> Json:
    return {"url": options["s3.url"], "region": options.get("s3.region", "us-east-1"),
            "key_id": options["s3.key_id"], "secret_key": options["s3.secret"]}


def enter(api: Client, form: Json) -> Json:
    return dict(api.put(f"{SERVICES}/pictures", form).expect(200)["check"])


def disk_of(api: Client) -> Json:
    return dict(api.get("/v1/admin/market/disk").expect(200))


def move_of(api: Client) -> Json:
    return disk_of(api)["picture_move"] or {}


def wait_until_moved(api: Client, seconds: int = 60) -> None:
    wait_until(lambda: move_of(api).get("is_complete"), "all pictures have moved", seconds, 0.2,
               lambda: str(move_of(api)))


def add_pictures(seller: Person, count: int, size: tuple[int, int] = (640, 480)) -> list[Json]:
    return [upload(seller, encode(photograph(seed, size, 20))) for seed in range(count)]


def files_of(node: Node, pictures: list[Json]) -> list[bytes]:
    visitor = Client(node.http)
    return [download(visitor, one, width, accept) for one in pictures for width in (160, 1600)
            for accept in (WEBP, "*/*")]


def test_backups_from_before_and_after_the_move_have_their_pictures(
    start_node: StartNode, bucket: s3.Bucket, tmp_path: pathlib.Path
) -> None:
    backups = Backups(tmp_path / "backups")
    node = start_node(OPTIONS | backups.options)
    api, seller = owner_api(node), Market(node.http, node.admin).seller()
    pictures = add_pictures(seller, 5)
    files = files_of(node, pictures)
    before = backups.create(node)[0]
    assert "pictures" in [one["service"] for one in api.get(SERVICES).expect(200)["data"]]

    assert enter(api, form_of(bucket.options))["passed"]
    wait_until_moved(api)
    assert disk_of(api)["picture_bytes"] == 0
    assert files_of(node, pictures) == files
    later = upload(seller, encode(photograph(99)))
    assert move_of(api)["moved"] == 5
    assert len([key for key in bucket.sizes() if key.startswith("pictures/")]) == 6 * 3
    backups.create(node)
    status, printed = run_with_options(node, "backup", "rehearse")
    assert status == 0, printed
    assert " 6 pictures" in printed
    node.stop()
    assert files_of(node.restart(), pictures) == files
    node.stop()

    bucket.is_down = True
    with backups.restore("--at", before, options=OPTIONS) as restored:
        assert files_of(restored, pictures) == files
    bucket.is_down = False
    with backups.restore(options=OPTIONS | bucket.options) as restored:
        assert files_of(restored, pictures) == files
        assert download(Client(restored.http), later)


def test_the_recovery_sheet_brings_the_moved_pictures_back(
    start_node: StartNode, bucket: s3.Bucket
) -> None:
    node = start_node(OPTIONS)
    api = owner_api(node)
    pictures = add_pictures(Market(node.http, node.admin).seller(), 1)
    files = files_of(node, pictures)
    assert enter(api, form_of(bucket.options))["passed"]
    wait_until_moved(api)
    sheet = api.put(f"{SERVICES}/backups", form_of(bucket.options)).expect(200)["recovery_sheet"]
    wait_until(lambda: api.get("/v1/admin/market/backups").json["location"], "backups are on")
    backups = Backups(sheet["location"])
    backups.options |= bucket.options | {"backup.secret": sheet["backup_secret"]}
    backups.create(node)
    node.stop()

    with backups.restore(options=OPTIONS) as restored:
        api = owner_api(restored)
        key = {"credentials_key": sheet["credentials_key"]}
        api.post("/v1/admin/market/credentials-key", key).expect(204)
        assert files_of(restored, pictures) == files


def test_a_picture_stays_here_until_it_was_read_back(
    start_node: StartNode, bucket: s3.Bucket
) -> None:
    node = start_node(OPTIONS)
    api = owner_api(node)
    pictures = add_pictures(Market(node.http, node.admin).seller(), 1)
    files, stored_bytes = files_of(node, pictures), disk_of(api)["picture_bytes"]

    def damage_widest(request: Request) -> None:
        if request.method == "GET" and request.path.endswith("/960"):
            bucket.moto.put(request.path, data=b"cut off", headers={"Authorization": "any"})

    bucket.before_response = damage_widest
    assert enter(api, form_of(bucket.options))["passed"]
    assert "as it was written" in wait_until(lambda: move_of(api).get("failure"), "the move fails")
    assert (disk_of(api)["picture_bytes"], files_of(node, pictures)) == (stored_bytes, files)

    bucket.before_response = lambda _: None
    wait_until_moved(api)
    assert (move_of(api)["failure"], files_of(node, pictures)) == (None, files)


def test_an_erasure_during_the_move_leaves_no_copy(
    start_node: StartNode, bucket: s3.Bucket
) -> None:
    node = start_node(OPTIONS | {"limits.request_deadline_ms": 60_000})
    market = Market(node.http, node.admin)
    seller = market.seller()
    [picture] = add_pictures(seller, 1, (160, 120))
    requests: list[str] = []
    released = threading.Event()

    def hold_the_copy(request: Request) -> None:
        if "/pictures/" in request.path:
            requests.append(request.method)
            if request.method == "PUT":
                released.wait(60)

    bucket.before_response = hold_the_copy
    assert enter(owner_api(node), form_of(bucket.options))["passed"]
    try:
        wait_until(lambda: "PUT" in requests, "the copy is under way")
        market.operator().post("/admin/erasures", {"user_id": seller.id}).expect(202)
        wait_until(lambda: requests.count("DELETE") == 8, "the picture is deleted", 30)
    finally:
        released.set()
    wait_until(lambda: "GET" in requests and set(bucket.sizes()) == {"market"}, "the copy is gone")
    Client(node.http).get(picture["url"]).expect(404)


def test_the_bucket_is_checked_and_then_takes_only_new_keys(
    start_node: StartNode, bucket: s3.Bucket
) -> None:
    api, form = owner_api(start_node(OPTIONS)), form_of(bucket.options)
    assert "SignatureDoesNotMatch" in str(enter(api, form | {"secret_key": "typo"})["findings"])
    assert not disk_of(api)["has_picture_bucket"]
    assert enter(api, form)["passed"]
    assert enter(api, form)["passed"]
    assert api.post(f"{SERVICES}/pictures/check").expect(200)["passed"]
    assert set(bucket.sizes()) == {"market"}
    assert "The pictures are in" in str(enter(api, form | {"url": form["url"] + "2"})["findings"])
    api.post(f"{SERVICES}/pictures/remove").expect_problem(409, "invalid_transition")
    assert "another market" in str(enter(owner_api(start_node(OPTIONS)), form)["findings"])


def test_an_operator_decides_whether_pictures_move_and_their_space_is_freed(
    start_node: StartNode, bucket: s3.Bucket
) -> None:
    node = start_node(OPTIONS | {"storage.state_write_buffer_bytes": 1 << 20})
    api, seller = owner_api(node), Market(node.http, node.admin).seller()
    for seed in range(6):
        upload(seller, encode(photograph(seed, (1600, 1200), 1), quality=95))
    node.stop()
    node.restart(bucket.options | {"pictures.store": "s3"})
    assert disk_of(api)["picture_move"] is None
    assert disk_of(api)["picture_bytes"] > 9e6
    refused = api.put(f"{SERVICES}/pictures", form_of(bucket.options))
    refused.expect_problem(409, "invalid_transition")

    node.stop()
    node.restart({"pictures.move_to_bucket": True})
    wait_until_moved(api)
    wait_until(lambda: "purge_finished" in node.log_text(), "the files are rewritten", 60)
    assert sum(file.stat().st_size for file in (node.data / "state").glob("*.sst")) < 1e6


def test_no_picture_is_lost_while_a_node_dies_and_the_bucket_fails(
    start_node: StartNode, tmp_path: pathlib.Path, figure: Callable[[str], None]
) -> None:
    """RESALEHUB_MOVED_PICTURES sets the number of pictures."""
    count = int(os.environ.get("RESALEHUB_MOVED_PICTURES", "200"))
    with seaweed.Seaweed(tmp_path) as server:
        # An election on a busy machine takes longer.
        patient = {"cluster.leader_wait_ms": 20_000, "limits.request_deadline_ms": 30_000}
        nodes = start_three(start_node, OPTIONS | patient | {"cluster.partitions": 6})
        api = owner_api(nodes[0])
        sellers = [Market(nodes[0].http, nodes[0].admin).seller() for _ in range(10)]
        with concurrent.futures.ThreadPoolExecutor(3) as threads:
            added = threads.map(lambda one: add_pictures(one, count // 10, (200, 160)), sellers)
            pictures = list(itertools.chain.from_iterable(added))
        files = [download(api, one, 480, WEBP) for one in pictures]
        stopped, reads = threading.Event(), []

        def read_all_the_time(node: Node) -> None:
            visitor = Client(node.http)
            for picture, file in itertools.cycle(zip(pictures, files, strict=True)):
                if stopped.is_set():
                    return
                begun = time.monotonic()
                response = visitor.get(picture["url"], headers={"Accept": WEBP})
                is_excused = response.status == 502 and begun < server.down_until
                assert is_excused or response.body == file, response
                reads.append(response.status)

        def wait_for_copies(share: float) -> None:
            wait_until(lambda: sum(method == "PUT" for method, _ in server.requests)
                       > 2 * count * share, f"{share} of the files are copied", 300)

        with concurrent.futures.ThreadPoolExecutor(2) as threads:
            readers = [threads.submit(read_all_the_time, one) for one in nodes[:2]]
            try:
                check = enter(api, form_of(server.options))
                assert check["passed"], check
                wait_for_copies(0.2)
                nodes[2].kill()
                wait_for_copies(0.4)
                server.fail_for(3)
                wait_until_moved(api, 600)
            finally:
                stopped.set()
        for reader in readers:
            reader.result()
        assert any("picture_not_moved" in one.log_text() for one in nodes)

        returned = Client(nodes[2].restart().http, api.token)
        assert [download(returned, one, 480, WEBP) for one in pictures] == files
        assert all(download(returned, one, 160, WEBP) for one in pictures)
        wait_until_moved(returned)
        figure(f"{len(pictures)} pictures moved during {len(reads)} reads, of which "
               f"{reads.count(502)} failed, all while the bucket was down")
