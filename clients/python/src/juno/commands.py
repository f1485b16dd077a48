"""The typed writes, which a ledger, a batch and a dry run have in common."""

import abc
import datetime
import urllib.parse
from collections.abc import Callable, Iterable, Mapping
from types import EllipsisType
from typing import Generic, TypeVar, get_args

from .amounts import Amount
from .calls import bind_command
from .conditions import with_conditions
from .journal import (
    Ceiling,
    Condition,
    Currencies,
    Floor,
    Identifier,
    Kind,
    NewEntry,
    Posting,
    Status,
    SweepPosting,
)
from .language import only_language_of
from .rules import RULES_PARTIES
from .writes import (
    Clauses,
    Write,
    amendment,
    entry_write,
    quote,
    quote_name,
    text_write,
    unless_none,
)

Written = TypeVar("Written")


class Commands(Generic[Written]):
    """Checks the arguments of each kind of write, and passes its command to _write."""

    @abc.abstractmethod
    def _write(self, write: Write, key: Identifier) -> Written: ...

    def post(
        self,
        postings: Iterable[Posting | SweepPosting],
        *,
        id: Identifier = ...,
        reference: Identifier = ...,
        date: datetime.date | str | None = None,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        force: bool = False,
        expect: Iterable[Condition] = (),
        idempotency_key: Identifier = ...,
    ) -> Written:
        """Posts a journal entry. With a reference, a repeated call returns the first outcome.
        force passes the floor and the status blocked of the debited accounts. The entry is refused
        unless all conditions in expect hold."""
        e = NewEntry(
            list(postings), id=id, reference=reference, date=date, memo=memo, tags=tags, force=force
        )
        write = with_conditions(entry_write(e), expect)
        return self._write(write, idempotency_key)

    def call(self, text: str, *args: object, idempotency_key: Identifier = ...) -> Written:
        """Sends a journal command or calls a function, with an argument in the place of each ?.

        ledger.call("Post ref ? run transfer!(?, ?, 'USD', ?)", "order-17", "alice", "bob", 10)
        """
        return self._write(bind_command(text, args), idempotency_key)

    def command(self, text: str, *, idempotency_key: Identifier = ...) -> Written:
        """Sends a command of any language as it is written. Values belong in call."""
        quote(text)  # refuses what no command can hold
        text = text.lstrip(" \t\r\n") if only_language_of(text) == 3 else text
        return self._write(text_write(text), idempotency_key)

    def reverse(
        self,
        reverses: str | None = None,
        *,
        of: str | None = None,
        index: int | None = None,
        payment_id: str | None = None,
        id: str | None = None,
        reference: str | None = None,
        date: datetime.date | str | None = None,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        force: bool = False,
        expect: Iterable[Condition] = (),
        idempotency_key: str | None = None,
    ) -> Written:
        """Posts the entry whose reference is reverses, with debit and credit swapped. of is the
        client that posted it, by default this one. index, its log index, stands in for a hidden
        client. payment_id names an entry by itself. force is as for post."""
        c = Clauses("Reverse")
        c.reversed_entry("reverses", reverses, payment_id, of)
        c.index(index)
        c.header(id, reference, date, memo, tags)
        c.force(force, RULES_PARTIES)
        write = with_conditions(c.write("POST", "/v1/journal/reversals"), expect)
        return self._write(write, idempotency_key)

    def refund(
        self,
        entry: str | None = None,
        *,
        of: str | None = None,
        index: int | None = None,
        payment_id: str | None = None,
        amount: Amount | None = None,
        currency: str | None = None,
        prorata: bool = False,
        postings: Iterable[Posting] | None = None,
        id: Identifier = ...,
        reference: Identifier = ...,
        date: datetime.date | str | None = None,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        force: bool = False,
        expect: Iterable[Condition] = (),
        idempotency_key: Identifier = ...,
    ) -> Written:
        """Reverses a part of an entry: an amount, or postings with the sides of the refund.
        prorata divides the amount among the entry's postings, in proportion to what is left of
        each. The entry is named as for reverse."""
        c = Clauses("Reverse")
        c.needs = "reversing a part of an entry"
        c.reversed_entry("entry", entry, payment_id, of)
        c.index(index)
        c.header(id, reference, date, memo, tags)
        if not c.part(amount, currency, postings, prorata):
            raise ValueError("a refund has an amount or postings; reverse takes back all")
        c.force(force, RULES_PARTIES)
        write = with_conditions(c.payment("/v1/journal/refunds", id, reference), expect)
        return self._write(write, idempotency_key)

    def tag(
        self,
        entry: str,
        key: str,
        value: str,
        *,
        of: str | None = None,
        reference: str | None = None,
        memo: str | None = None,
        idempotency_key: str | None = None,
    ) -> Written:
        """Sets a tag of a journal entry or a pending entry. An empty value removes it."""
        c = amendment("Tag", entry)
        c.name("", "key", key)
        c.words.append(quote(value))
        c.body["value"] = value
        c.of(of)
        c.header(None, reference, None, memo, None)
        return self._write(c.write("POST", "/v1/journal/tags"), idempotency_key)

    def post_pending(
        self,
        postings: Iterable[Posting | SweepPosting],
        *,
        reference: str,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        until: datetime.datetime | str | None | EllipsisType = ...,
        duration: datetime.timedelta | str | None | EllipsisType = ...,
        holder: str | None = None,
        scheduled: bool = False,
        expect: Iterable[Condition] = (),
        idempotency_key: str | None = None,
    ) -> Written:
        """Reserves the money of an entry for its holder, by default this client. At a deadline,
        until or a duration after the commit, it expires, or is captured if it is scheduled."""
        if reference is None:
            raise ValueError("a pending entry needs a reference")
        c = Clauses("Post")
        c.needs = "a pending entry"
        c.header(None, reference, None, memo, tags)
        c.words.append("pending")
        if not c.deadline(None if until is ... else until, None if duration is ... else duration):
            if scheduled:
                raise ValueError("a scheduled payment needs until or duration")
            for name, deadline in ("until", until), ("duration", duration):
                unless_none(deadline, name, "to reserve the money without a deadline")
        if holder is not None:
            c.name("holder", "holder", holder)
        c.flag("then capture", "scheduled", scheduled)
        c.postings(postings)
        write = with_conditions(c.write("POST", "/v1/pending"), expect)
        return self._write(write, idempotency_key)

    def capture(
        self,
        entry: str,
        *,
        of: str | None = None,
        amount: Amount | EllipsisType = ...,
        currency: str | None = None,
        prorata: bool = False,
        postings: Iterable[Posting] | EllipsisType = ...,
        keep: bool = False,
        id: Identifier = ...,
        reference: Identifier = ...,
        date: datetime.date | str | None = None,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        force: bool = False,
        expect: Iterable[Condition] = (),
        idempotency_key: Identifier = ...,
    ) -> Written:
        """Posts a pending entry, or a part. The rest is released, or with keep stays pending.
        entry is its reference, and of the client that placed it, by default this one. force also
        takes more than is pending, or an entry that has expired. prorata is as for refund."""
        c = amendment("Capture", entry)
        c.of(of)
        c.header(id, reference, date, memo, tags)
        if amount is None or postings is None:  # most likely unset, and it would take everything
            raise TypeError("amount and postings cannot be None: leave them out")
        part = None if amount is ... else amount, currency, None if postings is ... else postings
        if not c.part(*part, prorata) and keep:
            raise ValueError("keep needs an amount or postings: without them nothing is left")
        c.flag("keep", "keep", keep)
        c.force(force)
        path = "/v1/pending/captures"
        write = c.payment(path, id, reference) if keep or force else c.write("POST", path)
        return self._write(with_conditions(write, expect), idempotency_key)

    def adjust(
        self,
        entry: str,
        *,
        of: str | None = None,
        amount: Amount | None = None,
        currency: str | None = None,
        prorata: bool = False,
        postings: Iterable[Posting] | None = None,
        until: datetime.datetime | str | None = None,
        duration: datetime.timedelta | str | None = None,
        reference: str | None = None,
        memo: str | None = None,
        expect: Iterable[Condition] = (),
        idempotency_key: str | None = None,
    ) -> Written:
        """Sets what is pending of an entry from now on, its deadline, or both. prorata is as for
        refund."""
        c = amendment("Adjust", entry)
        c.of(of)
        c.header(None, reference, None, memo, None)
        has_part = c.part(amount, currency, postings, prorata)
        if not c.deadline(until, duration) and not has_part:
            raise ValueError("adjust needs an amount, postings or a deadline")
        write = with_conditions(c.write("POST", "/v1/pending/adjustments"), expect)
        return self._write(write, idempotency_key)

    def void(
        self,
        entry: str,
        *,
        of: str | None = None,
        index: int | None = None,
        reference: str | None = None,
        memo: str | None = None,
        expect: Iterable[Condition] = (),
        idempotency_key: str | None = None,
    ) -> Written:
        """Releases all that is left of a pending entry."""
        c = amendment("Void", entry)
        c.of(of)
        c.index(index)
        c.header(None, reference, None, memo, None)
        write = with_conditions(c.write("POST", "/v1/pending/voids"), expect)
        return self._write(write, idempotency_key)

    def open_account(
        self,
        name: str,
        *,
        kind: Kind | None = None,
        owner: str | None = None,
        min: Ceiling | EllipsisType = ...,
        max: Ceiling | EllipsisType = ...,
        floor: Floor | None = None,
        ceiling: Ceiling | EllipsisType = ...,
        currencies: Currencies | EllipsisType = ...,
        tags: Mapping[str, str] | None = None,
        if_not_exists: bool = False,
        idempotency_key: str | None = None,
    ) -> Written:
        """Creates an account. A limit is "none" or amounts by currency; a floor may also be "0".
        min and max bound the total of the account and those below it, in the sign of its kind.
        With if_not_exists, an account of the same owner is no error, and stays as it is."""
        c = Clauses("Open")
        c.name("", "name", name)
        if owner is not None:
            c.name("owner", "owner", owner)
        most: Ceiling | None = unless_none(ceiling, "ceiling", "for an account without one")
        codes = unless_none(currencies, "currencies", "for an account that takes any")
        lowest: Ceiling | None = unless_none(min, "min", "for an account without one")
        highest: Ceiling | None = unless_none(max, "max", "for an account without one")
        c.settings(kind, floor, most, (lowest, highest), codes, tags)
        c.later_flag("if not exists", "if_not_exists", if_not_exists, RULES_PARTIES)
        return self._write(c.write("POST", "/v1/accounts"), idempotency_key)

    def set_account(
        self,
        name: str,
        *,
        status: Status | None = None,
        kind: Kind | None = None,
        min: Ceiling | None = None,
        max: Ceiling | None = None,
        floor: Floor | None = None,
        ceiling: Ceiling | None = None,
        currencies: Currencies | None = None,
        tags: Mapping[str, str] | None = None,
        idempotency_key: str | None = None,
    ) -> Written:
        """Changes the given settings of an account. A tag with an empty value is removed."""
        c = Clauses("SetAccount " + quote_name(name, "name"))
        c.choice("status", status, get_args(Status))
        if status == "blocked":
            c.needs = "the status blocked"
        c.settings(kind, floor, ceiling, (min, max), currencies, tags)
        if not c.body:
            raise ValueError("no setting to change")
        path = "/v1/accounts/" + urllib.parse.quote(name, safe="").replace(".", "%2E")
        return self._write(c.write("PATCH", path), idempotency_key)


class ForwardedCommands(Commands[Written]):
    """Passes each command to a function."""

    def __init__(self, to: Callable[[Write, Identifier], Written]) -> None:
        self._to = to

    def _write(self, write: Write, key: Identifier) -> Written:
        return self._to(write, key)
