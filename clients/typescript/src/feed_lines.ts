// The types of a line of the feed, which the follower and its checks share.

import type { Hex } from "./bytes.ts";
import type { Balance } from "./journal.ts";
import type { PendingEntry, PendingPosting } from "./pending.ts";

export interface Entry {
  index: number;
  time: string;
  term: string;
  type: string;
  hash: Hex;
  prev_hash: Hex;
  payload_hash: Hex;
  payload?: Hex;
  command?: {
    status: string;
    client?: string;
    /** The name for which the client has signed, such as the token of a gateway's caller. */
    caller?: string;
    key?: Hex;
    request?: number | string;
    text?: string;
    code?: string;
    result?: string;
  };
  /** What a journal command or a scheduled payment posted; with `journal: "all"`, what any command
   * did. */
  journal?: JournalEntry[];
  /** With `journal: "all"`: what happened to pending entries. Captures are in journal. */
  pending?: PendingEvent[];
  /** With `pending: "all"`: every change of a pending entry. */
  pending_changes?: PendingChange[];
  /** With `balances: true`: the balances that the entry left, which may be none. */
  balances?: Balance[];
}

export interface PendingChange extends Omit<PendingEvent, "event"> {
  event: PendingEvent["event"] | "captured" | "failed";
  holder: string;
  /** These are as after the change. */
  state: PendingEntry["state"];
  expires_at?: string;
  scheduled?: boolean;
  /** Why a scheduled payment has failed. */
  code?: string;
  /** delta is the change of the pending amount; captured and released are of this change. */
  postings: (PendingPosting & { delta: string })[];
}

export interface PendingEvent {
  event: "placed" | "adjusted" | "voided" | "expired";
  reference: string;
  /** The client that placed the pending entry. */
  actor: string;
}

export interface JournalEntry {
  reference?: string;
  date: string;
  memo?: string;
  tags?: Record<string, string>;
  reverses?: string;
  /** The reference of the pending entry that it captures, and the client that placed that. */
  captures?: string;
  captures_actor?: string;
  /** With `pending: "all"`: the client of the reversed entry if that is another, and force. */
  reverses_actor?: string;
  force?: boolean;
  postings: { account: string; side: "debit" | "credit"; amount: string; currency: string }[];
}
