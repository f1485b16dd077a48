"""Follows the log, and checks each line against the bytes that the chain covers."""

import datetime
import json
import struct
from collections.abc import Iterator
from types import SimpleNamespace as Thing
from typing import Any

from .encoding import sha256, unhex, whole
from .errors import Refused, too_new, want
from .feed_changes import additions_match, without_additions
from .feed_journal import (
    cut_caller,
    has_idempotency_key,
    is_deadline_step,
    is_plain_entry,
    journal_matches,
    pending_matches,
    unwrapped,
    without_idempotency_key,
)
from .formats import TYPES, chain_hash, read_command, term_text, time_text
from .gateway import Gateway
from .journal import balance_of
from .retries import LOST, RETRY_AFTER_MAX, requested_pause
from .rules import refuse_newer_rules
from .timeouts import pause

UNIX_EPOCH = datetime.datetime(1970, 1, 1, tzinfo=datetime.UTC)


def follow_log(
    gateway: Gateway,
    ledger: bytes,
    index: int,
    journal: str | None,
    pending: str | None = None,
    balances: bool = False,
) -> Iterator[dict[str, Any]]:
    option = ("&journal=all" if journal else "") + ("&pending=all" if pending else "")
    option += "&balances=1" if balances else ""
    before = ledger if index == 1 else None
    while True:
        try:
            with gateway.open(f"/v1/entries?from={index}&follow=1&payload=1{option}") as lines:
                # A line without an end is one that the connection broke in.
                for line in (line for line in lines if line.endswith(b"\n") and line.strip()):
                    try:
                        entry = json.loads(line)
                        hash = check_link(entry, index, before)
                        check_content(gateway, entry, journal, pending)
                        if balances:
                            entry["balances"] = [balance_of(b) for b in entry.get("balances", ())]
                    except (KeyError, TypeError, ValueError, AttributeError, struct.error) as err:
                        raise Refused(f"entry {index} is malformed: {err!r}") from err
                    before, index = hash, index + 1
                    yield entry
            pause(1)
        except LOST as err:
            pause(min(max(requested_pause(err), 1), RETRY_AFTER_MAX))


def check_link(entry: Any, index: int, before: bytes | None) -> bytes:
    """Requires an entry to be the next of the chain, and returns its hash."""
    want(entry["index"] == index, f"entry {index} was left out")
    before = before or unhex(entry["prev_hash"], 32)
    linked = entry.get("prev_hash", before.hex() if index == 1 else None) == before.hex()
    want(linked, f"entry {index} does not follow the one before it")
    epoch, turn = map(int, entry["term"].split("."))
    since = datetime.datetime.fromisoformat(entry["time"]) - UNIX_EPOCH
    h = Thing(term=epoch << 32 | turn, time=since // datetime.timedelta(milliseconds=1))
    h.payload_hash = unhex(entry["payload_hash"], 32)
    if entry["type"] not in TYPES:
        for h.type in range(len(TYPES), 256):  # the chain covers the number, not the name
            if chain_hash(before, index, h).hex() == entry["hash"]:
                raise too_new(f"the type of entry {index}")
    h.type = TYPES.index(entry["type"])
    hash = chain_hash(before, index, h)
    told = entry["term"], entry["time"], entry["hash"]
    want(told == (term_text(h.term), time_text(h.time), hash.hex()), f"entry {index} was altered")
    return hash


def check_content(gateway: Gateway, entry: Any, journal: str | None, pending: str | None) -> None:
    """Requires the decoded fields of an entry to be those of its payload."""
    altered = f"the content of entry {entry['index']} was altered"
    payload = unhex(entry.get("payload", ""))
    want(sha256(payload).hex() == entry["payload_hash"], altered)
    if entry["type"] == "key":  # the gateway describes it as a command, which nobody has signed
        entry.pop("command", None)
    signed = None
    if entry["type"] == "command":
        signed = check_signed_fields(entry, payload, altered)
    else:
        want("command" not in entry, altered)
    try:
        check_movements(without_additions(entry) if pending else entry, signed, journal, altered)
        want(additions_match(entry, signed) if pending else "pending_changes" not in entry, altered)
    except (Refused, KeyError, TypeError, ValueError):
        refuse_newer_rules(gateway, entry["index"])
        raise


def check_signed_fields(entry: Any, payload: bytes, altered: str) -> Thing:
    """Requires the command of a line to be the one that was signed, and returns that."""
    signed, told = whole(payload, read_command), entry["command"]
    want((told["key"], int(told["request"])) == (signed.key.hex(), signed.request), altered)
    caller, rest = cut_caller(signed.text) if signed.language == 3 else (None, signed.text)
    has_clauses = rest != signed.text
    # A ledger whose rules lack a clause refuses it, and shows it as a part of the text.
    if "caller" in told or told["status"] == "applied" or told.get("text") != signed.text:
        want(told.get("caller") == caller, altered)
        signed.text = rest
    if told.get("text", "") != signed.text:
        keyed = signed.language == 3 and has_idempotency_key(signed.text)
        wraps = rest.lstrip().startswith("Group") or told["status"] != "applied"
        want(keyed or (has_clauses and wraps), altered)
        told["text"] = (without_idempotency_key if keyed else unwrapped)(signed.text)
    return signed


def check_movements(entry: Any, signed: Thing | None, journal: str | None, altered: str) -> None:
    """Requires the movements of a line to follow from its command, by the rules known here."""
    day = entry["time"][:10]
    if entry["type"] in ("noop", "term-start"):
        want(is_deadline_step(entry, day), altered)
        return
    if signed is None:
        want(entry.keys().isdisjoint(("journal", "pending")), altered)
        return
    told = entry["command"]
    client = told.get("client")
    if "pending" in entry:
        applied = signed.language == 3 and told["status"] == "applied"
        want(applied and pending_matches(signed.text, entry["pending"], client), altered)
    if "journal" in entry:
        if signed.language == 3:
            matches = journal_matches(signed.text, entry["journal"], day, client)
        else:
            matches = bool(journal) and is_plain_entry(entry["journal"], day)
        want(matches and told["status"] == "applied", altered)
