"""The ledger that a caller means."""

from typing import Literal

Pin = bytes | Literal["unpinned"]


def read_pin(pinned: Pin) -> bytes | None:
    """Returns the hash of the ledger, or None if the caller accepts any ledger. A value that is
    missing is an error, because anybody can create a ledger and make valid receipts of it."""
    if pinned == "unpinned":
        return None
    if not isinstance(pinned, bytes | bytearray):
        raise TypeError(
            "pinned: want the hash of the ledger that you mean, as bytes.fromhex(HASH), or "
            '"unpinned" to accept any ledger'
        )
    return pinned
