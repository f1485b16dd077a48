"""Checks that a receipt is for the entry that was asked for, and for the command that was sent."""

import base64
from types import SimpleNamespace as Thing

from .encoding import whole
from .errors import UnprovenResult, want
from .formats import TYPES, read_command
from .gateway import Gateway
from .receipt_json import read_receipt
from .receipts import verify
from .signatures import key_id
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


def first_of_batch(gateway: Gateway, ledger: bytes, r: Thing, place: int) -> Thing:
    """Returns the receipt of the first command of the batch that has a receipt's at a place."""
    there = r.head and r.signed.request - r.head.first == place
    want(there, f"entry {r.entry.index} is not command {place} of a batch")
    text, first = fetch_receipt(gateway, ledger, r.entry.index - place)
    verify(text, ledger, any_result=True)
    return first


def check_sent(gateway: Gateway, ledger: bytes, r: Thing, outcome: Outcome) -> None:
    """Requires a receipt to be of the command of an outcome, or of the entry that it replayed."""
    payload, index = base64.b64decode(outcome["command"]), r.entry.index
    other = f"entry {index} is not the command that was sent"
    if not is_of_payload(r, payload):
        # It repeated a reference: its own entry has a result that names the first one.
        want(outcome.get("replayed"), other)
        request = whole(payload, read_command).request
        text, own = fetch_receipt(
            gateway, ledger, find_request(gateway, outcome["client"], request)
        )
        verify(text, ledger, any_result=True)
        want(is_of_payload(own, payload) and own.result and "gas" not in own.result.words, other)
        want(own.result.value.startswith(f"replay of entry {index} at "), other)


def check_outcome(gateway: Gateway, ledger: bytes, r: Thing, outcome: Outcome) -> None:
    """Requires a receipt to be of the command that has an outcome, and to have the same result."""
    index, place = r.entry.index, outcome.get("entry")
    if place and whole(base64.b64decode(outcome["command"]), read_command).form == 1:
        check_sent(gateway, ledger, first_of_batch(gateway, ledger, r, place), outcome)
    else:
        check_sent(gateway, ledger, r, outcome)
    if r.result:
        status = "applied" if r.result.status == 1 else "refused"
        told = outcome["status"], outcome.get("code", ""), outcome.get("value", "")
        code = r.result.code
        if (told[1], code) == ("E-ID", "E-CONFLICT") and r.result.message.startswith("the payment"):
            code = "E-ID"  # a gateway reports the failed precondition on a payment id so
        want(told == (status, code, r.result.value), f"entry {index} has another result")


def prove_taken(gateway: Gateway, ledger: bytes, payload: bytes) -> None:
    """Requires a receipt of another command of the same client under the number of a tagged one.
    Voters certify no log that has a client's number twice, so the other's result does not matter:
    a refused command uses its number, too."""
    sent = whole(payload, read_command)
    client = gateway.ask(f"/v1/keys/{sent.key.hex()}")["client"]
    text, r = fetch_receipt(gateway, ledger, find_request(gateway, client, sent.request))
    try:
        verify(text, ledger, any_result=True)
        answers = r.answers
    except UnprovenResult:
        answers = []
    about = f"entry {r.entry.index}"
    want(TYPES[r.entry.type] == "command", f"{about} is not a command")
    want(r.signed.request == sent.request, f"{about} has another request number")
    # By the tag, which is signed: other bytes could be this command with another signature.
    want(r.signed.expires != sent.expires, f"{about} is the command that was sent")
    if r.signed.key != sent.key:
        owners = {key_id(key): name for name, _, key in r.genesis.clients}
        other = answers[0].client if answers else owners.get(r.signed.key)
        want(other and other == owners.get(sent.key), f"{about} is not proven to be this client's")
