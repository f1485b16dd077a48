"""The JSON text of a receipt, which has to agree with the bytes in it."""

import json
from types import SimpleNamespace as Thing
from typing import Any

from .encoding import U64, sized, unhex, uvarint, whole
from .errors import Refused, refuse_newer_format, want
from .formats import (
    TYPES,
    chain_hash,
    read_answer,
    read_batch_head,
    read_certificate,
    read_command,
    read_entry,
    read_genesis,
    read_header,
    read_key_change,
    read_result,
    term_text,
    time_text,
)
from .witnesses import read_checkpoint


def exact_integer(token: str) -> int:
    """Returns the value of a JSON number in any spelling: 50, 50.0, 5e1 or 500E-1."""
    want(len(token) <= 100, "a number of more than 100 characters")
    mantissa, _, exponent = token.lower().partition("e")
    before, _, fraction = mantissa.partition(".")
    digits = (before + fraction).rstrip("0")
    if digits in ("", "-"):
        return 0
    zeros = int(exponent or 0) + len(before) - len(digits)
    value: int = int(digits) * 10**zeros if 0 <= zeros < 20 else -1
    want(0 <= value <= U64, f"{token} is not an integer from 0 to 2^64-1")
    return value


def unique_keys(pairs: list[tuple[str, object]]) -> dict[str, object]:
    fields: dict[str, object] = {}
    for key, value in pairs:
        want(key not in fields, f"duplicate key {key[:40]!r}")
        fields[key] = value
    return fields


def parse_json(data: bytes | str) -> Any:
    """Parses a receipt, in UTF-8 or in the UTF-16 that a byte order mark announces."""
    data = data.encode() if isinstance(data, str) else data
    text = data.decode("utf-16" if data[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8-sig")
    numbers: dict[str, Any] = {"parse_int": exact_integer, "parse_float": exact_integer}
    return json.loads(text, object_pairs_hook=unique_keys, **numbers)


def canonical(value: object) -> str:
    """Writes equal values as equal text. Python's == would take true for 1."""
    return json.dumps(value, sort_keys=True)


def present(**fields: object) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value not in (None, "", 0, [])}


def read_claimed(w: Any) -> Thing:
    """Reads the result that a receipt claims: the only part that stands there in words alone."""
    status, code, value, message = (w[name] for name in ("status", "code", "value", "message"))
    words = {"status": status, "code": code, "value": value, "message": message}
    data, gas = bytes([("ok", "refused").index(status) + 1]), w.get("gas", 0)
    data += sized(code.encode()) + sized(value.encode())
    if gas:
        want(type(gas) is int and 0 < gas <= U64, "gas that is no number")
        words |= present(gas=gas, at=w.get("at"), effects=w["effects"])
        data += uvarint(gas) + sized(w.get("at", "").encode()) + unhex(w["effects"], 32)
    data = bytes([2 if gas else 1]) + data + sized(message.encode())
    result = whole(data, read_result)
    result.words = words
    return result


def read_receipt(text: bytes | str) -> Thing:
    """Reads the text of a receipt. What it says in words has to be what its bytes say."""
    want(len(text) <= 32 << 20, "a receipt of more than 32 MiB")
    try:
        w = parse_json(text)
        refuse_newer_format(w["format"], "juno receipt", 3)
        entry, batch, result = w["entry"], w.get("batch"), w.get("result")
        r = Thing(genesis=whole(unhex(w["genesis"]), read_genesis))
        r.before = unhex(entry["previous_hash"], 32)
        r.entry = whole(unhex(entry["bytes"]), read_entry)
        read = {2: read_command, 3: read_batch_head, 5: read_key_change}.get(r.entry.type)
        r.signed = read and whole(r.entry.payload, read)
        r.signer = unhex(w["signer"], 32) if "signer" in w else None
        r.cosigners = [unhex(key, 32) for key in w.get("cosigners", [])]
        r.head = batch and whole(unhex(batch["head"]), read_batch_head)
        r.path = [unhex(hash, 32) for hash in batch["path"]] if batch else []
        r.result = result and read_claimed(result)
        r.answers = [whole(unhex(a["bytes"]), read_answer) for a in w["answers"]]
        r.links = [whole(unhex(link), read_header) for link in w["links"]]
        r.certificate = whole(unhex(w["certificate"]["bytes"]), read_certificate)
        r.epochs = []
        for e in w["epochs"]:
            last, proof = whole(unhex(e["entry"]), read_entry), unhex(e["certificate"])
            r.epochs.append((unhex(e["previous_hash"], 32), last, whole(proof, read_certificate)))
        r.seen, r.way = None, []
        if "witnessed" in w:
            r.seen = read_checkpoint(w["witnessed"]["checkpoint"])
            r.way = [unhex(hash, 32) for hash in w["witnessed"]["path"]]
        want(canonical(w) == canonical(in_words(r, w)), "words that are not those of its bytes")
    except (KeyError, TypeError, ValueError, AttributeError, RecursionError) as err:
        raise Refused(f"this is no receipt: {type(err).__name__} {err}") from err
    want(len(r.links) <= 131072 and len(r.epochs) <= 4096, "too many links or epochs")
    want(len(r.way) <= 64, "a path that is too long")
    return r


def in_words(r: Thing, w: Any) -> dict[str, Any]:
    """Returns what the text of a receipt has to be. Only hexadecimal digits are taken from w."""
    e, c, s, h = r.entry, r.certificate, r.signed, r.head
    entry = {"index": e.index, "hash": chain_hash(r.before, e.index, e).hex()}
    entry |= {"term": term_text(e.term), "time": time_text(e.time), "type": TYPES[e.type]}
    if TYPES[e.type] == "command":
        words = {"key": s.key.hex(), "request": s.request, "expires": s.expires}
        words |= {"language": s.language, "text": s.text}
        entry["command"] = words | present(gas=s.gas, cosigners=[key.hex() for key in s.cosigners])
    entry |= {"previous_hash": w["entry"]["previous_hash"], "bytes": w["entry"]["bytes"]}
    batch = h and {"place": s.request - h.first, "count": h.count}
    batch = h and batch | {"head": w["batch"]["head"], "path": list(w["batch"]["path"])}
    nodes = [f"node{v.node}" for v in c.votes]
    proof = {"index": c.at[0], "term": term_text(c.term), "nodes": nodes}
    answers, epochs = [], []
    for a, of in zip(r.answers, w["answers"]):
        answers.append({"node": f"node{a.node}", "bytes": of["bytes"]})
    for (_, last, _), of in zip(r.epochs, w["epochs"]):
        hexadecimal = {name: of[name] for name in ("previous_hash", "entry", "certificate")}
        epochs.append({"index": last.index} | hexadecimal)
    seen = r.seen and {"checkpoint": w["witnessed"]["checkpoint"], "path": [h.hex() for h in r.way]}
    return {
        "format": f"juno receipt {3 if getattr(s, 'deal', False) else 2 if seen else 1}",
        "cluster": r.genesis.ledger.hex(),
        "entry": entry,
        **present(signer=r.signer and w["signer"], cosigners=[key.hex() for key in r.cosigners]),
        **present(batch=batch, result=r.result and r.result.words),
        "answers": answers,
        "links": list(w["links"]),
        "certificate": proof | {"bytes": w["certificate"]["bytes"]},
        "epochs": epochs,
        "genesis": w["genesis"],
        **present(witnessed=seen),
    }
