"""The postings and the open holds of an account, read a page at a time."""

import datetime
from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from typing import Any, Literal

from .amounts import parse_amount
from .errors import coded_problem
from .gateway import Gateway, run_query
from .writes import quote_name

PAGE_ROWS = 1000
ACCOUNT_SQL = "SELECT kind FROM accounts WHERE name = ? LIMIT 1"
POSTINGS_SQL = (
    "SELECT log_index, op, side, amount, currency, balance_after, actor, reference, date, memo, "
    "committed_at FROM postings WHERE account = ? AND log_index >= ? {after}"
)
HOLDS_SQL = (
    "SELECT log_index, reference, side, p.currency, sum(p.amount), p.actor, holder, expires_at "
    "FROM pending_postings p JOIN pending_entries USING (reference, log_index) "
    "WHERE account = ? AND p.state = 'pending' AND log_index >= ? {after} "
    "GROUP BY 1, 2, 3, 4, 6, 7, 8"
)


@dataclass(frozen=True)
class AccountPosting:
    """A debit or a credit of an account."""

    index: int
    side: Literal["debit", "credit"]
    amount: Decimal | Fraction
    currency: str
    balance_after: Decimal | Fraction
    client: str | None  # None if it is hidden from a limited reader
    reference: str | None
    date: datetime.date
    memo: str | None
    committed_at: datetime.datetime


@dataclass(frozen=True)
class OpenHold:
    """The amount that a pending entry still has on one side of an account, in one currency."""

    index: int
    reference: str
    side: Literal["debit", "credit"]
    amount: Decimal | Fraction
    currency: str
    client: str | None  # None, like holder, if it is hidden from a limited reader
    holder: str | None
    expires_at: datetime.datetime | None


def require_account(gateway: Gateway, account: str, at: int | None) -> Any:
    """Raises Problem unless an account exists. Returns the result of ACCOUNT_SQL."""
    found = run_query(gateway, ACCOUNT_SQL, (account,), at=at)
    if not found["rows"]:
        raise coded_problem(404, "E-NOACCT", f"there is no account {account!r}")
    return found


def require_currency(gateway: Gateway, currency: str, at: int) -> None:
    if not gateway.query("SELECT 1 FROM currencies WHERE name = ?", currency, at=at):
        raise coded_problem(404, "E-CURRENCY", f"there is no currency {currency!r}")


def account_rows(
    gateway: Gateway, sql: str, key: str, account: str, start: int, at: int | None
) -> Iterator[list[Any]]:
    """Yields the rows of one state. key lists their first columns, which identify a row."""
    quote_name(account, "account")
    at = require_account(gateway, account, at)["head"]["index"]
    after, cursor = "", list[Any]()
    while True:
        page = f"{sql.format(after=after)} ORDER BY {key} LIMIT {PAGE_ROWS}"
        rows = run_query(gateway, page, (account, start, *cursor), at=at)["rows"]
        yield from rows
        if len(rows) < PAGE_ROWS:
            return
        cursor = rows[-1][: key.count(",") + 1]
        start, after = cursor[0], f"AND ({key}) > ({', '.join('?' * len(cursor))})"


def postings_of(
    gateway: Gateway, account: str, start: int, at: int | None
) -> Iterator[AccountPosting]:
    for row in account_rows(gateway, POSTINGS_SQL, "log_index, op", account, start, at):
        index, _, side, amount, currency, balance, client, reference, date, memo, committed = row
        yield AccountPosting(
            index=index,
            side="debit" if side == "D" else "credit",
            amount=parse_amount(amount),
            currency=currency,
            balance_after=parse_amount(balance),
            client=client,
            reference=reference,
            date=datetime.date.fromisoformat(date),
            memo=memo,
            committed_at=datetime.datetime.fromisoformat(committed),
        )


def open_holds_of(gateway: Gateway, account: str, at: int | None) -> Iterator[OpenHold]:
    key = "log_index, reference, side, p.currency"
    for row in account_rows(gateway, HOLDS_SQL, key, account, 1, at):
        index, reference, side, currency, amount, client, holder, expires = row
        yield OpenHold(
            index=index,
            reference=reference,
            side="debit" if side == "D" else "credit",
            amount=parse_amount(amount),
            currency=currency,
            client=client,
            holder=holder,
            expires_at=datetime.datetime.fromisoformat(expires) if expires else None,
        )
