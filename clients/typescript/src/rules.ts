// Refuses what a ledger's rules are too old for, before the ledger logs it as a syntax error.

import { Problem, type Gateway } from "./gateway.ts";

const RULES_ATOMIC = 4;

/** Throws Problem if the ledger has rules before version 4. Returns false if the gateway does not
 * say: the write can go ahead, because such a ledger refuses it too. */
export async function requireAtomic(gateway: Gateway, what: string): Promise<boolean> {
  let rows: unknown[][] = []; // an early release has no such table
  try {
    rows = await gateway.query("SELECT value FROM settings WHERE name = 'rules_version'", []);
  } catch (err) {
    if (!(err instanceof Problem) || err.status !== 400) return false;
  }
  if (Number(rows[0]?.[0]) >= RULES_ATOMIC) return true;
  const title = `${what} needs rules version ${RULES_ATOMIC}: run juno upgrade`;
  const details = { title, code: "E-LANG" };
  throw Object.assign(new Problem(`422: ${title}`), { status: 422, details });
}
