// Conditions of a write, which the ledger checks atomically with it.

import { amountText } from "./amounts.ts";
import { hash, sized, utf8 } from "./bytes.ts";
import type { Condition, Conditional } from "./journal.ts";
import { RULES_CONTROLS, RULES_PAYMENTS } from "./rules.ts";
import { bareWord, checkNames, CURRENCY, quote, quoteName, refuseUnset, type Write } from "./writes.ts";

// The option, field, test and refusal of each bound. The texts must never change, and the gateway
// writes the same ones: the ledger recognizes a retry by comparing them with the first attempt's.
const BOUNDS = [
  ["balanceMin", "balance_min", ">= (balance", "less than", ""],
  ["balanceMax", "balance_max", "<= (balance", "more than", ""],
  ["availableMin", "available_min", ">= (available", "less than", " available"],
] as const;

/** A condition as the gateway takes it, and as the parts of a group. */
interface Checked {
  json: Record<string, unknown>;
  precondition: string;
  /** The conditions of the group for min and max. */
  treeBounds: string;
  forms: string[];
}

// A field that is there and undefined is an error: an unset variable must not remove a condition.
function check(c: Condition, name: string): Checked {
  checkNames(c, ["account", "currency", "version", "min", "max", ...BOUNDS.map(([option]) => option)]);
  const account = quoteName(c.account, "account");
  const currency = bareWord(c.currency, CURRENCY, "a currency such as USD");
  const json = { account: c.account, currency };
  const checked: Checked = { json, precondition: "", treeBounds: "", forms: [] };
  if ("version" in c) {
    if (!Number.isSafeInteger(c.version) || c.version! < 0) {
      throw new RangeError(`version is a whole number from 0, not ${c.version}`);
    }
    checked.json.version = c.version;
    checked.precondition = ` expect ${account} ${currency} version ${c.version}`;
  }
  for (const word of ["min", "max"] as const) {
    if (!(word in c)) continue;
    const amount = amountText(c[word]!);
    checked.json[word] = amount;
    checked.treeBounds += ` expect ${account} ${word} ${amount} ${currency}`;
  }
  for (const [option, field, test, before, after] of BOUNDS) {
    if (!(option in c)) continue;
    const amount = amountText(c[option]!);
    const why = `${name}.${field}: ${c.account} would have ${before} ${amount} ${currency}${after}`;
    checked.json[field] = amount;
    checked.forms.push(`(require (${test} ${account} "${currency}") ${amount}) ${quote(why)})`);
  }
  if (checked.precondition || checked.treeBounds || checked.forms.length) return checked;
  throw new RangeError("want version, min, max, balanceMin, balanceMax or availableMin");
}

/** Returns the precondition that a payment id is unused. It precedes the versions, so that the
 * retry of an applied payment is refused for its id, and does not look like a conflict. */
function unusedID(id: string): string {
  const digest = hash("juno1/key-state", sized(utf8(`id\t${id}`)), sized(utf8("false")));
  return ` expect ${quote(id)} state "id:${digest.slice(0, 40)}"`;
}

/** Returns a write as a group that is refused unless all conditions hold. A version becomes a
 * precondition of the group, min and max become its last conditions, and the other bounds become one
 * program after the write. */
export function withConditions(write: Write, options: Conditional): Write {
  refuseUnset(options, "expect", "for a write without conditions");
  const { expect = [] } = options;
  if (!Array.isArray(expect)) throw new TypeError("expect is a list of conditions");
  const all = Array.from(expect, (c: Condition, i) => {
    try {
      return check(c, `expect[${i}]`);
    } catch (err) {
      if (err instanceof Error) err.message = `expect[${i}]: ${err.message}`;
      throw err;
    }
  });
  if (!all.length) return write;
  const forms = all.flatMap((c) => c.forms);
  const program = forms.length ? `; Do ${quote(forms.join("\n"))}` : "";
  let preconditions = all.map((c) => c.precondition).join("");
  if (preconditions && "id" in write.body) {
    preconditions = unusedID(String(write.body.id)) + preconditions;
    if ((write.rules ?? 0) < RULES_PAYMENTS) {
      write = { ...write, needs: "an id beside a version", rules: RULES_PAYMENTS };
    }
  }
  const treeBounds = all.map((c) => c.treeBounds).join("");
  if (treeBounds) write = { ...write, needs: "min or max", rules: RULES_CONTROLS };
  const group = `Group${preconditions}${treeBounds} { ${write.text}${program} }`;
  const needs = all.some((c) => "available_min" in c.json) ? "available_min" : undefined;
  const body = { ...write.body, expect: all.map((c) => c.json) };
  return { ...write, text: group, body, needs: write.needs ?? needs };
}
