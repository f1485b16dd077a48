// Payments with Drizzle.

import { and, eq, sql } from "drizzle-orm";
import { drizzle } from "drizzle-orm/node-postgres";
import { bigserial, date, numeric, pgTable, text } from "drizzle-orm/pg-core";
import pg from "pg";
import { Cancelled, attempts, loseConnection, run, sqlState } from "./scenarios.js";

const transfers = pgTable("transfers", {
  paymentId: text("payment_id").primaryKey().default(sql`gen_random_uuid()`),
  reference: text(),
  source: text().notNull(),
  target: text().notNull(),
  amount: numeric().notNull(),
  currency: text().notNull(),
  memo: text(),
  date: date(),
});

const indexedTransfers = pgTable("transfers", {
  logIndex: bigserial("log_index", { mode: "number" }).primaryKey(),
  source: text().notNull(),
  target: text().notNull(),
  amount: numeric().notNull(),
  currency: text().notNull(),
});

const accounts = pgTable("accounts", { name: text(), currency: text(), balance: numeric() });

const postings = pgTable("postings", {
  reference: text(), account: text(), side: text(), amount: numeric(), currency: text(),
  memo: text(),
});

const pool = new pg.Pool().on("error", (error) => console.error(error.message));
const db = drizzle(pool, { schema: { accounts, transfers } });

const row = (target, amount, more) => ({
  source: "alice", target, amount: String(amount), currency: "USD", ...more,
});
const refusedRows = [10, 500, 20].map((amount) => row("bob", amount));

async function pay(tx, target, amount, more) {
  await tx.insert(transfers).values(row(target, amount, more));
}

async function payReturning(tx, table, target, amount) {
  const [saved] = await tx.insert(table).values(row(target, amount)).returning();
  return saved;
}

async function amountOf(table, condition) {
  const [found] = await db.select().from(table).where(condition);
  return Number(found.amount);
}

await run({
  commit: () => db.transaction(async (tx) => {
    await pay(tx, "bob", 10);
    await pay(tx, "carol", 20);
  }),

  rollback: () => db.transaction(async (tx) => {
    await pay(tx, "bob", 10);
    tx.rollback();
  }),

  exception: () => db.transaction(async (tx) => {
    await pay(tx, "bob", 10);
    throw new Cancelled();
  }),

  retry: () => attempts([60, 60, 40], (second) => db.transaction(async (tx) => {
    await pay(tx, "bob", 60, { reference: "retry-1" });
    await pay(tx, "carol", second, { reference: "retry-2" });
  })),

  async autocommit() {
    await pay(db, "bob", 10);
    await pay(db, "bob", 500);
  },

  savepoint: () => db.transaction(async (tx) => {
    await pay(tx, "bob", 10);
    try {
      await tx.transaction(async (nested) => {
        await pay(nested, "carol", 20);
        await pay(nested, "carol", 500);
      });
    } catch (error) {
      if (sqlState(error) !== "23514") throw error;
      await tx.transaction((nested) => pay(nested, "carol", 5));
    }
  }),

  "own writes": () => db.transaction(async (tx) => {
    await pay(tx, "bob", 10, { memo: "own" });
    const alice = await tx.query.accounts.findFirst({
      where: and(eq(accounts.name, "alice"), eq(accounts.currency, "USD")),
    });
    return [Number(alice.balance), await tx.$count(transfers, eq(transfers.memo, "own"))];
  }),

  async bulk() {
    await db.insert(transfers).values(Array(200).fill(row("bob", "0.25")));
  },

  "bulk refusal": () => db.transaction((tx) => tx.insert(transfers).values(refusedRows)),

  "bulk autocommit": async () => (await db.insert(transfers).values(refusedRows)).rowCount,

  duplicate: () => attempts([10, 10, 20], (n) => pay(db, "bob", n, { reference: "twice" })),

  async "on conflict"() {
    await pay(db, "bob", 10, { reference: "old" });
    const rows = ["old", "new", "new"].map((reference) => row("carol", 20, { reference }));
    await db.insert(transfers).values(rows).onConflictDoNothing({ target: transfers.reference });
  },

  "get or create": () => attempts(["once", "once"], async (reference) => {
    const created = await db.insert(transfers).values(row("bob", 10, { reference }))
      .onConflictDoNothing().returning();
    return created.length === 1;
  }),

  async "generated key"() {
    const saved = await db.transaction((tx) => payReturning(tx, transfers, "bob", 10));
    return amountOf(transfers, eq(transfers.paymentId, saved.paymentId));
  },

  async "log_index key"() {
    const saved = await db.transaction(async (tx) => {
      await payReturning(tx, indexedTransfers, "bob", 10);
      return payReturning(tx, indexedTransfers, "carol", 20);
    });
    return amountOf(indexedTransfers, eq(indexedTransfers.logIndex, saved.logIndex));
  },

  "key refusal": () => db.transaction((tx) => payReturning(tx, transfers, "bob", 500)),

  "key second": () => db.transaction(async (tx) => {
    await payReturning(tx, transfers, "bob", 10);
    await payReturning(tx, transfers, "bob", 500);
  }),

  "key rollback": () => db.transaction(async (tx) => {
    await payReturning(tx, transfers, "bob", 10);
    throw new Cancelled();
  }),

  postings: () => attempts([30, 31], (debit) => db.transaction(async (tx) => {
    const entry = { reference: `entry-${debit}`, currency: "USD" };
    await tx.insert(postings).values({ ...entry, account: "alice", side: "D", amount: debit });
    await tx.insert(postings).values([
      { ...entry, account: "bob", side: "C", amount: "10" },
      { ...entry, account: "carol", side: "C", amount: "20" },
    ]);
  })),

  serializable() {
    const settle = (meanwhile) => db.transaction(async (tx) => {
      if (await tx.$count(transfers, eq(transfers.memo, "invoice 7"))) return;
      await meanwhile?.();
      await pay(tx, "bob", 10, { memo: "invoice 7" });
    }, { isolationLevel: "serializable" });
    return settle(settle);
  },

  "lost connection": () => db.transaction(async (tx) => {
    await pay(tx, "bob", 10);
    await loseConnection(tx.session.client);
  }),
});
await pool.end();
