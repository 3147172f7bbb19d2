"""A local S3 server: moto, behind a check of Signature Version 4.

moto does not check signed addresses, so every request first passes a gate that signs it again with
botocore, Amazon's own library. The gate also compares the body with its signed hash.
"""

import base64
import hashlib
import re
import threading
from urllib.parse import unquote

from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from moto.server import create_backend_app
from werkzeug import Request, Response
from werkzeug.serving import make_server

KEY_ID, SECRET, REGION = "test-key", "test/secret+of the bucket", "eu-central-1"


def is_signed(request):
    given = request.headers.get("Authorization") or unquote(request.query_string)
    parts = dict(re.findall(r"(Credential|SignedHeaders|Signature)=([^,&]+)", given))
    if len(parts) != 3:
        return False
    query = re.sub(r"&X-Amz-Signature=\w*", "", request.query_string.decode())
    headers = {name: request.headers.get(name, "") for name in parts["SignedHeaders"].split(";")}
    again = AWSRequest(request.method, f"{request.base_url}?{query}", headers)
    again.context["timestamp"] = request.headers.get("X-Amz-Date") or request.args["X-Amz-Date"]
    signer = S3SigV4Auth(Credentials(KEY_ID, SECRET), "s3", REGION)
    signer.payload = lambda _: "UNSIGNED-PAYLOAD"  # used if no header has the body's hash
    text = signer.string_to_sign(again, signer.canonical_request(again))
    return (parts["Credential"] == signer.scope(again)
            and parts["Signature"] == signer.signature(text, again))


def has_right_hash(request):
    digest = hashlib.sha256(request.get_data()).digest()
    hashes = {"X-Amz-Content-Sha256": digest.hex(),
              "X-Amz-Checksum-Sha256": base64.b64encode(digest).decode()}
    return all(request.headers.get(name, value) == value for name, value in hashes.items())


class Bucket:
    def __init__(self, name):
        self.name = name
        self.is_down = False
        self.before_response = lambda request: None
        self.refused = []  # method and error code of each request that the gate has stopped
        self.moto = create_backend_app("s3").test_client()
        assert self.moto.put(f"/{name}").status_code == 200
        self.server = make_server("127.0.0.1", 0, Request.application(self.respond), threaded=True)
        threading.Thread(target=self.server.serve_forever, args=[0.05], daemon=True).start()
        self.options = {"s3.url": f"http://127.0.0.1:{self.server.port}/{name}",
                        "s3.region": REGION, "s3.key_id": KEY_ID, "s3.secret": SECRET}

    def respond(self, request):
        self.before_response(request)
        for is_fine, status, code in ((not self.is_down, 503, "ServiceUnavailable"),
                                      (is_signed(request), 403, "SignatureDoesNotMatch"),
                                      (has_right_hash(request), 400, "BadDigest")):
            if not is_fine:
                self.refused.append((request.method, code))
                return Response(f"<Error><Code>{code}</Code></Error>", status)
        return self.moto.open(request.full_path, method=request.method, data=request.get_data(),
                              headers=dict(request.headers))

    def sizes(self):
        """Returns the size of each object by its key."""
        listed = self.moto.get(f"/{self.name}").text
        found = re.findall(r"<Key>(.*?)</Key>.*?<Size>(\d+)", listed, re.S)
        return {key: int(size) for key, size in found}

    def close(self):
        self.server.shutdown()
