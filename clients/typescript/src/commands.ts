// The typed writes, which a ledger, a batch and a dry run have in common.

import { bindCommand, type Argument, type Call } from "./calls.ts";
import { withConditions } from "./conditions.ts";
import type { AccountChange, Keyed, NewAccount, Posting, PostOptions } from "./journal.ts";
import { onlyLanguageOf } from "./language.ts";
import type { AdjustOptions, Amendment, CaptureOptions, EntryName } from "./pending.ts";
import type { PendingOptions, RefundOptions, ReverseOptions, VoidOptions } from "./pending.ts";
import * as writes from "./writes.ts";
import type { Write } from "./writes.ts";

export abstract class Commands<T> {
  /** make checks the arguments. It is called here, so that an asynchronous method can reject. */
  protected abstract write(options: Keyed, make: () => Write): T;

  /** Posts a journal entry. With a reference, a repeated call returns the first outcome. */
  post(postings: readonly Posting[], options: PostOptions = {}): T {
    return this.write(options, () => withConditions(writes.post(postings, options), options));
  }

  /** Sends a journal command or calls a function, with an argument in the place of each ?:
   * `call("Post ref ? run transfer!(?, ?, 'USD', ?)", "order-17", "alice", "bob", 10n)`. */
  call(command: string | Call, ...args: Argument[]): T {
    const given: Call = typeof command === "string" ? { text: command } : command;
    return this.write(given, () => {
      writes.checkOptions(given, ["text"]);
      return bindCommand(given.text, args);
    });
  }

  /** Sends a command of any language as it is written. Values belong in call. */
  command(text: string, options: Keyed = {}): T {
    return this.write(options, () => {
      writes.checkOptions(options, []);
      writes.quote(text); // refuses what no command can hold
      return writes.command(onlyLanguageOf(text) === 3 ? text.trimStart() : text);
    });
  }

  /** Posts an earlier entry with debit and credit swapped. */
  reverse(reverses: EntryName, options: ReverseOptions = {}): T {
    return this.write(options, () => withConditions(writes.reverse(reverses, options), options));
  }

  /** Reverses a part of an entry: an amount, or postings with the sides of the refund. */
  refund(entry: EntryName, options: RefundOptions): T {
    return this.write(options, () => withConditions(writes.refund(entry, options), options));
  }

  /** Sets a tag of a journal entry or a pending entry. An empty value removes it. */
  tag(entry: string, key: string, value: string, options: Amendment = {}): T {
    return this.write(options, () => writes.tag(entry, key, value, options));
  }

  /** Reserves the money of an entry. It changes no balance. */
  postPending(postings: readonly Posting[], options: PendingOptions): T {
    return this.write(options, () => withConditions(writes.postPending(postings, options), options));
  }

  /** Posts the pending entry whose reference is entry, or a part of it. */
  capture(entry: string, options: CaptureOptions = {}): T {
    return this.write(options, () => withConditions(writes.capture(entry, options), options));
  }

  /** Sets what is pending of an entry from now on, its deadline, or both. */
  adjust(entry: string, options: AdjustOptions): T {
    return this.write(options, () => withConditions(writes.adjust(entry, options), options));
  }

  /** Releases all that is left of a pending entry. */
  void(entry: string, options: VoidOptions = {}): T {
    return this.write(options, () => withConditions(writes.voidEntry(entry, options), options));
  }

  /** Creates an account. */
  openAccount(name: string, options: NewAccount = {}): T {
    return this.write(options, () => writes.openAccount(name, options));
  }

  /** Changes the given settings of an account. A tag with an empty value is removed. */
  setAccount(name: string, options: AccountChange): T {
    return this.write(options, () => writes.setAccount(name, options));
  }
}

/** Passes each command to a function. */
export class ForwardedCommands<T> extends Commands<T> {
  constructor(protected readonly write: (options: Keyed, make: () => Write) => T) {
    super();
  }
}
