// Many commands in one call.

import { utf8 } from "./bytes.ts";
import { Commands } from "./commands.ts";
import { withConditions } from "./conditions.ts";
import type { Keyed, NewEntry } from "./journal.ts";
import type { Outcome } from "./submission.ts";
import { asStatement, isGroup, post, type Write } from "./writes.ts";

const ENTRIES_MAX = 110_000;
export const EACH_ENTRIES_MAX = 10_000;
const TEXT_BYTES_MAX = 15 << 20;
const GROUP_TEXT_BYTES_MAX = 65_000; // the rest of a command is for an idempotency key

function entryWrite(entry: NewEntry, i: number): Write {
  try {
    const { postings, ...options } = entry;
    if (!postings) throw new TypeError("want an object with postings");
    if ("idempotencyKey" in options) throw new TypeError("only the batch has an idempotencyKey");
    return withConditions(post(postings, options), options);
  } catch (err) {
    if (err instanceof Error) err.message = `entries[${i}]: ${err.message}`;
    throw err;
  }
}

/** The writes of a batch, within its limits. */
class WriteList {
  readonly all: Write[] = [];
  private size = 0;

  add(write: Write): void {
    const size = this.size + utf8(write.text).length;
    if (this.all.length === ENTRIES_MAX || size > TEXT_BYTES_MAX) {
      throw new RangeError(`a batch holds at most ${ENTRIES_MAX} entries, 15 MiB of text`);
    }
    this.all.push(write);
    this.size = size;
  }
}

/** Collects commands for Ledger.applyAll or applyEach. It has the typed writes of a Ledger. */
export class Batch extends Commands<void> {
  private readonly list = new WriteList();

  get length(): number {
    return this.list.all.length;
  }

  protected write(options: Keyed, make: () => Write): void {
    const write = make();
    if ("idempotencyKey" in options) throw new TypeError("only the batch has an idempotencyKey");
    this.list.add(write);
  }
}

export function writesOf(batch: Batch): Write[] {
  if (!(batch instanceof Batch)) throw new TypeError("want a Batch");
  return [...batch["list"].all];
}

/** Returns the write of each entry of a batch. */
export function entryWrites(entries: readonly NewEntry[]): Write[] {
  const list = new WriteList();
  for (const [i, entry] of entries.entries()) list.add(entryWrite(entry, i));
  return list.all;
}

const statements = (all: Write[]) => all.map((write) => asStatement(write.text)).join("; ");

export const fitsGroup = (all: Write[]) =>
  !all.some((write) => isGroup(write.text)) && utf8(statements(all)).length <= GROUP_TEXT_BYTES_MAX;

/** Returns the body of a batch for the gateway to sign. A journal entry is sent as JSON: the ledger
 * keeps a digest of the texts that the gateway makes of it, which a retry must match. */
export const batchBody = (all: Write[]) => ({
  entries: all.map((w) => (w.path === "/v1/journal" ? w.body : { type: "command", text: w.text })),
});

/** Returns writes as a batch for the gateway to sign, and as a group if the client signs. */
export function batchWrite(all: Write[]): Write {
  const text = `Group { ${statements(all)} }`;
  return { text, method: "POST", path: "/v1/batches", body: batchBody(all) };
}

/** Names the refused entry of a group as the gateway names that of a batch. */
export function nameRefusedEntry(outcome: Outcome, count: number): Outcome {
  const { status, message = "" } = outcome;
  const [prefix = "", statement = 1] = /^statement (\d+) of the group: /.exec(message) ?? [];
  if (status !== "refused" || (!prefix && count > 1)) return outcome;
  const entry = Number(statement) - 1;
  return { ...outcome, entry, message: `entries[${entry}]: ${message.slice(prefix.length)}` };
}
