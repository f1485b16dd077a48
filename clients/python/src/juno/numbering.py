"""The request numbers of one client, which all calls of a Ledger share."""

import secrets
import threading
from collections.abc import Mapping
from typing import Any

NUMBERS_JITTER = 256  # workers that met under one number continue up to this far apart
NUMBERS_LAG_MAX = 2048  # how far a worker may fall behind: half of the ledger's window


class RequestNumbers:
    _lock = threading.Lock()  # not in the instance, which stays easy to copy; never held for I/O

    def __init__(self) -> None:
        self.next = 0  # 0 until the gateway has been asked
        self.explicit = False  # whether the caller has set next
        self.free_at_open = 0  # the number of a first write that cannot reach the gateway
        self.doubted = False  # whether an outcome was unknown since the gateway was last asked

    def skip_used(self, known: Mapping[str, Any], lag: int) -> None:
        """Continues after the client's highest number, if that is at least lag ahead."""
        free = int(known["next_request"])  # may be up to 1,024 further, to separate new workers
        highest = int(known["highest_request"])
        with self._lock:
            self.doubted = False
            if not self.next:
                self.next = free
            elif highest - self.next >= lag:
                self.next = highest + 1 + secrets.randbelow(NUMBERS_JITTER)

    def take(self, count: int) -> int:
        """Returns the first of some numbers."""
        with self._lock:
            first, self.next = self.next, self.next + count
        return first

    def skip_to(self, number: int) -> None:
        with self._lock:
            self.next = max(self.next, number)
