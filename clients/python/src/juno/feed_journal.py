"""Derives what a feed line says of a journal command from the text that was signed.

The ledger applied the text, so it is well formed. What only execution determines is not compared:
the postings of a program, those of a Reverse or a Capture that it does not state, the amount of a
sweep, what a Capture inherits, a future date that a Reverse inherits, and the entries after a
program or a Do in a group.
"""

import itertools
import re
from collections.abc import Iterable, Iterator
from fractions import Fraction
from types import SimpleNamespace as Thing
from typing import Any

from .amounts import SWEEP_WORDS, amount_text, amount_value
from .language import CALLER

JOURNAL_TOKEN = re.compile(r'"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+', re.DOTALL)
# A refused command can have any text, so only the numbers of code points count as escapes.
JOURNAL_ESCAPE = re.compile(r"\\u\{0*((?:10|[0-9a-fA-F])?[0-9a-fA-F]{1,4})\}|\\(.)")
KEYED_GROUP = re.compile(
    r'Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}',
    re.DOTALL,
)
WRAPPED_TEXT = re.compile(r'Group \{ Do ("(?:[^"\\]|\\.)*") \}', re.DOTALL)
HEADER_FIELDS = {"ref": "reference", "memo": "memo"}
PENDING_EVENTS = {"pending": "placed", "Adjust": "adjusted", "Void": "voided"}


def unquote(token: str) -> str:
    short = {"n": "\n", "r": "\r", "t": "\t"}
    return JOURNAL_ESCAPE.sub(
        lambda m: chr(int(m[1], 16)) if m[1] else short.get(m[2], m[2]), token[1:-1]
    )


def cut_caller(text: str) -> tuple[str | None, str]:
    """Returns the caller that a journal command names, and the command without the clauses by,
    plain and within."""
    found = CALLER.fullmatch(text)
    if not found or found[1] + found[3] == text:
        return None, text
    gap = "" if found[3][:1] in ' \t\r\n"{' else " "
    return found[2] and unquote(found[2]), found[1] + gap + found[3]


def unwrapped(text: str) -> str:
    """Returns the command of another language that a gateway has put into a group to add its
    clauses, which is what the feed shows of it. Any other text is returned as it is."""
    found = WRAPPED_TEXT.fullmatch(text)
    return unquote(found[1]) if found else text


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


def journal_matches(
    text: str, entries: list[dict[str, Any]], day: str, client: str | None = None
) -> bool:
    """Says whether entries are what a command of a client posts that is committed on a day."""
    rest = iter(entries)
    for statement in read_statements(text, client):
        if statement.verb == "Do":
            return True
        if statement.verb in PENDING_EVENTS:
            continue
        told = next(rest, None)
        if told is None or not entry_matches(statement, told, day):
            return False
        if statement.runs:
            return True
    return next(rest, None) is None


def pending_matches(text: str, events: list[dict[str, Any]], client: str | None) -> bool:
    """Says whether events are what a command of a client does to pending entries."""
    rest = iter(events)
    for statement in read_statements(text, client):
        if statement.runs:
            return True
        if event := PENDING_EVENTS.get(statement.verb):
            reference = statement.target or statement.header["reference"]
            told: dict[str, Any] = next(rest, {})
            actor = expected_actor(statement, told.get("actor"))
            if {"actor": None} | told != {"event": event, "reference": reference, "actor": actor}:
                return False
    return next(rest, None) is None


def expected_actor(statement: Thing, told: str | None) -> str | None:
    """Returns the client of the entry that a statement is about. Without of, only execution finds
    that of a Reverse, and of an entry that is named by its index."""
    found = (statement.verb == "Reverse" or statement.has_index) and not statement.has_of
    return told if found else statement.of


def is_plain_entry(entries: list[dict[str, Any]], day: str) -> bool:
    """Says whether entries can be those of a command of another language: one, of the commit day,
    without a reference or tags."""
    return [{**e, "memo": "", "postings": []} for e in entries] == [
        {"date": day, "memo": "", "postings": []}
    ]


def is_deadline_step(entry: dict[str, Any], day: str) -> bool:
    """Says whether a line can be that of an entry without a command, which either expires pending
    entries or captures one."""
    if "journal" not in entry:
        return all(event["event"] == "expired" for event in entry.get("pending", []))
    [told] = entry["journal"]
    capture = new_statement("Capture", told.get("captures"), told.get("captures_actor"))
    capture.header["reference"] = capture.target
    balanced = is_balanced(told["postings"])
    return "pending" not in entry and balanced and entry_matches(capture, told, day)


def entry_matches(statement: Thing, told: dict[str, Any], day: str) -> bool:
    """Says whether a journal entry is that of a Post, a Reverse or a Capture."""
    expected, tags = {"date": day} | statement.header, statement.tags
    if statement.verb == "Reverse":
        # Only execution finds the reference of an entry that is named by a payment id.
        if reverses := statement.target or told.get("reverses"):
            expected["reverses"] = reverses
        # A reversal without a date takes the date of a postdated entry.
        if "date" not in statement.header:
            expected["date"] = max(day, told["date"])
    if statement.verb == "Capture":
        expected |= {"captures": statement.target, "captures_actor": statement.of}
        if "memo" in told:
            expected.setdefault("memo", told["memo"])
        tags = {key: value for key, value in (told.get("tags", {}) | tags).items() if value}
    if tags:
        expected["tags"] = tags
    postings = told["postings"]
    return told == expected | {"postings": postings} and postings_match(statement, postings)


def postings_match(statement: Thing, told: list[dict[str, Any]]) -> bool:
    if statement.amount:
        sides = (statement.amount | {"side": side} for side in ("debit", "credit"))
        return totals(told, "side", "currency") == totals(sides, "side", "currency")
    if not statement.postings:
        return True
    if statement.verb == "Post":
        shown = [p | {"amount": amount_text(p["amount"])} for p in told]
        # The ledger leaves out a computed posting without an amount. A side has at most one.
        written = [
            p
            for p in statement.postings
            if not is_computed(p) or count_side(p, told) == count_side(p, statement.postings)
        ]
        expected = [
            p | {"amount": line["amount"]} if is_computed(p) else p
            for p, line in zip(written, shown, strict=False)
        ]
        return shown == expected and len(told) == len(written) and is_balanced(told)
    by = "account", "side", "currency"  # the ledger sums and orders the postings of a part
    return totals(told, *by) == totals(statement.postings, *by)


def count_side(posting: dict[str, Any], postings: list[dict[str, Any]]) -> int:
    """Counts the postings that have the account, the side and the currency of one."""
    by = "account", "side", "currency"
    return sum(all(p[name] == posting[name] for name in by) for p in postings)


def is_computed(posting: dict[str, Any]) -> bool:
    """Says whether a posting of a statement leaves its amount to the ledger."""
    return posting["amount"] in SWEEP_WORDS


def is_balanced(postings: list[dict[str, Any]]) -> bool:
    """Says whether no amount is negative, and the debits equal the credits in each currency."""
    sums = totals(postings, "side", "currency")
    unsigned = all(amount_value(p["amount"]) >= 0 for p in postings)
    return unsigned and all(sums.get(("debit", c)) == sums.get(("credit", c)) for _, c in sums)


def totals(postings: Iterable[dict[str, Any]], *by: str) -> dict[tuple[str, ...], Fraction]:
    """Sums the postings that agree in some fields, and leaves out the sums that are zero."""
    sums: dict[tuple[str, ...], Fraction] = {}
    for p in postings:
        key = tuple(p[name] for name in by)
        sums[key] = sums.get(key, 0) + amount_value(p["amount"])
    return {key: amount for key, amount in sums.items() if amount}


def new_statement(verb: str, target: str | None, of: str | None) -> Thing:
    """target is the reference of the entry that it is about, and of the client of that entry."""
    statement = Thing(verb=verb, target=target, of=of, header={}, tags={}, postings=[])
    statement.amount, statement.runs, statement.force = None, False, False
    statement.has_of, statement.has_index = False, False
    return statement


def read_statements(text: str, client: str | None) -> Iterator[Thing]:
    """Yields the statements that move or reserve money; a pending Post has the verb "pending". The
    caller stops at one that runs a program, whose end the tokens do not show."""
    tokens = iter(JOURNAL_TOKEN.findall(text))
    for verb in tokens:  # no other token equals a verb: names are quoted
        if verb in ("Do", "Post", "Reverse", "Capture", "Adjust", "Void"):
            name = "" if verb in ("Do", "Post") else next(tokens, "")
            target = unquote(name) if name.startswith('"') else None
            statement = new_statement(verb, target, client)
            while not statement.runs and (word := next(tokens, ";")) not in (";", "}"):
                read_clause(statement, word, tokens)
            yield statement


def read_clause(statement: Thing, word: str, tokens: Iterator[str]) -> None:
    """Reads the clause that begins with a word, if a feed line shows it."""
    if word == "run":
        statement.runs = True
    elif word == "force":
        statement.force = True
    elif word == "pending":
        statement.verb = word
    elif word == "of":
        statement.of, statement.has_of = unquote(next(tokens, "")), True
    elif word == "index":
        statement.has_index = True
    elif word == "date":
        statement.header["date"] = next(tokens, "")
    elif word in HEADER_FIELDS:
        if value := unquote(next(tokens, "")):
            statement.header[HEADER_FIELDS[word]] = value
    elif word == "tag":
        key, value = map(unquote, itertools.islice(tokens, 2))
        statement.tags[key] = value
    elif word == "amount":
        amount, currency = itertools.islice(tokens, 2)
        statement.amount = {"amount": amount, "currency": currency}
    elif word in ("debit", "credit"):
        account, amount, currency = itertools.islice(tokens, 3)
        posting = {"account": unquote(account), "side": word, "currency": currency}
        text = amount if amount in SWEEP_WORDS else amount_text(amount)
        statement.postings.append(posting | {"amount": text})
