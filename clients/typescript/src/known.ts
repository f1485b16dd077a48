// Compares a receipt with an entry that its reader knows.

import { want, type Hex } from "./bytes.ts";

/** known is INDEX/HASH. An earlier entry is no proof: anything can be invented after it. */
export function checkKnown(place: { index: bigint; chain: Hex[] }, known?: string): string[] {
  if (known === undefined) return [];
  const written = /^[1-9]\d{0,19}\/[0-9a-f]{64}$/.test(known);
  want(written, "known: want the index of an entry, a slash and its whole hash");
  const index = BigInt(known.slice(0, -65));
  const last = place.index + BigInt(place.chain.length - 1);
  const held = `the receipt has the chain hashes of entries ${place.index} to ${last}`;
  want(place.index <= index && index <= last, `${held}, and not of the known entry ${index}`);
  const same = place.chain[Number(index - place.index)] === known.slice(-64);
  want(same, `a receipt of another history: its entry ${index} is not the known one`);
  return [
    `proven: entry ${place.index} is in the history that leads to the entry ${index} that you know`,
  ];
}
