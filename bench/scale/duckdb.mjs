// Runs the statements of standard input on a DuckDB file with one thread, and answers as sqlite3
// does with its timer on. The times leave out the conversion of the rows to JavaScript.
import { createRequire } from "node:module";
import process from "node:process";
import { createInterface } from "node:readline";

const require = createRequire(`${import.meta.dirname}/../../clients/dataset/`);
const { DuckDBInstance } = require("@duckdb/node-api");

const database = await DuckDBInstance.create(process.argv[2], { threads: "1" });
const connection = await database.connect();
for (let i = 0; i < 200; i++) await connection.run("SELECT 1"); // warms the binding
let statement = "";
for await (const line of createInterface({ input: process.stdin })) {
  statement += `${line}\n`;
  if (!line.endsWith(";")) continue;
  const started = process.hrtime.bigint();
  const before = process.cpuUsage();
  const result = await connection.run(statement);
  const { user, system } = process.cpuUsage(before);
  const real = Number(process.hrtime.bigint() - started) / 1e9;
  const rows = (await result.getRows()).map((row) => `${row.join("|")}\n`);
  process.stdout.write(
    `${rows.join("")}Run Time: real ${real} user ${user / 1e6} sys ${system / 1e6}\n`,
  );
  statement = "";
}
connection.closeSync();
database.closeSync();
