// The client of a ledger behind a gateway (juno gateway DIR).

import { batchWrite, entryWrites, fitsGroup, nameRefusedEntry } from "./batches.ts";
import { checkOutcome, fetchReceipt, proveTaken } from "./binding.ts";
import { fixed, join, sized, unhex, utf8, uvarint, want, whole, type Hex } from "./bytes.ts";
import { bindCommand, type Argument, type Call } from "./calls.ts";
import { followLog, type Entry } from "./feed.ts";
import { chainHash, readGenesis } from "./formats.ts";
import { fromBase64, Gateway, NumberTooOld, NumberUsed, Unknown } from "./gateway.ts";
import { PendingReference, Problem, questionBody, type Question } from "./gateway.ts";
import { postedEntry, type AccountChange, type Balance, type EntryJSON } from "./journal.ts";
import type { EntryOptions, NewAccount, NewEntry, PostedEntry, Posting } from "./journal.ts";
import { isIdempotent, onlyLanguageOf } from "./language.ts";
import type { AdjustOptions, Amendment, CaptureOptions, PendingEntry } from "./pending.ts";
import type { PendingOptions, RefundOptions } from "./pending.ts";
import { fetchQueryReceipt } from "./query_binding.ts";
import { UnprovenResult, verify } from "./receipt.ts";
import { requireAtomic } from "./rules.ts";
import { COMMAND, sign, type Key } from "./signatures.ts";
import { ATOMIC_HEAD, farAhead, keyedTexts, LONG_BATCH_MIN } from "./signed_batches.ts";
import { signBatch, submitBatchOnce } from "./signed_batches.ts";
import { newCallTag, newIdempotencyKey, random64, submitOnce } from "./submission.ts";
import { untilKnown, type Outcome } from "./submission.ts";
import { Turns } from "./turns.ts";
import * as writes from "./writes.ts";

export interface Options {
  /** The key that signs commands: readKey. Without one, the gateway signs the typed writes. */
  key?: Key;
  /** If the gateway wants one. */
  token?: string;
  /** The hash of the ledger, if you know it. */
  ledger?: Hex;
}

const TRIES = 8;
const RENUMBERINGS_MAX = 64; // how often one call is signed before it gives up
const NUMBERS_JITTER = 256n; // workers that met under one number continue up to this far apart
const NUMBERS_LAG_MAX = 2048n; // how far a worker may fall behind: half of the ledger's window
const OUTCOMES_KEPT = 1024; // receipt(index) knows the commands of so many outcomes

export class Ledger {
  private next = 1n; // number of the next request
  private atomic = false; // whether the ledger is known to have rules version 4
  private readonly outcomes: Outcome[] = [];
  private readonly turns = new Turns();

  private constructor(
    readonly url: string,
    private readonly gateway: Gateway,
    private readonly key: Key | undefined,
    readonly hash: Hex,
  ) {}

  /** Connects to a gateway, such as http://127.0.0.1:7180. */
  static async open(url: string, options: Options = {}): Promise<Ledger> {
    const gateway = new Gateway(url, options.token);
    const { genesis } = await gateway.ask<{ genesis: string }>("/v1/genesis");
    const hash = whole(fromBase64(genesis), readGenesis).ledger;
    want((options.ledger ?? hash) === hash, `${url} serves ledger ${hash}`);
    const ledger = new Ledger(url, gateway, options.key, hash);
    if (options.key) ledger.next = BigInt((await ledger.numbers()).next_request);
    return ledger;
  }

  /** next_request may be up to 1,024 beyond the highest, to separate new workers. */
  private numbers() {
    type Numbers = { next_request: number; highest_request?: number };
    return this.gateway.ask<Numbers>(`/v1/keys/${this.key!.id}`);
  }

  /** Continues after the client's highest number, if that is at least lag ahead. */
  private async skipUsedNumbers(lag: bigint) {
    const known = await this.numbers();
    const highest = BigInt(known.highest_request ?? known.next_request - 1);
    if (highest - this.next >= lag) this.next = highest + 1n + (random64() % NUMBERS_JITTER);
  }

  /** Returns the bytes of a command. They can be submitted again and again, and run once. */
  sign(text: string, language = onlyLanguageOf(text), expires = 0): Uint8Array {
    const { key } = this;
    if (!key) throw new Error("a command has to be signed: open the ledger with a key");
    const numbers = join(uvarint(this.next++), uvarint(expires || newCallTag()), fixed(language, 1));
    const body = join(fixed(0x0100, 2), unhex(key.id), numbers, sized(utf8(text)));
    return join(body, sign(key, COMMAND, this.hash, body));
  }

  /** Returns what became of a signed command or batch. Throws Problem if it is not in the log, and
   * Unknown if nobody answers within some seconds. */
  async submit(payload: Uint8Array, tries = TRIES): Promise<Outcome> {
    const unknown = (cause: unknown) => new Unknown(payload, cause);
    const taken = () => proveTaken(this.gateway, this.hash, payload);
    const once = payload[0] === ATOMIC_HEAD ? submitBatchOnce : submitOnce;
    const outcome = await untilKnown(() => once(this.gateway, payload, taken), tries, unknown);
    if (this.outcomes.push({ ...outcome }) > OUTCOMES_KEPT) this.outcomes.shift();
    return outcome;
  }

  /** Signs a command and submits it. It signs again only if that cannot execute the command twice:
   * another one provably has its number, or it has a reference. */
  async send(text: string, tries?: number): Promise<Outcome> {
    const attempt = () => this.submit(this.sign(text), tries);
    return this.turns.take(false, () => this.renumbering(text, attempt));
  }

  /** Repeats an attempt, which signs and submits what begins with text, as send describes. */
  private async renumbering(text: string, attempt: () => Promise<Outcome>): Promise<Outcome> {
    for (let signed = 1; ; signed++) {
      const lag = signed === 1 ? NUMBERS_LAG_MAX : 0n;
      if (this.key) await this.skipUsedNumbers(lag).catch(() => {}); // submit reports failures
      try {
        return await attempt();
      } catch (err) {
        const safe = err instanceof NumberUsed || (err instanceof NumberTooOld && isIdempotent(text));
        if (!safe || signed === RENUMBERINGS_MAX) throw err;
      }
    }
  }

  /** Is send for an atomic batch. */
  private sendBatch(key: Key, plain: string[], given?: string): Promise<Outcome> {
    writes.checkIdempotencyKey(given);
    const texts = keyedTexts(plain, given ?? newIdempotencyKey());
    const long = texts.length >= LONG_BATCH_MIN;
    const attempt = async () => {
      const first = long ? farAhead(this.next) : this.next;
      const end = first + BigInt(texts.length);
      if (!long) this.next = end;
      const outcome = await this.submit(signBatch(key, this.hash, first, texts));
      if (this.next < end) this.next = end; // only now: a later number would outdate the batch
      return outcome;
    };
    return this.turns.take(long, () => this.renumbering(texts[0]!, attempt));
  }

  private async requireAtomic(what: string) {
    this.atomic ||= await requireAtomic(this.gateway, what);
  }

  private async write(write: writes.Write, given?: string): Promise<Outcome> {
    const { text, method, path, body, needs } = write;
    writes.checkIdempotencyKey(given);
    if (needs) await this.requireAtomic(needs);
    if (this.key) return this.send(given ? writes.withKey(text, given) : text);
    const key = given ?? newIdempotencyKey();
    const unknown = (cause: unknown) => new Unknown(new Uint8Array(), cause, key);
    return untilKnown(() => this.gateway.ask<Outcome>(path, body, method, key), TRIES, unknown);
  }

  /** Posts a journal entry. With a reference, a repeated call returns the first outcome. */
  async post(postings: readonly Posting[], options: EntryOptions = {}): Promise<Outcome> {
    return this.write(writes.post(postings, options), options.idempotencyKey);
  }

  /** Posts up to 110,000 journal entries, all or none. If one is refused, the outcome's entry is
   * its place. */
  async postAll(
    entries: readonly NewEntry[],
    options: { idempotencyKey?: string } = {},
  ): Promise<Outcome> {
    writes.checkOptions(options, []);
    const all = entryWrites(entries);
    if (this.key && !fitsGroup(all)) {
      const texts = all.map((write) => write.text);
      return this.sendBatch(this.key, texts, options.idempotencyKey);
    }
    const outcome = await this.write(batchWrite(all), options.idempotencyKey);
    return this.key ? nameRefusedEntry(outcome, entries.length) : outcome;
  }

  /** Sends a journal command or calls a function, with an argument in the place of each ?:
   * `call("Post ref ? run transfer!(?, ?, 'USD', ?)", "order-17", "alice", "bob", 10n)`. */
  async call(command: string | Call, ...args: Argument[]): Promise<Outcome> {
    const given = typeof command === "string" ? { text: command } : command;
    writes.checkOptions(given, ["text"]);
    const text = bindCommand(given.text, args);
    const write = { text, method: "POST", path: "/v1/commands", body: { text } };
    return this.write(write, given.idempotencyKey);
  }

  /** Posts the entry whose reference is reverses, with debit and credit swapped. */
  async reverse(reverses: string, options: EntryOptions = {}): Promise<Outcome> {
    return this.write(writes.reverse(reverses, options), options.idempotencyKey);
  }

  /** Reverses a part of an entry: an amount, or postings with the sides of the refund. */
  async refund(entry: string, options: RefundOptions): Promise<Outcome> {
    return this.write(writes.refund(entry, options), options.idempotencyKey);
  }

  /** Sets a tag of a journal entry or a pending entry. An empty value removes it. */
  async tag(entry: string, key: string, value: string, options: Amendment = {}): Promise<Outcome> {
    return this.write(writes.tag(entry, key, value, options), options.idempotencyKey);
  }

  /** Reserves the money of an entry. It changes no balance. */
  async postPending(postings: readonly Posting[], options: PendingOptions): Promise<Outcome> {
    return this.write(writes.postPending(postings, options), options.idempotencyKey);
  }

  /** Posts the pending entry whose reference is entry, or a part of it. */
  async capture(entry: string, options: CaptureOptions = {}): Promise<Outcome> {
    return this.write(writes.capture(entry, options), options.idempotencyKey);
  }

  /** Sets what is pending of an entry from now on, its deadline, or both. */
  async adjust(entry: string, options: AdjustOptions): Promise<Outcome> {
    return this.write(writes.adjust(entry, options), options.idempotencyKey);
  }

  /** Releases all that is left of a pending entry. */
  async void(entry: string, options: Amendment = {}): Promise<Outcome> {
    return this.write(writes.voidEntry(entry, options), options.idempotencyKey);
  }

  /** Creates an account. */
  async openAccount(name: string, options: NewAccount = {}): Promise<Outcome> {
    return this.write(writes.openAccount(name, options), options.idempotencyKey);
  }

  /** Changes the given settings of an account. A tag with an empty value is removed. */
  async setAccount(name: string, options: AccountChange): Promise<Outcome> {
    return this.write(writes.setAccount(name, options), options.idempotencyKey);
  }

  private get<T>(path: string, parameters: Record<string, string | number | undefined>) {
    const given = Object.entries(parameters).filter(([, value]) => value !== undefined);
    const query = given.map(([name, value]) => `${name}=${encodeURIComponent(value!)}`);
    return this.gateway.ask<T>(`${path}?${query.join("&")}`);
  }

  /** Returns the balances of one account or of all, through a date and at a log index. */
  async balances(
    account?: string,
    options: { date?: string; at?: number } = {},
  ): Promise<Balance[]> {
    if (account === "") throw new RangeError("account is empty");
    type Page = { index: number; balances: Balance[]; next: string | null };
    const date = options.date === undefined ? undefined : writes.dateText(options.date);
    const found: Balance[] = [];
    for (let at = options.at, after: string | undefined; ; ) {
      const page: Page = await this.get<Page>("/v1/balances", { account, date, at, after });
      found.push(...page.balances);
      if (page.next === null) return found;
      [at, after] = [page.index, page.next]; // every page shows the same state
    }
  }

  /** Returns the entries that have a reference, or whose group has it. Throws PendingReference if
   * only a pending entry has it. */
  async lookup(
    reference: string,
    { client, at }: { client?: string; at?: number } = {},
  ): Promise<PostedEntry[]> {
    type Found = { entries: EntryJSON[] };
    try {
      const { entries } = await this.get<Found>("/v1/journal", { reference, client, at });
      return entries.map(postedEntry);
    } catch (err) {
      if (!(err instanceof Problem) || err.status !== 409) throw err;
      const message = `409: ${JSON.stringify(reference)} is a pending entry: see lookupPending`;
      throw Object.assign(new PendingReference(message), { details: err.details });
    }
  }

  /** Returns the pending entries that have a reference, in any state. */
  async lookupPending(
    reference: string,
    { client, at }: { client?: string; at?: number } = {},
  ): Promise<PendingEntry[]> {
    await this.requireAtomic("a pending entry");
    type Found = { entries: (Omit<PendingEntry, "tags"> & Pick<EntryJSON, "tags">)[] };
    const { entries } = await this.get<Found>("/v1/pending", { reference, client, at });
    return entries.map((e) => ({ ...e, tags: e.tags ?? {} }));
  }

  /** Returns the rows. Amounts are texts, exactly as they are: "12.5", "1%3". */
  async query(sql: string | Question, ...args: unknown[]): Promise<unknown[][]> {
    return this.gateway.query(sql, args);
  }

  /** Runs a statement as query does, and returns the text of its receipt; verifyQuery returns the
   * rows. Throws Refused unless it proves this statement with these arguments and settings. */
  async queryReceipt(sql: string | Question, ...args: unknown[]): Promise<string> {
    const limited = typeof sql !== "string" && sql.limited === true;
    return fetchQueryReceipt(this.gateway, this.hash, questionBody(sql, args), limited);
  }

  /** Returns the text of the receipt of an entry; verify says what it proves. Throws Refused if it
   * is of another entry, or contradicts a recent outcome that has this index. */
  async receipt(index: number): Promise<string> {
    const { text, r } = await fetchReceipt(this.gateway, this.hash, index);
    for (const outcome of this.outcomes.filter((o) => Number(o.index) === Number(index))) {
      await checkOutcome(this.gateway, this.hash, r, outcome);
    }
    return text;
  }

  /** Proves that the command that was sent is in the log, with the result of its outcome. Returns
   * the sentences of verify, or throws Refused. */
  async prove(outcome: Outcome, witnesses: string[] = [], least?: number): Promise<string[]> {
    if (!outcome.command) {
      throw new RangeError("the gateway signed this command: verify its receipt instead");
    }
    const { text, r } = await fetchReceipt(this.gateway, this.hash, outcome.index);
    await checkOutcome(this.gateway, this.hash, r, outcome);
    const said = verify(text, this.hash, witnesses, least);
    if (!r.result) throw new UnprovenResult("the receipt holds no result", said);
    return said;
  }

  /** Yields every entry from one on, for ever. Throws Refused if one is left out, or differs from
   * the bytes that its hash covers. proveEntry shows that the chain is the ledger's. With
   * `journal: "all"`, every entry that moved money has its postings. */
  follow(index = 1, { journal }: { journal?: "all" } = {}): AsyncGenerator<Entry, never> {
    if (journal !== undefined && journal !== "all") throw new TypeError('journal: want "all"');
    return followLog(this.gateway, this.hash, index, journal === "all");
  }

  /** Proves that an entry from follow is in the log, and with it all that were yielded before it.
   * Returns the sentences of verify, or throws Refused. */
  async proveEntry(entry: Entry, witnesses: string[] = [], least?: number): Promise<string[]> {
    const { text, r } = await fetchReceipt(this.gateway, this.hash, entry.index);
    const same = chainHash(r.before, r.entry.index, r.entry) === entry.hash;
    want(same, `entry ${entry.index} of the feed is not the ledger's`);
    return verify(text, this.hash, witnesses, least);
  }
}
