"""Leaves a gateway that hangs or has lost its cluster, and waits for one that is slow.

No probe tells them apart for certain. So a request to a suspect gateway stays open while the next
gateway gets it too, and the first response counts. That is as safe as a retry, which can also
overtake the request that it repeats.
"""

import contextvars
import functools
import math
import time
from collections.abc import Callable
from typing import Any

from .addresses import Addresses
from .background import BackgroundStep, BackgroundSteps, start_daemon
from .errors import Problem, Unavailable, is_logged_refusal
from .retries import LOST, is_overload, requested_pause
from .timeouts import deadline_after, on_cancellation, seconds_left, seconds_to_wait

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
