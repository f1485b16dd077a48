"""What a receipt proves.

What every proof rests upon, in the words of juno verify.
"""

from collections.abc import Sequence
from types import SimpleNamespace as Thing

from .encoding import Position, sha256
from .entry_kinds import kind_words, not_described
from .errors import NotApplied, UnprovenResult, want
from .feed_journal import cut_caller
from .formats import TYPES, chain_hash, time_text
from .known import check_known
from .pins import Pin, read_pin
from .proofs import check_final, check_order, in_force, merkle_root
from .query_receipts import is_query_receipt, verify_query
from .readable import unmistakable
from .receipt_json import read_receipt
from .recovery import id_of, lineage, prove_epochs, read_successor
from .signatures import COMMAND, RESULT, check_key, check_signature, key_id
from .witnesses import check_seen, read_witness

ASSUMPTION = (
    "assumed: nobody has the keys of a third or more of the voters of any epoch, however old: "
    "whoever has can write another history from there on, and only an entry that you know shows it"
)


# What stands in its place where witnesses have cosigned.
WITNESS_ASSUMPTION = (
    "assumed: one of these witnesses is honest, and has forgotten nothing: "
    "whoever has the keys of all of them can show another history"
)


def verify(
    text: bytes | str,
    pinned: Pin,
    witnesses: Sequence[str] = (),
    least: int | None = None,
    genesis: bytes | None = None,
    known: str | None = None,
    *,
    any_result: bool = False,
) -> list[str]:
    """Returns the sentences that a receipt proves, or raises Refused. pinned is the hash of the
    ledger that it must be of, or "unpinned" for any ledger. A refused command raises NotApplied,
    and one without a result UnprovenResult, unless any_result is set. A result that too few voters
    signed always raises UnprovenResult.
    All of it rests on ASSUMPTION, unless you name the keys of witnesses: then so many of them, or
    all, must have seen the entry. Of a query receipt, the sentences include the statement and rows.
    With the genesis of a successor, the entry must be in that ledger too, which pinned may name.
    known, INDEX/HASH, is an entry that the receipt must lead to from its own."""
    if is_query_receipt(text):
        return verify_query(text, pinned, witnesses, least, genesis, known).sentences()
    pin = read_pin(pinned)
    r = read_receipt(text)
    e, c, ledger = r.entry, r.certificate, r.genesis.ledger
    successor = read_successor(r.genesis, genesis, pin)
    epochs = prove_epochs(r.genesis, r.epochs)
    epoch, voted = check_final(id_of(r.genesis, c.term), epochs, c)

    # The chain: the receipt's entry is that of the certificate, or lies before it.
    want(e.index > 1 or r.before == r.genesis.origin, "a first entry that follows no genesis")
    here = at = (e.index, chain_hash(r.before, e.index, e))
    in_force(epochs, e.term, at)
    chain = [here[1]]
    if at != c.at:
        for link in r.links:
            at = (at[0] + 1, chain_hash(at[1], at[0] + 1, link))
            in_force(epochs, link.term, at)
            chain.append(at[1])
        want(at == (c.at[0] - 1, c.before), "a chain that does not lead to the certificate")
        check_order([e, *r.links, c.headers[0]])
        chain.append(c.at[1])
    else:
        want(not r.links, "links that lead nowhere")

    m = epoch.members
    what = f"entry {e.index} ({kind_words(TYPES[e.type])}) of {time_text(e.time)}"
    said = [
        f"proven: {what} is in ledger {ledger.hex()}",
        f"proven: its chain hash is {here[1].hex()}, and with it everything before it",
        f"because {len(voted)} of the {len(m.voters)} voters of epoch {m.epoch} signed that entry "
        f"{c.at[0]} is final: {', '.join(f'node{node}' for node in voted)}"
        if voted
        else f"because the chain leads to the recovery at index {c.at[0]}, which the ledger's id "
        "covers; no voter attests that entry",
    ]
    said += not_described(TYPES[e.type], bool(r.result and r.result.value))
    said += check_signer(r)
    result, problem = check_result(r, here, epochs[-1].members)
    said += result
    said += check_seen(r, here, [read_witness(key) for key in witnesses], least)
    place = Thing(ledger=ledger, epochs=epochs, index=e.index, term=e.term, chain=chain)
    place.committed_in = c.term
    said += check_known(place, known)
    said += lineage(place, successor, pin)
    said.append(f"assumed: at most {m.faulty} of those {len(m.voters)} voters lie")
    said.append(WITNESS_ASSUMPTION if witnesses else ASSUMPTION)
    if pin is None:
        said.append("not proven: that this is the ledger you mean; name it with --ledger")
    said = list(map(unmistakable, said))
    if problem:
        raise UnprovenResult(problem, said)
    if not any_result:
        require_applied(r, said)
    return said


def require_applied(r: Thing, said: list[str]) -> None:
    """A missing result counts as a refusal, because anybody can cut a refusal out of a receipt."""
    problem = "the receipt does not prove that the command was applied"
    remedy = "to accept any result, pass any_result=True or --any-result"
    if r.result is None and TYPES[r.entry.type] == "command":
        raise UnprovenResult(f"{problem}: it has no result; {remedy}", said)
    if r.result and r.result.words["status"] != "ok":
        raise NotApplied(f"{problem}: it was refused with {r.result.code}; {remedy}", said)


def owner(r: Thing, key: bytes) -> str:
    for name, _, known in r.genesis.clients:
        if known == key:
            return f"proven: the genesis says that this is a key of {name!r}"
    return "attested only: whose key that is; the genesis does not know it, the voters accepted it"


def check_signer(r: Thing) -> list[str]:
    """Checks what clients signed: a command, its batch, or a change of a key."""
    s, ledger = r.signed, id_of(r.genesis, r.entry.term)
    if s is None:
        want(not (r.signer or r.cosigners or r.head), "a signer, of an entry that has none")
        return []
    said, by = "it", s
    if s.kind == COMMAND:
        said = f"request {s.request}, {s.text!r}"
    if s.kind == COMMAND and s.form == 1:
        by = r.head
        want(by and by.key == s.key, "a command of a batch, without the head of its batch")
        place = s.request - by.first
        want(0 <= place < by.count, "a command that is not in its batch")
        root = merkle_root(sha256(b"\0", r.entry.payload), place, by.count, r.path)
        want(root == by.root, "a command that is not in its batch")
    else:
        want(not r.head, "a batch, of an entry that is in none")
    want(r.signer and key_id(r.signer) == by.key, "the key of somebody who did not sign")
    check_key(r.signer)
    check_signature(r.signer, by.kind, ledger, by.body, by.signature, "the client")
    lines = [f"proven: key {by.key.hex()} signed {said}", owner(r, r.signer)]
    if s.kind == COMMAND and s.language == 3 and (caller := cut_caller(s.text)[0]):
        lines.append(
            f"proven: that key signed for the caller {caller!r}; "
            "the ledger does not check that name"
        )

    keys = list(r.cosigners)
    for id, signature in zip(s.cosigners, s.cosignatures) if s.kind == COMMAND else ():
        if keys and key_id(keys[0]) == id:
            check_key(keys[0])
            check_signature(keys[0], COMMAND, ledger, s.cosigned, signature, "a cosigner")
            lines += [f"proven: key {id.hex()} signed it too", owner(r, keys.pop(0))]
        else:
            lines.append(f"not proven: that key {id.hex()} signed it, which it names")
    want(not keys, "a key of no cosigner")
    return lines


def check_result(r: Thing, at: Position, members: Thing) -> tuple[list[str], str | None]:
    """Checks the answers of nodes. One more than can lie have to say the same. Returns the
    sentences about the result, and why it is not proven, if the receipt has one that is not."""
    s, result, answers = r.signed, r.result, r.answers
    if result is None:
        want(not answers, "answers without a result")
        more = "; the receipt holds no result, and the command may have been refused"
        return ["not claimed: what came of it" + more * (s.kind == COMMAND)] if s else [], None
    # A noop or term-start has a result if it ended pending entries.
    step = TYPES[r.entry.type] in ("noop", "term-start") and "gas" in result.words
    want(step or hasattr(s, "request"), "a result of an entry that has none")
    request = r.entry.index if step else s.request
    client = next((name for name, _, key in r.genesis.clients if key == r.signer), None)
    answered = set()
    for a in answers:
        client = client or a.client
        want(a.client == client and a.request == request and a.at == at, "an answer about others")
        want(a.command == r.entry.payload_hash, "an answer about another command")
        want(a.result.hash == result.hash, "an answer with another result")
        key = members.voters.get(a.node)
        want(key and a.node not in answered, f"an answer of node{a.node}, who is no voter or twice")
        want(a.key == key_id(key), f"an answer under a key that is not that of node{a.node}")
        check_signature(key, RESULT, r.genesis.ledger, a.body, a.signature, f"node{a.node}")
        answered.add(a.node)
    if answers:  # no node signs the message: this detects an edit, and proves nothing
        same = any(a.result.message == result.message for a in answers)
        want(same, "a message that is not that of any answer")
    if len(answered) <= members.faulty:
        return [], (
            f"the result is not proven: it has {len(answered)} of the {members.faulty + 1} voter "
            "signatures that it needs; the entry itself is proven"
        )
    words = " ".join(filter(None, (r.result.words["status"], result.code)))
    words += f" {result.value!r}" if result.value else ""
    return [
        f"proven: its result is {words}; it has {len(answered)} of the voters' signatures, and "
        f"needs {members.faulty + 1}"
    ], None
