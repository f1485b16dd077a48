"""A client of a Juno ledger, and a verifier of its receipts.

A receipt is a file that proves, without any server, that an entry is in a ledger. The verifier
follows docs/internals/VERIFIERS.md and shares no code with Juno. Read its modules in this order:
errors, encoding, signatures, formats, proofs, witnesses, receipt_json, receipts, and for query
receipts query_values and query_receipts. The client is in ledger.

The names in __all__ are the interface for applications; the modules are not. The other names below
are the parts of the verifier that juno_export needs.
"""

from .amounts import Amount, parse_amount
from .asynchronous import AsyncLedger
from .batches import Batch
from .books import Books
from .cli import main as main
from .deals import Deal, Party
from .encoding import U64 as U64
from .encoding import Reader as Reader
from .encoding import sha256 as sha256
from .encoding import whole as whole
from .errors import (
    Declined,
    Newer,
    NotApplied,
    NumberTooOld,
    NumberUsed,
    PendingReference,
    Problem,
    Refused,
    Unavailable,
    Unknown,
    UnprovenResult,
)
from .errors import refuse_newer_format as refuse_newer_format
from .errors import too_new as too_new
from .errors import want as want
from .formats import chain_hash as chain_hash
from .formats import epoch_of as epoch_of
from .formats import read_approvals as read_approvals
from .formats import read_batch_head as read_batch_head
from .formats import read_certificate as read_certificate
from .formats import read_change as read_change
from .formats import read_command as read_command
from .formats import read_entry as read_entry
from .formats import read_genesis as read_genesis
from .formats import read_key_change as read_key_change
from .formats import read_proof as read_proof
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
    SweepPosting,
    credit,
    debit,
)
from .ledger import Ledger
from .lists import AccountPosting, OpenHold
from .pending import PendingEntry, PendingPosting
from .pins import read_pin as read_pin
from .proofs import CONFIG as CONFIG
from .proofs import check_approvals as check_approvals
from .proofs import check_change as check_change
from .proofs import check_final as check_final
from .proofs import check_order as check_order
from .proofs import next_epoch as next_epoch
from .query_receipts import ProvenQuery, verify_query
from .receipts import ASSUMPTION as ASSUMPTION
from .receipts import verify
from .recovery import MODE as MODE
from .recovery import id_of as id_of
from .recovery import prove_epochs as prove_epochs
from .recovery import recovery_sentences as recovery_sentences
from .rules import RULES_NEWEST as RULES_NEWEST
from .scratch import Scratch
from .signatures import POSSESSION as POSSESSION
from .signatures import check_key as check_key
from .signatures import check_signature as check_signature
from .signatures import key_id as key_id
from .submission import Outcome
from .trials import Trial

# fmt: off
__all__ = [
    "AccountPosting", "Amount", "AsyncLedger", "Balance", "Batch", "Books", "Ceiling", "Condition",
    "Currencies", "Deal", "Declined", "Floor", "JournalEntry", "Kind", "Ledger", "NewEntry",
    "Newer", "NotApplied", "NumberTooOld", "NumberUsed", "OpenHold", "Outcome", "Party",
    "PaymentEvent", "PendingEntry", "PendingPosting", "PendingReference", "Posting", "Problem",
    "ProvenQuery", "Refused", "Scratch", "Status", "SweepPosting", "Trial", "Unavailable",
    "Unknown", "UnprovenResult", "credit", "debit", "parse_amount", "verify", "verify_query",
]
# fmt: on
