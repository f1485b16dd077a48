"""HTTP requests to a gateway."""

import contextlib
import datetime
import http.client
import json
import re
import urllib.error
import urllib.request
import warnings
from decimal import Decimal
from fractions import Fraction
from typing import Any, BinaryIO, cast

from .amounts import amount_text
from .errors import Problem, Unavailable

# What a connection that breaks gives, or a gateway that is away.
LOST = (OSError, http.client.HTTPException, Unavailable)


class Gateway:
    """A gateway's address and token."""

    def __init__(self, url: str, token: str | None) -> None:
        self.url, self.token = url, token

    def open(
        self, path: str, body: object = None, method: str | None = None, key: str | None = None
    ) -> BinaryIO:
        """Sends a request, a POST if it has a body. key is its Idempotency-Key."""
        headers = {"Content-Type": "application/json"}
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        if key:
            headers["Idempotency-Key"] = key
        data = json.dumps(body).encode() if body else None
        try:
            request = urllib.request.Request(self.url + path, data, headers, method=method)
            return cast(BinaryIO, urllib.request.urlopen(request, timeout=60))
        except urllib.error.HTTPError as err:
            raise problem_of(err.code, err.read(4096).decode(errors="replace")) from None

    def ask(
        self, path: str, body: object = None, method: str | None = None, key: str | None = None
    ) -> Any:
        """Sends a request as open does, and returns the JSON of the response."""
        response = self.open(path, body, method, key) if method or key else self.open(path, body)
        with response:
            try:
                return json.load(response)
            except ValueError:
                raise Unavailable("an answer that was cut off") from None

    def query(
        self,
        sql: str,
        *args: object,
        at: int | None = None,
        dialect: str | None = None,
        timezone: str | None = None,
    ) -> list[list[Any]]:
        """Returns the rows, at a log index or at the newest. Amounts are texts, exactly as they
        are: "12.5", "1%3". dialect is juno or postgres; timezone is a name such as Asia/Tokyo."""
        body = question_body(sql, args, at=at, dialect=dialect, timezone=timezone)
        answer = self.ask_query(body, sql, args)
        if answer.get("lacks"):
            lacks = f"the result lacks entries 1 to {answer['lacks']}, which are not held there"
            warnings.warn(lacks, stacklevel=2)
        for text in answer.get("warnings", ()):
            warnings.warn(text, stacklevel=2)
        return cast(list[list[Any]], answer["rows"])

    def ask_query(self, body: dict[str, Any], sql: str, args: tuple[object, ...]) -> Any:
        """Sends a question. A gateway of release ddd072e refuses the prefix of declare_times. It
        compares a text with its times exactly, and elsewhere takes only milliseconds."""
        try:
            return self.ask("/v1/query", body)
        except Problem as problem:
            if body["sql"] == sql or problem.details.get("title") != 'syntax error near "SET"':
                raise
        try:
            return self.ask("/v1/query", {**body, "sql": sql})
        except Problem as problem:
            if problem.status != 400:
                raise
        cut = [query_argument(in_milliseconds(arg)) for arg in args]
        answer = self.ask("/v1/query", {**body, "sql": sql, "args": cut})
        warnings.warn("this gateway takes times in whole milliseconds", stacklevel=3)
        return answer


def question_body(sql: str, args: tuple[object, ...], **options: object) -> dict[str, Any]:
    given = {name: value for name, value in options.items() if value}
    return {"sql": declare_times(sql, args), "args": [query_argument(a) for a in args], **given}


def has_microseconds(value: object) -> bool:
    if not isinstance(value, datetime.datetime) or value.utcoffset() is None:
        return False
    return value.astimezone(datetime.UTC).microsecond % 1000 != 0


def in_milliseconds(value: object) -> object:
    if not isinstance(value, datetime.datetime):
        return value
    utc = value.astimezone(datetime.UTC)
    return utc.replace(microsecond=utc.microsecond // 1000 * 1000)


def declare_times(sql: str, args: tuple[object, ...]) -> str:
    """An argument of type time has milliseconds. A finer one is sent as a text, and the prefix of
    the statement declares its type."""
    names = ["timestamptz" if has_microseconds(arg) else "" for arg in args]
    if not any(names):
        return sql
    declared = f"SET STATEMENT parameters = '{','.join(names)}'"
    own = re.match(r"(?is)(?:\s|--[^\n]*\n|/\*.*?\*/)*SET\s+STATEMENT\b", sql)
    return f"{declared},{sql[own.end() :]}" if own else f"{declared} FOR {sql}"


def problem_of(status: int, text: str) -> Problem:
    kind = Unavailable if status in (408, 429) or status >= 500 else Problem
    problem = kind(f"{status}: {text}")
    problem.status = status
    with contextlib.suppress(ValueError, TypeError):  # a proxy does not answer in JSON
        problem.details = dict(json.loads(text))
    return problem


def query_argument(value: object) -> object:
    if isinstance(value, Decimal | Fraction):
        return {"type": "amount", "value": amount_text(value)}
    if isinstance(value, datetime.datetime):
        if value.utcoffset() is None:
            raise ValueError(f"{value} has no time zone")
        if has_microseconds(value):
            return value.astimezone(datetime.UTC).isoformat()
        instant = value.astimezone(datetime.UTC).isoformat(timespec="milliseconds")
        return {"type": "time", "value": instant.replace("+00:00", "Z")}
    return value.isoformat() if isinstance(value, datetime.date) else value
