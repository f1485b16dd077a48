"""Dry runs, which execute a command on the newest state and log nothing."""

import re
import urllib.parse
from collections.abc import Sequence
from typing import Any, Literal, NotRequired, TypedDict, cast

from .errors import Problem
from .gateway import Gateway, retry_read
from .writes import Write

TRIAL_SQL = "SELECT what, item, before, after FROM trial WHERE command = ? AND signers = ?"
# The ledger words these refusals for the group that with_conditions has written.
TAKEN_ID = r'the payment (".*") has changed: it is not in the expected state$'
FAILED_BOUND = r"statement \d+ of the group: cmd:\d+:1: (expect\[\d+\]\.\w+: .*)"
UNREAD_BOUND = (
    r"statement \d+ of the group: cmd:\d+:14: (.*)\n +\d+ \| "
    r'\(require \([<>]= \((?:balance|available) (?:.*?\) "(expect\[\d+\]\.\w+): )?'
)


class Change(TypedDict):
    """An item of the state, such as bal/alice/USD. None stands for its absence."""

    item: str
    before: str | None
    after: str | None


class Trial(TypedDict):
    """The result that a command would have now."""

    status: Literal["applied", "refused"]
    code: NotRequired[str]
    message: NotRequired[str]
    value: NotRequired[str]
    changes: list[Change]


def signer_names(gateway: Gateway, keys: Sequence[bytes]) -> list[str]:
    """Returns the clients of some key ids, or without any the client that the gateway signs as."""
    if keys:
        return [gateway.ask(f"/v1/keys/{id.hex()}")["client"] for id in keys]
    with gateway.open("/v1/genesis") as response:
        response.read()
        signer: str = cast(Any, response).headers.get("Juno-Signer", "")
    if not signer:
        raise Problem("the gateway names no client that it signs as: open the ledger with a key")
    return urllib.parse.parse_qs(signer)["client"]


def restate_refusal(code: str, message: str) -> dict[str, str]:
    """Returns the refusal of a write with conditions as a gateway reports it for the real write."""
    if code == "E-CONFLICT" and (found := re.match(TAKEN_ID, message)):
        code, message = "E-ID", f"the id {found[1]} is in use"
    elif code == "E-REQUIRE" and (found := re.match(FAILED_BOUND, message)):
        message = found[1]
    elif found := re.match(UNREAD_BOUND, message):
        message = f"{found[2] or 'a condition'}: {found[1]}"
    return {"code": code, "message": message}


def try_command(gateway: Gateway, keys: Sequence[bytes], write: Write) -> Trial:
    signers = retry_read(gateway, lambda: signer_names(gateway, keys))
    trial: dict[str, Any] = {"changes": []}
    for what, item, before, after in gateway.query(TRIAL_SQL, write.text, ",".join(signers)):
        if what == "change":
            trial["changes"].append(Change(item=item, before=before, after=after))
        elif what in ("status", "code", "message", "value"):
            line = item or ""  # The table has a row for each line, and NULL for an empty one.
            trial[what] = f"{trial[what]}\n{line}" if what in trial else line
    if "expect" in write.body and "code" in trial and "message" in trial:
        trial |= restate_refusal(trial["code"], trial["message"])
    return cast(Trial, trial)
