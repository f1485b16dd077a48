// The JSON of a receipt, read by value (docs/internals/VERIFIERS.md, "The text"). What two parsers
// could read differently is refused: duplicate keys, invalid Unicode and inexact numbers.

import { fromUTF8, U64, want } from "./bytes.ts";

export type Value = boolean | string | number | bigint | null | Value[] | Fields;
export type Fields = { [name: string]: Value | undefined };

const DEPTH_MAX = 4;
const NUMBER_LENGTH_MAX = 100;

// The tokens of valid JSON, without commas and colons.
const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;

/** Decodes UTF-8, or the UTF-16 that a byte order mark announces, and removes the mark. */
function decode(data: Uint8Array): string {
  const little = data[0] === 0xff && data[1] === 0xfe;
  const big = data[0] === 0xfe && data[1] === 0xff;
  if (!little && !big) return fromUTF8(data).replace(/^\ufeff/, "");
  return new TextDecoder(little ? "utf-16le" : "utf-16be", { fatal: true }).decode(data);
}

/** Returns the value of a number in any spelling: 50, 50.0, 5e1 or 500E-1. */
function exactInteger(token: string): bigint {
  want(token.length <= NUMBER_LENGTH_MAX, "a number of more than 100 characters");
  const parts = /^(-?\d+)\.?(\d*)[eE]?(.*)$/.exec(token);
  want(parts, `${token}, which no receipt has`);
  const [, whole = "", fraction = "", exponent] = parts;
  const digits = (whole + fraction).replace(/0+$/, "");
  if (digits === "" || digits === "-") return 0n;
  const zeros = Number(exponent) + whole.length - digits.length;
  const value = zeros >= 0 && zeros < 20 ? BigInt(digits + "0".repeat(zeros)) : -1n;
  want(value >= 0n && value <= U64, `${token} is not an integer from 0 to 2^64-1`);
  return value;
}

/** Parses a receipt. Numbers are bigint, because those of JavaScript are exact only up to 2^53.
 * Only a query receipt has nulls. */
export function parseJSON(data: Uint8Array, nulls = false): Value {
  const text = decode(data);
  JSON.parse(text); // checks the syntax, which the rest relies on
  const tokens = text.matchAll(TOKENS);
  const next = (): string => tokens.next().value![0];

  function read(token: string, depth: number): Value {
    if (token[0] === '"') {
      const value: string = JSON.parse(token);
      want(!/\p{Surrogate}/u.test(value), "an unpaired surrogate");
      return value;
    }
    if (nulls && token === "null") return null;
    if (token !== "{" && token !== "[") return exactInteger(token);
    want(depth < DEPTH_MAX, `nested more than ${DEPTH_MAX} levels deep`);
    if (token === "[") {
      const items: Value[] = [];
      while ((token = next()) !== "]") items.push(read(token, depth + 1));
      return items;
    }
    const fields: Fields = Object.create(null);
    while ((token = next()) !== "}") {
      const key = read(token, depth) as string;
      want(!(key in fields), `duplicate key ${JSON.stringify(key.slice(0, 40))}`);
      fields[key] = read(next(), depth + 1);
    }
    return fields;
  }
  return read(next(), 0);
}

/** Writes equal values as equal text. Fields that are undefined are left out. */
export function canonical(value: Value): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(canonical)}]`;
  const names = Object.keys(value).filter((name) => value[name] !== undefined);
  return `{${names.sort().map((name) => `${canonical(name)}:${canonical(value[name]!)}`)}}`;
}
