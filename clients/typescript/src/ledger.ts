// A ledger behind a gateway (juno gateway DIR): commands, queries and the feed.

import { fixed, join, sized, unhex, utf8, uvarint, want, whole, type Hex } from "./bytes.ts";
import { readGenesis } from "./formats.ts";
import { languageOf } from "./language.ts";
import { COMMAND, sign, type Key } from "./signatures.ts";

/** What a gateway says instead of an answer. */
export class Problem extends Error {}

/** There is no answer now. What was asked for may have happened: a proxy says this, too. */
export class Unavailable extends Problem {}

/** Nobody said what became of a command: it may be in the ledger, or get there later. Sign no
 * other one: submit(err.payload) sends the same bytes again, which are executed once. */
export class Unknown extends Error {
  constructor(
    readonly payload: Uint8Array,
    cause: unknown,
  ) {
    super("the command may be in the ledger: submit the same payload again", { cause });
  }
}

export interface Options {
  key?: Key; // that signs commands: readKey
  token?: string; // if the gateway wants one
  ledger?: Hex; // the hash of the ledger, if you know it
}

export interface Outcome {
  status: "applied" | "refused";
  index: number;
  time: string;
  client: string;
  request: string;
  code?: string;
  message?: string;
  value?: string;
  gas?: number;
  replayed?: boolean;
}

export interface Entry {
  index: number;
  time: string;
  term: string;
  type: string;
  hash: Hex;
  prev_hash: Hex;
  payload_hash: Hex;
  command?: { status: string; client?: string; text?: string; code?: string; result?: string };
  journal?: JournalEntry[]; // what a journal command posted
}

export interface JournalEntry {
  reference?: string;
  date: string;
  memo?: string;
  tags?: Record<string, string>;
  reverses?: string;
  postings: { account: string; side: "debit" | "credit"; amount: string; currency: string }[];
}

const pause = (millis: number) => new Promise((resolve) => setTimeout(resolve, millis));

export class Ledger {
  private constructor(
    readonly url: string,
    private readonly options: Options,
    readonly hash: Hex,
    private next: bigint, // number of the next request
  ) {}

  /** Connects to a gateway, such as http://127.0.0.1:7180. */
  static async open(url: string, options: Options = {}): Promise<Ledger> {
    const gateway = new Ledger(url, options, "", 1n);
    const { genesis } = await gateway.ask("/v1/genesis");
    const bytes = Uint8Array.from(atob(genesis), (c) => c.charCodeAt(0));
    const hash = whole(bytes, readGenesis).ledger;
    want((options.ledger ?? hash) === hash, `${url} serves ledger ${hash}`);
    const known = options.key && (await gateway.ask(`/v1/keys/${options.key.id}`));
    return new Ledger(url, options, hash, BigInt(known?.next_request ?? 1));
  }

  private async get(path: string, more: RequestInit = {}): Promise<Response> {
    const { token } = this.options;
    const headers = { "Content-Type": "application/json" };
    const signed = token ? { ...headers, Authorization: `Bearer ${token}` } : headers;
    const answer = await fetch(this.url + path, { headers: signed, ...more });
    if (answer.ok) return answer;
    const { status } = answer;
    const Kind = [408, 429].includes(status) || status >= 500 ? Unavailable : Problem;
    throw new Kind(`${status}: ${await answer.text()}`);
  }

  private async ask(path: string, body?: unknown): Promise<any> {
    const post = body ? { method: "POST", body: JSON.stringify(body) } : {};
    return (await this.get(path, { ...post, signal: AbortSignal.timeout(60_000) })).json();
  }

  /** Returns the bytes of a command. They can be submitted again and again, and run once. */
  sign(text: string, language = languageOf(text), expires = 0): Uint8Array {
    const { key } = this.options;
    if (!key) throw new Error("a command has to be signed: open the ledger with a key");
    const numbers = join(uvarint(this.next++), uvarint(expires), fixed(language, 1));
    const body = join(fixed(0x0100, 2), unhex(key.id), numbers, sized(utf8(text)));
    return join(body, sign(key, COMMAND, this.hash, body));
  }

  /** Returns what became of a signed command. Throws Problem if the gateway refuses it, and
   * Unknown if nobody answers within some seconds. */
  async submit(payload: Uint8Array, tries = 8): Promise<Outcome> {
    const command = btoa(Array.from(payload, (byte) => String.fromCharCode(byte)).join(""));
    let lost: unknown;
    for (let n = 0; n < tries; n++) {
      if (lost) await pause(50 * 2 ** n);
      try {
        return await this.ask("/v1/commands", { command });
      } catch (err) {
        const refused = err instanceof Problem && !(err instanceof Unavailable);
        if (refused && !lost) throw err;
        lost = err;
        if (refused) break; // it is silent about the times before
      }
    }
    throw new Unknown(payload, lost);
  }

  /** Signs a command and submits it. */
  async send(text: string, tries?: number): Promise<Outcome> {
    return this.submit(this.sign(text), tries);
  }

  /** Returns the rows. Amounts are texts, exactly as they are: "12.5", "1%3". */
  async query(sql: string, ...args: unknown[]): Promise<unknown[][]> {
    return (await this.ask("/v1/query", { sql, args })).rows;
  }

  /** Returns the text of the receipt of an entry. verify says what it proves. */
  async receipt(index: number): Promise<string> {
    return (await this.get(`/v1/entries/${index}/receipt`)).text();
  }

  /** Yields every entry from one on, for ever. The chain shows that none is left out. */
  async *follow(index = 1): AsyncGenerator<Entry, never> {
    for (let before: Hex | undefined; ; await pause(1000)) {
      try {
        const answer = await this.get(`/v1/entries?from=${index}&follow=1`);
        for await (const line of lines(answer.body!)) {
          const entry: Entry = JSON.parse(line);
          want((before ?? entry.prev_hash) === entry.prev_hash, `entry ${index} was left out`);
          [before, index] = [entry.hash, entry.index + 1];
          yield entry;
        }
      } catch (err) {
        // The first is what a connection that breaks gives.
        if (!(err instanceof TypeError || err instanceof Unavailable)) throw err;
      }
    }
  }
}

/** Yields the lines of an answer that are not empty. */
async function* lines(body: ReadableStream<Uint8Array>): AsyncGenerator<string> {
  const [reader, decoder] = [body.getReader(), new TextDecoder()];
  try {
    for (let rest = ""; ; ) {
      const { done, value } = await reader.read();
      if (done) return;
      const all = (rest + decoder.decode(value, { stream: true })).split("\n");
      rest = all.pop()!;
      yield* all.filter(Boolean);
    }
  } finally {
    await reader.cancel();
  }
}
