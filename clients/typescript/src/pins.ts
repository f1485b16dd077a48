// The ledger that a caller means.

import type { Hex } from "./bytes.ts";

/** Returns the hash of the ledger, or undefined if the caller accepts any ledger. A value that is
 * missing is an error, because anybody can create a ledger and make valid receipts of it. */
export function readPin(ledger: Hex): Hex | undefined {
  if (ledger === "unpinned") return undefined;
  if (typeof ledger !== "string" || !ledger) {
    throw new TypeError(
      'ledger: want the hash of the ledger that you mean, or "unpinned" to accept any ledger',
    );
  }
  return ledger;
}
