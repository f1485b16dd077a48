"""Conditions of a write, which the ledger checks atomically with it."""

import dataclasses
import itertools
from collections.abc import Iterable
from types import EllipsisType
from typing import Any

from .amounts import amount_text
from .encoding import sha256, sized
from .journal import Condition
from .rules import RULES_CONTROLS, RULES_PAYMENTS
from .writes import CURRENCY_PATTERN, Write, bare_word, quote, quote_name

VERSION_MAX = 2**63 - 1

# The test and the refusal of each bound. They must never change, and the gateway writes the same
# ones: the ledger recognizes a retry by comparing its text with the text of the first attempt.
BOUNDS = {
    "balance_min": (">= (balance", "less than {}"),
    "balance_max": ("<= (balance", "more than {}"),
    "available_min": (">= (available", "less than {} available"),
}
TREE_BOUNDS = ("min", "max")


def condition_json(c: Condition) -> dict[str, Any]:
    """Checks a condition, and returns it as the gateway takes it."""
    if not isinstance(c, Condition):
        raise TypeError(f"want a Condition, not a {type(c).__name__}")
    quote_name(c.account, "account")
    bare_word(c.currency, CURRENCY_PATTERN, "a currency such as USD")
    given: dict[str, Any] = {}
    if not isinstance(c.version, EllipsisType):
        if type(c.version) is not int or not 0 <= c.version <= VERSION_MAX:
            raise ValueError(f"version is an int from 0, not {c.version!r}")
        given["version"] = c.version
    for name in (*TREE_BOUNDS, *BOUNDS):
        if (amount := getattr(c, name)) is not ...:
            given[name] = amount_text(amount)
    if not given:
        raise ValueError("want version, min, max, balance_min, balance_max or available_min")
    return {"account": c.account, "currency": c.currency} | given


def bound_forms(position: int, c: dict[str, Any]) -> list[str]:
    """Returns the Hopper forms that check the bounds of a condition."""
    forms = []
    for name, (test, cause) in BOUNDS.items():
        if name in c:
            money = f"{c[name]} {c['currency']}"
            why = f"expect[{position}].{name}: {c['account']} would have {cause.format(money)}"
            balance = f"{quote(c['account'])} {quote(c['currency'])}"
            forms.append(f"(require ({test} {balance}) {c[name]}) {quote(why)})")
    return forms


def unused_id(id: str) -> str:
    """Returns the precondition that a payment id is unused. It precedes the versions, so that the
    retry of an applied payment is refused for its id, and does not look like a conflict."""
    digest = sha256(b"juno1/key-state", sized(f"id\t{id}".encode()), sized(b"false"))
    return f' expect {quote(id)} state "id:{digest[:20].hex()}"'


def with_conditions(write: Write, expect: Iterable[Condition]) -> Write:
    """Returns a write as a group that is refused unless all conditions hold. A version becomes a
    precondition of the group, min and max become its last conditions, and the other bounds become
    one program after the write."""
    if expect is None or isinstance(expect, Condition):
        raise TypeError("expect is a list of conditions: for none, leave it out")
    conditions: list[dict[str, Any]] = []
    preconditions, forms = "", []
    for i, given in enumerate(expect):
        try:
            c = condition_json(given)
        except (TypeError, ValueError) as err:
            kind = TypeError if isinstance(err, TypeError) else ValueError
            raise kind(f"expect[{i}]: {err}") from None
        if "version" in c:
            preconditions += f" expect {quote(c['account'])} {c['currency']} version {c['version']}"
        forms += bound_forms(i, c)
        conditions.append(c)
    if not conditions:
        return write
    if preconditions and "id" in write.body:
        preconditions = unused_id(write.body["id"]) + preconditions
        if write.rules < RULES_PAYMENTS:
            write = dataclasses.replace(write, needs="an id beside a version", rules=RULES_PAYMENTS)
    for c, name in itertools.product(conditions, TREE_BOUNDS):
        if name in c:
            preconditions += f" expect {quote(c['account'])} {name} {c[name]} {c['currency']}"
            write = dataclasses.replace(write, needs="min or max", rules=RULES_CONTROLS)
    program = "; Do " + quote("\n".join(forms)) if forms else ""
    needs = "available_min" if any("available_min" in c for c in conditions) else ""
    return dataclasses.replace(
        write,
        text=f"Group{preconditions} {{ {write.text}{program} }}",
        body=write.body | {"expect": conditions},
        needs=write.needs or needs,
    )
