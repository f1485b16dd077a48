"""Checks receipts of a Juno ledger, and talks to a ledger over HTTP.

    python3 juno.py verify receipt.json --ledger HASH

A receipt is a file that proves, without any server, that an entry is in a ledger. This program
follows docs/RECEIPTS.md and shares no code with Juno, so that two programs have to be wrong in the
same way before you believe something false. Read it from top to bottom: each part uses only those
before it.

    1. signatures       Ed25519 by the rules of ZIP-215
    2. bytes            a strict reader, and a few writers
    3. formats          what the bytes of each thing are
    4. proofs           who may vote, and what their votes prove
    5. receipts         the text of a receipt, and what is proven by it
    6. a ledger         commands, queries and the feed of a gateway
    7. the command line
"""

import argparse
import base64
import datetime
import hashlib
import http.client
import json
import os
import re
import struct
import sys
import time
import urllib.error
import urllib.request
from types import SimpleNamespace as Thing

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat


class Refused(Exception):
    """The evidence is not what it should be: nothing is proven."""


class UnprovenResult(Refused):
    """The receipt proves its entry, but too few voters signed its result. proven has the sentences
    about the entry."""

    def __init__(self, problem: str, proven: list[str]) -> None:
        super().__init__(problem)
        self.proven = proven


def want(condition, otherwise):
    if not condition:
        raise Refused(otherwise)


def sha256(*parts):
    return hashlib.sha256(b"".join(parts)).digest()


# --- 1. signatures --------------------------------------------------------------------------------
#
# All nodes of a ledger have to agree on which signatures are good, and RFC 8032 leaves room there.
# ZIP-215 leaves none. A signature (R, S) of a key A is good if S < L, if R and A are encodings of
# points, and if 8*S*B = 8*R + 8*k*A. The library cryptography (OpenSSL) is stricter in two ways: it
# checks S*B = R + k*A, without the 8, and wants R in its shortest encoding. So what the library
# accepts is good, and what it refuses is checked again here, in plain Python.

P = 2**255 - 19  # the field
L = 2**252 + 27742317777372353535851937790883648493  # the order of the base point
D = -121665 * pow(121666, -1, P) % P
ROOT = pow(2, (P - 1) // 4, P)  # a square root of -1
ZERO = (0, 1, 1, 0)  # points are (X, Y, Z, T) with x = X/Z, y = Y/Z and x*y = T/Z


def decode_point(data):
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


def add(p, q):
    a, b = (p[1] - p[0]) * (q[1] - q[0]), (p[1] + p[0]) * (q[1] + q[0])
    c, d = 2 * D * p[3] * q[3], 2 * p[2] * q[2]
    e, f, g, h = b - a, d - c, d + c, b + a
    return (e * f % P, g * h % P, f * g % P, e * h % P)


def negative(p):
    return (-p[0] % P, p[1], p[2], -p[3] % P)


BASE = decode_point((4 * pow(5, -1, P) % P).to_bytes(32, "little"))


def sum_of(s, p, k, q):
    """Returns s*p + k*q."""
    total, both = ZERO, add(p, q)
    for bit in reversed(range(max(s.bit_length(), k.bit_length()))):
        total = add(total, total)
        term = (None, p, q, both)[(s >> bit & 1) + 2 * (k >> bit & 1)]
        if term:
            total = add(total, term)
    return total


def small_order(p):
    """Reports whether 8*p is zero."""
    for _ in range(3):
        p = add(p, p)
    return p[0] == 0 and p[1] == p[2]


def good_signature(key, message, signature):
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


def check_key(key):
    """Wants a key that somebody made honestly. For one of small order anybody can sign."""
    point = decode_point(key)
    want(point and not small_order(point), f"{key.hex()} is no public key, or a weak one")
    want(int.from_bytes(key, "little") % 2**255 < P, f"public key {key.hex()} in other bytes")


def key_id(key):
    return sha256(key)[:8]


# The kinds of signed statements. A statement of one kind, or of one ledger, is none of another.
COMMAND, BATCH, VOTE, RESULT, MEMBERSHIP, KEY_CHANGE, POSSESSION = 1, 2, 3, 7, 9, 10, 15


def to_be_signed(kind, ledger, body):
    return b"juno1" + bytes([kind]) + ledger + body


def check_signature(key, kind, ledger, body, signature, whose):
    good = good_signature(key, to_be_signed(kind, ledger, body), signature)
    want(good, f"the signature of {whose} is not one of key {key_id(key).hex()}")


# --- 2. bytes -------------------------------------------------------------------------------------

U64 = 2**64 - 1


class Reader:
    """Reads bytes that have exactly one form, and refuses every other."""

    def __init__(self, data):
        self.data, self.at = data, 0

    def fixed(self, size):
        want(size <= len(self.data) - self.at, f"{size} bytes wanted at {self.at}, fewer are left")
        self.at += size
        return self.data[self.at - size : self.at]

    def number(self, size, most=U64):
        value = int.from_bytes(self.fixed(size), "big")
        want(value <= most, f"{value} at {self.at}, at most {most}")
        return value

    def version(self, *known):
        version = self.number(1)
        want(version in known, f"version {version} at {self.at}, this program knows {known}")
        return version

    def uvarint(self, most=U64):
        value, shift, byte = 0, 0, 128
        while byte >= 128:
            byte = self.number(1)
            value |= (byte & 127) << shift
            shift += 7
            want(shift <= 70, "a number that never ends")
        want(value <= most, f"{value} at {self.at}, at most {most}")
        want(byte > 0 or shift == 7, "a number that is longer than it has to be")
        return value

    def sized(self, most):
        return self.fixed(self.uvarint(most))

    def text(self, most):
        try:
            return self.sized(most).decode()
        except UnicodeDecodeError:
            raise Refused(f"the text before byte {self.at} is not UTF-8") from None

    def line(self):
        """Reads a text without control characters."""
        text = self.text(256)
        want(not re.search("[\0-\x1f\x7f-\x9f]", text), "a name with control characters")
        return text

    def name(self):
        name = self.line()
        want(name, "an empty name")
        return name

    def position(self):
        return (self.number(8), self.fixed(32))

    def list(self, most, read):
        return [read(self) for _ in range(self.uvarint(most))]

    def since(self, start):
        return self.data[start : self.at]


def whole(data, read):
    """Reads one thing, and wants nothing after it."""
    reader = Reader(data)
    value = read(reader)
    want(reader.at == len(data), f"{len(data) - reader.at} bytes left over")
    return value


def unhex(text, size=None):
    """Reads lower-case hexadecimal digits, of so many bytes."""
    data = bytes.fromhex(text)
    want(data.hex() == text and size in (None, len(data)), f"bad hexadecimal digits: {text[:80]!r}")
    return data


def uvarint(value):
    out = b""
    while value >= 128:
        out += bytes([value & 127 | 128])
        value >>= 7
    return out + bytes([value])


def sized(data):
    return uvarint(len(data)) + data


# --- 3. formats -----------------------------------------------------------------------------------
#
# Each function reads one thing that docs/RECEIPTS.md describes. What is signed or hashed is kept as
# the bytes that were read: there is only one way to write a thing, so nothing is written again.

TYPES = (None, "term-start", "command", "batch", "config", "key", "mode", "noop")
TIME_MAX = 2**63 - 1


def read_header(r):
    """What the chain needs of an entry."""
    h = Thing(term=r.number(8), time=r.number(8, TIME_MAX), type=r.number(1, 7))
    want(h.type, "an entry of type 0")
    h.payload_hash = r.fixed(32)
    return h


def read_entry(r):
    e = Thing(index=r.number(8), term=r.number(8), time=r.number(8, TIME_MAX), type=r.number(1, 7))
    want(e.index and e.type, "entry 0, or one of type 0")
    e.payload = r.sized(512 << 10)
    e.payload_hash = sha256(e.payload)
    return e


def chain_hash(before, index, e):
    """Returns the hash after entry index, from the one before it and the entry or its header."""
    numbers = struct.pack(">QQQB", index & U64, e.term, e.time, e.type)
    return sha256(b"juno1/entry", before, numbers, e.payload_hash)


def read_membership(r):
    """Who votes in an epoch, and who may change that."""
    start = r.at
    r.version(1)
    m = Thing(epoch=r.number(4))
    voters = r.list(100, lambda r: (r.number(4), r.line(), r.fixed(32)))
    observers = r.list(1000, lambda r: (r.number(4), r.line(), r.fixed(32)))
    admins = r.list(100, lambda r: (r.name(), r.fixed(32)))
    m.threshold, first_leader, checkpoints = r.uvarint(100), r.number(4), r.uvarint()
    m.bytes = r.since(start)

    m.voters = {node: key for node, _, key in voters}
    m.admins = {key_id(key): key for _, key in admins}
    everybody = [each[-1] for each in voters + observers + admins]
    m.keys = {key_id(key): key for key in everybody}
    for names in ([v[0] for v in voters], [o[0] for o in observers], [a[0] for a in admins]):
        want(all(a < b for a, b in zip(names, names[1:])), "members that are not in order")
    nodes = [node for node, _, _ in voters + observers]
    want(0 not in nodes and len(set(nodes)) == len(nodes), "a node that is there twice, or node 0")
    want(len(m.keys) == len(everybody) and bytes(8) not in m.keys, "a key that is there twice")
    want(m.threshold <= len(admins), "more approvals wanted than there are administrators")
    want(first_leader in m.voters and checkpoints, "no voter leads, or no checkpoints")
    m.faulty = (len(voters) - 1) // 3  # so many voters may lie,
    m.quorum = (len(voters) + m.faulty + 2) // 2  # so many decide
    return m


def read_genesis(r):
    """What a ledger begins with. Its hash is the name of the ledger."""
    g = Thing(version=r.version(1, 2))
    r.number(8, TIME_MAX), r.fixed(32), r.number(1, 1)  # created, nonce, open
    g.membership = read_membership(r)
    g.clients = r.list(10000, lambda r: (r.name(), r.number(1), r.fixed(32)))
    if g.version == 2:
        want(r.number(1) in (1, 2), "contracts of a version that this program does not know")
    g.ledger = sha256(b"juno1/genesis", r.data)
    want(g.membership.epoch == 0, "a genesis of a later epoch")
    want(all(role in (1, 2) for _, role, _ in g.clients), "a client that is no client")
    want(len({name for name, _, _ in g.clients}) == len(g.clients), "a client that is there twice")
    ids = {key_id(key) for _, _, key in g.clients}
    want(len(ids) == len(g.clients) and bytes(8) not in ids, "a client's key that is there twice")
    for key in [*g.membership.keys.values(), *(key for _, _, key in g.clients)]:
        check_key(key)
    return g


def read_vote(r):
    """What a node says of its log, signed. Only what it has prepared matters here."""
    start = r.at
    r.version(1)
    v = Thing(term=r.number(8), node=r.number(4))
    flags = r.number(1, 3)
    if flags & 1:
        r.position()  # accepted
    v.prepared = r.position() if flags & 2 else None
    r.position()  # committed
    v.body = r.since(start)
    v.key, v.signature = r.fixed(8), r.fixed(64)
    want(v.node, "a vote of node 0")
    return v


def read_certificate(r):
    """Votes that make an entry final, and the headers of the entries that they speak of."""
    c = read_proof(r)
    want(c.headers, "a certificate that cannot be checked alone")
    return c


def read_proof(r):
    """A certificate as a log has them, which may leave the headers to the log."""
    r.version(1)
    want(r.number(1) == 2, "no commit certificate")
    detached = r.number(1, 1)
    c = Thing(term=r.number(8), at=r.position(), votes=r.list(100, read_vote), headers=[])
    if detached:
        c.before, first = r.fixed(32), read_header(r)
        c.headers = [first, *r.list(65536, read_header)]
    return c


def read_approvals(r, most=1200):
    approvals = r.list(most, lambda r: (r.fixed(8), r.fixed(64)))
    want(approvals == sorted(dict(approvals).items()), "approvals that are not in order")
    return approvals


def read_change(r):
    """The payload of the entry that ends an epoch: the next membership, and who agrees."""
    r.version(1)
    change = Thing(previous=r.fixed(32), next=read_membership(r))
    change.body = r.since(0)
    change.possessed, change.approvals = read_approvals(r), read_approvals(r)
    return change


def read_command(r):
    r.version(1)
    c = Thing(kind=COMMAND, form=r.number(1, 2), key=r.fixed(8), request=r.uvarint())
    c.expires, c.language, c.text = r.uvarint(), r.number(1), r.text(64 << 10)
    c.gas, c.cosigners = 0, []
    if c.form == 2:
        c.gas, c.cosigners = r.uvarint(), r.list(63, lambda r: r.fixed(8))
        want(c.gas or c.cosigners, "a long form without a reason")
        want(c.cosigners == sorted({*c.cosigners} - {c.key}), "cosigners that are not in order")
    c.cosigned = r.since(0)
    c.signature = r.fixed(64) if c.form != 1 else None
    c.cosignatures = [r.fixed(64) for _ in c.cosigners]
    c.body = c.cosigned + b"".join(c.cosignatures)  # the sender signs last
    want(c.request, "request 0")
    return c


def read_batch_head(r):
    """One signature over many commands, by the root of a Merkle tree."""
    r.version(1)
    h = Thing(kind=BATCH, key=r.fixed(8), first=r.uvarint(), count=r.uvarint(4095))
    h.root, h.body = r.fixed(32), r.since(0)
    h.signature = r.fixed(64)
    want(h.count and h.first and h.first + h.count <= U64, "a batch without commands or numbers")
    return h


def read_key_change(r):
    """A client's key is registered (1), rotated (2) or revoked (3)."""
    r.version(1)
    o = Thing(kind=KEY_CHANGE, action=r.number(1), key=r.fixed(8), request=r.uvarint())
    o.client, o.role, o.new, o.ends = r.name(), r.number(1), r.fixed(32), r.fixed(8)
    o.unsigned, o.possessed = r.since(0), r.fixed(64)
    o.body = r.since(0)
    o.signature = r.fixed(64)
    want(o.action in (1, 2, 3) and o.role in (1, 2) and o.request, "no change of a client's key")
    want(any(o.new) == any(o.possessed) == (o.action != 3), "with or without a new key")
    want(any(o.ends) == (o.action != 1), "with or without a key that ends")
    return o


def read_result(r):
    """What a command gave. The message is for people, and nodes need not agree on it."""
    start = r.at
    version, status = r.version(1, 2), r.number(1)
    x = Thing(status=status, code=r.text(32), value=r.text(64 << 10))
    if version == 2:
        want(r.uvarint(), "a program that cost nothing")
        r.text(128), r.fixed(32)  # the place of a refusal, and the hash of the effects
    x.hash = sha256(b"juno1/result", r.since(start))
    x.message = r.text(64 << 10)
    code = {1: "", 2: "E(-[A-Z0-9]+)+"}.get(status)
    want(code is not None and re.fullmatch(code, x.code), f"status {status} with code {x.code!r}")
    return x


def read_answer(r):
    """What a node says that a command gave, signed."""
    r.version(1)
    a = Thing(node=r.number(4), client=r.name(), request=r.number(8), command=r.fixed(32))
    a.at = r.position()
    want(a.node and a.request and a.at[0], "an answer of nobody or to nothing")
    head = r.since(0)
    a.result = read_result(r)
    a.body = head + a.result.hash
    a.key, a.signature = r.fixed(8), r.fixed(64)
    return a


# --- 4. proofs ------------------------------------------------------------------------------------

CONFIG = 4  # the type of the entry that ends an epoch


def epoch_of(term):
    return term >> 32


def check_order(headers):
    """Wants neither terms nor times to go back, and an epoch to end at its last entry only."""
    for e, after in zip(headers, headers[1:]):
        epoch = epoch_of(e.term) + (e.type == CONFIG)
        want(epoch_of(after.term) == epoch, "an entry of another epoch")
        want(after.term >= e.term and after.time >= e.time, "a term or a time that goes back")


def check_certificate(ledger, members, c):
    """Wants a quorum of the members to have prepared the certificate's entry: then it is final."""
    index, hash = c.at
    first, hashes = c.headers[0], {}
    before = c.before
    for i, header in enumerate(c.headers, index):
        before = hashes[i] = chain_hash(before, i, header)
    want(index and hashes[index] == hash, "a certificate of another entry than it brings")
    check_order(c.headers)
    # A vote for a later entry holds for this one only if both are of one term (Raft, figure 8).
    ends = first.type == CONFIG and epoch_of(first.term) == epoch_of(c.term)
    want(first.term == c.term or ends, "a certificate of another term than its entry")
    want(epoch_of(c.term) == members.epoch, f"a certificate not of epoch {members.epoch}")
    voted = []
    for v in c.votes:
        whose = f"node{v.node}"
        key = members.voters.get(v.node)
        want(key and v.node not in voted and v.term == c.term, f"a vote of {whose} that counts not")
        voted.append(v.node)
        on_chain = v.prepared and hashes.get(v.prepared[0]) == v.prepared[1]
        want(on_chain, f"a vote of {whose} for something else")
        want(v.key == key_id(key), f"a vote under a key that is not that of {whose}")
        check_signature(key, VOTE, ledger, v.body, v.signature, whose)
    want(len(voted) >= members.quorum, f"{len(voted)} votes, {members.quorum} are a quorum")
    return voted


def next_epoch(ledger, epoch, before, entry, certificate):
    """Proves who votes after an epoch, from its last entry: a quorum of the epoch committed it, its
    administrators approved it, and whoever is new has shown to have his secret key."""
    members, at = epoch.members, (entry.index, chain_hash(before, entry.index, entry))
    want(entry.type == CONFIG and at == certificate.at, "an epoch that ends with another entry")
    want(entry.index > epoch.begin[0] and entry.time >= epoch.time, "an epoch that ends too early")
    want(entry.index > 1 or before == ledger, "a first entry that does not follow the genesis")
    check_certificate(ledger, members, certificate)

    change = whole(entry.payload, read_change)
    check_change(ledger, members, change)
    return Thing(members=change.next, begin=at, time=entry.time)


def check_change(ledger, members, change):
    """Wants a change to follow the present membership, and everybody to agree who has to."""
    want(change.previous == sha256(b"juno1/config", members.bytes), "a change of other members")
    want(change.next.epoch == members.epoch + 1, "an epoch that is not the next one")
    check_approvals(ledger, members, MEMBERSHIP, change)
    new = change.next.keys.keys() - members.keys.keys()
    want(new == dict(change.possessed).keys(), "not one proof of possession for each new key")
    for id, signature in change.possessed:
        key = change.next.keys[id]
        check_key(key)
        check_signature(key, POSSESSION, ledger, change.body, signature, "possession")


def check_approvals(ledger, members, kind, change):
    """Wants as many administrators to have signed a change as the membership says."""
    want(len(change.approvals) >= members.threshold > 0, "a change that too few approved")
    for id, signature in change.approvals:
        want(id in members.admins, f"an approval by {id.hex()}, who is no administrator")
        check_signature(members.admins[id], kind, ledger, change.body, signature, "approval")


def in_force(epochs, term, at):
    """Returns the epoch of a term, and wants a position to lie in it."""
    number = epoch_of(term)
    want(number < len(epochs), f"epoch {number}, whose members are not proven")
    want(at[0] > epochs[number].begin[0], f"an entry of epoch {number} before it began")
    if number + 1 < len(epochs):
        end = epochs[number + 1].begin
        want(at[0] < end[0] or at == end, f"an entry of epoch {number} after it ended")
    return epochs[number]


def check_final(ledger, epochs, c):
    """Wants a certificate to be one of the epochs that are proven. Returns that, and who voted."""
    epoch = in_force(epochs, c.term, c.at)
    voted = check_certificate(ledger, epoch.members, c)
    last = epoch is epochs[-1] or c.headers[0].type != CONFIG
    want(last or c.at == epochs[epoch.members.epoch + 1].begin, "an epoch with two ends")
    want(c.headers[0].time >= epoch.time, "an entry older than its epoch")
    return epoch, voted


def merkle_root(leaf, place, count, path):
    """Returns the root that a path leads to, from leaf number place of count (RFC 6962)."""
    path = list(path)
    while count > 1:
        if place ^ 1 < count:  # there is a neighbour
            want(path, "a path that is too short")
            pair = (leaf, path.pop(0)) if place % 2 == 0 else (path.pop(0), leaf)
            leaf = sha256(b"\1", *pair)
        place, count = place // 2, (count + 1) // 2
    want(not path, "a path that is too long")
    return leaf


# --- 5. receipts ----------------------------------------------------------------------------------


def time_text(millis):
    """Returns a time as the ledger writes it, also after the year 9999."""
    cycles, rest = divmod(millis, 146097 * 86400000)  # 400 years
    t = datetime.datetime(1970, 1, 1) + datetime.timedelta(milliseconds=rest)
    return f"{t.year + 400 * cycles:04}-{t:%m-%dT%H:%M:%S}.{rest % 1000:03}Z"


def term_text(term):
    return f"{epoch_of(term)}.{term % 2**32}"


def exact_integer(token: str) -> int:
    """Returns the value of a JSON number in any spelling: 50, 50.0, 5e1 or 500E-1."""
    want(len(token) <= 100, "a number of more than 100 characters")
    mantissa, _, exponent = token.lower().partition("e")
    before, _, fraction = mantissa.partition(".")
    digits = (before + fraction).rstrip("0")
    if digits in ("", "-"):
        return 0
    zeros = int(exponent or 0) + len(before) - len(digits)
    value = int(digits) * 10**zeros if 0 <= zeros < 20 else -1
    want(0 <= value <= U64, f"{token} is not an integer from 0 to 2^64-1")
    return value


def unique_keys(pairs: list[tuple[str, object]]) -> dict[str, object]:
    fields: dict[str, object] = {}
    for key, value in pairs:
        want(key not in fields, f"duplicate key {key[:40]!r}")
        fields[key] = value
    return fields


def parse_json(data: bytes | str) -> object:
    """Parses a receipt, in UTF-8 or in the UTF-16 that a byte order mark announces."""
    data = data.encode() if isinstance(data, str) else data
    text = data.decode("utf-16" if data[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8-sig")
    numbers = {"parse_int": exact_integer, "parse_float": exact_integer}
    return json.loads(text, object_pairs_hook=unique_keys, **numbers)


def canonical(value: object) -> str:
    """Writes equal values as equal text. Python's == would take true for 1."""
    return json.dumps(value, sort_keys=True)


def present(**fields):
    return {name: value for name, value in fields.items() if value not in (None, "", 0, [])}


def read_claimed(w):
    """Reads the result that a receipt claims: the only part that stands there in words alone."""
    status, code, value, message = (w[name] for name in ("status", "code", "value", "message"))
    words = {"status": status, "code": code, "value": value, "message": message}
    data, gas = bytes([("ok", "refused").index(status) + 1]), w.get("gas", 0)
    data += sized(code.encode()) + sized(value.encode())
    if gas:
        want(type(gas) is int and 0 < gas <= U64, "gas that is no number")
        words |= present(gas=gas, at=w.get("at"), effects=w["effects"])
        data += uvarint(gas) + sized(w.get("at", "").encode()) + unhex(w["effects"], 32)
    data = bytes([2 if gas else 1]) + data + sized(message.encode())
    result = whole(data, read_result)
    result.words = words
    return result


# Names have none of these, nor a line feed.
SPACES = re.compile("[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]")


def unbase64(text):
    data = base64.b64decode(text.encode("ascii"), validate=True)
    want(base64.b64encode(data).decode() == text, f"bad base64: {text[:80]!r}")
    return data


def read_checkpoint(signed):
    """Reads what witnesses cosign: how many entries there are, and the root of the tree over them."""
    want(len(signed.encode()) <= 64 << 10, "a checkpoint of more than 64 KiB")
    want(not re.search("[\0-\x09\x0b-\x1f]", signed), "a checkpoint with control characters")
    text, blank, signatures = signed.rpartition("\n\n")
    lines, more = text.split("\n"), signatures.split("\n")
    want(blank and more.pop() == "" and 0 < len(more) <= 100, "a checkpoint without signatures")
    want(len(lines) >= 3 and all(lines), "a checkpoint without origin, size and root")
    c = Thing(text=text + "\n", origin=lines[0], root=unbase64(lines[2]), signatures=[])
    want(re.fullmatch("0|[1-9][0-9]{0,18}", lines[1]), "a size that is no number")
    c.size = int(lines[1])
    want(c.size < 2**63 and len(c.root) == 32, "a size or a root that cannot be")
    for line in more:
        dash, name, data = line.split(" ", 2)
        want(dash == "—" and name and not SPACES.search(name), "a signature of nobody")
        c.signatures.append((name, unbase64(data)))
        want(len(c.signatures[-1][1]) >= 5, "a signature that is none")
    return c


def read_witness(text):
    """Reads the public key of a witness, NAME+HASH+KEY."""
    try:
        name, id, key = text.split("+", 2)
        key = unbase64(key)
    except ValueError:
        raise Refused(f"{text[:80]!r} is not the key of a witness") from None
    want(name and not SPACES.search(name) and len(key) == 33 and key[0] == 4, "no witness's key")
    check_key(key[1:])
    want(sha256(name.encode(), b"\n", key)[:4].hex() == id, f"a part of the key of {name} is wrong")
    return Thing(name=name, id=unhex(id), key=key[1:])


def read_receipt(text):
    """Reads the text of a receipt. What it says in words has to be what its bytes say."""
    want(len(text) <= 32 << 20, "a receipt of more than 32 MiB")
    try:
        w = parse_json(text)
        entry, batch, result = w["entry"], w.get("batch"), w.get("result")
        r = Thing(genesis=whole(unhex(w["genesis"]), read_genesis))
        r.before = unhex(entry["previous_hash"], 32)
        r.entry = whole(unhex(entry["bytes"]), read_entry)
        read = {2: read_command, 3: read_batch_head, 5: read_key_change}.get(r.entry.type)
        r.signed = read and whole(r.entry.payload, read)
        r.signer = unhex(w["signer"], 32) if "signer" in w else None
        r.cosigners = [unhex(key, 32) for key in w.get("cosigners", [])]
        r.head = batch and whole(unhex(batch["head"]), read_batch_head)
        r.path = [unhex(hash, 32) for hash in batch["path"]] if batch else []
        r.result = result and read_claimed(result)
        r.answers = [whole(unhex(a["bytes"]), read_answer) for a in w["answers"]]
        r.links = [whole(unhex(link), read_header) for link in w["links"]]
        r.certificate = whole(unhex(w["certificate"]["bytes"]), read_certificate)
        r.epochs = []
        for e in w["epochs"]:
            last, proof = whole(unhex(e["entry"]), read_entry), unhex(e["certificate"])
            r.epochs.append((unhex(e["previous_hash"], 32), last, whole(proof, read_certificate)))
        r.seen, r.way = None, []
        if "witnessed" in w:
            r.seen = read_checkpoint(w["witnessed"]["checkpoint"])
            r.way = [unhex(hash, 32) for hash in w["witnessed"]["path"]]
        want(canonical(w) == canonical(in_words(r, w)), "words that are not those of its bytes")
    except (KeyError, TypeError, ValueError, AttributeError, RecursionError) as err:
        raise Refused(f"this is no receipt: {type(err).__name__} {err}") from err
    want(len(r.links) <= 65536 and len(r.epochs) <= 4096, "too many links or epochs")
    want(len(r.way) <= 64, "a path that is too long")
    return r


def in_words(r, w):
    """Returns what the text of a receipt has to be. Only hexadecimal digits are taken from w."""
    e, c, s, h = r.entry, r.certificate, r.signed, r.head
    entry = {"index": e.index, "hash": chain_hash(r.before, e.index, e).hex()}
    entry |= {"term": term_text(e.term), "time": time_text(e.time), "type": TYPES[e.type]}
    if TYPES[e.type] == "command":
        words = {"key": s.key.hex(), "request": s.request, "expires": s.expires}
        words |= {"language": s.language, "text": s.text}
        entry["command"] = words | present(gas=s.gas, cosigners=[key.hex() for key in s.cosigners])
    entry |= {"previous_hash": w["entry"]["previous_hash"], "bytes": w["entry"]["bytes"]}
    batch = h and {"place": s.request - h.first, "count": h.count}
    batch = h and batch | {"head": w["batch"]["head"], "path": list(w["batch"]["path"])}
    nodes = [f"node{v.node}" for v in c.votes]
    proof = {"index": c.at[0], "term": term_text(c.term), "nodes": nodes}
    answers, epochs = [], []
    for a, of in zip(r.answers, w["answers"]):
        answers.append({"node": f"node{a.node}", "bytes": of["bytes"]})
    for (_, last, _), of in zip(r.epochs, w["epochs"]):
        hexadecimal = {name: of[name] for name in ("previous_hash", "entry", "certificate")}
        epochs.append({"index": last.index} | hexadecimal)
    seen = r.seen and {"checkpoint": w["witnessed"]["checkpoint"], "path": [h.hex() for h in r.way]}
    return {
        "format": "juno receipt 2" if seen else "juno receipt 1",
        "cluster": r.genesis.ledger.hex(),
        "entry": entry,
        **present(signer=r.signer and w["signer"], cosigners=[key.hex() for key in r.cosigners]),
        **present(batch=batch, result=r.result and r.result.words),
        "answers": answers,
        "links": list(w["links"]),
        "certificate": proof | {"bytes": w["certificate"]["bytes"]},
        "epochs": epochs,
        "genesis": w["genesis"],
        **present(witnessed=seen),
    }


# What every proof rests upon, in the words of juno verify.
ASSUMPTION = (
    "assumed: nobody has the keys of a third or more of the voters of any epoch, however old: "
    "whoever has can write another history from there on, and only an entry that you know shows it"
)


# What stands in its place where witnesses have cosigned.
WITNESS_ASSUMPTION = (
    "assumed: one of these witnesses is honest, and has forgotten nothing: "
    "whoever has the keys of all of them can show another history"
)


def verify(text, pinned=None, witnesses=(), least=None):
    """Returns the sentences that a receipt proves, or raises Refused. pinned is the ledger that it
    must be of. All of it rests on ASSUMPTION, unless you name the keys of witnesses: then so many of
    them, or all, must have seen the entry. A result that too few voters signed raises
    UnprovenResult."""
    r = read_receipt(text)
    e, c, ledger = r.entry, r.certificate, r.genesis.ledger
    want(pinned in (None, ledger), f"it is of ledger {ledger.hex()}")
    epochs = [Thing(members=r.genesis.membership, begin=(0, ledger), time=0)]
    for end in r.epochs:
        epochs.append(next_epoch(ledger, epochs[-1], *end))

    epoch, voted = check_final(ledger, epochs, c)

    # The chain: the receipt's entry is that of the certificate, or lies before it.
    want(e.index > 1 or r.before == ledger, "a first entry that does not follow the genesis")
    here = at = (e.index, chain_hash(r.before, e.index, e))
    in_force(epochs, e.term, at)
    if at != c.at:
        for link in r.links:
            at = (at[0] + 1, chain_hash(at[1], at[0] + 1, link))
            in_force(epochs, link.term, at)
        want(at == (c.at[0] - 1, c.before), "a chain that does not lead to the certificate")
        check_order([e, *r.links, c.headers[0]])
    else:
        want(not r.links, "links that lead nowhere")

    m = epoch.members
    what = f"entry {e.index} ({TYPES[e.type]}) of {time_text(e.time)}"
    said = [
        f"proven: {what} is in ledger {ledger.hex()}",
        f"proven: its chain hash is {here[1].hex()}, and with it everything before it",
        f"because {len(voted)} of the {len(m.voters)} voters of epoch {m.epoch} signed that entry "
        f"{c.at[0]} is final: {', '.join(f'node{node}' for node in voted)}",
    ]
    said += check_signer(r)
    result, problem = check_result(r, here, epochs[-1].members)
    said += result
    said += check_seen(r, here, [read_witness(key) for key in witnesses], least)
    said.append(f"assumed: at most {m.faulty} of those {len(m.voters)} voters lie")
    said.append(WITNESS_ASSUMPTION if witnesses else ASSUMPTION)
    if pinned is None:
        said.append("not proven: that this is the ledger you mean; name it with --ledger")
    if problem:
        raise UnprovenResult(problem, said)
    return said


def owner(r, key):
    for name, _, known in r.genesis.clients:
        if known == key:
            return f"proven: the genesis says that this is a key of {name!r}"
    return "attested only: whose key that is; the genesis does not know it, the voters accepted it"


def check_signer(r):
    """Checks what clients signed: a command, its batch, or a change of a key."""
    s, ledger = r.signed, r.genesis.ledger
    if s is None:
        want(not (r.signer or r.cosigners or r.head), "a signer, of an entry that has none")
        return []
    said, by = "it", s
    if s.kind == COMMAND:
        said = f"request {s.request}, {s.text!r}"
    if s.kind == COMMAND and s.form == 1:
        by = r.head
        want(by and by.key == s.key, "a command of a batch, without the head of its batch")
        place = s.request - by.first
        want(0 <= place < by.count, "a command that is not in its batch")
        root = merkle_root(sha256(b"\0", r.entry.payload), place, by.count, r.path)
        want(root == by.root, "a command that is not in its batch")
    else:
        want(not r.head, "a batch, of an entry that is in none")
    want(r.signer and key_id(r.signer) == by.key, "the key of somebody who did not sign")
    check_key(r.signer)
    check_signature(r.signer, by.kind, ledger, by.body, by.signature, "the client")
    lines = [f"proven: key {by.key.hex()} signed {said}", owner(r, r.signer)]

    keys = list(r.cosigners)
    for id, signature in zip(s.cosigners, s.cosignatures) if s.kind == COMMAND else ():
        if keys and key_id(keys[0]) == id:
            check_key(keys[0])
            check_signature(keys[0], COMMAND, ledger, s.cosigned, signature, "a cosigner")
            lines += [f"proven: key {id.hex()} signed it too", owner(r, keys.pop(0))]
        else:
            lines.append(f"not proven: that key {id.hex()} signed it, which it names")
    want(not keys, "a key of no cosigner")
    return lines


def check_result(r, at, members):
    """Checks the answers of nodes. One more than can lie have to say the same. Returns the
    sentences about the result, and why it is not proven, if the receipt has one that is not."""
    s, result, answers = r.signed, r.result, r.answers
    if result is None:
        want(not answers, "answers without a result")
        more = "; the receipt holds no result, and the command may have been refused"
        return ["not claimed: what came of it" + more * (s.kind == COMMAND)] if s else [], None
    want(hasattr(s, "request"), "a result of an entry that has none")
    client = next((name for name, _, key in r.genesis.clients if key == r.signer), None)
    answered = set()
    for a in answers:
        client = client or a.client
        want(a.client == client and a.request == s.request and a.at == at, "an answer about others")
        want(a.command == r.entry.payload_hash, "an answer about another command")
        want(a.result.hash == result.hash, "an answer with another result")
        key = members.voters.get(a.node)
        want(key and a.node not in answered, f"an answer of node{a.node}, who is no voter or twice")
        want(a.key == key_id(key), f"an answer under a key that is not that of node{a.node}")
        check_signature(key, RESULT, r.genesis.ledger, a.body, a.signature, f"node{a.node}")
        answered.add(a.node)
    if answers:  # no node signs the message: this detects an edit, and proves nothing
        same = any(a.result.message == result.message for a in answers)
        want(same, "a message that is not that of any answer")
    if len(answered) <= members.faulty:
        return [], (
            f"the result is not proven: it has {len(answered)} of the {members.faulty + 1} voter "
            "signatures that it needs; the entry itself is proven"
        )
    words = " ".join(filter(None, (r.result.words["status"], result.code)))
    words += f" {result.value!r}" if result.value else ""
    return [
        f"proven: its result is {words}; voters of epoch {members.epoch} who signed that: "
        f"{len(answered)}, it takes {members.faulty + 1}"
    ], None


def check_seen(r, at, witnesses, least):
    """Checks what witnesses have seen: the entry, in the one history that they show to everybody."""
    c, seen = r.seen, {}
    if c:
        want(c.origin == "juno/" + r.genesis.ledger.hex(), "a checkpoint of another ledger")
        want(at[0] <= c.size, "an entry that witnesses have not seen")
        root = merkle_root(sha256(b"\0", at[1]), at[0] - 1, c.size, r.way)
        want(root == c.root, "an entry that is not the one that witnesses have seen")
    if not witnesses:
        want(not least, f"{least} of 0 witnesses: name their keys")
        return ["not checked: which witnesses have seen it; name their keys"] if c else []
    want(c, "a receipt that says nothing of witnesses")
    for name, data in c.signatures:
        for w in witnesses:
            if (name, data[:4]) != (w.name, w.id) or w.key in seen:
                continue
            seconds, signature = int.from_bytes(data[4:12], "big"), data[12:]
            good = len(signature) == 64 and seconds <= 253402300799
            message = f"cosignature/v1\ntime {seconds}\n{c.text}".encode()
            want(good and good_signature(w.key, message, signature), f"{name} did not sign that")
            seen[w.key] = f"{name} has seen it in the one history that it knows"
            seen[w.key] += f", at {time_text(seconds * 1000)} or before"
    least = len(witnesses) if least is None else least
    want(len({w.key for w in witnesses}) == len(witnesses), "two witnesses with the same key")
    want(1 <= least <= len(witnesses), f"{least} of {len(witnesses)} witnesses")
    want(len(seen) >= least, f"{len(seen)} witnesses have cosigned, want {least}")
    return [f"proven: {line}" for line in seen.values()]


# --- 6. a ledger ----------------------------------------------------------------------------------


class Problem(Exception):
    """What a gateway says instead of an answer."""


class Unavailable(Problem):
    """There is no answer now. What was asked for may have happened: a proxy says this, too."""


class Unknown(Exception):
    """Nobody said what became of a command: it may be in the ledger, or get there later. Sign no
    other one: submit(err.payload) sends the same bytes again, which are executed once."""

    def __init__(self, payload):
        super().__init__("the command may be in the ledger: submit the same payload again")
        self.payload = payload


# What a connection that breaks gives, or a gateway that is away.
LOST = (OSError, http.client.HTTPException, Unavailable)


class Ledger:
    """A ledger behind a gateway (juno gateway DIR).

    ledger = Ledger("http://127.0.0.1:7180", key="books/keys/alice.key")
    ledger.send("transfer(alice->bob, 10%1)")
    ledger.query("SELECT name, balance FROM accounts WHERE name = ?", "bob")
    """

    def __init__(self, url, key=None, token=None, pinned=None):
        """key is a file with the client's key; pinned is the ledger's hash, if you know it."""
        self.url, self.token, self.key, self.next = url, token, key and read_key(key), 0
        genesis = base64.b64decode(self.ask("/v1/genesis")["genesis"])
        self.hash = whole(genesis, read_genesis).ledger
        want(pinned in (None, self.hash), f"{url} serves ledger {self.hash.hex()}")

    def open(self, path, body=None):
        headers = {"Content-Type": "application/json"}
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        data = json.dumps(body).encode() if body else None
        try:
            request = urllib.request.Request(self.url + path, data, headers)
            return urllib.request.urlopen(request, timeout=60)
        except urllib.error.HTTPError as err:
            kind = Unavailable if err.code in (408, 429) or err.code >= 500 else Problem
            raise kind(f"{err.code}: {err.read(4096).decode(errors='replace')}") from None

    def ask(self, path, body=None):
        with self.open(path, body) as answer:
            try:
                return json.load(answer)
            except ValueError:
                raise Unavailable("an answer that was cut off") from None

    def sign(self, text, language=None, expires=0):
        """Returns the bytes of a command. They can be submitted again and again, and run once."""
        secret, id = self.key
        self.next = self.next or self.ask(f"/v1/keys/{id.hex()}")["next_request"]
        language = language_of(text) if language is None else language
        body = b"\1\0" + id + uvarint(self.next) + uvarint(expires) + bytes([language])
        body += sized(text.encode())
        self.next += 1
        return body + secret.sign(to_be_signed(COMMAND, self.hash, body))

    def submit(self, payload, tries=8):
        """Returns what became of a signed command: its status is applied or refused. Raises Problem
        if the gateway refuses it, and Unknown if nobody answers within some seconds."""
        lost = None
        for n in range(tries):
            time.sleep(2**n / 20 if lost else 0)
            try:
                return self.ask("/v1/commands", {"command": base64.b64encode(payload).decode()})
            except LOST as err:
                lost = err
            except Problem as err:
                if not lost:
                    raise
                raise Unknown(payload) from err  # it is silent about the times before
        raise Unknown(payload) from lost

    def send(self, text, tries=8):
        """Signs a command and submits it."""
        return self.submit(self.sign(text), tries)

    def query(self, sql, *args):
        """Returns the rows. Amounts are texts, exactly as they are: "12.5", "1%3"."""
        return self.ask("/v1/query", {"sql": sql, "args": args})["rows"]

    def receipt(self, index):
        """Returns the text of the receipt of an entry. verify says what it proves."""
        with self.open(f"/v1/entries/{index}/receipt") as answer:
            return answer.read()

    def follow(self, index=1):
        """Yields every entry from one on, for ever. The chain shows that none is left out."""
        before = None
        while True:
            try:
                with self.open(f"/v1/entries?from={index}&follow=1") as lines:
                    # A line without an end is one that the connection broke in.
                    whole = (line for line in lines if line.endswith(b"\n") and line.strip())
                    for e in map(json.loads, whole):
                        want(before in (None, e["prev_hash"]), f"entry {index} was left out")
                        yield e
                        before, index = e["hash"], index + 1
            except LOST:
                pass
            time.sleep(1)


MARK = "##CODE"
ADMIN_VERB = re.compile(
    r"(CreateAccount|CreateCurrency|AdjustAccount|ObserveAccounts?|CommandInputQuery"
    r"|EnableContracts)([ \t\r\n]|\Z)"
)
JOURNAL_VERB = re.compile(
    r'(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|Group)([ \t\r\n"{]|\Z)'
)
# A string, a comment, or the beginning of a Hoplite primitive, which is the group.
PRIMITIVE = re.compile(r'"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)', re.DOTALL)


def language_of(text: str) -> int:
    """Returns the number of the language to sign a command with (docs/RECEIPTS.md)."""
    text = text.lstrip(" \t\r\n")
    marked = MARK in text
    if JOURNAL_VERB.match(text) and (not marked or marks_are_text(text, program=False)):
        return 3
    if marked and text[0] in "(;" and marks_are_text(text, program=True):
        return 2
    if ADMIN_VERB.match(text):
        return 0
    return 1 if text.startswith("transfer(") or marked or any(PRIMITIVE.findall(text)) else 2


def marks_are_text(text: str, program: bool) -> bool:
    """Says whether every MARK is in a string or a comment, and all strings and parentheses are
    closed. Outside parentheses only a program has comments."""
    depth, quoted, comment, escaped = 0, False, False, False
    for i, c in enumerate(text):
        if comment:
            comment = c != "\n"
        elif quoted:
            quoted, escaped = escaped or c != '"', not escaped and c == "\\"
        elif c == "\\" or text.startswith(MARK, i):
            return False
        else:
            quoted, comment = c == '"', c == ";" and (program or depth > 0)
            depth += (c == "(") - (c == ")")
    return not quoted and depth == 0


def read_key(path):
    """Reads a file with a client's key. Returns the secret key and the id of the public one."""
    with open(path) as file:
        found = re.fullmatch(r"juno key 1\npublic (\w{64})\nsecret (\w{64})\n", file.read())
    want(found, f"{path} is no key file")
    secret = Ed25519PrivateKey.from_private_bytes(unhex(found[2]))
    public = secret.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
    want(public == unhex(found[1]), f"{path}: the public key is not that of the secret")
    return secret, key_id(public)


# --- 7. the command line --------------------------------------------------------------------------


def verify_file(path, pinned, **witnesses):
    with open(path, "rb") as file:
        return verify(file.read(), pinned, **witnesses)


def main(check=verify_file):
    parser = argparse.ArgumentParser(description="Says what a file of a Juno ledger proves.")
    parser.add_argument("verb", choices=["verify"])
    parser.add_argument("file", help="what juno receipt or juno snapshot export wrote")
    parser.add_argument("--ledger", type=bytes.fromhex, help="hash of the ledger that you mean")
    if check is verify_file:
        parser.add_argument("--witness", action="append", default=[], dest="witnesses",
                            help="key of a witness that must have seen it; may be repeated")
        parser.add_argument("--least", type=int, help="so many of the witnesses are enough")
    asked = vars(parser.parse_args())
    del asked["verb"]
    try:
        print(*check(asked.pop("file"), asked.pop("ledger"), **asked), sep="\n", flush=True)
    except OSError as err:
        print(f"error: {err}", file=sys.stderr, flush=True)
        os._exit(1)  # sys.exit would flush the failed output again
    except Refused as err:
        print(f"NOT PROVEN: {err}", file=sys.stderr, flush=True)
        if isinstance(err, UnprovenResult):
            print(*err.proven, sep="\n")
        return 3
    return 0


if __name__ == "__main__":
    sys.exit(main())
