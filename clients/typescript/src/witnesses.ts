// What witnesses have seen of a ledger (docs/internals/VERIFIERS.md, "7. The witnesses").

import { hash, hex, unhex, utf8, want, type Hex, type Position } from "./bytes.ts";
import { merkleRoot } from "./proofs.ts";
import { checkKey, goodSignature } from "./signatures.ts";

/** What is assumed where witnesses have cosigned, in the words of juno verify. */
export const WITNESS_ASSUMPTION =
  "assumed: one of these witnesses is honest, and has forgotten nothing: " +
  "whoever has the keys of all of them can show another history";

// Names have none of these, nor a line feed.
const SPACES = /[ +\u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;

function unbase64(text: string | undefined): Uint8Array {
  let data = "";
  try {
    data = atob(text ?? "");
  } catch {
    // it is refused below
  }
  want(text && btoa(data) === text, "bad base64");
  return Uint8Array.from(data, (c) => c.charCodeAt(0));
}

type Seen = ReturnType<typeof readSeen>;

/** Reads what witnesses cosign: how many entries there are, and the root of the tree over them. */
export function readSeen({ checkpoint, path }: { checkpoint: string; path: Hex[] }) {
  want(utf8(checkpoint).length <= 64 << 10, "a checkpoint of more than 64 KiB");
  want(!/[\0-\x09\x0b-\x1f]/.test(checkpoint), "a checkpoint with control characters");
  want(path.length <= 64, "a path that is too long");
  path.forEach((digits) => unhex(digits, 32));
  const blank = checkpoint.lastIndexOf("\n\n");
  want(blank >= 0, "a checkpoint without signatures");
  const lines = checkpoint.slice(0, blank).split("\n");
  const more = checkpoint.slice(blank + 2).split("\n");
  want(more.pop() === "" && more.length > 0 && more.length <= 100, "a note without signatures");
  want(lines.length >= 3 && lines.every(Boolean), "a checkpoint without origin, size and root");
  want(/^(0|[1-9][0-9]{0,18})$/.test(lines[1]!), "a size that is no number");
  const [size, root] = [BigInt(lines[1]!), unbase64(lines[2])];
  want(size < 2n ** 63n && root.length === 32, "a size or a root that cannot be");
  const signatures = more.map((line) => {
    const [dash, name, ...rest] = line.split(" ");
    want(dash === "\u2014" && name && !SPACES.test(name), "a signature of nobody");
    const data = unbase64(rest.join(" "));
    want(data.length >= 5, "a signature that is none");
    return { name, data };
  });
  const text = checkpoint.slice(0, blank + 1);
  return { text, origin: lines[0]!, size, root: hex(root), signatures, path };
}

/** Reads the public key of a witness, NAME+HASH+KEY. */
export function readWitness(text: string) {
  const [name, id, ...rest] = text.split("+");
  const data = unbase64(rest.join("+"));
  want(name && !SPACES.test(name) && data.length === 33 && data[0] === 4, "no key of a witness");
  const key = hex(data.subarray(1));
  checkKey(key);
  want(hash(name + "\n", data).slice(0, 8) === id, `a part of the key of ${name} is wrong`);
  return { name, id, key };
}

/** Checks what witnesses have seen: the entry, in the one history that they show to everybody. */
export function checkSeen(
  seen: Seen | undefined,
  ledger: Hex,
  at: Position,
  witnesses: ReturnType<typeof readWitness>[],
  least: number,
): string[] {
  if (seen) {
    want(seen.origin === "juno/" + ledger, "a checkpoint of another ledger");
    want(at.index <= seen.size, "an entry that witnesses have not seen");
    const root = merkleRoot(hash("\0", at.hash), at.index - 1n, seen.size, seen.path);
    want(root === seen.root, "an entry that is not the one that witnesses have seen");
  }
  if (!witnesses.length) {
    want(!least, `${least} of 0 witnesses: name their keys`);
    return seen ? ["not checked: which witnesses have seen it; name their keys"] : [];
  }
  want(seen, "a receipt that says nothing of witnesses");
  const said = new Map<Hex, string>();
  for (const { name, data } of seen.signatures) {
    const w = witnesses.find((w) => w.name === name && w.id === hex(data.subarray(0, 4)));
    if (!w || said.has(w.key)) continue;
    const seconds = BigInt("0x" + hex(data.subarray(4, 12)).padStart(1, "0"));
    const message = utf8(`cosignature/v1\ntime ${seconds}\n${seen.text}`);
    const good = data.length === 76 && seconds <= 253402300799n;
    want(good && goodSignature(w.key, message, data.subarray(12)), `${name} did not sign that`);
    const time = new Date(Number(seconds) * 1000).toISOString();
    said.set(w.key, `${name} has seen it in the one history that it knows, at ${time} or before`);
  }
  const different = new Set(witnesses.map((w) => w.key)).size === witnesses.length;
  want(different, "two witnesses with the same key");
  want(least >= 1 && least <= witnesses.length, `${least} of ${witnesses.length} witnesses`);
  want(said.size >= least, `${said.size} witnesses have cosigned, want ${least}`);
  return [...said.values()].map((line) => `proven: ${line}`);
}
