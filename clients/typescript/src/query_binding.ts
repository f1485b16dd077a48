// Checks that a query receipt is for the statement that was sent.

import { want, type Hex } from "./bytes.ts";
import type { Gateway, Question } from "./gateway.ts";
import { HAS_SETTINGS, verifyQuery } from "./query_receipt.ts";
import type { TypedValue } from "./query_values.ts";

/** Returns an argument of a request as a receipt has it, but for the spelling of its value. */
function typed(arg: unknown): TypedValue {
  if (arg === null) return { type: "null" };
  if (typeof arg === "object") return arg as TypedValue;
  if (typeof arg !== "number") {
    return { type: typeof arg === "boolean" ? "boolean" : "text", value: String(arg) };
  }
  return { type: Number.isInteger(arg) && Math.abs(arg) < 2 ** 63 ? "integer" : "amount", value: `${arg}` };
}

/** Returns the numerator and denominator of 12.50 or 1%3. */
function ratio(text: string): [bigint, bigint] | undefined {
  const [, whole, fraction = "", below = "1"] =
    /^([+-]?\d+)(?:\.(\d+))?(?:%([1-9]\d*))?$/.exec(text.replaceAll(",", "")) ?? [];
  if (!whole) return undefined;
  return [BigInt(whole + fraction), BigInt(below) * 10n ** BigInt(fraction.length)];
}

function sameArgument(sent: TypedValue, signed: TypedValue): boolean {
  if (sent.type === "null" || sent.type === "any") return signed.type === "null";
  const [a, b] = [sent.value, signed.value];
  if (sent.type !== signed.type || a === undefined || b === undefined) return false;
  if (sent.type === "real") return Number(a) === Number(b);
  if (sent.type === "bytes") return a.toLowerCase() === b;
  if (!["integer", "index", "amount"].includes(sent.type)) return a === b;
  const [x, y] = [ratio(a), ratio(b)];
  return x !== undefined && y !== undefined && x[0] * y[1] === y[0] * x[1];
}

/** Returns the verified receipt of the question in the body of a request. */
export async function fetchQueryReceipt(
  gateway: Gateway,
  ledger: Hex,
  question: Question & { args: unknown[] },
  limited: boolean,
): Promise<string> {
  if (HAS_SETTINGS.test(question.sql)) {
    throw new RangeError("pass settings as dialect and timezone, and not in the statement");
  }
  const { headers, text } = await gateway.send("/v1/query/receipt", question);
  const warning = headers.get("Juno-Warning");
  if (warning) console.warn(`juno: ${warning}`);
  const q = verifyQuery(text, ledger);
  const trimmed = (sql: string): string => sql.replace(/^[ \t\r\n]+/, "");
  want(trimmed(q.sql) === trimmed(question.sql), "the receipt is of another statement");
  const { dialect = "juno", timezone = "", scope, ...others } = q.settings;
  want(limited || !scope, "the receipt is limited to some accounts; pass limited: true to accept that");
  const settings = dialect === (question.dialect || "juno") && timezone === (question.timezone ?? "");
  want(settings && !Object.keys(others).length, "the receipt has other settings");
  want(!question.at || q.at === BigInt(question.at), `the receipt was asked at entry ${q.at}`);
  const sent = (JSON.parse(JSON.stringify(question.args)) as unknown[]).map(typed);
  const same = sent.length === q.args.length &&
    q.args.every((arg, i) => arg.name === undefined && sameArgument(sent[i]!, arg));
  want(same, "the receipt has other arguments");
  return text;
}
