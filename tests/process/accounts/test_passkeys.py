"""Passkeys of an authenticator that can lie. tests/browser/accounts/test_sign_in.py uses
Chromium's."""

import base64
import hashlib
import json
import os

import pytest
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, padding, rsa
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from harness.client import Client
from harness.codes import confirm
from harness.story import PASSWORD

LOGIN = "/v1/auth/login/passkey"
# Each has a private key and the further arguments of its function `sign`.
KEYS = {"ES256": (ec.generate_private_key(ec.SECP256R1()), ec.ECDSA(SHA256())),
        "EdDSA": (ed25519.Ed25519PrivateKey.generate(),),
        "RS256": (rsa.generate_private_key(65537, 2048), padding.PKCS1v15(), SHA256())}


def encoded(**fields):
    return {name: base64.urlsafe_b64encode(value).decode().rstrip("=")
            for name, value in fields.items()}


def cbor(value):
    def head(major, number):
        if number < 24:
            return bytes([major << 5 | number])
        return bytes([major << 5 | 25]) + number.to_bytes(2, "big")

    if isinstance(value, int):
        return head(0, value) if value >= 0 else head(1, -1 - value)
    if isinstance(value, dict):
        return head(5, len(value)) + b"".join(cbor(one) for pair in value.items() for one in pair)
    if isinstance(value, list):
        return head(4, len(value)) + b"".join(map(cbor, value))
    return head(2, len(value)) + value if isinstance(value, bytes) else (
        head(3, len(value)) + value.encode())


def cose_key(key):
    if isinstance(key, ed25519.Ed25519PublicKey):
        return {1: 1, 3: -8, -1: 6, -2: key.public_bytes(Encoding.Raw, PublicFormat.Raw)}
    numbers = key.public_numbers()
    if isinstance(key, rsa.RSAPublicKey):
        return {1: 3, 3: -257, -1: numbers.n.to_bytes(256, "big"), -2: b"\1\0\1"}
    x, y = numbers.x.to_bytes(32, "big"), numbers.y.to_bytes(32, "big")
    return {1: 2, 3: -7, -1: 1, -2: x, -3: y}


class Passkey:
    def __init__(self, person, algorithm="ES256", attests=False):
        self.person, self.credential_id = person, os.urandom(16)
        self.key, *self.scheme = KEYS[algorithm]
        public = self.key.public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
        body = encoded(**self.answer("me", type="webauthn.create"), public_key=public)
        if attests:
            body = self.attest()
        self.id = person.api.post("/v1/me/passkeys", body | {"name": "Key"}).expect(201)["id"]

    def attest(self, key_changes=None, cut=0, flags=0b1100_0101, **other):
        """Returns the body for a browser that offers only the attestation object."""
        parts = self.answer("me", type="webauthn.create", flags=flags, **other)
        data = (parts.pop("authenticator_data") + bytes(16) + b"\0\x10" + self.credential_id
                + cbor(cose_key(self.key.public_key()) | (key_changes or {}))
                + cbor({"credProtect": 2}))
        whole = cbor({"fmt": "packed", "attStmt": {"alg": -7, "sig": b"s", "x5c": [bytes(900)]},
                      "authData": data})
        return encoded(**parts, attestation_object=whole[:len(whole) - cut])

    def answer(self, source="auth", rp_id=b"localhost", flags=0b101, count=0, **other):
        api = self.person.api
        client = {"type": "webauthn.get",
                  "origin": api.get("/v1/auth/methods").json["passkey_origin"],
                  "challenge": api.post(f"/v1/{source}/passkey-challenge").json["challenge"]}
        data = hashlib.sha256(rp_id).digest() + bytes([flags]) + count.to_bytes(4, "big")
        return {"credential_id": self.credential_id, "authenticator_data": data,
                "client_data": json.dumps(client | other).encode()}

    def sign(self, **other):
        parts = self.answer(**other)
        signed = parts["authenticator_data"] + hashlib.sha256(parts["client_data"]).digest()
        return encoded(**parts, signature=self.key.sign(signed, *self.scheme),
                       user_handle=self.person.id.encode())


@pytest.mark.parametrize("algorithm", KEYS)
def test_a_signature_signs_in_once_and_is_a_fresh_proof(market, buyer, algorithm):
    confirm(buyer, "verify_email")
    buyer.api.put("/v1/me/two-steps", {"enabled": True}).expect(204)
    passkey = Passkey(buyer, algorithm)
    signed = passkey.sign()
    api = Client(market.http, market.visitor().post(LOGIN, signed).expect(200)["access_token"])
    api.post(LOGIN, signed).expect(401)
    api.delete(f"/v1/me/passkeys/{passkey.id}").expect(204)
    api.post(LOGIN, passkey.sign()).expect(401)


@pytest.mark.parametrize("algorithm", KEYS)
def test_the_attestation_object_alone_adds_a_passkey(market, buyer, algorithm):
    market.visitor().post(LOGIN, Passkey(buyer, algorithm, attests=True).sign()).expect(200)


def test_an_attestation_object_with_any_flaw_is_refused(buyer):
    passkey = Passkey(buyer)
    without = passkey.attest()
    del without["attestation_object"]
    for body in (without, passkey.attest({3: -35}), passkey.attest({-3: bytes(32)}),
                 passkey.attest({-2: b"short"}), passkey.attest(cut=1), passkey.attest(flags=0b101),
                 passkey.attest(flags=0b100_0001), passkey.attest(rp_id=b"other.example"),
                 passkey.attest() | encoded(credential_id=b"other"),
                 passkey.attest() | encoded(attestation_object=b"\xa1\x01" + b"\x81" * 9000)):
        buyer.api.post("/v1/me/passkeys", body | {"name": "Key"}).expect_problem(
            422, "validation_failed")


def test_a_new_password_removes_the_passkeys_after_a_fresh_proof(market, buyer):
    confirm(buyer, "verify_email")
    passkey, change = Passkey(buyer), {"current_password": PASSWORD, "new_password": "another one"}
    buyer.log_in()[1].post("/v1/me/password", change).expect_problem(403, "proof_required")
    market.visitor().post(LOGIN, passkey.sign()).expect(200)
    buyer.api.post("/v1/me/password", change).expect(204)
    market.visitor().post(LOGIN, passkey.sign()).expect(401)


def test_an_answer_with_any_flaw_is_refused(market, buyer, seller):
    passkey, api = Passkey(buyer), market.visitor()
    for flaw in ({"origin": "https://evil.example"}, {"rp_id": b"evil.example"}, {"flags": 1},
                 {"flags": 4}, {"type": "webauthn.create"}, {"challenge": "AAAA"}, {"source": "me"},
                 {"crossOrigin": True}):
        assert api.post(LOGIN, passkey.sign(**flaw)).status == 401, flaw
    for flaw in (encoded(user_handle=seller.id.encode()), encoded(authenticator_data=b"short"),
                 {"signature": passkey.sign()["signature"]}, {"client_data": "!"}):
        assert api.post(LOGIN, passkey.sign() | flaw).status == 401, flaw
    assert [api.post(LOGIN, passkey.sign(count=n)).status for n in (7, 7, 8)] == [200, 401, 200]
