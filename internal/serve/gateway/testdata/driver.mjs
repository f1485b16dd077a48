// Does with the TypeScript client what driver.py does.

import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import * as juno from "../../../../clients/typescript/juno.js";

const camel = (name) => name.replace(/_(.)/g, (_, c) => c.toUpperCase());
const ledgers = [];

const postings = (lines) => lines.map(([side, ...rest]) => juno[side](...rest));

const camelKeys = (c) => Object.fromEntries(Object.entries(c).map(([k, v]) => [camel(k), v]));
const withExpect = (o) => (o.expect ? { ...o, expect: o.expect.map(camelKeys) } : o);

function argument(arg) {
  if (arg?.type === "time") return new Date(arg.value);
  return arg?.type === "bytes" ? Buffer.from(arg.value, "hex") : arg;
}

const readKey = (path) => juno.readKey(readFileSync(path, "utf8"));

async function call(ledger, method, args, options) {
  const all = [];
  if (options.timeout) options.timeout *= 1000;
  if (options.payment_id) args = [{ paymentId: options.payment_id }];
  delete options.payment_id;
  switch (method) {
    case "with_options": {
      const cosigners = options.cosigners?.map(readKey);
      return call(ledger.withOptions({ ...options, cosigners }), ...args[0]);
    }
    case "url":
      return ledger.url;
    case "query_or_cancel": {
      const controller = new AbortController();
      setTimeout(() => controller.abort(), args[1] * 1000);
      const query = ledger.withOptions({ signal: controller.signal }).query(args[0]);
      return query.then(Boolean, (err) => (err.name === "AbortError" ? false : Promise.reject(err)));
    }
    case "dry_run":
      return call(ledger.dryRun, ...args[0]);
    case "postings":
    case "open_holds":
      for await (const row of ledger[camel(method)](args[0], options)) all.push(row);
      return all;
    case "apply_all":
    case "apply_each": {
      const batch = new juno.Batch();
      for (const inner of args) await call(batch, ...inner);
      args = [batch];
      break;
    }
    case "open": {
      const key = options.key && readKey(options.key);
      return ledgers.push(await juno.Ledger.open(args[0], { ...camelKeys(options), key })) - 1;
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
      const batch = call(ledger, "post_all", args, options);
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
      args = [args[0].map((e) => ({ ...withExpect(e), postings: postings(e.postings) }))];
      break;
    case "post":
    case "post_pending":
      args = [postings(args[0])];
  }
  if (options.postings) options.postings = postings(options.postings);
  if (options.until) options.until = argument(options.until);
  const named = Object.entries(withExpect(options)).map(([name, value]) => [camel(name), value]);
  if (method === "balances" && named.length && !args.length) method = "all_balances";
  if (named.length || method === "set_account") args.push(Object.fromEntries(named));
  return ledger[camel(method)](...args);
}

function kindOf(err) {
  if (err instanceof TypeError || err instanceof RangeError) return "Invalid";
  if (err instanceof juno.Declined) return "Declined";
  if (err instanceof juno.Newer) return "Newer";
  if (err instanceof juno.NumberTooOld) return "NumberTooOld";
  if (err instanceof juno.PendingReference) return "PendingReference";
  const kinds = ["UnprovenResult", "Refused", "NumberUsed", "Unavailable", "Problem", "Unknown"];
  return kinds.find((kind) => err instanceof juno[kind]) ?? err.name;
}

for await (const line of createInterface({ input: process.stdin })) {
  const { ledger, method, args, options } = JSON.parse(line);
  const answer = await call(ledgers[ledger], method, args, options).then(
    (result) => ({ result }),
    (err) => ({
      error: `${kindOf(err)}: ${err.message}`,
      result: err instanceof juno.Declined ? err.details : undefined,
    }),
  );
  console.log(JSON.stringify(answer));
}
