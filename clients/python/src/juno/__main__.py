"""python3 -m juno verify receipt.json --ledger HASH"""

import sys

from .cli import main

if __name__ == "__main__":
    sys.exit(main())
