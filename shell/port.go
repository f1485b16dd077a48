package shell

import (
	"context"

	"juno"
	"juno/internal/query"
)

// Ledger is the shell's interface to a ledger, which is embedded in this process or is a remote
// cluster. internal/serve/backend implements it for both. One goroutine calls it at a time, but not
// always the same one: the line editor calls it to complete names while nothing else runs.
//
// A method that takes a context returns soon after the context is done, with an error for which
// errors.Is(err, ctx.Err()) holds. Only the commands of SubmitEach may still take effect after
// that; their outcomes then have juno.ErrUnknown.
type Ledger interface {
	Text

	// Identity returns the names of the ledger and the client. It never changes.
	Identity() Identity

	// Head returns the newest entry that is known locally. It is called before every prompt and
	// must not wait: a remote ledger returns the head of its latest answer.
	Head() juno.Head

	// Query starts one SQL statement. A refused statement is a *juno.QueryError, here or from
	// Rows.Err.
	Query(ctx context.Context, query juno.Query) (juno.Rows, error)

	// SubmitEach signs and sends commands, and waits for their outcomes. It returns one outcome for
	// each text, in the same order, even if the context ends halfway. The error is for a failure of
	// all commands before any was sent, such as a missing key or a text that is too long. progress
	// may be nil.
	SubmitEach(ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress) (
		[]juno.Outcome, error)

	// Accounts returns at most limit names of accounts that begin with prefix, ignoring case
	// where that is cheap, in byte order: for completion. It is called with a short deadline.
	Accounts(ctx context.Context, prefix string, limit int) ([]string, error)

	// Receipt returns the self-contained proof of an entry as one JSON document.
	Receipt(ctx context.Context, index juno.Index) ([]byte, error)

	// Verify runs all checks over the entries [from, to); 0, 0 stands for everything that is held.
	// A check that finds a fault is a Finding with OK == false, not an error; an error means that
	// the checks could not be carried out. progress may be called from another goroutine.
	Verify(ctx context.Context, from, to juno.Index, progress juno.Progress) ([]juno.Finding, error)

	// Snapshot writes a snapshot of the state as it is now.
	Snapshot(ctx context.Context, progress juno.Progress) (juno.SnapshotInfo, error)

	// Status returns the main facts for an operator, in the order in which they are shown.
	Status(ctx context.Context) ([]juno.Fact, error)

	// AdvanceDeadlines lets queries see the deadlines up to now, even if no entry has recorded them
	// yet. It is called between transactions, so that the queries of one transaction see the same
	// deadlines.
	AdvanceDeadlines()

	// ReleaseLock lets other processes open the ledger's directory for writing, until the next
	// write. It does nothing if this process has not locked one. No result may be open.
	ReleaseLock() error
}

// Cluster is a Ledger that is kept by several nodes. A query can go to one node, or to a quorum
// whose agreement makes the result trustworthy.
type Cluster interface {
	Ledger
	// Quorum reports whether quorum reads are on for Query.
	Quorum() bool
	// SetQuorum turns quorum reads on or off for later queries. Without them, one node answers.
	SetQuorum(on bool)
}

// Numbered is a Ledger whose caller can choose the request numbers of commands, in order to retry a
// command whose outcome is unknown.
type Numbered interface {
	Ledger
	// SetRequest numbers the next commands from first on. 0 restores automatic numbering.
	SetRequest(first juno.RequestID)
}

// Vouched is a result that can name the nodes that vouch for it.
type Vouched interface {
	juno.Rows
	// Vouchers returns a few words for the footer, such as "node1, node3 agree". It is called after
	// the last row.
	Vouchers() string
}

// Partial is a result from a ledger that may not hold its whole history.
type Partial interface {
	juno.Rows
	// Lacks returns the last entry whose rows are missing from the result, or 0 if the result is
	// complete. It is called after the last row.
	Lacks() juno.Index
}

// Check at compile time that query.Rows implements both interfaces.
var _, _ = Vouched(query.Rows{}), Partial(query.Rows{})

// Text gives the shell what it needs of the parsers of the ledger's languages. All methods are pure
// functions of their arguments, and cheap enough to call for every keystroke.
type Text interface {
	// Detect distinguishes a ledger command from SQL, and reports its language. The text does not
	// begin with a space.
	Detect(text string) Detection

	// Misread returns the refusal for a command that no ledger could parse or that has two
	// readings, and nil if it finds no such error. Such a command need not be signed, sent and
	// logged for ever only to be refused. The syntax of a Hopper program is left for the ledger to
	// check.
	Misread(text string) *juno.Result

	// Split cuts SQL at its semicolons; strings and comments are respected. Statements that hold
	// only space and comments are left out. The last one has Complete == false where no semicolon
	// ended it, and is there even if it is only the beginning of a comment.
	Split(sql string) []juno.Statement

	// Parameters returns the names of a statement's named parameters, without their prefixes, and
	// the number of arguments that its positional parameters need. If a parameter is invalid, it
	// returns none.
	Parameters(sql string) (names []string, positions int)

	// ParseWrite parses an INSERT or a CALL. It returns nil for a statement that only reads. The
	// error is a *juno.QueryError.
	ParseWrite(sql string, args []juno.Arg) (*juno.Write, error)

	// Schema returns the tables and functions of SQL.
	Schema() juno.Schema
}

// Detection is the result of Text.Detect.
type Detection struct {
	// Command is true if the text is a ledger command, for SubmitEach. Otherwise it is SQL, or is
	// not recognized.
	Command  bool
	Language juno.Language // the language of a command
	// Open is true if the command continues in the next line, as a program with an open bracket
	// does.
	Open bool
}

// Identity names a ledger, and the client that uses it.
type Identity struct {
	Ledger string // name of the ledger, as "demo": the base name of its directory, or an address
	Client string // the client that signs commands; empty without a key, for reading only
	Key    juno.KeyID
	Remote bool // a cluster answers, not this process
	// FirstRules is the rules version of the ledger's genesis, or 0 if that is not known. It saves
	// the first write a query.
	FirstRules uint8
}
