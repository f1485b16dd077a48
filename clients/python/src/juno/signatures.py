"""Ed25519 by the rules of ZIP-215, and key files.

All nodes of a ledger have to agree on which signatures are good, and RFC 8032 leaves room there.
ZIP-215 leaves none. A signature (R, S) of a key A is good if S < L, if R and A are encodings of
points, and if 8*S*B = 8*R + 8*k*A. The library cryptography (OpenSSL) is stricter in two ways: it
checks S*B = R + k*A, without the 8, and wants R in its shortest encoding. So what the library
accepts is good, and what it refuses is checked again here, in plain Python.
"""

import hashlib
import os
import re
from typing import cast

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from .encoding import sha256, unhex
from .errors import Refused, want

P = 2**255 - 19  # the field
L = 2**252 + 27742317777372353535851937790883648493  # the order of the base point
D = -121665 * pow(121666, -1, P) % P
ROOT = pow(2, (P - 1) // 4, P)  # a square root of -1
Point = tuple[int, int, int, int]  # (X, Y, Z, T) with x = X/Z, y = Y/Z and x*y = T/Z
ZERO = (0, 1, 1, 0)


def decode_point(data: bytes) -> Point | None:
    """Returns a point, or None. ZIP-215 lets y be P or more, and x be a negative 0."""
    number = int.from_bytes(data, "little")
    sign, y = number >> 255, number % 2**255 % P
    u, v = (y * y - 1) % P, (D * y * y + 1) % P  # x*x = u/v
    x = u * v**3 * pow(u * v**7, (P - 5) // 8, P) % P
    if v * x * x % P != u:
        x = x * ROOT % P
    if v * x * x % P != u:
        return None
    if x & 1 != sign:
        x = -x % P
    return (x, y, 1, x * y % P)


def add(p: Point, q: Point) -> Point:
    a, b = (p[1] - p[0]) * (q[1] - q[0]), (p[1] + p[0]) * (q[1] + q[0])
    c, d = 2 * D * p[3] * q[3], 2 * p[2] * q[2]
    e, f, g, h = b - a, d - c, d + c, b + a
    return (e * f % P, g * h % P, f * g % P, e * h % P)


def negative(p: Point) -> Point:
    return (-p[0] % P, p[1], p[2], -p[3] % P)


BASE = cast(Point, decode_point((4 * pow(5, -1, P) % P).to_bytes(32, "little")))


def sum_of(s: int, p: Point, k: int, q: Point) -> Point:
    """Returns s*p + k*q."""
    total, both = ZERO, add(p, q)
    for bit in reversed(range(max(s.bit_length(), k.bit_length()))):
        total = add(total, total)
        term = (None, p, q, both)[(s >> bit & 1) + 2 * (k >> bit & 1)]
        if term:
            total = add(total, term)
    return total


def small_order(p: Point) -> bool:
    """Reports whether 8*p is zero."""
    for _ in range(3):
        p = add(p, p)
    return p[0] == 0 and p[1] == p[2]


def good_signature(key: bytes, message: bytes, signature: bytes) -> bool:
    try:
        Ed25519PublicKey.from_public_bytes(key).verify(signature, message)
        return True
    except (InvalidSignature, ValueError):
        pass
    a, r = decode_point(key), decode_point(signature[:32])
    s = int.from_bytes(signature[32:], "little")
    if a is None or r is None or s >= L:
        return False
    k = int.from_bytes(hashlib.sha512(signature[:32] + key + message).digest(), "little") % L
    return small_order(add(sum_of(s, BASE, k, negative(a)), negative(r)))


def check_key(key: bytes) -> None:
    """Wants a key that somebody made honestly. For one of small order anybody can sign."""
    point = decode_point(key)
    want(point and not small_order(point), f"{key.hex()} is no public key, or a weak one")
    want(int.from_bytes(key, "little") % 2**255 < P, f"public key {key.hex()} in other bytes")


def key_id(key: bytes) -> bytes:
    return sha256(key)[:8]


# The kinds of signed statements. A statement of one kind, or of one ledger, is none of another.
COMMAND, BATCH, VOTE, RESULT, MEMBERSHIP, KEY_CHANGE, POSSESSION = 1, 2, 3, 7, 9, 10, 15


def to_be_signed(kind: int, ledger: bytes, body: bytes) -> bytes:
    return b"juno1" + bytes([kind]) + ledger + body


def check_signature(
    key: bytes, kind: int, ledger: bytes, body: bytes, signature: bytes, whose: str
) -> None:
    good = good_signature(key, to_be_signed(kind, ledger, body), signature)
    want(good, f"the signature of {whose} is not one of key {key_id(key).hex()}")


def read_key(path: str | os.PathLike[str]) -> tuple[Ed25519PrivateKey, bytes]:
    """Reads a file with a client's key. Returns the secret key and the id of the public one."""
    with open(path) as file:
        text = file.read()
    only = "this client reads plain key files only"
    if "BEGIN OPENSSH PRIVATE KEY" in text:
        raise Refused(f"{path} is an encrypted or OpenSSH key; {only}: see juno key decrypt")
    if "signer ssh-agent" in text:
        raise Refused(f"{path} names a key in an SSH agent; {only}")
    found = re.fullmatch(r"juno key 1\npublic (\w{64})\nsecret (\w{64})\n", text)
    if not found:
        raise Refused(f"{path} is no key file")
    secret = Ed25519PrivateKey.from_private_bytes(unhex(found[2]))
    public = secret.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
    want(public == unhex(found[1]), f"{path}: the public key is not that of the secret")
    return secret, key_id(public)
