"""Checkpoints that witnesses have cosigned.

Names have none of these, nor a line feed.
"""

import base64
import re
from collections.abc import Sequence
from types import SimpleNamespace as Thing

from .encoding import Position, sha256, unhex
from .errors import Refused, want
from .formats import time_text
from .proofs import merkle_root
from .signatures import check_key, good_signature

SPACES = re.compile("[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]")


def unbase64(text: str) -> bytes:
    data = base64.b64decode(text.encode("ascii"), validate=True)
    want(base64.b64encode(data).decode() == text, f"bad base64: {text[:80]!r}")
    return data


def read_checkpoint(signed: str) -> Thing:
    """Reads what witnesses cosign: the number of entries, and the root of the tree over them."""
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


def read_witness(text: str) -> Thing:
    """Reads the public key of a witness, NAME+HASH+KEY."""
    try:
        name, id, encoded = text.split("+", 2)
        key = unbase64(encoded)
    except ValueError:
        raise Refused(f"{text[:80]!r} is not the key of a witness") from None
    want(name and not SPACES.search(name) and len(key) == 33 and key[0] == 4, "no witness's key")
    check_key(key[1:])
    want(sha256(name.encode(), b"\n", key)[:4].hex() == id, f"a part of the key of {name} is wrong")
    return Thing(name=name, id=unhex(id), key=key[1:])


def check_seen(r: Thing, at: Position, witnesses: Sequence[Thing], least: int | None) -> list[str]:
    """Checks what witnesses have seen: the entry, in the one history that they show to all."""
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
