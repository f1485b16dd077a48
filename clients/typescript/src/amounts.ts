// The text of exact amounts of money.

const AMOUNT = /^(-?\d+)(?:\.(\d+)|%(0*[1-9]\d*))?$/;
const DIGITS_MAX = 1000; // far beyond the ledger's 512 bits

/** Says whether an amount is one of the words that a sweep has in place of a number. */
export const isSweepWord = (amount: unknown): amount is "all" | "fill" | "rest" =>
  amount === "all" || amount === "fill" || amount === "rest";

const gcd = (a: bigint, b: bigint): bigint => (b ? gcd(b, a % b) : a);

/** Writes an amount as the ledger does: the shortest decimal, or else a ratio. */
export function amountText(amount: string | bigint): string {
  if (typeof amount !== "string" && typeof amount !== "bigint") {
    throw new TypeError(`an amount is a string or a bigint, not the ${typeof amount} ${amount}`);
  }
  const text = String(amount);
  const parts = text.length <= DIGITS_MAX && AMOUNT.exec(text);
  if (!parts) throw new RangeError(`"${text.slice(0, 80)}" is not an amount such as 12.50 or 1%3`);
  const [, whole = "", fraction = "", divisor] = parts;
  let top = BigInt(whole.replace("-", "") + fraction);
  let bottom = divisor ? BigInt(divisor) : 10n ** BigInt(fraction.length);
  const [sign, common] = [top && text[0] === "-" ? "-" : "", gcd(top, bottom)];
  [top, bottom] = [top / common, bottom / common];
  for (let places = 0, unit = 1n; 1n << BigInt(places) <= bottom; places++, unit *= 10n) {
    if (unit % bottom) continue;
    const digits = String((top * unit) / bottom).padStart(places + 1, "0");
    return sign + (places ? `${digits.slice(0, -places)}.${digits.slice(-places)}` : digits);
  }
  return `${sign}${top}%${bottom}`;
}
