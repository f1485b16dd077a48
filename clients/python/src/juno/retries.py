"""When a request is sent again."""

import contextlib
import email.utils
import http.client
import math
import secrets
import time

from .errors import Problem, Unavailable
from .timeouts import pause, seconds_left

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
