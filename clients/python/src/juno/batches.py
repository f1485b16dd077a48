"""Journal entries that apply all or not at all."""

import re
from collections.abc import Iterable, Sequence

from .journal import NewEntry
from .submission import Outcome
from .writes import Write, entry_write

BATCH_ENTRIES_MAX = 110_000
BATCH_TEXT_BYTES_MAX = 15 << 20
GROUP_TEXT_BYTES_MAX = 65_000  # the rest of a command is for an idempotency key


def entry_writes(entries: Iterable[NewEntry]) -> list[Write]:
    """Returns the write of each entry of a batch."""
    writes, size = [], 0
    for i, entry in enumerate(entries):
        try:
            if not isinstance(entry, NewEntry):
                raise TypeError(f"want a NewEntry, not a {type(entry).__name__}")
            write = entry_write(entry)
        except (TypeError, ValueError) as err:
            kind = TypeError if isinstance(err, TypeError) else ValueError
            raise kind(f"entries[{i}]: {err}") from None
        size += len(write.text.encode())
        if i == BATCH_ENTRIES_MAX or size > BATCH_TEXT_BYTES_MAX:
            raise ValueError(f"a batch holds at most {BATCH_ENTRIES_MAX} entries, 15 MiB of text")
        writes.append(write)
    if not writes:
        raise ValueError("a batch has no entries")
    return writes


def fits_group(writes: Sequence[Write]) -> bool:
    return len("; ".join(w.text for w in writes).encode()) <= GROUP_TEXT_BYTES_MAX


def batch_write(writes: Sequence[Write]) -> Write:
    """Returns writes as a batch for the gateway to sign, and as a group if the client signs."""
    group = f"Group {{ {'; '.join(w.text for w in writes)} }}"
    return Write(group, "POST", "/v1/batches", {"entries": [w.body for w in writes]})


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
