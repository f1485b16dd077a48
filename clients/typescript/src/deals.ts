// Deals: commands that several parties sign with their own keys, one after the other. The file of
// a deal is a command with the deadline in place of the request number (docs/internals/FORMATS.md).

import { batchWrite, fitsGroup, writesOf, type Batch } from "./batches.ts";
import { hash, hex, join, Refused, sized, unhex, utf8, uvarint, want, whole } from "./bytes.ts";
import type { Hex } from "./bytes.ts";
import { untilText } from "./deadlines.ts";
import { Problem, Unavailable } from "./errors.ts";
import { unquote } from "./feed_journal.ts";
import { cosignedBody, DEAL_TAG, isDealTag } from "./deal_format.ts";
import { readCommand, type Command, type Genesis } from "./formats.ts";
import type { Gateway } from "./gateway.ts";
import { languageOf } from "./language.ts";
import { COMMAND, goodSignature, keyID, sign, toBeSigned, type Key } from "./signatures.ts";
import { quote } from "./writes.ts";

export const COSIGNERS_MAX = 63;
const LATE = "the deal's deadline has passed, but it can execute while deadlines are held";

/** A signer of a deal. */
export interface Party {
  key: Hex;
  /** Undefined if neither the table keys nor the genesis shows the key to this reader. The party's
   * signature was then not verified. */
  client?: string;
  signed: boolean;
}

/** Everything that a cosigner signs. */
export interface Deal {
  ledger: Hex;
  sender: Party;
  cosigners: Party[];
  text: string;
  reference: string;
  /** A deal without a deadline lasts until the year 9999. */
  until: Date;
  gas: number;
}

/** The terms of a deal, and what follows from them. */
export interface DealReport extends Deal {
  /** The first payment id, which all clients together use once. */
  id?: string;
  /** What the text and the state leave unsaid, such as the holder of a pending entry. */
  warnings: string[];
  state: State;
}

type State =
  "open" | "executed" | "paid" | "withdrawn" | "superseded" | "revoked" | "expired" | "unknown";

export interface DealOptions {
  /** Client names or key ids. */
  cosigners: readonly string[];
  until: Date | string;
}

type ClientKey = { name: string; key: Hex };

export function dealText(command: string | Batch): string {
  if (typeof command === "string") return command;
  const all = writesOf(command);
  if (all.length === 1) return all[0]!.text;
  if (!fitsGroup(all)) throw new RangeError("a deal is one Group: at most 65,000 bytes, no groups");
  return batchWrite(all).text;
}

/** Returns the keywords of each statement outside its programs, with the text after each. */
function statementsOf(text: string): Record<string, string>[] {
  const statements: Record<string, string>[] = [{}];
  const outside = /"(?:[^"\\]|\\.)*"|[A-Za-z]+|[^ \t\r\n]/gs;
  const inside = /"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs;
  for (let at = 0, depth = 0, before = ""; ; ) {
    const tokens = Object.assign(depth ? inside : outside, { lastIndex: at });
    const token = tokens.exec(text)?.[0];
    if (!token) return statements;
    const last = statements.at(-1)!;
    const keyword = "Do" in last && before !== "id" ? "Do" : before; // its text follows its id
    if (!depth && "{;".includes(token)) statements.push({});
    else if (token[0] !== '"') last[token] ??= "";
    else if (/^[a-z]/i.test(keyword)) last[keyword] = unquote(token);
    // Reverse id names another entry.
    [at, before] = [tokens.lastIndex, before === "Reverse" ? "" : token];
    depth += Number(token === "(") - Number(token === ")");
  }
}

const firstClause = (text: string, keyword: string) =>
  statementsOf(text).find((s) => s[keyword])?.[keyword];

function dealReference(text: string): string {
  const reference = languageOf(text) === 3 && firstClause(text, "ref");
  if (reference) return reference;
  throw new RangeError('a deal needs a reference: write Post ref "NAME" …, or Group ref "NAME" { … }');
}

const warn = (text: string) => console.warn(`juno: ${text}`);
const isLate = (tag: bigint) => tag - DEAL_TAG < Date.now();

/** Yields what a party cannot see in the text of a deal. */
function* dealWarnings(text: string, tag: bigint): Generator<string> {
  for (const s of statementsOf(text)) {
    if (s.Open && !s.owner) yield `the sender will own the account ${quote(s.Open)}`;
    else if (s.Do?.trimStart().startsWith("CreateAccount")) {
      yield `the sender will own the account of ${quote(s.Do)}`;
    } else if ("pending" in s && !s.holder) {
      yield `the sender will be the holder of ${quote(s.ref ?? "")}, and can capture any part ` +
        "of it, also after the deal's deadline";
    }
  }
  if (!firstClause(text, "id")) {
    yield "the deal has no id: no cosigner can withdraw it, and it executes twice if two parties " +
      "propose it";
  }
  if (!isDealTag(tag + 1n)) yield "the deal has no deadline";
  else if (isLate(tag)) yield LATE;
}

export function warnOfEmptyGroup(text: string): void {
  if (!/^\s*Group\s+ref\s*"(?:[^"\\]|\\.)*"\s*\{\s*\}/.test(text)) return;
  warn("an empty group ends no deal that another client has proposed; a cosigner uses withdrawDeal");
}

/** Returns the parts of the group that only uses up a payment id. */
const idWithdrawal = (id = "") => ({
  reference: `withdrawn:${hash("", utf8(id)).slice(0, 40)}`,
  body: `{ Do id ${quote(id)} "(do unit)" }`,
});

/** By the state of its id, why the end of a deal is not that of the agreement. */
const ID_WARNINGS: Partial<Record<State, string>> = {
  open: "another proposal with its id can still execute; cancel the deal to end them all",
  paid: "it is already paid, by another command with its id",
  superseded: "another command has used its id, so the agreement may have executed",
  unknown: "another proposal with its id may have executed, or may still execute",
};

function idWarnings(text: string, idState: State): string[] {
  const warning = firstClause(text, "id") && ID_WARNINGS[idState];
  return warning ? [`deal ${quote(dealReference(text))}: ${warning}`] : [];
}

const USED = "1 FROM entry_references WHERE reference = ?";
const REFUSAL = "item FROM trial WHERE command = ? AND signers = ? AND what = 'code'";
const VALID = "valid_to_index IS NULL";

const cellsOf = (gateway: Gateway) => async (query: string, ...args: unknown[]) =>
  (await gateway.run(`SELECT ${query} LIMIT 1`, args)).rows[0]?.[0];

/** Returns the state that a payment id alone gives to every deal with it. */
async function stateOfID(gateway: Gateway, id?: string): Promise<State> {
  const cell = cellsOf(gateway);
  const anybody = `min(subject) FROM keys WHERE role IN ('client', 'operator') AND ${VALID}`;
  const { reference, body } = idWithdrawal(id);
  if (!id || (await cell(REFUSAL, `Group ${body}`, await cell(anybody))) !== "E-ID") return "open";
  if (await cell("1 FROM transfers WHERE payment_id = ?", id)) return "paid";
  return (await cell(USED, reference)) ? "withdrawn" : "superseded";
}

/** Returns the states of a deal and of its id. Reads what ends a deal before what shows its
 * execution, so that one that executes meanwhile is not reported as ended. */
async function dealState(gateway: Gateway, d: DealReport): Promise<[State, State]> {
  const cell = cellsOf(gateway);
  const key = "subject FROM keys WHERE key_id = ?";
  const held = "1 FROM settings WHERE name = 'deadlines_held_at'";
  const sender = await cell(key, d.sender.key); // hidden from a limited cosigner
  if (!sender && !d.id) return ["unknown", "unknown"];
  let state: State = d.warnings.includes(LATE) && !(await cell(held)) ? "expired" : "open";
  for (const party of [d.sender, ...d.cosigners]) {
    if (await cell(`${key} AND NOT (${VALID})`, party.key)) state = "revoked";
  }
  const idState = await stateOfID(gateway, d.id);
  if (idState === "superseded" && !sender) return ["unknown", "unknown"];
  if (idState !== "open") state = idState;
  if (sender && (await cell(`${USED} AND actor = ?`, d.reference, sender))) {
    // Under a used reference, only a replay is not refused.
    if (!(await cell(REFUSAL, d.text, sender))) state = "executed";
    else if (state !== "paid" && state !== "superseded") {
      const other = await cell(REFUSAL, `Group ref ${quote(d.reference)} { }`, sender);
      state = other ? "superseded" : "withdrawn";
    }
  }
  return [state, idState];
}

/** Returns the command in the file of a deal, or undefined for any other bytes. */
export function readProposal(file: Uint8Array): Command | undefined {
  try {
    const c = whole(file, readCommand);
    return c.cosigners.length && c.expires === 1n && isDealTag(c.request) ? c : undefined;
  } catch (err) {
    if (err instanceof Refused) return undefined;
    throw err;
  }
}

function wantProposal(file: Uint8Array): Command {
  if (!(file instanceof Uint8Array)) throw new TypeError("want the bytes of a deal's file");
  const proposal = readProposal(file);
  want(proposal, "the file holds no deal: it is damaged, or a command with a request number");
  return proposal;
}

const proposed = (body: Uint8Array): Uint8Array => join(body, utf8("deal"));
const isSigned = (signature: Uint8Array): boolean => signature.some(Boolean);

/** Reads and signs the deals of one ledger. */
export class Dealer {
  constructor(
    private readonly gateway: Gateway,
    private readonly genesis: Genesis,
    private readonly key?: Key,
  ) {}

  private get signer(): Key {
    if (!this.key) throw new TypeError("a deal has to be signed: open the ledger with a key");
    return this.key;
  }

  private sign(body: Uint8Array): Uint8Array {
    return sign(this.signer, COMMAND, this.genesis.ledger, body);
  }

  /** A limited reader finds the keys of other clients only in the genesis. */
  private async findKey(column: "subject" | "key_id", value: string): Promise<ClientKey | undefined> {
    const sql =
      `SELECT subject, public_key FROM keys WHERE role IN ('client', 'operator') AND ${column} = ? ` +
      "ORDER BY valid_to_index IS NOT NULL, key_id LIMIT 1";
    const [row] = (await this.gateway.run(sql, [value])).rows;
    if (row) return { name: String(row[0]), key: String(row[1]) };
    return this.genesis.clients.find((c) => value === (column === "subject" ? c.name : keyID(c.key)));
  }

  private async keyOf(cosigner: string): Promise<Hex> {
    if (/^[0-9a-f]{16}$/.test(cosigner)) return cosigner;
    const found = await this.findKey("subject", cosigner);
    if (found) return keyID(found.key);
    throw new RangeError(`no client "${cosigner}" is visible; a limited sender gives the key id`);
  }

  private altered(id: Hex): string {
    const { ledger } = this.genesis;
    return `bad signature of key ${id}: the deal was altered, or is for another ledger than ${ledger}`;
  }

  private async party(id: Hex, body: Uint8Array, signature?: Uint8Array): Promise<Party> {
    const found = await this.findKey("key_id", id);
    if (found && signature) {
      const message = toBeSigned(COMMAND, this.genesis.ledger, body);
      want(goodSignature(found.key, message, signature), this.altered(id));
    }
    return { key: id, client: found?.name, signed: Boolean(signature) };
  }

  private async own(file: Uint8Array): Promise<Command> {
    const [p, { id }] = [wantProposal(file), this.signer];
    if (p.key !== id) {
      const state = `the deal's state is ${(await this.read(file)).state}`;
      throw new Refused(`the sender of the deal is key ${p.key}, not ${id}; ${state}`);
    }
    // Ed25519 is deterministic.
    want(hex(p.signature) === hex(this.sign(proposed(p.cosigned))), this.altered(id));
    return p;
  }

  async propose(text: string, { cosigners, until }: DealOptions): Promise<Uint8Array> {
    if (!Array.isArray(cosigners) || cosigners.some((c) => typeof c !== "string")) {
      throw new TypeError("cosigners is a list of client names or key ids");
    }
    dealReference(text);
    if (utf8(text).length > 64 << 10) throw new RangeError("the text of a deal has at most 64 KiB");
    const [tag, { id }] = [DEAL_TAG + BigInt(Date.parse(untilText(until))), this.signer];
    const ids = (await Promise.all(cosigners.map((c) => this.keyOf(c)))).sort();
    if (!ids.length || ids.length > COSIGNERS_MAX || new Set([id, ...ids]).size <= ids.length) {
      throw new RangeError(`want 1 to ${COSIGNERS_MAX} different cosigners besides the sender`);
    }
    const signers = join(uvarint(ids.length), unhex(ids.join("")));
    const body = cosignedBody(id, tag, 1n, join(uvarint(3), sized(utf8(text)), uvarint(0), signers));
    for (const warning of dealWarnings(text, tag)) warn(warning);
    return join(body, this.sign(proposed(body)), new Uint8Array(64 * ids.length));
  }

  async read(file: Uint8Array): Promise<DealReport> {
    const deal = await this.terms(file);
    try {
      const [state, idState] = await dealState(this.gateway, deal);
      deal.state = state;
      if (!["open", "executed", "paid"].includes(state)) {
        deal.warnings.push(...idWarnings(deal.text, idState));
      }
    } catch (err) {
      // A query that the reader may not run leaves the state unknown.
      if (!(err instanceof Problem) || err instanceof Unavailable) throw err;
    }
    return deal;
  }

  private async terms(file: Uint8Array): Promise<DealReport> {
    const p = wantProposal(file);
    const cosigner = (signature: Uint8Array, i: number): Promise<Party> =>
      this.party(p.cosigners[i]!, p.cosigned, isSigned(signature) ? signature : undefined);
    return {
      ledger: this.genesis.ledger,
      sender: await this.party(p.key, proposed(p.cosigned), p.signature),
      cosigners: await Promise.all(p.cosignatures.map(cosigner)),
      text: p.text,
      reference: dealReference(p.text),
      until: new Date(Number(p.request - DEAL_TAG)),
      gas: Number(p.gas),
      id: firstClause(p.text, "id"),
      warnings: [...dealWarnings(p.text, p.request)],
      state: "unknown",
    };
  }

  async cosign(file: Uint8Array, agreed: string): Promise<Uint8Array> {
    const [p, { id }] = [wantProposal(file), this.signer];
    const { text, warnings } = await this.terms(file);
    want(text === agreed, `the deal has another text than the agreed one: ${text}`);
    want(p.cosigners.includes(id), `the sender has not named key ${id} as a cosigner`);
    warnings.forEach(warn);
    p.cosignatures[p.cosigners.indexOf(id)] = this.sign(p.cosigned);
    return join(p.cosigned, p.signature, ...p.cosignatures);
  }

  /** Returns the signed command of the client's own deal. */
  async numbered(file: Uint8Array, request: bigint): Promise<Uint8Array> {
    const p = await this.own(file);
    const missing = p.cosigners.filter((_, i) => !isSigned(p.cosignatures[i]!));
    want(!missing.length, `the deal is not signed yet by ${missing.join(", ")}`);
    if (isLate(p.request)) warn(LATE);
    const body = cosignedBody(p.key, request, p.request, p.terms);
    return join(body, this.sign(join(body, ...p.cosignatures)), ...p.cosignatures);
  }

  /** Says what an applied withdrawal has not ended. An error would hide that it was applied. */
  async warnAfterWithdrawal(file: Uint8Array): Promise<void> {
    const { key, text } = wantProposal(file);
    if (key !== this.signer.id) return;
    const state = stateOfID(this.gateway, firstClause(text, "id")).catch((): State => "unknown");
    idWarnings(text, await state).forEach(warn);
  }

  async withdrawal(file: Uint8Array, cancel: boolean): Promise<string> {
    if (!wantProposal(file).cosigners.includes(this.signer.id)) {
      const { text } = await this.own(file);
      // The id stays free for another proposal.
      if (!cancel) return `Group ref ${quote(dealReference(text))} { }`;
      want(firstClause(text, "id"), "not cancelled: a deal without an id can only be withdrawn");
    }
    const { id, sender } = await this.terms(file);
    const why = "without an id only the sender can withdraw it; ask for that, or rotate your key";
    want(id, `not withdrawn: the sender of the deal is key ${sender.key}, and ${why}`);
    const { reference, body } = idWithdrawal(id);
    return `Group ref ${quote(reference)} ${body}`;
  }
}
