"""Exact amounts of money, and their text."""

import re
from decimal import Decimal
from fractions import Fraction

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
