package sql

import (
	"context"

	"juno"
	"juno/db/internal/columns"
)

// Source is the ledger as the tables read it; package db implements it. All methods may be called
// from many goroutines at once. None of them ever writes.
//
// The engine pins one log index per statement: it takes the index from Head, opens a View there,
// and one more View for every other moment that the statement names. A View must stay readable and
// unchanged, whatever is committed meanwhile, until it is closed.
type Source interface {
	// Head returns the newest entry that every table already shows. It must be cheap, because a
	// statement may call it many times. A ledger without entries has Head().Index == 0.
	Head() juno.Head

	// HeadAt returns the head as it was when the entry at was the newest. That entry is held and
	// not above Head. For an entry inside an atomic batch, it returns the end of that batch.
	HeadAt(at juno.Index) (juno.Head, error)

	// BatchEnd returns the index of the head that HeadAt returns for at. It needs no entry of the
	// log, which may have dropped it.
	BatchEnd(at juno.Index) (juno.Index, error)

	// ForeignKeysHold reports whether the planner may rely on the foreign keys of the tables.
	ForeignKeysHold() bool

	// Held returns the indexes [lo, hi) whose state can still be read: lo is 1, or the index of
	// the snapshot that an imported or pruned ledger begins with; hi is at least Head().Index+1.
	// An empty ledger returns [1, 1).
	Held() (lo, hi juno.Index)

	// FirstEntry returns the first entry that the tables of the log can show: the first that can
	// still be read, from the log or its archive, and whose result is known. If the state began
	// with a snapshot, it is after that snapshot.
	FirstEntry() juno.Index

	// Rebuilding returns the error of a statement that needs the history before FirstEntry, while
	// the source is yet to get that history. Otherwise it returns nil.
	Rebuilding() error

	// Awaited reports whether the source's user waits for that history after such an error. A
	// statement then gets the error whenever its answer might differ from the one with the history.
	Awaited() bool

	// IndexAt returns the last entry committed at or before t, 0 if the log that is held begins
	// after t. Commit times never decrease along the log, so a binary search finds it.
	IndexAt(ctx context.Context, t juno.Millis) (juno.Index, error)

	// View opens the state right after entry at; at == 0 is the empty ledger. The engine asks
	// only for indexes that are held and not above the pinned head. ctx belongs to the statement:
	// once it is done every cursor of the view must return its error soon (look at it every few
	// hundred rows; the engine does the same between rows).
	View(ctx context.Context, at juno.Index) (View, error)

	// Contracts returns the tables that modules of contracts declare at the head. The result is the
	// same pointer as long as no module has changed.
	Contracts(ctx context.Context) (*Contracts, error)

	// Verify starts a check. Rows come as the work proceeds, so that a caller can show progress;
	// a check that finds a fault returns a row with OK == false, not an error. An error means
	// that the check could not be carried out.
	Verify(ctx context.Context, request VerifyRequest) (Cursor[juno.Finding], error)
}

// View is every table at one moment: the state right after one log entry. One goroutine uses a
// view and its cursors at a time.
//
// Scans narrow what a cursor visits. A cursor may return rows outside the scan (the engine checks
// every condition again) but must never leave out a row that is inside. Order is binding: the
// engine drops its own sort where it asked for one.
type View interface {
	// Index returns the log index that the view shows.
	Index() juno.Index

	// Accounts returns the accounts in byte order of (name, currency). The call with Name set is
	// the hot path; with Currency too it looks up a single balance.
	Accounts(scan AccountScan) (Cursor[AccountRow], error)
	// AccountChanges returns one row per change of an account, in order of log index. With Name
	// set it walks that account's versions, otherwise the log.
	AccountChanges(scan AccountChangeScan) (Cursor[AccountChangeRow], error)
	// Currencies returns the currencies in byte order of name.
	Currencies() (Cursor[CurrencyRow], error)

	// Transfers returns the transfers in order of (log index, op). With Account, Source or Target
	// set a source may walk that account's history instead of the log.
	Transfers(scan TransferScan) (Cursor[TransferRow], error)
	// Postings returns the postings in order of (log index, op); of one op the debit comes first.
	// With Account set a source may walk that account's history instead of the log.
	Postings(scan PostingScan) (Cursor[PostingRow], error)
	// Commands returns the commands in order of log index.
	Commands(scan CommandScan) (Cursor[CommandRow], error)
	// Log returns the entries in order of log index.
	Log(scan Range) (Cursor[LogRow], error)
	// Proofs returns the attestations, the nodes' signatures over positions of the log, in order of
	// (log index, node). It returns only those whose entry is at or before the view, though they
	// may have been signed later.
	Proofs(scan ProofScan) (Cursor[ProofRow], error)

	// Keys returns all keys known at the view, revoked ones too, in order of key id.
	Keys() (Cursor[KeyRow], error)
	// Settings returns the settings in byte order of name.
	Settings() (Cursor[SettingRow], error)

	// Modules returns every stored version of every module, in order of name and version.
	Modules() (Cursor[ModuleRow], error)
	// Functions returns the functions of the language, then the public ones of each module.
	Functions() (Cursor[FunctionRow], error)
	// Guards returns the guards that have a name, in byte order of it.
	Guards() (Cursor[GuardRow], error)
	// Operations returns what commands did, in order of (log index, op); kind "" stands for all.
	Operations(scan Range, kind string) (Cursor[OperationRow], error)
	// Diffs returns what commands changed, in order of log index.
	Diffs(scan DiffScan) (Cursor[DiffRow], error)
	// Records returns the rows of a contract's table, in byte order of their keys.
	Records(scan RecordScan) (Cursor[RecordRow], error)

	// Try returns what a command would do right after the view if these clients signed it, the
	// first as its sender.
	Try(command string, signers []string) (Cursor[TrialRow], error)
	// Call returns the result of a contract's read-only function for these arguments.
	Call(function string, args []juno.Value) (juno.Value, error)

	// The tables below are what this node saw and not part of the replicated state. A view of the
	// past returns the rows whose moment (index or time) is not after the view.

	// Nodes returns the members, with the latest that this node knows of each. That knowledge has
	// no history: a view of the past returns the members as of that index, with the live figures
	// zero. A recent head may still count as the present.
	Nodes() (Cursor[NodeRow], error)
	// Snapshots returns the snapshots on this node's disk in order of index.
	Snapshots() (Cursor[juno.SnapshotInfo], error)
	// Evidence returns proofs of misbehaviour in order of finding.
	Evidence() (Cursor[EvidenceRow], error)
	// Denied returns commands refused before they reached the log, in order of time.
	Denied() (Cursor[DeniedRow], error)

	// Close releases the view; its cursors are closed before.
	Close()
}

// Cursor reads rows one by one.
type Cursor[Row any] interface {
	// Next returns the next row, nil at the end. The row belongs to the cursor and is valid until
	// the next call; strings and byte slices in it may be kept, they never change.
	Next() (*Row, error)
	// Close releases the cursor. It is called exactly once.
	Close()
}

// restartable is a Cursor of the log that may be able to begin again with another range, as if it
// were new. It reports whether it did.
type restartable interface{ Restart(Range) bool }

// Range is a range of the log and the direction it is read in.
type Range struct {
	From, To juno.Index // [From, To), already clipped to what the view shows; From >= 1
	// Descending asks for the newest first.
	Descending bool
	// RowsHint is how many rows the reader is likely to take before it stops; 0: all of them.
	// It never limits the answer.
	RowsHint int
	// Stored has the columns of blocks that a reader with a RowsHint needs; 0: all of them.
	Stored columns.Set
}

// AccountScan narrows accounts. Empty fields do not narrow.
type AccountScan struct {
	Name     string // exactly this name
	Currency string // exactly this currency
	// NameFrom and NameTo bound the name in byte order: [NameFrom, NameTo).
	NameFrom, NameTo string
	RowsHint         int
	NoOwner          bool // the caller does not read OwnerKey
	NoFloor          bool // the caller does not read Floor and HasFloor
	NoDetails        bool // nor OwnerKey, Scale, Guard, the opening, and what SetAccount sets
	NoUpdated        bool // the caller does not read UpdatedIndex and UpdatedAt
	NoEmpty          bool // the caller does not want accounts that never held anything
	// Pending asks for PendingDebits and PendingCredits, and for a row of each currency in which an
	// account has only those, or only a min or a max.
	Pending bool
	// StatusAbove asks for a Status that includes the accounts above, where those bind it.
	StatusAbove bool
}

// AccountChangeScan narrows the history of accounts. Empty fields do not narrow.
type AccountChangeScan struct {
	Range
	Name, Currency string
}

// TransferScan narrows transfers. Empty fields do not narrow.
type TransferScan struct {
	Range
	TransferID       string
	Source, Target   string
	Account          string // either of the two
	Reference        string
	DateFrom, DateTo string // accounting dates, YYYY-MM-DD, both inclusive
	Entry            int    // the position of the journal entry in its command, plus 1
	PaymentID        string
}

// PostingScan narrows postings. Empty fields do not narrow.
type PostingScan struct {
	Range
	TransferID string
	Account    string
	// NoBalance is set if the caller does not read BalanceAfter, so that a source may leave it
	// zero.
	NoBalance bool

	Reference        string
	DateFrom, DateTo string // accounting dates, YYYY-MM-DD, both inclusive
	Entry            int    // the position of the journal entry in its command, plus 1
}

// LogScan is a range of the log, and says which costly fields the caller does not read.
type LogScan struct {
	Range
	NoChain   bool // Hash and PrevHash
	NoPayload bool // Payload and PayloadHash
	Describe  bool // the caller does read Description
}

// DiffScan is a range of the table diffs.
type DiffScan struct {
	Range
	NoValues bool // the caller reads neither Before nor After
}

// ProofScan narrows proofs.
type ProofScan struct {
	Range
	// CoversTo, if not 0, leaves out the attestations whose covered range begins after it. With
	// From set to the same entry, the scan asks who attested that one entry, which a source finds
	// at once.
	CoversTo juno.Index
}

// CommandScan narrows commands. Empty fields do not narrow. Client and Request together name at
// most one command.
type CommandScan struct {
	Range
	Client  string
	Request juno.RequestID
	NoKind  bool // the caller does not read Kind
	NoBody  bool // the caller does not read Body
	// Called selects the commands that have a journal.Authority. It excludes Request and NoBody.
	Called bool
}

// VerifyKind names a check.
type VerifyKind uint8

// The checks, one table-valued function each.
const (
	VerifyChain      VerifyKind = iota // recompute the hash chain over [From, To)
	VerifySignatures                   // check every client signature in [From, To)
	VerifyProofs                       // check every attestation of [From, To)
	VerifyBalances                     // recompute every balance at To-1 from the postings
	VerifySnapshot                     // check the snapshot at index From and replay up to it
	VerifyAll                          // all of these
)

// VerifyRequest asks for one check over the entries [From, To). The engine has clipped the range
// to what is held and to the pinned head.
type VerifyRequest struct {
	Kind     VerifyKind
	From, To juno.Index
}
