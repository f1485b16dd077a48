"""Checks the fields that pending=all adds to a line of the feed, as far as its command states them.

The amounts of a change depend on the state, so only those that a new pending entry states are
compared.
"""

from types import SimpleNamespace as Thing
from typing import Any

from .feed_journal import (
    PENDING_EVENTS,
    expected_actor,
    is_balanced,
    is_computed,
    read_statements,
    totals,
)

CHANGE_EVENTS = PENDING_EVENTS | {"Capture": "captured"}
ADDED_FIELDS = "force", "reverses_actor"


def without_additions(entry: Any) -> Any:
    """Returns a line as it is without pending=all."""
    line = {name: value for name, value in entry.items() if name != "pending_changes"}
    if "journal" in entry:
        kept = [{k: v for k, v in e.items() if k not in ADDED_FIELDS} for e in entry["journal"]]
        line["journal"] = kept
        if "command" not in entry:  # a late scheduled payment has the date of its deadline
            line["journal"] = [e | {"date": max(e["date"], entry["time"][:10])} for e in kept]
    return line


def additions_match(entry: Any, signed: Thing | None) -> bool:
    journal, changes = entry.get("journal", []), entry.get("pending_changes", [])
    if signed is None or signed.language != 3:
        ended = [("expired", e["reference"], e["actor"]) for e in entry.get("pending", [])]
        if signed is None:
            ended += [("captured", e["captures"], e["captures_actor"]) for e in journal]
        plain = all(e.keys().isdisjoint(ADDED_FIELDS) for e in journal)
        return plain and list(map(change_name, changes)) == ended
    if not journal and "pending" not in entry:  # refused, replayed, or about neither
        return not changes
    client = entry["command"].get("client")
    entries, rest = iter(journal), iter(changes)
    for s in read_statements(signed.text, client):
        if s.runs or s.verb == "Do":
            return True
        if s.verb not in PENDING_EVENTS and not added_fields_match(s, next(entries, {}), client):
            return False
        if s.verb in CHANGE_EVENTS and not change_matches(s, next(rest, None)):
            return False
    return next(rest, None) is None


def change_name(change: Any) -> tuple[str, str, str]:
    """The member pending calls a scheduled payment that has failed expired."""
    return change["event"].replace("failed", "expired"), change["reference"], change["actor"]


def added_fields_match(statement: Thing, told: Any, client: str | None) -> bool:
    actor = told.get("reverses_actor", client)
    expected = expected_actor(statement, actor) if statement.verb == "Reverse" else client
    return told.get("force", False) is statement.force and bool(actor == expected)


def change_matches(statement: Thing, told: Any) -> bool:
    reference = statement.target or statement.header["reference"]
    actor = expected_actor(statement, told and told["actor"])
    if not told or change_name(told) != (CHANGE_EVENTS[statement.verb], reference, actor):
        return False
    if statement.verb != "pending":
        return True
    by, lines = ("account", "side", "currency"), told["postings"]
    new = all(p["delta"] == p["amount"] for p in lines)
    # A change has one sum for each side, so leave out the sides that have a computed amount.
    swept = [[p[name] for name in by] for p in statement.postings if is_computed(p)]
    shown, written = (
        totals((p for p in postings if [p[name] for name in by] not in swept), *by)
        for postings in (lines, statement.postings)
    )
    return new and shown == written and is_balanced(lines)
