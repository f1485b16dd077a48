import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { formats, Refused, UnprovenResult, verify, verifyExport, whole } from "./juno.js";
import * as juno from "./juno.js";

const receipt = readFileSync(new URL("receipt.json", import.meta.url), "utf8");
const { cluster } = JSON.parse(receipt);

test("protected key files are refused with the reason", () => {
  assert.throws(() => juno.readKey("-----BEGIN OPENSSH PRIVATE KEY-----\n"), /juno key decrypt/);
  assert.throws(() => juno.readKey("juno key 1\npublic 00\nsigner ssh-agent\n"), /SSH agent/);
});

test("a receipt proves what it says", () => {
  const said = verify(receipt, cluster);
  assert.match(said[0], /^proven: entry 3 \(command\) of .* is in ledger /);
  assert.ok(said.some((line) => line.startsWith("proven: its result is ok")));
  assert.ok(verify(receipt, "unpinned").at(-1).startsWith("not proven: that this is the ledger"));
});

test("a receipt verifies with its keys in another order, and not with one of them twice", () => {
  const reversed = Object.fromEntries(Object.entries(JSON.parse(receipt)).reverse());
  assert.deepEqual(verify(JSON.stringify(reversed), cluster), verify(receipt, cluster));
  const twice = receipt.replace('"status"', '"status": "ok", "status"');
  assert.throws(() => verify(twice, cluster), /duplicate key "status"/);
});

test("a result without signatures is not verified", () => {
  const unsigned = JSON.stringify({ ...JSON.parse(receipt), answers: [] });
  assert.throws(() => verify(unsigned, cluster), UnprovenResult);
});

test("a command without a result passes only if any result will do", () => {
  const cut = JSON.stringify({ ...JSON.parse(receipt), answers: [], result: undefined });
  assert.throws(() => verify(cut, cluster), UnprovenResult);
  assert.match(juno.verifyAnyResult(cut, cluster)[0], /^proven: entry 3/);
});

test("every verifier needs the ledger", () => {
  for (const check of [verify, juno.verifyAnyResult, juno.verifyQuery, verifyExport]) {
    for (const missing of [undefined, null, ""]) {
      assert.throws(() => check(Buffer.from(receipt), missing), /want the hash of the ledger/);
    }
  }
});

test("a number of witnesses without their keys is refused", () => {
  assert.throws(() => verify(receipt, cluster, [], 1), Refused);
});

test("a receipt of another ledger is refused", () => {
  assert.throws(() => verify(receipt, "0".repeat(64)), Refused);
});

test("a receipt with another digit anywhere is refused", () => {
  const digits = [...receipt.matchAll(/[0-9](?=[0-9a-f]*")/g)];
  for (let i = 0; i < digits.length; i += 97) {
    const { 0: digit, index } = digits[i];
    const other = receipt.slice(0, index) + (9 - digit) + receipt.slice(index + 1);
    assert.throws(() => verify(other, cluster), Refused, `digit ${index}`);
  }
});

test("what is long and wrong is refused, too", () => {
  const most = 32 << 20;
  const long = ["a".repeat(most - 2), "\\n".repeat(most / 2 - 1), "a".repeat(most)];
  const strings = long.map((s) => `"${s}"`);
  for (const text of [...strings, "[".repeat(most), " ".repeat(most), "", "null"]) {
    assert.throws(() => verify(text, cluster), Refused);
  }
  const bomb = Buffer.from("28b52ffd0060" + "020010aa".repeat(10000) + "030010aa", "hex");
  for (const packed of [bomb, bomb.subarray(0, 99), Buffer.alloc(99), Buffer.alloc(0)]) {
    const file = Buffer.concat([Buffer.from("juno carrier 2\n\0"), packed]);
    assert.throws(() => verifyExport(file, cluster), Refused);
  }
  assert.throws(() => whole(new Uint8Array(99), formats.readGenesis), Refused);
});

test("classes keep their names in the bundle", () => {
  for (const name of ["Problem", "NumberUsed", "Unknown", "Refused", "UnprovenResult"]) {
    assert.equal(juno[name].name, name);
  }
});
