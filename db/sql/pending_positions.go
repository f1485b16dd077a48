package sql

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/sql/tree"
)

// An uncommitted entry has an index and a time only so that views can read it. The next writer
// takes that index, so statements see NULL in their place. SQLite relies on the key of a table
// being unique and never NULL, and on the order of its rows. Statements with uncommitted writes
// therefore run on connections of their own, whose tables are made by withPending.

const (
	indexColumn = "log_index"
	// sortedColumn is log_index with the entry after the head in place of NULL. SQLite asks a table
	// for no order that has NULL last, so that is written as the order of this column.
	sortedColumn = "sorted " + indexColumn
	// storedPrefix names the column that stands for one of the key, and is never NULL.
	storedPrefix = "stored "
	// paymentIDColumn is a position only where it equals transfer_id.
	paymentIDColumn = "payment_id"
)

// positionColumns are the columns that show a position and are no log index, each with the log
// index that it belongs to.
var positionColumns = map[string]string{
	"committed_at": indexColumn, "transfer_id": indexColumn, paymentIDColumn: indexColumn,
	"opened_at": "opened_index", "updated_at": "updated_index", "deployed_at": "deployed_index",
	"tagged_at": "tagged_index",
}

// positionOf returns the column of the log index that says whether a column shows an uncommitted
// position, or -1 if it never does.
func (t *tableInfo) positionOf(i int) int {
	c := &t.columns[i]
	switch ofLedger := t.timeTravel || t.pastArgs || t.name == "statement"; {
	case !ofLedger || t.evidence || t.local:
		return -1
	case t.name == "keys" && c.name != asOfColumn: // its ranges end after an entry
		return -1
	case c.kind == kindIndex:
		return i
	case isContractTable(t.name):
		return -1
	}
	return t.column(positionColumns[c.name])
}

// pendingTable is how a table shows uncommitted entries.
type pendingTable struct {
	*tableInfo
	positions []int // positionOf each of its columns
	// standIns are the columns that the added ones stand for. That at sorted is sortedColumn.
	standIns []int
	sorted   int
}

// withPending returns the table for statements with uncommitted writes.
func (t *tableInfo) withPending() *tableInfo {
	p := &pendingTable{tableInfo: t, sorted: -1}
	for i := range t.columns {
		p.positions = append(p.positions, t.positionOf(i))
	}
	if !slices.ContainsFunc(p.positions, func(position int) bool { return position >= 0 }) {
		return t
	}
	own := *t
	own.columns, own.open, own.pending = slices.Clone(t.columns), p.open, true
	standIn := func(name string, i int) {
		c := &t.columns[i]
		own.columns = append(own.columns, columnInfo{name: name, kind: c.kind, hidden: true})
		p.standIns = append(p.standIns, i)
	}
	key := strings.Split(t.key, ", ")
	for n, name := range key {
		if i := t.column(name); i >= 0 && p.positions[i] >= 0 {
			standIn(storedPrefix+name, i)
			key[n] = `"` + storedPrefix + name + `"`
		}
	}
	if own.key = strings.Join(key, ", "); t.ofLog() {
		p.sorted = len(own.columns)
		standIn(sortedColumn, t.column(indexColumn))
	}
	return &own
}

func (p *pendingTable) open(r *run, s *scan) (reader, error) {
	open := p.tableInfo.open
	if s.To > r.head.Index+1 && !s.sorting.isNatural() {
		open = p.openSorted
	}
	rows, err := open(r, s)
	if err != nil {
		return nil, err
	}
	return &pendingRows{reader: rows, table: p, head: int64(r.head.Index)}, nil
}

// pendingRows hides the positions of uncommitted entries.
type pendingRows struct {
	reader
	table *pendingTable
	head  int64
	peeker
}

func (r *pendingRows) column(i int, out *result) {
	t := r.table
	switch {
	case i == t.sorted:
		out.integer(min(r.integer(r.reader, t.standIns[i-len(t.columns)]), r.head+1))
	case i >= len(t.columns):
		r.reader.column(t.standIns[i-len(t.columns)], out)
	case t.positions[i] < 0 || r.integer(r.reader, t.positions[i]) <= r.head,
		t.columns[i].name == paymentIDColumn &&
			r.text(r.reader, i, out) != r.text(r.reader, t.column("transfer_id"), out):
		r.reader.column(i, out)
	default:
		out.null()
	}
}

func (r *pendingRows) restart(s *scan) bool {
	again, ok := r.reader.(interface{ restart(*scan) bool })
	return ok && s.sorting.isNatural() && again.restart(s)
}

// peeker reads a column without showing it to SQLite.
type peeker struct {
	out   result
	value juno.Value
}

// integer returns a column of integers, 0 for NULL.
func (p *peeker) integer(r reader, column int) int64 {
	p.out.into = &p.value
	r.column(column, &p.out)
	return p.value.Integer
}

// text returns a column of texts, "" for NULL. It uses the buffer of out.
func (p *peeker) text(r reader, column int, out *result) string {
	var text []byte
	r.column(column, &result{buf: out.buf, into: &p.value, texts: &text})
	return string(text)
}

// allowPending tells the emitter which columns of a source can be NULL with uncommitted writes.
func allowPending(s *tree.Source) {
	if s.Table == nil || s.Table.Catalog {
		return
	}
	t := findTable(s.Table.Name)
	for i := 0; t != nil && i < len(s.Columns); i++ { // that of a contract promises nothing
		c := &s.Columns[i]
		if own := t.column(c.Name); own >= 0 && t.positionOf(own) >= 0 {
			if c.NotNull = false; c.Name == indexColumn && t.ofLog() {
				c.NullsLast = sortedColumn
			}
		}
	}
}
