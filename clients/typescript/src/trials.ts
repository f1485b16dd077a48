// Dry runs, which execute a command on the newest state and log nothing.

import { Problem } from "./errors.ts";
import type { Gateway } from "./gateway.ts";
import type { Key } from "./signatures.ts";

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

/** Returns the clients of some keys, or without any the client that the gateway signs as. */
async function signerNames(gateway: Gateway, keys: readonly Key[]): Promise<string[]> {
  const owner = async ({ id }: Key) =>
    (await gateway.ask<{ client: string }>(`/v1/keys/${id}`)).client;
  if (keys.length) return Promise.all(keys.map(owner));
  const signer = (await gateway.send("/v1/genesis")).headers.get("Juno-Signer");
  if (signer) return new URLSearchParams(signer).getAll("client");
  throw new Problem("the gateway names no client that it signs as: open the ledger with a key");
}

export async function tryCommand(g: Gateway, keys: readonly Key[], text: string): Promise<Trial> {
  const signers = await g.retryRead((gateway) => signerNames(gateway, keys));
  const { rows } = await g.run(TRIAL_SQL, [text, signers.join(",")]);
  // The table has a row for each line.
  const told = ["status", "code", "message", "value"].flatMap((field) => {
    const lines = rows.filter(([what]) => what === field).map(([, item]) => item);
    return lines.length ? [[field, lines.join("\n")]] : [];
  });
  const changes = rows
    .filter(([what]) => what === "change")
    .map(([, item, before, after]) => ({ item, before, after }));
  return { ...Object.fromEntries(told), changes };
}
