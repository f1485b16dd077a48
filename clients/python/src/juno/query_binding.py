"""Checks that a query receipt is for the statement that was sent."""

import re
from fractions import Fraction
from typing import Any, cast

from .errors import want, warn_caller
from .gateway import Gateway
from .query_receipts import HAS_SETTINGS, verify_query


def argument_value(arg: Any) -> tuple[str, object]:
    """Returns the type and value of an argument, as it is sent or as a receipt has it."""
    if isinstance(arg, bool):
        return "boolean", str(arg).lower()
    if isinstance(arg, int | float):
        integer = isinstance(arg, int) and -(2**63) <= arg < 2**63
        return "integer" if integer else "amount", Fraction(str(arg))
    if not isinstance(arg, dict):
        return "null" if arg is None else "text", arg
    kind, text = arg["type"], arg.get("value")
    if kind in ("null", "any") or text is None:
        return kind.replace("any", "null"), arg.get("hex")
    if kind in ("integer", "index", "amount"):
        return kind, Fraction(text.replace(",", "").replace("%", "/"))
    return kind, float(text) if kind == "real" else text.lower() if kind == "bytes" else text


def fetch_query_receipt(
    gateway: Gateway, ledger: bytes, body: dict[str, Any], limited: bool
) -> bytes:
    """Returns the verified receipt of the question in the body of a request."""
    times = re.match(r"SET STATEMENT parameters = '([a-z,]*)' FOR ", body["sql"])  # declare_times
    sql = body["sql"][times.end() :] if times else body["sql"]
    if HAS_SETTINGS.match(sql):
        raise ValueError("pass settings as dialect and timezone, and not in the statement")
    with gateway.open("/v1/query/receipt", body) as response:
        text = response.read()
        for warning in cast(Any, response).headers.get_all("Juno-Warning", ()):
            warn_caller(warning)
    q = verify_query(text, ledger)
    settings = {name: body[name] for name in ("dialect", "timezone") if name in body}
    if settings.get("dialect") == "juno":
        del settings["dialect"]
    if times:
        settings["parameters"] = times[1]
    if "scope" in q.settings:
        want(limited, "the receipt is limited to some accounts; pass limited=True to accept that")
        settings["scope"] = q.settings["scope"]
    blanks = " \t\r\n"
    want(q.sql.lstrip(blanks) == sql.lstrip(blanks), "the receipt is of another statement")
    want(q.settings == settings, "the receipt has other settings")
    want(q.at == body.get("at", q.at), f"the receipt was asked at entry {q.at}")
    try:
        same = list(map(argument_value, q.args)) == list(map(argument_value, body["args"]))
    except (ValueError, ZeroDivisionError):
        same = False
    want(same and not any("name" in arg for arg in q.args), "the receipt has other arguments")
    return text
