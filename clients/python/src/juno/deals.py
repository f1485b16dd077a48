"""Deals: commands that several parties sign with their own keys, one after the other.

The file of a deal is a command with the deadline in place of the request number
(docs/internals/FORMATS.md).
"""

import datetime
import functools
import re
import time
from collections.abc import Iterator, Sequence
from types import SimpleNamespace as Thing
from typing import Any, NamedTuple

from .batches import Batch, batch_write, fits_group, writes_of
from .deadlines import DEADLINE_EPOCH, until_text
from .encoding import sha256, sized, uvarint, whole
from .errors import Problem, Refused, Unavailable, want, warn_caller
from .feed_journal import unquote
from .formats import DEAL_TAG, cosigned_body, is_deal_tag, read_command
from .gateway import Gateway
from .language import language_of
from .signatures import COMMAND, good_signature, key_id, to_be_signed
from .writes import quote

COSIGNERS_MAX = 63
UNSIGNED = bytes(64)
DEAL_TOKEN = re.compile(r'"(?:[^"\\]|\\.)*"|[A-Za-z]+|[^ \t\r\n]', re.DOTALL)
DEAL_PROGRAM_TOKEN = re.compile(r'"(?:[^"\\]|\\.)*"|;[^\n]*|[()]', re.DOTALL)
CLIENT_KEY_SQL = (
    "SELECT subject, public_key FROM keys WHERE role IN ('client', 'operator') AND {} = ? "
    "ORDER BY valid_to_index IS NOT NULL, key_id LIMIT 1"
)
DEAL_IS_LATE = "the deal's deadline has passed, but it can execute while deadlines are held"
# By the state of its id, why the end of a deal is not that of the agreement.
ID_WARNINGS = {
    "open": "another proposal with its id can still execute; cancel the deal to end them all",
    "paid": "it is already paid, by another command with its id",
    "superseded": "another command has used its id, so the agreement may have executed",
    "unknown": "another proposal with its id may have executed, or may still execute",
}
HELD_SQL = "1 FROM settings WHERE name = 'deadlines_held_at'"
USED_SQL = "1 FROM entry_references WHERE reference = ?"
REFUSAL_SQL = "item FROM trial WHERE command = ? AND signers = ? AND what = 'code'"
EMPTY_GROUP = re.compile(r'\s*Group\s+ref\s*"(?:[^"\\]|\\.)*"\s*\{\s*\}')


class Party(NamedTuple):
    """A signer of a deal. client is None if neither the table keys nor the genesis shows the key
    to this reader; the party's signature was then not verified."""

    key: str
    client: str | None
    signed: bool


class DealTerms(NamedTuple):
    """Everything that a cosigner signs. A deal without a deadline lasts until the year 9999."""

    ledger: str
    sender: Party
    cosigners: list[Party]
    text: str
    reference: str
    until: datetime.datetime
    gas: int


class Deal(DealTerms):
    """The terms of a deal, and what follows from them. It unpacks as the terms alone."""

    id: str | None = None  # the first payment id, which all clients together use once
    warnings: Sequence[str] = ()  # what the text and the state leave unsaid, such as a holder
    state = "unknown"  # or open, executed, paid, withdrawn, superseded, revoked, expired


def deal_text(command: str | Batch) -> str:
    if isinstance(command, str):
        return command
    writes = writes_of(command)
    if len(writes) != 1 and not fits_group(writes):
        raise ValueError("a deal is one Group: at most 65,000 bytes, no groups")
    return writes[0].text if len(writes) == 1 else batch_write(writes).text


def deal_statements(text: str) -> list[dict[str, str]]:
    """Returns the keywords of each statement outside its programs, with the text after each."""
    statements: list[dict[str, str]] = [{}]
    at, depth, before = 0, 0, ""
    while found := (DEAL_PROGRAM_TOKEN if depth else DEAL_TOKEN).search(text, at):
        at, token = found.end(), found[0]
        if token in ("{", ";") and not depth:
            statements.append({})
        elif token.startswith('"'):
            # The text of a Do follows its id.
            keyword = "Do" if "Do" in statements[-1] and before != "id" else before
            if keyword.isalpha():
                statements[-1][keyword] = unquote(token)
        else:
            statements[-1].setdefault(token, "")
        before = "" if before == "Reverse" else token  # Reverse id names another entry
        depth += (token == "(") - (token == ")")
    return statements


def first_clause(text: str, keyword: str) -> str | None:
    return next((s[keyword] for s in deal_statements(text) if s.get(keyword)), None)


def deal_reference(text: str) -> str:
    if language_of(text) == 3 and (reference := first_clause(text, "ref")):
        return reference
    raise ValueError('a deal needs a reference: write Post ref "NAME" …, or Group ref "NAME" { … }')


def deal_warnings(text: str, tag: int) -> Iterator[str]:
    """Yields what a party cannot see in the text of a deal."""
    for s in deal_statements(text):
        if "Open" in s and "owner" not in s:
            yield f"the sender will own the account {quote(s['Open'])}"
        elif s.get("Do", "").lstrip().startswith("CreateAccount"):
            yield f"the sender will own the account of {quote(s['Do'])}"
        elif "pending" in s and "holder" not in s:
            yield (
                f"the sender will be the holder of {quote(s.get('ref', ''))}, and can capture any "
                "part of it, also after the deal's deadline"
            )
    if not first_clause(text, "id"):
        yield (
            "the deal has no id: no cosigner can withdraw it, and it executes twice if two parties "
            "propose it"
        )
    if not is_deal_tag(tag + 1):
        yield "the deal has no deadline"
    elif is_late(tag):
        yield DEAL_IS_LATE


def is_late(tag: int) -> bool:
    return tag - DEAL_TAG < time.time() * 1000


def warn_of_empty_group(text: str) -> None:
    if EMPTY_GROUP.match(text):
        warn_caller(
            "an empty group ends no deal that another client has proposed; a cosigner uses "
            "withdraw_deal"
        )


def id_withdrawal(id: str) -> tuple[str, str]:
    """Returns the reference and the body of the group that only uses up a payment id."""
    return f"withdrawn:{sha256(id.encode())[:20].hex()}", f'{{ Do id {quote(id)} "(do unit)" }}'


def first_cell(gateway: Gateway, query: str, *args: object) -> Any:
    return next((row[0] for row in gateway.query(f"SELECT {query} LIMIT 1", *args)), None)


def state_of_id(gateway: Gateway, id: str | None) -> str:
    """Returns the state that a payment id alone gives to every deal with it."""
    cell = functools.partial(first_cell, gateway)
    clients = "keys WHERE role IN ('client', 'operator') AND valid_to_index IS NULL"
    withdrawn, body = id_withdrawal(id or "")
    if not id or cell(REFUSAL_SQL, f"Group {body}", cell(f"min(subject) FROM {clients}")) != "E-ID":
        return "open"
    if cell("1 FROM transfers WHERE payment_id = ?", id):
        return "paid"
    return "withdrawn" if cell(USED_SQL, withdrawn) else "superseded"


def id_warnings(text: str, id_state: str) -> Iterator[str]:
    if first_clause(text, "id") and id_state in ID_WARNINGS:
        yield f"deal {quote(deal_reference(text))}: {ID_WARNINGS[id_state]}"


def deal_state(gateway: Gateway, d: Deal) -> tuple[str, str]:
    """Returns the states of a deal and of its id. Reads what ends a deal before what shows its
    execution, so that one that executes meanwhile is not reported as ended."""
    cell = functools.partial(first_cell, gateway)
    key = "subject FROM keys WHERE key_id = ?"
    state, sender = "open", cell(key, d.sender.key)  # hidden from a limited cosigner
    if not sender and not d.id:
        return "unknown", "unknown"
    if any(cell(f"{key} AND valid_to_index IS NOT NULL", p.key) for p in (d.sender, *d.cosigners)):
        state = "revoked"
    elif DEAL_IS_LATE in d.warnings and not cell(HELD_SQL):
        state = "expired"
    id_state = state_of_id(gateway, d.id)
    if id_state == "superseded" and not sender:
        return "unknown", "unknown"
    if id_state != "open":
        state = id_state
    if sender and cell(f"{USED_SQL} AND actor = ?", d.reference, sender):
        # Under a used reference, only a replay is not refused.
        if not cell(REFUSAL_SQL, d.text, sender):
            state = "executed"
        elif state not in ("paid", "superseded"):
            other = cell(REFUSAL_SQL, f"Group ref {quote(d.reference)} {{ }}", sender)
            state = "superseded" if other else "withdrawn"
    return state, id_state


def read_proposal(file: bytes) -> Thing | None:
    """Returns the command in the file of a deal, or None for any other bytes."""
    try:
        c: Thing = whole(file, read_command)
    except Refused:
        return None
    return c if c.cosigners and c.expires == 1 and is_deal_tag(c.request) else None


def want_proposal(file: bytes) -> Thing:
    if not isinstance(file, bytes | bytearray):
        raise TypeError(f"want the bytes of a deal's file, not a {type(file).__name__}")
    if proposal := read_proposal(bytes(file)):
        return proposal
    raise Refused("the file holds no deal: it is damaged, or a command with a request number")


class Dealer:
    """Reads and signs the deals of one ledger."""

    def __init__(self, gateway: Gateway, genesis: Thing, key: tuple[Any, bytes] | None) -> None:
        self._gateway, self._genesis, self._key = gateway, genesis, key

    def _signer(self) -> tuple[Any, bytes]:
        if not self._key:
            raise TypeError("a deal has to be signed: open the ledger with a key")
        return self._key

    def _sign(self, body: bytes) -> bytes:
        return bytes(self._signer()[0].sign(to_be_signed(COMMAND, self._genesis.ledger, body)))

    def _find_key(self, column: str, value: str) -> tuple[str, bytes] | None:
        """A limited reader finds the keys of other clients only in the genesis."""
        for name, public in self._gateway.query(CLIENT_KEY_SQL.format(column), value):
            return name, bytes.fromhex(public)
        for name, _, public in self._genesis.clients:
            if value == (name if column == "subject" else key_id(public).hex()):
                return name, public
        return None

    def _key_of(self, cosigner: str) -> bytes:
        if re.fullmatch("[0-9a-f]{16}", cosigner):
            return bytes.fromhex(cosigner)
        if found := self._find_key("subject", cosigner):
            return key_id(found[1])
        raise ValueError(f"no client {cosigner!r} is visible; a limited sender gives the key id")

    def _altered(self, id: bytes) -> str:
        return (
            f"bad signature of key {id.hex()}: the deal was altered, or is for another ledger than "
            f"{self._genesis.ledger.hex()}"
        )

    def _party(self, id: bytes, body: bytes, signature: bytes | None) -> Party:
        found = self._find_key("key_id", id.hex())
        if found and signature:
            message = to_be_signed(COMMAND, self._genesis.ledger, body)
            want(good_signature(found[1], message, signature), self._altered(id))
        return Party(id.hex(), found[0] if found else None, bool(signature))

    def _own(self, file: bytes) -> Thing:
        p, id = want_proposal(file), self._signer()[1]
        if p.key != id:
            raise Refused(
                f"the sender of the deal is key {p.key.hex()}, not {id.hex()}; the deal's state is "
                f"{self.read(file).state}"
            )
        # Ed25519 is deterministic.
        want(p.signature == self._sign(p.cosigned + b"deal"), self._altered(id))
        return p

    def propose(self, text: str, cosigners: Sequence[str], until: datetime.datetime | str) -> bytes:
        if isinstance(cosigners, str):
            raise TypeError("cosigners is a list of client names or key ids")
        deal_reference(text)
        if len(text.encode()) > 64 << 10:
            raise ValueError("the text of a deal has at most 64 KiB")
        since = datetime.datetime.fromisoformat(until_text(until)) - DEADLINE_EPOCH
        tag = DEAL_TAG + since // datetime.timedelta(milliseconds=1)
        id = self._signer()[1]
        ids = sorted({self._key_of(cosigner) for cosigner in cosigners} - {id})
        if not 0 < len(ids) == len(cosigners) <= COSIGNERS_MAX:
            raise ValueError(f"want 1 to {COSIGNERS_MAX} different cosigners besides the sender")
        terms = b"\3" + sized(text.encode()) + uvarint(0) + uvarint(len(ids)) + b"".join(ids)
        body = cosigned_body(id, tag, 1, terms)
        for warning in deal_warnings(text, tag):
            warn_caller(warning)
        return body + self._sign(body + b"deal") + UNSIGNED * len(ids)

    def read(self, file: bytes) -> Deal:
        deal = self._terms(file)
        try:
            deal.state, id_state = deal_state(self._gateway, deal)
            if deal.state not in ("open", "executed", "paid"):
                deal.warnings = [*deal.warnings, *id_warnings(deal.text, id_state)]
        except Problem as err:  # a query that the reader may not run leaves the state unknown
            if isinstance(err, Unavailable):
                raise
        return deal

    def _terms(self, file: bytes) -> Deal:
        p = want_proposal(file)
        sender = self._party(p.key, p.cosigned + b"deal", p.signature)
        cosigners = [
            self._party(id, p.cosigned, None if signature == UNSIGNED else signature)
            for id, signature in zip(p.cosigners, p.cosignatures)
        ]
        until = DEADLINE_EPOCH + datetime.timedelta(milliseconds=p.request - DEAL_TAG)
        ledger = self._genesis.ledger.hex()
        deal = Deal(ledger, sender, cosigners, p.text, deal_reference(p.text), until, p.gas)
        deal.id, deal.warnings = first_clause(p.text, "id"), list(deal_warnings(p.text, p.request))
        return deal

    def cosign(self, file: bytes, agreed: str) -> bytes:
        p, id = want_proposal(file), self._signer()[1]
        deal = self._terms(file)
        want(deal.text == agreed, f"the deal has another text than the agreed one: {p.text!r}")
        want(id in p.cosigners, f"the sender has not named key {id.hex()} as a cosigner")
        for warning in deal.warnings:
            warn_caller(warning)
        p.cosignatures[p.cosigners.index(id)] = self._sign(p.cosigned)
        return b"".join([p.cosigned, p.signature, *p.cosignatures])

    def numbered(self, file: bytes, request: int) -> bytes:
        """Returns the signed command of the client's own deal."""
        p = self._own(file)
        missing = [id.hex() for id, s in zip(p.cosigners, p.cosignatures) if s == UNSIGNED]
        want(not missing, f"the deal is not signed yet by {', '.join(missing)}")
        if is_late(p.request):
            warn_caller(DEAL_IS_LATE)
        body, others = cosigned_body(p.key, request, p.request, p.terms), b"".join(p.cosignatures)
        return body + self._sign(body + others) + others

    def withdrawal(self, file: bytes, *, cancel: bool) -> str:
        if self._signer()[1] not in want_proposal(file).cosigners:
            text = self._own(file).text
            if not cancel:  # the id stays free for another proposal
                return f"Group ref {quote(deal_reference(text))} {{ }}"
            if not first_clause(text, "id"):
                raise Refused("not cancelled: a deal without an id can only be withdrawn")
        deal = self._terms(file)
        if not deal.id:
            raise Refused(
                f"not withdrawn: the sender of the deal is key {deal.sender.key}, and without an "
                "id only the sender can withdraw it; ask for that, or rotate your key"
            )
        reference, body = id_withdrawal(deal.id)
        return f"Group ref {quote(reference)} {body}"

    def warn_after_withdrawal(self, file: bytes) -> None:
        """Says what an applied withdrawal has not ended."""
        p = want_proposal(file)
        if p.key != self._signer()[1]:
            return
        try:
            state = state_of_id(self._gateway, first_clause(p.text, "id"))
        except (Problem, OSError):  # an error would hide that the withdrawal was applied
            state = "unknown"
        for warning in id_warnings(p.text, state):
            warn_caller(warning)
