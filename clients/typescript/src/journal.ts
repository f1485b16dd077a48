// Journal entries, accounts and balances, as the typed methods take and return them.

/** An exact amount: "12.50", the ratio "1%3", or 12n. Never a number, which would round. */
export type Amount = string | bigint;

export type Kind = "asset" | "liability" | "equity" | "income" | "expense";

/** One line of a journal entry. debit and credit make one. */
export interface Posting<A extends Amount = Amount> {
  account: string;
  side: "debit" | "credit";
  amount: A;
  currency: string;
}

/** Returns a posting that lowers the stored balance of an account. */
export function debit(account: string, amount: Amount, currency: string): Posting {
  return { account, side: "debit", amount, currency };
}

/** Returns a posting that raises the stored balance of an account. */
export function credit(account: string, amount: Amount, currency: string): Posting {
  return { account, side: "credit", amount, currency };
}

export interface WriteOptions {
  tags?: Record<string, string>;
  /** A call that repeats this key returns the first outcome. */
  idempotencyKey?: string;
}

export interface EntryOptions extends WriteOptions {
  /** Names the entry's payments, and is unique in the ledger. */
  id?: string;
  /** A call that repeats this reference returns the first outcome. */
  reference?: string;
  /** YYYY-MM-DD; by default the day of the commit, in UTC. */
  date?: string;
  memo?: string;
}

/** An entry for Ledger.postAll. */
export interface NewEntry extends Omit<EntryOptions, "idempotencyKey"> {
  postings: readonly Posting[];
}

export interface AccountSettings extends WriteOptions {
  kind?: Kind;
  /** The lowest balance, by currency. */
  floor?: "none" | "0" | Record<string, Amount>;
  /** The highest balance, by currency. */
  ceiling?: "none" | Record<string, Amount>;
  /** The only currencies that the account takes. */
  currencies?: "any" | readonly string[];
}

export interface NewAccount extends AccountSettings {
  owner?: string;
}

export interface AccountChange extends AccountSettings {
  status?: "open" | "blocked" | "frozen" | "closed";
}

/** An entry that Ledger.lookup found. */
export interface PostedEntry {
  index: number;
  client: string | null;
  /** null if only its group has one. */
  reference: string | null;
  date: string;
  memo: string | null;
  tags: Record<string, string>;
  /** The reference of the entry that this one reverses. */
  reverses: string | null;
  /** The log index of the entry that reverses this one. */
  reversed_by: number | null;
  committed_at: string;
  postings: Posting<string>[];
  /** Absent unless it was posted with one. */
  id?: string;
}

/** What an account holds in one currency. book_balance has the sign of the account's kind. */
export interface Balance {
  account: string;
  kind: Kind | null;
  currency: string;
  balance: string;
  book_balance: string;
  /** These three are absent at a date, and from a gateway of an earlier release. */
  pending_debits?: string;
  pending_credits?: string;
  /** balance less pending_debits. */
  available?: string;
}

/** A PostedEntry as the gateway sends it. */
export type EntryJSON = Omit<PostedEntry, "postings" | "tags"> & {
  tags: Record<string, string> | null;
  postings: { account: string; debit?: string | null; credit?: string | null; currency: string }[];
};

export function postedEntry(e: EntryJSON): PostedEntry {
  const postings = e.postings.map((p): Posting<string> => {
    const side = typeof p.debit === "string" ? "debit" : "credit";
    return { account: p.account, side, amount: p[side]!, currency: p.currency };
  });
  return { ...e, tags: e.tags ?? {}, postings };
}
