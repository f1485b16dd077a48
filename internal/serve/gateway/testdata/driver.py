"""Calls the Python client for the tests: reads a call from each line, and prints its result."""

import asyncio
import concurrent.futures
import dataclasses
import datetime
import itertools
import json
import sys
from decimal import Decimal
from fractions import Fraction
from typing import Any

import juno


def plain(value: Any) -> Any:
    """Returns the JSON of a result, as the TypeScript client has it."""
    if dataclasses.is_dataclass(value):
        fields = vars(value)
        optional = {"id", "pending_debits", "pending_credits", "available", "force", "life"}
        optional.add("version")
        if isinstance(value, juno.PaymentEvent):
            optional |= {"client", "reference", "of", "expires_at"}
        absent = [k for k, v in fields.items() if v is None or v is False or v == []]
        return {k: v for k, v in fields.items() if k not in optional or k not in absent}
    if isinstance(value, Fraction):
        return f"{value.numerator}%{value.denominator}"
    if isinstance(value, Decimal):
        return f"{value:f}"
    if isinstance(value, datetime.datetime):
        return value.isoformat(timespec="milliseconds").replace("+00:00", "Z")
    return value.isoformat() if isinstance(value, datetime.date) else value.decode()


def postings(lines: list[Any]) -> list[juno.Posting]:
    make = {"debit": juno.debit, "credit": juno.credit}
    return [make[side](*rest) for side, *rest in lines]


def with_expect(options: dict[str, Any]) -> dict[str, Any]:
    if "expect" not in options:
        return options
    return options | {"expect": [juno.Condition(**c) for c in options["expect"]]}


def argument(arg: Any) -> Any:
    if not isinstance(arg, dict):
        return arg
    if arg["type"] == "time":
        return datetime.datetime.fromisoformat(arg["value"])
    return Decimal(arg["value"]) if arg["type"] == "amount" else bytes.fromhex(arg["value"])


def call(ledger: Any, method: str, args: list[Any], options: dict[str, Any]) -> Any:
    if method == "url":
        return ledger.url
    if method == "follow":
        return list(itertools.islice(ledger.follow(args[0], **options), args[1]))
    if method == "with_options":
        return call(ledger.with_options(**options), *args[0])
    if method == "dry_run":
        return call(ledger.dry_run, *args[0])
    if method in ("postings", "open_holds"):
        return list(getattr(ledger, method)(*args, **options))
    if method in ("apply_all", "apply_each"):
        batch_of_calls = juno.Batch()
        for inner in args:
            call(batch_of_calls, *inner)
        args = [batch_of_calls]
    if method == "send_concurrently":
        with concurrent.futures.ThreadPoolExecutor(args[1]) as threads:
            return list(threads.map(ledger.send, [args[0]] * args[2]))
    if method == "post_all_among_sends":
        with concurrent.futures.ThreadPoolExecutor(5) as threads:
            batch = threads.submit(call, ledger, "post_all", args[:1], {})

            def send(_: int) -> int:
                return sum(1 for _ in iter(batch.done, True) if ledger.send(args[1]))

            sent = sum(threads.map(send, range(4)))
            batch.result()
            return sent
    if method == "sign":
        return ledger.sign(*args).hex()
    if method == "submit":
        return ledger.submit(bytes.fromhex(args[0]))
    if "postings" in options:
        options["postings"] = postings(options["postings"])
    if "until" in options:
        options["until"] = argument(options["until"])
    if method in ("post", "post_pending"):
        args = [postings(args[0])]
    if method == "post_all":
        args = [(juno.NewEntry(postings(e.pop("postings")), **with_expect(e)) for e in args[0])]
    if method == "call":
        args = [argument(arg) for arg in args]
    return getattr(ledger, method)(*args, **with_expect(options))


async def call_async(ledger: Any, method: str, args: list[Any], options: dict[str, Any]) -> Any:
    if method == "url":
        return ledger._ledger.url
    if method == "follow":
        entries = ledger.follow(args[0], **options)
        return [await anext(entries) for _ in range(args[1])]
    if method == "query_or_cancel":
        try:
            return bool(await asyncio.wait_for(ledger.query(args[0]), args[1]))
        except TimeoutError:
            return False
    return await call(ledger, method, args, options)


def main() -> None:
    """With --asyncio, the calls go to an AsyncLedger."""
    ledgers: list[juno.Ledger | juno.AsyncLedger] = []
    is_async = "--asyncio" in sys.argv
    for line in sys.stdin.buffer:
        c = json.loads(line)
        method, args, options = c["method"], c["args"], c["options"]
        try:
            if method == "open":
                ledgers.append(
                    asyncio.run(juno.AsyncLedger.open(*args, **options))
                    if is_async
                    else juno.Ledger(*args, **options)
                )
                result = len(ledgers) - 1
            elif is_async:
                result = asyncio.run(call_async(ledgers[c["ledger"]], method, args, options))
            else:
                result = call(ledgers[c["ledger"]], method, args, options)
            answer: dict[str, Any] = {"result": result}
        except (TypeError, ValueError) as err:
            answer = {"error": f"Invalid: {err}"}
        except juno.Declined as err:
            answer = {"error": f"Declined: {err}", "result": err.details}
        except (juno.Refused, juno.Problem, juno.Unknown, TimeoutError) as err:
            answer = {"error": f"{type(err).__name__}: {err}"}
        print(json.dumps(answer, default=plain), flush=True)


main()
