package diff

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/query"
)

// The values of the column change.
const (
	Removed = "-" // the row is only in the earlier result
	Added   = "+" // the row is only in the later result
)

// Ledger runs queries. Calls are not concurrent, and one result is closed before the next begins.
type Ledger interface {
	// Query starts a statement. The caller closes the rows.
	Query(ctx context.Context, q juno.Query) (juno.Rows, error)
}

// Request names the two results to compare. For example, Since 900 and At 0 ask what has changed
// from entry 900 until today.
type Request struct {
	Ledger Ledger
	// Against, unless it is nil, is another copy from which the earlier side is read.
	Against Ledger
	// Query is the statement to compare. Without a text, it is Balances.
	Query juno.Query
	// Since and At are the entries of the earlier and the later side. 0 is the newest entry.
	Since, At juno.Index
}

// Comparison is the difference between two results.
type Comparison struct {
	// Rows has the column change, and then the columns of the query.
	Rows *juno.FixedRows
	// Earlier and Later are the entries at which the two sides were read.
	Earlier, Later juno.Head
	// Notes must be shown beside the rows. Why adds to them.
	Notes []query.Note

	later         reader
	before, after digest
	// foreign is true if the earlier side was read from another copy.
	foreign bool
	// unrelated, unless it is nil, says that this copy is newer than the later side.
	unrelated error
}

// Compare reads both sides. now() is the time of a side's entry, as in a receipt. On the later
// side it is the current time if At is 0.
func Compare(ctx context.Context, r Request) (*Comparison, error) {
	earlier, later, err := r.readers(ctx)
	if err != nil {
		return nil, err
	}
	c := &Comparison{later: later, foreign: r.Against != nil}
	m := matcher{unmatched: map[digest]int{}}
	was, err := earlier.read(ctx, r.Since, m.keep(ctx))
	if err != nil {
		return nil, err
	}
	is, err := later.read(ctx, r.At, m.match(ctx))
	if err != nil {
		return nil, err
	}
	sameName := func(a, b juno.Column) bool { return a.Name == b.Name }
	if !slices.EqualFunc(was.columns, is.columns, sameName) {
		return nil, errors.New("the query has other columns at the two points; name its columns " +
			"instead of *")
	}
	c.Earlier, c.Later, c.before, c.after = was.head, is.head, was.digest, is.digest
	c.Rows = m.changes(is.columns)
	c.Rows.At = is.head
	for _, n := range slices.Concat(is.notes, was.notes) {
		if !slices.Contains(c.Notes, n) {
			c.Notes = append(c.Notes, n)
		}
	}
	if c.foreign {
		if err := c.relate(ctx, r.Against); err != nil {
			return nil, err
		}
	}
	if namesPresent(r.Query) {
		c.note("the query reads the current time, so time alone can change its result")
	}
	// The search reads every entry by the clock of the later side. Otherwise it would blame the
	// entry at which enough time had passed.
	c.later.clock = max(c.later.clock, is.head.Time)
	return c, nil
}

// readers returns the readers of both sides, and replaces the points that are 0 by indexes. A query
// without an index would let each side of a busy ledger be read at another entry than is reported.
func (r *Request) readers(ctx context.Context) (earlier, later reader, err error) {
	earlier = reader{ledger: r.Ledger, parts: []juno.Query{r.Query}, clock: entryTime}
	later = earlier
	if r.Against != nil {
		earlier.ledger = r.Against
	}
	if r.Since == 0 {
		if r.Since, err = Newest(ctx, earlier.ledger); err != nil {
			return earlier, later, err
		}
	}
	if r.At == 0 {
		later.clock = juno.Millis(time.Now().UnixMilli())
		if r.At, err = Newest(ctx, r.Ledger); err != nil {
			return earlier, later, err
		}
	}
	switch {
	case r.Against == nil && r.Since > r.At:
		err = fmt.Errorf("the earlier point, entry %d, is after the later one, entry %d", r.Since,
			r.At)
	case r.Query.Text != "":
	case r.Against != nil:
		earlier.parts = []juno.Query{{Text: Balances}}
	default:
		earlier.parts = balanceQueries(ctx, r.Ledger, r.Since, r.At)
	}
	later.parts = earlier.parts
	return earlier, later, err
}

// Differs reports whether the two results differ.
func (c *Comparison) Differs() bool { return len(c.Rows.Cells) > 0 }

// Summary says in one sentence which entries were compared, and whether the results differ.
func (c *Comparison) Summary() string {
	name := func(h juno.Head) string { return fmt.Sprintf("entry %d (%s)", h.Index, h.Time) }
	switch {
	case c.Differs():
		return fmt.Sprintf("the result differs between %s and %s", name(c.Earlier), name(c.Later))
	case c.Earlier == c.Later:
		return "the result is the same, because both sides are at " + name(c.Later)
	}
	return fmt.Sprintf("the result is the same at %s and %s", name(c.Earlier), name(c.Later))
}

// relate returns ErrUnproven unless both sides belong to one history. Equal results of two
// histories would pass for an unchanged ledger.
func (c *Comparison) relate(ctx context.Context, other Ledger) error {
	longer, position := c.later.ledger, c.Earlier
	if c.Earlier.Index > c.Later.Index {
		longer, position = other, c.Later
		c.unrelated = fmt.Errorf("the other copy is newer: it is at entry %d, and the ledger at "+
			"entry %d; swap the two", c.Earlier.Index, c.Later.Index)
		c.note("%v", c.unrelated)
	}
	switch _, err := checkPosition(ctx, longer, position); {
	case isUnproven(err):
		return fmt.Errorf("%w: %w; juno verify --against compares the two logs", ErrUnproven, err)
	case err != nil:
		return fmt.Errorf("cannot tell whether the two copies have the same entry %d: %w",
			position.Index, err)
	}
	return nil
}

func (c *Comparison) note(format string, args ...any) {
	c.Notes = append(c.Notes, query.Note{Text: fmt.Sprintf(format, args...)})
}

// present matches the words of SQL for the current time. query.MayReadClock would also match every
// cast to a date, for which a note would mislead.
var present = regexp.MustCompile(`(?i)\b(now|age)\s*\(|'(now|today|tomorrow|yesterday)\b|` +
	`\b(current_(date|time|timestamp)|localtime|localtimestamp|\w+_timestamp\s*\(\s*\))`)

// namesPresent reports whether the statement or an argument names the current time.
func namesPresent(q juno.Query) bool {
	return present.MatchString(q.Text) || slices.ContainsFunc(q.Args, func(a juno.Arg) bool {
		return present.MatchString("'" + a.Value.Text)
	})
}

// matcher pairs the rows of the later side with equal rows of the earlier one.
type matcher struct {
	earlier []keptRow
	// unmatched counts, for the digest of each earlier row, its copies without a partner.
	unmatched map[digest]int
	added     [][]juno.Value
	memory    int // the estimated size of the kept rows, in bytes
}

// keptRow is a row of the earlier side. Its first cell is the column change.
type keptRow struct {
	cells  []juno.Value
	digest digest
}

// cellBytes is the memory of a kept cell without its text, with its share of the row's overhead.
const cellBytes = 96

// keep returns the function that takes the rows of the earlier side.
func (m *matcher) keep(ctx context.Context) func([]juno.Value, digest) error {
	return func(row []juno.Value, d digest) error {
		m.unmatched[d]++
		m.earlier = append(m.earlier, keptRow{m.clone(Removed, row), d})
		return budget.ReserveResponse(ctx, m.memory)
	}
}

// match returns the function that takes the rows of the later side.
func (m *matcher) match(ctx context.Context) func([]juno.Value, digest) error {
	return func(row []juno.Value, d digest) error {
		if m.unmatched[d] > 0 {
			m.unmatched[d]--
			return nil
		}
		m.added = append(m.added, m.clone(Added, row))
		return budget.ReserveResponse(ctx, m.memory)
	}
}

// clone returns a copy of a row after its change.
func (m *matcher) clone(change string, row []juno.Value) []juno.Value {
	for _, v := range row {
		m.memory += cellBytes + len(v.Text) + len(v.Blob)
	}
	return appendCopies(append(make([]juno.Value, 0, 1+len(row)), juno.TextValue(change)), row)
}

// changes returns the rows without a partner. They are sorted by their keys, so that the old
// balance of an account stands right above its new one.
func (m *matcher) changes(columns []juno.Column) *juno.FixedRows {
	change := juno.Column{Name: "change", Kind: juno.Text}
	t := &juno.FixedRows{Shape: append([]juno.Column{change}, columns...)}
	for _, row := range m.earlier {
		if m.unmatched[row.digest] > 0 {
			m.unmatched[row.digest]--
			t.Add(row.cells...)
		}
	}
	t.Cells = append(t.Cells, m.added...)
	// The key is the fewest leading columns that tell the rows of one side apart, without a figure.
	end := 1
	for end < len(t.Shape) && !isFigure(t, end) && (end == 1 || repeats(t.Cells, end)) {
		end++
	}
	slices.SortStableFunc(t.Cells, func(a, b []juno.Value) int {
		return slices.CompareFunc(a[1:end], b[1:end], func(x, y juno.Value) int {
			return cmp.Or(cmp.Compare(x.Integer, y.Integer), strings.Compare(x.Text, y.Text))
		})
	})
	return t
}

// repeats reports whether two rows have the same change and the same cells before the column end.
func repeats(rows [][]juno.Value, end int) bool {
	seen := map[digest]bool{}
	var buffer []byte
	for _, row := range rows {
		var d digest
		d, buffer = digestOf(row[:end], buffer)
		if seen[d] {
			return true
		}
		seen[d] = true
	}
	return false
}

// isFigure reports whether a column has numbers other than log indexes.
func isFigure(t *juno.FixedRows, column int) bool {
	return t.Shape[column].Kind != juno.LogIndex &&
		slices.ContainsFunc(t.Cells, func(row []juno.Value) bool {
			k := row[column].Kind
			return k == juno.Integer || k == juno.Exact || k == juno.Float
		})
}
