// The text of a receipt, and what is proven by it (docs/internals/VERIFIERS.md, "The text" and
// "What is checked").

import { fixed, Refused, same, sized, U64, unhex, utf8, uvarint } from "./bytes.ts";
import { refuseNewerFormat } from "./bytes.ts";
import { hash, join, visible, want, whole, type Hex, type Position } from "./bytes.ts";
import { kindWords, notDescribed } from "./entry_kinds.ts";
import { cutCaller } from "./feed_journal.ts";
import * as formats from "./formats.ts";
import { chainHash, TYPES, type Membership } from "./formats.ts";
import { canonical, parseJSON, type Fields } from "./json.ts";
import { ASSUMPTION, checkFinal, checkOrder, inForce, merkleRoot, type End } from "./proofs.ts";
import { idOf, lineage, proveEpochs, readSuccessor } from "./recovery.ts";
import { checkSeen, readSeen, readWitness, WITNESS_ASSUMPTION } from "./witnesses.ts";
import { BATCH, checkKey, checkSignature, COMMAND, keyID } from "./signatures.ts";
import { RESULT } from "./signatures.ts";
import { readPin } from "./pins.ts";
import { checkKnown } from "./known.ts";
import { isQueryReceipt, querySentences, verifyQuery } from "./query_receipt.ts";
import { termText, timeText } from "./texts.ts";

/** The receipt proves its entry, but it has no result, or too few voters signed that. */
export class UnprovenResult extends Refused {
  /** The sentences about the entry. */
  readonly proven: string[];

  constructor(problem: string, proven: string[]) {
    super(problem);
    this.proven = proven;
  }
}

/** The receipt proves that its command was refused. */
export class NotApplied extends Refused {
  /** The sentences about the entry. */
  readonly proven: string[];

  constructor(problem: string, proven: string[]) {
    super(problem);
    this.proven = proven;
  }
}

/** Reads the result that a receipt claims: the only part that stands there in words alone. */
function readClaimed(w: any) {
  const { status, code, value, message } = w;
  let data = join(fixed(["ok", "refused"].indexOf(status) + 1, 1), text(code), text(value));
  let words: Fields = { status, code, value, message };
  const gas = BigInt(w.gas ?? 0);
  if (gas) {
    want(gas > 0n && gas <= U64, "gas that is no number");
    words = { ...words, gas, at: w.at || undefined, effects: w.effects };
    data = join(data, uvarint(gas), text(w.at ?? ""), unhex(w.effects, 32));
  }
  data = join(fixed(gas ? 2 : 1, 1), data, text(message));
  return { ...whole(data, formats.readResult), status, words };
}

function text(value: unknown): Uint8Array {
  want(typeof value === "string", "a field of the result that is not a string");
  return sized(utf8(value));
}

/** Reads what a client signed, in an entry of a type that has that. */
function readSigned(type: number, payload: Uint8Array) {
  switch (TYPES[type]) {
    case "command":
      return whole(payload, formats.readCommand);
    case "batch":
      return whole(payload, formats.readBatchHead);
    case "key":
      return whole(payload, formats.readKeyChange);
  }
  return undefined;
}

export type Receipt = ReturnType<typeof readParts>;

/** Reads all parts of a receipt that prove something. */
function readParts(w: any) {
  const { batch, answers, links, certificate } = w;
  const entry = whole(unhex(w.entry.bytes), formats.readEntry);
  const readEnd = (e: any): End => ({
    before: hex32(e.previous_hash),
    entry: whole(unhex(e.entry), formats.readEntry),
    certificate: whole(unhex(e.certificate), formats.readCertificate),
  });
  want(links.length <= 131072 && w.epochs.length <= 4096, "too many links or epochs");
  return {
    entry,
    before: hex32(w.entry.previous_hash),
    signed: readSigned(entry.type, entry.payload),
    signer: w.signer === undefined ? undefined : hex32(w.signer),
    cosigners: (w.cosigners ?? []).map(hex32) as Hex[],
    head: batch && whole(unhex(batch.head), formats.readBatchHead),
    path: (batch?.path ?? []).map(hex32) as Hex[],
    result: w.result && readClaimed(w.result),
    answers: answers.map((a: any) => whole(unhex(a.bytes), formats.readAnswer)) as Answer[],
    links: links.map((link: any) => whole(unhex(link), formats.readHeader)) as formats.Header[],
    certificate: whole(unhex(certificate.bytes), formats.readCertificate),
    ends: w.epochs.map(readEnd) as End[],
    genesis: whole(unhex(w.genesis), formats.readGenesis),
    seen: w.witnessed === undefined ? undefined : readSeen(w.witnessed),
  };
}

type Answer = ReturnType<typeof formats.readAnswer>;

function hex32(digits: any): Hex {
  unhex(digits, 32);
  return digits;
}

const unlessEmpty = <T extends unknown[]>(list: T) => (list.length ? list : undefined);

/** Returns what the text of a receipt has to be. Only hexadecimal digits are taken from w. */
function inWords(r: Receipt, w: any): Fields {
  const { entry: e, certificate: c, signed: s, head } = r;
  let command: Fields | undefined;
  if (s?.kind === COMMAND) {
    const { key, request, expires, language, text } = s;
    command = { key, request, expires, language, text };
    command = { ...command, gas: s.gas || undefined, cosigners: unlessEmpty(s.cosigners) };
  }
  const place = head && s?.kind === COMMAND ? s.request - head.first : 0n;
  const batch = head && { place, count: head.count, head: w.batch.head, path: w.batch.path };
  const nodes = c.votes.map((v) => `node${v.node}`);
  return {
    format: `juno receipt ${s?.kind === COMMAND && s.deal ? 3 : r.seen ? 2 : 1}`,
    cluster: r.genesis.ledger,
    entry: {
      index: e.index,
      hash: chainHash(r.before, e.index, e),
      term: termText(e.term),
      time: timeText(e.time),
      type: TYPES[e.type],
      command,
      previous_hash: w.entry.previous_hash,
      bytes: w.entry.bytes,
    },
    signer: w.signer,
    cosigners: unlessEmpty(r.cosigners),
    batch,
    result: r.result?.words,
    answers: r.answers.map((a, i) => ({ node: `node${a.node}`, bytes: w.answers[i].bytes })),
    links: w.links,
    certificate: { index: c.at.index, term: termText(c.term), nodes, bytes: w.certificate.bytes },
    epochs: r.ends.map(({ entry }, i) => {
      const { previous_hash, entry: bytes, certificate } = w.epochs[i];
      return { index: entry.index, previous_hash, entry: bytes, certificate };
    }),
    genesis: w.genesis,
    witnessed: r.seen && { checkpoint: w.witnessed.checkpoint, path: w.witnessed.path },
  };
}

/** Reads the text of a receipt. What it says in words has to be what its bytes say. */
export function readReceipt(data: Uint8Array): Receipt {
  want(data.length <= 32 << 20, "a receipt of more than 32 MiB");
  try {
    const w = parseJSON(data);
    refuseNewerFormat((w as { format?: unknown }).format, "juno receipt", 3);
    const receipt = readParts(w);
    want(canonical(w) === canonical(inWords(receipt, w)), "words that are not those of its bytes");
    return receipt;
  } catch (err) {
    if (err instanceof Refused) throw err;
    throw new Refused(`this is no receipt: ${err}`); // a field is missing, or of another type
  }
}

/** Returns the sentences that a receipt proves, or throws Refused. ledger is the hash of the ledger
 * that it must be of, or "unpinned" for any ledger. A refused command throws NotApplied, and one
 * without a proven result UnprovenResult. All of it rests on ASSUMPTION, unless keys of witnesses
 * are named: then so many of them, or all, must have seen the entry. Of a query receipt, the
 * sentences include the statement and its rows. With the genesis of a successor, the entry must be
 * in that ledger too, which ledger may name. known, INDEX/HASH, is an entry that the receipt must
 * lead to from its own. */
export function verify(
  receipt: Uint8Array | string,
  ledger: Hex,
  witnesses: string[] = [],
  least = witnesses.length,
  genesis?: Uint8Array,
  known?: string,
): string[] {
  const said = verifyAnyResult(receipt, ledger, witnesses, least, genesis, known);
  if (isQueryReceipt(receipt)) return said;
  const { entry, result } = readReceipt(typeof receipt === "string" ? utf8(receipt) : receipt);
  const problem = "the receipt does not prove that the command was applied";
  // A missing result counts as a refusal, because anybody can cut a refusal out of a receipt.
  if (!result && TYPES[entry.type] === "command") {
    throw new UnprovenResult(`${problem}: it has no result`, said);
  }
  if (result && result.status !== "ok") {
    throw new NotApplied(`${problem}: it was refused with ${result.code}`, said);
  }
  return said;
}

/** Is like verify, but also accepts a refusal, and a receipt without a result. A result that too
 * few voters signed still throws UnprovenResult. */
export function verifyAnyResult(
  receipt: Uint8Array | string,
  ledger: Hex,
  witnesses: string[] = [],
  least = witnesses.length,
  genesis?: Uint8Array,
  known?: string,
): string[] {
  const pin = readPin(ledger);
  if (isQueryReceipt(receipt)) {
    return querySentences(verifyQuery(receipt, ledger, witnesses, least, genesis, known));
  }
  const r = readReceipt(typeof receipt === "string" ? utf8(receipt) : receipt);
  const { entry: e, certificate: c, links } = r;
  const its = r.genesis.ledger;
  const successor = readSuccessor(r.genesis, genesis, pin);
  const epochs = proveEpochs(r.genesis, r.ends);
  const { members: m, voted } = checkFinal(idOf(r.genesis, c.term), epochs, c);

  // The chain: the receipt's entry is that of the certificate, or lies before it.
  want(e.index > 1n || r.before === r.genesis.origin, "a first entry that follows no genesis");
  const here = { index: e.index, hash: chainHash(r.before, e.index, e) };
  inForce(epochs, e.term, here);
  const chain = [here.hash];
  if (same(here, c.at)) {
    want(!links.length, "links that lead nowhere");
  } else {
    let at = here;
    for (const link of links) {
      const index = at.index + 1n;
      at = { index, hash: chainHash(at.hash, index, link) };
      inForce(epochs, link.term, at);
      chain.push(at.hash);
    }
    const meets = at.index + 1n === c.at.index && at.hash === c.before;
    want(meets, "a chain that does not lead to the certificate");
    checkOrder([e, ...links, c.first]);
    chain.push(c.at.hash);
  }

  const what = `entry ${e.index} (${kindWords(TYPES[e.type])}) of ${timeText(e.time)}`;
  const signer = checkSigner(r);
  const { result, problem } = checkResult(r, here, epochs.at(-1)!.members);
  const place = { ledger: its, epochs, index: e.index, term: e.term, chain, committedIn: c.term };
  const said = [
    `proven: ${what} is in ledger ${its}`,
    `proven: its chain hash is ${here.hash}, and with it everything before it`,
    voted.length
      ? `because ${voted.length} of the ${m.voters.size} voters of epoch ${m.epoch} signed that ` +
        `entry ${c.at.index} is final: ${voted.map((node) => `node${node}`).join(", ")}`
      : `because the chain leads to the recovery at index ${c.at.index}, which the ledger's id ` +
        "covers; no voter attests that entry",
    ...notDescribed(TYPES[e.type], !!r.result?.value),
    ...signer,
    ...result,
    ...checkSeen(r.seen, its, here, witnesses.map(readWitness), least),
    ...checkKnown(place, known),
    ...lineage(place, successor, pin),
    `assumed: at most ${m.faulty} of those ${m.voters.size} voters lie`,
    witnesses.length ? WITNESS_ASSUMPTION : ASSUMPTION,
  ];
  if (!pin) said.push("not proven: that this is the ledger you mean; compare its hash");
  if (problem) throw new UnprovenResult(problem, said.map(visible));
  return said.map(visible);
}

function owner(r: Receipt, key: Hex): string {
  const name = r.genesis.clients.find((c) => c.key === key)?.name;
  if (name) return `proven: the genesis says that this is a key of ${JSON.stringify(name)}`;
  return "attested only: whose key that is; the genesis does not know it, the voters accepted it";
}

/** Checks what clients signed: a command, its batch, or a change of a key. */
function checkSigner(r: Receipt): string[] {
  const { signed: s, signer, head } = r;
  const ledger = idOf(r.genesis, r.entry.term);
  if (!s) {
    want(!signer && !r.cosigners.length && !head, "a signer, of an entry that has none");
    return [];
  }
  let by: { kind: number; key: Hex; body: Uint8Array; signature: Uint8Array } = s;
  if (s.kind === COMMAND && s.form === 1) {
    want(head && head.key === s.key, "a command of a batch, without the head of its batch");
    const place = s.request - head.first;
    want(place >= 0n && place < head.count, "a command that is not in its batch");
    const root = merkleRoot(hash("\0", r.entry.payload), place, head.count, r.path);
    want(root === head.root, "a command that is not in its batch");
    by = head;
  } else {
    want(!head, "a batch, of an entry that is in none");
  }
  want(signer && keyID(signer) === by.key, "the key of somebody who did not sign");
  checkKey(signer);
  checkSignature(signer, by.kind, ledger, by.body, by.signature, "the client");
  const what = s.kind === COMMAND ? `request ${s.request}, ${JSON.stringify(s.text)}` : "it";
  const said = [`proven: key ${by.key} signed ${what}`, owner(r, signer)];
  const [caller] = s.kind === COMMAND && s.language === 3 ? cutCaller(s.text) : [];
  if (caller) {
    const name = JSON.stringify(caller);
    said.push(`proven: that key signed for the caller ${name}; the ledger does not check that name`);
  }

  const keys = [...r.cosigners];
  if (s.kind === COMMAND) {
    s.cosigners.forEach((id, i) => {
      const key = keys[0];
      if (!key || keyID(key) !== id) {
        said.push(`not proven: that key ${id} signed it, which it names`);
        return;
      }
      checkKey(key);
      checkSignature(key, COMMAND, ledger, s.cosigned, s.cosignatures[i]!, "a cosigner");
      said.push(`proven: key ${id} signed it too`, owner(r, key));
      keys.shift();
    });
  }
  want(!keys.length, "a key of no cosigner");
  return said;
}

/** Checks the answers of nodes. One more than can lie have to say the same. Returns the
 * sentences about the result, and why it is not proven, if the receipt has one that is not. */
function checkResult(
  r: Receipt,
  at: Position,
  members: Membership,
): { result: string[]; problem?: string } {
  const { signed: s, result, answers } = r;
  if (!result) {
    want(!answers.length, "answers without a result");
    const more = "; the receipt holds no result, and the command may have been refused";
    return { result: s ? ["not claimed: what came of it" + (s.kind === COMMAND ? more : "")] : [] };
  }
  // A noop or term-start has a result if it ended pending entries.
  const step = ["noop", "term-start"].includes(TYPES[r.entry.type] ?? "") && result.words.gas;
  want(step || (s && s.kind !== BATCH), "a result of an entry that has none");
  const request = s && s.kind !== BATCH ? s.request : r.entry.index;
  const client = r.genesis.clients.find((c) => c.key === r.signer)?.name ?? answers[0]?.client;
  const answered = new Set<number>();
  for (const a of answers) {
    const [whose, key] = [`node${a.node}`, members.voters.get(a.node)];
    const about = a.client === client && a.request === request && same(a.at, at);
    want(about && a.command === r.entry.payloadHash, "an answer about something else");
    want(a.result.hash === result.hash, "an answer with another result");
    want(key && !answered.has(a.node), `an answer of ${whose}, who is no voter or answered twice`);
    want(a.key === keyID(key), `an answer under a key that is not that of ${whose}`);
    checkSignature(key, RESULT, r.genesis.ledger, a.body, a.signature, whose);
    answered.add(a.node);
  }
  // No node signs the message: this detects an edit, and proves nothing.
  const told = answers.some((a) => a.result.message === result.message);
  want(told || !answers.length, "a message that is not that of any answer");
  if (answered.size <= members.faulty) {
    const has = `it has ${answered.size} of the ${members.faulty + 1} voter signatures that it needs`;
    return { result: [], problem: `the result is not proven: ${has}; the entry itself is proven` };
  }
  const value = result.value && JSON.stringify(result.value);
  const words = [result.status, result.code, value].filter(Boolean).join(" ");
  const needed = members.faulty + 1;
  const counted = `it has ${answered.size} of the voters' signatures, and needs ${needed}`;
  return { result: [`proven: its result is ${words}; ${counted}`] };
}
