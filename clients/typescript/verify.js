// node verify.js FILE [LEDGER] says what a receipt or an export proves.

import { readFileSync } from "node:fs";
import { Refused, UnprovenResult, verify, verifyExport } from "./juno.js";

const [path, ledger, ...more] = process.argv.slice(2);
if (!path || more.length) {
  console.error("usage: node verify.js FILE [LEDGER]");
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
  const check = file.subarray(0, 5).toString() === "juno " ? verifyExport : verify;
  print(check(file, ledger));
} catch (err) {
  if (err.syscall) failed(err);
  if (!(err instanceof Refused)) throw err;
  console.error(`NOT PROVEN: ${err.message}`);
  if (err instanceof UnprovenResult) print(err.proven);
  process.exitCode = 3;
}
