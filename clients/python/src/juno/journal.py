"""Journal entries and balances, as the typed methods take and return them."""

import datetime
from collections.abc import Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field
from decimal import Decimal
from fractions import Fraction
from types import EllipsisType
from typing import Any, Literal, cast, overload

from .amounts import SWEEP_WORDS, Amount, amount_text, parse_amount

Kind = Literal["asset", "liability", "equity", "income", "expense"]
Status = Literal["open", "blocked", "frozen", "closed"]
Floor = Literal["none", "0"] | Mapping[str, Amount]  # by currency
Ceiling = Literal["none"] | Mapping[str, Amount]
Currencies = Literal["any"] | Sequence[str]
SweepWord = Literal["all", "fill", "rest"]
# A reference, a payment id or an idempotency key. The default ... tells an absent one from None.
Identifier = str | None | EllipsisType


@dataclass(frozen=True)
class Posting:
    """One line of a journal entry. debit and credit make one."""

    account: str
    side: Literal["debit", "credit"]
    amount: Decimal | Fraction
    currency: str


@dataclass(frozen=True)
class SweepPosting:
    """A line of a new entry whose amount the ledger computes. "all" brings its account to zero: a
    debit takes what is available, and a credit pays what is owed. "fill" does the same, but takes
    no more than the entry still lacks, in the order of the postings. "rest" balances the entry.

    ledger.post([debit("seller", "all", "USD"), credit("bank", "rest", "USD")], reference="p-7")
    """

    account: str
    side: Literal["debit", "credit"]
    amount: SweepWord
    currency: str


# The ignored overlap is that the words of a sweep are also strings, and so have the type Amount.
@overload
def debit(  # type: ignore[misc]
    account: str, amount: SweepWord, currency: str
) -> SweepPosting: ...
@overload
def debit(account: str, amount: Amount, currency: str) -> Posting: ...
def debit(account: str, amount: Amount, currency: str) -> Posting | SweepPosting:
    """Returns a posting that lowers the stored balance of an account."""
    if amount in SWEEP_WORDS:
        return SweepPosting(account, "debit", cast(SweepWord, amount), currency)
    return Posting(account, "debit", parse_amount(amount_text(amount)), currency)


@overload
def credit(  # type: ignore[misc]
    account: str, amount: SweepWord, currency: str
) -> SweepPosting: ...
@overload
def credit(account: str, amount: Amount, currency: str) -> Posting: ...
def credit(account: str, amount: Amount, currency: str) -> Posting | SweepPosting:
    """Returns a posting that raises the stored balance of an account."""
    if amount in SWEEP_WORDS:
        return SweepPosting(account, "credit", cast(SweepWord, amount), currency)
    return Posting(account, "credit", parse_amount(amount_text(amount)), currency)


@dataclass(frozen=True)
class Condition:
    """What a write expects of one balance. version is compared before the write, and the bounds
    after it. None is an error, so that an unset variable cannot remove a condition.

    ledger.post(postings, reference="order-17", expect=[Condition("ann", "USD", min=10)])
    """

    account: str
    currency: str
    _: KW_ONLY
    version: int | None | EllipsisType = ...  # the type admits Balance.version
    # These two bound the total of the account and those below it, in the sign of its kind.
    min: Amount | EllipsisType = ...
    max: Amount | EllipsisType = ...
    # These three bound the account's own credits less its debits.
    balance_min: Amount | EllipsisType = ...
    balance_max: Amount | EllipsisType = ...
    available_min: Amount | EllipsisType = ...


@dataclass(frozen=True)
class NewEntry:
    """An entry for Ledger.post_all, with the arguments of Ledger.post."""

    postings: Sequence[Posting | SweepPosting]
    _: KW_ONLY
    id: Identifier = ...
    reference: Identifier = ...
    date: datetime.date | str | None = None
    memo: str | None = None
    tags: Mapping[str, str] | None = None
    force: bool = False
    expect: Sequence[Condition] = ()


@dataclass(frozen=True)
class PaymentEvent:
    """A step in the life of a payment, such as placed, adjusted, captured or reversed."""

    event: str
    index: int
    committed_at: datetime.datetime
    client: str | None
    reference: str | None
    of: str | None  # the reference of the entry that it captures or reverses
    force: bool
    expires_at: datetime.datetime | None
    postings: list[Posting]


@dataclass(frozen=True)
class JournalEntry:
    """An entry that Ledger.lookup found."""

    index: int
    client: str | None  # None if it is hidden from a limited reader
    reference: str | None  # None if only its group has one
    date: datetime.date
    memo: str | None
    tags: dict[str, str]
    reverses: str | None  # a reference
    reversed_by: int | None  # a log index
    committed_at: datetime.datetime
    postings: list[Posting]
    id: str | None = None  # None unless it was posted with one
    force: bool = False
    # The pending entry, captures and refunds of the same payment; empty if it was only posted.
    life: list[PaymentEvent] = field(default_factory=list, compare=False)


@dataclass(frozen=True)
class Balance:
    """What an account holds in one currency. book_balance has the sign of the account's kind."""

    account: str
    kind: Kind | None
    currency: str
    balance: Decimal | Fraction
    book_balance: Decimal | Fraction
    # These four are None at a date. They are not compared, so a Balance equals one that a program
    # makes of the fields above.
    pending_debits: Decimal | Fraction | None = field(default=None, compare=False)
    pending_credits: Decimal | Fraction | None = field(default=None, compare=False)
    available: Decimal | Fraction | None = field(default=None, compare=False)
    version: int | None = field(default=None, compare=False)  # counts the changes of balance


def read_postings(e: Any) -> list[Posting]:
    postings = []
    for p in e["postings"]:
        side: Literal["debit", "credit"] = "credit" if p.get("debit") is None else "debit"
        postings.append(Posting(p["account"], side, parse_amount(p[side]), p["currency"]))
    return postings


def payment_event_of(e: Any) -> PaymentEvent:
    return PaymentEvent(
        event=e["event"],
        index=e["index"],
        committed_at=datetime.datetime.fromisoformat(e["committed_at"]),
        client=e.get("client"),
        reference=e.get("reference"),
        of=e.get("of"),
        force=e.get("force", False),
        expires_at=datetime.datetime.fromisoformat(e["expires_at"]) if "expires_at" in e else None,
        postings=read_postings(e),
    )


def journal_entry_of(e: Any) -> JournalEntry:
    return JournalEntry(
        index=e["index"],
        client=e["client"],
        reference=e["reference"],
        date=datetime.date.fromisoformat(e["date"]),
        memo=e["memo"],
        tags=e["tags"] or {},
        reverses=e["reverses"],
        reversed_by=e["reversed_by"],
        committed_at=datetime.datetime.fromisoformat(e["committed_at"]),
        postings=read_postings(e),
        id=e.get("id"),
        force=e.get("force", False),
        life=[payment_event_of(event) for event in e.get("life", ())],
    )


def balance_of(b: Any) -> Balance:
    amounts = parse_amount(b["balance"]), parse_amount(b["book_balance"])
    names = "pending_debits", "pending_credits", "available"
    funds = {name: parse_amount(b[name]) for name in names if name in b}
    version = b.get("version")
    return Balance(b["account"], b["kind"], b["currency"], *amounts, **funds, version=version)
