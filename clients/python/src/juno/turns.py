"""Orders the writes of one Ledger, so that a long batch does not outdate the numbers of others."""

import contextlib
import threading
from collections.abc import Callable, Iterator

from .timeouts import seconds_to_wait


class Turns:
    """Lets calls run together, or one alone. A copy is independent of its original."""

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._running: set[object] = set()
        self._alone: object = None  # the call that runs alone, or waits to

    def __reduce__(self) -> tuple[type["Turns"], tuple[()]]:
        return Turns, ()

    def _wait_for(self, condition: Callable[[], bool]) -> None:
        while not condition():
            self._changed.wait(seconds_to_wait(60))

    @contextlib.contextmanager
    def take(self, alone: bool) -> Iterator[None]:
        call = object()
        try:
            with self._changed:
                self._wait_for(lambda: self._alone is None)
                if alone:
                    self._alone = call
                    self._wait_for(lambda: not self._running)
                self._running.add(call)
            yield
        finally:
            with self._changed:
                self._running.discard(call)
                if self._alone is call:
                    self._alone = None
                self._changed.notify_all()
