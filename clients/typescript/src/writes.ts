// The typed writes, each as a request to a gateway and as the text of a journal command. Every
// value in a text is either quoted or checked against a pattern, so none is read as syntax.

import { amountText, isSweepWord } from "./amounts.ts";
import { hex, utf8 } from "./bytes.ts";
import { durationText, untilText } from "./deadlines.ts";
import type { AccountChange, AccountSettings, Amount, EntryOptions } from "./journal.ts";
import type { Keyed, NewAccount, Posting, PostOptions } from "./journal.ts";
import { isIdempotent, newestClause, languageOf } from "./language.ts";
import type { AdjustOptions, Amendment, CaptureOptions, Deadline, Part } from "./pending.ts";
import type { EntryName, PendingOptions, RefundOptions, ReverseOptions } from "./pending.ts";
import type { VoidOptions } from "./pending.ts";
import { RULES_CONTROLS, RULES_PARTIES, RULES_PAYMENTS, RULES_SHARES } from "./rules.ts";

export interface Write {
  text: string; // if the client signs
  method: string; // if the gateway signs
  path: string;
  body: object;
  needs?: string; // names the clause that needs the rules version in rules
  rules?: number; // by default 4
  paysAgain?: boolean; // if it is sent twice without an idempotency key
  unset?: string; // names the option, reference or id, that is there but has no value
}

export const CURRENCY = "[A-Z][A-Z0-9]{0,31}";
export const KINDS = "asset|liability|equity|income|expense";
export const STATUSES = "open|blocked|frozen|closed";

const SHORT_ESCAPES: Record<string, string> = { '"': '\\"', "\\": "\\\\", "\n": "\\n" };

/** Returns a text as journal commands take it, byte for byte as the ledger quotes it. */
export function quote(text: string): string {
  if (typeof text !== "string") throw new TypeError(`want a string, not ${text}`);
  if (/\p{Surrogate}/u.test(text)) throw new RangeError("a text has an unpaired surrogate");
  if (text.includes("\0")) throw new RangeError("a text contains a zero byte");
  const escape = (c: string) => SHORT_ESCAPES[c] ?? `\\u{${c.charCodeAt(0).toString(16)}}`;
  return `"${text.replace(/["\\]|[^ -\uffff]|#(?=#CODE)/g, escape)}"`;
}

export const isGroup = (text: string) => text.startsWith("Group") && languageOf(text) === 3;

/** Returns a command, which is no group, as a statement of a group. */
export const asStatement = (text: string) => (languageOf(text) === 3 ? text : `Do ${quote(text)}`);

/** Returns a command as a group that begins with head. */
export function inGroup(head: string, text: string): string {
  return isGroup(text) ? head + text.slice("Group".length) : `${head} { ${asStatement(text)} }`;
}

/** Returns a command as a group with an idempotency key. */
export const withKey = (text: string, key: string) => inGroup(`Group key ${quote(key)}`, text);

/** Refuses unknown options: a misspelled reference would make a retry pay twice. */
export function checkNames(options: object, known: string[]) {
  // A number and an empty list have no keys, so reverse(entry, 30n) would take the whole entry.
  if (Object.prototype.toString.call(options) !== "[object Object]") {
    throw new TypeError(`want an object of options, not ${options}`);
  }
  for (const name of Object.keys(options)) {
    if (!known.includes(name)) throw new TypeError(`there is no option ${name}`);
  }
}

/** Is checkNames for a write. */
export const checkOptions = (options: object, known: string[]) =>
  checkNames(options, [...known, "idempotencyKey"]);

/** Returns the idempotency key of a call. An undefined key, reference or id most likely comes from
 * a missing field, so it is an error if a retry would then pay again. */
export function keyOf(options: Keyed, all: readonly Write[]): string | undefined {
  const key = options.idempotencyKey;
  const valid = "an idempotency key: 1 to 200 visible ASCII characters";
  if (key !== undefined) return bareWord(key, "[!-~]{1,200}", valid);
  const unsafe = all.find((w) => w.paysAgain && (w.unset || "idempotencyKey" in options));
  if (!unsafe) return undefined;
  const name = unsafe.unset ?? "idempotencyKey";
  throw new TypeError(`${name} has no value, so a retry would pay again: set it, or leave it out`);
}

/** Refuses an option that is there without a value, if its absence widens the call. */
export function refuseUnset(options: object, name: string, otherwise: string): void {
  const value = (options as Record<string, unknown>)[name];
  if (name in options && (value === undefined || value === null)) {
    throw new TypeError(`${name} is ${value}: set it, or leave it out ${otherwise}`);
  }
}

const NAME_BYTES_MAX = 256;

/** Quotes an account, a client, a reference or the key of a tag. */
export function quoteName(name: string, what: string): string {
  const quoted = quote(name);
  if (name === "") throw new RangeError(`${what} is empty`);
  if (utf8(name).length > NAME_BYTES_MAX) {
    throw new RangeError(`${what} has more than ${NAME_BYTES_MAX} bytes`);
  }
  if (/\p{Cc}/u.test(name)) throw new RangeError(`${what} has a control character`);
  return quoted;
}

export function bareWord(word: string, pattern: string, what: string): string {
  if (typeof word === "string" && new RegExp(`^(${pattern})$`).test(word)) return word;
  throw new RangeError(`"${String(word).slice(0, 80)}" is not ${what}`);
}

export function dateText(date: string): string {
  bareWord(date, "(?!0000)\\d{4}-\\d\\d-\\d\\d", "a date such as 2026-01-31");
  if (new Date(date).toJSON()?.startsWith(date)) return date;
  throw new RangeError(`there is no day ${date}`);
}

/** Returns the members of a plain object in the order of their names' bytes. */
function sorted<T>(object: Record<string, T>): [string, T][] {
  if (Object.prototype.toString.call(object) !== "[object Object]") {
    throw new TypeError(`want a plain object, not ${object}`);
  }
  return Object.entries(object).sort(([a], [b]) => (hex(utf8(a)) < hex(utf8(b)) ? -1 : 1));
}

/** Collects the clauses of a command, in the ledger's canonical order, and their JSON. */
class Clauses {
  private readonly words: string[];
  readonly body: Record<string, unknown> = {};
  needs?: string;
  private rules?: number;

  constructor(verb: string, options: object, known: string[]) {
    this.words = [verb];
    checkOptions(options, known);
  }

  write(method: string, path: string): Write {
    const { words, body, needs, rules } = this;
    return { text: words.join(" "), method, path, body, needs, rules };
  }

  /** Is write for a command that only its reference or its id keeps from being applied twice. */
  payment(path: string, options: EntryOptions): Write {
    const paysAgain = options.reference === undefined && options.id === undefined;
    const unset = paysAgain ? ["reference", "id"].find((name) => name in options) : undefined;
    return { ...this.write("POST", path), paysAgain, unset };
  }

  /** Notes a clause that a rules version adds, unless another clause needs a later one. */
  private require(what: string, rules: number) {
    if (rules >= (this.rules ?? 0)) [this.needs, this.rules] = [what, rules];
  }

  /** Is flag for words that a rules version adds. */
  laterFlag(words: string, field: string, given: boolean | undefined, rules: number) {
    this.flag(words, field, given);
    if (given) this.require(words, rules);
  }

  force(given?: boolean, rules = RULES_PAYMENTS) {
    this.laterFlag("force", "force", given, rules);
  }

  index(index: number) {
    if (typeof index !== "number" || "payment_id" in this.body) {
      throw new TypeError("index is a number, and goes with the entry's reference");
    }
    this.words.push("index", bareWord(String(index), "[1-9]\\d{0,14}", "a log index"));
    this.body.index = index;
    this.require("naming an entry by its index", RULES_PARTIES);
  }

  /** Names the entry of a Reverse, and adds the header. */
  reversal(field: string, entry: EntryName, options: ReverseOptions) {
    const [byID, hasOf] = [typeof entry === "object", options.of !== undefined];
    if (byID && hasOf) throw new TypeError("a payment id names an entry without of");
    if (byID || hasOf) this.require("Reverse with of or a payment id", RULES_PAYMENTS);
    if (typeof entry === "object") {
      checkNames(entry, ["paymentId"]);
      this.name("id", "payment_id", entry.paymentId);
    } else {
      this.name("", field, entry);
    }
    this.amendment(options);
  }

  name(keyword: string, field: string, name: string) {
    this.words.push(`${keyword} ${quoteName(name, field)}`.trimStart());
    this.body[field] = name;
  }

  choice(field: string, word: string | undefined, choices: string) {
    if (word === undefined) return;
    this.words.push(field, bareWord(word, choices, `one of ${choices}`));
    this.body[field] = word;
  }

  money(amount: Amount, currency: string): string {
    const text = amountText(amount);
    this.words.push(text, bareWord(currency, CURRENCY, "a currency such as USD"));
    return text;
  }

  limit(field: string, limit: AccountSettings["floor"], choices: string) {
    if (limit === undefined || typeof limit === "string") return this.choice(field, limit, choices);
    const amounts: Record<string, string> = {};
    for (const [currency, amount] of sorted(limit)) {
      this.words.push(field);
      amounts[currency] = this.money(amount, currency);
      this.body[field] = amounts;
    }
  }

  tags(tags: Record<string, string> = {}) {
    for (const [key, value] of sorted(tags)) {
      this.words.push("tag", quoteName(key, "the key of a tag"), quote(value));
      this.body.tags = { ...tags };
    }
  }

  header({ id, reference, date, memo, tags }: EntryOptions) {
    if (id !== undefined) this.name("id", "id", id);
    if (reference !== undefined) this.name("ref", "reference", reference);
    if (date !== undefined) this.words.push("date", (this.body.date = dateText(date)));
    if (memo !== undefined && memo !== "") this.words.push("memo", quote((this.body.memo = memo)));
    this.tags(tags);
  }

  postings(postings: readonly Posting[]) {
    if (!postings.length) throw new RangeError("an entry has no postings");
    this.body.postings = postings.map(({ account, side, amount, currency }, i) => {
      if (i) this.words.push(`${this.words.pop()},`);
      this.words.push(bareWord(side, "debit|credit", "debit or credit"));
      this.words.push(quoteName(account, "account"));
      if (isSweepWord(amount)) {
        this.words.push(amount, bareWord(currency, CURRENCY, "a currency such as USD"));
        return { account, [side]: amount, currency };
      }
      const text = this.money(amount, currency);
      if (text[0] !== "-") return { account, [side]: text, currency };
      throw new RangeError(`${text}: a posting has no sign; swap debit and credit instead`);
    });
    const clause = this.words.some(isSweepWord) && newestClause(this.words.join(" "));
    if (clause) this.require(clause.needs, clause.rules);
  }

  word(word: string) {
    this.words.push(word);
  }

  flag(words: string, field: string, given = false) {
    if (typeof given !== "boolean") throw new TypeError(`${field} is true or false, not ${given}`);
    if (!given) return;
    this.words.push(words);
    this.body[field] = true;
  }

  /** Says whether there is one. */
  deadline({ until, duration }: Deadline): boolean {
    if (until !== undefined && duration !== undefined) {
      throw new RangeError("want until or duration, not both");
    }
    if (until !== undefined) this.name("until", "until", untilText(until));
    if (duration !== undefined) this.words.push("for", (this.body.for = durationText(duration)));
    return until !== undefined || duration !== undefined;
  }

  amendment(options: VoidOptions) {
    if (options.of !== undefined) this.name("of", "of", options.of);
    if (options.index !== undefined) this.index(options.index);
    this.header(options);
  }

  /** Says whether there is one. An empty list of postings is an error, not the whole entry. */
  part({ amount, currency, prorata, postings }: Part): boolean {
    if (amount === undefined && currency === undefined) {
      if (prorata) throw new RangeError("prorata needs the amount to divide");
      if (postings !== undefined) this.postings(postings);
      return postings !== undefined;
    }
    if (amount === undefined || currency === undefined || postings !== undefined) {
      throw new RangeError("want an amount with its currency, or else postings");
    }
    this.words.push("amount");
    const text = this.money(amount, currency);
    if (text[0] === "-") throw new RangeError(`${text}: the amount has no sign`);
    Object.assign(this.body, { amount: text, currency });
    this.laterFlag("prorata", "prorata", prorata, RULES_SHARES);
    return true;
  }

  currencies(currencies: AccountSettings["currencies"]) {
    if (currencies === undefined) return;
    this.needs = "the setting currencies";
    if (currencies === "any") return this.choice("currencies", currencies, "any");
    if (!Array.isArray(currencies) || !currencies.length || new Set(currencies).size < currencies.length) {
      throw new RangeError('currencies: want "any", or a list of one or more different currencies');
    }
    const codes = currencies.map((code) => bareWord(code, CURRENCY, "a currency such as USD")).sort();
    this.words.push("currencies", codes.join(", "));
    this.body.currencies = codes;
  }

  settings({ kind, min, max, floor, ceiling, currencies, tags }: AccountSettings) {
    this.choice("kind", kind, KINDS);
    this.limit("floor", floor, "none|0");
    this.limit("ceiling", ceiling, "none");
    for (const [word, bound] of Object.entries({ min, max })) {
      this.limit(word, bound, "none");
      if (word in this.body) this.require("min or max", RULES_CONTROLS);
    }
    this.currencies(currencies);
    this.tags(tags);
  }
}

const HEADER = ["id", "reference", "date", "memo", "tags"];
const SETTINGS = ["kind", "min", "max", "floor", "ceiling", "currencies", "tags"];
const AMENDMENT = ["of", "reference", "memo"];
const PART = ["amount", "currency", "postings"];
const DEADLINE = ["until", "duration"];

export function post(postings: readonly Posting[], options: PostOptions): Write {
  const c = new Clauses("Post", options, [...HEADER, "force", "expect"]);
  c.header(options);
  c.force(options.force);
  c.postings(postings);
  return c.payment("/v1/journal", options);
}

/** Returns the write of a command of any language. */
export function command(text: string): Write {
  const paysAgain = !isIdempotent(text);
  return { text, method: "POST", path: "/v1/commands", body: { text }, paysAgain, ...needsOf(text) };
}

/** Returns the rules version that a command needs for its computed amounts, if it has any. */
export function needsOf(text: string): Pick<Write, "needs" | "rules"> {
  return newestClause(text) ?? {};
}

export function reverse(reverses: EntryName, options: ReverseOptions): Write {
  const c = new Clauses("Reverse", options, [...HEADER, "of", "index", "force", "expect"]);
  c.reversal("reverses", reverses, options);
  c.force(options.force, RULES_PARTIES);
  return c.write("POST", "/v1/journal/reversals");
}

/** Begins a command about the earlier entry with a reference. */
function about(verb: string, entry: string, options: object, known: string[]): Clauses {
  const c = new Clauses(verb, options, known);
  c.name("", "entry", entry);
  c.needs = verb;
  return c;
}

export function refund(entry: EntryName, options: RefundOptions): Write {
  const known = [...HEADER, ...PART, "prorata", "of", "index", "force", "expect"];
  const c = new Clauses("Reverse", options, known);
  c.needs = "reversing a part of an entry";
  c.reversal("entry", entry, options);
  if (!c.part(options)) throw new RangeError("a refund has an amount or postings; reverse takes back all");
  c.force(options.force, RULES_PARTIES);
  return c.payment("/v1/journal/refunds", options);
}

export function tag(entry: string, key: string, value: string, options: Amendment): Write {
  const c = about("Tag", entry, options, AMENDMENT);
  c.name("", "key", key);
  c.word(quote((c.body.value = value)));
  c.amendment(options);
  return c.write("POST", "/v1/journal/tags");
}

export function postPending(postings: readonly Posting[], options: PendingOptions): Write {
  if (options?.reference === undefined) throw new RangeError("a pending entry needs a reference");
  const known = ["reference", "memo", "tags", ...DEADLINE, "holder", "scheduled", "expect"];
  const c = new Clauses("Post", options, known);
  c.needs = "a pending entry";
  c.header(options);
  c.word("pending");
  if (!c.deadline(options)) {
    if (options.scheduled) throw new RangeError("a scheduled payment needs until or duration");
    for (const name of DEADLINE) refuseUnset(options, name, "to reserve the money without a deadline");
  }
  if (options.holder !== undefined) c.name("holder", "holder", options.holder);
  c.flag("then capture", "scheduled", options.scheduled);
  c.postings(postings);
  return c.write("POST", "/v1/pending");
}

export function capture(entry: string, options: CaptureOptions): Write {
  const known = [...HEADER, ...PART, "prorata", "of", "keep", "force", "expect"];
  const c = about("Capture", entry, options, known);
  c.amendment(options);
  const whole = !c.part(options);
  const unset = PART.find((name) => name in options);
  if (whole && unset) {
    throw new TypeError(
      `${unset} is undefined: set it, or leave it out to capture everything. For an optional ` +
        "amount, write { ...(amount !== undefined && { amount, currency }) }",
    );
  }
  if (whole && options.keep) {
    throw new RangeError("keep needs an amount or postings: without them nothing is left");
  }
  c.flag("keep", "keep", options.keep);
  c.force(options.force);
  const path = "/v1/pending/captures";
  return options.keep || options.force ? c.payment(path, options) : c.write("POST", path);
}

export function adjust(entry: string, options: AdjustOptions): Write {
  const known = [...AMENDMENT, ...PART, "prorata", ...DEADLINE, "expect"];
  const c = about("Adjust", entry, options, known);
  c.amendment(options);
  const hasPart = c.part(options);
  if (!c.deadline(options) && !hasPart) {
    throw new RangeError("adjust needs an amount, postings or a deadline");
  }
  return c.write("POST", "/v1/pending/adjustments");
}

export function voidEntry(entry: string, options: VoidOptions): Write {
  const c = about("Void", entry, options, [...AMENDMENT, "index", "expect"]);
  c.amendment(options);
  return c.write("POST", "/v1/pending/voids");
}

export function openAccount(name: string, options: NewAccount): Write {
  const c = new Clauses("Open", options, [...SETTINGS, "owner", "ifNotExists"]);
  c.name("", "name", name);
  if (options.owner !== undefined) c.name("owner", "owner", options.owner);
  for (const limit of ["min", "max", "ceiling"] as const) {
    refuseUnset(options, limit, "for an account without one");
  }
  refuseUnset(options, "currencies", "for an account that takes any");
  c.settings(options);
  c.laterFlag("if not exists", "if_not_exists", options.ifNotExists, RULES_PARTIES);
  return c.write("POST", "/v1/accounts");
}

export function setAccount(name: string, options: AccountChange): Write {
  const verb = `SetAccount ${quoteName(name, "name")}`;
  const c = new Clauses(verb, options, [...SETTINGS, "status"]);
  c.choice("status", options.status, STATUSES);
  if (options.status === "blocked") c.needs = "the status blocked";
  c.settings(options);
  if (!Object.keys(c.body).length) throw new RangeError("no setting to change");
  const write = c.write("PATCH", `/v1/accounts/${encodeURIComponent(name)}`);
  if (name !== "." && name !== "..") return write;
  // fetch removes these segments from a path, even if they are percent-encoded.
  return { ...write, method: "POST", path: "/v1/commands", body: { text: write.text } };
}
