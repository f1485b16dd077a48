"""The language that a command is signed with."""

import re

MARK = "##CODE"
ADMIN_VERB = re.compile(
    r"(CreateAccount|CreateCurrency|AdjustAccount|ObserveAccounts?|CommandInputQuery"
    r"|EnableContracts)([ \t\r\n]|\Z)"
)
JOURNAL_VERB = re.compile(
    r'(Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group)([ \t\r\n"{]|\Z)'
)
REFERENCE_FIRST = re.compile(
    r'[ \t\r\n]*(Post|Group|Reverse +"([^"\\]|\\.)*") +(ref|key) +"[^"]'
)
# A string, a comment, or the beginning of a Hoplite primitive, which is the group.
PRIMITIVE = re.compile(r'"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)', re.DOTALL)


def language_of(text: str) -> int:
    """Returns the number of the language to sign a command with (docs/RECEIPTS.md)."""
    text = text.lstrip(" \t\r\n")
    marked = MARK in text
    if JOURNAL_VERB.match(text) and (not marked or marks_are_text(text, program=False)):
        return 3
    if marked and text[0] in "(;" and marks_are_text(text, program=True):
        return 2
    if ADMIN_VERB.match(text):
        return 0
    return 1 if text.startswith("transfer(") or marked or any(PRIMITIVE.findall(text)) else 2


def is_idempotent(text: str) -> bool:
    """Says whether a command's first clause is a reference or an idempotency key. The ledger
    applies such a text once, under however many request numbers it is signed."""
    return bool(REFERENCE_FIRST.match(text)) and language_of(text) == 3


def marks_are_text(text: str, program: bool) -> bool:
    """Says whether every MARK is in a string or a comment, and all strings and parentheses are
    closed. Outside parentheses only a program has comments."""
    depth, quoted, comment, escaped = 0, False, False, False
    for i, c in enumerate(text):
        if comment:
            comment = c != "\n"
        elif quoted:
            quoted, escaped = escaped or c != '"', not escaped and c == "\\"
        elif c == "\\" or text.startswith(MARK, i):
            return False
        else:
            quoted, comment = c == '"', c == ";" and (program or depth > 0)
            depth += (c == "(") - (c == ")")
    return not quoted and depth == 0
