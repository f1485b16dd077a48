// What the bytes of each thing are. Each function reads one thing that docs/internals/VERIFIERS.md
// describes. What is signed or hashed is kept as the bytes that were read: there is only one way to
// write a thing, so nothing is written again.

import { ascend, fixed, hash, hex, join, Reader, TIME_MAX, U64, unhex, utf8 } from "./bytes.ts";
import { cosignedBody, isDealTag } from "./deal_format.ts";
import { want, whole } from "./bytes.ts";
import type { Hex } from "./bytes.ts";
import { RULES_OF_UPGRADES } from "./rules.ts";
import { BATCH, checkKey, COMMAND, KEY_CHANGE, keyID, NO_KEY } from "./signatures.ts";

export const TYPES = ["", "term-start", "command", "batch", "config", "key", "mode", "noop"];
export const CONFIG = 4; // the type of the entry that ends an epoch

/** What the chain needs of an entry. */
export interface Header {
  term: bigint;
  time: bigint;
  type: number;
  payloadHash: Hex;
}

export function readHeader(r: Reader): Header {
  const [term, time, type] = [r.u64(), r.u64(TIME_MAX), r.version(1, 2, 3, 4, 5, 6, 7)];
  return { term, time, type, payloadHash: r.hex(32) };
}

export type Entry = ReturnType<typeof readEntry>;

export function readEntry(r: Reader) {
  const [index, term, time] = [r.u64(), r.u64(), r.u64(TIME_MAX)];
  const [type, payload] = [r.version(1, 2, 3, 4, 5, 6, 7), r.sized(512 << 10)];
  want(index, "entry 0");
  return { index, term, time, type, payload, payloadHash: hash("", payload) };
}

/** Returns the hash at an index, from the one before it and the entry there or its header. */
export function chainHash(before: Hex, index: bigint, e: Header): Hex {
  const numbers = join(fixed(index, 8), fixed(e.term, 8), fixed(e.time, 8), fixed(e.type, 1));
  return hash("juno1/entry", before, numbers, e.payloadHash);
}

/** Who votes in an epoch, and who may change that. */
export type Membership = ReturnType<typeof readMembership>;

export function readMembership(r: Reader) {
  const start = r.at;
  r.version(1);
  const epoch = r.u32();
  const member = (r: Reader) => ({ node: r.u32(), address: r.line(), key: r.hex(32) });
  const [votes, observes] = [r.list(100, member), r.list(1000, member)];
  const approve = r.list(100, (r) => ({ name: r.name(), key: r.hex(32) }));
  const [threshold, firstLeader] = [Number(r.uvarint(100n)), r.u32()];
  want(r.uvarint(), "no checkpoints");

  const everybody = [...votes, ...observes, ...approve].map((one) => one.key);
  const keys = new Map(everybody.map((key) => [keyID(key), key]));
  const voters = new Map(votes.map((one) => [one.node, one.key]));
  const nodes = [...votes, ...observes].map((one) => one.node);
  for (const list of [votes, observes]) {
    const inOrder = list.every((one, i) => i === 0 || list[i - 1]!.node < one.node);
    want(inOrder, "nodes that are not in order");
  }
  want(ascend(approve.map((one) => one.name)), "administrators that are not in order");
  want(!nodes.includes(0) && new Set(nodes).size === nodes.length, "a node twice, or node 0");
  want(keys.size === everybody.length && !keys.has(NO_KEY), "a key that is there twice");
  want(threshold <= approve.length, "more approvals wanted than there are administrators");
  want(voters.has(firstLeader), "a first leader who does not vote");

  const admins = new Map(approve.map((one) => [keyID(one.key), one.key]));
  const names = new Map(approve.map((one) => [keyID(one.key), one.name]));
  const faulty = Math.floor((votes.length - 1) / 3); // so many voters may lie,
  const quorum = Math.ceil((votes.length + faulty + 1) / 2); // so many decide
  const itsHash = hash("juno1/config", r.since(start));
  return { epoch, voters, admins, names, keys, threshold, faulty, quorum, hash: itsHash };
}

/** What a ledger begins with. Its hash is the name of the ledger, unless that was recovered. */
export type Genesis = ReturnType<typeof readGenesis>;

export function readGenesis(r: Reader) {
  const outer = r.version(1, 2, 3);
  const start = outer === 3 ? r.at : r.at - 1;
  const version = outer === 3 ? r.byte(1, 2) : outer;
  r.u64(TIME_MAX); // created
  const nonce = r.bytes(32);
  const open = r.byte(0, 1) === 1;
  const membership = readMembership(r);
  const clients = readClients(r);
  const contracts = version === 2 ? r.byte(1, 2) : 0;
  const tag = (from: number, to: number) => String.fromCharCode(...nonce.subarray(from, to));
  const upgraded = contracts === 2 && tag(0, 11) === "juno1/rules" && nonce[11]! >= 3;
  const rules = upgraded ? nonce[11]! : 0; // 0 stands for those before version 3
  const protects = upgraded && tag(12, 20) === "/protect";
  want(!protects || membership.threshold, "client protection without administrators");
  want(membership.epoch === 0, "a genesis of a later epoch");
  const ids = new Set(clients.map((c) => keyID(c.key)));
  want(ids.size === clients.length && !ids.has(NO_KEY), "a client's key that is there twice");
  for (const key of membership.keys.values()) checkKey(key);
  const origin = hash("juno1/genesis", r.since(start));
  const recoveries = outer === 3 ? r.list(64, readRecovery) : [];
  want(outer !== 3 || recoveries.length, "a recovered ledger without a recovery");
  let [ledger, epoch] = [origin, 0];
  for (const { ends, predecessor, term, next, at } of recoveries) {
    epoch += ends.length + 1;
    want(predecessor === ledger, "a recovery of another ledger");
    want(Number(term >> 32n) + 1 === epoch && next.epoch === epoch, "a recovery of another epoch");
    ledger = at.hash;
  }
  return { ledger, open, membership, clients, upgraded, rules, protects, origin, recoveries };
}

function readClients(r: Reader) {
  const clients = r.list(10000, (r) => ({ name: r.name(), role: r.byte(1, 2), key: r.hex(32) }));
  want(new Set(clients.map((c) => c.name)).size === clients.length, "a client twice");
  for (const { key } of clients) checkKey(key);
  return clients;
}

/** One entry after a certified head. Its chain hash is the name of the recovered ledger. */
export type Recovery = ReturnType<typeof readRecovery>;

function readRecovery(r: Reader) {
  const end = (r: Reader) => ({ before: r.hex(32), entry: readEntry(r), certificate: readAny(r) });
  const ends = r.list(65536, end);
  const [term, time, payload] = [r.u64(), r.u64(TIME_MAX), r.sized(512 << 10)];
  const certificate = r.byte(0, 1) ? readAny(r) : undefined;
  const [approvals, halts] = [readApprovals(r, 100), readApprovals(r, 100)];
  const change = whole(payload, (r) => {
    const flagged = r.version(2, 3) === 3;
    const [previous, next] = [r.hex(32), readMembership(r)];
    const [predecessor, head] = [r.hex(32), r.position()];
    const flags = flagged ? r.byte(...Array.from({ length: 15 }, (_, i) => i + 1)) : 0;
    const [halted, rewound, sandbox] = [!!(flags & 1), !!(flags & 4), !!(flags & 8)];
    if (sandbox) readClients(r);
    return { previous, next, predecessor, head, halted, rewound, sandbox };
  });
  const { head, next } = change;
  want(head.index < 2n ** 63n - 1n, "a recovery after too many entries");
  for (const key of next.keys.values()) checkKey(key);
  const [index, payloadHash] = [head.index + 1n, hash("", payload)];
  const at = { index, hash: chainHash(head.hash, index, { term, time, type: CONFIG, payloadHash }) };
  // The entry's certificate has no votes, and exactly these bytes.
  const u64 = (n: bigint) => hex(fixed(n, 8));
  const header = `${u64(term)}${u64(time)}04${payloadHash}`;
  const its = `010201${u64(term)}${u64(index)}${at.hash}00${head.hash}${header}00`;
  return { ends, term, time, certificate, approvals, halts, ...change, at, end: its };
}

/** What a node says of its log, signed. */
function readVote(r: Reader) {
  const start = r.at;
  r.version(1);
  const [term, node, flags] = [r.u64(), r.u32(), r.byte(0, 1, 2, 3)];
  const accepted = flags & 1 ? r.position() : undefined;
  const prepared = flags & 2 ? r.position() : undefined;
  const committed = r.position();
  want(node, "a vote of node 0");
  const body = r.since(start);
  return { term, node, accepted, prepared, committed, body, key: r.hex(8), signature: r.bytes(64) };
}

/** Votes that make an entry final, and the headers of the entries that they speak of. */
export type Certificate = ReturnType<typeof readCertificate>;

export function readCertificate(r: Reader) {
  const c = readProof(r);
  want(c.before && c.first, "a certificate that does not stand alone");
  return { ...c, before: c.before, first: c.first };
}

/** Reads a certificate as a log has them, which may leave the headers to the log. */
export function readProof(r: Reader) {
  const c = readAny(r);
  want(!c.prepare, "no commit certificate");
  return c;
}

/** Reads a commit certificate, or a prepare certificate, which only a recovery has. */
function readAny(r: Reader) {
  const start = r.at;
  r.version(1);
  const [prepare, detached] = [r.byte(1, 2) === 1, r.byte(0, 1)];
  const [term, at, votes] = [r.u64(), r.position(), r.list(100, readVote)];
  if (!detached) return { term, at, votes, headers: [], prepare, bytes: r.since(start) };
  const [before, first] = [r.hex(32), readHeader(r)];
  const headers = [first, ...r.list(65536, readHeader)];
  return { term, at, votes, before, first, headers, prepare, bytes: r.since(start) };
}

function readApprovals(r: Reader, most = 1200) {
  const approvals = r.list(most, (r) => ({ id: r.hex(8), signature: r.bytes(64) }));
  want(ascend(approvals.map((a) => a.id)), "approvals that are not in order");
  return approvals;
}

/** The payload of the entry that ends an epoch: the next membership, and who agrees. */
export type Change = ReturnType<typeof readChange>;

export function readChange(r: Reader) {
  r.version(1);
  const [previous, next] = [r.hex(32), readMembership(r)];
  const body = r.since(0);
  return { previous, next, body, possessed: readApprovals(r), approvals: readApprovals(r) };
}

/** Reads what halts the ledger, lets it go on, upgrades its rules, which ends a halt too, or sets
 * client protection. */
export function readModeChange(r: Reader) {
  const version = r.version(1, 2, 3, 4);
  const [upgrade, holds] = [version === 2, version === 4];
  const rules = upgrade ? r.version(...RULES_OF_UPGRADES) : 0;
  const [flag, nonce] = [!upgrade && !holds && r.byte(0, 1) === 1, r.uvarint()];
  const [halted, protects] = version === 3 ? [false, flag] : [flag, undefined];
  r.text(1024); // why
  const body = r.since(0);
  return { upgrade, rules, halted, holds, protects, nonce, body, approvals: readApprovals(r, 100) };
}

export type Command = ReturnType<typeof readCommand>;

export function readCommand(r: Reader) {
  r.version(1);
  const [form, key, request, expires] = [r.byte(0, 1, 2), r.hex(8), r.uvarint(), r.uvarint()];
  const [start, language, text] = [r.at, r.bytes(1)[0]!, r.text(64 << 10)];
  const gas = form === 2 ? r.uvarint() : 0n;
  const cosigners = form === 2 ? r.list(63, (r) => r.hex(8)) : [];
  want(form !== 2 || gas || cosigners.length, "a long form without a reason");
  want(ascend(cosigners) && !cosigners.includes(key), "cosigners that are not in order");
  want(request, "request 0");
  const [unsigned, terms] = [r.since(0), r.since(start)];
  const deal = cosigners.length > 0 && isDealTag(expires);
  const cosigned = deal ? cosignedBody(key, expires, 1n, terms) : unsigned;
  const signature = form === 1 ? new Uint8Array() : r.bytes(64);
  const cosignatures = cosigners.map(() => r.bytes(64));
  const body = join(unsigned, ...cosignatures); // the sender signs last
  const words = { form, key, request, expires, language, text, gas, cosigners };
  return { kind: COMMAND, ...words, cosigned, cosignatures, body, signature, terms, deal };
}

/** One signature over many commands, by the root of a Merkle tree. */
export type BatchHead = ReturnType<typeof readBatchHead>;

export function readBatchHead(r: Reader) {
  const atomic = r.version(1, 2) === 2;
  const [key, first, count] = [r.hex(8), r.uvarint(), r.uvarint(atomic ? 110_000n : 4095n)];
  want(count && first && first + count <= U64, "a batch without commands or numbers");
  const [root, body] = [r.hex(32), r.since(0)];
  return { kind: BATCH, atomic, key, first, count, root, body, signature: r.bytes(64) };
}

/** A client's key is registered (1), rotated (2), revoked (3) or replaced (4). */
export type KeyChange = ReturnType<typeof readKeyChange>;

export function readKeyChange(r: Reader) {
  const version = r.version(1, 2, 3);
  const [action, key, request] = [r.byte(1, 3, version === 1 ? 2 : 4), r.hex(8), r.uvarint()];
  const start = r.at;
  const [client, role, fresh] = [r.name(), r.byte(1, 2), r.hex(32)];
  const requested = join(utf8("juno1/request"), r.since(start), fixed(0, 1));
  const ends = r.hex(8);
  if (version === 3) {
    // A new client with a scope or a quota.
    const count = r.uvarint();
    want(count <= 32n, "too many account prefixes");
    for (let i = 0n; i < count; i++) r.name();
    const quota = r.uvarint();
    want(quota < 1n << 63n && (count || quota) && action === 1 && role === 1, "limits of no new client");
  }
  const approved = join(utf8("juno1/key-approval"), fixed(action, 1), r.since(start));
  const unsigned = r.since(0);
  const possessed = r.bytes(64);
  const approvals = version > 1 ? readApprovals(r, 100) : [];
  want(request, "request 0");
  want(/[^0]/.test(fresh) === (action !== 3), "with or without a new key");
  want(possessed.some(Boolean) === (action !== 3), "with or without a proof of possession");
  want((ends !== NO_KEY) === (action !== 1), "with or without a key that ends");
  const body = r.since(0);
  const change = { action, client, role, fresh, ends, unsigned, possessed };
  const second = { version, requested, approved, approvals };
  return { kind: KEY_CHANGE, key, request, ...change, ...second, body, signature: r.bytes(64) };
}

/** What a command gave. The message is for people, and nodes need not agree on it. */
export type Result = ReturnType<typeof readResult>;

export function readResult(r: Reader) {
  const start = r.at;
  const version = r.version(1, 2);
  const [status, code, value] = [r.byte(1, 2), r.text(32), r.text(64 << 10)];
  if (version === 2) {
    want(r.uvarint(), "a program that cost nothing");
    r.text(128); // the place of a refusal
    r.bytes(32); // the hash of the effects
  }
  const signed = hash("juno1/result", r.since(start));
  const message = r.text(64 << 10);
  want((status === 1 ? /^$/ : /^E(-[A-Z0-9]+)+$/).test(code), `status ${status}, code ${code}`);
  return { code, value, message, hash: signed };
}

/** What a node says that a command gave, signed. */
export function readAnswer(r: Reader) {
  r.version(1);
  const [node, client, request, command] = [r.u32(), r.name(), r.u64(), r.hex(32)];
  const at = r.position();
  want(node && request && at.index, "an answer of nobody or to nothing");
  const head = r.since(0);
  const result = readResult(r);
  const about = { node, client, request, command, at, result };
  const body = join(head, unhex(result.hash));
  return { ...about, body, key: r.hex(8), signature: r.bytes(64) };
}

