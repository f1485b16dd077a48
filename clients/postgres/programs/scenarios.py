"""Runs the scenarios of a Python program. The protocol is described in ../program_test.go."""

import json
import sys
from collections.abc import Callable, Mapping


class Cancelled(Exception):
    """An error of the application itself."""


def attempt(action: Callable[[], object]) -> object:
    """Return the result of an action, or the class and the SQLSTATE of its exception."""
    try:
        return action()
    except Exception as error:
        print("#", repr(error))
        state = getattr(error.__cause__, "pgcode", None)
        return f"{type(error).__name__} {state}" if state else type(error).__name__


def lose_connection() -> None:
    """Have the test cut the program's connections."""
    print("cut", flush=True)
    sys.stdin.readline()


def run(scenarios: Mapping[str, Callable[[], object]]) -> None:
    """Run each scenario that standard input names, and print its outcome."""
    while name := sys.stdin.readline().strip():
        outcome = attempt(scenarios[name.replace(" ", "_")])
        print(json.dumps(outcome, separators=(",", ":")), flush=True)
