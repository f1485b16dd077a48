package sql

import (
	"slices"
	"strings"
	"sync"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/execute"
	"juno/internal/command/journal"
)

// asOfColumn is the hidden column of every table of the ledger that says at which log index it is
// read; AS OF sets it.
const asOfColumn = "as_of"

// tableInfo declares one table: what the resolver knows of it, who may read it, and how a cursor on
// it is opened. A field of type string that lists columns separates their names by spaces.
type tableInfo struct {
	name, doc string
	usage     string // for a table-valued function: how it is called
	args      [2]int // fewest and most arguments in brackets
	takes     []kind // the kinds of the arguments; missing ones are integers
	columns   []columnInfo
	key       string     // PRIMARY KEY columns; rows are told apart by it
	order     []string   // columns that the rows come sorted by
	backward  bool       // the rows can come in reverse order as well
	keepsTies bool       // even then, rows that are equal in those columns keep their order
	unique    [][]string // equality on all of one of these leaves at most one row
	costly    string     // column that a source may leave out if it is not read
	// timeTravel is set for a table with a hidden column as_of and no other arguments. foreign is
	// set for a table that SQLite implements (tables_json.go).
	timeTravel, foreign bool
	pastArgs            bool // a function whose arguments are followed by a hidden column as_of
	local               bool // its rows are what this node knows, not a part of the shared state
	evidence            bool // its rows vouch for a commit, so it shows no uncommitted writes
	open                func(r *run, s *scan) (reader, error)
	// computed is set if even a narrow scan may cost as much as all rows.
	computed bool
	// reorders is set if a scan for one name returns the rows of one entry in order of currency,
	// unlike a scan of all names.
	reorders bool
	// pagesByKey is set if a descending page by the ordered key is read key by key (orderedRows).
	pagesByKey bool
	// indexesTags is set if the index of tags narrows a scan by the column tags.
	indexesTags bool
	// access is what the table gives to a limited reader.
	access access
	// exactWithoutHistory is set if the rows do not depend on the entries before a snapshot, except
	// where the statement records a lack (run.lack and run.lackCell), and except for the columns of
	// historic. For a limited reader, the columns of historicIfLimited depend on them too.
	exactWithoutHistory         bool
	historic, historicIfLimited string
	// notNull lists the columns that are declared NOT NULL, besides the key columns.
	notNull string
	// nullInKey is set if a visible column of the key can be NULL, as the currency of an account
	// that never held any money is.
	nullInKey bool
	// rare is a column in which few rows have a value. A view can find those rows without reading
	// the others, so IS NOT NULL on that column narrows a scan (scan.rare).
	rare string
	// sparse lists the columns that are NULL in most rows, and that column blocks can filter.
	sparse string
	// cheap and long set execute.Table.Cheap and Long. A foreign table is always cheap, and a table
	// of the log is always long.
	cheap, long bool
	// kept is set for a table of the log whose cells are kept for later scans (kept.go). The rows
	// of an entry must not depend on the moment or on the range that is read. unkept lists the
	// columns that do, and those that only copy the log.
	kept   bool
	unkept string
	// described is what the executor knows of it.
	described *execute.Table
}

// columnInfo is one column.
type columnInfo struct {
	name   string
	kind   kind
	hidden bool
	push   push
	needs  needs
	doc    string
}

// push says how a condition on a column is pushed down into a scan.
type push uint8

const (
	pushNone  push = iota
	pushIndex      // bounds the range of the log
	pushTime       // bounds it by commit time
	// pushName takes an equality (scan.name) and bounds in byte order (scan.keyRange).
	pushName
	// The pushes from here to pushState take an equality, which is stored in a field of scan.
	// pushAccount and pushReference can also take a range.
	pushCurrency
	pushTransfer
	pushPayment
	pushSource
	pushTarget
	pushAccount
	pushClient
	pushRequest
	pushReference
	pushCaptures
	pushReverses
	pushEntry
	pushTagKey
	pushTagValue
	pushParty // an account of a pending entry
	pushState // the state of a pending entry
	// pushPlaced bounds the index of the entry that placed a pending entry. Those tables are not in
	// log order, except when they are read for a page.
	pushPlaced
	pushDate // bounds the accounting date
	// pushCovers sets an upper bound on proofs.covers_from.
	pushCovers
	pushAsOf // which moment is read
	pushArg  // argument of a table-valued function
)

// scan holds the bounds that a statement's conditions put on a table. The scans that a View takes
// are built from it.
type scan struct {
	Range
	run             *run
	at              juno.Index // the moment that is read
	name, currency  string
	keyRange        // bounds the name
	transfer        string
	payment         string
	source, target  string
	account, client string
	state           string
	request         juno.RequestID
	entries         books.EntryScan
	// tag is a tag that every wanted entry has; its Key is empty if there is none.
	tag                  journal.Tag
	references, accounts keyRange   // bound those columns in a table of the log
	coversTo             juno.Index // 0: any
	arguments            [argumentsMax]argument
	none                 bool // the conditions contradict each other
	low, high            bool // whether a condition bounds the log from below, and from above
	ofLog                bool // the rows are of entries of the log
	rare                 bool // only rows with a value in the column tableInfo.rare are wanted
	cut                  bool // some entries that are asked for are not held
	needs                needs
	page                 *execute.Page // may be nil
}

// argumentsMax is the most arguments that a table-valued function takes.
const argumentsMax = 4

// argument is one argument of a table-valued function.
type argument struct {
	value int64 // an integer, or milliseconds since 1970
	text  string
	time  bool // it is a time
	given bool
	null  bool // it was written, but is NULL
}

// argument returns the kind of the n-th argument.
func (t *tableInfo) argument(n int) kind {
	if n < len(t.takes) {
		return t.takes[n]
	}
	return kindInteger
}

// reader reads the rows of one scan.
type reader interface {
	next() (bool, error)
	column(i int, out *result)
	close()
}

// field defines a column: its description, and the function that gets its value from a row.
type field[R any] struct {
	columnInfo
	get func(out *result, row *R)
}

// rows implements reader over a Cursor of a View. The columns are, in this order: the fields up to
// asOf, the arguments of a table-valued function, as_of, and the remaining, hidden fields.
type rows[R any] struct {
	cursor Cursor[R]
	fields []field[R]
	row    *R
	at     juno.Index
	asOf   int // the position of the first argument column, or else of as_of
	// given holds the arguments of a table-valued function. Their hidden columns come before as_of.
	given *[argumentsMax]argument
	args  int // how many such columns there are
}

func (r *rows[R]) next() (bool, error) {
	row, err := r.cursor.Next()
	r.row = row
	return row != nil, err
}

func (r *rows[R]) column(i int, out *result) {
	switch {
	case i < r.asOf:
		r.fields[i].get(out, r.row)
	case i < r.asOf+r.args:
		r.given[i-r.asOf].show(out)
	case i == r.asOf+r.args:
		out.integer(int64(r.at))
	// A hidden column after as_of has moved one position up, because as_of has no field.
	default:
		r.fields[i-1].get(out, r.row)
	}
}

func (r *rows[R]) close() { r.cursor.Close() }

// show gives the value of the argument's hidden column.
func (a *argument) show(out *result) {
	switch {
	case !a.given:
		out.null()
	case a.time:
		out.time(juno.Millis(a.value))
	case a.text != "":
		out.string(a.text)
	default:
		out.integer(a.value)
	}
}

// table builds a table with a hidden column as_of from a description, fields and a function that
// opens its cursor. as_of comes before the other hidden columns, because a value in brackets after
// the table's name is for the first hidden column: accounts(1200) is accounts AS OF 1200.
func table[R any](t tableInfo, fields []field[R],
	open func(v View, s *scan) (Cursor[R], error),
) *tableInfo {
	for _, f := range fields {
		t.columns = append(t.columns, f.columnInfo)
	}
	shown := slices.IndexFunc(t.columns, func(c columnInfo) bool { return c.hidden })
	if shown < 0 {
		shown = len(fields)
	}
	t.columns = slices.Insert(t.columns, shown, columnInfo{
		name: asOfColumn, kind: kindIndex, hidden: true,
		push: pushAsOf, doc: "log index that the row is read at",
	})
	t.timeTravel = true
	t.args = [2]int{0, 1}
	t.usage = t.name + " AS OF index"
	t.open = func(r *run, s *scan) (reader, error) {
		v, err := r.view(s.at)
		if err != nil {
			return nil, err
		}
		cursor, err := open(v.View, s)
		if err != nil {
			r.release(v)
			return nil, err
		}
		read := rows[R]{cursor: cursor, fields: fields, at: s.at, asOf: shown}
		return &viewRows[R]{read, r, v}, nil
	}
	return &t
}

// viewRows is rows that releases its view when it is closed.
type viewRows[R any] struct {
	rows[R]
	run  *run
	view *openView
}

// restart begins again with another range, if the cursor can and the moment is the same.
func (r *viewRows[R]) restart(s *scan) bool {
	c, ok := r.cursor.(restartable)
	return ok && s.at == r.at && c.Restart(s.Range)
}

func (r *viewRows[R]) inner() any { return r.cursor }

func (r *viewRows[R]) close() {
	r.rows.close()
	r.run.release(r.view)
}

// f defines one column: its name, its type, how a condition on it narrows a scan, its description
// for users, and the function that shows its value.
func f[R any](name string, k kind, p push, doc string, get func(*result, *R)) field[R] {
	return field[R]{columnInfo{name: name, kind: k, push: p, doc: doc}, get}
}

// hidden makes a column one that * leaves out.
func hidden[R any](of field[R]) field[R] {
	of.hidden = true
	return of
}

// column returns the position of a column, or -1 if there is none.
func (t *tableInfo) column(name string) int {
	for i := range t.columns {
		if strings.EqualFold(t.columns[i].name, name) {
			return i
		}
	}
	return -1
}

// isListed reports whether a list of names, separated by spaces, has a name.
func isListed(list, name string) bool {
	for listed := range strings.FieldsSeq(list) {
		if listed == name {
			return true
		}
	}
	return false
}

// ofLog reports whether the rows are in the order of the log. They then come from log entries, and
// so only from the entries that are held.
func (t *tableInfo) ofLog() bool { return len(t.order) > 0 && t.order[0] == "log_index" }

// known holds all tables, made when first asked for.
var known struct {
	once   sync.Once
	tables []*tableInfo
	byName map[string]*tableInfo
}

// catalog returns all tables, ours and two of SQLite's for JSON, in the order they are shown in.
func catalog() []*tableInfo {
	known.once.Do(func() {
		known.tables = append(ledgerTables(), functionTables()...)
		known.tables = append(known.tables, bookTables()...)
		known.tables = append(known.tables, jsonTables()...)
		known.byName = map[string]*tableInfo{}
		for _, t := range known.tables {
			known.byName[t.name] = t.describe()
		}
	})
	return known.tables
}

func findTable(name string) *tableInfo {
	catalog()
	return known.byName[strings.ToLower(name)]
}

// Tables returns the tables and table-valued functions that a statement can name.
func Tables() []juno.TableInfo {
	var all []juno.TableInfo
	for _, t := range catalog() {
		all = append(all, t.info())
	}
	return all
}

// info describes the table to people.
func (t *tableInfo) info() juno.TableInfo {
	info := juno.TableInfo{Name: t.name, Doc: t.doc, Function: !t.timeTravel && t.usage != ""}
	if info.Function {
		info.Usage = t.usage
	}
	info.Key, info.Unique = t.keys()
	notNull := append(strings.Fields(t.notNull), info.Key...)
	for _, c := range t.columns {
		if !c.hidden {
			info.Columns = append(info.Columns, juno.ColumnInfo{
				Name: c.name, Kind: c.kind.valueKind(), Doc: c.doc,
				NotNull: slices.Contains(notNull, c.name),
			})
		}
	}
	return info
}

// keys returns the visible columns that identify a row. They are returned as unique rather than as
// a key if one of them can be NULL.
func (t *tableInfo) keys() (key, unique []string) {
	if t.key == "" {
		return nil, nil
	}
	for _, c := range strings.Split(t.key, ", ") {
		switch c = strings.Trim(c, `"`); c {
		// The hidden column as_of is left out. The hidden key of an account stands for its name and
		// currency. Any other hidden column means that the table has no visible key.
		case asOfColumn:
		case accountKeyColumn:
			named := slices.IndexFunc(t.columns, func(c columnInfo) bool {
				return c.push == pushName
			})
			key = append(key, t.columns[named].name, "currency")
		default:
			if i := t.column(c); i < 0 || t.columns[i].hidden {
				return nil, nil
			}
			key = append(key, c)
		}
	}
	if t.nullInKey {
		return nil, key
	}
	return key, nil
}

// ledgerTables returns the tables of the ledger. Their names and columns are a contract with users.
func ledgerTables() []*tableInfo {
	return []*tableInfo{
		accountsTable(), accountChangesTable(), currenciesTable(), transfersTable(),
		postingsTable(), commandsTable(), logTable(), proofsTable(), keysTable(), nodesTable(),
		snapshotsTable(), evidenceTable(), deniedTable(), settingsTable(), trialBalanceTable(),
		modulesTable(), programFunctionsTable(), guardsTable(), operationsTable(), eventsTable(),
		diffsTable(),
		trialTable(),
		journalTable(), journalTagsTable(), referencesTable(), pendingEntriesTable(),
		pendingPostingsTable(), pricesTable(), assertionsTable(), importsTable(),
		importLinksTable(), fieldChangesTable(), pendingChangesTable(), restatementsTable(),
		callersTable(),
	}
}
