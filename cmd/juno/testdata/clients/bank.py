"""Takes one step of a deal: bank.py URL KEY STEP FILE [TEXT [COSIGNER...]]."""

import pathlib
import sys

import juno

url, key, step, name, *rest = sys.argv[1:]
bank, path = juno.Ledger(url, key=key), pathlib.Path(name)
try:
    if step == "propose":
        path.write_bytes(bank.propose(rest[0], cosigners=rest[1:], until="2999-01-01T00:00:00Z"))
    elif step == "cosign":
        deal = bank.read_deal(path.read_bytes())
        path.write_bytes(bank.cosign(path.read_bytes(), rest[0]))
        print("cosigned", deal.reference, "of", deal.sender.client, deal.until.year)
    elif step == "read":
        deal = bank.read_deal(path.read_bytes())
        print(deal.state, deal.id or "", *deal.warnings, sep="|")
    elif step == "verify":
        print(*juno.verify(path.read_bytes(), bank.hash), sep="\n")
    else:
        file = path.read_bytes()
        try:
            outcome = getattr(bank, step if step == "submit" else f"{step}_deal")(file)
        except juno.Declined as declined:
            outcome = declined.details
        bank.prove(outcome)
        print(outcome.get("code", "applied"), outcome["index"])
except (juno.Refused, ValueError) as err:
    print(err)
