"""Keeps what a receipt says from being misread: look-alike characters, and what SQL hides."""

import json
import re

# ASCII, signs, accented Latin letters, kana, ideographs and Hangul look like nothing else.
PLAIN_CHARACTERS = " -~£¥§°€À-ÖØ-öø-İĴ-ķĹ-ľŁ-ňŊ-žȘ-țぁ-ゖァ-ヺ一-鿿가-힣"
# Of Greek and Cyrillic letters, only the distinct ones resemble no Latin one.
TWIN_LETTERS = "ΆΈ-ΊΌΎ-ΡΣ-ώЀ-џҐґ"
DISTINCT_LETTERS = "[ΔΘΛΞΣΨΩάέήίδζθλξπςφψωόύώБГДЖИЙЛПФЦЧШЩЪЫЭЮЯбвджзийлмнтфцчшщъыэюя]"
SQL_TOKEN = r"""(?sa)--[^\n]*|/\*.*?\*/|'[^']*'|"[^"]*"|\w+|[^ \t\r\n]"""
NO_TABLES = "select values with lateral generate_series unnest json_each json_tree".split()


def unmistakable(text: str) -> str:
    """Escapes, as JSON does, the characters that could be overlooked or taken for others. A Greek
    or Cyrillic word stays if it has no ASCII letter and cannot be read as a Latin one."""

    def escape(found: re.Match[str]) -> str:
        word = found[0]
        if re.fullmatch(f"[{TWIN_LETTERS}]+", word) and re.search(DISTINCT_LETTERS, word):
            return word
        return json.dumps(word)[1:-1]

    return re.sub(f"[A-Za-z{TWIN_LETTERS}]+|[^{PLAIN_CHARACTERS}]", escape, text)


def own_tables(words: list[str]) -> list[str]:
    """Returns the names that WITH defines: NAME [(COLUMNS)] AS [[NOT] MATERIALIZED] (."""
    names, opened = [], 0
    for i, word in enumerate(words[:-1]):
        if word == "(":
            opened = i
        if word == "as" and i > 0 and words[i + 1] in ("(", "not", "materialized"):
            name = opened - 1 if words[i - 1] == ")" else i - 1
            if name > 0 and words[name - 1] in ("with", "recursive", ","):
                names.append(words[name].strip("'"))
    return names


def names_table(words: list[str], own: list[str]) -> bool:
    """Reports whether a table follows FROM, JOIN or TABLE, and is read."""
    others, words = {*own, *NO_TABLES}, [word for word in words if word != "("]
    return words[:1] != ["explain"] and any(
        before in ("from", "join", "table") and word.strip("'") not in others
        for before, word in zip(words, words[1:])
    )


def query_limits(sql: str, settings: dict[str, str]) -> list[str]:
    """Returns sentences about what a reader could take for proven, and is not."""
    tokens = (t for t in re.findall(SQL_TOKEN, sql) if not t.startswith(("--", "/*")))
    words = [word for token in tokens if (word := token.strip('"`[]').lower())]
    own, said = own_tables(words), []
    if "scope" in settings:
        scope = json.dumps(settings["scope"], ensure_ascii=False)
        said.append(
            f"not proven: anything about accounts outside the scope {scope}; "
            "the statement was answered as if they did not exist"
        )
    if not names_table(words, own):
        said.append(
            "not proven: that the rows say anything about the ledger; "
            "the statement reads none of its tables"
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
