// Runs generated steps with node-postgres. The protocol is described in ../generated_test.go.

import { createInterface } from "node:readline";
import pg from "pg";

async function connect() {
  const client = new pg.Client().on("error", () => {}); // the test cuts the connection
  await client.connect();
  return client;
}

// run returns the first cell of each row. The driver has no batches, so it sends the statements of
// a step one after the other.
async function run(client, step) {
  const results = [];
  for (const { text, args } of step) {
    results.push(await client.query({ text, values: args ?? [], rowMode: "array" }));
  }
  return results.flat().flatMap((result) => result.rows.map((row) => String(row[0])));
}

let client = await connect();
for await (const line of createInterface({ input: process.stdin })) {
  const step = JSON.parse(line);
  if (!step) client = await connect();
  const reply = await run(client, step ?? []).then(
    (cells) => ({ cells }),
    (error) => ({ error: error.code ?? error.message }),
  );
  console.log(JSON.stringify(reply));
}
