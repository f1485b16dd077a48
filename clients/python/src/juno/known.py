"""Compares a receipt with an entry that its reader knows."""

import re
from types import SimpleNamespace as Thing

from .errors import want

KNOWN_ENTRY = re.compile("[1-9][0-9]{0,19}/[0-9a-f]{64}")
KNOWN_USAGE = "want the index of an entry, a slash and its whole hash"


def check_known(place: Thing, known: str | None) -> list[str]:
    """known is INDEX/HASH. An earlier entry is no proof: anything can be invented after it."""
    if known is None:
        return []
    if not KNOWN_ENTRY.fullmatch(known):
        raise ValueError(f"known: {KNOWN_USAGE}")
    index, last = int(known[:-65]), place.index + len(place.chain) - 1
    held = f"the receipt has the chain hashes of entries {place.index} to {last}"
    want(place.index <= index <= last, f"{held}, and not of the known entry {index}")
    same = place.chain[index - place.index].hex() == known[-64:]
    want(same, f"a receipt of another history: its entry {index} is not the known one")
    return [
        f"proven: entry {place.index} is in the history that leads to the entry {index} "
        "that you know"
    ]
