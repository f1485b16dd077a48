"""A client of a Juno ledger, and a verifier of its receipts.

A receipt is a file that proves, without any server, that an entry is in a ledger. The verifier
follows docs/RECEIPTS.md and shares no code with Juno. Read its modules in this order: errors,
encoding, signatures, formats, proofs, witnesses, receipt_json, receipts, and for query receipts
query_values and query_receipts. The client is in ledger.

The names below are the public interface; the modules are not.
"""

from types import SimpleNamespace as Thing

from .amounts import Amount, parse_amount
from .asynchronous import AsyncLedger
from .batches import Batch
from .cli import main, verify_file
from .deals import Deal, Party
from .deprecated import compact, to_json
from .encoding import U64, Reader, sha256, sized, unhex, uvarint, whole
from .errors import (
    Declined,
    Newer,
    NumberTooOld,
    NumberUsed,
    PendingReference,
    Problem,
    Refused,
    Unavailable,
    Unknown,
    UnprovenResult,
    refuse_newer_format,
    too_new,
    want,
)
from .formats import (
    TIME_MAX,
    TYPES,
    chain_hash,
    epoch_of,
    read_answer,
    read_approvals,
    read_batch_head,
    read_certificate,
    read_change,
    read_command,
    read_entry,
    read_genesis,
    read_header,
    read_key_change,
    read_membership,
    read_proof,
    read_result,
    read_vote,
    term_text,
    time_text,
)
from .journal import (
    Balance,
    Ceiling,
    Condition,
    Currencies,
    Floor,
    JournalEntry,
    Kind,
    NewEntry,
    PaymentEvent,
    Posting,
    Status,
    credit,
    debit,
)
from .language import language_of
from .ledger import Ledger
from .lists import AccountPosting, OpenHold
from .pending import PendingEntry, PendingPosting
from .proofs import (
    CONFIG,
    check_approvals,
    check_certificate,
    check_change,
    check_final,
    check_order,
    in_force,
    merkle_root,
    next_epoch,
)
from .query_receipts import ProvenQuery, verify_query
from .receipt_json import in_words, present, read_claimed, read_receipt
from .receipts import ASSUMPTION, WITNESS_ASSUMPTION, check_result, check_signer, owner, verify
from .recovery import MODE, id_of, prove_epochs, recovery_sentences
from .retries import LOST
from .rules import RULES_NEWEST
from .scratch import Scratch
from .signatures import (
    BASE,
    BATCH,
    COMMAND,
    KEY_CHANGE,
    MEMBERSHIP,
    POSSESSION,
    RESULT,
    ROOT,
    VOTE,
    ZERO,
    D,
    L,
    P,
    add,
    check_key,
    check_signature,
    decode_point,
    good_signature,
    key_id,
    negative,
    read_key,
    small_order,
    sum_of,
    to_be_signed,
)
from .submission import Outcome
from .trials import Trial
from .witnesses import SPACES, check_seen, read_checkpoint, read_witness, unbase64

# fmt: off
__all__ = [
    "ASSUMPTION", "Amount", "BASE", "BATCH", "Balance", "COMMAND", "CONFIG", "Ceiling", "D",
    "Floor", "JournalEntry", "KEY_CHANGE", "Kind", "L", "LOST", "Ledger", "MEMBERSHIP",
    "NewEntry", "Newer", "RULES_NEWEST", "refuse_newer_format", "too_new", "NumberTooOld",
    "NumberUsed", "Outcome", "P", "POSSESSION", "Posting", "Problem", "RESULT", "ROOT", "Reader",
    "Refused", "SPACES", "Status", "TIME_MAX", "TYPES", "Thing", "U64", "Unavailable", "Unknown",
    "UnprovenResult", "VOTE", "WITNESS_ASSUMPTION", "ZERO", "add", "chain_hash", "check_approvals",
    "check_certificate", "check_change", "check_final", "check_key", "check_order", "check_result",
    "check_seen", "check_signature", "check_signer", "compact", "credit", "debit", "decode_point",
    "epoch_of", "good_signature", "in_force", "in_words", "key_id", "language_of", "main",
    "merkle_root", "negative", "next_epoch", "owner", "parse_amount", "present", "read_answer",
    "read_approvals", "read_batch_head", "read_certificate", "read_change", "read_checkpoint",
    "read_claimed", "read_command", "read_entry", "read_genesis", "read_header", "read_key",
    "read_key_change", "read_membership", "read_proof", "read_receipt", "read_result", "read_vote",
    "read_witness", "sha256", "sized", "small_order", "sum_of", "term_text", "time_text",
    "to_be_signed", "to_json", "unbase64", "unhex", "uvarint", "verify", "verify_file", "want",
    "whole", "ProvenQuery", "verify_query", "MODE", "id_of", "prove_epochs", "recovery_sentences",
    "Currencies", "PendingEntry", "PendingPosting", "PendingReference", "AccountPosting",
    "AsyncLedger", "Batch", "OpenHold", "PaymentEvent", "Scratch", "Trial", "Deal", "Party",
    "Declined", "Condition",
]
# fmt: on
