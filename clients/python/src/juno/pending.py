"""Pending entries, as Ledger.lookup_pending returns them."""

import datetime
from dataclasses import dataclass, field
from decimal import Decimal
from fractions import Fraction
from typing import Any, Literal

from .amounts import parse_amount
from .journal import PaymentEvent, payment_event_of


@dataclass(frozen=True)
class PendingPosting:
    """One line of a pending entry. amount is what is still pending."""

    account: str
    side: Literal["debit", "credit"]
    amount: Decimal | Fraction
    currency: str
    captured: Decimal | Fraction
    released: Decimal | Fraction


@dataclass(frozen=True)
class PendingEntry:
    """A pending entry in the ledger, also after it has ended."""

    index: int  # of the command that placed it
    client: str | None  # None, like holder, if it is hidden from a limited reader
    reference: str
    holder: str | None
    state: Literal["pending", "captured", "voided", "expired"]
    scheduled: bool
    expires_at: datetime.datetime | None
    memo: str | None
    tags: dict[str, str]
    committed_at: datetime.datetime
    ended_index: int | None
    code: str | None  # why a scheduled payment expired instead of being captured
    postings: list[PendingPosting]
    life: list[PaymentEvent] = field(default_factory=list, compare=False)  # as in JournalEntry


def pending_posting_of(p: Any) -> PendingPosting:
    amount, captured, released = (parse_amount(p[f]) for f in ("amount", "captured", "released"))
    return PendingPosting(p["account"], p["side"], amount, p["currency"], captured, released)


def pending_entry_of(e: Any) -> PendingEntry:
    return PendingEntry(
        index=e["index"],
        client=e["client"],
        reference=e["reference"],
        holder=e["holder"],
        state=e["state"],
        scheduled=e["scheduled"],
        expires_at=datetime.datetime.fromisoformat(e["expires_at"]) if e["expires_at"] else None,
        memo=e["memo"],
        tags=e["tags"] or {},
        committed_at=datetime.datetime.fromisoformat(e["committed_at"]),
        ended_index=e["ended_index"],
        code=e["code"],
        postings=[pending_posting_of(p) for p in e["postings"]],
        life=[payment_event_of(event) for event in e.get("life", ())],
    )
