// What the genesis of a recovered ledger proves (docs/books/RECEIPTS.md, "Recovered ledgers").

import { hex, join, same, sized, U64, unhex, utf8, uvarint, visible } from "./bytes.ts";
import { want, whole, type Hex } from "./bytes.ts";
import { chainHash, CONFIG, readGenesis, type Genesis, type Recovery } from "./formats.ts";
import type { Membership } from "./formats.ts";
import { checkApprovals, checkCertificate, epochOf, firstEpoch, inForce } from "./proofs.ts";
import { nextEpoch, type End, type Epoch, type ProvenRecovery } from "./proofs.ts";
import { keyID, MEMBERSHIP, MODE } from "./signatures.ts";
import { timeText } from "./texts.ts";

/** Returns a membership in which all voters approve a change, if it has no administrators. */
export function adminsOrVoters(members: Membership): Membership {
  if (members.threshold) return members;
  const admins = new Map([...members.voters.values()].map((key) => [keyID(key), key]));
  return { ...members, admins, threshold: admins.size };
}

/** Returns the identity under which everything in the epoch of a term is signed. */
export function idOf(genesis: Genesis, term: bigint): Hex {
  const later = genesis.recoveries.find((r) => epochOf(term) <= epochOf(r.term));
  return later?.predecessor ?? genesis.ledger;
}

/** Returns the epochs that a genesis inherits, and those that more ends of epochs prove. */
export function proveEpochs(genesis: Genesis, ends: End[] = []): Epoch[] {
  const epochs = [firstEpoch(genesis)];
  const name = (e: End) => chainHash(e.before, e.entry.index, e.entry) + hex(e.certificate.bytes);
  const inherited: string[] = [];
  for (const r of genesis.recoveries) {
    for (const { before, entry, certificate: c } of r.ends) {
      want(c.before && c.first, "a certificate that does not stand alone");
      const end = { before, entry, certificate: { ...c, before: c.before, first: c.first } };
      epochs.push(nextEpoch(r.predecessor, epochs.at(-1)!, end));
      inherited.push(name(end));
    }
    epochs.push(recoveredEpoch(epochs, r));
    inherited.push(r.at.hash + r.end);
  }
  ends.forEach((end, i) => {
    if (i >= inherited.length) epochs.push(nextEpoch(genesis.ledger, epochs.at(-1)!, end));
    else want(name(end) === inherited[i], "an end of an epoch that is not the genesis's");
  });
  return epochs;
}

/** Proves a recovery: a quorum certified its head, and the administrators there approved it. */
function recoveredEpoch(epochs: Epoch[], r: Recovery): Epoch {
  const [{ members, begin, time: begun }, c] = [epochs.at(-1)!, r.certificate];
  let [head, term, time] = [begin, BigInt(members.epoch) << 32n, begun];
  if (c) {
    const { before, first } = c;
    want(before && first, "a certificate that does not stand alone");
    inForce(epochs, c.term, c.at);
    checkCertificate(r.predecessor, members, { ...c, before, first });
    head = first.type === CONFIG ? { index: c.at.index - 1n, hash: before } : c.at;
    [term, time] = [c.term, first.time > time ? first.time : time];
  }
  want(same(r.head, head), "a recovery after another entry than the certified one");
  want(r.term === term && r.time >= time, "a recovery of another term, or before its head");
  want(r.previous === members.hash, "a recovery of other members");
  const approvers = r.rewound ? adminsOrVoters(members) : members;
  const halt = join(unhex("0101"), uvarint(U64), sized(utf8(`superseded by ledger ${r.at.hash}`)));
  // Anybody may make a sandbox, since it succeeds nothing.
  if (!r.sandbox) {
    checkApprovals(r.predecessor, approvers, MEMBERSHIP, unhex("02" + r.at.hash), r.approvals);
    checkApprovals(r.predecessor, approvers, MODE, halt, r.halts);
  }

  let committed = head.index;
  if (c?.prepare) {
    // Each voter says what it knows to be committed, and one of any f+1 is correct.
    const known = c.votes.map((v) => v.committed.index).sort((a, b) => (a > b ? -1 : +(a < b)));
    const certain = known[members.faulty]! > begin.index ? known[members.faulty]! : begin.index;
    if (certain < committed) committed = certain;
  }
  const approving = [...members.names].filter(([id]) => r.approvals.some((a) => a.id === id));
  const recovery = { ...r, committed, names: approving.map(([, name]) => name) };
  return { members: r.next, begin: r.at, time: r.time, recovery };
}

/** Returns those by which the ledger continues others. A sandbox continues none. */
function recoveriesOf(epochs: Epoch[]): ProvenRecovery[] {
  const all = epochs.flatMap((epoch) => epoch.recovery ?? []);
  return all.slice(all.map((r) => r.sandbox).lastIndexOf(true) + 1);
}

function sandboxSentences(epochs: Epoch[]): string[] {
  const r = epochs.filter((epoch) => epoch.recovery?.sandbox).at(-1)?.recovery;
  if (!r) return [];
  return [
    `proven: ledger ${r.at.hash} is a SANDBOX, which anybody can make: a copy for tests of ` +
      `ledger ${r.predecessor} up to entry ${r.head.index}, and not its successor`,
  ];
}

export function recoverySentences(epochs: Epoch[]): string[] {
  const said = recoveriesOf(epochs).map(
    (r) =>
      `proven: ledger ${r.at.hash} continues ledger ${r.predecessor} after entry ` +
      `${r.head.index}/${r.head.hash}, by a recovery dated ${timeText(r.time)} that ` +
      (r.names.length
        ? `these administrators of epoch ${epochOf(r.term)} approved: ${visible(r.names.join(", "))}`
        : "every voter approved") +
      (r.rewound ? "; a point-in-time restore left any later entries behind" : ""),
  );
  const unknown = "that a recovery lost no entries, or that no other ledger continues the same one";
  if (said.length) said.push(`not proven: ${unknown}`);
  return [...sandboxSentences(epochs), ...said];
}

/** Reads the genesis of a successor, and wants the pinned ledger to be that or the receipt's. */
export function readSuccessor(genesis: Genesis, successor?: Uint8Array, pinned?: Hex) {
  const other = successor && whole(successor, readGenesis);
  const meant = [undefined, genesis.ledger, other?.ledger].includes(pinned);
  want(meant, `it is of ledger ${genesis.ledger}`);
  return other;
}

/** Where a receipt proves a committed entry to be. */
export interface Place {
  ledger: Hex;
  epochs: Epoch[];
  index: bigint;
  term: bigint;
  /** The chain hashes of the entry and of the later ones that the receipt proves. */
  chain: Hex[];
  /** The term of the certificate; U64 without one. */
  committedIn: bigint;
}

/** Returns the sentences about recoveries, and wants a successor to have a receipt's entry. */
export function lineage(p: Place, successor?: Genesis, pinned?: Hex): string[] {
  if (!successor) return recoverySentences(p.epochs);
  const epochs = proveEpochs(successor);
  if (successor.ledger !== p.ledger) {
    const r = recoveriesOf(epochs).find((r) => r.predecessor === p.ledger);
    want(r, `it is of ledger ${p.ledger}, which the successor does not continue`);
    const shared = p.epochs.slice(0, epochOf(r.term) + 1);
    const one = shared.every((epoch, i) => same(epoch.begin, epochs[i]!.begin));
    want(one, "two histories: an epoch with two ends");
    checkInherited(p, r);
  }
  const said = [`proven: entry ${p.index} is in the history of ledger ${successor.ledger}`];
  if (pinned !== successor.ledger) {
    said.push("not proven: that this is the successor you mean; compare its hash");
  }
  return [...said, ...recoverySentences(epochs)];
}

function checkInherited(p: Place, r: ProvenRecovery): void {
  const atHead = p.chain[Number(r.head.index - p.index)];
  if (atHead === r.head.hash) return;
  want(
    p.index < r.head.index && p.term <= r.term,
    `lost in the recovery: the receipt proves entry ${p.index} of ledger ${p.ledger}, and ledger ` +
      `${r.at.hash} does not have it: that one continues after entry ${r.head.index}/${r.head.hash}`,
  );
  // A certificate extends all that was committed in its term or before.
  want(
    p.index <= r.committed || (!atHead && p.committedIn <= r.term),
    "the genesis does not show whether the entry is inherited: the entries after " +
      `${r.committed} were only prepared when ledger ${p.ledger} was recovered; verify the ` +
      `successor's directory or export with --known ${p.index}/${p.chain[0]}`,
  );
}
