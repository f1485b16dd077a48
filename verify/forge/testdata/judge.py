"""Answers each line with what clients/python says, as JSON. A line has receipt/ or export/ with a
ledger, if one is meant, or the name of a thing; and bytes in base64 that may be that. Of a receipt
there may follow how many witnesses are wanted, and their keys. With inherited/ a receipt is
followed by the genesis of a successor."""

import base64
import functools
import json
import sys
import tempfile

import juno
import juno_export


def verify_export(data, pinned):
    with tempfile.NamedTemporaryFile() as file:
        file.write(data)
        file.flush()
        return juno_export.verify(file.name, pinned)


verify_entry = functools.partial(juno.verify, any_result=True)
VERIFIERS = {"receipt": verify_entry, "export": verify_export}

for line in sys.stdin:
    what, data, *witnesses = line.rstrip("\n").split(" ")  # no data is an empty word
    data = base64.b64decode(data)
    try:
        if hasattr(juno, "read_" + what):
            juno.whole(data, getattr(juno, "read_" + what))
            said = {"proven": []}
        elif what.startswith("inherited/"):
            ledger, genesis = bytes.fromhex(what.split("/")[1]), base64.b64decode(witnesses[0])
            said = {"proven": verify_entry(data, ledger or "unpinned", genesis=genesis)}
        else:
            kind, ledger = what.split("/")
            wanted = (witnesses[1:], int(witnesses[0])) if witnesses else ()
            said = {"proven": VERIFIERS[kind](data, bytes.fromhex(ledger) or "unpinned", *wanted)}
    except juno.Refused as err:
        said = {"refused": str(err), "proven": getattr(err, "proven", [])}
    print(json.dumps(said), flush=True)
