"""Proves that a command with a number that is too old was never executed."""

from .encoding import whole
from .errors import Problem, Refused
from .formats import read_command
from .gateway import Gateway
from .query_binding import fetch_query_receipt
from .query_receipts import verify_query
from .retries import LOST

NUMBERS_WINDOW = 4096  # how far a usable number may lie below the client's highest one
PASSED_SQL = (
    "SELECT subject FROM keys WHERE key_id = ?1 AND subject = ?2"
    " AND EXISTS (SELECT 1 FROM commands WHERE client = ?2 AND request_id > ?3)"
    " AND NOT EXISTS (SELECT 1 FROM commands WHERE client = ?2 AND request_id = ?4)"
)


def is_passed(gateway: Gateway, ledger: bytes, payload: bytes) -> bool:
    """Says whether a query receipt proves that the log has no command under the payload's number,
    and one so far ahead that it never will. A failover causes that, because the new primary skips
    the numbers of the old one."""
    try:
        sent = whole(payload, read_command)
        known = gateway.ask(f"/v1/keys/{sent.key.hex()}")
        # Any later number will do. The command of the highest one may not be committed yet.
        window_end = sent.request + NUMBERS_WINDOW
        if int(known["highest_request"]) <= window_end:
            return False
        args = [sent.key.hex(), known["client"], window_end, sent.request]
        text = fetch_query_receipt(gateway, ledger, {"sql": PASSED_SQL, "args": args}, False)
        return bool(verify_query(text, ledger).rows)
    except (Problem, Refused, *LOST):
        return False
