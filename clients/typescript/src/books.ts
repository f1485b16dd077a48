// Creates the books of juno gateway --books, and their tokens.

import { Addresses } from "./addresses.ts";
import { hex, type Hex } from "./bytes.ts";
import { isLost, Problem, Unavailable } from "./errors.ts";
import { Gateway } from "./gateway.ts";
import { Limit } from "./retries.ts";
import { checkNames, refuseUnset } from "./writes.ts";

/** A book with the fields of juno status --books. An age of -1 means never. */
export interface BookStatus {
  book: string;
  ledger: Hex;
  state: "ok" | "closed" | "copy" | "full" | "old" | "failed";
  last_index: number;
  backup_index: number;
  backup_age_ms: number;
  archived_index: number;
  archived_age_ms: number;
  problem: string;
}

/** The options of juno token, and the secret. Without one, the secret is random. */
export interface TokenOptions {
  secret?: string;
  accounts?: readonly string[];
  client?: string;
  until?: string | Date;
}

/** A token of a book, with the options that it has. Its secret is not stored. */
export interface BookToken {
  name: string;
  role: "read" | "submit" | "admin";
  accounts?: string[];
  client?: string;
  until?: string;
  monitor?: boolean;
}

const TOKEN_OPTIONS = ["secret", "accounts", "client", "until"];
/** An attempt ends after this many milliseconds. A gateway answers within 15 seconds, and waits 32
 * more after a revocation. */
const ATTEMPT_MAX = 60_000;

/** The books of a gateway, or of a primary and its standby, for a token of juno token --manage.
 *
 * Every call is idempotent, and is repeated while no gateway can answer it. After Unavailable it
 * may have had an effect, so repeat it. */
export class Books {
  private readonly gateway: Gateway;

  /** timeout is in milliseconds. */
  constructor(url: string | readonly string[], options: { token: string; timeout?: number }) {
    checkNames(options, ["token", "timeout"]);
    this.gateway = new Gateway(new Addresses(url), options.token, new Limit(options.timeout));
  }

  /** Creates a book unless it exists, and returns the hash of its ledger. */
  async create(book: string): Promise<Hex> {
    return ((await this.manage("PUT", `/${segment(book)}`)) as { ledger: Hex }).ledger;
  }

  /** Returns all books. */
  async list(): Promise<BookStatus[]> {
    return ((await this.manage("GET", "")) as { books: BookStatus[] }).books;
  }

  /** Returns the tokens of a book. */
  async tokens(book: string): Promise<BookToken[]> {
    return ((await this.manage("GET", `/${segment(book)}/tokens`)) as { tokens: BookToken[] }).tokens;
  }

  /** Gives a book a token in place of any other of that name, and returns its secret. */
  async putToken(
    book: string,
    name: string,
    role: "read" | "submit" | "admin",
    options: TokenOptions = {},
  ): Promise<string> {
    checkNames(options, TOKEN_OPTIONS);
    for (const option of TOKEN_OPTIONS) refuseUnset(options, option, "to get the default");
    const secret = options.secret ?? hex(crypto.getRandomValues(new Uint8Array(20)));
    const path = `/${segment(book)}/tokens/${segment(name)}`;
    await this.manage("PUT", path, JSON.stringify({ ...options, role, secret }));
    return secret;
  }

  /** Revokes a token, and waits until no gateway admits it, which takes 32 seconds with an archive.
   * It throws a Problem with status 404 if the book has none of that name. */
  async revokeToken(book: string, name: string): Promise<void> {
    await this.manage("DELETE", `/${segment(book)}/tokens/${segment(name)}`);
  }

  private async manage(method: string, path: string, body?: string): Promise<unknown> {
    const { addresses } = this.gateway;
    const limit = this.gateway.limit.started();
    for (let failures = 1, uncertain = false; ; failures++) {
      const url = addresses.current;
      const signal = AbortSignal.timeout(Math.ceil(Math.max(Math.min(limit.left, ATTEMPT_MAX), 0)));
      try {
        const response = await this.gateway.request(url, `/-/books${path}`, { method, body, signal });
        return await response.json();
      } catch (err) {
        const problem = err instanceof Problem ? err : undefined;
        // An attempt without a response may have revoked the token.
        if (uncertain && problem?.details.reason === "no_such_token") return undefined;
        if (!isLost(err)) throw err;
        addresses.failed(url);
        uncertain ||= mayHaveActed(err);
        if (failures < addresses.urls.length || (await limit.backOff(err, failures))) continue;
        throw problem ?? new Unavailable(`no gateway has answered: ${String(err)}`, { cause: err });
      }
    }
  }
}

/** Says whether a failed attempt may have changed something. */
function mayHaveActed(err: unknown): boolean {
  if (err instanceof Problem) return err.status !== 503;
  return (err as { cause?: { code?: string } }).cause?.code !== "ECONNREFUSED";
}

/** Returns the name of a book or a token as a part of a path. */
function segment(name: string): string {
  if (typeof name !== "string" || ["", ".", ".."].includes(name)) {
    throw new TypeError(`${JSON.stringify(name)} is not the name of a book or a token`);
  }
  return encodeURIComponent(name);
}
