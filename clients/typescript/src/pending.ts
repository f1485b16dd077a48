// Pending entries and what is said about earlier entries, as the typed methods take and return them.

import type { Amount, Conditional, EntryOptions, PaymentEvent, Posting } from "./journal.ts";

/** When a pending entry ends: one of the two. */
export interface Deadline {
  /** A string has its zone: "2027-01-08T12:00:00Z". */
  until?: Date | string;
  /** From the commit, in seconds, minutes, hours or days: "7 days". */
  duration?: string;
}

/** A part of an entry: an amount with its currency, or postings. The amount needs prorata unless
 * the entry is one debit and one credit. */
export interface Part {
  amount?: Amount;
  currency?: string;
  /** Divides the amount among the entry's postings, in proportion to what is left of each. */
  prorata?: boolean;
  postings?: readonly Posting[];
}

export interface PendingOptions extends Omit<EntryOptions, "id" | "date">, Deadline, Conditional {
  /** Names the entry when it is captured, adjusted or voided. */
  reference: string;
  /** The client that captures or voids it; by default this one. */
  holder?: string;
  /** Captures the entry at its deadline. Otherwise it expires then. */
  scheduled?: boolean;
}

/** The options of a command about an earlier entry. The reference is the command's own. */
export interface Amendment extends Omit<EntryOptions, "id" | "date" | "tags"> {
  /** The client that posted the earlier entry; by default this one. */
  of?: string;
}

export interface CaptureOptions extends Amendment, EntryOptions, Part, Conditional {
  /** The rest stays pending instead of being released. */
  keep?: boolean;
  /** Is force of a post, and also takes more than is pending, or an entry that has expired. */
  force?: boolean;
}

export interface AdjustOptions extends Amendment, Part, Deadline, Conditional {}

/** The reference of an entry, or the id of one of its payments. */
export type EntryName = string | { paymentId: string };

export interface VoidOptions extends Amendment, Conditional {
  /** The log index of the earlier entry, in place of a client that is hidden. */
  index?: number;
}

export interface ReverseOptions extends VoidOptions, EntryOptions {
  /** Passes the floor and the status blocked of the debited accounts, as for a chargeback. */
  force?: boolean;
}

export interface RefundOptions extends ReverseOptions, Part {}

/** One line of a pending entry. amount is what is still pending. */
export interface PendingPosting extends Posting<string> {
  captured: string;
  released: string;
}

/** A pending entry in the ledger, also after it has ended. */
export interface PendingEntry {
  /** The log index of the command that placed it. */
  index: number;
  client: string | null;
  reference: string;
  holder: string | null;
  state: "pending" | "captured" | "voided" | "expired";
  scheduled: boolean;
  expires_at: string | null;
  memo: string | null;
  tags: Record<string, string>;
  committed_at: string;
  ended_index: number | null;
  /** Why a scheduled payment expired instead of being captured. */
  code: string | null;
  postings: PendingPosting[];
  /** As in a PostedEntry. */
  life?: PaymentEvent[];
}
