"""failover.py NAME URL...: follows the log, and makes a payment for each line of the input."""

import os
import sys
import threading

import juno

name, *urls = sys.argv[1:]
ledger = juno.Ledger(urls)


def report(text: str) -> None:
    os.write(1, f"{text}\n".encode())  # One write keeps the lines of the threads apart.


def follow() -> None:
    for entry in ledger.follow(1):
        report(f"entry {entry['index']}")


threading.Thread(target=follow, daemon=True).start()
for line in sys.stdin:
    ledger.post([juno.debit("cash", 1, "USD"), juno.credit(name, 1, "USD")], reference=line.strip())
    report("paid")
