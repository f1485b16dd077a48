// What the reader of a query receipt easily overlooks. Verifiers have no parser of SQL.

const TOKEN =
  /--[^\n]*|\/\*.*?(?:\*\/|$)|'[^']*'|"[^"]*"|[eE]'|[uU]&|\$\d+\b|[\w\P{ASCII}]+|[^ \t\r\n]/gsu;
// After these tokens the dialects disagree on what is quoted.
const UNCLEAR_TOKEN = /^(?:[`[$]$|[eE]'|[uU]&|\/\*.*\/\*|--.*\r.)/s;
const LEDGER_TABLES = `
  account_changes account_statement accounts accounts_history assertions balance balance_sheet
  balance_sheet_by balances callers commands currencies diffs entry_references events guards
  import_links imports income_statement income_statement_by journal journal_tags keys log
  modules operations pending_changes pending_entries pending_postings postings prices proofs
  settings statement transfers trial_balance trial_balance_for open_items closing_postings
  restatements conversions`.match(/\w+/g)!;

/**
 * Returns the names that WITH defines, and those that the statement reads, also through them. The
 * name of a function ends with a parenthesis.
 */
function outline(words: string[]): { own: string[]; used: Set<string> } {
  const at = (i: number): string => words[i] ?? "";
  const own: string[] = [];
  const mentions: [owner: string, name: string][] = [];
  // Each has its WITH query, and whether FROM begins a clause, unlike in extract(year FROM x).
  const levels = [{ owner: "", selects: false }];
  let [opened, defined] = [0, 0];
  words.forEach((word, i) => {
    const [top, before] = [levels.at(-1)!, at(i - 1)];
    if ([".", ":", "@", "#"].includes(before) && word !== "(" && word !== ")") return;
    const isClause = word === "from" && top.selects && before !== "distinct";
    if (word === "as") {
      defined = before === ")" ? opened - 1 : i - 1;
    } else if (word === "(" && ["as", "materialized"].includes(before)) {
      levels.push({ owner: at(defined), selects: false });
      const name = at(defined).replace(/^["']+|["']+$/g, "");
      if (["with", "recursive", ","].includes(at(defined - 1))) own.push(name);
    } else if (word === "(") {
      levels.push({ owner: top.owner, selects: false });
      opened = i;
    } else if (word === ")" && levels.length > 1) {
      levels.pop();
    } else if (word === "select") {
      top.selects = true;
    } else if (word === "balance" && at(i + 1) === "(" && ["select", ","].includes(before)) {
      mentions.push([top.owner, "balance("]);
    } else if (isClause || word === "join" || word === "table") {
      mentions.push([top.owner, at(i + 1) + (at(i + 2) === "(" ? "(" : "")]);
    }
  });
  const used = new Set([""]);
  // A WITH query precedes its uses.
  for (const [owner, name] of mentions.reverse()) if (used.has(owner)) used.add(name);
  return { own, used };
}

/** Reports whether a table of the ledger is used, and no name has two meanings. */
function readsLedger(own: string[], used: Set<string>): boolean {
  const isUsed = (name: string): boolean =>
    [name, `${name}(`, `"${name}"`].some((form) => used.has(form)) && !own.includes(name);
  return new Set(own).size === own.length && LEDGER_TABLES.some(isUsed);
}

/** Returns sentences about what a reader could take for proven, and is not. */
export function queryLimits(sql: string, settings: Record<string, string>): string[] {
  const tokens: string[] = sql.match(TOKEN) ?? [];
  const words = tokens
    .filter((token) => !/^(?:--|\/\*|[`[\]])/.test(token))
    .map((token) => token.toLowerCase());
  const unclear = words[0] === "explain" || tokens.some((token) => UNCLEAR_TOKEN.test(token));
  const { scope, timezone = "UTC" } = settings;
  const { own, used } = outline(words);
  const said: string[] = [];
  if (scope) {
    said.push(
      `not proven: anything about accounts outside the scope ${JSON.stringify(scope)}; ` +
        "the statement was answered as if they did not exist",
    );
  }
  if (unclear || !readsLedger(own, used)) {
    said.push(
      "not proven: that the rows say anything about the ledger; " +
        "the statement does not plainly read one of its tables",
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
