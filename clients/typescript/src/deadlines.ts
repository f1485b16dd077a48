// The deadlines of pending entries, as the ledger writes them.

const TIME =
  /^(\d{4}-\d\d-\d\d)[T ]((?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d)(?:\.(\d{1,9}))?(?:Z|([+-](?:[01]\d|2[0-3]))(?::?([0-5]\d))?)$/;
const MILLIS_MAX = 253_402_300_799_999; // the end of the year 9999
const DAYS_MAX = 36_500;
const UNIT_SECONDS: Record<string, number> = { day: 86_400, hour: 3600, minute: 60, second: 1 };

/** Reads a time with its zone. It rounds up to a millisecond, so that no deadline comes early. */
function parseTime(text: string): number {
  const [, day, time, fraction = "", hours = "+00", minutes = "00"] = TIME.exec(text) ?? [];
  if (!day || !new Date(day).toJSON()?.startsWith(day)) {
    throw new RangeError(`"${text.slice(0, 80)}" is no time with its zone: want 2027-01-08T12:00:00Z`);
  }
  const nanos = Number(fraction.padEnd(9, "0"));
  return Date.parse(`${day}T${time}${hours}:${minutes}`) + Math.ceil(nanos / 1e6);
}

/** Writes a time in UTC. */
export function untilText(until: Date | string): string {
  if (typeof until !== "string" && !(until instanceof Date)) {
    throw new TypeError(`a deadline is a Date or a string, not ${until}`);
  }
  const millis = typeof until === "string" ? parseTime(until) : until.getTime();
  if (millis > 0 && millis <= MILLIS_MAX) return new Date(millis).toISOString().replace(/\.?0*Z/, "Z");
  throw new RangeError(`${until} is not in the years 1970 to 9999`);
}

/** Writes a duration in the largest unit that divides it. */
export function durationText(duration: string): string {
  const found = typeof duration === "string" && /^(\d+) +(day|hour|minute|second)s?$/.exec(duration);
  if (!found) throw new RangeError(`"${String(duration).slice(0, 80)}" is not a duration such as "7 days"`);
  const seconds = Number(found[1]) * UNIT_SECONDS[found[2]!]!;
  if (seconds === 0 || seconds > DAYS_MAX * UNIT_SECONDS.day!) {
    throw new RangeError(`${duration}: want a duration from 1 second to ${DAYS_MAX} days`);
  }
  const [unit, size] = Object.entries(UNIT_SECONDS).find(([, size]) => seconds % size === 0)!;
  return `${seconds / size} ${unit}s`;
}
