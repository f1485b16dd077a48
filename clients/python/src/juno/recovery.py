"""What the genesis of a recovered ledger proves (docs/books/RECEIPTS.md, "Recovered ledgers")."""

from collections.abc import Sequence
from types import SimpleNamespace as Thing

from .encoding import U64, Position, sha256, sized, uvarint, whole
from .errors import want
from .formats import chain_hash, epoch_of, read_genesis, time_text
from .proofs import CONFIG, check_approvals, check_certificate, in_force, next_epoch
from .signatures import MEMBERSHIP, key_id

End = tuple[bytes, Thing, Thing]  # the hash before an epoch's last entry, that, its certificate
MODE = 11  # the kind of the statement that halts a ledger, or lets it go on


def id_of(genesis: Thing, term: int) -> bytes:
    """Returns the identity under which everything in the epoch of a term is signed."""
    earlier = (r.predecessor for r in genesis.recoveries if epoch_of(term) <= epoch_of(r.term))
    ledger: bytes = next(earlier, genesis.ledger)
    return ledger


def prove_epochs(genesis: Thing, ends: Sequence[End] = ()) -> list[Thing]:
    """Returns the epochs that a genesis inherits, and those that more ends of epochs prove."""
    epochs = [Thing(members=genesis.membership, begin=(0, genesis.origin), time=0)]
    inherited = []
    for r in genesis.recoveries:
        for end in r.ends:
            epochs.append(next_epoch(r.predecessor, epochs[-1], *end))
        epochs.append(recovered_epoch(epochs, r))
        inherited += [*((entry_of(end), end[2].bytes) for end in r.ends), (r.at, r.end)]
    for end, known in zip(ends, inherited):
        want((entry_of(end), end[2].bytes) == known, "an end of an epoch that is not the genesis's")
    for end in ends[len(inherited) :]:
        epochs.append(next_epoch(genesis.ledger, epochs[-1], *end))
    return epochs


def entry_of(end: End) -> Position:
    before, entry, _ = end
    return (entry.index, chain_hash(before, entry.index, entry))


def recovered_epoch(epochs: Sequence[Thing], r: Thing) -> Thing:
    """Proves a recovery: a quorum certified its head, and the administrators there approved it."""
    last, c = epochs[-1], r.certificate
    members, head, term, time = last.members, last.begin, last.members.epoch << 32, last.time
    if c:
        want(c.headers, "a certificate that cannot be checked alone")
        in_force(epochs, c.term, c.at)
        check_certificate(r.predecessor, members, c)
        head = (c.at[0] - 1, c.before) if c.headers[0].type == CONFIG else c.at
        term, time = c.term, max(time, c.headers[0].time)
    want(r.head == head, "a recovery after another entry than the certified one")
    want(r.term == term and r.time >= time, "a recovery of another term, or before its head")
    want(r.previous == sha256(b"juno1/config", members.bytes), "a recovery of other members")
    approved = Thing(body=b"\2" + r.at[1], approvals=r.approvals)
    approvers = members
    if r.rewound and not members.threshold:  # without administrators, all voters approve
        voters = {key_id(key): key for key in members.voters.values()}
        approvers = Thing(admins=voters, threshold=len(voters))
    halt = b"\1\1" + uvarint(U64) + sized(f"superseded by ledger {r.at[1].hex()}".encode())
    if not r.sandbox:  # anybody may make one, since it succeeds nothing
        check_approvals(r.predecessor, approvers, MEMBERSHIP, approved)
        check_approvals(r.predecessor, approvers, MODE, Thing(body=halt, approvals=r.halts))

    committed = head[0]  # so far the predecessor is known to have committed the same entries
    if c and c.prepare:  # of any f+1 voters one is correct
        known = sorted(v.committed[0] for v in c.votes)[-members.faulty - 1]
        committed = min(committed, max(known, last.begin[0]))
    names = [name for id, name in members.names.items() if id in dict(r.approvals)]
    recovery = Thing(**vars(r), committed=committed, names=names)
    return Thing(members=r.next, begin=r.at, time=r.time, recovery=recovery)


def recoveries_of(epochs: Sequence[Thing]) -> list[Thing]:
    """Returns those by which the ledger continues others. A sandbox continues none."""
    found: list[Thing] = []
    for r in (epoch.recovery for epoch in epochs if hasattr(epoch, "recovery")):
        found = [] if r.sandbox else [*found, r]
    return found


def sandbox_sentences(epochs: Sequence[Thing]) -> list[str]:
    return [
        f"proven: ledger {r.at[1].hex()} is a SANDBOX, which anybody can make: a copy for tests of "
        f"ledger {r.predecessor.hex()} up to entry {r.head[0]}, and not its successor"
        for r in (epoch.recovery for epoch in epochs if hasattr(epoch, "recovery"))
        if r.sandbox
    ][-1:]


def recovery_sentences(epochs: Sequence[Thing]) -> list[str]:
    said = [
        f"proven: ledger {r.at[1].hex()} continues ledger {r.predecessor.hex()} after entry "
        f"{r.head[0]}/{r.head[1].hex()}, by a recovery dated {time_text(r.time)} that "
        + (
            f"these administrators of epoch {epoch_of(r.term)} approved: {ascii_names(r.names)}"
            if r.names
            else "every voter approved"
        )
        + ("; a point-in-time restore left any later entries behind" if r.rewound else "")
        for r in recoveries_of(epochs)
    ]
    unknown = "that a recovery lost no entries, or that no other ledger continues the same one"
    return sandbox_sentences(epochs) + (said and [*said, "not proven: " + unknown])


def ascii_names(names: Sequence[str]) -> str:
    """Names may hold invisible characters."""
    return ", ".join(name if name.isprintable() else ascii(name) for name in names)


def read_successor(genesis: Thing, successor: bytes | None, pinned: bytes | None) -> Thing | None:
    """Reads the genesis of a successor, and wants the pinned ledger to be that or the receipt's."""
    other = None if successor is None else whole(successor, read_genesis)
    meant = (None, genesis.ledger, other and other.ledger)
    want(pinned in meant, f"it is of ledger {genesis.ledger.hex()}")
    return other


def lineage(place: Thing, successor: Thing | None, pinned: bytes | None) -> list[str]:
    """Returns the sentences about recoveries, and wants a successor to have a receipt's entry.
    place has the receipt's ledger and epochs, the entry's index and term, the chain hashes from it
    on, and the term of the certificate."""
    if successor is None:
        return recovery_sentences(place.epochs)
    epochs = prove_epochs(successor)
    if successor.ledger != place.ledger:
        ours = [r for r in recoveries_of(epochs) if r.predecessor == place.ledger]
        want(ours, f"it is of ledger {place.ledger.hex()}, which the successor does not continue")
        shared = zip(place.epochs, epochs[: epoch_of(ours[0].term) + 1])
        want(all(a.begin == b.begin for a, b in shared), "two histories: an epoch with two ends")
        check_inherited(place, ours[0])
    said = [f"proven: entry {place.index} is in the history of ledger {successor.ledger.hex()}"]
    if pinned != successor.ledger:
        said.append("not proven: that this is the successor you mean; name it with --ledger")
    return said + recovery_sentences(epochs)


def check_inherited(p: Thing, r: Thing) -> None:
    index, hash = r.head
    reaches = 0 <= index - p.index < len(p.chain)
    if reaches and p.chain[index - p.index] == hash:
        return
    want(
        p.index < index and p.term <= r.term,
        f"lost in the recovery: the receipt proves entry {p.index} of ledger {p.ledger.hex()}, and "
        f"ledger {r.at[1].hex()} does not have it: that one continues after entry "
        f"{index}/{hash.hex()}",
    )
    # A certificate extends all that was committed in its term or before.
    want(
        p.index <= r.committed or (not reaches and p.committed_in <= r.term),
        "the genesis does not show whether the entry is inherited: the entries after "
        f"{r.committed} were only prepared when ledger {p.ledger.hex()} was recovered; verify the "
        f"successor's directory or export with --known {p.index}/{p.chain[0].hex()}",
    )
