// The postings and the open holds of an account, read a page at a time.

import { codedProblem } from "./errors.ts";
import type { Gateway, QueryResult } from "./gateway.ts";
import { quoteName } from "./writes.ts";

/** A debit or a credit of an account. */
export interface AccountPosting {
  index: number;
  side: "debit" | "credit";
  amount: string;
  currency: string;
  balance_after: string;
  /** null if it is hidden from a limited reader. */
  client: string | null;
  reference: string | null;
  date: string;
  memo: string | null;
  committed_at: string;
}

/** The amount that a pending entry still has on one side of an account, in one currency. */
export interface OpenHold {
  index: number;
  reference: string;
  side: "debit" | "credit";
  amount: string;
  currency: string;
  /** null, like holder, if it is hidden from a limited reader. */
  client: string | null;
  holder: string | null;
  expires_at: string | null;
}

interface List {
  sql: (after: string) => string;
  /** The first columns, which identify a row. */
  key: string[];
  /** The field of each column; "_" leaves a column out. */
  fields: string;
}

const PAGE_ROWS = 1000;
export const ACCOUNT_SQL = "SELECT kind FROM accounts WHERE name = ? LIMIT 1";

export const POSTINGS: List = {
  sql: (after) =>
    "SELECT log_index, op, side, amount, currency, balance_after, actor, reference, date, memo, " +
    `committed_at FROM postings WHERE account = ? AND log_index >= ? ${after}`,
  key: ["log_index", "op"],
  fields: "index _ side amount currency balance_after client reference date memo committed_at",
};

export const HOLDS: List = {
  sql: (after) =>
    "SELECT log_index, reference, side, p.currency, sum(p.amount), p.actor, holder, expires_at " +
    "FROM pending_postings p JOIN pending_entries USING (reference, log_index) " +
    `WHERE account = ? AND p.state = 'pending' AND log_index >= ? ${after} ` +
    "GROUP BY 1, 2, 3, 4, 6, 7, 8",
  key: ["log_index", "reference", "side", "p.currency"],
  fields: "index reference side currency amount client holder expires_at",
};

/** Throws Problem unless an account exists. Returns the result of ACCOUNT_SQL. */
export async function requireAccount(g: Gateway, name: string, at?: number): Promise<QueryResult> {
  const found = await g.run({ sql: ACCOUNT_SQL, at }, [name]);
  if (found.rows.length) return found;
  throw codedProblem(404, "E-NOACCT", `there is no account ${JSON.stringify(name)}`);
}

export async function requireCurrency(g: Gateway, code: string, at: number): Promise<void> {
  const { rows } = await g.run({ sql: "SELECT 1 FROM currencies WHERE name = ?", at }, [code]);
  if (rows.length) return;
  throw codedProblem(404, "E-CURRENCY", `there is no currency ${JSON.stringify(code)}`);
}

/** Yields the rows of a list, all of one state. */
export async function* accountRows<Row>(
  gateway: Gateway,
  { sql, key, fields }: List,
  account: string,
  options: { start?: number; at?: number },
): AsyncGenerator<Row, void> {
  quoteName(account, "account");
  const at = (await requireAccount(gateway, account, options.at)).head.index;
  const names = fields.split(" ");
  for (let cursor: unknown[] = []; ; ) {
    const after = cursor.length ? `AND (${key}) > (${key.map(() => "?")})` : "";
    const page = { sql: `${sql(after)} ORDER BY ${key} LIMIT ${PAGE_ROWS}`, at };
    const { rows } = await gateway.run(page, [account, cursor[0] ?? options.start ?? 1, ...cursor]);
    for (const cells of rows) {
      const row = Object.fromEntries(names.map((name, i) => [name, cells[i]]));
      delete row._;
      yield { ...row, side: row.side === "D" ? "debit" : "credit" } as Row;
    }
    if (rows.length < PAGE_ROWS) return;
    cursor = rows.at(-1)!.slice(0, key.length);
  }
}
