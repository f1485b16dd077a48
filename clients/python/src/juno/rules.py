"""Refuses what a ledger's rules are too old for, before the ledger logs it as a syntax error."""

from .errors import Problem
from .gateway import LOST, Gateway

RULES_ATOMIC = 4


def require_atomic(gateway: Gateway, what: str) -> bool:
    """Raises Problem if the ledger has rules before version 4. Returns False if the gateway does
    not say: the write can go ahead, because such a ledger refuses it too."""
    try:
        rows = gateway.query("SELECT value FROM settings WHERE name = 'rules_version'")
    except (Problem, *LOST) as err:
        if not isinstance(err, Problem) or err.status != 400:
            return False
        rows = []  # an early release has no such table
    if rows and int(rows[0][0]) >= RULES_ATOMIC:
        return True
    title = f"{what} needs rules version {RULES_ATOMIC}: run juno upgrade"
    problem = Problem(f"422: {title}")
    problem.status, problem.details = 422, {"title": title, "code": "E-LANG"}
    raise problem
