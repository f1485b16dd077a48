// Times and terms as receipts write them.

/** Returns a time as the ledger writes it, also behind the year 9999. */
export function timeText(millis: bigint): string {
  const cycle = 146097n * 86400000n; // 400 years
  const text = new Date(Number(millis % cycle)).toISOString();
  const year = BigInt(text.slice(0, 4)) + 400n * (millis / cycle);
  return year.toString().padStart(4, "0") + text.slice(4);
}

export const termText = (term: bigint) => `${term >> 32n}.${term & 0xffffffffn}`;
