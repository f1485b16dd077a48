// The words for a receipt's entry that is no command. Only juno verify describes such an entry in
// full. Its signed description is in the table log.

const KIND_WORDS: Record<string, string> = {
  "term-start": "start of a leader's term",
  command: "command",
  batch: "head of a batch",
  config: "change of the members",
  key: "change of a key",
  mode: "halt, resume or setting",
  noop: "passing of time",
};

/** Returns the words of juno verify for a type of entry. */
export function kindWords(kind = ""): string {
  return KIND_WORDS[kind] ?? kind;
}

/** Returns the sentence that says what the other sentences leave out, if anything. */
export function notDescribed(kind: string | undefined, hasValue: boolean): string[] {
  const proof = "a query receipt of its description in the table log";
  if (kind === "config" || kind === "key" || kind === "mode") {
    const shown = `juno verify prints both, and so does ${proof}`;
    return [`not shown: what it changes, and who approved that; ${shown}`];
  }
  if (kind === "noop" && !hasValue) {
    return [`not claimed: which pending entries it has ended, if any; ${proof} proves that`];
  }
  return [];
}
