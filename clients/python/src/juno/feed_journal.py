"""Derives what a feed line says of a journal command from the text that was signed.

The ledger applied the text, so it is well formed. What only execution determines is not compared:
the postings of Reverse and of a program, and the entries after a program or a Do in a group.
"""

import itertools
import re
from collections.abc import Iterator
from typing import Any

from .amounts import amount_text

JOURNAL_TOKEN = re.compile(r'"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+', re.DOTALL)
JOURNAL_ESCAPE = re.compile(r"\\u\{(\w+)\}|\\(.)")
KEYED_GROUP = re.compile(
    r'Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}',
    re.DOTALL,
)
HEADER_FIELDS = {"ref": "reference", "memo": "memo"}


def unquote(token: str) -> str:
    short = {"n": "\n", "r": "\r", "t": "\t"}
    return JOURNAL_ESCAPE.sub(
        lambda m: chr(int(m[1], 16)) if m[1] else short.get(m[2], m[2]), token[1:-1]
    )


def has_idempotency_key(text: str) -> bool:
    head = list(itertools.takewhile(lambda token: token != "{", JOURNAL_TOKEN.findall(text)))
    return head[:1] == ["Group"] and "key" in head


def without_idempotency_key(text: str) -> str:
    """Returns the command that a group adds a key to, which is what the feed shows of it. A group
    that a gateway would write differently is returned as it was signed."""
    found = KEYED_GROUP.fullmatch(text)
    if not found:
        return text
    return unquote(found[1]) if found[1] else found[2]


def journal_matches(text: str, entries: list[dict[str, Any]], day: str) -> bool:
    """Says whether entries are what a command posts that is committed on a day."""
    tokens, rest = iter(JOURNAL_TOKEN.findall(text)), iter(entries)
    for verb in tokens:  # no other token equals a verb: names are quoted
        if verb == "Do":
            return True
        if verb not in ("Post", "Reverse"):
            continue
        expected, end = expected_entry(verb, tokens, day)
        told = dict(next(rest, {}))
        if "postings" in expected:
            told["postings"] = [
                p | {"amount": amount_text(p["amount"])} for p in told.get("postings", [])
            ]
        else:
            told.pop("postings", None)
        if told != expected:
            return False
        if end == "run":
            return True
    return next(rest, None) is None


def is_plain_entry(entries: list[dict[str, Any]], day: str) -> bool:
    """Says whether entries can be those of a command of another language: one, of the commit day,
    without a reference or tags."""
    return [{**e, "memo": "", "postings": []} for e in entries] == [
        {"date": day, "memo": "", "postings": []}
    ]


def expected_entry(verb: str, tokens: Iterator[str], day: str) -> tuple[dict[str, Any], str]:
    """Reads the rest of a Post or a Reverse. Returns its entry, and the token that ends it."""
    entry: dict[str, Any] = {"date": day}
    if verb == "Reverse":
        entry["reverses"] = unquote(next(tokens, ""))
    while (word := next(tokens, ";")) not in (";", "}", "run"):
        if word == "date":
            entry["date"] = next(tokens, "")
        elif word in HEADER_FIELDS:
            if value := unquote(next(tokens, "")):
                entry[HEADER_FIELDS[word]] = value
        elif word == "tag":
            key, value = map(unquote, itertools.islice(tokens, 2))
            entry.setdefault("tags", {})[key] = value
        elif word in ("debit", "credit"):
            account, amount, currency = itertools.islice(tokens, 3)
            posting = {"account": unquote(account), "side": word, "currency": currency}
            entry.setdefault("postings", []).append(posting | {"amount": amount_text(amount)})
    return entry, word
