"""The values of a query receipt: from the text that people read to the bytes that nodes sign.

Each value has exactly one text, and every other is refused.
"""

import datetime
import math
import re
import struct
from typing import Any

from .encoding import sized, unhex
from .errors import want
from .formats import time_text

VALUE_TYPES = ("any", "integer", "text", "amount", "real", "bytes", "boolean", "index", "time")
CELL_TYPES = VALUE_TYPES[1:6]
# The type of the cells that are bare strings, where it is not that of their column.
BARE_TYPES = {"any": "text", "index": "integer", "time": "text"}


def real_bytes(text: str) -> bytes:
    if text.startswith("NaN:"):
        data = unhex(text[4:], 8)
        want(math.isnan(struct.unpack(">d", data)[0]), "a NaN that is a number")
        return data
    number = float(text)
    canonical = repr(number).replace("inf", "Infinity")
    want(text == canonical and not math.isnan(number), f"{text[:40]!r} is not of type real")
    return struct.pack(">d", number)


def time_millis(text: str) -> int:
    cycles, year = divmod(int(text[:4]), 400)  # datetime has no year 0
    moved = datetime.datetime.fromisoformat(f"{2000 + year}{text[4:-1]}")
    millis = (moved - datetime.datetime(1970, 1, 1)) // datetime.timedelta(milliseconds=1)
    millis += (cycles - 5) * 146097 * 86400000
    want(text[0] != "-" and time_text(millis) == text, f"{text[:40]!r} is not of type time")
    return millis


def value_bytes(kind: str, text: object) -> bytes:
    """Returns the number of a type, and the bytes of a value of it."""
    want(isinstance(text, str) and kind != "any", "a value that is not a string, or has no type")
    text, tag = str(text), bytes([VALUE_TYPES.index(kind)])
    if kind in ("text", "amount"):
        return tag + sized(text.encode())
    if kind == "bytes":
        return tag + sized(unhex(text))
    if kind == "real":
        return tag + real_bytes(text)
    if kind == "boolean":
        return tag + bytes([("false", "true").index(text)])
    if kind == "time":
        return tag + struct.pack(">q", time_millis(text))
    digits = re.fullmatch("0|-?[1-9][0-9]{0,18}", text)
    want(digits and -(2**63) <= int(text) < 2**63, f"{text[:40]!r} is not of type {kind}")
    return tag + struct.pack(">q", int(text))


def typed_bytes(value: dict[str, Any]) -> bytes:
    """Reads a value that names its type."""
    if value.keys() == {"type", "value"}:
        return value_bytes(value["type"], value["value"])
    want(value.keys() == {"type", "hex"} and value["type"] in ("text", "amount"), "a bad value")
    data = unhex(value["hex"])
    want(data.decode(errors="replace").encode() != data, "UTF-8 in hexadecimal digits")
    return bytes([VALUE_TYPES.index(value["type"])]) + sized(data)


def argument_bytes(arg: dict[str, Any]) -> bytes:
    # The uncommitted writes of a transaction are an argument with a reserved name.
    named = "name" not in arg or re.fullmatch("[A-Za-z_][A-Za-z0-9_]{0,63}", arg["name"])
    want(named, "an argument with a name that no parameter has")
    value = {field: text for field, text in arg.items() if field != "name"}
    data = b"\0" if value == {"type": "null"} else typed_bytes(value)
    return sized(arg.get("name", "").encode()) + data


def cell_bytes(column: str, cell: Any) -> bytes:
    """Reads a cell of a column of some type."""
    bare = BARE_TYPES.get(column, column)
    if cell is None:
        return b"\0"
    if isinstance(cell, str) and bare == "boolean":
        return value_bytes("integer", str(("false", "true").index(cell)))
    if isinstance(cell, str):
        return value_bytes(bare, cell)
    truth = bare == "boolean" and cell["type"] == "integer" and cell["value"] in ("0", "1")
    needless = truth or (cell["type"] == bare and "value" in cell)
    want(cell["type"] in CELL_TYPES and not needless, "a cell with a type that it cannot have")
    return typed_bytes(cell)
