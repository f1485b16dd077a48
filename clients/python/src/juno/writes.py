"""The typed writes, each as a request to a gateway and as the text of a journal command.

Every value in a text is either quoted or checked against a pattern, so none is read as syntax.
"""

import datetime
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, cast, get_args

from .amounts import Amount, amount_text
from .journal import Ceiling, Floor, Kind, NewEntry, Posting
from .language import JOURNAL_VERB

CURRENCY_PATTERN = "[A-Z][A-Z0-9]{0,31}"
NAME_BYTES_MAX = 256
TO_ESCAPE = re.compile(r'["\\\0-\x1f]|#(?=#CODE)')


@dataclass(frozen=True)
class Write:
    text: str  # if the client signs
    method: str  # if the gateway signs
    path: str
    body: dict[str, Any]

    def with_key(self, key: str) -> str:
        """Returns the text as a group with an idempotency key."""
        head = f"Group key {quote(key)}"
        if not JOURNAL_VERB.match(self.text):
            return f"{head} {{ Do {quote(self.text)} }}"
        if self.text.startswith("Group"):
            return head + self.text.removeprefix("Group")
        return f"{head} {{ {self.text} }}"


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


def check_idempotency_key(key: str | None) -> None:
    if key is not None:
        bare_word(key, "[!-~]{1,200}", "an idempotency key: 1 to 200 visible ASCII characters")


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

    def write(self, method: str, path: str) -> Write:
        return Write(" ".join(self.words), method, path, self.body)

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
        self.words += [text, bare_word(currency, CURRENCY_PATTERN, "a currency such as USD")]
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
        id: str | None,
        reference: str | None,
        date: datetime.date | str | None,
        memo: str | None,
        tags: Mapping[str, str] | None,
    ) -> None:
        if id is not None:
            self.name("id", "id", id)
        if reference is not None:
            self.name("ref", "reference", reference)
        if date is not None:
            self.body["date"] = date_text(date)
            self.words += ["date", self.body["date"]]
        if memo not in (None, ""):
            self.words += ["memo", quote(cast(str, memo))]
            self.body["memo"] = memo
        self.tags(tags)

    def postings(self, postings: Iterable[Posting]) -> None:
        lines: list[dict[str, str]] = []
        for p in postings:
            self.words[-1] += "," if lines else ""
            self.words.append(bare_word(p.side, "debit|credit", "debit or credit"))
            self.words.append(quote_name(p.account, "account"))
            amount = self.money(p.amount, p.currency)
            if amount.startswith("-"):
                raise ValueError(f"{amount}: a posting has no sign; swap debit and credit instead")
            lines.append({"account": p.account, p.side: amount, "currency": p.currency})
        if not lines:
            raise ValueError("an entry has no postings")
        self.body["postings"] = lines

    def settings(
        self,
        kind: Kind | None,
        floor: Floor | None,
        ceiling: Ceiling | None,
        tags: Mapping[str, str] | None,
    ) -> None:
        self.choice("kind", kind, get_args(Kind))
        self.limit("floor", floor, ("none", "0"))
        self.limit("ceiling", ceiling, ("none",))
        self.tags(tags)


def entry_write(e: NewEntry) -> Write:
    c = Clauses("Post")
    c.header(e.id, e.reference, e.date, e.memo, e.tags)
    c.postings(e.postings)
    return c.write("POST", "/v1/journal")
