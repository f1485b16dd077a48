// Compares the rules version of a ledger with what a call needs, and what this library knows.

import { Newer } from "./bytes.ts";
import { codedProblem } from "./errors.ts";
import type { Gateway } from "./gateway.ts";

export const RULES_JOURNAL = 3;
export const RULES_ATOMIC = 4;
export const RULES_PAYMENTS = 5;
export const RULES_PARTIES = 6;
export const RULES_SHARES = 7;
export const RULES_CONTROLS = 8;
const RULES_NEWEST = RULES_CONTROLS;
/** The versions to which an upgrade can raise a ledger, in ascending order. */
export const RULES_OF_UPGRADES: readonly number[] = Array.from(
  { length: RULES_NEWEST - RULES_JOURNAL + 1 },
  (_, i) => RULES_JOURNAL + i,
);

/** Returns the rules version, or undefined if the gateway does not say. */
async function rulesOf(gateway: Gateway): Promise<number | undefined> {
  const sql = "SELECT value FROM settings WHERE name = 'rules_version'";
  try {
    const [row] = (await gateway.run(sql, [])).rows;
    return row && Number(row[0]);
  } catch {
    return undefined;
  }
}

/** Throws Newer if later rules may explain an entry that this library cannot confirm. */
export async function refuseNewerRules(gateway: Gateway, index: number): Promise<void> {
  const rules = await rulesOf(gateway);
  if (rules && rules > RULES_NEWEST) {
    throw new Newer(`entry ${index} cannot be checked: rules version ${rules}`);
  }
}

/** Throws Problem if the ledger has rules before a version, which would log a syntax error. Returns
 * false if the gateway does not say: the write can go ahead, and is refused if need be. */
export async function requireRules(g: Gateway, what: string, least: number): Promise<boolean> {
  const rules = await rulesOf(g);
  if (rules === undefined || rules >= least) return rules !== undefined;
  throw codedProblem(422, "E-LANG", `${what} needs rules version ${least}: run juno upgrade`);
}
