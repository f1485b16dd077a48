// Leaves a gateway that hangs or has lost its cluster, and waits for one that is slow.
//
// No probe tells them apart for certain. So a request to a suspect gateway stays open while the
// next gateway gets it too, and the first response counts. That is as safe as a retry, which can
// also overtake the request that it repeats.

import type { Addresses } from "./addresses.ts";
import { isLoggedRefusal, isLost, Problem, Unavailable } from "./errors.ts";
import { isOverload, Limit, requestedPause } from "./retries.ts";

const CHECK_MILLIS = 500; // Most responses arrive sooner, and cost no probe.
const PROBE_MILLIS = 2000; // This allows for a TLS handshake with a lost packet on a slow link.
const FEED_SILENCE_MILLIS = 45_000; // An idle feed has an empty line every 15 seconds.
const CANCELLATIONS_TO_LEAVE = 3; // Callers also cancel for reasons of their own.
/** How long a request without a deadline may take, and how long the only feed may be silent. */
const REQUEST_MILLIS_MAX = 60_000;

export type Exchange<T> = (url: string, signal: AbortSignal) => Promise<T>;

/** One exchange with one gateway. */
class Attempt<T> {
  readonly began = performance.now();
  readonly controller = new AbortController();
  readonly patience: number;
  readonly result: Promise<T>;
  readonly ended: Promise<{ attempt: Attempt<T>; error?: unknown }>;

  constructor(
    readonly url: string,
    exchange: Exchange<T>,
    limit: Limit,
  ) {
    this.patience = limit.started().left / 2;
    const [step, most] = [exchange(url, this.controller.signal), limit.timeout];
    this.result = limit.wait(step, most ?? REQUEST_MILLIS_MAX, () => this.controller.abort());
    this.ended = this.result.then(
      () => ({ attempt: this }),
      (error: unknown) => ({ attempt: this, error }),
    );
  }
}

/** Sends the requests of a call to one or more gateways. isFit probes /livez of an address. */
export class Failover {
  constructor(
    private readonly addresses: Addresses,
    private readonly isFit: Exchange<boolean>,
    private readonly limit: Limit,
  ) {}

  /** Returns the first response that exchange gets from an address. */
  async send<T>(exchange: Exchange<T>, writes: boolean): Promise<T> {
    const { attempt, error, repeated } = await this.answer(exchange);
    if (repeated && writes && error instanceof Problem && !isLoggedRefusal(error)) {
      const message = `${attempt.url} refuses a write that another may execute`;
      throw new Unavailable(message, { cause: error });
    }
    return attempt.result;
  }

  /** Is send for a read. An unfit node may lack acknowledged writes, so its response counts only if
   * no other address gives a better one. */
  async read<T>(exchange: Exchange<T>): Promise<T> {
    const { addresses, limit } = this;
    const began = performance.now();
    let stale: Attempt<T> | undefined;
    for (let tries = addresses.urls.length; tries > 0; tries--) {
      let attempt: Attempt<T>;
      try {
        ({ attempt } = await this.answer(exchange));
      } catch (err) {
        limit.signal?.throwIfAborted();
        if (!stale || !isLost(err) || isOverload(err)) throw err;
        continue;
      }
      if (addresses.health(attempt.url).unfitAt < began) return attempt.result;
      if (attempt.url === stale?.url) break;
      stale ??= attempt;
      addresses.failed(attempt.url);
    }
    addresses.current = stale!.url;
    return stale!.result;
  }

  /** Runs race from the current address, and chooses the address of later calls. */
  private async answer<T>(exchange: Exchange<T>) {
    const { addresses, limit } = this;
    limit.check();
    const original = new Attempt(addresses.current, exchange, limit);
    if (addresses.urls.length === 1) return { attempt: original, error: null, repeated: false };
    const answer = await this.race(original, exchange);
    addresses.health(answer.attempt.url).answered();
    if (answer.attempt !== original) addresses.failed(original.url);
    if (answer.repeated) addresses.current = answer.attempt.url;
    return answer;
  }

  /** Returns the attempt that was answered, and whether there was another. */
  private async race<T>(original: Attempt<T>, exchange: Exchange<T>) {
    const { addresses, limit } = this;
    const spares = addresses.after(original.url).map((url) => ({ url, freeAt: 0 }));
    let [running, repeated] = [[original], false];
    try {
      for (;;) {
        const trust = Math.max(...running.map((a) => this.trust(a.url, a.patience, a.began)));
        const spare = spares.findIndex(({ freeAt }) => freeAt <= performance.now());
        // Attempts end with the original one, or two hung gateways would alternate for ever.
        if (!trust && running.includes(original) && spare >= 0) {
          limit.check();
          running.push(new Attempt(spares.splice(spare, 1)[0]!.url, exchange, limit));
          repeated = true;
        }
        const next = Promise.race(running.map((a) => a.ended));
        const ended = await within(next, Math.min(trust || Infinity, CHECK_MILLIS));
        if (!ended) continue;
        const { attempt, error } = ended;
        running = running.filter((a) => a !== attempt);
        if ("error" in ended) limit.signal?.throwIfAborted();
        if (!isLost(error)) return { attempt, error, repeated };
        if (!running.length) throw error;
        if (!isOverload(error)) addresses.failed(attempt.url);
        const rest = Math.max(requestedPause(error), CHECK_MILLIS);
        spares.push({ url: attempt.url, freeAt: performance.now() + rest });
      }
    } catch (err) {
      if (!isLost(err)) this.countCancellation(original.url, original.began);
      else if (!isOverload(err)) addresses.failed(original.url);
      throw err;
    } finally {
      for (const attempt of running) attempt.controller.abort();
    }
  }

  /** Waits for the next bytes of a feed, unless its gateway becomes suspect. */
  async readFeed<T extends object>(url: string, read: Promise<T>): Promise<T> {
    const limited = this.limit.wait(read, REQUEST_MILLIS_MAX);
    if (this.addresses.urls.length === 1) return limited;
    const since = performance.now();
    do {
      const result = await within(limited, CHECK_MILLIS);
      if (result) return result;
    } while (this.trust(url, FEED_SILENCE_MILLIS, since));
    this.addresses.failed(url);
    throw new Unavailable(`the feed of ${url} is silent`);
  }

  /** Returns the milliseconds until a gateway that is awaited since a time becomes suspect.
   * Patience limits them, because /livez also answers while a disk hangs. */
  private trust(url: string, patience: number, since: number): number {
    const waited = performance.now() - since;
    if (waited >= CHECK_MILLIS) void this.probe(url);
    return this.addresses.health(url).downAt > since ? 0 : Math.max(patience - waited, 0);
  }

  private countCancellation(url: string, began: number): void {
    const health = this.addresses.health(url);
    // Calls that are cancelled together count once.
    if (began >= health.countedAt) {
      health.cancellations++;
      health.countedAt = performance.now();
    }
    if (health.cancellations >= CANCELLATIONS_TO_LEAVE) this.addresses.failed(url);
    void this.probe(url);
  }

  /** All calls share a probe, so it has neither the deadline nor the signal of one. */
  private async probe(url: string): Promise<void> {
    const [health, began] = [this.addresses.health(url), performance.now()];
    if (began < health.probedAt + PROBE_MILLIS) return;
    health.probedAt = began;
    const passed = await new Attempt(url, this.isFit, new Limit(PROBE_MILLIS)).result.catch(
      // Other statuses come from proxies that do not forward /livez.
      (error: unknown) => error instanceof Problem && ![502, 504].includes(error.status),
    );
    if (passed || health.answeredAt >= began) return;
    this.addresses.failed(url);
    health.downAt = performance.now();
  }
}

/** Returns the result of a step, or undefined if it takes longer. */
function within<T>(step: Promise<T>, millis: number): Promise<T | undefined> {
  let timer: ReturnType<typeof setTimeout>;
  // A timer can fire a millisecond early.
  const late = new Promise<undefined>((resolve) => {
    timer = setTimeout(() => resolve(undefined), millis + 1);
  });
  return Promise.race([step, late]).finally(() => clearTimeout(timer));
}
