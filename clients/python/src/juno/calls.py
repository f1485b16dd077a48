"""Commands with parameters, in the form that follows CALL in SQL.

The library binds them itself, because it must not sign a text that a gateway has composed. A value
is quoted, or checked against the pattern of its place, so none is read as syntax.
"""

import collections
import dataclasses
import datetime
import itertools
import re
from collections.abc import Sequence
from decimal import Decimal
from fractions import Fraction
from typing import Any, get_args

from .amounts import AMOUNT_PATTERN, amount_text
from .deadlines import until_text
from .journal import Kind, Status
from .language import JOURNAL_VERB
from .writes import CURRENCY_PATTERN, Write, bare_word, date_text, quote, text_write

CALL_TOKEN = re.compile(
    r""""(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'(){},;?][^\s"'(){},;]*|\S""", re.DOTALL | re.ASCII
)
# What can open or close a program in parentheses, and what hides that.
PROGRAM_TOKEN = re.compile(r'"(?:[^"\\]|\\.)*"|;[^\n]*|[()]', re.DOTALL)
FUNCTION_PATTERN = r"[A-Za-z_][A-Za-z0-9_.!?>-]*"
OMITTED_BY_NONE = ("id", "ref", "date", "memo", "kind", "owner", "status", "of", "holder", "until")
PROGRAM_ESCAPES = str.maketrans({"\\": "\\\\", '"': '\\"', "\n": "\\n", "#": "\\u{23}"})


class Template:
    """The text of a command and its arguments, both of which are read from the front."""

    def __init__(self, text: str, args: Sequence[object]) -> None:
        self.text, self.at, self.args = text, 0, collections.deque(args)
        self.unset = ""  # as in Write

    def peek(self) -> str:
        found = CALL_TOKEN.search(self.text, self.at)
        return found[0] if found else ""

    def take(self) -> str:
        token = self.peek()
        self.at = self.text.index(token, self.at) + len(token)
        return token

    def value(self, token: str) -> object:
        """Returns the value of a parameter, or of a text in single quotes."""
        if token != "?":
            return token[1:-1].replace("''", "'")
        if not self.args:
            raise ValueError("there are more parameters than arguments")
        return self.args.popleft()

    def journal(self) -> str:
        words: list[str] = []
        shape: list[str] = []  # the words, with ? for each text and value
        while token := self.take():
            if is_value(token):
                value = self.value(token)
                if value is None and words[-1] in OMITTED_BY_NONE and words[-2] != "Reverse":
                    if words[-1] == "until" and "pending" in words:
                        raise TypeError("until is None: set it, or leave it out for no deadline")
                    if words[-1] in ("id", "ref"):
                        self.unset = words[-1]
                    del words[-1], shape[-1]
                    continue
                words.append(field_text(" ".join(shape[-4:]), value))
            elif re.fullmatch(r'".*"|[{},;]|[A-Za-z0-9.%-]+', token, re.DOTALL):
                words.append(f"run {self.program()}" if token == "run" else token)
            else:
                raise ValueError(f"syntax error near {token[:80]!r}; a parameter is ?")
            shape.append("?" if is_value(token) or token[0] == '"' else token)
        if any(w in ("id", "ref", "key") and v != "Reverse" for v, w in itertools.pairwise(words)):
            self.unset = ""  # another clause makes a retry safe
        return "".join(word if word in ",;" else " " + word for word in words).lstrip()

    def program(self) -> str:
        if self.peek() != "(":
            call = self.argument()
            if not call.startswith("("):
                raise ValueError("want a call such as module.function!(?, 12.50)")
            return call
        start, depth = self.text.index("(", self.at), 0
        for found in PROGRAM_TOKEN.finditer(self.text, start):
            depth += (found[0] == "(") - (found[0] == ")")
            if depth == 0:
                self.at = found.end()
                return self.text[start : self.at]
        raise ValueError("a parenthesis is not closed")

    def argument(self) -> str:
        """Reads a value, a word, or a call within a call."""
        token = self.take()
        if is_value(token):
            return program_text(self.value(token))
        if AMOUNT_PATTERN.fullmatch(token):
            return amount_text(token)
        bare_word(token, FUNCTION_PATTERN, "a function, a number, a 'text' or a parameter ?")
        if self.peek() != "(":
            constants = {"null": "none", "true": "true", "false": "false"}
            return constants.get(token.lower(), token)
        self.take()
        parts = [token]
        while self.peek() != ")":
            if len(parts) > 1 and self.take() != ",":
                raise ValueError(f"want a comma or ) after an argument of {token}")
            parts.append(self.argument())
        self.take()
        return f"({' '.join(parts)})"


def bind_command(text: str, args: Sequence[object]) -> Write:
    """Returns the write of a command with an argument in the place of each ?."""
    t = Template(text, args)
    bound = t.journal() if JOURNAL_VERB.match(t.peek()) else t.program()
    if t.peek():
        raise ValueError(f"syntax error near {t.peek()[:80]!r}")
    if t.args:
        raise ValueError("there are more arguments than parameters; none is inside (…) or quotes")
    return dataclasses.replace(text_write(bound), unset=t.unset)


def is_value(token: str) -> bool:
    return token == "?" or (len(token) > 1 and token[0] == "'")


def field_text(before: str, value: Any) -> str:
    """Writes a value as the field of a journal command that follows some words."""

    def follows(pattern: str) -> bool:
        return bool(re.search(rf"(^| )({pattern})\Z", before))

    if follows("date|CloseBooks|Price|on"):
        return date_text(value)
    if follows("until"):
        return quote(until_text(value))
    if follows("kind|status"):
        choices = get_args(Kind if follows("kind") else Status)
        return bare_word(value, "|".join(choices), f"one of {choices}")
    if follows(r"min|max|floor|ceiling|batch|SetQuota \?") and value == "none":
        return "none"
    if follows(r"Price [^ ]+ [^ ]+|Assert \?"):
        return amount_text(value)
    if follows(r"Price [^ ]+( [^ ]+ [^ ]+)?|Assert \? [^ ]+"):
        return bare_word(value, CURRENCY_PATTERN, "a currency such as USD")
    if follows("min|max|floor|ceiling|batch|version|since|index|amount|for"):
        return amount_text(value)
    if follows(r"(SetQuota|debit|credit) \?"):
        return amount_text(value)
    if follows(r"(min|max|floor|ceiling|amount|(debit|credit) \?) [^a-z ]+|expect \?|currencies|,"):
        return bare_word(value, CURRENCY_PATTERN, "a currency such as USD")
    if follows(r"debit \? all|credit \? rest"):
        return bare_word(value, CURRENCY_PATTERN, "a currency such as USD")
    if follows(r"SetQuota \? [^ ]+"):
        return bare_word(value, "[KMGT]iB", "KiB, MiB, GiB or TiB")
    return quote(value)


def program_text(value: object) -> str:
    """Writes a value as a program has it."""
    if value is None or isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, int | Decimal | Fraction):
        return amount_text(value)
    if isinstance(value, bytes):
        return "0h" + value.hex()
    if isinstance(value, datetime.datetime):
        if value.utcoffset() is None:
            raise ValueError(f"{value} has no time zone")
        instant = value.astimezone(datetime.UTC).isoformat(timespec="milliseconds")
        return "@" + instant.replace("+00:00", "Z")
    text = value.isoformat() if isinstance(value, datetime.date) else value
    if not isinstance(text, str):
        raise TypeError(f"{value!r} cannot be an argument of a call; an amount is a Decimal")
    quote(text)  # refuses what no command can hold
    return f'"{text.translate(PROGRAM_ESCAPES)}"'
