"""The deadline and the cancellation of the running call, which every wait obeys."""

import contextlib
import contextvars
import math
import socket
import threading
import time
from collections.abc import Callable, Iterator


class CallCancelled(BaseException):
    """Ends a call whose task was cancelled. It is no Exception, so that nothing retries."""


class Cancellation:
    """Lets one thread end the waits of a call that runs in another."""

    def __init__(self) -> None:
        self.requested = threading.Event()
        self._lock = threading.Lock()
        self._interrupt: Callable[[], None] | None = None
        self.observer: Callable[[], None] | None = None
        self.active_at = time.monotonic()  # when a wait last began or ended

    def request(self) -> None:
        if observer := self.observer:
            observer()
        with self._lock, contextlib.suppress(OSError):
            self.requested.set()
            if self._interrupt:
                self._interrupt()

    def watch(self, interrupt: Callable[[], None] | None) -> None:
        """Says how to end the current wait of the call. Raises if the call is cancelled."""
        with self._lock:
            if self.requested.is_set():
                raise CallCancelled
            self._interrupt, self.active_at = interrupt, time.monotonic()


CALL_DEADLINE = contextvars.ContextVar("deadline", default=math.inf)  # as time.monotonic
CALL_CANCELLATION = contextvars.ContextVar[Cancellation | None]("cancellation", default=None)


def checked_timeout(timeout: float | None) -> float | None:
    if isinstance(timeout, bool) or not isinstance(timeout, int | float | None):
        raise TypeError(f"timeout is a number of seconds, not {timeout!r}")
    if timeout is not None and not 0 < timeout <= 86_400:
        raise ValueError(f"timeout is {timeout}: want more than 0 seconds, and at most a day")
    return timeout


@contextlib.contextmanager
def deadline_after(timeout: float | None) -> Iterator[None]:
    """Sets the deadline, unless an enclosing call has an earlier one."""
    token = CALL_DEADLINE.set(min(CALL_DEADLINE.get(), time.monotonic() + (timeout or math.inf)))
    try:
        yield
    finally:
        CALL_DEADLINE.reset(token)


def seconds_left() -> float:
    return CALL_DEADLINE.get() - time.monotonic()


def seconds_to_wait(most: float) -> float:
    """Returns how long the next wait may take, or raises TimeoutError."""
    left = seconds_left()
    if left <= 0:
        raise TimeoutError("the deadline of the call has passed")
    return min(left, most)


def waiting_for(sock: socket.socket, most: float) -> contextlib.AbstractContextManager[None]:
    """Surrounds one operation on a socket."""
    sock.settimeout(seconds_to_wait(most))
    # SSLSocket.shutdown would free the state that the call is using.
    return interrupted_by(lambda: socket.socket.shutdown(sock, socket.SHUT_RDWR))


@contextlib.contextmanager
def interrupted_by(interrupt: Callable[[], None]) -> Iterator[None]:
    """Surrounds a wait, which a cancellation ends by calling interrupt."""
    cancellation = CALL_CANCELLATION.get()
    if cancellation:
        cancellation.watch(interrupt)
    try:
        yield
    finally:
        if cancellation:
            cancellation.watch(None)


@contextlib.contextmanager
def on_cancellation(observer: Callable[[], None]) -> Iterator[None]:
    """Calls observer in the thread that cancels, so that the caller's next call sees its effect."""
    cancellation = CALL_CANCELLATION.get() or Cancellation()
    cancellation.observer = observer
    try:
        yield
    finally:
        cancellation.observer = None


def check_cancellation() -> None:
    cancellation = CALL_CANCELLATION.get()
    if cancellation and cancellation.requested.is_set():
        raise CallCancelled


def pause(seconds: float) -> None:
    cancellation = CALL_CANCELLATION.get()
    if cancellation is None:
        time.sleep(seconds)
    elif cancellation.requested.wait(seconds):
        raise CallCancelled
