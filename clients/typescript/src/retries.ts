// How long a call may take, and when a request is sent again.

import { Problem } from "./errors.ts";

// The attempts of a call without a deadline. Their pauses take about 25 s, so the call outlasts
// a failover with --promote-after 15s. Each pause is short, because an attempt tries one gateway.
const ATTEMPTS_DEFAULT = 18;
const TIMEOUT_MAX = 86_400_000;
/** A call without a deadline gives up rather than wait more milliseconds. */
export const RETRY_AFTER_MAX = 60_000;

/** Reads Retry-After, which has seconds or a date, as milliseconds. */
export function retryAfterOf(header: string | null): number {
  if (header === null) return 0;
  const millis = /^\d+$/.test(header) ? Number(header) * 1000 : Date.parse(header) - Date.now();
  return millis > 0 ? millis : 0;
}

export const isOverload = (err: unknown): err is Problem =>
  err instanceof Problem && err.status === 429;

/** Returns the Retry-After of the status 429 that has caused an error, if one has. */
export function requestedPause(err: unknown): number {
  if (isOverload(err)) return err.retryAfter;
  return err instanceof Error ? requestedPause(err.cause) : 0;
}

const timedOut = () => new DOMException("the call has timed out", "TimeoutError");

const WAITERS = new WeakMap<AbortSignal, Set<() => void>>();

/** All calls share one listener, because Node warns of a signal that has more than ten. */
function waitersOf(signal: AbortSignal): Set<() => void> {
  const known = WAITERS.get(signal);
  if (known) return known;
  const waiters = new Set<() => void>();
  signal.addEventListener("abort", () => waiters.forEach((wake) => wake()));
  WAITERS.set(signal, waiters);
  return waiters;
}

/** The timeout and the signal of calls. That of a running call also has a deadline. */
export class Limit {
  constructor(
    readonly timeout?: number,
    readonly signal?: AbortSignal,
    private readonly deadline = Infinity,
  ) {
    if (timeout === undefined) return;
    if (typeof timeout !== "number" || !(timeout > 0 && timeout <= TIMEOUT_MAX)) {
      throw new RangeError(`timeout is ${timeout}: want more than 0 ms, and at most a day`);
    }
  }

  /** Sets the deadline, unless an enclosing call has an earlier one. */
  started(): Limit {
    const deadline = performance.now() + (this.timeout ?? Infinity);
    return new Limit(this.timeout, this.signal, Math.min(this.deadline, deadline));
  }

  get left(): number {
    return this.deadline - performance.now();
  }

  /** Throws if the call is aborted or past its deadline. */
  check(): void {
    this.signal?.throwIfAborted();
    if (this.left <= 0) throw timedOut();
  }

  /** Waits for a step of the call, for at most some milliseconds. Then it calls abandon. */
  async wait<T>(step: Promise<T>, most = Infinity, abandon?: () => void): Promise<T> {
    let fail: (reason: unknown) => void = () => {};
    const failed = new Promise<never>((_, reject) => (fail = reject));
    const aborted = () => fail(this.signal?.reason);
    const millis = Math.max(Math.min(most, this.left), 0);
    const timer = millis < Infinity ? setTimeout(() => fail(timedOut()), millis) : undefined;
    const waiters = this.signal && waitersOf(this.signal).add(aborted);
    if (this.signal?.aborted) aborted();
    try {
      return await Promise.race([failed, step]);
    } catch (err) {
      abandon?.();
      throw err;
    } finally {
      clearTimeout(timer);
      waiters?.delete(aborted);
    }
  }

  async pause(millis: number): Promise<void> {
    let timer: ReturnType<typeof setTimeout>;
    const passed = new Promise((resolve) => (timer = setTimeout(resolve, millis)));
    await this.wait(passed, Infinity, () => clearTimeout(timer));
  }

  /** Waits after some failed attempts, unless the call is to give up: then it returns false. */
  async backOff(err: unknown, attempts: number, tries?: number): Promise<boolean> {
    const { left } = this;
    const unlimited = left === Infinity;
    if (attempts >= (tries ?? (unlimited ? ATTEMPTS_DEFAULT : Infinity))) return false;
    const millis = Math.max(50 * 2 ** Math.min(attempts, 5), requestedPause(err));
    if (millis > (unlimited ? RETRY_AFTER_MAX : left)) return false;
    // Callers that were refused together must not all return together.
    const jitter = Math.min(millis / 4, (left - millis) / 2) * Math.random();
    return this.pause(millis + jitter).then(
      () => true,
      () => false,
    );
  }
}
