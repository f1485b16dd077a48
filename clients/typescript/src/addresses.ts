// The gateways of one ledger, and the conditions under which one stands in for another.

import { Unavailable } from "./errors.ts";

/** Calls use one address until it fails, and then the next. */
export class Addresses {
  readonly urls: string[];
  current: string;
  /** The headers of GET /v1/genesis. */
  readonly identities = new Map<string, Headers>();
  private ledger?: string;
  private signer?: string;

  constructor(urls: string | readonly string[]) {
    this.urls = Array.isArray(urls) ? [...new Set(urls)] : [urls as string];
    if (!this.urls.length || this.urls.some((url) => url === undefined || url === null)) {
      throw new TypeError("want the URL of a gateway, or a list of them");
    }
    this.current = this.urls[0]!;
  }

  failed(url: string): void {
    this.identities.delete(url); // it may return with other flags
    if (this.current !== url) return;
    this.current = this.urls[(this.urls.indexOf(url) + 1) % this.urls.length]!;
  }

  /** Requires a gateway to serve the same ledger as the others. If it is to sign, it must do so for
   * the same client and token name, to which references and idempotency keys belong. */
  check(url: string, identity: Headers, signs: boolean): void {
    const ledger = identity.get("Juno-Ledger") ?? "";
    this.ledger ??= ledger;
    if (ledger !== this.ledger) throw new Unavailable(`${url} serves another ledger, ${ledger}`);
    if (!signs) return;
    // A gateway that does not name its signer can stand in only for itself.
    const signer = identity.get("Juno-Signer") ?? `the unnamed signer of ${url}`;
    this.signer ??= signer;
    if (signer === this.signer) return;
    throw new Unavailable(`${url} could pay again: it signs as ${signer}, not as ${this.signer}`);
  }
}
