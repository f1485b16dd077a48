"""HTTP requests to a gateway."""

import contextlib
import datetime
import functools
import json
import re
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Mapping, Sequence
from decimal import Decimal
from fractions import Fraction
from typing import Any, BinaryIO, TypeVar, cast

from .addresses import Addresses
from .amounts import amount_text
from .connections import BufferedResponse, ConnectionPool, PooledResponse
from .errors import Problem, Unavailable, is_logged_refusal, warn_caller
from .failover import Failover
from .journal import balance_of
from .retries import LOST, back_off, is_overload, retry_after_of
from .timeouts import checked_timeout, deadline_after, seconds_left, seconds_to_wait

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
