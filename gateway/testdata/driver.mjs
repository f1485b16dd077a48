// Does with the TypeScript client what driver.py does.

import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import * as juno from "../../clients/typescript/juno.js";

const camel = (name) => name.replace(/_(.)/g, (_, c) => c.toUpperCase());
const ledgers = [];

const postings = (lines) => lines.map(([side, ...rest]) => juno[side](...rest));

function argument(arg) {
  if (arg?.type === "time") return new Date(arg.value);
  return arg?.type === "bytes" ? Buffer.from(arg.value, "hex") : arg;
}

async function call({ ledger: n, method, args, options }) {
  const ledger = ledgers[n];
  const all = [];
  switch (method) {
    case "open": {
      const key = options.key && juno.readKey(readFileSync(options.key, "utf8"));
      return ledgers.push(await juno.Ledger.open(args[0], { ...options, key })) - 1;
    }
    case "follow":
      for await (const entry of ledger.follow(args[0], options)) {
        if (all.push(entry) === args[1]) break;
      }
      return all;
    case "send_concurrently": {
      let left = args[2];
      const work = async () => {
        while (left-- > 0) all.push(await ledger.send(args[0]));
      };
      await Promise.all(Array.from({ length: args[1] }, work));
      return all;
    }
    case "post_all_among_sends": {
      let done = false;
      const work = async () => {
        while (!done) all.push(await ledger.send(args[1]));
      };
      const workers = Array.from({ length: 4 }, work);
      const batch = call({ ledger: n, method: "post_all", args, options });
      await Promise.all([...workers, batch.finally(() => (done = true))]);
      return all.length;
    }
    case "sign":
      return Buffer.from(ledger.sign(...args)).toString("hex");
    case "submit":
      return ledger.submit(Buffer.from(args[0], "hex"));
    case "query":
    case "query_receipt": {
      const question = Object.keys(options).length ? { sql: args[0], ...options } : args[0];
      return ledger[camel(method)](question, ...args.slice(1));
    }
    case "call": {
      const { idempotency_key: idempotencyKey } = options;
      const command = idempotencyKey ? { text: args[0], idempotencyKey } : args[0];
      return ledger.call(command, ...args.slice(1).map(argument));
    }
    case "post_all":
      args = [args[0].map((entry) => ({ ...entry, postings: postings(entry.postings) }))];
      break;
    case "post":
    case "post_pending":
      args = [postings(args[0])];
  }
  if (options.postings) options.postings = postings(options.postings);
  if (options.until) options.until = argument(options.until);
  const named = Object.entries(options).map(([name, value]) => [camel(name), value]);
  if (method === "balances") args = [args[0] ?? undefined];
  if (named.length || method === "set_account") args.push(Object.fromEntries(named));
  return ledger[camel(method)](...args);
}

function kindOf(err) {
  if (err instanceof TypeError || err instanceof RangeError) return "Invalid";
  if (err instanceof juno.Newer) return "Newer";
  if (err instanceof juno.NumberTooOld) return "NumberTooOld";
  if (err instanceof juno.PendingReference) return "PendingReference";
  const kinds = ["UnprovenResult", "Refused", "NumberUsed", "Unavailable", "Problem", "Unknown"];
  return kinds.find((kind) => err instanceof juno[kind]);
}

for await (const line of createInterface({ input: process.stdin })) {
  const answer = await call(JSON.parse(line)).then(
    (result) => ({ result }),
    (err) => ({ error: `${kindOf(err)}: ${err.message}` }),
  );
  console.log(JSON.stringify(answer));
}
