"""Imitations of the OpenID Connect endpoints of Microsoft, Apple, Okta and Zitadel.

They follow the providers' documents and the reports of their users, and refuse what those refuse.
Each signs in `person` without a question.
"""

import base64
import hashlib
import html
import http.client
import http.server
import json
import re
import secrets
import threading
import time
from urllib.parse import parse_qsl, unquote, urlencode, urlsplit

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, padding, rsa, utils
from cryptography.hazmat.primitives.hashes import SHA256

KEYS = {"RS256": rsa.generate_private_key(65537, 2048),
        "ES256": ec.generate_private_key(ec.SECP256R1()),
        "EdDSA": ed25519.Ed25519PrivateKey.generate()}


def encode(value):
    data = value if isinstance(value, bytes) else json.dumps(value).encode()
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def decode(text):
    return base64.urlsafe_b64decode(text + "==")


def public_jwk(algorithm):
    key = KEYS[algorithm].public_key()
    if algorithm == "EdDSA":
        raw = key.public_bytes(serialization.Encoding.Raw, serialization.PublicFormat.Raw)
        return {"kty": "OKP", "crv": "Ed25519", "x": encode(raw)}
    numbers = key.public_numbers()
    if algorithm == "RS256":
        return {"kty": "RSA", "n": encode(numbers.n.to_bytes(256, "big")), "e": "AQAB"}
    return {"kty": "EC", "crv": "P-256", "x": encode(numbers.x.to_bytes(32, "big")),
            "y": encode(numbers.y.to_bytes(32, "big"))}


def sign_token(algorithm, claims):
    text = encode({"alg": algorithm, "kid": algorithm, "typ": "JWT"}) + "." + encode(claims)
    scheme = {"RS256": [padding.PKCS1v15(), SHA256()], "ES256": [ec.ECDSA(SHA256())], "EdDSA": []}
    signature = KEYS[algorithm].sign(text.encode(), *scheme[algorithm])
    if algorithm == "ES256":
        signature = b"".join(n.to_bytes(32, "big") for n in utils.decode_dss_signature(signature))
    return f"{text}.{encode(signature)}"


class Refusal(Exception):
    def __init__(self, status, error, description=None):
        self.status = status
        self.body = {"error": error} | ({"error_description": description} if description else {})


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        url = urlsplit(self.path)
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        serve = getattr(self.server, "serve_" + url.path.split("/")[-1].replace("-", "_"), None)
        try:
            if not serve:
                raise Refusal(404, "not_found")
            reply = serve(dict(parse_qsl(body or url.query)), self.headers)
        except Refusal as refusal:
            reply = refusal.status, {}, json.dumps(refusal.body)
        status, fields, text = reply if isinstance(reply, tuple) else (200, {}, json.dumps(reply))
        self.send_response(status)
        for name, value in ({"Content-Type": "application/json"} | fields).items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(text.encode())

    do_POST = do_GET

    def log_message(self, *_):
        pass


class Provider(http.server.ThreadingHTTPServer):
    path = ""
    client_id, client_secret = "shop", "open~sesame"
    methods = ["client_secret_basic", "client_secret_post"]
    algorithm = "RS256"
    wrong_client = 401, "invalid_client"
    wrong_code = 400, "invalid_grant"

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.base = f"http://127.0.0.1:{self.server_port}"
        self.issuer = self.base + self.path
        self.person = "ida@example.org"
        self.more_claims = {}  # of the ID token; None removes one
        self.denial = None  # the error with which the browser is sent back
        self.grants, self.sessions = {}, {}
        threading.Thread(target=self.serve_forever, args=[0.02], daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def options(self):
        return {"oidc.issuer": self.issuer, "oidc.name": type(self).__name__,
                "oidc.client_id": self.client_id, "oidc.client_secret": self.client_secret}

    def subject(self):
        return hashlib.sha256(self.person.encode()).hexdigest()[:20]

    def claims(self):
        return {}

    def user_information(self):
        return {"sub": self.subject(), "name": "Ida Berg", "email": self.person,
                "email_verified": True}

    def serve_openid_configuration(self, *_):
        return {"issuer": self.issuer, "authorization_endpoint": f"{self.base}/authorize",
                "token_endpoint": f"{self.base}/token", "jwks_uri": f"{self.base}/keys",
                "userinfo_endpoint": f"{self.base}/userinfo",
                "token_endpoint_auth_methods_supported": self.methods}

    def serve_keys(self, *_):
        return {"keys": [public_jwk(one) | {"use": "sig", "kid": one} for one in KEYS]}

    def serve_authorize(self, query, _):
        if query["client_id"] != self.client_id:
            raise Refusal(400, "invalid_client")
        self.grants[code := secrets.token_urlsafe()] = query
        return self.send_back(query, (self.denial or {"code": code}) | {"state": query["state"]})

    def send_back(self, query, response):
        return 302, {"Location": f"{query['redirect_uri']}?{urlencode(response)}"}, ""

    def check_client(self, form, authorization):
        given = [form.get("client_id"), form.get("client_secret")]
        if authorization:
            pair = base64.b64decode(authorization.removeprefix("Basic ")).decode()
            given = [unquote(part) for part in pair.split(":")]
        if given != [self.client_id, self.client_secret]:
            raise Refusal(*self.wrong_client)

    def serve_token(self, form, headers):
        self.check_client(form, headers["Authorization"])
        grant = self.grants.pop(form["code"], None)
        challenge = encode(hashlib.sha256(form["code_verifier"].encode()).digest())
        if not grant or [grant["redirect_uri"], grant["code_challenge"]] != [
                form["redirect_uri"], challenge]:
            raise Refusal(*self.wrong_code)
        now = int(time.time())
        claims = {"iss": self.issuer, "aud": self.client_id, "sub": self.subject(), "iat": now,
                  "exp": now + 600, "nonce": grant["nonce"]} | self.claims() | self.more_claims
        self.sessions[token := secrets.token_urlsafe()] = self.user_information()
        return {"token_type": "Bearer", "access_token": token, "id_token": sign_token(
            self.algorithm, {name: value for name, value in claims.items() if value is not None})}

    def serve_userinfo(self, _, headers):
        return self.sessions[headers["Authorization"].removeprefix("Bearer ")]


class Microsoft(Provider):
    """The endpoint for all tenants. It never says whether an address is verified."""

    path = "/common/v2.0"
    tenant = "aaaabbbb-0000-cccc-1111-dddd2222eeee"
    key_tenant = "{tenantid}"  # the tenant for which the keys may sign
    wrong_client = 401, "invalid_client", "AADSTS7000215: Invalid client secret provided."
    wrong_code = 400, "invalid_grant", "AADSTS54005: The code was already redeemed."

    def serve_openid_configuration(self, *_):
        return super().serve_openid_configuration() | {
            "issuer": self.base + "/{tenantid}/v2.0", "tenant_region_scope": None}

    def serve_keys(self, *_):
        return {"keys": [public_jwk("RS256") | {"issuer": f"{self.base}/{self.key_tenant}/v2.0"}]}

    def claims(self):
        return {"iss": f"{self.base}/{self.tenant}/v2.0", "tid": self.tenant, "ver": "2.0",
                "name": "Ida Berg", "preferred_username": self.person, "email": self.person}

    def user_information(self):
        return {"sub": self.subject(), "name": "Ida Berg"}


class Apple(Provider):
    """Posts its response, and takes as the secret only a token that the client's key has signed."""

    client_id, client_secret = "org.example.shop", None
    methods = ["client_secret_post"]
    wrong_client = 400, "invalid_client"
    wrong_code = 400, "invalid_grant", "The code has expired or has been revoked."

    def __init__(self, folder):
        super().__init__()
        self.key, self.key_file = ec.generate_private_key(ec.SECP256R1()), folder / "AuthKey.p8"
        self.key_file.write_bytes(self.key.private_bytes(
            serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8,
            serialization.NoEncryption()))
        self.seen = set()

    def options(self):
        return super().options() | {"oidc.apple_team_id": "TEAM567890",
                                    "oidc.apple_key_id": "KEY4567890",
                                    "oidc.apple_key_file": self.key_file}

    def serve_openid_configuration(self, *_):
        document = super().serve_openid_configuration()
        del document["userinfo_endpoint"]
        return document

    def send_back(self, query, response):
        if not set(query["scope"].split()) <= {"openid", "email", "name"}:
            raise Refusal(400, "invalid_scope")
        if query.get("response_mode") != "form_post":
            raise Refusal(400, "invalid_request", "response_mode must be form_post")
        if "code" in response and self.person not in self.seen:
            self.seen.add(self.person)
            response["user"] = json.dumps(
                {"name": {"firstName": "Ida", "lastName": "Bergström"}, "email": self.person})
        fields = "".join(f'<input type="hidden" name="{name}" value="{html.escape(value)}">'
                         for name, value in response.items())
        return 200, {"Content-Type": "text/html; charset=utf-8"}, (
            f'<link rel="icon" href="data:,"><form method="post" action="{query["redirect_uri"]}">'
            f"{fields}</form><script>document.forms[0].submit()</script>")

    def check_client(self, form, _):
        try:
            header, claims, signature = form["client_secret"].split(".")
            numbers = (int.from_bytes(decode(signature)[at:at + 32], "big") for at in (0, 32))
            self.key.public_key().verify(utils.encode_dss_signature(*numbers),
                                         f"{header}.{claims}".encode(), ec.ECDSA(SHA256()))
        except (KeyError, ValueError, InvalidSignature):
            raise Refusal(*self.wrong_client) from None
        token = json.loads(decode(header)) | json.loads(decode(claims))
        wanted = {"alg": "ES256", "kid": "KEY4567890", "iss": "TEAM567890", "aud": self.issuer,
                  "sub": self.client_id}
        if not (wanted.items() <= token.items() and form["client_id"] == self.client_id
                and token["iat"] <= time.time() < token["exp"] < time.time() + 15_777_000):
            raise Refusal(*self.wrong_client)

    def claims(self):
        return {"email": self.person, "email_verified": "true", "is_private_email": "true",
                "nonce_supported": True}


class Okta(Provider):
    """Only its user endpoint says whether the address is verified."""

    path = "/oauth2/default"
    wrong_client = 401, "invalid_client", "The client secret supplied is invalid."
    wrong_code = 400, "invalid_grant", "The authorization code is invalid or has expired."

    def check_client(self, form, authorization):
        if authorization and "client_id" in form:
            raise Refusal(401, "invalid_request", "Cannot supply multiple client credentials.")
        super().check_client(form, authorization)

    def claims(self):
        return {"ver": 1, "amr": ["pwd"], "name": "Ida Berg", "email": self.person}


class Zitadel(Provider):
    """Its token is also for the project and its other clients, and has no address."""

    client_id = "328859038248927902@shop"
    wrong_client = 400, "invalid_client", "invalid secret"
    wrong_code = 400, "invalid_grant", "Errors.AuthRequest.NoCode"

    def claims(self):
        return {"aud": [self.client_id, "328859038232151180@wiki", "328859038097867422"],
                "azp": self.client_id, "client_id": self.client_id}


def follow(api):
    """Starts a flow and follows it as a browser does. Returns it with the provider's response."""
    started = api.post("/v1/auth/oidc").expect(200)
    url = urlsplit(started["url"])
    connection = http.client.HTTPConnection(url.netloc)
    connection.request("GET", f"{url.path}?{url.query}")
    response = connection.getresponse()
    page, location = response.read().decode(), response.getheader("Location")
    assert response.status < 400, page
    if not location:
        fields = re.findall(r'name="(\w+)" value="([^"]*)"', page)
        form = urlencode({name: html.unescape(value) for name, value in fields}).encode()
        posted = api.post(urlsplit(re.search(r'action="([^"]*)"', page)[1]).path, form, headers={
            "Content-Type": "application/x-www-form-urlencoded", "Origin": f"http://{url.netloc}"})
        posted.expect(303)
        location = posted.field("Location")
    back = urlsplit(location)
    assert (back.netloc, back.path) == (api.address, "/sign-in/provider")
    return {"flow": started["flow"]} | dict(parse_qsl(back.query or back.fragment))
