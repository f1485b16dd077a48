// Follows the log, and checks each line against the bytes that the chain covers.

import { hash, Newer, Refused, unhex, want, whole, type Hex } from "./bytes.ts";
import { isLost } from "./errors.ts";
import { additionsMatch, withoutAdditions } from "./feed_changes.ts";
import {
  cutCaller,
  hasIdempotencyKey,
  isDeadlineStep,
  isPlainEntry,
  journalMatches,
  pendingMatches,
  unwrapped,
  withoutIdempotencyKey,
} from "./feed_journal.ts";
import type { Entry } from "./feed_lines.ts";
import { chainHash, readCommand, TYPES } from "./formats.ts";
import type { Gateway } from "./gateway.ts";
import { requestedPause, RETRY_AFTER_MAX } from "./retries.ts";
import { refuseNewerRules } from "./rules.ts";
import { termText, timeText } from "./texts.ts";

export async function* followLog(
  gateway: Gateway,
  ledger: Hex,
  from: number,
  all: boolean,
  changes: boolean,
  balances: boolean,
): AsyncGenerator<Entry, never> {
  let index = Number(from);
  let options = `follow=1&payload=1${all ? "&journal=all" : ""}${changes ? "&pending=all" : ""}`;
  if (balances) options += "&balances=1";
  for (let before = index === 1 ? ledger : undefined; ; ) {
    let millis = 1000;
    try {
      const { url, response } = await gateway.open(`/v1/entries?from=${index}&${options}`);
      for await (const line of lines(response, gateway, url)) {
        const entry = refuseMalformed(index, () => checkLink(JSON.parse(line), index, before));
        const signed = refuseMalformed(index, () => checkContent(entry));
        try {
          refuseMalformed(index, () => {
            checkMovements(changes ? withoutAdditions(entry) : entry, all, signed);
            const matches = changes ? additionsMatch(entry, signed) : !entry.pending_changes;
            want(matches, `the content of entry ${index} was altered`);
          });
        } catch (err) {
          await refuseNewerRules(gateway, index);
          throw err;
        }
        if (balances) entry.balances ??= [];
        [before, index] = [entry.hash, index + 1];
        yield entry;
      }
    } catch (err) {
      if (!isLost(err)) throw err;
      millis = Math.min(Math.max(requestedPause(err), millis), RETRY_AFTER_MAX);
    }
    await gateway.limit.pause(millis);
  }
}

function refuseMalformed<T>(index: number, check: () => T): T {
  try {
    return check();
  } catch (err) {
    throw err instanceof Refused ? err : new Refused(`entry ${index} is malformed: ${err}`);
  }
}

/** Requires an entry to be the next of the chain, and returns it. */
function checkLink(entry: Entry, index: number, before: Hex = entry.prev_hash): Entry {
  want(entry.index === index, `entry ${index} was left out`);
  const linked = (entry.prev_hash ?? (index === 1 && before)) === before;
  want(linked, `entry ${index} does not follow the one before it`);
  unhex(before, 32);
  unhex(entry.payload_hash, 32);
  const [epoch, round] = entry.term.split(".").map(BigInt);
  const [term, time] = [(epoch! << 32n) | round!, BigInt(Date.parse(entry.time))];
  const header = { term, time, type: TYPES.indexOf(entry.type), payloadHash: entry.payload_hash };
  // The chain covers the number of a type, not its name.
  for (let type = TYPES.length; header.type < 0 && type < 256; type++) {
    const chained = entry.hash === chainHash(before, BigInt(index), { ...header, type });
    if (chained) throw new Newer(`the type of entry ${index}`);
  }
  const written = entry.term === termText(term) && entry.time === timeText(time);
  const hashed = entry.hash === chainHash(before, BigInt(index), header);
  want(written && hashed, `entry ${index} was altered`);
  return entry;
}

type Signed = ReturnType<typeof readCommand>;

/** Requires the decoded fields of an entry to be those of its payload, and returns its command. */
function checkContent(entry: Entry): Signed | undefined {
  const altered = `the content of entry ${entry.index} was altered`;
  const payload = unhex(entry.payload ?? "");
  want(hash("", payload) === entry.payload_hash, altered);
  // The gateway describes a key change as a command, which nobody has signed.
  if (entry.type === "key") delete entry.command;
  if (entry.type !== "command") {
    want(!entry.command, altered);
    return undefined;
  }
  const [signed, told] = [whole(payload, readCommand), entry.command!];
  want(told.key === signed.key && BigInt(told.request!) === signed.request, altered);
  const [caller, rest] = signed.language === 3 ? cutCaller(signed.text) : [undefined, signed.text];
  const hasClauses = rest !== signed.text;
  // A ledger whose rules lack a clause refuses it, and shows it as a part of the text.
  if ("caller" in told || told.status === "applied" || told.text !== signed.text) {
    want(told.caller === caller, altered);
    signed.text = rest;
  }
  if ((told.text ?? "") !== signed.text) {
    const keyed = signed.language === 3 && hasIdempotencyKey(signed.text);
    const wraps = rest.trimStart().startsWith("Group") || told.status !== "applied";
    want(keyed || (hasClauses && wraps), altered);
    told.text = (keyed ? withoutIdempotencyKey : unwrapped)(signed.text);
  }
  return signed;
}

/** Requires the movements of a line to follow from its command, by the rules known here. */
function checkMovements(entry: Entry, all: boolean, signed?: Signed): void {
  const altered = `the content of entry ${entry.index} was altered`;
  const day = entry.time.slice(0, 10);
  if (entry.type === "noop" || entry.type === "term-start") {
    return want(isDeadlineStep(entry, day), altered);
  }
  if (!signed) return want(!entry.journal && !entry.pending, altered);
  const told = entry.command!;
  if (entry.pending) {
    const applied = signed.language === 3 && told.status === "applied";
    want(applied && pendingMatches(signed.text, entry.pending, told.client), altered);
  }
  if (!entry.journal) return;
  const matches =
    signed.language === 3
      ? journalMatches(signed.text, entry.journal, day, told.client)
      : all && isPlainEntry(entry.journal, day);
  want(matches && told.status === "applied", altered);
}

/** Yields the lines of an answer that are not empty. */
async function* lines(response: Response, gateway: Gateway, url: string): AsyncGenerator<string> {
  const [reader, decoder] = [response.body!.getReader(), new TextDecoder()];
  try {
    for (let rest = ""; ; ) {
      const { done, value } = await gateway.failover.readFeed(url, reader.read());
      if (done) return;
      const all = (rest + decoder.decode(value, { stream: true })).split("\n");
      rest = all.pop()!;
      yield* all.filter(Boolean);
    }
  } finally {
    await reader.cancel();
  }
}
