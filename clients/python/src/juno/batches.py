"""Many commands in one call."""

import re
from collections.abc import Iterable, Sequence
from typing import Any

from .commands import Commands
from .conditions import with_conditions
from .journal import Identifier, NewEntry
from .submission import Outcome
from .writes import Write, as_statement, entry_write, is_group

BATCH_ENTRIES_MAX = 110_000
EACH_ENTRIES_MAX = 10_000
BATCH_TEXT_BYTES_MAX = 15 << 20
GROUP_TEXT_BYTES_MAX = 65_000  # the rest of a command is for an idempotency key


class Batch(Commands[None]):
    """Collects commands for Ledger.apply_all or apply_each. It has the typed writes of a Ledger.

    batch = Batch()
    batch.capture("auth-1", reference="cap-1")
    batch.void("auth-2", reference="void-2")
    """

    def __init__(self) -> None:
        self._writes: list[Write] = []
        self._size = 0

    def __len__(self) -> int:
        return len(self._writes)

    def _write(self, write: Write, key: Identifier) -> None:
        if key not in (None, ...):
            raise TypeError("only the whole batch has an idempotency_key")
        size = self._size + len(write.text.encode())
        if len(self) == BATCH_ENTRIES_MAX or size > BATCH_TEXT_BYTES_MAX:
            raise ValueError(f"a batch holds at most {BATCH_ENTRIES_MAX} entries, 15 MiB of text")
        self._writes.append(write)
        self._size = size


def writes_of(batch: Batch) -> list[Write]:
    if not isinstance(batch, Batch):
        raise TypeError(f"want a Batch, not a {type(batch).__name__}")
    return list(batch._writes)


def entry_writes(entries: Iterable[NewEntry]) -> list[Write]:
    """Returns the write of each entry of a batch."""
    batch = Batch()
    for i, entry in enumerate(entries):
        try:
            if not isinstance(entry, NewEntry):
                raise TypeError(f"want a NewEntry, not a {type(entry).__name__}")
            write = with_conditions(entry_write(entry), entry.expect)
        except (TypeError, ValueError) as err:
            kind = TypeError if isinstance(err, TypeError) else ValueError
            raise kind(f"entries[{i}]: {err}") from None
        batch._write(write, None)
    return writes_of(batch)


def statements_of(writes: Sequence[Write]) -> str:
    return "; ".join(as_statement(w.text) for w in writes)


def fits_group(writes: Sequence[Write]) -> bool:
    nests = any(is_group(w.text) for w in writes)
    return not nests and len(statements_of(writes).encode()) <= GROUP_TEXT_BYTES_MAX


def batch_body(writes: Sequence[Write]) -> dict[str, Any]:
    """Returns the body of a batch for the gateway to sign. A journal entry is sent as JSON: the
    ledger keeps a digest of the texts that the gateway makes of it, which a retry must match."""
    return {
        "entries": [
            w.body if w.path == "/v1/journal" else {"type": "command", "text": w.text}
            for w in writes
        ]
    }


def batch_write(writes: Sequence[Write]) -> Write:
    """Returns writes as a batch for the gateway to sign, and as a group if the client signs."""
    return Write(f"Group {{ {statements_of(writes)} }}", "POST", "/v1/batches", batch_body(writes))


def name_refused_entry(outcome: Outcome, count: int) -> Outcome:
    """Names the refused entry of a group as the gateway names that of a batch."""
    if outcome["status"] != "refused":
        return outcome
    message = outcome.get("message", "")
    found = re.match(r"statement ([0-9]+) of the group: ", message)
    if found or count == 1:
        outcome["entry"] = int(found[1]) - 1 if found else 0
        own = message[found.end() :] if found else message
        outcome["message"] = f"entries[{outcome['entry']}]: {own}"
    return outcome
