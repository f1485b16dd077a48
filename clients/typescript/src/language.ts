// The language that a command is signed with (docs/internals/VERIFIERS.md).

import { RULES_CONTROLS, RULES_SHARES } from "./rules.ts";

const MARK = "##CODE";
const ADMIN_VERB =
  /^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/;
export const JOURNAL_VERB =
  /^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)([ \t\r\n"{]|$)/;
// A string, a comment, or the beginning of a Hoplite primitive, which is the group.
const PRIMITIVE = /"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)/gs;

/** Returns the number of the language to sign a command with. */
export function languageOf(command: string): number {
  const text = command.replace(/^[ \t\r\n]+/, "");
  const marked = text.includes(MARK);
  if (JOURNAL_VERB.test(text) && (!marked || marksAreText(text, false))) return 3;
  if (marked && /^[(;]/.test(text) && marksAreText(text, true)) return 2;
  if (ADMIN_VERB.test(text)) return 0;
  const primitive = [...text.matchAll(PRIMITIVE)].some((found) => found[1]);
  return text.startsWith("transfer(") || marked || primitive ? 1 : 2;
}

// The beginning of a program, which is the group, or of a journal command.
const CODE_BEGINS =
  /^[ \t\r\n]*(?:(;|\((?![A-Z0-9]))|(?:Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag|Price|Assert)(?:["{]|[ \t\r\n]+(?:force[ \t\r\n]+)?(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect|pending)[ \t\r\n"{(])))/;
// A transfer, an AdjustAccount, or the beginning of a program, which is the group.
const AFTER_MEMO =
  /^[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*$|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*$|(?:;[^\n]*\n[ \t\r\n]*)*(\())/s;

/** Is languageOf, but throws for a text with two readings. */
export function onlyLanguageOf(text: string): number {
  const language = languageOf(text);
  const [first, last] = [text.indexOf(MARK), text.lastIndexOf(MARK)];
  if (first < 0) return language;
  const breaksLine = /^(\ntransfer\(|transfer\(.*\n\)$)/s.test(text.slice(first + MARK.length));
  const inCode = language === 1 && !breaksLine && opensCode(text.slice(0, first));
  if (inCode || ((language !== 1 || last > first) && isWhole(text.slice(last + MARK.length)))) {
    throw new TypeError(
      `the text has two readings: ${MARK} may end a memo, or be part of a comment or a string; ` +
        "write such a memo with post()",
    );
  }
  return language;
}

/** Says whether a memo reads as unbalanced code that ends in a comment or a string. */
function opensCode(memo: string): boolean {
  const begins = CODE_BEGINS.exec(memo);
  if (!begins) return false;
  const { quoted, comment, loose } = openAtEnd(memo, begins[1] ? -Infinity : 1);
  if (begins[1] && loose) return false;
  return quoted || (comment && !openAtEnd(memo, Infinity).closed);
}

/** Says whether a text has the form of a command that can follow a memo. */
function isWhole(text: string): boolean {
  const found = AFTER_MEMO.exec(text);
  return found !== null && (!found[1] || openAtEnd(text, -Infinity).closed);
}

/** Says what is open at the end of a text, and whether a word or a string is loose: outside all
 * parentheses. A semicolon begins a comment from a depth on. */
function openAtEnd(text: string, comments: number): Record<"closed" | "quoted" | "comment" | "loose", boolean> {
  let [depth, quoted, comment, loose] = [0, false, false, false];
  for (let i = 0; i < text.length; i++) {
    const c = text[i];
    if (comment) comment = c !== "\n";
    else if (quoted && c === "\\") i++;
    else if (quoted) quoted = c !== '"';
    else if (c === ";") comment = depth >= comments;
    else if (c === "(") depth++;
    else if (c === ")") depth--;
    else if (!" \t\r\n".includes(c!)) [quoted, loose] = [c === '"', loose || depth <= 0];
  }
  return { closed: depth === 0 && !quoted, quoted, comment, loose };
}

/** Says whether every MARK is in a string or a comment, and all strings and parentheses are closed.
 * Outside parentheses only a program has comments. */
function marksAreText(text: string, program: boolean): boolean {
  let [depth, quoted, comment] = [0, false, false];
  for (let i = 0; i < text.length; i++) {
    const c = text[i];
    if (comment) comment = c !== "\n";
    else if (quoted && c === "\\") i++;
    else if (c === '"') quoted = !quoted;
    else if (quoted) continue;
    else if (c === ";") comment = program || depth > 0;
    else if (c === "(") depth++;
    else if (c === ")") depth--;
    else if (c === "\\" || text.startsWith(MARK, i)) return false;
  }
  return !quoted && depth === 0;
}

/** Returns the words of a command that need rules version 7 or 8, and that version. It stops at a
 * program, in which those words mean nothing special. */
export function newestClause(text: string): { needs: string; rules: number } | undefined {
  const [words = ""] = text.replace(/"(?:[^"\\]|\\.)*"/gs, '""').split("(", 1);
  const found = /[ \t\r\n"](all|fill|rest|prorata|by|min|max|plain|within)\b/.exec(words)?.[1];
  if (!found || languageOf(text) !== 3) return undefined;
  if (/[ \t\r\n"](plain|within)\b/.test(words)) {
    return { needs: "plain or within", rules: RULES_CONTROLS };
  }
  if (/[ \t\r\n"](min|max)\b/.test(words)) return { needs: "min or max", rules: RULES_CONTROLS };
  for (const statement of words.split(";")) {
    // Version 7 has only one debit of all with one credit of rest, in the same currency.
    const postings = statement.matchAll(/(debit|credit)\s*""\s*(all|fill|rest)\s+(\w+)/g);
    const computed = Array.from(postings, (p) => p.slice(1).join(" ")).sort().join();
    if (computed && !/^credit rest (\w+),debit all \1$/.test(computed)) {
      return { needs: "this use of all, fill or rest", rules: RULES_CONTROLS };
    }
  }
  return { needs: found === "rest" ? "all" : found, rules: RULES_SHARES };
}

/** The groups are the first word of a journal command, its quoted caller if it has one, and what
 * follows the clauses by, plain and within. */
export const CALLER =
  /^([ \t\r\n]*[A-Za-z]+\b)(?:[ \t\r\n]+by[ \t\r\n]*("(?:[^"\\]|\\.)*"))?(?:[ \t\r\n]*plain(?![^ \t\r\n",;({}]))?(?:[ \t\r\n]*within[ \t\r\n]*"(?:[^"\\]|\\.)*")*(.*)$/s;

const REFERENCE_FIRST =
  /^[ \t\r\n]*(Group( +expect +"([^"\\]|\\.)*" +([0-9A-Z]+ +version +[0-9]+|(min|max)( +[0-9A-Z.%-]+){2}))* +\{ +)?(Post|Group|(Reverse( +id)?|Capture|Adjust|Void) +"([^"\\]|\\.)*"|Tag( +"([^"\\]|\\.)*"){3}|Price( +[0-9A-Z.%-]+){4}|Assert +"([^"\\]|\\.)*"( +[0-9A-Z.%-]+){2}( +cleared)? +on +[0-9-]+( +cleared)?)( +(of|id) +"([^"\\]|\\.)*")* +(ref|key) +"[^"]/;

/** Says whether a command's first clause, apart from id and of, is a reference or an idempotency
 * key. The command may be the first statement of a group that expects versions. The ledger applies
 * such a text once, under however many request numbers it is signed. */
export const isIdempotent = (text: string) => REFERENCE_FIRST.test(text.replace(CALLER, "$1$3")) && languageOf(text) === 3;
