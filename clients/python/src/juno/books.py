"""Creates the books of juno gateway --books, and their tokens."""

import datetime
import json
import secrets
import types
import urllib.parse
from collections.abc import Sequence
from typing import Any, cast

from .errors import Problem, Unavailable
from .gateway import Gateway
from .retries import LOST, back_off
from .timeouts import deadline_after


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
