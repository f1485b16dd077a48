// Whole ledgers in a file (juno snapshot export --whole): the chain, who signed every entry, and
// that nodes committed it (docs/internals/VERIFIERS.md, "Checking an export"). What commands do is
// not computed.

import { Decompress } from "fzstd";
import { hash, join, Reader, Refused, same, U64, want, whole } from "./bytes.ts";
import { refuseNewerFormat } from "./bytes.ts";
import type { Hex, Position } from "./bytes.ts";
import * as formats from "./formats.ts";
import { chainHash, CONFIG, type Entry, type Header } from "./formats.ts";
import { ASSUMPTION, checkApprovals, checkChange, checkFinal, checkOrder } from "./proofs.ts";
import { nextEpoch, type End, type Epoch } from "./proofs.ts";
import { readPin } from "./pins.ts";
import { adminsOrVoters, idOf, proveEpochs, recoverySentences } from "./recovery.ts";
import { checkKey, checkSignature, keyID, MODE, POSSESSION } from "./signatures.ts";

/** Returns the sentences that an export proves, or throws Refused. ledger is the hash of the ledger
 * that it must be of, or "unpinned" for any ledger. */
export function verifyExport(file: Uint8Array, ledger: Hex): string[] {
  const pin = readPin(ledger);
  const head = new TextDecoder().decode(file.subarray(0, 16));
  refuseNewerFormat(head.split("\n")[0], "juno carrier", 3);
  const magic = /^juno carrier ([123])\n\0$/.exec(head);
  want(magic, "this is no export");
  const log = readFrames(unpack(file.subarray(16)), magic[1] !== "1", pin);
  const { ledger: its, tip } = log;
  log.settle(true);
  want(same(log.proven, tip), `nothing proves the entries behind ${log.proven.index}`);
  const said = [
    `proven: entries 1 to ${tip.index} are in ledger ${its}, and none is missing`,
    `proven: the chain hash of the last one is ${tip.hash}`,
    `proven: clients signed ${log.signed} commands and changes of keys, each there once`,
    "not checked: what came of them; juno verify executes them again",
    ...recoverySentences(log.epochs),
    ASSUMPTION,
  ];
  if (!pin) said.push("not proven: that this is the ledger you mean; compare its hash");
  return said;
}

const CONTENTS_MAX = 1 << 29; // they are in memory, and a small file can unpack into any size

function unpack(packed: Uint8Array): Uint8Array {
  const parts: Uint8Array[] = [];
  let size = 0;
  const unpacker = new Decompress((part) => {
    size += part.length;
    want(size <= CONTENTS_MAX, "more than 512 MiB of contents, which juno verify can check");
    parts.push(part);
  });
  try {
    unpacker.push(packed, true);
    return join(...parts);
  } catch (err) {
    throw err instanceof Refused ? err : new Refused(`this export is damaged: ${err}`);
  }
}

const [GENESIS, ENTRIES, RECORD, END, EPOCH] = [1, 4, 5, 6, 7];

/** Reads the frames of an export. Version 1 has no ends of epochs, and the records at last. */
function readFrames(contents: Uint8Array, among: boolean, pinned?: Hex): Log {
  const r = new Reader(contents);
  const order = among ? [GENESIS, EPOCH, ENTRIES, END] : [GENESIS, ENTRIES, RECORD, END];
  let log: Log | undefined;
  let last = -1;
  for (;;) {
    const start = r.at;
    const type = r.byte(1, 2, 3, 4, 5, 6, 7);
    want(type !== 2 && type !== 3, "it begins with a state: only whole ledgers are checked here");
    const body = new Reader(r.bytes(r.u32()));
    r.bytes(4); // finds damage; the hash at the end finds that, too
    const place = order.indexOf(among && type === RECORD ? ENTRIES : type);
    const fits = place > last || (place === last && type !== GENESIS);
    want(body.data.length && fits, `a frame of type ${type} in the wrong place`);
    last = place;
    if (type === GENESIS) {
      const genesis = whole(body.data, formats.readGenesis);
      want((pinned ?? genesis.ledger) === genesis.ledger, `it is of ledger ${genesis.ledger}`);
      log = new Log(genesis);
      continue;
    }
    want(log, "an export without a genesis");
    if (type === END) {
      const [elements, entries, sum] = [body.u64(), body.u64(), body.hex(32)];
      const complete = !elements && entries === log.tip.index && body.at === body.data.length;
      want(complete && sum === hash("", contents.subarray(0, start)), "an export that was changed");
      want(r.at === contents.length, "something behind the end");
      return log;
    }
    if (type === EPOCH) log.end(whole(body.data, readEnd));
    else if (type === RECORD) log.record(body, among);
    else while (body.at < body.data.length) log.append(formats.readEntry(body));
  }
}

function readEnd(r: Reader): End {
  const [before, entry] = [r.hex(32), formats.readEntry(r)];
  return { before, entry, certificate: formats.readCertificate(r) };
}

/** A key of a client, and the last entry that it may sign. */
interface ClientKey {
  client: string;
  role: number;
  key: Hex;
  until?: bigint;
}

const OPERATOR = 2;
const WINDOW = 4096n; // how far a client's requests may lie behind his highest one

/** A log that is verified entry by entry. */
class Log {
  readonly ledger: Hex;
  readonly epochs: Epoch[];
  tip: Position;
  proven: Position;
  signed = 0;
  private readonly hashes: Hex[]; // by index
  private readonly headers: (Header | undefined)[] = [undefined];
  private readonly waiting: ReturnType<typeof formats.readProof>[] = [];
  private readonly keys = new Map<Hex, ClientKey>(); // by id
  private readonly requests = new Map<string, { highest: bigint; used: bigint[] }>();
  private members: formats.Membership;
  private mode = { halted: false, nonce: 0n };
  private upgraded: boolean; // to rules version 3
  private rules: number;
  private protection: { on: boolean; nonce: bigint };
  // By client: its keys since the last one that no rotation brought.
  private readonly lines = new Map<string, Hex[]>();
  private batch?: { head: formats.BatchHead; leaves: Hex[] };
  private signing: Hex; // the identity at the next entry

  constructor(private readonly genesis: formats.Genesis) {
    this.ledger = genesis.ledger;
    this.signing = genesis.origin;
    this.epochs = proveEpochs(genesis);
    this.tip = this.proven = { index: 0n, hash: genesis.origin };
    this.hashes = [genesis.origin];
    this.members = genesis.membership;
    this.upgraded = genesis.upgraded;
    this.rules = genesis.rules;
    this.protection = { on: genesis.protects, nonce: 0n };
    for (const { name, role, key } of genesis.clients) {
      this.keys.set(keyID(key), { client: name, role, key });
      this.lines.set(name, [keyID(key)]);
    }
  }

  /** Proves the next epoch, or wants the end of an earlier one to be the one that is proven. */
  end(end: End): void {
    const number = Number(end.certificate.term >> 32n);
    const known = this.epochs[number + 1];
    if (!known) {
      this.epochs.push(nextEpoch(this.ledger, this.epochs.at(-1)!, end));
      return;
    }
    const { index } = end.entry;
    const at = { index, hash: chainHash(end.before, index, end.entry) };
    want(same(known.begin, at), `epoch ${number} with two ends`);
  }

  /** Takes a record: a certificate, or the end of an epoch. Others prove nothing here. */
  record(r: Reader, among: boolean): void {
    const [kind, index] = [r.bytes(1)[0]!, r.u64()];
    const bytes = r.bytes(r.data.length - r.at);
    want(!among || index <= this.tip.index, "a record before its entry");
    if (kind === 0x20) {
      const proof = whole(bytes, formats.readProof);
      want(proof.at.index === index, "a record that speaks of another entry");
      this.waiting.push(proof);
      this.settle(false);
    } else if (kind === 0x21) {
      const [payload, certificate] = whole(bytes, (r) => {
        r.version(1);
        return [r.sized(512 << 10), formats.readCertificate(r)] as const;
      });
      const { first, before } = certificate;
      const right = first.type === CONFIG && first.payloadHash === hash("", payload);
      want(right && certificate.at.index === index, "a record that speaks of another entry");
      this.end({ before, certificate, entry: { index, payload, ...first } });
    }
  }

  /** Checks the certificates whose entries are all there; at the end, every one. */
  settle(all: boolean): void {
    while (this.waiting.length) {
      const c = this.waiting[0]!;
      const votes = c.votes.map((v) => v.prepared?.index ?? 0n);
      const furthest = votes.reduce((a, b) => (a > b ? a : b), c.at.index);
      const ready = furthest <= this.tip.index && Number(c.term >> 32n) < this.epochs.length;
      if (!ready && !all) return;
      this.waiting.shift();
      const i = Number(c.at.index);
      want(this.hashes[i] === c.at.hash && i, `a certificate of an entry ${i} that is not there`);
      const before = c.before ?? this.hashes[i - 1]!;
      const first = c.first ?? this.headers[i]!;
      const rest = this.headers.slice(i, Number(furthest) + 1) as Header[];
      const headers = c.first ? c.headers : rest;
      checkFinal(idOf(this.genesis, c.term), this.epochs, { ...c, before, first, headers });
      if (c.at.index > this.proven.index) this.proven = c.at;
    }
    if (!all) return;
    want(!this.batch?.head.atomic, "an atomic batch that is not complete");
    for (const { begin } of this.epochs) {
      const on = this.hashes[Number(begin.index)];
      want((on ?? begin.hash) === begin.hash, "an epoch that ended with another entry");
    }
  }

  /** Judges the next entry by those before it (docs/internals/SPECIFICATION.md, C1). */
  append(e: Entry): void {
    want(e.index === this.tip.index + 1n, `entry ${e.index} behind entry ${this.tip.index}`);
    const before = this.headers.at(-1);
    if (before) checkOrder([before, e]);
    const recovery = this.genesis.recoveries.find((r) => r.at.index === e.index);
    if (recovery) this.recover(e, recovery);
    else this.judge(e);
    const { payload, ...header } = e;
    this.headers.push(header);
    this.tip = { index: e.index, hash: chainHash(this.tip.hash, e.index, e) };
    this.hashes.push(this.tip.hash);
  }

  /** Wants the entry that the genesis names. It ends the predecessor's permanent halt. */
  private recover(e: Entry, r: formats.Recovery): void {
    want(!this.batch, "a batch that is not complete");
    want(chainHash(this.tip.hash, e.index, e) === r.at.hash, "another entry than the recovery");
    want(!r.sandbox, "a sandbox, whose exports only juno verify checks");
    [this.signing, this.members] = [r.at.hash, r.next];
    if (this.mode.nonce === U64) this.mode = { halted: false, nonce: 0n };
    if (r.halted && this.rules >= 5) this.mode = { halted: true, nonce: this.mode.nonce || 1n };
  }

  private judge(e: Entry): void {
    const type = formats.TYPES[e.type];
    if (type === "command") return this.command(e);
    want(!this.batch, "a batch that is not complete");
    if (type === "batch") {
      const head = whole(e.payload, formats.readBatchHead);
      want(!this.mode.halted, "a batch while the ledger is halted");
      want(this.rules >= 4 || !head.atomic, "an atomic batch before rules version 4");
      this.check(this.signer(head.key, e), head);
      this.batch = { head, leaves: [] };
    } else if (type === "key") {
      this.changeKey(e);
    } else if (type === "config") {
      const change = whole(e.payload, formats.readChange);
      checkChange(this.signing, this.members, change);
      this.members = change.next;
    } else if (type === "mode") {
      const change = whole(e.payload, formats.readModeChange);
      if (change.protects !== undefined) {
        want(this.upgraded, "client protection before rules version 3");
        want(change.nonce > this.protection.nonce, "a change of protection that was there before");
        checkApprovals(this.signing, this.members, MODE, change.body, change.approvals);
        this.protection = { on: change.protects, nonce: change.nonce };
        return;
      }
      want(change.nonce > this.mode.nonce, "a halt or resume that was there before");
      want(this.rules >= 5 || !change.holds, "held deadlines before rules version 5");
      const byVoters = change.upgrade || (this.rules >= 5 && !change.halted);
      const approvers = byVoters ? adminsOrVoters(this.members) : this.members;
      checkApprovals(this.signing, approvers, MODE, change.body, change.approvals);
      this.mode = change;
      this.upgraded ||= change.upgrade;
      this.rules = Math.max(this.rules, change.rules);
    } else {
      want(e.payload.length === (type === "noop" ? 0 : 32), `${type} with another payload`);
    }
  }

  private command(e: Entry): void {
    const c = whole(e.payload, formats.readCommand);
    want(!this.mode.halted, "a command while the ledger is halted");
    const signer = this.signer(c.key, e);
    want(!c.expires || c.expires >= e.index, "a command that came too late");
    this.use(signer.client, c.request);
    want((c.form === 1) === !!this.batch, "a command in no batch, or in that of others");
    if (!this.batch) return this.check(signer, c);
    const { head, leaves } = this.batch;
    const next = c.key === head.key && c.request === head.first + BigInt(leaves.length);
    want(next, "a command that is not the next one of its batch");
    want(!head.atomic || e.time === this.headers.at(-1)?.time, "an atomic batch of two times");
    leaves.push(hash("\0", e.payload));
    if (leaves.length < head.count) return;
    want(rootOf(leaves) === head.root, "a batch of other commands than were signed");
    this.batch = undefined;
  }

  /** Returns whose key it is, if it may sign an entry. */
  private signer(id: Hex, e: Entry): ClientKey {
    const known = this.keys.get(id);
    want(known && e.index <= (known.until ?? e.index), `entry ${e.index} by key ${id}`);
    return known;
  }

  private check(by: ClientKey, of: formats.Command | formats.BatchHead | formats.KeyChange): void {
    checkSignature(by.key, of.kind, this.signing, of.body, of.signature, by.client);
  }

  /** Wants a client to use each number once. */
  private use(client: string, request: bigint): void {
    const r = this.requests.get(client) ?? { highest: 0n, used: [] };
    const place = Number(request % WINDOW);
    const fresh = r.highest - request < WINDOW && r.used[place] !== request;
    want(request > r.highest || fresh, `request ${request} of ${client} is there twice`);
    r.used[place] = request;
    if (request > r.highest) r.highest = request;
    this.requests.set(client, r);
    this.signed++;
  }

  private changeKey(e: Entry): void {
    const o = whole(e.payload, formats.readKeyChange);
    const by = this.signer(o.key, e);
    this.check(by, o);
    want(o.version === 1 || this.upgraded, "a key change of version 2 before rules version 3");
    const line = this.lines.get(o.client) ?? [];
    const old = this.keys.get(line.at(-1) ?? "");
    const valid = old && old.until === undefined;
    if (o.action === 1) {
      want(!old || (o.version === 1 && !valid), "a name that is taken");
    } else {
      const named = o.version === 2 ? line.includes(o.ends) : line.at(-1) === o.ends;
      want(named && (valid || o.action === 4), "a key that has ended, or is another's");
    }
    this.checkAuthority(o, by, old);
    this.use(by.client, o.request);
    if (valid) old.until = e.index;
    if (o.action === 3) return;
    const id = keyID(o.fresh);
    checkKey(o.fresh);
    want(!this.keys.has(id), "a new key that is not new");
    const [of, body] = o.version === 1 ? [this.signing, o.unsigned] : ["00".repeat(32), o.requested];
    checkSignature(o.fresh, POSSESSION, of, body, o.possessed, "a new key");
    this.keys.set(id, { client: o.client, role: o.role, key: o.fresh });
    if (o.action === 2) line.push(id);
    else this.lines.set(o.client, [id]);
  }

  /** Wants the sender of a key change to be allowed it. old is the client's newest key. */
  private checkAuthority(o: formats.KeyChange, by: ClientKey, old?: ClientKey): void {
    const own = by.client === o.client;
    want(!(own && o.action === 4), "a key that its own client replaced");
    if (o.approvals.length) {
      checkApprovals(this.signing, this.members, o.kind, o.approved, o.approvals);
    } else if (o.action === 2) {
      want(own && by.role === o.role, "a key that somebody else rotated");
    } else if (!(own && o.action === 3)) {
      want(by.role === OPERATOR, "a key that a client changed for another");
      const reserved = o.action === 3 ? old?.role === OPERATOR : old || o.role === OPERATOR;
      want(!(this.protection.on && reserved), "a key change that administrators must approve");
    }
  }
}

/** Returns the root of the Merkle tree over some leaves (RFC 9162, section 2.1.1). */
function rootOf(nodes: Hex[]): Hex {
  while (nodes.length > 1) {
    const above = [];
    for (let i = 0; i < nodes.length; i += 2) {
      const [left, right] = [nodes[i]!, nodes[i + 1]];
      above.push(right === undefined ? left : hash("\x01", left, right));
    }
    nodes = above;
  }
  return nodes[0]!;
}
