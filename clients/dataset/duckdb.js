// Prints what DuckDB answers to each of its arguments, as one line of JSON with all values as text.
import { DuckDBInstance } from "@duckdb/node-api";

const database = await DuckDBInstance.create(":memory:");
const connection = await database.connect();
const text = (value) => {
  if (value === null) return null;
  return value.micros === undefined ? String(value) : new Date(Number(value.micros / 1000n)).toISOString();
};
for (const question of process.argv.slice(2)) {
  const answer = await connection.runAndReadAll(question);
  const rows = answer.getRows().map((row) => row.map(text));
  console.log(JSON.stringify({ columns: answer.columnNames(), rows }));
}
