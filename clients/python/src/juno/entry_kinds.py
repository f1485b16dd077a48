"""The words for a receipt's entry that is no command.

Only juno verify describes such an entry in full. Its signed description is in the table log.
"""

KIND_WORDS = {
    "term-start": "start of a leader's term",
    "command": "command",
    "batch": "head of a batch",
    "config": "change of the members",
    "key": "change of a key",
    "mode": "halt, resume or setting",
    "noop": "passing of time",
}


def kind_words(kind: str | None) -> str:
    """Returns the words of juno verify for a type of entry."""
    return KIND_WORDS[str(kind)]


def not_described(kind: str | None, has_value: bool) -> list[str]:
    """Returns the sentence that says what the other sentences leave out, if anything."""
    proof = "a query receipt of its description in the table log"
    if kind in ("config", "key", "mode"):
        shown = f"juno verify prints both, and so does {proof}"
        return [f"not shown: what it changes, and who approved that; {shown}"]
    if kind == "noop" and not has_value:
        return [f"not claimed: which pending entries it has ended, if any; {proof} proves that"]
    return []
