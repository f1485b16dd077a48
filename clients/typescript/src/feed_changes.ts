// Checks the fields that pending=all adds to a line of the feed, as far as its command states them.
//
// The amounts of a change depend on the state, so only those that a new pending entry states are
// compared.

import type { Statement } from "./feed_journal.ts";
import { expectedActor, isBalanced, isComputed, PENDING_EVENTS } from "./feed_journal.ts";
import { readStatements, sameTotals } from "./feed_journal.ts";
import type { Entry, JournalEntry, PendingChange } from "./feed_lines.ts";

const CHANGE_EVENTS: Record<string, string> = { ...PENDING_EVENTS, Capture: "captured" };

/** Returns a line as it is without pending=all. */
export function withoutAdditions(entry: Entry): Entry {
  const day = entry.time.slice(0, 10);
  const journal = entry.journal?.map((e) => {
    // A late scheduled payment has the date of its deadline.
    const date = !entry.command && e.date < day ? day : e.date;
    return { ...e, date, force: undefined, reverses_actor: undefined };
  });
  return { ...entry, journal, pending_changes: undefined };
}

export function additionsMatch(entry: Entry, signed?: { language: number; text: string }): boolean {
  const [journal, changes] = [entry.journal ?? [], entry.pending_changes ?? []];
  if (signed?.language !== 3) {
    const ended: unknown[] = (entry.pending ?? []).map((e) => ["expired", e.reference, e.actor]);
    if (!signed) ended.push(...journal.map((e) => ["captured", e.captures, e.captures_actor]));
    const plain = journal.every((e) => !("force" in e || "reverses_actor" in e));
    return plain && same(changes.map(nameOf), ended);
  }
  // The command was refused or replayed, or is about neither.
  if (!journal.length && !entry.pending) return !changes.length;
  const { client } = entry.command!;
  let [posted, changed] = [0, 0];
  for (const s of readStatements(signed.text, client)) {
    if (s.runs || s.verb === "Do") return true;
    if (!PENDING_EVENTS[s.verb] && !addedFieldsMatch(s, journal[posted++], client)) return false;
    if (CHANGE_EVENTS[s.verb] && !changeMatches(s, changes[changed++])) return false;
  }
  return changed === changes.length;
}

const same = (a: unknown[], b: unknown[]) => JSON.stringify(a) === JSON.stringify(b);

/** The member pending calls a scheduled payment that has failed expired. */
const nameOf = (c: PendingChange) => [c.event.replace("failed", "expired"), c.reference, c.actor];

function addedFieldsMatch(statement: Statement, told?: JournalEntry, client?: string): boolean {
  const actor = told?.reverses_actor ?? client;
  const expected = statement.verb === "Reverse" ? expectedActor(statement, actor) : client;
  return told?.force === statement.force && actor === expected;
}

function changeMatches(statement: Statement, told?: PendingChange): boolean {
  const { verb, target = statement.header.reference, postings } = statement;
  const of = expectedActor(statement, told?.actor);
  if (!told || !same(nameOf(told), [CHANGE_EVENTS[verb], target, of])) return false;
  if (verb !== "pending") return true;
  const isNew = told.postings.every((p) => p.delta === p.amount);
  // A change has one sum for each side, so leave out the sides that have a computed amount.
  const by = ["account", "side", "currency"] as const;
  const swept = postings.filter(isComputed);
  const stated = (all: typeof postings) =>
    all.filter((p) => !swept.some((q) => by.every((name) => p[name] === q[name])));
  return isNew && sameTotals(stated(told.postings), stated(postings), ...by) && isBalanced(told.postings);
}
