"""The client for asyncio. It runs the calls of a Ledger in a bounded pool of threads."""

import asyncio
import concurrent.futures
import contextvars
import functools
import os
from collections.abc import AsyncGenerator, Callable, Coroutine, Iterator, Sequence
from types import EllipsisType
from typing import Any, Concatenate, Literal, ParamSpec, TypeVar

from .commands import Commands, ForwardedCommands
from .journal import Identifier
from .ledger import Ledger
from .submission import Outcome
from .timeouts import CALL_CANCELLATION, Cancellation, deadline_after
from .trials import Trial
from .writes import Write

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
