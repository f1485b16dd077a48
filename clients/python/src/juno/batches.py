"""Journal entries that apply all or not at all."""

import re
from collections.abc import Iterable

from .journal import NewEntry
from .submission import Outcome
from .writes import Write, entry_write

BATCH_ENTRIES_MAX = 110_000
BATCH_TEXT_BYTES_MAX = 15 << 20
GROUP_TEXT_BYTES_MAX = 65_000  # the rest of a command is for an idempotency key


def batch_write(entries: Iterable[NewEntry], signs: bool) -> Write:
    """Returns entries as a batch for the gateway to sign, and as a group if the client signs."""
    texts, bodies, size = [], [], 0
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
        if signs and size + i * len("; ") > GROUP_TEXT_BYTES_MAX:
            raise ValueError(
                f"with a signing key the entries are one command, and only {i} of them fit; "
                "for more, open the ledger without a key, so that the gateway signs"
            )
        if signs:
            texts.append(write.text)
        bodies.append(write.body)
    if not bodies:
        raise ValueError("a batch has no entries")
    return Write(f"Group {{ {'; '.join(texts)} }}", "POST", "/v1/batches", {"entries": bodies})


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
