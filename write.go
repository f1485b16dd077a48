package juno

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"juno/internal/command/outcome"
	"juno/internal/command/written"
)

// Write is a SQL statement that changes the ledger: an INSERT, or a CALL of a contract or of
// another command. Each of its rows becomes one command. If the commands are submitted separately
// and not atomically, some rows may be refused while the others are applied.
//
// A front end runs a Write in three steps. If Rows is set, it runs that query and passes each row
// to Add. It then submits Texts. Finally it answers with Row for each outcome, or with Tag. For the
// table postings, each text is a Post of a single posting, and the front end has to join the
// postings of one entry.
//
// A row normally becomes one of the older commands, a transfer or a CreateAccount, if that can
// express it. Otherwise it becomes a journal command: Post books a journal entry, and Open opens an
// account.
type Write struct {
	// Into is the table of an INSERT, one of WrittenTables; it is empty for a CALL.
	Into string
	// Columns are the columns of that table that the cells of a row go into.
	Columns []string
	// Rows is the query that produces the rows, for INSERT … SELECT and for values that have to be
	// computed. It is nil if Texts is complete.
	Rows *Query
	// Texts are the commands, one for each row, in the order of the rows.
	Texts []string
	// Parameters gives the kind that each positional parameter is used as, or Null if none is
	// inferred.
	Parameters []ValueKind
	// Returning lists the columns of the RETURNING clause. If there are none, the result is a
	// command tag; see Tag.
	Returning []Returned
	// SkipConflicts is ON CONFLICT DO NOTHING: a row whose reference, payment_id or name is taken
	// is left out.
	SkipConflicts bool
	// AcceptsWarnings is SET STATEMENT warnings = 'accept': the rows are written even if a warning
	// says that they may be wrong.
	AcceptsWarnings bool

	given       [][]Value // the inserted rows, kept only if Returning is not empty
	writtenRows           //lint:ignore U1000 Package written calls its methods.
}

// writtenRows has the fields of each of Texts, so that no front end has to parse them.
type writtenRows = written.Rows[Amount]

// Returned is one column of the result of a Write.
type Returned struct {
	Column        // the column's name and kind in the result
	Of     string // what it shows: one of ReturnedColumns, or a column of the table
}

// WrittenColumn is a column for which an INSERT can give a value.
type WrittenColumn struct {
	Name     string
	Kind     ValueKind
	Optional bool
}

// WrittenTables lists the tables that an INSERT can name, and the columns that it can give.
var WrittenTables = map[string][]WrittenColumn{
	"accounts": {
		{Name: "name", Kind: Text},
		{Name: "kind", Kind: Text, Optional: true},
		{Name: "owner", Kind: Text, Optional: true},
		{Name: "floor", Kind: Exact, Optional: true},
		{Name: "ceiling", Kind: Exact, Optional: true},
		{Name: "currency", Kind: Text, Optional: true},
		{Name: "tags", Kind: Text, Optional: true},
		{Name: "currencies", Kind: Text, Optional: true},
		{Name: "min", Kind: Exact, Optional: true},
		{Name: "max", Kind: Exact, Optional: true},
	},
	"postings": {
		{Name: "account", Kind: Text},
		{Name: "side", Kind: Text},
		{Name: "amount", Kind: Exact},
		{Name: "currency", Kind: Text},
		{Name: "memo", Kind: Text, Optional: true},
		{Name: "reference", Kind: Text, Optional: true},
		{Name: "date", Kind: Text, Optional: true},
		{Name: "tags", Kind: Text, Optional: true},
	},
	"transfers": {
		{Name: "source", Kind: Text},
		{Name: "target", Kind: Text},
		{Name: "amount", Kind: Exact},
		{Name: "currency", Kind: Text},
		{Name: "memo", Kind: Text, Optional: true},
		{Name: "reference", Kind: Text, Optional: true},
		{Name: "date", Kind: Text, Optional: true},
		{Name: "payment_id", Kind: Text, Optional: true},
		{Name: "tags", Kind: Text, Optional: true},
	},
}

// ReturnedColumns lists the columns that RETURNING can name in addition to the table's. They
// describe the outcome of a row's command.
var ReturnedColumns = []ColumnInfo{
	{Name: "log_index", Kind: LogIndex, Doc: "entry of its command"},
	{Name: "status", Kind: Text, Doc: "applied or refused; otherwise it is not in the log"},
	{Name: "error_code", Kind: Text, Doc: "why it was refused"},
	{Name: "message", Kind: Text, Doc: "the same in words"},
	{Name: "value", Kind: Text, Doc: "what the command gave"},
	{Name: "committed_at", Kind: Instant, Doc: "commit time of the entry"},
	{Name: "request", Kind: Integer, Doc: "number that it was sent under"},
	{Name: "replayed", Kind: Boolean, Doc: "it was in the ledger already: nothing ran now"},
}

// Add turns one row into a command, and appends it to Texts. The error is a *CellError if a value
// is invalid for its column. After an error, no row of the statement may be submitted.
func (w *Write) Add(row []Value) error {
	if len(row) != len(w.Columns) {
		return fmt.Errorf("row of %d values for %d columns", len(row), len(w.Columns))
	}
	r := writtenRow{into: w.Into, columns: WrittenTables[w.Into]}
	// If RETURNING names the reference or the date, the front end may have to fill them in where a
	// row has none. Only a Post has a place for them.
	r.journal = slices.ContainsFunc(w.Returning, func(c Returned) bool {
		return c.Of == "reference" || c.Of == "date" // only a Post can be given them later
	})
	for i, column := range w.Columns {
		if err := r.set(column, &row[i]); err != nil {
			return err
		}
	}
	if key := w.nullKey(row); key != "" {
		return &CellError{key, written.ErrNullKey}
	}
	var err error
	if r.Text, err = r.command(); err != nil {
		return err
	}
	rows := written.Of[Amount](w)
	if len(*rows) == cap(*rows) { // double the capacity: append adds a quarter, and copies more
		*rows = slices.Grow(*rows, len(*rows)+1)
	}
	w.Texts, *rows = append(w.Texts, r.Text), append(*rows, r.Row)
	if len(w.Returning) > 0 {
		given := slices.Clone(row)
		for i, column := range w.Columns {
			given[i] = r.returned(column, given[i])
		}
		w.given = append(w.given, given)
	}
	return nil
}

// nullKey returns the column by which the statement would recognize a repetition of a row, if the
// row has no value there. Without ON CONFLICT or RETURNING replayed, a NULL is no mistake: ORMs
// send it for every field that is not set.
func (w *Write) nullKey(row []Value) (key string) {
	returns := func(column string) bool {
		return slices.ContainsFunc(w.Returning, func(c Returned) bool { return c.Of == column })
	}
	// RETURNING * has the column replayed too, but drivers add that unasked.
	expectsReplays := returns("replayed") &&
		slices.ContainsFunc(ReturnedColumns, func(c ColumnInfo) bool { return !returns(c.Name) })
	if (!w.SkipConflicts || *written.OptionalKeys(w)) && !expectsReplays {
		return ""
	}
	named := *written.Conflict(w)
	for i, column := range w.Columns {
		if column == named || named == "" && (column == "reference" || column == "payment_id") {
			if row[i].Kind != Null {
				return ""
			}
			key = column
		}
	}
	return key
}

// Tag returns PostgreSQL's command tag for the statement: "INSERT 0 3" if three rows were applied,
// or "CALL".
func (w *Write) Tag(applied int) string {
	if w.Into == "" {
		return "CALL"
	}
	return "INSERT 0 " + strconv.Itoa(applied)
}

// Unanswered returns the reason why some rows of a Write have no result, or nil if all have one. If
// any row is in the log, or may be, the error wraps ErrUnknown. A caller that sends all rows again
// must then use the same request numbers, or it pays twice.
func Unanswered(outcomes []Outcome) error {
	var failed error
	anyInLog := false
	for i := range outcomes {
		switch err := outcomes[i].Err; {
		case err == nil:
			anyInLog = true
		case errors.Is(err, ErrUnknown):
			return fmt.Errorf("row %d: %w", i+1, err)
		case failed == nil:
			failed = fmt.Errorf("row %d: %w", i+1, err)
		}
	}
	if failed != nil && anyInLog {
		return fmt.Errorf("%w, and other rows are in the ledger: %w", failed, ErrUnknown)
	}
	return failed
}

// Row returns the RETURNING row for row i, from 0, whose command had the outcome o.
func (w *Write) Row(i int, o *Outcome) []Value {
	row := make([]Value, len(w.Returning))
	for n := range w.Returning {
		row[n] = w.cell(i, o, w.Returning[n].Of)
	}
	return row
}

// cell returns the value of the column of in the RETURNING row for row i. It is NULL for an empty
// text in the outcome, and for a column of the table that the INSERT did not give.
func (w *Write) cell(i int, o *Outcome, of string) Value {
	text := func(s string) Value {
		if s == "" {
			return Value{}
		}
		return TextValue(s)
	}
	switch of {
	case "log_index":
		if o.Index == 0 {
			return Value{}
		}
		return IntegerValue(int64(o.Index))
	case "status":
		return TextValue(string(outcome.Of(o.Err, o.Result.Status == StatusOK)))
	case "error_code":
		return text(string(o.Result.Code))
	case "message":
		return text(o.Result.Message)
	case "value":
		return text(o.Result.Value)
	case "committed_at":
		if o.Index == 0 {
			return Value{}
		}
		return TextValue(o.Time.String())
	case "request":
		return IntegerValue(int64(o.Request))
	case "replayed":
		v := BooleanValue(o.Replayed)
		v.Kind = Integer
		return v
	}
	for n, column := range w.Columns {
		if column == of {
			return w.given[i][n]
		}
	}
	return Value{}
}
