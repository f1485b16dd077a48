// What a query receipt proves: the rows of one SQL statement at one position of a ledger
// (docs/internals/VERIFIERS.md, "Query receipts").

import { sha256 } from "@noble/hashes/sha2.js";
import { fixed, hex, Refused, same, unhex, utf8, uvarint, visible, want, whole } from "./bytes.ts";
import { refuseNewerFormat } from "./bytes.ts";
import { U64, type Hex, type Position, type Reader } from "./bytes.ts";
import { chainHash, readCertificate, readEntry, readGenesis, readHeader } from "./formats.ts";
import type { Genesis, Header, Membership } from "./formats.ts";
import { canonical, parseJSON, type Value } from "./json.ts";
import { readPin } from "./pins.ts";
import { checkKnown } from "./known.ts";
import { queryLimits } from "./query_limits.ts";
import { epochOf, inForce, type End } from "./proofs.ts";
import { lineage, proveEpochs, readSuccessor } from "./recovery.ts";
import { argumentBytes, cellBytes, textBytes, typeByte } from "./query_values.ts";
import type { Cell, TypedValue } from "./query_values.ts";
import { checkSignature, keyID } from "./signatures.ts";
import { termText, timeText } from "./texts.ts";
import { checkSeen, readSeen, readWitness } from "./witnesses.ts";

const FORMAT = "juno query receipt 1";
const READING = 18; // the kind of a node's signature over a result
const CELLS_MAX = 1_000_000;
const SETTINGS = ["dialect", "timezone", "quotients", "parameters", "user", "database", "scope"];
export const HAS_SETTINGS = /^[ \t\r\n]*set/i;
const ASSUMPTION =
  "assumed: nobody has the keys of a third or more of the voters of any epoch, however old: " +
  "whoever has can sign any rows, at an entry of that epoch or an invented one";

/** What a query receipt proves. args, columns and rows are as in its text. */
export interface ProvenQuery {
  ledger: Hex;
  sql: string;
  /** One that is absent has its default. */
  settings: Record<string, string>;
  args: (TypedValue & { name?: string })[];
  /** The entry that the statement was asked at. */
  at: bigint;
  /** The newest entry that it saw, with its chain hash and time. */
  index: bigint;
  hash: Hex;
  time: string;
  columns: { name: string; type: string }[];
  rows: Cell[][];
  /** The sentences about all but the statement and its result. */
  proven: string[];
}

/** The fields that are read. Their types are checked as they are. */
interface Words {
  format: string;
  query: Pick<ProvenQuery, "sql" | "settings" | "args" | "at">;
  columns: ProvenQuery["columns"];
  rows: Cell[][];
  position: { index: bigint; previous_hash: Hex; header: Hex };
  readings: { bytes: Hex }[];
  epochs: { previous_hash: Hex; entry: Hex; certificate: Hex }[];
  genesis: Hex;
  witnessed?: { checkpoint: string; path: Hex[] };
}

/** A node's signature over a question, a position and a result. */
interface Reading {
  node: number;
  term: bigint;
  asked: Hex;
  at: Position;
  answer: Hex;
  body: Uint8Array;
  key: Hex;
  signature: Uint8Array;
}

interface QueryReceipt {
  words: Words;
  genesis: Genesis;
  ends: End[];
  header: Header;
  asked: Hex;
  at: Position;
  answer: Hex;
  readings: Reading[];
  seen: ReturnType<typeof readSeen> | undefined;
}

/** Looks only at the field format. */
export function isQueryReceipt(receipt: Uint8Array | string): boolean {
  try {
    const data = typeof receipt === "string" ? utf8(receipt) : receipt;
    if (data.length > 32 << 20) return false;
    return (parseJSON(data, true) as unknown as Words).format.startsWith(FORMAT.slice(0, -1));
  } catch {
    return false;
  }
}

function readReading(r: Reader): Reading {
  const start = r.at;
  r.version(1);
  const signed = { node: r.u32(), term: r.u64(), asked: r.hex(32), at: r.position() };
  want(signed.node, "a reading of no node");
  return { ...signed, answer: r.hex(32), body: r.since(start), key: r.hex(8), signature: r.bytes(64) };
}

function questionHash({ sql, settings, args, at }: Words["query"]): Hex {
  const known = ([name, value]: [string, string]): boolean => SETTINGS.includes(name) && value !== "";
  const isObject = typeof settings === "object" && !Array.isArray(settings);
  want(isObject && Object.entries(settings).every(known), "a bad setting");
  want(typeof sql === "string" && !HAS_SETTINGS.test(sql), "a statement with settings in its text");
  // Without an index, a node also answers from the tables that describe only itself.
  want(typeof at === "bigint" && at > 0n, "a statement that was not asked at an entry");
  const pairs = SETTINGS.filter((name) => name in settings)
    .map((name) => `${name} = '${settings[name]!.replaceAll("'", "''")}'`)
    .join(", ");
  const sum = sha256.create().update(utf8("juno1/typed-query"));
  sum.update(textBytes(pairs ? `SET STATEMENT ${pairs} FOR ${sql}` : sql));
  sum.update(uvarint(0)).update(fixed(at, 8)).update(uvarint(args.length));
  args.forEach((arg) => sum.update(argumentBytes(arg)));
  return hex(sum.digest());
}

function rowsHash({ columns, rows }: Words): Hex {
  want(columns.length && rows.length * columns.length <= CELLS_MAX, "no columns, or too many cells");
  const sum = sha256.create().update(utf8("juno1/rows")).update(uvarint(columns.length));
  columns.forEach(({ name, type }) => sum.update(textBytes(name)).update(typeByte(type)));
  rows.forEach((row) => {
    want(Array.isArray(row) && row.length === columns.length, "a row of another width");
    sum.update(Uint8Array.of(1));
    row.forEach((cell, i) => sum.update(cellBytes(columns[i]!.type, cell)));
  });
  return hex(sum.update(Uint8Array.of(0)).update(fixed(rows.length, 8)).digest());
}

function readParts(w: Words): QueryReceipt {
  refuseNewerFormat(w.format, "juno query receipt", 1);
  want(w.format === FORMAT, `this program knows the format "${FORMAT}"`);
  want(w.epochs.length <= 4096 && w.readings.length <= 100, "too many epochs or readings");
  const { index, previous_hash: before } = w.position;
  want(typeof index === "bigint", "an index that is no number");
  const header = whole(unhex(w.position.header), readHeader);
  return {
    words: w,
    genesis: whole(unhex(w.genesis), readGenesis),
    ends: w.epochs.map((e) => ({
      before: hex(unhex(e.previous_hash, 32)),
      entry: whole(unhex(e.entry), readEntry),
      certificate: whole(unhex(e.certificate), readCertificate),
    })),
    header,
    asked: questionHash(w.query),
    at: { index, hash: chainHash(hex(unhex(before, 32)), index, header) },
    answer: rowsHash(w),
    readings: w.readings.map((s) => whole(unhex(s.bytes), readReading)),
    seen: w.witnessed === undefined ? undefined : readSeen(w.witnessed),
  };
}

/** Returns what the text has to be. Only what is hashed or parsed is taken from it. */
function inWords(r: QueryReceipt): object {
  const w = r.words;
  const { sql, settings, args, at } = w.query;
  const { previous_hash, header } = w.position;
  const [term, time] = [termText(r.header.term), timeText(r.header.time)];
  return {
    format: FORMAT,
    cluster: r.genesis.ledger,
    query: { sql, settings, args, at },
    columns: w.columns.map(({ name, type }) => ({ name, type })),
    rows: w.rows,
    position: { ...r.at, term, time, previous_hash, header },
    readings: r.readings.map((s, i) => ({ node: `node${s.node}`, bytes: w.readings[i]!.bytes })),
    epochs: w.epochs.map(({ previous_hash, entry, certificate }, i) => {
      return { index: r.ends[i]!.entry.index, previous_hash, entry, certificate };
    }),
    genesis: w.genesis,
    witnessed: w.witnessed && { checkpoint: w.witnessed.checkpoint, path: w.witnessed.path },
  };
}

/** Reads the text of a query receipt, and computes what its nodes must have signed. */
function readQueryReceipt(data: Uint8Array): QueryReceipt {
  want(data.length <= 32 << 20, "a receipt of more than 32 MiB");
  try {
    const w = parseJSON(data, true);
    const r = readParts(w as unknown as Words);
    want(canonical(w) === canonical(inWords(r) as Value), "words that are not those of its bytes");
    return r;
  } catch (err) {
    if (err instanceof Refused) throw err;
    throw new Refused(`this is no query receipt: ${err}`); // a field is missing, or of another type
  }
}

/** Returns the voters that signed the receipt, who must be more than can be Byzantine. */
function checkReadings(r: QueryReceipt, members: Membership): string[] {
  const signers: string[] = [];
  for (const s of r.readings) {
    const [whose, key] = [`node${s.node}`, members.voters.get(s.node)];
    want(key && !signers.includes(whose), `a signature of ${whose}, who is no voter or twice`);
    want(epochOf(s.term) === members.epoch, `${whose} signed in another epoch`);
    want(s.key === keyID(key), `a signature under a key that is not that of ${whose}`);
    checkSignature(key, READING, r.genesis.ledger, s.body, s.signature, whose);
    want(s.asked === r.asked, `${whose} signed another statement, setting, argument or index`);
    want(same(s.at, r.at), `${whose} signed another position`);
    want(s.answer === r.answer, `${whose} signed other rows or columns`);
    signers.push(whose);
  }
  const has = `${signers.length} of the ${members.faulty + 1} voter signatures`;
  want(signers.length > members.faulty, `the result has ${has} that it needs`);
  return signers;
}

/** Returns what a query receipt proves, or throws Refused. The parameters are those of verify.
 * Witnesses attest the position, and not the rows. */
export function verifyQuery(
  receipt: Uint8Array | string,
  ledger: Hex,
  witnesses: string[] = [],
  least: number = witnesses.length,
  genesis?: Uint8Array,
  known?: string,
): ProvenQuery {
  const pin = readPin(ledger);
  const r = readQueryReceipt(typeof receipt === "string" ? utf8(receipt) : receipt);
  const { query, columns, rows, position } = r.words;
  const [its, { index, hash }] = [r.genesis.ledger, r.at];
  const successor = readSuccessor(r.genesis, genesis, pin);
  const epochs = proveEpochs(r.genesis, r.ends);
  want(index >= query.at, "a position before the entry that was asked for");
  const follows = index > 1n || position.previous_hash === r.genesis.origin;
  want(follows, "a first entry that follows no genesis");
  want(r.header.time >= inForce(epochs, r.header.term, r.at).time, "an entry older than its epoch");
  const [m, time] = [epochs.at(-1)!.members, timeText(r.header.time)];
  const signers = checkReadings(r, m);
  const seen = checkSeen(r.seen, its, r.at, witnesses.map(readWitness), least);
  const place = { ledger: its, epochs, index, term: r.header.term, chain: [hash], committedIn: U64 };
  const proven = [
    `proven: that is the result at entry ${index} of ${time} in ledger ${its}`,
    `because that was signed in epoch ${m.epoch} by ${signers.join(", ")}; it needs ` +
      `${m.faulty + 1} of the voters' signatures`,
    `proven: the chain hash of entry ${index} is ${hash}`,
    ...queryLimits(query.sql, query.settings),
    ...checkKnown(place, known),
    ...seen.map((line) => `${line}; witnesses check the entry, and not the rows`),
    ...lineage(place, successor, pin),
    `assumed: at most ${m.faulty} of those ${m.voters.size} voters lie`,
    ASSUMPTION,
    "not proven: that later entries have not changed the result",
  ];
  if (!pin) proven.push("not proven: that this is the ledger you mean; compare its hash");
  return { ledger: its, ...query, index, hash, time, columns, rows, proven: proven.map(visible) };
}

/** Returns all that is proven, with the statement and the rows. */
export function querySentences(q: ProvenQuery): string[] {
  const json = (value: unknown): string => visible(canonical(value as Value));
  const settings = { dialect: "juno", timezone: "UTC", ...q.settings };
  return [
    `proven: the statement ${json(q.sql)}`,
    `with settings ${json(settings)} and arguments ${json(q.args)}`,
    `has the columns ${json(q.columns)}`,
    `and exactly ${q.rows.length} ${q.rows.length === 1 ? "row" : "rows"}:`,
    ...q.rows.map((row) => `    ${json(row)}`),
    ...q.proven,
  ];
}
