"""Atomic batches that the client signs (docs/FORMATS.md).

A conflict may be about any of a batch's request numbers, and is not proven. Instead the first
command has an idempotency key, so the batch is applied once however often it is signed.
"""

import base64
import secrets
from collections.abc import Sequence
from typing import Any

from .encoding import Reader, sha256, sized, uvarint
from .errors import NumberTooOld, Problem
from .formats import read_batch_head
from .gateway import Gateway
from .language import language_of
from .signatures import BATCH, to_be_signed
from .submission import Outcome, tagged_request
from .writes import in_group, quote

ATOMIC_HEAD = b"\2"  # the version of the head; a command begins with 1
LONG_BATCH_MIN = 1025  # more commands than fit beside others in the ledger's window of numbers
LONG_BATCH_GAP = 1 << 22  # more numbers than other workers use while such a batch is on its way


def far_ahead(number: int) -> int:
    """Returns the first request number of a long batch, given the next unused one."""
    return number + LONG_BATCH_GAP + secrets.randbelow(LONG_BATCH_GAP)


def keyed_texts(texts: Sequence[str], key: str) -> list[str]:
    """Gives the first command a key, and a digest of all. Ledgers keep that: it must not change."""
    digest = sha256(b"juno1/client-batch", "\n".join(texts).encode())[:16].hex()
    return [in_group(f'Group key {quote(key)} digest "{digest}"', texts[0]), *texts[1:]]


def root_of(payloads: Sequence[bytes]) -> bytes:
    """Returns the root of the Merkle tree over payloads (RFC 6962)."""
    level = [sha256(b"\0", payload) for payload in payloads]
    while len(level) > 1:
        odd = level[-1:] if len(level) % 2 else []
        level = [sha256(b"\1", *pair) for pair in zip(level[::2], level[1::2])] + odd
    return level[0]


def sign_batch(
    key: tuple[Any, bytes], ledger: bytes, first: int, tag: int, texts: Sequence[str]
) -> bytes:
    """Returns the bytes of an atomic batch of commands, numbered from first."""
    secret, id = key
    start, expires = b"\1\1" + id, uvarint(tag)
    commands = [
        start + uvarint(number) + expires + bytes([language_of(text)]) + sized(text.encode())
        for number, text in enumerate(texts, first)
    ]
    body = ATOMIC_HEAD + id + uvarint(first) + uvarint(len(commands)) + root_of(commands)
    return b"".join([body, secret.sign(to_be_signed(BATCH, ledger, body)), *map(sized, commands)])


def first_command(payload: bytes) -> bytes:
    r = Reader(payload)
    read_batch_head(r)
    return r.sized(512 << 10)


def submit_batch_once(gateway: Gateway, payload: bytes) -> Outcome:
    """The command of the outcome is the first of the batch."""
    try:
        outcome: Outcome = gateway.ask("/v1/batches", {"batch": base64.b64encode(payload).decode()})
    except Problem as err:
        first = tagged_request(first_command(payload)) if err.status == 409 else None
        if first is None:
            raise
        old = NumberTooOld(
            f"409: the gateway says that the requests from {first} on are used or too old, "
            "which cannot be verified: check that the batch is not in the log before you send it "
            "again"
        )
        old.details = err.details
        raise old from None
    outcome["command"] = base64.b64encode(first_command(payload)).decode()
    return outcome
