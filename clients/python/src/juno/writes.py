"""The typed writes, each as a request to a gateway and as the text of a journal command.

Every value in a text is either quoted or checked against a pattern, so none is read as syntax.
"""

import dataclasses
import datetime
import re
from collections.abc import Iterable, Mapping, Sequence
from types import EllipsisType
from typing import Any, TypeVar, cast, get_args

from .amounts import SWEEP_WORDS, Amount, amount_text
from .deadlines import duration_text, until_text
from .journal import Ceiling, Currencies, Floor, Identifier, Kind, NewEntry, Posting, SweepPosting
from .language import is_idempotent, language_of, newest_clause
from .rules import RULES_ATOMIC, RULES_CONTROLS, RULES_PARTIES, RULES_PAYMENTS, RULES_SHARES

CURRENCY_PATTERN = "[A-Z][A-Z0-9]{0,31}"
NAME_BYTES_MAX = 256
TO_ESCAPE = re.compile(r'["\\\0-\x1f]|#(?=#CODE)')

Given = TypeVar("Given")


@dataclasses.dataclass(frozen=True)
class Write:
    text: str  # if the client signs
    method: str  # if the gateway signs
    path: str
    body: dict[str, Any]
    needs: str = ""  # names the clause that needs the rules version in rules
    rules: int = RULES_ATOMIC
    pays_again: bool = False  # if it is sent twice without an idempotency key
    unset: str = ""  # names the option, reference or id, that was given as None

    def with_key(self, key: str) -> str:
        """Returns the text as a group with an idempotency key."""
        return in_group(f"Group key {quote(key)}", self.text)


def in_group(head: str, text: str) -> str:
    """Returns a command as a group that begins with head."""
    if is_group(text):
        return head + text.removeprefix("Group")
    return f"{head} {{ {as_statement(text)} }}"


def is_group(text: str) -> bool:
    return text.startswith("Group") and language_of(text) == 3


def as_statement(text: str) -> str:
    """Returns a command, which is no group, as a statement of a group."""
    return text if language_of(text) == 3 else f"Do {quote(text)}"


def quote(text: str) -> str:
    """Returns a text as journal commands take it, byte for byte as the ledger quotes it."""
    if not isinstance(text, str):
        raise TypeError(f"want a str, not {text!r}")
    text.encode()  # refuses an unpaired surrogate
    if "\0" in text:
        raise ValueError(f"{text[:80]!r} contains a zero byte")
    short = {'"': '\\"', "\\": "\\\\", "\n": "\\n"}
    return '"' + TO_ESCAPE.sub(lambda m: short.get(m[0], f"\\u{{{ord(m[0]):x}}}"), text) + '"'


def quote_name(name: str, what: str) -> str:
    """Quotes an account, a client, a reference or the key of a tag."""
    quoted = quote(name)
    if not name:
        raise ValueError(f"{what} is empty")
    if len(name.encode()) > NAME_BYTES_MAX:
        raise ValueError(f"{what} has more than {NAME_BYTES_MAX} bytes")
    if re.search(r"[\0-\x1f\x7f-\x9f]", name):
        raise ValueError(f"{what} {name[:80]!r} has a control character")
    return quoted


def bare_word(word: str, pattern: str, what: str) -> str:
    if not re.fullmatch(pattern, word):
        raise ValueError(f"{word[:80]!r} is not {what}")
    return word


def currency_word(currency: str) -> str:
    return bare_word(currency, CURRENCY_PATTERN, "a currency such as USD")


def key_of(key: Identifier, writes: Sequence[Write]) -> str | None:
    """Returns the idempotency key of a call. A key, a reference or an id that is None most likely
    comes from a missing field, so it is an error if a retry would then pay again."""
    if key is not None and key is not ...:
        valid = "an idempotency key: 1 to 200 visible ASCII characters"
        return bare_word(key, "[!-~]{1,200}", valid)
    for write in writes:
        if write.pays_again and (write.unset or key is None):
            name = write.unset or "idempotency_key"
            raise TypeError(f"{name} is None, so a retry would pay again: set it, or leave it out")
    return None


def unless_none(value: Given | EllipsisType, name: str, otherwise: str) -> Given | None:
    """Returns an option whose absence widens a call, or None if it was left out."""
    if value is None:
        raise TypeError(f"{name} is None: set it, or leave it out {otherwise}")
    return None if isinstance(value, EllipsisType) else value


def date_text(date: datetime.date | str) -> str:
    if isinstance(date, datetime.datetime):
        raise TypeError("a date has no time: pass its date() in the time zone of the books")
    text = date.isoformat() if isinstance(date, datetime.date) else date
    bare_word(text, "[0-9]{4}-[0-9]{2}-[0-9]{2}", "a date such as 2026-01-31")
    return datetime.date.fromisoformat(text).isoformat()  # refuses a day that does not exist


class Clauses:
    """Collects the clauses of a command, in the ledger's canonical order, and their JSON."""

    def __init__(self, verb: str) -> None:
        self.words = [verb]
        self.body: dict[str, Any] = {}
        self.needs, self.rules = "", RULES_ATOMIC

    def require(self, what: str, rules: int) -> None:
        """Notes a clause that a rules version adds, unless another clause needs a later one."""
        if rules >= self.rules:
            self.needs, self.rules = what, rules

    def write(self, method: str, path: str) -> Write:
        return Write(" ".join(self.words), method, path, self.body, self.needs, self.rules)

    def payment(self, path: str, id: Identifier, reference: Identifier) -> Write:
        """Is write for a command that is applied again unless it has a reference or an id."""
        pays_again = "id" not in self.body and "reference" not in self.body
        unset = "reference" if reference is None else "id" if id is None else ""
        return dataclasses.replace(self.write("POST", path), pays_again=pays_again, unset=unset)

    def name(self, keyword: str, field: str, name: str) -> None:
        quoted = quote_name(name, field)
        self.words += [keyword, quoted] if keyword else [quoted]
        self.body[field] = name

    def choice(self, field: str, word: str | None, choices: tuple[str, ...]) -> None:
        if word is not None:
            self.words += [field, bare_word(word, "|".join(choices), f"one of {choices}")]
            self.body[field] = word

    def money(self, amount: Amount, currency: str) -> str:
        text = amount_text(amount)
        self.words += [text, currency_word(currency)]
        return text

    def limit(self, field: str, limit: Floor | None, choices: tuple[str, ...]) -> None:
        if limit is None or isinstance(limit, str):
            return self.choice(field, limit, choices)
        if not isinstance(limit, Mapping):
            raise TypeError(f"{field} is one of {choices}, or amounts by currency")
        for currency, amount in sorted(limit.items()):
            self.words.append(field)
            self.body.setdefault(field, {})[currency] = self.money(amount, currency)

    def tags(self, tags: Mapping[str, str] | None) -> None:
        for key, value in sorted((tags or {}).items()):
            self.words += ["tag", quote_name(key, "the key of a tag"), quote(value)]
            self.body.setdefault("tags", {})[key] = value

    def header(
        self,
        id: Identifier,
        reference: Identifier,
        date: datetime.date | str | None,
        memo: str | None,
        tags: Mapping[str, str] | None,
    ) -> None:
        if id is not None and id is not ...:
            self.name("id", "id", id)
        if reference is not None and reference is not ...:
            self.name("ref", "reference", reference)
        if date is not None:
            self.body["date"] = date_text(date)
            self.words += ["date", self.body["date"]]
        if memo not in (None, ""):
            self.words += ["memo", quote(cast(str, memo))]
            self.body["memo"] = memo
        self.tags(tags)

    def postings(self, postings: Iterable[Posting | SweepPosting]) -> None:
        lines: list[dict[str, str]] = []
        for p in postings:
            self.words[-1] += "," if lines else ""
            self.words.append(bare_word(p.side, "debit|credit", "debit or credit"))
            self.words.append(quote_name(p.account, "account"))
            if p.amount in SWEEP_WORDS:
                amount = str(p.amount)
                self.words += [amount, currency_word(p.currency)]
            else:
                amount = self.money(p.amount, p.currency)
            if amount.startswith("-"):
                raise ValueError(f"{amount}: a posting has no sign; swap debit and credit instead")
            lines.append({"account": p.account, p.side: amount, "currency": p.currency})
        if not lines:
            raise ValueError("an entry has no postings")
        self.body["postings"] = lines
        if any(word in SWEEP_WORDS for word in self.words):
            self.require(*newest_clause(" ".join(self.words)))

    def flag(self, words: str, field: str, given: bool) -> None:
        if not isinstance(given, bool):
            raise TypeError(f"{field} is True or False, not {given!r}")
        if given:
            self.words.append(words)
            self.body[field] = True

    def later_flag(self, words: str, field: str, given: bool, rules: int) -> None:
        """Is flag for words that a rules version adds."""
        self.flag(words, field, given)
        if given:
            self.require(words, rules)

    def force(self, given: bool, rules: int = RULES_PAYMENTS) -> None:
        self.later_flag("force", "force", given, rules)

    def index(self, index: int | None) -> None:
        if index is None:
            return
        if type(index) is not int or "payment_id" in self.body:
            raise TypeError("index is an int, and goes with the entry's reference")
        self.words += ["index", bare_word(str(index), "[1-9][0-9]{0,17}", "a log index")]
        self.body["index"] = index
        self.require("naming an entry by its index", RULES_PARTIES)

    def reversed_entry(
        self, field: str, reference: str | None, payment_id: str | None, of: str | None
    ) -> None:
        """Names the entry of a Reverse."""
        if reference is not None and payment_id is None:
            self.name("", field, reference)
            self.of(of)
        elif payment_id is not None and reference is None and of is None:
            self.name("id", "payment_id", payment_id)
        else:
            raise TypeError("want the entry's reference, with or without of, or else payment_id")
        if payment_id is not None or of is not None:
            self.require("Reverse with of or a payment id", RULES_PAYMENTS)

    def deadline(
        self, until: datetime.datetime | str | None, duration: datetime.timedelta | str | None
    ) -> bool:
        """Says whether there is one."""
        if until is not None and duration is not None:
            raise ValueError("want until or duration, not both")
        if until is not None:
            self.name("until", "until", until_text(until))
        if duration is not None:
            self.body["for"] = duration_text(duration)
            self.words += ["for", self.body["for"]]
        return until is not None or duration is not None

    def of(self, client: str | None) -> None:
        if client is not None:
            self.name("of", "of", client)

    def part(
        self,
        amount: Amount | None,
        currency: str | None,
        postings: Iterable[Posting] | None,
        prorata: bool,
    ) -> bool:
        """Says whether there is one. An empty list of postings is an error, not the whole entry."""
        if amount is None and currency is None:
            if prorata:
                raise ValueError("prorata needs the amount to divide")
            if postings is not None:
                self.postings(postings)
            return postings is not None
        if amount is None or currency is None or postings is not None:
            raise ValueError("want an amount with its currency, or else postings")
        self.words.append("amount")
        self.body.update(amount=self.money(amount, currency), currency=currency)
        if self.body["amount"].startswith("-"):
            raise ValueError(f"{self.body['amount']}: the amount has no sign")
        self.later_flag("prorata", "prorata", prorata, RULES_SHARES)
        return True

    def currencies(self, currencies: Currencies | None) -> None:
        if currencies is None:
            return
        self.needs = "the setting currencies"
        if isinstance(currencies, str):
            self.body["currencies"] = bare_word(currencies, "any", '"any" or a list of currencies')
            self.words += ["currencies", "any"]
            return
        codes = sorted(map(currency_word, currencies))
        if not codes or len(set(codes)) < len(codes):
            raise ValueError('currencies: want "any", or one or more different currencies')
        self.words += ["currencies", ", ".join(codes)]
        self.body["currencies"] = codes

    def settings(
        self,
        kind: Kind | None,
        floor: Floor | None,
        ceiling: Ceiling | None,
        bounds: tuple[Ceiling | None, Ceiling | None],
        currencies: Currencies | None,
        tags: Mapping[str, str] | None,
    ) -> None:
        self.choice("kind", kind, get_args(Kind))
        self.limit("floor", floor, ("none", "0"))
        self.limit("ceiling", ceiling, ("none",))
        for word, bound in zip(("min", "max"), bounds, strict=True):
            self.limit(word, bound, ("none",))
            if word in self.body:
                self.require("min or max", RULES_CONTROLS)
        self.currencies(currencies)
        self.tags(tags)


def amendment(verb: str, entry: str, needs: str = "") -> Clauses:
    """Begins a command about the earlier entry with a reference."""
    c = Clauses(verb)
    c.name("", "entry", entry)
    c.needs = needs or verb
    return c


def entry_write(e: NewEntry) -> Write:
    c = Clauses("Post")
    c.header(e.id, e.reference, e.date, e.memo, e.tags)
    c.force(e.force)
    c.postings(e.postings)
    return c.payment("/v1/journal", e.id, e.reference)


def text_write(text: str) -> Write:
    (needs, rules), pays_again = newest_clause(text), not is_idempotent(text)
    return Write(text, "POST", "/v1/commands", {"text": text}, needs, rules, pays_again)
