"""Pictures in an S3 bucket."""

import uuid

import pytest

from harness.client import Client
from harness.pictures import (complete, decode, download, encode, photograph, send_file,
                              start_upload, upload)
from harness.s3 import Bucket
from harness.story import Market
from harness.waiting import TIMEOUT_FACTOR, wait_until

FILE = encode(photograph())


@pytest.fixture
def bucket():
    made = Bucket(uuid.uuid4().hex)
    yield made
    made.close()


@pytest.fixture
def seller_with(start_node, bucket):
    def start(store, options=None):
        node = start_node(bucket.options | {"pictures.store": store} | (options or {}))
        return Market(node.http, node.admin).seller()

    return start


def picture_sizes(bucket):
    return {key: size for key, size in bucket.sizes().items() if key != "market"}


def test_a_wrong_secret_is_refused_by_the_server(bucket, seller_with):
    seller = seller_with("s3", {"s3.secret": "wrong"})
    response = send_file(seller.market.http, start_upload(seller, FILE), FILE)
    response.expect_problem(502, "provider_error")
    writes = [one for one in bucket.refused if one[0] != "GET"]  # a node reads the bucket's owner
    assert writes == [("PUT", "SignatureDoesNotMatch")] and not bucket.sizes()


def test_an_upload_can_be_repeated_after_an_outage(bucket, seller_with):
    seller = seller_with("s3")
    started = start_upload(seller, FILE)
    bucket.is_down = True
    send_file(seller.market.http, started, FILE).expect_problem(502, "provider_error")
    bucket.is_down = False
    picture = send_file(seller.market.http, started, FILE).expect(200)
    served = [len(download(seller.api, picture, width, "image/webp")) for width in (160, 480, 960)]
    assert sorted(served) == sorted(picture_sizes(bucket).values())
    assert decode(download(seller.api, picture)).format == "JPEG"


def test_a_direct_address_takes_one_file_once(bucket, seller_with):
    seller = seller_with("s3_direct")
    started = start_upload(seller, FILE)
    assert started["url"].startswith(bucket.options["s3.url"])
    complete(seller, started).expect_problem(409, "invalid_transition")
    for altered in ({"url": started["url"].replace("Expires=600", "Expires=601")},
                    {"url": started["url"].replace("/uploads/", "/pictures/")},
                    {"headers": started["headers"] | {"content-type": "text/html"}}):
        assert send_file(None, started | altered, FILE).status == 403
    assert send_file(None, started, FILE + b"x").status == 403
    assert send_file(None, started, FILE[::-1]).status == 400
    assert send_file(None, started, FILE).status == 200
    assert send_file(None, started, None, "GET").status == 403
    picture = complete(seller, started).expect(200)
    assert decode(download(seller.api, picture)).size == (640, 480)
    assert send_file(None, started, FILE).status == 412
    assert bucket.sizes()[f"uploads/{picture['id']}/1"] == 0


def test_a_direct_upload_counts_against_the_limit_while_it_is_read(bucket, seller_with):
    seller = seller_with("s3_direct", {"pictures.queue": 2})  # one upload for each person
    files = (FILE, encode(photograph(1)))
    first, second = (start_upload(seller, file) for file in files)
    for started, file in zip((first, second), files):
        assert send_file(None, started, file).status == 200
    meanwhile = []
    other_client = Client(seller.api.address, seller.api.token)

    def complete_second(request):
        if "/uploads/" in request.path:
            bucket.before_response = lambda _: None
            meanwhile.append(other_client.post(f"/v1/uploads/{second['upload_id']}/complete"))

    bucket.before_response = complete_second
    complete(seller, first).expect(200)
    meanwhile[0].expect_problem(503, "overloaded")
    complete(seller, second).expect(200)


def test_only_the_objects_of_used_pictures_stay_despite_an_outage(bucket, seller_with):
    seller = seller_with("s3_direct", {"pictures.upload_ms": int(2000 * TIMEOUT_FACTOR),
                                       "pictures.unused_ms": int(4000 * TIMEOUT_FACTOR)})
    used = upload(seller, FILE)
    seller.draft(images=[used["id"]])
    upload(seller, encode(photograph(1)))
    for abandoned in (encode(photograph(2)), FILE[:-100]):
        started = start_upload(seller, abandoned)
        assert send_file(None, started, abandoned).status == 200
    complete(seller, started).expect_problem(422, "image_damaged")
    bucket.is_down = True
    wait_until(lambda: ("DELETE", "ServiceUnavailable") in bucket.refused, "a deletion fails")
    bucket.is_down = False
    kept = {f"pictures/{used['id']}/1/{width}" for width in (160, 480, 960)}
    wait_until(lambda: set(picture_sizes(bucket)) == kept, "all other objects are deleted", 30, 0.2)
