"""Who may vote, and what their votes prove."""

from collections.abc import Iterable, Sequence
from types import SimpleNamespace as Thing

from .encoding import Position, sha256, whole
from .errors import want
from .formats import chain_hash, epoch_of, read_change
from .signatures import MEMBERSHIP, POSSESSION, VOTE, check_key, check_signature, key_id

CONFIG = 4  # the type of the entry that ends an epoch


def check_order(headers: Sequence[Thing]) -> None:
    """Wants neither terms nor times to go back, and an epoch to end at its last entry only."""
    for e, after in zip(headers, headers[1:]):
        epoch = epoch_of(e.term) + (e.type == CONFIG)
        want(epoch_of(after.term) == epoch, "an entry of another epoch")
        want(after.term >= e.term and after.time >= e.time, "a term or a time that goes back")


def check_certificate(ledger: bytes, members: Thing, c: Thing) -> list[int]:
    """Wants a quorum of the members to have prepared the certificate's entry: then it is final.
    For a prepare certificate it is enough that they have accepted it."""
    index, hash = c.at
    first, hashes = c.headers[0], {}
    before = c.before
    for i, header in enumerate(c.headers, index):
        before = hashes[i] = chain_hash(before, i, header)
    want(index and hashes[index] == hash, "a certificate of another entry than it brings")
    check_order(c.headers)
    # A vote for a later entry holds for this one only if both are of one term (Raft, figure 8).
    ends = first.type == CONFIG and epoch_of(first.term) == epoch_of(c.term)
    want(first.term == c.term or ends, "a certificate of another term than its entry")
    want(epoch_of(c.term) == members.epoch, f"a certificate not of epoch {members.epoch}")
    voted = []
    for v in c.votes:
        whose = f"node{v.node}"
        key = members.voters.get(v.node)
        want(key and v.node not in voted and v.term == c.term, f"a vote of {whose} that counts not")
        voted.append(v.node)
        said = (v.prepared, v.accepted if c.prepare else None)
        on_chain = any(at and hashes.get(at[0]) == at[1] for at in said)
        want(on_chain, f"a vote of {whose} for something else")
        want(v.key == key_id(key), f"a vote under a key that is not that of {whose}")
        check_signature(key, VOTE, ledger, v.body, v.signature, whose)
    want(len(voted) >= members.quorum, f"{len(voted)} votes, {members.quorum} are a quorum")
    return voted


def next_epoch(
    ledger: bytes, epoch: Thing, before: bytes, entry: Thing, certificate: Thing
) -> Thing:
    """Proves who votes after an epoch, from its last entry: a quorum of the epoch committed it, its
    administrators approved it, and whoever is new has shown to have his secret key."""
    members, at = epoch.members, (entry.index, chain_hash(before, entry.index, entry))
    want(certificate.headers and not certificate.prepare, "an epoch whose end is not committed")
    want(entry.type == CONFIG and at == certificate.at, "an epoch that ends with another entry")
    want(entry.index > epoch.begin[0] and entry.time >= epoch.time, "an epoch that ends too early")
    want(entry.index > 1 or before == epoch.begin[1], "a first entry that follows no genesis")
    check_certificate(ledger, members, certificate)

    change = whole(entry.payload, read_change)
    check_change(ledger, members, change)
    return Thing(members=change.next, begin=at, time=entry.time)


def check_change(ledger: bytes, members: Thing, change: Thing) -> None:
    """Wants a change to follow the present membership, and everybody to agree who has to."""
    want(change.previous == sha256(b"juno1/config", members.bytes), "a change of other members")
    want(change.next.epoch == members.epoch + 1, "an epoch that is not the next one")
    check_approvals(ledger, members, MEMBERSHIP, change)
    new = change.next.keys.keys() - members.keys.keys()
    want(new == dict(change.possessed).keys(), "not one proof of possession for each new key")
    for id, signature in change.possessed:
        key = change.next.keys[id]
        check_key(key)
        check_signature(key, POSSESSION, ledger, change.body, signature, "possession")


def check_approvals(ledger: bytes, members: Thing, kind: int, change: Thing) -> None:
    """Wants as many administrators to have signed a change as the membership says."""
    want(len(change.approvals) >= members.threshold > 0, "a change that too few approved")
    for id, signature in change.approvals:
        want(id in members.admins, f"an approval by {id.hex()}, who is no administrator")
        check_signature(members.admins[id], kind, ledger, change.body, signature, "approval")


def in_force(epochs: Sequence[Thing], term: int, at: Position) -> Thing:
    """Returns the epoch of a term, and wants a position to lie in it."""
    number = epoch_of(term)
    want(number < len(epochs), f"epoch {number}, whose members are not proven")
    want(at[0] > epochs[number].begin[0], f"an entry of epoch {number} before it began")
    if number + 1 < len(epochs):
        end = epochs[number + 1].begin
        want(at[0] < end[0] or at == end, f"an entry of epoch {number} after it ended")
    return epochs[number]


def check_final(ledger: bytes, epochs: Sequence[Thing], c: Thing) -> tuple[Thing, list[int]]:
    """Wants a certificate to be one of the epochs that are proven. Returns that, and who voted:
    nobody for the entry of a recovery. ledger is the identity under which the epoch signs."""
    epoch = in_force(epochs, c.term, c.at)
    if epoch is not epochs[-1] and (r := vars(epochs[epoch.members.epoch + 1]).get("recovery")):
        if c.bytes == r.end:
            return epoch, []
        want(c.term <= r.term, "a certificate of a later term than the ledger was recovered from")
    voted = check_certificate(ledger, epoch.members, c)
    last = epoch is epochs[-1] or c.headers[0].type != CONFIG
    want(last or c.at == epochs[epoch.members.epoch + 1].begin, "an epoch with two ends")
    want(c.headers[0].time >= epoch.time, "an entry older than its epoch")
    return epoch, voted


def merkle_root(leaf: bytes, place: int, count: int, path: Iterable[bytes]) -> bytes:
    """Returns the root that a path leads to, from leaf number place of count (RFC 6962)."""
    path = list(path)
    while count > 1:
        if place ^ 1 < count:  # there is a neighbour
            want(path, "a path that is too short")
            pair = (leaf, path.pop(0)) if place % 2 == 0 else (path.pop(0), leaf)
            leaf = sha256(b"\1", *pair)
        place, count = place // 2, (count + 1) // 2
    want(not path, "a path that is too long")
    return leaf
