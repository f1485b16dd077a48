"""Steps of a call that run in their own threads, so that the call can stop waiting for them."""

import contextvars
import queue
import threading
from collections.abc import Callable
from typing import Any

from .timeouts import CALL_CANCELLATION, Cancellation, check_cancellation, interrupted_by


class BackgroundStep:
    """Has the deadline of its call, and a cancellation of its own."""

    def __init__(self) -> None:
        self.cancellation = Cancellation()
        self.result: Any = None
        self.error: BaseException | None = None


class BackgroundSteps:
    """The running steps of one call. Leaving the with block cancels them."""

    def __init__(self) -> None:
        self.running: list[BackgroundStep] = []
        self._ended: queue.SimpleQueue[BackgroundStep | None] = queue.SimpleQueue()

    def __enter__(self) -> "BackgroundSteps":
        return self

    def __exit__(self, *exception: object) -> None:
        for step in self.running:
            step.cancellation.request()

    def start(self, work: Callable[[], object]) -> BackgroundStep:
        check_cancellation()
        step, context = BackgroundStep(), contextvars.copy_context()
        context.run(CALL_CANCELLATION.set, step.cancellation)

        def run() -> None:
            try:
                step.result = context.run(work)
            except BaseException as err:
                step.error = err
            self._ended.put(step)

        self.running.append(step)
        start_daemon(run)
        return step

    def wait(self, seconds: float | None) -> BackgroundStep | None:
        """Returns the next step that ends, or None if none does in time."""
        try:
            with interrupted_by(lambda: self._ended.put(None)):
                step = self._ended.get(timeout=seconds)
        except queue.Empty:
            return None
        if step:
            self.running.remove(step)
        return step


def start_daemon(work: Callable[[], None]) -> None:
    """Runs work in a thread that does not delay the exit of the process."""
    try:
        threading.Thread(target=work, name="juno", daemon=True).start()
    except RuntimeError:  # Python starts no thread for an atexit handler, or beyond a system limit.
        work()
