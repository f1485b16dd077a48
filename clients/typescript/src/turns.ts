// Orders the writes of one Ledger, so that a long batch does not outdate the numbers of others.

/** Lets calls run together, or one alone. */
export class Turns {
  private readonly running = new Set<Promise<unknown>>();
  private alone: Promise<unknown> | undefined; // the newest call that runs alone

  take<T>(alone: boolean, call: () => Promise<T>): Promise<T> {
    const result = Promise.all(alone ? [...this.running] : [this.alone]).then(call);
    const end = () => this.running.delete(ended);
    const ended: Promise<unknown> = result.then(end, end);
    this.running.add(ended);
    if (alone) this.alone = ended;
    return result;
  }
}
