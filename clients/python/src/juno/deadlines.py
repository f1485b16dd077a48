"""The deadlines of pending entries, as the ledger writes them."""

import datetime
import re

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
