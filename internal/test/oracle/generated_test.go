package oracle

import (
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/sql/types"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

var (
	queries   = flag.Int("queries", 3000, "how many statements TestGenerated compares")
	firstSeed = flag.Uint64("seed", 1, "the seed of its first statement")
)

// copied are the columns that the grammar reads.
var copied = []struct{ table, columns string }{
	{"transfers", "log_index int8, source text, target text, amount numeric, currency text, " +
		"memo text, committed_at timestamptz, date date"},
	{"accounts", "name text, currency text, balance numeric"},
}

var zones = []string{"UTC", "Europe/Berlin", "America/New_York", "Asia/Kolkata"}

// TestGenerated runs seeded statements on the PostgreSQL port and on PostgreSQL. Each must have the
// same column names, types and rows, or fail on both, or be refused as not supported.
func TestGenerated(t *testing.T) {
	testenv.Long(t)
	ledger, ours := serve(t, 90)
	theirs := Start(t).conn
	copyTables(t, ours, theirs)
	g := readGrammar(t, "grammar")
	refusals := map[string]int{}
	valid, answered, documented, different := 0, 0, 0, 0
	for seed := *firstSeed; seed < *firstSeed+uint64(*queries) && different < 100; seed++ {
		q := juno.Query{
			Text: g.query(seed), Dialect: juno.DialectPostgres,
			TimeZone: zones[seed%uint64(len(zones))],
		}
		text := "SET TIME ZONE '" + q.TimeZone + "'; " + q.Text
		got, want := ask(t, ours, text), ask(t, theirs, text)
		reference.Check(t.Context(), t, ledger, q, reference.Large)
		if want.code == "" {
			valid++
		}
		switch {
		case got.code != "" && want.code != "":
		case got.code == types.FeatureNotSupported,
			strings.HasPrefix(got.message, "amounts in "): // PostgreSQL knows no currencies
			refusals[got.message]++
		case same(got, want, strings.HasSuffix(text, orderedMark)):
			answered++
		case documented < *queries/5000 && isDocumented(t, theirs, q.Text, got, want):
			documented++
			t.Logf("seed %d differs as documented: %s", seed, text)
		default:
			different++
			t.Errorf("seed %d: %s\n got %s\nwant %s", seed, text, got.from(want), want.from(got))
		}
	}
	t.Logf("%d statements, %d valid: %d the same, %d as documented, %d different",
		*queries, valid, answered, documented, different)
	messages := slices.SortedFunc(maps.Keys(refusals), func(a, b string) int {
		return cmp.Compare(refusals[b], refusals[a])
	})
	for _, message := range messages[:min(len(messages), 10)] {
		t.Logf("%6d refused: %s", refusals[message], message)
	}
	if 10*answered < 9*valid || 10*valid < 8**queries {
		t.Errorf("%d of %d valid statements are answered: want 90 %%", answered, valid)
	}
}

// orderedMark ends a statement whose rows have one order.
const orderedMark = "-- ordered"

func same(got, want outcome, ordered bool) bool {
	if !ordered {
		slices.SortFunc(got.rows, slices.Compare)
		slices.SortFunc(want.rows, slices.Compare)
	}
	return got.code == want.code && slices.Equal(got.columns, want.columns) &&
		slices.EqualFunc(got.rows, want.rows, slices.Equal)
}

// from describes an outcome by its first row that another one lacks.
func (o outcome) from(other outcome) string {
	if o.code != "" {
		return o.code + " " + o.message
	}
	for i, row := range o.rows {
		if i >= len(other.rows) || !slices.Equal(row, other.rows[i]) {
			return fmt.Sprintf("%v, row %d of %d: %.300q", o.columns, i+1, len(o.rows), row)
		}
	}
	return fmt.Sprintf("%v, %d rows", o.columns, len(o.rows))
}

func columnText(f pgconn.FieldDescription) string {
	return f.Name + ":" + types.Type(f.DataTypeOID).Name()
}

func copyTables(t *testing.T, from, to *pgconn.PgConn) {
	for _, c := range copied {
		var names []string
		for column := range strings.SplitSeq(c.columns, ", ") {
			names = append(names, strings.Fields(column)[0])
		}
		var rows bytes.Buffer
		_, err := from.CopyTo(t.Context(), &rows,
			"COPY (SELECT "+strings.Join(names, ", ")+" FROM "+c.table+") TO STDOUT")
		check(t, err)
		ask(t, to, "SET jit = off; CREATE TABLE "+c.table+" ("+c.columns+")")
		_, err = to.CopyFrom(t.Context(), &rows, "COPY "+c.table+" FROM STDIN")
		check(t, err)
	}
}
