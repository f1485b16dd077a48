// A strict reader of bytes, and a few writers. Hashes, keys and their ids are hexadecimal digits
// everywhere, because those can be compared and looked up.

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, concatBytes, hexToBytes } from "@noble/hashes/utils.js";

export { bytesToHex as hex, concatBytes as join };

export type Hex = string;

/** The evidence is not what it should be: nothing is proven. */
export class Refused extends Error {
  constructor(message?: string, options?: ErrorOptions) {
    super(message && visible(message), options); // it may quote the evidence
  }
}

/** The evidence names a later version than this library knows. That is no sign of a forgery, and
 * proves nothing either: a forger can name any version. */
export class Newer extends Refused {
  constructor(what: string) {
    super(`${what} is newer than this program: upgrade it`);
  }
}

/** Throws Newer for the name of a later version of a format, such as "juno receipt 3". */
export function refuseNewerFormat(name: unknown, family: string, newest: number): void {
  const found = typeof name === "string" && new RegExp(`^${family} ([1-9]\\d{0,8})$`).exec(name);
  if (found && Number(found[1]) > newest) throw new Newer(`the format "${name}"`);
}

// ASCII, signs, accented Latin letters, kana, ideographs and Hangul look like nothing else.
const PLAIN = " -~£¥§°€À-ÖØ-öø-İĴ-ķĹ-ľŁ-ňŊ-žȘ-țぁ-ゖァ-ヺ一-鿿가-힣";
// Of Greek and Cyrillic letters, only the distinct ones resemble no Latin one.
const TWINS = "ΆΈ-ΊΌΎ-ΡΣ-ώЀ-џҐґ";
const DISTINCT = /[ΔΘΛΞΣΨΩάέήίδζθλξπςφψωόύώБГДЖИЙЛПФЦЧШЩЪЫЭЮЯбвджзийлмнтфцчшщъыэюя]/;
const SUSPECT = new RegExp(`[A-Za-z${TWINS}]+|[^${PLAIN}]`, "g");
const ONE_SCRIPT = new RegExp(`^[${TWINS}]+$`);

/** Writes control, invisible and look-alike characters as the escapes of JSON. A Greek or Cyrillic
 * word stays if it has no ASCII letter and cannot be read as a Latin one. */
export function visible(text: string): string {
  const escape = (unit: string) => "\\u" + unit.charCodeAt(0).toString(16).padStart(4, "0");
  return text.replace(SUSPECT, (word) =>
    ONE_SCRIPT.test(word) && DISTINCT.test(word) ? word : word.replace(/[^ -~]/g, escape),
  );
}

export function want(condition: unknown, otherwise: string): asserts condition {
  if (!condition) throw new Refused(otherwise);
}

/** Reads lower-case hexadecimal digits, of so many bytes. */
export function unhex(text: unknown, size?: number): Uint8Array {
  const good = typeof text === "string" && text.length % 2 === 0 && /^[0-9a-f]*$/.test(text);
  want(good && (size ?? text.length / 2) * 2 === text.length, "bad hexadecimal digits");
  return hexToBytes(text);
}

export const utf8 = (text: string) => new TextEncoder().encode(text);

// A byte order mark is a character like any other.
const strict = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

export function fromUTF8(data: Uint8Array): string {
  try {
    return strict.decode(data);
  } catch {
    throw new Refused("a text that is not UTF-8");
  }
}

/** Returns the SHA-256 of a tag and what follows it: bytes, or hexadecimal digits of some. */
export function hash(tag: string, ...parts: (Uint8Array | Hex)[]): Hex {
  const bytes = parts.map((part) => (typeof part === "string" ? hexToBytes(part) : part));
  return bytesToHex(sha256(concatBytes(utf8(tag), ...bytes)));
}

/** Returns a number in so many bytes, the highest first. */
export function fixed(value: bigint | number, size: number): Uint8Array {
  return hexToBytes(BigInt(value).toString(16).padStart(2 * size, "0"));
}

export function uvarint(value: bigint | number): Uint8Array {
  const out = [];
  let rest = BigInt(value);
  for (; rest >= 128n; rest >>= 7n) out.push(Number(rest & 127n) | 128);
  return Uint8Array.from([...out, Number(rest)]);
}

export const sized = (data: Uint8Array) => concatBytes(uvarint(data.length), data);

export const U64 = 2n ** 64n - 1n;
export const TIME_MAX = 2n ** 63n - 1n;

/** A place in the log, and the hash of everything up to it. */
export interface Position {
  index: bigint;
  hash: Hex;
}

export const same = (a: Position, b: Position) => a.index === b.index && a.hash === b.hash;

/** Reads bytes that have exactly one form, and refuses every other. */
export class Reader {
  at = 0;
  constructor(readonly data: Uint8Array) {}

  bytes(size: number): Uint8Array {
    want(size <= this.data.length - this.at, `${size} bytes wanted at ${this.at}, fewer are left`);
    this.at += size;
    return this.data.subarray(this.at - size, this.at);
  }

  hex(size: number): Hex {
    return bytesToHex(this.bytes(size));
  }

  u64(most = U64): bigint {
    const value = BigInt("0x" + this.hex(8));
    want(value <= most, `${value} at ${this.at}, at most ${most}`);
    return value;
  }

  u32(): number {
    return parseInt(this.hex(4), 16);
  }

  /** Reads a byte that is one of a few. */
  byte(...known: number[]): number {
    const value = this.bytes(1)[0]!;
    want(known.includes(value), `${value} at ${this.at}, this program knows ${known}`);
    return value;
  }

  /** Reads a version or a type, of which later releases may have higher ones. */
  version(...known: number[]): number {
    const [value, newest] = [this.data[this.at] ?? 0, Math.max(...known)];
    if (value > newest) throw new Newer(`version ${value} at ${this.at + 1}, after ${newest},`);
    return this.byte(...known);
  }

  uvarint(most = U64): bigint {
    let value = 0n;
    for (let shift = 0n; ; shift += 7n) {
      want(shift < 70n, "a number that never ends");
      const byte = this.bytes(1)[0]!;
      value |= BigInt(byte & 127) << shift;
      if (byte > 127) continue;
      want(value <= most, `${value} at ${this.at}, at most ${most}`);
      want(byte > 0 || shift === 0n, "a number that is longer than it has to be");
      return value;
    }
  }

  sized(most: number): Uint8Array {
    return this.bytes(Number(this.uvarint(BigInt(most))));
  }

  text(most: number): string {
    return fromUTF8(this.sized(most));
  }

  /** Reads a text without control characters. */
  line(): string {
    const text = this.text(256);
    want(!/[\0-\x1f\x7f-\x9f]/.test(text), "a name with control characters");
    return text;
  }

  name(): string {
    const name = this.line();
    want(name, "an empty name");
    return name;
  }

  position(): Position {
    return { index: this.u64(), hash: this.hex(32) };
  }

  list<T>(most: number, read: (r: Reader) => T): T[] {
    const items = [];
    for (let n = this.uvarint(BigInt(most)); n > 0n; n--) items.push(read(this));
    return items;
  }

  since(start: number): Uint8Array {
    return this.data.subarray(start, this.at);
  }
}

/** Reads one thing, and wants nothing behind it. */
export function whole<T>(data: Uint8Array, read: (r: Reader) => T): T {
  const reader = new Reader(data);
  const value = read(reader);
  want(reader.at === data.length, `${data.length - reader.at} bytes left over`);
  return value;
}

/** Reports whether texts ascend by their bytes, each once. */
export function ascend(texts: string[]): boolean {
  const keys = texts.map((text) => bytesToHex(utf8(text)));
  return keys.every((key, i) => i === 0 || keys[i - 1]! < key);
}
