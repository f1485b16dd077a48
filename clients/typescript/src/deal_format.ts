// The bytes that the cosigners of a deal sign (docs/internals/FORMATS.md).

import { fixed, join, unhex, uvarint, type Hex } from "./bytes.ts";

/** The expiry index of a deal is this number plus its deadline. */
export const DEAL_TAG = 5n << 48n;

export const isDealTag = (n: bigint): boolean => n > DEAL_TAG && n - DEAL_TAG < 253_402_300_800_000n;

/** Returns a command of form 2 without signatures. terms are its bytes from the language on. */
export function cosignedBody(key: Hex, request: bigint, expires: bigint, terms: Uint8Array): Uint8Array {
  return join(fixed(0x0102, 2), unhex(key), uvarint(request), uvarint(expires), terms);
}
