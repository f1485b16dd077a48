"""The binary formats of a ledger.

Each function reads one thing that docs/internals/VERIFIERS.md describes. What is signed or hashed
is kept as the bytes that were read: there is only one way to write a thing, so nothing is written
again.
"""

import datetime
import re
import struct
from types import SimpleNamespace as Thing
from typing import Any

from .encoding import U64, Reader, sha256, uvarint
from .errors import too_new, want
from .signatures import BATCH, COMMAND, KEY_CHANGE, check_key, key_id

TYPES = (None, "term-start", "command", "batch", "config", "key", "mode", "noop")
TIME_MAX = 2**63 - 1
DEAL_TAG = 5 << 48  # the expiry index of a deal is this number plus its deadline


def read_type(r: Reader) -> int:
    type = r.number(1)
    if type >= len(TYPES):
        raise too_new(f"an entry of type {type}")
    return type


def read_header(r: Reader) -> Thing:
    """What the chain needs of an entry."""
    h = Thing(term=r.number(8), time=r.number(8, TIME_MAX), type=read_type(r))
    want(h.type, "an entry of type 0")
    h.payload_hash = r.fixed(32)
    return h


def read_entry(r: Reader) -> Thing:
    e = Thing(index=r.number(8), term=r.number(8), time=r.number(8, TIME_MAX), type=read_type(r))
    want(e.index and e.type, "entry 0, or one of type 0")
    e.payload = r.sized(512 << 10)
    e.payload_hash = sha256(e.payload)
    return e


def chain_hash(before: bytes, index: int, e: Thing) -> bytes:
    """Returns the hash after entry index, from the one before it and the entry or its header."""
    numbers = struct.pack(">QQQB", index & U64, e.term, e.time, e.type)
    return sha256(b"juno1/entry", before, numbers, e.payload_hash)


def read_membership(r: Reader) -> Thing:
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
    m.names = {key_id(key): name for name, key in admins}
    everybody = [each[-1] for each in voters + observers + admins]
    m.keys = {key_id(key): key for key in everybody}
    groups: list[list[Any]] = [voters, observers, admins]
    for names in ([each[0] for each in group] for group in groups):
        want(all(a < b for a, b in zip(names, names[1:])), "members that are not in order")
    nodes = [node for node, _, _ in voters + observers]
    want(0 not in nodes and len(set(nodes)) == len(nodes), "a node that is there twice, or node 0")
    want(len(m.keys) == len(everybody) and bytes(8) not in m.keys, "a key that is there twice")
    want(m.threshold <= len(admins), "more approvals wanted than there are administrators")
    want(first_leader in m.voters and checkpoints, "no voter leads, or no checkpoints")
    m.faulty = (len(voters) - 1) // 3  # so many voters may lie,
    m.quorum = (len(voters) + m.faulty + 2) // 2  # so many decide
    return m


def read_genesis(r: Reader) -> Thing:
    """What a ledger begins with. Its hash is the name of the ledger, unless that was recovered."""
    g = Thing(version=r.version(1, 2, 3), recoveries=[])
    start = r.at - (g.version < 3)
    founding = r.version(1, 2, 3) if g.version == 3 else g.version
    want(founding < 3, "a recovered genesis inside another")
    _, nonce, _ = r.number(8, TIME_MAX), r.fixed(32), r.number(1, 1)  # created, nonce, open
    g.membership = read_membership(r)
    g.clients = read_clients(r)
    contracts = r.number(1) if founding == 2 else None
    want(contracts in (None, 1, 2), "contracts of a version that this program does not know")
    g.upgraded = contracts == 2 and nonce.startswith(b"juno1/rules") and nonce[11] >= 3
    g.rules = nonce[11] if g.upgraded else 0  # 0 stands for those before version 3
    g.protected = g.upgraded and nonce[12:20] == b"/protect"
    want(not g.protected or g.membership.threshold, "client protection without administrators")
    g.ledger = g.origin = sha256(b"juno1/genesis", r.since(start))
    if g.version == 3:
        g.recoveries, epoch = r.list(64, read_recovery), 0
        want(g.recoveries, "a recovered ledger without a recovery")
        for each in g.recoveries:
            epoch += len(each.ends) + 1
            want(each.predecessor == g.ledger, "a recovery of another ledger")
            want(epoch_of(each.term) + 1 == each.next.epoch == epoch, "a recovery of another epoch")
            g.ledger = each.at[1]
    want(g.membership.epoch == 0, "a genesis of a later epoch")
    ids = {key_id(key) for _, _, key in g.clients}
    want(len(ids) == len(g.clients) and bytes(8) not in ids, "a client's key that is there twice")
    for key in g.membership.keys.values():
        check_key(key)
    return g


def read_clients(r: Reader) -> list[tuple[str, int, bytes]]:
    clients = r.list(10000, lambda r: (r.name(), r.number(1), r.fixed(32)))
    want(all(role in (1, 2) for _, role, _ in clients), "a client that is no client")
    want(len({name for name, _, _ in clients}) == len(clients), "a client that is there twice")
    for _, _, key in clients:
        check_key(key)
    return clients


def read_recovery(r: Reader) -> Thing:
    """One entry after a certified head. Its chain hash is the name of the recovered ledger."""
    x = Thing(ends=r.list(65536, lambda r: (r.fixed(32), read_entry(r), read_any_proof(r))))
    x.term, x.time, payload = r.number(8), r.number(8, TIME_MAX), r.sized(512 << 10)
    x.certificate = read_any_proof(r) if r.number(1, 1) else None
    x.approvals, x.halts = read_approvals(r, 100), read_approvals(r, 100)
    p = Reader(payload)
    flagged = p.version(2, 3) == 3
    x.previous, x.next = p.fixed(32), read_membership(p)
    x.predecessor, x.head = p.fixed(32), p.position()
    flags = p.number(1, 15) if flagged else 0
    want(flags or not flagged, "a recovery of version 3 without flags")
    x.halted, x.rewound, x.sandbox = bool(flags & 1), bool(flags & 4), bool(flags & 8)
    x.clients = read_clients(p) if x.sandbox else []
    want(p.at == len(payload), "bytes left over in a recovery")
    want(x.head[0] < 2**63 - 1, "a recovery after too many entries")
    for key in x.next.keys.values():
        check_key(key)
    header = Thing(term=x.term, time=x.time, type=4, payload_hash=sha256(payload))
    x.at = (x.head[0] + 1, chain_hash(x.head[1], x.head[0] + 1, header))
    # The entry's certificate has no votes, and exactly these bytes.
    x.end = struct.pack(
        ">3BQQ32sx32sQQB32sx", 1, 2, 1, x.term, *x.at, x.head[1], *vars(header).values()
    )
    return x


def read_vote(r: Reader) -> Thing:
    """What a node says of its log, signed."""
    start = r.at
    r.version(1)
    v = Thing(term=r.number(8), node=r.number(4))
    flags = r.number(1, 3)
    v.accepted = r.position() if flags & 1 else None
    v.prepared = r.position() if flags & 2 else None
    v.committed = r.position()
    v.body = r.since(start)
    v.key, v.signature = r.fixed(8), r.fixed(64)
    want(v.node, "a vote of node 0")
    return v


def read_certificate(r: Reader) -> Thing:
    """Votes that make an entry final, and the headers of the entries that they speak of."""
    c = read_proof(r)
    want(c.headers, "a certificate that cannot be checked alone")
    return c


def read_proof(r: Reader) -> Thing:
    """A certificate as a log has them, which may leave the headers to the log."""
    c = read_any_proof(r)
    want(not c.prepare, "no commit certificate")
    return c


def read_any_proof(r: Reader) -> Thing:
    """A commit certificate, or a prepare certificate, which only a recovery has."""
    start = r.at
    r.version(1)
    kind, detached = r.number(1, 2), r.number(1, 1)
    want(kind, "a certificate of kind 0")
    c = Thing(term=r.number(8), at=r.position(), votes=r.list(100, read_vote), headers=[])
    if detached:
        c.before, first = r.fixed(32), read_header(r)
        c.headers = [first, *r.list(65536, read_header)]
    c.prepare, c.bytes = kind == 1, r.since(start)
    return c


def read_approvals(r: Reader, most: int = 1200) -> list[tuple[bytes, bytes]]:
    approvals = r.list(most, lambda r: (r.fixed(8), r.fixed(64)))
    want(approvals == sorted(dict(approvals).items()), "approvals that are not in order")
    return approvals


def read_change(r: Reader) -> Thing:
    """The payload of the entry that ends an epoch: the next membership, and who agrees."""
    r.version(1)
    change = Thing(previous=r.fixed(32), next=read_membership(r))
    change.body = r.since(0)
    change.possessed, change.approvals = read_approvals(r), read_approvals(r)
    return change


def is_deal_tag(number: int) -> bool:
    return 0 < number - DEAL_TAG < 253_402_300_800_000


def cosigned_body(key: bytes, request: int, expires: int, terms: bytes) -> bytes:
    """Returns a command of form 2 without signatures. terms are its bytes from the language on."""
    return b"\1\2" + key + uvarint(request) + uvarint(expires) + terms


def read_command(r: Reader) -> Thing:
    r.version(1)
    c = Thing(kind=COMMAND, form=r.number(1, 2), key=r.fixed(8), request=r.uvarint())
    c.expires, start, c.language, c.text = r.uvarint(), r.at, r.number(1), r.text(64 << 10)
    c.gas, c.cosigners = 0, []
    if c.form == 2:
        c.gas, c.cosigners = r.uvarint(), r.list(63, lambda r: r.fixed(8))
        want(c.gas or c.cosigners, "a long form without a reason")
        want(c.cosigners == sorted({*c.cosigners} - {c.key}), "cosigners that are not in order")
    c.cosigned, c.terms = r.since(0), r.since(start)
    c.signature = r.fixed(64) if c.form != 1 else None
    c.cosignatures = [r.fixed(64) for _ in c.cosigners]
    c.body = c.cosigned + b"".join(c.cosignatures)  # the sender signs last
    c.deal = bool(c.cosigners) and is_deal_tag(c.expires)
    if c.deal:
        c.cosigned = cosigned_body(c.key, c.expires, 1, c.terms)
    want(c.request, "request 0")
    return c


def read_batch_head(r: Reader) -> Thing:
    """One signature over many commands, by the root of a Merkle tree."""
    atomic = r.version(1, 2) == 2
    h = Thing(kind=BATCH, atomic=atomic, key=r.fixed(8), first=r.uvarint())
    h.count = r.uvarint(110_000 if atomic else 4095)
    h.root, h.body = r.fixed(32), r.since(0)
    h.signature = r.fixed(64)
    want(h.count and h.first and h.first + h.count <= U64, "a batch without commands or numbers")
    return h


def read_key_change(r: Reader) -> Thing:
    """A client's key is registered (1), rotated (2), revoked (3) or replaced (4)."""
    version = r.version(1, 2, 3)
    o = Thing(kind=KEY_CHANGE, action=r.number(1), key=r.fixed(8), request=r.uvarint())
    o.version, start = version, r.at
    o.client, o.role, o.new = r.name(), r.number(1), r.fixed(32)
    o.requested, o.ends = b"juno1/request" + r.since(start) + b"\0", r.fixed(8)
    if version == 3:  # a new client with a scope or a quota
        prefixes, quota = [r.name() for _ in range(r.uvarint(32))], r.uvarint((1 << 63) - 1)
        want((prefixes or quota) and o.action == o.role == 1, "limits of no new client")
    o.approved = b"juno1/key-approval" + bytes([o.action]) + r.since(start)
    o.unsigned, o.possessed = r.since(0), r.fixed(64)
    o.approvals = read_approvals(r, 100) if version > 1 else []
    o.body = r.since(0)
    o.signature = r.fixed(64)
    actions = (1, 2, 3) if version == 1 else (1, 3, 4)
    want(o.action in actions and o.role in (1, 2) and o.request, "no change of a client's key")
    want(any(o.new) == any(o.possessed) == (o.action != 3), "with or without a new key")
    want(any(o.ends) == (o.action != 1), "with or without a key that ends")
    return o


def read_result(r: Reader) -> Thing:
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


def read_answer(r: Reader) -> Thing:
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


def time_text(millis: int) -> str:
    """Returns a time as the ledger writes it, also after the year 9999."""
    cycles, rest = divmod(millis, 146097 * 86400000)  # 400 years
    t = datetime.datetime(1970, 1, 1) + datetime.timedelta(milliseconds=rest)
    return f"{t.year + 400 * cycles:04}-{t:%m-%dT%H:%M:%S}.{rest % 1000:03}Z"


def epoch_of(term: int) -> int:
    return term >> 32


def term_text(term: int) -> str:
    return f"{epoch_of(term)}.{term % 2**32}"
