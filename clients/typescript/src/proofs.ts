// Who may vote, and what their votes prove (docs/internals/VERIFIERS.md, "What is checked", 2 and
// 3).

import { hash, hex, same, want, whole, type Hex, type Position } from "./bytes.ts";
import { chainHash, CONFIG, readChange } from "./formats.ts";
import type { Certificate, Change, Entry, Genesis, Header, Membership } from "./formats.ts";
import type { Recovery } from "./formats.ts";
import { checkKey, checkSignature, keyID, MEMBERSHIP, POSSESSION, VOTE } from "./signatures.ts";

/** What every proof rests upon, in the words of juno verify. */
export const ASSUMPTION =
  "assumed: nobody has the keys of a third or more of the voters of any epoch, however old: " +
  "whoever has can write another history from there on, and only an entry that you know shows it";

export const epochOf = (term: bigint) => Number(term >> 32n);

/** Wants neither terms nor times to go back, and an epoch to end at its last entry only. */
export function checkOrder(headers: Header[]): void {
  headers.slice(1).forEach((after, i) => {
    const e = headers[i]!;
    const epoch = epochOf(e.term) + (e.type === CONFIG ? 1 : 0);
    want(epochOf(after.term) === epoch, "an entry of another epoch");
    want(after.term >= e.term && after.time >= e.time, "a term or a time that goes back");
  });
}

/** Wants a quorum of the members to have prepared the certificate's entry: then it is final.
 * For a prepare certificate it is enough that they have accepted it. Returns who voted. */
export function checkCertificate(ledger: Hex, members: Membership, c: Certificate): number[] {
  const hashes: Hex[] = []; // of the certificate's entry and those behind it
  for (const header of c.headers) {
    const index = c.at.index + BigInt(hashes.length);
    if (index >> 64n) break; // nobody can vote for it
    hashes.push(chainHash(hashes.at(-1) ?? c.before, index, header));
  }
  want(c.at.index && hashes[0] === c.at.hash, "a certificate of another entry than it brings");
  checkOrder(c.headers);
  // A vote for a later entry holds for this one only if both are of one term (Raft, figure 8).
  const ends = c.first.type === CONFIG && epochOf(c.first.term) === epochOf(c.term);
  want(c.first.term === c.term || ends, "a certificate of another term than its entry");
  want(epochOf(c.term) === members.epoch, `a certificate not of epoch ${members.epoch}`);
  const voted: number[] = [];
  for (const v of c.votes) {
    const [whose, key] = [`node${v.node}`, members.voters.get(v.node)];
    const counts = key && !voted.includes(v.node) && v.term === c.term;
    want(counts, `a vote of ${whose} that does not count`);
    voted.push(v.node);
    const on = (at?: Position) => at && hashes[Number(at.index - c.at.index)] === at.hash;
    want(on(v.prepared) || (c.prepare && on(v.accepted)), `a vote of ${whose} for something else`);
    want(v.key === keyID(key), `a vote under a key that is not that of ${whose}`);
    checkSignature(key, VOTE, ledger, v.body, v.signature, whose);
  }
  want(voted.length >= members.quorum, `${voted.length} votes, ${members.quorum} are a quorum`);
  return voted;
}

/** The members of an epoch, and the entry behind which it begins. */
export interface Epoch {
  members: Membership;
  begin: Position;
  time: bigint;
  /** That entry, if it is a recovery. */
  recovery?: ProvenRecovery;
}

export interface ProvenRecovery extends Recovery {
  /** So far the predecessor is known to have committed the entries that are inherited. */
  committed: bigint;
  /** The administrators who approved it. */
  names: string[];
}

export function firstEpoch(genesis: Genesis): Epoch {
  return { members: genesis.membership, begin: { index: 0n, hash: genesis.origin }, time: 0n };
}

/** What ends an epoch: its last entry, the hash before that, and the proof that it is final. */
export interface End {
  before: Hex;
  entry: Entry;
  certificate: Certificate;
}

/** Proves who votes after an epoch, from its last entry: a quorum of the epoch committed it, its
 * administrators approved it, and whoever is new has shown to have his secret key. */
export function nextEpoch(ledger: Hex, epoch: Epoch, end: End): Epoch {
  const { entry, before, certificate } = end;
  const members = epoch.members;
  const at = { index: entry.index, hash: chainHash(before, entry.index, entry) };
  want(entry.type === CONFIG && same(at, certificate.at), "an epoch that ends with another entry");
  const later = entry.index > epoch.begin.index && entry.time >= epoch.time;
  want(later, "an epoch that ends too early");
  want(entry.index > 1n || before === epoch.begin.hash, "a first entry that follows no genesis");
  want(!certificate.prepare, "an epoch whose end is not committed");
  checkCertificate(ledger, members, certificate);

  const change = whole(entry.payload, readChange);
  checkChange(ledger, members, change);
  return { members: change.next, begin: at, time: entry.time };
}

/** Wants a change to follow the present membership, and everybody to agree who has to. */
export function checkChange(ledger: Hex, members: Membership, change: Change): void {
  const { next, approvals, possessed, body } = change;
  want(change.previous === members.hash, "a change of other members");
  want(next.epoch === members.epoch + 1, "an epoch that is not the next one");
  checkApprovals(ledger, members, MEMBERSHIP, body, approvals);
  const fresh = [...next.keys.keys()].filter((id) => !members.keys.has(id));
  want(fresh.length === possessed.length, "not one proof of possession for each new key");
  for (const { id, signature } of possessed) {
    const key = next.keys.get(id);
    want(key && fresh.includes(id), "a proof of possession of a key that is not new");
    checkKey(key);
    checkSignature(key, POSSESSION, ledger, body, signature, "a proof of possession");
  }
}

/** Wants as many administrators to have signed a change as the membership says. */
export function checkApprovals(
  ledger: Hex, members: Membership, kind: number, body: Uint8Array, approvals: Change["approvals"],
): void {
  const enough = members.threshold > 0 && approvals.length >= members.threshold;
  want(enough, "a change that too few approved");
  for (const { id, signature } of approvals) {
    const key = members.admins.get(id);
    want(key, `an approval by ${id}, who is no administrator`);
    checkSignature(key, kind, ledger, body, signature, "an approval");
  }
}

/** Wants a certificate to be one of the epochs that are proven. Returns that, and who voted:
 * nobody for the entry of a recovery. ledger is the identity under which the epoch signs. */
export function checkFinal(ledger: Hex, epochs: Epoch[], c: Certificate) {
  const epoch = inForce(epochs, c.term, c.at);
  const next = epochs[epoch.members.epoch + 1];
  if (next?.recovery) {
    if (hex(c.bytes) === next.recovery.end) return { members: epoch.members, voted: [] };
    const later = "a certificate of a later term than the ledger was recovered from";
    want(c.term <= next.recovery.term, later);
  }
  const voted = checkCertificate(ledger, epoch.members, c);
  const oneEnd = !next || c.first.type !== CONFIG || same(c.at, next.begin);
  want(oneEnd, "an epoch with two ends");
  want(c.first.time >= epoch.time, "an entry older than its epoch");
  return { members: epoch.members, voted };
}

/** Returns the epoch of a term, and wants a position to lie in it. */
export function inForce(epochs: Epoch[], term: bigint, at: Position): Epoch {
  const number = epochOf(term);
  const [epoch, next] = [epochs[number], epochs[number + 1]];
  want(epoch, `epoch ${number}, whose members are not proven`);
  want(at.index > epoch.begin.index, `an entry of epoch ${number} before it began`);
  const before = !next || at.index < next.begin.index || same(at, next.begin);
  want(before, `an entry of epoch ${number} after it ended`);
  return epoch;
}

/** Returns the root that a path leads to, from leaf number place of count (RFC 9162, 2.1.3.2). */
export function merkleRoot(leaf: Hex, place: bigint, count: bigint, path: Hex[]): Hex {
  let [node, used] = [leaf, 0];
  for (; count > 1n; place /= 2n, count = (count + 1n) / 2n) {
    if ((place ^ 1n) >= count) continue; // it has no neighbour
    const other = path[used++];
    want(other !== undefined, "a path that is too short");
    node = place % 2n === 0n ? hash("\x01", node, other) : hash("\x01", other, node);
  }
  want(used === path.length, "a path that is too long");
  return node;
}
