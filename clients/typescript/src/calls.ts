// Commands with parameters, in the form that follows CALL in SQL. The library binds them itself,
// because it must not sign a text that a gateway has composed. A value is quoted, or checked
// against the pattern of its place, so none is read as syntax.

import { amountText } from "./amounts.ts";
import { hex } from "./bytes.ts";
import { untilText } from "./deadlines.ts";
import type { Amount } from "./journal.ts";
import { JOURNAL_VERB } from "./language.ts";
import { bareWord, command, CURRENCY, dateText, KINDS, quote, STATUSES } from "./writes.ts";
import type { Write } from "./writes.ts";

/** The value of a parameter. A number is an integer. In the call of a function a string is a text,
 * so an amount with decimals is `{ type: "amount", value: "2.50" }` there, as in a query. */
export type Argument =
  | string
  | bigint
  | number
  | boolean
  | null
  | Date
  | Uint8Array
  | { type: "amount"; value: Amount };

/** A command with a ? for each argument. */
export interface Call {
  text: string;
  /** A call that repeats this key returns the first outcome. */
  idempotencyKey?: string;
}

const TOKEN = /"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^\s"'(){},;?][^\s"'(){},;]*|\S/s;
// What can open or close a program in parentheses, and what hides that.
const PROGRAM_TOKEN = /"(?:[^"\\]|\\.)*"|;[^\n]*|[()]/gs;
const OMITTED_BY_NULL = ["id", "ref", "date", "memo", "kind", "owner", "status", "of", "holder", "until"];
const PROGRAM_ESCAPES: Record<string, string> = { "\n": "\\n", "#": "\\u{23}" };

const isValue = (token: string) => token === "?" || (token.length > 1 && token[0] === "'");

/** The text of a command and its arguments, both of which are read from the front. */
class Template {
  unset?: string; // as in Write

  constructor(
    private rest: string,
    readonly args: Argument[],
  ) {}

  peek(): string {
    return TOKEN.exec(this.rest)?.[0] ?? "";
  }

  private take(): string {
    const token = this.peek();
    this.rest = this.rest.trimStart().slice(token.length);
    return token;
  }

  /** Returns the value of a parameter, or of a text in single quotes. */
  private value(token: string): Argument {
    if (token !== "?") return token.slice(1, -1).replaceAll("''", "'");
    if (!this.args.length) throw new RangeError("there are more parameters than arguments");
    return this.args.shift()!;
  }

  journal(): string {
    const words: string[] = [];
    const shape: string[] = []; // the words, with ? for each text and value
    for (let token = this.take(); token; token = this.take()) {
      if (isValue(token)) {
        const value = this.value(token);
        const optional = OMITTED_BY_NULL.includes(words.at(-1)!) && words.at(-2) !== "Reverse";
        if (value === null && optional) {
          const omitted = words.pop();
          shape.pop();
          if (omitted === "until" && words.includes("pending")) {
            throw new TypeError("until is null: set it, or leave it out for no deadline");
          }
          if (omitted === "id" || omitted === "ref") this.unset = omitted;
          continue;
        }
        words.push(fieldText(shape.slice(-4).join(" "), value));
      } else if (/^(".*"|[{},;]|[A-Za-z0-9.%-]+)$/s.test(token)) {
        words.push(token === "run" ? `run ${this.program()}` : token);
      } else {
        throw new RangeError(`syntax error near ${token.slice(0, 80)}; a parameter is ?`);
      }
      shape.push(isValue(token) || token[0] === '"' ? "?" : token);
    }
    const identifies = (word: string, i: number) =>
      ["id", "ref", "key"].includes(word) && words[i - 1] !== "Reverse";
    if (words.some(identifies)) this.unset = undefined; // another clause makes a retry safe
    return words.reduce((text, word) => text + (",;".includes(word) ? "" : " ") + word);
  }

  program(): string {
    if (this.peek() !== "(") {
      const call = this.argument();
      if (call[0] !== "(") throw new RangeError("want a call such as module.function!(?, 12.50)");
      return call;
    }
    const text = this.rest.trimStart();
    let depth = 0;
    for (const { 0: token, index } of text.matchAll(PROGRAM_TOKEN)) {
      depth += Number(token === "(") - Number(token === ")");
      if (depth) continue;
      this.rest = text.slice(index + 1);
      return text.slice(0, index + 1);
    }
    throw new RangeError("a parenthesis is not closed");
  }

  /** Reads a value, a word, or a call within a call. */
  private argument(): string {
    const token = this.take();
    if (isValue(token)) return programText(this.value(token));
    if (/^-?\d/.test(token)) return amountText(token);
    bareWord(token, "[A-Za-z_][\\w.!?>-]*", "a function, a number, a 'text' or a parameter ?");
    if (this.peek() !== "(") {
      return /^(null|true|false)$/i.test(token) ? token.toLowerCase().replace("null", "none") : token;
    }
    this.take();
    const parts = [token];
    while (this.peek() !== ")") {
      if (parts.length > 1 && this.take() !== ",") {
        throw new RangeError(`want a comma or ) after an argument of ${token}`);
      }
      parts.push(this.argument());
    }
    this.take();
    return `(${parts.join(" ")})`;
  }
}

/** Returns the write of a command with an argument in the place of each ?. */
export function bindCommand(text: string, args: readonly Argument[]): Write {
  const t = new Template(text, [...args]);
  const bound = JOURNAL_VERB.test(t.peek()) ? t.journal() : t.program();
  if (t.peek()) throw new RangeError(`syntax error near ${t.peek().slice(0, 80)}`);
  if (t.args.length) {
    throw new RangeError("there are more arguments than parameters; none is inside (…) or quotes");
  }
  return { ...command(bound), unset: t.unset };
}

function numberText(value: Argument): string {
  if (Number.isSafeInteger(value)) return String(value);
  const typed = typeof value === "object" && value && "type" in value && value.type === "amount";
  return amountText(typed ? value.value : (value as Amount));
}

/** Writes a value as the field of a journal command that follows some words. */
function fieldText(before: string, value: Argument): string {
  const follows = (pattern: RegExp) => new RegExp(`(^| )(${pattern.source})$`).test(before);
  const text = value as string; // each of the functions checks that
  if (follows(/date|CloseBooks|Price|on/)) return dateText(text);
  if (follows(/until/)) return quote(untilText(text));
  if (follows(/kind/)) return bareWord(text, KINDS, `one of ${KINDS}`);
  if (follows(/status/)) return bareWord(text, STATUSES, `one of ${STATUSES}`);
  if (follows(/min|max|floor|ceiling|batch|SetQuota \?/) && value === "none") return value;
  if (follows(/Price [^ ]+ [^ ]+|Assert \?/)) return numberText(value);
  if (follows(/Price [^ ]+( [^ ]+ [^ ]+)?|Assert \? [^ ]+/)) {
    return bareWord(text, CURRENCY, "a currency such as USD");
  }
  if (follows(/min|max|floor|ceiling|batch|version|since|index|amount|for|(SetQuota|debit|credit) \?/)) {
    return numberText(value);
  }
  if (follows(/(min|max|floor|ceiling|amount|(debit|credit) \?) [^a-z ]+|expect \?|currencies|,/)) {
    return bareWord(text, CURRENCY, "a currency such as USD");
  }
  if (follows(/debit \? all|credit \? rest/)) {
    return bareWord(text, CURRENCY, "a currency such as USD");
  }
  if (follows(/SetQuota \? [^ ]+/)) return bareWord(text, "[KMGT]iB", "KiB, MiB, GiB or TiB");
  return quote(text);
}

/** Writes a value as a program has it. */
function programText(value: Argument): string {
  if (value === null) return "none";
  if (typeof value === "boolean") return String(value);
  if (value instanceof Uint8Array) return `0h${hex(value)}`;
  if (value instanceof Date) return `@${value.toISOString()}`;
  if (typeof value !== "string") return numberText(value);
  quote(value); // refuses what no command can hold
  return `"${value.replace(/["\\\n#]/g, (c) => PROGRAM_ESCAPES[c] ?? `\\${c}`)}"`;
}
