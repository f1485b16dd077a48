"""Checks that a receipt is for the entry that was asked for, and for the command that was sent."""

import base64
from types import SimpleNamespace as Thing

from .encoding import whole
from .errors import want
from .formats import TYPES, read_command
from .gateway import Gateway
from .receipt_json import read_receipt
from .receipts import verify
from .submission import Outcome, find_request, tagged_request


def fetch_receipt(gateway: Gateway, ledger: bytes, index: int) -> tuple[bytes, Thing]:
    """Returns the receipt of an entry, as text and parsed. Its signatures are not checked."""
    with gateway.open(f"/v1/entries/{index}/receipt") as response:
        text = response.read()
    r = read_receipt(text)
    want(r.genesis.ledger == ledger, f"the receipt is of ledger {r.genesis.ledger.hex()}")
    want(r.entry.index == int(index), f"the receipt is of entry {r.entry.index}, not {index}")
    return text, r


def is_of_payload(r: Thing, payload: bytes) -> bool:
    if tagged_request(payload) is not None or TYPES[r.entry.type] != "command":
        return bool(r.entry.payload == payload)
    # A number that the caller chose stands for its text, however that was signed the first time.
    sent = whole(payload, read_command)
    fields = ("key", "request", "language", "text", "gas", "cosigners")
    return all(getattr(r.signed, field) == getattr(sent, field) for field in fields)


def check_outcome(gateway: Gateway, ledger: bytes, r: Thing, outcome: Outcome) -> None:
    """Requires a receipt to be of the command that has an outcome, and to have the same result."""
    payload, index = base64.b64decode(outcome["command"]), r.entry.index
    other = f"entry {index} is not the command that was sent"
    if not is_of_payload(r, payload):
        # It repeated a reference: its own entry has a result that names the first one.
        want(outcome.get("replayed"), other)
        request = whole(payload, read_command).request
        text, own = fetch_receipt(
            gateway, ledger, find_request(gateway, outcome["client"], request)
        )
        verify(text, ledger)
        want(is_of_payload(own, payload) and own.result and "gas" not in own.result.words, other)
        want(own.result.value.startswith(f"replay of entry {index} at "), other)
    if r.result:
        status = "applied" if r.result.status == 1 else "refused"
        told = outcome["status"], outcome.get("code", ""), outcome.get("value", "")
        want(told == (status, r.result.code, r.result.value), f"entry {index} has another result")
