// Dry runs, which execute a command on the newest state and log nothing.

import { Problem } from "./errors.ts";
import type { Gateway } from "./gateway.ts";
import type { Key } from "./signatures.ts";
import type { Write } from "./writes.ts";

/** The result that a command would have now. */
export interface Trial {
  status: "applied" | "refused";
  code?: string;
  message?: string;
  value?: string;
  /** Items of the state, such as bal/alice/USD. null stands for the absence of one. */
  changes: { item: string; before: string | null; after: string | null }[];
}

const TRIAL_SQL = "SELECT what, item, before, after FROM trial WHERE command = ? AND signers = ?";

// The ledger words these refusals for the group that withConditions has written.
const TAKEN_ID = /^the payment (".*") has changed: it is not in the expected state$/;
const FAILED_BOUND = /^statement \d+ of the group: cmd:\d+:1: (expect\[\d+\]\.\w+: .*)/;
const UNREAD_BOUND = new RegExp(
  /^statement \d+ of the group: cmd:\d+:14: (.*)\n +\d+ \| /.source +
    /\(require \([<>]= \((?:balance|available) (?:.*?\) "(expect\[\d+\]\.\w+): )?/.source,
);

/** Returns the refusal of a write with conditions as a gateway reports it for the real write. */
function restateRefusal(trial: Trial): Trial {
  const { code, message = "" } = trial;
  const taken = code === "E-CONFLICT" && TAKEN_ID.exec(message);
  if (taken) return { ...trial, code: "E-ID", message: `the id ${taken[1]} is in use` };
  const failed = code === "E-REQUIRE" && FAILED_BOUND.exec(message);
  if (failed) return { ...trial, message: String(failed[1]) };
  const unread = UNREAD_BOUND.exec(message);
  return unread ? { ...trial, message: `${unread[2] ?? "a condition"}: ${unread[1]}` } : trial;
}

/** Returns the clients of some keys, or without any the client that the gateway signs as. */
async function signerNames(gateway: Gateway, keys: readonly Key[]): Promise<string[]> {
  const owner = async ({ id }: Key) =>
    (await gateway.ask<{ client: string }>(`/v1/keys/${id}`)).client;
  if (keys.length) return Promise.all(keys.map(owner));
  const signer = (await gateway.send("/v1/genesis")).headers.get("Juno-Signer");
  if (signer) return new URLSearchParams(signer).getAll("client");
  throw new Problem("the gateway names no client that it signs as: open the ledger with a key");
}

export async function tryCommand(g: Gateway, keys: readonly Key[], write: Write): Promise<Trial> {
  const signers = await g.retryRead((gateway) => signerNames(gateway, keys));
  const { rows } = await g.run(TRIAL_SQL, [write.text, signers.join(",")]);
  // The table has a row for each line.
  const told = ["status", "code", "message", "value"].flatMap((field) => {
    const lines = rows.filter(([what]) => what === field).map(([, item]) => item);
    return lines.length ? [[field, lines.join("\n")]] : [];
  });
  const changes = rows
    .filter(([what]) => what === "change")
    .map(([, item, before, after]) => ({ item, before, after }));
  const trial: Trial = { ...Object.fromEntries(told), changes };
  return "expect" in write.body ? restateRefusal(trial) : trial;
}
