"""Batches that the client signs (docs/internals/FORMATS.md).

A conflict may be about any of a batch's request numbers, and is not proven. Instead the first
command has an idempotency key, so the batch is applied once however often it is signed. Of
independent commands, each has one.
"""

import base64
import re
import secrets
from collections.abc import Sequence
from typing import Any

from .encoding import Reader, sha256, sized, uvarint
from .errors import NumberTooOld, Problem, Unavailable
from .formats import read_batch_head
from .gateway import Gateway
from .language import language_of
from .signatures import BATCH, to_be_signed
from .submission import Outcome, tagged_request
from .writes import in_group, quote

ATOMIC_HEAD = b"\2"  # the version of the head; a command begins with 1
EACH_HEAD = b"\0\1"  # a mark, and the version of the head of independent commands
EACH_TEXT_BYTES_MAX = 512 << 10  # a gateway takes only few larger batches at once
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
    key: tuple[Any, bytes],
    ledger: bytes,
    first: int,
    tag: int,
    texts: Sequence[str],
    head: bytes = ATOMIC_HEAD,
) -> bytes:
    """Returns the bytes of a batch of commands, numbered from first."""
    secret, id = key
    start, expires = b"\1\1" + id, uvarint(tag)
    commands = [
        start + uvarint(number) + expires + bytes([language_of(text)]) + sized(text.encode())
        for number, text in enumerate(texts, first)
    ]
    body = head[-1:] + id + uvarint(first) + uvarint(len(commands)) + root_of(commands)
    signature = secret.sign(to_be_signed(BATCH, ledger, body))
    return b"".join([head[:-1], body, signature, *map(sized, commands)])


def first_texts(texts: Sequence[str], most: int) -> Sequence[str]:
    """Returns the independent commands that make the next batch. A program begins one, because only
    the first outcome can have a notice beside its value."""
    most, size = min(most, LONG_BATCH_MIN - 1), 0
    for i, text in enumerate(texts[:most]):
        if size > EACH_TEXT_BYTES_MAX or (i and re.search(r'\b(Do|run)\s*"[^A-Za-z]', text)):
            return texts[:i]
        size += len(text.encode())
    return texts[:most]


def first_commands(payload: bytes, count: int) -> list[bytes]:
    r = Reader(payload.removeprefix(EACH_HEAD[:1]))
    read_batch_head(r)
    return [r.sized(512 << 10) for _ in range(count)]


def first_command(payload: bytes) -> bytes:
    return first_commands(payload, 1)[0]


def post_batch(gateway: Gateway, path: str, payload: bytes) -> Any:
    try:
        return gateway._ask_write(path, {"batch": base64.b64encode(payload).decode()})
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


def submit_each_once(gateway: Gateway, payload: bytes, count: int) -> list[Outcome]:
    """Returns the outcomes up to the first command for which the batch's budget did not suffice."""
    outcomes: list[Outcome] = post_batch(gateway, "/v1/batches/each", payload)["outcomes"]
    if len(outcomes) != count:
        raise Unavailable(f"the gateway has {len(outcomes)} outcomes for {count} commands")
    for i, command in enumerate(first_commands(payload, count)):
        if i and outcomes[i].get("code") == "E-BATCH":
            return outcomes[:i]
        outcomes[i]["command"] = base64.b64encode(command).decode()
    return outcomes


def submit_batch_once(gateway: Gateway, payload: bytes) -> Outcome:
    """The command of the outcome is the first of the batch."""
    outcome: Outcome = post_batch(gateway, "/v1/batches", payload)
    outcome["command"] = base64.b64encode(first_command(payload)).decode()
    return outcome
