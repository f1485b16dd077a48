// node verify.js FILE LEDGER says what a receipt or an export proves.

import { readFileSync } from "node:fs";
import { Refused, verify, verifyAnyResult, verifyExport } from "./juno.js";

const words = process.argv.slice(2);
const [flag, known] = words.includes("--known") ? words.splice(words.indexOf("--known"), 2) : [];
const take = (name) => words.includes(name) && words.splice(words.indexOf(name), 1).length > 0;
const check = take("--any-result") ? verifyAnyResult : verify;
if (take("--unpinned")) words.push("unpinned");
const [path, ledger, ...more] = words;
if (!path || !ledger || more.length || (flag && !known)) {
  console.error(
    "usage: node verify.js FILE (LEDGER | --unpinned) [--any-result] [--known INDEX/HASH]\n" +
      "LEDGER is the hash of the ledger that you mean. --unpinned accepts any ledger.",
  );
  process.exit(2);
}
// console.log would ignore a failed write, and exit with 0.
const print = (lines) => process.stdout.write(lines.join("\n") + "\n");
function failed(err) {
  console.error(`error: ${err.message}`);
  process.exit(1);
}
process.stdout.on("error", failed);
try {
  const file = readFileSync(path);
  const isExport = file.subarray(0, 5).toString() === "juno ";
  if (isExport && known) failed(new Error("--known applies to receipts only"));
  print(isExport ? verifyExport(file, ledger) : check(file, ledger, [], 0, undefined, known));
} catch (err) {
  if (err.syscall) failed(err);
  if (!(err instanceof Refused)) throw err;
  console.error(`NOT PROVEN: ${err.message}`);
  if (err.proven && check === verify) console.error("--any-result accepts a refusal, or no result");
  if (err.proven) print(err.proven);
  process.exitCode = 3;
}
