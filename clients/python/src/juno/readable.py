"""Keeps what a receipt says from being misread: look-alike characters, and what SQL hides."""

import json
import re

# ASCII, signs, accented Latin letters, kana, ideographs and Hangul look like nothing else.
PLAIN_CHARACTERS = " -~£¥§°€À-ÖØ-öø-İĴ-ķĹ-ľŁ-ňŊ-žȘ-țぁ-ゖァ-ヺ一-鿿가-힣"
# Of Greek and Cyrillic letters, only the distinct ones resemble no Latin one.
TWIN_LETTERS = "ΆΈ-ΊΌΎ-ΡΣ-ώЀ-џҐґ"
DISTINCT_LETTERS = "[ΔΘΛΞΣΨΩάέήίδζθλξπςφψωόύώБГДЖИЙЛПФЦЧШЩЪЫЭЮЯбвджзийлмнтфцчшщъыэюя]"
SQL_TOKEN = (
    r"""(?sa)--[^\n]*|/\*.*?(?:\*/|\Z)|'[^']*'|"[^"]*"|[eE]'|[uU]&|"""
    r"\$\d+\b|[\w\x80-\U0010ffff]+|[^ \t\r\n]"
)
# After these tokens the dialects disagree on what is quoted.
UNCLEAR_TOKEN = r"(?s)[`\[$]$|[eE]'|[uU]&|/\*.*/\*|--.*\r."
LEDGER_TABLES = """
    account_changes account_statement accounts accounts_history assertions balance balance_sheet
    balance_sheet_by balances callers commands currencies diffs entry_references events guards
    import_links imports income_statement income_statement_by journal journal_tags keys log
    modules operations pending_changes pending_entries pending_postings postings prices proofs
    settings statement transfers trial_balance trial_balance_for open_items closing_postings
    restatements conversions
""".split()


def unmistakable(text: str) -> str:
    """Escapes, as JSON does, the characters that could be overlooked or taken for others. A Greek
    or Cyrillic word stays if it has no ASCII letter and cannot be read as a Latin one."""

    def escape(found: re.Match[str]) -> str:
        word = found[0]
        if re.fullmatch(f"[{TWIN_LETTERS}]+", word) and re.search(DISTINCT_LETTERS, word):
            return word
        return json.dumps(word)[1:-1]

    return re.sub(f"[A-Za-z{TWIN_LETTERS}]+|[^{PLAIN_CHARACTERS}]", escape, text)


def outline(words: list[str]) -> tuple[list[str], set[str]]:
    """Returns the names that WITH defines, and those that the statement reads, also through them.
    The name of a function ends with a parenthesis."""

    def at(i: int) -> str:
        return words[i] if 0 <= i < len(words) else ""

    own: list[str] = []
    mentions: list[tuple[str, str]] = []  # a WITH query, and what it reads
    levels, opened, defined = [("", False)], 0, 0  # the WITH query, and whether FROM is a clause
    for i, word in enumerate(words):
        (owner, selects), before = levels[-1], at(i - 1)
        if before in (".", ":", "@", "#") and word not in ("(", ")"):
            continue
        if word == "as":
            defined = opened - 1 if before == ")" else i - 1
        elif word == "(" and before in ("as", "materialized"):
            levels.append((at(defined), False))
            if at(defined - 1) in ("with", "recursive", ","):
                own.append(at(defined).strip("\"'"))
        elif word == "(":
            levels.append((owner, False))
            opened = i
        elif word == ")" and len(levels) > 1:
            levels.pop()
        elif word == "select":
            levels[-1] = (owner, True)
        elif word == "balance" and at(i + 1) == "(" and before in ("select", ","):
            mentions.append((owner, "balance("))
        elif word in ("join", "table") or word == "from" and selects and before != "distinct":
            mentions.append((owner, at(i + 1) + ("(" if at(i + 2) == "(" else "")))
    used = {""}
    for owner, name in reversed(mentions):  # a WITH query precedes its uses
        if owner in used:
            used.add(name)
    return own, used


def reads_ledger(own: list[str], used: set[str]) -> bool:
    """Reports whether a table of the ledger is used, and no name has two meanings."""
    return len(set(own)) == len(own) and any(
        used & {name, name + "(", f'"{name}"'} for name in LEDGER_TABLES if name not in own
    )


def query_limits(sql: str, settings: dict[str, str]) -> list[str]:
    """Returns sentences about what a reader could take for proven, and is not."""
    tokens = re.findall(SQL_TOKEN, sql)
    words = [t.lower() for t in tokens if not t.startswith(("--", "/*")) and t not in "`[]"]
    unclear = words[:1] == ["explain"] or any(re.match(UNCLEAR_TOKEN, t) for t in tokens)
    (own, used), said = outline(words), []
    if "scope" in settings:
        scope = json.dumps(settings["scope"], ensure_ascii=False)
        said.append(
            f"not proven: anything about accounts outside the scope {scope}; "
            "the statement was answered as if they did not exist"
        )
    if unclear or not reads_ledger(own, used):
        said.append(
            "not proven: that the rows say anything about the ledger; "
            "the statement does not plainly read one of its tables"
        )
    if own:
        said.append(
            "not proven: that these are tables of the ledger, since the statement defines them "
            f"itself: {json.dumps(', '.join(own), ensure_ascii=False)}"
        )
    zone = settings.get("timezone", "UTC")
    if zone != "UTC" and "@" not in zone:
        said.append("not proven: which version of the time zone data the nodes used")
    return said
