// Orders the writes of one Ledger, so that a long batch does not outdate the numbers of others.

import type { Limit } from "./retries.ts";

/** So many calls hold request numbers at once, far fewer than the ledger's window has. */
const RUNNING_MAX = 256;

interface Turn {
  alone: boolean;
  begin: () => void;
}

/** Lets calls run together, or one alone, in the order of their arrival. */
export class Turns {
  private readonly waiting = new Set<Turn>();
  private readonly running = new Set<Turn>();

  async take<T>(alone: boolean, limit: Limit, call: () => Promise<T>): Promise<T> {
    const turn: Turn = { alone, begin: () => {} };
    const begun = new Promise<void>((resolve) => (turn.begin = resolve));
    this.waiting.add(turn);
    this.admit();
    try {
      await limit.wait(begun);
      return await call();
    } finally {
      this.waiting.delete(turn);
      this.running.delete(turn);
      this.admit();
    }
  }

  private admit(): void {
    for (const turn of this.waiting) {
      const [oldest] = this.running;
      if (oldest && (oldest.alone || turn.alone || this.running.size === RUNNING_MAX)) return;
      this.waiting.delete(turn);
      this.running.add(turn);
      turn.begin();
    }
  }
}
