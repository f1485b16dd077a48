// The errors of requests to a gateway.

/** What a gateway says instead of an answer. */
export class Problem extends Error {
  /** The HTTP status; 0 if there is none. */
  status = 0;
  /** The problem's JSON. */
  details: { title?: string; hint?: string; code?: string; reason?: string; entry?: number } = {};
  /** The milliseconds of the header Retry-After. */
  retryAfter = 0;
}

/** The ledger's rules have refused a write, which has changed nothing. details has the outcome, or
 * the gateway's problem if nothing was logged. */
export class Declined extends Problem {
  override status = 422;
  readonly code: string;

  constructor(override details: Problem["details"] & { message?: string; index?: number }) {
    super(`${details.code} ${details.message ?? details.title ?? ""}`);
    this.code = String(details.code);
  }
}

/** There is no answer now. What was asked for may have happened: a proxy says this, too. */
export class Unavailable extends Problem {}

/** The command is not in the log and never will be: a verified receipt shows another command under
 * its request number, or that the ledger has passed that number. It is safe to sign it again. */
export class NumberUsed extends Problem {
  override status = 409;
}

/** The gateway says that the request number is too old to be used. No receipt has proven that, so a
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

export function problemOf(status: number, text: string): Problem {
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

/** Says whether a gateway's problem is the outcome of a command that is in the log. */
export const isLoggedRefusal = (err: unknown): boolean =>
  err instanceof Problem && err.status === 422 && "index" in err.details;

/** Returns a problem that the library has found, in the form of a gateway's. */
export function codedProblem(status: number, code: string, title: string): Problem {
  return Object.assign(new Problem(`${status}: ${title}`), { status, details: { title, code } });
}

/** Says whether a request failed for want of a response. fetch throws TypeError for a connection
 * that breaks. */
export function isLost(err: unknown): boolean {
  const late = err instanceof DOMException && err.name === "TimeoutError";
  return late || err instanceof TypeError || err instanceof Unavailable;
}
