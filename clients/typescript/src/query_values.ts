// The values of a query receipt: from the text that people read to the bytes that nodes sign
// (docs/internals/VERIFIERS.md, "Query receipts"). Each value has exactly one text, and every other
// is refused.

import { fixed, hex, join, sized, unhex, utf8, want } from "./bytes.ts";

/** A value that names its type. hex is in the place of value for a text that is not UTF-8. */
export interface TypedValue {
  type: string;
  value?: string;
  hex?: string;
}

/** A cell of a query receipt. A string has the type of its column. */
export type Cell = string | null | TypedValue;

const TYPES = ["any", "integer", "text", "amount", "real", "bytes", "boolean", "index", "time"];
const CELL_TYPES = TYPES.slice(1, 6);
// The type of the cells that are bare strings, where it is not that of their column.
const BARE_TYPES: Record<string, string> = { any: "text", index: "integer", time: "text" };

export function typeByte(type: string): Uint8Array {
  want(TYPES.includes(type), "an unknown type");
  return Uint8Array.of(TYPES.indexOf(type));
}

export function textBytes(text: unknown): Uint8Array {
  want(typeof text === "string", "a text that is not a string");
  return sized(utf8(text));
}

/** Returns the shortest digits that give a number, in the layout of Python's repr. */
function realText(x: number): string {
  if (!Number.isFinite(x)) return String(x);
  if (x === 0) return Object.is(x, -0) ? "-0.0" : "0.0";
  const size = Math.abs(x);
  if (size < 1e-4 || size >= 1e16) return x.toExponential().replace(/([+-])(\d)$/, "$10$2");
  return Number.isInteger(x) ? `${x}.0` : String(x);
}

function realBytes(text: string): Uint8Array {
  const data = new Uint8Array(8);
  const view = new DataView(data.buffer);
  if (text.startsWith("NaN:")) {
    data.set(unhex(text.slice(4), 8));
    want(Number.isNaN(view.getFloat64(0)), "a NaN that is a number");
  } else {
    view.setFloat64(0, Number(text));
    want(text !== "NaN" && realText(Number(text)) === text, "a value that is not of type real");
  }
  return data;
}

function integerOf(type: string, text: string): bigint {
  if (type === "time") {
    const millis = /^\d{4}-/.test(text) ? Date.parse(text) : NaN;
    const good = !Number.isNaN(millis) && new Date(millis).toISOString() === text;
    want(good, "a value that is not of type time");
    return BigInt(millis);
  }
  const good = /^(0|-?[1-9]\d{0,18})$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text);
  want(good, `a value that is not of type ${type}`);
  return BigInt(text);
}

function truth(text: string): number {
  want(text === "true" || text === "false", "a value that is not of type boolean");
  return Number(text === "true");
}

/** Returns the number of a type, and the bytes of a value of it. */
function valueBytes(type: string, text: unknown): Uint8Array {
  want(typeof text === "string" && type !== "any", "a value that is not a string, or has no type");
  const tag = typeByte(type);
  if (type === "text" || type === "amount") return join(tag, textBytes(text));
  if (type === "bytes") return join(tag, sized(unhex(text)));
  if (type === "real") return join(tag, realBytes(text));
  if (type === "boolean") return join(tag, fixed(truth(text), 1));
  return join(tag, fixed(BigInt.asUintN(64, integerOf(type, text)), 8));
}

const fieldsOf = (value: object): string => JSON.stringify(Object.keys(value).sort());

function typedBytes(v: TypedValue): Uint8Array {
  if (fieldsOf(v) === '["type","value"]') return valueBytes(v.type, v.value);
  want(fieldsOf(v) === '["hex","type"]' && ["text", "amount"].includes(v.type), "a bad value");
  const data = unhex(v.hex);
  const decoded = new TextDecoder("utf-8", { ignoreBOM: true }).decode(data);
  want(hex(utf8(decoded)) !== v.hex, "UTF-8 in hexadecimal digits");
  return join(typeByte(v.type), sized(data));
}

export function argumentBytes({ name, ...v }: TypedValue & { name?: string }): Uint8Array {
  // The uncommitted writes of a transaction are an argument with a reserved name.
  const named = name === undefined || (name !== null && /^[A-Za-z_]\w{0,63}$/.test(name));
  want(named, "an argument with a name that no parameter has");
  const isNull = v.type === "null" && fieldsOf(v) === '["type"]';
  return join(textBytes(name ?? ""), isNull ? Uint8Array.of(0) : typedBytes(v));
}

/** Reads a cell of a column of some type. */
export function cellBytes(column: string, cell: Cell): Uint8Array {
  const bare = BARE_TYPES[column] ?? column;
  if (cell === null) return Uint8Array.of(0);
  if (typeof cell === "string") {
    return bare === "boolean" ? valueBytes("integer", String(truth(cell))) : valueBytes(bare, cell);
  }
  const isTruth = bare === "boolean" && cell.type === "integer" && /^[01]$/.test(cell.value ?? "");
  const needless = isTruth || (cell.type === bare && cell.value !== undefined);
  want(CELL_TYPES.includes(cell.type) && !needless, "a cell with a type that it cannot have");
  return typedBytes(cell);
}
