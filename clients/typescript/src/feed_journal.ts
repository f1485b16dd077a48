// Derives what a feed line says of a journal command from the text that was signed.
//
// The ledger applied the text, so it is well formed. What only execution determines is not
// compared: the postings of a program, those of a Reverse or a Capture that it does not state, the
// amount of a sweep, what a Capture inherits, a future date that a Reverse inherits, and the
// entries after a program or a Do in a group.

import { amountText, isSweepWord } from "./amounts.ts";
import type { Entry, JournalEntry, PendingEvent } from "./feed_lines.ts";
import { canonical, type Fields } from "./json.ts";
import { CALLER } from "./language.ts";

const TOKEN = /"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs;
// A refused command can have any text, so only the numbers of code points count as escapes.
const ESCAPE = /\\u\{0*((?:10|[0-9a-fA-F])?[0-9a-fA-F]{1,4})\}|\\(.)/g;
const KEYED_GROUP =
  /^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s;
const WRAPPED_TEXT = /^Group \{ Do ("(?:[^"\\]|\\.)*") \}$/s;
const SHORT_ESCAPES: Record<string, string> = { n: "\n", r: "\r", t: "\t" };
const VERBS = ["Do", "Post", "Reverse", "Capture", "Adjust", "Void"];
export const PENDING_EVENTS: Record<string, string> = {
  pending: "placed",
  Adjust: "adjusted",
  Void: "voided",
};

type Posting = JournalEntry["postings"][number];

export interface Statement {
  /** That of a pending Post is "pending". */
  verb: string;
  /** The reference of the entry that it is about, and the client of that entry. */
  target?: string;
  of?: string;
  hasOf?: boolean;
  hasIndex?: boolean;
  header: { date?: string; reference?: string; memo?: string };
  tags: [string, string][];
  postings: Posting[];
  amount?: Pick<Posting, "amount" | "currency">;
  runs?: boolean;
  force?: boolean;
}

export const unquote = (token: string) =>
  token
    .slice(1, -1)
    .replace(ESCAPE, (_, digits?: string, c = "") =>
      digits ? String.fromCodePoint(parseInt(digits, 16)) : (SHORT_ESCAPES[c] ?? c),
    );

/** Returns the caller that a journal command names, and the command without the clauses by, plain
 * and within. */
export function cutCaller(text: string): [caller: string | undefined, rest: string] {
  const [, verb, name, rest = ""] = CALLER.exec(text) ?? [];
  if (!verb || verb + rest === text) return [undefined, text];
  return [name && unquote(name), verb + (/^[^ \t\r\n"{]/.test(rest) ? " " : "") + rest];
}

/** Returns the command of another language that a gateway has put into a group to add its clauses,
 * which is what the feed shows of it. Any other text is returned as it is. */
export function unwrapped(text: string): string {
  const [, quoted] = WRAPPED_TEXT.exec(text) ?? [];
  return quoted ? unquote(quoted) : text;
}

export function hasIdempotencyKey(text: string): boolean {
  const tokens: string[] = text.match(TOKEN) ?? [];
  return tokens[0] === "Group" && tokens.slice(0, tokens.indexOf("{")).includes("key");
}

/** Returns the command that a group adds a key to, which is what the feed shows of it. A group that
 * a gateway would write differently is returned as it was signed. */
export function withoutIdempotencyKey(text: string): string {
  const [, quoted, statement = text] = KEYED_GROUP.exec(text) ?? [];
  return quoted ? unquote(quoted) : statement;
}

/** Says whether entries are what a command of a client posts that is committed on a day. */
export function journalMatches(
  text: string,
  entries: JournalEntry[],
  day: string,
  client?: string,
): boolean {
  let count = 0;
  for (const statement of readStatements(text, client)) {
    if (statement.verb === "Do") return true;
    if (PENDING_EVENTS[statement.verb]) continue;
    const told = entries[count++];
    if (!told || !entryMatches(statement, told, day)) return false;
    if (statement.runs) return true;
  }
  return count === entries.length;
}

/** Says whether events are what a command of a client does to pending entries. */
export function pendingMatches(text: string, events: PendingEvent[], client?: string): boolean {
  let count = 0;
  for (const statement of readStatements(text, client)) {
    const { verb, target, header, runs } = statement;
    if (runs) return true;
    const event = PENDING_EVENTS[verb];
    const actor = expectedActor(statement, events[count]?.actor);
    const expected = { event, reference: target ?? header.reference, actor };
    if (event && canonical({ ...events[count++] }) !== canonical(expected)) return false;
  }
  return count === events.length;
}

/** Returns the client of the entry that a statement is about. Without of, only execution finds that
 * of a Reverse, and of an entry that is named by its index. */
export function expectedActor(statement: Statement, told?: string): string | undefined {
  const found = (statement.verb === "Reverse" || statement.hasIndex) && !statement.hasOf;
  return found ? told : statement.of;
}

/** Says whether entries can be those of a command of another language: one, of the commit day,
 * without a reference or tags. */
export function isPlainEntry(entries: JournalEntry[], day: string): boolean {
  const rest = { ...entries[0], memo: undefined, postings: undefined };
  return entries.length === 1 && canonical(rest) === canonical({ date: day });
}

/** Says whether a line can be that of an entry without a command, which either expires pending
 * entries or captures one. */
export function isDeadlineStep({ journal, pending }: Entry, day: string): boolean {
  if (!journal) return (pending ?? []).every(({ event }) => event === "expired");
  const [told] = journal;
  if (pending || journal.length !== 1 || !told?.captures || !told.captures_actor) return false;
  const capture = newStatement("Capture", told.captures, told.captures_actor);
  capture.header.reference = told.captures;
  return isBalanced(told.postings) && entryMatches(capture, told, day);
}

/** Says whether a journal entry is that of a Post, a Reverse or a Capture. */
function entryMatches(statement: Statement, told: JournalEntry, day: string): boolean {
  const expected: Fields = { date: day, ...statement.header };
  let { tags } = statement;
  // Only execution finds the reference of an entry that is named by a payment id.
  if (statement.verb === "Reverse") expected.reverses = statement.target ?? told.reverses;
  // A reversal without a date takes the date of a postdated entry.
  const mayInherit = statement.verb === "Reverse" && !statement.header.date;
  if (mayInherit && told.date > day) expected.date = told.date;
  if (statement.verb === "Capture") {
    [expected.captures, expected.captures_actor] = [statement.target, statement.of];
    expected.memo ??= told.memo;
    tags = [...new Map([...Object.entries(told.tags ?? {}), ...tags])].filter(([, value]) => value);
  }
  if (tags.length) expected.tags = Object.fromEntries(tags);
  const same = canonical({ ...told, postings: undefined }) === canonical(expected);
  return same && postingsMatch(statement, told.postings);
}

function postingsMatch({ verb, amount, postings }: Statement, told: Posting[]): boolean {
  if (amount) {
    const sides = (["debit", "credit"] as const).map((side) => ({ ...amount, side, account: "" }));
    return sameTotals(told, sides, "side", "currency");
  }
  if (!postings.length) return true;
  // The ledger sums and orders the postings of a part.
  if (verb !== "Post") return sameTotals(told, postings, "account", "side", "currency");
  const shortest = told.map((p) => ({ ...p, amount: amountText(p.amount) }));
  // The ledger leaves out a computed posting without an amount. A side has at most one.
  const count = (p: Posting, all: Posting[]) =>
    all.filter((q) => q.account === p.account && q.side === p.side && q.currency === p.currency).length;
  const written = postings.filter((p) => !isComputed(p) || count(p, told) === count(p, postings));
  const expected = written.map((p, i) => (isComputed(p) ? { ...p, amount: shortest[i]?.amount } : p));
  return canonical(shortest) === canonical(expected) && isBalanced(told);
}

/** Says whether a posting of a statement leaves its amount to the ledger. */
export const isComputed = (p: Posting) => isSweepWord(p.amount);

/** Says whether no amount is negative, and the debits equal the credits in each currency. */
export function isBalanced(postings: Posting[]): boolean {
  const side = (name: string) => postings.filter((p) => p.side === name);
  const unsigned = postings.every((p) => !p.amount.startsWith("-"));
  return unsigned && sameTotals(side("debit"), side("credit"), "currency");
}

/** Says whether two lists have equal sums of the postings that agree in some fields. */
export function sameTotals(a: Posting[], b: Posting[], ...by: (keyof Posting)[]): boolean {
  const differences = new Map<string, [bigint, bigint]>();
  for (const [i, p] of [...a, ...b].entries()) {
    const key = JSON.stringify(by.map((name) => p[name]));
    const [above, below] = differences.get(key) ?? [0n, 1n];
    const [number = "", divisor = "1"] = amountText(p.amount).split("%");
    const [whole = "", places = ""] = number.split(".");
    const [n, d] = [BigInt(whole + places), BigInt(divisor) * 10n ** BigInt(places.length)];
    differences.set(key, [above * d + (i < a.length ? n : -n) * below, below * d]);
  }
  return [...differences.values()].every(([above]) => above === 0n);
}

function newStatement(verb: string, target?: string, of?: string): Statement {
  return { verb, target, of, header: {}, tags: [], postings: [] };
}

/** Yields the statements that move or reserve money. The caller stops at one that runs a program,
 * whose end the tokens do not show. */
export function* readStatements(text: string, client?: string): Generator<Statement> {
  const tokens = text.matchAll(TOKEN);
  const next = () => tokens.next().value?.[0] ?? "";
  // No other token equals a verb: names are quoted.
  for (let verb = next(); verb; verb = next()) {
    if (!VERBS.includes(verb)) continue;
    const name = verb === "Do" || verb === "Post" ? "" : next();
    const target = name.startsWith('"') ? unquote(name) : undefined;
    const statement = newStatement(verb, target, client);
    for (let word = next(); !statement.runs && !["", ";", "}"].includes(word); word = next()) {
      readClause(statement, word, next);
    }
    yield statement;
  }
}

/** Reads the clause that begins with a word, if a feed line shows it. */
function readClause(statement: Statement, word: string, next: () => string): void {
  if (word === "run") statement.runs = true;
  if (word === "force") statement.force = true;
  if (word === "pending") statement.verb = word;
  if (word === "of") [statement.of, statement.hasOf] = [unquote(next()), true];
  if (word === "index") statement.hasIndex = true;
  if (word === "date") statement.header.date = next();
  if (word === "ref") statement.header.reference = unquote(next());
  if (word === "memo") statement.header.memo = unquote(next()) || undefined;
  if (word === "tag") statement.tags.push([unquote(next()), unquote(next())]);
  if (word === "amount") statement.amount = { amount: next(), currency: next() };
  if (word === "debit" || word === "credit") {
    const [account, written, currency] = [unquote(next()), next(), next()];
    const amount = isSweepWord(written) ? written : amountText(written);
    statement.postings.push({ account, side: word, amount, currency });
  }
}
