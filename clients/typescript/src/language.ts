// The language that a command is signed with (docs/RECEIPTS.md).

const MARK = "##CODE";
const ADMIN_VERB =
  /^(Create(Account|Currency)|AdjustAccount|ObserveAccounts?|CommandInputQuery|EnableContracts)([ \t\r\n]|$)/;
const JOURNAL_VERB = /^(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group)([ \t\r\n"{]|$)/;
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

const REFERENCE_FIRST = /^[ \t\r\n]*(Post|Group|Reverse +"([^"\\]|\\.)*") +(ref|key) +"[^"]/;

/** Says whether a command's first clause is a reference or an idempotency key. The ledger applies
 * such a text once, under however many request numbers it is signed. */
export const isIdempotent = (text: string) => REFERENCE_FIRST.test(text) && languageOf(text) === 3;
