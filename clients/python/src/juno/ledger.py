"""The client of a ledger behind a gateway."""

import base64
import collections
import contextlib
import datetime
import functools
import os
import secrets
import threading
import urllib.parse
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from types import EllipsisType
from typing import Any, get_args

from .amounts import Amount
from .batches import batch_write, entry_writes, fits_group, name_refused_entry
from .binding import check_outcome, fetch_receipt, prove_taken
from .calls import bind_command
from .encoding import sized, uvarint, whole
from .errors import (
    NumberTooOld,
    NumberUsed,
    PendingReference,
    Problem,
    Unknown,
    UnprovenResult,
    want,
)
from .feed import follow_log
from .formats import chain_hash, read_genesis
from .gateway import LOST, Gateway, question_body
from .journal import (
    Balance,
    Ceiling,
    Currencies,
    Floor,
    JournalEntry,
    Kind,
    NewEntry,
    Posting,
    Status,
    balance_of,
    journal_entry_of,
)
from .language import is_idempotent, only_language_of
from .pending import PendingEntry, pending_entry_of
from .query_binding import fetch_query_receipt
from .receipts import verify
from .rules import require_atomic
from .signatures import COMMAND, read_key, to_be_signed
from .signed_batches import (
    ATOMIC_HEAD,
    LONG_BATCH_MIN,
    far_ahead,
    keyed_texts,
    sign_batch,
    submit_batch_once,
)
from .submission import Outcome, new_call_tag, submit_once, until_known
from .turns import Turns
from .writes import (
    Clauses,
    Write,
    amendment,
    check_idempotency_key,
    date_text,
    entry_write,
    quote,
    quote_name,
)

RENUMBERINGS_MAX = 64  # how often one call is signed before it gives up
NUMBERS_JITTER = 256  # workers that met under one number continue up to this far apart
NUMBERS_LAG_MAX = 2048  # how far a worker may fall behind: half of the ledger's window
OUTCOMES_KEPT = 1024  # receipt(index) knows the commands of so many outcomes


class Ledger(Gateway):
    """A ledger behind a gateway (juno gateway DIR). Threads may share one.

    ledger = Ledger("http://127.0.0.1:7180", key="books/keys/alice.key")
    ledger.post([debit("alice", 10, "USD"), credit("bob", 10, "USD")], reference="order-17")
    ledger.query("SELECT name, balance FROM accounts WHERE name = ?", "bob")
    """

    _numbering = (
        threading.Lock()
    )  # not in the instance, which stays easy to copy; never held for I/O

    def __init__(
        self,
        url: str,
        key: str | os.PathLike[str] | None = None,
        token: str | None = None,
        pinned: bytes | None = None,
    ) -> None:
        """key is a file with the client's key; pinned is the ledger's hash, if you know it."""
        super().__init__(url, token)
        self.key = read_key(key) if key else None
        self._next, self._explicit = 0, False
        self._atomic = False  # whether the ledger is known to have rules version 4
        self._turns = Turns()
        self._outcomes: collections.deque[Outcome] = collections.deque(maxlen=OUTCOMES_KEPT)
        genesis = base64.b64decode(self.ask("/v1/genesis")["genesis"])
        self.hash: bytes = whole(genesis, read_genesis).ledger
        want(pinned in (None, self.hash), f"{url} serves ledger {self.hash.hex()}")
        self._free_at_open = 0  # the number of a first write that cannot reach the gateway
        if self.key:
            with contextlib.suppress(Problem, *LOST):  # the key may be enrolled later
                self._skip_used_numbers(self.key[1])
            self._free_at_open, self._next = self._next, 0

    @property
    def next(self) -> int:
        """The next request number. Once it is set, numbers are the caller's: a number with the same
        text is a retry, and with another text an error. Setting 0 makes them automatic again."""
        return self._next

    @next.setter
    def next(self, number: int) -> None:
        self._next, self._explicit = number, number != 0

    def _skip_used_numbers(self, id: bytes, lag: int = 0) -> None:
        """Continues after the client's highest number, if that is at least lag ahead."""
        known = self.ask(f"/v1/keys/{id.hex()}")
        free = int(known["next_request"])  # may be up to 1,024 further, to separate new workers
        with self._numbering:
            if not self._next:
                self._next = free
                return
            highest = int(known.get("highest_request", free - 1))
            if highest - self._next >= lag:
                self._next = highest + 1 + secrets.randbelow(NUMBERS_JITTER)

    def sign(self, text: str, language: int | None = None, expires: int = 0) -> bytes:
        """Returns the bytes of a command. They can be submitted again and again, and run once."""
        if not self.key:
            raise TypeError("a command has to be signed: open the ledger with a key")
        secret, id = self.key
        language = only_language_of(text) if language is None else language
        rest = uvarint(expires or (0 if self._explicit else new_call_tag()))
        rest += bytes([language]) + sized(text.encode())
        if not self._next:
            self._skip_used_numbers(id, NUMBERS_LAG_MAX)
        with self._numbering:
            number, self._next = self._next, self._next + 1
        body = b"\1\0" + id + uvarint(number) + rest
        return body + secret.sign(to_be_signed(COMMAND, self.hash, body))

    def submit(self, payload: bytes, tries: int = 8) -> Outcome:
        """Returns what became of a signed command or batch: its status is applied or refused.
        Raises Problem if it is not in the log, and Unknown if nobody answers for some seconds."""
        taken = functools.partial(prove_taken, self, self.hash, payload)
        attempt = functools.partial(submit_once, self, payload, taken)
        if payload.startswith(ATOMIC_HEAD):
            attempt = functools.partial(submit_batch_once, self, payload)
        outcome = until_known(attempt, tries, Unknown(payload))
        self._outcomes.append(outcome.copy())
        return outcome

    def send(self, text: str, tries: int = 8) -> Outcome:
        """Signs a command and submits it. It signs again only if that cannot execute the command
        twice: another one provably has its number, or it has a reference."""
        with self._turns.take(alone=False):
            return self._renumbering(text, lambda: self.submit(self.sign(text), tries))

    def _renumbering(self, text: str, attempt: Callable[[], Outcome]) -> Outcome:
        """Repeats an attempt, which signs and submits what begins with text, as send describes."""
        lag, signed = NUMBERS_LAG_MAX, 0
        while True:
            if self.key and not self._explicit:
                with contextlib.suppress(Problem, *LOST):  # submit retries, and reports failures
                    self._skip_used_numbers(self.key[1], lag)
                with self._numbering:
                    self._next = self._next or self._free_at_open
            lag, signed = 0, signed + 1
            try:
                return attempt()
            except (NumberUsed, NumberTooOld) as err:
                safe = isinstance(err, NumberUsed) or is_idempotent(text)
                if not safe or signed == RENUMBERINGS_MAX:
                    raise

    def _send_batch(self, signer: tuple[Any, bytes], texts: list[str], key: str | None) -> Outcome:
        """Is send for an atomic batch."""
        check_idempotency_key(key)
        explicit = self._explicit  # then the same numbers and texts are a retry
        if key or not explicit:
            texts = keyed_texts(texts, key or secrets.token_hex(16))
        long = len(texts) >= LONG_BATCH_MIN and not explicit

        def attempt() -> Outcome:
            if not self._next:
                self._skip_used_numbers(signer[1])
            with self._numbering:
                first = far_ahead(self._next) if long else self._next
                if not long:
                    self._next += len(texts)
            tag = 0 if explicit else new_call_tag()
            outcome = self.submit(sign_batch(signer, self.hash, first, tag, texts))
            with self._numbering:  # only now: a later number in the log would outdate the batch
                self._next = max(self._next, first + len(texts))
            return outcome

        with self._turns.take(alone=long):
            return self._renumbering(texts[0], attempt)

    def _require_atomic(self, what: str) -> None:
        self._atomic = self._atomic or require_atomic(self, what)

    def _write(self, write: Write, key: str | None) -> Outcome:
        check_idempotency_key(key)
        if write.needs:
            self._require_atomic(write.needs)
        if self.key and key:
            return self.send(write.with_key(key))
        if self.key:
            return self.send(write.text)
        key = key or secrets.token_hex(16)
        attempt = functools.partial(self.ask, write.path, write.body, write.method, key)
        return until_known(attempt, 8, Unknown(b"", key))

    def post(
        self,
        postings: Iterable[Posting],
        *,
        id: str | None = None,
        reference: str | None = None,
        date: datetime.date | str | None = None,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        idempotency_key: str | None = None,
    ) -> Outcome:
        """Posts a journal entry. With a reference, a repeated call returns the first outcome."""
        e = NewEntry(list(postings), id=id, reference=reference, date=date, memo=memo, tags=tags)
        return self._write(entry_write(e), idempotency_key)

    def post_all(
        self, entries: Iterable[NewEntry], *, idempotency_key: str | None = None
    ) -> Outcome:
        """Posts up to 110,000 journal entries, all or none. If one is refused, the outcome's entry
        is its place."""
        writes = entry_writes(entries)
        if self.key and not fits_group(writes):
            return self._send_batch(self.key, [w.text for w in writes], idempotency_key)
        outcome = self._write(batch_write(writes), idempotency_key)
        return name_refused_entry(outcome, len(writes)) if self.key else outcome

    def call(self, text: str, *args: object, idempotency_key: str | None = None) -> Outcome:
        """Sends a journal command or calls a function, with an argument in the place of each ?.

        ledger.call("Post ref ? run transfer!(?, ?, 'USD', ?)", "order-17", "alice", "bob", 10)
        """
        bound = bind_command(text, args)
        return self._write(Write(bound, "POST", "/v1/commands", {"text": bound}), idempotency_key)

    def reverse(
        self,
        reverses: str,
        *,
        id: str | None = None,
        reference: str | None = None,
        date: datetime.date | str | None = None,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        idempotency_key: str | None = None,
    ) -> Outcome:
        """Posts the entry whose reference is reverses, with debit and credit swapped."""
        c = Clauses("Reverse")
        c.name("", "reverses", reverses)
        c.header(id, reference, date, memo, tags)
        return self._write(c.write("POST", "/v1/journal/reversals"), idempotency_key)

    def refund(
        self,
        entry: str,
        *,
        amount: Amount | None = None,
        currency: str | None = None,
        postings: Iterable[Posting] | None = None,
        id: str | None = None,
        reference: str | None = None,
        date: datetime.date | str | None = None,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        idempotency_key: str | None = None,
    ) -> Outcome:
        """Reverses a part of an entry: an amount, or postings with the sides of the refund."""
        c = amendment("Reverse", entry, "reversing a part of an entry")
        c.header(id, reference, date, memo, tags)
        if not c.part(amount, currency, postings):
            raise ValueError("a refund has an amount or postings; reverse takes back all")
        return self._write(c.write("POST", "/v1/journal/refunds"), idempotency_key)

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
    ) -> Outcome:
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
        postings: Iterable[Posting],
        *,
        reference: str,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        until: datetime.datetime | str | None = None,
        duration: datetime.timedelta | str | None = None,
        holder: str | None = None,
        scheduled: bool = False,
        idempotency_key: str | None = None,
    ) -> Outcome:
        """Reserves the money of an entry for its holder, by default this client. At a deadline,
        until or a duration after the commit, it expires, or is captured if it is scheduled."""
        if reference is None:
            raise ValueError("a pending entry needs a reference")
        c = Clauses("Post")
        c.needs = "a pending entry"
        c.header(None, reference, None, memo, tags)
        c.words.append("pending")
        if not c.deadline(until, duration) and scheduled:
            raise ValueError("a scheduled payment needs until or duration")
        if holder is not None:
            c.name("holder", "holder", holder)
        c.flag("then capture", "scheduled", scheduled)
        c.postings(postings)
        return self._write(c.write("POST", "/v1/pending"), idempotency_key)

    def capture(
        self,
        entry: str,
        *,
        of: str | None = None,
        amount: Amount | EllipsisType = ...,
        currency: str | None = None,
        postings: Iterable[Posting] | EllipsisType = ...,
        keep: bool = False,
        id: str | None = None,
        reference: str | None = None,
        date: datetime.date | str | None = None,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        idempotency_key: str | None = None,
    ) -> Outcome:
        """Posts a pending entry, or a part. The rest is released, or with keep stays pending.
        entry is its reference, and of the client that placed it, by default this one."""
        c = amendment("Capture", entry)
        c.of(of)
        c.header(id, reference, date, memo, tags)
        if amount is None or postings is None:  # most likely unset, and it would take everything
            raise TypeError("amount and postings cannot be None: leave them out")
        part = None if amount is ... else amount, currency, None if postings is ... else postings
        if not c.part(*part) and keep:
            raise ValueError("keep needs an amount or postings: without them nothing is left")
        c.flag("keep", "keep", keep)
        return self._write(c.write("POST", "/v1/pending/captures"), idempotency_key)

    def adjust(
        self,
        entry: str,
        *,
        of: str | None = None,
        amount: Amount | None = None,
        currency: str | None = None,
        postings: Iterable[Posting] | None = None,
        until: datetime.datetime | str | None = None,
        duration: datetime.timedelta | str | None = None,
        reference: str | None = None,
        memo: str | None = None,
        idempotency_key: str | None = None,
    ) -> Outcome:
        """Sets what is pending of an entry from now on, its deadline, or both."""
        c = amendment("Adjust", entry)
        c.of(of)
        c.header(None, reference, None, memo, None)
        has_part = c.part(amount, currency, postings)
        if not c.deadline(until, duration) and not has_part:
            raise ValueError("adjust needs an amount, postings or a deadline")
        return self._write(c.write("POST", "/v1/pending/adjustments"), idempotency_key)

    def void(
        self,
        entry: str,
        *,
        of: str | None = None,
        reference: str | None = None,
        memo: str | None = None,
        idempotency_key: str | None = None,
    ) -> Outcome:
        """Releases all that is left of a pending entry."""
        c = amendment("Void", entry)
        c.of(of)
        c.header(None, reference, None, memo, None)
        return self._write(c.write("POST", "/v1/pending/voids"), idempotency_key)

    def open_account(
        self,
        name: str,
        *,
        kind: Kind | None = None,
        owner: str | None = None,
        floor: Floor | None = None,
        ceiling: Ceiling | None = None,
        currencies: Currencies | None = None,
        tags: Mapping[str, str] | None = None,
        idempotency_key: str | None = None,
    ) -> Outcome:
        """Creates an account. A limit is "none" or amounts by currency; a floor may also be "0"."""
        c = Clauses("Open")
        c.name("", "name", name)
        if owner is not None:
            c.name("owner", "owner", owner)
        c.settings(kind, floor, ceiling, currencies, tags)
        return self._write(c.write("POST", "/v1/accounts"), idempotency_key)

    def set_account(
        self,
        name: str,
        *,
        status: Status | None = None,
        kind: Kind | None = None,
        floor: Floor | None = None,
        ceiling: Ceiling | None = None,
        currencies: Currencies | None = None,
        tags: Mapping[str, str] | None = None,
        idempotency_key: str | None = None,
    ) -> Outcome:
        """Changes the given settings of an account. A tag with an empty value is removed."""
        c = Clauses("SetAccount " + quote_name(name, "name"))
        c.choice("status", status, get_args(Status))
        if status == "blocked":
            c.needs = "the status blocked"
        c.settings(kind, floor, ceiling, currencies, tags)
        if not c.body:
            raise ValueError("no setting to change")
        path = "/v1/accounts/" + urllib.parse.quote(name, safe="").replace(".", "%2E")
        return self._write(c.write("PATCH", path), idempotency_key)

    def _get(self, path: str, **parameters: object) -> Any:
        given = {name: value for name, value in parameters.items() if value is not None}
        return self.ask(f"{path}?{urllib.parse.urlencode(given)}")

    def balances(
        self,
        account: str | None = None,
        *,
        date: datetime.date | str | None = None,
        at: int | None = None,
    ) -> list[Balance]:
        """Returns the balances of one account or of all, through a date and at a log index."""
        if account == "":
            raise ValueError("account is empty")
        day, after, found = None if date is None else date_text(date), None, []
        while True:
            page = self._get("/v1/balances", account=account, date=day, at=at, after=after)
            found += [balance_of(b) for b in page["balances"]]
            at, after = page["index"], page["next"]  # every page shows the same state
            if after is None:
                return found

    def lookup(
        self, reference: str, *, client: str | None = None, at: int | None = None
    ) -> list[JournalEntry]:
        """Returns the entries that have a reference, or whose group has it. Raises
        PendingReference if only a pending entry has it."""
        try:
            found = self._get("/v1/journal", reference=reference, client=client, at=at)
        except Problem as err:
            if err.status != PendingReference.status:
                raise
            pending = PendingReference(f"409: {reference!r} is a pending entry: see lookup_pending")
            pending.details = err.details
            raise pending from None
        return [journal_entry_of(e) for e in found["entries"]]

    def lookup_pending(
        self, reference: str, *, client: str | None = None, at: int | None = None
    ) -> list[PendingEntry]:
        """Returns the pending entries that have a reference, in any state."""
        self._require_atomic("a pending entry")
        found = self._get("/v1/pending", reference=reference, client=client, at=at)
        return [pending_entry_of(e) for e in found["entries"]]

    def receipt(self, index: int) -> bytes:
        """Returns the text of the receipt of an entry; verify says what it proves. Raises Refused
        if it is of another entry, or contradicts a recent outcome that has this index."""
        text, r = fetch_receipt(self, self.hash, index)
        for outcome in self._outcomes.copy():
            if outcome["index"] == r.entry.index:
                check_outcome(self, self.hash, r, outcome)
        return text

    def query_receipt(
        self,
        sql: str,
        *args: object,
        at: int | None = None,
        dialect: str | None = None,
        timezone: str | None = None,
        limited: bool = False,
    ) -> bytes:
        """Runs a statement as query does, and returns the text of its receipt; verify_query returns
        the rows. Raises Refused unless it proves this statement, arguments and settings.
        limited accepts a receipt with the setting scope, as a limited token gets it."""
        body = question_body(sql, args, at=at, dialect=dialect, timezone=timezone)
        return fetch_query_receipt(self, self.hash, body, limited)

    def prove(
        self, outcome: Outcome, witnesses: Sequence[str] = (), least: int | None = None
    ) -> list[str]:
        """Proves that the command that was sent is in the log, with the result of its outcome.
        Returns the sentences of verify, or raises Refused."""
        if "command" not in outcome:
            raise ValueError("the gateway signed this command: verify its receipt instead")
        text, r = fetch_receipt(self, self.hash, outcome["index"])
        check_outcome(self, self.hash, r, outcome)
        said = verify(text, self.hash, witnesses, least)
        if not r.result:
            raise UnprovenResult("the receipt holds no result", said)
        return said

    def follow(self, index: int = 1, *, journal: str | None = None) -> Iterator[dict[str, Any]]:
        """Yields every entry from one on, for ever. Raises Refused if one is left out, or differs
        from the bytes that its hash covers. prove_entry shows that the chain is the ledger's.
        With journal="all", every entry that moved money has its postings."""
        if journal not in (None, "all"):
            raise ValueError(f'journal is {journal!r}: want "all"')
        return follow_log(self, self.hash, index, journal)

    def prove_entry(
        self, entry: Mapping[str, Any], witnesses: Sequence[str] = (), least: int | None = None
    ) -> list[str]:
        """Proves that an entry from follow is in the log, and with it all that were yielded before
        it. Returns the sentences of verify, or raises Refused."""
        text, r = fetch_receipt(self, self.hash, entry["index"])
        same = chain_hash(r.before, r.entry.index, r.entry).hex() == entry["hash"]
        want(same, f"entry {entry['index']} of the feed is not the ledger's")
        return verify(text, self.hash, witnesses, least)
