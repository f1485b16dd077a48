// failover.mjs NAME URL...: follows the log, and makes a payment for each line of the input.

import { createInterface } from "node:readline";
import { credit, debit, Ledger } from "../../../../clients/typescript/juno.js";

const [name, ...urls] = process.argv.slice(2);
const ledger = await Ledger.open(urls);

async function follow() {
  for await (const entry of ledger.follow(1)) console.log(`entry ${entry.index}`);
}

follow().catch((error) => {
  console.error(error);
  process.exit(1);
});
for await (const reference of createInterface({ input: process.stdin })) {
  await ledger.post([debit("cash", "1", "USD"), credit(name, "1", "USD")], { reference });
  console.log("paid");
}
process.exit();
