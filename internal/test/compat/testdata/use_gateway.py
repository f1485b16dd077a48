"""use_gateway.py URL KEY: uses a gateway through whichever juno.py is in PYTHONPATH."""

import sys

import juno


def main(url: str, key: str) -> None:
    ledger = juno.Ledger(url, key=key)
    paid = ledger.send("transfer(alice->bob, 1 USD)")
    print(paid["status"])
    try:
        ledger.send("transfer(alice->bob, 99999 USD)")
    except juno.Problem as problem:
        print(problem.details["code"])
    print(ledger.query("SELECT balance FROM accounts WHERE name = ? AND currency = 'USD'", "bob"))
    print(juno.verify(ledger.receipt(paid["index"]), ledger.hash)[3].partition(":")[0])
    print(next(ledger.follow(paid["index"]))["command"]["text"])


main(*sys.argv[1:])
