"""The language that a command is signed with."""

import math
import re

from .rules import RULES_ATOMIC, RULES_CONTROLS, RULES_SHARES

MARK = "##CODE"
ADMIN_VERB = re.compile(
    r"(CreateAccount|CreateCurrency|AdjustAccount|ObserveAccounts?|CommandInputQuery"
    r"|EnableContracts)([ \t\r\n]|\Z)"
)
JOURNAL_VERBS = (
    "Open|Post|Reverse|SetAccount|CloseBooks|SetQuota|SetScope|Group|Capture|Adjust|Void|Tag"
    "|Price|Assert"
)
JOURNAL_VERB = re.compile(rf'({JOURNAL_VERBS})([ \t\r\n"{{]|\Z)')
NEXT_TEXT = r'(?: +"(?:[^"\\]|\\.)*")'
REFERENCE_FIRST = re.compile(
    rf"[ \t\r\n]*(Group( +expect{NEXT_TEXT} +"
    r"([0-9A-Z]+ +version +[0-9]+|(min|max)( +[0-9A-Z.%-]+){2}))* +\{ +)?"
    rf"(Post|Group|(Reverse( +id)?|Capture|Adjust|Void){NEXT_TEXT}"
    rf"|Tag{NEXT_TEXT}{{3}}"
    rf"|Price( +[0-9A-Z.%-]+){{4}}|Assert{NEXT_TEXT}( +[0-9A-Z.%-]+){{2}}"
    r"( +cleared)? +on +[0-9-]+( +cleared)?)"
    rf'( +(of|id){NEXT_TEXT})* +(ref|key) +"[^"]'
)
STRING = re.compile(r'"(?:[^"\\]|\\.)*"', re.DOTALL)
# The groups are the first word of a journal command, its quoted caller if it has one, and what
# follows the clauses by, plain and within.
CALLER = re.compile(
    rf"([ \t\r\n]*[A-Za-z]+\b)(?:[ \t\r\n]+by[ \t\r\n]*({STRING.pattern}))?"
    r'(?:[ \t\r\n]*plain(?![^ \t\r\n",;({}]))?'
    rf"(?:[ \t\r\n]*within[ \t\r\n]*{STRING.pattern})*(.*)",
    re.DOTALL,
)
NEWEST_WORD = re.compile(r'(?<=[ \t\r\n"])(all|fill|rest|prorata|by|min|max|plain|within)\b')
COMPUTED_POSTING = re.compile(r'(debit|credit)\s*""\s*(all|fill|rest)\s+(\w+)')
PAYOUT = ("credit", "rest"), ("debit", "all")
# A string, a comment, or the beginning of a Hoplite primitive, which is the group.
PRIMITIVE = re.compile(r'"(?:[^"\\]|\\.?)*"?|;[^\n]*|(\([ \t\r\n]*#)', re.DOTALL)
# The beginning of a program, which is the group, or of a journal command.
CODE_BEGINS = re.compile(
    rf"(;|\((?![A-Z0-9]))|(?:{JOURNAL_VERBS})"
    r'(?:["{]|[ \t\r\n]+(?:force[ \t\r\n]+)?'
    r'(?:["{]|(?:id|ref|date|memo|tag|nonce|debit|credit|run|key|expect|pending)'
    r'[ \t\r\n"{(]))'
)
# A transfer, an AdjustAccount, or the beginning of a program, which is the group.
AFTER_MEMO = re.compile(
    r'[ \t\r\n]*(?:transfer\((?:"(?:[^"\\]|\\.)*"|[^"()])*\)[ \t\r\n]*\Z'
    r'|AdjustAccount[ \t\r\n]+(?:"(?:[^"\\]|\\.)*"|[^" \t\r\n]+[ \t\r\n])[^"]*\Z'
    r"|(?:;[^\n]*\n[ \t\r\n]*)*(\())",
    re.DOTALL,
)


def language_of(text: str) -> int:
    """Returns the number of the language to sign a command with (docs/internals/VERIFIERS.md)."""
    text = text.lstrip(" \t\r\n")
    marked = MARK in text
    if JOURNAL_VERB.match(text) and (not marked or marks_are_text(text, program=False)):
        return 3
    if marked and text[0] in "(;" and marks_are_text(text, program=True):
        return 2
    if ADMIN_VERB.match(text):
        return 0
    return 1 if text.startswith("transfer(") or marked or any(PRIMITIVE.findall(text)) else 2


def only_language_of(text: str) -> int:
    """Is language_of, but raises ValueError for a text with two readings."""
    language = language_of(text)
    memo, mark, rest = text.partition(MARK)
    breaks_line = rest.startswith("\ntransfer(") or (
        rest.startswith("transfer(") and rest.endswith("\n)")
    )
    in_code = language == 1 and not breaks_line and opens_code(memo)
    unsplit = language != 1 or MARK in rest
    if mark and (in_code or (unsplit and is_whole(text.rpartition(MARK)[2]))):
        raise ValueError(
            f"the text has two readings: {MARK} may end a memo, or be part of a comment or a "
            "string; write such a memo with post()"
        )
    return language


def opens_code(memo: str) -> bool:
    """Says whether a memo reads as unbalanced code that ends in a comment or a string."""
    begins = CODE_BEGINS.match(memo.lstrip(" \t\r\n"))
    if not begins:
        return False
    _, quoted, comment, loose = open_at_end(memo, -math.inf if begins[1] else 1)
    if begins[1] and loose:
        return False
    return quoted or (comment and any(open_at_end(memo, math.inf)[:2]))


def is_whole(text: str) -> bool:
    """Says whether a text has the form of a command that can follow a memo."""
    found = AFTER_MEMO.match(text)
    return found is not None and not (found[1] and any(open_at_end(text, -math.inf)[:2]))


def open_at_end(text: str, comments: float) -> tuple[int, bool, bool, bool]:
    """Returns the depth of parentheses, whether a string or a comment is open, and whether a word
    or a string stands outside all parentheses. A semicolon begins a comment from the depth
    comments on."""
    depth, quoted, comment, escaped, loose = 0, False, False, False, False
    for c in text:
        if comment:
            comment = c != "\n"
        elif quoted:
            quoted, escaped = escaped or c != '"', not escaped and c == "\\"
        else:
            quoted, comment = c == '"', c == ";" and depth >= comments
            loose = loose or (depth <= 0 and c not in "(); \t\r\n")
            depth += (c == "(") - (c == ")")
    return depth, quoted, comment, loose


def is_idempotent(text: str) -> bool:
    """Says whether a command's first clause, apart from id and of, is a reference or an
    idempotency key. The command may be the first statement of a group that expects versions. The
    ledger applies such a text once, under however many request numbers it is signed."""
    called = CALLER.fullmatch(text)
    rest = called[1] + called[3] if called else text
    return bool(REFERENCE_FIRST.match(rest)) and language_of(text) == 3


def newest_clause(text: str) -> tuple[str, int]:
    """Returns the words of a command that need rules version 7 or 8, or "", and that version. It
    stops at a program, in which those words mean nothing special."""
    words = STRING.sub('""', text).partition("(")[0]
    found = NEWEST_WORD.search(words)
    if not found or language_of(text) != 3:
        return "", RULES_ATOMIC
    newest = set(NEWEST_WORD.findall(words))
    if {"plain", "within"} & newest:
        return "plain or within", RULES_CONTROLS
    if {"min", "max"} & newest:
        return "min or max", RULES_CONTROLS
    for statement in words.split(";"):
        # Version 7 has only one debit of all with one credit of rest, in the same currency.
        computed = sorted(COMPUTED_POSTING.findall(statement))
        if computed and computed != [(*use, computed[0][2]) for use in PAYOUT]:
            return "this use of all, fill or rest", RULES_CONTROLS
    return "all" if found[0] == "rest" else found[0], RULES_SHARES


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
