"""The exceptions of the verifiers and of the client."""

import re
import sys
import warnings
from collections.abc import Mapping
from typing import Any


class Refused(Exception):
    """The evidence is not what it should be: nothing is proven."""


class Newer(Refused):
    """The evidence names a later version than this library knows. That is no sign of a forgery,
    and proves nothing either: a forger can name any version."""


def too_new(what: str) -> Newer:
    return Newer(f"{what} is newer than this program: upgrade it")


def refuse_newer_format(name: object, family: str, newest: int) -> None:
    """Raises Newer for the name of a later version of a format, such as "juno receipt 3"."""
    found = isinstance(name, str) and re.fullmatch(family + " ([1-9][0-9]{0,8})", name)
    if found and int(found[1]) > newest:
        raise too_new(f"the format {name!r}")


class UnprovenResult(Refused):
    """The receipt proves its entry, but it has no result, or too few voters signed that. proven has
    the sentences about the entry."""

    def __init__(self, problem: str, proven: list[str]) -> None:
        super().__init__(problem)
        self.proven = proven


class NotApplied(Refused):
    """The receipt proves that its command was refused. proven has the sentences about the entry."""

    def __init__(self, problem: str, proven: list[str]) -> None:
        super().__init__(problem)
        self.proven = proven


def want(condition: object, otherwise: str) -> None:
    if not condition:
        raise Refused(otherwise)


def warn_caller(text: str) -> None:
    """Warns at the line of the program that has called the library."""
    level, frame = 1, sys._getframe()
    while frame.f_back and frame.f_globals.get("__name__", "").partition(".")[0] == "juno":
        level, frame = level + 1, frame.f_back
    warnings.warn(text, stacklevel=level)


class Problem(Exception):
    """What a gateway says instead of an answer."""

    status = 0  # of HTTP; 0 if there is none
    details: Mapping[str, Any] = {}  # the problem's JSON: title, hint, code
    retry_after = 0.0  # the seconds of the header Retry-After


def is_logged_refusal(err: BaseException | None) -> bool:
    """Says whether a gateway's problem is the outcome of a command that is in the log."""
    return isinstance(err, Problem) and err.status == 422 and "index" in err.details


def coded_problem(status: int, code: str, title: str) -> Problem:
    """Returns a problem that the library has found, in the form of a gateway's."""
    problem = Problem(f"{status}: {title}")
    problem.status, problem.details = status, {"title": title, "code": code}
    return problem


class Declined(Problem):
    """The ledger's rules have refused a write, which has changed nothing. details has the outcome,
    or the gateway's problem if nothing was logged."""

    status = 422

    def __init__(self, details: Mapping[str, Any]) -> None:
        super().__init__(details)
        self.details = details
        self.code: str = details["code"]

    def __str__(self) -> str:
        return f"{self.code} {self.details.get('message') or self.details.get('title', '')}"


class Unavailable(Problem):
    """There is no answer now. What was asked for may have happened: a proxy says this, too."""


class NumberUsed(Problem):
    """The command is not in the log and never will be: a verified receipt shows another command
    under its request number, or that the ledger has passed that number.
    It is safe to sign it again."""

    status = 409


class NumberTooOld(Problem):
    """The gateway says that the request number is too old to be used. No receipt has proven that,
    so a dishonest gateway may have executed the command."""

    status = 409


class PendingReference(Problem):
    """The reference is that of a pending entry, which has moved no money under it.
    Ledger.lookup_pending returns its state."""

    status = 409


class Unknown(Exception):
    """Nobody said what became of a command: it may be in the ledger, or get there later. Call again
    with the same reference. Without one, submit(err.payload) sends the same bytes again. If the
    gateway signs, there is no payload: repeat the call with idempotency_key=err.idempotency_key."""

    def __init__(self, payload: bytes, idempotency_key: str | None = None) -> None:
        again = "submit the same payload again"
        if idempotency_key:
            again = f"repeat the call with the idempotency key {idempotency_key!r}"
        advice = f"call again with the same reference, or if it has none, {again}"
        super().__init__(f"the command may be in the ledger: {advice}")
        self.payload, self.idempotency_key = payload, idempotency_key
