// Batches that the client signs (docs/internals/FORMATS.md).
//
// A conflict may be about any of a batch's request numbers, and is not proven. Instead the first
// command has an idempotency key, so the batch is applied once however often it is signed. Of
// independent commands, each has one.

import { fixed, hash, join, Reader, sized, unhex, utf8, uvarint, type Hex } from "./bytes.ts";
import { readBatchHead } from "./formats.ts";
import { NumberTooOld, Problem, Unavailable } from "./errors.ts";
import { toBase64, type Gateway } from "./gateway.ts";
import { languageOf } from "./language.ts";
import { BATCH, sign, type Key } from "./signatures.ts";
import { newCallTag, random64, taggedRequest, type Outcome } from "./submission.ts";
import { inGroup, quote } from "./writes.ts";

/** The version of the head; a command begins with 1. */
export const ATOMIC_HEAD = 2;
/** That of independent commands, which a zero byte precedes. */
export const EACH_HEAD = 1;
const EACH_TEXT_BYTES_MAX = 512 << 10; // a gateway takes only few larger batches at once
/** More commands than fit beside others in the ledger's window of numbers. */
export const LONG_BATCH_MIN = 1025;
const LONG_BATCH_GAP = 1n << 22n; // more numbers than others use while such a batch is on its way

/** Returns the first request number of a long batch, given the next unused one. */
export const farAhead = (next: bigint) => next + LONG_BATCH_GAP + (random64() % LONG_BATCH_GAP);

/** Gives the first command a key, and a digest of all. Ledgers keep that: it must not change. */
export function keyedTexts(texts: string[], key: string): string[] {
  const digest = hash("juno1/client-batch", utf8(texts.join("\n"))).slice(0, 32);
  return [inGroup(`Group key ${quote(key)} digest "${digest}"`, texts[0]!), ...texts.slice(1)];
}

/** Returns the root of the Merkle tree over payloads (RFC 6962). */
function rootOf(payloads: Uint8Array[]): Hex {
  let level = payloads.map((payload) => hash("\0", payload));
  while (level.length > 1) {
    const above: Hex[] = [];
    for (let i = 0; i < level.length; i += 2) {
      above.push(i + 1 < level.length ? hash("\x01", level[i]!, level[i + 1]!) : level[i]!);
    }
    level = above;
  }
  return level[0]!;
}

/** Is join for more parts than a function takes arguments. */
function joinAll(parts: Uint8Array[]): Uint8Array {
  const all = new Uint8Array(parts.reduce((size, part) => size + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

/** Returns the bytes of a batch of commands, numbered from first. */
export function signBatch(
  key: Key,
  ledger: Hex,
  first: bigint,
  texts: string[],
  head = ATOMIC_HEAD,
): Uint8Array {
  const id = unhex(key.id);
  const start = join(fixed(0x0101, 2), id);
  const tag = uvarint(newCallTag());
  const commands = texts.map((text, i) =>
    join(start, uvarint(first + BigInt(i)), tag, fixed(languageOf(text), 1), sized(utf8(text))),
  );
  const numbers = join(uvarint(first), uvarint(commands.length));
  const body = join(fixed(head, 1), id, numbers, unhex(rootOf(commands)));
  const mark = new Uint8Array(head === EACH_HEAD ? 1 : 0);
  return joinAll([mark, body, sign(key, BATCH, ledger, body), ...commands.map(sized)]);
}

/** Returns the independent commands that make the next batch. A program begins one, because only
 * the first outcome can have a notice beside its value. */
export function firstTexts(texts: string[], most: number): string[] {
  const first: string[] = [];
  let size = 0;
  for (const text of texts.slice(0, Math.min(most, LONG_BATCH_MIN - 1))) {
    if (size > EACH_TEXT_BYTES_MAX || (size && /\b(Do|run)\s*"[^A-Za-z]/.test(text))) break;
    first.push(text);
    size += utf8(text).length;
  }
  return first;
}

function firstCommands(payload: Uint8Array, length: number): Uint8Array[] {
  const r = new Reader(payload[0] ? payload : payload.subarray(1));
  readBatchHead(r);
  return Array.from({ length }, () => r.sized(512 << 10));
}

const firstCommand = (payload: Uint8Array) => firstCommands(payload, 1)[0]!;

/** The command of the outcome is the first of the batch. */
export async function submitBatchOnce(gateway: Gateway, payload: Uint8Array): Promise<Outcome> {
  const outcome = await postBatch<Outcome>(gateway, "/v1/batches", payload);
  return { ...outcome, command: toBase64(firstCommand(payload)) };
}

/** Returns the outcomes up to the first command for which the batch's budget did not suffice. */
export async function submitEachOnce(
  gateway: Gateway,
  payload: Uint8Array,
  count: number,
): Promise<Outcome[]> {
  const path = "/v1/batches/each";
  const { outcomes } = await postBatch<{ outcomes: Outcome[] }>(gateway, path, payload);
  if (outcomes.length !== count) {
    throw new Unavailable(`the gateway has ${outcomes.length} outcomes for ${count} commands`);
  }
  const end = outcomes.findIndex(({ code }, i) => i > 0 && code === "E-BATCH");
  const commands = firstCommands(payload, end < 0 ? count : end);
  return commands.map((command, i) => ({ ...outcomes[i]!, command: toBase64(command) }));
}

async function postBatch<T>(gateway: Gateway, path: string, payload: Uint8Array): Promise<T> {
  try {
    return await gateway.askWrite<T>(path, { batch: toBase64(payload) });
  } catch (err) {
    if (!(err instanceof Problem) || err.status !== 409) throw err;
    const first = taggedRequest(firstCommand(payload));
    if (!first) throw err;
    const old = new NumberTooOld(
      `409: the gateway says that the requests from ${first} on are used or too old, which ` +
        "cannot be verified: check that the batch is not in the log before you send it again",
    );
    old.details = err.details;
    throw old;
  }
}
