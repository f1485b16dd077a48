"""What a query receipt proves: the rows of one SQL statement at one position of a ledger."""

import dataclasses
import hashlib
import json
import re
from collections.abc import Sequence
from types import SimpleNamespace as Thing
from typing import Any

from .encoding import U64, Reader, sha256, sized, unhex, uvarint, whole
from .errors import Refused, refuse_newer_format, want
from .formats import (
    chain_hash,
    epoch_of,
    read_certificate,
    read_entry,
    read_genesis,
    read_header,
    term_text,
    time_text,
)
from .known import check_known
from .pins import Pin, read_pin
from .proofs import in_force
from .query_values import VALUE_TYPES, argument_bytes, cell_bytes
from .readable import query_limits, unmistakable
from .receipt_json import canonical, parse_json
from .recovery import lineage, prove_epochs, read_successor
from .signatures import check_signature, key_id
from .witnesses import check_seen, read_checkpoint, read_witness

QUERY_FORMAT = "juno query receipt 1"
READING = 18  # the kind of a node's signature over a result
CELLS_MAX = 1_000_000
SETTINGS = ("dialect", "timezone", "quotients", "parameters", "user", "database", "scope")
HAS_SETTINGS = re.compile("[ \t\r\n]*[Ss][Ee][Tt]")
QUERY_ASSUMPTION = (
    "assumed: nobody has the keys of a third or more of the voters of any epoch, however old: "
    "whoever has can sign any rows, at an entry of that epoch or an invented one"
)
MALFORMED = (KeyError, TypeError, ValueError, AttributeError, RecursionError)


@dataclasses.dataclass(frozen=True)
class ProvenQuery:
    """What a query receipt proves. args, columns and rows are as in its text."""

    ledger: str
    sql: str
    settings: dict[str, str]  # one that is absent has its default
    args: list[dict[str, str]]
    at: int  # the entry that the statement was asked at
    index: int  # the newest entry that it saw, with its chain hash and time
    hash: str
    time: str
    columns: list[dict[str, str]]
    rows: list[list[str | dict[str, str] | None]]
    proven: list[str]  # the sentences about all but the statement and its result

    def sentences(self) -> list[str]:
        """Returns all that is proven, with the statement and the rows."""
        settings = {"dialect": "juno", "timezone": "UTC"} | self.settings
        return [
            f"proven: the statement {visible_json(self.sql)}",
            f"with settings {visible_json(settings)} and arguments {visible_json(self.args)}",
            f"has the columns {visible_json(self.columns)}",
            f"and exactly {len(self.rows)} row{'s' * (len(self.rows) != 1)}:",
            *(f"    {visible_json(row)}" for row in self.rows),
            *self.proven,
        ]


def visible_json(value: object) -> str:
    """Returns JSON in which control, invisible and look-alike characters are escaped."""
    text = json.dumps(value, ensure_ascii=False, separators=(",", ":"), sort_keys=True)
    return unmistakable(text)


def is_query_receipt(text: bytes | str) -> bool:
    """Looks only at the field format."""
    try:
        return len(text) <= 32 << 20 and parse_json(text)["format"].startswith(QUERY_FORMAT[:-1])
    except MALFORMED:
        return False


def read_reading(r: Reader) -> Thing:
    """A node's signature over a question, a position and a result."""
    start = r.at
    r.version(1)
    s = Thing(node=r.number(4), term=r.number(8), asked=r.fixed(32), at=r.position())
    s.answer = r.fixed(32)
    s.body, s.key, s.signature = r.since(start), r.fixed(8), r.fixed(64)
    want(s.node, "a reading of no node")
    return s


def question_hash(query: Any) -> bytes:
    settings, at = query["settings"], query["at"]
    want(all(name in SETTINGS and value for name, value in settings.items()), "a bad setting")
    want(not HAS_SETTINGS.match(query["sql"]), "a statement with settings in its text")
    # Without an index, a node also answers from the tables that describe only itself.
    want(type(at) is int and 0 < at <= U64, "a statement that was not asked at an entry")
    quoted = {name: value.replace("'", "''") for name, value in settings.items()}
    pairs = ", ".join(f"{name} = '{quoted[name]}'" for name in SETTINGS if name in settings)
    text = (f"SET STATEMENT {pairs} FOR " if pairs else "") + query["sql"]
    args = [uvarint(len(query["args"])), *map(argument_bytes, query["args"])]
    return sha256(b"juno1/typed-query", sized(text.encode()), b"\0", at.to_bytes(8, "big"), *args)


def rows_hash(columns: Any, rows: Any) -> bytes:
    want(columns and len(rows) * len(columns) <= CELLS_MAX, "no columns, or too many cells")
    digest, types = hashlib.sha256(b"juno1/rows" + uvarint(len(columns))), []
    for column in columns:
        types.append(column["type"])
        digest.update(sized(column["name"].encode()) + bytes([VALUE_TYPES.index(types[-1])]))
    for row in rows:
        want(type(row) is list and len(row) == len(types), "a row of another width")
        digest.update(b"\1" + b"".join(map(cell_bytes, types, row)))
    digest.update(b"\0" + len(rows).to_bytes(8, "big"))
    return digest.digest()


def read_query_receipt(text: bytes | str) -> Thing:
    """Reads the text of a query receipt, and computes what its nodes must have signed."""
    want(len(text) <= 32 << 20, "a receipt of more than 32 MiB")
    try:
        w = parse_json(text)
        refuse_newer_format(w["format"], "juno query receipt", 1)
        want(w["format"] == QUERY_FORMAT, f"this program knows the format {QUERY_FORMAT!r}")
        want(len(w["epochs"]) <= 4096 and len(w["readings"]) <= 100, "too many epochs or readings")
        r = Thing(words=w, genesis=whole(unhex(w["genesis"]), read_genesis))
        r.asked, r.answer = question_hash(w["query"]), rows_hash(w["columns"], w["rows"])
        r.index, r.before = w["position"]["index"], unhex(w["position"]["previous_hash"], 32)
        want(type(r.index) is int, "an index that is no number")
        r.header = whole(unhex(w["position"]["header"]), read_header)
        r.at = (r.index, chain_hash(r.before, r.index, r.header))
        r.readings = [whole(unhex(s["bytes"]), read_reading) for s in w["readings"]]
        r.epochs = []
        for e in w["epochs"]:
            last, proof = whole(unhex(e["entry"]), read_entry), unhex(e["certificate"])
            r.epochs.append((unhex(e["previous_hash"], 32), last, whole(proof, read_certificate)))
        r.seen, r.way = None, []
        if "witnessed" in w:
            r.seen = read_checkpoint(w["witnessed"]["checkpoint"])
            r.way = [unhex(hash, 32) for hash in w["witnessed"]["path"]]
        want(canonical(w) == canonical(query_words(r, w)), "words that are not those of its bytes")
    except MALFORMED as err:
        raise Refused(f"this is no query receipt: {type(err).__name__} {str(err)[:80]!a}") from err
    want(len(r.way) <= 64, "a path that is too long")
    return r


def query_words(r: Thing, w: Any) -> dict[str, Any]:
    """Returns what the text has to be. Only what is hashed or parsed is taken from w."""

    def only(fields: Any, *names: str) -> dict[str, Any]:
        return {name: fields[name] for name in names}

    position = {"index": r.index, "hash": r.at[1].hex()}
    position |= {"term": term_text(r.header.term), "time": time_text(r.header.time)}
    words = only(w, "format", "genesis") | {
        "cluster": r.genesis.ledger.hex(),
        "query": only(w["query"], "sql", "settings", "at") | {"args": list(w["query"]["args"])},
        "columns": [only(column, "name", "type") for column in w["columns"]],
        "rows": list(w["rows"]),
        "position": position | only(w["position"], "previous_hash", "header"),
        "readings": [
            {"node": f"node{s.node}", "bytes": of["bytes"]}
            for s, of in zip(r.readings, w["readings"])
        ],
        "epochs": [
            {"index": last.index} | only(of, "previous_hash", "entry", "certificate")
            for (_, last, _), of in zip(r.epochs, w["epochs"])
        ],
    }
    if r.seen:
        words["witnessed"] = only(w["witnessed"], "checkpoint") | {"path": [h.hex() for h in r.way]}
    return words


def check_readings(r: Thing, members: Thing) -> list[int]:
    """Returns the voters that signed the receipt, who must be more than can be Byzantine."""
    signers: list[int] = []
    for s in r.readings:
        whose, key = f"node{s.node}", members.voters.get(s.node)
        want(key and s.node not in signers, f"a signature of {whose}, who is no voter or twice")
        want(epoch_of(s.term) == members.epoch, f"{whose} signed in another epoch")
        want(s.key == key_id(key), f"a signature under a key that is not that of {whose}")
        check_signature(key, READING, r.genesis.ledger, s.body, s.signature, whose)
        want(s.asked == r.asked, f"{whose} signed another statement, setting, argument or index")
        want(s.at == r.at, f"{whose} signed another position")
        want(s.answer == r.answer, f"{whose} signed other rows or columns")
        signers.append(s.node)
    has = f"{len(signers)} of the {members.faulty + 1} voter signatures"
    want(len(signers) > members.faulty, f"the result has {has} that it needs")
    return signers


def verify_query(
    text: bytes | str,
    pinned: Pin,
    witnesses: Sequence[str] = (),
    least: int | None = None,
    genesis: bytes | None = None,
    known: str | None = None,
) -> ProvenQuery:
    """Returns what a query receipt proves, or raises Refused. The parameters are those of verify.
    Witnesses attest the position, and not the rows."""
    pin = read_pin(pinned)
    r = read_query_receipt(text)
    ledger, query = r.genesis.ledger, r.words["query"]
    successor = read_successor(r.genesis, genesis, pin)
    epochs = prove_epochs(r.genesis, r.epochs)
    want(r.index >= query["at"], "a position before the entry that was asked for")
    want(r.index > 1 or r.before == r.genesis.origin, "a first entry that follows no genesis")
    epoch = in_force(epochs, r.header.term, r.at)
    want(r.header.time >= epoch.time, "an entry older than its epoch")
    m, time = epochs[-1].members, time_text(r.header.time)
    signers = check_readings(r, m)
    seen = check_seen(r, r.at, [read_witness(key) for key in witnesses], least)
    place = Thing(ledger=ledger, epochs=epochs, index=r.index, term=r.header.term, chain=[r.at[1]])
    place.committed_in = U64
    said = [
        f"proven: that is the result at entry {r.index} of {time} in ledger {ledger.hex()}",
        f"because that was signed in epoch {m.epoch} by "
        f"{', '.join(f'node{node}' for node in signers)}; it needs {m.faulty + 1} of the voters' "
        "signatures",
        f"proven: the chain hash of entry {r.index} is {r.at[1].hex()}",
        *query_limits(query["sql"], query["settings"]),
        *check_known(place, known),
        *(f"{line}; witnesses check the entry, and not the rows" for line in seen),
        *lineage(place, successor, pin),
        f"assumed: at most {m.faulty} of those {len(m.voters)} voters lie",
        QUERY_ASSUMPTION,
        "not proven: that later entries have not changed the result",
    ]
    if pin is None:
        said.append("not proven: that this is the ledger you mean; name it with --ledger")
    said = list(map(unmistakable, said))
    result = {"columns": r.words["columns"], "rows": r.words["rows"], "proven": said}
    position = {"index": r.index, "hash": r.at[1].hex(), "time": time}
    return ProvenQuery(ledger.hex(), **query, **position, **result)
