// What the reader of a query receipt easily overlooks. Verifiers have no parser of SQL.

const TOKEN = /--[^\n]*|\/\*.*?\*\/|'[^']*'|"[^"]*"|\w+|[^ \t\r\n]/gsu;
const NO_TABLES = "select values with lateral generate_series unnest json_each json_tree".split(" ");

const unquoted = (word: string): string => word.replace(/^'|'$/g, "");

/** Returns the names that WITH defines: NAME [(COLUMNS)] AS [[NOT] MATERIALIZED] (. */
function ownTables(words: string[]): string[] {
  const names: string[] = [];
  let opened = 0;
  words.forEach((word, i) => {
    if (word === "(") opened = i;
    if (word !== "as" || !["(", "not", "materialized"].includes(words[i + 1] ?? "")) return;
    const name = words[i - 1] === ")" ? opened - 1 : i - 1;
    const defined = ["with", "recursive", ","].includes(words[name - 1] ?? "");
    if (defined) names.push(unquoted(words[name]!));
  });
  return names;
}

/** Reports whether a table follows FROM, JOIN or TABLE, and is read. */
function namesTable(all: string[], own: string[]): boolean {
  const others = new Set([...own, ...NO_TABLES]);
  const words = all.filter((word) => word !== "(");
  const isTable = (word: string, i: number): boolean =>
    ["from", "join", "table"].includes(words[i - 1] ?? "") && !others.has(unquoted(word));
  return words[0] !== "explain" && words.some(isTable);
}

/** Returns sentences about what a reader could take for proven, and is not. */
export function queryLimits(sql: string, settings: Record<string, string>): string[] {
  const words = (sql.match(TOKEN) ?? [])
    .filter((token) => !token.startsWith("--") && !token.startsWith("/*"))
    .map((token) => token.replace(/^["`[\]]|"$/g, "").toLowerCase())
    .filter(Boolean);
  const { scope, timezone = "UTC" } = settings;
  const own = ownTables(words);
  const said: string[] = [];
  if (scope) {
    said.push(
      `not proven: anything about accounts outside the scope ${JSON.stringify(scope)}; ` +
        "the statement was answered as if they did not exist",
    );
  }
  if (!namesTable(words, own)) {
    said.push(
      "not proven: that the rows say anything about the ledger; " +
        "the statement reads none of its tables",
    );
  }
  if (own.length) {
    said.push(
      "not proven: that these are tables of the ledger, since the statement defines them " +
        `itself: ${JSON.stringify(own.join(", "))}`,
    );
  }
  if (timezone !== "UTC" && !timezone.includes("@")) {
    said.push("not proven: which version of the time zone data the nodes used");
  }
  return said;
}
