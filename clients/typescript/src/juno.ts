// Checks receipts of a Juno ledger, and talks to a ledger over HTTP.
//
// This program follows docs/internals/VERIFIERS.md and shares no code with Juno, so that two
// programs have to be wrong in the same way before you believe something false. Read bytes.ts,
// signatures.ts, formats.ts, proofs.ts, json.ts and receipt.ts in this order: each uses only those
// before it.

export { Batch } from "./batches.ts";
export { Books, type BookStatus, type BookToken, type TokenOptions } from "./books.ts";
export { Newer, Refused, visible, whole, type Hex } from "./bytes.ts";
export type { Argument, Call } from "./calls.ts";
export type { Deal, DealOptions, DealReport, Party } from "./deals.ts";
export { verifyExport } from "./export.ts";
export * as formats from "./formats.ts";
export { languageOf } from "./language.ts";
export type { Entry, JournalEntry, PendingChange, PendingEvent } from "./feed_lines.ts";
export { NumberTooOld, NumberUsed, Problem, Unavailable, Unknown } from "./errors.ts";
export { Declined, PendingReference } from "./errors.ts";
export type { Question } from "./gateway.ts";
export { credit, debit } from "./journal.ts";
export type { AccountChange, Amount, Balance, EntryOptions, Kind } from "./journal.ts";
export type { Condition, PaymentEvent } from "./journal.ts";
export type { NewAccount, NewEntry, PostedEntry, Posting, PostOptions } from "./journal.ts";
export { Ledger, type CallOptions, type Options } from "./ledger.ts";
export type { AccountPosting, OpenHold } from "./lists.ts";
export type { AdjustOptions, Amendment, CaptureOptions, PendingEntry } from "./pending.ts";
export type { PendingOptions, PendingPosting, RefundOptions, ReverseOptions } from "./pending.ts";
export type { VoidOptions } from "./pending.ts";
export { isQueryReceipt, verifyQuery, type ProvenQuery } from "./query_receipt.ts";
export type { Cell, TypedValue } from "./query_values.ts";
export { Scratch } from "./scratch.ts";
export type { Trial } from "./trials.ts";
export type { Outcome } from "./submission.ts";
export { NotApplied, UnprovenResult, verify, verifyAnyResult } from "./receipt.ts";
export { goodSignature, readKey, type Key } from "./signatures.ts";
