"""The command line: verify FILE."""

import argparse
import os
import pathlib
import sys
from collections.abc import Callable
from typing import Any

from .errors import NotApplied, Refused, UnprovenResult
from .known import KNOWN_ENTRY, KNOWN_USAGE
from .pins import Pin
from .receipts import verify


def verify_file(path: str, pinned: Pin, genesis: str | None = None, **options: Any) -> list[str]:
    successor = None if genesis is None else pathlib.Path(genesis).read_bytes()
    with open(path, "rb") as file:
        return verify(file.read(), pinned, genesis=successor, **options)


def known_entry(text: str) -> str:
    if not KNOWN_ENTRY.fullmatch(text):
        raise argparse.ArgumentTypeError(KNOWN_USAGE)
    return text


def main(check: Callable[..., list[str]] = verify_file) -> int:
    parser = argparse.ArgumentParser(description="Says what a file of a Juno ledger proves.")
    parser.add_argument("verb", choices=["verify"])
    parser.add_argument("file", help="what juno receipt or juno snapshot export wrote")
    pin = parser.add_mutually_exclusive_group(required=True)
    pin.add_argument("--ledger", type=bytes.fromhex, help="hash of the ledger that you mean")
    pin.add_argument(
        "--unpinned",
        action="store_const",
        const="unpinned",
        dest="ledger",
        help="accept any ledger, even one that a forger has made",
    )
    if check is verify_file:
        parser.add_argument(
            "--any-result", action="store_true", help="accept a refusal, or no result"
        )
        parser.add_argument(
            "--witness",
            action="append",
            default=[],
            dest="witnesses",
            help="key of a witness that must have seen it; may be repeated",
        )
        parser.add_argument("--known", type=known_entry, help="INDEX/HASH of an entry to require")
        parser.add_argument("--least", type=int, help="so many of the witnesses are enough")
        parser.add_argument("--genesis", help="file of a recovered ledger that must have the entry")
    asked = vars(parser.parse_args())
    del asked["verb"]
    try:
        print(*check(asked.pop("file"), asked.pop("ledger"), **asked), sep="\n", flush=True)
    except OSError as err:
        print(f"error: {err}", file=sys.stderr, flush=True)
        os._exit(1)  # sys.exit would flush the failed output again
    except Refused as err:
        print(f"NOT PROVEN: {err}", file=sys.stderr, flush=True)
        if isinstance(err, NotApplied | UnprovenResult):
            print(*err.proven, sep="\n")
        return 3
    return 0
