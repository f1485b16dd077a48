// A temporary ledger for tests.

import { durationText } from "./deadlines.ts";
import { Ledger, type Options } from "./ledger.ts";
import { readKey, type Key } from "./signatures.ts";
import { checkNames } from "./writes.ts";

/** A line of juno gateway --scratch. */
interface Reply {
  url: string;
  directory: string;
  time: string;
  token?: string;
}

/** Starts a process. Its modules are not imported, so that browsers can load this file. */
function spawnGateway(program: string, words: string[]) {
  if (!globalThis.process?.getBuiltinModule) throw new Error("Scratch needs Node.js");
  const child = process.getBuiltinModule("node:child_process").spawn(program, words);
  const { createInterface } = process.getBuiltinModule("node:readline");
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  let log = "";
  const note = (text: unknown) => (log = (log + text).slice(-2000));
  child.on("error", note);
  child.stdin.on("error", note);
  child.stderr.on("data", note);
  const ended = new Promise((resolve) => child.on("close", resolve));
  return {
    send: (line: string) => void child.stdin.write(line + "\n"),
    async reply(): Promise<Reply> {
      const { done, value } = await lines.next();
      if (!done) return JSON.parse(value);
      await ended;
      throw new Error(`the scratch ledger has stopped: ${log}`);
    },
    async stop(): Promise<void> {
      child.stdin.end();
      await ended;
    },
  };
}

/** A new ledger behind a gateway, with a clock that moves only when the test advances it. */
export class Scratch {
  private constructor(
    private readonly gateway: ReturnType<typeof spawnGateway>,
    private readonly clients: readonly string[],
    private newest: Reply,
  ) {}

  /** Starts the program juno. The first client is the operator, as whom the gateway signs for
   * callers without a key. */
  static async start(
    clients: readonly string[] = ["operator"],
    options: { program?: string } = {},
  ): Promise<Scratch> {
    checkNames(options, ["program"]);
    const { program = "juno" } = options;
    if (!Array.isArray(clients) || !clients.length) throw new TypeError("want a list of clients");
    const words = ["gateway", "--scratch", clients.join(","), "--sign-as", clients[0]];
    const gateway = spawnGateway(program, words);
    return new Scratch(gateway, clients, await gateway.reply());
  }

  get url(): string {
    return this.newest.url;
  }

  /** The token that callers need outside Linux, where the gateway cannot tell who has connected. */
  get token(): string | undefined {
    return this.newest.token;
  }

  get now(): Date {
    return new Date(this.newest.time);
  }

  key(client: string): Key {
    if (!this.clients.includes(client)) {
      throw new RangeError(`there is no client ${client}: want one of ${this.clients.join(", ")}`);
    }
    const { readFileSync } = process.getBuiltinModule("node:fs");
    return readKey(readFileSync(`${this.newest.directory}/keys/${client}.key`, "utf8"));
  }

  /** Connects with the key of a client. */
  async ledger(client: string, options: Options = {}): Promise<Ledger> {
    const token = this.token === undefined ? {} : { token: this.token };
    return Ledger.open(this.url, { ...token, ...options, key: this.key(client) });
  }

  /** Moves the clock by a duration such as "7 days", and waits until the pending entries that are
   * due by then have ended. */
  async advance(duration: string): Promise<void> {
    this.gateway.send(`advance ${durationText(duration)}`);
    this.newest = await this.gateway.reply();
  }

  /** Stops the gateway, which deletes the ledger. */
  close(): Promise<void> {
    return this.gateway.stop();
  }
}
