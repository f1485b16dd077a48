// The gateways of one ledger, and the conditions under which one stands in for another.

import { Unavailable } from "./errors.ts";

/** What the calls know of one gateway. Times are those of performance.now. */
class Health {
  answeredAt = -Infinity;
  /** When a probe last began, and last failed. */
  probedAt = -Infinity;
  downAt = -Infinity;
  /** When a response last had the header Juno-Unfit. */
  unfitAt = -Infinity;
  /** The cancelled calls since the last response. */
  cancellations = 0;
  countedAt = -Infinity;

  answered(): void {
    this.answeredAt = performance.now();
    this.cancellations = 0;
  }
}

/** Calls use one address until it fails, and then the next. */
export class Addresses {
  readonly urls: string[];
  current: string;
  /** The headers of GET /v1/genesis. */
  readonly identities = new Map<string, Headers>();
  private readonly healths: Map<string, Health>;
  private ledger?: string;
  private signer?: string;

  constructor(urls: string | readonly string[]) {
    this.urls = Array.isArray(urls) ? [...new Set(urls)] : [urls as string];
    if (!this.urls.length || this.urls.some((url) => url === undefined || url === null)) {
      throw new TypeError("want the URL of a gateway, or a list of them");
    }
    this.current = this.urls[0]!;
    this.healths = new Map(this.urls.map((url) => [url, new Health()]));
  }

  health(url: string): Health {
    return this.healths.get(url)!;
  }

  /** Returns the other addresses, in the order in which they are tried. */
  after(url: string): string[] {
    const place = this.urls.indexOf(url);
    return [...this.urls.slice(place + 1), ...this.urls.slice(0, place)];
  }

  failed(url: string): void {
    this.health(url).cancellations = 0;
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
