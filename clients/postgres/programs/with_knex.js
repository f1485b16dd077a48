// Payments with knex.

import connect from "knex";
import { Cancelled, attempts, loseConnection, run, sqlState } from "./scenarios.js";

const knex = connect({ client: "pg", connection: {}, log: { warn: console.error } });

const row = (target, amount, more) => ({
  source: "alice", target, amount, currency: "USD", ...more,
});
const refusedRows = [10, 500, 20].map((amount) => row("bob", amount));

async function pay(db, target, amount, more) {
  await db("transfers").insert(row(target, amount, more));
}

async function payReturning(db, column, target, amount) {
  const [key] = await db("transfers").insert(row(target, amount)).returning(column);
  return key;
}

const amountOf = async (key) => Number((await knex("transfers").where(key).first()).amount);

await run({
  commit: () => knex.transaction(async (trx) => {
    await pay(trx, "bob", 10);
    await pay(trx, "carol", 20);
  }),

  async rollback() {
    const trx = await knex.transaction();
    await pay(trx, "bob", 10);
    await trx.rollback();
  },

  exception: () => knex.transaction(async (trx) => {
    await pay(trx, "bob", 10);
    throw new Cancelled();
  }),

  retry: () => attempts([60, 60, 40], (second) => knex.transaction(async (trx) => {
    await pay(trx, "bob", 60, { reference: "retry-1" });
    await pay(trx, "carol", second, { reference: "retry-2" });
  })),

  async autocommit() {
    await pay(knex, "bob", 10);
    await pay(knex, "bob", 500);
  },

  savepoint: () => knex.transaction(async (trx) => {
    await pay(trx, "bob", 10);
    try {
      await trx.transaction(async (nested) => {
        await pay(nested, "carol", 20);
        await pay(nested, "carol", 500);
      });
    } catch (error) {
      if (sqlState(error) !== "23514") throw error;
      await trx.transaction((nested) => pay(nested, "carol", 5));
    }
  }),

  "own writes": () => knex.transaction(async (trx) => {
    await pay(trx, "bob", 10, { memo: "own" });
    const { balance } = await trx("accounts").where({ name: "alice", currency: "USD" }).first();
    const [{ count }] = await trx("transfers").where({ memo: "own" }).count();
    return [Number(balance), Number(count)];
  }),

  async bulk() {
    await knex.batchInsert("transfers", Array(200).fill(row("bob", "0.25")), 80);
  },

  "bulk refusal": () => knex.batchInsert("transfers", refusedRows),

  "bulk autocommit": async () => (await knex("transfers").insert(refusedRows)).rowCount,

  duplicate: () => attempts([10, 10, 20], (n) => pay(knex, "bob", n, { reference: "twice" })),

  async "on conflict"() {
    await pay(knex, "bob", 10, { reference: "old" });
    const rows = ["old", "new", "new"].map((reference) => row("carol", 20, { reference }));
    await knex("transfers").insert(rows).onConflict("reference").ignore();
  },

  "get or create": () => attempts(["once", "once"], async (reference) => {
    const created = await knex("transfers").insert(row("bob", 10, { reference }))
      .onConflict("reference").ignore().returning("reference");
    return created.length === 1;
  }),

  "generated key": async () =>
    amountOf({
      reference: (await knex.transaction((trx) =>
        payReturning(trx, ["reference", "committed_at"], "bob", 10))).reference,
    }),

  "returning all": () => knex.transaction(async (trx) => {
    const saved = await payReturning(trx, "*", "bob", 10);
    return [saved.target, Number(saved.amount)];
  }),

  "log_index key": async () => amountOf(await knex.transaction(async (trx) => {
    await payReturning(trx, "log_index", "bob", 10);
    return payReturning(trx, "log_index", "carol", 20);
  })),

  "key refusal": () => knex.transaction((trx) => payReturning(trx, "payment_id", "bob", 500)),

  "key second": () => knex.transaction(async (trx) => {
    await payReturning(trx, "payment_id", "bob", 10);
    await payReturning(trx, "payment_id", "bob", 500);
  }),

  "key rollback": () => knex.transaction(async (trx) => {
    await payReturning(trx, "payment_id", "bob", 10);
    throw new Cancelled();
  }),

  postings: () => attempts([30, 31], (debit) => knex.transaction(async (trx) => {
    const entry = { reference: `entry-${debit}`, currency: "USD" };
    await trx("postings").insert({ ...entry, account: "alice", side: "D", amount: debit });
    await trx("postings").insert([
      { ...entry, account: "bob", side: "C", amount: 10 },
      { ...entry, account: "carol", side: "C", amount: 20 },
    ]);
  })),

  serializable() {
    const settle = (meanwhile) => knex.transaction(async (trx) => {
      if (await trx("transfers").where({ memo: "invoice 7" }).first()) return;
      await meanwhile?.();
      await pay(trx, "bob", 10, { memo: "invoice 7" });
    }, { isolationLevel: "serializable" });
    return settle(settle);
  },

  "lost connection": () => knex.transaction(async (trx) => {
    await pay(trx, "bob", 10);
    await loseConnection(await trx.client.acquireConnection());
  }),
});
await knex.destroy();
