// Journal entries that apply all or not at all.

import { utf8 } from "./bytes.ts";
import type { NewEntry } from "./journal.ts";
import type { Outcome } from "./submission.ts";
import { post, type Write } from "./writes.ts";

const ENTRIES_MAX = 110_000;
const TEXT_BYTES_MAX = 15 << 20;
const GROUP_TEXT_BYTES_MAX = 65_000; // the rest of a command is for an idempotency key

function entryWrite(entry: NewEntry, i: number): Write {
  try {
    const { postings, ...options } = entry;
    if (!postings) throw new TypeError("want an object with postings");
    if ("idempotencyKey" in options) throw new TypeError("only the batch has an idempotencyKey");
    return post(postings, options);
  } catch (err) {
    if (err instanceof Error) err.message = `entries[${i}]: ${err.message}`;
    throw err;
  }
}

/** Returns the write of each entry of a batch. */
export function entryWrites(entries: readonly NewEntry[]): Write[] {
  const all: Write[] = [];
  let size = 0;
  for (const [i, entry] of entries.entries()) {
    const write = entryWrite(entry, i);
    size += utf8(write.text).length;
    if (i === ENTRIES_MAX || size > TEXT_BYTES_MAX) {
      throw new RangeError(`a batch holds at most ${ENTRIES_MAX} entries, 15 MiB of text`);
    }
    all.push(write);
  }
  if (!all.length) throw new RangeError("a batch has no entries");
  return all;
}

const statements = (all: Write[]) => all.map((write) => write.text).join("; ");

export const fitsGroup = (all: Write[]) => utf8(statements(all)).length <= GROUP_TEXT_BYTES_MAX;

/** Returns writes as a batch for the gateway to sign, and as a group if the client signs. */
export function batchWrite(all: Write[]): Write {
  const body = { entries: all.map((write) => write.body) };
  return { text: `Group { ${statements(all)} }`, method: "POST", path: "/v1/batches", body };
}

/** Names the refused entry of a group as the gateway names that of a batch. */
export function nameRefusedEntry(outcome: Outcome, count: number): Outcome {
  const { status, message = "" } = outcome;
  const [prefix = "", statement = 1] = /^statement (\d+) of the group: /.exec(message) ?? [];
  if (status !== "refused" || (!prefix && count > 1)) return outcome;
  const entry = Number(statement) - 1;
  return { ...outcome, entry, message: `entries[${entry}]: ${message.slice(prefix.length)}` };
}
