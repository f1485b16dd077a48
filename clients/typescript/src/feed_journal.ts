// Derives what a feed line says of a journal command from the text that was signed.
//
// The ledger applied the text, so it is well formed. What only execution determines is not
// compared: the postings of Reverse and of a program, and the entries after a program or a Do in a
// group.

import { amountText } from "./amounts.ts";
import type { JournalEntry } from "./feed.ts";
import { canonical, type Fields } from "./json.ts";

const TOKEN = /"(?:[^"\\]|\\.)*"|[,;({}]|[^ \t\r\n",;({}]+/gs;
const KEYED_GROUP =
  /^Group(?: (?:key|digest|nonce) "(?:[^"\\]|\\.)*")+ \{ (?:Do ("(?:[^"\\]|\\.)*")|(.*)) \}$/s;
const SHORT_ESCAPES: Record<string, string> = { n: "\n", r: "\r", t: "\t" };

const unquote = (token: string) =>
  token
    .slice(1, -1)
    .replace(/\\u\{(\w+)\}|\\(.)/g, (_, digits?: string, c = "") =>
      digits ? String.fromCodePoint(parseInt(digits, 16)) : (SHORT_ESCAPES[c] ?? c),
    );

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

/** Says whether entries are what a command posts that is committed on a day. */
export function journalMatches(text: string, entries: JournalEntry[], day: string): boolean {
  const tokens = text.matchAll(TOKEN);
  const next = () => tokens.next().value?.[0] ?? "";
  let count = 0;
  // No other token equals a verb: names are quoted.
  for (let verb = next(); verb; verb = next()) {
    if (verb === "Do") return true;
    if (verb !== "Post" && verb !== "Reverse") continue;
    const [{ expected, end }, told] = [expectedEntry(verb, next, day), entries[count++]];
    if (!told) return false;
    const postings =
      expected.postings && told.postings.map((p) => ({ ...p, amount: amountText(p.amount) }));
    if (canonical({ ...told, postings }) !== canonical(expected)) return false;
    if (end === "run") return true;
  }
  return count === entries.length;
}

/** Says whether entries can be those of a command of another language: one, of the commit day,
 * without a reference or tags. */
export function isPlainEntry(entries: JournalEntry[], day: string): boolean {
  const rest = { ...entries[0], memo: undefined, postings: undefined };
  return entries.length === 1 && canonical(rest) === canonical({ date: day });
}

/** Reads the rest of a Post or a Reverse. Returns its entry, and the token that ends it. */
function expectedEntry(verb: string, next: () => string, day: string) {
  const expected: Fields = { date: day };
  const tags: Fields = Object.create(null);
  const postings: Fields[] = [];
  if (verb === "Reverse") expected.reverses = unquote(next());
  let word = next();
  for (; !["", ";", "}", "run"].includes(word); word = next()) {
    if (word === "date") expected.date = next();
    if (word === "ref") expected.reference = unquote(next());
    if (word === "memo") expected.memo = unquote(next()) || undefined;
    if (word === "tag") {
      tags[unquote(next())] = unquote(next());
      expected.tags = tags;
    }
    if (word === "debit" || word === "credit") {
      const [account, amount, currency] = [unquote(next()), amountText(next()), next()];
      postings.push({ account, side: word, amount, currency });
      expected.postings = postings;
    }
  }
  return { expected, end: word };
}
