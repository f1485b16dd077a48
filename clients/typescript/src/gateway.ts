// HTTP requests to a gateway. fetch keeps the connections open for further requests.

import type { Addresses } from "./addresses.ts";
import { isLoggedRefusal, isLost, Problem, problemOf, Unavailable } from "./errors.ts";
import { Failover, type Exchange } from "./failover.ts";
import { isOverload, retryAfterOf, type Limit } from "./retries.ts";

export const toBase64 = (data: Uint8Array) =>
  btoa(Array.from(data, (byte) => String.fromCharCode(byte)).join(""));

export const fromBase64 = (text: string) => Uint8Array.from(atob(text), (c) => c.charCodeAt(0));

export interface QueryResult {
  head: { index: number };
  columns: { name: string }[];
  rows: unknown[][];
  lacks?: number;
  warnings?: string[];
}

/** What calls ask of a gateway besides their arguments. */
export interface Wishes {
  /** Gives an applied outcome the balances that its write left. */
  balances?: boolean;
  /** With "local", one node answers reads, also during an outage, and may lack acknowledged writes. */
  read?: "quorum" | "local";
}

const withParameter = (path: string, parameter: string) =>
  path + (path.includes("?") ? "&" : "?") + parameter;

/** The addresses of a ledger's gateways, a token, and the limit of calls. */
export class Gateway {
  constructor(
    readonly addresses: Addresses,
    private readonly token: string | undefined,
    readonly limit: Limit,
    private readonly wishes: Wishes = {},
  ) {}

  withLimit(limit: Limit, wishes: Wishes = {}): Gateway {
    const { balances = this.wishes.balances, read = this.wishes.read } = wishes;
    return new Gateway(this.addresses, this.token, limit, { balances, read });
  }

  get failover(): Failover {
    const isFit: Exchange<boolean> = async (url, signal) => {
      const body = await (await this.request(url, "/livez?verbose=1", { signal })).text();
      try {
        return !(JSON.parse(body) as { unfit?: string }).unfit;
      } catch {
        return true; // A proxy may answer in its place.
      }
    };
    return new Failover(this.addresses, isFit, this.limit);
  }

  /** Sends a GET, and returns the response before its body has arrived, and its gateway. */
  open(path: string): Promise<{ url: string; response: Response }> {
    const exchange = this.checked(false, async (url, signal) => ({
      url,
      response: await this.request(url, path, { signal }),
    }));
    return this.failover.send(exchange, false);
  }

  /** Sends a request, with a method if it has a body. key is its Idempotency-Key. The request must
   * be idempotent: if a gateway seems to hang, the next one gets it too. */
  async send(path: string, body?: unknown, method = "POST", key?: string) {
    const write = body ? { method, body: JSON.stringify(body) } : {};
    const writes = Boolean(body) && !path.startsWith("/v1/query");
    const exchange = this.checked(key !== undefined, async (url, signal) => {
      const response = await this.request(url, path, { ...write, signal }, key);
      return { headers: response.headers, text: await response.text() };
    });
    return writes ? this.failover.send(exchange, true) : this.failover.read(exchange);
  }

  /** Sends a request as send does, and returns the JSON of the response. */
  async ask<T>(path: string, body?: unknown, method = "POST", key?: string): Promise<T> {
    return JSON.parse((await this.send(path, body, method, key)).text);
  }

  /** Is ask for a write. It asks for the resulting balances too, if they are wanted. It returns a
   * logged refusal as an outcome, because that may belong to another command. */
  async askWrite<T>(path: string, body: unknown, method = "POST", key?: string): Promise<T> {
    if (this.wishes.balances) path = withParameter(path, "balances=1");
    try {
      return await this.ask<T>(path, body, method, key);
    } catch (err) {
      if (!isLoggedRefusal(err)) throw err;
      const outcome = { ...(err as Problem).details, status: "refused" };
      delete outcome.title;
      return outcome as T;
    }
  }

  /** Restricts an exchange to gateways that may stand in for each other. */
  private checked<T>(signs: boolean, exchange: Exchange<T>): Exchange<T> {
    const { addresses } = this;
    const several = addresses.urls.length > 1;
    return async (url, signal) => {
      if (several) addresses.check(url, await this.identity(url, signal), signs);
      return exchange(url, signal);
    };
  }

  private async identity(url: string, signal: AbortSignal): Promise<Headers> {
    const known = this.addresses.identities.get(url);
    try {
      return known ?? (await this.fetchIdentity(url, signal));
    } catch (err) {
      // A standby learns of a new book or token a few seconds after its primary.
      if (!(err instanceof Problem && err.status === 401)) throw err;
      const others = this.addresses.after(url).map((other) => this.fetchIdentity(other, signal));
      await Promise.any(others).catch(() => Promise.reject(err));
      throw new Unavailable(`${url} does not know the token yet`, { cause: err });
    }
  }

  private async fetchIdentity(url: string, signal: AbortSignal): Promise<Headers> {
    const response = await this.request(url, "/v1/genesis", { signal });
    await response.text();
    this.addresses.identities.set(url, response.headers);
    return response.headers;
  }

  /** Sends one request to one gateway, and throws the Problem of a status that is no success. */
  async request(
    url: string,
    path: string,
    more: RequestInit,
    key?: string,
  ): Promise<Response> {
    const headers: Record<string, string> = { "Content-Type": "application/json" };
    if (this.token) headers.Authorization = `Bearer ${this.token}`;
    if (key) headers["Idempotency-Key"] = key;
    const response = await fetch(String(url).replace(/\/+$/, "") + path, { headers, ...more });
    if (response.headers.has("Juno-Unfit")) this.addresses.health(url).unfitAt = performance.now();
    if (response.ok) return response;
    const problem = problemOf(response.status, await response.text());
    problem.retryAfter = retryAfterOf(response.headers.get("Retry-After"));
    throw problem;
  }

  /** Repeats a read while the gateway is overloaded. After other failures it tries each address
   * once, and once more if a connection broke, as an idle one can at any time. With a timeout it
   * goes on until then, unless the failure is an internal error. */
  async retryRead<T>(read: (gateway: Gateway) => Promise<T>): Promise<T> {
    const limit = this.limit.started();
    for (let refusals = 0, failures = 0; ; ) {
      try {
        return await read(this.withLimit(limit));
      } catch (err) {
        if (!isLost(err)) throw err;
        const persists = limit.timeout && !(err instanceof Problem && err.status === 500);
        const again = isOverload(err)
          ? await limit.backOff(err, ++refusals)
          : ++failures < this.addresses.urls.length + Number(err instanceof TypeError) ||
            (persists && (await limit.backOff(err, failures)));
        limit.check();
        if (!again) throw err;
      }
    }
  }

  /** Reads a route, without the parameters that are undefined. */
  get<T>(path: string, parameters: Record<string, string | number | undefined> = {}): Promise<T> {
    const given = Object.entries(parameters).filter(([, value]) => value !== undefined);
    const query = given.map(([name, value]) => `${name}=${encodeURIComponent(value!)}`).join("&");
    return this.read<T>(query ? `${path}?${query}` : path);
  }

  /** Runs a query. */
  async run(sql: string | Question, values: unknown[]): Promise<QueryResult> {
    return this.read<QueryResult>("/v1/query", questionBody(sql, values));
  }

  /** Returns the JSON of a read, and prints its warnings. */
  private async read<T>(path: string, body?: unknown): Promise<T> {
    if (this.wishes.read) path = withParameter(path, `read=${this.wishes.read}`);
    const result = await this.retryRead((gateway) => gateway.ask<T>(path, body));
    const { warnings = [], lacks } = result as Partial<QueryResult>;
    for (const text of warnings) {
      console.warn(`juno: ${text}`);
    }
    if (lacks) {
      console.warn(`juno: the result lacks entries 1 to ${lacks}, which are not held there`);
    }
    return result;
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
