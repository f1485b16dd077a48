package pgcatalog

import (
	"iter"
	"slices"
	"strings"
	"sync"

	"juno/internal/sql/types"
)

// Relations are the tables of one catalog. Once they are filled, many goroutines may read them.
type Relations struct {
	tables map[string]*Table
	// Each value is stored once, and a cell is its position here.
	values []types.Value
	ids    map[types.Value]uint32
	bytes  int
}

// UserCell and DatabaseCell are placeholders for the names of the session's user and database, so
// that all sessions can share one catalog. Table.Cell replaces them. They are NULLs with a number
// in Int, and so differ from every SQL value.
var (
	UserCell     = types.Value{Int: userID}
	DatabaseCell = types.Value{Int: databaseID}
)

// userID and databaseID are the positions of UserCell and DatabaseCell in Relations.values.
const userID, databaseID = 1, 2

// Definitions is the table of what functions such as pg_get_indexdef return. SQL cannot name it.
const Definitions = "definitions"

// DefinitionColumns are the columns of Definitions.
var DefinitionColumns = []string{"object", "kind", "place", "definition"}

// NewRelations returns a catalog without rows.
func NewRelations() *Relations {
	r := &Relations{tables: map[string]*Table{}, ids: map[types.Value]uint32{}}
	for _, v := range []types.Value{null, UserCell, DatabaseCell} {
		r.id(v)
	}
	return r
}

// Bytes returns about how much memory the relations take, with their indexes.
func (r *Relations) Bytes() int { return r.bytes }

// id returns the position of a value in r.values, and adds the value if it is new.
func (r *Relations) id(v types.Value) uint32 {
	const valueBytes = 256 // in values, in ids, and as the key of some indexes
	id, known := r.ids[v]
	if !known {
		id = uint32(len(r.values))
		r.values, r.ids[v] = append(r.values, v), id
		r.bytes += valueBytes + len(v.Text)
	}
	return id
}

// Table returns a relation, which is made if it is new.
func (r *Relations) Table(name string, columns []string) *Table {
	if r.tables[name] == nil {
		r.tables[name] = &Table{of: r, names: columns, columns: make([]column, len(columns))}
	}
	return r.tables[name]
}

// Table is a relation in memory. The nil Table has no rows.
type Table struct {
	of      *Relations
	names   []string
	columns []column
}

type column struct {
	cells []uint32
	// named is set if a cell is UserCell or DatabaseCell. Such a column gets no index, because its
	// values differ between sessions.
	named bool
	once  sync.Once
	index map[uint32][]int32 // the rows of each value, once they are needed
}

// Append adds a row.
func (t *Table) Append(row ...types.Value) {
	const cellBytes = 10 // with its entry in an index, and spare capacity
	for i, v := range row {
		c, id := &t.columns[i], t.of.id(v)
		c.cells, c.named = append(c.cells, id), c.named || id == userID || id == databaseID
	}
	t.of.bytes += cellBytes * len(row)
}

// Len returns the number of rows.
func (t *Table) Len() int {
	if t == nil {
		return 0
	}
	return len(t.columns[0].cells)
}

// Cell returns a value as a session sees it.
func (t *Table) Cell(s *Session, row, column int) types.Value {
	switch id := t.columns[column].cells[row]; id {
	case userID:
		return types.Str(s.User)
	case databaseID:
		return types.Str(s.Database)
	default:
		return t.of.values[id]
	}
}

// Distinct returns how many different values a column has, or 0 if Lookup does not work on it. The
// first call builds the column's index.
func (t *Table) Distinct(column int) int {
	if t == nil || t.columns[column].named {
		return 0
	}
	c := &t.columns[column]
	c.once.Do(func() {
		c.index = map[uint32][]int32{}
		for row, id := range c.cells {
			c.index[id] = append(c.index[id], int32(row))
		}
	})
	return len(c.index)
}

// Lookup returns the rows in which a column has exactly a value, if it has an index.
func (t *Table) Lookup(column int, v types.Value) (rows []int32, indexed bool) {
	if t.Distinct(column) == 0 {
		return nil, false
	}
	if id, known := t.of.ids[v]; known {
		rows = t.columns[column].index[id]
	}
	return rows, true
}

// row is a row that a function has found. The zero row has only NULL.
type row struct {
	session *Session
	table   *Table
	at      int
}

func (r row) found() bool { return r.table != nil }

func (r row) get(column string) value {
	if !r.found() {
		return null
	}
	return r.table.Cell(r.session, r.at, slices.Index(r.table.names, column))
}

// where yields the rows of a table of pg_catalog in which a column has a value.
func (s *Session) where(table, column string, v value) iter.Seq[row] {
	if strings.HasPrefix(table, "pg_") {
		table = "pg_catalog." + table
	}
	return func(yield func(row) bool) {
		t := s.Table(table)
		if t == nil {
			return
		}
		rows, indexed := t.Lookup(slices.Index(t.names, column), v)
		for _, at := range rows {
			if !yield(row{s, t, int(at)}) {
				return
			}
		}
		for at := 0; !indexed && at < t.Len(); at++ {
			if r := (row{s, t, at}); r.get(column) == v && !yield(r) {
				return
			}
		}
	}
}

func (s *Session) first(table, column string, v value) row {
	for r := range s.where(table, column, v) {
		return r
	}
	return row{}
}
