"""Checks a whole ledger in a file, as juno snapshot export --whole writes it.

    python3 juno_export.py verify books.juno --ledger HASH

It proves the chain, who signed every entry, and that nodes committed it
(docs/internals/VERIFIERS.md, "Checking an export"). What commands do is not computed. The program
zstd unpacks the file.
"""

import hashlib
import subprocess
import sys
from types import SimpleNamespace as Thing

import juno
from juno import chain_hash, check_key, check_signature, epoch_of, key_id, sha256, want, whole

GENESIS, ENTRIES, RECORD, END, EPOCH = 1, 4, 5, 6, 7  # the types of frames
FRAME_MAX = 8 << 20
OPERATOR = 2
WINDOW = 4096  # how far a client's requests may lie behind his highest one
MODE = juno.MODE


def verify(path, pinned):
    """Returns the sentences that an export proves, or raises Refused. pinned is the hash of the
    ledger that it must be of, or "unpinned" for any ledger."""
    pinned = juno.read_pin(pinned)
    with open(path, "rb", buffering=0) as file:
        magic = file.read(16)
        juno.refuse_newer_format(magic.decode("latin-1").rstrip("\n\0"), "juno carrier", 3)
        want(magic in [b"juno carrier %d\n\0" % n for n in (1, 2, 3)], "this is no export")
        unpack = ["zstd", "-dcqq", "--memory=8MB"]
        with subprocess.Popen(unpack, stdin=file, stdout=subprocess.PIPE) as unpacked:
            log = read_frames(unpacked.stdout, magic[13:14] != b"1", pinned)
    want(unpacked.returncode == 0, "this export is damaged")
    log.settle(True)
    want(not (log.batch and log.batch.atomic), "an atomic batch that is not complete")
    want(log.proven == log.tip, f"nothing proves the entries behind {log.proven[0]}")
    index, hash = log.tip
    said = [
        f"proven: entries 1 to {index} are in ledger {log.ledger.hex()}, and none is missing",
        f"proven: the chain hash of the last one is {hash.hex()}",
        f"proven: clients signed {log.signed} commands and changes of keys, each there once",
        "not checked: what came of them; juno verify executes them again",
        *juno.recovery_sentences(log.epochs),
        juno.ASSUMPTION,
    ]
    if pinned is None:
        said.append("not proven: that this is the ledger you mean; name it with --ledger")
    return said


def read_frames(file, among, pinned):
    """Reads the frames of an export. Version 1 has no ends of epochs, and the records at last."""
    order = [GENESIS, EPOCH, ENTRIES, END] if among else [GENESIS, ENTRIES, RECORD, END]
    log, last, contents = None, -1, hashlib.sha256()
    while True:
        before, head = contents.digest(), file.read(5)
        size = int.from_bytes(head[1:], "big")
        want(len(head) == 5 and size <= FRAME_MAX, "an export that is cut off")
        body = file.read(size + 4)  # a checksum follows; the hash at the end finds damage, too
        want(len(body) == size + 4, "an export that is cut off")
        contents.update(head + body)
        r, type = juno.Reader(body[:size]), head[0]
        want(type not in (2, 3), "it begins with a state; this program checks whole ledgers only")
        place = ENTRIES if among and type == RECORD else type
        want(size and place in order, f"a frame of type {type}")
        place = order.index(place)
        want(place > last or place == last > 0, f"a frame of type {type} in the wrong place")
        want(place == 0 or log, "an export without a genesis")
        last = place
        if type == GENESIS:
            log = Log(whole(r.data, juno.read_genesis))
            want(pinned in (None, log.ledger), f"it is of ledger {log.ledger.hex()}")
        elif type == EPOCH:
            log.end(*whole(r.data, read_end))
        elif type == RECORD:
            log.record(r, among)
        elif type == ENTRIES:
            while r.at < size:
                log.append(juno.read_entry(r))
        else:
            end = (0).to_bytes(8, "big") + log.tip[0].to_bytes(8, "big") + before
            want(r.data == end and not file.read(1), "an export that was changed")
            return log


def read_end(r):
    return r.fixed(32), juno.read_entry(r), juno.read_certificate(r)


def read_epoch_record(r):
    r.version(1)
    return r.sized(512 << 10), juno.read_certificate(r)


def read_mode_change(r):
    version = r.version(1, 2, 3, 4)
    upgrade = version == 2
    rules = r.number(1) if upgrade else 0
    if upgrade:  # it ends a halt as a resume does
        if rules > juno.RULES_NEWEST:
            raise juno.too_new(f"rules version {rules}")
        want(rules >= 3, f"an upgrade to rules version {rules}")
        halted = 0
    else:
        halted = 0 if version == 4 else r.number(1, 1)
    change = Thing(upgrade=upgrade, rules=rules, halted=halted, nonce=r.uvarint())
    change.protect = halted if version == 3 else None  # its flag is in that place
    change.holds = version == 4
    r.text(1024)  # why
    change.body, change.approvals = r.since(0), juno.read_approvals(r, 100)
    return change


class Log:
    """A log that is verified entry by entry."""

    def __init__(self, genesis):
        self.ledger, self.members = genesis.ledger, genesis.membership
        self.genesis, self.signing = genesis, genesis.origin  # the identity at the next entry
        self.recoveries = {r.at[0]: r for r in genesis.recoveries}
        self.tip = self.proven = (0, genesis.origin)
        self.epochs = juno.prove_epochs(genesis)
        self.hashes, self.headers = [genesis.origin], [None]  # by index
        self.waiting, self.signed = [], 0
        self.halted, self.nonce, self.batch, self.leaves = 0, 0, None, []
        self.upgraded, self.protected, self.protect_nonce = genesis.upgraded, genesis.protected, 0
        self.rules = genesis.rules
        self.highest, self.used = {}, {}  # the requests of each client
        self.keys = {}  # by id; a key that has ended stays
        self.lines = {}  # by client: its keys since the last one that no rotation brought
        for client, role, key in genesis.clients:
            self.keys[key_id(key)] = Thing(client=client, role=role, key=key, valid=True)
            self.lines[client] = [key_id(key)]

    def end(self, before, entry, certificate):
        """Proves the next epoch, or wants the end of an earlier one to be the proven one."""
        number = epoch_of(certificate.term)
        if number + 1 >= len(self.epochs):
            last = self.epochs[-1]
            self.epochs.append(juno.next_epoch(self.ledger, last, before, entry, certificate))
            return
        at = (entry.index, chain_hash(before, entry.index, entry))
        want(self.epochs[number + 1].begin == at, f"epoch {number} with two ends")

    def record(self, r, among):
        """Takes a certificate, or the end of an epoch. Other records prove nothing here."""
        kind, index = r.number(1), r.number(8)
        data = r.fixed(len(r.data) - r.at)
        want(not among or index <= self.tip[0], "a record before its entry")
        if kind == 0x20:
            proof = whole(data, juno.read_proof)
            want(proof.at[0] == index, "a record that speaks of another entry")
            self.waiting.append(proof)
            self.settle(False)
        elif kind == 0x21:
            payload, certificate = whole(data, read_epoch_record)
            first = certificate.headers[0]
            right = first.type == juno.CONFIG and first.payload_hash == sha256(payload)
            want(right and certificate.at[0] == index, "a record that speaks of another entry")
            entry = Thing(index=index, payload=payload, **vars(first))
            self.end(certificate.before, entry, certificate)

    def settle(self, all):
        """Checks the certificates whose entries are all there; at the end, every one."""
        while self.waiting:
            c = self.waiting[0]
            furthest = max([c.at[0], *(v.prepared[0] for v in c.votes if v.prepared)])
            if not all and (furthest > self.tip[0] or epoch_of(c.term) >= len(self.epochs)):
                return
            self.waiting.pop(0)
            there = 0 < c.at[0] <= self.tip[0] and self.hashes[c.at[0]] == c.at[1]
            want(there, f"a certificate of an entry {c.at[0]} that is not there")
            if not c.headers:
                c.before = self.hashes[c.at[0] - 1]
                c.headers = self.headers[c.at[0] : furthest + 1]
            juno.check_final(juno.id_of(self.genesis, c.term), self.epochs, c)
            self.proven = max(self.proven, c.at)
        for epoch in self.epochs if all else ():
            index, hash = epoch.begin
            on = index > self.tip[0] or self.hashes[index] == hash
            want(on, "an epoch that ended with another entry")

    def append(self, e):
        """Judges the next entry by those before it (docs/internals/SPECIFICATION.md, C1)."""
        want(e.index == self.tip[0] + 1, f"entry {e.index} behind entry {self.tip[0]}")
        if e.index > 1:
            juno.check_order([self.headers[-1], e])
        want(e.type == 2 or not self.batch, "a batch that is not complete")
        judge = {2: self.command, 3: self.start_batch, 4: self.config, 5: self.change_key}
        if e.index in self.recoveries:
            self.recover(e, self.recoveries[e.index])
        else:
            judge.get(e.type, self.mode if e.type == 6 else self.other)(e)
        header = Thing(term=e.term, time=e.time, type=e.type, payload_hash=e.payload_hash)
        self.headers.append(header)
        self.tip = (e.index, chain_hash(self.tip[1], e.index, e))
        self.hashes.append(self.tip[1])

    def recover(self, e, r):
        """Wants the entry that the genesis names. It ends the predecessor's permanent halt."""
        want(chain_hash(self.tip[1], e.index, e) == r.at[1], "another entry than the recovery")
        want(not r.sandbox, "a sandbox, whose exports only juno verify checks")
        self.signing, self.members = r.at[1], r.next
        if self.nonce == juno.U64:
            self.halted, self.nonce = 0, 0
        if r.halted and self.rules >= 5:
            self.halted, self.nonce = 1, max(self.nonce, 1)

    def other(self, e):
        want(len(e.payload) == (32 if e.type == 1 else 0), "an entry with another payload")

    def config(self, e):
        change = whole(e.payload, juno.read_change)
        juno.check_change(self.signing, self.members, change)
        self.members = change.next

    def mode(self, e):
        change = whole(e.payload, read_mode_change)
        if change.protect is not None:
            want(self.upgraded, "client protection before rules version 3")
            want(change.nonce > self.protect_nonce, "a change of protection that was there before")
            juno.check_approvals(self.signing, self.members, MODE, change)
            self.protected, self.protect_nonce = change.protect, change.nonce
            return
        want(change.nonce > self.nonce, "a halt or resume that was there before")
        approvers = self.members
        want(self.rules >= 5 or not change.holds, "held deadlines before rules version 5")
        by_voters = change.upgrade or (self.rules >= 5 and not change.halted)
        if by_voters and not approvers.threshold:  # without administrators, all voters approve
            voters = {key_id(key): key for key in approvers.voters.values()}
            approvers = Thing(admins=voters, threshold=len(voters))
        juno.check_approvals(self.signing, approvers, MODE, change)
        self.halted, self.nonce = change.halted, change.nonce
        self.upgraded = self.upgraded or change.upgrade
        self.rules = max(self.rules, change.rules)

    def signer(self, id):
        """Returns whose key it is, if it may sign now."""
        want(id in self.keys and self.keys[id].valid, f"an entry by key {id.hex()}")
        return self.keys[id]

    def check(self, by, of):
        check_signature(by.key, of.kind, self.signing, of.body, of.signature, by.client)

    def use(self, client, request):
        """Wants a client to use each number once."""
        highest = self.highest.get(client, 0)
        used = self.used.setdefault(client, {})  # the newest request in each place of the window
        fresh = highest - request < WINDOW and used.get(request % WINDOW) != request
        want(fresh, f"request {request} of {client} is there twice")
        used[request % WINDOW] = request
        self.highest[client] = max(highest, request)
        self.signed += 1

    def start_batch(self, e):
        self.batch, self.leaves = whole(e.payload, juno.read_batch_head), []
        want(not self.halted, "a batch while the ledger is halted")
        want(self.rules >= 4 or not self.batch.atomic, "an atomic batch before rules version 4")
        self.check(self.signer(self.batch.key), self.batch)

    def command(self, e):
        c, batch = whole(e.payload, juno.read_command), self.batch
        want(not self.halted, "a command while the ledger is halted")
        want(c.expires == 0 or c.expires >= e.index, "a command that came too late")
        signer = self.signer(c.key)
        self.use(signer.client, c.request)
        want((c.form == 1) == bool(batch), "a command in no batch, or in that of others")
        if not batch:
            return self.check(signer, c)
        next = (batch.key, batch.first + len(self.leaves))
        want((c.key, c.request) == next, "a command that is not the next one of its batch")
        want(not batch.atomic or e.time == self.headers[-1].time, "an atomic batch of two times")
        self.leaves.append(sha256(b"\0", e.payload))
        if len(self.leaves) == batch.count:
            want(root_of(self.leaves) == batch.root, "a batch of other commands than were signed")
            self.batch = None

    def change_key(self, e):
        o = whole(e.payload, juno.read_key_change)
        by, line = self.signer(o.key), self.lines.get(o.client, [])
        self.check(by, o)
        want(o.version == 1 or self.upgraded, "a key change of version 2 before rules version 3")
        old = self.keys[line[-1]] if line else None
        if o.action == 1:
            want(not old or (o.version == 1 and not old.valid), "a name that is taken")
        else:
            named = o.ends in (line if o.version == 2 else line[-1:])
            want(named and (old.valid or o.action == 4), "a key that has ended, or is another's")
        self.check_authority(o, by, old)
        self.use(by.client, o.request)
        if old:
            old.valid = False
        if o.action != 3:
            check_key(o.new)
            want(key_id(o.new) not in self.keys, "a new key that is not new")
            proof = (self.signing, o.unsigned) if o.version == 1 else (bytes(32), o.requested)
            check_signature(o.new, juno.POSSESSION, *proof, o.possessed, "a new key")
            new = Thing(client=o.client, role=o.role, key=o.new, valid=True)
            self.keys[key_id(o.new)] = new
            self.lines[o.client] = line if o.action == 2 else []
            self.lines[o.client].append(key_id(o.new))

    def check_authority(self, o, by, old):
        """Wants the sender of a key change to be allowed it. old is the client's newest key."""
        own = by.client == o.client
        want(not (own and o.action == 4), "a key that its own client replaced")
        if o.approvals:
            approved = Thing(body=o.approved, approvals=o.approvals)
            juno.check_approvals(self.signing, self.members, o.kind, approved)
        elif o.action == 2:
            want(own and by.role == o.role, "a key that somebody else rotated")
        elif not (own and o.action == 3):
            want(by.role == OPERATOR, "a key that a client changed for another")
            reserved = old.role == OPERATOR if o.action == 3 else old or o.role == OPERATOR
            want(not (self.protected and reserved), "a key change that administrators must approve")


def root_of(nodes):
    """Returns the root of the Merkle tree over some leaves (RFC 9162, section 2.1.1)."""
    while len(nodes) > 1:
        pairs = zip(nodes[::2], nodes[1::2])
        nodes = [sha256(b"\1", *pair) for pair in pairs] + nodes[len(nodes) & ~1 :]
    return nodes[0]


if __name__ == "__main__":
    sys.exit(juno.main(verify))
