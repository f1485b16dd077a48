"""Pays before and during an outage: outage.py NAME KEY URL...

The outage has begun when the standard input ends. One call must outlast it, with the default
options. It has no reference, so only the library keeps it from paying twice. If KEY is empty, the
gateways sign.
"""

import sys

import juno

name, key, *urls = sys.argv[1:]
ledger = juno.Ledger(urls, key=key or None)
sale = [juno.debit("cash", 1, "USD"), juno.credit("shop", 1, "USD")]
ledger.post(sale, memo=f"{name}-before")
print("paid before", flush=True)
sys.stdin.read()
ledger.post(sale, memo=f"{name}-during")
