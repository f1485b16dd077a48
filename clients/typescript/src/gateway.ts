// HTTP requests to a gateway, and their errors.

/** What a gateway says instead of an answer. */
export class Problem extends Error {
  /** The HTTP status; 0 if there is none. */
  status = 0;
  /** The problem's JSON. */
  details: { title?: string; hint?: string; code?: string; reason?: string; entry?: number } = {};
}

/** There is no answer now. What was asked for may have happened: a proxy says this, too. */
export class Unavailable extends Problem {}

/** The command is not in the log and never will be: a verified receipt shows another command under
 * its request number. It is safe to sign it again. */
export class NumberUsed extends Problem {
  override status = 409;
}

/** The gateway says that the request number is too old to be used. No receipt can prove that, so a
 * dishonest gateway may have executed the command. */
export class NumberTooOld extends Problem {
  override status = 409;
}

/** The reference is that of a pending entry, which has moved no money under it.
 * Ledger.lookupPending returns its state. */
export class PendingReference extends Problem {
  override status = 409;
}

/** Nobody said what became of a command: it may be in the ledger, or get there later. Call again
 * with the same reference. Without one, submit(err.payload) sends the same bytes again. If the
 * gateway signs, the payload is empty: repeat the call with err.idempotencyKey. */
export class Unknown extends Error {
  constructor(
    readonly payload: Uint8Array,
    cause: unknown,
    readonly idempotencyKey?: string,
  ) {
    const again = idempotencyKey
      ? `repeat the call with the idempotency key ${JSON.stringify(idempotencyKey)}`
      : "submit the same payload again";
    const advice = `call again with the same reference, or if it has none, ${again}`;
    super(`the command may be in the ledger: ${advice}`, { cause });
  }
}

export const pause = (millis: number) => new Promise((resolve) => setTimeout(resolve, millis));

export const toBase64 = (data: Uint8Array) =>
  btoa(Array.from(data, (byte) => String.fromCharCode(byte)).join(""));

export const fromBase64 = (text: string) => Uint8Array.from(atob(text), (c) => c.charCodeAt(0));

const TIMEOUT_MILLIS = 60_000;

/** A gateway's address and token. */
export class Gateway {
  constructor(
    readonly url: string,
    private readonly token?: string,
  ) {}

  /** Sends a request. key is its Idempotency-Key. */
  async open(path: string, more: RequestInit = {}, key?: string): Promise<Response> {
    const headers: Record<string, string> = { "Content-Type": "application/json" };
    if (this.token) headers.Authorization = `Bearer ${this.token}`;
    if (key) headers["Idempotency-Key"] = key;
    const response = await fetch(this.url + path, { headers, ...more });
    if (response.ok) return response;
    throw problemOf(response.status, await response.text());
  }

  /** Sends a request, with a method if it has a body. */
  send(path: string, body?: unknown, method = "POST", key?: string): Promise<Response> {
    const write = body ? { method, body: JSON.stringify(body) } : {};
    return this.open(path, { ...write, signal: AbortSignal.timeout(TIMEOUT_MILLIS) }, key);
  }

  /** Sends a request as send does, and returns the JSON of the response. */
  async ask<T>(path: string, body?: unknown, method = "POST", key?: string): Promise<T> {
    return (await this.send(path, body, method, key)).json();
  }

  async query(sql: string | Question, values: unknown[]): Promise<unknown[][]> {
    type Answer = { rows: unknown[][]; lacks?: number; warnings?: string[] };
    const answer = await this.ask<Answer>("/v1/query", questionBody(sql, values));
    const { rows, lacks } = answer;
    for (const text of answer.warnings ?? []) {
      console.warn(`juno: ${text}`);
    }
    if (lacks) {
      console.warn(`juno: the result lacks entries 1 to ${lacks}, which are not held there`);
    }
    return rows;
  }
}

/** A SQL statement with its settings. */
export interface Question {
  sql: string;
  /** The log index to read at; without one, the newest. */
  at?: number;
  dialect?: "juno" | "postgres";
  /** A name such as Asia/Tokyo; without one, UTC. */
  timezone?: string;
  /** For queryReceipt: accept a receipt with the setting scope, as a limited token gets it. */
  limited?: boolean;
}

export function questionBody(sql: string | Question, values: unknown[]): Question & { args: unknown[] } {
  const args = values.map((v) => (typeof v === "bigint" ? bigArgument(v) : v));
  const body: Question & { args: unknown[] } = { ...(typeof sql === "string" ? { sql } : sql), args };
  delete body.limited;
  return body;
}

const bigArgument = (n: bigint) => ({
  type: BigInt.asIntN(64, n) === n ? "integer" : "amount",
  value: String(n),
});

function problemOf(status: number, text: string): Problem {
  const Kind = [408, 429].includes(status) || status >= 500 ? Unavailable : Problem;
  const problem = new Kind(`${status}: ${text}`);
  problem.status = status;
  try {
    problem.details = { ...JSON.parse(text) };
  } catch {
    // A proxy does not answer in JSON.
  }
  return problem;
}
