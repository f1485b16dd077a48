// Deals: commands that several parties sign with their own keys, one after the other. The file of
// a deal is a command with the deadline in place of the request number (docs/FORMATS.md).

import { batchWrite, fitsGroup, writesOf, type Batch } from "./batches.ts";
import { hex, join, Refused, sized, unhex, utf8, uvarint, want, whole, type Hex } from "./bytes.ts";
import { untilText } from "./deadlines.ts";
import { unquote } from "./feed_journal.ts";
import { cosignedBody, DEAL_TAG, isDealTag } from "./deal_format.ts";
import { readCommand, type Command, type Genesis } from "./formats.ts";
import type { Gateway } from "./gateway.ts";
import { languageOf } from "./language.ts";
import { COMMAND, goodSignature, keyID, sign, toBeSigned, type Key } from "./signatures.ts";
import { quote } from "./writes.ts";

export const COSIGNERS_MAX = 63;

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

/** Returns the first reference of a command, outside its programs. */
function dealReference(text: string): string {
  const outside = /"(?:[^"\\]|\\.)*"|[A-Za-z]+|[^ \t\r\n]/gs;
  const inside = /"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs;
  for (let at = 0, depth = 0, before = ""; ; ) {
    const tokens = Object.assign(depth ? inside : outside, { lastIndex: at });
    const token = tokens.exec(text)?.[0];
    if (!token) break;
    if (before === "ref" && token[0] === '"' && languageOf(text) === 3) return unquote(token);
    [at, before] = [tokens.lastIndex, token];
    depth += Number(token === "(") - Number(token === ")");
  }
  throw new RangeError('a deal needs a reference: write Post ref "NAME" …, or Group ref "NAME" { … }');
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

  private own(file: Uint8Array): Command {
    const [p, { id }] = [wantProposal(file), this.signer];
    want(p.key === id, `the sender of the deal is key ${p.key}, not ${id}`);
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
    return join(body, this.sign(proposed(body)), new Uint8Array(64 * ids.length));
  }

  async read(file: Uint8Array): Promise<Deal> {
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
    };
  }

  async cosign(file: Uint8Array, agreed: string): Promise<Uint8Array> {
    const [p, { id }] = [wantProposal(file), this.signer];
    const { text } = await this.read(file);
    want(text === agreed, `the deal has another text than the agreed one: ${text}`);
    want(p.cosigners.includes(id), `the sender has not named key ${id} as a cosigner`);
    p.cosignatures[p.cosigners.indexOf(id)] = this.sign(p.cosigned);
    return join(p.cosigned, p.signature, ...p.cosignatures);
  }

  /** Returns the signed command of the client's own deal. */
  numbered(file: Uint8Array, request: bigint): Uint8Array {
    const p = this.own(file);
    const missing = p.cosigners.filter((_, i) => !isSigned(p.cosignatures[i]!));
    want(!missing.length, `the deal is not signed yet by ${missing.join(", ")}`);
    const body = cosignedBody(p.key, request, p.request, p.terms);
    return join(body, this.sign(join(body, ...p.cosignatures)), ...p.cosignatures);
  }

  withdrawal(file: Uint8Array): string {
    return `Group ref ${quote(dealReference(this.own(file).text))} { }`;
  }
}
