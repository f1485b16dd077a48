// Runs the scenarios of a Node.js program. The protocol is described in ../program_test.go.

import { createInterface } from "node:readline";

const input = createInterface({ input: process.stdin })[Symbol.asyncIterator]();

// Cancelled is an error of the application itself.
export class Cancelled extends Error {}

// sqlState returns the SQLSTATE of the driver's error, which a library may have wrapped.
export const sqlState = (error) => (error.cause ?? error).code;

// attempt returns the result of an action, or the class and the SQLSTATE of its error.
export async function attempt(action) {
  try {
    return (await action()) ?? null;
  } catch (error) {
    console.log("#", JSON.stringify((error.cause ?? error).message));
    return [error.constructor.name, sqlState(error)].filter(Boolean).join(" ");
  }
}

// attempts makes one attempt with each argument, in order.
export async function attempts(args, action) {
  const outcomes = [];
  for (const arg of args) outcomes.push(await attempt(() => action(arg)));
  return outcomes;
}

// loseConnection has the test cut the program's connections, and waits until a client of
// node-postgres has noticed.
export async function loseConnection(client) {
  const ended = new Promise((resolve) => client.on("error", resolve));
  console.log("cut");
  await Promise.all([input.next(), ended]);
}

// run runs each scenario that standard input names, and prints its outcome.
export async function run(scenarios) {
  for await (const name of input) console.log(JSON.stringify(await attempt(scenarios[name])));
}
