"""Persistent connections for urllib, which by itself opens one for each request."""

import contextlib
import copy
import functools
import http.client
import io
import os
import selectors
import socket
import threading
import time
import urllib.error
import urllib.request
import weakref
from collections.abc import Callable
from typing import Any

from .background import BackgroundSteps
from .timeouts import (
    CALL_CANCELLATION,
    CallCancelled,
    check_cancellation,
    seconds_to_wait,
    waiting_for,
)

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
