"""A temporary ledger for tests."""

import contextlib
import datetime
import json
import os
import subprocess
import tempfile
from typing import IO, Any, cast

from .deadlines import duration_text
from .ledger import Ledger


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
