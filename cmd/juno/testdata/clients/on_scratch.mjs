// Tests Scratch, and the behavior that only the TypeScript client has.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { Batch, credit, debit, Ledger, Scratch } from "../../../../clients/typescript/juno.js";

const scratch = await Scratch.start(["bank", "ann"]);
const bank = await scratch.ledger("bank");
await bank.command('Group { Do "CreateCurrency USD 2"; Open "buyer" floor none; Open "shop" }');
const sale = [debit("buyer", "10", "USD"), credit("shop", "10", "USD")];
const sales = async () => (await bank.balance("shop", "USD")).balance;
after(() => scratch.close());

test("the test advances the clock", async () => {
  const due = new Date(scratch.now.getTime() + 86_400_000);
  const rent = await bank.postPending(sale, { reference: "rent", until: due, scheduled: true });
  await scratch.advance("86399 seconds");
  assert.equal(await sales(), "0");
  await scratch.advance("7 days");
  assert.equal(await sales(), "10");
  for await (const { journal } of bank.follow(rent.index, { pending: "all" })) {
    if (!journal) continue;
    assert.equal(journal[0].date, due.toISOString().slice(0, 10));
    break;
  }
  await assert.rejects(scratch.advance("-1 day"), RangeError);
  await assert.rejects(Scratch.start(["ann", "ann"]), /stopped.*ann/);
  await assert.rejects(Scratch.start(["ann"], { program: "./absent" }), /ENOENT/);
});

test("an unset option is an error", async () => {
  await bank.postPending(sale, { reference: "auth" });
  const [event, part] = [{}, { amount: "1", currency: "USD" }];
  for (const call of [
    () => bank.capture("auth", { amount: event.amount, currency: event.currency }),
    () => bank.capture("auth", { postings: event.postings }),
    () => bank.capture("auth", []),
    () => bank.reverse("rent", 3n),
    () => bank.reverse({ paymentId: event.id }),
  ]) {
    await assert.rejects(call, TypeError, String(call));
  }
  assert.equal(await sales(), "10");
  const batch = new Batch();
  batch.post(sale, { reference: event.id });
  for (const call of [
    () => bank.post(sale, { reference: event.id }),
    () => bank.post(sale, { id: event.id }),
    () => bank.post(sale, { reference: "r", expect: event.conditions }),
    () => bank.capture("auth", { ...part, reference: event.id, keep: true }),
    () => bank.refund("rent", { ...part, idempotencyKey: event.id }),
    () => bank.postAll([{ postings: sale, reference: event.id }]),
    () => bank.applyEach(batch),
    () => bank.postPending(sale, { reference: "p", until: event.until }),
    () => bank.openAccount("a", { ceiling: event.ceiling }),
    () => bank.openAccount("a", { currencies: event.currencies }),
    () => bank.balances(event.account),
    () => bank.balances(event.account, { date: "2020-01-01" }),
    () => bank.balances(null),
    () => bank.lookup("rent", { client: event.client }),
    () => bank.lookupPending("auth", { client: event.client }),
    async () => bank.sign('Void "auth" ref "v"', 3, event.expires),
    () => Ledger.open(scratch.url, { ledger: event.hash }),
  ]) {
    await assert.rejects(call, { name: "TypeError", message: /: set it, or / }, String(call));
  }
  await bank.post(sale, { reference: event.id, memo: event.memo, idempotencyKey: "k" });
  await bank.capture("auth", { ...part, postings: event.postings, reference: event.id });
  assert.equal(await sales(), "21");
  assert.deepEqual(await bank.allBalances(), await bank.balances());
});

test("a misspelled option is an error", async () => {
  for (const call of [
    () => Ledger.open(scratch.url, { timeOut: 1000 }),
    () => bank.balances("shop", { day: "2020-01-01" }),
    () => bank.lookup("rent", { of: "bank" }),
    () => bank.lookupPending("auth", { of: "bank" }),
    async () => bank.follow(1, { journals: "all" }),
    () => Scratch.start(["ann"], { programme: "./absent" }),
  ]) {
    await assert.rejects(call, /there is no option/, String(call));
  }
});

test("balances warns of an unknown account", async (t) => {
  const warn = t.mock.method(console, "warn", () => {});
  assert.deepEqual(await bank.balances("shop", { date: "2020-01-01" }), []);
  assert.deepEqual(await bank.balances("typo"), []);
  const warnings = warn.mock.calls.flatMap((call) => call.arguments);
  assert.deepEqual(warnings, ['juno: there is no account "typo"']);
});

test("a signal ends the feed and later calls", async () => {
  const controller = new AbortController();
  const ledger = bank.withOptions({ signal: controller.signal });
  const feed = ledger.follow((await ledger.openAccount("last")).index);
  await feed.next();
  const waiting = feed.next();
  controller.abort();
  await assert.rejects(waiting, { name: "AbortError" });
  await assert.rejects(ledger.query("SELECT 1"), { name: "AbortError" });
  await assert.rejects(ledger.post(sale), { name: "AbortError" });
  assert.equal(await sales(), "21");
});
