"""The gateways of one ledger, and the conditions under which one stands in for another."""

import math
import time
import urllib.parse
from collections.abc import Mapping, Sequence

from .errors import Unavailable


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
