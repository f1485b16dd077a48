"""share_key.py URL JUNO DIR: pays with the key of alice, under which others send atomic batches."""

import subprocess
import sys

import juno

INSERT = """INSERT INTO transfers (source, target, amount, currency)
    SELECT 'alice', 'bob', 0, 'USD' FROM generate_series(1, 3)"""


def main(url: str, program: str, directory: str) -> None:
    ledger = juno.Ledger(url, key=directory + "/keys/alice.key")
    postings = [juno.debit("alice", "0.01", "USD"), juno.credit("bob", "0.01", "USD")]
    ledger.post(postings)
    subprocess.run([program, "shell", directory, "--as", "alice", "-c", INSERT], check=True)
    # The shell skips reserved numbers, so its batch can lie further ahead than the next call.
    [(last,)] = ledger.query("SELECT max(request_id) FROM commands WHERE client = 'alice'")
    paid = 1
    while ledger.next <= int(last):
        ledger.post(postings, reference=f"beside the shell {paid}")
        paid += 1
    for n in range(400 - paid):  # past a marker, and the batches after it
        if n % 50 < 2:
            assert ledger.ask("/v1/commands", {"sql": INSERT})["status"] == "applied"
        ledger.post(postings)


main(*sys.argv[1:])
