"""A strict reader of bytes, and a few writers."""

import hashlib
import re
from collections.abc import Callable
from typing import TypeVar

from .errors import Refused, too_new, want


def sha256(*parts: bytes) -> bytes:
    return hashlib.sha256(b"".join(parts)).digest()


U64 = 2**64 - 1
Position = tuple[int, bytes]  # an index, and the chain hash at it
_T = TypeVar("_T")


class Reader:
    """Reads bytes that have exactly one form, and refuses every other."""

    def __init__(self, data: bytes) -> None:
        self.data, self.at = data, 0

    def fixed(self, size: int) -> bytes:
        want(size <= len(self.data) - self.at, f"{size} bytes wanted at {self.at}, fewer are left")
        self.at += size
        return self.data[self.at - size : self.at]

    def number(self, size: int, most: int = U64) -> int:
        value = int.from_bytes(self.fixed(size), "big")
        want(value <= most, f"{value} at {self.at}, at most {most}")
        return value

    def version(self, *known: int) -> int:
        version = self.number(1)
        if version > max(known):
            raise too_new(f"version {version} at {self.at}, after {max(known)},")
        want(version in known, f"version {version} at {self.at}, this program knows {known}")
        return version

    def uvarint(self, most: int = U64) -> int:
        value, shift, byte = 0, 0, 128
        while byte >= 128:
            byte = self.number(1)
            value |= (byte & 127) << shift
            shift += 7
            want(shift <= 70, "a number that never ends")
        want(value <= most, f"{value} at {self.at}, at most {most}")
        want(byte > 0 or shift == 7, "a number that is longer than it has to be")
        return value

    def sized(self, most: int) -> bytes:
        return self.fixed(self.uvarint(most))

    def text(self, most: int) -> str:
        try:
            return self.sized(most).decode()
        except UnicodeDecodeError:
            raise Refused(f"the text before byte {self.at} is not UTF-8") from None

    def line(self) -> str:
        """Reads a text without control characters."""
        text = self.text(256)
        want(not re.search("[\0-\x1f\x7f-\x9f]", text), "a name with control characters")
        return text

    def name(self) -> str:
        name = self.line()
        want(name, "an empty name")
        return name

    def position(self) -> Position:
        return (self.number(8), self.fixed(32))

    def list(self, most: int, read: Callable[["Reader"], _T]) -> list[_T]:
        return [read(self) for _ in range(self.uvarint(most))]

    def since(self, start: int) -> bytes:
        return self.data[start : self.at]


def whole(data: bytes, read: Callable[[Reader], _T]) -> _T:
    """Reads one thing, and wants nothing after it."""
    reader = Reader(data)
    value = read(reader)
    want(reader.at == len(data), f"{len(data) - reader.at} bytes left over")
    return value


def unhex(text: str, size: int | None = None) -> bytes:
    """Reads lower-case hexadecimal digits, of so many bytes."""
    data = bytes.fromhex(text)
    want(data.hex() == text and size in (None, len(data)), f"bad hexadecimal digits: {text[:80]!r}")
    return data


def uvarint(value: int) -> bytes:
    out = b""
    while value >= 128:
        out += bytes([value & 127 | 128])
        value >>= 7
    return out + bytes([value])


def sized(data: bytes) -> bytes:
    return uvarint(len(data)) + data
