"""Compares the rules version of a ledger with what a call needs, and what this library knows."""

from .errors import Problem, coded_problem, too_new
from .gateway import Gateway
from .retries import LOST

RULES_JOURNAL = 3
RULES_ATOMIC = 4
RULES_PAYMENTS = 5
RULES_PARTIES = 6
RULES_SHARES = 7
RULES_CONTROLS = 8
RULES_NEWEST = RULES_CONTROLS


def rules_of(gateway: Gateway) -> int | None:
    """Returns the rules version, or None if the gateway does not say."""
    try:
        rows = gateway.query("SELECT value FROM settings WHERE name = 'rules_version'")
    except (Problem, *LOST):
        return None
    return int(rows[0][0]) if rows else None


def refuse_newer_rules(gateway: Gateway, index: int) -> None:
    """Raises Newer if later rules may explain an entry that this library cannot confirm."""
    rules = rules_of(gateway)
    if rules and rules > RULES_NEWEST:
        raise too_new(f"entry {index} cannot be checked: rules version {rules}")


def require_atomic(gateway: Gateway, what: str, least: int = RULES_ATOMIC) -> bool:
    """Raises Problem if the ledger has rules before a version, which would log a syntax error.
    Returns False if the gateway does not say: the write can go ahead, and is refused if need be."""
    rules = rules_of(gateway)
    if rules is None or rules >= least:
        return rules is not None
    raise coded_problem(422, "E-LANG", f"{what} needs rules version {least}: run juno upgrade")
