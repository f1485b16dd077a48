// Checks that a receipt is for the entry that was asked for, and for the command that was sent.

import { hash, utf8, want, whole, type Hex } from "./bytes.ts";
import { readCommand, type Command } from "./formats.ts";
import { fromBase64, type Gateway } from "./gateway.ts";
import { readReceipt, UnprovenResult, verifyAnyResult, type Receipt } from "./receipt.ts";
import { COMMAND, keyID } from "./signatures.ts";
import { findRequest, taggedRequest, type Outcome } from "./submission.ts";

/** Returns the receipt of an entry, as text and parsed. Its signatures are not checked. */
export async function fetchReceipt(gateway: Gateway, ledger: Hex, index: number) {
  const { text } = await gateway.send(`/v1/entries/${index}/receipt`);
  const r = readReceipt(utf8(text));
  want(r.genesis.ledger === ledger, `the receipt is of ledger ${r.genesis.ledger}`);
  want(r.entry.index === BigInt(index), `the receipt is of entry ${r.entry.index}, not ${index}`);
  return { text, r };
}

function isOfPayload({ entry, signed }: Receipt, payload: Uint8Array): boolean {
  if (taggedRequest(payload) || signed?.kind !== COMMAND) {
    return entry.payloadHash === hash("", payload);
  }
  // Without a tag a number stands for its text, however that was signed the first time.
  const fields = (c: Command) => `${c.key} ${c.request} ${c.language} ${c.gas} ${c.cosigners}`;
  const sent = whole(payload, readCommand);
  return fields(signed) === fields(sent) && signed.text === sent.text;
}

/** Returns the receipt of the first command of the batch that has a receipt's at a place. */
async function firstOfBatch(gateway: Gateway, ledger: Hex, r: Receipt, place: number) {
  const { head, signed, entry } = r;
  const there = head && signed?.kind === COMMAND && signed.request - head.first === BigInt(place);
  want(there, `entry ${entry.index} is not command ${place} of a batch`);
  const first = await fetchReceipt(gateway, ledger, Number(entry.index) - place);
  verifyAnyResult(first.text, ledger);
  return first.r;
}

/** Requires a receipt to be of the command of an outcome, or of the entry that it replayed. */
async function checkSent(gateway: Gateway, ledger: Hex, r: Receipt, outcome: Outcome) {
  const [payload, index] = [fromBase64(outcome.command!), r.entry.index];
  const other = `entry ${index} is not the command that was sent`;
  if (!isOfPayload(r, payload)) {
    // It repeated a reference: its own entry has a result that names the first one.
    want(outcome.replayed, other);
    const at = await findRequest(gateway, outcome.client, whole(payload, readCommand).request);
    const { text, r: own } = await fetchReceipt(gateway, ledger, at);
    verifyAnyResult(text, ledger);
    want(isOfPayload(own, payload) && own.result && !own.result.words.gas, other);
    want(own.result.value.startsWith(`replay of entry ${index} at `), other);
  }
}

/** Requires a receipt to be of the command that has an outcome, and to have the same result. */
export async function checkOutcome(gateway: Gateway, ledger: Hex, r: Receipt, outcome: Outcome) {
  const [index, place] = [r.entry.index, outcome.entry];
  const later = place && whole(fromBase64(outcome.command!), readCommand).form === 1;
  const sent = later ? await firstOfBatch(gateway, ledger, r, place) : r;
  await checkSent(gateway, ledger, sent, outcome);
  if (!r.result) return;
  const { status, code, value, message } = r.result;
  // A gateway reports the failed precondition on a payment id as E-ID.
  const ofID = code === "E-CONFLICT" && outcome.code === "E-ID" && /^the payment/.test(message);
  const same = (ofID || code === (outcome.code ?? "")) && value === (outcome.value ?? "");
  const applied = outcome.status === (status === "ok" ? "applied" : "refused");
  want(same && applied, `entry ${index} has another result`);
}

/** Requires a receipt of another command of the same client under the number of a tagged one.
 * Voters certify no log that has a client's number twice, so the other's result does not matter: a
 * refused command uses its number, too. */
export async function proveTaken(gateway: Gateway, ledger: Hex, payload: Uint8Array) {
  const sent = whole(payload, readCommand);
  const { client } = await gateway.ask<{ client: string }>(`/v1/keys/${sent.key}`);
  const index = await findRequest(gateway, client, sent.request);
  const { text, r } = await fetchReceipt(gateway, ledger, index);
  let { answers } = r;
  try {
    verifyAnyResult(text, ledger);
  } catch (err) {
    if (!(err instanceof UnprovenResult)) throw err;
    answers = [];
  }
  const { signed } = r;
  want(signed?.kind === COMMAND, `entry ${index} is not a command`);
  want(signed.request === sent.request, `entry ${index} has another request number`);
  // By the tag, which is signed: other bytes could be this command with another signature.
  want(signed.expires !== sent.expires, `entry ${index} is the command that was sent`);
  if (signed.key === sent.key) return;
  const owner = (id: Hex) => r.genesis.clients.find((c) => keyID(c.key) === id)?.name;
  const other = answers[0]?.client ?? owner(signed.key);
  want(other && other === owner(sent.key), `entry ${index} is not proven to be this client's`);
}
