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

/** Returns a posting that lowers the stored balance of an account. In a new entry, the amount "all"
 * takes what the account has available above its floor, and "fill" as much of that as the entry
 * still lacks. "rest" balances the entry. */
export function debit(account: string, amount: Amount, currency: string): Posting {
  return { account, side: "debit", amount, currency };
}

/** Returns a posting that raises the stored balance of an account. In a new entry, the amount "all"
 * pays what the account owes, and "fill" as much of that as the entry has left. "rest" balances the
 * entry. */
export function credit(account: string, amount: Amount, currency: string): Posting {
  return { account, side: "credit", amount, currency };
}

export interface Keyed {
  /** A call that repeats this key returns the first outcome. */
  idempotencyKey?: string;
}

export interface WriteOptions extends Keyed {
  tags?: Record<string, string>;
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

/** What a write expects of one balance, such as `{ account: "ann", currency: "USD", min:
 * "10" }`. version is compared before the write, and the bounds after it. */
export interface Condition {
  account: string;
  currency: string;
  version?: number;
  /** min and max bound the total of the account and those below it, in the sign of its kind. */
  min?: Amount;
  max?: Amount;
  /** The other bounds are on the account's own credits less its debits. */
  balanceMin?: Amount;
  balanceMax?: Amount;
  availableMin?: Amount;
}

export interface Conditional {
  /** The write is refused unless all of these hold. */
  expect?: readonly Condition[];
}

export interface PostOptions extends EntryOptions, Conditional {
  /** Passes the floor and the status blocked of the debited accounts. */
  force?: boolean;
}

/** An entry for Ledger.postAll. */
export interface NewEntry extends Omit<PostOptions, "idempotencyKey"> {
  postings: readonly Posting[];
}

export interface AccountSettings extends WriteOptions {
  kind?: Kind;
  /** The lowest total of the account and those below it, by currency and in the sign of its kind. */
  min?: "none" | Record<string, Amount>;
  /** The highest such total. */
  max?: "none" | Record<string, Amount>;
  /** The lowest balance, by currency. */
  floor?: "none" | "0" | Record<string, Amount>;
  /** The highest balance, by currency. */
  ceiling?: "none" | Record<string, Amount>;
  /** The only currencies that the account takes. */
  currencies?: "any" | readonly string[];
}

export interface NewAccount extends AccountSettings {
  owner?: string;
  /** An account of the same owner is no error, and stays as it is. */
  ifNotExists?: boolean;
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
  force?: boolean;
  /** The pending entry, captures and refunds of the same payment; absent if it was only posted. */
  life?: PaymentEvent[];
}

/** A step in the life of a payment, such as placed, adjusted, captured or reversed. */
export interface PaymentEvent {
  event: string;
  index: number;
  committed_at: string;
  client?: string;
  reference?: string;
  /** The reference of the entry that it captures or reverses. */
  of?: string;
  force?: boolean;
  expires_at?: string;
  postings: Posting<string>[];
}

/** What an account holds in one currency. book_balance has the sign of the account's kind. */
export interface Balance {
  account: string;
  kind: Kind | null;
  currency: string;
  balance: string;
  book_balance: string;
  /** These four are absent at a date. */
  pending_debits?: string;
  pending_credits?: string;
  /** balance less pending_debits. */
  available?: string;
  /** Counts the changes of balance. */
  version?: number;
}

type PostingJSON = { account: string; debit?: string | null; credit?: string; currency: string };

/** A PostedEntry as the gateway sends it. */
export type EntryJSON = Omit<PostedEntry, "postings" | "tags" | "life"> & {
  tags: Record<string, string> | null;
  postings: PostingJSON[];
  life?: (Omit<PaymentEvent, "postings"> & { postings: PostingJSON[] })[];
};

function postingOf(p: PostingJSON): Posting<string> {
  const side = typeof p.debit === "string" ? "debit" : "credit";
  return { account: p.account, side, amount: p[side]!, currency: p.currency };
}

export function lifeOf(events: EntryJSON["life"]): { life?: PaymentEvent[] } {
  return events ? { life: events.map((e) => ({ ...e, postings: e.postings.map(postingOf) })) } : {};
}

export function postedEntry({ life, ...e }: EntryJSON): PostedEntry {
  return { ...e, tags: e.tags ?? {}, postings: e.postings.map(postingOf), ...lifeOf(life) };
}
