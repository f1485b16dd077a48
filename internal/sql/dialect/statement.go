package dialect

// Verb says what a statement does.
type Verb uint8

// The verbs. A statement that Juno cannot execute, UPDATE or CREATE TABLE, has none: Read returns
// an Error that says what to do instead.
const (
	Empty       Verb = iota // nothing but space, comments and semicolons
	Select                  // also VALUES, WITH, TABLE and EXPLAIN; Text is the query
	Set                     // Name to Value; SET TIME ZONE is "timezone", SET TRANSACTION see Begin
	Show                    // Name, "all" for SHOW ALL
	Reset                   // Name, "all" for RESET ALL
	Begin                   // also START TRANSACTION, SET TRANSACTION (Name is "transaction")
	Commit                  // also END
	Rollback                // also ABORT
	Savepoint               // Name
	Release                 // Name, of a savepoint
	RollbackTo              // Name, of a savepoint
	Declare                 // Name, of a cursor; Text is its query
	Fetch                   // Name, of a cursor; Count rows, or All
	Move                    // as Fetch, without the rows
	Close                   // Name, of a cursor, or All
	Copy                    // Text is the query, Copy how its rows are written or read
	Prepare                 // Name; Text is the statement as the client wrote it
	Execute                 // Name; Args are the texts of the values
	Deallocate              // Name, or All
	Discard                 // Name: "all", "plans", "sequences" or "temp"
	Insert                  // Text is the statement
	Call                    // Text is the statement, as Insert
	Listen                  // also UNLISTEN and NOTIFY; Name is the channel
	Lock                    // LOCK TABLE
	Constraints             // SET CONSTRAINTS ALL
	Snapshot                // SET TRANSACTION SNAPSHOT; Value is its id
)

// Statement is one statement as the server needs it.
type Statement struct {
	Verb Verb
	// Tag is the tag of CommandComplete, without the number of rows: "SELECT", "BEGIN".
	Tag string
	// Text is for the ledger or, if Catalog is set, for the catalog: the client's query or write
	// after a prefix SET STATEMENT … FOR, which gives it PostgreSQL's meaning.
	Text string
	// Catalog says that the query asks the catalog or about the session, and not the ledger.
	Catalog bool
	// Params is the highest n of a parameter $n.
	Params int
	// Types has the oids of the types that PostgreSQL would give to the columns of the result, 0
	// where that is not known. It is nil if the columns are not known.
	Types []uint32
	// ParamTypes has the oids of the types of $1, $2 …: what they are cast to or compared with, 0
	// where nothing tells. It may be shorter than Params.
	ParamTypes []uint32

	Name  string // of a setting, cursor, savepoint or prepared statement
	Value string // of a setting
	Count int64  // of Fetch and Move: rows, backwards if negative
	All   bool   // of Fetch, Move, Close and Deallocate

	Local     bool // SET LOCAL: until the end of the transaction
	Default   bool // SET name TO DEFAULT: as RESET
	ReadOnly  bool // Begin, and SET SESSION CHARACTERISTICS: the client will not write
	ReadWrite bool // the same: it asked to write
	Hold      bool // Declare: the cursor outlives the transaction
	Scroll    bool // Declare: the cursor goes backwards, too
	Binary    bool // Declare: rows are in binary form
	Absolute  bool // Fetch: Count is the number of a row, from the end if negative
	// Relative, in a Fetch, selects the one row that is Count rows after the current one.
	Relative bool
	Args     []*string // Execute: the texts of the values, nil for NULL
	Copy     CopyOptions

	// Isolation is the level that Begin or SET SESSION CHARACTERISTICS names, in lower case.
	Isolation string
	// Locking says that a query in the statement has FOR UPDATE or FOR SHARE.
	Locking bool

	// Arrays are the parameters of a query that are arrays, as in x = ANY($1), in ascending order.
	// The argument of one is its text form, which Spread can write.
	Arrays []int

	// Public says that the result of a query of the catalog does not depend on the tables of
	// contracts, unless one of the numbers in Objects is the oid of an object of a contract.
	Public  bool
	Objects []uint32

	// Text ends with the bytes from start to end of the client's text.
	start, end int
}

// CopyOptions say how COPY writes or reads rows.
type CopyOptions struct {
	From       bool     // FROM STDIN: the client sends rows for the table Name
	Format     string   // "text", "csv" or "binary"
	Delimiter  byte     // between columns
	Null       string   // what stands for NULL
	Header     bool     // the first line has the names of the columns
	Quote      byte     // around values in CSV
	Escape     byte     // before a quote in a value in CSV
	ForceQuote []string // columns that always have quotes in CSV, or "*"
	Columns    []string // FROM STDIN: the columns that the client sends, all if empty
	Match      bool     // HEADER MATCH: the header must have exactly the names of Columns
	Encoding   string   // as the client named it; empty for UTF-8
	// ForceNull lists the columns in which the string Null means NULL even in quotes, or "*". In
	// the columns of ForceNotNull it is text even without quotes.
	ForceNull, ForceNotNull []string
}

// setText makes Text of a prefix and a piece of the client's text.
func (s *Statement) setText(prefix, text string, start, end int) {
	s.Text, s.start, s.end = prefix+text[start:end], start, end
}

// Size returns how many bytes a statement takes in memory, about.
func (s *Statement) Size() int {
	return len(s.Text) + 4*(len(s.Types)+len(s.ParamTypes)+len(s.Objects))
}

// Offset converts a byte offset in Text to one in the client's text. An offset within the prefix
// maps to the first word after the prefix.
func (s *Statement) Offset(inText int) int {
	return min(max(s.end-len(s.Text)+inText, s.start), s.end)
}
