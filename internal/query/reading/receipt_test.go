package reading

import (
	"context"
	"errors"
	"strings"
	"testing"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/query"
)

func TestDraftHasTheCanonicalPrefix(t *testing.T) {
	const text = "set statement TIMEZONE='Asia/Tokyo'  for  SELECT x"
	d, err := NewDraft(juno.Query{Text: text, Dialect: juno.DialectPostgres, TimeZone: "UTC"},
		scope.Scope{})
	if err != nil {
		t.Fatal(err)
	}
	const want = "SET STATEMENT dialect = 'postgres', timezone = 'Asia/Tokyo' FOR SELECT x"
	if r := d.Receipt; d.Query.Text != want || r.SQL != "SELECT x" || len(r.Settings) != 2 {
		t.Errorf("asks %q for %q with %v", d.Query.Text, r.SQL, r.Settings)
	}
	got, _ := errors.AsType[*juno.QueryError](d.Explain(&juno.QueryError{Offset: len(want) - 1}))
	if got.Offset != len(text)-1 {
		t.Errorf("the offset of x is %d, want %d", got.Offset, len(text)-1)
	}
	_, err = NewDraft(query.Writes{Client: "a", Command: "b"}.Attach(juno.Query{}), scope.Scope{})
	if !errors.Is(err, ErrPending) {
		t.Errorf("with uncommitted writes: %v", err)
	}
}

// collect returns the receipt of n times one row.
func collect(n int, row []juno.Value) (*juno.QueryReceipt, error) {
	rows := &juno.FixedRows{Shape: make([]juno.Column, len(row))}
	for range n {
		rows.Add(row...)
	}
	d, _ := NewDraft(juno.Query{}, scope.Scope{})
	d.Receipt.Genesis = &juno.Genesis{}
	return d.Receipt, d.Collect(context.Background(), rows)
}

func TestCellsBoundary(t *testing.T) {
	row := make([]juno.Value, 1000)
	r, err := collect(1000, row)
	if err != nil {
		t.Errorf("1,000,000 cells: %v", err)
	}
	r.Rows = append(r.Rows, row)
	if _, err := juno.FormatQueryReceipt(r); err == nil {
		t.Error("one row more is written")
	}
	if _, err := collect(1001, row); err == nil || !strings.Contains(err.Error(), "1000 rows") {
		t.Errorf("one row more: %v", err)
	}
	long := []juno.Value{juno.TextValue(strings.Repeat("x", 1<<20))}
	if _, err := collect(33, long); err == nil || !strings.Contains(err.Error(), "32 MiB") {
		t.Errorf("33 MiB: %v", err)
	}
}
