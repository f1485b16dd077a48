// Tests Scratch, and the behavior that only the TypeScript client has.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { Batch, credit, debit, Scratch } from "../../../../clients/typescript/juno.js";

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

test("an unset option is an error or a warning", async (t) => {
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
  const warn = t.mock.method(console, "warn", () => {});
  const absent = { ...part, reference: event.id };
  const batch = new Batch();
  batch.refund("absent", absent);
  await bank.capture("absent", { ...absent, keep: true });
  await bank.refund("absent", { ...part, idempotencyKey: event.id });
  await bank.applyEach(batch);
  await bank.post(sale, { reference: event.id, memo: event.memo, idempotencyKey: "k" });
  await bank.capture("auth", { ...part, postings: event.postings, reference: event.id });
  await bank.balances(event.account);
  assert.equal(warn.mock.callCount(), 4);
  assert.equal(await sales(), "21");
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
