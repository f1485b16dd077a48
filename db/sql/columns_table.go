package sql

import (
	"strconv"

	"juno/db/internal/vector"
	"juno/internal/sql/types"
)

// resultPrefix begins the names of the tables that show the results of fragments.
const resultPrefix = "column_result_"

// resultTable returns the table-valued function of all results of one width and order. Its argument
// is a position in run.results. Its columns are declared as blobs, which SQLite never converts.
func resultTable(width, sorted int) *tableInfo {
	t := &tableInfo{name: resultPrefix + strconv.Itoa(width), perEntry: 1}
	for i := range width {
		t.columns = append(t.columns, columnInfo{name: "c" + strconv.Itoa(i+1), kind: kindBlob})
	}
	if sorted > 0 { // GROUP BY names the keys, which come first, and needs no sort
		t.name, t.backward = t.name+"_sorted_"+strconv.Itoa(sorted), sorted == width
		for _, c := range t.columns[:sorted] {
			t.order = append(t.order, c.name)
		}
	}
	t.columns = append(t.columns,
		columnInfo{name: "arg1", kind: kindInteger, hidden: true, push: pushArg})
	t.open = func(r *run, s *scan) (reader, error) {
		return &resultRows{
			Result: r.results[s.arguments[0].value], backward: s.Descending,
			row: make([]types.Value, width),
		}, nil
	}
	return t
}

// provideTable registers a table unless the connection has it.
func (c *conn) provideTable(t *tableInfo) error {
	if c.provided[t.name] {
		return nil
	}
	err := c.registerTable(t)
	c.provided[t.name] = err == nil
	return err
}

// resultRows reads the result of a fragment.
type resultRows struct {
	vector.Result
	backward bool
	read     int
	row      []types.Value
}

func (r *resultRows) next() (bool, error) {
	if r.read == r.Rows {
		return false, nil
	}
	at := r.read
	if r.read++; r.backward {
		at = r.Rows - r.read
	}
	return true, r.Read(at, r.row)
}

func (r *resultRows) column(i int, out *result) {
	if i >= len(r.row) || out.typed(&r.row[i]) != nil {
		out.null()
	}
}

func (r *resultRows) close() {}
