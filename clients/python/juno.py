# Generated from src/juno by: python3 bundle.py > juno.py. Do not edit.
"""A client of a Juno ledger and a verifier of its receipts, in one file.

    python3 juno.py verify receipt.json --ledger HASH

The verifier comes first, and each part uses only those before it.
"""

import abc
import argparse
import asyncio
import base64
import collections
import concurrent.futures
import contextlib
import contextvars
import copy
import dataclasses
import datetime
import email.utils
import functools
import hashlib
import http.client
import io
import itertools
import json
import math
import os
import pathlib
import queue
import re
import secrets
import selectors
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time
import types
import urllib.error
import urllib.parse
import urllib.request
import warnings
import weakref
from collections.abc import AsyncGenerator
from collections.abc import Callable
from collections.abc import Coroutine
from collections.abc import Iterable
from collections.abc import Iterator
from collections.abc import Mapping
from collections.abc import Sequence
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey
from cryptography.hazmat.primitives.serialization import Encoding
from cryptography.hazmat.primitives.serialization import PublicFormat
from dataclasses import KW_ONLY
from dataclasses import dataclass
from dataclasses import field
from decimal import Decimal
from fractions import Fraction
from types import EllipsisType
from types import SimpleNamespace as Thing
from typing import Any
from typing import BinaryIO
from typing import Concatenate
from typing import Generic
from typing import IO
from typing import Literal
from typing import NamedTuple
from typing import NotRequired
from typing import ParamSpec
from typing import TypeVar
from typing import TypedDict
from typing import cast
from typing import get_args
from typing import overload


# --- errors ---------------------------------------------------------------------------------------
# The exceptions of the verifiers and of the client.


class Refused(Exception):
    """The evidence is not what it should be: nothing is proven."""


class Newer(Refused):
    """The evidence names a later version than this library knows. That is no sign of a forgery,
    and proves nothing either: a forger can name any version."""


def too_new(what: str) -> Newer:
    return Newer(f"{what} is newer than this program: upgrade it")


def refuse_newer_format(name: object, family: str, newest: int) -> None:
    """Raises Newer for the name of a later version of a format, such as "juno receipt 3"."""
    found = isinstance(name, str) and re.fullmatch(family + " ([1-9][0-9]{0,8})", name)
    if found and int(found[1]) > newest:
        raise too_new(f"the format {name!r}")


class UnprovenResult(Refused):
    """The receipt proves its entry, but it has no result, or too few voters signed that. proven has
    the sentences about the entry."""

    def __init__(self, problem: str, proven: list[str]) -> None:
        super().__init__(problem)
        self.proven = proven


class NotApplied(Refused):
    """The receipt proves that its command was refused. proven has the sentences about the entry."""

    def __init__(self, problem: str, proven: list[str]) -> None:
        super().__init__(problem)
        self.proven = proven


def want(condition: object, otherwise: str) -> None:
    if not condition:
        raise Refused(otherwise)


def warn_caller(text: str) -> None:
    """Warns at the line of the program that has called the library."""
    level, frame = 1, sys._getframe()
    while frame.f_back and frame.f_globals.get("__name__", "").partition(".")[0] == "juno":
        level, frame = level + 1, frame.f_back
    warnings.warn(text, stacklevel=level)


class Problem(Exception):
    """What a gateway says instead of an answer."""

    status = 0  # of HTTP; 0 if there is none
    details: Mapping[str, Any] = {}  # the problem's JSON: title, hint, code
    retry_after = 0.0  # the seconds of the header Retry-After


def is_logged_refusal(err: BaseException | None) -> bool:
    """Says whether a gateway's problem is the outcome of a command that is in the log."""
    return isinstance(err, Problem) and err.status == 422 and "index" in err.details


def coded_problem(status: int, code: str, title: str) -> Problem:
    """Returns a problem that the library has found, in the form of a gateway's."""
    problem = Problem(f"{status}: {title}")
    problem.status, problem.details = status, {"title": title, "code": code}
    return problem


class Declined(Problem):
    """The ledger's rules have refused a write, which has changed nothing. details has the outcome,
    or the gateway's problem if nothing was logged."""

    status = 422

    def __init__(self, details: Mapping[str, Any]) -> None:
        super().__init__(details)
        self.details = details
        self.code: str = details["code"]

    def __str__(self) -> str:
        return f"{self.code} {self.details.get('message') or self.details.get('title', '')}"


class Unavailable(Problem):
    """There is no answer now. What was asked for may have happened: a proxy says this, too."""


class NumberUsed(Problem):
    """The command is not in the log and never will be: a verified receipt shows another command
    under its request number, or that the ledger has passed that number.
    It is safe to sign it again."""

    status = 409


class NumberTooOld(Problem):
    """The gateway says that the request number is too old to be used. No receipt has proven that,
    so a dishonest gateway may have executed the command."""

    status = 409


class PendingReference(Problem):
    """The reference is that of a pending entry, which has moved no money under it.
    Ledger.lookup_pending returns its state."""

    status = 409


class Unknown(Exception):
    """Nobody said what became of a command: it may be in the ledger, or get there later. Call again
    with the same reference. Without one, submit(err.payload) sends the same bytes again. If the
    gateway signs, there is no payload: repeat the call with idempotency_key=err.idempotency_key."""

    def __init__(self, payload: bytes, idempotency_key: str | None = None) -> None:
        again = "submit the same payload again"
        if idempotency_key:
            again = f"repeat the call with the idempotency key {idempotency_key!r}"
        advice = f"call again with the same reference, or if it has none, {again}"
        super().__init__(f"the command may be in the ledger: {advice}")
        self.payload, self.idempotency_key = payload, idempotency_key


# --- known ----------------------------------------------------------------------------------------
# Compares a receipt with an entry that its reader knows.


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


# --- pins -----------------------------------------------------------------------------------------
# The ledger that a caller means.


Pin = bytes | Literal["unpinned"]


def read_pin(pinned: Pin) -> bytes | None:
    """Returns the hash of the ledger, or None if the caller accepts any ledger. A value that is
    missing is an error, because anybody can create a ledger and make valid receipts of it."""
    if pinned == "unpinned":
        return None
    if not isinstance(pinned, bytes | bytearray):
        raise TypeError(
            "pinned: want the hash of the ledger that you mean, as bytes.fromhex(HASH), or "
            '"unpinned" to accept any ledger'
        )
    return pinned


# --- encoding -------------------------------------------------------------------------------------
# A strict reader of bytes, and a few writers.


def sha256(*parts: bytes) -> bytes:
    return hashlib.sha256(b"".join(parts)).digest()


U64 = 2**64 - 1
Position = tuple[int, bytes]  # an index, and the chain hash at it
_T = TypeVar("_T")


class Reader:
    """Reads bytes that have exactly one form, and refuses every other."""

    def __init__(self, data: bytes) -> None:
        self.data, self.at = data, 0

    def fixed(self, size: int) -> bytes:
        want(size <= len(self.data) - self.at, f"{size} bytes wanted at {self.at}, fewer are left")
        self.at += size
        return self.data[self.at - size : self.at]

    def number(self, size: int, most: int = U64) -> int:
        value = int.from_bytes(self.fixed(size), "big")
        want(value <= most, f"{value} at {self.at}, at most {most}")
        return value

    def version(self, *known: int) -> int:
        version = self.number(1)
        if version > max(known):
            raise too_new(f"version {version} at {self.at}, after {max(known)},")
        want(version in known, f"version {version} at {self.at}, this program knows {known}")
        return version

    def uvarint(self, most: int = U64) -> int:
        value, shift, byte = 0, 0, 128
        while byte >= 128:
            byte = self.number(1)
            value |= (byte & 127) << shift
            shift += 7
            want(shift <= 70, "a number that never ends")
        want(value <= most, f"{value} at {self.at}, at most {most}")
        want(byte > 0 or shift == 7, "a number that is longer than it has to be")
        return value

    def sized(self, most: int) -> bytes:
        return self.fixed(self.uvarint(most))

    def text(self, most: int) -> str:
        try:
            return self.sized(most).decode()
        except UnicodeDecodeError:
            raise Refused(f"the text before byte {self.at} is not UTF-8") from None

    def line(self) -> str:
        """Reads a text without control characters."""
        text = self.text(256)
        want(not re.search("[\0-\x1f\x7f-\x9f]", text), "a name with control characters")
        return text

    def name(self) -> str:
        name = self.line()
        want(name, "an empty name")
        return name

    def position(self) -> Position:
        return (self.number(8), self.fixed(32))

    def list(self, most: int, read: Callable[["Reader"], _T]) -> list[_T]:
        return [read(self) for _ in range(self.uvarint(most))]

    def since(self, start: int) -> bytes:
        return self.data[start : self.at]


def whole(data: bytes, read: Callable[[Reader], _T]) -> _T:
    """Reads one thing, and wants nothing after it."""
    reader = Reader(data)
    value = read(reader)
    want(reader.at == len(data), f"{len(data) - reader.at} bytes left over")
    return value


def unhex(text: str, size: int | None = None) -> bytes:
    """Reads lower-case hexadecimal digits, of so many bytes."""
    data = bytes.fromhex(text)
    want(data.hex() == text and size in (None, len(data)), f"bad hexadecimal digits: {text[:80]!r}")
    return data


def uvarint(value: int) -> bytes:
    out = b""
    while value >= 128:
        out += bytes([value & 127 | 128])
        value >>= 7
    return out + bytes([value])


def sized(data: bytes) -> bytes:
    return uvarint(len(data)) + data


# --- entry_kinds ----------------------------------------------------------------------------------
# The words for a receipt's entry that is no command.
#
# Only juno verify describes such an entry in full. Its signed description is in the table log.


KIND_WORDS = {
    "term-start": "start of a leader's term",
    "command": "command",
    "batch": "head of a batch",
    "config": "change of the members",
    "key": "change of a key",
    "mode": "halt, resume or setting",
    "noop": "passing of time",
}


def kind_words(kind: str | None) -> str:
    """Returns the words of juno verify for a type of entry."""
    return KIND_WORDS[str(kind)]


def not_described(kind: str | None, has_value: bool) -> list[str]:
    """Returns the sentence that says what the other sentences leave out, if anything."""
    proof = "a query receipt of its description in the table log"
    if kind in ("config", "key", "mode"):
        shown = f"juno verify prints both, and so does {proof}"
        return [f"not shown: what it changes, and who approved that; {shown}"]
    if kind == "noop" and not has_value:
        return [f"not claimed: which pending entries it has ended, if any; {proof} proves that"]
    return []


# --- amounts --------------------------------------------------------------------------------------
# Exact amounts of money, and their text.


Amount = Decimal | Fraction | int | str  # never a float

AMOUNT_PATTERN = re.compile(r"-?[0-9]+(\.[0-9]+|%0*[1-9][0-9]*)?")
AMOUNT_DIGITS_MAX = 1000  # far beyond the ledger's 512 bits; bounds the work for 1E+999999999
# What a sweep has in place of an amount.
SWEEP_WORDS = ("all", "fill", "rest")


def amount_value(amount: Amount) -> Fraction:
    if isinstance(amount, str):
        if len(amount) > AMOUNT_DIGITS_MAX or not AMOUNT_PATTERN.fullmatch(amount):
            raise ValueError(f"{amount[:80]!r} is not an amount such as '12.50' or '1%3'")
        return Fraction(amount.replace("%", "/"))
    if isinstance(amount, bool) or not isinstance(amount, Decimal | Fraction | int):
        raise TypeError(f"an amount is a Decimal, a Fraction, an int or a str, not {amount!r}")
    if isinstance(amount, Decimal) and not (
        amount.is_finite() and abs(amount.adjusted()) < AMOUNT_DIGITS_MAX
    ):
        raise ValueError(f"{amount!r} is out of range for an amount")
    return Fraction(amount)


def amount_text(amount: Amount) -> str:
    """Writes an amount as the ledger does: the shortest decimal, or else a ratio."""
    value = amount_value(amount)
    for places in range(value.denominator.bit_length()):
        if 10**places % value.denominator == 0:
            digits = str(abs(value * 10**places)).rjust(places + 1, "0")
            return "-" * (value < 0) + (
                f"{digits[:-places]}.{digits[-places:]}" if places else digits
            )
    return f"{value.numerator}%{value.denominator}"


def parse_amount(text: str) -> Decimal | Fraction:
    """Reads an amount that the ledger wrote. Only one without a decimal form is a Fraction."""
    value = amount_value(text)
    return value if "%" in text else Decimal(text)


# --- addresses ------------------------------------------------------------------------------------
# The gateways of one ledger, and the conditions under which one stands in for another.


class GatewayHealth:
    """What the calls know of one gateway. Times are those of time.monotonic."""

    def __init__(self) -> None:
        self.answered_at = -math.inf
        self.probed_at = self.down_at = -math.inf  # when a probe last began, and last failed
        self.cancellations, self.counted_at = 0, -math.inf  # of calls since the last response

    def answered(self) -> None:
        self.answered_at, self.cancellations = time.monotonic(), 0


class Addresses:
    """Calls use one address until it fails, and then the next."""

    def __init__(self, urls: str | Sequence[str]) -> None:
        self.urls = [urls] if isinstance(urls, str) else list(dict.fromkeys(urls))
        if not self.urls:
            raise ValueError("want the URL of a gateway, or a list of them")
        for url in self.urls:
            if not isinstance(url, str) or not urllib.parse.urlsplit(url).netloc:
                raise ValueError(f"{url!r} is not a URL such as http://127.0.0.1:7180")
        self.current = self.urls[0]
        self.identities: dict[str, Mapping[str, str]] = {}  # the headers of GET /v1/genesis
        self.health = {url: GatewayHealth() for url in self.urls}
        self.unfit_at: dict[str, float] = {}  # when a response last had the header Juno-Unfit
        self._pinned: dict[str, str] = {}

    def starting_with(self, url: str) -> list[str]:
        place = self.urls.index(url)
        return self.urls[place:] + self.urls[:place]

    def failed(self, url: str) -> None:
        self.health[url].cancellations = 0
        self.identities.pop(url, None)  # it may return with other flags
        if self.current == url:
            self.current = self.urls[(self.urls.index(url) + 1) % len(self.urls)]

    def check(self, url: str, identity: Mapping[str, str], signs: bool) -> None:
        """Requires a gateway to serve the same ledger as the others. If it is to sign, it must do
        so for the same client and token name, to which references and idempotency keys belong."""
        ledger = identity.get("Juno-Ledger", "")
        if self._pinned.setdefault("ledger", ledger) != ledger:
            raise Unavailable(f"{url} serves another ledger, {ledger}")
        if not signs:
            return
        # A gateway that does not name its signer can stand in only for itself.
        signer = identity.get("Juno-Signer", f"the unnamed signer of {url}")
        first = self._pinned.setdefault("signer", signer)
        if first != signer:
            raise Unavailable(f"{url} could pay again: it signs as {signer}, not as {first}")


# --- timeouts -------------------------------------------------------------------------------------
# The deadline and the cancellation of the running call, which every wait obeys.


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


# --- background -----------------------------------------------------------------------------------
# Steps of a call that run in their own threads, so that the call can stop waiting for them.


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


# --- connections ----------------------------------------------------------------------------------
# Persistent connections for urllib, which by itself opens one for each request.


IDLE_CONNECTIONS_MAX = 64  # for each address; as many as a gateway runs queries at once


class DeadlineReader(io.RawIOBase):
    """Reads a socket. A socket's own timeout would never end a response that trickles in."""

    # Replaces the timeout: it is told when a silence began, and raises or grants more seconds.
    check_silence: Callable[[float], float] | None = None

    def __init__(self, sock: socket.socket, raw: io.RawIOBase, timeout: float) -> None:
        self._socket, self._raw, self._timeout = sock, raw, timeout

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int | None:
        since = time.monotonic()
        while self.check_silence:
            wait = waiting_for(self._socket, self.check_silence(since))
            with contextlib.suppress(TimeoutError), wait:
                return self._socket.recv_into(buffer)  # _raw refuses to read after a timeout.
        with waiting_for(self._socket, self._timeout):
            return self._raw.readinto(buffer)

    def close(self) -> None:
        self._raw.close()
        super().close()


class PooledResponse(http.client.HTTPResponse):
    """A response that releases its connection when it is closed."""

    release: Callable[[bool], None] | None = None  # is told whether all of the body was read

    def __init__(self, timeout: float, sock: socket.socket, *args: Any, **options: Any) -> None:
        super().__init__(sock, *args, **options)
        self.reader = DeadlineReader(sock, self.fp.detach(), timeout)
        self.fp = io.BufferedReader(self.reader)

    def close(self) -> None:
        complete, release, self.release = self.isclosed(), self.release, None
        super().close()
        if release:
            release(complete)


class BufferedResponse(io.BytesIO):
    """A response whose body has arrived."""

    def __init__(self, response: Any) -> None:
        self._response = response
        with response:
            super().__init__(response.read())

    def __getattr__(self, name: str) -> Any:
        return getattr(self._response, name)


class ConnectionPool:
    """Idle connections by address. A copy, or the pool of a forked process, begins empty."""

    def __init__(self) -> None:
        self._lock = threading.RLock()  # the garbage collector may close a response at any time
        self._idle: dict[object, list[http.client.HTTPConnection]] = {}
        self._openers: dict[object, urllib.request.OpenerDirector] = {}

    def __reduce__(self) -> tuple[type["ConnectionPool"], tuple[()]]:
        return ConnectionPool, ()

    def close(self) -> None:
        with self._lock:
            idle, self._idle = self._idle, {}
        for connections in idle.values():
            for connection in connections:
                connection.close()

    __del__ = close

    def open(self, request: urllib.request.Request, timeout: float) -> Any:
        """Is urlopen, with the proxies and the TLS settings of urllib.request.install_opener."""
        installed = getattr(urllib.request, "_opener", None)
        if installed not in self._openers:
            self._openers[installed] = self._pooled(installed or urllib.request.build_opener())
        return self._openers[installed].open(request, timeout=seconds_to_wait(timeout))

    def _pooled(self, opener: Any) -> urllib.request.OpenerDirector:
        pool = weakref.proxy(self)  # without a cycle, dropping a Ledger closes its connections
        pooled = urllib.request.OpenerDirector()
        pooled.addheaders = opener.addheaders
        for original in opener.handlers:
            handler = copy.copy(original)
            if hasattr(handler, "do_open"):
                handler.do_open = functools.partial(ConnectionPool._exchange, pool, original)
            pooled.add_handler(handler)
        return pooled

    def _exchange(self, handler: Any, connect: Any, request: Any, **options: Any) -> Any:
        if request._tunnel_host:  # urllib sets up the tunnel through a proxy
            return handler.do_open(connect, request, **options)
        address = os.getpid(), handler, request.host
        c: Any = self._take(address) or connect(request.host, timeout=request.timeout, **options)
        c.response_class = functools.partial(PooledResponse, request.timeout)
        try:
            send_request(c, request)
            response = c.getresponse()
        except BaseException as err:
            c.close()
            if isinstance(err, OSError):  # After a host's restart, the others are broken too.
                self._close_idle(address)
            raise
        response.url, response.msg = request.full_url, response.reason  # as urllib expects them
        response.release = functools.partial(self._release, address, c)
        return response

    def _close_idle(self, address: object) -> None:
        with self._lock:
            connections = self._idle.pop(address, [])
        for connection in connections:
            connection.close()

    def _take(self, address: object) -> http.client.HTTPConnection | None:
        while True:
            with self._lock:
                if not self._idle.get(address):
                    return None
                connection = self._idle[address].pop()
            with selectors.DefaultSelector() as selector:
                selector.register(connection.sock, selectors.EVENT_READ)
                if not selector.select(0):  # an idle socket is readable once its peer has closed it
                    return connection
            connection.close()

    def _release(self, address: object, c: http.client.HTTPConnection, complete: bool) -> None:
        with self._lock:
            idle = self._idle.setdefault(address, [])
            if complete and c.sock and len(idle) < IDLE_CONNECTIONS_MAX:
                idle.append(c)
                return
        c.close()


def connect_cancellably(connection: http.client.HTTPConnection) -> None:
    """Nothing interrupts name resolution or connecting, so a cancelled call leaves them behind."""
    if not CALL_CANCELLATION.get():
        return connection.connect()

    def connect() -> None:
        connection.connect()
        try:
            check_cancellation()
        except CallCancelled:
            connection.close()

    with BackgroundSteps() as steps:
        step = steps.start(connect)
        steps.wait(None)
    if step.error:
        raise step.error


def send_request(connection: http.client.HTTPConnection, request: Any) -> None:
    headers = {name.title(): value for name, value in request.header_items()}
    try:
        if not connection.sock:
            connect_cancellably(connection)
        with waiting_for(connection.sock, request.timeout):
            connection.request(request.get_method(), request.selector, request.data, headers)
    except OSError as err:
        raise urllib.error.URLError(err) from err


# --- retries --------------------------------------------------------------------------------------
# When a request is sent again.


# What a connection that breaks gives, or a gateway that is away.
LOST = (OSError, http.client.HTTPException, Unavailable)
# The attempts of a call without a deadline. Their pauses take about 25 s, so that the call outlasts
# a failover with --promote-after 15s. Each pause is short, because an attempt tries one gateway.
ATTEMPTS_DEFAULT = 18
RETRY_AFTER_MAX = 60  # a call without a deadline gives up rather than wait more seconds


def retry_after_of(header: str | None) -> float:
    """Reads Retry-After, which has seconds or a date."""
    with contextlib.suppress(ValueError):
        return max(int(header or 0), 0)
    with contextlib.suppress(ValueError):
        return max(email.utils.parsedate_to_datetime(str(header)).timestamp() - time.time(), 0)
    return 0


def is_overload(err: BaseException | None) -> bool:
    return isinstance(err, Problem) and err.status == 429


def requested_pause(err: BaseException | None) -> float:
    """Returns the Retry-After of the status 429 that has caused an error, if one has."""
    while err and not is_overload(err):
        err = err.__cause__
    return err.retry_after if isinstance(err, Problem) else 0


def back_off(err: Exception, attempts: int, tries: int | None = None) -> bool:
    """Waits after some failed attempts, unless the call is to give up: then it returns False."""
    left = seconds_left()
    unlimited = left == math.inf
    if attempts >= (tries or (ATTEMPTS_DEFAULT if unlimited else math.inf)):
        return False
    seconds = max(2 ** min(attempts, 5) / 20, requested_pause(err))
    if seconds > (RETRY_AFTER_MAX if unlimited else left):
        return False
    # Callers that were refused together must not all return together.
    pause(seconds + min(seconds / 4, (left - seconds) / 2) * secrets.randbelow(100) / 100)
    return True


# --- failover -------------------------------------------------------------------------------------
# Leaves a gateway that hangs or has lost its cluster, and waits for one that is slow.
#
# No probe tells them apart for certain. So a request to a suspect gateway stays open while the next
# gateway gets it too, and the first response counts. That is as safe as a retry, which can also
# overtake the request that it repeats.


SILENCE_CHECK_SECONDS = 0.5  # Most responses arrive sooner, and cost no probe.
PROBE_SECONDS = 2  # This allows for a TLS handshake with a lost packet on a slow link.
FEED_SILENCE_SECONDS = 45  # An idle feed has an empty line every 15 seconds.
CANCELLATIONS_TO_LEAVE = 3  # Callers also cancel for reasons of their own.


def result_of(step: BackgroundStep) -> Any:
    if step.error:
        raise step.error
    return step.result


def discard(*steps: BackgroundStep) -> None:
    """Closes responses that no caller gets."""
    for step in steps:
        if not step.error:
            step.result.close()


class Failover:
    """Sends one request to one or more of several gateways. is_fit probes /livez of an address."""

    def __init__(
        self, addresses: Addresses, is_fit: Callable[[str], bool], timeout: float | None
    ) -> None:
        self._addresses, self._is_fit, self._timeout = addresses, is_fit, timeout or math.inf

    def send(self, exchange: Callable[[str], Any], writes: bool) -> Any:
        """Returns the first response that exchange gets from an address."""
        url, step, repeated = self._answer(exchange)
        turned_away = isinstance(step.error, Problem) and not is_logged_refusal(step.error)
        if repeated and writes and turned_away:
            raise Unavailable(f"{url} refuses a write that another may execute") from step.error
        return result_of(step)

    def read(self, exchange: Callable[[str], Any]) -> Any:
        """Is send for a read. An unfit node may lack acknowledged writes, so its response counts
        only if no other address gives a better one."""
        began = time.monotonic()
        stale: dict[str, BackgroundStep] = {}
        for _ in self._addresses.urls:
            try:
                url, step, _repeated = self._answer(exchange)
            except LOST as err:
                if not stale or is_overload(err):
                    discard(*stale.values())
                    raise
                if seconds_left() <= 0:
                    break
                continue
            if self._addresses.unfit_at.get(url, -math.inf) < began:
                discard(*stale.values())
                return result_of(step)
            if url in stale:
                discard(step)
                break
            stale[url] = step
            self._addresses.failed(url)
        self._addresses.current = url = next(iter(stale))
        step = stale.pop(url)
        discard(*stale.values())
        return result_of(step)

    def _answer(self, exchange: Callable[[str], Any]) -> tuple[str, BackgroundStep, bool]:
        """Runs _race from the current address, and chooses the address of later calls."""
        first = self._addresses.current
        count = functools.partial(self._count_cancellation, first, time.monotonic())
        try:
            with on_cancellation(count), BackgroundSteps() as steps:
                url, step, repeated = self._race(steps, first, exchange)
        except TimeoutError:
            self._addresses.failed(first)
            raise
        self._addresses.health[url].answered()
        if url != first:
            self._addresses.failed(first)
        if repeated:
            self._addresses.current = url
        return url, step, repeated

    def send_once(self, exchange: Callable[[str], Any]) -> Any:
        """Is send for a write that a second gateway would execute again."""
        url = self._addresses.current
        try:
            return exchange(url)
        except LOST as err:
            if not is_overload(err):
                self._addresses.failed(url)
            raise

    def _race(
        self, steps: BackgroundSteps, first: str, exchange: Callable[[str], Any]
    ) -> tuple[str, BackgroundStep, bool]:
        """Returns the address that has answered, its step, and whether another was tried."""
        attempts: dict[BackgroundStep, tuple[str, float]] = {}
        free_at = dict.fromkeys(self._addresses.starting_with(first), -math.inf)

        def start(url: str) -> BackgroundStep:
            patience = min(self._timeout, seconds_left()) / 2
            step = steps.start(functools.partial(exchange, url))
            attempts[step], free_at[url] = (url, patience), math.inf
            return step

        original, seconds = start(first), 0.0
        while True:
            if step := steps.wait(seconds_to_wait(seconds)):
                url = attempts[step][0]
                if not isinstance(step.error, LOST):
                    return url, step, len(attempts) > 1
                if not is_overload(step.error):
                    self._addresses.failed(url)
                if not steps.running:
                    raise step.error
                rest = max(requested_pause(step.error), SILENCE_CHECK_SECONDS)
                free_at[url] = time.monotonic() + rest
            trust = max(self._trust(*attempts[s], s.cancellation.active_at) for s in steps.running)
            spare = min(free_at, key=free_at.__getitem__)
            seconds = min(trust or math.inf, SILENCE_CHECK_SECONDS)
            # Attempts end with the original one, or two hung gateways would alternate for ever.
            if not trust and original in steps.running and free_at[spare] <= time.monotonic():
                start(spare)

    def _trust(self, url: str, patience: float, since: float) -> float:
        """Returns the seconds until a gateway that is silent since a time becomes suspect. Patience
        limits them, because /livez also answers while a disk hangs."""
        silence = time.monotonic() - since
        if silence >= SILENCE_CHECK_SECONDS:
            self._start_probe(url)
        return 0 if self._addresses.health[url].down_at > since else max(patience - silence, 0)

    def check_feed(self, url: str, since: float) -> float:
        """Leaves a suspect gateway and raises, or returns the seconds until the next check."""
        if self._trust(url, FEED_SILENCE_SECONDS, since):
            return SILENCE_CHECK_SECONDS
        self._addresses.failed(url)
        raise TimeoutError(f"the feed of {url} is silent")

    def _count_cancellation(self, url: str, began: float) -> None:
        health = self._addresses.health[url]
        if began >= health.counted_at:  # Calls that are cancelled together count once.
            health.cancellations, health.counted_at = health.cancellations + 1, time.monotonic()
        if health.cancellations >= CANCELLATIONS_TO_LEAVE:
            self._addresses.failed(url)
        self._start_probe(url)

    def _start_probe(self, url: str) -> None:
        """All calls share a probe, so it has neither the deadline nor the cancellation of one."""
        health, now = self._addresses.health[url], time.monotonic()
        if now >= health.probed_at + PROBE_SECONDS:
            health.probed_at = now
            start_daemon(lambda: contextvars.Context().run(self._probe, url, now))

    def _probe(self, url: str, began: float) -> None:
        health = self._addresses.health[url]
        if not self._passes_probe(url) and health.answered_at < began:
            self._addresses.failed(url)
            health.down_at = time.monotonic()

    def _passes_probe(self, url: str) -> bool:
        try:
            with deadline_after(PROBE_SECONDS):
                return self._is_fit(url)
        except Problem as problem:  # Other statuses come from proxies that do not forward /livez.
            return problem.status not in (502, 504)
        except LOST:
            return False


# --- journal --------------------------------------------------------------------------------------
# Journal entries and balances, as the typed methods take and return them.


Kind = Literal["asset", "liability", "equity", "income", "expense"]
Status = Literal["open", "blocked", "frozen", "closed"]
Floor = Literal["none", "0"] | Mapping[str, Amount]  # by currency
Ceiling = Literal["none"] | Mapping[str, Amount]
Currencies = Literal["any"] | Sequence[str]
SweepWord = Literal["all", "fill", "rest"]
# A reference, a payment id or an idempotency key. The default ... tells an absent one from None.
Identifier = str | None | EllipsisType


@dataclass(frozen=True)
class Posting:
    """One line of a journal entry. debit and credit make one."""

    account: str
    side: Literal["debit", "credit"]
    amount: Decimal | Fraction
    currency: str


@dataclass(frozen=True)
class SweepPosting:
    """A line of a new entry whose amount the ledger computes. "all" brings its account to zero: a
    debit takes what is available, and a credit pays what is owed. "fill" does the same, but takes
    no more than the entry still lacks, in the order of the postings. "rest" balances the entry.

    ledger.post([debit("seller", "all", "USD"), credit("bank", "rest", "USD")], reference="p-7")
    """

    account: str
    side: Literal["debit", "credit"]
    amount: SweepWord
    currency: str


# The ignored overlap is that the words of a sweep are also strings, and so have the type Amount.
@overload
def debit(  # type: ignore[misc]
    account: str, amount: SweepWord, currency: str
) -> SweepPosting: ...
@overload
def debit(account: str, amount: Amount, currency: str) -> Posting: ...
def debit(account: str, amount: Amount, currency: str) -> Posting | SweepPosting:
    """Returns a posting that lowers the stored balance of an account."""
    if amount in SWEEP_WORDS:
        return SweepPosting(account, "debit", cast(SweepWord, amount), currency)
    return Posting(account, "debit", parse_amount(amount_text(amount)), currency)


@overload
def credit(  # type: ignore[misc]
    account: str, amount: SweepWord, currency: str
) -> SweepPosting: ...
@overload
def credit(account: str, amount: Amount, currency: str) -> Posting: ...
def credit(account: str, amount: Amount, currency: str) -> Posting | SweepPosting:
    """Returns a posting that raises the stored balance of an account."""
    if amount in SWEEP_WORDS:
        return SweepPosting(account, "credit", cast(SweepWord, amount), currency)
    return Posting(account, "credit", parse_amount(amount_text(amount)), currency)


@dataclass(frozen=True)
class Condition:
    """What a write expects of one balance. version is compared before the write, and the bounds
    after it. None is an error, so that an unset variable cannot remove a condition.

    ledger.post(postings, reference="order-17", expect=[Condition("ann", "USD", min=10)])
    """

    account: str
    currency: str
    _: KW_ONLY
    version: int | None | EllipsisType = ...  # the type admits Balance.version
    # These two bound the total of the account and those below it, in the sign of its kind.
    min: Amount | EllipsisType = ...
    max: Amount | EllipsisType = ...
    # These three bound the account's own credits less its debits.
    balance_min: Amount | EllipsisType = ...
    balance_max: Amount | EllipsisType = ...
    available_min: Amount | EllipsisType = ...


@dataclass(frozen=True)
class NewEntry:
    """An entry for Ledger.post_all, with the arguments of Ledger.post."""

    postings: Sequence[Posting | SweepPosting]
    _: KW_ONLY
    id: Identifier = ...
    reference: Identifier = ...
    date: datetime.date | str | None = None
    memo: str | None = None
    tags: Mapping[str, str] | None = None
    force: bool = False
    expect: Sequence[Condition] = ()


@dataclass(frozen=True)
class PaymentEvent:
    """A step in the life of a payment, such as placed, adjusted, captured or reversed."""

    event: str
    index: int
    committed_at: datetime.datetime
    client: str | None
    reference: str | None
    of: str | None  # the reference of the entry that it captures or reverses
    force: bool
    expires_at: datetime.datetime | None
    postings: list[Posting]


@dataclass(frozen=True)
class JournalEntry:
    """An entry that Ledger.lookup found."""

    index: int
    client: str | None  # None if it is hidden from a limited reader
    reference: str | None  # None if only its group has one
    date: datetime.date
    memo: str | None
    tags: dict[str, str]
    reverses: str | None  # a reference
    reversed_by: int | None  # a log index
    committed_at: datetime.datetime
    postings: list[Posting]
    id: str | None = None  # None unless it was posted with one
    force: bool = False
    # The pending entry, captures and refunds of the same payment; empty if it was only posted.
    life: list[PaymentEvent] = field(default_factory=list, compare=False)


@dataclass(frozen=True)
class Balance:
    """What an account holds in one currency. book_balance has the sign of the account's kind."""

    account: str
    kind: Kind | None
    currency: str
    balance: Decimal | Fraction
    book_balance: Decimal | Fraction
    # These four are None at a date. They are not compared, so a Balance equals one that a program
    # makes of the fields above.
    pending_debits: Decimal | Fraction | None = field(default=None, compare=False)
    pending_credits: Decimal | Fraction | None = field(default=None, compare=False)
    available: Decimal | Fraction | None = field(default=None, compare=False)
    version: int | None = field(default=None, compare=False)  # counts the changes of balance


def read_postings(e: Any) -> list[Posting]:
    postings = []
    for p in e["postings"]:
        side: Literal["debit", "credit"] = "credit" if p.get("debit") is None else "debit"
        postings.append(Posting(p["account"], side, parse_amount(p[side]), p["currency"]))
    return postings


def payment_event_of(e: Any) -> PaymentEvent:
    return PaymentEvent(
        event=e["event"],
        index=e["index"],
        committed_at=datetime.datetime.fromisoformat(e["committed_at"]),
        client=e.get("client"),
        reference=e.get("reference"),
        of=e.get("of"),
        force=e.get("force", False),
        expires_at=datetime.datetime.fromisoformat(e["expires_at"]) if "expires_at" in e else None,
        postings=read_postings(e),
    )


def journal_entry_of(e: Any) -> JournalEntry:
    return JournalEntry(
        index=e["index"],
        client=e["client"],
        reference=e["reference"],
        date=datetime.date.fromisoformat(e["date"]),
        memo=e["memo"],
        tags=e["tags"] or {},
        reverses=e["reverses"],
        reversed_by=e["reversed_by"],
        committed_at=datetime.datetime.fromisoformat(e["committed_at"]),
        postings=read_postings(e),
        id=e.get("id"),
        force=e.get("force", False),
        life=[payment_event_of(event) for event in e.get("life", ())],
    )


def balance_of(b: Any) -> Balance:
    amounts = parse_amount(b["balance"]), parse_amount(b["book_balance"])
    names = "pending_debits", "pending_credits", "available"
    funds = {name: parse_amount(b[name]) for name in names if name in b}
    version = b.get("version")
    return Balance(b["account"], b["kind"], b["currency"], *amounts, **funds, version=version)


# --- gateway --------------------------------------------------------------------------------------
# HTTP requests to a gateway.


SILENCE_SECONDS_MAX = 60  # how long a request without a deadline waits for the next byte
PROBLEM_BYTES_MAX = 1 << 20  # a refusal has its message of up to 64 KiB twice, with JSON's escapes

Fetched = TypeVar("Fetched")


class Gateway:
    """The addresses of a ledger's gateways, a token, and the timeout of a call."""

    def __init__(
        self, url: str | Sequence[str], token: str | None, timeout: float | None = None
    ) -> None:
        self.token, self._timeout = token, checked_timeout(timeout)
        self._addresses, self._pool = Addresses(url), ConnectionPool()
        self._wants_balances = False
        self._reading: str | None = None  # the read consistency; None: the gateway's default

    @property
    def url(self) -> str:
        """The address that the next request goes to."""
        return self._addresses.current

    @url.setter
    def url(self, url: str) -> None:
        self._addresses = Addresses(url)

    def close(self) -> None:
        """Closes the idle connections. A later call opens new ones."""
        self._pool.close()

    def open(
        self, path: str, body: object = None, method: str | None = None, key: str | None = None
    ) -> BinaryIO:
        """Sends a request, a POST if it has a body. key is its Idempotency-Key. A failure is not
        retried, but if a gateway seems to hang, the next one gets an idempotent request too."""
        addresses = self._addresses
        seconds_to_wait(0)  # a deadline that has passed is no fault of the gateway
        if len(addresses.urls) == 1:
            return cast(BinaryIO, self._request(self.url, path, body, method, key))
        failover = Failover(addresses, self._is_fit, self._timeout)

        def exchange(url: str) -> Any:
            addresses.check(url, self._identity(url), signs=key is not None)
            response = self._request(url, path, body, method, key)
            if "follow=1" in path and isinstance(response, PooledResponse):
                response.reader.check_silence = functools.partial(failover.check_feed, url)
            elif response.headers.get_content_type() == "application/json":
                return BufferedResponse(response)  # A gateway can also hang within a body.
            return response

        writes = bool(body) and not path.startswith("/v1/query")
        if writes and not key and not is_signed(body):
            return cast(BinaryIO, failover.send_once(exchange))
        if writes or "follow=1" in path:  # An unfit node ends a feed itself.
            return cast(BinaryIO, failover.send(exchange, writes))
        return cast(BinaryIO, failover.read(exchange))

    def _ask_write(
        self, path: str, body: object, method: str | None = None, key: str | None = None
    ) -> Any:
        """Is ask for a write. It asks for the resulting balances too, if they are wanted. It
        returns a logged refusal as an outcome, because that may belong to another command."""
        if self._wants_balances:
            path += ("&" if "?" in path else "?") + "balances=1"
        try:
            answer = self.ask(path, body, method, key)
        except Problem as err:
            if not is_logged_refusal(err):
                raise
            return {k: v for k, v in err.details.items() if k != "title"} | {"status": "refused"}
        for outcome in answer.get("outcomes", [answer]):
            if "balances" in outcome:
                outcome["balances"] = [balance_of(b) for b in outcome["balances"]]
        return answer

    def _ask_read(self, path: str, body: object = None) -> Any:
        """Returns the JSON of a read at the chosen consistency, and issues its warnings."""
        if self._reading:
            path += ("&" if "?" in path else "?") + f"read={self._reading}"
        return with_warnings(retry_read(self, functools.partial(self.ask, path, body)))

    def _is_fit(self, url: str) -> bool:
        with self._request(url, "/livez?verbose=1") as response:
            body = response.read()
        with contextlib.suppress(ValueError, AttributeError):  # A proxy may answer in its place.
            return not json.loads(body).get("unfit")
        return True

    def _identity(self, url: str) -> Mapping[str, str]:
        identity = self._addresses.identities.get(url)
        try:
            return self._fetch_identity(url) if identity is None else identity
        except Problem as err:
            # A standby learns of a new book or token a few seconds after its primary.
            others = self._addresses.starting_with(url)[1:]
            if err.status == 401 and any(map(self._admits_token, others)):
                raise Unavailable(f"{url} does not know the token yet") from err
            raise

    def _fetch_identity(self, url: str) -> Mapping[str, str]:
        with self._request(url, "/v1/genesis") as response:
            response.read()
            identity = {name.title(): value for name, value in response.headers.items()}
        self._addresses.identities[url] = identity
        return identity

    def _admits_token(self, url: str) -> bool:
        with contextlib.suppress(Problem, *LOST):
            self._fetch_identity(url)
            return True
        return False

    def _request(
        self,
        url: str,
        path: str,
        body: object = None,
        method: str | None = None,
        key: str | None = None,
    ) -> Any:
        headers = {"Content-Type": "application/json"}
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        if key:
            headers["Idempotency-Key"] = key
        data = json.dumps(body).encode() if body else None
        timeout: float = SILENCE_SECONDS_MAX
        if self._timeout and seconds_left() <= self._timeout:  # the feed has no deadline
            timeout = self._timeout
        try:
            request = urllib.request.Request(url.rstrip("/") + path, data, headers, method=method)
            response = self._pool.open(request, timeout)
        except urllib.error.HTTPError as err:
            self._note_unfit(url, err.headers)
            with err:
                text = err.read(PROBLEM_BYTES_MAX).decode(errors="replace")
            problem = problem_of(err.code, text)
            problem.retry_after = retry_after_of(err.headers["Retry-After"])
            raise problem from None
        self._note_unfit(url, response.headers)
        return response

    def _note_unfit(self, url: str, headers: Any) -> None:
        if headers.get("Juno-Unfit"):
            self._addresses.unfit_at[url] = time.monotonic()

    def ask(
        self, path: str, body: object = None, method: str | None = None, key: str | None = None
    ) -> Any:
        """Sends a request as open does, and returns the JSON of the response."""
        with self.open(path, body, method, key) as response:
            try:
                return json.load(response)
            except ValueError:
                raise Unavailable("an answer that was cut off") from None

    def query(
        self,
        sql: str,
        *args: object,
        at: int | None = None,
        dialect: str | None = None,
        timezone: str | None = None,
    ) -> list[list[Any]]:
        """Returns the rows, at a log index or at the newest. Amounts are texts, exactly as they
        are: "12.5", "1%3". dialect is juno or postgres; timezone is a name such as Asia/Tokyo."""
        answer = run_query(self, sql, args, at=at, dialect=dialect, timezone=timezone)
        return cast(list[list[Any]], answer["rows"])

    def rows(
        self,
        sql: str,
        *args: object,
        at: int | None = None,
        dialect: str | None = None,
        timezone: str | None = None,
    ) -> list[dict[str, Any]]:
        """Is query, with each row as a dict by column name."""
        answer = run_query(self, sql, args, at=at, dialect=dialect, timezone=timezone)
        names = [column["name"] for column in answer["columns"]]
        for name in names:
            if names.count(name) > 1:
                raise ValueError(f"two columns are named {name!r}: rename one with AS")
        return [dict(zip(names, row)) for row in answer["rows"]]


def is_signed(body: object) -> bool:
    """Says whether a body is a signed command or batch, which its request number makes unique."""
    return isinstance(body, dict) and list(body) in (["command"], ["batch"])


def retry_read(gateway: Gateway, read: Callable[[], Fetched]) -> Fetched:
    """Repeats a read while the gateway is overloaded. After other failures it tries each address
    once, and once more if a connection was reset, as an idle one can be at any time. With a
    timeout it goes on until then, unless the failure is an internal error."""
    refusals, failures = 0, 0
    with deadline_after(gateway._timeout):
        while True:
            try:
                return read()
            except LOST as err:
                if is_overload(err):
                    refusals += 1
                    if not back_off(err, refusals):
                        raise
                    continue
                if seconds_left() <= 0:
                    raise TimeoutError("the deadline of the call has passed") from err
                failures += 1
                reset = isinstance(getattr(err, "reason", err), ConnectionError)
                if failures < len(gateway._addresses.urls) + reset:
                    continue
                internal = isinstance(err, Problem) and err.status == 500
                if internal or not gateway._timeout or not back_off(err, failures):
                    raise


def run_query(gateway: Gateway, sql: str, args: tuple[object, ...], **options: object) -> Any:
    """Returns the JSON of a query's result, and issues its warnings."""
    return gateway._ask_read("/v1/query", question_body(sql, args, **options))


def with_warnings(answer: Any) -> Any:
    """Issues the warnings in the JSON of a read, and returns it."""
    if answer.get("lacks"):
        warn_caller(f"the result lacks entries 1 to {answer['lacks']}, which are not held there")
    for text in answer.get("warnings", ()):
        warn_caller(text)
    return answer


def question_body(sql: str, args: tuple[object, ...], **options: object) -> dict[str, Any]:
    given = {name: value for name, value in options.items() if value}
    return {"sql": declare_times(sql, args), "args": [query_argument(a) for a in args], **given}


def has_microseconds(value: object) -> bool:
    if not isinstance(value, datetime.datetime) or value.utcoffset() is None:
        return False
    return value.astimezone(datetime.UTC).microsecond % 1000 != 0


def declare_times(sql: str, args: tuple[object, ...]) -> str:
    """An argument of type time has milliseconds. A finer one is sent as a text, and the prefix of
    the statement declares its type."""
    names = ["timestamptz" if has_microseconds(arg) else "" for arg in args]
    if not any(names):
        return sql
    declared = f"SET STATEMENT parameters = '{','.join(names)}'"
    own = re.match(r"(?is)(?:\s|--[^\n]*\n|/\*.*?\*/)*SET\s+STATEMENT\b", sql)
    return f"{declared},{sql[own.end() :]}" if own else f"{declared} FOR {sql}"


def problem_of(status: int, text: str) -> Problem:
    kind = Unavailable if status in (408, 429) or status >= 500 else Problem
    problem = kind(f"{status}: {text[:4096]}")
    problem.status = status
    with contextlib.suppress(ValueError, TypeError):  # a proxy does not answer in JSON
        problem.details = dict(json.loads(text))
    return problem


def query_argument(value: object) -> object:
    if isinstance(value, Decimal | Fraction):
        return {"type": "amount", "value": amount_text(value)}
    if isinstance(value, datetime.datetime):
        if value.utcoffset() is None:
            raise ValueError(f"{value} has no time zone")
        if has_microseconds(value):
            return value.astimezone(datetime.UTC).isoformat()
        instant = value.astimezone(datetime.UTC).isoformat(timespec="milliseconds")
        return {"type": "time", "value": instant.replace("+00:00", "Z")}
    return value.isoformat() if isinstance(value, datetime.date) else value


# --- rules ----------------------------------------------------------------------------------------
# Compares the rules version of a ledger with what a call needs, and what this library knows.


RULES_JOURNAL = 3
RULES_ATOMIC = 4
RULES_PAYMENTS = 5
RULES_PARTIES = 6
RULES_SHARES = 7
RULES_CONTROLS = 8
RULES_NEWEST = RULES_CONTROLS


def rules_of(gateway: Gateway) -> int | None:
    """Returns the rules version, or None if the gateway does not say."""
    try:
        rows = gateway.query("SELECT value FROM settings WHERE name = 'rules_version'")
    except (Problem, *LOST):
        return None
    return int(rows[0][0]) if rows else None


def refuse_newer_rules(gateway: Gateway, index: int) -> None:
    """Raises Newer if later rules may explain an entry that this library cannot confirm."""
    rules = rules_of(gateway)
    if rules and rules > RULES_NEWEST:
        raise too_new(f"entry {index} cannot be checked: rules version {rules}")


def require_atomic(gateway: Gateway, what: str, least: int = RULES_ATOMIC) -> bool:
    """Raises Problem if the ledger has rules before a version, which would log a syntax error.
    Returns False if the gateway does not say: the write can go ahead, and is refused if need be."""
    rules = rules_of(gateway)
    if rules is None or rules >= least:
        return rules is not None
    raise coded_problem(422, "E-LANG", f"{what} needs rules version {least}: run juno upgrade")


# --- language -------------------------------------------------------------------------------------
# The language that a command is signed with.


MARK = "##CODE"
ADMIN_VERB = re.compile(
    r"(CreateAccount|CreateCurrency|AdjustAccount|ObserveAccounts?|CommandInputQuery"
    r"|EnableContracts)([ \t\r\n]|\Z)"
)
JOURNAL_VERBS = (
    "Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag"
    "|Price|Assert"
)
JOURNAL_VERB = re.compile(rf'({JOURNAL_VERBS})([ \t\r\n"{{]|\Z)')
NEXT_TEXT = r'(?: +"(?:[^"\\]|\\.)*")'
REFERENCE_FIRST = re.compile(
    rf"[ \t\r\n]*(Group( +expect{NEXT_TEXT} +"
    r"([0-9A-Z]+ +version +[0-9]+|(min|max)( +[0-9A-Z.%-]+){2}))* +\{ +)?"
    rf"(Post|Group|(Reverse( +id)?|Capture|Adjust|Void){NEXT_TEXT}"
    rf"|Tag{NEXT_TEXT}{{3}}"
    rf"|Price( +[0-9A-Z.%-]+){{4}}|Assert{NEXT_TEXT}( +[0-9A-Z.%-]+){{2}}"
    r"( +cleared)? +on +[0-9-]+( +cleared)?)"
    rf'( +(of|id){NEXT_TEXT})* +(ref|key) +"[^"]'
)
STRING = re.compile(r'"(?:[^"\\]|\\.)*"', re.DOTALL)
# The groups are the first word of a journal command, its quoted caller if it has one, and what
# follows the clauses by, plain and within.
CALLER = re.compile(
    rf"([ \t\r\n]*[A-Za-z]+\b)(?:[ \t\r\n]+by[ \t\r\n]*({STRING.pattern}))?"
    r'(?:[ \t\r\n]*plain(?![^ \t\r\n",;({}]))?'
    rf"(?:[ \t\r\n]*within[ \t\r\n]*{STRING.pattern})*(.*)",
    re.DOTALL,
)
NEWEST_WORD = re.compile(r'(?<=[ \t\r\n"])(all|fill|rest|prorata|by|min|max|plain|within)\b')
COMPUTED_POSTING = re.compile(r'(debit|credit)\s*""\s*(all|fill|rest)\s+(\w+)')
PAYOUT = ("credit", "rest"), ("debit", "all")
# A string, a comment, or the beginning of a Hoplite primitive, which is the group.
PRIMITIVE = re.compile(r'"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)', re.DOTALL)
# The beginning of a program, which is the group, or of a journal command.
CODE_BEGINS = re.compile(
    rf"(;|\((?![A-Z0-9]))|(?:{JOURNAL_VERBS})"
    r'(?:["{]|[ \t\r\n]+(?:force[ \t\r\n]+)?'
    r'(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect|pending)'
    r'[ \t\r\n"{(]))'
)
# A transfer, an AdjustAccount, or the beginning of a program, which is the group.
AFTER_MEMO = re.compile(
    r'[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*\Z'
    r'|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*\Z'
    r"|(?:;[^\n]*\n[ \t\r\n]*)*(\())",
    re.DOTALL,
)


def language_of(text: str) -> int:
    """Returns the number of the language to sign a command with (docs/internals/VERIFIERS.md)."""
    text = text.lstrip(" \t\r\n")
    marked = MARK in text
    if JOURNAL_VERB.match(text) and (not marked or marks_are_text(text, program=False)):
        return 3
    if marked and text[0] in "(;" and marks_are_text(text, program=True):
        return 2
    if ADMIN_VERB.match(text):
        return 0
    return 1 if text.startswith("transfer(") or marked or any(PRIMITIVE.findall(text)) else 2


def only_language_of(text: str) -> int:
    """Is language_of, but raises ValueError for a text with two readings."""
    language = language_of(text)
    memo, mark, rest = text.partition(MARK)
    breaks_line = rest.startswith("\ntransfer(") or (
        rest.startswith("transfer(") and rest.endswith("\n)")
    )
    in_code = language == 1 and not breaks_line and opens_code(memo)
    unsplit = language != 1 or MARK in rest
    if mark and (in_code or (unsplit and is_whole(text.rpartition(MARK)[2]))):
        raise ValueError(
            f"the text has two readings: {MARK} may end a memo, or be part of a comment or a "
            "string; write such a memo with post()"
        )
    return language


def opens_code(memo: str) -> bool:
    """Says whether a memo reads as unbalanced code that ends in a comment or a string."""
    begins = CODE_BEGINS.match(memo.lstrip(" \t\r\n"))
    if not begins:
        return False
    _, quoted, comment, loose = open_at_end(memo, -math.inf if begins[1] else 1)
    if begins[1] and loose:
        return False
    return quoted or (comment and any(open_at_end(memo, math.inf)[:2]))


def is_whole(text: str) -> bool:
    """Says whether a text has the form of a command that can follow a memo."""
    found = AFTER_MEMO.match(text)
    return found is not None and not (found[1] and any(open_at_end(text, -math.inf)[:2]))


def open_at_end(text: str, comments: float) -> tuple[int, bool, bool, bool]:
    """Returns the depth of parentheses, whether a string or a comment is open, and whether a word
    or a string stands outside all parentheses. A semicolon begins a comment from the depth
    comments on."""
    depth, quoted, comment, escaped, loose = 0, False, False, False, False
    for c in text:
        if comment:
            comment = c != "\n"
        elif quoted:
            quoted, escaped = escaped or c != '"', not escaped and c == "\\"
        else:
            quoted, comment = c == '"', c == ";" and depth >= comments
            loose = loose or (depth <= 0 and c not in "(); \t\r\n")
            depth += (c == "(") - (c == ")")
    return depth, quoted, comment, loose


def is_idempotent(text: str) -> bool:
    """Says whether a command's first clause, apart from id and of, is a reference or an
    idempotency key. The command may be the first statement of a group that expects versions. The
    ledger applies such a text once, under however many request numbers it is signed."""
    called = CALLER.fullmatch(text)
    rest = called[1] + called[3] if called else text
    return bool(REFERENCE_FIRST.match(rest)) and language_of(text) == 3


def newest_clause(text: str) -> tuple[str, int]:
    """Returns the words of a command that need rules version 7 or 8, or "", and that version. It
    stops at a program, in which those words mean nothing special."""
    words = STRING.sub('""', text).partition("(")[0]
    found = NEWEST_WORD.search(words)
    if not found or language_of(text) != 3:
        return "", RULES_ATOMIC
    newest = set(NEWEST_WORD.findall(words))
    if {"plain", "within"} & newest:
        return "plain or within", RULES_CONTROLS
    if {"min", "max"} & newest:
        return "min or max", RULES_CONTROLS
    for statement in words.split(";"):
        # Version 7 has only one debit of all with one credit of rest, in the same currency.
        computed = sorted(COMPUTED_POSTING.findall(statement))
        if computed and computed != [(*use, computed[0][2]) for use in PAYOUT]:
            return "this use of all, fill or rest", RULES_CONTROLS
    return "all" if found[0] == "rest" else found[0], RULES_SHARES


def marks_are_text(text: str, program: bool) -> bool:
    """Says whether every MARK is in a string or a comment, and all strings and parentheses are
    closed. Outside parentheses only a program has comments."""
    depth, quoted, comment, escaped = 0, False, False, False
    for i, c in enumerate(text):
        if comment:
            comment = c != "\n"
        elif quoted:
            quoted, escaped = escaped or c != '"', not escaped and c == "\\"
        elif c == "\\" or text.startswith(MARK, i):
            return False
        else:
            quoted, comment = c == '"', c == ";" and (program or depth > 0)
            depth += (c == "(") - (c == ")")
    return not quoted and depth == 0


# --- feed_journal ---------------------------------------------------------------------------------
# Derives what a feed line says of a journal command from the text that was signed.
#
# The ledger applied the text, so it is well formed. What only execution determines is not compared:
# the postings of a program, those of a Reverse or a Capture that it does not state, the amount of a
# sweep, what a Capture inherits, a future date that a Reverse inherits, and the entries after a
# program or a Do in a group.


JOURNAL_TOKEN = re.compile(r'"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+', re.DOTALL)
# A refused command can have any text, so only the numbers of code points count as escapes.
JOURNAL_ESCAPE = re.compile(r"\\u\{0*((?:10|[0-9a-fA-F])?[0-9a-fA-F]{1,4})\}|\\(.)")
KEYED_GROUP = re.compile(
    r'Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}',
    re.DOTALL,
)
WRAPPED_TEXT = re.compile(r'Group \{ Do ("(?:[^"\\]|\\.)*") \}', re.DOTALL)
HEADER_FIELDS = {"ref": "reference", "memo": "memo"}
PENDING_EVENTS = {"pending": "placed", "Adjust": "adjusted", "Void": "voided"}


def unquote(token: str) -> str:
    short = {"n": "\n", "r": "\r", "t": "\t"}
    return JOURNAL_ESCAPE.sub(
        lambda m: chr(int(m[1], 16)) if m[1] else short.get(m[2], m[2]), token[1:-1]
    )


def cut_caller(text: str) -> tuple[str | None, str]:
    """Returns the caller that a journal command names, and the command without the clauses by,
    plain and within."""
    found = CALLER.fullmatch(text)
    if not found or found[1] + found[3] == text:
        return None, text
    gap = "" if found[3][:1] in ' \t\r\n"{' else " "
    return found[2] and unquote(found[2]), found[1] + gap + found[3]


def unwrapped(text: str) -> str:
    """Returns the command of another language that a gateway has put into a group to add its
    clauses, which is what the feed shows of it. Any other text is returned as it is."""
    found = WRAPPED_TEXT.fullmatch(text)
    return unquote(found[1]) if found else text


def has_idempotency_key(text: str) -> bool:
    head = list(itertools.takewhile(lambda token: token != "{", JOURNAL_TOKEN.findall(text)))
    return head[:1] == ["Group"] and "key" in head


def without_idempotency_key(text: str) -> str:
    """Returns the command that a group adds a key to, which is what the feed shows of it. A group
    that a gateway would write differently is returned as it was signed."""
    found = KEYED_GROUP.fullmatch(text)
    if not found:
        return text
    return unquote(found[1]) if found[1] else found[2]


def journal_matches(
    text: str, entries: list[dict[str, Any]], day: str, client: str | None = None
) -> bool:
    """Says whether entries are what a command of a client posts that is committed on a day."""
    rest = iter(entries)
    for statement in read_statements(text, client):
        if statement.verb == "Do":
            return True
        if statement.verb in PENDING_EVENTS:
            continue
        told = next(rest, None)
        if told is None or not entry_matches(statement, told, day):
            return False
        if statement.runs:
            return True
    return next(rest, None) is None


def pending_matches(text: str, events: list[dict[str, Any]], client: str | None) -> bool:
    """Says whether events are what a command of a client does to pending entries."""
    rest = iter(events)
    for statement in read_statements(text, client):
        if statement.runs:
            return True
        if event := PENDING_EVENTS.get(statement.verb):
            reference = statement.target or statement.header["reference"]
            told: dict[str, Any] = next(rest, {})
            actor = expected_actor(statement, told.get("actor"))
            if {"actor": None} | told != {"event": event, "reference": reference, "actor": actor}:
                return False
    return next(rest, None) is None


def expected_actor(statement: Thing, told: str | None) -> str | None:
    """Returns the client of the entry that a statement is about. Without of, only execution finds
    that of a Reverse, and of an entry that is named by its index."""
    found = (statement.verb == "Reverse" or statement.has_index) and not statement.has_of
    return told if found else statement.of


def is_plain_entry(entries: list[dict[str, Any]], day: str) -> bool:
    """Says whether entries can be those of a command of another language: one, of the commit day,
    without a reference or tags."""
    return [{**e, "memo": "", "postings": []} for e in entries] == [
        {"date": day, "memo": "", "postings": []}
    ]


def is_deadline_step(entry: dict[str, Any], day: str) -> bool:
    """Says whether a line can be that of an entry without a command, which either expires pending
    entries or captures one."""
    if "journal" not in entry:
        return all(event["event"] == "expired" for event in entry.get("pending", []))
    [told] = entry["journal"]
    capture = new_statement("Capture", told.get("captures"), told.get("captures_actor"))
    capture.header["reference"] = capture.target
    balanced = is_balanced(told["postings"])
    return "pending" not in entry and balanced and entry_matches(capture, told, day)


def entry_matches(statement: Thing, told: dict[str, Any], day: str) -> bool:
    """Says whether a journal entry is that of a Post, a Reverse or a Capture."""
    expected, tags = {"date": day} | statement.header, statement.tags
    if statement.verb == "Reverse":
        # Only execution finds the reference of an entry that is named by a payment id.
        if reverses := statement.target or told.get("reverses"):
            expected["reverses"] = reverses
        # A reversal without a date takes the date of a postdated entry.
        if "date" not in statement.header:
            expected["date"] = max(day, told["date"])
    if statement.verb == "Capture":
        expected |= {"captures": statement.target, "captures_actor": statement.of}
        if "memo" in told:
            expected.setdefault("memo", told["memo"])
        tags = {key: value for key, value in (told.get("tags", {}) | tags).items() if value}
    if tags:
        expected["tags"] = tags
    postings = told["postings"]
    return told == expected | {"postings": postings} and postings_match(statement, postings)


def postings_match(statement: Thing, told: list[dict[str, Any]]) -> bool:
    if statement.amount:
        sides = (statement.amount | {"side": side} for side in ("debit", "credit"))
        return totals(told, "side", "currency") == totals(sides, "side", "currency")
    if not statement.postings:
        return True
    if statement.verb == "Post":
        shown = [p | {"amount": amount_text(p["amount"])} for p in told]
        # The ledger leaves out a computed posting without an amount. A side has at most one.
        written = [
            p
            for p in statement.postings
            if not is_computed(p) or count_side(p, told) == count_side(p, statement.postings)
        ]
        expected = [
            p | {"amount": line["amount"]} if is_computed(p) else p
            for p, line in zip(written, shown, strict=False)
        ]
        return shown == expected and len(told) == len(written) and is_balanced(told)
    by = "account", "side", "currency"  # the ledger sums and orders the postings of a part
    return totals(told, *by) == totals(statement.postings, *by)


def count_side(posting: dict[str, Any], postings: list[dict[str, Any]]) -> int:
    """Counts the postings that have the account, the side and the currency of one."""
    by = "account", "side", "currency"
    return sum(all(p[name] == posting[name] for name in by) for p in postings)


def is_computed(posting: dict[str, Any]) -> bool:
    """Says whether a posting of a statement leaves its amount to the ledger."""
    return posting["amount"] in SWEEP_WORDS


def is_balanced(postings: list[dict[str, Any]]) -> bool:
    """Says whether no amount is negative, and the debits equal the credits in each currency."""
    sums = totals(postings, "side", "currency")
    unsigned = all(amount_value(p["amount"]) >= 0 for p in postings)
    return unsigned and all(sums.get(("debit", c)) == sums.get(("credit", c)) for _, c in sums)


def totals(postings: Iterable[dict[str, Any]], *by: str) -> dict[tuple[str, ...], Fraction]:
    """Sums the postings that agree in some fields, and leaves out the sums that are zero."""
    sums: dict[tuple[str, ...], Fraction] = {}
    for p in postings:
        key = tuple(p[name] for name in by)
        sums[key] = sums.get(key, 0) + amount_value(p["amount"])
    return {key: amount for key, amount in sums.items() if amount}


def new_statement(verb: str, target: str | None, of: str | None) -> Thing:
    """target is the reference of the entry that it is about, and of the client of that entry."""
    statement = Thing(verb=verb, target=target, of=of, header={}, tags={}, postings=[])
    statement.amount, statement.runs, statement.force = None, False, False
    statement.has_of, statement.has_index = False, False
    return statement


def read_statements(text: str, client: str | None) -> Iterator[Thing]:
    """Yields the statements that move or reserve money; a pending Post has the verb "pending". The
    caller stops at one that runs a program, whose end the tokens do not show."""
    tokens = iter(JOURNAL_TOKEN.findall(text))
    for verb in tokens:  # no other token equals a verb: names are quoted
        if verb in ("Do", "Post", "Reverse", "Capture", "Adjust", "Void"):
            name = "" if verb in ("Do", "Post") else next(tokens, "")
            target = unquote(name) if name.startswith('"') else None
            statement = new_statement(verb, target, client)
            while not statement.runs and (word := next(tokens, ";")) not in (";", "}"):
                read_clause(statement, word, tokens)
            yield statement


def read_clause(statement: Thing, word: str, tokens: Iterator[str]) -> None:
    """Reads the clause that begins with a word, if a feed line shows it."""
    if word == "run":
        statement.runs = True
    elif word == "force":
        statement.force = True
    elif word == "pending":
        statement.verb = word
    elif word == "of":
        statement.of, statement.has_of = unquote(next(tokens, "")), True
    elif word == "index":
        statement.has_index = True
    elif word == "date":
        statement.header["date"] = next(tokens, "")
    elif word in HEADER_FIELDS:
        if value := unquote(next(tokens, "")):
            statement.header[HEADER_FIELDS[word]] = value
    elif word == "tag":
        key, value = map(unquote, itertools.islice(tokens, 2))
        statement.tags[key] = value
    elif word == "amount":
        amount, currency = itertools.islice(tokens, 2)
        statement.amount = {"amount": amount, "currency": currency}
    elif word in ("debit", "credit"):
        account, amount, currency = itertools.islice(tokens, 3)
        posting = {"account": unquote(account), "side": word, "currency": currency}
        text = amount if amount in SWEEP_WORDS else amount_text(amount)
        statement.postings.append(posting | {"amount": text})


# --- signatures -----------------------------------------------------------------------------------
# Ed25519 by the rules of ZIP-215, and key files.
#
# All nodes of a ledger have to agree on which signatures are good, and RFC 8032 leaves room there.
# ZIP-215 leaves none. A signature (R, S) of a key A is good if S < L, if R and A are encodings of
# points, and if 8*S*B = 8*R + 8*k*A. The library cryptography (OpenSSL) is stricter in two ways: it
# checks S*B = R + k*A, without the 8, and wants R in its shortest encoding. So what the library
# accepts is good, and what it refuses is checked again here, in plain Python.


P = 2**255 - 19  # the field
L = 2**252 + 27742317777372353535851937790883648493  # the order of the base point
D = -121665 * pow(121666, -1, P) % P
ROOT = pow(2, (P - 1) // 4, P)  # a square root of -1
Point = tuple[int, int, int, int]  # (X, Y, Z, T) with x = X/Z, y = Y/Z and x*y = T/Z
ZERO = (0, 1, 1, 0)


def decode_point(data: bytes) -> Point | None:
    """Returns a point, or None. ZIP-215 lets y be P or more, and x be a negative 0."""
    number = int.from_bytes(data, "little")
    sign, y = number >> 255, number % 2**255 % P
    u, v = (y * y - 1) % P, (D * y * y + 1) % P  # x*x = u/v
    x = u * v**3 * pow(u * v**7, (P - 5) // 8, P) % P
    if v * x * x % P != u:
        x = x * ROOT % P
    if v * x * x % P != u:
        return None
    if x & 1 != sign:
        x = -x % P
    return (x, y, 1, x * y % P)


def add(p: Point, q: Point) -> Point:
    a, b = (p[1] - p[0]) * (q[1] - q[0]), (p[1] + p[0]) * (q[1] + q[0])
    c, d = 2 * D * p[3] * q[3], 2 * p[2] * q[2]
    e, f, g, h = b - a, d - c, d + c, b + a
    return (e * f % P, g * h % P, f * g % P, e * h % P)


def negative(p: Point) -> Point:
    return (-p[0] % P, p[1], p[2], -p[3] % P)


BASE = cast(Point, decode_point((4 * pow(5, -1, P) % P).to_bytes(32, "little")))


def sum_of(s: int, p: Point, k: int, q: Point) -> Point:
    """Returns s*p + k*q."""
    total, both = ZERO, add(p, q)
    for bit in reversed(range(max(s.bit_length(), k.bit_length()))):
        total = add(total, total)
        term = (None, p, q, both)[(s >> bit & 1) + 2 * (k >> bit & 1)]
        if term:
            total = add(total, term)
    return total


def small_order(p: Point) -> bool:
    """Reports whether 8*p is zero."""
    for _ in range(3):
        p = add(p, p)
    return p[0] == 0 and p[1] == p[2]


def good_signature(key: bytes, message: bytes, signature: bytes) -> bool:
    try:
        Ed25519PublicKey.from_public_bytes(key).verify(signature, message)
        return True
    except (InvalidSignature, ValueError):
        pass
    a, r = decode_point(key), decode_point(signature[:32])
    s = int.from_bytes(signature[32:], "little")
    if a is None or r is None or s >= L:
        return False
    k = int.from_bytes(hashlib.sha512(signature[:32] + key + message).digest(), "little") % L
    return small_order(add(sum_of(s, BASE, k, negative(a)), negative(r)))


def check_key(key: bytes) -> None:
    """Wants a key that somebody made honestly. For one of small order anybody can sign."""
    point = decode_point(key)
    want(point and not small_order(point), f"{key.hex()} is no public key, or a weak one")
    want(int.from_bytes(key, "little") % 2**255 < P, f"public key {key.hex()} in other bytes")


def key_id(key: bytes) -> bytes:
    return sha256(key)[:8]


# The kinds of signed statements. A statement of one kind, or of one ledger, is none of another.
COMMAND, BATCH, VOTE, RESULT, MEMBERSHIP, KEY_CHANGE, POSSESSION = 1, 2, 3, 7, 9, 10, 15


def to_be_signed(kind: int, ledger: bytes, body: bytes) -> bytes:
    return b"juno1" + bytes([kind]) + ledger + body


def check_signature(
    key: bytes, kind: int, ledger: bytes, body: bytes, signature: bytes, whose: str
) -> None:
    good = good_signature(key, to_be_signed(kind, ledger, body), signature)
    want(good, f"the signature of {whose} is not one of key {key_id(key).hex()}")


def read_key(path: str | os.PathLike[str]) -> tuple[Ed25519PrivateKey, bytes]:
    """Reads a file with a client's key. Returns the secret key and the id of the public one."""
    with open(path) as file:
        text = file.read()
    only = "this client reads plain key files only"
    if "BEGIN OPENSSH PRIVATE KEY" in text:
        raise Refused(f"{path} is an encrypted or OpenSSH key; {only}: see juno key decrypt")
    if "signer ssh-agent" in text:
        raise Refused(f"{path} names a key in an SSH agent; {only}")
    found = re.fullmatch(r"juno key 1\npublic (\w{64})\nsecret (\w{64})\n", text)
    if not found:
        raise Refused(f"{path} is no key file")
    secret = Ed25519PrivateKey.from_private_bytes(unhex(found[2]))
    public = secret.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
    want(public == unhex(found[1]), f"{path}: the public key is not that of the secret")
    return secret, key_id(public)


# --- formats --------------------------------------------------------------------------------------
# The binary formats of a ledger.
#
# Each function reads one thing that docs/internals/VERIFIERS.md describes. What is signed or hashed
# is kept as the bytes that were read: there is only one way to write a thing, so nothing is written
# again.


TYPES = (None, "term-start", "command", "batch", "config", "key", "mode", "noop")
TIME_MAX = 2**63 - 1
DEAL_TAG = 5 << 48  # the expiry index of a deal is this number plus its deadline


def read_type(r: Reader) -> int:
    type = r.number(1)
    if type >= len(TYPES):
        raise too_new(f"an entry of type {type}")
    return type


def read_header(r: Reader) -> Thing:
    """What the chain needs of an entry."""
    h = Thing(term=r.number(8), time=r.number(8, TIME_MAX), type=read_type(r))
    want(h.type, "an entry of type 0")
    h.payload_hash = r.fixed(32)
    return h


def read_entry(r: Reader) -> Thing:
    e = Thing(index=r.number(8), term=r.number(8), time=r.number(8, TIME_MAX), type=read_type(r))
    want(e.index and e.type, "entry 0, or one of type 0")
    e.payload = r.sized(512 << 10)
    e.payload_hash = sha256(e.payload)
    return e


def chain_hash(before: bytes, index: int, e: Thing) -> bytes:
    """Returns the hash after entry index, from the one before it and the entry or its header."""
    numbers = struct.pack(">QQQB", index & U64, e.term, e.time, e.type)
    return sha256(b"juno1/entry", before, numbers, e.payload_hash)


def read_membership(r: Reader) -> Thing:
    """Who votes in an epoch, and who may change that."""
    start = r.at
    r.version(1)
    m = Thing(epoch=r.number(4))
    voters = r.list(100, lambda r: (r.number(4), r.line(), r.fixed(32)))
    observers = r.list(1000, lambda r: (r.number(4), r.line(), r.fixed(32)))
    admins = r.list(100, lambda r: (r.name(), r.fixed(32)))
    m.threshold, first_leader, checkpoints = r.uvarint(100), r.number(4), r.uvarint()
    m.bytes = r.since(start)

    m.voters = {node: key for node, _, key in voters}
    m.admins = {key_id(key): key for _, key in admins}
    m.names = {key_id(key): name for name, key in admins}
    everybody = [each[-1] for each in voters + observers + admins]
    m.keys = {key_id(key): key for key in everybody}
    groups: list[list[Any]] = [voters, observers, admins]
    for names in ([each[0] for each in group] for group in groups):
        want(all(a < b for a, b in zip(names, names[1:])), "members that are not in order")
    nodes = [node for node, _, _ in voters + observers]
    want(0 not in nodes and len(set(nodes)) == len(nodes), "a node that is there twice, or node 0")
    want(len(m.keys) == len(everybody) and bytes(8) not in m.keys, "a key that is there twice")
    want(m.threshold <= len(admins), "more approvals wanted than there are administrators")
    want(first_leader in m.voters and checkpoints, "no voter leads, or no checkpoints")
    m.faulty = (len(voters) - 1) // 3  # so many voters may lie,
    m.quorum = (len(voters) + m.faulty + 2) // 2  # so many decide
    return m


def read_genesis(r: Reader) -> Thing:
    """What a ledger begins with. Its hash is the name of the ledger, unless that was recovered."""
    g = Thing(version=r.version(1, 2, 3), recoveries=[])
    start = r.at - (g.version < 3)
    founding = r.version(1, 2, 3) if g.version == 3 else g.version
    want(founding < 3, "a recovered genesis inside another")
    _, nonce, _ = r.number(8, TIME_MAX), r.fixed(32), r.number(1, 1)  # created, nonce, open
    g.membership = read_membership(r)
    g.clients = read_clients(r)
    contracts = r.number(1) if founding == 2 else None
    want(contracts in (None, 1, 2), "contracts of a version that this program does not know")
    g.upgraded = contracts == 2 and nonce.startswith(b"juno1/rules") and nonce[11] >= 3
    g.rules = nonce[11] if g.upgraded else 0  # 0 stands for those before version 3
    g.protected = g.upgraded and nonce[12:20] == b"/protect"
    want(not g.protected or g.membership.threshold, "client protection without administrators")
    g.ledger = g.origin = sha256(b"juno1/genesis", r.since(start))
    if g.version == 3:
        g.recoveries, epoch = r.list(64, read_recovery), 0
        want(g.recoveries, "a recovered ledger without a recovery")
        for each in g.recoveries:
            epoch += len(each.ends) + 1
            want(each.predecessor == g.ledger, "a recovery of another ledger")
            want(epoch_of(each.term) + 1 == each.next.epoch == epoch, "a recovery of another epoch")
            g.ledger = each.at[1]
    want(g.membership.epoch == 0, "a genesis of a later epoch")
    ids = {key_id(key) for _, _, key in g.clients}
    want(len(ids) == len(g.clients) and bytes(8) not in ids, "a client's key that is there twice")
    for key in g.membership.keys.values():
        check_key(key)
    return g


def read_clients(r: Reader) -> list[tuple[str, int, bytes]]:
    clients = r.list(10000, lambda r: (r.name(), r.number(1), r.fixed(32)))
    want(all(role in (1, 2) for _, role, _ in clients), "a client that is no client")
    want(len({name for name, _, _ in clients}) == len(clients), "a client that is there twice")
    for _, _, key in clients:
        check_key(key)
    return clients


def read_recovery(r: Reader) -> Thing:
    """One entry after a certified head. Its chain hash is the name of the recovered ledger."""
    x = Thing(ends=r.list(65536, lambda r: (r.fixed(32), read_entry(r), read_any_proof(r))))
    x.term, x.time, payload = r.number(8), r.number(8, TIME_MAX), r.sized(512 << 10)
    x.certificate = read_any_proof(r) if r.number(1, 1) else None
    x.approvals, x.halts = read_approvals(r, 100), read_approvals(r, 100)
    p = Reader(payload)
    flagged = p.version(2, 3) == 3
    x.previous, x.next = p.fixed(32), read_membership(p)
    x.predecessor, x.head = p.fixed(32), p.position()
    flags = p.number(1, 15) if flagged else 0
    want(flags or not flagged, "a recovery of version 3 without flags")
    x.halted, x.rewound, x.sandbox = bool(flags & 1), bool(flags & 4), bool(flags & 8)
    x.clients = read_clients(p) if x.sandbox else []
    want(p.at == len(payload), "bytes left over in a recovery")
    want(x.head[0] < 2**63 - 1, "a recovery after too many entries")
    for key in x.next.keys.values():
        check_key(key)
    header = Thing(term=x.term, time=x.time, type=4, payload_hash=sha256(payload))
    x.at = (x.head[0] + 1, chain_hash(x.head[1], x.head[0] + 1, header))
    # The entry's certificate has no votes, and exactly these bytes.
    x.end = struct.pack(
        ">3BQQ32sx32sQQB32sx", 1, 2, 1, x.term, *x.at, x.head[1], *vars(header).values()
    )
    return x


def read_vote(r: Reader) -> Thing:
    """What a node says of its log, signed."""
    start = r.at
    r.version(1)
    v = Thing(term=r.number(8), node=r.number(4))
    flags = r.number(1, 3)
    v.accepted = r.position() if flags & 1 else None
    v.prepared = r.position() if flags & 2 else None
    v.committed = r.position()
    v.body = r.since(start)
    v.key, v.signature = r.fixed(8), r.fixed(64)
    want(v.node, "a vote of node 0")
    return v


def read_certificate(r: Reader) -> Thing:
    """Votes that make an entry final, and the headers of the entries that they speak of."""
    c = read_proof(r)
    want(c.headers, "a certificate that cannot be checked alone")
    return c


def read_proof(r: Reader) -> Thing:
    """A certificate as a log has them, which may leave the headers to the log."""
    c = read_any_proof(r)
    want(not c.prepare, "no commit certificate")
    return c


def read_any_proof(r: Reader) -> Thing:
    """A commit certificate, or a prepare certificate, which only a recovery has."""
    start = r.at
    r.version(1)
    kind, detached = r.number(1, 2), r.number(1, 1)
    want(kind, "a certificate of kind 0")
    c = Thing(term=r.number(8), at=r.position(), votes=r.list(100, read_vote), headers=[])
    if detached:
        c.before, first = r.fixed(32), read_header(r)
        c.headers = [first, *r.list(65536, read_header)]
    c.prepare, c.bytes = kind == 1, r.since(start)
    return c


def read_approvals(r: Reader, most: int = 1200) -> list[tuple[bytes, bytes]]:
    approvals = r.list(most, lambda r: (r.fixed(8), r.fixed(64)))
    want(approvals == sorted(dict(approvals).items()), "approvals that are not in order")
    return approvals


def read_change(r: Reader) -> Thing:
    """The payload of the entry that ends an epoch: the next membership, and who agrees."""
    r.version(1)
    change = Thing(previous=r.fixed(32), next=read_membership(r))
    change.body = r.since(0)
    change.possessed, change.approvals = read_approvals(r), read_approvals(r)
    return change


def is_deal_tag(number: int) -> bool:
    return 0 < number - DEAL_TAG < 253_402_300_800_000


def cosigned_body(key: bytes, request: int, expires: int, terms: bytes) -> bytes:
    """Returns a command of form 2 without signatures. terms are its bytes from the language on."""
    return b"\1\2" + key + uvarint(request) + uvarint(expires) + terms


def read_command(r: Reader) -> Thing:
    r.version(1)
    c = Thing(kind=COMMAND, form=r.number(1, 2), key=r.fixed(8), request=r.uvarint())
    c.expires, start, c.language, c.text = r.uvarint(), r.at, r.number(1), r.text(64 << 10)
    c.gas, c.cosigners = 0, []
    if c.form == 2:
        c.gas, c.cosigners = r.uvarint(), r.list(63, lambda r: r.fixed(8))
        want(c.gas or c.cosigners, "a long form without a reason")
        want(c.cosigners == sorted({*c.cosigners} - {c.key}), "cosigners that are not in order")
    c.cosigned, c.terms = r.since(0), r.since(start)
    c.signature = r.fixed(64) if c.form != 1 else None
    c.cosignatures = [r.fixed(64) for _ in c.cosigners]
    c.body = c.cosigned + b"".join(c.cosignatures)  # the sender signs last
    c.deal = bool(c.cosigners) and is_deal_tag(c.expires)
    if c.deal:
        c.cosigned = cosigned_body(c.key, c.expires, 1, c.terms)
    want(c.request, "request 0")
    return c


def read_batch_head(r: Reader) -> Thing:
    """One signature over many commands, by the root of a Merkle tree."""
    atomic = r.version(1, 2) == 2
    h = Thing(kind=BATCH, atomic=atomic, key=r.fixed(8), first=r.uvarint())
    h.count = r.uvarint(110_000 if atomic else 4095)
    h.root, h.body = r.fixed(32), r.since(0)
    h.signature = r.fixed(64)
    want(h.count and h.first and h.first + h.count <= U64, "a batch without commands or numbers")
    return h


def read_key_change(r: Reader) -> Thing:
    """A client's key is registered (1), rotated (2), revoked (3) or replaced (4)."""
    version = r.version(1, 2, 3)
    o = Thing(kind=KEY_CHANGE, action=r.number(1), key=r.fixed(8), request=r.uvarint())
    o.version, start = version, r.at
    o.client, o.role, o.new = r.name(), r.number(1), r.fixed(32)
    o.requested, o.ends = b"juno1/request" + r.since(start) + b"\0", r.fixed(8)
    if version == 3:  # a new client with a scope or a quota
        prefixes, quota = [r.name() for _ in range(r.uvarint(32))], r.uvarint((1 << 63) - 1)
        want((prefixes or quota) and o.action == o.role == 1, "limits of no new client")
    o.approved = b"juno1/key-approval" + bytes([o.action]) + r.since(start)
    o.unsigned, o.possessed = r.since(0), r.fixed(64)
    o.approvals = read_approvals(r, 100) if version > 1 else []
    o.body = r.since(0)
    o.signature = r.fixed(64)
    actions = (1, 2, 3) if version == 1 else (1, 3, 4)
    want(o.action in actions and o.role in (1, 2) and o.request, "no change of a client's key")
    want(any(o.new) == any(o.possessed) == (o.action != 3), "with or without a new key")
    want(any(o.ends) == (o.action != 1), "with or without a key that ends")
    return o


def read_result(r: Reader) -> Thing:
    """What a command gave. The message is for people, and nodes need not agree on it."""
    start = r.at
    version, status = r.version(1, 2), r.number(1)
    x = Thing(status=status, code=r.text(32), value=r.text(64 << 10))
    if version == 2:
        want(r.uvarint(), "a program that cost nothing")
        r.text(128), r.fixed(32)  # the place of a refusal, and the hash of the effects
    x.hash = sha256(b"juno1/result", r.since(start))
    x.message = r.text(64 << 10)
    code = {1: "", 2: "E(-[A-Z0-9]+)+"}.get(status)
    want(code is not None and re.fullmatch(code, x.code), f"status {status} with code {x.code!r}")
    return x


def read_answer(r: Reader) -> Thing:
    """What a node says that a command gave, signed."""
    r.version(1)
    a = Thing(node=r.number(4), client=r.name(), request=r.number(8), command=r.fixed(32))
    a.at = r.position()
    want(a.node and a.request and a.at[0], "an answer of nobody or to nothing")
    head = r.since(0)
    a.result = read_result(r)
    a.body = head + a.result.hash
    a.key, a.signature = r.fixed(8), r.fixed(64)
    return a


def time_text(millis: int) -> str:
    """Returns a time as the ledger writes it, also after the year 9999."""
    cycles, rest = divmod(millis, 146097 * 86400000)  # 400 years
    t = datetime.datetime(1970, 1, 1) + datetime.timedelta(milliseconds=rest)
    return f"{t.year + 400 * cycles:04}-{t:%m-%dT%H:%M:%S}.{rest % 1000:03}Z"


def epoch_of(term: int) -> int:
    return term >> 32


def term_text(term: int) -> str:
    return f"{epoch_of(term)}.{term % 2**32}"


# --- proofs ---------------------------------------------------------------------------------------
# Who may vote, and what their votes prove.


CONFIG = 4  # the type of the entry that ends an epoch


def check_order(headers: Sequence[Thing]) -> None:
    """Wants neither terms nor times to go back, and an epoch to end at its last entry only."""
    for e, after in zip(headers, headers[1:]):
        epoch = epoch_of(e.term) + (e.type == CONFIG)
        want(epoch_of(after.term) == epoch, "an entry of another epoch")
        want(after.term >= e.term and after.time >= e.time, "a term or a time that goes back")


def check_certificate(ledger: bytes, members: Thing, c: Thing) -> list[int]:
    """Wants a quorum of the members to have prepared the certificate's entry: then it is final.
    For a prepare certificate it is enough that they have accepted it."""
    index, hash = c.at
    first, hashes = c.headers[0], {}
    before = c.before
    for i, header in enumerate(c.headers, index):
        before = hashes[i] = chain_hash(before, i, header)
    want(index and hashes[index] == hash, "a certificate of another entry than it brings")
    check_order(c.headers)
    # A vote for a later entry holds for this one only if both are of one term (Raft, figure 8).
    ends = first.type == CONFIG and epoch_of(first.term) == epoch_of(c.term)
    want(first.term == c.term or ends, "a certificate of another term than its entry")
    want(epoch_of(c.term) == members.epoch, f"a certificate not of epoch {members.epoch}")
    voted = []
    for v in c.votes:
        whose = f"node{v.node}"
        key = members.voters.get(v.node)
        want(key and v.node not in voted and v.term == c.term, f"a vote of {whose} that counts not")
        voted.append(v.node)
        said = (v.prepared, v.accepted if c.prepare else None)
        on_chain = any(at and hashes.get(at[0]) == at[1] for at in said)
        want(on_chain, f"a vote of {whose} for something else")
        want(v.key == key_id(key), f"a vote under a key that is not that of {whose}")
        check_signature(key, VOTE, ledger, v.body, v.signature, whose)
    want(len(voted) >= members.quorum, f"{len(voted)} votes, {members.quorum} are a quorum")
    return voted


def next_epoch(
    ledger: bytes, epoch: Thing, before: bytes, entry: Thing, certificate: Thing
) -> Thing:
    """Proves who votes after an epoch, from its last entry: a quorum of the epoch committed it, its
    administrators approved it, and whoever is new has shown to have his secret key."""
    members, at = epoch.members, (entry.index, chain_hash(before, entry.index, entry))
    want(certificate.headers and not certificate.prepare, "an epoch whose end is not committed")
    want(entry.type == CONFIG and at == certificate.at, "an epoch that ends with another entry")
    want(entry.index > epoch.begin[0] and entry.time >= epoch.time, "an epoch that ends too early")
    want(entry.index > 1 or before == epoch.begin[1], "a first entry that follows no genesis")
    check_certificate(ledger, members, certificate)

    change = whole(entry.payload, read_change)
    check_change(ledger, members, change)
    return Thing(members=change.next, begin=at, time=entry.time)


def check_change(ledger: bytes, members: Thing, change: Thing) -> None:
    """Wants a change to follow the present membership, and everybody to agree who has to."""
    want(change.previous == sha256(b"juno1/config", members.bytes), "a change of other members")
    want(change.next.epoch == members.epoch + 1, "an epoch that is not the next one")
    check_approvals(ledger, members, MEMBERSHIP, change)
    new = change.next.keys.keys() - members.keys.keys()
    want(new == dict(change.possessed).keys(), "not one proof of possession for each new key")
    for id, signature in change.possessed:
        key = change.next.keys[id]
        check_key(key)
        check_signature(key, POSSESSION, ledger, change.body, signature, "possession")


def check_approvals(ledger: bytes, members: Thing, kind: int, change: Thing) -> None:
    """Wants as many administrators to have signed a change as the membership says."""
    want(len(change.approvals) >= members.threshold > 0, "a change that too few approved")
    for id, signature in change.approvals:
        want(id in members.admins, f"an approval by {id.hex()}, who is no administrator")
        check_signature(members.admins[id], kind, ledger, change.body, signature, "approval")


def in_force(epochs: Sequence[Thing], term: int, at: Position) -> Thing:
    """Returns the epoch of a term, and wants a position to lie in it."""
    number = epoch_of(term)
    want(number < len(epochs), f"epoch {number}, whose members are not proven")
    want(at[0] > epochs[number].begin[0], f"an entry of epoch {number} before it began")
    if number + 1 < len(epochs):
        end = epochs[number + 1].begin
        want(at[0] < end[0] or at == end, f"an entry of epoch {number} after it ended")
    return epochs[number]


def check_final(ledger: bytes, epochs: Sequence[Thing], c: Thing) -> tuple[Thing, list[int]]:
    """Wants a certificate to be one of the epochs that are proven. Returns that, and who voted:
    nobody for the entry of a recovery. ledger is the identity under which the epoch signs."""
    epoch = in_force(epochs, c.term, c.at)
    if epoch is not epochs[-1] and (r := vars(epochs[epoch.members.epoch + 1]).get("recovery")):
        if c.bytes == r.end:
            return epoch, []
        want(c.term <= r.term, "a certificate of a later term than the ledger was recovered from")
    voted = check_certificate(ledger, epoch.members, c)
    last = epoch is epochs[-1] or c.headers[0].type != CONFIG
    want(last or c.at == epochs[epoch.members.epoch + 1].begin, "an epoch with two ends")
    want(c.headers[0].time >= epoch.time, "an entry older than its epoch")
    return epoch, voted


def merkle_root(leaf: bytes, place: int, count: int, path: Iterable[bytes]) -> bytes:
    """Returns the root that a path leads to, from leaf number place of count (RFC 6962)."""
    path = list(path)
    while count > 1:
        if place ^ 1 < count:  # there is a neighbour
            want(path, "a path that is too short")
            pair = (leaf, path.pop(0)) if place % 2 == 0 else (path.pop(0), leaf)
            leaf = sha256(b"\1", *pair)
        place, count = place // 2, (count + 1) // 2
    want(not path, "a path that is too long")
    return leaf


# --- query_values ---------------------------------------------------------------------------------
# The values of a query receipt: from the text that people read to the bytes that nodes sign.
#
# Each value has exactly one text, and every other is refused.


VALUE_TYPES = ("any", "integer", "text", "amount", "real", "bytes", "boolean", "index", "time")
CELL_TYPES = VALUE_TYPES[1:6]
# The type of the cells that are bare strings, where it is not that of their column.
BARE_TYPES = {"any": "text", "index": "integer", "time": "text"}


def real_bytes(text: str) -> bytes:
    if text.startswith("NaN:"):
        data = unhex(text[4:], 8)
        want(math.isnan(struct.unpack(">d", data)[0]), "a NaN that is a number")
        return data
    number = float(text)
    canonical = repr(number).replace("inf", "Infinity")
    want(text == canonical and not math.isnan(number), f"{text[:40]!r} is not of type real")
    return struct.pack(">d", number)


def time_millis(text: str) -> int:
    cycles, year = divmod(int(text[:4]), 400)  # datetime has no year 0
    moved = datetime.datetime.fromisoformat(f"{2000 + year}{text[4:-1]}")
    millis = (moved - datetime.datetime(1970, 1, 1)) // datetime.timedelta(milliseconds=1)
    millis += (cycles - 5) * 146097 * 86400000
    want(text[0] != "-" and time_text(millis) == text, f"{text[:40]!r} is not of type time")
    return millis


def value_bytes(kind: str, text: object) -> bytes:
    """Returns the number of a type, and the bytes of a value of it."""
    want(isinstance(text, str) and kind != "any", "a value that is not a string, or has no type")
    text, tag = str(text), bytes([VALUE_TYPES.index(kind)])
    if kind in ("text", "amount"):
        return tag + sized(text.encode())
    if kind == "bytes":
        return tag + sized(unhex(text))
    if kind == "real":
        return tag + real_bytes(text)
    if kind == "boolean":
        return tag + bytes([("false", "true").index(text)])
    if kind == "time":
        return tag + struct.pack(">q", time_millis(text))
    digits = re.fullmatch("0|-?[1-9][0-9]{0,18}", text)
    want(digits and -(2**63) <= int(text) < 2**63, f"{text[:40]!r} is not of type {kind}")
    return tag + struct.pack(">q", int(text))


def typed_bytes(value: dict[str, Any]) -> bytes:
    """Reads a value that names its type."""
    if value.keys() == {"type", "value"}:
        return value_bytes(value["type"], value["value"])
    want(value.keys() == {"type", "hex"} and value["type"] in ("text", "amount"), "a bad value")
    data = unhex(value["hex"])
    want(data.decode(errors="replace").encode() != data, "UTF-8 in hexadecimal digits")
    return bytes([VALUE_TYPES.index(value["type"])]) + sized(data)


def argument_bytes(arg: dict[str, Any]) -> bytes:
    # The uncommitted writes of a transaction are an argument with a reserved name.
    named = "name" not in arg or re.fullmatch("[A-Za-z_][A-Za-z0-9_]{0,63}", arg["name"])
    want(named, "an argument with a name that no parameter has")
    value = {field: text for field, text in arg.items() if field != "name"}
    data = b"\0" if value == {"type": "null"} else typed_bytes(value)
    return sized(arg.get("name", "").encode()) + data


def cell_bytes(column: str, cell: Any) -> bytes:
    """Reads a cell of a column of some type."""
    bare = BARE_TYPES.get(column, column)
    if cell is None:
        return b"\0"
    if isinstance(cell, str) and bare == "boolean":
        return value_bytes("integer", str(("false", "true").index(cell)))
    if isinstance(cell, str):
        return value_bytes(bare, cell)
    truth = bare == "boolean" and cell["type"] == "integer" and cell["value"] in ("0", "1")
    needless = truth or (cell["type"] == bare and "value" in cell)
    want(cell["type"] in CELL_TYPES and not needless, "a cell with a type that it cannot have")
    return typed_bytes(cell)


# --- readable -------------------------------------------------------------------------------------
# Keeps what a receipt says from being misread: look-alike characters, and what SQL hides.


# ASCII, signs, accented Latin letters, kana, ideographs and Hangul look like nothing else.
PLAIN_CHARACTERS = " -~£¥§°€À-ÖØ-öø-İĴ-ķĹ-ľŁ-ňŊ-žȘ-țぁ-ゖァ-ヺ一-鿿가-힣"
# Of Greek and Cyrillic letters, only the distinct ones resemble no Latin one.
TWIN_LETTERS = "ΆΈ-ΊΌΎ-ΡΣ-ώЀ-џҐґ"
DISTINCT_LETTERS = "[ΔΘΛΞΣΨΩάέήίδζθλξπςφψωόύώБГДЖИЙЛПФЦЧШЩЪЫЭЮЯбвджзийлмнтфцчшщъыэюя]"
SQL_TOKEN = (
    r"""(?sa)--[^\n]*|/\*.*?(?:\*/|\Z)|'[^']*'|"[^"]*"|[eE]'|[uU]&|"""
    r"\$\d+\b|[\w\x80-\U0010ffff]+|[^ \t\r\n]"
)
# After these tokens the dialects disagree on what is quoted.
UNCLEAR_TOKEN = r"(?s)[`\[$]$|[eE]'|[uU]&|/\*.*/\*|--.*\r."
LEDGER_TABLES = """
    account_changes account_statement accounts accounts_history assertions balance balance_sheet
    balance_sheet_by balances callers commands currencies diffs entry_references events guards
    import_links imports income_statement income_statement_by journal journal_tags keys log
    modules operations pending_changes pending_entries pending_postings postings prices proofs
    settings statement transfers trial_balance trial_balance_for open_items closing_postings
    restatements conversions
""".split()


def unmistakable(text: str) -> str:
    """Escapes, as JSON does, the characters that could be overlooked or taken for others. A Greek
    or Cyrillic word stays if it has no ASCII letter and cannot be read as a Latin one."""

    def escape(found: re.Match[str]) -> str:
        word = found[0]
        if re.fullmatch(f"[{TWIN_LETTERS}]+", word) and re.search(DISTINCT_LETTERS, word):
            return word
        return json.dumps(word)[1:-1]

    return re.sub(f"[A-Za-z{TWIN_LETTERS}]+|[^{PLAIN_CHARACTERS}]", escape, text)


def outline(words: list[str]) -> tuple[list[str], set[str]]:
    """Returns the names that WITH defines, and those that the statement reads, also through them.
    The name of a function ends with a parenthesis."""

    def at(i: int) -> str:
        return words[i] if 0 <= i < len(words) else ""

    own: list[str] = []
    mentions: list[tuple[str, str]] = []  # a WITH query, and what it reads
    levels, opened, defined = [("", False)], 0, 0  # the WITH query, and whether FROM is a clause
    for i, word in enumerate(words):
        (owner, selects), before = levels[-1], at(i - 1)
        if before in (".", ":", "@", "#") and word not in ("(", ")"):
            continue
        if word == "as":
            defined = opened - 1 if before == ")" else i - 1
        elif word == "(" and before in ("as", "materialized"):
            levels.append((at(defined), False))
            if at(defined - 1) in ("with", "recursive", ","):
                own.append(at(defined).strip("\"'"))
        elif word == "(":
            levels.append((owner, False))
            opened = i
        elif word == ")" and len(levels) > 1:
            levels.pop()
        elif word == "select":
            levels[-1] = (owner, True)
        elif word == "balance" and at(i + 1) == "(" and before in ("select", ","):
            mentions.append((owner, "balance("))
        elif word in ("join", "table") or word == "from" and selects and before != "distinct":
            mentions.append((owner, at(i + 1) + ("(" if at(i + 2) == "(" else "")))
    used = {""}
    for owner, name in reversed(mentions):  # a WITH query precedes its uses
        if owner in used:
            used.add(name)
    return own, used


def reads_ledger(own: list[str], used: set[str]) -> bool:
    """Reports whether a table of the ledger is used, and no name has two meanings."""
    return len(set(own)) == len(own) and any(
        used & {name, name + "(", f'"{name}"'} for name in LEDGER_TABLES if name not in own
    )


def query_limits(sql: str, settings: dict[str, str]) -> list[str]:
    """Returns sentences about what a reader could take for proven, and is not."""
    tokens = re.findall(SQL_TOKEN, sql)
    words = [t.lower() for t in tokens if not t.startswith(("--", "/*")) and t not in "`[]"]
    unclear = words[:1] == ["explain"] or any(re.match(UNCLEAR_TOKEN, t) for t in tokens)
    (own, used), said = outline(words), []
    if "scope" in settings:
        scope = json.dumps(settings["scope"], ensure_ascii=False)
        said.append(
            f"not proven: anything about accounts outside the scope {scope}; "
            "the statement was answered as if they did not exist"
        )
    if unclear or not reads_ledger(own, used):
        said.append(
            "not proven: that the rows say anything about the ledger; "
            "the statement does not plainly read one of its tables"
        )
    if own:
        said.append(
            "not proven: that these are tables of the ledger, since the statement defines them "
            f"itself: {json.dumps(', '.join(own), ensure_ascii=False)}"
        )
    zone = settings.get("timezone", "UTC")
    if zone != "UTC" and "@" not in zone:
        said.append("not proven: which version of the time zone data the nodes used")
    return said


# --- witnesses ------------------------------------------------------------------------------------
# Checkpoints that witnesses have cosigned.
#
# Names have none of these, nor a line feed.


SPACES = re.compile("[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]")


def unbase64(text: str) -> bytes:
    data = base64.b64decode(text.encode("ascii"), validate=True)
    want(base64.b64encode(data).decode() == text, f"bad base64: {text[:80]!r}")
    return data


def read_checkpoint(signed: str) -> Thing:
    """Reads what witnesses cosign: the number of entries, and the root of the tree over them."""
    want(len(signed.encode()) <= 64 << 10, "a checkpoint of more than 64 KiB")
    want(not re.search("[\0-\x09\x0b-\x1f]", signed), "a checkpoint with control characters")
    text, blank, signatures = signed.rpartition("\n\n")
    lines, more = text.split("\n"), signatures.split("\n")
    want(blank and more.pop() == "" and 0 < len(more) <= 100, "a checkpoint without signatures")
    want(len(lines) >= 3 and all(lines), "a checkpoint without origin, size and root")
    c = Thing(text=text + "\n", origin=lines[0], root=unbase64(lines[2]), signatures=[])
    want(re.fullmatch("0|[1-9][0-9]{0,18}", lines[1]), "a size that is no number")
    c.size = int(lines[1])
    want(c.size < 2**63 and len(c.root) == 32, "a size or a root that cannot be")
    for line in more:
        dash, name, data = line.split(" ", 2)
        want(dash == "—" and name and not SPACES.search(name), "a signature of nobody")
        c.signatures.append((name, unbase64(data)))
        want(len(c.signatures[-1][1]) >= 5, "a signature that is none")
    return c


def read_witness(text: str) -> Thing:
    """Reads the public key of a witness, NAME+HASH+KEY."""
    try:
        name, id, encoded = text.split("+", 2)
        key = unbase64(encoded)
    except ValueError:
        raise Refused(f"{text[:80]!r} is not the key of a witness") from None
    want(name and not SPACES.search(name) and len(key) == 33 and key[0] == 4, "no witness's key")
    check_key(key[1:])
    want(sha256(name.encode(), b"\n", key)[:4].hex() == id, f"a part of the key of {name} is wrong")
    return Thing(name=name, id=unhex(id), key=key[1:])


def check_seen(r: Thing, at: Position, witnesses: Sequence[Thing], least: int | None) -> list[str]:
    """Checks what witnesses have seen: the entry, in the one history that they show to all."""
    c, seen = r.seen, {}
    if c:
        want(c.origin == "juno/" + r.genesis.ledger.hex(), "a checkpoint of another ledger")
        want(at[0] <= c.size, "an entry that witnesses have not seen")
        root = merkle_root(sha256(b"\0", at[1]), at[0] - 1, c.size, r.way)
        want(root == c.root, "an entry that is not the one that witnesses have seen")
    if not witnesses:
        want(not least, f"{least} of 0 witnesses: name their keys")
        return ["not checked: which witnesses have seen it; name their keys"] if c else []
    want(c, "a receipt that says nothing of witnesses")
    for name, data in c.signatures:
        for w in witnesses:
            if (name, data[:4]) != (w.name, w.id) or w.key in seen:
                continue
            seconds, signature = int.from_bytes(data[4:12], "big"), data[12:]
            good = len(signature) == 64 and seconds <= 253402300799
            message = f"cosignature/v1\ntime {seconds}\n{c.text}".encode()
            want(good and good_signature(w.key, message, signature), f"{name} did not sign that")
            seen[w.key] = f"{name} has seen it in the one history that it knows"
            seen[w.key] += f", at {time_text(seconds * 1000)} or before"
    least = len(witnesses) if least is None else least
    want(len({w.key for w in witnesses}) == len(witnesses), "two witnesses with the same key")
    want(1 <= least <= len(witnesses), f"{least} of {len(witnesses)} witnesses")
    want(len(seen) >= least, f"{len(seen)} witnesses have cosigned, want {least}")
    return [f"proven: {line}" for line in seen.values()]


# --- receipt_json ---------------------------------------------------------------------------------
# The JSON text of a receipt, which has to agree with the bytes in it.


def exact_integer(token: str) -> int:
    """Returns the value of a JSON number in any spelling: 50, 50.0, 5e1 or 500E-1."""
    want(len(token) <= 100, "a number of more than 100 characters")
    mantissa, _, exponent = token.lower().partition("e")
    before, _, fraction = mantissa.partition(".")
    digits = (before + fraction).rstrip("0")
    if digits in ("", "-"):
        return 0
    zeros = int(exponent or 0) + len(before) - len(digits)
    value: int = int(digits) * 10**zeros if 0 <= zeros < 20 else -1
    want(0 <= value <= U64, f"{token} is not an integer from 0 to 2^64-1")
    return value


def unique_keys(pairs: list[tuple[str, object]]) -> dict[str, object]:
    fields: dict[str, object] = {}
    for key, value in pairs:
        want(key not in fields, f"duplicate key {key[:40]!r}")
        fields[key] = value
    return fields


def parse_json(data: bytes | str) -> Any:
    """Parses a receipt, in UTF-8 or in the UTF-16 that a byte order mark announces."""
    data = data.encode() if isinstance(data, str) else data
    text = data.decode("utf-16" if data[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8-sig")
    numbers: dict[str, Any] = {"parse_int": exact_integer, "parse_float": exact_integer}
    return json.loads(text, object_pairs_hook=unique_keys, **numbers)


def canonical(value: object) -> str:
    """Writes equal values as equal text. Python's == would take true for 1."""
    return json.dumps(value, sort_keys=True)


def present(**fields: object) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value not in (None, "", 0, [])}


def read_claimed(w: Any) -> Thing:
    """Reads the result that a receipt claims: the only part that stands there in words alone."""
    status, code, value, message = (w[name] for name in ("status", "code", "value", "message"))
    words = {"status": status, "code": code, "value": value, "message": message}
    data, gas = bytes([("ok", "refused").index(status) + 1]), w.get("gas", 0)
    data += sized(code.encode()) + sized(value.encode())
    if gas:
        want(type(gas) is int and 0 < gas <= U64, "gas that is no number")
        words |= present(gas=gas, at=w.get("at"), effects=w["effects"])
        data += uvarint(gas) + sized(w.get("at", "").encode()) + unhex(w["effects"], 32)
    data = bytes([2 if gas else 1]) + data + sized(message.encode())
    result = whole(data, read_result)
    result.words = words
    return result


def read_receipt(text: bytes | str) -> Thing:
    """Reads the text of a receipt. What it says in words has to be what its bytes say."""
    want(len(text) <= 32 << 20, "a receipt of more than 32 MiB")
    try:
        w = parse_json(text)
        refuse_newer_format(w["format"], "juno receipt", 3)
        entry, batch, result = w["entry"], w.get("batch"), w.get("result")
        r = Thing(genesis=whole(unhex(w["genesis"]), read_genesis))
        r.before = unhex(entry["previous_hash"], 32)
        r.entry = whole(unhex(entry["bytes"]), read_entry)
        read = {2: read_command, 3: read_batch_head, 5: read_key_change}.get(r.entry.type)
        r.signed = read and whole(r.entry.payload, read)
        r.signer = unhex(w["signer"], 32) if "signer" in w else None
        r.cosigners = [unhex(key, 32) for key in w.get("cosigners", [])]
        r.head = batch and whole(unhex(batch["head"]), read_batch_head)
        r.path = [unhex(hash, 32) for hash in batch["path"]] if batch else []
        r.result = result and read_claimed(result)
        r.answers = [whole(unhex(a["bytes"]), read_answer) for a in w["answers"]]
        r.links = [whole(unhex(link), read_header) for link in w["links"]]
        r.certificate = whole(unhex(w["certificate"]["bytes"]), read_certificate)
        r.epochs = []
        for e in w["epochs"]:
            last, proof = whole(unhex(e["entry"]), read_entry), unhex(e["certificate"])
            r.epochs.append((unhex(e["previous_hash"], 32), last, whole(proof, read_certificate)))
        r.seen, r.way = None, []
        if "witnessed" in w:
            r.seen = read_checkpoint(w["witnessed"]["checkpoint"])
            r.way = [unhex(hash, 32) for hash in w["witnessed"]["path"]]
        want(canonical(w) == canonical(in_words(r, w)), "words that are not those of its bytes")
    except (KeyError, TypeError, ValueError, AttributeError, RecursionError) as err:
        raise Refused(f"this is no receipt: {type(err).__name__} {err}") from err
    want(len(r.links) <= 131072 and len(r.epochs) <= 4096, "too many links or epochs")
    want(len(r.way) <= 64, "a path that is too long")
    return r


def in_words(r: Thing, w: Any) -> dict[str, Any]:
    """Returns what the text of a receipt has to be. Only hexadecimal digits are taken from w."""
    e, c, s, h = r.entry, r.certificate, r.signed, r.head
    entry = {"index": e.index, "hash": chain_hash(r.before, e.index, e).hex()}
    entry |= {"term": term_text(e.term), "time": time_text(e.time), "type": TYPES[e.type]}
    if TYPES[e.type] == "command":
        words = {"key": s.key.hex(), "request": s.request, "expires": s.expires}
        words |= {"language": s.language, "text": s.text}
        entry["command"] = words | present(gas=s.gas, cosigners=[key.hex() for key in s.cosigners])
    entry |= {"previous_hash": w["entry"]["previous_hash"], "bytes": w["entry"]["bytes"]}
    batch = h and {"place": s.request - h.first, "count": h.count}
    batch = h and batch | {"head": w["batch"]["head"], "path": list(w["batch"]["path"])}
    nodes = [f"node{v.node}" for v in c.votes]
    proof = {"index": c.at[0], "term": term_text(c.term), "nodes": nodes}
    answers, epochs = [], []
    for a, of in zip(r.answers, w["answers"]):
        answers.append({"node": f"node{a.node}", "bytes": of["bytes"]})
    for (_, last, _), of in zip(r.epochs, w["epochs"]):
        hexadecimal = {name: of[name] for name in ("previous_hash", "entry", "certificate")}
        epochs.append({"index": last.index} | hexadecimal)
    seen = r.seen and {"checkpoint": w["witnessed"]["checkpoint"], "path": [h.hex() for h in r.way]}
    return {
        "format": f"juno receipt {3 if getattr(s, 'deal', False) else 2 if seen else 1}",
        "cluster": r.genesis.ledger.hex(),
        "entry": entry,
        **present(signer=r.signer and w["signer"], cosigners=[key.hex() for key in r.cosigners]),
        **present(batch=batch, result=r.result and r.result.words),
        "answers": answers,
        "links": list(w["links"]),
        "certificate": proof | {"bytes": w["certificate"]["bytes"]},
        "epochs": epochs,
        "genesis": w["genesis"],
        **present(witnessed=seen),
    }


# --- recovery -------------------------------------------------------------------------------------
# What the genesis of a recovered ledger proves (docs/books/RECEIPTS.md, "Recovered ledgers").


End = tuple[bytes, Thing, Thing]  # the hash before an epoch's last entry, that, its certificate
MODE = 11  # the kind of the statement that halts a ledger, or lets it go on


def id_of(genesis: Thing, term: int) -> bytes:
    """Returns the identity under which everything in the epoch of a term is signed."""
    earlier = (r.predecessor for r in genesis.recoveries if epoch_of(term) <= epoch_of(r.term))
    ledger: bytes = next(earlier, genesis.ledger)
    return ledger


def prove_epochs(genesis: Thing, ends: Sequence[End] = ()) -> list[Thing]:
    """Returns the epochs that a genesis inherits, and those that more ends of epochs prove."""
    epochs = [Thing(members=genesis.membership, begin=(0, genesis.origin), time=0)]
    inherited = []
    for r in genesis.recoveries:
        for end in r.ends:
            epochs.append(next_epoch(r.predecessor, epochs[-1], *end))
        epochs.append(recovered_epoch(epochs, r))
        inherited += [*((entry_of(end), end[2].bytes) for end in r.ends), (r.at, r.end)]
    for end, known in zip(ends, inherited):
        want((entry_of(end), end[2].bytes) == known, "an end of an epoch that is not the genesis's")
    for end in ends[len(inherited) :]:
        epochs.append(next_epoch(genesis.ledger, epochs[-1], *end))
    return epochs


def entry_of(end: End) -> Position:
    before, entry, _ = end
    return (entry.index, chain_hash(before, entry.index, entry))


def recovered_epoch(epochs: Sequence[Thing], r: Thing) -> Thing:
    """Proves a recovery: a quorum certified its head, and the administrators there approved it."""
    last, c = epochs[-1], r.certificate
    members, head, term, time = last.members, last.begin, last.members.epoch << 32, last.time
    if c:
        want(c.headers, "a certificate that cannot be checked alone")
        in_force(epochs, c.term, c.at)
        check_certificate(r.predecessor, members, c)
        head = (c.at[0] - 1, c.before) if c.headers[0].type == CONFIG else c.at
        term, time = c.term, max(time, c.headers[0].time)
    want(r.head == head, "a recovery after another entry than the certified one")
    want(r.term == term and r.time >= time, "a recovery of another term, or before its head")
    want(r.previous == sha256(b"juno1/config", members.bytes), "a recovery of other members")
    approved = Thing(body=b"\2" + r.at[1], approvals=r.approvals)
    approvers = members
    if r.rewound and not members.threshold:  # without administrators, all voters approve
        voters = {key_id(key): key for key in members.voters.values()}
        approvers = Thing(admins=voters, threshold=len(voters))
    halt = b"\1\1" + uvarint(U64) + sized(f"superseded by ledger {r.at[1].hex()}".encode())
    if not r.sandbox:  # anybody may make one, since it succeeds nothing
        check_approvals(r.predecessor, approvers, MEMBERSHIP, approved)
        check_approvals(r.predecessor, approvers, MODE, Thing(body=halt, approvals=r.halts))

    committed = head[0]  # so far the predecessor is known to have committed the same entries
    if c and c.prepare:  # of any f+1 voters one is correct
        known = sorted(v.committed[0] for v in c.votes)[-members.faulty - 1]
        committed = min(committed, max(known, last.begin[0]))
    names = [name for id, name in members.names.items() if id in dict(r.approvals)]
    recovery = Thing(**vars(r), committed=committed, names=names)
    return Thing(members=r.next, begin=r.at, time=r.time, recovery=recovery)


def recoveries_of(epochs: Sequence[Thing]) -> list[Thing]:
    """Returns those by which the ledger continues others. A sandbox continues none."""
    found: list[Thing] = []
    for r in (epoch.recovery for epoch in epochs if hasattr(epoch, "recovery")):
        found = [] if r.sandbox else [*found, r]
    return found


def sandbox_sentences(epochs: Sequence[Thing]) -> list[str]:
    return [
        f"proven: ledger {r.at[1].hex()} is a SANDBOX, which anybody can make: a copy for tests of "
        f"ledger {r.predecessor.hex()} up to entry {r.head[0]}, and not its successor"
        for r in (epoch.recovery for epoch in epochs if hasattr(epoch, "recovery"))
        if r.sandbox
    ][-1:]


def recovery_sentences(epochs: Sequence[Thing]) -> list[str]:
    said = [
        f"proven: ledger {r.at[1].hex()} continues ledger {r.predecessor.hex()} after entry "
        f"{r.head[0]}/{r.head[1].hex()}, by a recovery dated {time_text(r.time)} that "
        + (
            f"these administrators of epoch {epoch_of(r.term)} approved: {ascii_names(r.names)}"
            if r.names
            else "every voter approved"
        )
        + ("; a point-in-time restore left any later entries behind" if r.rewound else "")
        for r in recoveries_of(epochs)
    ]
    unknown = "that a recovery lost no entries, or that no other ledger continues the same one"
    return sandbox_sentences(epochs) + (said and [*said, "not proven: " + unknown])


def ascii_names(names: Sequence[str]) -> str:
    """Names may hold invisible characters."""
    return ", ".join(name if name.isprintable() else ascii(name) for name in names)


def read_successor(genesis: Thing, successor: bytes | None, pinned: bytes | None) -> Thing | None:
    """Reads the genesis of a successor, and wants the pinned ledger to be that or the receipt's."""
    other = None if successor is None else whole(successor, read_genesis)
    meant = (None, genesis.ledger, other and other.ledger)
    want(pinned in meant, f"it is of ledger {genesis.ledger.hex()}")
    return other


def lineage(place: Thing, successor: Thing | None, pinned: bytes | None) -> list[str]:
    """Returns the sentences about recoveries, and wants a successor to have a receipt's entry.
    place has the receipt's ledger and epochs, the entry's index and term, the chain hashes from it
    on, and the term of the certificate."""
    if successor is None:
        return recovery_sentences(place.epochs)
    epochs = prove_epochs(successor)
    if successor.ledger != place.ledger:
        ours = [r for r in recoveries_of(epochs) if r.predecessor == place.ledger]
        want(ours, f"it is of ledger {place.ledger.hex()}, which the successor does not continue")
        shared = zip(place.epochs, epochs[: epoch_of(ours[0].term) + 1])
        want(all(a.begin == b.begin for a, b in shared), "two histories: an epoch with two ends")
        check_inherited(place, ours[0])
    said = [f"proven: entry {place.index} is in the history of ledger {successor.ledger.hex()}"]
    if pinned != successor.ledger:
        said.append("not proven: that this is the successor you mean; name it with --ledger")
    return said + recovery_sentences(epochs)


def check_inherited(p: Thing, r: Thing) -> None:
    index, hash = r.head
    reaches = 0 <= index - p.index < len(p.chain)
    if reaches and p.chain[index - p.index] == hash:
        return
    want(
        p.index < index and p.term <= r.term,
        f"lost in the recovery: the receipt proves entry {p.index} of ledger {p.ledger.hex()}, and "
        f"ledger {r.at[1].hex()} does not have it: that one continues after entry "
        f"{index}/{hash.hex()}",
    )
    # A certificate extends all that was committed in its term or before.
    want(
        p.index <= r.committed or (not reaches and p.committed_in <= r.term),
        "the genesis does not show whether the entry is inherited: the entries after "
        f"{r.committed} were only prepared when ledger {p.ledger.hex()} was recovered; verify the "
        f"successor's directory or export with --known {p.index}/{p.chain[0].hex()}",
    )


# --- query_receipts -------------------------------------------------------------------------------
# What a query receipt proves: the rows of one SQL statement at one position of a ledger.


QUERY_FORMAT = "juno query receipt 1"
READING = 18  # the kind of a node's signature over a result
CELLS_MAX = 1_000_000
SETTINGS = ("dialect", "timezone", "quotients", "parameters", "user", "database", "scope")
HAS_SETTINGS = re.compile("[ \t\r\n]*[Ss][Ee][Tt]")
QUERY_ASSUMPTION = (
    "assumed: nobody has the keys of a third or more of the voters of any epoch, however old: "
    "whoever has can sign any rows, at an entry of that epoch or an invented one"
)
MALFORMED = (KeyError, TypeError, ValueError, AttributeError, RecursionError)


@dataclasses.dataclass(frozen=True)
class ProvenQuery:
    """What a query receipt proves. args, columns and rows are as in its text."""

    ledger: str
    sql: str
    settings: dict[str, str]  # one that is absent has its default
    args: list[dict[str, str]]
    at: int  # the entry that the statement was asked at
    index: int  # the newest entry that it saw, with its chain hash and time
    hash: str
    time: str
    columns: list[dict[str, str]]
    rows: list[list[str | dict[str, str] | None]]
    proven: list[str]  # the sentences about all but the statement and its result

    def sentences(self) -> list[str]:
        """Returns all that is proven, with the statement and the rows."""
        settings = {"dialect": "juno", "timezone": "UTC"} | self.settings
        return [
            f"proven: the statement {visible_json(self.sql)}",
            f"with settings {visible_json(settings)} and arguments {visible_json(self.args)}",
            f"has the columns {visible_json(self.columns)}",
            f"and exactly {len(self.rows)} row{'s' * (len(self.rows) != 1)}:",
            *(f"    {visible_json(row)}" for row in self.rows),
            *self.proven,
        ]


def visible_json(value: object) -> str:
    """Returns JSON in which control, invisible and look-alike characters are escaped."""
    text = json.dumps(value, ensure_ascii=False, separators=(",", ":"), sort_keys=True)
    return unmistakable(text)


def is_query_receipt(text: bytes | str) -> bool:
    """Looks only at the field format."""
    try:
        return len(text) <= 32 << 20 and parse_json(text)["format"].startswith(QUERY_FORMAT[:-1])
    except MALFORMED:
        return False


def read_reading(r: Reader) -> Thing:
    """A node's signature over a question, a position and a result."""
    start = r.at
    r.version(1)
    s = Thing(node=r.number(4), term=r.number(8), asked=r.fixed(32), at=r.position())
    s.answer = r.fixed(32)
    s.body, s.key, s.signature = r.since(start), r.fixed(8), r.fixed(64)
    want(s.node, "a reading of no node")
    return s


def question_hash(query: Any) -> bytes:
    settings, at = query["settings"], query["at"]
    want(all(name in SETTINGS and value for name, value in settings.items()), "a bad setting")
    want(not HAS_SETTINGS.match(query["sql"]), "a statement with settings in its text")
    # Without an index, a node also answers from the tables that describe only itself.
    want(type(at) is int and 0 < at <= U64, "a statement that was not asked at an entry")
    quoted = {name: value.replace("'", "''") for name, value in settings.items()}
    pairs = ", ".join(f"{name} = '{quoted[name]}'" for name in SETTINGS if name in settings)
    text = (f"SET STATEMENT {pairs} FOR " if pairs else "") + query["sql"]
    args = [uvarint(len(query["args"])), *map(argument_bytes, query["args"])]
    return sha256(b"juno1/typed-query", sized(text.encode()), b"\0", at.to_bytes(8, "big"), *args)


def rows_hash(columns: Any, rows: Any) -> bytes:
    want(columns and len(rows) * len(columns) <= CELLS_MAX, "no columns, or too many cells")
    digest, types = hashlib.sha256(b"juno1/rows" + uvarint(len(columns))), []
    for column in columns:
        types.append(column["type"])
        digest.update(sized(column["name"].encode()) + bytes([VALUE_TYPES.index(types[-1])]))
    for row in rows:
        want(type(row) is list and len(row) == len(types), "a row of another width")
        digest.update(b"\1" + b"".join(map(cell_bytes, types, row)))
    digest.update(b"\0" + len(rows).to_bytes(8, "big"))
    return digest.digest()


def read_query_receipt(text: bytes | str) -> Thing:
    """Reads the text of a query receipt, and computes what its nodes must have signed."""
    want(len(text) <= 32 << 20, "a receipt of more than 32 MiB")
    try:
        w = parse_json(text)
        refuse_newer_format(w["format"], "juno query receipt", 1)
        want(w["format"] == QUERY_FORMAT, f"this program knows the format {QUERY_FORMAT!r}")
        want(len(w["epochs"]) <= 4096 and len(w["readings"]) <= 100, "too many epochs or readings")
        r = Thing(words=w, genesis=whole(unhex(w["genesis"]), read_genesis))
        r.asked, r.answer = question_hash(w["query"]), rows_hash(w["columns"], w["rows"])
        r.index, r.before = w["position"]["index"], unhex(w["position"]["previous_hash"], 32)
        want(type(r.index) is int, "an index that is no number")
        r.header = whole(unhex(w["position"]["header"]), read_header)
        r.at = (r.index, chain_hash(r.before, r.index, r.header))
        r.readings = [whole(unhex(s["bytes"]), read_reading) for s in w["readings"]]
        r.epochs = []
        for e in w["epochs"]:
            last, proof = whole(unhex(e["entry"]), read_entry), unhex(e["certificate"])
            r.epochs.append((unhex(e["previous_hash"], 32), last, whole(proof, read_certificate)))
        r.seen, r.way = None, []
        if "witnessed" in w:
            r.seen = read_checkpoint(w["witnessed"]["checkpoint"])
            r.way = [unhex(hash, 32) for hash in w["witnessed"]["path"]]
        want(canonical(w) == canonical(query_words(r, w)), "words that are not those of its bytes")
    except MALFORMED as err:
        raise Refused(f"this is no query receipt: {type(err).__name__} {str(err)[:80]!a}") from err
    want(len(r.way) <= 64, "a path that is too long")
    return r


def query_words(r: Thing, w: Any) -> dict[str, Any]:
    """Returns what the text has to be. Only what is hashed or parsed is taken from w."""

    def only(fields: Any, *names: str) -> dict[str, Any]:
        return {name: fields[name] for name in names}

    position = {"index": r.index, "hash": r.at[1].hex()}
    position |= {"term": term_text(r.header.term), "time": time_text(r.header.time)}
    words = only(w, "format", "genesis") | {
        "cluster": r.genesis.ledger.hex(),
        "query": only(w["query"], "sql", "settings", "at") | {"args": list(w["query"]["args"])},
        "columns": [only(column, "name", "type") for column in w["columns"]],
        "rows": list(w["rows"]),
        "position": position | only(w["position"], "previous_hash", "header"),
        "readings": [
            {"node": f"node{s.node}", "bytes": of["bytes"]}
            for s, of in zip(r.readings, w["readings"])
        ],
        "epochs": [
            {"index": last.index} | only(of, "previous_hash", "entry", "certificate")
            for (_, last, _), of in zip(r.epochs, w["epochs"])
        ],
    }
    if r.seen:
        words["witnessed"] = only(w["witnessed"], "checkpoint") | {"path": [h.hex() for h in r.way]}
    return words


def check_readings(r: Thing, members: Thing) -> list[int]:
    """Returns the voters that signed the receipt, who must be more than can be Byzantine."""
    signers: list[int] = []
    for s in r.readings:
        whose, key = f"node{s.node}", members.voters.get(s.node)
        want(key and s.node not in signers, f"a signature of {whose}, who is no voter or twice")
        want(epoch_of(s.term) == members.epoch, f"{whose} signed in another epoch")
        want(s.key == key_id(key), f"a signature under a key that is not that of {whose}")
        check_signature(key, READING, r.genesis.ledger, s.body, s.signature, whose)
        want(s.asked == r.asked, f"{whose} signed another statement, setting, argument or index")
        want(s.at == r.at, f"{whose} signed another position")
        want(s.answer == r.answer, f"{whose} signed other rows or columns")
        signers.append(s.node)
    has = f"{len(signers)} of the {members.faulty + 1} voter signatures"
    want(len(signers) > members.faulty, f"the result has {has} that it needs")
    return signers


def verify_query(
    text: bytes | str,
    pinned: Pin,
    witnesses: Sequence[str] = (),
    least: int | None = None,
    genesis: bytes | None = None,
    known: str | None = None,
) -> ProvenQuery:
    """Returns what a query receipt proves, or raises Refused. The parameters are those of verify.
    Witnesses attest the position, and not the rows."""
    pin = read_pin(pinned)
    r = read_query_receipt(text)
    ledger, query = r.genesis.ledger, r.words["query"]
    successor = read_successor(r.genesis, genesis, pin)
    epochs = prove_epochs(r.genesis, r.epochs)
    want(r.index >= query["at"], "a position before the entry that was asked for")
    want(r.index > 1 or r.before == r.genesis.origin, "a first entry that follows no genesis")
    epoch = in_force(epochs, r.header.term, r.at)
    want(r.header.time >= epoch.time, "an entry older than its epoch")
    m, time = epochs[-1].members, time_text(r.header.time)
    signers = check_readings(r, m)
    seen = check_seen(r, r.at, [read_witness(key) for key in witnesses], least)
    place = Thing(ledger=ledger, epochs=epochs, index=r.index, term=r.header.term, chain=[r.at[1]])
    place.committed_in = U64
    said = [
        f"proven: that is the result at entry {r.index} of {time} in ledger {ledger.hex()}",
        f"because that was signed in epoch {m.epoch} by "
        f"{', '.join(f'node{node}' for node in signers)}; it needs {m.faulty + 1} of the voters' "
        "signatures",
        f"proven: the chain hash of entry {r.index} is {r.at[1].hex()}",
        *query_limits(query["sql"], query["settings"]),
        *check_known(place, known),
        *(f"{line}; witnesses check the entry, and not the rows" for line in seen),
        *lineage(place, successor, pin),
        f"assumed: at most {m.faulty} of those {len(m.voters)} voters lie",
        QUERY_ASSUMPTION,
        "not proven: that later entries have not changed the result",
    ]
    if pin is None:
        said.append("not proven: that this is the ledger you mean; name it with --ledger")
    said = list(map(unmistakable, said))
    result = {"columns": r.words["columns"], "rows": r.words["rows"], "proven": said}
    position = {"index": r.index, "hash": r.at[1].hex(), "time": time}
    return ProvenQuery(ledger.hex(), **query, **position, **result)


# --- receipts -------------------------------------------------------------------------------------
# What a receipt proves.
#
# What every proof rests upon, in the words of juno verify.


ASSUMPTION = (
    "assumed: nobody has the keys of a third or more of the voters of any epoch, however old: "
    "whoever has can write another history from there on, and only an entry that you know shows it"
)


# What stands in its place where witnesses have cosigned.
WITNESS_ASSUMPTION = (
    "assumed: one of these witnesses is honest, and has forgotten nothing: "
    "whoever has the keys of all of them can show another history"
)


def verify(
    text: bytes | str,
    pinned: Pin,
    witnesses: Sequence[str] = (),
    least: int | None = None,
    genesis: bytes | None = None,
    known: str | None = None,
    *,
    any_result: bool = False,
) -> list[str]:
    """Returns the sentences that a receipt proves, or raises Refused. pinned is the hash of the
    ledger that it must be of, or "unpinned" for any ledger. A refused command raises NotApplied,
    and one without a result UnprovenResult, unless any_result is set. A result that too few voters
    signed always raises UnprovenResult.
    All of it rests on ASSUMPTION, unless you name the keys of witnesses: then so many of them, or
    all, must have seen the entry. Of a query receipt, the sentences include the statement and rows.
    With the genesis of a successor, the entry must be in that ledger too, which pinned may name.
    known, INDEX/HASH, is an entry that the receipt must lead to from its own."""
    if is_query_receipt(text):
        return verify_query(text, pinned, witnesses, least, genesis, known).sentences()
    pin = read_pin(pinned)
    r = read_receipt(text)
    e, c, ledger = r.entry, r.certificate, r.genesis.ledger
    successor = read_successor(r.genesis, genesis, pin)
    epochs = prove_epochs(r.genesis, r.epochs)
    epoch, voted = check_final(id_of(r.genesis, c.term), epochs, c)

    # The chain: the receipt's entry is that of the certificate, or lies before it.
    want(e.index > 1 or r.before == r.genesis.origin, "a first entry that follows no genesis")
    here = at = (e.index, chain_hash(r.before, e.index, e))
    in_force(epochs, e.term, at)
    chain = [here[1]]
    if at != c.at:
        for link in r.links:
            at = (at[0] + 1, chain_hash(at[1], at[0] + 1, link))
            in_force(epochs, link.term, at)
            chain.append(at[1])
        want(at == (c.at[0] - 1, c.before), "a chain that does not lead to the certificate")
        check_order([e, *r.links, c.headers[0]])
        chain.append(c.at[1])
    else:
        want(not r.links, "links that lead nowhere")

    m = epoch.members
    what = f"entry {e.index} ({kind_words(TYPES[e.type])}) of {time_text(e.time)}"
    said = [
        f"proven: {what} is in ledger {ledger.hex()}",
        f"proven: its chain hash is {here[1].hex()}, and with it everything before it",
        f"because {len(voted)} of the {len(m.voters)} voters of epoch {m.epoch} signed that entry "
        f"{c.at[0]} is final: {', '.join(f'node{node}' for node in voted)}"
        if voted
        else f"because the chain leads to the recovery at index {c.at[0]}, which the ledger's id "
        "covers; no voter attests that entry",
    ]
    said += not_described(TYPES[e.type], bool(r.result and r.result.value))
    said += check_signer(r)
    result, problem = check_result(r, here, epochs[-1].members)
    said += result
    said += check_seen(r, here, [read_witness(key) for key in witnesses], least)
    place = Thing(ledger=ledger, epochs=epochs, index=e.index, term=e.term, chain=chain)
    place.committed_in = c.term
    said += check_known(place, known)
    said += lineage(place, successor, pin)
    said.append(f"assumed: at most {m.faulty} of those {len(m.voters)} voters lie")
    said.append(WITNESS_ASSUMPTION if witnesses else ASSUMPTION)
    if pin is None:
        said.append("not proven: that this is the ledger you mean; name it with --ledger")
    said = list(map(unmistakable, said))
    if problem:
        raise UnprovenResult(problem, said)
    if not any_result:
        require_applied(r, said)
    return said


def require_applied(r: Thing, said: list[str]) -> None:
    """A missing result counts as a refusal, because anybody can cut a refusal out of a receipt."""
    problem = "the receipt does not prove that the command was applied"
    remedy = "to accept any result, pass any_result=True or --any-result"
    if r.result is None and TYPES[r.entry.type] == "command":
        raise UnprovenResult(f"{problem}: it has no result; {remedy}", said)
    if r.result and r.result.words["status"] != "ok":
        raise NotApplied(f"{problem}: it was refused with {r.result.code}; {remedy}", said)


def owner(r: Thing, key: bytes) -> str:
    for name, _, known in r.genesis.clients:
        if known == key:
            return f"proven: the genesis says that this is a key of {name!r}"
    return "attested only: whose key that is; the genesis does not know it, the voters accepted it"


def check_signer(r: Thing) -> list[str]:
    """Checks what clients signed: a command, its batch, or a change of a key."""
    s, ledger = r.signed, id_of(r.genesis, r.entry.term)
    if s is None:
        want(not (r.signer or r.cosigners or r.head), "a signer, of an entry that has none")
        return []
    said, by = "it", s
    if s.kind == COMMAND:
        said = f"request {s.request}, {s.text!r}"
    if s.kind == COMMAND and s.form == 1:
        by = r.head
        want(by and by.key == s.key, "a command of a batch, without the head of its batch")
        place = s.request - by.first
        want(0 <= place < by.count, "a command that is not in its batch")
        root = merkle_root(sha256(b"\0", r.entry.payload), place, by.count, r.path)
        want(root == by.root, "a command that is not in its batch")
    else:
        want(not r.head, "a batch, of an entry that is in none")
    want(r.signer and key_id(r.signer) == by.key, "the key of somebody who did not sign")
    check_key(r.signer)
    check_signature(r.signer, by.kind, ledger, by.body, by.signature, "the client")
    lines = [f"proven: key {by.key.hex()} signed {said}", owner(r, r.signer)]
    if s.kind == COMMAND and s.language == 3 and (caller := cut_caller(s.text)[0]):
        lines.append(
            f"proven: that key signed for the caller {caller!r}; "
            "the ledger does not check that name"
        )

    keys = list(r.cosigners)
    for id, signature in zip(s.cosigners, s.cosignatures) if s.kind == COMMAND else ():
        if keys and key_id(keys[0]) == id:
            check_key(keys[0])
            check_signature(keys[0], COMMAND, ledger, s.cosigned, signature, "a cosigner")
            lines += [f"proven: key {id.hex()} signed it too", owner(r, keys.pop(0))]
        else:
            lines.append(f"not proven: that key {id.hex()} signed it, which it names")
    want(not keys, "a key of no cosigner")
    return lines


def check_result(r: Thing, at: Position, members: Thing) -> tuple[list[str], str | None]:
    """Checks the answers of nodes. One more than can lie have to say the same. Returns the
    sentences about the result, and why it is not proven, if the receipt has one that is not."""
    s, result, answers = r.signed, r.result, r.answers
    if result is None:
        want(not answers, "answers without a result")
        more = "; the receipt holds no result, and the command may have been refused"
        return ["not claimed: what came of it" + more * (s.kind == COMMAND)] if s else [], None
    # A noop or term-start has a result if it ended pending entries.
    step = TYPES[r.entry.type] in ("noop", "term-start") and "gas" in result.words
    want(step or hasattr(s, "request"), "a result of an entry that has none")
    request = r.entry.index if step else s.request
    client = next((name for name, _, key in r.genesis.clients if key == r.signer), None)
    answered = set()
    for a in answers:
        client = client or a.client
        want(a.client == client and a.request == request and a.at == at, "an answer about others")
        want(a.command == r.entry.payload_hash, "an answer about another command")
        want(a.result.hash == result.hash, "an answer with another result")
        key = members.voters.get(a.node)
        want(key and a.node not in answered, f"an answer of node{a.node}, who is no voter or twice")
        want(a.key == key_id(key), f"an answer under a key that is not that of node{a.node}")
        check_signature(key, RESULT, r.genesis.ledger, a.body, a.signature, f"node{a.node}")
        answered.add(a.node)
    if answers:  # no node signs the message: this detects an edit, and proves nothing
        same = any(a.result.message == result.message for a in answers)
        want(same, "a message that is not that of any answer")
    if len(answered) <= members.faulty:
        return [], (
            f"the result is not proven: it has {len(answered)} of the {members.faulty + 1} voter "
            "signatures that it needs; the entry itself is proven"
        )
    words = " ".join(filter(None, (r.result.words["status"], result.code)))
    words += f" {result.value!r}" if result.value else ""
    return [
        f"proven: its result is {words}; it has {len(answered)} of the voters' signatures, and "
        f"needs {members.faulty + 1}"
    ], None


# --- cli ------------------------------------------------------------------------------------------
# The command line: verify FILE.


def verify_file(path: str, pinned: Pin, genesis: str | None = None, **options: Any) -> list[str]:
    successor = None if genesis is None else pathlib.Path(genesis).read_bytes()
    with open(path, "rb") as file:
        return verify(file.read(), pinned, genesis=successor, **options)


def known_entry(text: str) -> str:
    if not KNOWN_ENTRY.fullmatch(text):
        raise argparse.ArgumentTypeError(KNOWN_USAGE)
    return text


def main(check: Callable[..., list[str]] = verify_file) -> int:
    parser = argparse.ArgumentParser(description="Says what a file of a Juno ledger proves.")
    parser.add_argument("verb", choices=["verify"])
    parser.add_argument("file", help="what juno receipt or juno snapshot export wrote")
    pin = parser.add_mutually_exclusive_group(required=True)
    pin.add_argument("--ledger", type=bytes.fromhex, help="hash of the ledger that you mean")
    pin.add_argument(
        "--unpinned",
        action="store_const",
        const="unpinned",
        dest="ledger",
        help="accept any ledger, even one that a forger has made",
    )
    if check is verify_file:
        parser.add_argument(
            "--any-result", action="store_true", help="accept a refusal, or no result"
        )
        parser.add_argument(
            "--witness",
            action="append",
            default=[],
            dest="witnesses",
            help="key of a witness that must have seen it; may be repeated",
        )
        parser.add_argument("--known", type=known_entry, help="INDEX/HASH of an entry to require")
        parser.add_argument("--least", type=int, help="so many of the witnesses are enough")
        parser.add_argument("--genesis", help="file of a recovered ledger that must have the entry")
    asked = vars(parser.parse_args())
    del asked["verb"]
    try:
        print(*check(asked.pop("file"), asked.pop("ledger"), **asked), sep="\n", flush=True)
    except OSError as err:
        print(f"error: {err}", file=sys.stderr, flush=True)
        os._exit(1)  # sys.exit would flush the failed output again
    except Refused as err:
        print(f"NOT PROVEN: {err}", file=sys.stderr, flush=True)
        if isinstance(err, NotApplied | UnprovenResult):
            print(*err.proven, sep="\n")
        return 3
    return 0


# --- deadlines ------------------------------------------------------------------------------------
# The deadlines of pending entries, as the ledger writes them.


DEADLINE_TIME = re.compile(
    r"(\d{4}-\d\d-\d\d)[T ]((?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d)(?:\.(\d{1,9}))?"
    r"(Z|[+-](?:[01]\d|2[0-3])(?::?[0-5]\d)?)",
    re.ASCII,
)
DEADLINE_MILLIS_MAX = 253_402_300_799_999  # the end of the year 9999
DEADLINE_DAYS_MAX = 36_500
UNIT_SECONDS = {"day": 86_400, "hour": 3600, "minute": 60, "second": 1}
DEADLINE_EPOCH = datetime.datetime(1970, 1, 1, tzinfo=datetime.UTC)


def until_text(until: datetime.datetime | str) -> str:
    """Writes a time in UTC. It rounds up to a millisecond, so that no deadline comes early."""
    if isinstance(until, str):
        found = DEADLINE_TIME.fullmatch(until)
        if not found:
            raise ValueError(f"{until[:80]!r} is no time with its zone: want 2027-01-08T12:00:00Z")
        instant = datetime.datetime.fromisoformat(f"{found[1]}T{found[2]}{found[4]}")
        nanos = int((found[3] or "").ljust(9, "0"))
    elif not isinstance(until, datetime.datetime):
        raise TypeError(f"a deadline is a datetime with its time zone or a str, not {until!r}")
    elif until.utcoffset() is None:
        raise ValueError(f"{until} has no time zone")
    else:
        instant, nanos = until, 0
    nanos += (instant - DEADLINE_EPOCH) // datetime.timedelta(microseconds=1) * 1000
    millis = (nanos + 999_999) // 1_000_000
    if not 0 < millis <= DEADLINE_MILLIS_MAX:
        raise ValueError(f"{until} is not in the years 1970 to 9999")
    utc = DEADLINE_EPOCH + datetime.timedelta(milliseconds=millis)
    return f"{utc:%Y-%m-%dT%H:%M:%S.%f}".rstrip("0").rstrip(".") + "Z"


def duration_text(duration: datetime.timedelta | str) -> str:
    """Writes a duration in the largest unit that divides it."""
    if isinstance(duration, str):
        found = re.fullmatch(f"([0-9]{{1,18}}) +({'|'.join(UNIT_SECONDS)})s?", duration)
        if not found:
            raise ValueError(f"{duration[:80]!r} is not a duration such as '7 days'")
        seconds = int(found[1]) * UNIT_SECONDS[found[2]]
    elif not isinstance(duration, datetime.timedelta):
        raise TypeError(f"a duration is a timedelta or a str such as '7 days', not {duration!r}")
    elif duration.microseconds:
        raise ValueError(f"the duration {duration} is not in whole seconds")
    else:
        seconds = duration // datetime.timedelta(seconds=1)
    if not 0 < seconds <= DEADLINE_DAYS_MAX * UNIT_SECONDS["day"]:
        raise ValueError(f"{duration}: want a duration from 1 second to {DEADLINE_DAYS_MAX} days")
    unit = next(unit for unit, size in UNIT_SECONDS.items() if seconds % size == 0)
    return f"{seconds // UNIT_SECONDS[unit]} {unit}s"


# --- writes ---------------------------------------------------------------------------------------
# The typed writes, each as a request to a gateway and as the text of a journal command.
#
# Every value in a text is either quoted or checked against a pattern, so none is read as syntax.


CURRENCY_PATTERN = "[A-Z][A-Z0-9]{0,31}"
NAME_BYTES_MAX = 256
TO_ESCAPE = re.compile(r'["\\\0-\x1f]|#(?=#CODE)')

Given = TypeVar("Given")


@dataclasses.dataclass(frozen=True)
class Write:
    text: str  # if the client signs
    method: str  # if the gateway signs
    path: str
    body: dict[str, Any]
    needs: str = ""  # names the clause that needs the rules version in rules
    rules: int = RULES_ATOMIC
    pays_again: bool = False  # if it is sent twice without an idempotency key
    unset: str = ""  # names the option, reference or id, that was given as None

    def with_key(self, key: str) -> str:
        """Returns the text as a group with an idempotency key."""
        return in_group(f"Group key {quote(key)}", self.text)


def in_group(head: str, text: str) -> str:
    """Returns a command as a group that begins with head."""
    if is_group(text):
        return head + text.removeprefix("Group")
    return f"{head} {{ {as_statement(text)} }}"


def is_group(text: str) -> bool:
    return text.startswith("Group") and language_of(text) == 3


def as_statement(text: str) -> str:
    """Returns a command, which is no group, as a statement of a group."""
    return text if language_of(text) == 3 else f"Do {quote(text)}"


def quote(text: str) -> str:
    """Returns a text as journal commands take it, byte for byte as the ledger quotes it."""
    if not isinstance(text, str):
        raise TypeError(f"want a str, not {text!r}")
    text.encode()  # refuses an unpaired surrogate
    if "\0" in text:
        raise ValueError(f"{text[:80]!r} contains a zero byte")
    short = {'"': '\\"', "\\": "\\\\", "\n": "\\n"}
    return '"' + TO_ESCAPE.sub(lambda m: short.get(m[0], f"\\u{{{ord(m[0]):x}}}"), text) + '"'


def quote_name(name: str, what: str) -> str:
    """Quotes an account, a client, a reference or the key of a tag."""
    quoted = quote(name)
    if not name:
        raise ValueError(f"{what} is empty")
    if len(name.encode()) > NAME_BYTES_MAX:
        raise ValueError(f"{what} has more than {NAME_BYTES_MAX} bytes")
    if re.search(r"[\0-\x1f\x7f-\x9f]", name):
        raise ValueError(f"{what} {name[:80]!r} has a control character")
    return quoted


def bare_word(word: str, pattern: str, what: str) -> str:
    if not re.fullmatch(pattern, word):
        raise ValueError(f"{word[:80]!r} is not {what}")
    return word


def currency_word(currency: str) -> str:
    return bare_word(currency, CURRENCY_PATTERN, "a currency such as USD")


def key_of(key: Identifier, writes: Sequence[Write]) -> str | None:
    """Returns the idempotency key of a call. A key, a reference or an id that is None most likely
    comes from a missing field, so it is an error if a retry would then pay again."""
    if key is not None and key is not ...:
        valid = "an idempotency key: 1 to 200 visible ASCII characters"
        return bare_word(key, "[!-~]{1,200}", valid)
    for write in writes:
        if write.pays_again and (write.unset or key is None):
            name = write.unset or "idempotency_key"
            raise TypeError(f"{name} is None, so a retry would pay again: set it, or leave it out")
    return None


def unless_none(value: Given | EllipsisType, name: str, otherwise: str) -> Given | None:
    """Returns an option whose absence widens a call, or None if it was left out."""
    if value is None:
        raise TypeError(f"{name} is None: set it, or leave it out {otherwise}")
    return None if isinstance(value, EllipsisType) else value


def date_text(date: datetime.date | str) -> str:
    if isinstance(date, datetime.datetime):
        raise TypeError("a date has no time: pass its date() in the time zone of the books")
    text = date.isoformat() if isinstance(date, datetime.date) else date
    bare_word(text, "[0-9]{4}-[0-9]{2}-[0-9]{2}", "a date such as 2026-01-31")
    return datetime.date.fromisoformat(text).isoformat()  # refuses a day that does not exist


class Clauses:
    """Collects the clauses of a command, in the ledger's canonical order, and their JSON."""

    def __init__(self, verb: str) -> None:
        self.words = [verb]
        self.body: dict[str, Any] = {}
        self.needs, self.rules = "", RULES_ATOMIC

    def require(self, what: str, rules: int) -> None:
        """Notes a clause that a rules version adds, unless another clause needs a later one."""
        if rules >= self.rules:
            self.needs, self.rules = what, rules

    def write(self, method: str, path: str) -> Write:
        return Write(" ".join(self.words), method, path, self.body, self.needs, self.rules)

    def payment(self, path: str, id: Identifier, reference: Identifier) -> Write:
        """Is write for a command that is applied again unless it has a reference or an id."""
        pays_again = "id" not in self.body and "reference" not in self.body
        unset = "reference" if reference is None else "id" if id is None else ""
        return dataclasses.replace(self.write("POST", path), pays_again=pays_again, unset=unset)

    def name(self, keyword: str, field: str, name: str) -> None:
        quoted = quote_name(name, field)
        self.words += [keyword, quoted] if keyword else [quoted]
        self.body[field] = name

    def choice(self, field: str, word: str | None, choices: tuple[str, ...]) -> None:
        if word is not None:
            self.words += [field, bare_word(word, "|".join(choices), f"one of {choices}")]
            self.body[field] = word

    def money(self, amount: Amount, currency: str) -> str:
        text = amount_text(amount)
        self.words += [text, currency_word(currency)]
        return text

    def limit(self, field: str, limit: Floor | None, choices: tuple[str, ...]) -> None:
        if limit is None or isinstance(limit, str):
            return self.choice(field, limit, choices)
        if not isinstance(limit, Mapping):
            raise TypeError(f"{field} is one of {choices}, or amounts by currency")
        for currency, amount in sorted(limit.items()):
            self.words.append(field)
            self.body.setdefault(field, {})[currency] = self.money(amount, currency)

    def tags(self, tags: Mapping[str, str] | None) -> None:
        for key, value in sorted((tags or {}).items()):
            self.words += ["tag", quote_name(key, "the key of a tag"), quote(value)]
            self.body.setdefault("tags", {})[key] = value

    def header(
        self,
        id: Identifier,
        reference: Identifier,
        date: datetime.date | str | None,
        memo: str | None,
        tags: Mapping[str, str] | None,
    ) -> None:
        if id is not None and id is not ...:
            self.name("id", "id", id)
        if reference is not None and reference is not ...:
            self.name("ref", "reference", reference)
        if date is not None:
            self.body["date"] = date_text(date)
            self.words += ["date", self.body["date"]]
        if memo not in (None, ""):
            self.words += ["memo", quote(cast(str, memo))]
            self.body["memo"] = memo
        self.tags(tags)

    def postings(self, postings: Iterable[Posting | SweepPosting]) -> None:
        lines: list[dict[str, str]] = []
        for p in postings:
            self.words[-1] += "," if lines else ""
            self.words.append(bare_word(p.side, "debit|credit", "debit or credit"))
            self.words.append(quote_name(p.account, "account"))
            if p.amount in SWEEP_WORDS:
                amount = str(p.amount)
                self.words += [amount, currency_word(p.currency)]
            else:
                amount = self.money(p.amount, p.currency)
            if amount.startswith("-"):
                raise ValueError(f"{amount}: a posting has no sign; swap debit and credit instead")
            lines.append({"account": p.account, p.side: amount, "currency": p.currency})
        if not lines:
            raise ValueError("an entry has no postings")
        self.body["postings"] = lines
        if any(word in SWEEP_WORDS for word in self.words):
            self.require(*newest_clause(" ".join(self.words)))

    def flag(self, words: str, field: str, given: bool) -> None:
        if not isinstance(given, bool):
            raise TypeError(f"{field} is True or False, not {given!r}")
        if given:
            self.words.append(words)
            self.body[field] = True

    def later_flag(self, words: str, field: str, given: bool, rules: int) -> None:
        """Is flag for words that a rules version adds."""
        self.flag(words, field, given)
        if given:
            self.require(words, rules)

    def force(self, given: bool, rules: int = RULES_PAYMENTS) -> None:
        self.later_flag("force", "force", given, rules)

    def index(self, index: int | None) -> None:
        if index is None:
            return
        if type(index) is not int or "payment_id" in self.body:
            raise TypeError("index is an int, and goes with the entry's reference")
        self.words += ["index", bare_word(str(index), "[1-9][0-9]{0,17}", "a log index")]
        self.body["index"] = index
        self.require("naming an entry by its index", RULES_PARTIES)

    def reversed_entry(
        self, field: str, reference: str | None, payment_id: str | None, of: str | None
    ) -> None:
        """Names the entry of a Reverse."""
        if reference is not None and payment_id is None:
            self.name("", field, reference)
            self.of(of)
        elif payment_id is not None and reference is None and of is None:
            self.name("id", "payment_id", payment_id)
        else:
            raise TypeError("want the entry's reference, with or without of, or else payment_id")
        if payment_id is not None or of is not None:
            self.require("Reverse with of or a payment id", RULES_PAYMENTS)

    def deadline(
        self, until: datetime.datetime | str | None, duration: datetime.timedelta | str | None
    ) -> bool:
        """Says whether there is one."""
        if until is not None and duration is not None:
            raise ValueError("want until or duration, not both")
        if until is not None:
            self.name("until", "until", until_text(until))
        if duration is not None:
            self.body["for"] = duration_text(duration)
            self.words += ["for", self.body["for"]]
        return until is not None or duration is not None

    def of(self, client: str | None) -> None:
        if client is not None:
            self.name("of", "of", client)

    def part(
        self,
        amount: Amount | None,
        currency: str | None,
        postings: Iterable[Posting] | None,
        prorata: bool,
    ) -> bool:
        """Says whether there is one. An empty list of postings is an error, not the whole entry."""
        if amount is None and currency is None:
            if prorata:
                raise ValueError("prorata needs the amount to divide")
            if postings is not None:
                self.postings(postings)
            return postings is not None
        if amount is None or currency is None or postings is not None:
            raise ValueError("want an amount with its currency, or else postings")
        self.words.append("amount")
        self.body.update(amount=self.money(amount, currency), currency=currency)
        if self.body["amount"].startswith("-"):
            raise ValueError(f"{self.body['amount']}: the amount has no sign")
        self.later_flag("prorata", "prorata", prorata, RULES_SHARES)
        return True

    def currencies(self, currencies: Currencies | None) -> None:
        if currencies is None:
            return
        self.needs = "the setting currencies"
        if isinstance(currencies, str):
            self.body["currencies"] = bare_word(currencies, "any", '"any" or a list of currencies')
            self.words += ["currencies", "any"]
            return
        codes = sorted(map(currency_word, currencies))
        if not codes or len(set(codes)) < len(codes):
            raise ValueError('currencies: want "any", or one or more different currencies')
        self.words += ["currencies", ", ".join(codes)]
        self.body["currencies"] = codes

    def settings(
        self,
        kind: Kind | None,
        floor: Floor | None,
        ceiling: Ceiling | None,
        bounds: tuple[Ceiling | None, Ceiling | None],
        currencies: Currencies | None,
        tags: Mapping[str, str] | None,
    ) -> None:
        self.choice("kind", kind, get_args(Kind))
        self.limit("floor", floor, ("none", "0"))
        self.limit("ceiling", ceiling, ("none",))
        for word, bound in zip(("min", "max"), bounds, strict=True):
            self.limit(word, bound, ("none",))
            if word in self.body:
                self.require("min or max", RULES_CONTROLS)
        self.currencies(currencies)
        self.tags(tags)


def amendment(verb: str, entry: str, needs: str = "") -> Clauses:
    """Begins a command about the earlier entry with a reference."""
    c = Clauses(verb)
    c.name("", "entry", entry)
    c.needs = needs or verb
    return c


def entry_write(e: NewEntry) -> Write:
    c = Clauses("Post")
    c.header(e.id, e.reference, e.date, e.memo, e.tags)
    c.force(e.force)
    c.postings(e.postings)
    return c.payment("/v1/journal", e.id, e.reference)


def text_write(text: str) -> Write:
    (needs, rules), pays_again = newest_clause(text), not is_idempotent(text)
    return Write(text, "POST", "/v1/commands", {"text": text}, needs, rules, pays_again)


# --- calls ----------------------------------------------------------------------------------------
# Commands with parameters, in the form that follows CALL in SQL.
#
# The library binds them itself, because it must not sign a text that a gateway has composed. A value
# is quoted, or checked against the pattern of its place, so none is read as syntax.


CALL_TOKEN = re.compile(
    r""""(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'(){},;?][^\s"'(){},;]*|\S""", re.DOTALL | re.ASCII
)
# What can open or close a program in parentheses, and what hides that.
PROGRAM_TOKEN = re.compile(r'"(?:[^"\\]|\\.)*"|;[^\n]*|[()]', re.DOTALL)
FUNCTION_PATTERN = r"[A-Za-z_][A-Za-z0-9_.!?>-]*"
OMITTED_BY_NONE = ("id", "ref", "date", "memo", "kind", "owner", "status", "of", "holder", "until")
PROGRAM_ESCAPES = str.maketrans({"\\": "\\\\", '"': '\\"', "\n": "\\n", "#": "\\u{23}"})


class Template:
    """The text of a command and its arguments, both of which are read from the front."""

    def __init__(self, text: str, args: Sequence[object]) -> None:
        self.text, self.at, self.args = text, 0, collections.deque(args)
        self.unset = ""  # as in Write

    def peek(self) -> str:
        found = CALL_TOKEN.search(self.text, self.at)
        return found[0] if found else ""

    def take(self) -> str:
        token = self.peek()
        self.at = self.text.index(token, self.at) + len(token)
        return token

    def value(self, token: str) -> object:
        """Returns the value of a parameter, or of a text in single quotes."""
        if token != "?":
            return token[1:-1].replace("''", "'")
        if not self.args:
            raise ValueError("there are more parameters than arguments")
        return self.args.popleft()

    def journal(self) -> str:
        words: list[str] = []
        shape: list[str] = []  # the words, with ? for each text and value
        while token := self.take():
            if is_value(token):
                value = self.value(token)
                if value is None and words[-1] in OMITTED_BY_NONE and words[-2] != "Reverse":
                    if words[-1] == "until" and "pending" in words:
                        raise TypeError("until is None: set it, or leave it out for no deadline")
                    if words[-1] in ("id", "ref"):
                        self.unset = words[-1]
                    del words[-1], shape[-1]
                    continue
                words.append(field_text(" ".join(shape[-4:]), value))
            elif re.fullmatch(r'".*"|[{},;]|[A-Za-z0-9.%-]+', token, re.DOTALL):
                words.append(f"run {self.program()}" if token == "run" else token)
            else:
                raise ValueError(f"syntax error near {token[:80]!r}; a parameter is ?")
            shape.append("?" if is_value(token) or token[0] == '"' else token)
        if any(w in ("id", "ref", "key") and v != "Reverse" for v, w in itertools.pairwise(words)):
            self.unset = ""  # another clause makes a retry safe
        return "".join(word if word in ",;" else " " + word for word in words).lstrip()

    def program(self) -> str:
        if self.peek() != "(":
            call = self.argument()
            if not call.startswith("("):
                raise ValueError("want a call such as module.function!(?, 12.50)")
            return call
        start, depth = self.text.index("(", self.at), 0
        for found in PROGRAM_TOKEN.finditer(self.text, start):
            depth += (found[0] == "(") - (found[0] == ")")
            if depth == 0:
                self.at = found.end()
                return self.text[start : self.at]
        raise ValueError("a parenthesis is not closed")

    def argument(self) -> str:
        """Reads a value, a word, or a call within a call."""
        token = self.take()
        if is_value(token):
            return program_text(self.value(token))
        if AMOUNT_PATTERN.fullmatch(token):
            return amount_text(token)
        bare_word(token, FUNCTION_PATTERN, "a function, a number, a 'text' or a parameter ?")
        if self.peek() != "(":
            constants = {"null": "none", "true": "true", "false": "false"}
            return constants.get(token.lower(), token)
        self.take()
        parts = [token]
        while self.peek() != ")":
            if len(parts) > 1 and self.take() != ",":
                raise ValueError(f"want a comma or ) after an argument of {token}")
            parts.append(self.argument())
        self.take()
        return f"({' '.join(parts)})"


def bind_command(text: str, args: Sequence[object]) -> Write:
    """Returns the write of a command with an argument in the place of each ?."""
    t = Template(text, args)
    bound = t.journal() if JOURNAL_VERB.match(t.peek()) else t.program()
    if t.peek():
        raise ValueError(f"syntax error near {t.peek()[:80]!r}")
    if t.args:
        raise ValueError("there are more arguments than parameters; none is inside (…) or quotes")
    return dataclasses.replace(text_write(bound), unset=t.unset)


def is_value(token: str) -> bool:
    return token == "?" or (len(token) > 1 and token[0] == "'")


def field_text(before: str, value: Any) -> str:
    """Writes a value as the field of a journal command that follows some words."""

    def follows(pattern: str) -> bool:
        return bool(re.search(rf"(^| )({pattern})\Z", before))

    if follows("date|CloseBooks|Price|on"):
        return date_text(value)
    if follows("until"):
        return quote(until_text(value))
    if follows("kind|status"):
        choices = get_args(Kind if follows("kind") else Status)
        return bare_word(value, "|".join(choices), f"one of {choices}")
    if follows(r"min|max|floor|ceiling|batch|SetQuota \?") and value == "none":
        return "none"
    if follows(r"Price [^ ]+ [^ ]+|Assert \?"):
        return amount_text(value)
    if follows(r"Price [^ ]+( [^ ]+ [^ ]+)?|Assert \? [^ ]+"):
        return bare_word(value, CURRENCY_PATTERN, "a currency such as USD")
    if follows("min|max|floor|ceiling|batch|version|since|index|amount|for"):
        return amount_text(value)
    if follows(r"(SetQuota|debit|credit) \?"):
        return amount_text(value)
    if follows(r"(min|max|floor|ceiling|amount|(debit|credit) \?) [^a-z ]+|expect \?|currencies|,"):
        return bare_word(value, CURRENCY_PATTERN, "a currency such as USD")
    if follows(r"debit \? all|credit \? rest"):
        return bare_word(value, CURRENCY_PATTERN, "a currency such as USD")
    if follows(r"SetQuota \? [^ ]+"):
        return bare_word(value, "[KMGT]iB", "KiB, MiB, GiB or TiB")
    return quote(value)


def program_text(value: object) -> str:
    """Writes a value as a program has it."""
    if value is None or isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, int | Decimal | Fraction):
        return amount_text(value)
    if isinstance(value, bytes):
        return "0h" + value.hex()
    if isinstance(value, datetime.datetime):
        if value.utcoffset() is None:
            raise ValueError(f"{value} has no time zone")
        instant = value.astimezone(datetime.UTC).isoformat(timespec="milliseconds")
        return "@" + instant.replace("+00:00", "Z")
    text = value.isoformat() if isinstance(value, datetime.date) else value
    if not isinstance(text, str):
        raise TypeError(f"{value!r} cannot be an argument of a call; an amount is a Decimal")
    quote(text)  # refuses what no command can hold
    return f'"{text.translate(PROGRAM_ESCAPES)}"'


# --- conditions -----------------------------------------------------------------------------------
# Conditions of a write, which the ledger checks atomically with it.


VERSION_MAX = 2**63 - 1

# The test and the refusal of each bound. They must never change, and the gateway writes the same
# ones: the ledger recognizes a retry by comparing its text with the text of the first attempt.
BOUNDS = {
    "balance_min": (">= (balance", "less than {}"),
    "balance_max": ("<= (balance", "more than {}"),
    "available_min": (">= (available", "less than {} available"),
}
TREE_BOUNDS = ("min", "max")


def condition_json(c: Condition) -> dict[str, Any]:
    """Checks a condition, and returns it as the gateway takes it."""
    if not isinstance(c, Condition):
        raise TypeError(f"want a Condition, not a {type(c).__name__}")
    quote_name(c.account, "account")
    bare_word(c.currency, CURRENCY_PATTERN, "a currency such as USD")
    given: dict[str, Any] = {}
    if not isinstance(c.version, EllipsisType):
        if type(c.version) is not int or not 0 <= c.version <= VERSION_MAX:
            raise ValueError(f"version is an int from 0, not {c.version!r}")
        given["version"] = c.version
    for name in (*TREE_BOUNDS, *BOUNDS):
        if (amount := getattr(c, name)) is not ...:
            given[name] = amount_text(amount)
    if not given:
        raise ValueError("want version, min, max, balance_min, balance_max or available_min")
    return {"account": c.account, "currency": c.currency} | given


def bound_forms(position: int, c: dict[str, Any]) -> list[str]:
    """Returns the Hopper forms that check the bounds of a condition."""
    forms = []
    for name, (test, cause) in BOUNDS.items():
        if name in c:
            money = f"{c[name]} {c['currency']}"
            why = f"expect[{position}].{name}: {c['account']} would have {cause.format(money)}"
            balance = f"{quote(c['account'])} {quote(c['currency'])}"
            forms.append(f"(require ({test} {balance}) {c[name]}) {quote(why)})")
    return forms


def unused_id(id: str) -> str:
    """Returns the precondition that a payment id is unused. It precedes the versions, so that the
    retry of an applied payment is refused for its id, and does not look like a conflict."""
    digest = sha256(b"juno1/key-state", sized(f"id\t{id}".encode()), sized(b"false"))
    return f' expect {quote(id)} state "id:{digest[:20].hex()}"'


def with_conditions(write: Write, expect: Iterable[Condition]) -> Write:
    """Returns a write as a group that is refused unless all conditions hold. A version becomes a
    precondition of the group, min and max become its last conditions, and the other bounds become
    one program after the write."""
    if expect is None or isinstance(expect, Condition):
        raise TypeError("expect is a list of conditions: for none, leave it out")
    conditions: list[dict[str, Any]] = []
    preconditions, forms = "", []
    for i, given in enumerate(expect):
        try:
            c = condition_json(given)
        except (TypeError, ValueError) as err:
            kind = TypeError if isinstance(err, TypeError) else ValueError
            raise kind(f"expect[{i}]: {err}") from None
        if "version" in c:
            preconditions += f" expect {quote(c['account'])} {c['currency']} version {c['version']}"
        forms += bound_forms(i, c)
        conditions.append(c)
    if not conditions:
        return write
    if preconditions and "id" in write.body:
        preconditions = unused_id(write.body["id"]) + preconditions
        if write.rules < RULES_PAYMENTS:
            write = dataclasses.replace(write, needs="an id beside a version", rules=RULES_PAYMENTS)
    for c, name in itertools.product(conditions, TREE_BOUNDS):
        if name in c:
            preconditions += f" expect {quote(c['account'])} {name} {c[name]} {c['currency']}"
            write = dataclasses.replace(write, needs="min or max", rules=RULES_CONTROLS)
    program = "; Do " + quote("\n".join(forms)) if forms else ""
    needs = "available_min" if any("available_min" in c for c in conditions) else ""
    return dataclasses.replace(
        write,
        text=f"Group{preconditions} {{ {write.text}{program} }}",
        body=write.body | {"expect": conditions},
        needs=write.needs or needs,
    )


# --- commands -------------------------------------------------------------------------------------
# The typed writes, which a ledger, a batch and a dry run have in common.


Written = TypeVar("Written")


class Commands(Generic[Written]):
    """Checks the arguments of each kind of write, and passes its command to _write."""

    @abc.abstractmethod
    def _write(self, write: Write, key: Identifier) -> Written: ...

    def post(
        self,
        postings: Iterable[Posting | SweepPosting],
        *,
        id: Identifier = ...,
        reference: Identifier = ...,
        date: datetime.date | str | None = None,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        force: bool = False,
        expect: Iterable[Condition] = (),
        idempotency_key: Identifier = ...,
    ) -> Written:
        """Posts a journal entry. With a reference, a repeated call returns the first outcome.
        force passes the floor and the status blocked of the debited accounts. The entry is refused
        unless all conditions in expect hold."""
        e = NewEntry(
            list(postings), id=id, reference=reference, date=date, memo=memo, tags=tags, force=force
        )
        write = with_conditions(entry_write(e), expect)
        return self._write(write, idempotency_key)

    def call(self, text: str, *args: object, idempotency_key: Identifier = ...) -> Written:
        """Sends a journal command or calls a function, with an argument in the place of each ?.

        ledger.call("Post ref ? run transfer!(?, ?, 'USD', ?)", "order-17", "alice", "bob", 10)
        """
        return self._write(bind_command(text, args), idempotency_key)

    def command(self, text: str, *, idempotency_key: Identifier = ...) -> Written:
        """Sends a command of any language as it is written. Values belong in call."""
        quote(text)  # refuses what no command can hold
        text = text.lstrip(" \t\r\n") if only_language_of(text) == 3 else text
        return self._write(text_write(text), idempotency_key)

    def reverse(
        self,
        reverses: str | None = None,
        *,
        of: str | None = None,
        index: int | None = None,
        payment_id: str | None = None,
        id: str | None = None,
        reference: str | None = None,
        date: datetime.date | str | None = None,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        force: bool = False,
        expect: Iterable[Condition] = (),
        idempotency_key: str | None = None,
    ) -> Written:
        """Posts the entry whose reference is reverses, with debit and credit swapped. of is the
        client that posted it, by default this one. index, its log index, stands in for a hidden
        client. payment_id names an entry by itself. force is as for post."""
        c = Clauses("Reverse")
        c.reversed_entry("reverses", reverses, payment_id, of)
        c.index(index)
        c.header(id, reference, date, memo, tags)
        c.force(force, RULES_PARTIES)
        write = with_conditions(c.write("POST", "/v1/journal/reversals"), expect)
        return self._write(write, idempotency_key)

    def refund(
        self,
        entry: str | None = None,
        *,
        of: str | None = None,
        index: int | None = None,
        payment_id: str | None = None,
        amount: Amount | None = None,
        currency: str | None = None,
        prorata: bool = False,
        postings: Iterable[Posting] | None = None,
        id: Identifier = ...,
        reference: Identifier = ...,
        date: datetime.date | str | None = None,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        force: bool = False,
        expect: Iterable[Condition] = (),
        idempotency_key: Identifier = ...,
    ) -> Written:
        """Reverses a part of an entry: an amount, or postings with the sides of the refund.
        prorata divides the amount among the entry's postings, in proportion to what is left of
        each. The entry is named as for reverse."""
        c = Clauses("Reverse")
        c.needs = "reversing a part of an entry"
        c.reversed_entry("entry", entry, payment_id, of)
        c.index(index)
        c.header(id, reference, date, memo, tags)
        if not c.part(amount, currency, postings, prorata):
            raise ValueError("a refund has an amount or postings; reverse takes back all")
        c.force(force, RULES_PARTIES)
        write = with_conditions(c.payment("/v1/journal/refunds", id, reference), expect)
        return self._write(write, idempotency_key)

    def tag(
        self,
        entry: str,
        key: str,
        value: str,
        *,
        of: str | None = None,
        reference: str | None = None,
        memo: str | None = None,
        idempotency_key: str | None = None,
    ) -> Written:
        """Sets a tag of a journal entry or a pending entry. An empty value removes it."""
        c = amendment("Tag", entry)
        c.name("", "key", key)
        c.words.append(quote(value))
        c.body["value"] = value
        c.of(of)
        c.header(None, reference, None, memo, None)
        return self._write(c.write("POST", "/v1/journal/tags"), idempotency_key)

    def post_pending(
        self,
        postings: Iterable[Posting | SweepPosting],
        *,
        reference: str,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        until: datetime.datetime | str | None | EllipsisType = ...,
        duration: datetime.timedelta | str | None | EllipsisType = ...,
        holder: str | None = None,
        scheduled: bool = False,
        expect: Iterable[Condition] = (),
        idempotency_key: str | None = None,
    ) -> Written:
        """Reserves the money of an entry for its holder, by default this client. At a deadline,
        until or a duration after the commit, it expires, or is captured if it is scheduled."""
        if reference is None:
            raise ValueError("a pending entry needs a reference")
        c = Clauses("Post")
        c.needs = "a pending entry"
        c.header(None, reference, None, memo, tags)
        c.words.append("pending")
        if not c.deadline(None if until is ... else until, None if duration is ... else duration):
            if scheduled:
                raise ValueError("a scheduled payment needs until or duration")
            for name, deadline in ("until", until), ("duration", duration):
                unless_none(deadline, name, "to reserve the money without a deadline")
        if holder is not None:
            c.name("holder", "holder", holder)
        c.flag("then capture", "scheduled", scheduled)
        c.postings(postings)
        write = with_conditions(c.write("POST", "/v1/pending"), expect)
        return self._write(write, idempotency_key)

    def capture(
        self,
        entry: str,
        *,
        of: str | None = None,
        amount: Amount | EllipsisType = ...,
        currency: str | None = None,
        prorata: bool = False,
        postings: Iterable[Posting] | EllipsisType = ...,
        keep: bool = False,
        id: Identifier = ...,
        reference: Identifier = ...,
        date: datetime.date | str | None = None,
        memo: str | None = None,
        tags: Mapping[str, str] | None = None,
        force: bool = False,
        expect: Iterable[Condition] = (),
        idempotency_key: Identifier = ...,
    ) -> Written:
        """Posts a pending entry, or a part. The rest is released, or with keep stays pending.
        entry is its reference, and of the client that placed it, by default this one. force also
        takes more than is pending, or an entry that has expired. prorata is as for refund."""
        c = amendment("Capture", entry)
        c.of(of)
        c.header(id, reference, date, memo, tags)
        if amount is None or postings is None:  # most likely unset, and it would take everything
            raise TypeError("amount and postings cannot be None: leave them out")
        part = None if amount is ... else amount, currency, None if postings is ... else postings
        if not c.part(*part, prorata) and keep:
            raise ValueError("keep needs an amount or postings: without them nothing is left")
        c.flag("keep", "keep", keep)
        c.force(force)
        path = "/v1/pending/captures"
        write = c.payment(path, id, reference) if keep or force else c.write("POST", path)
        return self._write(with_conditions(write, expect), idempotency_key)

    def adjust(
        self,
        entry: str,
        *,
        of: str | None = None,
        amount: Amount | None = None,
        currency: str | None = None,
        prorata: bool = False,
        postings: Iterable[Posting] | None = None,
        until: datetime.datetime | str | None = None,
        duration: datetime.timedelta | str | None = None,
        reference: str | None = None,
        memo: str | None = None,
        expect: Iterable[Condition] = (),
        idempotency_key: str | None = None,
    ) -> Written:
        """Sets what is pending of an entry from now on, its deadline, or both. prorata is as for
        refund."""
        c = amendment("Adjust", entry)
        c.of(of)
        c.header(None, reference, None, memo, None)
        has_part = c.part(amount, currency, postings, prorata)
        if not c.deadline(until, duration) and not has_part:
            raise ValueError("adjust needs an amount, postings or a deadline")
        write = with_conditions(c.write("POST", "/v1/pending/adjustments"), expect)
        return self._write(write, idempotency_key)

    def void(
        self,
        entry: str,
        *,
        of: str | None = None,
        index: int | None = None,
        reference: str | None = None,
        memo: str | None = None,
        expect: Iterable[Condition] = (),
        idempotency_key: str | None = None,
    ) -> Written:
        """Releases all that is left of a pending entry."""
        c = amendment("Void", entry)
        c.of(of)
        c.index(index)
        c.header(None, reference, None, memo, None)
        write = with_conditions(c.write("POST", "/v1/pending/voids"), expect)
        return self._write(write, idempotency_key)

    def open_account(
        self,
        name: str,
        *,
        kind: Kind | None = None,
        owner: str | None = None,
        min: Ceiling | EllipsisType = ...,
        max: Ceiling | EllipsisType = ...,
        floor: Floor | None = None,
        ceiling: Ceiling | EllipsisType = ...,
        currencies: Currencies | EllipsisType = ...,
        tags: Mapping[str, str] | None = None,
        if_not_exists: bool = False,
        idempotency_key: str | None = None,
    ) -> Written:
        """Creates an account. A limit is "none" or amounts by currency; a floor may also be "0".
        min and max bound the total of the account and those below it, in the sign of its kind.
        With if_not_exists, an account of the same owner is no error, and stays as it is."""
        c = Clauses("Open")
        c.name("", "name", name)
        if owner is not None:
            c.name("owner", "owner", owner)
        most: Ceiling | None = unless_none(ceiling, "ceiling", "for an account without one")
        codes = unless_none(currencies, "currencies", "for an account that takes any")
        lowest: Ceiling | None = unless_none(min, "min", "for an account without one")
        highest: Ceiling | None = unless_none(max, "max", "for an account without one")
        c.settings(kind, floor, most, (lowest, highest), codes, tags)
        c.later_flag("if not exists", "if_not_exists", if_not_exists, RULES_PARTIES)
        return self._write(c.write("POST", "/v1/accounts"), idempotency_key)

    def set_account(
        self,
        name: str,
        *,
        status: Status | None = None,
        kind: Kind | None = None,
        min: Ceiling | None = None,
        max: Ceiling | None = None,
        floor: Floor | None = None,
        ceiling: Ceiling | None = None,
        currencies: Currencies | None = None,
        tags: Mapping[str, str] | None = None,
        idempotency_key: str | None = None,
    ) -> Written:
        """Changes the given settings of an account. A tag with an empty value is removed."""
        c = Clauses("SetAccount " + quote_name(name, "name"))
        c.choice("status", status, get_args(Status))
        if status == "blocked":
            c.needs = "the status blocked"
        c.settings(kind, floor, ceiling, (min, max), currencies, tags)
        if not c.body:
            raise ValueError("no setting to change")
        path = "/v1/accounts/" + urllib.parse.quote(name, safe="").replace(".", "%2E")
        return self._write(c.write("PATCH", path), idempotency_key)


class ForwardedCommands(Commands[Written]):
    """Passes each command to a function."""

    def __init__(self, to: Callable[[Write, Identifier], Written]) -> None:
        self._to = to

    def _write(self, write: Write, key: Identifier) -> Written:
        return self._to(write, key)


# --- submission -----------------------------------------------------------------------------------
# Submits a command so that it is executed once, whoever else signs with the same key.
#
# The ledger answers a command that has the request number and the text of an earlier one with the
# earlier outcome. That makes a retry safe, but would take the equal payments of two workers for one.
# So an automatically numbered command is tagged: its expiry index is a random number that no log
# reaches. Not every node and gateway compares the tags, so an outcome is accepted only if the log
# holds exactly the tagged bytes under the request number. If it holds others, these can never run,
# but only a receipt establishes that: a gateway could execute a command and report a conflict.


CALL_TAG_MIN = 2**52  # tags stay below 2^53, so that every JSON parser reads receipts exactly


class Outcome(TypedDict):
    """What became of a command that is in the log."""

    status: Literal["applied", "refused"]
    index: int
    time: str
    client: str
    request: str
    code: NotRequired[str]
    message: NotRequired[str]
    value: NotRequired[str]
    gas: NotRequired[int]
    replayed: NotRequired[bool]
    entry: NotRequired[int]  # of an atomic batch: the place of the refused entry, from 0
    command: NotRequired[str]  # the signed (first) command in base64, unless the gateway signed
    balances: NotRequired[list[Balance]]  # with_options(balances=True): those that the write left
    warnings: NotRequired[list[str]]


def new_call_tag() -> int:
    return CALL_TAG_MIN + secrets.randbelow(CALL_TAG_MIN)


def tagged_request(payload: bytes) -> int | None:
    """Returns the request number of a tagged command."""
    try:
        command = whole(payload, read_command)
    except Refused:
        return None  # the gateway says what is wrong with it
    return int(command.request) if CALL_TAG_MIN <= command.expires < 2 * CALL_TAG_MIN else None


def find_request(gateway: Gateway, client: str, request: int) -> int:
    """Returns the index of the command that has a request number."""
    sql = "SELECT log_index FROM commands WHERE client = ? AND request_id = ?"
    # Gateway.query would warn of entries before a snapshot, which do not matter to this row.
    for [index] in gateway.ask("/v1/query", question_body(sql, (client, request)))["rows"]:
        return int(index)
    raise Unavailable(f"the gateway does not show request {request} of {client} yet")


def is_own(gateway: Gateway, outcome: Outcome, request: int, payload: bytes) -> bool:
    """Says whether the log holds exactly these bytes under their request number."""

    def is_at(index: int) -> bool:
        return bool(gateway.ask(f"/v1/entries/{index}")["payload_hash"] == sha256(payload).hex())

    # The outcome of a repeated reference has the index of the first entry, not its own.
    if not outcome.get("replayed") and is_at(outcome["index"]):
        return True
    return is_at(find_request(gateway, outcome["client"], request))


def submit_once(gateway: Gateway, payload: bytes, prove_taken: Callable[[], None]) -> Outcome:
    """prove_taken raises unless it can prove that another command has the request number."""
    command, request = base64.b64encode(payload).decode(), tagged_request(payload)
    outcome: Outcome | None = None
    try:
        answer = gateway._ask_write("/v1/commands?confirm=1", {"command": command})
        confirmed, outcome = answer.pop("payload_hash", None) == sha256(payload).hex(), answer
    except Problem as err:
        if request is None or err.status != 409:
            raise
        if err.details.get("reason") == "number_too_old":
            old = NumberTooOld(
                f"409: the gateway says that request {request} is too old, which cannot be "
                "verified: check that the command is not in the log before you send it again"
            )
            old.details = err.details
            raise old from None
    try:
        if outcome and (request is None or confirmed or is_own(gateway, outcome, request, payload)):
            outcome["command"] = command
            return outcome
        prove_taken()
    except (Problem, Refused) as err:
        raise Unavailable(f"the outcome of request {request} cannot be confirmed: {err}") from err
    raise NumberUsed(f"409: request {request} is that of another command")


def until_known(attempt: Callable[[], Fetched], tries: int | None, unknown: Unknown) -> Fetched:
    """Repeats an idempotent request while its outcome is unknown."""
    failures = 0
    while True:
        try:
            return attempt()
        except LOST as err:
            failures += 1
            if not back_off(err, failures, tries):
                raise unknown from err
        except Problem as err:
            if not failures or isinstance(err, NumberUsed | NumberTooOld):
                raise
            raise unknown from err  # it is silent about the times before


# --- batches --------------------------------------------------------------------------------------
# Many commands in one call.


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


# --- binding --------------------------------------------------------------------------------------
# Checks that a receipt is for the entry that was asked for, and for the command that was sent.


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


# --- deals ----------------------------------------------------------------------------------------
# Deals: commands that several parties sign with their own keys, one after the other.
#
# The file of a deal is a command with the deadline in place of the request number
# (docs/internals/FORMATS.md).


COSIGNERS_MAX = 63
UNSIGNED = bytes(64)
DEAL_TOKEN = re.compile(r'"(?:[^"\\]|\\.)*"|[A-Za-z]+|[^ \t\r\n]', re.DOTALL)
DEAL_PROGRAM_TOKEN = re.compile(r'"(?:[^"\\]|\\.)*"|;[^\n]*|[()]', re.DOTALL)
CLIENT_KEY_SQL = (
    "SELECT subject, public_key FROM keys WHERE role IN ('client', 'operator') AND {} = ? "
    "ORDER BY valid_to_index IS NOT NULL, key_id LIMIT 1"
)
DEAL_IS_LATE = "the deal's deadline has passed, but it can execute while deadlines are held"
# By the state of its id, why the end of a deal is not that of the agreement.
ID_WARNINGS = {
    "open": "another proposal with its id can still execute; cancel the deal to end them all",
    "paid": "it is already paid, by another command with its id",
    "superseded": "another command has used its id, so the agreement may have executed",
    "unknown": "another proposal with its id may have executed, or may still execute",
}
HELD_SQL = "1 FROM settings WHERE name = 'deadlines_held_at'"
USED_SQL = "1 FROM entry_references WHERE reference = ?"
REFUSAL_SQL = "item FROM trial WHERE command = ? AND signers = ? AND what = 'code'"
EMPTY_GROUP = re.compile(r'\s*Group\s+ref\s*"(?:[^"\\]|\\.)*"\s*\{\s*\}')


class Party(NamedTuple):
    """A signer of a deal. client is None if neither the table keys nor the genesis shows the key
    to this reader; the party's signature was then not verified."""

    key: str
    client: str | None
    signed: bool


class DealTerms(NamedTuple):
    """Everything that a cosigner signs. A deal without a deadline lasts until the year 9999."""

    ledger: str
    sender: Party
    cosigners: list[Party]
    text: str
    reference: str
    until: datetime.datetime
    gas: int


class Deal(DealTerms):
    """The terms of a deal, and what follows from them. It unpacks as the terms alone."""

    id: str | None = None  # the first payment id, which all clients together use once
    warnings: Sequence[str] = ()  # what the text and the state leave unsaid, such as a holder
    state = "unknown"  # or open, executed, paid, withdrawn, superseded, revoked, expired


def deal_text(command: str | Batch) -> str:
    if isinstance(command, str):
        return command
    writes = writes_of(command)
    if len(writes) != 1 and not fits_group(writes):
        raise ValueError("a deal is one Group: at most 65,000 bytes, no groups")
    return writes[0].text if len(writes) == 1 else batch_write(writes).text


def deal_statements(text: str) -> list[dict[str, str]]:
    """Returns the keywords of each statement outside its programs, with the text after each."""
    statements: list[dict[str, str]] = [{}]
    at, depth, before = 0, 0, ""
    while found := (DEAL_PROGRAM_TOKEN if depth else DEAL_TOKEN).search(text, at):
        at, token = found.end(), found[0]
        if token in ("{", ";") and not depth:
            statements.append({})
        elif token.startswith('"'):
            # The text of a Do follows its id.
            keyword = "Do" if "Do" in statements[-1] and before != "id" else before
            if keyword.isalpha():
                statements[-1][keyword] = unquote(token)
        else:
            statements[-1].setdefault(token, "")
        before = "" if before == "Reverse" else token  # Reverse id names another entry
        depth += (token == "(") - (token == ")")
    return statements


def first_clause(text: str, keyword: str) -> str | None:
    return next((s[keyword] for s in deal_statements(text) if s.get(keyword)), None)


def deal_reference(text: str) -> str:
    if language_of(text) == 3 and (reference := first_clause(text, "ref")):
        return reference
    raise ValueError('a deal needs a reference: write Post ref "NAME" …, or Group ref "NAME" { … }')


def deal_warnings(text: str, tag: int) -> Iterator[str]:
    """Yields what a party cannot see in the text of a deal."""
    for s in deal_statements(text):
        if "Open" in s and "owner" not in s:
            yield f"the sender will own the account {quote(s['Open'])}"
        elif s.get("Do", "").lstrip().startswith("CreateAccount"):
            yield f"the sender will own the account of {quote(s['Do'])}"
        elif "pending" in s and "holder" not in s:
            yield (
                f"the sender will be the holder of {quote(s.get('ref', ''))}, and can capture any "
                "part of it, also after the deal's deadline"
            )
    if not first_clause(text, "id"):
        yield (
            "the deal has no id: no cosigner can withdraw it, and it executes twice if two parties "
            "propose it"
        )
    if not is_deal_tag(tag + 1):
        yield "the deal has no deadline"
    elif is_late(tag):
        yield DEAL_IS_LATE


def is_late(tag: int) -> bool:
    return tag - DEAL_TAG < time.time() * 1000


def warn_of_empty_group(text: str) -> None:
    if EMPTY_GROUP.match(text):
        warn_caller(
            "an empty group ends no deal that another client has proposed; a cosigner uses "
            "withdraw_deal"
        )


def id_withdrawal(id: str) -> tuple[str, str]:
    """Returns the reference and the body of the group that only uses up a payment id."""
    return f"withdrawn:{sha256(id.encode())[:20].hex()}", f'{{ Do id {quote(id)} "(do unit)" }}'


def first_cell(gateway: Gateway, query: str, *args: object) -> Any:
    return next((row[0] for row in gateway.query(f"SELECT {query} LIMIT 1", *args)), None)


def state_of_id(gateway: Gateway, id: str | None) -> str:
    """Returns the state that a payment id alone gives to every deal with it."""
    cell = functools.partial(first_cell, gateway)
    clients = "keys WHERE role IN ('client', 'operator') AND valid_to_index IS NULL"
    withdrawn, body = id_withdrawal(id or "")
    if not id or cell(REFUSAL_SQL, f"Group {body}", cell(f"min(subject) FROM {clients}")) != "E-ID":
        return "open"
    if cell("1 FROM transfers WHERE payment_id = ?", id):
        return "paid"
    return "withdrawn" if cell(USED_SQL, withdrawn) else "superseded"


def id_warnings(text: str, id_state: str) -> Iterator[str]:
    if first_clause(text, "id") and id_state in ID_WARNINGS:
        yield f"deal {quote(deal_reference(text))}: {ID_WARNINGS[id_state]}"


def deal_state(gateway: Gateway, d: Deal) -> tuple[str, str]:
    """Returns the states of a deal and of its id. Reads what ends a deal before what shows its
    execution, so that one that executes meanwhile is not reported as ended."""
    cell = functools.partial(first_cell, gateway)
    key = "subject FROM keys WHERE key_id = ?"
    state, sender = "open", cell(key, d.sender.key)  # hidden from a limited cosigner
    if not sender and not d.id:
        return "unknown", "unknown"
    if any(cell(f"{key} AND valid_to_index IS NOT NULL", p.key) for p in (d.sender, *d.cosigners)):
        state = "revoked"
    elif DEAL_IS_LATE in d.warnings and not cell(HELD_SQL):
        state = "expired"
    id_state = state_of_id(gateway, d.id)
    if id_state == "superseded" and not sender:
        return "unknown", "unknown"
    if id_state != "open":
        state = id_state
    if sender and cell(f"{USED_SQL} AND actor = ?", d.reference, sender):
        # Under a used reference, only a replay is not refused.
        if not cell(REFUSAL_SQL, d.text, sender):
            state = "executed"
        elif state not in ("paid", "superseded"):
            other = cell(REFUSAL_SQL, f"Group ref {quote(d.reference)} {{ }}", sender)
            state = "superseded" if other else "withdrawn"
    return state, id_state


def read_proposal(file: bytes) -> Thing | None:
    """Returns the command in the file of a deal, or None for any other bytes."""
    try:
        c: Thing = whole(file, read_command)
    except Refused:
        return None
    return c if c.cosigners and c.expires == 1 and is_deal_tag(c.request) else None


def want_proposal(file: bytes) -> Thing:
    if not isinstance(file, bytes | bytearray):
        raise TypeError(f"want the bytes of a deal's file, not a {type(file).__name__}")
    if proposal := read_proposal(bytes(file)):
        return proposal
    raise Refused("the file holds no deal: it is damaged, or a command with a request number")


class Dealer:
    """Reads and signs the deals of one ledger."""

    def __init__(self, gateway: Gateway, genesis: Thing, key: tuple[Any, bytes] | None) -> None:
        self._gateway, self._genesis, self._key = gateway, genesis, key

    def _signer(self) -> tuple[Any, bytes]:
        if not self._key:
            raise TypeError("a deal has to be signed: open the ledger with a key")
        return self._key

    def _sign(self, body: bytes) -> bytes:
        return bytes(self._signer()[0].sign(to_be_signed(COMMAND, self._genesis.ledger, body)))

    def _find_key(self, column: str, value: str) -> tuple[str, bytes] | None:
        """A limited reader finds the keys of other clients only in the genesis."""
        for name, public in self._gateway.query(CLIENT_KEY_SQL.format(column), value):
            return name, bytes.fromhex(public)
        for name, _, public in self._genesis.clients:
            if value == (name if column == "subject" else key_id(public).hex()):
                return name, public
        return None

    def _key_of(self, cosigner: str) -> bytes:
        if re.fullmatch("[0-9a-f]{16}", cosigner):
            return bytes.fromhex(cosigner)
        if found := self._find_key("subject", cosigner):
            return key_id(found[1])
        raise ValueError(f"no client {cosigner!r} is visible; a limited sender gives the key id")

    def _altered(self, id: bytes) -> str:
        return (
            f"bad signature of key {id.hex()}: the deal was altered, or is for another ledger than "
            f"{self._genesis.ledger.hex()}"
        )

    def _party(self, id: bytes, body: bytes, signature: bytes | None) -> Party:
        found = self._find_key("key_id", id.hex())
        if found and signature:
            message = to_be_signed(COMMAND, self._genesis.ledger, body)
            want(good_signature(found[1], message, signature), self._altered(id))
        return Party(id.hex(), found[0] if found else None, bool(signature))

    def _own(self, file: bytes) -> Thing:
        p, id = want_proposal(file), self._signer()[1]
        if p.key != id:
            raise Refused(
                f"the sender of the deal is key {p.key.hex()}, not {id.hex()}; the deal's state is "
                f"{self.read(file).state}"
            )
        # Ed25519 is deterministic.
        want(p.signature == self._sign(p.cosigned + b"deal"), self._altered(id))
        return p

    def propose(self, text: str, cosigners: Sequence[str], until: datetime.datetime | str) -> bytes:
        if isinstance(cosigners, str):
            raise TypeError("cosigners is a list of client names or key ids")
        deal_reference(text)
        if len(text.encode()) > 64 << 10:
            raise ValueError("the text of a deal has at most 64 KiB")
        since = datetime.datetime.fromisoformat(until_text(until)) - DEADLINE_EPOCH
        tag = DEAL_TAG + since // datetime.timedelta(milliseconds=1)
        id = self._signer()[1]
        ids = sorted({self._key_of(cosigner) for cosigner in cosigners} - {id})
        if not 0 < len(ids) == len(cosigners) <= COSIGNERS_MAX:
            raise ValueError(f"want 1 to {COSIGNERS_MAX} different cosigners besides the sender")
        terms = b"\3" + sized(text.encode()) + uvarint(0) + uvarint(len(ids)) + b"".join(ids)
        body = cosigned_body(id, tag, 1, terms)
        for warning in deal_warnings(text, tag):
            warn_caller(warning)
        return body + self._sign(body + b"deal") + UNSIGNED * len(ids)

    def read(self, file: bytes) -> Deal:
        deal = self._terms(file)
        try:
            deal.state, id_state = deal_state(self._gateway, deal)
            if deal.state not in ("open", "executed", "paid"):
                deal.warnings = [*deal.warnings, *id_warnings(deal.text, id_state)]
        except Problem as err:  # a query that the reader may not run leaves the state unknown
            if isinstance(err, Unavailable):
                raise
        return deal

    def _terms(self, file: bytes) -> Deal:
        p = want_proposal(file)
        sender = self._party(p.key, p.cosigned + b"deal", p.signature)
        cosigners = [
            self._party(id, p.cosigned, None if signature == UNSIGNED else signature)
            for id, signature in zip(p.cosigners, p.cosignatures)
        ]
        until = DEADLINE_EPOCH + datetime.timedelta(milliseconds=p.request - DEAL_TAG)
        ledger = self._genesis.ledger.hex()
        deal = Deal(ledger, sender, cosigners, p.text, deal_reference(p.text), until, p.gas)
        deal.id, deal.warnings = first_clause(p.text, "id"), list(deal_warnings(p.text, p.request))
        return deal

    def cosign(self, file: bytes, agreed: str) -> bytes:
        p, id = want_proposal(file), self._signer()[1]
        deal = self._terms(file)
        want(deal.text == agreed, f"the deal has another text than the agreed one: {p.text!r}")
        want(id in p.cosigners, f"the sender has not named key {id.hex()} as a cosigner")
        for warning in deal.warnings:
            warn_caller(warning)
        p.cosignatures[p.cosigners.index(id)] = self._sign(p.cosigned)
        return b"".join([p.cosigned, p.signature, *p.cosignatures])

    def numbered(self, file: bytes, request: int) -> bytes:
        """Returns the signed command of the client's own deal."""
        p = self._own(file)
        missing = [id.hex() for id, s in zip(p.cosigners, p.cosignatures) if s == UNSIGNED]
        want(not missing, f"the deal is not signed yet by {', '.join(missing)}")
        if is_late(p.request):
            warn_caller(DEAL_IS_LATE)
        body, others = cosigned_body(p.key, request, p.request, p.terms), b"".join(p.cosignatures)
        return body + self._sign(body + others) + others

    def withdrawal(self, file: bytes, *, cancel: bool) -> str:
        if self._signer()[1] not in want_proposal(file).cosigners:
            text = self._own(file).text
            if not cancel:  # the id stays free for another proposal
                return f"Group ref {quote(deal_reference(text))} {{ }}"
            if not first_clause(text, "id"):
                raise Refused("not cancelled: a deal without an id can only be withdrawn")
        deal = self._terms(file)
        if not deal.id:
            raise Refused(
                f"not withdrawn: the sender of the deal is key {deal.sender.key}, and without an "
                "id only the sender can withdraw it; ask for that, or rotate your key"
            )
        reference, body = id_withdrawal(deal.id)
        return f"Group ref {quote(reference)} {body}"

    def warn_after_withdrawal(self, file: bytes) -> None:
        """Says what an applied withdrawal has not ended."""
        p = want_proposal(file)
        if p.key != self._signer()[1]:
            return
        try:
            state = state_of_id(self._gateway, first_clause(p.text, "id"))
        except (Problem, OSError):  # an error would hide that the withdrawal was applied
            state = "unknown"
        for warning in id_warnings(p.text, state):
            warn_caller(warning)


# --- feed_changes ---------------------------------------------------------------------------------
# Checks the fields that pending=all adds to a line of the feed, as far as its command states them.
#
# The amounts of a change depend on the state, so only those that a new pending entry states are
# compared.


CHANGE_EVENTS = PENDING_EVENTS | {"Capture": "captured"}
ADDED_FIELDS = "force", "reverses_actor"


def without_additions(entry: Any) -> Any:
    """Returns a line as it is without pending=all."""
    line = {name: value for name, value in entry.items() if name != "pending_changes"}
    if "journal" in entry:
        kept = [{k: v for k, v in e.items() if k not in ADDED_FIELDS} for e in entry["journal"]]
        line["journal"] = kept
        if "command" not in entry:  # a late scheduled payment has the date of its deadline
            line["journal"] = [e | {"date": max(e["date"], entry["time"][:10])} for e in kept]
    return line


def additions_match(entry: Any, signed: Thing | None) -> bool:
    journal, changes = entry.get("journal", []), entry.get("pending_changes", [])
    if signed is None or signed.language != 3:
        ended = [("expired", e["reference"], e["actor"]) for e in entry.get("pending", [])]
        if signed is None:
            ended += [("captured", e["captures"], e["captures_actor"]) for e in journal]
        plain = all(e.keys().isdisjoint(ADDED_FIELDS) for e in journal)
        return plain and list(map(change_name, changes)) == ended
    if not journal and "pending" not in entry:  # refused, replayed, or about neither
        return not changes
    client = entry["command"].get("client")
    entries, rest = iter(journal), iter(changes)
    for s in read_statements(signed.text, client):
        if s.runs or s.verb == "Do":
            return True
        if s.verb not in PENDING_EVENTS and not added_fields_match(s, next(entries, {}), client):
            return False
        if s.verb in CHANGE_EVENTS and not change_matches(s, next(rest, None)):
            return False
    return next(rest, None) is None


def change_name(change: Any) -> tuple[str, str, str]:
    """The member pending calls a scheduled payment that has failed expired."""
    return change["event"].replace("failed", "expired"), change["reference"], change["actor"]


def added_fields_match(statement: Thing, told: Any, client: str | None) -> bool:
    actor = told.get("reverses_actor", client)
    expected = expected_actor(statement, actor) if statement.verb == "Reverse" else client
    return told.get("force", False) is statement.force and bool(actor == expected)


def change_matches(statement: Thing, told: Any) -> bool:
    reference = statement.target or statement.header["reference"]
    actor = expected_actor(statement, told and told["actor"])
    if not told or change_name(told) != (CHANGE_EVENTS[statement.verb], reference, actor):
        return False
    if statement.verb != "pending":
        return True
    by, lines = ("account", "side", "currency"), told["postings"]
    new = all(p["delta"] == p["amount"] for p in lines)
    # A change has one sum for each side, so leave out the sides that have a computed amount.
    swept = [[p[name] for name in by] for p in statement.postings if is_computed(p)]
    shown, written = (
        totals((p for p in postings if [p[name] for name in by] not in swept), *by)
        for postings in (lines, statement.postings)
    )
    return new and shown == written and is_balanced(lines)


# --- feed -----------------------------------------------------------------------------------------
# Follows the log, and checks each line against the bytes that the chain covers.


UNIX_EPOCH = datetime.datetime(1970, 1, 1, tzinfo=datetime.UTC)


def follow_log(
    gateway: Gateway,
    ledger: bytes,
    index: int,
    journal: str | None,
    pending: str | None = None,
    balances: bool = False,
) -> Iterator[dict[str, Any]]:
    option = ("&journal=all" if journal else "") + ("&pending=all" if pending else "")
    option += "&balances=1" if balances else ""
    before = ledger if index == 1 else None
    while True:
        try:
            with gateway.open(f"/v1/entries?from={index}&follow=1&payload=1{option}") as lines:
                # A line without an end is one that the connection broke in.
                for line in (line for line in lines if line.endswith(b"\n") and line.strip()):
                    try:
                        entry = json.loads(line)
                        hash = check_link(entry, index, before)
                        check_content(gateway, entry, journal, pending)
                        if balances:
                            entry["balances"] = [balance_of(b) for b in entry.get("balances", ())]
                    except (KeyError, TypeError, ValueError, AttributeError, struct.error) as err:
                        raise Refused(f"entry {index} is malformed: {err!r}") from err
                    before, index = hash, index + 1
                    yield entry
            pause(1)
        except LOST as err:
            pause(min(max(requested_pause(err), 1), RETRY_AFTER_MAX))


def check_link(entry: Any, index: int, before: bytes | None) -> bytes:
    """Requires an entry to be the next of the chain, and returns its hash."""
    want(entry["index"] == index, f"entry {index} was left out")
    before = before or unhex(entry["prev_hash"], 32)
    linked = entry.get("prev_hash", before.hex() if index == 1 else None) == before.hex()
    want(linked, f"entry {index} does not follow the one before it")
    epoch, turn = map(int, entry["term"].split("."))
    since = datetime.datetime.fromisoformat(entry["time"]) - UNIX_EPOCH
    h = Thing(term=epoch << 32 | turn, time=since // datetime.timedelta(milliseconds=1))
    h.payload_hash = unhex(entry["payload_hash"], 32)
    if entry["type"] not in TYPES:
        for h.type in range(len(TYPES), 256):  # the chain covers the number, not the name
            if chain_hash(before, index, h).hex() == entry["hash"]:
                raise too_new(f"the type of entry {index}")
    h.type = TYPES.index(entry["type"])
    hash = chain_hash(before, index, h)
    told = entry["term"], entry["time"], entry["hash"]
    want(told == (term_text(h.term), time_text(h.time), hash.hex()), f"entry {index} was altered")
    return hash


def check_content(gateway: Gateway, entry: Any, journal: str | None, pending: str | None) -> None:
    """Requires the decoded fields of an entry to be those of its payload."""
    altered = f"the content of entry {entry['index']} was altered"
    payload = unhex(entry.get("payload", ""))
    want(sha256(payload).hex() == entry["payload_hash"], altered)
    if entry["type"] == "key":  # the gateway describes it as a command, which nobody has signed
        entry.pop("command", None)
    signed = None
    if entry["type"] == "command":
        signed = check_signed_fields(entry, payload, altered)
    else:
        want("command" not in entry, altered)
    try:
        check_movements(without_additions(entry) if pending else entry, signed, journal, altered)
        want(additions_match(entry, signed) if pending else "pending_changes" not in entry, altered)
    except (Refused, KeyError, TypeError, ValueError):
        refuse_newer_rules(gateway, entry["index"])
        raise


def check_signed_fields(entry: Any, payload: bytes, altered: str) -> Thing:
    """Requires the command of a line to be the one that was signed, and returns that."""
    signed, told = whole(payload, read_command), entry["command"]
    want((told["key"], int(told["request"])) == (signed.key.hex(), signed.request), altered)
    caller, rest = cut_caller(signed.text) if signed.language == 3 else (None, signed.text)
    has_clauses = rest != signed.text
    # A ledger whose rules lack a clause refuses it, and shows it as a part of the text.
    if "caller" in told or told["status"] == "applied" or told.get("text") != signed.text:
        want(told.get("caller") == caller, altered)
        signed.text = rest
    if told.get("text", "") != signed.text:
        keyed = signed.language == 3 and has_idempotency_key(signed.text)
        wraps = rest.lstrip().startswith("Group") or told["status"] != "applied"
        want(keyed or (has_clauses and wraps), altered)
        told["text"] = (without_idempotency_key if keyed else unwrapped)(signed.text)
    return signed


def check_movements(entry: Any, signed: Thing | None, journal: str | None, altered: str) -> None:
    """Requires the movements of a line to follow from its command, by the rules known here."""
    day = entry["time"][:10]
    if entry["type"] in ("noop", "term-start"):
        want(is_deadline_step(entry, day), altered)
        return
    if signed is None:
        want(entry.keys().isdisjoint(("journal", "pending")), altered)
        return
    told = entry["command"]
    client = told.get("client")
    if "pending" in entry:
        applied = signed.language == 3 and told["status"] == "applied"
        want(applied and pending_matches(signed.text, entry["pending"], client), altered)
    if "journal" in entry:
        if signed.language == 3:
            matches = journal_matches(signed.text, entry["journal"], day, client)
        else:
            matches = bool(journal) and is_plain_entry(entry["journal"], day)
        want(matches and told["status"] == "applied", altered)


# --- lists ----------------------------------------------------------------------------------------
# The postings and the open holds of an account, read a page at a time.


PAGE_ROWS = 1000
ACCOUNT_SQL = "SELECT kind FROM accounts WHERE name = ? LIMIT 1"
POSTINGS_SQL = (
    "SELECT log_index, op, side, amount, currency, balance_after, actor, reference, date, memo, "
    "committed_at FROM postings WHERE account = ? AND log_index >= ? {after}"
)
HOLDS_SQL = (
    "SELECT log_index, reference, side, p.currency, sum(p.amount), p.actor, holder, expires_at "
    "FROM pending_postings p JOIN pending_entries USING (reference, log_index) "
    "WHERE account = ? AND p.state = 'pending' AND log_index >= ? {after} "
    "GROUP BY 1, 2, 3, 4, 6, 7, 8"
)


@dataclass(frozen=True)
class AccountPosting:
    """A debit or a credit of an account."""

    index: int
    side: Literal["debit", "credit"]
    amount: Decimal | Fraction
    currency: str
    balance_after: Decimal | Fraction
    client: str | None  # None if it is hidden from a limited reader
    reference: str | None
    date: datetime.date
    memo: str | None
    committed_at: datetime.datetime


@dataclass(frozen=True)
class OpenHold:
    """The amount that a pending entry still has on one side of an account, in one currency."""

    index: int
    reference: str
    side: Literal["debit", "credit"]
    amount: Decimal | Fraction
    currency: str
    client: str | None  # None, like holder, if it is hidden from a limited reader
    holder: str | None
    expires_at: datetime.datetime | None


def require_account(gateway: Gateway, account: str, at: int | None) -> Any:
    """Raises Problem unless an account exists. Returns the result of ACCOUNT_SQL."""
    found = run_query(gateway, ACCOUNT_SQL, (account,), at=at)
    if not found["rows"]:
        raise coded_problem(404, "E-NOACCT", f"there is no account {account!r}")
    return found


def require_currency(gateway: Gateway, currency: str, at: int) -> None:
    if not gateway.query("SELECT 1 FROM currencies WHERE name = ?", currency, at=at):
        raise coded_problem(404, "E-CURRENCY", f"there is no currency {currency!r}")


def account_rows(
    gateway: Gateway, sql: str, key: str, account: str, start: int, at: int | None
) -> Iterator[list[Any]]:
    """Yields the rows of one state. key lists their first columns, which identify a row."""
    quote_name(account, "account")
    at = require_account(gateway, account, at)["head"]["index"]
    after, cursor = "", list[Any]()
    while True:
        page = f"{sql.format(after=after)} ORDER BY {key} LIMIT {PAGE_ROWS}"
        rows = run_query(gateway, page, (account, start, *cursor), at=at)["rows"]
        yield from rows
        if len(rows) < PAGE_ROWS:
            return
        cursor = rows[-1][: key.count(",") + 1]
        start, after = cursor[0], f"AND ({key}) > ({', '.join('?' * len(cursor))})"


def postings_of(
    gateway: Gateway, account: str, start: int, at: int | None
) -> Iterator[AccountPosting]:
    for row in account_rows(gateway, POSTINGS_SQL, "log_index, op", account, start, at):
        index, _, side, amount, currency, balance, client, reference, date, memo, committed = row
        yield AccountPosting(
            index=index,
            side="debit" if side == "D" else "credit",
            amount=parse_amount(amount),
            currency=currency,
            balance_after=parse_amount(balance),
            client=client,
            reference=reference,
            date=datetime.date.fromisoformat(date),
            memo=memo,
            committed_at=datetime.datetime.fromisoformat(committed),
        )


def open_holds_of(gateway: Gateway, account: str, at: int | None) -> Iterator[OpenHold]:
    key = "log_index, reference, side, p.currency"
    for row in account_rows(gateway, HOLDS_SQL, key, account, 1, at):
        index, reference, side, currency, amount, client, holder, expires = row
        yield OpenHold(
            index=index,
            reference=reference,
            side="debit" if side == "D" else "credit",
            amount=parse_amount(amount),
            currency=currency,
            client=client,
            holder=holder,
            expires_at=datetime.datetime.fromisoformat(expires) if expires else None,
        )


# --- numbering ------------------------------------------------------------------------------------
# The request numbers of one client, which all calls of a Ledger share.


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


# --- query_binding --------------------------------------------------------------------------------
# Checks that a query receipt is for the statement that was sent.


def argument_value(arg: Any) -> tuple[str, object]:
    """Returns the type and value of an argument, as it is sent or as a receipt has it."""
    if isinstance(arg, bool):
        return "boolean", str(arg).lower()
    if isinstance(arg, int | float):
        integer = isinstance(arg, int) and -(2**63) <= arg < 2**63
        return "integer" if integer else "amount", Fraction(str(arg))
    if not isinstance(arg, dict):
        return "null" if arg is None else "text", arg
    kind, text = arg["type"], arg.get("value")
    if kind in ("null", "any") or text is None:
        return kind.replace("any", "null"), arg.get("hex")
    if kind in ("integer", "index", "amount"):
        return kind, Fraction(text.replace(",", "").replace("%", "/"))
    return kind, float(text) if kind == "real" else text.lower() if kind == "bytes" else text


def fetch_query_receipt(
    gateway: Gateway, ledger: bytes, body: dict[str, Any], limited: bool
) -> bytes:
    """Returns the verified receipt of the question in the body of a request."""
    times = re.match(r"SET STATEMENT parameters = '([a-z,]*)' FOR ", body["sql"])  # declare_times
    sql = body["sql"][times.end() :] if times else body["sql"]
    if HAS_SETTINGS.match(sql):
        raise ValueError("pass settings as dialect and timezone, and not in the statement")
    with gateway.open("/v1/query/receipt", body) as response:
        text = response.read()
        for warning in cast(Any, response).headers.get_all("Juno-Warning", ()):
            warn_caller(warning)
    q = verify_query(text, ledger)
    settings = {name: body[name] for name in ("dialect", "timezone") if name in body}
    if settings.get("dialect") == "juno":
        del settings["dialect"]
    if times:
        settings["parameters"] = times[1]
    if "scope" in q.settings:
        want(limited, "the receipt is limited to some accounts; pass limited=True to accept that")
        settings["scope"] = q.settings["scope"]
    blanks = " \t\r\n"
    want(q.sql.lstrip(blanks) == sql.lstrip(blanks), "the receipt is of another statement")
    want(q.settings == settings, "the receipt has other settings")
    want(q.at == body.get("at", q.at), f"the receipt was asked at entry {q.at}")
    try:
        same = list(map(argument_value, q.args)) == list(map(argument_value, body["args"]))
    except (ValueError, ZeroDivisionError):
        same = False
    want(same and not any("name" in arg for arg in q.args), "the receipt has other arguments")
    return text


# --- passed_numbers -------------------------------------------------------------------------------
# Proves that a command with a number that is too old was never executed.


NUMBERS_WINDOW = 4096  # how far a usable number may lie below the client's highest one
PASSED_SQL = (
    "SELECT subject FROM keys WHERE key_id = ?1 AND subject = ?2"
    " AND EXISTS (SELECT 1 FROM commands WHERE client = ?2 AND request_id > ?3)"
    " AND NOT EXISTS (SELECT 1 FROM commands WHERE client = ?2 AND request_id = ?4)"
)


def is_passed(gateway: Gateway, ledger: bytes, payload: bytes) -> bool:
    """Says whether a query receipt proves that the log has no command under the payload's number,
    and one so far ahead that it never will. A failover causes that, because the new primary skips
    the numbers of the old one."""
    try:
        sent = whole(payload, read_command)
        known = gateway.ask(f"/v1/keys/{sent.key.hex()}")
        # Any later number will do. The command of the highest one may not be committed yet.
        window_end = sent.request + NUMBERS_WINDOW
        if int(known["highest_request"]) <= window_end:
            return False
        args = [sent.key.hex(), known["client"], window_end, sent.request]
        text = fetch_query_receipt(gateway, ledger, {"sql": PASSED_SQL, "args": args}, False)
        return bool(verify_query(text, ledger).rows)
    except (Problem, Refused, *LOST):
        return False


# --- pending --------------------------------------------------------------------------------------
# Pending entries, as Ledger.lookup_pending returns them.


@dataclass(frozen=True)
class PendingPosting:
    """One line of a pending entry. amount is what is still pending."""

    account: str
    side: Literal["debit", "credit"]
    amount: Decimal | Fraction
    currency: str
    captured: Decimal | Fraction
    released: Decimal | Fraction


@dataclass(frozen=True)
class PendingEntry:
    """A pending entry in the ledger, also after it has ended."""

    index: int  # of the command that placed it
    client: str | None  # None, like holder, if it is hidden from a limited reader
    reference: str
    holder: str | None
    state: Literal["pending", "captured", "voided", "expired"]
    scheduled: bool
    expires_at: datetime.datetime | None
    memo: str | None
    tags: dict[str, str]
    committed_at: datetime.datetime
    ended_index: int | None
    code: str | None  # why a scheduled payment expired instead of being captured
    postings: list[PendingPosting]
    life: list[PaymentEvent] = field(default_factory=list, compare=False)  # as in JournalEntry


def pending_posting_of(p: Any) -> PendingPosting:
    amount, captured, released = (parse_amount(p[f]) for f in ("amount", "captured", "released"))
    return PendingPosting(p["account"], p["side"], amount, p["currency"], captured, released)


def pending_entry_of(e: Any) -> PendingEntry:
    return PendingEntry(
        index=e["index"],
        client=e["client"],
        reference=e["reference"],
        holder=e["holder"],
        state=e["state"],
        scheduled=e["scheduled"],
        expires_at=datetime.datetime.fromisoformat(e["expires_at"]) if e["expires_at"] else None,
        memo=e["memo"],
        tags=e["tags"] or {},
        committed_at=datetime.datetime.fromisoformat(e["committed_at"]),
        ended_index=e["ended_index"],
        code=e["code"],
        postings=[pending_posting_of(p) for p in e["postings"]],
        life=[payment_event_of(event) for event in e.get("life", ())],
    )


# --- signed_batches -------------------------------------------------------------------------------
# Batches that the client signs (docs/internals/FORMATS.md).
#
# A conflict may be about any of a batch's request numbers, and is not proven. Instead the first
# command has an idempotency key, so the batch is applied once however often it is signed. Of
# independent commands, each has one.


ATOMIC_HEAD = b"\2"  # the version of the head; a command begins with 1
EACH_HEAD = b"\0\1"  # a mark, and the version of the head of independent commands
EACH_TEXT_BYTES_MAX = 512 << 10  # a gateway takes only few larger batches at once
LONG_BATCH_MIN = 1025  # more commands than fit beside others in the ledger's window of numbers
LONG_BATCH_GAP = 1 << 22  # more numbers than other workers use while such a batch is on its way


def far_ahead(number: int) -> int:
    """Returns the first request number of a long batch, given the next unused one."""
    return number + LONG_BATCH_GAP + secrets.randbelow(LONG_BATCH_GAP)


def keyed_texts(texts: Sequence[str], key: str) -> list[str]:
    """Gives the first command a key, and a digest of all. Ledgers keep that: it must not change."""
    digest = sha256(b"juno1/client-batch", "\n".join(texts).encode())[:16].hex()
    return [in_group(f'Group key {quote(key)} digest "{digest}"', texts[0]), *texts[1:]]


def root_of(payloads: Sequence[bytes]) -> bytes:
    """Returns the root of the Merkle tree over payloads (RFC 6962)."""
    level = [sha256(b"\0", payload) for payload in payloads]
    while len(level) > 1:
        odd = level[-1:] if len(level) % 2 else []
        level = [sha256(b"\1", *pair) for pair in zip(level[::2], level[1::2])] + odd
    return level[0]


def sign_batch(
    key: tuple[Any, bytes],
    ledger: bytes,
    first: int,
    tag: int,
    texts: Sequence[str],
    head: bytes = ATOMIC_HEAD,
) -> bytes:
    """Returns the bytes of a batch of commands, numbered from first."""
    secret, id = key
    start, expires = b"\1\1" + id, uvarint(tag)
    commands = [
        start + uvarint(number) + expires + bytes([language_of(text)]) + sized(text.encode())
        for number, text in enumerate(texts, first)
    ]
    body = head[-1:] + id + uvarint(first) + uvarint(len(commands)) + root_of(commands)
    signature = secret.sign(to_be_signed(BATCH, ledger, body))
    return b"".join([head[:-1], body, signature, *map(sized, commands)])


def first_texts(texts: Sequence[str], most: int) -> Sequence[str]:
    """Returns the independent commands that make the next batch. A program begins one, because only
    the first outcome can have a notice beside its value."""
    most, size = min(most, LONG_BATCH_MIN - 1), 0
    for i, text in enumerate(texts[:most]):
        if size > EACH_TEXT_BYTES_MAX or (i and re.search(r'\b(Do|run)\s*"[^A-Za-z]', text)):
            return texts[:i]
        size += len(text.encode())
    return texts[:most]


def first_commands(payload: bytes, count: int) -> list[bytes]:
    r = Reader(payload.removeprefix(EACH_HEAD[:1]))
    read_batch_head(r)
    return [r.sized(512 << 10) for _ in range(count)]


def first_command(payload: bytes) -> bytes:
    return first_commands(payload, 1)[0]


def post_batch(gateway: Gateway, path: str, payload: bytes) -> Any:
    try:
        return gateway._ask_write(path, {"batch": base64.b64encode(payload).decode()})
    except Problem as err:
        first = tagged_request(first_command(payload)) if err.status == 409 else None
        if first is None:
            raise
        old = NumberTooOld(
            f"409: the gateway says that the requests from {first} on are used or too old, "
            "which cannot be verified: check that the batch is not in the log before you send it "
            "again"
        )
        old.details = err.details
        raise old from None


def submit_each_once(gateway: Gateway, payload: bytes, count: int) -> list[Outcome]:
    """Returns the outcomes up to the first command for which the batch's budget did not suffice."""
    outcomes: list[Outcome] = post_batch(gateway, "/v1/batches/each", payload)["outcomes"]
    if len(outcomes) != count:
        raise Unavailable(f"the gateway has {len(outcomes)} outcomes for {count} commands")
    for i, command in enumerate(first_commands(payload, count)):
        if i and outcomes[i].get("code") == "E-BATCH":
            return outcomes[:i]
        outcomes[i]["command"] = base64.b64encode(command).decode()
    return outcomes


def submit_batch_once(gateway: Gateway, payload: bytes) -> Outcome:
    """The command of the outcome is the first of the batch."""
    outcome: Outcome = post_batch(gateway, "/v1/batches", payload)
    outcome["command"] = base64.b64encode(first_command(payload)).decode()
    return outcome


# --- trials ---------------------------------------------------------------------------------------
# Dry runs, which execute a command on the newest state and log nothing.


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


# --- turns ----------------------------------------------------------------------------------------
# Orders the writes of one Ledger, so that a long batch does not outdate the numbers of others.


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


# --- ledger ---------------------------------------------------------------------------------------
# The client of a ledger behind a gateway.


RENUMBERINGS_MAX = 64  # how often one call is signed before it gives up
OUTCOMES_KEPT = 1024  # receipt(index) knows the commands of so many outcomes

WriteArguments = ParamSpec("WriteArguments")


def declinable(
    method: Callable[Concatenate["Ledger", WriteArguments], Outcome],
) -> Callable[Concatenate["Ledger", WriteArguments], Outcome]:
    """Makes a write raise its refusal. The private methods that it calls return refusals."""

    @functools.wraps(method)
    def write(self: "Ledger", /, *args: Any, **options: Any) -> Outcome:
        try:
            outcome = method(self, *args, **options)
        except Problem as err:
            if str(err.details.get("code")).startswith("E-") and not isinstance(err, LOST):
                raise Declined(err.details) from err
            raise
        if outcome["status"] != "applied":
            raise Declined(outcome)
        return outcome

    return write


class Ledger(Gateway, Commands[Outcome]):
    """A ledger behind a gateway (juno gateway DIR). Threads may share one.

    ledger = Ledger("http://127.0.0.1:7180", key="books/keys/alice.key")
    ledger.post([debit("alice", 10, "USD"), credit("bob", 10, "USD")], reference="order-17")
    ledger.query("SELECT name, balance FROM accounts WHERE name = ?", "bob")
    """

    def __init__(
        self,
        url: str | Sequence[str],
        key: str | os.PathLike[str] | None = None,
        token: str | None = None,
        pinned: bytes | EllipsisType = ...,
        *,
        timeout: float | None = None,
    ) -> None:
        """url is one gateway or several. key is a file with the client's key; pinned is the
        ledger's hash, if you know it. timeout limits each call, with its retries, in seconds.
        A refused write raises Declined, except in apply_each and dry_run."""
        wanted = unless_none(pinned, "pinned", "to let the gateway choose the ledger")
        super().__init__(url, token, timeout)
        self.key = read_key(key) if key else None
        self._cosigners: list[tuple[Any, bytes]] = []  # in the order of their key ids
        self._numbers, self._turns = RequestNumbers(), Turns()
        self._rules: set[int] = set()  # the rules versions that the ledger is known to have
        self._outcomes: collections.deque[Outcome] = collections.deque(maxlen=OUTCOMES_KEPT)
        with deadline_after(timeout):
            genesis = base64.b64decode(self._get("/v1/genesis")["genesis"])
            self._genesis = whole(genesis, read_genesis)
            self.hash: bytes = self._genesis.ledger
            want(wanted in (None, self.hash), f"{self.url} serves ledger {self.hash.hex()}")
            if self.key:
                with contextlib.suppress(Problem, *LOST):  # the key may be enrolled later
                    known = self._get(f"/v1/keys/{self.key[1].hex()}")
                    self._numbers.free_at_open = int(known["next_request"])

    def with_options(
        self,
        *,
        timeout: float | None | EllipsisType = ...,
        cosigners: Sequence[str | os.PathLike[str]] | EllipsisType = ...,
        balances: bool | EllipsisType = ...,
        read: Literal["quorum", "local"] | EllipsisType = ...,
    ) -> "Ledger":
        """Returns the ledger with another timeout, or with key files that cosign each write. With
        balances, an applied outcome has the balances that its write left. With read="local", one
        node answers reads, also during an outage, and may lack acknowledged writes. Both ledgers
        share their connections and request numbers, so this is cheap enough for a single call."""
        other = copy.copy(self)
        if not isinstance(read, EllipsisType):
            if read not in ("quorum", "local"):
                raise ValueError(f'read is "quorum" or "local", not {read!r}')
            other._reading = read
        if not isinstance(balances, EllipsisType):
            other._wants_balances = balances
        if not isinstance(timeout, EllipsisType):
            other._timeout = checked_timeout(timeout)
        if isinstance(cosigners, EllipsisType):
            return other
        if not self.key:
            raise TypeError("cosigners need a ledger that is opened with a key")
        if isinstance(cosigners, str):
            raise TypeError("cosigners is a list of key files")
        other._cosigners = sorted(map(read_key, cosigners), key=lambda key: key[1])
        ids = {id for _, id in other._cosigners} - {self.key[1]}
        if len(ids) != len(other._cosigners) or len(ids) > COSIGNERS_MAX:
            raise ValueError(f"want at most {COSIGNERS_MAX} different cosigners besides the sender")
        return other

    def __enter__(self) -> "Ledger":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    @property
    def next(self) -> int:
        """The next request number. Once it is set, numbers are the caller's: a number with the same
        text is a retry, and with another text an error. Setting 0 makes them automatic again."""
        return self._numbers.next

    @next.setter
    def next(self, number: int) -> None:
        self._numbers.next, self._numbers.explicit = number, number != 0

    def _skip_used_numbers(self, id: bytes, lag: int = 0) -> None:
        self._numbers.skip_used(self.ask(f"/v1/keys/{id.hex()}"), lag)

    def sign(self, text: str, language: int | None = None, expires: int = 0) -> bytes:
        """Returns the bytes of a command. They can be submitted again and again, and run once.
        expires is the last log index at which the command may execute."""
        if not self.key:
            raise TypeError("a command has to be signed: open the ledger with a key")
        # An expiry takes the place of the tag that tells this call from an equal one of another
        # program with the same key, so something else has to identify the call.
        if expires is None:
            raise TypeError("expires is None: set it, or leave it out for a command without expiry")
        if expires and not self._numbers.explicit and not is_idempotent(text):
            raise ValueError(
                'a command that expires needs a reference: write Post ref "NAME" …, or '
                'Group ref "NAME" { … }'
            )
        secret, id = self.key
        language = only_language_of(text) if language is None else language
        rest = uvarint(expires or (0 if self._numbers.explicit else new_call_tag()))
        rest += bytes([language]) + sized(text.encode())
        if self._cosigners:  # the long form, without a gas limit
            rest += bytes([0, len(self._cosigners)]) + b"".join(id for _, id in self._cosigners)
        if not self.next:
            retry_read(self, lambda: self._skip_used_numbers(id, NUMBERS_LAG_MAX))
        body = bytes([1, 2 if self._cosigners else 0]) + id + uvarint(self._numbers.take(1)) + rest
        statement = to_be_signed(COMMAND, self.hash, body)
        others = b"".join(cosigner.sign(statement) for cosigner, _ in self._cosigners)
        return body + secret.sign(to_be_signed(COMMAND, self.hash, body + others)) + others

    @declinable
    def submit(self, payload: bytes, tries: int | None = None) -> Outcome:
        """Returns the outcome of a signed command, batch or deal. Raises Declined if it is refused,
        another Problem if it is not in the log, and Unknown if nobody answers in time."""
        return self._submit(payload, tries)

    def _submit(self, payload: bytes, tries: int | None = None) -> Outcome:
        if read_proposal(payload):
            return self._submit_deal(payload, tries)
        taken = functools.partial(prove_taken, self, self.hash, payload)
        attempt = functools.partial(submit_once, self, payload, taken)
        if payload.startswith(ATOMIC_HEAD):
            attempt = functools.partial(submit_batch_once, self, payload)
        with deadline_after(self._timeout):
            try:
                outcome = until_known(attempt, tries, Unknown(payload))
            except NumberTooOld as err:
                if is_passed(self, self.hash, payload):
                    raise NumberUsed("409: the request number can never be used") from err
                raise
        self._outcomes.append(outcome.copy())
        return outcome

    @declinable
    def send(self, text: str, tries: int | None = None) -> Outcome:
        """Signs a command and submits it. It signs again only if that cannot execute the command
        twice: another one provably has its number, or it has a reference."""
        warn_of_empty_group(text)
        with deadline_after(self._timeout):
            self._require_rules(*newest_clause(text))
            return self._send(text, tries)

    def _send(self, text: str, tries: int | None = None) -> Outcome:
        with deadline_after(self._timeout), self._turns.take(alone=False):
            # A reference makes it safe to sign again, so it can risk a number that is too old.
            asks = self._numbers.doubted or not (self.next and is_idempotent(text))
            return self._renumbering(text, lambda: self._submit(self.sign(text), tries), asks)

    def _renumbering(self, text: str, attempt: Callable[[], Fetched], asks: bool = True) -> Fetched:
        """Repeats an attempt, which signs and submits what begins with text, as send describes."""
        lag, signed = NUMBERS_LAG_MAX, 0
        while True:
            if (asks or signed) and self.key and not self._numbers.explicit:
                with contextlib.suppress(Problem, *LOST):  # submit retries, and reports failures
                    self._skip_used_numbers(self.key[1], lag)
                if not self.next:
                    self._numbers.skip_to(self._numbers.free_at_open)
            lag, signed = 0, signed + 1
            try:
                return attempt()
            except (NumberUsed, NumberTooOld) as err:
                safe = isinstance(err, NumberUsed) or is_idempotent(text)
                if not safe or signed == RENUMBERINGS_MAX:
                    raise
            except Unknown:
                self._numbers.doubted = True  # a new primary may have skipped these numbers
                raise

    def _send_batch(self, signer: tuple[Any, bytes], texts: list[str], key: str | None) -> Outcome:
        """Is send for an atomic batch."""
        explicit = self._numbers.explicit  # then the same numbers and texts are a retry
        if key or not explicit:
            texts = keyed_texts(texts, key or secrets.token_hex(16))
        long = len(texts) >= LONG_BATCH_MIN and not explicit

        def attempt() -> Outcome:
            if not self.next:
                self._skip_used_numbers(signer[1])
            first = far_ahead(self.next) if long else self._numbers.take(len(texts))
            tag = 0 if explicit else new_call_tag()
            outcome = self._submit(sign_batch(signer, self.hash, first, tag, texts))
            # Only now: a later number in the log would outdate the batch.
            self._numbers.skip_to(first + len(texts))
            return outcome

        with self._turns.take(alone=long):
            return self._renumbering(texts[0], attempt)

    @property
    def _dealer(self) -> Dealer:
        return Dealer(self, self._genesis, self.key)

    def propose(
        self, command: str | Batch, *, cosigners: Sequence[str], until: datetime.datetime | str
    ) -> bytes:
        """Returns the file of a deal: a command with a reference, which others cosign with their
        own keys, and which submit then sends. A cosigner is a client's name or a key id."""
        with deadline_after(self._timeout):
            self._require_rules("a deal", RULES_PARTIES)
            text = deal_text(command)
            self._require_rules(*newest_clause(text))
            return self._dealer.propose(text, cosigners, until)

    def read_deal(self, file: bytes) -> Deal:
        """Returns everything that cosign would sign, and the deal's state. Check the sender, the
        deadline and the warnings."""
        with deadline_after(self._timeout):
            return self._dealer.read(file)

    def cosign(self, file: bytes, agreed: str | Batch) -> bytes:
        """Returns the file with the client's cosignature. Raises Refused for any other text."""
        with deadline_after(self._timeout):
            return self._dealer.cosign(file, deal_text(agreed))

    @declinable
    def withdraw_deal(self, file: bytes) -> Outcome:
        """Uses up the reference of the client's deal, or the id of one that it cosigns. If that is
        applied, this file never is. Warns if another proposal has executed or still can."""
        with deadline_after(self._timeout):
            outcome = self._send(self._dealer.withdrawal(file, cancel=False))
            if outcome["status"] == "applied":
                self._dealer.warn_after_withdrawal(file)
            return outcome

    @declinable
    def cancel_deal(self, file: bytes) -> Outcome:
        """Uses up the id of a deal. If that is applied, no proposal with the id ever is."""
        with deadline_after(self._timeout):
            return self._send(self._dealer.withdrawal(file, cancel=True))

    def _submit_deal(self, file: bytes, tries: int | None) -> Outcome:
        def attempt() -> Outcome:
            if self.key and not self.next:
                self._skip_used_numbers(self.key[1])
            try:
                return self._submit(self._dealer.numbered(file, self._numbers.take(1)), tries)
            except Problem as err:
                if err.status != NumberUsed.status or self._numbers.explicit:
                    raise
                raise NumberUsed(str(err)) from err  # a deal executes once under any numbers

        with deadline_after(self._timeout), self._turns.take(alone=False):
            return self._renumbering("", attempt)

    def _send_first(self, signer: tuple[Any, bytes], texts: Sequence[str]) -> list[Outcome]:
        """Is send for a batch of independent commands with keys. It may leave out the last ones."""

        def attempt() -> list[Outcome]:
            first, tag = self._numbers.take(len(texts)), new_call_tag()
            payload = sign_batch(signer, self.hash, first, tag, texts, EACH_HEAD)
            once = functools.partial(submit_each_once, self, payload, len(texts))
            return until_known(once, None, Unknown(b""))

        with self._turns.take(alone=False):
            outcomes = self._renumbering(texts[0], attempt)
        self._outcomes.extend(outcome.copy() for outcome in outcomes)
        return outcomes

    def _send_each(self, texts: Sequence[str], outcomes: list[Outcome]) -> None:
        """Adds the outcome of each command to an empty list, as soon as it is known."""
        # A batch has no cosigners, and could not repeat just some of the caller's numbers.
        signer, most = None if self._cosigners or self._numbers.explicit else self.key, len(texts)
        while signer and len(outcomes) < len(texts):
            known = self._send_first(signer, first_texts(texts[len(outcomes) :], most))
            outcomes += known
            most = 2 * len(known)
        for text in texts[len(outcomes) :]:
            outcomes.append(self._send(text))

    def _require_rules(self, what: str, least: int) -> None:
        if what and least not in self._rules and require_atomic(self, what, least):
            self._rules.add(least)

    def _require_rules_of(self, writes: Sequence[Write]) -> None:
        for rules, needs in {w.rules: w.needs for w in writes if w.needs}.items():
            self._require_rules(needs, rules)

    @declinable
    def _write(self, write: Write, key: Identifier) -> Outcome:
        warn_of_empty_group(write.text)
        return self._send_write(write, key_of(key, [write]))

    def _send_write(self, write: Write, key: str | None) -> Outcome:
        with deadline_after(self._timeout):
            self._require_rules(write.needs, write.rules)
            if self.key:
                return self._send(write.with_key(key) if key else write.text)
            outcome: Outcome = self._have_signed(write.method, write.path, write.body, key)
            return outcome

    def _have_signed(self, method: str, path: str, body: object, key: str | None) -> Any:
        """Sends a write that the gateway signs."""
        if len(self._addresses.urls) > 1:  # under earlier rules each gateway has its own keys
            self._require_rules("an unsigned write through several gateways", RULES_JOURNAL)
        key = key or secrets.token_hex(16)
        attempt = functools.partial(self._ask_write, path, body, method, key)
        return until_known(attempt, None, Unknown(b"", key))

    @property
    def dry_run(self) -> Commands[Trial]:
        """Has the typed writes, which here change nothing and return the result they would have.

        ledger.dry_run.capture("auth-1", amount=58, currency="USD")["status"]
        """
        return ForwardedCommands(self._try)

    def _try(self, write: Write, key: Identifier) -> Trial:
        if key not in (None, ...):
            raise TypeError("a dry run takes no idempotency_key")
        signers = [self.key, *self._cosigners] if self.key else []
        with deadline_after(self._timeout):
            self._require_rules(write.needs, write.rules)
            return try_command(self, [id for _, id in signers], write)

    def post_all(
        self, entries: Iterable[NewEntry], *, idempotency_key: Identifier = ...
    ) -> Outcome:
        """Posts up to 110,000 journal entries, all or none. If one is refused, the details of
        Declined have its place in entry."""
        return self._apply_all(entry_writes(entries), idempotency_key, as_group=True)

    def apply_all(self, batch: Batch, *, idempotency_key: Identifier = ...) -> Outcome:
        """Applies up to 110,000 commands of any kind in order, all or none. If one is refused, the
        details of Declined have its place in entry."""
        return self._apply_all(writes_of(batch), idempotency_key, as_group=bool(self._cosigners))

    @declinable
    def _apply_all(self, writes: list[Write], given: Identifier, as_group: bool) -> Outcome:
        """as_group signs the writes as one command if they fit."""
        if not writes:
            raise ValueError("a batch has no entries")
        key = key_of(given, writes)
        with deadline_after(self._timeout):
            self._require_rules_of(writes)
            if not self.key:
                return self._send_write(batch_write(writes), key)
            if as_group and fits_group(writes):
                return name_refused_entry(self._send_write(batch_write(writes), key), len(writes))
            if self._cosigners:
                raise ValueError("a cosigned batch is one Group: at most 65,000 bytes, no groups")
            return self._send_batch(self.key, [w.text for w in writes], key)

    def apply_each(self, batch: Batch, *, idempotency_key: Identifier = ...) -> list[Outcome]:
        """Applies up to 10,000 commands, and returns the outcome of each. A refusal does not stop
        the others. After Unknown, some may have been applied."""
        writes = writes_of(batch)
        key = key_of(idempotency_key, writes) or secrets.token_hex(16)
        if len(writes) > EACH_ENTRIES_MAX:
            raise ValueError(f"apply_each takes at most {EACH_ENTRIES_MAX} commands")
        outcomes: list[Outcome] = []
        with deadline_after(self._timeout):
            self._require_rules_of(writes)
            if writes and not self.key:
                answer = self._have_signed("POST", "/v1/batches/each", batch_body(writes), key)
                return list(answer["outcomes"])
            try:
                if writes:  # use the key itself too, so that apply_all cannot also pay under it
                    claim = self._send(in_group(f"Group key {quote(key)}", "(now)"))
                    if claim.get("code") == "E-IDEMPOTENCY":
                        return [claim] * len(writes)
                # No key of a caller has a space.
                self._send_each([w.with_key(f"{key} {i}") for i, w in enumerate(writes)], outcomes)
            except (Unknown, Problem, *LOST) as err:
                if outcomes or isinstance(err, Unknown):
                    raise Unknown(b"", key) from err
                raise
        return outcomes

    def _get(self, path: str, **parameters: object) -> Any:
        given = {name: value for name, value in parameters.items() if value is not None}
        target = f"{path}?{urllib.parse.urlencode(given)}" if given else path
        return self._ask_read(target)

    def balance(self, account: str, currency: str, *, at: int | None = None) -> Balance:
        """Returns one balance, which is zero if the account never held the currency. Raises
        Problem if the account or the currency does not exist."""
        quote_name(account, "account")
        with deadline_after(self._timeout):
            page = self._get("/v1/balances", account=account, at=at)
            for b in page["balances"]:
                if b["currency"] == currency:
                    return balance_of(b)
            [[kind]] = require_account(self, account, page["index"])["rows"]
            require_currency(self, currency, page["index"])
        zero = Decimal(0)
        return Balance(account, kind, currency, zero, zero, zero, zero, zero, version=0)

    def total(self, account: str, currency: str, *, at: int | None = None) -> Decimal | Fraction:
        """Returns the total of an account and those below it, in the sign of its kind. Raises
        Problem if none of them exists, or if the currency does not."""
        quote_name(account, "account")
        with deadline_after(self._timeout):
            page = self._get("/v1/balances", account=account, at=at)
            if "total" not in page:
                require_account(self, account, page["index"])
                raise Problem("the gateway gives no totals: it needs release 0.11.0 or later")
            if currency not in page["total"]:
                require_currency(self, currency, page["index"])
        return parse_amount(page["total"].get(currency, "0"))

    def balances(
        self,
        account: str | EllipsisType = ...,
        *,
        date: datetime.date | str | None = None,
        at: int | None = None,
    ) -> list[Balance]:
        """Returns the balances of one account or of all, through a date and at a log index.
        Warns of an account that does not exist."""
        name = unless_none(account, "account", "for the balances of all accounts")
        if name == "":
            raise ValueError("account is empty")
        day, after, found = None if date is None else date_text(date), None, []
        with deadline_after(self._timeout):
            while True:
                page = self._get("/v1/balances", account=name, date=day, at=at, after=after)
                found += [balance_of(b) for b in page["balances"]]
                at, after = page["index"], page["next"]  # every page shows the same state
                if after is None:
                    break
            if name and not found and not self.query(ACCOUNT_SQL, name):
                warn_caller(f"there is no account {name!r}")
        return found

    def postings(
        self, account: str, *, start: int = 1, at: int | None = None
    ) -> Iterator[AccountPosting]:
        """Yields the postings of an account from the log index start through at, oldest first."""
        return postings_of(self, account, start, at)

    def open_holds(self, account: str, *, at: int | None = None) -> Iterator[OpenHold]:
        """Yields the amounts that are pending on an account, oldest first."""
        return open_holds_of(self, account, at)

    def lookup(
        self, reference: str, *, client: str | EllipsisType = ..., at: int | None = None
    ) -> list[JournalEntry]:
        """Returns the entries that have a reference, or whose group has it. Raises
        PendingReference if only a pending entry has it."""
        of = unless_none(client, "client", "to search the references of all clients")
        try:
            found = self._get("/v1/journal", reference=reference, client=of, at=at)
        except Problem as err:
            if err.status != PendingReference.status:
                raise
            pending = PendingReference(f"409: {reference!r} is a pending entry: see lookup_pending")
            pending.details = err.details
            raise pending from None
        return [journal_entry_of(e) for e in found["entries"]]

    def lookup_pending(
        self, reference: str, *, client: str | EllipsisType = ..., at: int | None = None
    ) -> list[PendingEntry]:
        """Returns the pending entries that have a reference, in any state."""
        of = unless_none(client, "client", "to search the references of all clients")
        with deadline_after(self._timeout):
            self._require_rules("a pending entry", RULES_ATOMIC)
            found = self._get("/v1/pending", reference=reference, client=of, at=at)
        return [pending_entry_of(e) for e in found["entries"]]

    def receipt(self, index: int) -> bytes:
        """Returns the text of the receipt of an entry; verify says what it proves. Raises Refused
        if it is of another entry, or contradicts a recent outcome that has this index."""
        recent = [outcome for outcome in self._outcomes.copy() if outcome["index"] == int(index)]
        return self._receipt(index, recent)[0]

    def _receipt(self, index: int, outcomes: Sequence[Outcome]) -> tuple[bytes, Any]:
        """Returns a receipt that agrees with some outcomes, as text and parsed."""

        def fetch() -> tuple[bytes, Any]:
            text, r = fetch_receipt(self, self.hash, index)
            for outcome in outcomes:
                check_outcome(self, self.hash, r, outcome)
            return text, r

        return retry_read(self, fetch)

    def query_receipt(
        self,
        sql: str,
        *args: object,
        at: int | None = None,
        dialect: str | None = None,
        timezone: str | None = None,
        limited: bool = False,
    ) -> bytes:
        """Runs a statement as query does, and returns the text of its receipt; verify_query returns
        the rows. Raises Refused unless it proves this statement, arguments and settings.
        limited accepts a receipt with the setting scope, as a limited token gets it."""
        body = question_body(sql, args, at=at, dialect=dialect, timezone=timezone)
        return retry_read(self, lambda: fetch_query_receipt(self, self.hash, body, limited))

    def prove(
        self, outcome: Outcome, witnesses: Sequence[str] = (), least: int | None = None
    ) -> list[str]:
        """Proves that the command that was sent is in the log, with the result of its outcome.
        Returns the sentences of verify, or raises Refused."""
        if "command" not in outcome:
            raise ValueError("the gateway signed this command: verify its receipt instead")
        text, r = self._receipt(outcome["index"], [outcome])
        said = verify(text, self.hash, witnesses, least, any_result=True)
        if not r.result:
            raise UnprovenResult("the receipt holds no result", said)
        return said

    def follow(
        self,
        index: int = 1,
        *,
        journal: str | None = None,
        pending: str | None = None,
        balances: bool = False,
    ) -> Iterator[dict[str, Any]]:
        """Yields every entry from one on, for ever. Raises Refused if one is left out, or differs
        from the bytes that its hash covers. prove_entry shows that the chain is the ledger's.
        With journal="all", every entry that moved money has its postings. pending="all" includes
        that, and adds pending_changes: every change of a pending entry, with its amounts. With
        balances, an entry has the balances that it left, which are taken on trust."""
        for name, form in ("journal", journal), ("pending", pending):
            if form not in (None, "all"):
                raise ValueError(f'{name} is {form!r}: want "all"')
        return follow_log(self, self.hash, index, journal or pending, pending, balances)

    def prove_entry(
        self, entry: Mapping[str, Any], witnesses: Sequence[str] = (), least: int | None = None
    ) -> list[str]:
        """Proves that an entry from follow is in the log, and with it all that were yielded before
        it. Returns the sentences of verify, or raises Refused."""
        text, r = self._receipt(entry["index"], [])
        same = chain_hash(r.before, r.entry.index, r.entry).hex() == entry["hash"]
        want(same, f"entry {entry['index']} of the feed is not the ledger's")
        return verify(text, self.hash, witnesses, least, any_result=True)


# --- asynchronous ---------------------------------------------------------------------------------
# The client for asyncio. It runs the calls of a Ledger in a bounded pool of threads.


CONCURRENCY_DEFAULT = 32  # half of the queries that a gateway runs at once

Arguments = ParamSpec("Arguments")
Awaited = TypeVar("Awaited")


async def run_in_thread(
    threads: concurrent.futures.Executor, timeout: float | None, call: Callable[[], Awaited]
) -> Awaited:
    """Runs a call until it ends or its task is cancelled. Waiting for a thread uses its timeout."""
    with deadline_after(timeout):
        context = contextvars.copy_context()
    cancellation = Cancellation()
    context.run(CALL_CANCELLATION.set, cancellation)
    queued = threads.submit(lambda: context.run(call))
    result = asyncio.wrap_future(queued)
    try:
        if timeout:
            await asyncio.wait([result], timeout=timeout)
            if queued.cancel():
                raise TimeoutError("the deadline passed behind other calls: nothing was sent")
        return await result
    except asyncio.CancelledError:
        result.cancel()
        cancellation.request()
        raise


def as_coroutine(
    method: Callable[Concatenate[Ledger, Arguments], Awaited],
) -> Callable[Concatenate["AsyncLedger", Arguments], Coroutine[Any, Any, Awaited]]:
    @functools.wraps(method)
    async def call(self: "AsyncLedger", /, *args: Any, **options: Any) -> Awaited:
        return await self._run(lambda: method(self._ledger, *args, **options))

    return call


def as_async_generator(
    method: Callable[Concatenate[Ledger, Arguments], Iterator[Awaited]],
) -> Callable[Concatenate["AsyncLedger", Arguments], AsyncGenerator[Awaited, None]]:
    @functools.wraps(method)
    async def iterate(
        self: "AsyncLedger", /, *args: Any, **options: Any
    ) -> AsyncGenerator[Awaited, None]:
        items: Any = method(self._ledger, *args, **options)
        # A feed waits for ever, so it must not take a thread from the calls.
        thread = concurrent.futures.ThreadPoolExecutor(1, "juno")
        try:
            while item := await run_in_thread(thread, None, lambda: next(items, None)):
                yield item
        finally:
            thread.submit(items.close)
            thread.shutdown(wait=False)

    return iterate


class AsyncLedger(Commands[Coroutine[Any, Any, Outcome]]):
    """Has the methods of Ledger as coroutines, and its iterators for async for.

    async with await AsyncLedger.open(urls, key="alice.key") as ledger:
        await ledger.post(postings, reference="order-17")

    Cancelling a task ends its call. The outcome of a cancelled write is unknown.
    """

    def __init__(self, ledger: Ledger, threads: concurrent.futures.Executor) -> None:
        """Programs call open instead."""
        self._ledger, self._threads = ledger, threads
        self.hash = ledger.hash

    @classmethod
    async def open(
        cls,
        url: str | Sequence[str],
        key: str | os.PathLike[str] | None = None,
        token: str | None = None,
        pinned: bytes | EllipsisType = ...,
        *,
        timeout: float | None = None,
        concurrency: int = CONCURRENCY_DEFAULT,
    ) -> "AsyncLedger":
        """Takes the arguments of Ledger. Calls beyond concurrency wait for their turn."""
        if concurrency < 1:
            raise ValueError(f"concurrency is {concurrency}: want at least 1")
        threads = concurrent.futures.ThreadPoolExecutor(concurrency, "juno")
        connect = functools.partial(Ledger, url, key, token, pinned, timeout=timeout)
        return cls(await run_in_thread(threads, None, connect), threads)

    def with_options(
        self,
        *,
        timeout: float | None | EllipsisType = ...,
        cosigners: Sequence[str | os.PathLike[str]] | EllipsisType = ...,
        balances: bool | EllipsisType = ...,
        read: Literal["quorum", "local"] | EllipsisType = ...,
    ) -> "AsyncLedger":
        """Is Ledger.with_options."""
        ledger = self._ledger.with_options(
            timeout=timeout, cosigners=cosigners, balances=balances, read=read
        )
        return AsyncLedger(ledger, self._threads)

    async def close(self) -> None:
        """Waits for the calls that have begun, and closes the connections."""
        await asyncio.to_thread(self._threads.shutdown)
        self._ledger.close()

    async def __aenter__(self) -> "AsyncLedger":
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.close()

    async def _run(self, call: Callable[[], Awaited]) -> Awaited:
        return await run_in_thread(self._threads, self._ledger._timeout, call)

    async def _write(self, write: Write, key: Identifier) -> Outcome:
        return await self._run(lambda: self._ledger._write(write, key))

    @property
    def dry_run(self) -> Commands[Coroutine[Any, Any, Trial]]:
        """Is Ledger.dry_run."""
        return ForwardedCommands(lambda w, key: self._run(lambda: self._ledger._try(w, key)))

    sign = as_coroutine(Ledger.sign)
    submit = as_coroutine(Ledger.submit)
    send = as_coroutine(Ledger.send)
    propose = as_coroutine(Ledger.propose)
    read_deal = as_coroutine(Ledger.read_deal)
    cosign = as_coroutine(Ledger.cosign)
    withdraw_deal = as_coroutine(Ledger.withdraw_deal)
    cancel_deal = as_coroutine(Ledger.cancel_deal)
    post_all = as_coroutine(Ledger.post_all)
    apply_all = as_coroutine(Ledger.apply_all)
    apply_each = as_coroutine(Ledger.apply_each)
    balance = as_coroutine(Ledger.balance)
    total = as_coroutine(Ledger.total)
    balances = as_coroutine(Ledger.balances)
    lookup = as_coroutine(Ledger.lookup)
    lookup_pending = as_coroutine(Ledger.lookup_pending)
    query = as_coroutine(Ledger.query)
    rows = as_coroutine(Ledger.rows)
    query_receipt = as_coroutine(Ledger.query_receipt)
    receipt = as_coroutine(Ledger.receipt)
    prove = as_coroutine(Ledger.prove)
    prove_entry = as_coroutine(Ledger.prove_entry)
    postings = as_async_generator(Ledger.postings)
    open_holds = as_async_generator(Ledger.open_holds)
    follow = as_async_generator(Ledger.follow)


# --- books ----------------------------------------------------------------------------------------
# Creates the books of juno gateway --books, and their tokens.


class Books:
    """The books of a gateway, or of a primary and its standby, for a token of juno token --manage.

    Every call is idempotent, and is repeated while no gateway can answer it. After Unavailable it
    may have had an effect, so repeat it. timeout is in seconds."""

    def __init__(self, url: str | Sequence[str], token: str, timeout: float | None = None) -> None:
        self._gateway = Gateway(url, token, timeout)

    def close(self) -> None:
        """Closes the idle connections. A later call opens new ones."""
        self._gateway.close()

    def create(self, book: str) -> str:
        """Creates a book unless it exists, and returns the hash of its ledger."""
        return cast(str, self._manage("PUT", f"/{path_segment(book)}")["ledger"])

    def list(self) -> Sequence[dict[str, Any]]:
        """Returns all books, with the fields of juno status --books."""
        return cast(Sequence[dict[str, Any]], self._manage("GET", "")["books"])

    def tokens(self, book: str) -> Sequence[dict[str, Any]]:
        """Returns a book's tokens, with name, role, and the options that each has."""
        found = self._manage("GET", f"/{path_segment(book)}/tokens")
        return cast(Sequence[dict[str, Any]], found["tokens"])

    def put_token(
        self,
        book: str,
        name: str,
        role: str,
        *,
        secret: str | types.EllipsisType = ...,
        accounts: Sequence[str] | types.EllipsisType = ...,
        client: str | types.EllipsisType = ...,
        until: str | datetime.date | types.EllipsisType = ...,
    ) -> str:
        """Gives a book a token in place of any other of that name, and returns its secret, which is
        random unless one is given. role is read, submit or admin. The options are those of juno
        token."""
        if isinstance(until, datetime.date):
            until = until.isoformat()
        if secret is ...:
            secret = secrets.token_hex(20)
        given = dict(role=role, secret=secret, accounts=accounts, client=client, until=until)
        for option, value in given.items():
            if value is None:  # most likely unset, and the token would get more rights
                raise TypeError(f"{option} is None: give a value, or leave it out")
        body = {option: value for option, value in given.items() if value is not ...}
        self._manage("PUT", f"/{path_segment(book)}/tokens/{path_segment(name)}", body)
        return secret

    def revoke_token(self, book: str, name: str) -> None:
        """Revokes a token, and waits until no gateway admits it, which takes 32 seconds with an
        archive. If the book has none of that name, the Problem has status 404."""
        self._manage("DELETE", f"/{path_segment(book)}/tokens/{path_segment(name)}")

    def _manage(self, method: str, path: str, body: object = None) -> Any:
        gateway, failures, uncertain = self._gateway, 0, False
        with deadline_after(gateway._timeout):
            while True:
                url = gateway.url
                try:
                    with gateway._request(url, f"/-/books{path}", body, method) as response:
                        return json.load(response)
                except LOST as err:
                    gateway._addresses.failed(url)
                    failures += 1
                    uncertain |= may_have_acted(err)
                    if failures < len(gateway._addresses.urls) or back_off(err, failures):
                        continue
                    if isinstance(err, Unavailable):
                        raise
                    raise Unavailable(f"no gateway has answered: {err}") from err
                except Problem as err:
                    # An attempt without a response may have revoked the token.
                    if uncertain and err.details.get("reason") == "no_such_token":
                        return None
                    raise


def may_have_acted(err: Exception) -> bool:
    """Says whether a failed attempt may have changed something."""
    if isinstance(err, Problem):
        return err.status != 503
    return not isinstance(getattr(err, "reason", err), ConnectionRefusedError)


def path_segment(name: str) -> str:
    """Returns the name of a book or a token as a part of a path."""
    if not isinstance(name, str) or name in ("", ".", ".."):
        raise TypeError(f"{name!r} is not the name of a book or a token")
    return urllib.parse.quote(name, safe="")


# --- scratch --------------------------------------------------------------------------------------
# A temporary ledger for tests.


class Scratch:
    """A new ledger behind a gateway, with a clock that moves only when the test advances it.

    with Scratch("bank", "alice") as scratch:
        scratch.ledger("bank").command("CreateCurrency USD 2")
        scratch.advance("7 days")
    """

    def __init__(self, operator: str = "operator", *clients: str, program: str = "juno") -> None:
        """Starts the program juno. The gateway signs as the operator for callers without a key."""
        self._clients = [operator, *clients]
        self._log = tempfile.TemporaryFile("w+")
        words = [program, "gateway", "--scratch", ",".join(self._clients), "--sign-as", operator]
        self._process = subprocess.Popen(
            words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=self._log, encoding="utf-8"
        )
        try:
            started = self._reply()
        except BaseException:
            self.close()
            raise
        self.url: str = started["url"]
        # Outside Linux, the gateway cannot tell who has connected, and so generates a token.
        self.token: str | None = started.get("token")
        self.now = datetime.datetime.fromisoformat(started["time"])
        self._directory: str = started["directory"]

    def key(self, client: str) -> str:
        """Returns the path of a client's key."""
        if client not in self._clients:
            raise ValueError(f"there is no client {client!r}: want one of {self._clients}")
        return os.path.join(self._directory, "keys", client + ".key")

    def ledger(self, client: str) -> Ledger:
        """Connects with the key of a client."""
        return Ledger(self.url, key=self.key(client), token=self.token)

    def advance(self, duration: datetime.timedelta | str) -> None:
        """Moves the clock, and waits until the pending entries that are due by then have ended."""
        print("advance", duration_text(duration), file=self._process.stdin, flush=True)
        self.now = datetime.datetime.fromisoformat(self._reply()["time"])

    def close(self) -> None:
        """Stops the gateway, which deletes the ledger."""
        self._log.close()
        with contextlib.suppress(BrokenPipeError), self._process:
            if os.name == "posix":  # a forked process may keep the gateway's input open
                self._process.terminate()

    def __enter__(self) -> "Scratch":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def _reply(self) -> Any:
        line = cast(IO[str], self._process.stdout).readline()
        if not line:
            self._log.seek(0)
            raise RuntimeError(f"the scratch ledger has stopped: {self._log.read()[-2000:]}")
        return json.loads(line)


if __name__ == "__main__":
    sys.exit(main())
