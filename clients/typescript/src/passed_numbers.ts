// Proves that a command with a number that is too old was never executed.

import { whole, type Hex } from "./bytes.ts";
import { readCommand } from "./formats.ts";
import type { Gateway } from "./gateway.ts";
import { fetchQueryReceipt } from "./query_binding.ts";
import { verifyQuery } from "./query_receipt.ts";

const WINDOW = 4096n; // how far a usable number may lie below the client's highest one
const sql =
  "SELECT subject FROM keys WHERE key_id = ?1 AND subject = ?2" +
  " AND EXISTS (SELECT 1 FROM commands WHERE client = ?2 AND request_id > ?3)" +
  " AND NOT EXISTS (SELECT 1 FROM commands WHERE client = ?2 AND request_id = ?4)";

/** Says whether a query receipt proves that the log has no command under the payload's number, and
 * one so far ahead that it never will. A failover causes that, because the new primary skips the
 * numbers of the old one. */
export async function isPassed(gateway: Gateway, ledger: Hex, payload: Uint8Array): Promise<boolean> {
  try {
    const sent = whole(payload, readCommand);
    const known = await gateway.ask<{ client: string; highest_request: number }>(`/v1/keys/${sent.key}`);
    // Any later number will do. The command of the highest one may not be committed yet.
    const windowEnd = sent.request + WINDOW;
    if (BigInt(known.highest_request) <= windowEnd) return false;
    const numbers = [windowEnd, sent.request].map((n) => ({ type: "integer", value: `${n}` }));
    const args = [sent.key, known.client, ...numbers];
    const text = await fetchQueryReceipt(gateway, ledger, { sql, args }, false);
    return verifyQuery(text, ledger).rows.length > 0;
  } catch {
    return false;
  }
}
