"""An example: a wallet service with authorization, capture, refund and a proven statement.

    python3 wallet.py          on a scratch ledger; needs the program juno
    python3 wallet.py GATEWAY_URL OPERATOR_KEY_FILE LEDGER_HASH

Every payment takes its reference from the caller. After juno.Unknown or a crash, the caller
repeats the call, and the ledger applies it once. So the service keeps no state of its own.
"""

import sys
from decimal import Decimal
from fractions import Fraction

import juno
from juno import credit, debit

USD = "USD"
CUSTOMER, SHOP = "wallet:7f3a", "wallet:c901"
STATEMENT = "SELECT line, reference, debit, credit, book_balance FROM account_statement(?)"


class Wallets:
    """Customers' money. Names and references are ids, because the ledger can erase nothing."""

    def __init__(self, ledger: juno.Ledger) -> None:
        self.ledger = ledger
        ledger.call("Group ref 'setup' { Open 'bank' kind asset floor none }")

    def open(self, wallet: str) -> None:
        text = "Group ref ? { Open ? kind liability }"
        self.ledger.call(text, f"open:{wallet}", wallet)

    def deposit(self, reference: str, wallet: str, amount: Decimal) -> None:
        postings = [debit("bank", amount, USD), credit(wallet, amount, USD)]
        self.ledger.post(postings, reference=reference)

    def authorize(self, reference: str, payer: str, payee: str, amount: Decimal) -> None:
        """Reserves the amount. The ledger releases it after a week, unless it is captured."""
        postings = [debit(payer, amount, USD), credit(payee, amount, USD)]
        self.ledger.post_pending(postings, reference=reference, duration="7 days")

    def capture(self, reference: str, authorization: str, amount: Decimal) -> None:
        """Pays at most what was authorized, and releases the rest."""
        self.ledger.capture(authorization, reference=reference, amount=amount, currency=USD)

    def refund(self, reference: str, capture: str, amount: Decimal) -> None:
        """Pays a part back. The refunds of a capture never exceed it."""
        self.ledger.refund(capture, reference=reference, amount=amount, currency=USD)

    def available(self, wallet: str) -> Decimal | Fraction:
        return self.ledger.balance(wallet, USD).available or Decimal(0)

    def statement(self, wallet: str) -> bytes:
        """Returns a receipt, which the customer verifies offline without trusting this service."""
        return self.ledger.query_receipt(STATEMENT, wallet)


def main(url: str, key: str, ledger_hash: str) -> None:
    pinned = bytes.fromhex(ledger_hash)
    wallets = Wallets(juno.Ledger(url, key=key, pinned=pinned))
    wallets.open(CUSTOMER)
    wallets.open(SHOP)

    wallets.deposit("deposit-1", CUSTOMER, Decimal("100"))
    wallets.authorize("auth-1", CUSTOMER, SHOP, Decimal("60"))
    print("available:", wallets.available(CUSTOMER))
    wallets.capture("capture-1", "auth-1", Decimal("45.50"))
    wallets.refund("refund-1", "capture-1", Decimal("10"))
    try:
        wallets.refund("refund-2", "capture-1", Decimal("40"))
    except juno.Declined as declined:
        print("declined:", declined.code)

    for row in juno.verify_query(wallets.statement(CUSTOMER), pinned).rows:
        print(*(cell or "-" for cell in row))


def main_on_scratch() -> None:
    """Runs main as a test would, and then lets an authorization expire without waiting a week."""
    with juno.Scratch("bank") as scratch:
        ledger = scratch.ledger("bank")
        ledger.command("CreateCurrency USD 2")
        main(scratch.url, scratch.key("bank"), ledger.hash.hex())

        wallets = Wallets(ledger)
        wallets.authorize("auth-2", CUSTOMER, SHOP, Decimal("20"))
        scratch.advance("6 days")
        print("after 6 days:", wallets.available(CUSTOMER))
        scratch.advance("1 day")
        print("after 7 days:", wallets.available(CUSTOMER))


if __name__ == "__main__":
    if len(sys.argv) == 1:
        main_on_scratch()
    elif len(sys.argv) == 4:
        main(*sys.argv[1:])
    else:
        sys.exit(__doc__)
